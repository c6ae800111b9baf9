/* Forges histories in which the nodes have an affiliation that is not in the log. No outcome
 * changes, but the auditor must dispute the false affiliation, and each figure that counts it. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/core.h"
#include "unit/support/audited.h"
#include "unit/support/tracks.h"

#define POLICY(method_, condition_) \
    "'policies':{'firms':{'method':'" method_ "','conditions':['" condition_ "']}}"
#define STRAW(more_)                                                                         \
    "{'id':'s','title':'S','open_for_ms':1000,'questions':[{'id':'q','title':'Q','policy':'" \
    "firms'" more_ "}]}"

static void adopt_and_affiliate_ann_secretly(const char *changes)
{
    audited_adopt(changes);
    tracks_pass(&audited, 1); /* the sweep */
    auditor->proof_only = true;
    machine_ok(&audited, "ann", "member.affiliate", "{'affiliation':'Acme'}");
    auditor->proof_only = false;
}

/* Lets ann and bob give this answer. By the log they have one affiliation, and for the nodes two.
 */
static void expect_disputed_decision(const char *answer, const char *text)
{
    static const char *const voters[] = {"ann", "bob"};
    for (size_t i = 0; i < 2; i++) {
        machine_ok(&audited, voters[i], "ballot.cast", "{'poll':'s','answers':[{'q':'q','a':%s}]}",
                   answer);
    }
    tracks_pass(&audited, 1001);
    json_t *decision = machine_ask(&audited, "decision.get", "{'poll':'s','question':'q'}");
    assert_int_equal(machine_audit_publish(auditor, decision), CONCLAVE_NOT_PROVEN);
    json_decref(decision);
    assert_string_equal(audit_fault(auditor)->text, text);
}

static void a_false_affiliation_is_disputed(void **state)
{
    (void)state;
    adopt_and_affiliate_ann_secretly("");
    audited_hold_back();
    machine_ok(&audited, "chair", "group.remove", "{'group':'board','members':['ann']}");
    audited_expect_broken(NULL, "cause", "\"ann\" has another affiliation");
}

static void a_false_figure_of_a_vote_is_disputed(void **state)
{
    (void)state;
    adopt_and_affiliate_ann_secretly(POLICY("yesno", "yes >= 1 by affiliation"));
    machine_ok(&audited, "cy", "poll.open", STRAW(""));
    expect_disputed_decision("'yes'", "decision s/q has conditions.0.have = 2; its ballots say 1");
}

static void a_false_figure_of_a_dropped_option_is_disputed(void **state)
{
    (void)state;
    adopt_and_affiliate_ann_secretly(POLICY("approval", "yes > 1/2 of roll by affiliation"));
    machine_ok(&audited, "cy", "poll.open",
               STRAW(",'options':[{'id':'a','title':'A'},{'id':'b','title':'B'}]"));
    expect_disputed_decision("['a']", "decision s/q has dropped.b.of = 2; its ballots say 1");
}

static void a_false_figure_of_a_review_is_disputed(void **state)
{
    (void)state;
    adopt_and_affiliate_ann_secretly(
        MOTION("{'name':'check','kind':'review','by':['members'],'within':86400000,"
               "'conditions':['approve >= 3 by affiliation']}," CONSTITUTION_VOTE));
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    machine_ok(&audited, "ann", "proposal.review", "{'id':'p','verdict':'approve'}");
    audited_hold_back();
    machine_ok(&audited, "bob", "proposal.review", "{'id':'p','verdict':'approve'}");
    audited_expect_broken(NULL, "steps", "has conditions.0.have = 2; its verdicts say 1");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_false_affiliation_is_disputed),
        AUDITED_TEST(a_false_figure_of_a_vote_is_disputed),
        AUDITED_TEST(a_false_figure_of_a_dropped_option_is_disputed),
        AUDITED_TEST(a_false_figure_of_a_review_is_disputed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
