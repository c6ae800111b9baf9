/* Tests how the auditor follows missed votes, and elections that an amendment overtakes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited.h"
#include "unit/support/tracks.h"

/* --- Missed votes --- */

/* The board of ann and bob votes for 30 days, which is just long enough to make a holder inactive.
 */
#define ABSENCES(votes_)                                         \
    "'groups':{'board':{'inactive_after':" #votes_ "}}," MOTION( \
        "{'name':'vote','kind':'vote','by':['board'],'policy':'majority','open_for':2592000000}")

static void let_bob_miss_a_vote(void)
{
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    tracks_cast(&audited, "p", "ann", "'a':'no'");
}

static void an_absent_holder_who_stays_active_is_disputed(void **state)
{
    (void)state;
    audited_adopt(ABSENCES(1));
    audited_amend_secretly(ABSENCES(2));
    let_bob_miss_a_vote();
    audited_hold_back();
    tracks_pass(&audited, 30 * DAY + 1);
    audited_expect_broken(NULL, "cause", "\"bob\" has missed too many votes");
}

static void an_outage_makes_nobody_inactive(void **state)
{
    (void)state;
    audited_adopt(ABSENCES(1));
    let_bob_miss_a_vote();
    tracks_pass(&audited, 30 * DAY + HOUR + 1);
    tracks_run_until(&audited, audited.time_ms + DAY);
    audited_expect_totals(0, 0, 1);
}

/* --- Elections --- */

/* The group `jury` is empty, so its election begins at once, with a review. */
#define ELECTION(review_)                                                                      \
    "'groups':{'jury':{'seats':1,'term':31536000000}},"                                        \
    "'policies':{'pick':{'method':'approval','pass':[0,1,'>=']}},'tracks':{"                   \
    "'nominate':{'effects':[{'option.add':{'member':'$member'}}],'steps':[]},"                 \
    "'election':{'elects':{'group':'jury','before':864000000},'steps':["                       \
    "{'name':'check','kind':'review','by':['members'],'late':'reject'," review_ "},"           \
    "{'name':'talk','kind':'discussion','at_least':86400000,'at_most':86400000,'late':'next'," \
    "'takes':['nominate']},{'name':'vote','kind':'vote','policy':'pick','open_for':86400000}]}}"

/* Begins the election, and adopts a file that changes only the title. Returns the election's id. */
static const char *begin_and_amend(const char *changes)
{
    audited_adopt(changes);
    tracks_run_until(&audited, audited.time_ms + HOUR);
    json_t *file = audited_file_with(changes);
    assert_int_equal(json_object_set_new(file, "title", json_string("Amended")), 0);
    constitution_put(&audited, "chair", file);
    tracks_run_until(&audited, audited.time_ms + HOUR);
    return audit_first_proposal(auditor)->id;
}

static void an_election_is_returned_after_an_amendment(void **state)
{
    (void)state;
    const char *id = begin_and_amend(ELECTION("'approvals':1,'within':86400000"));
    machine_ok(&audited, "ann", "proposal.review", "{'id':'%s','verdict':'object','reason':'R'}",
               id);
    tracks_expect_steps(&audited, id, "check returned");
    machine_audit_finish(&audited);
}

static void an_election_repeats_its_silence_after_an_amendment_and_an_outage(void **state)
{
    (void)state;
    const char *id =
        begin_and_amend(ELECTION("'approvals':0,'at_least':86400000,'within':864000000"));
    tracks_pass(&audited, 2 * DAY);
    tracks_expect_steps(&audited, id, "check restarted, check");
    machine_audit_finish(&audited);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(an_absent_holder_who_stays_active_is_disputed),
        AUDITED_TEST(an_outage_makes_nobody_inactive),
        AUDITED_TEST(an_election_is_returned_after_an_amendment),
        AUDITED_TEST(an_election_repeats_its_silence_after_an_amendment_and_an_outage),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
