/* Remembers when each node last sent a message, to tell which nodes are reachable. */
#ifndef CONSENSUS_CONTACT_H
#define CONSENSUS_CONTACT_H

#include <stdint.h>

struct replica;

struct contact {
    uint64_t node_id;     /* 0: free */
    uint64_t last_ms;     /* time of the last message; 0: none since the node reported a lost log */
    uint64_t lost_log_ms; /* time of the last report of a lost log; 0: never */
};

/* Records a message from a node. */
void contact_record(struct replica *replica, uint64_t node_id);

/* Records that a node has reported a lost log, so its replica is not running. Its other messages do
 * not count as contact for the next three seconds, because they may have been delayed. A leader
 * that relied on its vote could demote another voter, and lose its majority. */
void contact_lost_log(struct replica *replica, uint64_t node_id);

/* Returns true if the node sent a message in the last `within_ms`. */
bool contact_within(const struct replica *replica, uint64_t node_id, uint64_t within_ms);

#endif
