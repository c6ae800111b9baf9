/* A proposal that was rejected as one of several options can be voted on alone, without superseding
 * that decision. If this vote had no quorum, the proposal could never be voted on again: a new
 * question had to supersede the first decision, and questions cannot supersede decisions on several
 * options. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"

static struct machine_fixture fixture;

static void open_alone(const char *poll, const char *more)
{
    (void)machine_ok(&fixture, "chair", "poll.open",
                     "{'id': '%s', 'title': 'P', 'open_for_ms': 100, 'questions': [{'id': 'q', "
                     "'policy': 'simple-majority', 'proposal': 'blue' %s}]}",
                     poll, more);
}

static void expect_stage(const char *stage)
{
    json_t *proposal = machine_ask(&fixture, "proposal.get", "{'id': 'blue'}");
    machine_expect_at(proposal, "stage", "'%s'", stage);
    json_decref(proposal);
}

static void a_rejected_option_can_be_asked_again(void **state)
{
    (void)state;
    machine_audit_open(&fixture, NULL, 4);
    (void)machine_ok(&fixture, "chair", "proposal.submit",
                     "{'id': 'blue', 'title': 'Blue', "
                     "'body': 'b'}");
    (void)machine_ok(
        &fixture, "chair", "poll.open",
        "{'id': 'colours', 'title': 'P', 'open_for_ms': 100, 'questions': [{'id': 'q', "
        "'title': 'Which?', 'policy': 'approval', 'options': [{'id': 'blue', "
        "'proposal': 'blue'}, {'id': 'red', 'title': 'Red'}]}]}");
    (void)machine_ok(&fixture, "chair", "ballot.cast",
                     "{'poll': 'colours', 'answers': [{'q': 'q', 'a': []}]}");
    (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'colours'}");
    expect_stage("rejected");

    open_alone("first", "");
    (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'first'}"); /* without a ballot */
    expect_stage("rejected");
    open_alone("second", "");
    (void)machine_ok(&fixture, "chair", "ballot.cast",
                     "{'poll': 'second', 'answers': [{'q': 'q', 'a': 'no'}]}");
    (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'second'}");
    expect_stage("rejected");

    /* The last decision was about this proposal alone, so it must be superseded. */
    (void)machine_refused(&fixture, "wrong_stage", "chair", "poll.open",
                          "{'id': 'third', 'title': 'P', 'open_for_ms': 100, 'questions': [{'id': "
                          "'q', 'policy': 'simple-majority', 'proposal': 'blue'}]}");
    open_alone("third", ", 'supersedes': 'second/q'");
    (void)machine_ok(&fixture, "chair", "poll.close", "{'id': 'third'}");
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_rejected_option_can_be_asked_again)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
