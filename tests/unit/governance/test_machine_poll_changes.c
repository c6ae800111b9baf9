/* Descriptions, later deadlines, withdrawals and statements. The auditor follows every batch. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "unit/support/audited.h"
#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

#define OK(author_, kind_, ...) machine_ok(&audited, author_, kind_, __VA_ARGS__)
#define REFUSED(code_, reason_, author_, kind_, ...)                \
    (machine_refused(&audited, code_, author_, kind_, __VA_ARGS__), \
     tracks_expect_reason(&audited, reason_))
#define WITHDRAW(option_) "{'id':'p','question':'q','option':'" option_ "'}"
#define EXTEND(id_)       "{'id':'" id_ "','closes_at':%llu}"
#define STATE(id_)        "{'poll':'" id_ "','question':'q','text':'%s'}"
#define APPROVAL          "'method':'approval','pass':[0,1,'>=']"

static void expect(const char *method, const char *params, const char *path, const char *expected)
{
    json_t *answer = machine_ask(&audited, method, "%s", params);
    machine_expect_at(answer, path, "%s", expected);
    json_decref(answer);
}

static void expect_poll(const char *path, const char *expected)
{
    expect("poll.get", "{'id':'p'}", path, expected);
}

static unsigned long long number_at(const char *method, const char *id, const char *path)
{
    json_t *answer = machine_ask(&audited, method, "{'id':'%s'}", id);
    json_int_t number = json_integer_value(machine_at(answer, path));
    json_decref(answer);
    return (unsigned long long)number;
}

static unsigned long long deadline(const char *id)
{
    return number_at("poll.get", id, "closes_at");
}

/* Opens the poll `p` for a day. ann stands as a, and bob as b. */
static void open_as(const char *author, const char *policy, unsigned seats)
{
    OK(author, "poll.open",
       "{'id':'p','title':'P','description':'Why\\nwe vote','open_for_ms':86400000,'questions':[{"
       "'id':'q','title':'Q','policy':'%s','winners':%u,'options':[{'id':'a','title':'A','member':"
       "'ann','description':'About A'},{'id':'b','title':'B','member':'bob'},{'id':'c','title':'C'}"
       "]}]}",
       policy, seats);
}

static void open_election(const char *policy, unsigned seats)
{
    OK("chair", "policy.put", "{'id':'rule','policy':{%s}}", policy);
    open_as("chair", "rule", seats);
}

static void cast(const char *member, const char *answer)
{
    OK(member, "ballot.cast", "{'poll':'p','answers':[{'q':'q','a':%s}]}", answer);
}

/* ann withdraws between the ballots. Her option would win each of the counts below. */
static void elect(const char *policy, unsigned seats, const char *const ballots[5])
{
    static const char *const voters[] = {"chair", "ann", "bob", "cy", "dee"};
    open_election(policy, seats);
    for (size_t i = 0; i < 5; i++) {
        if (i == 3) {
            OK("ann", "poll.withdraw", WITHDRAW("a"));
        }
        cast(voters[i], ballots[i]);
    }
    tracks_pass(&audited, DAY + 1);
    expect_poll("ballots", "5");
    machine_audit_finish(&audited);
}

/* --- Descriptions --- */

static void descriptions_are_kept_within_their_limits(void **state)
{
    (void)state;
    static const char poll[] =
        "{'id':'x','title':'X','description':'%0*d','open_for_ms':1000,'questions':[{'id':'q',"
        "'title':'Q','policy':'approval','options':[{'id':'a','title':'A','member':'ann'},"
        "{'id':'b','title':'B','member':'%s','description':'%0*d'}]}]}";
    open_election(APPROVAL, 1);
    expect_poll("description", "'Why\\nwe vote'");
    expect_poll("questions.0.options.0", "{'id':'a','title':'A','proposal':null,"
                                         "'proposal_revision':0,'description':'About A',"
                                         "'member':'ann'}");
    expect_poll("questions.0.options.2",
                "{'id':'c','title':'C','proposal':null,'proposal_revision':0}");
    REFUSED("bad_value", "text_long", "chair", "poll.open", poll, 16385, 0, "bob", 1, 0);
    REFUSED("bad_value", "text_long", "chair", "poll.open", poll, 1, 0, "bob", 2049, 0);
    REFUSED("bad_value", "candidate_twice", "chair", "poll.open", poll, 1, 0, "ann", 1, 0);
    REFUSED("unknown_member", "member_unknown", "chair", "poll.open", poll, 1, 0, "zoe", 1, 0);
    OK("chair", "poll.open", poll, 16384, 0, "bob", 2048, 0);
}

static void version_4_knows_none_of_it(void **state)
{
    (void)state;
    static const char *const kinds[] = {"poll.extend", "poll.withdraw", "decision.state",
                                        "member.rename", "cluster.describe"};
    static const char poll[] =
        "{'id':'x','title':'X','open_for_ms':9000,%s'questions':[{'id':'q',"
        "'title':'Q','policy':'approval','options':[{%s'id':'a','title':'A'}]}]}";
    static struct machine_fixture old;
    machine_open_rules(&old, NULL, 4);
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        machine_refused(&old, "unknown_kind", "chair", kinds[i], "{}");
    }
    machine_refused(&old, "bad_request", "chair", "poll.open", poll, "'description':'D',", "");
    machine_refused(&old, "bad_request", "chair", "poll.open", poll, "", "'description':'D',");
    machine_refused(&old, "bad_request", "chair", "poll.open", poll, "", "'member':'chair',");
    machine_refused(&old, "bad_request", "chair", "member.update",
                    "{'id':'chair','kind':'person'}");
    machine_ok(&old, "chair", "poll.open", poll, "", "");
    machine_close(&old);
}

static void a_poll_from_version_2_can_be_extended_after_the_upgrade(void **state)
{
    (void)state;
    static struct machine_fixture old;
    machine_open(&old, NULL);
    machine_ok(&old, "chair", "poll.open",
               "{'id':'x','title':'X','closes_at':2000000,'questions':[{'id':'q','title':'Q',"
               "'policy':'simple-majority'}]}");
    old.later_batches = true;
    machine_ok(&old, "chair", "cluster.upgrade", "{'rules':5}");
    machine_ok(&old, "chair", "poll.extend", EXTEND("x"), 3000000ull);
    json_t *poll = machine_ask(&old, "poll.get", "{'id':'x'}");
    machine_expect_at(poll, "closes_at", "3000000");
    machine_expect_at(poll, "asked", "null");
    json_decref(poll);
    machine_close(&old);
}

/* --- Withdrawals --- */

static void approvals_of_the_others_still_count(void **state)
{
    (void)state;
    elect(APPROVAL, 1, (const char *[]){"['a','c']", "['a']", "['a','b']", "['a','c']", "['a']"});
    expect_poll("questions.0.result.approvals", "{'a':5,'b':1,'c':2}");
    expect_poll("questions.0.result.winners", "['c']");
    expect_poll("questions.0.options.0.withdrawn.by", "'ann'");
}

static void scores_of_the_others_still_count(void **state)
{
    (void)state;
    const char *const one = "{'a':9,'b':2,'c':1}";
    elect("'method':'score','min':0,'max':9,'pass':[0,1,'>=']", 1,
          (const char *[]){one, one, one, one, "{'a':9,'b':0,'c':3}"});
    expect_poll("questions.0.result.winners", "['b']"); /* 8 points to 7 */
}

static void rankings_skip_the_withdrawn(void **state)
{
    (void)state;
    elect("'method':'ranked','unranked':'last'", 1,
          (const char *[]){"['a','c','b']", "['a','c']", "['b','a']", "['a','b','c']", "['c']"});
    expect_poll("questions.0.result.order", "[['c'],['b']]"); /* 3 to 2 */
}

/* Two papers rank nobody else, so 3 are valid, and the quota is 3 / 2 + 1. */
static void transferable_votes_begin_at_the_next_preference(void **state)
{
    (void)state;
    elect("'method':'stv','tie':'listed'", 1,
          (const char *[]){"['a','c']", "['a']", "['b']", "['a','c','b']", "['a']"});
    expect_poll("questions.0.result.valid", "3");
    expect_poll("questions.0.result.quota", "2");
    expect_poll("questions.0.result.stages.0.votes", "{'b':100000,'c':200000}");
    expect_poll("questions.0.result.winners", "['c']");
}

static void nobody_wins_if_all_papers_rank_only_the_withdrawn(void **state)
{
    (void)state;
    elect("'method':'stv','tie':'listed'", 2,
          (const char *[]){"['a']", "['a']", "['a']", "['a']", "['a']"});
    expect_poll("questions.0.verdict.outcome", "'failed'");
}

static void a_chair_withdraws_options_only_before_the_first_ballot(void **state)
{
    (void)state;
    open_election(APPROVAL, 1);
    REFUSED("not_chair", "author_not_chair", "bob", "poll.withdraw", WITHDRAW("a"));
    REFUSED("not_found", "withdraw_unknown", "chair", "poll.withdraw", WITHDRAW("none"));
    OK("chair", "poll.withdraw", WITHDRAW("c"));
    machine_expect_at(audited.events, "0.type", "'option.withdrawn'");
    REFUSED("bad_value", "withdrawn_already", "chair", "poll.withdraw", WITHDRAW("c"));
    cast("cy", "['a']");
    REFUSED("not_author", "withdraw_not_candidate", "chair", "poll.withdraw", WITHDRAW("a"));
    audited.time_ms += DAY + 1; /* nobody has closed the poll yet */
    REFUSED("poll_closed", "change_too_late", "ann", "poll.withdraw", WITHDRAW("a"));
    tracks_pass(&audited, 1);
    expect_poll("questions.0.result.winners", "['a']");
    machine_audit_finish(&audited);
}

static void a_withdrawal_reopens_a_settled_outcome(void **state)
{
    (void)state;
    open_election(APPROVAL ",'revote':'final','early_close':{'min_open_ms':3600000}", 1);
    cast("chair", "['a']");
    cast("ann", "['a']");
    cast("bob", "['a']");
    OK("ann", "poll.withdraw", WITHDRAW("a"));
    tracks_pass(&audited, 2 * HOUR);
    cast("cy", "['c']");
    tracks_pass(&audited, DAY);
    expect_poll("closed_by", "'deadline'");
    expect_poll("questions.0.result.winners", "['c']");
    machine_audit_finish(&audited);
}

/* --- Later deadlines --- */

static void a_chair_extends_three_times_and_only_before_the_deadline(void **state)
{
    (void)state;
    open_election(APPROVAL, 1);
    unsigned long long first = deadline("p");
    REFUSED("not_chair", "author_not_chair", "ann", "poll.extend", EXTEND("p"), first + DAY);
    REFUSED("bad_value", "extend_not_later", "chair", "poll.extend", EXTEND("p"), first);
    REFUSED("bad_value", "extend_too_far", "chair", "poll.extend", EXTEND("p"),
            first + 365 * DAY + 1);
    for (unsigned i = 1; i <= 3; i++) {
        OK("chair", "poll.extend", "{'id':'p','closes_at':%llu,'reason':'R'}", first + i * DAY);
        machine_expect_at(audited.events, "0.type", "'poll.extended'");
    }
    REFUSED("limit_reached", "extend_too_often", "chair", "poll.extend", EXTEND("p"),
            first + 4 * DAY);
    assert_int_equal(number_at("poll.get", "p", "extensions.0.from"), first);
    assert_int_equal(number_at("poll.get", "p", "extensions.2.to"), first + 3 * DAY);
    expect("poll.list", "{}", "items.0.extended", "3");
    tracks_pass(&audited, 3 * DAY);
    cast("ann", "['b']");
    audited.time_ms += DAY + 1;
    REFUSED("poll_closed", "change_too_late", "chair", "poll.extend", EXTEND("p"), first + 9 * DAY);
    tracks_pass(&audited, 1);
    expect_poll("questions.0.result.winners", "['b']");
    machine_audit_finish(&audited);
}

#define FILE_WITH(step_)                                                                          \
    "'powers':{'moderate':['board']},'policies':{'approval':{" APPROVAL "}},'tracks':{'motion':{" \
    "'managers':['board'],'steps':[{'name':'vote','kind':'vote','policy':'majority',"             \
    "'open_for':86400000" step_ "}]}}"

static void a_binding_vote_is_extended_once_within_its_track(void **state)
{
    (void)state;
    audited_adopt(FILE_WITH(",'extend':3600000"));
    OK("bob", "proposal.submit", SUBMIT("A", ""));
    unsigned long long first = deadline("A-vote");
    assert_int_equal(number_at("poll.get", "A-vote", "extend_until"), first + HOUR);
    REFUSED("not_chair", "extend_not_manager", "cy", "poll.extend", EXTEND("A-vote"), first + 1);
    REFUSED("bad_value", "extend_too_far", "ann", "poll.extend", EXTEND("A-vote"),
            first + HOUR + 1);
    OK("ann", "poll.extend", EXTEND("A-vote"), first + HOUR / 2);
    REFUSED("limit_reached", "extend_too_often", "ann", "poll.extend", EXTEND("A-vote"),
            first + HOUR);
    tracks_expect_notices(&audited, "manager poll.extend");
    assert_int_equal(number_at("proposal.get", "A", "step.due"), first + HOUR / 2);
    tracks_pass(&audited, DAY + 1);
    audited_vote("A-vote", "A", 3);
    tracks_pass(&audited, HOUR);
    tracks_pass(&audited, 1);
    expect("proposal.get", "{'id':'A'}", "stage", "'accepted'");
    machine_audit_finish(&audited);
}

/* The auditor reads such a poll from the state at the end of the entry. */
static void a_vote_is_extended_in_the_entry_that_opens_it(void **state)
{
    (void)state;
    audited_adopt(FILE_WITH(",'extend':3600000"));
    machine_add(&audited, "bob", "proposal.submit", SUBMIT("A", ""));
    machine_add(&audited, "ann", "poll.extend", EXTEND("A-vote"),
                (unsigned long long)(machine_now(&audited) + DAY + HOUR));
    machine_apply_batch(&audited, NULL);
    machine_expect_at(audited.replies, "1.code", "'ok'");
    machine_audit_finish(&audited);
}

static void other_binding_votes_keep_their_deadline(void **state)
{
    (void)state;
    audited_adopt(FILE_WITH(""));
    OK("bob", "proposal.submit", SUBMIT("A", ""));
    REFUSED("not_chair", "extend_binding", "ann", "poll.extend", EXTEND("A-vote"),
            deadline("A-vote") + 1);
    json_t *file = audited_file_with(
        "'tracks':{'motion':{'steps':[{'name':'vote','kind':'vote','policy':'majority',"
        "'open_for':86400000,'extend':1000}]}}");
    REFUSED("bad_value", "file_extend_unmanaged", "chair", "constitution.apply", "%s",
            constitution_body(&audited, file));
}

static void the_auditor_disputes_an_extension_beyond_the_track(void **state)
{
    (void)state;
    audited_adopt(FILE_WITH(",'extend':1000"));
    audited_amend_secretly(FILE_WITH(",'extend':3600000"));
    OK("bob", "proposal.submit", SUBMIT("A", ""));
    unsigned long long first = deadline("A-vote");
    audited_hold_back();
    OK("ann", "poll.extend", EXTEND("A-vote"), first + HOUR);
    audited_expect_broken(NULL, "cause", "may not have this deadline");
}

static void a_straw_poll_belongs_to_its_opener(void **state)
{
    (void)state;
    audited_adopt(FILE_WITH(""));
    open_as("cy", "approval", 1);
    REFUSED("not_chair", "straw_of_other", "dee", "poll.extend", EXTEND("p"), deadline("p") + 1);
    REFUSED("not_chair", "straw_of_other", "dee", "poll.withdraw", WITHDRAW("c"));
    OK("cy", "poll.extend", EXTEND("p"), deadline("p") + 1);
    OK("cy", "poll.withdraw", WITHDRAW("c"));
    cast("dee", "['a']");
    REFUSED("not_author", "withdraw_not_candidate", "cy", "poll.withdraw", WITHDRAW("b"));
    OK("bob", "poll.withdraw", WITHDRAW("b"));
    OK("cy", "poll.close", "{'id':'p'}");
    machine_refused(&audited, "not_chair", "dee", "decision.state", STATE("p"), "Mine");
    OK("cy", "decision.state", STATE("p"), "By the opener");
    OK("ann", "decision.state", STATE("p"), "By a moderator");
    machine_audit_finish(&audited);
}

/* --- Statements --- */

static void a_correction_keeps_the_earlier_statements(void **state)
{
    (void)state;
    static const char decision[] = "{'poll':'p','question':'q'}";
    open_election(APPROVAL, 1);
    cast("cy", "['b']");
    REFUSED("not_found", "statement_undecided", "chair", "decision.state", STATE("p"), "Early");
    OK("chair", "poll.close", "{'id':'p'}");
    REFUSED("not_chair", "author_not_chair", "ann", "decision.state", STATE("p"), "Mine");
    OK("chair", "decision.state", STATE("p"), "A won");
    OK("chair", "decision.state", STATE("p"), "B won");
    expect("decision.get", decision, "statement.text", "'B won'");
    expect("decision.get", decision, "earlier_statements.0.text", "'A won'");
    expect("decision.get", decision, "tally.result.winners", "['b']");
    expect("decision.list", "{}", "items.0.statement.by", "'chair'");
    for (unsigned i = 2; i < 10; i++) {
        OK("chair", "decision.state", STATE("p"), "Again");
    }
    REFUSED("limit_reached", "statements_full", "chair", "decision.state", STATE("p"), "Last");
    OK("chair", "member.update", "{'id':'ann','add_roles':['chair']}");
    OK("ann", "decision.state", STATE("p"), "Another chair can still answer");
    machine_audit_finish(&audited);
}

/* --- Names, kinds and the logo --- */

static void members_correct_their_names_three_times_a_day(void **state)
{
    (void)state;
    OK("ann", "member.rename", "{'name':'Ann Sample'}");
    machine_expect_at(audited.events, "0.was", "'ann'");
    OK("ann", "member.rename", "{'name':'Ann Example'}");
    OK("ann", "member.rename", "{'name':'Ann Exemplar'}");
    REFUSED("limit_reached", "renames_day_full", "ann", "member.rename", "{'name':'Ann'}");
    audited_adopt("");
    tracks_pass(&audited, DAY);
    OK("ann", "member.rename", "{'name':'Ann'}");
    expect("member.get", "{'id':'ann'}", "name", "'Ann'");
    machine_audit_finish(&audited);
}

static void the_kind_can_be_corrected(void **state)
{
    (void)state;
    OK("chair", "member.update", "{'id':'ann','kind':'person'}");
    expect("member.get", "{'id':'ann'}", "kind", "'person'");
    REFUSED("bad_value", "kind_needs_model", "chair", "member.update",
            "{'id':'ann','kind':'model'}");
    audited_adopt("'powers':{'rules':['board'],'membership':['board'],'group:board':['board']}");
    machine_refused(&audited, "not_chair", "cy", "member.update", "{'id':'ann','kind':'service'}");
    OK("bob", "member.update", "{'id':'ann','kind':'model','model':'m1'}");
    expect("member.get", "{'id':'ann'}", "kind", "'model'");
    machine_audit_finish(&audited);
}

static void the_group_has_a_name_and_a_logo(void **state)
{
    (void)state;
    REFUSED("not_chair", "author_not_chair", "ann", "cluster.describe", "{'name':'Mine'}");
    REFUSED("bad_request", "describe_nothing", "chair", "cluster.describe", "{}");
    REFUSED("bad_value", "logo_format", "chair", "cluster.describe", "{'logo':'hex:3c7376673e'}");
    OK("chair", "cluster.describe", "{'name':'Garden','logo':'hex:ffd8ffe0'}");
    expect("cluster.get", "{}", "name", "'Garden'");
    expect("cluster.logo", "{}", "type", "'image/jpeg'");
    audited_adopt("'powers':{'nodes':['board']}");
    machine_refused(&audited, "not_chair", "chair", "cluster.describe", "{'name':'Mine'}");
    OK("bob", "cluster.describe", "{'logo':'hex:'}");
    tracks_expect_notices(&audited, "act cluster.describe");
    expect("cluster.get", "{}", "name", "'Garden'");
    expect("cluster.logo", "{}", "type", "null");
    machine_audit_finish(&audited);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(descriptions_are_kept_within_their_limits),
        AUDITED_TEST(version_4_knows_none_of_it),
        AUDITED_TEST(a_poll_from_version_2_can_be_extended_after_the_upgrade),
        AUDITED_TEST(approvals_of_the_others_still_count),
        AUDITED_TEST(scores_of_the_others_still_count),
        AUDITED_TEST(rankings_skip_the_withdrawn),
        AUDITED_TEST(transferable_votes_begin_at_the_next_preference),
        AUDITED_TEST(nobody_wins_if_all_papers_rank_only_the_withdrawn),
        AUDITED_TEST(a_chair_withdraws_options_only_before_the_first_ballot),
        AUDITED_TEST(a_withdrawal_reopens_a_settled_outcome),
        AUDITED_TEST(a_chair_extends_three_times_and_only_before_the_deadline),
        AUDITED_TEST(a_binding_vote_is_extended_once_within_its_track),
        AUDITED_TEST(a_vote_is_extended_in_the_entry_that_opens_it),
        AUDITED_TEST(other_binding_votes_keep_their_deadline),
        AUDITED_TEST(the_auditor_disputes_an_extension_beyond_the_track),
        AUDITED_TEST(a_straw_poll_belongs_to_its_opener),
        AUDITED_TEST(a_correction_keeps_the_earlier_statements),
        AUDITED_TEST(members_correct_their_names_three_times_a_day),
        AUDITED_TEST(the_kind_can_be_corrected),
        AUDITED_TEST(the_group_has_a_name_and_a_logo),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
