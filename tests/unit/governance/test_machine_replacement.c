/* Tests the automatic replacement of voters by standbys: the settings, the effect of the internal
 * command, each internal command without effect, and that state machine version 2 has none of
 * this. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

#define TOKEN "'hex:0909090909090909090909090909090909090909090909090909090909090909'"

static int open_fixture(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 3);
    return 0;
}

static void add_node(unsigned id, const char *role)
{
    machine_ok(&fixture, "chair", "node.add",
               "{'id': %u, 'peer': '127.0.0.1:710%u', 'client': '127.0.0.1:700%u', 'token': " TOKEN
               ", 'role': '%s'}",
               id, id, id, role);
}

/* Expects the wanted roles, such as "1:voter 4:standby+ 5:standby". + marks a standby that may
 * replace voters, and "4:voter>3" one that has replaced node 3. */
static void expect_nodes(const char *expected)
{
    char text[256] = "";
    size_t size = 0;
    json_t *answer = machine_ask(&fixture, "node.list", "{}");
    const json_t *items = json_object_get(answer, "items");
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        const json_t *replaces = json_object_get(item, "replaces");
        size += (size_t)snprintf(text + size, sizeof text - size, "%s%lld:%s%s", i == 0 ? "" : " ",
                                 (long long)json_integer_value(json_object_get(item, "id")),
                                 json_string_value(json_object_get(item, "role")),
                                 json_is_true(json_object_get(item, "spare")) ? "+" : "");
        if (!json_is_null(replaces)) {
            size += (size_t)snprintf(text + size, sizeof text - size, ">%lld",
                                     (long long)json_integer_value(replaces));
        }
    }
    json_decref(answer);
    assert_string_equal(text, expected);
}

static void expect_counts(unsigned internal_commands, unsigned ignored, unsigned taken)
{
    char text[32];
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    snprintf(text, sizeof text, "%u", internal_commands);
    machine_expect_at(cluster, "notices.found", "%s", text);
    snprintf(text, sizeof text, "%u", ignored);
    machine_expect_at(cluster, "notices.ignored", "%s", text);
    snprintf(text, sizeof text, "%u", taken);
    machine_expect_at(cluster, "counts.seats_taken", "%s", text);
    json_decref(cluster);
}

static void internal_command(const char *json)
{
    machine_add_internal_command(&fixture, "%s", json);
    machine_apply_batch(&fixture, NULL);
}

static void the_policy_is_set(void **state)
{
    (void)state;
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect_at(cluster, "auto_replace_s", "0");
    json_decref(cluster);
    machine_expect(machine_ok(&fixture, "chair", "cluster.set", "{'auto_replace_s': 300}"), "{}");
    machine_expect(fixture.events, "[{'type': 'cluster.changed', 'index': 2, 'time': 1000000, "
                                   "'reads': 'public', 'auto_replace_s': 300}]");
    cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect_at(cluster, "auto_replace_s", "300");
    machine_expect_at(cluster, "reads", "'public'");
    json_decref(cluster);
    json_t *nodes = machine_ask(&fixture, "node.list", "{}");
    machine_expect_at(nodes, "auto_replace_s", "300");
    json_decref(nodes);

    /* a command with one setting leaves the other one unchanged */
    machine_ok(&fixture, "chair", "cluster.set", "{'reads': 'members'}");
    machine_expect_at(fixture.events, "0.auto_replace_s", "300");
    machine_ok(&fixture, "chair", "cluster.set", "{'auto_replace_s': 10, 'reads': 'public'}");
    machine_ok(&fixture, "chair", "cluster.set", "{'auto_replace_s': 2592000}");
    machine_ok(&fixture, "chair", "cluster.set", "{'auto_replace_s': 0}");
    cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect_at(cluster, "auto_replace_s", "0");
    machine_expect_at(cluster, "reads", "'public'");
    json_decref(cluster);

    assert_string_equal(
        machine_refused(&fixture, "bad_value", "chair", "cluster.set", "{'auto_replace_s': 9}"),
        "auto_replace_s 9 is not 0 (never) or 10 to 2592000 seconds");
    machine_refused(&fixture, "bad_value", "chair", "cluster.set", "{'auto_replace_s': 2592001}");
    machine_refused(&fixture, "bad_request", "chair", "cluster.set", "{'auto_replace_s': '5m'}");
    machine_refused(&fixture, "bad_request", "chair", "cluster.set", "{}");
    machine_refused(&fixture, "bad_value", "chair", "cluster.set",
                    "{'auto_replace_s': 20, 'reads': 'nobody'}");
    machine_refused(&fixture, "bad_value", "chair", "cluster.set",
                    "{'auto_replace_s': 1, 'reads': 'members'}");
    machine_refused(&fixture, "unknown_author", "ann", "cluster.set", "{'auto_replace_s': 20}");
}

static void a_standby_replaces_a_voter(void **state)
{
    (void)state;
    add_node(4, "standby");
    add_node(5, "standby");
    machine_ok(&fixture, "chair", "cluster.set", "{'auto_replace_s': 10}");
    expect_nodes("1:voter 2:voter 3:voter 4:standby+ 5:standby+");
    internal_command("[2, 3, 4]");
    expect_nodes("1:voter 2:voter 3:standby+ 4:voter>3 5:standby+");
    machine_expect(
        fixture.events,
        "[{'type': 'node.changed', 'index': 5, 'time': 1000000, 'node': 3, 'role': "
        "'standby'}, {'type': 'node.changed', 'index': 5, 'time': 1000000, 'node': 4, "
        "'role': 'voter'}, {'type': 'seat.taken', 'index': 5, 'time': 1000000, 'node': 3, "
        "'by': 4}]");
    expect_counts(1, 0, 1);

    /* The same internal command has no effect the second time. */
    internal_command("[2, 3, 4]");
    machine_expect(fixture.events, "[]");
    expect_counts(2, 1, 1);

    /* A new voter can be replaced, and a replaced voter can replace others. */
    internal_command("[2, 4, 3]");
    expect_nodes("1:voter 2:voter 3:voter>4 4:standby+ 5:standby+");

    /* Internal commands are applied before the commands of their batch: node 3 is a standby when
     * the command demotes it. */
    machine_add_internal_command(&fixture, "[2, 3, 4]");
    machine_add_internal_command(&fixture, "[2, 2, 5]");
    machine_add(&fixture, "chair", "node.update", "{'id': 3, 'role': 'standby'}");
    machine_apply_batch(&fixture, NULL);
    expect_nodes("1:voter 2:standby+ 3:standby 4:voter>3 5:voter>2");
    expect_counts(5, 1, 4);
}

static void internal_commands_without_effect(void **state)
{
    (void)state;
    static const char *const ignored[] = {
        "[2, 9, 4]",    "[2, 1, 9]", /* unknown nodes */
        "[2, 4, 5]",    "[2, 1, 2]", /* node 4 is not a voter; node 2 is not a standby */
        "[2, 6, 4]",    "[2, 1, 6]", /* node 6 was removed */
        "[2, 1, 7]",                 /* the standby must not replace voters */
        "[2, 1, 1]",    "[2, 4, 4]", /* a node cannot replace itself */
        "[2]",          "[2, 1]",    /* malformed */
        "[2, 1, 4, 0]", "[2, '1', 4]", "[2, 1, null]", "[2, -1, 4]", "[2, 1, 4.5]", "[2, 1, [4]]",
    };
    add_node(4, "standby");
    add_node(5, "standby");
    add_node(6, "voter");
    add_node(7, "standby");
    machine_ok(&fixture, "chair", "node.remove", "{'id': 6}");
    machine_ok(&fixture, "chair", "node.update", "{'id': 7, 'role': 'standby'}");
    static const char nodes[] = "1:voter 2:voter 3:voter 4:standby+ 5:standby+ 6:removed 7:standby";
    internal_command("[2, 1, 4]"); /* automatic replacement is switched off */
    expect_nodes(nodes);
    machine_ok(&fixture, "chair", "cluster.set", "{'auto_replace_s': 10}");
    for (size_t i = 0; i < sizeof ignored / sizeof ignored[0]; i++) {
        print_message("%s\n", ignored[i]);
        internal_command(ignored[i]);
        machine_expect(fixture.events, "[]");
        expect_nodes(nodes);
        expect_counts((unsigned)i + 2, (unsigned)i + 2, 0);
    }
    machine_ok(&fixture, "chair", "cluster.set", "{'auto_replace_s': 0}");
    internal_command("[2, 1, 4]");
    expect_nodes(nodes);
}

static void who_is_a_spare(void **state)
{
    (void)state;
    add_node(4, "standby");
    expect_nodes("1:voter 2:voter 3:voter 4:standby+");
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'role': 'standby'}");
    expect_nodes("1:voter 2:voter 3:standby 4:standby+");
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'role': 'standby', 'spare': true}");
    expect_nodes("1:voter 2:voter 3:standby+ 4:standby+");
    machine_ok(&fixture, "chair", "node.update", "{'id': 4, 'role': 'standby', 'spare': false}");
    expect_nodes("1:voter 2:voter 3:standby+ 4:standby");
    machine_ok(&fixture, "chair", "node.update", "{'id': 4, 'role': 'voter', 'spare': false}");
    machine_ok(&fixture, "chair", "cluster.set", "{'auto_replace_s': 10}");
    internal_command("[2, 4, 3]");
    expect_nodes("1:voter 2:voter 3:voter>4 4:standby+");
    machine_refused(&fixture, "bad_value", "chair", "node.update",
                    "{'id': 4, 'role': 'voter', 'spare': true}");
    machine_refused(&fixture, "bad_request", "chair", "node.update",
                    "{'id': 4, 'role': 'standby', 'spare': 1}");
    /* A demotion ends the replacement. */
    machine_ok(&fixture, "chair", "node.update", "{'id': 4, 'role': 'voter'}");
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'role': 'standby'}");
    expect_nodes("1:voter 2:voter 3:standby 4:voter");
}

/* Expects the results of a release that does not know automatic replacement. */
static void under_the_first_rules(void **state)
{
    (void)state;
    assert_string_equal(
        machine_refused(&fixture, "bad_request", "chair", "cluster.set", "{'auto_replace_s': 300}"),
        "unknown field \"auto_replace_s\"");
    assert_string_equal(machine_refused(&fixture, "bad_request", "chair", "cluster.set", "{}"),
                        "field \"reads\": missing");
    machine_refused(&fixture, "bad_request", "chair", "cluster.set",
                    "{'reads': 'public', 'auto_replace_s': 300}");
    machine_refused(&fixture, "bad_request", "chair", "node.update",
                    "{'id': 3, 'role': 'standby', 'spare': true}");
    /* Records have the former format: a node's record ends with the eight bytes of its
     * lead_index. */
    machine_ok(&fixture, "chair", "node.update", "{'id': 3, 'role': 'standby'}");
    expect_nodes("1:voter 2:voter 3:standby+");
    char *dump = machine_dump(fixture.stores[0], NULL);
    assert_non_null(strstr(dump, "\n150000000000000003"));
    assert_null(strstr(dump, "\n17"));
    const char *record = strchr(strstr(dump, "\n150000000000000003") + 1, ' ');
    assert_non_null(record);
    assert_memory_equal(record + strspn(record, " ="), "0102", 4);
    free(dump);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_policy_is_set, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(a_standby_replaces_a_voter, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(internal_commands_without_effect, open_fixture,
                                        close_machine),
        cmocka_unit_test_setup_teardown(who_is_a_spare, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(under_the_first_rules, open_default_machine, close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
