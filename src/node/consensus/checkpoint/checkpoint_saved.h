/* The data about checkpoints that a node must keep across restarts. Its host stores the bytes. */
#ifndef CONSENSUS_CHECKPOINT_SAVED_H
#define CONSENSUS_CHECKPOINT_SAVED_H

#include "node/consensus/core.h"

/* Passes the checkpoint state to host->save, at once or when the save in progress has ended. */
void checkpoint_save(struct replica *replica);

/* Loads the saved bytes. Returns CONFIG if they are corrupt or belong to another cluster;
 * NO_MEMORY. */
enum conclave_code checkpoint_load_saved(struct replica *replica, struct slice bytes) MUST_USE;

/* The saved sizes and roots, for programs without a replica. checkpoint_read_saved returns CONFIG
 * like checkpoint_load_saved, or NO_MEMORY. */
struct checkpoint_facts {
    struct checkpoint_claim signed_last, final; /* size 0: none */
    bool diverged;
    struct checkpoint_promise promise;
    struct buffer note; /* the final checkpoint, verbatim; the caller closes it */
};
enum conclave_code checkpoint_read_saved(const uint8_t cluster_id[CHECKPOINT_CLUSTER_BYTES],
                                         struct slice bytes, struct checkpoint_facts *facts)
    MUST_USE;

/* --- Entries that are set aside (checkpoint_promise.c) --- */

/* Returns true if a final checkpoint has more leaves than this node's tree. */
bool checkpoint_final_is_ahead(const struct replica *replica);

/* Returns true for a signed root that was replaced by zeros, because it covered an entry that was
 * amended afterwards. Such a root can never become final. The node still signs no smaller tree. */
bool checkpoint_is_withdrawn(const struct checkpoint_claim *claim);

/* Promises not to apply the next entry unless this part is set aside. Returns true once the promise
 * is durable, so call it again. Always returns false if this node has signed a root that covers the
 * entry, or has promised something else. */
bool checkpoint_promise(struct replica *replica, uint64_t entry, struct part part);

/* Ends the promise. Call it when the warrant is committed, or a final checkpoint covers the
 * entry. */
void checkpoint_end_promise(struct replica *replica);

/* Loads only the promise, at the start. A node that fetches its log loads the other saved data
 * later. Errors: NO_MEMORY. */
enum conclave_code checkpoint_load_promise(struct replica *replica) MUST_USE;

/* Call checkpoint_forget_tree when the state was emptied for a rebuild. Call checkpoint_amending
 * when an entry is amended; `tree_size` is the number of leaves before that entry. */
void checkpoint_forget_tree(struct replica *replica);
void checkpoint_amending(struct replica *replica, uint64_t tree_size);

#endif
