/* Checks the pre-votes of nodes that are no voters. */
#include "sim/sim_votes.h"

#include "node/consensus/raft/message.h"
#include "sim/sim_disk.h"
#include "sim/sim_log.h"
#include "sim/sim_unpack.h"

#define PACKED_TRUE 0xc3u
#define SILENT_MS   (3u * SIM_ELECTION_MS) /* over an election timeout on the slowest clock */

static bool is_pre_vote(struct slice message, enum message_type type)
{
    return message.size > 4 && message.data[2] == type &&
           message.data[message.size - 1] == PACKED_TRUE;
}

static bool deserves_vote(const struct sim_node *node, unsigned from, struct slice message)
{
    const struct sim_log *log = sim_disk_written(node->disk);
    struct replica_status status;
    struct slice rest = slice_of(message.data + 3, message.size - 3);
    uint64_t term = unpack_next_u64(&rest);
    uint64_t last_index = unpack_next_u64(&rest);
    uint64_t last_term = unpack_next_u64(&rest);
    replica_status(node->replica, &status);
    bool is_written = node->write == NULL && !node->write_waits &&
                      status.last_index == sim_log_last(log) &&
                      sim_log_configuration(log, UINT64_MAX) != NULL;
    bool has_leader = status.leader_id != 0 && status.leader_id != from &&
                      node->sim->now_ms < node->heard_ms[status.leader_id] + SILENT_MS;
    bool is_up_to_date = last_term > sim_log_last_term(log) ||
                         (last_term == sim_log_last_term(log) && last_index >= sim_log_last(log));
    return !status.voter && status.state != REPLICA_LEADER && is_written && !has_leader &&
           term > status.term && is_up_to_date;
}

void sim_votes_receive(struct sim_node *node, unsigned from, struct slice message)
{
    struct sim *sim = node->sim;
    /* On a connection, the node may get the message in a later step. */
    if (!sim->wired && is_pre_vote(message, MESSAGE_VOTE) && deserves_vote(node, from, message)) {
        node->owes_vote_step = sim->step;
        sim_count(sim, SIM_standby_asked_to_vote);
    }
    node->heard_ms[from] = sim->now_ms;
}

void sim_votes_sent(struct sim_node *node, unsigned to, struct slice message)
{
    if (node->owes_vote_step == node->sim->step && is_pre_vote(message, MESSAGE_VOTE_RESULT) &&
        message.data[message.size - 2] != PACKED_TRUE) {
        sim_break(node->sim, "votes: node %u has no leader, and refuses the up-to-date node %u",
                  node->id, to);
    }
}
