/* Tests replicas with full disks: none stops, nothing is acknowledged before it is stored, and they
 * continue by themselves when there is space again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "common/kv/kv_memory.h"
#include "support/kv_faulty.h"
#include "support/log_memory.h"
#include "support/world.h"

#define TIMEOUT_MS 5000u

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

static uint64_t admit(struct world *world, unsigned node, const char *id)
{
    struct actor member;
    actor_init(&member, id);
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                &member);
    uint64_t token = world_submit(world, node, buffer_slice(&command), TIMEOUT_MS);
    buffer_close(&command);
    return token;
}

static enum conclave_code admitted(struct world *world, unsigned node, const char *id)
{
    return world_await(world, admit(world, node, id))->code;
}

static unsigned start(struct world *world)
{
    world_start_all(world);
    unsigned leader = world_await_leader(world, 5000);
    assert_int_not_equal(leader, 0);
    return leader;
}

static void fill(struct world *world, unsigned node, bool entries, bool votes)
{
    log_memory_fill(world->nodes[node].log, entries, votes);
}

static bool another_leads(struct world *world, void *context)
{
    const unsigned *node = context;
    unsigned leader = world_leader(world);
    return leader != 0 && leader != *node;
}

/* A leader with a full disk transfers leadership. The others continue, and it catches up when it
 * has space. */
static void test_a_leader_without_room_hands_over(void **state)
{
    (void)state;
    struct world *world = open_world(3);
    unsigned leader = start(world);
    assert_int_equal(admitted(world, leader, "before"), CONCLAVE_OK);
    fill(world, leader, true, false);
    uint64_t token = admit(world, leader, "refused");
    assert_int_equal(world_answer(world, token)->code, CONCLAVE_DISK_FULL);
    assert_true(world_run_until(world, another_leads, &leader, 1000));
    assert_true(world_status(world, leader).disk_full);
    assert_int_equal(admitted(world, leader, "forwarded"), CONCLAVE_OK);
    unsigned next = world_leader(world);
    assert_int_not_equal(next, leader);
    assert_false(world_status(world, next).disk_full);
    uint64_t stored = log_last_index(world->nodes[leader].log);
    for (unsigned i = 0; i < 20; i++) {
        char id[] = {'m', (char)('a' + i), '\0'};
        assert_int_equal(admitted(world, next, id), CONCLAVE_OK);
    }
    assert_true(log_last_index(world->nodes[leader].log) == stored);
    assert_true(log_last_index(world->nodes[next].log) >= stored + 20);
    /* It still votes, and it serves reads again when it has space. */
    fill(world, leader, false, false);
    assert_true(world_await_equal(world, 5000));
    assert_false(world_status(world, leader).disk_full);
    assert_int_equal(world_await(world, world_read(world, leader, TIMEOUT_MS))->code, CONCLAVE_OK);
    close_world(world);
}

/* A log write finds no space. The commands that depend on it are answered only when there is
 * space. */
static void test_a_write_waits_for_room(void **state)
{
    (void)state;
    struct world *world = open_world(1);
    unsigned leader = start(world);
    assert_int_equal(admitted(world, leader, "before"), CONCLAVE_OK);
    uint64_t token = admit(world, leader, "under-way"); /* its write is in progress */
    fill(world, leader, true, false);
    world_run(world, 2000);
    assert_int_equal(world_answer(world, token)->state, WORLD_WAITING);
    assert_int_equal(world_await(world, world_read(world, leader, 1000))->code, CONCLAVE_OK);
    fill(world, leader, false, false);
    assert_int_equal(world_await(world, token)->code, CONCLAVE_OK);
    assert_int_equal(admitted(world, leader, "after"), CONCLAVE_OK);
    close_world(world);
}

/* All disks are full. Every node refuses commands with the same code, and there is a leader that
 * serves reads. */
static void test_no_room_anywhere(void **state)
{
    (void)state;
    struct world *world = open_world(3);
    unsigned leader = start(world);
    assert_int_equal(admitted(world, leader, "before"), CONCLAVE_OK);
    assert_true(world_await_equal(world, 5000));
    for (unsigned node = 1; node <= 3; node++) {
        fill(world, node, true, false);
    }
    world_run(world, 3000);
    leader = world_await_leader(world, 5000);
    for (unsigned node = 1; node <= 3; node++) {
        char id[] = {'r', (char)('0' + node), '\0'};
        assert_int_equal(admitted(world, node, id), CONCLAVE_DISK_FULL);
        assert_int_equal(world_await(world, world_read(world, node, TIMEOUT_MS))->code,
                         CONCLAVE_OK);
    }
    uint64_t term = world_status(world, leader).term;
    world_run(world, 10000);
    assert_true(world_status(world, leader).term == term); /* leadership is not passed around */
    for (unsigned node = 1; node <= 3; node++) {
        fill(world, node, false, false);
    }
    world_run(world, 200);
    for (unsigned node = 1; node <= 3; node++) {
        char id[] = {'a', (char)('0' + node), '\0'};
        assert_int_equal(admitted(world, node, id), CONCLAVE_OK);
    }
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

static unsigned watched;
static unsigned heard;

static void note_sent(void *context, unsigned from, unsigned to, struct slice bytes)
{
    (void)context;
    (void)to;
    (void)bytes;
    heard += from == watched;
}

/* Even the reserve is used up. A node that cannot save its vote sends nothing until it can. */
static void test_a_vote_that_finds_no_room(void **state)
{
    (void)state;
    struct world *world = open_world(3);
    unsigned leader = start(world);
    unsigned mute = leader % 3 + 1;
    unsigned other = mute % 3 + 1;
    assert_int_equal(admitted(world, leader, "before"), CONCLAVE_OK);
    fill(world, mute, true, true);
    world_crash(world, leader);
    world_run(world, 1000); /* the other node asks for its vote, or it stands for election itself */
    struct log_vote vote;
    assert_int_equal(log_load_vote(world->nodes[mute].log, &vote), CONCLAVE_OK);
    assert_true(world_status(world, mute).term > vote.term);
    assert_int_equal(world_leader(world), 0);
    watched = mute;
    heard = 0;
    world->watch.sent = note_sent;
    uint64_t steps = world->steps;
    world_run(world, 3000);
    assert_int_equal(heard, 0);
    assert_true(world->steps - steps < 300); /* it sleeps until the next attempt */
    assert_int_equal(world_answer(world, admit(world, mute, "mute"))->code, CONCLAVE_DISK_FULL);
    assert_int_equal(world_answer(world, world_read(world, mute, TIMEOUT_MS))->code,
                     CONCLAVE_DISK_FULL);
    fill(world, mute, true, false); /* space for the vote, but not for entries */
    world_run(world, 3000);
    assert_true(heard > 0);
    assert_int_equal(log_load_vote(world->nodes[mute].log, &vote), CONCLAVE_OK);
    assert_true(world_status(world, mute).term == vote.term);
    /* one of the two nodes that can store entries is down */
    assert_int_equal(world_leader(world), 0);
    assert_int_equal(world_start(world, leader), CONCLAVE_OK);
    assert_int_not_equal(world_await_leader(world, 5000), 0);
    fill(world, mute, false, false);
    world_run(world, 3000);
    assert_int_equal(admitted(world, other, "after"), CONCLAVE_OK);
    assert_true(world_await_equal(world, 5000));
    close_world(world);
}

/* The state finds no space for committed entries. They are applied and answered when there is
 * space. */
static void test_the_state_waits_for_room(void **state)
{
    (void)state;
    struct world *world = open_world(1);
    unsigned leader = start(world);
    assert_int_equal(admitted(world, leader, "before"), CONCLAVE_OK);
    kv_faulty_fill(world->nodes[leader].kv, true);
    uint64_t token = admit(world, leader, "held");
    world_run(world, 1000);
    assert_int_equal(world_answer(world, token)->state, WORLD_WAITING);
    assert_true(world_status(world, leader).disk_full);
    assert_true(world_status(world, leader).commit_index >
                world_status(world, leader).applied_index);
    assert_int_equal(world_answer(world, admit(world, leader, "no"))->code, CONCLAVE_DISK_FULL);
    /* A read cannot be served without these entries, and fails with the reason. */
    assert_int_equal(world_await(world, world_read(world, leader, 500))->code, CONCLAVE_DISK_FULL);
    kv_faulty_fill(world->nodes[leader].kv, false);
    assert_int_equal(world_await(world, token)->code, CONCLAVE_OK);
    assert_int_equal(admitted(world, leader, "after"), CONCLAVE_OK);
    close_world(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_leader_without_room_hands_over),
        cmocka_unit_test(test_a_write_waits_for_room),
        cmocka_unit_test(test_no_room_anywhere),
        cmocka_unit_test(test_a_vote_that_finds_no_room),
        cmocka_unit_test(test_the_state_waits_for_room),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
