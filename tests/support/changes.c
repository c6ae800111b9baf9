/* See changes.h. */
#include "support/changes.h"
#include "support/replica_change.h"

#include <raft.h>
#include <stdio.h>

#define TAKEN_MS   10000u
#define DECIDED_MS 2000u

void changes_make(struct world *world, unsigned leader, unsigned node, int role)
{
    char address[LIMIT_ADDRESS_BYTES + 1];
    (void)snprintf(address, sizeof address, "127.0.0.1:%u", 7100 + node);
    enum conclave_code rv = CONCLAVE_BUSY;
    for (uint64_t end_ms = world->now_ms + TAKEN_MS; rv == CONCLAVE_BUSY;) {
        rv = replica_change(world->nodes[leader].replica, node, address, role);
        if (rv == CONCLAVE_BUSY) {
            ASSERT(world->now_ms < end_ms);
            world_run(world, 10);
        }
    }
    ASSERT(rv == CONCLAVE_OK);
}

static bool has_log(struct world *world, void *context)
{
    const unsigned *node = context;
    struct replica_status own;
    struct replica_status status;
    replica_status(world->nodes[*node].replica, &own);
    replica_status(world->nodes[world_leader(world)].replica, &status);
    return own.member && own.applied_index == status.last_index;
}

unsigned changes_join(struct world *world, unsigned leader)
{
    unsigned node = world_add(world);
    enum conclave_code rv = world_start(world, node);
    ASSERT(rv == CONCLAVE_OK);
    changes_make(world, leader, node, RAFT_STANDBY);
    bool joined = world_run_until(world, has_log, &node, TAKEN_MS);
    ASSERT(joined);
    return node;
}

void changes_split(struct world *world, unsigned side)
{
    for (unsigned from = 1; from <= world->config.node_count; from++) {
        for (unsigned to = 1; to <= world->config.node_count; to++) {
            world->cut[from][to] = (side >> from & 1) != (side >> to & 1);
        }
    }
}

struct search {
    unsigned side, leader;
};

static bool find_leader(struct world *world, void *context)
{
    struct search *search = context;
    uint64_t term = 0;
    search->leader = 0;
    for (unsigned id = 1; id <= world->config.node_count; id++) {
        struct replica_status status;
        if ((search->side >> id & 1) == 0 || !world->nodes[id].up) {
            continue;
        }
        replica_status(world->nodes[id].replica, &status);
        if (status.state == REPLICA_LEADER && status.ready && status.term > term) {
            search->leader = id;
            term = status.term;
        }
    }
    return search->leader != 0;
}

unsigned changes_await_leader(struct world *world, unsigned side, uint64_t timeout_ms)
{
    struct search search = {.side = side};
    return world_run_until(world, find_leader, &search, timeout_ms) ? search.leader : 0;
}

bool changes_decide(struct world *world, unsigned node)
{
    struct actor member;
    struct buffer command;
    char id[32];
    (void)snprintf(id, sizeof id, "member-%llu", (unsigned long long)world->answer_count);
    actor_init(&member, id);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + 3600000,
                &member);
    uint64_t token = world_submit(world, node, buffer_slice(&command), DECIDED_MS);
    buffer_close(&command);
    const struct world_answer *answer = world_await(world, token);
    return answer->state == WORLD_ANSWERED && answer->code == CONCLAVE_OK;
}

unsigned changes_voters(struct world *world, unsigned node)
{
    struct replica_status status;
    replica_status(world->nodes[node].replica, &status);
    unsigned voters = status.voter ? CHANGES_NODE(node) : 0;
    for (unsigned i = 0; i < status.peer_count; i++) {
        voters |= status.peers[i].voter ? CHANGES_NODE(status.peers[i].node_id) : 0;
    }
    return voters;
}
