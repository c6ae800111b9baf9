/* A transaction that passes every call to another one, and remembers whether the store failed.
 *
 * The state machine returns CORRUPT both for a checksum that does not match and for a record that
 * it cannot make sense of. The first is damage to this node's disk. The second is a bug, which
 * every node has. The watch tells them apart.
 */
#ifndef CONSENSUS_STORE_WATCH_H
#define CONSENSUS_STORE_WATCH_H

#include "common/kv/kv.h"

struct store_watch {
    struct kv_transaction base; /* must be first, because the struct is used as a kv_transaction */
    struct kv_transaction *inner;
    /* The last error of the store; OK: none. It is CORRUPT during a call, so that an assertion or a
     * crash within the store counts as damage. */
    volatile enum conclave_code failure;
};

/* Wraps `inner`, which is not owned. Call commit and abort on `inner`, never on the wrapper. */
void store_watch_open(struct store_watch *watch, struct kv_transaction *inner);

/* Returns true if `code`, the result of work in this transaction, shows a bug: an error that is not
 * caused by the store, a lack of memory or a missing archive. */
bool store_watch_blames_code(const struct store_watch *watch, enum conclave_code code);

#endif
