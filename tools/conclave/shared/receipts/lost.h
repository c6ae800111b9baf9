/* Finds the receipts on this machine whose commands a restore has lost, and tells their owner.
 *
 * No file is read unless the cluster was restored. A restore loses the end of a log, so a directory
 * is read from its newest receipt back to the first one that the present log has. */
#ifndef CONCLAVE_LOST_H
#define CONCLAVE_LOST_H

#include "shell/frame/cli.h"

/* Appends an object for each loss to the array `losses`:
 *
 *     file, time     the receipt, and when its command was decided
 *     poll           of a ballot or a close; otherwise ""
 *     member         the voter of a ballot; otherwise ""
 *     text           the message, which has no texts of members
 *     matters        the loss still needs attention
 *     open           the answer of poll.get, if the ballot is to be cast again
 *
 * Reads all receipts in `root` and its clusters' directories. With NULL, reads only the newest ones
 * of the user. Returns the code of a failed query, and does not report it. */
enum conclave_code lost_find(struct cli *cli, const char *root, struct answer losses) MUST_USE;

/* Adds the losses that matter to a member's to-do list: a ballot to cast again as a `vote`, and all
 * else as `lost`. These items have the flag `lost`, and the message as `detail`. */
enum conclave_code lost_add_items(struct cli *cli, const char *member, struct answer todo) MUST_USE;

/* Warns if this machine has proof that the poll had closed before a restore. If it `is_closed` now,
 * keeps proof of that (closes.h). Does nothing if the cluster has not answered the last query. */
void lost_check_poll(struct cli *cli, const char *poll, bool is_closed);

#endif
