/* A write transaction on top of another transaction. It keeps its writes in memory, until it writes
 * them down or discards them.
 *
 * LMDB's nested transactions cannot do this job: the transaction below may be read-only, or belong
 * to a backend that cannot undo writes, and a digest (kv_digest.h) must never see discarded
 * writes.
 */
#ifndef KV_KV_OVERLAY_H
#define KV_KV_OVERLAY_H

#include "common/kv/kv.h"

/* Transactions of two stores in memory. */
struct kv_changes {
    struct kv_transaction *written; /* the pairs that were put */
    /* The keys to skip below. A value is empty, or a later key up to which all keys below are
     * removed too. */
    struct kv_transaction *removed;
};

struct kv_overlay {
    struct kv_transaction base; /* must be first, because the struct is used as a kv_transaction */
    struct kv_transaction *below;
    struct kv_changes changes;
};

/* Opens an overlay on `below`, which is not owned and must not be written while the overlay is
 * open. So its slices stay valid. Errors: NO_MEMORY. */
enum conclave_code kv_overlay_open(struct kv_overlay *overlay, struct kv_transaction *below)
    MUST_USE;

/* Makes an overlay of changes that the caller owns. It needs no closing, and is read-only if they
 * are. The pairs of `below` must be those on which the changes were made, or their result. */
void kv_overlay_init(struct kv_overlay *overlay, struct kv_transaction *below,
                     struct kv_changes changes);

/* Makes the writes in `below`: first the removals, then the last put of each key, both in the order
 * of the keys. Afterwards the overlay must be closed. Errors: those of kv_put and kv_remove. */
enum conclave_code kv_overlay_write_down(struct kv_overlay *overlay) MUST_USE;

/* Frees the overlay. Never call commit or abort on an overlay. */
void kv_overlay_close(struct kv_overlay *overlay);

#endif
