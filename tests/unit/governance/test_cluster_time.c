/* Tests how a cluster corrects log time that ran ahead because the clocks of a majority were wrong:
 * a chair sets log time back. The auditor checks the resulting log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "proof/audit/audit.h"
#include "common/codec/writer.h"
#include "governance/machine.h"
#include "support/packed.h"
#include "support/world.h"
#include "support/shorthands.h"

#define TIMEOUT_MS UINT64_C(5000)
#define AHEAD_MS   (400 * 24 * HOUR_MS)

static struct world *world;
static struct buffer command;
static unsigned members;

static void jump_clocks(uint64_t ahead_ms)
{
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        world->nodes[node].wall_skew_ms = (int64_t)ahead_ms;
    }
}

static void set_clocks(uint64_t ahead_ms)
{
    jump_clocks(ahead_ms);
    world_run(world, 3000); /* until the nodes have asked each other for the time */
}

/* Submits `command` to the leader or to another node. */
static const struct world_answer *submit(bool to_leader)
{
    unsigned leader = world_await_leader(world, TIMEOUT_MS);
    assert_int_not_equal(leader, 0);
    return world_await(world, world_submit(world, to_leader ? leader : leader % 3 + 1,
                                           buffer_slice(&command), TIMEOUT_MS));
}

static void decided(const char *code)
{
    const struct world_answer *answer = submit(true);
    assert_int_equal(answer->code, CONCLAVE_OK);
    if (!packed_is(answer->reply, "code", code)) {
        fail_msg("not decided as %s", code);
    }
}

static void sign_admission(uint64_t not_after_ms)
{
    struct actor member;
    char id[24];
    (void)snprintf(id, sizeof id, "member-%u", ++members);
    actor_init(&member, id);
    actor_admit(&world->chair, &command, world->cluster_id, not_after_ms, &member);
}

static void sign_time(uint64_t time_ms, uint64_t not_after_ms)
{
    struct buffer body;
    buffer_init(&body, 64);
    codec_write_map(&body, 1);
    codec_write_text(&body, "time");
    codec_write_u64(&body, time_ms);
    actor_command(&world->chair, &command, world->cluster_id, not_after_ms, "cluster.time",
                  buffer_slice(&body));
    buffer_close(&body);
}

static struct replica_status status_of(unsigned node)
{
    struct replica_status status;
    replica_status(world->nodes[node].replica, &status);
    return status;
}

/* --- The auditor --- */

struct auditing {
    struct audit *audit;
    struct kv_transaction *transaction;
    enum conclave_code *codes;
    struct audit_command commands[LIMIT_BATCH_COMMANDS];
};

static enum conclave_code audit_one(void *context, uint64_t index, const struct log_entry *entry)
{
    struct auditing *auditing = context;
    struct audit_entry given = {.index = index, .batch = entry->type == LOG_ENTRY_COMMAND};
    struct batch batch = {0};
    if (given.batch) {
        assert_int_equal(batch_decode(&batch, entry->data), CONCLAVE_OK);
        assert_true(batch.close_count == 0 && batch.internal_count == 0);
        uint32_t count = 0;
        assert_int_equal(machine_codes(auditing->transaction, index, auditing->codes,
                                       LIMIT_BATCH_COMMANDS, &count),
                         CONCLAVE_OK);
        for (uint32_t i = 0; i < count; i++) {
            auditing->commands[i].code = auditing->codes[i];
            assert_int_equal(codec_get_bytes(&batch.commands[i], &auditing->commands[i].bytes),
                             CONCLAVE_OK);
        }
        given.time_ms = batch.time_ms;
        given.commands = auditing->commands;
        given.command_count = count;
        given.with_internal_commands = batch.version >= BATCH_WITH_INTERNAL_COMMANDS;
    }
    enum conclave_code code = audit_entry(auditing->audit, &given);
    assert_string_equal(audit_fault(auditing->audit)->text, "");
    if (given.batch) {
        batch_close(&batch);
    }
    return code;
}

/* Audits the whole log of node 1 independently. */
static void assert_audited(void)
{
    static struct auditing auditing;
    static enum conclave_code codes[LIMIT_BATCH_COMMANDS];
    struct audit_summary summary;
    auditing = (struct auditing){.codes = codes};
    assert_int_equal(audit_open(world->cluster_id, &auditing.audit), CONCLAVE_OK);
    assert_int_equal(kv_begin(world->nodes[1].kv, false, &auditing.transaction), CONCLAVE_OK);
    struct replica_status status = status_of(1);
    assert_int_equal(log_read(world->nodes[1].log, 1, status.applied_index, audit_one, &auditing),
                     CONCLAVE_OK);
    assert_int_equal(audit_finish(auditing.audit), CONCLAVE_OK);
    audit_summary(auditing.audit, &summary);
    assert_int_equal(summary.time_ms, status.time_ms);
    assert_memory_equal(summary.digest, status.digest, sizeof status.digest);
    kv_abort(auditing.transaction);
    audit_close(auditing.audit);
}

/* --- The tests --- */

static void lead(unsigned node)
{
    struct buffer body;
    buffer_init(&body, 64);
    codec_write_map(&body, 1);
    codec_write_text(&body, "id");
    codec_write_u64(&body, node);
    actor_command(&world->chair, &command, world->cluster_id, world_wall_ms(world) + HOUR_MS,
                  "node.lead", buffer_slice(&body));
    buffer_close(&body);
    decided("ok");
    for (unsigned i = 0; i < 100 && world_leader(world) != node; i++) {
        world_run(world, 100);
    }
    assert_int_equal(world_leader(world), node);
}

/* Admits a member and expects the entry's time to be the correct one. */
static void decided_in_time(void)
{
    sign_admission(world_wall_ms(world) + HOUR_MS);
    const struct world_answer *answer = submit(true);
    assert_int_equal(answer->code, CONCLAVE_OK);
    assert_true(packed_is(answer->reply, "code", "ok"));
    uint64_t time_ms = packed_u64(answer->reply, "time");
    assert_in_range(time_ms, world_wall_ms(world) - 5000, world_wall_ms(world) + 1000);
}

/* While all clocks are ahead, a leader that is cut off gives a timestamp to an entry that is never
 * committed. It leads again when the clocks are correct. The old timestamp must not put log time
 * ahead. */
static void test_an_uncommitted_timestamp_does_not_change_log_time(void **state)
{
    (void)state;
    const struct world_config config = {.seed = 52, .node_count = 3, .rules = 4};
    world = world_open(&config);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    world_start_all(world);
    unsigned first = world_await_leader(world, TIMEOUT_MS);
    decided_in_time();
    set_clocks(2 * HOUR_MS);
    assert_int_equal(world_leader(world), first);
    world_isolate(world, first);
    sign_admission(world_wall_ms(world) + 3 * HOUR_MS);
    (void)world_submit(world, first, buffer_slice(&command), 100);
    world_run(world, 100);
    struct replica_status status = status_of(first);
    assert_true(status.last_index > status.commit_index);
    set_clocks(0);
    assert_int_not_equal(world_leader(world), first);
    decided_in_time();
    world_heal(world);
    set_clocks(0); /* the former leader learns this, too */
    assert_true(world_await_equal(world, TIMEOUT_MS));
    /* as reported to clients */
    assert_true(status_of(first).log_now_ms <= world_wall_ms(world) + 1000);
    lead(first);
    decided_in_time();
    assert_string_equal(world->broken, "");
    world_close(world);
    buffer_close(&command);
}

/* Opens a world whose three nodes elect a leader before they ask each other for the time again. */
static void open_world(uint64_t seed)
{
    const struct world_config config = {
        .seed = seed, .node_count = 3, .rules = 4, .heartbeat_ms = 20, .election_ms = 100};
    world = world_open(&config);
    buffer_init(&command, LIMIT_FRAME_BYTES);
}

static void close_world(void)
{
    assert_string_equal(world->broken, "");
    world_close(world);
    buffer_close(&command);
}

static bool leader_knows(struct world *at, void *context)
{
    (void)context;
    unsigned leader = world_leader(at);
    return leader != 0 && status_of(leader).clock_ms < world_wall_ms(at) + 1000;
}

/* The clocks of all nodes were two hours ahead and are corrected. The leader learns of it first, a
 * chair sets log time back, and the leader crashes, all within a second. The next leader does not
 * stamp entries by the answers from before the correction. */
static void test_leader_crashes_after_time_was_set(void **state)
{
    (void)state;
    for (uint64_t seed = 60; seed < 80; seed++) {
        open_world(seed);
        for (unsigned node = 1; node <= 3; node++) { /* so that they ask at different times */
            assert_int_equal(world_start(world, node), CONCLAVE_OK);
            world_run(world, 100 + 37 * (seed % 10));
        }
        set_clocks(2 * HOUR_MS);
        sign_admission(world_wall_ms(world) + 3 * HOUR_MS);
        decided("ok");
        jump_clocks(0);
        assert_true(world_run_until(world, leader_knows, NULL, TIMEOUT_MS));
        unsigned leader = world_leader(world);
        sign_time(world_wall_ms(world), world_wall_ms(world) + 3 * HOUR_MS);
        decided("ok");
        memcpy(world->chair.epoch, status_of(leader).epoch, sizeof world->chair.epoch);
        world_crash(world, leader);
        decided_in_time();
        close_world();
    }
}

/* The clocks of all nodes are corrected, and the leader crashes before any node has noticed. The
 * next leader accepts a cluster.time with the right time: it asks the others before it checks that.
 */
static void test_new_leader_accepts_the_right_time(void **state)
{
    (void)state;
    for (uint64_t seed = 500; seed < 530; seed++) {
        open_world(seed);
        world_start_all(world);
        set_clocks(2 * HOUR_MS);
        sign_admission(world_wall_ms(world) + 3 * HOUR_MS);
        decided("ok");
        jump_clocks(0);
        world_crash(world, world_leader(world));
        assert_int_not_equal(world_await_leader(world, TIMEOUT_MS), 0);
        sign_time(world_wall_ms(world), world_wall_ms(world) + 3 * HOUR_MS);
        decided("ok");
        close_world();
    }
}

static void test_a_chair_sets_log_time_back(void **state)
{
    (void)state;
    const struct world_config config = {.seed = 51, .node_count = 3, .rules = 4};
    world = world_open(&config);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    struct buffer old;
    buffer_init(&old, LIMIT_FRAME_BYTES);
    world_start_all(world);
    sign_admission(world_wall_ms(world) + 20 * HOUR_MS);
    buffer_append(&old, command.data, command.size);
    decided("ok");

    set_clocks(AHEAD_MS); /* all clocks are wrong, so the median is wrong, too */
    sign_admission(world_wall_ms(world) + AHEAD_MS + HOUR_MS);
    decided("ok");
    set_clocks(0);
    sign_admission(world_wall_ms(world) + HOUR_MS);
    decided("expired");
    struct replica_status status = status_of(1);
    assert_true(status.log_now_ms >= world_wall_ms(world) + AHEAD_MS - 10000);
    assert_true(status.clock_ms <= world_wall_ms(world) + 100);

    /* Log time can only be set to the time of the nodes' clocks, whichever node gets the
     * command. */
    sign_time(world_wall_ms(world) - 2 * HOUR_MS, status.log_now_ms + HOUR_MS);
    for (unsigned i = 0; i < 2; i++) {
        const struct world_answer *answer = submit(i == 0);
        char sentence[512] = "";
        assert_int_equal(answer->code, CONCLAVE_NOT_SUPPORTED);
        memcpy(sentence, answer->reply.data, answer->reply.size);
        assert_non_null(strstr(sentence, "log time can only be set to the cluster's time"));
    }
    sign_time(world_wall_ms(world), status.log_now_ms + HOUR_MS);
    decided("ok");
    assert_true(world_await_equal(world, TIMEOUT_MS));

    /* Clients get the new epoch. A command from before the change has had its effect once. */
    status = status_of(2);
    assert_true(status.log_now_ms <= world_wall_ms(world) + 1000);
    assert_true(status.epoch_until_ms > 0);
    buffer_clear(&command);
    buffer_append(&command, old.data, old.size);
    decided("expired");
    sign_admission(world_wall_ms(world) + HOUR_MS);
    decided("expired");
    memcpy(world->chair.epoch, status.epoch, sizeof status.epoch);
    sign_admission(world_wall_ms(world) + HOUR_MS);
    decided("ok");

    /* Log time continues, also through elections. */
    world_run(world, 10000);
    world_crash(world, world_leader(world));
    sign_admission(world_wall_ms(world) + HOUR_MS);
    const struct world_answer *answer = submit(true);
    assert_int_equal(answer->code, CONCLAVE_OK);
    uint64_t time_ms = packed_u64(answer->reply, "time");
    assert_true(time_ms <= world_wall_ms(world) + 50 && time_ms + 5000 > world_wall_ms(world));
    for (unsigned node = 1; node <= 3; node++) {
        if (!world->nodes[node].up) {
            assert_int_equal(world_start(world, node), CONCLAVE_OK);
        }
    }
    assert_true(world_await_equal(world, TIMEOUT_MS));
    assert_audited();
    assert_string_equal(world->broken, "");
    world_close(world);
    buffer_close(&command);
    buffer_close(&old);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_chair_sets_log_time_back),
        cmocka_unit_test(test_an_uncommitted_timestamp_does_not_change_log_time),
        cmocka_unit_test(test_leader_crashes_after_time_was_set),
        cmocka_unit_test(test_new_leader_accepts_the_right_time)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
