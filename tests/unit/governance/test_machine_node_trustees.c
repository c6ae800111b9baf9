/* Tests the trustees that nodes announce, and the setting ["nodes"]. The auditor follows every
 * test. The cluster begins with node 1, which announces nothing. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "support/constitution.h"
#include "unit/support/key_steps.h"
#include "unit/support/node_steps.h"
#include "unit/support/tracks.h"

static void announce(const char *node, const char *trustee)
{
    char fields[128];
    (void)snprintf(fields, sizeof fields, "'trustee':'%s'", machine_real_key(trustee));
    assert_string_equal(node_step_announce(&audited, node, fields), "ok");
}

/* Lets a node join on the host `host`, and announce the trustee with the seed `trustee`. */
static void join(const char *node, const char *host, const char *trustee)
{
    assert_string_equal(node_step_join(&audited, "token", node, host, ""), "ok");
    announce(node, trustee);
}

/* Lets ann, an operator, admit the nodes 2 and 3. The cluster is too large for a list of fewer than
 * three before they announce their trustees. */
static void join_two(void)
{
    EXPECT("ok", "chair", "member.update", "{'id':'ann','add_roles':['operator']}");
    assert_string_equal(node_step_invite(&audited, "ann", "token", 9, 9 * DAY), "ok");
    assert_string_equal(node_step_join(&audited, "token", "a", "a", ""), "ok");
    join("b", "b", "tb");
    announce("a", "ta");
}

/* Expects the nodes of the named trustees, such as "234". A trustee without a node is "-". */
static void expect_named(const char *expected)
{
    char nodes[LIMIT_TRUSTEES + 1] = "";
    json_t *answer = machine_ask(&audited, "trustee.list", "{}");
    const json_t *items = json_object_get(answer, "trustees");
    for (size_t i = 0; json_is_true(json_object_get(json_array_get(items, i), "named")); i++) {
        const json_t *node = json_object_get(json_array_get(items, i), "node");
        nodes[i] = node == NULL ? '-' : (char)('0' + json_integer_value(node));
    }
    json_decref(answer);
    assert_string_equal(nodes, expected);
}

static size_t count_trustees(void)
{
    json_t *answer = machine_ask(&audited, "trustee.list", "{}");
    size_t count = json_array_size(json_object_get(answer, "trustees"));
    json_decref(answer);
    return count;
}

static void three_nodes_name_their_trustees(void **state)
{
    (void)state;
    char id[32];
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    join_two();
    expect_named("");
    join("c", "c", "tc");
    expect_named("234");
    (void)snprintf(id, sizeof id, "'trustee-%.8s'", machine_real_key("ta") + strlen("hex:"));
    keys_expect("trustee.list", "{}", "trustees.0.id", id);
    keys_expect("trustee.list", "{}", "trustees.0.operator", "'ann'");
    join("d", "d", "td");
    expect_named("2345");
    EXPECT("ok", "ann", "node.remove", "{'id':3}");
    expect_named("245");
}

static void the_others_serve_while_a_node_is_replaced(void **state)
{
    (void)state;
    join_two();
    join("c", "c", "tc");
    expect_named("");
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    assert_string_equal(node_step_join(&audited, "token", "a2", "a", ""), "ok");
    expect_named("34");
    announce("a2", "ta"); /* the host has kept its trustee */
    expect_named("345");
    assert_int_equal(count_trustees(), 3);
    join("b2", "b", "tb2");
    expect_named("456");
    assert_int_equal(count_trustees(), 4);
}

static void a_node_gets_no_second_seat_and_few_trustees(void **state)
{
    (void)state;
    char seed[8];
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    join_two();
    join("c", "c", "ta"); /* the key of another node's trustee */
    expect_named("");
    for (unsigned i = 0; i < 20; i++) {
        (void)snprintf(seed, sizeof seed, "t%u", i);
        announce("c", seed);
    }
    assert_int_equal(count_trustees(), 2 + 16);
    expect_named("23");
}

static void named_trustees_end_the_following(void **state)
{
    (void)state;
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    join_two();
    EXPECT("ok", "chair", "cluster.set", "{'trustees':[]}");
    join("c", "c", "tc");
    expect_named("");
    keys_expect("trustee.list", "{}", "follows_nodes", "false");
    EXPECT("trustee_unknown", "chair", "cluster.set", "{'trustees':['nodes','nodes','nodes']}");
    constitution_put(&audited, "chair", constitution_file("{'trustees':['nodes']}"));
    expect_named("234");
}

static void one_or_two_nodes_have_as_many_trustees(void **state)
{
    (void)state;
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    announce("node", "t1");
    expect_named("1");
    assert_string_equal(node_step_invite(&audited, "chair", "token", 9, 9 * DAY), "ok");
    join("a", "a", "ta");
    expect_named("12");
    EXPECT("ok", "chair", "node.remove", "{'id':2,'force':true}");
    expect_named("1");
    join("b", "b", "tb");
    join("c", "c", "tc");
    expect_named("134");
    EXPECT("ok", "chair", "node.remove", "{'id':3,'force':true}");
    expect_named("14");
    EXPECT("ok", "chair", "node.remove", "{'id':4,'force':true}");
    expect_named("1");
    assert_int_equal(audited.auditor->people.trustees.count, 1);
}

static void two_replacements_in_a_row_leave_no_single_trustee(void **state)
{
    (void)state;
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    announce("node", "t1");
    join_two();
    EXPECT("ok", "chair", "node.remove", "{'id':2,'force':true}");
    assert_string_equal(node_step_join(&audited, "token", "c", "c", ""), "ok");
    EXPECT("ok", "chair", "node.remove", "{'id':3,'force':true}");
    expect_named("1-");
    assert_int_equal(audited.auditor->people.trustees.count, 2);
    announce("c", "tc");
    expect_named("14");
}

static void version_6_keeps_the_trustee_of_a_removed_host(void **state)
{
    (void)state;
    machine_audit_open(&audited, NULL, 6);
    machine_audit_admit(&audited, "ann");
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    join_two();
    join("c", "c", "tc");
    EXPECT("ok", "chair", "node.remove", "{'id':6,'force':true}");
    expect_named("45-");
    machine_audit_finish(&audited);
    machine_close(&audited);
}

static void a_replacement_does_not_make_three_nodes_a_small_cluster(void **state)
{
    (void)state;
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    join_two();
    assert_string_equal(node_step_join(&audited, "token", "a2", "a", ""), "ok");
    expect_named("");
    assert_int_equal(audited.auditor->people.trustees.count, 0);
}

static void the_upgrade_to_version_6_names_the_only_trustee(void **state)
{
    (void)state;
    for (int bound = 0; bound < 2; bound++) {
        machine_audit_open_empty(&audited, NULL);
        machine_sign_with(&audited, "chair", "chair");
        audited.later_batches = true;
        EXPECT("ok", "chair", "genesis",
               "{'name':'test','nodes':[[1,'a:7101','a:7201','%s']],'chair':{'id':'chair','key':"
               "'%s'},'created':1000000,'rules':5}",
               machine_real_key("node"), machine_real_key("chair"));
        EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
        announce("node", "t1");
        if (bound) {
            constitution_put(&audited, "chair",
                             constitution_file("{'powers':{'nodes':['members']}}"));
        }
        expect_named("");
        assert_int_equal(audited.auditor->people.trustees.count, 0);
        EXPECT("ok", "chair", "cluster.upgrade", "{'rules':6}");
        expect_named("1");
        assert_int_equal(audited.auditor->people.trustees.count, 1);
        machine_audit_finish(&audited);
        machine_close(&audited);
    }
}

static void announce_restored_node(void)
{
    char seed[AUTH_SHA256_BYTES + 1] = ""; /* that of actor_node_key */
    auth_sha256(slice_of_text("node 1"), (uint8_t *)seed);
    announce(seed, "fresh");
}

/* A restore ends the secret vote on an amendment. Its author repeats it while one host is back. */
static void repeat_secret_vote_after_restore(void)
{
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    join_two();
    announce("node", "t1");
    machine_audit_admit(&audited, "zoe");
    constitution_put(
        &audited, "chair",
        constitution_file(
            "{'trustees':['nodes'],'groups':{'ops':{'initial':['ann']}},"
            "'powers':{'nodes':['ops']},'policies':{'majority':{'hidden':'secret'}}}"));
    EXPECT("ok", "ann", "proposal.submit",
           "{'id':'a','title':'A','body':'B','track':'amend',"
           "'effects':[{'member.update':{'id':'zoe','name':'Z'}}]}");
    audited.upgrading_restores = true;
    machine_audit_restore(&audited, "ann");
    EXPECT("ok", "ann", "proposal.repeat", "{'id':'a'}");
    announce_restored_node();
    tracks_pass(&audited, HOUR);
    tracks_expect_field(&audited, "a", "waits", "true");
}

static void a_repeated_vote_stays_secret_and_waits_for_the_new_hosts(void **state)
{
    (void)state;
    repeat_secret_vote_after_restore();
    assert_string_equal(node_step_invite(&audited, "ann", "token", 9, DAY), "ok");
    join("x", "x", "tx");
    tracks_pass(&audited, MINUTE);
    tracks_expect_field(&audited, "a", "waits", "true");
    join("y", "y", "ty");
    tracks_pass(&audited, MINUTE);
    keys_expect("poll.get", "{'id':'a-vote-2'}", "hidden.mode", "'secret'");
    keys_expect("poll.get", "{'id':'a-vote-2'}", "hidden.need", "2");
}

static void it_waits_for_a_day_at_most(void **state)
{
    (void)state;
    repeat_secret_vote_after_restore();
    tracks_pass(&audited, DAY);
    keys_expect("poll.get", "{'id':'a-vote-2'}", "hidden.need", "1");
}

static void the_hosts_of_a_restored_cluster_replace_the_lost_trustees(void **state)
{
    (void)state;
    EXPECT("ok", "chair", "cluster.set", "{'trustees':['nodes']}");
    join_two();
    announce("node", "t1");
    audited.upgrading_restores = true;
    machine_audit_restore(&audited, "ann");
    expect_named("---");
    announce_restored_node();
    expect_named("1");
    keys_expect("trustee.list", "{}", "trustees.0.operator", "'ann'");
    assert_string_equal(auditor->people.trustees.all[0]->run_by->id, "ann");
    assert_string_equal(node_step_invite(&audited, "ann", "token", 9, DAY), "ok");
    join("x", "x", "ta"); /* with a saved secret */
    join("y", "y", "ty");
    assert_int_equal(count_trustees(), 5);
    EXPECT("ok", "ann", "node.remove", "{'id':3,'force':true}");
    expect_named("12");
    assert_int_equal(auditor->people.trustees.count, 2);
}

/* Lets ann add a node under version `rules`. The operator is among the terms of hidden polls, so an
 * auditor that expects another one disputes a valid poll. */
static void expect_operator_of_added_node(unsigned rules, const char *expected)
{
    char text[32];
    machine_audit_open(&audited, NULL, rules);
    machine_audit_admit(&audited, "ann");
    EXPECT("ok", "chair", "member.update", "{'id':'ann','add_roles':['chair']}");
    EXPECT("ok", "ann", "node.add",
           "{'id':4,'peer':'a:7101','client':'a:7201','role':'voter','token':'%s'}",
           machine_key("ticket"));
    node_step_start(&audited, 4, "a");
    if (rules < 5) {
        EXPECT("ok", "chair", "cluster.upgrade", "{'rules':5}");
    }
    announce("a", "ta");
    (void)snprintf(text, sizeof text, "'%s'", expected);
    keys_expect("trustee.list", "{}", "trustees.0.operator", text);
    (void)snprintf(text, sizeof text, "trustee-%.8s", machine_real_key("ta") + strlen("hex:"));
    const struct audit_person *trustee =
        audit_people_find(&audited.auditor->people, slice_of_text(text));
    assert_non_null(trustee);
    assert_string_equal(trustee->run_by->id, expected);
    machine_audit_finish(&audited);
    machine_close(&audited);
}

static void the_first_chair_operates_a_node_added_under_version_4(void **state)
{
    (void)state;
    expect_operator_of_added_node(4, "chair");
    expect_operator_of_added_node(5, "ann");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        KEYS_TEST(three_nodes_name_their_trustees),
        KEYS_TEST(the_hosts_of_a_restored_cluster_replace_the_lost_trustees),
        KEYS_TEST(a_repeated_vote_stays_secret_and_waits_for_the_new_hosts),
        KEYS_TEST(it_waits_for_a_day_at_most),
        KEYS_TEST(the_others_serve_while_a_node_is_replaced),
        KEYS_TEST(a_node_gets_no_second_seat_and_few_trustees),
        KEYS_TEST(named_trustees_end_the_following),
        KEYS_TEST(one_or_two_nodes_have_as_many_trustees),
        KEYS_TEST(two_replacements_in_a_row_leave_no_single_trustee),
        cmocka_unit_test(version_6_keeps_the_trustee_of_a_removed_host),
        KEYS_TEST(a_replacement_does_not_make_three_nodes_a_small_cluster),
        cmocka_unit_test(the_upgrade_to_version_6_names_the_only_trustee),
        cmocka_unit_test(the_first_chair_operates_a_node_added_under_version_4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
