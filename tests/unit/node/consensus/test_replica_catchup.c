/* Tests catch-up: a node that is far behind fetches committed entries in chunks from another node's
 * log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "node/consensus/raft/message.h"
#include "support/replica_change.h"
#include "support/world.h"

#define TIMEOUT_MS 5000u
#define MEMBERS    150u

/* More than 20 missing entries count as far behind. A chunk has about six entries. */
static const struct world_config usual = {
    .seed = 1, .node_count = 3, .catchup = {.behind_entries = 20, .chunk_bytes = 2000}};

static struct world *open_world(struct world_config config)
{
    struct world *world = world_open(&config);
    world_start_all(world);
    assert_int_not_equal(world_await_leader(world, 5000), 0);
    return world;
}

static void close_world(struct world *world)
{
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        assert_int_equal(world->nodes[node].failure, CONCLAVE_OK);
    }
    assert_string_equal(world->broken, "");
    world_close(world);
}

static enum conclave_code admitted(struct world *world, unsigned node, unsigned number)
{
    struct actor member;
    char id[16];
    (void)snprintf(id, sizeof id, "m%u", number);
    actor_init(&member, id);
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                &member);
    uint64_t token = world_submit(world, node, buffer_slice(&command), TIMEOUT_MS);
    buffer_close(&command);
    return world_await(world, token)->code;
}

/* Admits members, each in an entry of its own. */
static void admit(struct world *world, unsigned first, unsigned count)
{
    for (unsigned i = 0; i < count; i++) {
        unsigned leader = world_await_leader(world, 5000);
        assert_int_equal(admitted(world, leader, first + i), CONCLAVE_OK);
    }
}

/* Stops a follower and lets the others continue without it. */
static unsigned leave_one_behind(struct world *world)
{
    unsigned leader = world_await_leader(world, 5000);
    unsigned behind = leader % world->config.node_count + 1;
    world_crash(world, behind);
    admit(world, 0, MEMBERS);
    return behind;
}

static bool is_busy(struct world *world, void *context)
{
    const unsigned *node = context;
    return world->nodes[*node].up && world_status(world, *node).catchup.counts.chunks >= 2;
}

static bool is_over(struct world *world, void *context)
{
    const unsigned *node = context;
    struct replica_status status = world_status(world, *node);
    return status.catchup.counts.ended == 1 && !status.catchup.active;
}

static uint64_t served(struct world *world, unsigned node)
{
    return world->nodes[node].up ? world_status(world, node).catchup.counts.served_chunks : 0;
}

static void test_a_follower_sends_the_chunks(void **state)
{
    (void)state;
    struct world *world = open_world(usual);
    unsigned behind = leave_one_behind(world);
    unsigned leader = world_await_leader(world, 5000);
    unsigned source = 6 - behind - leader;
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    struct replica_status status = world_status(world, behind);
    assert_true(status.catchup.active && status.catchup.source_id == source);
    assert_true(status.catchup.target_index > MEMBERS);
    assert_true(status.catchup.bytes > 2000);
    assert_true(world_run_until(world, is_over, &behind, 5000));
    assert_true(world_await_equal(world, 5000));
    status = world_status(world, behind);
    assert_true(status.catchup.counts.begun == 1 && status.catchup.counts.chunks >= 15);
    assert_true(status.catchup.counts.timeouts == 0 && status.catchup.counts.refused == 0);
    assert_true(served(world, source) == status.catchup.counts.chunks);
    assert_true(served(world, leader) == 0);
    /* It takes part again. */
    admit(world, 1000, 3);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* The leader sends a few missing entries itself. */
static void test_not_for_a_few(void **state)
{
    (void)state;
    struct world_config config = usual;
    config.catchup.behind_entries = 0; /* the default of limits.h: 512 */
    struct world *world = open_world(config);
    unsigned behind = leave_one_behind(world);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_await_equal(world, 10000));
    assert_true(world_status(world, behind).catchup.counts.begun == 0);
    close_world(world);
}

/* Chunks are lost, duplicated and delayed, so catch-up takes longer. */
static void test_a_bad_network(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 8; seed++) {
        struct world_config config = usual;
        config.seed = seed;
        config.node_count = 5;
        struct world *world = open_world(config);
        unsigned behind = leave_one_behind(world);
        world->network.loss = 1500;
        world->network.repetition = 2000;
        world->network.straggling = 2000;
        assert_int_equal(world_start(world, behind), CONCLAVE_OK);
        assert_true(world_run_until(world, is_busy, &behind, 60000));
        world_run(world, 60000);
        world->network.loss = world->network.repetition = world->network.straggling = 0;
        assert_true(world_await_equal(world, 60000));
        close_world(world);
    }
}

static void test_another_source(void **state)
{
    (void)state;
    struct world_config config = usual;
    config.node_count = 5;
    struct world *world = open_world(config);
    unsigned behind = leave_one_behind(world);
    unsigned leader = world_await_leader(world, 5000);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    unsigned source = (unsigned)world_status(world, behind).catchup.source_id;
    uint64_t chunks = served(world, source);
    world_crash(world, source);
    assert_true(world_run_until(world, is_over, &behind, 10000));
    assert_true(world_await_equal(world, 5000));
    struct replica_catchup_counts counts = world_status(world, behind).catchup.counts;
    assert_true(counts.sources == 1 && counts.timeouts == 1);
    uint64_t others = 0;
    for (unsigned node = 1; node <= 5; node++) {
        others += node == leader ? 0 : served(world, node);
    }
    /* No node reports that the source is down, so the leader is the source for two seconds, which
     * is enough for the rest. */
    others += served(world, leader);
    assert_true(others > 10);
    assert_true(counts.chunks <= chunks + others); /* no chunk was fetched twice */
    /* The lost connections reveal the failure before the missing answer does. */
    assert_int_equal(world_start(world, source), CONCLAVE_OK);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

static void test_a_lost_connection_is_no_wait(void **state)
{
    (void)state;
    struct world_config config = usual;
    config.node_count = 5;
    struct world *world = open_world(config);
    unsigned behind = leave_one_behind(world);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    unsigned source = (unsigned)world_status(world, behind).catchup.source_id;
    world_crash(world, source);
    world_run(world, 50);
    replica_peer_lost(world->nodes[behind].replica, source);
    replica_tick(world->nodes[behind].replica);
    assert_true(world_run_until(world, is_over, &behind, 1500));
    assert_true(world_status(world, behind).catchup.counts.timeouts == 0);
    close_world(world);
}

static bool reaches_nobody(void *context, uint64_t node_id)
{
    (void)context;
    (void)node_id;
    return false;
}

/* The machine was paused and all connections ended. Catch-up continues when there are new
 * connections. Otherwise the leader would send all entries itself at once. */
static void test_all_connections_lost(void **state)
{
    (void)state;
    struct world *world = open_world(usual);
    unsigned behind = leave_one_behind(world);
    struct world_node *node = &world->nodes[behind];
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    node->host.reaches = reaches_nobody;
    for (unsigned other = 1; other <= 3; other++) {
        if (other != behind) {
            world->cut[behind][other] = true;
            replica_peer_lost(node->replica, other);
        }
    }
    replica_tick(node->replica);
    world_run(world, 10); /* messages of this time are lost */
    node->host.reaches = NULL;
    world_heal(world);
    assert_true(world_run_until(world, is_over, &behind, 10000));
    assert_true(world_await_equal(world, 5000));
    struct replica_catchup_counts counts = world_status(world, behind).catchup.counts;
    assert_true(counts.given_up == 0 && counts.timeouts == 0);
    close_world(world);
}

/* Only the leader is there. */
static void test_the_leader_sends_the_chunks_if_it_is_alone(void **state)
{
    (void)state;
    struct world *world = open_world(usual);
    unsigned behind = leave_one_behind(world);
    unsigned leader = world_await_leader(world, 5000);
    unsigned other = 6 - behind - leader;
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    world_crash(world, other);
    assert_true(world_run_until(world, is_over, &behind, 10000));
    assert_true(served(world, leader) > 0);
    admit(world, 1000, 1); /* committed by these two nodes alone */
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* The stored entries remain after a restart. */
static void test_catchup_continues_after_a_restart(void **state)
{
    (void)state;
    struct world *world = open_world(usual);
    unsigned behind = leave_one_behind(world);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    uint64_t chunks = 0;
    for (unsigned life = 0; life < 4; life++) {
        assert_true(world_run_until(world, is_busy, &behind, 5000));
        chunks += world_status(world, behind).catchup.counts.chunks;
        world_crash(world, behind);
        if (life == 2) {
            world_wipe_state(world, behind);
        }
        assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    }
    assert_true(world_run_until(world, is_over, &behind, 5000));
    struct replica_catchup_counts counts = world_status(world, behind).catchup.counts;
    assert_true(world_await_equal(world, 5000));
    /* About 25 chunks; each restart may have lost one. */
    assert_true(counts.chunks + chunks <= 25 + 2 * 4);
    close_world(world);
}

/* The leader dies while a follower sends the chunks. Chunks are no sign of life from the leader,
 * and a node that is far behind votes like any other. */
static void test_chunks_do_not_keep_a_leader_alive(void **state)
{
    (void)state;
    struct world_config config = usual;
    config.catchup.bytes_a_second = 10000; /* takes at least 5 s */
    config.catchup.chunk_bytes = 500;
    struct world *world = open_world(config);
    unsigned behind = leave_one_behind(world);
    unsigned leader = world_await_leader(world, 5000);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    world_crash(world, leader);
    uint64_t begun_ms = world->now_ms;
    unsigned next = 0;
    while (next == 0 && world->now_ms - begun_ms < 3000) {
        world_run(world, 50);
        next = world_leader(world);
    }
    assert_int_equal(next, 6 - behind - leader);
    assert_true(world_status(world, behind).catchup.active);
    assert_true(world_run_until(world, is_over, &behind, 60000));
    assert_int_equal(world_start(world, leader), CONCLAVE_OK);
    assert_true(world_await_equal(world, 10000));
    close_world(world);
}

/* The rate limit is kept. */
static void test_catchup_keeps_its_rate_limit(void **state)
{
    (void)state;
    struct world_config config = usual;
    config.catchup.bytes_a_second = 20000;
    struct world *world = open_world(config);
    unsigned behind = leave_one_behind(world);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    uint64_t begun_ms = world->now_ms;
    uint64_t before = world_status(world, behind).catchup.bytes;
    assert_true(world_run_until(world, is_over, &behind, 60000));
    uint64_t bytes = world_status(world, behind).catchup.counts.bytes - before;
    uint64_t least_ms = (bytes - 2500) * 1000 / 20000; /* the first chunk is sent at once */
    assert_true(world->now_ms - begun_ms >= least_ms);
    assert_true(world->now_ms - begun_ms <= 2 * least_ms);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* Adds entries of 60 kB to the log. */
static void fill(struct world *world, unsigned count)
{
    static uint8_t bytes[60000];
    for (unsigned i = 0; i < count; i++) {
        unsigned leader = world_await_leader(world, 5000);
        memset(bytes, (int)i, sizeof bytes);
        uint64_t token = world_submit(world, leader, slice_of(bytes, sizeof bytes), TIMEOUT_MS);
        assert_int_equal(world_await(world, token)->code, CONCLAVE_OK);
    }
}

/* Lets a node catch up with 6 MB while `grow` is called. Returns the time in milliseconds. */
static uint64_t caught_up_while(struct world *world, void (*grow)(struct world *world))
{
    unsigned behind = world_await_leader(world, 5000) % 3 + 1;
    world_crash(world, behind);
    fill(world, 100);
    uint64_t begun_ms = world->now_ms;
    while (world->now_ms - begun_ms < 3000) { /* catch-up uses the measured growth from then on */
        grow(world);
    }
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    begun_ms = world->now_ms;
    while (!is_over(world, &behind)) {
        assert_true(world->now_ms - begun_ms < 20000);
        grow(world);
    }
    return world->now_ms - begun_ms;
}

static void wait_a_little(struct world *world)
{
    world_run(world, 20);
}

static void vote_a_little(struct world *world)
{
    static unsigned number = 1000;
    admit(world, number++, 1);
    world_run(world, 20);
}

static void vote_much(struct world *world)
{
    fill(world, 1);
}

/* Sending 6 MB takes 0.2 s at 32 MiB a second, and 2.9 s at the 2 MiB that are allowed while people
 * vote. If the votes alone make the log grow faster than that, the node still catches up. */
static void test_catchup_is_slower_while_members_vote(void **state)
{
    (void)state;
    struct world_config config = usual;
    config.catchup.chunk_bytes = 0;
    struct world *world = open_world(config);
    uint64_t quiet_ms = caught_up_while(world, wait_a_little);
    assert_true(world_await_equal(world, 5000));
    uint64_t gentle_ms = caught_up_while(world, vote_a_little);
    assert_true(world_await_equal(world, 5000));
    (void)caught_up_while(world, vote_much);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
    assert_in_range(quiet_ms, 150, 800);
    assert_in_range(gentle_ms, 2200, 4500);
}

/* A new node has no configuration and knows only the leader. It learns of the other nodes from the
 * log. */
static void test_a_new_node(void **state)
{
    (void)state;
    struct world *world = open_world(usual);
    admit(world, 0, MEMBERS);
    unsigned leader = world_await_leader(world, 5000);
    unsigned added = world_add(world);
    assert_int_equal(world_start(world, added), CONCLAVE_OK);
    assert_int_equal(replica_change(world->nodes[leader].replica, added, "127.0.0.1:7104", 0),
                     CONCLAVE_OK);
    assert_true(world_run_until(world, is_over, &added, 10000));
    assert_true(world_await_equal(world, 5000));
    struct replica_catchup_counts counts = world_status(world, added).catchup.counts;
    assert_true(counts.chunks >= 15 && counts.sources >= 1);
    assert_true(served(world, leader) <= 2);
    close_world(world);
}

/* The end of its log was written by a leader without a majority. */
static void test_uncommitted_entries_are_replaced(void **state)
{
    (void)state;
    struct world *world = open_world(usual);
    unsigned alone = world_await_leader(world, 5000);
    admit(world, 2000, 3);
    world_isolate(world, alone);
    for (unsigned i = 0; i < 3; i++) {
        struct actor member;
        actor_init(&member, i == 0 ? "lost" : i == 1 ? "gone" : "away");
        struct buffer command;
        buffer_init(&command, LIMIT_FRAME_BYTES);
        actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                    &member);
        (void)world_submit(world, alone, buffer_slice(&command), TIMEOUT_MS);
        buffer_close(&command);
        world_run(world, 20);
    }
    world_crash(world, alone);
    world_heal(world);
    admit(world, 0, MEMBERS);
    assert_int_equal(world_start(world, alone), CONCLAVE_OK);
    assert_true(world_run_until(world, is_over, &alone, 10000));
    assert_true(world_status(world, alone).catchup.counts.refused >= 1);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* --- Crafted chunks --- */

struct captured {
    unsigned from, to;
    bool wanted;
    struct buffer chunk;
};

static void on_sent(void *context, unsigned from, unsigned to, struct slice message)
{
    struct captured *captured = context;
    if (captured->wanted && from == captured->from && to == captured->to && message.size > 3 &&
        message.data[1] == 1 && message.data[2] == MESSAGE_CATCHUP_CHUNK) {
        buffer_clear(&captured->chunk);
        buffer_append(&captured->chunk, message.data, message.size);
        captured->wanted = false;
        captured->from = 0;
    }
}

/* Intercepts a chunk on its way. */
static void capture(struct world *world, unsigned behind, struct captured *captured)
{
    *captured = (struct captured){.to = behind, .wanted = true};
    captured->from = (unsigned)world_status(world, behind).catchup.source_id;
    buffer_init(&captured->chunk, LIMIT_PEER_FRAME_BYTES);
    world->watch.context = captured;
    world->watch.sent = on_sent;
    unsigned source = captured->from;
    world->cut[source][behind] = true;
    for (unsigned i = 0; i < 1000 && captured->wanted; i++) {
        world_run(world, 1);
    }
    assert_false(captured->wanted);
    captured->from = source;
    world->watch.sent = NULL;
}

static void test_a_damaged_chunk(void **state)
{
    (void)state;
    struct world_config config = usual;
    config.node_count = 5;
    struct world *world = open_world(config);
    unsigned behind = leave_one_behind(world);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    struct captured captured;
    capture(world, behind, &captured);
    uint64_t chunks = world_status(world, behind).catchup.counts.chunks;
    captured.chunk.data[captured.chunk.size / 2] ^= 1;
    world_inject(world, captured.from, behind, buffer_slice(&captured.chunk));
    struct replica_catchup_counts counts = world_status(world, behind).catchup.counts;
    assert_true(counts.damaged == 1 && counts.chunks == chunks);
    /* Another source is asked at once. The late chunk of the first one is ignored. */
    assert_true(world_run_until(world, is_over, &behind, 2000));
    captured.chunk.data[captured.chunk.size / 2] ^= 1;
    world_inject(world, captured.from, behind, buffer_slice(&captured.chunk));
    world_heal(world);
    assert_true(world_await_equal(world, 5000));
    assert_true(world_status(world, behind).catchup.counts.sources == 1);
    buffer_close(&captured.chunk);
    close_world(world);
}

/* Accepts only the requested chunk, from the requested source, once, and not from a later term. */
static void test_only_the_requested_chunk_is_accepted(void **state)
{
    (void)state;
    struct world_config config = usual;
    config.node_count = 5;
    struct world *world = open_world(config);
    unsigned behind = leave_one_behind(world);
    unsigned leader = world_await_leader(world, 5000);
    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    assert_true(world_run_until(world, is_busy, &behind, 5000));
    struct captured captured;
    capture(world, behind, &captured);
    struct replica_status before = world_status(world, behind);
    world_inject(world, leader, behind, buffer_slice(&captured.chunk));
    assert_true(world_status(world, behind).last_index == before.last_index);
    struct message message;
    assert_int_equal(message_decode(&message, captured.from, buffer_slice(&captured.chunk)),
                     CONCLAVE_OK);
    assert_true(message.catchup_chunk.first_index == before.last_index + 1);
    /* Send the same chunk with a later term, whose leader may have another log. */
    struct buffer entries;
    struct buffer body;
    struct buffer later;
    buffer_init(&entries, LIMIT_PEER_FRAME_BYTES);
    buffer_init(&body, LIMIT_PEER_FRAME_BYTES);
    buffer_init(&later, LIMIT_PEER_FRAME_BYTES);
    for (uint32_t i = 0; i < message.catchup_chunk.entry_count; i++) {
        const struct raft_entry *entry = &message.entries[i];
        message_write_entry(&entries, entry->term, (int)entry->type,
                            slice_of(entry->buf.base, entry->buf.len));
    }
    struct message_catchup_chunk chunk = message.catchup_chunk;
    chunk.term = before.term + 1;
    message_write_catchup_body(&body, &chunk, buffer_slice(&entries));
    message_write_catchup_chunk(&later, buffer_slice(&body));
    world_inject(world, captured.from, behind, buffer_slice(&later));
    assert_true(world_status(world, behind).last_index == before.last_index);
    message_close(&message);
    buffer_close(&entries);
    buffer_close(&body);
    buffer_close(&later);
    buffer_close(&captured.chunk);
    world_heal(world);
    assert_true(world_run_until(world, is_over, &behind, 10000));
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* --- Sources --- */

struct answers {
    unsigned count;
    struct message_catchup_chunk last;
};

static void on_answer(void *context, unsigned from, unsigned to, struct slice bytes)
{
    struct answers *answers = context;
    struct message message;
    (void)to;
    if (message_decode(&message, from, bytes) == CONCLAVE_OK) {
        if (message.type == MESSAGE_CATCHUP_CHUNK) {
            answers->count++;
            answers->last = message.catchup_chunk;
        }
        message_close(&message);
    }
}

static void ask(struct world *world, unsigned from, unsigned to, uint64_t first_index)
{
    struct buffer buffer;
    buffer_init(&buffer, 256);
    const struct message_catchup_ask wanted = {.first_index = first_index, .bytes_max = 1000000};
    message_write_catchup_ask(&buffer, &wanted);
    world_inject(world, from, to, buffer_slice(&buffer));
    buffer_close(&buffer);
}

/* A leader without followers sends committed entries only, and not what it has written since. */
static void test_only_committed_entries_are_sent(void **state)
{
    (void)state;
    struct world *world = open_world(usual);
    admit(world, 0, 10);
    unsigned leader = world_await_leader(world, 5000);
    uint64_t committed = world_status(world, leader).commit_index;
    world_isolate(world, leader);
    struct actor member;
    struct buffer command;
    actor_init(&member, "lost");
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                &member);
    (void)world_submit(world, leader, buffer_slice(&command), TIMEOUT_MS);
    buffer_close(&command);
    world_run(world, 20);
    assert_true(world_status(world, leader).last_index == committed + 1);
    struct answers answers = {0};
    world->watch.context = &answers;
    world->watch.sent = on_answer;
    ask(world, leader % 3 + 1, leader, 3);
    world_run(world, 20);
    assert_int_equal(answers.count, 1);
    assert_true(answers.last.first_index == 3 && answers.last.commit_index == committed);
    assert_true(answers.last.entry_count == committed - 2);
    /* It has no such entries, so the chunk is empty. */
    ask(world, leader % 3 + 1, leader, committed + 1);
    ask(world, (leader + 1) % 3 + 1, leader, committed + 100);
    world_run(world, 20);
    assert_int_equal(answers.count, 3);
    assert_int_equal(answers.last.entry_count, 0);
    world->watch.sent = NULL;
    world_heal(world);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_follower_sends_the_chunks),
        cmocka_unit_test(test_not_for_a_few),
        cmocka_unit_test(test_a_bad_network),
        cmocka_unit_test(test_another_source),
        cmocka_unit_test(test_a_lost_connection_is_no_wait),
        cmocka_unit_test(test_all_connections_lost),
        cmocka_unit_test(test_the_leader_sends_the_chunks_if_it_is_alone),
        cmocka_unit_test(test_catchup_continues_after_a_restart),
        cmocka_unit_test(test_chunks_do_not_keep_a_leader_alive),
        cmocka_unit_test(test_catchup_keeps_its_rate_limit),
        cmocka_unit_test(test_catchup_is_slower_while_members_vote),
        cmocka_unit_test(test_a_new_node),
        cmocka_unit_test(test_uncommitted_entries_are_replaced),
        cmocka_unit_test(test_a_damaged_chunk),
        cmocka_unit_test(test_only_the_requested_chunk_is_accepted),
        cmocka_unit_test(test_only_committed_entries_are_sent),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
