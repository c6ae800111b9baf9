/* Tests the state machine versions: features of a later version do not exist under earlier ones, a
 * command in the log upgrades the cluster, and a program that does not support the new version
 * stops. The expected bytes are written by hand from the MessagePack specification and
 * src/governance/state/encoding.h. */
#include "unit/support/machine_fixture.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "governance/state/keys.h"
#include "unit/support/one_machine.h"

static int open_later(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 3);
    return 0;
}

static int open_empty(void **state)
{
    (void)state;
    machine_open_empty(&fixture, NULL);
    return 0;
}

static void expect_rules(unsigned rules)
{
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect_at(cluster, "rules", "%u", rules);
    json_decref(cluster);
}

/* Expects the record HEAD to begin with these bytes and to have this size. */
static void expect_head(const char *bytes, size_t size, size_t record_size)
{
    static const uint8_t key[] = {KEY_HEAD};
    struct kv_transaction *transaction;
    struct slice value;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(kv_get(transaction, slice_of(key, sizeof key), &value), CONCLAVE_OK);
    assert_int_equal(value.size, record_size);
    assert_memory_equal(value.data, bytes, size);
    kv_abort(transaction);
}

static void ignore_reply(void *context, const struct machine_decided *decided)
{
    (void)context;
    (void)decided;
}

static void ignore_event(void *context, struct slice event)
{
    (void)context;
    (void)event;
}

/* Returns the result of a batch on a node that supports versions up to `state_version_max`, without
 * keeping its effects. */
static enum conclave_code try_batch(const char *packed, size_t size, uint32_t state_version_max)
{
    const struct machine_sink sink = {
        .reply = ignore_reply, .event = ignore_event, .state_version_max = state_version_max};
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(fixture.stores[0], true, &transaction), CONCLAVE_OK);
    enum conclave_code code =
        machine_apply(transaction, fixture.index + 1, slice_of(packed, size), &sink);
    kv_abort(transaction);
    return code;
}

/* --- Under version 2 --- */

static void the_switch_is_unknown(void **state)
{
    (void)state;
    expect_rules(2);
    /* format 1, state machine version 2, time 1000000, 1 member, no proposals, no polls */
    const char head[] = "\x01\0\0\0\x02\0\0\0\0\0\x0f\x42\x40\0\0\0\x01\0\0\0\0\0\0\0";
    expect_head(head, sizeof head, 1 + 4 + 8 + 6 * 4 + 4 * 8);
    const char *message =
        machine_refused(&fixture, "unknown_kind", "chair", "cluster.upgrade", "{'rules': 3}");
    assert_string_equal(message, "there is no kind of command \"cluster.upgrade\"");
    /* The refusal is the same for any author and any body. */
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_refused(&fixture, "unknown_kind", "ann", "cluster.upgrade", "{'x': null}");
    expect_rules(2);
}

/* Expects exactly the reply of releases without this command. */
static void the_reply_is_that_of_before(void **state)
{
    (void)state;
    static const char expected[] = "\x86\xa4"
                                   "code\xac"
                                   "unknown_kind\xa7"
                                   "message\xd9\x2d"
                                   "there is no kind of command \"cluster.upgrade\"\xa5"
                                   "index\x02\xa8"
                                   "position\x00\xa4"
                                   "time\xce\x00\x0f\x42\x40\xa6"
                                   "result\x80";
    machine_submit(&fixture, "chair", "cluster.upgrade", "{'rules': 3}");
    assert_int_equal(fixture.raw.size, sizeof expected - 1);
    assert_memory_equal(fixture.raw.data, expected, sizeof expected - 1);
}

static void a_later_batch_alone_changes_nothing(void **state)
{
    (void)state;
    fixture.later_batches = true;
    machine_ok(&fixture, "chair", "cluster.set", "{'reads': 'members'}");
    expect_rules(2);
    /* Version 2 has no internal commands, so this batch is damage. */
    assert_int_equal(try_batch("\x95\x02\x00\x90\x90\x91\xc4\x02\x91\x01", 10, 0),
                     CONCLAVE_CORRUPT);
    /* A program that supports only version 2 cannot read such a batch. */
    assert_int_equal(try_batch("\x95\x02\x00\x90\x90\x90", 6, 2), CONCLAVE_BAD_VERSION);
    assert_int_equal(try_batch("\x94\x01\x00\x90\x90", 5, 2), CONCLAVE_OK);
    assert_int_equal(try_batch("\x95\x04\x00\x90\x90\x90", 6, 0), CONCLAVE_BAD_VERSION);
}

static void a_chair_switches(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    fixture.later_batches = true;
    machine_refused(&fixture, "not_chair", "ann", "cluster.upgrade", "{'rules': 3}");
    machine_refused(&fixture, "bad_value", "chair", "cluster.upgrade", "{'rules': 2}");
    machine_refused(&fixture, "bad_request", "chair", "cluster.upgrade", "{'rules': 1}");
    machine_refused(&fixture, "bad_request", "chair", "cluster.upgrade", "{}");
    machine_refused(&fixture, "bad_request", "chair", "cluster.upgrade",
                    "{'rules': 3, 'now': true}");
    expect_rules(2);
    json_t *result = machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 3}");
    machine_expect(result, "{'rules': 3}");
    machine_expect_at(fixture.events, "0.type", "'cluster.upgraded'");
    machine_expect_at(fixture.events, "0.rules", "3");
    expect_rules(3);
    expect_head("\x01\0\0\0\x03", 5, 1 + 4 + 8 + 6 * 4 + 4 * 8 + 2 * 8);
    machine_refused(&fixture, "bad_value", "chair", "cluster.upgrade", "{'rules': 3}");
    /* Batches in the old format can be read under later versions, too. */
    fixture.later_batches = false;
    machine_ok(&fixture, "chair", "cluster.set", "{'reads': 'members'}");
    machine_refused(&fixture, "bad_value", "chair", "cluster.upgrade", "{'rules': 3}");
    expect_rules(3);
}

/* The commands after the upgrade in the same batch are decided under the new version. */
static void the_switch_is_in_force_at_once(void **state)
{
    (void)state;
    fixture.later_batches = true;
    machine_add(&fixture, "chair", "cluster.upgrade", "{'rules': 3}");
    machine_add(&fixture, "chair", "cluster.upgrade", "{'rules': 3}");
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "0.code", "'ok'");
    machine_expect_at(fixture.replies, "1.code", "'bad_value'");
}

/* --- Under later versions --- */

static void a_genesis_says_its_rules(void **state)
{
    (void)state;
    expect_rules(3);
    expect_head("\x01\0\0\0\x03", 5, 1 + 4 + 8 + 6 * 4 + 4 * 8 + 2 * 8);
    assert_int_equal(try_batch("\x94\x01\x00\x90\x90", 5, 2), CONCLAVE_BAD_VERSION);
    assert_int_equal(try_batch("\x94\x01\x00\x90\x90", 5, 3), CONCLAVE_OK);
}

/* In a batch of the first format, the field `rules` is unknown, as in earlier releases. */
static void an_early_genesis_has_no_rules(void **state)
{
    (void)state;
    static const char body[] =
        "{'name': 'test', 'nodes': [[1, 'a:1', 'a:2', "
        "'hex:0101010101010101010101010101010101010101010101010101010101010101']], "
        "'chair': {'id': 'chair', 'key': '%s'}, 'created': 5, 'rules': %s}";
    const char *message = machine_refused(&fixture, "bad_request", "chair", "genesis", body,
                                          machine_key("chair"), "3");
    assert_string_equal(message, "unknown field \"rules\"");
    fixture.later_batches = true;
    memset(fixture.cluster, 0, sizeof fixture.cluster); /* the cluster does not exist yet */
    machine_refused(&fixture, "bad_request", "chair", "genesis", body, machine_key("chair"), "1");
    machine_refused(&fixture, "bad_request", "chair", "genesis", body, machine_key("chair"), "'3'");
}

static void an_unknown_internal_command_is_corrupt(void **state)
{
    (void)state;
    static const struct {
        const char *packed;
        size_t size;
    } cases[] = {
        {"\x95\x02\x00\x90\x90\x91\xc4\x03\x91\xcc\xfa", 11}, /* the unknown type 250 */
        {"\x95\x02\x00\x90\x90\x91\xc4\x02\x91\x00", 10},     /* the invalid type 0 */
        {"\x95\x02\x00\x90\x90\x91\xc4\x01\x90", 9},          /* without a type */
        {"\x95\x02\x00\x90\x90\x91\xc4\x01\x07", 9},          /* not an array */
        {"\x95\x02\x00\x90\x90\x91\xc4\x01\x91", 9},          /* truncated */
        {"\x95\x02\x00\x90\x90\x91\xc4\x03\x91\xa1x", 11},    /* a text instead of a type */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(try_batch(cases[i].packed, cases[i].size, 0), CONCLAVE_CORRUPT);
    }
    assert_int_equal(try_batch("\x95\x02\x00\x90\x90\x90", 6, 0), CONCLAVE_OK);
}

/* A program that does not support the new version stops, and its state stays unchanged. */
static void a_switch_too_far_stops(void **state)
{
    (void)state;
    struct buffer command, batch;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    buffer_init(&batch, LIMIT_FRAME_BYTES);
    json_t *body = machine_json("{'rules': %u}", STATE_VERSION_MAX + 1);
    machine_command(&fixture, &command, "chair", NULL, 0, "cluster.upgrade", body);
    json_decref(body);
    const struct slice commands[] = {buffer_slice(&command)};
    const struct batch_parts parts = {
        .version = 2, .time_ms = fixture.time_ms, .commands = commands, .command_count = 1};
    batch_write_parts(&batch, &parts);
    assert_int_equal(try_batch((const char *)batch.data, batch.size, 0), CONCLAVE_BAD_VERSION);
    assert_int_equal(try_batch((const char *)batch.data, batch.size, STATE_VERSION_MAX + 1),
                     CONCLAVE_OK);
    expect_rules(3);
    buffer_close(&command);
    buffer_close(&batch);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_switch_is_unknown, open_default_machine, close_machine),
        cmocka_unit_test_setup_teardown(the_reply_is_that_of_before, open_default_machine,
                                        close_machine),
        cmocka_unit_test_setup_teardown(a_later_batch_alone_changes_nothing, open_default_machine,
                                        close_machine),
        cmocka_unit_test_setup_teardown(a_chair_switches, open_default_machine, close_machine),
        cmocka_unit_test_setup_teardown(the_switch_is_in_force_at_once, open_default_machine,
                                        close_machine),
        cmocka_unit_test_setup_teardown(a_genesis_says_its_rules, open_later, close_machine),
        cmocka_unit_test_setup_teardown(an_early_genesis_has_no_rules, open_empty, close_machine),
        cmocka_unit_test_setup_teardown(an_unknown_internal_command_is_corrupt, open_later,
                                        close_machine),
        cmocka_unit_test_setup_teardown(a_switch_too_far_stops, open_later, close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
