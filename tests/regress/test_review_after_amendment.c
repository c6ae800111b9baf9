/* A review after `enact` on the amending track ended without its approvals if it had too few
 * reviewers, and `conclave verify` disputed the log.
 *
 * Only sponsors are limited to the number that exists, so that an amendment stays possible. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/audited.h"
#include "unit/support/tracks.h"

#define REVIEWED                                                              \
    "'tracks':{'amend':{'steps':[" CONSTITUTION_VOTE                          \
    ",{'name':'check','kind':'review','by':['board'],'approvals':2,'within':" \
    "86400000}]}}"

static void a_review_after_enact_needs_all_its_approvals(void **state)
{
    (void)state;
    audited_adopt(REVIEWED);
    machine_ok(&audited, "ann", "proposal.submit",
               SUBMIT("p", ",'effects':[{'constitution.apply':%s}]"),
               constitution_body(&audited, audited_file_with(REVIEWED)));
    audited_vote("p-vote", "p", 4);
    tracks_pass(&audited, DAY + 1);
    /* The board is bob and the author. */
    machine_ok(&audited, "bob", "proposal.review", "{'id':'p','verdict':'approve'}");
    tracks_expect_steps(&audited, "p", "vote done, enact done, check");
    machine_audit_finish(&audited);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_review_after_enact_needs_all_its_approvals),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
