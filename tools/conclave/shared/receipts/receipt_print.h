/* Prints what a receipt proves, as text or JSON. */
#ifndef CONCLAVE_RECEIPT_PRINT_H
#define CONCLAVE_RECEIPT_PRINT_H

#include "proof/audit/receipt.h"
#include "shell/frame/cli.h"

struct receipt_shown {
    const char *path;
    bool before_anchor;       /* signers from before the trust anchor have signed it */
    const char *not_compared; /* why it was not held against the present log; NULL: it is in it */
    bool pinned; /* the cluster's id was given by the user, not taken from the receipt */
    const char
        *signed_by; /* the public key that verified the author's signature; NULL: not checked */
};

/* Prints the receipt as text or, with --json, as an object conclave.receipt.v1 on one line. */
void receipt_print(struct cli *cli, const struct audit_receipt *proven,
                   const struct receipt_shown *shown);

/* Describes what the receipt is for: "ballot.cast by bob" or "closing of 2 polls". */
const char *receipt_what(struct scope *scope, const struct audit_receipt *proven);

/* Returns the poll of a ballot, or NULL if the command is not a ballot, or not in the
 * receipt. */
const char *receipt_poll(struct scope *scope, const struct audit_receipt *proven);

#endif
