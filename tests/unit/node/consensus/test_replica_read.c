/* Tests which voters the leader asks in ReadIndex rounds, and that a page of ballots gets its texts
 * from the right log entries. test_replica_cluster.c and the simulator test that reads are not
 * stale. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "node/consensus/raft/message.h"
#include "support/packed.h"
#include "support/world.h"

#define VOTERS 6u

static unsigned asked[LIMIT_NODES + 1]; /* number of pings to each node */

static void note_ping(void *context, unsigned from, unsigned to, struct slice message)
{
    (void)context;
    (void)from;
    /* the message is [1, type, ...] */
    asked[to] += message.size > 3 && message.data[2] == MESSAGE_READ_PING;
}

static struct world *open_world(unsigned node_count, unsigned *leader)
{
    const struct world_config config = {.seed = 3, .node_count = node_count};
    struct world *world = world_open(&config);
    world->network.delay_max_ms = 1;
    world_start_all(world);
    *leader = world_await_leader(world, 5000);
    assert_int_not_equal(*leader, 0);
    world_run(world, 1000);
    world->watch.sent = note_ping;
    memset(asked, 0, sizeof asked);
    return world;
}

/* Returns how many milliseconds a read takes. */
static uint64_t read_ms(struct world *world, unsigned node)
{
    const struct world_answer *answer = world_await(world, world_read(world, node, 2000));
    assert_int_equal(answer->code, CONCLAVE_OK);
    return answer->answered_ms - answer->asked_ms;
}

static unsigned nodes_asked(void)
{
    unsigned count = 0;
    for (unsigned node = 1; node <= LIMIT_NODES; node++) {
        count += asked[node] > 0;
    }
    return count;
}

/* The leader of three nodes needs one other node, that of five needs two. It asks the same ones as
 * long as they answer. */
static void test_no_more_than_needed(void **state)
{
    (void)state;
    for (unsigned node_count = 3; node_count <= 5; node_count += 2) {
        unsigned leader;
        struct world *world = open_world(node_count, &leader);
        for (unsigned i = 0; i < 20; i++) {
            assert_true(read_ms(world, leader) <= 4);
        }
        assert_int_equal(nodes_asked(), node_count / 2);
        world_close(world);
    }
}

/* The node that is asked first is down. After 5 ms the others are asked, and it is no longer the
 * first. */
static void test_the_node_that_is_asked_first_is_down(void **state)
{
    (void)state;
    unsigned leader;
    struct world *world = open_world(3, &leader);
    (void)read_ms(world, leader);
    unsigned gone = 1;
    while (asked[gone] == 0) {
        gone++;
    }
    world_crash(world, gone);
    uint64_t first_ms = read_ms(world, leader);
    assert_in_range(first_ms, 5, 10);
    memset(asked, 0, sizeof asked);
    assert_true(read_ms(world, leader) <= 4);
    assert_int_equal(asked[gone], 0);
    world_close(world);
}

/* --- Texts from the log --- */

/* Makes a ballot on the question "q" of the poll "p" with the reason "because ID". */
static void make_ballot(struct world *world, struct actor *voter, struct buffer *command)
{
    struct buffer body;
    char why[128];
    (void)snprintf(why, sizeof why, "because %.64s", voter->id);
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    codec_write_map(&body, 2);
    codec_write_text(&body, "poll");
    codec_write_text(&body, "p");
    codec_write_text(&body, "answers");
    codec_write_array(&body, 1);
    codec_write_map(&body, 3);
    codec_write_text(&body, "q");
    codec_write_text(&body, "q");
    codec_write_text(&body, "a");
    codec_write_text(&body, "yes");
    codec_write_text(&body, "why");
    codec_write_text(&body, why);
    actor_command(voter, command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                  "ballot.cast", buffer_slice(&body));
    buffer_close(&body);
}

static void await_ok(struct world *world, uint64_t token)
{
    const struct world_answer *answer = world_await(world, token);
    assert_int_equal(answer->code, CONCLAVE_OK);
    assert_true(packed_is(answer->reply, "code", "ok"));
}

/* Expects the node's page of ballots to have the reason of each voter. */
static void expect_reasons(struct world *world, unsigned node)
{
    static const uint8_t params[] = {0x81, 0xa4, 'p', 'o', 'l', 'l', 0xa1, 'p'}; /* {"poll": "p"} */
    struct buffer answer;
    buffer_init(&answer, LIMIT_FRAME_BYTES);
    assert_int_equal(
        world_query(world, node, "ballot.list", slice_of(params, sizeof params), &answer),
        CONCLAVE_OK);
    struct slice page = buffer_slice(&answer);
    assert_int_equal(packed_count(page, "items"), VOTERS);
    for (unsigned i = 0; i < VOTERS; i++) {
        char path[64];
        char why[64];
        (void)snprintf(path, sizeof path, "items.%u.answers.0.why", i);
        (void)snprintf(why, sizeof why, "because voter-%u", i);
        assert_true(packed_is(page, path, why));
    }
    buffer_close(&answer);
}

/* The voters with even numbers vote before those with odd numbers. So neighbours on the page of
 * ballots come from different log entries. A restarted node must read them from its log. */
static void test_a_page_has_texts_of_several_entries(void **state)
{
    (void)state;
    unsigned leader;
    struct world *world = open_world(3, &leader);
    struct actor voters[VOTERS];
    uint64_t tokens[VOTERS];
    struct buffer command;
    buffer_init(&command, LIMIT_COMMAND_BYTES);
    for (unsigned i = 0; i < VOTERS; i++) {
        char id[16];
        (void)snprintf(id, sizeof id, "voter-%u", i);
        actor_init(&voters[i], id);
        actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                    &voters[i]);
        await_ok(world, world_submit(world, leader, buffer_slice(&command), 5000));
    }
    actor_open(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2, "p",
               "simple-majority", DAY_MS);
    await_ok(world, world_submit(world, leader, buffer_slice(&command), 5000));
    for (unsigned first = 0; first < 2; first++) {
        for (unsigned i = first; i < VOTERS; i += 2) {
            make_ballot(world, &voters[i], &command);
            tokens[i] = world_submit(world, leader, buffer_slice(&command), 5000);
        }
        for (unsigned i = first; i < VOTERS; i += 2) {
            await_ok(world, tokens[i]);
        }
    }
    expect_reasons(world, leader);
    unsigned other = leader % 3 + 1;
    world_crash(world, other);
    assert_int_equal(world_start(world, other), CONCLAVE_OK);
    assert_true(world_await_equal(world, 5000));
    expect_reasons(world, other);
    buffer_close(&command);
    world_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_no_more_than_needed),
        cmocka_unit_test(test_the_node_that_is_asked_first_is_down),
        cmocka_unit_test(test_a_page_has_texts_of_several_entries),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
