/* The leader's open batch: turns waiting commands into log entries.
 *
 * Batching needs no timer. While an entry is being replicated, new commands collect. When it is
 * committed, or when many commands wait and this node's own write has ended, they become one entry
 * or several. Each entry gets a timestamp from the leader's clock, never earlier than the previous
 * one. A batch also closes the polls that are due; it may contain nothing else. The work in an
 * entry is limited to what a node can do between two messages (work.h).
 */
#ifndef CONSENSUS_BATCH_H
#define CONSENSUS_BATCH_H

#include "node/consensus/core.h"

/* Returns true if so many entries are uncommitted that no more may be proposed (M8,
 * mitigation.h). */
bool batch_capped(const struct replica *replica);

/* Returns the timestamp that a batch would get now. */
uint64_t batch_stamp_ms(const struct replica *replica);

/* Proposes the waiting commands if this node leads, no log write is in progress, and an entry is
 * worthwhile now. */
void batch_propose(struct replica *replica);

/* Adds an internal command to the next batch of this node (governance/internal_command.h, packed;
 * copied). Returns NOT_LEADER; BAD_VERSION if the state machine version in force has no internal
 * commands; BUSY while another one waits, or is in an entry that is not applied yet. The command is
 * lost if this node loses leadership, so the caller must check the state and try again. The next
 * tick is due at once. */
enum conclave_code batch_internal_command(struct replica *replica, struct slice internal_command)
    MUST_USE;

/* Records how long the replication of entries took, after the leader's commit index has
 * advanced. */
void batch_committed(struct replica *replica, uint64_t first_index, uint64_t last_index);

/* Schedules the next batch if a command or a pulse was waiting for earlier entries to be applied.
 * Call it after each transaction of the state. */
void batch_applied(struct replica *replica);

/* Returns when the next poll, timer or pulse is due (monotonic), or UINT64_MAX if there is none or
 * this node must not close polls now. */
uint64_t batch_deadline_ms(const struct replica *replica);

/* Proposes an entry with only this waiting command and this internal command, also while the node
 * is halted. With `ends_outage`, the entry reports the time of the halt as an outage (pulses.h).
 * Returns false if that is not possible now. */
bool batch_propose_alone(struct replica *replica, struct pending_record *record,
                         struct slice internal_command, bool ends_outage);

#endif
