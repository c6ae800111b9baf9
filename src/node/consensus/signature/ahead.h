/* Checks the signatures in log entries before they are applied.
 *
 * A follower starts the checks when an entry arrives, so they run while the entry is written and
 * committed. A node that catches up or was restored starts them some thousand commands ahead of its
 * state, which keeps all threads busy. An entry is applied when its checks have ended.
 */
#ifndef CONSENSUS_SIGNATURE_AHEAD_H
#define CONSENSUS_SIGNATURE_AHEAD_H

#include "node/consensus/signature/job.h"

/* The most entries that are checked but not applied. These must be more than one iteration of the
 * event loop applies, or the threads would be idle meanwhile if entries have few commands. */
#define AHEAD_ENTRIES 1024u

struct signature_ahead {
    uint64_t index; /* last entry whose checks have started, or that needs none */
    uint64_t term;  /* term of the entry `index`; 0: the entry was skipped */
    struct {
        uint64_t index;
        uint32_t commands;
    } started[AHEAD_ENTRIES]; /* commands in each started entry, at index % AHEAD_ENTRIES */
    struct job_list jobs;
    uint64_t applied_index; /* applied index when checks were last started */
};

/* Starts the checks of new entries, and collects those that have ended. */
void ahead_run(struct replica *replica);

/* Returns the last entry that may be applied without waiting for a signature check. */
uint64_t ahead_ready_index(const struct replica *replica);

/* Schedules further checks after entries were applied. */
void ahead_applied(struct replica *replica);

#endif
