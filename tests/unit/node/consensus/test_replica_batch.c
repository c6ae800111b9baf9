/* Tests when commands become an entry (node/consensus/propose/batch.h). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/codec/envelope.h"
#include "node/consensus/membership/membership.h"
#include "node/consensus/propose/batch.h"
#include "support/world.h"

#define TIMEOUT_MS 5000u

static void submit_admit(struct world *world, unsigned node, unsigned number)
{
    char id[16];
    snprintf(id, sizeof id, "member-%u", number);
    struct actor member;
    actor_init(&member, id);
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + TIMEOUT_MS,
                &member);
    (void)world_submit(world, node, buffer_slice(&command), TIMEOUT_MS);
    buffer_close(&command);
}

static uint64_t uncommitted(struct world *world, unsigned node)
{
    struct replica_status status;
    replica_status(world->nodes[node].replica, &status);
    return status.last_index - status.commit_index;
}

/* The leader is isolated, so its entry stays uncommitted. The next entry waits for sixteen
 * commands. */
static void test_few_commands_wait_for_the_entry_before(void **state)
{
    (void)state;
    const struct world_config config = {.seed = 22, .node_count = 3};
    struct world *world = world_open(&config);
    world_start_all(world);
    unsigned leader = world_await_leader(world, TIMEOUT_MS);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    world_isolate(world, leader);
    submit_admit(world, leader, 0);
    world_run(world, 10);
    assert_int_equal(uncommitted(world, leader), 1);
    for (unsigned i = 1; i <= 15; i++) {
        submit_admit(world, leader, i);
    }
    world_run(world, 10);
    assert_int_equal(uncommitted(world, leader), 1);
    submit_admit(world, leader, 16);
    world_run(world, 10);
    assert_int_equal(uncommitted(world, leader), 2);
    world_heal(world);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    assert_int_equal(uncommitted(world, leader), 0);
    assert_string_equal(world->broken, "");
    world_close(world);
}

static bool leads(struct world *world, void *context)
{
    return world_leader(world) == *(const unsigned *)context;
}

static bool another_leads(struct world *world, void *context)
{
    return world_leader(world) != 0 && !leads(world, context);
}

/* An internal command is lost with leadership, and the log is shorter afterwards. When the node
 * leads again, it accepts another internal command at once. */
static void test_a_lost_internal_command_blocks_no_other(void **state)
{
    (void)state;
    const struct slice internal_command = slice_of_text("\x91\x01");
    const struct world_config config = {.seed = 23, .node_count = 3, .rules = 3};
    struct world *world = world_open(&config);
    world_start_all(world);
    unsigned leader = world_await_leader(world, TIMEOUT_MS);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    world_isolate(world, leader);
    submit_admit(world, leader, 0);
    for (unsigned i = 0; i < 5 * 16; i++) {
        if (i % 16 == 0) {
            world_run(world, 10);
        }
        if (i == 4 * 16) { /* it goes into the last entry */
            assert_int_equal(batch_internal_command(world->nodes[leader].replica, internal_command),
                             CONCLAVE_OK);
        }
        submit_admit(world, leader, 1 + i);
    }
    world_run(world, 10);
    assert_int_equal(uncommitted(world, leader), 6);
    assert_true(world_run_until(world, another_leads, &leader, TIMEOUT_MS));
    submit_admit(world, world_leader(world), 100);
    world_run(world, TIMEOUT_MS); /* the requests of the other members have expired */
    world_heal(world);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    membership_transfer(world->nodes[world_leader(world)].replica, leader);
    assert_true(world_run_until(world, leads, &leader, TIMEOUT_MS));
    assert_true(world_await_equal(world, TIMEOUT_MS));
    assert_int_equal(uncommitted(world, leader), 0);
    assert_int_equal(batch_internal_command(world->nodes[leader].replica, internal_command),
                     CONCLAVE_OK);
    assert_string_equal(world->broken, "");
    world_close(world);
}

static uint64_t submit_poll(struct world *world, unsigned node, unsigned number,
                            uint64_t open_for_ms)
{
    char id[16];
    struct buffer command;
    snprintf(id, sizeof id, "p%u", number);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_open(&world->chair, &command, world->cluster_id, world_wall_ms(world) + TIMEOUT_MS, id,
               "simple-majority", open_for_ms);
    uint64_t token = world_submit(world, node, buffer_slice(&command), TIMEOUT_MS);
    buffer_close(&command);
    return token;
}

/* The largest entry of a log, the sum of all entries, and the times at which polls were closed. */
struct contents {
    unsigned opens_most, closes_most, opens, closes;
    uint64_t first_close_ms, last_close_ms;
};

static enum conclave_code count_contents(void *context, uint64_t index,
                                         const struct log_entry *entry)
{
    struct contents *contents = context;
    struct batch batch;
    (void)index;
    if (entry->type != LOG_ENTRY_COMMAND) {
        return CONCLAVE_OK;
    }
    assert_int_equal(batch_decode(&batch, entry->data), CONCLAVE_OK);
    unsigned opens = 0;
    for (uint32_t i = 0; i < batch.command_count; i++) {
        struct slice command;
        assert_int_equal(codec_get_bytes(&batch.commands[i], &command), CONCLAVE_OK);
        opens += slice_is_text(envelope_kind(command), "poll.open");
    }
    contents->opens += opens;
    contents->closes += batch.close_count;
    contents->opens_most = opens > contents->opens_most ? opens : contents->opens_most;
    contents->closes_most = batch.close_count > contents->closes_most ? batch.close_count
                                                                      : contents->closes_most;
    if (batch.close_count > 0) {
        contents->last_close_ms = batch.time_ms;
        contents->first_close_ms = contents->first_close_ms == 0 ? batch.time_ms
                                                                 : contents->first_close_ms;
    }
    batch_close(&batch);
    return CONCLAVE_OK;
}

/* Opening a poll with a command of 224 bytes is estimated at 50 + 2 x 224 = 498 us, so 40 of them
 * fit the 20 ms of an entry. At most four such entries are in progress, after the entry with the
 * first command alone. The other commands wait. Polls that end at the same time are closed in
 * entries of fifty, one directly after the other. */
static void test_entries_are_bounded_by_their_work(void **state)
{
    (void)state;
    const unsigned polls = 200, open_for_ms = 2000;
    const struct world_config config = {
        .seed = 24, .node_count = 3, .heartbeat_ms = 200, .election_ms = 800};
    struct world *world = world_open(&config);
    world_start_all(world);
    unsigned leader = world_await_leader(world, TIMEOUT_MS);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    world_isolate(world, leader);
    uint64_t first = 0;
    for (unsigned i = 0; i < polls; i++) {
        uint64_t token = submit_poll(world, leader, i, open_for_ms);
        first = i == 0 ? token : first;
    }
    world_run(world, 10);
    assert_int_equal(uncommitted(world, leader), 1 + 4);
    world_heal(world);
    for (unsigned i = 0; i < polls; i++) {
        assert_int_equal(world_await(world, first + i)->code, CONCLAVE_OK);
    }
    for (unsigned node = 1; node <= 3; node++) { /* no node can close the polls when they end */
        world_isolate(world, node);
    }
    world_run(world, open_for_ms);
    world_heal(world);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    world_run(world, TIMEOUT_MS);
    struct contents contents = {0};
    struct log *log = world->nodes[leader].log;
    assert_int_equal(log_read(log, 1, log_last_index(log), count_contents, &contents), CONCLAVE_OK);
    assert_int_equal(contents.opens, polls);
    assert_int_equal(contents.opens_most, 40);
    assert_int_equal(contents.closes, polls);
    assert_int_equal(contents.closes_most, 50);
    assert_true(contents.last_close_ms - contents.first_close_ms < config.heartbeat_ms);
    assert_string_equal(world->broken, "");
    world_close(world);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_few_commands_wait_for_the_entry_before),
        cmocka_unit_test(test_a_lost_internal_command_blocks_no_other),
        cmocka_unit_test(test_entries_are_bounded_by_their_work),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
