/* Tests how the auditor follows missed votes, and elections that an amendment overtakes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited_hidden.h"
#include "unit/support/tracks.h"

/* --- Missed votes --- */

/* clang-format off */
/* The board is ann and bob. Its votes last 30 days, which is enough to make a holder inactive. */
#define ABSENCES(votes_)                                 \
    "'groups':{'board':{'inactive_after':" #votes_ "}}," \
    MOTION("{'name':'vote','kind':'vote','by':['board'],'policy':'majority','open_for':2592000000}")
/* clang-format on */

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

static void expect_inactive_in(const char *member, const char *groups)
{
    json_t *answer = machine_ask(&audited, "member.get", "{'id':'%s'}", member);
    machine_expect_at(answer, "inactive_in", "%s", groups);
    json_decref(answer);
}

/* In the hidden vote of a jury, cy casts a void ballot and dee casts none. Only the first round has
 * ballots, and the last round closes `late_ms` after its deadline. */
static void miss_hidden_vote(const char *hiding, unsigned quorum, uint64_t late_ms)
{
    static const char *const voters[] = {"chair", "ann", "bob", "cy"};
    char changes[1024];
    (void)snprintf(changes, sizeof changes,
                   "'trustees':['tr1','tr2','tr3'],'groups':{'jury':{'inactive_after':1,'initial':"
                   "['chair','ann','bob','cy','dee']}},'policies':{'floor':{'method':'yesno',"
                   "'conditions':['present >= %u else no_quorum','yes > no']}},'tracks':{'motion':{"
                   "'steps':[{'name':'vote','kind':'vote','by':['jury'],'policy':'floor',"
                   "'open_for':2592000000,%s}]}}",
                   quorum, hiding);
    audited_trustees();
    audited_adopt(changes);
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("q", ""));
    audited_choose("q-vote");
    audited_work("123");
    for (size_t i = 0; i < 4; i++) {
        audited_cast(voters[i], "[{'q':'q','a':'yes'}]",
                     i < 3 ? HIDDEN_FLAWLESS : HIDDEN_FLAW_FOREIGN);
    }
    bool has_second = strstr(hiding, "second") != NULL;
    audited_pass(30 * DAY + (has_second ? 1 : late_ms));
    audited_work("123");
    if (has_second) {
        audited_pass(1);
        audited_work("123");
        audited_pass(HOUR + late_ms);
    }
    audited_pass(1);
    audited_expect_decision("q", "outcome", quorum <= 3 ? "'passed'" : "'no_quorum'");
    expect_inactive_in("cy", "[]");
    expect_inactive_in("dee", late_ms <= HOUR ? "['jury']" : "[]");
    machine_audit_finish(&audited);
    audited_start_again();
}

static void a_hidden_vote_is_missed_unless_it_closed_late(void **state)
{
    static const char *const hidings[] = {"'hidden':'sealed'", "'hidden':'secret'",
                                          "'hidden':'sealed','second':3600000"};
    (void)state;
    for (size_t i = 0; i < sizeof hidings / sizeof hidings[0]; i++) {
        miss_hidden_vote(hidings[i], 3, 1);
        miss_hidden_vote(hidings[i], 3, HOUR + 1);
        miss_hidden_vote(hidings[i], 5, 1);
    }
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

/* Adopts a file with this tie rule and these seats. Returns whether the auditor would then dispute
 * a further step of the election. */
static bool is_outdated_by(const char *changes, const char *tie, int seats)
{
    json_t *file = audited_file_with(changes);
    json_t *policy = json_object_get(json_object_get(file, "policies"), "pick");
    json_t *group = json_object_get(json_object_get(file, "groups"), "jury");
    assert_int_equal(json_object_set_new(policy, "tie", json_string(tie)), 0);
    assert_int_equal(json_object_set_new(group, "seats", json_integer(seats)), 0);
    constitution_put(&audited, "chair", file);
    const struct audit_authorship *election =
        audit_authorship_find(&auditor->rights, slice_of_text("election.jury.1"));
    bool is_outdated = audit_place_is_outdated(auditor, election);
    tracks_run_until(&audited, audited.time_ms + HOUR);
    return is_outdated;
}

static void an_election_adopts_a_policy_only_with_its_own_seats(void **state)
{
    static const char changes[] = ELECTION("'approvals':1,'within':86400000");
    (void)state;
    const char *id = begin_and_amend(changes);
    assert_false(is_outdated_by(changes, "listed", 1));
    assert_false(is_outdated_by(changes, "listed", 2));
    tracks_expect_steps(&audited, id, "check");
    assert_true(is_outdated_by(changes, "said", 2));
    tracks_expect_steps(&audited, id, "check withdrawn");
    machine_audit_finish(&audited);
}

static void an_election_outlasts_a_file_that_was_undone_at_once(void **state)
{
    static const char changes[] = ELECTION("'approvals':1,'within':86400000");
    (void)state;
    const char *id = begin_and_amend(changes);
    audited_adopt("'groups':{'jury':{'seats':1,'term':31536000000}}");
    assert_false(is_outdated_by(changes, "said", 2));
    tracks_expect_steps(&audited, id, "check");
    machine_audit_finish(&audited);
}

static void an_election_with_a_slate_adopts_no_policy(void **state)
{
    static const char changes[] = ELECTION("'approvals':1,'within':86400000");
    (void)state;
    const char *id = begin_and_amend(changes);
    machine_ok(&audited, "ann", "proposal.review", "{'id':'%s','verdict':'approve'}", id);
    machine_ok(&audited, "ann", "proposal.submit",
               "{'id':'n','title':'T','body':'B','main':'%s','track':'nominate','member':'ann'}",
               id);
    assert_false(is_outdated_by(changes, "listed", 1));
    tracks_run_until(&audited, audited.time_ms + DAY);
    assert_true(is_outdated_by(changes, "said", 1));
    machine_audit_finish(&audited);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(an_absent_holder_who_stays_active_is_disputed),
        AUDITED_TEST(an_outage_makes_nobody_inactive),
        AUDITED_TEST(a_hidden_vote_is_missed_unless_it_closed_late),
        AUDITED_TEST(an_election_is_returned_after_an_amendment),
        AUDITED_TEST(an_election_repeats_its_silence_after_an_amendment_and_an_outage),
        AUDITED_TEST(an_election_adopts_a_policy_only_with_its_own_seats),
        AUDITED_TEST(an_election_outlasts_a_file_that_was_undone_at_once),
        AUDITED_TEST(an_election_with_a_slate_adopts_no_policy),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
