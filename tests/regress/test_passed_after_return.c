/* A proposal was accepted, but its track did not continue. The author's to-do list asked for a
 * revision, which was then refused, and nobody was asked for a plan.
 *
 * This happened if a chair had moved the proposal past the vote step of its track, and a separate
 * poll had then returned or rejected the proposal. If a later poll accepted it, the track stayed in
 * the returned or rejected state.
 *
 * The auditor must agree with each step. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

#define CHECK "{'name': 'check', 'kind': 'review', 'by': 'chair', 'approvals': 1, 'within': 99999}"
#define VOTE  "{'name': 'vote', 'kind': 'vote', 'policy': 'simple-majority', 'open_for': 99999}"
#define PLAN  "{'name': 'plan', 'kind': 'work', 'within': 99999}"

static struct machine_fixture fixture;

static int open_fixture(void **state)
{
    (void)state;
    tracks_open_audited(&fixture);
    return 0;
}

static int close_fixture(void **state)
{
    (void)state;
    machine_audit_finish(&fixture);
    machine_close(&fixture);
    return 0;
}

static void submit(const char *steps)
{
    machine_ok(&fixture, "chair", "track.put", "{'id': 't', 'track': {'steps': [%s]}}", steps);
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 't'}");
}

/* Holds a poll about the proposal in which all four members give the same answer. `supersedes` is
 * empty, or one more field of the question, such as ", 'supersedes': 'p/a'". */
static void vote(const char *poll, const char *policy, const char *supersedes, const char *answer)
{
    static const char *const members[] = {"chair", "ann", "eve", "fay"};
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'a', "
               "'proposal': 'a', 'policy': '%s'%s}]}",
               poll, policy, supersedes);
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'a', 'a': '%s'}]}", poll, answer);
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
}

static void a_returned_proposal_goes_on(void **state)
{
    (void)state;
    submit(CHECK ", " VOTE ", " PLAN);
    machine_ok(&fixture, "chair", "proposal.move", "{'id': 'a', 'to': 'plan', 'why': 'so'}");
    vote("p", "expert-review", "", "yes"); /* two approvals by experts are missing */
    tracks_expect(&fixture, "a", "revision: plan 3 returned");
    vote("q", "simple-majority", "", "yes");
    tracks_expect(&fixture, "a", "accepted: plan 3 active");
    tracks_expect_todo(&fixture, "ann", "plan a");
}

static void a_rejected_proposal_goes_on(void **state)
{
    (void)state;
    submit(CHECK ", " VOTE ", " PLAN);
    machine_ok(&fixture, "chair", "proposal.move", "{'id': 'a', 'to': 'plan', 'why': 'so'}");
    vote("p", "simple-majority", "", "no");
    tracks_expect(&fixture, "a", "rejected: plan 3 rejected");
    vote("q", "simple-majority", ", 'supersedes': 'p/a'", "yes");
    tracks_expect(&fixture, "a", "accepted: plan 3 active");
}

/* On a track without a vote, the step that was interrupted begins again. */
static void a_track_without_a_vote_goes_on(void **state)
{
    (void)state;
    submit(CHECK ", " PLAN);
    vote("p", "expert-review", "", "yes");
    tracks_expect(&fixture, "a", "revision: check 1 returned");
    vote("q", "simple-majority", "", "yes");
    tracks_expect(&fixture, "a", "accepted: check 1 active");
    machine_ok(&fixture, "chair", "proposal.review", "{'id': 'a', 'verdict': 'approve'}");
    tracks_expect(&fixture, "a", "accepted: plan 2 active");
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_fixture)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_returned_proposal_goes_on),
        TEST(a_rejected_proposal_goes_on),
        TEST(a_track_without_a_vote_goes_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
