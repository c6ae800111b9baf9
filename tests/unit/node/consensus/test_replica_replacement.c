/* Tests the automatic replacement of failed voters: voters that die one after the other until the
 * last majority, standbys that die before they vote, leaders that change, are paused or isolated,
 * and nodes that return. The virtual world checks its invariants after every event.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/codec/writer.h"
#include "node/consensus/raft/message.h"
#include "unit/support/nodes_fixture.h"

#define AFTER_S  20u
#define AFTER_MS (AFTER_S * UINT64_C(1000))

static void set_policy(struct nodes_fixture *fixture, unsigned seconds, const char *code)
{
    struct buffer body;
    buffer_init(&body, 1024);
    codec_write_map(&body, 1);
    codec_write_text(&body, "auto_replace_s");
    codec_write_u64(&body, seconds);
    nodes_sign(fixture, "cluster.set", &body);
    nodes_decide(fixture, code);
}

static void add_standby(struct nodes_fixture *fixture)
{
    unsigned node = world_add(fixture->world);
    nodes_add(fixture, node, "standby", 0, "ok");
    assert_int_equal(world_start(fixture->world, node), CONCLAVE_OK);
}

/* Starts three voters and two standbys with the log, with automatic replacement switched on. */
static void open_replacing_version(struct nodes_fixture *fixture, uint64_t seed, unsigned rules)
{
    nodes_open_rules(fixture, seed, 3, rules);
    add_standby(fixture);
    add_standby(fixture);
    nodes_await(fixture, "1v 2v 3v 4s 5s");
    set_policy(fixture, AFTER_S, "ok");
    assert_true(world_await_equal(fixture->world, PATIENT_MS));
}

static void open_replacing(struct nodes_fixture *fixture, uint64_t seed)
{
    open_replacing_version(fixture, seed, 3);
}

static void expect_roles(struct nodes_fixture *fixture, const char *wanted)
{
    char text[64];
    nodes_write(fixture->world, text);
    assert_string_equal(text, wanted);
}

/* Writes "1v 2s 3v": nodes 1 to `count`, voters according to the bits of `voters`. */
static void write_wanted(char text[64], unsigned voters, unsigned count)
{
    size_t size = 0;
    for (unsigned id = 1; id <= count; id++) {
        size += (size_t)snprintf(text + size, 64 - size, "%s%u%c", id == 1 ? "" : " ", id,
                                 (voters >> id & 1) != 0 ? 'v' : 's');
    }
}

/* Five nodes, three of them voters. Two voters die, and the three remaining nodes all vote. Then
 * one more may die. */
static void test_down_to_the_last_majority(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct nodes_fixture fixture;
        char wanted[64];
        open_replacing(&fixture, seed);
        struct world *world = fixture.world;
        unsigned voters = 2 | 4 | 8;
        for (unsigned standby = 4; standby <= 5; standby++) {
            unsigned dead = world_leader(world); /* the hardest case */
            if (seed % 2 == 0) {
                do {
                    dead = dead % 3 + 1;
                } while (!world->nodes[dead].up || dead == world_leader(world));
            }
            world_crash(world, dead);
            world_run(world, AFTER_MS - 1000);
            write_wanted(wanted, voters, 5);
            expect_roles(&fixture, wanted); /* not before the configured time */
            voters = (voters & ~(1u << dead)) | 1u << standby;
            write_wanted(wanted, voters, 5);
            nodes_await(&fixture, wanted);
            world_run(world, 1000); /* a vote is given when the other voters know of it */
        }
        unsigned third = world_leader(world);
        world_crash(world, third);
        assert_int_not_equal(world_await_leader(world, PATIENT_MS), 0);
        set_policy(&fixture, 0, "ok"); /* the policy decides */
        nodes_close(&fixture);
    }
}

/* Two nodes die at once. One of them got its vote last, and the present leader has had no contact
 * with it. It is replaced first, because no other change is possible before. */
static void test_two_at_once(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 6, 4);
    struct world *world = fixture.world;
    add_standby(&fixture);
    add_standby(&fixture);
    assert_int_equal(world_add(world), 7);
    nodes_add(&fixture, 7, "voter", 0, "ok");
    assert_int_equal(world_start(world, 7), CONCLAVE_OK);
    nodes_await(&fixture, "1v 2v 3v 4v 5s 6s 7v");
    set_policy(&fixture, AFTER_S, "ok");
    assert_true(world_await_equal(world, PATIENT_MS));
    replica_transfer(world->nodes[world_leader(world)].replica);
    world_crash(world, 7);
    world_run(world, 1000);
    world_crash(world, 1);
    assert_int_not_equal(world_await_leader(world, PATIENT_MS), 0);
    world_run(world, AFTER_MS);
    nodes_await(&fixture, "1s 2v 3v 4v 5v 6v 7s");
    nodes_close(&fixture);
}

/* There is no standby. The node keeps its vote, and has it when it returns. */
static void test_no_standby(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 7, 3);
    set_policy(&fixture, AFTER_S, "ok");
    unsigned dead = world_leader(fixture.world) % 3 + 1;
    world_crash(fixture.world, dead);
    world_run(fixture.world, 3 * AFTER_MS);
    expect_roles(&fixture, "1v 2v 3v");
    assert_int_equal(world_start(fixture.world, dead), CONCLAVE_OK);
    assert_true(world_await_equal(fixture.world, PATIENT_MS));
    nodes_close(&fixture);
}

/* A node that returns stays a standby. Votes move once, and only after a failure. */
static void test_a_returning_node_stays_a_standby(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    char wanted[64];
    open_replacing(&fixture, 8);
    struct world *world = fixture.world;
    unsigned dead = world_leader(world) % 3 + 1;
    world_crash(world, dead);
    world_run(world, AFTER_MS - 1000);
    unsigned voters = (2 | 4 | 8 | 16) & ~(1u << dead);
    write_wanted(wanted, voters, 5);
    nodes_await(&fixture, wanted);
    assert_int_equal(world_start(world, dead), CONCLAVE_OK);
    assert_true(world_await_equal(world, PATIENT_MS));
    world_run(world, 3 * AFTER_MS);
    expect_roles(&fixture, wanted);

    /* When the second voter dies, the standby that has been up for longest replaces it: node 5. */
    world_crash(world, 4);
    voters = (voters & ~16u) | 32;
    write_wanted(wanted, voters, 5);
    world_run(world, AFTER_MS - 1000);
    nodes_await(&fixture, wanted);

    /* Now only the first node can replace it. */
    world_crash(world, 5);
    voters = (voters & ~32u) | 1u << dead;
    write_wanted(wanted, voters, 5);
    world_run(world, AFTER_MS - 1000);
    nodes_await(&fixture, wanted);
    nodes_close(&fixture);
}

/* A standby that a chair has excluded, and a policy that is switched off. */
static void test_held_back(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    open_replacing(&fixture, 9);
    struct world *world = fixture.world;
    unsigned dead = world_leader(world) % 3 + 1;
    unsigned voters = (2 | 4 | 8) & ~(1u << dead);
    char wanted[64];
    nodes_change(&fixture, "node.update", 4, "standby", "ok");
    world_crash(world, dead);
    world_run(world, AFTER_MS - 1000);
    write_wanted(wanted, voters | 32, 5);
    nodes_await(&fixture, wanted);
    assert_int_equal(world_start(world, dead), CONCLAVE_OK);
    assert_true(world_await_equal(world, PATIENT_MS));

    set_policy(&fixture, 0, "ok");
    unsigned next = world_leader(world) == 5 ? (dead == 1 ? 2 : 1) : 5;
    world_crash(world, next);
    world_run(world, 3 * AFTER_MS);
    expect_roles(&fixture, wanted);
    nodes_close(&fixture);
}

/* Every new leader starts its own measurement, so voters that keep crashing and returning keep
 * their votes. */
static void test_new_leaders_start_their_own_measurement(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    open_replacing(&fixture, 10);
    struct world *world = fixture.world;
    unsigned dead = world_leader(world) % 3 + 1;
    unsigned voters = (2 | 4 | 8) & ~(1u << dead);
    char wanted[64];
    world_crash(world, dead);
    for (unsigned i = 0; i < 4; i++) {
        unsigned leader = world_await_leader(world, PATIENT_MS);
        world_run(world, AFTER_MS / 2);
        world_crash(world, leader);
        assert_int_equal(world_start(world, leader), CONCLAVE_OK);
        assert_int_not_equal(world_await_leader(world, PATIENT_MS), 0);
        expect_roles(&fixture, "1v 2v 3v 4s 5s");
    }
    world_run(world, AFTER_MS / 2);
    write_wanted(wanted, voters | 16, 5);
    nodes_await(&fixture, wanted);
    nodes_close(&fixture);
}

/* An isolated leader finds all others silent, but cannot commit a replacement. */
static void test_an_isolated_leader_replaces_nobody(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    open_replacing(&fixture, 11);
    struct world *world = fixture.world;
    unsigned old = world_leader(world);
    world_isolate(world, old);
    world_run(world, AFTER_MS / 2);
    world_heal(world);
    assert_true(world_await_equal(world, PATIENT_MS));
    expect_roles(&fixture, "1v 2v 3v 4s 5s");

    /* A voter that is isolated for longer is replaced, and is a standby when it returns. */
    unsigned cut = world_leader(world) % 3 + 1;
    char wanted[64];
    world_isolate(world, cut);
    world_run(world, AFTER_MS - 1000);
    write_wanted(wanted, ((2 | 4 | 8) & ~(1u << cut)) | 16, 5);
    nodes_await(&fixture, wanted);
    world_heal(world);
    assert_true(world_await_equal(world, PATIENT_MS));
    expect_roles(&fixture, wanted);
    nodes_close(&fixture);
}

/* A standby dies while it replaces a voter. The other standby replaces it then. */
static void test_a_standby_dies_while_it_replaces_a_voter(void **state)
{
    (void)state;
    for (uint64_t seed = 20; seed < 30; seed++) {
        struct nodes_fixture fixture;
        open_replacing(&fixture, seed);
        struct world *world = fixture.world;
        unsigned dead = world_leader(world) % 3 + 1;
        char wanted[64];
        world_crash(world, dead);
        world_run(world, AFTER_MS - 1000);
        for (unsigned i = 0; i < 1000; i++) { /* until the dead node has lost its vote */
            char text[64];
            nodes_write(world, text);
            if (text[3 * (dead - 1) + 1] == 's') {
                break;
            }
            world_run(world, 5);
        }
        world_run(world, (seed - 20) * 15);
        char text[64];
        nodes_write(world, text);
        world_crash(world, 4);
        assert_int_equal(text[3 * (dead - 1) + 1], 's');
        world_run(world, AFTER_MS - 1000);
        write_wanted(wanted, ((2 | 4 | 8) & ~(1u << dead)) | 32, 5);
        nodes_await(&fixture, wanted);
        nodes_close(&fixture);
    }
}

/* A node with a broken disk loses its log. It is removed to get its vote again, but never
 * returns. */
static void test_a_voter_that_lost_its_log_is_replaced(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    open_replacing_version(&fixture, 13, 4);
    struct world *world = fixture.world;
    const unsigned dead = world_leader(world) % 3 + 1;
    const uint8_t hash[MESSAGE_TOKEN_HASH_BYTES] = {7};
    const struct message_lost_log lost_log = {.token_hash = slice_of(hash, sizeof hash)};
    struct buffer message;
    buffer_init(&message, 256);
    message_write_lost_log(&message, MESSAGE_LOST_LOG, &lost_log);
    char wanted[64];
    world_crash(world, dead);
    for (unsigned i = 0; i < 20; i++) {
        for (unsigned id = 1; id <= 3; id++) {
            if (id != dead) {
                world_inject(world, dead, id, buffer_slice(&message));
            }
        }
        world_run(world, 200);
    }
    buffer_close(&message);
    write_wanted(wanted, (2 | 4 | 8) & ~(1u << dead), 5);
    expect_roles(&fixture, wanted);
    world_run(world, AFTER_MS);
    write_wanted(wanted, ((2 | 4 | 8) & ~(1u << dead)) | 16, 5);
    nodes_await(&fixture, wanted);
    nodes_close(&fixture);
}

static void test_refusals(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 12, 3);
    set_policy(&fixture, 9, "bad_value");
    set_policy(&fixture, 30 * 24 * 3600 + 1, "bad_value");
    set_policy(&fixture, 10, "ok");
    set_policy(&fixture, 30 * 24 * 3600, "ok");
    set_policy(&fixture, 0, "ok");
    nodes_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_down_to_the_last_majority),
        cmocka_unit_test(test_two_at_once),
        cmocka_unit_test(test_no_standby),
        cmocka_unit_test(test_a_returning_node_stays_a_standby),
        cmocka_unit_test(test_held_back),
        cmocka_unit_test(test_new_leaders_start_their_own_measurement),
        cmocka_unit_test(test_an_isolated_leader_replaces_nobody),
        cmocka_unit_test(test_a_standby_dies_while_it_replaces_a_voter),
        cmocka_unit_test(test_a_voter_that_lost_its_log_is_replaced),
        cmocka_unit_test(test_refusals),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
