/* Looks for warrants in the committed entries before any of them is applied.
 *
 * A warrant comes later in the log than the entry that it names. Usually a node finds the warrant
 * while it is halted at that entry. A node that rebuilds its state reads the log twice: first for
 * warrants, then to apply it. A node whose release lacks the bug may have applied the entry before
 * the warrant arrives. It then rebuilds its state.
 */
#ifndef CONSENSUS_LOOKAHEAD_H
#define CONSENSUS_LOOKAHEAD_H

#include "node/consensus/core.h"

/* Scans some more entries, up to the committed entry `last_index`. Entries may be applied only once
 * halt.scanned_index has reached it. After an error of the log, the entry after scanned_index is
 * the one that could not be read. */
enum conclave_code lookahead_run(struct replica *replica, uint64_t last_index) MUST_USE;

/* Returns true if a valid warrant for this part of the next entry to be applied is committed. */
bool lookahead_has_valid(struct replica *replica, uint64_t entry, struct part part);

/* Returns true if an entry that is not scanned yet has a warrant, or if this node has lost its log
 * and has not fetched all of it again. The state may be about to be rebuilt then, so the node must
 * not sign its tree, nor compare other nodes' roots with it. */
bool lookahead_expects(const struct replica *replica);

/* Returns true if this node leads, and knows that the other node lacks the newest warrant. That
 * node gets no checkpoints yet, because their roots would differ from its own. */
bool lookahead_lacks(struct replica *replica, uint64_t node_id);

#endif
