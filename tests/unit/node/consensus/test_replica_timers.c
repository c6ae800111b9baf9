/* Tests when the leader proposes timers (governance/timer_command.h). */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#include "governance/state/timer.h"
#include "support/packed.h"
#include "support/world.h"

#define TIMEOUT_MS 5000u
#define NUMBERS    4000000000u /* these timers belong to nothing, so their handlers do nothing */

/* Puts timers into the state of every node, as a command would. */
static void set_timers(struct world *world, uint64_t due_ms, uint32_t first, uint32_t count)
{
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        struct machine_context context = {.head.state_version = 4};
        assert_int_equal(kv_begin(world->nodes[node].kv, true, &context.transaction), CONCLAVE_OK);
        for (uint32_t i = 0; i < count; i++) {
            assert_int_equal(timer_set(&context, due_ms, TIMER_STEP, NUMBERS + first + i),
                             CONCLAVE_OK);
        }
        assert_int_equal(kv_commit(context.transaction), CONCLAVE_OK);
    }
}

static uint32_t timers_left(struct world *world, unsigned node)
{
    struct kv_transaction *transaction;
    uint32_t count;
    assert_int_equal(kv_begin(world->nodes[node].kv, false, &transaction), CONCLAVE_OK);
    assert_int_equal(timer_count_due(transaction, UINT64_MAX, UINT32_MAX, &count), CONCLAVE_OK);
    kv_abort(transaction);
    return count;
}

/* Sends a command, after which the leader knows the next timer. */
static void submit_admit(struct world *world, const char *id)
{
    struct actor member;
    struct buffer command;
    actor_init(&member, id);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + TIMEOUT_MS,
                &member);
    uint64_t token = world_submit(world, world_leader(world), buffer_slice(&command), TIMEOUT_MS);
    assert_int_equal(world_await(world, token)->code, CONCLAVE_OK);
    buffer_close(&command);
}

/* The entries that run timers. */
struct entries {
    unsigned count;
    uint64_t timers, most;
    uint64_t first_ms, last_ms;
};

static enum conclave_code count_entries(void *context, uint64_t index,
                                        const struct log_entry *entry)
{
    struct entries *entries = context;
    struct batch batch;
    (void)index;
    if (entry->type != LOG_ENTRY_COMMAND) {
        return CONCLAVE_OK;
    }
    assert_int_equal(batch_decode(&batch, entry->data), CONCLAVE_OK);
    for (uint32_t i = 0; i < batch.internal_count; i++) {
        struct slice bytes;
        assert_int_equal(codec_get_bytes(&batch.internal_commands[i], &bytes), CONCLAVE_OK);
        if (packed_u64(bytes, "0") == 5) {
            uint64_t timers = packed_u64(bytes, "1");
            entries->timers += timers;
            entries->most = timers > entries->most ? timers : entries->most;
            entries->last_ms = batch.time_ms;
            entries->first_ms = entries->count == 0 ? batch.time_ms : entries->first_ms;
            entries->count++;
        }
    }
    batch_close(&batch);
    return CONCLAVE_OK;
}

static struct entries entries_of(struct world *world, unsigned node)
{
    struct entries entries = {0};
    struct log *log = world->nodes[node].log;
    assert_int_equal(log_read(log, 1, log_last_index(log), count_entries, &entries), CONCLAVE_OK);
    return entries;
}

static struct world *start(uint64_t seed)
{
    const struct world_config config = {.seed = seed, .node_count = 3, .rules = 4};
    struct world *world = world_open(&config);
    world_start_all(world);
    assert_int_not_equal(world_await_leader(world, TIMEOUT_MS), 0);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    return world;
}

static void finish(struct world *world)
{
    assert_true(world_await_equal(world, TIMEOUT_MS));
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        assert_int_equal(timers_left(world, node), 0);
    }
    assert_string_equal(world->broken, "");
    world_close(world);
}

/* An idle cluster writes one entry for a timer, when it is due. */
static void test_an_idle_cluster_wakes_up_in_time(void **state)
{
    (void)state;
    struct world *world = start(31);
    uint64_t due_ms = world_wall_ms(world) + 3000;
    set_timers(world, due_ms, 0, 1);
    set_timers(world, due_ms + 4000, 1, 1);
    submit_admit(world, "ann");
    uint64_t steps = world->steps;
    world_run(world, 2000);
    assert_int_equal(entries_of(world, 1).count, 0);
    world_run(world, 4000);
    struct entries entries = entries_of(world, 1);
    assert_int_equal(entries.count, 1);
    assert_in_range(entries.first_ms, due_ms + 1, due_ms + 50);
    world_run(world, 4000);
    assert_int_equal(entries_of(world, 1).count, 2);
    assert_true(world->steps - steps < 10000); /* no busy loop */
    finish(world);
}

static bool some_have_run(struct world *world, void *context)
{
    (void)context;
    return timers_left(world, world_leader(world)) < 1000;
}

/* A thousand timers are due at once. With two members the handler of a timer is estimated at
 * 50 + 1 + 2 x 100 us, so an entry of 20 ms has 79 of them. The leader dies after the first of
 * these entries, and the next one continues. No entry runs timers in vain. */
static void test_another_leader_continues(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct world *world = start(seed);
        set_timers(world, world_wall_ms(world) + 1000, 0, 1000);
        submit_admit(world, "ann");
        unsigned leader = world_leader(world);
        assert_true(world_run_until(world, some_have_run, NULL, TIMEOUT_MS));
        assert_in_range(timers_left(world, leader), 1000 - 2 * 79, 1000 - 79);
        world_crash(world, leader);
        unsigned next = world_await_leader(world, TIMEOUT_MS);
        assert_int_not_equal(next, leader);
        world_run(world, 1000);
        struct entries entries = entries_of(world, next);
        assert_int_equal(timers_left(world, next), 0);
        assert_int_equal(entries.most, 79);
        assert_int_equal(entries.timers, 1000);
        world_start(world, leader);
        finish(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_an_idle_cluster_wakes_up_in_time),
        cmocka_unit_test(test_another_leader_continues),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
