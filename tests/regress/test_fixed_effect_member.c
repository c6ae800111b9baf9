/* An amendment changed a fixed effect from `$author` to `$member` during a vote. The proposal was
 * still enacted, although it named no member, and `conclave verify` disputed the log.
 *
 * `$member` stands only for the member whom the proposal names, because only that one is recused.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/audited.h"
#include "unit/support/tracks.h"

#define ELECT(member_)                                                                   \
    "'tracks':{'elect':{'effects':[{'group.elect':{'group':'board','members':['" member_ \
    "']}}],'steps':[" CONSTITUTION_VOTE "]}}"

static void a_proposal_without_a_member_does_not_fit(void **state)
{
    (void)state;
    audited_adopt(ELECT("$author"));
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ",'track':'elect'"));
    audited_vote("p-vote", "p", 4);
    audited_adopt(ELECT("$member"));
    tracks_pass(&audited, DAY + 1);
    tracks_pass(&audited, 1);
    json_t *proposal = machine_ask(&audited, "proposal.get", "{'id':'p'}");
    machine_expect_at(proposal, "stage", "'revision'");
    json_decref(proposal);
    audited_expect_totals(0, 0, 3);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_proposal_without_a_member_does_not_fit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
