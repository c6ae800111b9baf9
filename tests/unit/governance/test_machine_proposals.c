/* Tests proposals: submit, revise, withdraw, and the stages that follow from polls. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

/* SHA-256 of "one" and "two" (sha256sum). */
#define SHA_ONE "hex:7692c3ad3540bb803c020b3aee66cd8887123234ea0c6e7143c0add73ff431ed"
#define SHA_TWO "hex:3fc4ccfe745870e2c0d99f71f30ff0656c8dedd41cc1d7d3d376b0dbe685e2f3"

static int open_fixture(void **state)
{
    (void)state;
    machine_open(&fixture, NULL);
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}", machine_key("bob"));
    return 0;
}

static void submit_one(const char *id)
{
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': '%s', 'title': 'Title', 'body': 'one'}",
               id);
}

static void expect_stage(const char *id, const char *stage)
{
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': '%s'}", id);
    machine_expect_at(proposal, "stage", "'%s'", stage);
    json_decref(proposal);
    json_t *list = machine_ask(&fixture, "proposal.list", "{'stage': '%s'}", stage);
    size_t i;
    json_t *item;
    size_t found = 0;
    json_array_foreach(machine_at(list, "items"), i, item)
    {
        found += strcmp(json_string_value(json_object_get(item, "id")), id) == 0 ? 1 : 0;
    }
    assert_int_equal(found, 1);
    json_decref(list);
}

static void submit_and_revise(void **state)
{
    (void)state;
    json_t *result = machine_ok(&fixture, "ann", "proposal.submit",
                                "{'id': 'P-1', 'title': 'Title', 'category': 'Process', "
                                "'body': 'one'}");
    machine_expect(result, "{'revision': 1, 'sha256': '" SHA_ONE "'}");
    machine_expect_at(fixture.events, "0.stage", "'submitted'");
    fixture.time_ms += 7;
    result = machine_ok(&fixture, "ann", "proposal.revise", "{'id': 'P-1', 'title': 'Other'}");
    machine_expect(result, "{'revision': 2, 'sha256': '" SHA_ONE "'}");
    result = machine_ok(&fixture, "chair", "proposal.revise", "{'id': 'P-1', 'body': 'two'}");
    machine_expect(result, "{'revision': 3, 'sha256': '" SHA_TWO "'}");
    machine_expect(fixture.events,
                   "[{'type': 'proposal.changed', 'index': 6, 'time': 1000007, 'proposal': 'P-1', "
                   "'stage': 'submitted', 'revision': 3}]");
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': 'P-1'}");
    machine_expect(
        proposal,
        "{'applied': 6, 'id': 'P-1', 'number': 1, 'title': 'Other', "
        "'category': 'Process', 'author': 'ann', 'stage': 'submitted', 'revision': 3, "
        "'sha256': '" SHA_TWO
        "', 'index': 4, 'time': 1000000, 'revised': 1000007, 'poll': null, 'replaces': [], "
        "'standing': null, 'election': null, 'attachment': null, 'debate': null, "
        "'track': 'direct', 'step': null, 'effects': [], 'member': null, 'constitution': null, "
        "'body': 'two', 'history': ["
        "{'revision': 1, 'title': 'Title', 'category': 'Process', 'sha256': '" SHA_ONE
        "', 'author': 'ann', 'index': 4, 'time': 1000000}, "
        "{'revision': 2, 'title': 'Other', 'category': 'Process', 'sha256': '" SHA_ONE
        "', 'author': 'ann', 'index': 5, 'time': 1000007}, "
        "{'revision': 3, 'title': 'Other', 'category': 'Process', 'sha256': '" SHA_TWO
        "', 'author': 'chair', 'index': 6, 'time': 1000007}]}");
    json_decref(proposal);
    proposal = machine_ask(&fixture, "proposal.get", "{'id': 'P-1', 'revision': 2}");
    machine_expect_at(proposal, "body", "'one'");
    machine_expect_at(proposal, "title", "'Other'");
    machine_expect_at(proposal, "revision", "2");
    json_decref(proposal);
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_PROPOSAL, "proposal.get",
                        "{'id': 'P-1', 'revision': 4}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_PROPOSAL, "proposal.get", "{'id': 'P-2'}");
}

static void refusals(void **state)
{
    (void)state;
    submit_one("a");
    static const struct {
        const char *code;
        const char *kind;
        const char *body;
    } cases[] = {
        {"duplicate_id", "proposal.submit", "{'id': 'a', 'title': 'T', 'body': ''}"},
        {"bad_value", "proposal.submit", "{'id': 'a/b', 'title': 'T', 'body': ''}"},
        {"bad_value", "proposal.submit", "{'id': 'b', 'title': '', 'body': ''}"},
        {"bad_value", "proposal.submit", "{'id': 'b', 'title': 'a\\nb', 'body': ''}"},
        {"bad_request", "proposal.submit", "{'id': 'b', 'title': 'T'}"},
        {"unknown_proposal", "proposal.revise", "{'id': 'b', 'title': 'T'}"},
        {"bad_value", "proposal.revise", "{'id': 'a'}"},
        {"bad_value", "proposal.revise", "{'id': 'a', 'title': ''}"},
        {"unknown_proposal", "proposal.withdraw", "{'id': 'b'}"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(&fixture, cases[i].code, "ann", cases[i].kind, "%s", cases[i].body);
    }
    const char *message = machine_refused(&fixture, "not_author", "bob", "proposal.revise",
                                          "{'id': 'a', 'title': 'Mine'}");
    assert_non_null(strstr(message, "ann"));
    machine_refused(&fixture, "not_author", "bob", "proposal.withdraw", "{'id': 'a'}");
    char *body = malloc(65538);
    assert_non_null(body);
    memset(body, 'x', 65537);
    body[65537] = '\0';
    machine_refused(&fixture, "too_large", "ann", "proposal.submit",
                    "{'id': 'c', 'title': 'T', 'body': '%s'}", body);
    machine_ok(&fixture, "ann", "proposal.submit", "{'id': 'c', 'title': 'T', 'body': '%s'}",
               body + 1);
    free(body);
}

static void withdrawn_is_the_end(void **state)
{
    (void)state;
    submit_one("a");
    machine_expect(machine_ok(&fixture, "ann", "proposal.withdraw", "{'id': 'a', 'reason': 'no'}"),
                   "{}");
    expect_stage("a", "withdrawn");
    const char *message = machine_refused(&fixture, "wrong_stage", "ann", "proposal.revise",
                                          "{'id': 'a', 'body': ''}");
    assert_non_null(strstr(message, "withdrawn"));
    machine_refused(&fixture, "wrong_stage", "ann", "proposal.withdraw", "{'id': 'a'}");
    machine_refused(&fixture, "wrong_stage", "chair", "poll.open",
                    "{'id': 'p', 'title': 'P', 'open_for_ms': 10, "
                    "'questions': [{'id': 'q', 'proposal': 'a', 'policy': 'simple-majority'}]}");
}

static void many_revisions(void **state)
{
    (void)state;
    submit_one("a");
    for (int i = 2; i <= 1000; i++) {
        machine_add(&fixture, "ann", "proposal.revise", "{'id': 'a', 'category': 'c%d'}", i);
    }
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "998.result.revision", "1000");
    machine_refused(&fixture, "limit_reached", "ann", "proposal.revise",
                    "{'id': 'a', 'category': 'c'}");
}

/* For each outcome, holds a poll with one ballot and compares the proposal's stage with the table
 * in docs/reference/SEMANTICS.md. */
static void stages_after_a_vote(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'any', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
               "'veto': {'class': 'v', 'trigger': 'explicit', 'share_of': 'answered', "
               "'reject': [1, 1], 'revise': [1, 2]}}}");
    machine_ok(&fixture, "chair", "policy.put",
               "{'id': 'experts', 'policy': {'method': 'yesno', 'pass': [1, 2, '>'], "
               "'experts': {'domain': 'x', 'approvals': 1, 'objections': 0}}}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'classes': ['v']}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'bob', 'classes': ['v']}");
    static const struct {
        const char *policy;
        const char *ann;
        const char *bob;
        const char *outcome;
        const char *stage;
    } cases[] = {
        {"any", "'a': 'yes'", "'a': 'yes'", "passed", "accepted"},
        {"any", "'a': 'no'", "'a': 'no'", "failed", "rejected"},
        {"any", "'a': 'no', 'veto': true", "'a': 'no', 'veto': true", "rejected_by_veto",
         "rejected"},
        {"any", "'a': 'no', 'veto': true", "'a': 'yes'", "to_revision", "revision"},
        {"experts", "'a': 'yes'", "'a': 'yes'", "experts_missing", "revision"},
        {"unanimous", "'a': 'yes'", "'a': 'yes'", "no_quorum", "submitted"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char id[16];
        snprintf(id, sizeof id, "p%zu", i);
        submit_one(id);
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': '%s', 'title': 'P', 'open_for_ms': 10, "
                   "'questions': [{'id': 'q', 'proposal': '%s', 'policy': '%s'}]}",
                   id, id, cases[i].policy);
        expect_stage(id, "voting");
        machine_refused(&fixture, "wrong_stage", "ann", "proposal.revise",
                        "{'id': '%s', 'body': 'x'}", id);
        machine_refused(&fixture, "wrong_stage", "ann", "proposal.withdraw", "{'id': '%s'}", id);
        machine_ok(&fixture, "ann", "ballot.cast", "{'poll': '%s', 'answers': [{'q': 'q', %s}]}",
                   id, cases[i].ann);
        machine_ok(&fixture, "bob", "ballot.cast", "{'poll': '%s', 'answers': [{'q': 'q', %s}]}",
                   id, cases[i].bob);
        json_t *result = machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", id);
        machine_expect(result, "{'decisions': [['q', '%s']]}", cases[i].outcome);
        expect_stage(id, cases[i].stage);
    }
}

static void a_cancelled_poll_gives_the_proposal_back(void **state)
{
    (void)state;
    submit_one("a");
    for (int i = 0; i < 2; i++) {
        machine_ok(&fixture, "chair", "poll.open",
                   "{'id': 'p%d', 'title': 'P', 'open_for_ms': 10, "
                   "'questions': [{'id': 'q', 'proposal': 'a', 'policy': 'simple-majority'}]}",
                   i);
        machine_refused(
            &fixture, "wrong_stage", "chair", "poll.open",
            "{'id': 'other', 'title': 'P', 'open_for_ms': 10, "
            "'questions': [{'id': 'q', 'proposal': 'a', 'policy': 'simple-majority'}]}");
        machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'p%d', 'reason': 'why'}", i);
        expect_stage("a", "submitted");
    }
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': 'a'}");
    machine_expect_at(proposal, "poll", "'p1'");
    json_decref(proposal);
}

static int open_version_4(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 4);
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}", machine_key("ann"));
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}", machine_key("bob"));
    return 0;
}

static void a_proposal_gets_another_author(void **state)
{
    (void)state;
    submit_one("a");
    machine_refused(&fixture, "not_author", "bob", "proposal.transfer", "{'id': 'a', 'to': 'bob'}");
    machine_refused(&fixture, "unknown_member", "ann", "proposal.transfer",
                    "{'id': 'a', 'to': 'x'}");
    machine_expect(machine_ok(&fixture, "ann", "proposal.transfer", "{'id': 'a', 'to': 'bob'}"),
                   "{}");
    machine_expect_at(fixture.events, "1",
                      "{'type': 'proposal.transferred', 'index': 7, 'time': 1000000, "
                      "'proposal': 'a', 'from': 'ann', 'to': 'bob'}");
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': 'a'}");
    machine_expect_at(proposal, "author", "'bob'");
    machine_expect_at(proposal, "revision", "1");
    json_decref(proposal);
    machine_refused(&fixture, "not_author", "ann", "proposal.revise", "{'id': 'a', 'body': 'x'}");
    machine_ok(&fixture, "bob", "proposal.revise", "{'id': 'a', 'body': 'x'}");
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'status': 'suspended'}");
    machine_refused(&fixture, "not_active", "chair", "proposal.transfer",
                    "{'id': 'a', 'to': 'ann'}");
    machine_expect_at(json_array_get(fixture.replies, 0), "reason", "'new_author_not_active'");
    machine_expect_at(json_array_get(fixture.replies, 0), "details.state", "'suspended'");
    machine_ok(&fixture, "bob", "proposal.withdraw", "{'id': 'a'}");
    machine_refused(&fixture, "wrong_stage", "bob", "proposal.transfer",
                    "{'id': 'a', 'to': 'bob'}");
}

static void transfers_are_new_in_version_4(void **state)
{
    (void)state;
    submit_one("a");
    machine_refused(&fixture, "unknown_kind", "ann", "proposal.transfer",
                    "{'id': 'a', 'to': 'bob'}");
}

#define IMPORTED_PROPOSAL                       \
    "{'id': 'a', 'title': 'T', 'body': 'one', " \
    "'imported': {'author': 'Old Owl', 'date': '2020-02-29'}}"
#define IMPORTED_POLL                                                            \
    "{'id': 'm', 'title': 'M', 'open_for_ms': 1000, "                            \
    "'questions': [{'id': 'q', 'proposal': 'a', 'policy': 'simple-majority'}], " \
    "'imported': {'source': 'minutes', 'sha256': '" SHA_ONE "', 'date': '2020-03-01'}}"

static void origins_are_new_in_version_7(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 6}");
    machine_refused(&fixture, "bad_request", "chair", "proposal.submit", IMPORTED_PROPOSAL);
    submit_one("a");
    machine_refused(&fixture, "bad_request", "chair", "proposal.revise", IMPORTED_PROPOSAL);
    machine_refused(&fixture, "bad_request", "chair", "poll.open", IMPORTED_POLL);
}

static void an_origin_belongs_to_the_revision_that_a_chair_imported(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules': 7}");
    machine_refused(&fixture, "not_chair", "ann", "proposal.submit", IMPORTED_PROPOSAL);
    machine_ok(&fixture, "chair", "proposal.submit", IMPORTED_PROPOSAL);
    machine_ok(&fixture, "chair", "poll.open", IMPORTED_POLL);
    machine_ok(&fixture, "chair", "poll.cancel", "{'id': 'm', 'reason': 'A test'}");
    machine_ok(&fixture, "chair", "proposal.transfer", "{'id': 'a', 'to': 'ann'}");
    machine_refused(&fixture, "not_chair", "ann", "proposal.revise", IMPORTED_PROPOSAL);
    machine_ok(&fixture, "ann", "proposal.revise", "{'id': 'a', 'title': 'Other'}");
    json_t *answer = machine_ask(&fixture, "proposal.get", "{'id': 'a'}");
    assert_null(json_object_get(answer, "imported"));
    json_decref(answer);
    answer = machine_ask(&fixture, "proposal.get", "{'id': 'a', 'revision': 1}");
    machine_expect_at(answer, "imported", "{'author': 'Old Owl', 'date': '2020-02-29'}");
    json_decref(answer);
    answer = machine_ask(&fixture, "decision.get", "{'poll': 'm', 'question': 'q'}");
    machine_expect_at(answer, "imported",
                      "{'source': 'minutes', 'date': '2020-03-01', 'author': 'Old Owl'}");
    json_decref(answer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(submit_and_revise, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(refusals, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(withdrawn_is_the_end, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(many_revisions, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(stages_after_a_vote, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(a_cancelled_poll_gives_the_proposal_back, open_fixture,
                                        close_machine),
        cmocka_unit_test_setup_teardown(a_proposal_gets_another_author, open_version_4,
                                        close_machine),
        cmocka_unit_test_setup_teardown(transfers_are_new_in_version_4, open_fixture,
                                        close_machine),
        cmocka_unit_test_setup_teardown(origins_are_new_in_version_7, open_version_4,
                                        close_machine),
        cmocka_unit_test_setup_teardown(an_origin_belongs_to_the_revision_that_a_chair_imported,
                                        open_version_4, close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
