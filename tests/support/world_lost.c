/* Lost logs at random. */
#include "support/world_lost.h"

#include "common/auth/join.h"
#include "node/consensus/raft/message.h"
#include "support/log_memory.h"

#define SAY_MS 300u

void world_come_back(struct world *world, unsigned id, const struct replica_return *come_back)
{
    struct world_node *node = &world->nodes[id];
    struct codec_error error;
    world_wipe_state(world, id);
    node->disk++;
    log_close(node->log);
    enum conclave_code rv = log_memory_open(&node->log);
    ASSERT(rv == CONCLAVE_OK);
    rv = replica_come_back(node->log, come_back, &error);
    ASSERT(rv == CONCLAVE_OK);
}

static bool votes(const struct world *world, unsigned asked, unsigned id)
{
    const struct world_node *node = &world->nodes[asked];
    for (unsigned i = 0; i < node->role_count; i++) {
        if (node->roles[i].node_id == id) {
            return node->roles[i].voter;
        }
    }
    return false;
}

static void on_sent(void *context, unsigned from, unsigned to, struct slice bytes)
{
    struct world_lost *lost = context;
    struct world *world = lost->world;
    struct world_lost_node *node = &lost->nodes[to];
    struct message message;
    if (node->state != WORLD_LOST_LOG || world->cut[from][to] ||
        world_random(world, 10000) < world->network.loss ||
        message_decode(&message, from, bytes) != CONCLAVE_OK) {
        return;
    }
    if (message.type == MESSAGE_MAY_RETURN &&
        memcmp(message.lost_log.token_hash.data, node->hash, sizeof node->hash) == 0) {
        node->state = WORLD_COUNTED_OUT;
        node->leader_id = from;
        node->term = message.lost_log.term;
        node->index = message.lost_log.index;
    }
    message_close(&message);
}

void world_lost_open(struct world_lost *lost, struct world *world, struct world_faults *faults)
{
    *lost = (struct world_lost){.world = world, .faults = faults};
    world->watch.context = lost;
    world->watch.sent = on_sent;
}

static void lose_one(struct world_lost *lost)
{
    struct world *world = lost->world;
    unsigned count = world->config.node_count, missing = 0;
    for (unsigned id = 1; id <= count; id++) {
        missing += lost->nodes[id].state != WORLD_WHOLE;
    }
    unsigned id = 1 + (unsigned)world_random(world, count);
    if (lost->nodes[id].state != WORLD_WHOLE || missing >= (count - 1) / 2) {
        return;
    }
    struct world_lost_node *node = &lost->nodes[id];
    if (world->nodes[id].up) {
        world_crash(world, id);
    }
    lost->faults->restart_ms[id] = 0;
    lost->losses++;
    lost->token++;
    memcpy(node->token, &lost->token, sizeof lost->token);
    join_token_hash(slice_of(node->token, sizeof node->token), node->hash);
    node->state = WORLD_LOST_LOG;
}

static void say(struct world_lost *lost, unsigned id)
{
    struct world *world = lost->world;
    const struct world_lost_node *node = &lost->nodes[id];
    struct buffer message;
    const struct message_lost_log lost_log = {
        .token_hash = slice_of(node->hash, sizeof node->hash)};
    buffer_init(&message, 256);
    message_write_lost_log(&message, MESSAGE_LOST_LOG, &lost_log);
    for (unsigned to = 1; to <= world->config.node_count; to++) {
        if (world->nodes[to].up && !world->cut[id][to] &&
            world_random(world, 10000) >= world->network.loss) {
            world_inject(world, id, to, buffer_slice(&message));
        }
    }
    buffer_close(&message);
}

static void come_back(struct world_lost *lost, unsigned id)
{
    struct world *world = lost->world;
    struct world_lost_node *node = &lost->nodes[id];
    const struct replica_return made = {.cluster_id = world->cluster_id,
                                        .node_id = id,
                                        .token = slice_of(node->token, sizeof node->token),
                                        .leader_id = node->leader_id,
                                        .term = node->term,
                                        .votes_after = node->index};
    world_come_back(world, id, &made);
    node->state = WORLD_COMING_BACK;
    lost->faults->restart_ms[id] = world->now_ms + 1 + world_random(world, 300);
}

/* Returns true if the node votes by a committed configuration: a leader had it as a voter, and has
 * since committed the last entry that its log had at that time. */
static bool has_returned(struct world_lost *lost, unsigned id)
{
    struct world *world = lost->world;
    struct world_lost_node *node = &lost->nodes[id];
    struct replica_status status;
    unsigned leader = world_leader(world);
    if (leader == 0 || !votes(world, leader, id)) {
        node->seen_term = 0;
        return false;
    }
    replica_status(world->nodes[leader].replica, &status);
    if (node->seen_term != status.term) {
        node->seen_term = status.term;
        node->seen_index = status.last_index;
    }
    return status.commit_index >= node->seen_index;
}

void world_lost_run(struct world_lost *lost, bool more)
{
    struct world *world = lost->world;
    bool says = world->now_ms >= lost->say_ms;
    if (says) {
        lost->say_ms = world->now_ms + SAY_MS;
    }
    for (unsigned id = 1; id <= world->config.node_count; id++) {
        struct world_lost_node *node = &lost->nodes[id];
        if (node->state == WORLD_LOST_LOG && says) {
            say(lost, id);
        } else if (node->state == WORLD_COUNTED_OUT) {
            come_back(lost, id);
        } else if (node->state == WORLD_COMING_BACK && has_returned(lost, id)) {
            node->state = WORLD_WHOLE;
            lost->returns++;
        }
        if (node->state == WORLD_COMING_BACK && !world->nodes[id].up &&
            lost->faults->restart_ms[id] == 0) {
            lost->faults->restart_ms[id] = world->now_ms + 1;
        }
    }
    if (more && world->now_ms >= lost->next_ms) {
        lost->next_ms = world->now_ms + 500 + world_random(world, 8000);
        lose_one(lost);
    }
}

bool world_lost_settled(const struct world_lost *lost)
{
    for (unsigned id = 1; id <= lost->world->config.node_count; id++) {
        if (lost->nodes[id].state != WORLD_WHOLE) {
            return false;
        }
    }
    return true;
}
