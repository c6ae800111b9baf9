/* Tests that lists do not read the past that they leave out. A page ends after 1,000 omitted items,
 * so a complete page shows that fewer were read. */
#include "unit/support/assembly.h"
#include "unit/support/crowd.h"

#define OLD 1010u

static void repeat(unsigned count, const char *kind, const char *body)
{
    assert_int_equal(crowd_send(&assembly, "chair", kind, 1, count, body), count);
}

/* Opens a cluster of version 5, whose only member accepts OLD proposals by vote. */
static int open_old(void **state)
{
    (void)state;
    machine_open_rules(&assembly, NULL, 5);
    repeat(OLD, "proposal.submit", "{'id':'old-#','title':'T','body':'b'}");
    repeat(OLD, "poll.open",
           "{'id':'old-#','title':'T','open_for_ms':999999,"
           "'questions':[{'id':'q','proposal':'old-#','policy':'simple-majority'}]}");
    repeat(OLD, "ballot.cast", "{'poll':'old-#','answers':[{'q':'q','a':'yes'}]}");
    repeat(OLD, "poll.close", "{'id':'old-#'}");
    return 0;
}

/* Expects the ids of the last page of a list. */
static void expect_ids(const char *method, const char *params, const char *expected)
{
    json_t *page = machine_ask(&assembly, method, "%s", params);
    json_t *ids = json_array();
    const json_t *items = machine_at(page, "items");
    for (size_t i = 0; i < json_array_size(items); i++) {
        json_array_append(ids, json_object_get(json_array_get(items, i), "id"));
    }
    json_object_set_new(page, "ids", ids);
    machine_expect_at(page, "ids", "%s", expected);
    machine_expect_at(page, "more", "false");
    json_decref(page);
}

static void decide_at(const char *id, uint64_t time_ms)
{
    assembly.time_ms = time_ms;
    machine_ok(&assembly, "chair", "poll.open",
               "{'id':'%s','title':'T','open_for_ms':9999,"
               "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}",
               id);
    machine_ok(&assembly, "chair", "poll.close", "{'id':'%s'}", id);
}

static void the_decisions_of_a_period_are_found_in_the_order_of_ids(void **state)
{
    (void)state;
    decide_at("y", 7000000);
    decide_at("a", 8000000);
    decide_at("z", 9000000);
    expect_ids("decision.list", "{'since':7000000}", "['a/q','y/q','z/q']");
    expect_ids("decision.list", "{'since':7000000,'after':'a/q'}", "['y/q','z/q']");
    expect_ids("decision.list", "{'since':7000000,'after':'b'}", "['y/q','z/q']");
    expect_ids("decision.list", "{'since':7000000,'until':9000000}", "['a/q','y/q']");
    expect_ids("decision.list", "{'since':9900000}", "[]");
    assembly_expect_answer("decision.list", "{'since':7000000,'limit':2}", "more", "true");
    assembly_expect_answer("decision.list", "{'since':1}", "items.1.id", "'old-1/q'");
}

static void the_newest_open_polls_end_at_the_oldest_one(void **state)
{
    (void)state;
    expect_ids("poll.list", "{'state':'open','newest':true}", "[]");
    repeat(3, "poll.open",
           "{'id':'new-#','title':'T','open_for_ms':9999,"
           "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}");
    machine_ok(&assembly, "chair", "poll.close", "{'id':'new-2'}");
    expect_ids("poll.list", "{'state':'open','newest':true}", "['new-3','new-1']");
    expect_ids("poll.list", "{'state':'open','newest':true,'after':'new-3'}", "['new-1']");
}

static void enact_by_review(const char *id)
{
    assembly_submit("chair", id, "");
    assembly_review("bob", id, "approve");
    assembly_pass(1);
}

static void an_upgrade_indexes_what_is_in_force_without_a_vote(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "member.admit", "{'id':'bob','key':'%s'}", machine_key("bob"));
    constitution_put(
        &assembly, "chair",
        constitution_file(
            "{'powers':{'nodes':['members']},'tracks':{'motion':{'steps':[%s,"
            "'routes':{'done':'enact','objected':'vote'}},"
            "{'name':'vote','kind':'vote','policy':'majority','open_for':86400000}]}}}",
            ASSEMBLY_REVIEW("check")));
    enact_by_review("y");
    assembly_expect_answer("proposal.list", "{'unvoted':true}", "more", "true");
    expect_ids("proposal.list", "{'unvoted':true,'after':'old-5'}", "['y']");
    machine_ok(&assembly, "chair", "cluster.upgrade", "{'rules':6}");
    enact_by_review("z");
    expect_ids("proposal.list", "{'unvoted':true}", "['y','z']");
    expect_ids("proposal.list", "{'unvoted':true,'recent':true}", "['z','y']");
    expect_ids("proposal.list", "{'unvoted':true,'stage':'rejected'}", "[]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_newest_open_polls_end_at_the_oldest_one, open_old,
                                        assembly_close),
        cmocka_unit_test_setup_teardown(the_decisions_of_a_period_are_found_in_the_order_of_ids,
                                        open_old, assembly_close),
        cmocka_unit_test_setup_teardown(an_upgrade_indexes_what_is_in_force_without_a_vote,
                                        open_old, assembly_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
