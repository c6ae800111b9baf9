/* Reads log entries from a node, for `log` and `export`. */
#ifndef CONCLAVE_ENTRY_H
#define CONCLAVE_ENTRY_H

#include "frame/session.h"

/* Returns one page of at most `limit` entries from index `from` on, in the protocol's form. After a
 * failure the answer is missing, and cli->status is the exit status. */
struct answer entry_page(struct cli *cli, struct scope *scope, uint64_t from, uint64_t limit)
    MUST_USE;

#endif
