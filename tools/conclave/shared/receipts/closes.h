/* Keeps proof that a poll has closed, so that a restore cannot quietly rerun it. The folder
 * CLOSES_FOLDER among a cluster's receipts has:
 *
 *   <poll>.<index>-0.tlog-proof   the receipt of the leader's closing, of `poll.close`, or of the
 *                                 trustee's result that has decided a secret poll
 *   <poll>.outcome                the outcome as the node reported it, because no leaf has it
 */
#ifndef CONCLAVE_CLOSES_H
#define CONCLAVE_CLOSES_H

#include "shared/receipts/receipts.h"

#define CLOSES_FOLDER ".closed"

/* Stores the files of a closed poll, unless they exist. If the cluster has no receipt yet, the next
 * call tries again. */
void closes_keep(struct cli *cli, const char *poll);

/* Returns the list of the polls that the receipt ends. */
struct answer closes_polls(struct scope *scope, const struct audit_receipt *proven);

/* Returns false if the receipt proves only that its polls were due: a hidden or restored poll may
 * have gone on. */
bool closes_is_certain(const struct audit_receipt *proven);

/* Describes the outcome of a close whose receipt is in `directory`, and how certain it is. Has ids,
 * but no texts of members. Returns "" if the outcome is unknown. */
const char *closes_outcome(struct scope *scope, const struct audit_receipt *proven,
                           const char *directory, const char *poll);

#endif
