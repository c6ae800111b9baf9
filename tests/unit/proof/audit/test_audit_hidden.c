/* Tests that the auditor agrees with the state machine about sealed and secret polls, whatever
 * voters and trustees do, and that it names trustees who lie. Expected figures were counted by
 * hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited_hidden.h"
#include "unit/support/tracks.h"

#define SEALED "'hidden':'sealed'"
#define SECRET "'hidden':'secret'"
#define TWICE  SEALED ",'second':{'for_ms':3600000}"
#define YES    "[{'q':'q','a':'yes'}]"
#define ABC    "'options':[{'id':'a','title':'A'},{'id':'b','title':'B'},{'id':'c','title':'C'}]"

#define ASK(id_, policy_, more_) "{'id':'" id_ "','title':'T','policy':'" policy_ "'" more_ "}"

static struct audit_summary finish(void)
{
    struct audit_summary summary;
    machine_audit_finish(&audited);
    audit_totals(auditor, &summary);
    return summary;
}

static const struct audit_hidden *hidden_of_poll(void)
{
    return audit_poll(auditor, slice_of_text("p"))->hidden;
}

/* Opens a poll, in which ann and bob say yes, and cy says no. */
static void vote_two_to_one(const char *how)
{
    audited_open(how);
    audited_work("123");
    audited_say("ann", "yes");
    audited_say("bob", "yes");
    audited_say("cy", "no");
}

static void close_and_open(const char *trustees)
{
    audited_pass(DAY + 1);
    audited_work(trustees);
    audited_pass(1);
}

/* --- Sealed polls --- */

static void void_ballots_are_not_counted(void **state)
{
    (void)state;
    vote_two_to_one(SEALED);
    audited_cast("dee", YES, HIDDEN_FLAW_COPIED);
    audited_say("chair", "maybe");
    close_and_open("13");
    audited_expect_decision("q", "tally.yes.0", "2");
    audited_expect_decision("q", "hidden.void", "2");
    const struct audit_summary summary = finish();
    assert_int_equal(summary.sealed_polls, 1);
    assert_int_equal(summary.keys, 1);
    assert_int_equal(summary.opened_ballots, 5);
    assert_int_equal(summary.void_ballots, 2);
}

/* Nobody can cause a dispute by sealing something odd. */
static void malformed_ballots_are_void_for_both(void **state)
{
    static const char *const odd[] = {"[]",
                                      "7",
                                      "[7]",
                                      "{'q':'q','a':'yes'}",
                                      "[{'q':'q'}]",
                                      "[{'q':'q','a':'yes'},{'q':'q','a':'no'}]",
                                      "[{'q':'q','a':'yes','x':1}]",
                                      "[{'q':'q','a':'hex:796573'}]",
                                      "[{'q':'hex:71','a':'yes'}]",
                                      "[{'q':'q','a':'yes','why':7}]",
                                      "[{'q':'q','a':'yes','why':['x']}]",
                                      "[{'q':'q','a':'no','veto':true}]",
                                      "[{'q':'q','a':'yes','review':'approve'}]"};
    (void)state;
    for (size_t i = 0; i < sizeof odd / sizeof odd[0]; i++) {
        vote_two_to_one(SEALED);
        audited_cast("dee", odd[i], HIDDEN_FLAWLESS);
        close_and_open("12");
        assert_int_equal(finish().void_ballots, 1);
        audited_start_again();
    }
}

static void unusual_ballots_can_count(void **state)
{
    (void)state;
    vote_two_to_one(SEALED);
    audited_cast("dee", "[{'q':'q','a':'no','veto':false,'why':''}]", HIDDEN_FLAWLESS);
    close_and_open("12");
    audited_expect_decision("q", "tally.no.0", "2");
    assert_int_equal(finish().void_ballots, 0);
}

/* After the close, dee turns from ann to cy, the chair delegates, and ann is revoked. */
static void delegations_are_those_of_the_close(void **state)
{
    (void)state;
    vote_two_to_one(SEALED ",'delegation':{}");
    machine_ok(&audited, "dee", "delegation.set", "{'to':'ann'}");
    audited_pass(DAY + 1);
    machine_ok(&audited, "dee", "delegation.set", "{'to':'cy'}");
    machine_ok(&audited, "chair", "delegation.set", "{'to':'cy'}");
    machine_ok(&audited, "chair", "member.revoke", "{'id':'ann'}");
    audited_work("23");
    audited_pass(1);
    audited_expect_decision("q", "tally.carried.yes.0", "1");
    audited_expect_decision("q", "tally.carried.no.0", "0");
    (void)finish();
}

static void begin_second_round(void)
{
    vote_two_to_one(TWICE ",'delegation':{}");
    machine_ok(&audited, "dee", "delegation.set", "{'to':'cy'}");
    close_and_open("12");
}

static void a_valid_revision_replaces_the_first_ballot(void **state)
{
    (void)state;
    begin_second_round();
    audited_work("123");
    audited_say("cy", "yes");
    audited_say("ann", "yes");
    audited_cast("bob", "[{'q':'q','a':'no','x':1}]", HIDDEN_FLAWLESS);
    close_and_open("23");
    audited_expect_decision("q", "tally.yes.0", "3");
    audited_expect_decision("q", "hidden.first.yes.0", "2");
    audited_expect_decision("q", "hidden.changed", "1");
    const struct audit_summary summary = finish();
    assert_int_equal(summary.keys, 2);
    assert_int_equal(summary.void_ballots, 1);
}

static void without_a_second_round_the_first_decides(void **state)
{
    (void)state;
    for (int stage = 0; stage < 3; stage++) { /* no key; no revision; not opened */
        begin_second_round();
        audited_work(stage > 0 ? "123" : "1");
        if (stage == 2) {
            audited_say("ann", "no");
            audited_pass(DAY);
        }
        audited_pass(8 * DAY);
        audited_expect_decision("q", "tally.yes.0", "2");
        (void)finish();
        audited_start_again();
    }
}

/* The first count stays as it was published. */
static void the_second_round_can_be_changed(void **state)
{
    (void)state;
    audited_open(TWICE ",'questions':[" ASK(
        "q", "approval",
        ",'options':[{'id':'a','member':'ann','title':'A'},{'id':'b','title':'B'}]") "]");
    audited_work("123");
    audited_cast("ann", "[{'q':'q','a':['a']}]", HIDDEN_FLAWLESS);
    audited_cast("bob", "[{'q':'q','a':['a']}]", HIDDEN_FLAWLESS);
    audited_cast("cy", "[{'q':'q','a':['a','b']}]", HIDDEN_FLAWLESS);
    close_and_open("12");
    audited_work("123");
    machine_ok(&audited, "ann", "poll.withdraw", "{'id':'p','question':'q','option':'a'}");
    machine_ok(&audited, "chair", "poll.extend", "{'id':'p','closes_at':%llu}",
               (unsigned long long)(audited.time_ms + 3 * HOUR));
    audited_pass(2 * HOUR);
    audited_cast("bob", "[{'q':'q','a':['a','b']}]", HIDDEN_FLAWLESS);
    close_and_open("12");
    audited_expect_decision("q", "tally.result.winners", "['b']");
    audited_expect_decision("q", "hidden.first.result.winners", "['a']");
    (void)finish();
}

/* A chair must close a poll whose closing was set aside, in any phase. */
static void a_closing_can_be_set_aside(void **state)
{
    (void)state;
    for (int aside = 0; aside < 3; aside++) {
        vote_two_to_one(TWICE);
        for (int closing = 0; closing < 3; closing++) { /* the close, the opening, and no key */
            audited_work(closing == 1 ? "12" : "");
            machine_add_internal_command(&audited, "[5, 100]");
            audited.time_ms++;
            machine_apply_batch(&audited, NULL);
            audited.time_ms += closing == 1 ? 1 : 8 * DAY;
            if (closing == aside) {
                machine_audit_set_aside(&audited, "chair", "closing:0");
            }
            machine_apply_batch(&audited, "['p']");
            if (closing == aside) {
                machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
            }
        }
        audited_expect_decision("q", "outcome", "'passed'");
        (void)finish();
        audited_start_again();
    }
}

/* A chair closes the first round, and then the second one in each phase that allows it. */
static void a_chair_closes_each_round(void **state)
{
    (void)state;
    for (int ending = 0; ending < 4; ending++) {
        vote_two_to_one(TWICE);
        machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
        audited_work("12");
        audited_pass(1);
        audited_work(ending < 2 ? "1" : "123");
        if (ending >= 2) {
            audited_say("cy", "yes");
        }
        if (ending == 0) {
            machine_refused(&audited, "preparing", "chair", "poll.close", "{'id':'p'}");
        } else if (ending == 2) {
            machine_ok(&audited, "chair", "poll.close", "{'id':'p'}");
        }
        audited_pass(ending < 2 ? 8 * DAY : 2 * HOUR);
        audited_work("12");
        audited_pass(1);
        audited_expect_decision("q", "tally.yes.0", ending < 2 ? "2" : "3");
        (void)finish();
        audited_start_again();
    }
}

/* --- Both kinds --- */

static const char *const kinds[] = {SEALED, SECRET, SEALED ",'delegation':{}"};

static void silent_trustees_leave_a_poll_unopened(void **state)
{
    (void)state;
    for (size_t i = 0; i < 3; i++) {
        vote_two_to_one(kinds[i]);
        machine_ok(&audited, "dee", "delegation.set", "{'to':'ann'}");
        close_and_open("1");
        audited_pass(7 * DAY);
        audited_expect_decision("q", "outcome", "'not_opened'");
        (void)finish();
        audited_start_again();

        audited_open(kinds[i]);
        audited_pass(DAY + 1);
        audited_expect_decision("q", "outcome", "'not_opened'");
        (void)finish();
        audited_start_again();
    }
}

static void polls_with_options_end_without_a_count(void **state)
{
    static const char *const polls[] = {
        SEALED ",'questions':[" ASK("q", "seats", "," ABC) "," ASK("r", "approval", "," ABC) "]",
        SECRET ",'questions':[" ASK("q", "ranked", "," ABC) "," ASK("r", "approval", "," ABC) "]"};
    (void)state;
    for (size_t i = 0; i < 4; i++) {
        audited_open(polls[i % 2]);
        audited_work("123");
        audited_cast("ann", "[{'q':'q','a':['a']},{'q':'r','a':['b']}]", HIDDEN_FLAWLESS);
        if (i >= 2) {
            machine_ok(&audited, "chair", "poll.cancel", "{'id':'p','reason':'No.'}");
        }
        audited_pass(DAY + 1);
        audited_pass(7 * DAY);
        audited_expect_decision("q", "outcome",
                                i >= 2   ? "'cancelled'"
                                : i == 0 ? "'not_opened'"
                                         : "'no_quorum'");
        (void)finish();
        audited_start_again();
    }
}

static void a_log_may_end_in_any_phase(void **state)
{
    (void)state;
    for (size_t i = 0; i < 2 * 4; i++) {
        audited_open(kinds[i % 2]);
        audited_work(i / 2 == 0 ? "12" : "123");
        if (i / 2 > 0) {
            audited_say("ann", "yes");
            audited_say("bob", "yes");
            audited_say("cy", "no");
        }
        audited_pass(i / 2 > 1 ? DAY + 1 : 1);
        audited_work(i / 2 > 2 ? "2" : "");
        assert_int_equal(finish().decisions, 0);
        audited_start_again();
    }
}

static void a_restore_ends_only_secret_polls(void **state)
{
    (void)state;
    for (size_t i = 0; i < 2; i++) {
        vote_two_to_one(kinds[i]);
        machine_audit_restore(&audited, "chair");
        audited_pass(1);
        close_and_open("12");
        audited_expect_decision("q", "outcome", i == 0 ? "'passed'" : "'not_opened'");
        (void)finish();
        audited_start_again();
    }
    audited_open(SEALED);
    audited_work("12");
    machine_audit_restore(&audited, "chair");
    audited_pass(1);
    audited_work("123");
    assert_int_equal(finish().keys, 1);
}

/* --- The ceremony --- */

static void a_late_trustee_is_left_out(void **state)
{
    (void)state;
    audited_open(SEALED);
    audited_work("13");
    audited_pass(10000); /* the next attempt is that of tr1 and tr3, and neither joins */
    audited_pass(10000);
    audited_work("23");
    audited_pass(20000);
    audited_work("23");
    audited_say("ann", "yes");
    close_and_open("23");
    assert_int_equal(finish().opened_ballots, 1);
    assert_int_equal(hidden_of_poll()->liars, 0);
}

static void a_complaint_shows_the_liar(void **state)
{
    static const char *const all[] = {"tr1", "tr2", "tr3"};
    (void)state;
    for (int by_dealer = 0; by_dealer < 2; by_dealer++) {
        audited_open(SEALED);
        for (size_t i = 0; i < 6; i++) {
            bool lies = by_dealer && i == 4;
            assert_string_equal(audited_step(all[i % 3], lies ? HIDDEN_LIE_BOX : HIDDEN_HONEST),
                                "ok");
        }
        if (!by_dealer) {
            assert_string_equal(audited_step("tr2", HIDDEN_LIE_COMPLAINT), "ok");
        }
        audited_work("13");
        assert_int_equal(finish().keys, 1);
        assert_int_equal(hidden_of_poll()->liars, 1u << 1);
        audited_start_again();
    }
}

/* --- Secret polls --- */

static void all_methods_are_recounted_from_the_result(void **state)
{
    (void)state;
    machine_ok(&audited, "chair", "policy.put",
               "{'id':'points','policy':{'method':'score','min':1,'max':11,'pass':[1,2,'>']}}");
    audited_open(
        SECRET ",'questions':[" ASK("q", "simple-majority", "") "," ASK("s", "points", "") "," ASK(
            "t", "points", "," ABC) "," ASK("r", "ranked", "," ABC) "," ASK("u", "approval",
                                                                            "," ABC) "]");
    audited_work("123");
    audited_cast("ann",
                 "[{'q':'q','a':'yes'},{'q':'s','a':11},{'q':'t','a':{'a':1,'b':9,'c':5}},"
                 "{'q':'r','a':['b',['a','c']]},{'q':'u','a':['a','c']}]",
                 HIDDEN_FLAWLESS);
    audited_cast("bob",
                 "[{'q':'q','a':'abstain'},{'q':'s','a':4},{'q':'t','a':'abstain'},"
                 "{'q':'r','a':'abstain'},{'q':'u','a':[]}]",
                 HIDDEN_FLAWLESS);
    static const char third[] = "[{'q':'q','a':'no'},{'q':'s','a':'abstain'},{'q':'t','a':{'a':11,"
                                "'b':2,'c':5}},{'q':'r','a':['b','none']},{'q':'u','a':['c']}]";
    audited_cast("cy", third, HIDDEN_FLAWLESS);
    audited_cast("dee", third, HIDDEN_FLAW_COPIED);
    close_and_open("123");
    audited_expect_decision("s", "tally.score_sum", "15");
    audited_expect_decision("t", "tally.result.sums", "{'a':12,'b':11,'c':10}");
    audited_expect_decision("r", "tally.result.winners", "['b']");
    audited_expect_decision("u", "tally.result.approvals", "{'a':1,'b':0,'c':2}");
    const struct audit_summary summary = finish();
    assert_int_equal(summary.proven_ballots, 4);
    assert_int_equal(summary.void_ballots, 1);
    assert_int_equal(summary.proven_steps, 4); /* two mixes and two parts */
    assert_int_equal(summary.false_results, 0);
    assert_int_equal(hidden_of_poll()->liars, 0);
}

static void approvals_may_be_limited_to_any_number(void **state)
{
    (void)state;
    for (unsigned most = 2; most <= 4; most++) { /* of three options */
        machine_ok(&audited, "chair", "policy.put",
                   "{'id':'few','policy':{'method':'approval','most':%u,'pass':[1,2,'>']}}", most);
        audited_open(SECRET ",'questions':[" ASK("q", "few", "," ABC) "]");
        audited_work("123");
        audited_cast("ann", "[{'q':'q','a':['a','c']}]", HIDDEN_FLAWLESS);
        audited_cast("bob", "[{'q':'q','a':['a']}]", HIDDEN_FLAWLESS);
        audited_cast("cy", "[{'q':'q','a':['a','b']}]", HIDDEN_FLAWLESS);
        close_and_open("12");
        audited_expect_decision("q", "tally.result.approvals", "{'a':3,'b':1,'c':1}");
        assert_int_equal(finish().proven_ballots, 3);
        audited_start_again();
    }
}

static void too_few_valid_ballots_are_not_decrypted(void **state)
{
    (void)state;
    audited_open(SECRET);
    audited_work("123");
    audited_say("ann", "yes");
    audited_say("bob", "yes");
    audited_cast("cy", YES, HIDDEN_FLAW_GARBLED);
    close_and_open("123");
    audited_expect_decision("q", "outcome", "'no_quorum'");
    assert_int_equal(finish().proven_steps, 0);
}

static void one_liar_is_named_and_changes_nothing(void **state)
{
    (void)state;
    vote_two_to_one(SECRET);
    audited_pass(DAY + 1);
    assert_string_equal(audited_step("tr3", HIDDEN_LIE_GARBLED), "ok");
    audited_work("12");
    audited_expect_decision("q", "tally.yes.0", "2");
    assert_int_equal(finish().false_results, 0);
    assert_int_equal(hidden_of_poll()->liars, 1u << 2);
    assert_int_equal(hidden_of_poll()->forgers, 0);
}

static void a_majority_of_liars_is_found(void **state)
{
    (void)state;
    vote_two_to_one(SECRET);
    audited_pass(DAY + 1);
    assert_string_equal(audited_step("tr1", HIDDEN_HONEST), "ok");
    assert_string_equal(audited_step("tr2", HIDDEN_HONEST), "ok");
    assert_string_equal(audited_step("tr2", HIDDEN_HONEST), "ok");
    assert_string_equal(audited_step("tr1", HIDDEN_LIE_RESULT), "ok");
    assert_string_equal(audited_step("tr3", HIDDEN_LIE_RESULT), "ok");
    const struct audit_summary summary = finish();
    assert_int_equal(summary.decisions, 1);
    assert_int_equal(summary.false_results, 1);
    assert_int_equal(hidden_of_poll()->forgers, 1u << 0 | 1u << 2);
}

/* --- Votes of tracks --- */

#define VOTE(how_) "{'name':'vote','kind':'vote','policy':'%s','open_for':86400000," how_ "}"

static void vote_on_motion(const char *trustees)
{
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("m", ",'track':'motion'"));
    audited_pass(1);
    audited_choose("m-vote");
    audited_work("123");
    audited_cast("ann", "[{'q':'m','a':'yes'}]", HIDDEN_FLAWLESS);
    audited_cast("bob", "[{'q':'m','a':'yes'}]", HIDDEN_FLAWLESS);
    audited_cast("cy", "[{'q':'m','a':'no'}]", HIDDEN_FLAWLESS);
    close_and_open(trustees);
    audited_pass(8 * DAY);
}

static void tracks_hide_their_votes(void **state)
{
    (void)state;
    audited_trustees();
    machine_ok(
        &audited, "chair", "track.put",
        "{'id':'motion','track':{'title':'M','steps':[" VOTE(SECRET ",'open_within':5000") "]}}",
        "simple-majority");
    vote_on_motion("12");
    audited_expect_decision("m", "outcome", "'passed'");
    assert_int_equal(finish().secret_polls, 1);
}

static void constitutions_hide_their_votes(void **state)
{
    static const char *const files[] = {
        "'policies':{'majority':{'hidden':'secret'}}",
        MOTION("{'name':'vote','kind':'vote','policy':'majority','open_for':86400000," SEALED
               ",'second':3600000}")};
    (void)state;
    for (size_t i = 0; i < 4; i++) {
        audited_trustees();
        audited_adopt(files[i % 2]);
        vote_on_motion(i < 2 ? "12" : "1");
        audited_expect_decision("m", "outcome", i < 2 ? "'passed'" : "'not_opened'");
        assert_int_equal(finish().enacted, i < 2);
        audited_start_again();
    }
}

static void a_restore_ends_the_secret_vote_of_a_track(void **state)
{
    (void)state;
    audited_trustees();
    audited_adopt("'policies':{'majority':{'hidden':'secret'}}");
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("m", ",'track':'motion'"));
    audited_pass(1);
    audited_choose("m-vote");
    machine_audit_restore(&audited, "chair");
    audited_expect_decision("m", "outcome", "'not_opened'");
    machine_ok(&audited, "ann", "proposal.repeat", "{'id':'m'}");
    audited_pass(1);
    assert_int_equal(finish().secret_polls, 2);
}

static void submit_amendment(void)
{
    machine_ok(&audited, "ann", "proposal.submit",
               SUBMIT("m", ",'track':'amend','effects':[{'constitution.apply':%s}]"),
               constitution_body(&audited, audited_file_with("'title':'New'")));
    audited_pass(1);
}

/* Neither silent trustees nor unequal weights can prevent an amendment. */
static void an_amendment_falls_back_to_public_ballots(void **state)
{
    (void)state;
    for (int has_weights = 0; has_weights < 2; has_weights++) {
        machine_ok(&audited, "chair", "member.update", "{'id':'dee','weight':%d}", 1 + has_weights);
        audited_trustees();
        audited_adopt("'policies':{'majority':{'hidden':'secret'}}");
        submit_amendment();
        audited_pass(DAY + 1);
        machine_ok(&audited, "ann", "proposal.repeat", "{'id':'m'}");
        audited_pass(1);
        audited_vote(has_weights ? "m-vote" : "m-vote-2", "m", 5);
        audited_pass(91 * DAY);
        assert_int_equal(finish().enacted, 1);
        audited_start_again();
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(void_ballots_are_not_counted),
        AUDITED_TEST(malformed_ballots_are_void_for_both),
        AUDITED_TEST(unusual_ballots_can_count),
        AUDITED_TEST(delegations_are_those_of_the_close),
        AUDITED_TEST(a_valid_revision_replaces_the_first_ballot),
        AUDITED_TEST(without_a_second_round_the_first_decides),
        AUDITED_TEST(the_second_round_can_be_changed),
        AUDITED_TEST(a_closing_can_be_set_aside),
        AUDITED_TEST(a_chair_closes_each_round),
        AUDITED_TEST(silent_trustees_leave_a_poll_unopened),
        AUDITED_TEST(polls_with_options_end_without_a_count),
        AUDITED_TEST(a_log_may_end_in_any_phase),
        AUDITED_TEST(a_restore_ends_only_secret_polls),
        AUDITED_TEST(a_late_trustee_is_left_out),
        AUDITED_TEST(a_complaint_shows_the_liar),
        AUDITED_TEST(all_methods_are_recounted_from_the_result),
        AUDITED_TEST(approvals_may_be_limited_to_any_number),
        AUDITED_TEST(too_few_valid_ballots_are_not_decrypted),
        AUDITED_TEST(one_liar_is_named_and_changes_nothing),
        AUDITED_TEST(a_majority_of_liars_is_found),
        AUDITED_TEST(tracks_hide_their_votes),
        AUDITED_TEST(constitutions_hide_their_votes),
        AUDITED_TEST(a_restore_ends_the_secret_vote_of_a_track),
        AUDITED_TEST(an_amendment_falls_back_to_public_ballots),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
