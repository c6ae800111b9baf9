/* A proposal was in revision, but its revision did not begin the next step of its track, which was
 * still rejected.
 *
 * This happened if imported minutes had rejected the proposal, and corrected minutes then returned
 * it to its author. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

#define SHA "hex:44136fa355b3678a1146ad16f7e8649e94fb4fc21fe77e8310c060f61caaff8a" /* of "{}" */

static struct machine_fixture fixture;

/* Imports minutes in which all four members give the same answer. */
static void import(const char *poll, const char *policy, const char *supersedes, const char *answer)
{
    static const char *const members[] = {"chair", "ann", "eve", "fay"};
    machine_ok(&fixture, "chair", "poll.open",
               "{'id': '%s', 'title': 'P', 'open_for_ms': 1000, 'imported': {'source': 'm', "
               "'sha256': '" SHA
               "'}, 'questions': [{'id': 'a', 'proposal': 'a', 'policy': '%s'%s}]}",
               poll, policy, supersedes);
    for (size_t i = 0; i < 4; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll': '%s', 'answers': [{'q': 'a', 'a': '%s'}], 'imported': {'file': 'f', "
                   "'sha256': '" SHA "', 'bytes': 'hex:7b7d'}}",
                   poll, answer);
    }
    machine_ok(&fixture, "chair", "poll.close", "{'id': '%s'}", poll);
}

static void corrected_minutes_return_a_proposal(void **state)
{
    (void)state;
    tracks_open_audited(&fixture);
    machine_ok(&fixture, "chair", "track.put",
               "{'id': 't', 'track': {'steps': [{'name': 'talk', 'kind': 'discussion', 'at_least': "
               "10, 'at_most': 99999}, {'name': 'vote', 'kind': 'vote', 'policy': "
               "'simple-majority', 'open_for': 99999}]}}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 't'}");
    import("p", "simple-majority", "", "no");
    tracks_expect(&fixture, "a", "rejected: talk 1 rejected");
    import("q", "expert-review", ", 'supersedes': 'p/a'", "yes"); /* approvals are missing */
    tracks_expect(&fixture, "a", "revision: talk 1 returned");
    machine_ok(&fixture, "ann", "proposal.revise", "{'id': 'a', 'body': 'b'}");
    tracks_expect(&fixture, "a", "submitted: talk 1 active");
    tracks_expect_steps(&fixture, "a", "talk rejected, talk");
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(corrected_minutes_return_a_proposal)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
