/* Tests cluster.archive, which allows old log entries to be archived: its effects, its refusals,
 * and that state machine version 2 does not know it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "governance/machine.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

static int open_fixture(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 3);
    return 0;
}

/* Expects this limit in the answer to clients and in the state of a stopped node. */
static void expect_before(unsigned before)
{
    struct kv_transaction *transaction;
    uint64_t found;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_archive_before(transaction, &found), CONCLAVE_OK);
    kv_abort(transaction);
    assert_int_equal(found, before);
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect_at(cluster, "archive_before", "%u", before);
    json_decref(cluster);
    json_t *nodes = machine_ask(&fixture, "node.list", "{}");
    machine_expect_at(nodes, "archive_before", "%u", before);
    json_decref(nodes);
}

/* Genesis is entry 1, and each command in this test has its own entry. */
static void a_chair_allows_ever_more(void **state)
{
    (void)state;
    expect_before(0);
    assert_string_equal(
        machine_refused(&fixture, "bad_value", "chair", "cluster.archive", "{'before': 3}"),
        "entry 3 is not in the log yet: this is entry 2");
    machine_expect(machine_ok(&fixture, "chair", "cluster.archive", "{'before': 3}"),
                   "{'before': 3}");
    machine_expect(fixture.events,
                   "[{'type': 'archive.allowed', 'index': 3, 'time': 1000000, 'before': 3}]");
    expect_before(3);
    assert_string_equal(
        machine_refused(&fixture, "bad_value", "chair", "cluster.archive", "{'before': 3}"),
        "entries before 3 may be archived already");
    machine_refused(&fixture, "bad_value", "chair", "cluster.archive", "{'before': 2}");
    expect_before(3);
    machine_ok(&fixture, "chair", "cluster.archive", "{'before': 4}");
    expect_before(4);
}

static void what_is_no_index_is_refused(void **state)
{
    (void)state;
    static const char *const bodies[] = {"{}",
                                         "{'before': 0}",
                                         "{'before': 1}",
                                         "{'before': '2'}",
                                         "{'before': -1}",
                                         "{'before': null}",
                                         "{'before': 2, 'sha256': 'x'}"};
    for (size_t i = 0; i < sizeof bodies / sizeof bodies[0]; i++) {
        machine_refused(&fixture, "bad_request", "chair", "cluster.archive", "%s", bodies[i]);
    }
    machine_refused(&fixture, "bad_value", "chair", "cluster.archive",
                    "{'before': 9223372036854775807}");
    machine_refused(&fixture, "unknown_author", "ann", "cluster.archive", "{'before': 2}");
    expect_before(0);
}

/* Expects the state to be unchanged, and the same reply as from a release that does not know the
 * command. */
static void under_the_first_rules(void **state)
{
    (void)state;
    assert_string_equal(
        machine_refused(&fixture, "unknown_kind", "chair", "cluster.archive", "{'before': 2}"),
        "there is no kind of command \"cluster.archive\"");
    fixture.later_batches = true; /* these batches only allow the upgrade */
    machine_refused(&fixture, "unknown_kind", "chair", "cluster.archive", "{'before': 2}");
    expect_before(0);
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 3}");
    machine_ok(&fixture, "chair", "cluster.archive", "{'before': 2}");
    expect_before(2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_chair_allows_ever_more, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(what_is_no_index_is_refused, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(under_the_first_rules, open_default_machine, close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
