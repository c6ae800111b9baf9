/* conclave verify RECEIPT...: verifies receipts without a server. */
#ifndef CONCLAVE_VERIFY_RECEIPT_H
#define CONCLAVE_VERIFY_RECEIPT_H

#include "shell/frame/cli.h"

/* Verifies the files in the command's arguments, with the key in --public-key if given.
 * `cluster_id` is the id of the expected cluster, or NULL. Returns the exit status of the first
 * invalid receipt, or 0. */
int verify_receipts(struct cli *cli, const uint8_t *cluster_id);

#endif
