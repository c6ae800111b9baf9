/* Tests how tasks on a decision about several options end the work on the proposals that won. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"
#include "unit/support/tracks.h"

#define TALK "{'name': 'talk', 'kind': 'discussion', 'at_least': 3600000, 'at_most': 7200000}"
#define VOTE                                                                               \
    "{'name': 'vote', 'kind': 'vote', 'policy': 'simple-majority', 'open_for': 3600000}, " \
    "{'name': 'rest', 'kind': 'work', 'within': 3600000}"

static int open_fixture(void **state)
{
    (void)state;
    tracks_open(&fixture);
    return 0;
}

/* Lets a poll choose among the proposals a, b and c of ann, eve and fay, which are on a track. */
static void choose(unsigned winners, const char *approved)
{
    machine_ok(&fixture, "chair", "track.put",
               "{'id': 't', 'track': {'steps': [" TALK ", " VOTE "]}}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 't'}");
    machine_ok(&fixture, "eve", "proposal.submit",
               "{'id': 'b', 'title': 'B', 'body': '', 'track': 't'}");
    machine_ok(&fixture, "fay", "proposal.submit",
               "{'id': 'c', 'title': 'C', 'body': '', 'track': 't'}");
    machine_ok(
        &fixture, "chair", "poll.open",
        "{'id': 'p', 'title': 'P', 'open_for_ms': 1000, 'questions': [{'id': 'q', 'title': "
        "'Q', 'policy': 'approval', 'winners': %u, 'options': [{'id': 'x', 'proposal': 'a'}, "
        "{'id': 'y', 'proposal': 'b'}, {'id': 'z', 'proposal': 'c'}]}]}",
        winners);
    static const char *const members[] = {"chair", "ann", "eve"};
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll': 'p', 'answers': [{'q': 'q', 'a': [%s]}]}", approved);
    }
    tracks_pass(&fixture, 1001);
    tracks_expect(&fixture, "a", "accepted: rest 3 active");
    tracks_expect(&fixture, "c", "submitted: talk 1 active");
}

/* The tasks on a decision count for the option that won, and its author manages them. */
static void tasks_on_a_decision_about_options(void **state)
{
    (void)state;
    choose(1, "'x'");
    machine_refused(&fixture, "not_author", "fay", "task.add",
                    "{'on': 'decision/p/q', 'title': 'One', 'owner': 'eve'}");
    machine_ok(&fixture, "ann", "task.add",
               "{'on': 'decision/p/q', 'title': 'One', 'owner': 'eve'}");
    tracks_expect_field(&fixture, "a", "tasks", "1");
    machine_ok(&fixture, "eve", "task.update", "{'task': 1, 'status': 'done'}");
    tracks_expect(&fixture, "a", "accepted: rest 3 done");
    tracks_expect(&fixture, "b", "submitted: talk 1 active");
}

/* If several options won, the tasks count for each of them, and only chairs manage them. */
static void tasks_on_a_decision_with_two_winners(void **state)
{
    (void)state;
    choose(2, "'x', 'y'");
    machine_refused(&fixture, "not_author", "ann", "task.add",
                    "{'on': 'decision/p/q', 'title': 'One', 'owner': 'eve'}");
    machine_ok(&fixture, "chair", "task.add",
               "{'on': 'decision/p/q', 'title': 'One', 'owner': 'eve'}");
    machine_ok(&fixture, "eve", "task.add", "{'on': 'proposal/b', 'title': 'Two', 'owner': 'eve'}");
    machine_ok(&fixture, "eve", "task.update", "{'task': 1, 'status': 'done'}");
    tracks_expect(&fixture, "a", "accepted: rest 3 done");
    tracks_expect(&fixture, "b", "accepted: rest 3 active");
    machine_ok(&fixture, "eve", "task.update", "{'task': 1, 'status': 'open'}");
    machine_ok(&fixture, "eve", "task.update", "{'task': 2, 'status': 'done'}");
    tracks_expect(&fixture, "b", "accepted: rest 3 active");
    machine_ok(&fixture, "eve", "task.update", "{'task': 1, 'status': 'dropped'}");
    tracks_expect(&fixture, "b", "accepted: rest 3 done");
    tracks_expect(&fixture, "c", "submitted: talk 1 active");
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_machine)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(tasks_on_a_decision_about_options),
        TEST(tasks_on_a_decision_with_two_winners),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
