/* Tests that a damaged log entry is restored from another node's log, and that the node neither
 * votes nor acknowledges entries until then. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "node/consensus/raft/message.h"
#include "support/log_memory.h"
#include "support/world.h"

#define TIMEOUT_MS 5000u
#define BIT        77u

static struct world *open_world(unsigned node_count)
{
    const struct world_config config = {.seed = 1, .node_count = node_count};
    return world_open(&config);
}

static void close_world(struct world *world)
{
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        assert_int_equal(world->nodes[node].failure, CONCLAVE_OK);
    }
    assert_string_equal(world->broken, "");
    world_close(world);
}

static enum conclave_code admitted(struct world *world, unsigned node, const char *id)
{
    struct actor member;
    actor_init(&member, id);
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                &member);
    uint64_t token = world_submit(world, node, buffer_slice(&command), TIMEOUT_MS);
    buffer_close(&command);
    return world_await(world, token)->code;
}

static enum conclave_code copy_entry(void *context, uint64_t index, const struct log_entry *entry)
{
    (void)index;
    buffer_append(context, entry->data.data, entry->data.size);
    return CONCLAVE_OK;
}

static enum conclave_code entry_of(struct world *world, unsigned node, uint64_t index,
                                   struct buffer *data)
{
    buffer_init(data, LIMIT_FRAME_BYTES);
    return log_read(world->nodes[node].log, index, index, copy_entry, data);
}

static bool is_whole(struct world *world, void *context)
{
    const unsigned *node = context;
    return world_status(world, *node).repairing == 0;
}

/* Starts a cluster in which all nodes have the entry `*index`, a command. Returns the leader. */
static unsigned start(struct world *world, uint64_t *index)
{
    world_start_all(world);
    unsigned leader = world_await_leader(world, 5000);
    assert_int_not_equal(leader, 0);
    assert_int_equal(admitted(world, leader, "one"), CONCLAVE_OK);
    *index = log_last_index(world->nodes[leader].log);
    assert_int_equal(admitted(world, leader, "two"), CONCLAVE_OK);
    assert_true(world_await_equal(world, 5000));
    return leader;
}

static void damage(struct world *world, unsigned node, uint64_t index)
{
    log_memory_corrupt(world->nodes[node].log, index, BIT);
    assert_int_equal(replica_repair(world->nodes[node].replica, index), CONCLAVE_OK);
    assert_true(world_status(world, node).repairing == index);
    replica_tick(world->nodes[node].replica);
}

static void expect_same(struct world *world, unsigned a, unsigned b, uint64_t index)
{
    struct buffer first;
    struct buffer second;
    assert_int_equal(entry_of(world, a, index, &first), CONCLAVE_OK);
    assert_int_equal(entry_of(world, b, index, &second), CONCLAVE_OK);
    assert_int_equal(first.size, second.size);
    assert_memory_equal(first.data, second.data, first.size);
    buffer_close(&first);
    buffer_close(&second);
}

static void test_a_follower_is_repaired(void **state)
{
    (void)state;
    uint64_t index;
    struct world *world = open_world(3);
    unsigned leader = start(world, &index);
    unsigned ill = leader % 3 + 1;
    /* An undamaged entry needs no repair. */
    assert_int_equal(replica_repair(world->nodes[ill].replica, index), CONCLAVE_OK);
    assert_true(world_status(world, ill).repairing == 0);
    damage(world, ill, index);
    assert_true(world_run_until(world, is_whole, &ill, 1000));
    expect_same(world, ill, leader, index);
    assert_int_equal(admitted(world, leader, "three"), CONCLAVE_OK);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* Expects a leader to be repaired, whether or not it can transfer the leadership first. */
static void test_a_leader_is_repaired(void **state)
{
    (void)state;
    uint64_t index;
    struct world *world = open_world(3);
    unsigned leader = start(world, &index);
    damage(world, leader, index);
    assert_true(world_run_until(world, is_whole, &leader, 2000));
    world_run(world, 1000); /* a leadership transfer may be in progress */
    unsigned next = world_await_leader(world, 5000);
    expect_same(world, leader, leader % 3 + 1, index);
    assert_int_equal(admitted(world, next, "three"), CONCLAVE_OK);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* Expects a node with a damaged entry not to vote while no other node can be asked for the entry.
 * So no leader is elected that needs its vote, and no entry is committed that needs its
 * acknowledgement. */
static void test_a_node_with_a_damaged_entry_does_not_vote(void **state)
{
    (void)state;
    uint64_t index;
    struct world *world = open_world(3);
    unsigned leader = start(world, &index);
    unsigned ill = leader % 3 + 1;
    unsigned other = ill % 3 + 1;
    world_crash(world, leader);
    world->cut[ill][other] = true; /* only messages from the damaged node are lost */
    damage(world, ill, index);
    uint64_t term = world_status(world, ill).term;
    world_run(world, 5000);
    assert_int_equal(world_leader(world), 0);
    assert_true(world_status(world, ill).repairing == index);
    assert_true(world_status(world, ill).term == term);
    world->cut[ill][other] = false;
    assert_true(world_run_until(world, is_whole, &ill, 2000));
    unsigned next = world_await_leader(world, 5000);
    assert_int_not_equal(next, 0);
    assert_int_equal(admitted(world, next, "three"), CONCLAVE_OK);
    assert_int_equal(world_start(world, leader), CONCLAVE_OK);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* Tests a damaged entry that was never committed, so that no other node has it. The leader replaces
 * it like any uncommitted entry. With `later`, the leader's log also has entries of a newer term,
 * and the leader must first learn that the logs differ. */
static void replace_what_nobody_committed(bool later)
{
    uint64_t index;
    struct world *world = open_world(3);
    unsigned ill = start(world, &index);
    world_isolate(world, ill);
    struct actor member;
    struct buffer command;
    actor_init(&member, "lost");
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                &member);
    (void)world_submit(world, ill, buffer_slice(&command), TIMEOUT_MS);
    buffer_close(&command);
    world_run(world, 100);
    index = log_last_index(world->nodes[ill].log);
    world_crash(world, ill);
    world_heal(world);
    unsigned next = world_await_leader(world, 5000);
    assert_int_equal(admitted(world, next, "other"), CONCLAVE_OK);
    assert_true(log_last_index(world->nodes[next].log) >= index);
    if (later) {
        replica_transfer(world->nodes[next].replica);
        world_run(world, 1000);
        next = world_await_leader(world, 5000);
    }
    assert_int_equal(world_start(world, ill), CONCLAVE_OK);
    damage(world, ill, index);
    assert_true(world_run_until(world, is_whole, &ill, 3000));
    expect_same(world, ill, next, index);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

static void test_an_entry_that_nobody_committed(void **state)
{
    (void)state;
    replace_what_nobody_committed(false);
    replace_what_nobody_committed(true);
}

static void inject(struct world *world, unsigned from, unsigned to,
                   const struct message_repair *answer)
{
    struct buffer message;
    buffer_init(&message, LIMIT_FRAME_BYTES);
    message_write_repair(&message, MESSAGE_REPAIR_ENTRY, answer);
    world_inject(world, from, to, buffer_slice(&message));
    buffer_close(&message);
}

/* Expects data that differs from the original entry to be refused, whichever node sends it. */
static void test_only_the_original_bytes_are_accepted(void **state)
{
    (void)state;
    uint64_t index;
    struct world *world = open_world(3);
    unsigned leader = start(world, &index);
    unsigned ill = leader % 3 + 1;
    struct buffer data;
    uint64_t term;
    enum log_entry_type type;
    assert_int_equal(entry_of(world, leader, index, &data), CONCLAVE_OK);
    assert_int_equal(log_read_header(world->nodes[leader].log, index, &term, &type), CONCLAVE_OK);
    world_isolate(world, ill);
    damage(world, ill, index);
    struct message_repair answer = {
        .index = index, .term = term, .type = (uint64_t)type, .data = buffer_slice(&data)};
    data.data[3] ^= 1;
    inject(world, leader, ill, &answer);
    data.data[3] ^= 1;
    answer.data.size--;
    inject(world, leader, ill, &answer);
    answer.data.size++;
    answer.type = LOG_ENTRY_BARRIER;
    inject(world, leader, ill, &answer);
    answer.type = (uint64_t)type;
    answer.term++;
    inject(world, leader, ill, &answer);
    answer.term--;
    answer.index++;
    inject(world, leader, ill, &answer);
    assert_true(world_status(world, ill).repairing == index);
    answer.index--;
    inject(world, leader, ill, &answer);
    assert_true(world_status(world, ill).repairing == 0);
    expect_same(world, ill, leader, index);
    buffer_close(&data);
    world_heal(world);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* Expects no repair of an entry with a damaged header, because the header shows which entry was
 * acknowledged. */
static void test_a_damaged_head_is_not_repaired(void **state)
{
    (void)state;
    uint64_t index;
    struct world *world = open_world(3);
    unsigned leader = start(world, &index);
    unsigned ill = leader % 3 + 1;
    for (size_t bit = 0; bit < 256; bit += 13) {
        log_memory_corrupt_head(world->nodes[ill].log, index, bit);
        assert_int_equal(replica_repair(world->nodes[ill].replica, index), CONCLAVE_CORRUPT);
        assert_true(world_status(world, ill).repairing == 0);
        log_memory_corrupt_head(world->nodes[ill].log, index, bit);
    }
    close_world(world);
}

/* Expects the third node to catch up although each of the other two lacks a different archive
 * file. */
static void test_archives_that_two_nodes_lack(void **state)
{
    (void)state;
    static const struct log_archive archives[] = {{.first = 41, .last = 79},
                                                  {.first = 80, .last = 120}};
    for (unsigned of_leader = 0; of_leader < 2; of_leader++) {
        struct world *world = world_open(&(struct world_config){
            .seed = 1, .node_count = 3, .catchup = {.behind_entries = 20, .chunk_bytes = 2000}});
        uint64_t index;
        unsigned leader = start(world, &index);
        const unsigned behind = leader % 3 + 1, other = behind % 3 + 1;
        const unsigned sources[] = {leader, other};
        world_crash(world, behind);
        while (log_last_index(world->nodes[leader].log) < 150) {
            char id[16];
            (void)snprintf(id, sizeof id, "m%u", (unsigned)++index);
            assert_int_equal(admitted(world, leader, id), CONCLAVE_OK);
        }
        for (unsigned i = 0; i < 2; i++) {
            /* restart the node, because its cache has these entries too */
            world_crash(world, sources[i]);
            assert_int_equal(world_start(world, sources[i]), CONCLAVE_OK);
        }
        leader = world_await_leader(world, 5000);
        for (unsigned i = 0; i < 2; i++) {
            struct log *log = world->nodes[sources[i]].log;
            unsigned lacks = sources[i] == leader ? of_leader : 1 - of_leader;
            assert_int_equal(log_archive(log, &archives[lacks]), CONCLAVE_OK);
            log_memory_hide_archive(log, true);
        }
        assert_int_equal(world_start(world, behind), CONCLAVE_OK);
        assert_true(world_await_equal(world, 60000));
        close_world(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_follower_is_repaired),
        cmocka_unit_test(test_a_leader_is_repaired),
        cmocka_unit_test(test_a_node_with_a_damaged_entry_does_not_vote),
        cmocka_unit_test(test_an_entry_that_nobody_committed),
        cmocka_unit_test(test_only_the_original_bytes_are_accepted),
        cmocka_unit_test(test_a_damaged_head_is_not_repaired),
        cmocka_unit_test(test_archives_that_two_nodes_lack),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
