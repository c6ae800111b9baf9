/* Tests that the auditor excuses a timer that was set aside under a constitution, and no other. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited.h"
#include "unit/support/tracks.h"

/* Lets time pass, in an entry of which this part is set aside. */
static void pass_without(const char *part, uint64_t ms)
{
    machine_audit_set_aside(&audited, "chair", part);
    tracks_pass(&audited, ms);
}

/* --- Honest histories --- */

static void an_enactment_right_after_its_vote_is_set_aside(void **state)
{
    (void)state;
    audited_adopt("");
    tracks_pass(&audited, 1);
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ""));
    audited_vote("p-vote", "p", 3);
    pass_without("timer:0", DAY + 1);
    tracks_expect(&audited, "p", "revision: enact 2 returned");
    audited_expect_totals(0, 0, 2);
}

static void an_enactment_after_a_wait_is_set_aside(void **state)
{
    (void)state;
    audited_adopt(MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':5000}"));
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ""));
    audited_vote("p-vote", "p", 3);
    tracks_pass(&audited, DAY + 1);
    pass_without("timer:0", 5001);
    tracks_expect(&audited, "p", "revision: wait 2 returned");
    audited_expect_totals(0, 0, 2);
}

static void the_timer_of_a_step_is_set_aside(void **state)
{
    (void)state;
    audited_adopt(MOTION(TALK(1000, 9000) "," CONSTITUTION_VOTE));
    tracks_pass(&audited, 1);
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ""));
    pass_without("timer:0", 1001);
    tracks_pass(&audited, DAY);
    tracks_expect(&audited, "p", "submitted: talk 1 active late");
    audited_expect_totals(0, 0, 1);
}

static void the_end_of_a_term_is_set_aside(void **state)
{
    (void)state;
    audited_adopt("");
    tracks_pass(&audited, 1);
    pass_without("timer:0", 100 * DAY);
    tracks_pass(&audited, DAY / 2);
    assert_int_equal(auditor->summary.notices, 1);
    tracks_pass(&audited, DAY);
    audited_expect_totals(0, 0, 3);
}

/* --- Dishonest histories --- */

/* Adopts a file, and sets the first timer after it aside. That runs a day later. */
static void adopt_and_lose_a_timer(const char *changes)
{
    audited_adopt(changes);
    pass_without("timer:0", 1);
    tracks_pass(&audited, 2 * DAY);
    assert_true(auditor->times.timers_lost);
}

static void a_term_ends_although_another_timer_was_set_aside(void **state)
{
    (void)state;
    adopt_and_lose_a_timer("");
    audited_amend_secretly("'groups':{'board':{'holdover':5000}}");
    audited_hold_back();
    tracks_pass(&audited, 1);
    audited_expect_broken(NULL, "seats", "no timer ends the first term");
}

static void a_step_has_its_timer_although_another_was_set_aside(void **state)
{
    (void)state;
    adopt_and_lose_a_timer(MOTION(TALK(1000, 9000) "," CONSTITUTION_VOTE));
    audited_amend_secretly(MOTION(TALK(5000, 9000) "," CONSTITUTION_VOTE));
    audited_hold_back();
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    audited_expect_broken(NULL, "progress", "has no timer for its deadline");
}

static void forget_the_warrant(struct audit_events *events)
{
    (void)events;
    auditor->replay.parts.aside_count = 0;
}

static void only_its_own_warrant_stops_an_enactment(void **state)
{
    (void)state;
    adopt_and_lose_a_timer(
        MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':5000}"));
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ""));
    audited_vote("p-vote", "p", 3);
    tracks_pass(&audited, DAY + 1);
    audited_hold_back();
    pass_without("timer:0", 5001);
    audited_expect_broken(forget_the_warrant, "steps", "ended without a reason");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(an_enactment_right_after_its_vote_is_set_aside),
        AUDITED_TEST(an_enactment_after_a_wait_is_set_aside),
        AUDITED_TEST(the_timer_of_a_step_is_set_aside),
        AUDITED_TEST(the_end_of_a_term_is_set_aside),
        AUDITED_TEST(a_term_ends_although_another_timer_was_set_aside),
        AUDITED_TEST(a_step_has_its_timer_although_another_was_set_aside),
        AUDITED_TEST(only_its_own_warrant_stops_an_enactment),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
