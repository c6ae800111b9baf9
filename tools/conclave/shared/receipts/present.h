/* Holds a receipt against the present log. By itself, a receipt proves only that its leaf was in
 * the log once: a restore or a fork may have dropped it since.
 *
 * All functions need a client whose conclave_cluster_id has succeeded. */
#ifndef CONCLAVE_PRESENT_H
#define CONCLAVE_PRESENT_H

#include "shared/receipts/anchor_file.h"
#include "shared/receipts/tlog_ask.h"

/* Returns whether the receipt is from the client's cluster, or from one whose log has the same
 * beginning: a former cluster, or another restore of one. */
bool present_is_related(const struct cli *cli, const struct audit_receipt *proven);

/* Opens a receipt as audit_receipt_open_with does for the client's cluster, but also a related one.
 * Anybody can make up a related cluster, so only the present log proves such a receipt. */
enum conclave_code present_open(const struct cli *cli, struct audit_receipt *proven,
                                struct slice text, struct codec_error *error) MUST_USE;

/* Asks whether the log lacks the receipt's leaf, and takes the node's word. Reports nothing. */
enum conclave_code present_lacks(struct cli *cli, const struct audit_receipt *proven, bool *lacks)
    MUST_USE;

/* Makes the cluster prove that its newest final checkpoint has the leaf. `name` names the receipt
 * in the error. The checkpoint must follow from `anchor` if that is of this cluster, and otherwise
 * from the remembered one. `anchor` may be NULL. Returns 0 or the exit status. If the member may
 * not read the log and gets no new receipt, sets `why_not` and returns 0, unless `why_not` is null.
 */
int present_prove(struct cli *cli, const struct audit_receipt *proven, const struct known *anchor,
                  const char *name, const char **why_not) MUST_USE;

#endif
