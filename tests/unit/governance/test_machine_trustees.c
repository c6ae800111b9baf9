/* Tests trustees: who adds and names them, and that they never take the place of a member. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "support/constitution.h"

static struct machine_fixture fixture;

static void admit(const char *id)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': '%s', 'key': '%s'}", id, machine_key(id));
}

static void add(const char *author, const char *id)
{
    machine_ok(&fixture, author, "trustee.add", "{'id': '%s', 'key': '%s'}", id, machine_key(id));
}

/* Admits ann, who adds tr1 to tr3. The chair adds tr4, and names tr3, tr1 and tr4. */
static void add_and_name(void)
{
    admit("ann");
    add("ann", "tr1");
    add("ann", "tr2");
    add("ann", "tr3");
    add("chair", "tr4");
    machine_ok(&fixture, "chair", "cluster.set", "{'trustees': ['tr3', 'tr1', 'tr4']}");
}

/* Expects one field of all items in the list `list` of an answer, and releases the answer. */
static void expect_column(json_t *answer, const char *list, const char *field, const char *expected)
{
    json_t *column = json_array();
    const json_t *items = json_object_get(answer, list);
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_array_append(column, json_object_get(json_array_get(items, i), field));
    }
    machine_expect(column, "%s", expected);
    json_decref(column);
    json_decref(answer);
}

static void expect_listed(const char *params, const char *field, const char *expected)
{
    expect_column(machine_ask(&fixture, "trustee.list", "%s", params), "trustees", field, expected);
}

static void expect_field(json_t *answer, const char *field, const char *expected)
{
    machine_expect(json_object_get(answer, field), "%s", expected);
    json_decref(answer);
}

static role_set roles_of(const char *id)
{
    struct kv_transaction *transaction;
    struct machine_author author;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_author(transaction, slice_of_text(id), &author), CONCLAVE_OK);
    kv_abort(transaction);
    return author.roles;
}

static void test_the_list_has_the_named_trustees_first(void **state)
{
    (void)state;
    expect_field(machine_ask(&fixture, "trustee.list", "{}"), "need", "0");
    add_and_name();
    machine_expect(json_object_get(json_array_get(fixture.events, 0), "count"), "3");
    add("ann", "trustee-x");
    expect_field(machine_ask(&fixture, "trustee.list", "{}"), "need", "2");
    expect_listed("{}", "id", "['tr3', 'tr1', 'tr4', 'tr2', 'trustee-x']");
    expect_listed("{}", "operator", "['ann', 'ann', 'chair', 'ann', 'ann']");
    expect_listed("{}", "named", "[true, true, true, false, false]");
    expect_listed("{'limit': 1}", "id", "['tr3', 'tr1', 'tr4', 'tr2']");
    expect_field(machine_ask(&fixture, "trustee.list", "{'limit': 1}"), "more", "true");
    expect_listed("{'after': 'tr2'}", "id", "['trustee-x']");
    machine_ok(&fixture, "chair", "cluster.set", "{'trustees': ['tr1', 'tr2', 'tr3', 'tr4']}");
    expect_field(machine_ask(&fixture, "trustee.list", "{}"), "need", "3");
}

static void test_only_a_named_trustee_has_a_session(void **state)
{
    (void)state;
    add_and_name();
    assert_true((roles_of("tr1") & ROLES_OF_SESSIONS) != 0);
    assert_true((roles_of("tr2") & ROLES_OF_SESSIONS) == 0);
    expect_field(machine_ask(&fixture, "member.get", "{'id': 'tr1'}"), "in_service", "true");
    machine_ok(&fixture, "chair", "cluster.set", "{'trustees': []}");
    assert_true((roles_of("tr1") & ROLES_OF_SESSIONS) == 0);
    expect_field(machine_ask(&fixture, "member.get", "{'id': 'tr1'}"), "in_service", "false");
}

static void test_bad_lists_are_refused(void **state)
{
    (void)state;
    static const char *const lists[][2] = {
        {"bad_value", "['tr1', 'tr2']"},
        {"bad_value", "['tr1', 'tr2', 'tr1']"},
        {"bad_value", "['tr1', 'tr2', 'tr5']"}, /* the same key */
        {"bad_value", "['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h']"},
        {"unknown_member", "['tr1', 'tr2', 'ann']"},
        {"unknown_member", "['tr1', 'tr2', 'tr9']"},
        {"bad_request", "['tr1', 'tr2', 3]"},
    };
    add_and_name();
    machine_ok(&fixture, "ann", "trustee.add", "{'id': 'tr5', 'key': '%s'}", machine_key("tr1"));
    for (size_t i = 0; i < sizeof lists / sizeof lists[0]; i++) {
        machine_refused(&fixture, lists[i][0], "chair", "cluster.set",
                        "{'reads': 'members', 'trustees': %s}", lists[i][1]);
    }
    machine_refused(&fixture, "not_chair", "ann", "cluster.set", "{'trustees': []}");
}

static void test_a_trustee_takes_no_id_or_key_from_a_newcomer(void **state)
{
    (void)state;
    static const char *const ids[] = {"dora", "tr", "tracy2", "Trustee"};
    admit("ann");
    for (size_t i = 0; i < sizeof ids / sizeof ids[0]; i++) {
        machine_refused(&fixture, "bad_value", "ann", "trustee.add", "{'id': '%s', 'key': '%s'}",
                        ids[i], machine_key("x"));
    }
    machine_refused(&fixture, "duplicate_key", "ann", "trustee.add", "{'id': 'tr1', 'key': '%s'}",
                    machine_key("ann"));
    machine_ok(&fixture, "ann", "trustee.add", "{'id': 'tr1', 'key': '%s'}", machine_key("dora"));
    machine_refused(&fixture, "duplicate_id", "ann", "trustee.add", "{'id': 'tr1', 'key': '%s'}",
                    machine_key("x"));
    admit("dora");
}

static void test_each_member_adds_at_most_64(void **state)
{
    (void)state;
    admit("ann");
    for (unsigned i = 0; i < 64; i++) {
        char id[16];
        assert_true(snprintf(id, sizeof id, "tr%u", i) > 0);
        add("ann", id);
    }
    machine_refused(&fixture, "limit_reached", "ann", "trustee.add", "{'id': 'tr64', 'key': '%s'}",
                    machine_key("x"));
    add("chair", "tr64");
}

static void test_a_trustee_sends_no_command_of_a_member(void **state)
{
    (void)state;
    add_and_name();
    machine_refused(&fixture, "not_active", "tr1", "trustee.add", "{'id': 'tr9', 'key': '%s'}",
                    machine_key("x"));
    machine_refused(&fixture, "not_active", "tr1", "proposal.submit",
                    "{'id': 'P', 'title': 'T', 'body': 'x'}");
    machine_refused(&fixture, "not_active", "tr1", "member.rotate-key", "{}");
    machine_refused(&fixture, "not_active", "tr1", "member.add-key", "{}");
    machine_refused(&fixture, "not_active", "tr1", "member.rename", "{'name': 'Ann'}");
}

static void test_no_command_treats_a_trustee_as_a_member(void **state)
{
    (void)state;
    static const char *const commands[][2] = {
        {"member.update", "{'id': 'tr1', 'status': 'active'}"},
        {"member.update", "{'id': 'tr2', 'add_roles': ['chair']}"},
        {"member.update", "{'id': 'ann', 'status': 'trustee'}"},
        {"member.revoke", "{'id': 'tr1'}"},
        {"delegation.set", "{'to': 'tr1'}"},
        {"task.add", "{'on': 'proposal/P', 'title': 'Work', 'owner': 'tr1'}"},
        {"proposal.transfer", "{'id': 'P', 'to': 'tr1'}"},
    };
    add_and_name();
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'P', 'title': 'T', 'body': 'x'}");
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        machine_refused(&fixture, "bad_value", "chair", commands[i][0], "%s", commands[i][1]);
    }
    machine_refused(&fixture, "bad_value", "chair", "member.remove-key",
                    "{'id': 'tr1', 'key': '%s'}", machine_key("tr1"));
    machine_refused(&fixture, "bad_value", "chair", "member.admit",
                    "{'id': 'tr9', 'key': '%s', 'status': 'trustee'}", machine_key("x"));
    json_t *reply = machine_submit(&fixture, "chair", "member.invite",
                                   "{'people': [{'id': 'tr1', 'link': '%s'}]}", machine_key("x"));
    assert_string_not_equal(json_string_value(json_object_get(reply, "code")), "ok");
}

static void test_lists_counts_and_rolls_leave_trustees_out(void **state)
{
    (void)state;
    add_and_name();
    expect_column(machine_ask(&fixture, "member.list", "{}"), "items", "id", "['ann', 'chair']");
    expect_column(machine_ask(&fixture, "member.list", "{'named': 'tr1'}"), "items", "id", "[]");
    expect_column(machine_ask(&fixture, "member.list", "{'ids': ['tr1']}"), "items", "status",
                  "['trustee']");
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect(json_object_get(json_object_get(cluster, "counts"), "members"), "2");
    json_decref(cluster);
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'majority', 'policy': {'method': 'yesno', 'pass': [1, 2, '>']}}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': 'old', 'title': 'Minutes', 'closes_at': 9000000, "
               "'imported': {'source': 'm', 'sha256': '%s'}, "
               "'questions': [{'id': 'q', 'title': 'Q', 'policy': 'majority'}]}",
               machine_key("x"));
    expect_column(machine_ask(&fixture, "poll.roll", "{'id': 'old'}"), "items", "member",
                  "['chair', 'ann']");
}

static void test_no_officer_names_trustees_under_a_constitution(void **state)
{
    (void)state;
    add_and_name();
    constitution_put(&fixture, "chair",
                     constitution_file("{'groups': {'ops': {'initial': ['ann']}}, "
                                       "'powers': {'nodes': ['ops']}}"));
    machine_ok(&fixture, "ann", "cluster.set", "{'auto_replace_s': 60}");
    assert_non_null(strstr(machine_refused(&fixture, "not_chair", "ann", "cluster.set",
                                           "{'trustees': ['tr1', 'tr2', 'tr3']}"),
                           "trustees"));
    add("ann", "tr5");
    expect_listed("{}", "named", "[true, true, true, false, false]");
}

static void test_a_constitution_names_the_trustees_or_keeps_them(void **state)
{
    (void)state;
    add_and_name();
    const char *const rules =
        "'groups': {'ops': {'initial': ['chair']}}, 'powers': {'rules': ['ops']}";
    constitution_put(&fixture, "chair",
                     constitution_file("{%s, 'trustees': ['tr2', 'tr1', 'tr3']}", rules));
    expect_listed("{}", "id", "['tr2', 'tr1', 'tr3', 'tr4']");
    constitution_put(&fixture, "chair", constitution_file("{%s}", rules));
    expect_listed("{}", "named", "[true, true, true, false]");
    machine_refused(&fixture, "bad_value", "chair", "constitution.apply", "%s",
                    constitution_body(
                        &fixture, constitution_file("{'groups': {'new': {'initial': ['tr1']}}}")));
    constitution_put(&fixture, "chair", constitution_file("{'trustees': []}"));
    expect_listed("{}", "named", "[false, false, false, false]");
}

#define HIDDEN_POLICY "{'id': 'p', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], %s}}"
#define HIDDEN_TRACK                                                              \
    "{'id': 't', 'track': {'steps': [{'name': 'vote', 'kind': 'vote', 'policy': " \
    "'simple-majority', 'open_for': 9, %s}]}}"

static void test_policies_and_tracks_keep_what_they_hide(void **state)
{
    (void)state;
    const char *const keys = "'hidden': 'sealed', 'open_within': 5000, 'second': 7";
    machine_ok(&fixture, "chair", "policy.put", HIDDEN_POLICY, "'hidden': 'secret'");
    json_t *policy = machine_ask(&fixture, "policy.get", "{'id': 'p'}");
    machine_expect_at(policy, "policy.hidden", "'secret'");
    assert_null(json_object_get(json_object_get(policy, "policy"), "by"));
    json_decref(policy);

    machine_refused(&fixture, "bad_value", "chair", "track.put", HIDDEN_TRACK, keys);
    add_and_name();
    machine_ok(&fixture, "chair", "track.put", HIDDEN_TRACK, keys);
    json_t *track = machine_ask(&fixture, "track.get", "{'id': 't'}");
    machine_expect_at(track, "track.steps.0",
                      "{'name': 'vote', 'kind': 'vote', 'policy': 'simple-majority', 'policies': "
                      "{}, 'open_for': 9, %s}",
                      keys);
    json_decref(track);
}

static void test_version_4_hides_nothing(void **state)
{
    (void)state;
    static const char *const keys[] = {"'hidden': 'sealed'", "'open_within': 5000", "'least': 3",
                                       "'second': 7"};
    assert_string_equal(
        machine_refused(&fixture, "bad_request", "chair", "policy.put", HIDDEN_POLICY, keys[0]),
        "unknown field \"hidden\"");
    for (size_t i = 0; i < sizeof keys / sizeof keys[0]; i++) {
        assert_non_null(strstr(
            machine_refused(&fixture, "bad_request", "chair", "track.put", HIDDEN_TRACK, keys[i]),
            "unknown field \"step 1: "));
    }
}

static void test_version_4_has_no_trustees(void **state)
{
    (void)state;
    machine_refused(&fixture, "unknown_kind", "chair", "trustee.add", "{'id': 'tr1', 'key': '%s'}",
                    machine_key("tr1"));
    assert_string_equal(
        machine_refused(&fixture, "bad_request", "chair", "cluster.set", "{'trustees': []}"),
        "unknown field \"trustees\"");
    machine_refused(&fixture, "bad_value", "chair", "member.admit",
                    "{'id': 'tr1', 'key': '%s', 'status': 'trustee'}", machine_key("tr1"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(test_the_list_has_the_named_trustees_first, &fixture, 5),
        MACHINE_TEST(test_only_a_named_trustee_has_a_session, &fixture, 5),
        MACHINE_TEST(test_bad_lists_are_refused, &fixture, 5),
        MACHINE_TEST(test_a_trustee_takes_no_id_or_key_from_a_newcomer, &fixture, 5),
        MACHINE_TEST(test_each_member_adds_at_most_64, &fixture, 5),
        MACHINE_TEST(test_a_trustee_sends_no_command_of_a_member, &fixture, 5),
        MACHINE_TEST(test_no_command_treats_a_trustee_as_a_member, &fixture, 5),
        MACHINE_TEST(test_lists_counts_and_rolls_leave_trustees_out, &fixture, 5),
        MACHINE_TEST(test_no_officer_names_trustees_under_a_constitution, &fixture, 5),
        MACHINE_TEST(test_a_constitution_names_the_trustees_or_keeps_them, &fixture, 5),
        MACHINE_TEST(test_policies_and_tracks_keep_what_they_hide, &fixture, 5),
        MACHINE_TEST(test_version_4_hides_nothing, &fixture, 4),
        MACHINE_TEST(test_version_4_has_no_trustees, &fixture, 4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
