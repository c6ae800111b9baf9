/* Tracks which entries of its log this node has checked and found free of forgeries, so that a
 * rebuild of the state need not check them again. The host saves this (replica_checked).
 *
 * An entry counts as checked only when a final checkpoint covers it and matches this node's tree.
 * So a node that has accepted a forgery checks it again, and refuses it, when it is rebuilt with a
 * correct program. An entry that was altered on disk since then changes the root, which the next
 * checkpoint finds.
 */
#ifndef CONSENSUS_SIGNATURE_CHECKED_H
#define CONSENSUS_SIGNATURE_CHECKED_H

#include "node/consensus/replica.h"

struct signature_checked {
    struct replica_checked saved;
    /* The next value of saved.index, and the size of the tree after that entry. It takes effect
     * when a final checkpoint has reached this size. */
    uint64_t next_index, next_size;
};

/* Restores the host's saved record of which entries were checked. Call it after the state was
 * loaded. */
void checked_open(struct replica *replica);

/* Marks the entries that the final checkpoint covers as checked. */
void checked_run(struct replica *replica);

/* Records that a rebuild must check these entries again. */
void checked_except(struct signature_checked *checked, uint64_t first_index, uint64_t last_index);

/* Returns true if an applied entry has a forgery, or if the result of its check was lost. */
bool checked_suspects(const struct signature_checked *checked, uint64_t index);

/* Returns true if the entry is known to have no forgery. */
bool checked_covers(const struct signature_checked *checked, uint64_t index);

#endif
