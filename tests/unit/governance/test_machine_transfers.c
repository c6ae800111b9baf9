/* Tests how transfers affect reviews. Neither the present author nor a former author may review a
 * proposal. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/one_machine.h"
#include "unit/support/tracks.h"

/* Submits the proposal `a` by ann, with a review that needs `approvals` by experts. The experts are
 * ann, eve, fay and gus. */
static void open_review(unsigned approvals, const char *more)
{
    machine_ok(&fixture, "chair", "member.update", "{'id': 'ann', 'roles': ['expert:technical']}");
    machine_ok(&fixture, "chair", "member.admit",
               "{'id': 'gus', 'key': '%s', 'roles': ['expert:technical']}", machine_key("gus"));
    machine_ok(
        &fixture, "chair", "track.put",
        "{'id': 't', 'track': {'steps': [{'name': 'check', 'kind': 'review', 'by': "
        "'expert:technical', 'approvals': %u, 'within': 3600000%s}, {'name': 'rest', 'kind': "
        "'work', 'within': 3600000}]}}",
        approvals, more);
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 't'}");
}

static void review(const char *member, const char *verdict)
{
    machine_ok(&fixture, member, "proposal.review",
               "{'id': 'a', 'verdict': '%s', 'reason': 'because'}", verdict);
}

static void transfer(const char *to)
{
    machine_ok(&fixture, "chair", "proposal.transfer", "{'id': 'a', 'to': '%s'}", to);
}

static void authors_do_not_review(void **state)
{
    (void)state;
    open_review(2, "");
    review("eve", "approve");
    transfer("eve");
    tracks_expect_field(&fixture, "a", "approvals", "0");
    tracks_expect_todo(&fixture, "ann", "");
    tracks_expect_todo(&fixture, "fay", "review a");
    assert_string_equal(machine_refused(&fixture, "not_reviewer", "ann", "proposal.review",
                                        "{'id': 'a', 'verdict': 'approve'}"),
                        "you were the author of proposal \"a\": others review it");
    machine_refused(&fixture, "not_reviewer", "eve", "proposal.review",
                    "{'id': 'a', 'verdict': 'approve'}");
    review("fay", "approve");
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    review("gus", "approve");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
}

/* After the second transfer, only gus can still review. */
static void a_transfer_can_leave_too_few_reviewers(void **state)
{
    (void)state;
    open_review(2, "");
    transfer("eve");
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    transfer("eve"); /* eve is the author already */
    tracks_expect(&fixture, "a", "submitted: check 1 active");
    transfer("fay");
    tracks_expect(&fixture, "a", "submitted: check 1 active no_reviewers");
    tracks_expect_todo(&fixture, "chair", "stuck a");
}

/* When eve becomes the author, her objection no longer counts. So it does not return the revised
 * proposal again. */
static void kept_reviews_of_the_new_author_are_dropped(void **state)
{
    (void)state;
    open_review(2, ", 'keep_reviews': true");
    review("fay", "approve");
    review("eve", "object");
    tracks_expect(&fixture, "a", "revision: check 1 returned");
    transfer("eve");
    machine_ok(&fixture, "eve", "proposal.revise", "{'id': 'a', 'body': 'better'}");
    tracks_expect_field(&fixture, "a", "objections", "0");
    tracks_expect_field(&fixture, "a", "approvals", "1");
    review("gus", "approve");
    tracks_expect(&fixture, "a", "submitted: rest 2 active");
}

static int open_fixture(void **state)
{
    (void)state;
    tracks_open(&fixture);
    return 0;
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(authors_do_not_review),
        TEST(a_transfer_can_leave_too_few_reviewers),
        TEST(kept_reviews_of_the_new_author_are_dropped),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
