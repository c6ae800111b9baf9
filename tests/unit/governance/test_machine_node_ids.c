/* Tests the limit on the nodes that a cluster may ever have had: 1024, and 64 before state machine
 * version 4. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"

#define TOKEN "'hex:4242424242424242424242424242424242424242424242424242424242424242'"
#define NODE                                                                         \
    "{'id': %u, 'peer': '10.0.0.9:7101', 'client': '10.0.0.9:7201', 'token': " TOKEN \
    ", 'role': 'standby'}"

/* Adds and removes nodes one after the other, until there have been `last` nodes. The fixture has
 * three. */
static void replace_until(struct machine_fixture *fixture, unsigned first, unsigned last)
{
    for (unsigned id = first; id <= last; id++) {
        machine_ok(fixture, "chair", "node.add", NODE, id);
        machine_ok(fixture, "chair", "node.remove", "{'id': %u}", id);
    }
}

static void expect_nodes(struct machine_fixture *fixture, size_t present, size_t ever)
{
    json_t *cluster = machine_ask(fixture, "cluster.get", "{}");
    json_t *list = machine_ask(fixture, "node.list", "{}");
    const json_t *items = json_object_get(list, "items");
    assert_int_equal(json_array_size(json_object_get(cluster, "nodes")), present);
    assert_int_equal(json_array_size(items), ever);
    for (size_t i = 0; i < ever; i++) {
        const json_t *id = json_object_get(json_array_get(items, i), "id");
        assert_int_equal(json_integer_value(id), i + 1);
    }
    json_decref(list);
    json_decref(cluster);
}

static void there_may_have_been_1024(void **state)
{
    (void)state;
    struct machine_fixture fixture;
    machine_open_rules(&fixture, NULL, 4);
    replace_until(&fixture, 4, 1024);
    expect_nodes(&fixture, 3, 1024);
    assert_string_equal(
        machine_refused(&fixture, "limit_reached", "chair", "node.add", NODE, 1025u),
        "at most 7 nodes at a time, and 1024 ever");
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'peer': '10.0.0.3:7101'}");
    machine_close(&fixture);
}

/* A log written under version 3 is decided as before. */
static void version_3_had_64(void **state)
{
    (void)state;
    struct machine_fixture fixture;
    machine_open_rules(&fixture, NULL, 3);
    replace_until(&fixture, 4, 64);
    assert_string_equal(machine_refused(&fixture, "limit_reached", "chair", "node.add", NODE, 65u),
                        "at most 7 nodes at a time, and 64 ever");
    expect_nodes(&fixture, 3, 64);
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    replace_until(&fixture, 65, 66);
    expect_nodes(&fixture, 3, 66);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(there_may_have_been_1024),
        cmocka_unit_test(version_3_had_64),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
