/* Tests the definitions of tracks: presets, versions, categories, and what track.put refuses. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"
#include "unit/support/tracks.h"

#define CHECK "{'name': 'check', 'kind': 'review', 'by': 'chair', 'approvals': 1, 'within': 1000}"

static void put(const char *id, const char *track)
{
    machine_ok(&fixture, "chair", "track.put", "{'id': '%s', 'track': %s}", id, track);
}

static void presets_exist(void **state)
{
    (void)state;
    json_t *list = machine_ask(&fixture, "track.list", "{}");
    machine_expect_at(list, "items.0.id", "'charter'");
    machine_expect_at(list, "items.1.id", "'direct'");
    machine_expect_at(list, "items.1.track.steps", "[]");
    json_decref(list);
    json_t *charter = machine_ask(&fixture, "track.get", "{'id': 'charter'}");
    machine_expect_at(charter, "version", "1");
    machine_expect_at(charter, "author", "'chair'");
    machine_expect_at(charter, "track.categories", "[]");
    machine_expect_at(charter, "track.steps.1",
                      "{'name': 'technical-review', 'kind': 'review', 'by': 'expert:technical', "
                      "'approvals': 2, 'objections': 0, 'within': 432000000, 'late': 'escalate', "
                      "'keep_reviews': false}");
    machine_expect_at(charter, "track.steps.3.policies",
                      "{'architecture': 'super-majority-80', 'breaking': 'unanimous', 'security': "
                      "'unanimous', 'technical': 'expert-review'}");
    json_decref(charter);
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_TRACK, "track.get", "{'id': 'no'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_TRACK, "track.get",
                        "{'id': 'charter', 'version': 2}");
}

static void a_track_is_read_as_it_was_put(void **state)
{
    (void)state;
    static const char track[] =
        "{'title': 'T', 'for': 'tests', 'admits': true, 'categories': ['Tea'], 'steps': ["
        "{'name': 'a', 'kind': 'review', 'by': 'red', 'approvals': 3, 'objections': 1, 'within': "
        "5, 'late': 'next', 'keep_reviews': true}, "
        "{'name': 'b', 'kind': 'discussion', 'at_least': 6, 'at_most': 7, 'late': 'return'}, "
        "{'name': 'c', 'kind': 'vote', 'policy': 'unanimous', 'policies': {'Tea': "
        "'simple-majority'}, 'open_for': 8, 'classes': ['red', 'blue'], "
        "'delegation': {'steps': 2, 'quorum': true}}, "
        "{'name': 'd', 'kind': 'work', 'within': 9, 'report_every': 1000, 'late': 'remind'}]}";
    put("tea", track);
    json_t *answer = machine_ask(&fixture, "track.get", "{'id': 'tea'}");
    machine_expect_at(answer, "track", "%s", track);
    json_decref(answer);
}

static void a_category_is_on_one_track(void **state)
{
    (void)state;
    put("one", "{'categories': ['Tea', 'milk'], 'steps': [" CHECK "]}");
    const char *message =
        machine_refused(&fixture, "duplicate_id", "chair", "track.put",
                        "{'id': 'two', 'track': {'categories': ['TEA'], 'steps': [" CHECK "]}}");
    assert_non_null(strstr(message, "\"one\""));
    put("one", "{'categories': ['milk'], 'steps': [" CHECK "]}");
    put("two", "{'categories': ['TEA'], 'steps': [" CHECK "]}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'category': 'tea', 'body': ''}");
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': 'a'}");
    machine_expect_at(proposal, "track", "'two'");
    json_decref(proposal);
}

static void tracks_that_never_end_are_refused(void **state)
{
    (void)state;
    static const struct {
        const char *code;
        const char *track;
        const char *named; /* in the message */
    } cases[] = {
        {"bad_request", "{'steps': []}", "steps"},
        {"bad_request", "{'steps': [{'name': 'a'}]}", "field \"step 1: kind\": missing"},
        {"bad_request", "{'steps': [7]}", "field \"step 1\": expected a map"},
        {"bad_request",
         "{'steps': [" CHECK ", {'name': 'b', 'kind': 'work', 'within': 1, 'witin': 2}]}",
         "unknown field \"step 2: witin\""},
        {"bad_value", "{'steps': [{'name': 'a b', 'kind': 'review'}]}", "steps.name"},
        {"bad_value", "{'steps': [{'name': 'a', 'kind': 'nap'}]}", "nap"},
        {"bad_value", "{'steps': [{'name': 'done', 'kind': 'work', 'within': 1}]}", "done"},
        {"bad_value", "{'steps': [" CHECK ", " CHECK "]}", "check"},
        {"bad_request", "{'steps': [{'name': 'a', 'kind': 'review', 'by': 'x', 'approvals': 1}]}",
         "within"},
        {"bad_value",
         "{'steps': [{'name': 'a', 'kind': 'review', 'by': 'x', 'approvals': 0, 'within': 1}]}",
         "approvals"},
        {"bad_value",
         "{'steps': [{'name': 'a', 'kind': 'review', 'by': 'x y', 'approvals': 1, 'within': 1}]}",
         "x y"},
        {"bad_value", "{'steps': [{'name': 'a', 'kind': 'work', 'within': 0}]}", "within"},
        {"bad_value", "{'steps': [{'name': 'a', 'kind': 'work', 'within': 1, 'late': 'cry'}]}",
         "cry"},
        {"bad_value", "{'steps': [{'name': 'a', 'kind': 'work', 'within': 1, 'report_every': 1}]}",
         "report_every"},
        {"bad_value",
         "{'steps': [{'name': 'a', 'kind': 'discussion', 'at_least': 7200000, 'at_most': 1}]}",
         "at_least"},
        {"unknown_policy",
         "{'steps': [{'name': 'a', 'kind': 'vote', 'policy': 'luck', 'open_for': 1}]}", "luck"},
        {"unknown_policy",
         "{'steps': [{'name': 'a', 'kind': 'vote', 'policy': 'unanimous', 'policies': {'x': "
         "'luck'}, 'open_for': 1}]}",
         "luck"},
        {"bad_value",
         "{'steps': [{'name': 'a', 'kind': 'vote', 'policy': 'unanimous', 'policies': {'x': 1}, "
         "'open_for': 1}]}",
         "policies"},
        {"bad_value",
         "{'steps': [{'name': 'a', 'kind': 'vote', 'policy': 'unanimous', 'open_for': 1}, "
         "{'name': 'b', 'kind': 'vote', 'policy': 'unanimous', 'open_for': 1}]}",
         "\"b\""},
        {"bad_value",
         "{'steps': [{'name': 'a', 'kind': 'vote', 'policy': 'ranked', 'open_for': 1}]}",
         "\"ranked\" chooses among several options"},
        {"bad_value",
         "{'steps': [{'name': 'a', 'kind': 'vote', 'policy': 'unanimous', 'open_for': 1, "
         "'delegation': {'steps': 6}}]}",
         "delegation.steps 6"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const char *message = machine_refused(&fixture, cases[i].code, "chair", "track.put",
                                              "{'id': 'x', 'track': %s}", cases[i].track);
        if (strstr(message, cases[i].named) == NULL) {
            fail_msg("%s: does not name %s", message, cases[i].named);
        }
    }
    machine_refused(&fixture, "bad_value", "chair", "track.put",
                    "{'id': 'direct', 'track': {'steps': [" CHECK "]}}");
    machine_refused(&fixture, "not_chair", "ann", "track.put",
                    "{'id': 'x', 'track': {'steps': [" CHECK "]}}");
    machine_refused(&fixture, "unknown_track", "ann", "proposal.submit",
                    "{'id': 'a', 'title': 'A', 'body': '', 'track': 'x'}");
}

/* The poll has the proposal's category if a delegation can name it. */
static void a_vote_can_count_delegations(void **state)
{
    (void)state;
    put("tea", "{'steps': [{'name': 'vote', 'kind': 'vote', 'policy': 'unanimous', 'open_for': "
               "1000, 'delegation': {}}]}");
    machine_ok(&fixture, "ann", "delegation.set", "{'to': 'chair', 'category': 'green'}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'category': 'green', 'body': '', 'track': 'tea'}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'b', 'title': 'B', 'category': 'Green tea', 'body': '', 'track': 'tea'}");
    json_t *other = machine_ask(&fixture, "poll.get", "{'id': 'b-vote'}");
    machine_expect_at(other, "category", "null");
    json_decref(other);
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'a-vote'}");
    machine_expect_at(poll, "category", "'green'");
    machine_expect_at(poll, "delegation.steps", "1");
    machine_expect_at(poll, "delegation.quorum", "false");
    json_decref(poll);

    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll': 'a-vote', 'answers': [{'q': 'a', 'a': 'yes'}]}");
    machine_ok(&fixture, "chair", "poll.close", "{'id': 'a-vote'}");
    json_t *roll = machine_ask(&fixture, "poll.roll", "{'id': 'a-vote'}");
    machine_expect_at(roll, "items.1.carried_by", "'chair'");
    json_decref(roll);
}

/* A proposal keeps the version of its track. `direct` is possible for every category. */
static void a_proposal_keeps_its_version(void **state)
{
    (void)state;
    put("tea", "{'categories': ['tea'], 'steps': [" CHECK "]}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'category': 'tea', 'body': ''}");
    put("tea", "{'steps': [{'name': 'other', 'kind': 'work', 'within': 1000}]}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'b', 'title': 'B', 'category': 'tea', 'body': '', 'track': 'tea'}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'c', 'title': 'C', 'category': 'tea', 'body': '', 'track': 'direct'}");
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    tracks_expect_field(&fixture, "a", "version", "1");
    tracks_expect(&fixture, "b", "submitted: other 1 active");
    tracks_expect_field(&fixture, "b", "version", "2");
    tracks_expect(&fixture, "c", "submitted:  0 ");
}

/* Programs of the release do not know tracks: no category is on one. */
static void proposals_are_direct_by_default(void **state)
{
    (void)state;
    static const char *const categories[] = {"", "architecture", "security", "technical"};
    for (size_t i = 0; i < sizeof categories / sizeof categories[0]; i++) {
        machine_ok(&fixture, "ann", "proposal.submit",
                   "{'id': 'p%zu', 'title': 'P', 'category': '%s', 'body': ''}", i, categories[i]);
    }
    json_t *list = machine_ask(&fixture, "proposal.list", "{}");
    for (size_t i = 0; i < sizeof categories / sizeof categories[0]; i++) {
        const json_t *item = json_array_get(json_object_get(list, "items"), i);
        machine_expect_at(item, "track", "'direct'");
        machine_expect_at(item, "step", "null");
    }
    json_decref(list);
    machine_refused(&fixture, "wrong_stage", "chair", "proposal.review",
                    "{'id': 'p0', 'verdict': 'approve'}");
    machine_refused(&fixture, "wrong_stage", "chair", "proposal.move",
                    "{'id': 'p0', 'to': 'vote', 'why': 'now'}");
    tracks_expect_steps(&fixture, "p0", "");
}

static void earlier_versions_have_no_tracks(void **state)
{
    (void)state;
    machine_refused(&fixture, "unknown_kind", "chair", "track.put",
                    "{'id': 'x', 'track': {'steps': [" CHECK "]}}");
    machine_refused(&fixture, "bad_request", "chair", "proposal.submit",
                    "{'id': 'a', 'title': 'A', 'body': '', 'track': 'direct'}");
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    machine_ok(&fixture, "chair", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 'charter'}");
    tracks_expect(&fixture, "a", "submitted: initial-review 1 active no_reviewers");
}

static int open_fixture(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 4);
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    return 0;
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(presets_exist),
        TEST(a_track_is_read_as_it_was_put),
        TEST(a_category_is_on_one_track),
        TEST(tracks_that_never_end_are_refused),
        TEST(a_vote_can_count_delegations),
        TEST(a_proposal_keeps_its_version),
        TEST(proposals_are_direct_by_default),
        MACHINE_TEST(earlier_versions_have_no_tracks, &fixture, 3),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
