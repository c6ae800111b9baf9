/* Tests genesis and the commands on members. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

/* The fields of a member who was admitted with a key, and has no spare keys. */
#define ADMITTED \
    "'joined': true, 'joined_at': 1000000, 'disputed': false, 'invitation': null, 'spares': []"

static int open_empty(void **state)
{
    (void)state;
    machine_open_empty(&fixture, NULL);
    return 0;
}

/* Texts of 32 equal bytes. */
#define BYTES_4(byte_)  byte_ byte_ byte_ byte_
#define NODE_KEY(byte_) "'hex:" BYTES_4(BYTES_4(byte_)) BYTES_4(BYTES_4(byte_)) "'"

static const char GENESIS[] = "{'name': 'test', 'nodes': [[7, 'a:1', 'a:2', " NODE_KEY(
    "01") "]], 'chair': {'id': 'chair', 'key': '%s'}, "
          "'created': 5}";

/* --- Genesis --- */

static void genesis_makes_the_cluster(void **state)
{
    (void)state;
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect_at(cluster, "index", "1");
    machine_expect_at(cluster, "name", "'test'");
    machine_expect_at(cluster, "chair", "'chair'");
    machine_expect_at(cluster, "created", "1000000");
    machine_expect_at(cluster, "time", "1000000");
    machine_expect_at(cluster, "nodes.2",
                      "[3, '127.0.0.1:7103', '127.0.0.1:7003', " NODE_KEY("03") "]");
    machine_expect_at(cluster, "counts",
                      "{'members': 1, 'proposals': 0, 'polls': 0, 'ballots': 0, 'commands': 1, "
                      "'refused': 0, 'seats_taken': 0, 'invited': 0}");
    json_decref(cluster);

    json_t *chair = machine_ask(&fixture, "member.get", "{'id': 'chair'}");
    machine_expect(
        chair,
        "{'applied': 1, 'id': 'chair', 'number': 1, 'name': 'chair', 'kind': 'person', "
        "'key': '%s', 'weight': 1, 'classes': [], 'roles': ['chair'], 'status': 'active', "
        "'index': 1, 'time': 1000000, 'model': null, " ADMITTED ", "
        "'keys': [{'key': '%s', 'from': 1, 'until': null, "
        "'until_time': null, 'ended': null, 'reason': null, 'name': null}]}",
        machine_key("chair"), machine_key("chair"));
    json_decref(chair);

    struct kv_transaction *transaction;
    struct machine_cluster out;
    struct machine_author author;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_cluster(transaction, &out), CONCLAVE_OK);
    assert_memory_equal(out.id, fixture.cluster, sizeof out.id);
    assert_true(slice_is_text(out.name, "test"));
    assert_int_equal(out.time_ms, 1000000);
    assert_int_equal(machine_author(transaction, slice_of_text("chair"), &author), CONCLAVE_OK);
    assert_int_equal(author.roles, ROLE_SET(ROLE_MEMBER) | ROLE_SET(ROLE_CHAIR));
    assert_memory_equal(author.public_key, "chair", 6);
    assert_int_equal(machine_author(transaction, slice_of_text("nobody"), &author),
                     CONCLAVE_UNKNOWN_AUTHOR);
    assert_int_equal(machine_author(transaction, slice_of("", 0), &author),
                     CONCLAVE_UNKNOWN_AUTHOR);
    kv_abort(transaction);
}

static void nothing_before_genesis(void **state)
{
    (void)state;
    struct kv_transaction *transaction;
    struct machine_cluster cluster;
    uint64_t time_ms;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_cluster(transaction, &cluster), CONCLAVE_NOT_FOUND);
    assert_int_equal(machine_time(transaction, &time_ms), CONCLAVE_OK);
    assert_int_equal(time_ms, 0);
    kv_abort(transaction);
    machine_refused(&fixture, "wrong_cluster", "chair", "proposal.submit",
                    "{'id': 'x', 'title': 'X', 'body': ''}");
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "cluster.get", "{}");
}

static void genesis_is_checked(void **state)
{
    (void)state;
    static const struct {
        const char *code;
        const char *body;
    } cases[] = {
        {"bad_request", "{}"},
        {"bad_request", "{'name': 'test', 'nodes': [[7, 'a:1', 'a:2', " NODE_KEY(
                            "01") "]], 'chair': {'id': 'chair'}, "
                                  "'created': 5}"},
        {"bad_value", "{'name': '', 'nodes': [[7, 'a:1', 'a:2', " NODE_KEY(
                          "01") "]], 'chair': {'id': 'chair', "
                                "'key': 'hex:00'}, 'created': 5}"},
        {"bad_value", "{'name': 'test', 'nodes': [], 'chair': {'id': 'chair', 'key': 'hex:00'}, "
                      "'created': 5}"},
        {"bad_value", "{'name': 'test', 'nodes': [[0, 'a:1', 'a:2', " NODE_KEY(
                          "01") "]], 'chair': {'id': 'chair', "
                                "'key': 'hex:00'}, 'created': 5}"},
        {"bad_value", "{'name': 'test', 'nodes': [[7, 'a:1', 'a:3']], 'chair': {'id': 'chair', "
                      "'key': 'hex:00'}, 'created': 5}"},
        {"bad_value", "{'name': 'test', 'nodes': [[7, 'a:1', 'a:3', 'hex:00']], 'chair': "
                      "{'id': 'chair', 'key': 'hex:00'}, 'created': 5}"},
        {"duplicate_id",
         "{'name': 'test', 'nodes': [[1, 'a:1', 'a:2', " NODE_KEY(
             "01") "], [1, 'b:1', 'b:2', " NODE_KEY("02") "]], "
                                                          "'chair': {'id': 'chair', 'key': "
                                                          "'hex:00'}, 'created': 5}"},
        {"bad_value", "{'name': 'test', 'nodes': [[7, 'a:1', 'a:2', " NODE_KEY(
                          "01") "]], 'chair': {'id': 'chair', "
                                "'key': 'hex:00'}, 'created': 5}"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        memset(fixture.cluster, 0, sizeof fixture.cluster);
        machine_refused(&fixture, cases[i].code, "chair", "genesis", "%s", cases[i].body);
    }
    /* signed by somebody other than the chair */
    memset(fixture.cluster, 0, sizeof fixture.cluster);
    json_t *body = machine_json(GENESIS, machine_key("chair"));
    char *text = json_dumps(body, 0);
    machine_refused(&fixture, "bad_value", "other", "genesis", "%s", text);
    free(text);
    json_decref(body);
}

static void genesis_comes_once(void **state)
{
    (void)state;
    json_t *body = machine_json(GENESIS, machine_key("chair"));
    char *text = json_dumps(body, 0);
    const char *message = machine_refused(&fixture, "duplicate_id", "chair", "genesis", "%s", text);
    assert_non_null(strstr(message, "genesis"));
    uint8_t cluster[16];
    memcpy(cluster, fixture.cluster, sizeof cluster);
    memset(fixture.cluster, 0, sizeof fixture.cluster);
    machine_refused(&fixture, "wrong_cluster", "chair", "genesis", "%s", text);
    memcpy(fixture.cluster, cluster, sizeof cluster);
    free(text);
    json_decref(body);
}

/* --- member.admit --- */

static void admit_and_show(void **state)
{
    (void)state;
    json_t *result = machine_ok(&fixture, "chair", "member.admit",
                                "{'id': 'ann', 'key': '%s', 'name': 'Ann', 'kind': 'service', "
                                "'weight': 1000000000, 'classes': ['general', 'collaborator'], "
                                "'roles': ['expert:technical']}",
                                machine_key("ann"));
    machine_expect(result, "{'number': 2}");
    machine_expect(fixture.events,
                   "[{'type': 'member.changed', 'index': 2, 'time': 1000000, 'member': 'ann', "
                   "'status': 'active'}]");
    json_t *member = machine_ask(&fixture, "member.get", "{'id': 'ann'}");
    machine_expect(
        member,
        "{'applied': 2, 'id': 'ann', 'number': 2, 'name': 'Ann', 'kind': 'service', "
        "'key': '%s', 'weight': 1000000000, 'classes': ['general', 'collaborator'], "
        "'roles': ['expert:technical'], 'status': 'active', 'index': 2, 'time': 1000000, "
        "'model': null, " ADMITTED ", "
        "'keys': [{'key': '%s', 'from': 2, 'until': null, "
        "'until_time': null, 'ended': null, 'reason': null, 'name': null}]}",
        machine_key("ann"), machine_key("ann"));
    json_decref(member);
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}", machine_key("bob"));
    member = machine_ask(&fixture, "member.get", "{'id': 'bob'}");
    machine_expect_at(member, "name", "'bob'");
    machine_expect_at(member, "kind", "'model'");
    machine_expect_at(member, "weight", "1");
    json_decref(member);
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_MEMBER, "member.get", "{'id': 'cid'}");
}

static void admit_refusals(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    static const struct {
        const char *code;
        const char *rest;
    } cases[] = {
        {"bad_value", "'id': '', 'key': 'hex:00'"},
        {"bad_value", "'id': '-x', 'key': 'hex:00'"},
        {"bad_value", "'id': 'a b', 'key': 'hex:00'"},
        {"bad_value", "'id': 'x', 'key': 'hex:00'"},
        {"bad_request", "'id': 'x'"},
        {"bad_request", "'id': 'x', 'key': 'text'"},
        {"bad_request", "'id': 'x', 'key': 'hex:00', 'status': 'active'"},
        {"bad_request", "'id': 'x', 'key': 'hex:00', 'weight': -1"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(&fixture, cases[i].code, "chair", "member.admit", "{%s}", cases[i].rest);
    }
    static const struct {
        const char *code;
        const char *rest;
        const char *names;
    } more[] = {
        {"bad_value", "'weight': 0", "weight 0"},
        {"bad_value", "'weight': 1000000001", "weight 1000000001"},
        {"bad_value", "'kind': 'robot'", "robot"},
        {"bad_value", "'name': 'a\\tb'", "name"},
        {"bad_value", "'classes': ['a', 'a']", "\"a\" comes twice"},
        {"bad_value", "'classes': ['a b']", "\"a b\""},
        {"bad_value", "'roles': ['']", "roles"},
        {"bad_request", "'roles': [1]", "roles"},
        {"limit_reached",
         "'classes': ['1','2','3','4','5','6','7','8','9','10','11','12','13','14','15','16','17']",
         "17"},
    };
    for (size_t i = 0; i < sizeof more / sizeof more[0]; i++) {
        const char *message = machine_refused(&fixture, more[i].code, "chair", "member.admit",
                                              "{'id': 'x', 'key': '%s', %s}", machine_key("x"),
                                              more[i].rest);
        if (strstr(message, more[i].names) == NULL) {
            fail_msg("\"%s\" does not name %s", message, more[i].names);
        }
    }
    machine_refused(&fixture, "duplicate_id", "chair", "member.admit", "{'id': 'ann', 'key': '%s'}",
                    machine_key("new"));
    const char *message = machine_refused(&fixture, "duplicate_key", "chair", "member.admit",
                                          "{'id': 'new', 'key': '%s'}", machine_key("ann"));
    assert_non_null(strstr(message, "ann"));
    message = machine_refused(&fixture, "not_chair", "ann", "member.admit",
                              "{'id': 'new', 'key': '%s'}", machine_key("new"));
    assert_non_null(strstr(message, "ann"));
    machine_refused(&fixture, "unknown_author", "nobody", "member.admit",
                    "{'id': 'new', 'key': '%s'}", machine_key("new"));
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect_at(cluster, "counts.members", "2");
    machine_expect_at(cluster, "counts.commands", "23");
    machine_expect_at(cluster, "counts.refused", "21");
    json_decref(cluster);
}

/* --- member.update --- */

static void update_replaces_the_given_fields(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'ann', 'key': '%s', 'classes': ['a'], 'roles': ['chair']}",
               machine_key("ann"));
    machine_expect(machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'weight': 5}"),
                   "{}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'classes': ['b', 'c']}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'name': 'Ann B.'}");
    json_t *member = machine_ask(&fixture, "member.get", "{'id': 'ann'}");
    machine_expect(member,
                   "{'applied': 5, 'id': 'ann', 'number': 2, 'name': 'Ann B.', 'kind': 'model', "
                   "'key': '%s', 'weight': 5, 'classes': ['b', 'c'], 'roles': ['chair'], "
                   "'status': 'active', 'index': 2, 'time': 1000000, 'model': null, " ADMITTED ", "
                   "'keys': [{'key': '%s', 'from': 2, 'until': null, "
                   "'until_time': null, 'ended': null, 'reason': null, 'name': null}]}",
                   machine_key("ann"), machine_key("ann"));
    json_decref(member);
    machine_ok(&fixture, "ann", "member.update", "{'id': 'ann', 'status': 'suspended'}");
    machine_expect_at(fixture.events, "0.status", "'suspended'");
    machine_refused(&fixture, "not_active", "ann", "member.update",
                    "{'id': 'ann', 'status': 'active'}");
    machine_refused(&fixture, "not_active", "ann", "proposal.submit",
                    "{'id': 'x', 'title': 'X', 'body': ''}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'status': 'active'}");
    machine_ok(&fixture, "ann", "member.update", "{'id': 'ann', 'weight': 6}");
}

static void update_refusals(void **state)
{
    (void)state;
    machine_refused(&fixture, "unknown_member", "chair", "member.update", "{'id': 'ann'}");
    machine_refused(&fixture, "unknown_member", "chair", "member.update", "{'id': ''}");
    machine_refused(&fixture, "bad_request", "chair", "member.update",
                    "{'id': 'chair', 'key': 'hex:00'}");
    machine_refused(&fixture, "bad_value", "chair", "member.update",
                    "{'id': 'chair', 'status': 'applicant'}");
    machine_refused(&fixture, "bad_value", "chair", "member.update",
                    "{'id': 'chair', 'weight': 0}");
}

static void the_last_chair_stays(void **state)
{
    (void)state;
    machine_refused(&fixture, "last_chair", "chair", "member.update",
                    "{'id': 'chair', 'status': 'suspended'}");
    machine_refused(&fixture, "last_chair", "chair", "member.update",
                    "{'id': 'chair', 'status': 'retired'}");
    machine_refused(&fixture, "last_chair", "chair", "member.update",
                    "{'id': 'chair', 'roles': []}");
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s', 'roles': ['chair']}",
               machine_key("ann"));
    machine_ok(&fixture, "chair", "member.update", "{'id': 'chair', 'roles': ['expert:x']}");
    machine_refused(&fixture, "not_chair", "chair", "member.update", "{'id': 'ann', 'weight': 2}");
    machine_refused(&fixture, "last_chair", "ann", "member.update",
                    "{'id': 'ann', 'status': 'suspended'}");
    /* a suspended chair does not count as one of the chairs */
    machine_ok(&fixture, "ann", "member.update",
               "{'id': 'chair', 'roles': ['chair'], 'status': 'suspended'}");
    machine_refused(&fixture, "last_chair", "ann", "member.update", "{'id': 'ann', 'roles': []}");
    machine_ok(&fixture, "ann", "member.update", "{'id': 'chair', 'status': 'active'}");
    machine_ok(&fixture, "ann", "member.update", "{'id': 'ann', 'status': 'retired'}");
    machine_refused(&fixture, "last_chair", "chair", "member.update",
                    "{'id': 'chair', 'roles': []}");
}

/* --- member.update under rules 4: single classes and roles --- */

static void expect_labels(const char *classes, const char *roles)
{
    json_t *member = machine_ask(&fixture, "member.get", "{'id': 'ann'}");
    machine_expect_at(member, "classes", "%s", classes);
    machine_expect_at(member, "roles", "%s", roles);
    json_decref(member);
}

static void single_labels_change(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'ann', 'key': '%s', 'classes': ['a', 'b'], 'roles': ['expert:x']}",
               machine_key("ann"));
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'add_classes': ['c']}");
    machine_ok(&fixture, "chair", "member.update",
               "{'id': 'ann', 'remove_classes': ['a'], 'add_roles': ['chair']}");
    expect_labels("['b', 'c']", "['expert:x', 'chair']");
    /* adding a label again is allowed */
    machine_ok(&fixture, "chair", "member.update",
               "{'id': 'ann', 'add_classes': ['c', 'd'], 'remove_roles': ['expert:x']}");
    expect_labels("['b', 'c', 'd']", "['chair']");
    /* one command may replace one set and change the other */
    machine_ok(&fixture, "chair", "member.update",
               "{'id': 'ann', 'classes': [], 'add_roles': ['expert:y']}");
    expect_labels("[]", "['chair', 'expert:y']");
}

static void single_labels_refused(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'ann', 'key': '%s', 'classes': "
               "['1','2','3','4','5','6','7','8','9','10','11','12','13','14','15','16']}",
               machine_key("ann"));
    static const struct {
        const char *code, *rest, *names;
    } cases[] = {
        {"bad_value", "'remove_classes': ['z']", "\"ann\" is not in the group \"z\" (as a class)"},
        {"bad_value", "'remove_roles': ['chair']",
         "\"ann\" is not in the group \"chair\" (as a role)"},
        {"bad_value", "'add_classes': ['a b']", "\"a b\" is not a label"},
        {"bad_value", "'add_roles': ['x'], 'remove_roles': ['x']", "both added and removed"},
        {"bad_value", "'classes': [], 'add_classes': ['x']", "not both"},
        {"bad_value", "'roles': [], 'remove_roles': ['x']", "not both"},
        {"limit_reached", "'add_classes': ['17']", "has 16 classes"},
        {"bad_request", "'add_classes': 'x'", "add_classes"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *message = machine_refused(&fixture, cases[i].code, "chair", "member.update",
                                              "{'id': 'ann', %s}", cases[i].rest);
        if (strstr(message, cases[i].names) == NULL) {
            fail_msg("\"%s\" does not say: %s", message, cases[i].names);
        }
    }
    /* a full set can take a label for each removed one */
    machine_ok(&fixture, "chair", "member.update",
               "{'id': 'ann', 'remove_classes': ['1'], 'add_classes': ['17']}");
    machine_refused(&fixture, "last_chair", "chair", "member.update",
                    "{'id': 'chair', 'remove_roles': ['chair']}");
}

/* Releases with earlier versions refuse the fields, so later releases must do the same under those
 * versions. */
static void single_labels_are_unknown_before(void **state)
{
    (void)state;
    const char *message = machine_refused(&fixture, "bad_request", "chair", "member.update",
                                          "{'id': 'chair', 'add_classes': ['x']}");
    assert_string_equal(message, "unknown field \"add_classes\"");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(genesis_makes_the_cluster, open_default_machine,
                                        close_machine),
        cmocka_unit_test_setup_teardown(nothing_before_genesis, open_empty, close_machine),
        cmocka_unit_test_setup_teardown(genesis_is_checked, open_empty, close_machine),
        cmocka_unit_test_setup_teardown(genesis_comes_once, open_default_machine, close_machine),
        cmocka_unit_test_setup_teardown(admit_and_show, open_default_machine, close_machine),
        cmocka_unit_test_setup_teardown(admit_refusals, open_default_machine, close_machine),
        cmocka_unit_test_setup_teardown(update_replaces_the_given_fields, open_default_machine,
                                        close_machine),
        cmocka_unit_test_setup_teardown(update_refusals, open_default_machine, close_machine),
        cmocka_unit_test_setup_teardown(the_last_chair_stays, open_default_machine, close_machine),
        MACHINE_TEST(single_labels_change, &fixture, 4),
        MACHINE_TEST(single_labels_refused, &fixture, 4),
        MACHINE_TEST(single_labels_are_unknown_before, &fixture, 2),
        MACHINE_TEST(single_labels_are_unknown_before, &fixture, 3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
