/* A command took effect twice, and `conclave verify` then refused the log.
 *
 * Its author had seen a cluster.time before it was decided, and ended the command's nonce with the
 * epoch that it would begin. After log time was set back, the command was valid for longer than its
 * reply was kept. State machine version 4 is frozen with this fault, and version 5 does not have
 * it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "unit/support/machine_audit.h"

#define NOW_MS (MACHINE_START_MS + 10 * DAY_MS)

static const uint8_t no_epoch[MACHINE_EPOCH_BYTES];
static struct machine_fixture fixture;

static void open_cluster(unsigned rules)
{
    machine_open_empty(&fixture, NULL);
    machine_sign_with(&fixture, "chair", "chair");
    machine_found(&fixture, rules, machine_real_key("chair"));
    fixture.time_ms = NOW_MS;
}

/* Sends a command of the chair. The same arguments give the same bytes. Returns the log index in
 * the reply, which is where the command took effect. */
static uint64_t submit(uint8_t number, const uint8_t *epoch, uint64_t not_after_ms,
                       const char *kind, json_t *body)
{
    struct buffer command;
    uint8_t nonce[16] = {0xaa, number};
    memcpy(nonce + sizeof nonce - MACHINE_EPOCH_BYTES, epoch, MACHINE_EPOCH_BYTES);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    machine_command(&fixture, &command, "chair", nonce, not_after_ms, kind, body);
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    buffer_close(&command);
    json_decref(body);
    const json_t *reply = json_array_get(fixture.replies, 0);
    machine_expect_at(reply, "code", "'ok'");
    return (uint64_t)json_integer_value(json_object_get(reply, "index"));
}

static uint64_t rename_chair(const uint8_t *epoch)
{
    return submit(1, epoch, NOW_MS + DAY_MS, "member.update",
                  json_pack("{s:s, s:s}", "id", "chair", "name", "Ada"));
}

/* Sets log time back by five hours from `now_ms`. */
static uint64_t set_back(const uint8_t *epoch, uint64_t now_ms)
{
    return submit(2, epoch, now_ms + DAY_MS, "cluster.time",
                  json_pack("{s:I}", "time", (json_int_t)(now_ms - 5 * HOUR_MS)));
}

static void read_epoch(uint8_t epoch[MACHINE_EPOCH_BYTES])
{
    struct kv_transaction *transaction;
    struct machine_times times;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_times(transaction, &times), CONCLAVE_OK);
    kv_abort(transaction);
    memcpy(epoch, times.epoch, MACHINE_EPOCH_BYTES);
}

/* Lets the state machine drop the replies so far. */
static void wait_26_hours(void)
{
    fixture.time_ms += 26 * HOUR_MS;
    machine_apply_batch(&fixture, "['none']");
}

/* The author knows the cluster.time, and even the timestamp of its entry. */
static bool takes_effect_twice(unsigned rules)
{
    uint8_t foreseen[MACHINE_EPOCH_BYTES];
    uint8_t begun[MACHINE_EPOCH_BYTES];
    open_cluster(rules);
    (void)set_back(no_epoch, NOW_MS);
    read_epoch(foreseen);
    machine_close(&fixture);

    open_cluster(rules);
    uint64_t first = rename_chair(foreseen);
    (void)set_back(no_epoch, NOW_MS);
    read_epoch(begun);
    assert_memory_equal(begun, foreseen, sizeof begun);
    wait_26_hours();
    bool twice = rename_chair(foreseen) != first;
    machine_close(&fixture);
    return twice;
}

static void a_command_with_a_foreseen_epoch_takes_effect_once(void **state)
{
    (void)state;
    assert_true(takes_effect_twice(4));
    assert_false(takes_effect_twice(5));
}

/* Under version 5 everybody can compute the second epoch from the first. */
static void a_cluster_time_with_its_own_epoch_takes_effect_once(void **state)
{
    (void)state;
    uint8_t next[MACHINE_EPOCH_BYTES];
    uint8_t begun[MACHINE_EPOCH_BYTES];
    machine_audit_open(&fixture, NULL, 5);
    fixture.time_ms = NOW_MS;
    (void)set_back(no_epoch, NOW_MS);
    read_epoch(next);
    assert_memory_equal(next, "\xff\xff", 2);
    for (size_t i = sizeof next - 1; ++next[i] == 0;) {
        i--;
    }
    fixture.time_ms += 3 * DAY_MS;
    uint64_t now_ms = fixture.time_ms - 5 * HOUR_MS;
    uint64_t first = set_back(next, now_ms);
    read_epoch(begun);
    assert_memory_equal(begun, next, sizeof begun);
    wait_26_hours();
    assert_int_equal(set_back(next, now_ms), first);
    (void)submit(3, next, now_ms + DAY_MS, "member.update",
                 json_pack("{s:s, s:s}", "id", "chair", "name", "Bea"));
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

/* All honest commands end with the present epoch, so their replies must not pile up. */
static void replies_of_the_present_epoch_are_dropped(void **state)
{
    (void)state;
    uint8_t epoch[MACHINE_EPOCH_BYTES];
    open_cluster(5);
    (void)set_back(no_epoch, NOW_MS);
    read_epoch(epoch);
    for (uint64_t day = 0; day < 2; day++) { /* the same nonce is free again */
        uint64_t index = submit(1, epoch, NOW_MS + day * DAY_MS, "member.update",
                                json_pack("{s:s, s:s}", "id", "chair", "name", "Ada"));
        assert_int_equal(index, fixture.index);
        wait_26_hours();
    }
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_command_with_a_foreseen_epoch_takes_effect_once),
        cmocka_unit_test(a_cluster_time_with_its_own_epoch_takes_effect_once),
        cmocka_unit_test(replies_of_the_present_epoch_are_dropped),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
