/* Keeps a replica safe and useful while its disk is full.
 *
 * If a write of the log finds no space, it counts as still in progress, and the same write is tried
 * again until it succeeds. To the core the disk just looks slow, so nothing is acknowledged.
 *
 * The disk counts as full long before that, when the log or the state cannot reserve more space
 * (the journal and the state reserve it in advance). From then on the node accepts no new commands,
 * finishes those in progress, and a leader transfers leadership to a reachable voter. A node with a
 * full disk rejects a leadership transfer, but stands for election like any other: if all disks are
 * full, reads still need a leader.
 *
 * The log has a reserve for term and vote. If even they cannot be saved, the replica is suspended
 * (phase.h) until saving succeeds: it neither sends nor handles messages, and acknowledges nothing.
 */
#ifndef CONSENSUS_DISK_SPACE_H
#define CONSENSUS_DISK_SPACE_H

#include "node/consensus/replica.h"

struct disk_space {
    bool full;       /* the disk counts as full; checked once for each event */
    bool state_full; /* the state could not reserve its disk space */
    bool held;       /* applying is paused, because the state lacks disk space */
    /* a log write ended while the replica was suspended: the core does not know yet */
    bool written;
    unsigned state_wait_ms, vote_wait_ms, write_wait_ms, transfer_wait_ms;
    uint64_t state_ms, vote_ms, write_ms; /* time of the next attempt; 0: none is needed */
    uint64_t transfer_ms;                 /* no leadership transfer before this time */
    uint64_t transferred_id;              /* target node of the last leadership transfer */
};

/* Checks the disk space, and repeats the attempts that are due. Called once for each event. */
void disk_space_run(struct replica *replica);

/* Transfers leadership if this node leads with a full disk or a corrupt entry, and another voter is
 * reachable. */
void disk_space_transfer(struct replica *replica);

/* Report whether term and vote, a transaction of the state, or a write of the log found space. */
void disk_space_vote_saved(struct replica *replica, bool saved);
void disk_space_applied(struct replica *replica, bool applied);
void disk_space_written(struct replica *replica, bool written);

/* Returns how many committed entries one transaction may apply now, at most `most`. */
unsigned disk_space_may_apply(const struct replica *replica, unsigned most);

uint64_t disk_space_deadline_ms(const struct replica *replica);

#endif
