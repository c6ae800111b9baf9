/* The ballot that counts is the one that its member meant, and what it says decides. The auditor
 * follows every batch. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "unit/support/audited.h"
#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

#define OK(author_, kind_, ...) machine_ok(&audited, author_, kind_, __VA_ARGS__)
#define REFUSED(code_, reason_, author_, kind_, ...)                \
    (machine_refused(&audited, code_, author_, kind_, __VA_ARGS__), \
     tracks_expect_reason(&audited, reason_))
#define BALLOT(answers_) "{'poll':'p','replaces':%llu,'answers':[" answers_ "]}"
#define BOTH(one_, two_) BALLOT("{'q':'one','a':'" one_ "'},{'q':'two','a':'" two_ "'}")
#define ANN_BOB_CY                                                                 \
    "{'id':'a','title':'A','member':'ann'},{'id':'b','title':'B','member':'bob'}," \
    "{'id':'c','title':'C','member':'cy'}"
#define CY_BOB_ANN                                                                \
    "{'id':'c','title':'C','member':'cy'},{'id':'b','title':'B','member':'bob'}," \
    "{'id':'a','title':'A','member':'ann'}"

static void expect_poll(const char *path, const char *expected)
{
    json_t *answer = machine_ask(&audited, "poll.get", "{'id':'p'}");
    machine_expect_at(answer, path, "%s", expected);
    json_decref(answer);
}

static void restart_at(unsigned version)
{
    machine_close(&audited);
    audited_set_up_at(version);
}

static unsigned long long last_index(void)
{
    return audited.index;
}

/* --- Revotes --- */

static void open_two_questions(const char *policy)
{
    OK("chair", "policy.put", "{'id':'rule','policy':{'method':'yesno','pass':[1,2,'>']%s}}",
       policy);
    OK("chair", "poll.open",
       "{'id':'p','title':'P','open_for_ms':86400000,'questions':[{'id':'one','title':'1',"
       "'policy':'rule'},{'id':'two','title':'2','policy':'rule'}]}");
}

static void a_late_ballot_never_replaces_a_newer_one(void **)
{
    open_two_questions("");
    REFUSED("ballot_outdated", "ballot_replaces_none", "ann", "ballot.cast", BOTH("yes", "yes"),
            3ull);
    OK("ann", "ballot.cast", BOTH("no", "no"), 0ull);
    const unsigned long long first = last_index();
    REFUSED("ballot_outdated", "ballot_outdated", "ann", "ballot.cast", BOTH("yes", "yes"), 0ull);
    OK("ann", "ballot.cast", BOTH("no", "abstain"), first);
    REFUSED("ballot_outdated", "ballot_outdated", "ann", "ballot.cast", BOTH("yes", "yes"), first);
    expect_poll("questions.0.no", "[1,1]");
    expect_poll("questions.1.abstain", "[1,1]");
    OK("ann", "ballot.cast", "{'poll':'p','answers':[{'q':'one','a':'yes'}]}");
    expect_poll("questions.0.yes", "[1,1]");
    expect_poll("questions.1.left_out", "1");
}

static void a_correction_drops_no_answer_or_veto(void **)
{
    OK("chair", "member.update", "{'id':'ann','classes':['elder']}");
    open_two_questions(",'veto':{'class':'elder','trigger':'explicit','reject':[1,2],'revise':[1,2]"
                       ",'share_of':'roll',"
                       "'justification':1}");
    OK("ann", "ballot.cast",
       BALLOT("{'q':'one','a':'no','veto':true,'why':'W'},{'q':'two','a':'no'}"), 0ull);
    const unsigned long long first = last_index();
    REFUSED("answer_dropped", "answer_dropped", "ann", "ballot.cast",
            BALLOT("{'q':'two','a':'yes'}"), first);
    REFUSED("answer_dropped", "answer_dropped", "ann", "ballot.cast", BOTH("no", "yes"), first);
    expect_poll("questions.0.verdict.veto.0", "1");
    OK("ann", "ballot.cast", BALLOT("{'q':'one','a':'no','veto':false},{'q':'two','a':'yes'}"),
       first);
    expect_poll("questions.0.verdict.veto.0", "0");
}

static void version_7_refuses_the_field(void **)
{
    restart_at(7);
    open_two_questions("");
    REFUSED("bad_request", "field_unknown", "ann", "ballot.cast", BOTH("no", "no"), 0ull);
}

static void a_poll_cannot_take_the_id_of_a_proposal(void **)
{
    OK("ann", "proposal.submit", "{'id':'roof','title':'Roof','body':'Mend it'}");
    REFUSED("duplicate_id", "poll_id_of_proposal", "chair", "poll.open",
            "{'id':'roof','title':'P','open_for_ms':1000,'questions':[{'id':'q','title':'Q',"
            "'policy':'yes-or-no'}]}");
    OK("chair", "poll.open",
       "{'id':'roof','title':'P','open_for_ms':1000,'questions':[{'id':'q','proposal':'roof',"
       "'policy':'simple-majority'}]}");
}

/* --- Options --- */

static void open_election(const char *policy, unsigned seats, const char *options)
{
    OK("chair", "poll.open",
       "{'id':'p','title':'P','open_for_ms':86400000,'questions':[{'id':'q','title':'Q',"
       "'policy':'%s','winners':%u,'options':[%s]}]}",
       policy, seats, options);
}

static void cast(const char *member, const char *answer)
{
    OK(member, "ballot.cast", "{'poll':'p','answers':[{'q':'q','a':%s}]}", answer);
}

static void expect_close(const char *outcome, const char *winners)
{
    OK("chair", "poll.close", "{'id':'p'}");
    expect_poll("questions.0.verdict.outcome", outcome);
    expect_poll("questions.0.result.winners", winners);
}

static void two_choose_none_and_one_an_option(void)
{
    cast("ann", "['a']");
    cast("bob", "[]");
    cast("cy", "[]");
}

static void a_winner_needs_more_votes_than_none_of_these(void **)
{
    open_election("choose-one", 1, ANN_BOB_CY);
    two_choose_none_and_one_an_option();
    expect_poll("questions.0.result.none", "2");
    cast("dee", "['a']");
    expect_poll("questions.0.verdict.outcome", "'failed'");
    cast("cy", "['b']");
    expect_poll("questions.0.result.none", "1");
    expect_close("'passed'", "['a']");
}

static void a_poll_of_version_7_keeps_its_rule(void **)
{
    restart_at(7);
    open_election("choose-one", 1, ANN_BOB_CY);
    OK("chair", "cluster.upgrade", "{'rules':8}");
    two_choose_none_and_one_an_option();
    expect_close("'passed'", "['a']");
}

static void expect_tie_for_the_second_seat(const char *options)
{
    open_election("seats", 2, options);
    cast("ann", "['a']");
    cast("dee", "['a']");
    cast("bob", "['b']");
    cast("cy", "['c']");
    expect_close("'tied'", "[]");
    expect_poll("questions.0.result.sure", "['a']");
}

static void the_listed_order_decides_no_seat(void **)
{
    expect_tie_for_the_second_seat(ANN_BOB_CY);
    restart_at(7);
    OK("chair", "cluster.upgrade", "{'rules':8}"); /* corrects the built-in policy */
    expect_tie_for_the_second_seat(CY_BOB_ANN);
}

static void a_tie_that_changes_no_seat_is_harmless(void **)
{
    open_election("seats", 1, ANN_BOB_CY);
    cast("ann", "['a']");
    cast("dee", "['a']");
    cast("bob", "['b','a']");
    cast("cy", "['c','a']");
    expect_close("'passed'", "['a']");
}

static void ann_leads_bob(void)
{
    open_election("choose-one", 1, ANN_BOB_CY);
    cast("chair", "['a']");
    cast("dee", "['a']");
    cast("bob", "['b']");
}

static void a_candidate_who_leaves_wins_nothing(void **)
{
    ann_leads_bob();
    OK("ann", "member.leave", "{}");
    expect_close("'passed'", "['b']");
    expect_poll("questions.0.options.0.withdrawn.by", "'ann'");
}

static void a_chair_who_retires_herself_has_left(void **)
{
    OK("chair", "member.update", "{'id':'ann','roles':['chair']}");
    ann_leads_bob();
    OK("ann", "member.update", "{'id':'ann','status':'retired'}");
    expect_close("'passed'", "['b']");
}

static void a_correction_drops_no_review_of_an_option(void **)
{
    OK("chair", "member.update", "{'id':'dee','roles':['expert:law']}");
    OK("chair", "policy.put",
       "{'id':'rule','policy':{'method':'approval','pass':[1,2,'>'],"
       "'experts':{'domain':'law','approvals':1,'objections':0}}}");
    open_election("rule", 1, ANN_BOB_CY);
    OK("dee", "ballot.cast", BALLOT("{'q':'q','review':{'a':'object','b':'approve'}}"), 0ull);
    const unsigned long long first = last_index();
    REFUSED("answer_dropped", "answer_dropped", "dee", "ballot.cast",
            BALLOT("{'q':'q','review':{'b':'object'}}"), first);
    OK("dee", "ballot.cast", BALLOT("{'q':'q','review':{'a':'object','b':'object'}}"), first);
}

static void the_seat_of_a_removed_winner_stays_empty(void **)
{
    ann_leads_bob();
    OK("chair", "member.update", "{'id':'ann','status':'retired'}");
    expect_close("'failed'", "[]");
    expect_poll("questions.0.options.0.removed", "true");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_late_ballot_never_replaces_a_newer_one),
        AUDITED_TEST(a_correction_drops_no_answer_or_veto),
        AUDITED_TEST(version_7_refuses_the_field),
        AUDITED_TEST(a_poll_cannot_take_the_id_of_a_proposal),
        AUDITED_TEST(a_winner_needs_more_votes_than_none_of_these),
        AUDITED_TEST(a_poll_of_version_7_keeps_its_rule),
        AUDITED_TEST(the_listed_order_decides_no_seat),
        AUDITED_TEST(a_tie_that_changes_no_seat_is_harmless),
        AUDITED_TEST(a_candidate_who_leaves_wins_nothing),
        AUDITED_TEST(a_chair_who_retires_herself_has_left),
        AUDITED_TEST(a_correction_drops_no_review_of_an_option),
        AUDITED_TEST(the_seat_of_a_removed_winner_stays_empty),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
