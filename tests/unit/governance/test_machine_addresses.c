/* Tests node.update with addresses: its effects and its refusals. Under earlier state machine
 * versions the refusal must be that of releases without this feature. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

static int open_fixture(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 4);
    return 0;
}

static int open_version_3(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 3);
    return 0;
}

/* Expects clients to get "[1, peer, client, ...]" for a node. */
static void expect_addresses(unsigned node, const char *peer, const char *client)
{
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    const json_t *item = json_array_get(json_object_get(cluster, "nodes"), node - 1);
    assert_int_equal(json_integer_value(json_array_get(item, 0)), node);
    assert_string_equal(json_string_value(json_array_get(item, 1)), peer);
    assert_string_equal(json_string_value(json_array_get(item, 2)), client);
    json_decref(cluster);
}

static void addresses_change(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "node.update",
               "{'id': 3, 'peer': '10.0.0.3:7101', 'client': '10.0.0.3:7201'}");
    expect_addresses(3, "10.0.0.3:7101", "10.0.0.3:7201");
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'peer': '10.0.0.4:7101'}");
    expect_addresses(3, "10.0.0.4:7101", "10.0.0.3:7201");
    /* the same address again */
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'peer': '10.0.0.4:7101'}");

    /* The role stays the same. Both addresses may change in one command. */
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'role': 'standby', 'spare': true}");
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'client': '10.0.0.5:7201'}");
    json_t *list = machine_ask(&fixture, "node.list", "{}");
    const json_t *item = json_array_get(json_object_get(list, "items"), 2);
    assert_string_equal(json_string_value(json_object_get(item, "role")), "standby");
    assert_true(json_is_true(json_object_get(item, "spare")));
    json_decref(list);
    machine_ok(&fixture, "chair", "node.update",
               "{'id': 3, 'role': 'voter', 'client': '10.0.0.6:7201'}");
    expect_addresses(3, "10.0.0.4:7101", "10.0.0.6:7201");
}

static void what_is_refused(void **state)
{
    (void)state;
    char text[LIMIT_ADDRESS_BYTES + 2] = "";
    memset(text, '1', sizeof text - 1);
    machine_ok(&fixture, "chair", "node.update",
               "{'id': 2, 'peer': '10.0.0.2:7101', 'client': '10.0.0.2:7201'}");
    assert_string_equal(machine_refused(&fixture, "bad_value", "chair", "node.update",
                                        "{'id': 3, 'peer': '10.0.0.2:7101'}"),
                        "node 2 has one of these addresses");
    machine_refused(&fixture, "bad_value", "chair", "node.update",
                    "{'id': 3, 'client': '10.0.0.2:7101'}");
    machine_refused(&fixture, "bad_value", "chair", "node.update",
                    "{'id': 3, 'peer': '10.0.0.3:1', 'client': '10.0.0.3:1'}");
    machine_refused(&fixture, "unknown_node", "chair", "node.update",
                    "{'id': 9, 'peer': '10.0.0.9:7101'}");
    machine_refused(&fixture, "bad_value", "chair", "node.update", "{'id': 3, 'peer': '%s'}", text);
    machine_refused(&fixture, "bad_value", "chair", "node.update",
                    "{'id': 3, 'peer': '10.0.0.3:1', 'force': true}");
    machine_refused(&fixture, "bad_value", "chair", "node.update", "{'id': 3}");
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_refused(&fixture, "not_chair", "ann", "node.update",
                    "{'id': 3, 'peer': '10.0.0.3:7101'}");
}

static void version_3_knows_no_addresses(void **state)
{
    (void)state;
    assert_string_equal(machine_refused(&fixture, "bad_request", "chair", "node.update",
                                        "{'id': 3, 'role': 'voter', 'peer': '10.0.0.3:7101'}"),
                        "unknown field \"peer\"");
    assert_string_equal(
        machine_refused(&fixture, "bad_request", "chair", "node.update", "{'id': 3}"),
        "field \"role\": missing");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(addresses_change, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(what_is_refused, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(version_3_knows_no_addresses, open_version_3,
                                        close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
