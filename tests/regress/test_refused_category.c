/* One refused command made `conclave verify` refuse the log, and `restore` every later backup: "a
 * proposal.revise was refused (not_chair), but its author was allowed to do it".
 *
 * The auditor did not know that only a chair may change the category of a proposal that has left
 * the first step of its track. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

static void a_refused_change_of_the_category_passes_the_audit(void **state)
{
    (void)state;
    struct machine_fixture fixture;
    tracks_open_audited(&fixture);
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id': 'a', 'title': 'A', 'body': '', 'track': 'charter'}");
    machine_ok(&fixture, "chair", "proposal.review", "{'id': 'a', 'verdict': 'approve'}");
    machine_refused(&fixture, "not_chair", "ann", "proposal.revise",
                    "{'id': 'a', 'category': 'docs'}");
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_refused_change_of_the_category_passes_the_audit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
