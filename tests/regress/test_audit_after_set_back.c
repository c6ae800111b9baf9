/* `conclave verify` reported a fault in a valid log: "the review ended without its approvals", or
 * "the step before it had not ended".
 *
 * This happened if a chair had set log time back while a proposal was on a track. The auditor
 * compared the times of reviews and steps, which then do not follow the order of the log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

static void steps_are_valid_after_log_time_was_set_back(void **state)
{
    (void)state;
    struct machine_fixture fixture;
    tracks_open_audited(&fixture);
    machine_ok(&fixture, "chair", "track.put",
               "{'id': 't', 'track': {'steps': [{'name': 'check', 'kind': 'review', 'by': "
               "'expert:technical', 'approvals': 2, 'within': 99999}, {'name': 'plan', 'kind': "
               "'work', 'within': 99999}]}}");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 't'}");
    machine_ok(&fixture, "eve", "proposal.review", "{'id': 'a', 'verdict': 'approve'}");
    machine_set_back(&fixture, HOUR / 10);
    machine_ok(&fixture, "fay", "proposal.review", "{'id': 'a', 'verdict': 'approve'}");
    machine_set_back(&fixture, HOUR / 10);
    machine_ok(&fixture, "chair", "proposal.move", "{'id': 'a', 'to': 'check', 'why': 'so'}");
    tracks_expect_steps(&fixture, "a", "check done, plan moved, check");
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(steps_are_valid_after_log_time_was_set_back),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
