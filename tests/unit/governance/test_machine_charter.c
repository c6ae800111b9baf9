/* Takes a proposal through the whole preset `charter`. The times and results stand in a table that
 * was written by hand from docs/guides/TRACKS.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"
#include "unit/support/tracks.h"

#define P       "'id': 'P-3'"
#define APPROVE "{" P ", 'verdict': 'approve'}"
#define OBJECT  "{" P ", 'verdict': 'object', 'reason': 'No plan for failures'}"
#define YES     "{'poll': 'P-3-vote', 'answers': [{'q': 'P-3', 'a': 'yes'}]}"

/* One event of the story. `after` is the time since the row before. At the end of a step's time,
 * one millisecond more must pass, because the deadline itself is still in time. */
static const struct {
    uint64_t after;
    const char *member; /* NULL: nobody does anything */
    const char *kind;
    const char *body;
    const char *expected; /* stage: step, its number, state and what it waits for */
} story[] = {
    /* day 0: the initial review has three days */
    {0, "ann", "proposal.submit",
     "{" P ", 'title': 'Cache', 'category': 'Architecture', 'body': 'one', 'track': 'charter'}",
     "submitted: initial-review 1 active"},
    {3 * DAY, NULL, NULL, NULL, "submitted: initial-review 1 active"},
    {1, NULL, NULL, NULL, "submitted: initial-review 1 active late"},
    {HOUR, "chair", "proposal.review", APPROVE, "submitted: technical-review 2 active"},
    /* day 3: two experts must approve, and one objects */
    {DAY, "eve", "proposal.review", APPROVE, "submitted: technical-review 2 active"},
    {DAY, "fay", "proposal.review", OBJECT, "revision: technical-review 2 returned"},
    {DAY, "ann", "proposal.revise", "{" P ", 'body': 'two'}",
     "submitted: technical-review 2 active"},
    {0, "eve", "proposal.review", APPROVE, "submitted: technical-review 2 active"},
    {0, "fay", "proposal.review", APPROVE, "submitted: discussion 3 active"},
    /* day 6: three days of discussion, then a vote of seven */
    {3 * DAY, NULL, NULL, NULL, "submitted: discussion 3 active"},
    {1, NULL, NULL, NULL, "voting: vote 4 active"},
    {DAY, "ann", "ballot.cast", YES, "voting: vote 4 active"},
    {0, "chair", "ballot.cast", YES, "voting: vote 4 active"},
    {0, "eve", "ballot.cast", YES, "voting: vote 4 active"},
    {6 * DAY, NULL, NULL, NULL, "voting: vote 4 active"},
    {1, NULL, NULL, NULL, "accepted: planning 5 active"},
    /* day 16: a chair ends the planning, and the last task ends the execution */
    {DAY, "chair", "proposal.move", "{" P ", 'to': 'execution', 'why': 'The plan is good'}",
     "accepted: execution 6 active"},
    {0, "chair", "task.add", "{'on': 'proposal/P-3', 'title': 'Build it', 'owner': 'ann'}",
     "accepted: execution 6 active"},
    {20 * DAY, "ann", "task.update", "{'task': 1, 'status': 'done'}", "accepted: execution 6 done"},
};

static void the_whole_charter(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof story / sizeof story[0]; i++) {
        if (i > 0) {
            tracks_pass(&fixture, story[i].after);
        }
        if (story[i].member != NULL) {
            machine_ok(&fixture, story[i].member, story[i].kind, "%s", story[i].body);
        }
        tracks_expect(&fixture, "P-3", story[i].expected);
    }
    tracks_expect_steps(&fixture, "P-3",
                        "initial-review done, technical-review returned, technical-review done, "
                        "discussion done, vote done, planning moved, execution done");
    /* the policy for the category `architecture`, in which capitals make no difference */
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id': 'P-3-vote'}");
    machine_expect_at(poll, "questions.0.policy", "'super-majority-80'");
    json_decref(poll);
    tracks_expect_todo(&fixture, "chair", "");
}

static int open_fixture(void **state)
{
    (void)state;
    tracks_open(&fixture);
    return 0;
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_whole_charter, open_fixture, close_machine),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
