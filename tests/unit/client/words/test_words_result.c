/* Tests the sentences about the results of questions with several options. test_cli_count.c has
 * whole elections. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/words/delegation.h"
#include "client/words/outcome.h"
#include "client/words/result.h"
#include "unit/support/machine_json.h"

static struct scope scope;

/* Expects a list of texts, and releases it. */
static void expect(struct answer found, const char *texts)
{
    machine_expect(found.json, "%s", texts);
    scope_clear(&scope);
}

static void expect_result(const char *tally, bool final, const char *texts)
{
    expect(words_result(words_question(answer_own(&scope, machine_json("%s", tally)), final)),
           texts);
}

#define OPTIONS "'options': [{'id': 'a'}, {'id': 'b'}, {'id': 'c'}], "

/* a has 6 of 6 approvals, and b and c have 3 each. b is listed before c. */
static void the_listed_order_resolves_a_tie(void **state)
{
    (void)state;
    expect_result("{'method': 'approval', 'seats': 2, " OPTIONS
                  "'rule': {'pass': [2, 5, '>=']}, 'verdict': {'outcome': 'passed'}, "
                  "'result': {'leading': ['a', 'b'], 'passes': ['a', 'b', 'c'], 'of': 6, "
                  "'ties': [{'where': 'last seats', 'options': ['b', 'c'], 'seats': 1, "
                  "'by': 'listed', 'to': ['b']}]}, "
                  "'tiebreaks': [{'where': 'last seats', 'options': ['b', 'c'], 'seats': 1, "
                  "'by': 'listed', 'to': ['b']}]}",
                  true,
                  "['a and b won (tie broken by the listed order)', "
                  "'b and c were tied for 1 seat: b is listed first and wins']");
}

/* Each of a and b has one first preference, and the quota is 2. */
static void stv_names_ties_and_a_missed_quota(void **state)
{
    (void)state;
    expect_result(
        "{'method': 'stv', 'seats': 1, " OPTIONS "'verdict': {'outcome': 'passed'}, "
        "'result': {'leading': ['a'], 'quota': 2, 'stages': [{}, {'votes': {'a': 100000}}], "
        "'ties': [{'where': 'stage 2', 'options': ['a', 'b'], 'by': 'listed', 'out': ['b']}]}, "
        "'tiebreaks': [{'where': 'stage 2', 'options': ['a', 'b'], 'by': 'listed', 'out': ['b']}]}",
        true,
        "['a won (tie broken by the listed order)', "
        "'a did not reach the quota, but no other option was left', "
        "'a and b were tied at stage 2: b is listed last, so it went out']");
    expect_result(
        "{'method': 'stv', 'seats': 1, " OPTIONS
        "'verdict': {'outcome': 'passed'}, 'tiebreaks': [], "
        "'result': {'leading': ['a'], 'quota': 2, 'stages': [{}, {'votes': {'a': 200000}}], "
        "'ties': [{'where': 'stage 2', 'options': ['b', 'c'], 'by': 'listed', 'out': ['c']}]}}",
        true, "['a won']");
}

/* Two of four ballots approve a. Half is enough, but not with as many against. */
static void a_tie_does_not_pass(void **state)
{
    (void)state;
    expect_result("{'method': 'approval', 'seats': 1, 'scored': [4, 4], " OPTIONS
                  "'rule': {'pass': [1, 2, '>=']}, 'verdict': {'outcome': 'failed'}, "
                  "'result': {'approvals': {'a': 2}, 'of': 4}}",
                  true, "['no option has the 3 votes that are needed: a tie does not pass']");
}

/* a has the share that the rule asks for, but loses to "none of these", or is removed. */
static void other_failures_are_not_called_ties(void **state)
{
    (void)state;
    static const char *const results[] = {
        "{'approvals': {'a': 1}, 'none': 4, 'of': 5}",
        "{'approvals': {'a': 5}, 'leading': ['a'], 'of': 5}",
    };
    for (size_t i = 0; i < sizeof results / sizeof *results; i++) {
        json_t *tally =
            machine_json("{'method': 'approval', 'rule': {'pass': [0, 1, '>']}, " OPTIONS
                         "'verdict': {'outcome': 'failed'}, 'result': %s}",
                         results[i]);
        assert_string_equal(words_tie_note(answer_own(&scope, tally)), "");
        scope_clear(&scope);
    }
}

/* There are 7 ballots, and 3 of them approve a. More than half is needed, which is 4. */
static void nothing_passes(void **state)
{
    (void)state;
    expect_result("{'method': 'approval', 'seats': 1, " OPTIONS
                  "'rule': {'pass': [1, 2, '>']}, 'verdict': {'outcome': 'failed'}, "
                  "'result': {'leading': [], 'passes': [], 'of': 7, 'ties': []}}",
                  true, "['no option has the 4 votes that are needed']");
    expect_result("{'method': 'ranked', 'seats': 1, 'none': 'Stay', " OPTIONS
                  "'rule': {'pass': [1, 2, '>']}, 'verdict': {'outcome': 'failed'}, "
                  "'result': {'leading': [], 'passes': [], 'ties': [], 'order': [], "
                  "'pairs': {'a': {'none': 1}, 'b': {'none': 2}, 'c': {'none': 0}}}}",
                  true,
                  "['no option is preferred to \\\"Stay\\\" by enough voters', "
                  "'a and b are out: too few voters prefer them to \\\"Stay\\\"', "
                  "'c is out: nobody ranked it']");
}

/* With two of three options passing for three seats, one seat stays open. */
static void seats_stay_open(void **state)
{
    (void)state;
    expect_result("{'method': 'approval', 'seats': 3, " OPTIONS
                  "'rule': {'pass': [1, 2, '>']}, 'verdict': {'outcome': 'passed'}, "
                  "'result': {'leading': ['a', 'b'], 'passes': ['a', 'b'], 'of': 9, 'ties': []}}",
                  true,
                  "['a and b won: no other option has the 5 votes that are needed; 1 seat stays "
                  "open']");
}

/* Ten ballots compare a with b, and one compares z with b: nothing is known about a and z. */
static void nobody_compared_the_first_ones(void **state)
{
    (void)state;
    expect_result(
        "{'method': 'ranked', 'seats': 1, "
        "'options': [{'id': 'a'}, {'id': 'b'}, {'id': 'z'}], 'rule': {}, "
        "'verdict': {'outcome': 'tied'}, "
        "'result': {'leading': [], 'sure': [], 'passes': ['a', 'b', 'z'], "
        "'order': [['a', 'z'], ['b']], "
        "'pairs': {'a': {'b': 10, 'z': 0}, 'b': {'a': 0, 'z': 0}, 'z': {'a': 0, 'b': 1}}, "
        "'ties': [{'where': 'order', 'options': ['a', 'z'], 'place': 1}, "
        "{'where': 'last seats', 'options': ['a', 'z'], 'seats': 1, 'by': 'nobody', "
        "'to': []}]}}",
        true,
        "['no ballot prefers one of a and z to the other', "
        "'a and z are tied for 1 seat, and no rule for ties was declared, so nothing is "
        "decided', 'to decide, vote again on a and z, or on all options']");
}

/* a beats b 6 to 3 and c 7 to 2, and b beats c 5 to 4. */
static void ranked_seats_follow_the_order(void **state)
{
    (void)state;
    expect_result("{'method': 'ranked', 'seats': 2, " OPTIONS
                  "'rule': {}, 'verdict': {'outcome': 'passed'}, "
                  "'result': {'leading': ['a', 'b'], 'passes': ['a', 'b', 'c'], 'ties': [], "
                  "'order': [['a'], ['b'], ['c']], 'pairs': {'a': {'b': 6, 'c': 7}, "
                  "'b': {'a': 3, 'c': 5}, 'c': {'a': 2, 'b': 4}}}}",
                  true,
                  "['a and b won', "
                  "'a beats every other option one to one, the closest one (b) 6 to 3', "
                  "'the 2 seats go to the first options in the order']");
}

static void gates_do_not_choose_another_option(void **state)
{
    (void)state;
    static const char *const tally =
        "{'method': 'score', 'seats': 1, " OPTIONS
        "'rule': {'pass': [1, 2, '>']}, 'verdict': {'outcome': 'rejected_by_veto'}, "
        "'result': {'leading': ['b'], 'passes': ['a', 'b'], 'of': 30, 'ties': []}}";
    expect_result(tally, true,
                  "['b came first, but vetoes reject the result, and no other option moves up']");
    expect_result(tally, false, "['b would come first, but vetoes would reject the result']");
}

static void delegations_that_did_not_count_have_reasons(void **state)
{
    (void)state;
    json_t *delegation =
        machine_json("{'steps': 1, 'quorum': true, 'carried': [3, 5], "
                     "'lost': {'no_ballot': 1, 'not_on_roll': 0, 'circle': 2, 'too_far': 0, "
                     "'revoked': 0}, 'carriers': [{'member': 'bob', 'heads': 2, 'weight': 4}, "
                     "{'member': 'ada', 'heads': 1, 'weight': 1}]}");
    expect(words_delegation(answer_borrow(&scope, delegation), true),
           "['delegates voted for 3 absent members (weight 5): bob for 2 (weight 4), ada for 1', "
           "'3 delegations did not count: 1 because the delegate did not vote, 2 because the "
           "delegations form a circle']");
    expect(words_delegation(answer_borrow(&scope, NULL), true), "[]");
    json_decref(delegation);
}

/* b and c are equal at the second stage, and c is listed last. */
static void stages_name_their_ties(void **state)
{
    (void)state;
    json_t *tally = machine_json(
        "{'result': {'quota': 3, 'ties': [{'where': 'stage 2', 'options': ['b', 'c'], "
        "'by': 'listed', 'out': ['c']}], 'stages': ["
        "{'what': 'first preferences', 'votes': {'a': 200000, 'b': 100000, 'c': 100000}, "
        "'spent': 0, 'lost': 0, 'elected': []}, "
        "{'what': 'exclusion of c', 'votes': {'a': 250000, 'b': 100000, 'c': 0}, "
        "'spent': 50000, 'lost': 0, 'elected': []}]}}");
    expect(words_stages(words_question(answer_borrow(&scope, tally), true)),
           "['stage 1: first preferences: nobody has the quota', "
           "'stage 2: c goes out with the fewest votes (1, like b, but it is listed last), which "
           "move on (a +0.5, 0.5 to nobody)']");
    json_decref(tally);
}

/* Returns a question of a poll that has ended, as the pages show it. */
static struct words_question titled(const char *method, const char *fields)
{
    json_t *tally = machine_json("{'method': '%s', 'seats': 1, 'options': [{'id': 'fox', 'title': "
                                 "'FOX'}, {'id': 'owl', 'title': 'OWL'}], %s}",
                                 method, fields);
    return (struct words_question){answer_own(&scope, tally), true, WORDS_TITLES};
}

static void the_pages_get_titles(void **state)
{
    (void)state;
    struct words_question stv = titled(
        "stv",
        "'verdict': {'outcome': 'passed'}, 'result': {'leading': ['fox'], 'quota': 2, 'stages': "
        "[{'votes': {'fox': 100000, 'owl': 100000}}, {'what': 'exclusion of owl', 'votes': {'fox': "
        "100000}, 'spent': 100000, 'elected': ['fox']}], 'ties': [{'where': 'stage 2', 'options': "
        "['fox', 'owl'], 'by': 'listed', 'out': ['owl']}]}, 'tiebreaks': [{'where': 'stage 2', "
        "'options': ['fox', 'owl'], 'by': 'listed', 'out': ['owl']}]");
    assert_string_equal(words_reason(stv), "“FOX” won (tie broken by the listed order)");
    assert_string_equal(answer_text(words_result(stv), "1"),
                        "“FOX” did not reach the quota, but no other option was left");
    assert_string_equal(words_stage(stv, 1),
                        "“OWL” goes out with the fewest votes (1, like “FOX”, but it is listed "
                        "last), but no ballot names another one that is still in, so no more "
                        "options are left than seats, and “FOX” is elected");
    scope_clear(&scope);
}

/* 2 of 4 reach "at least half", so only the tie lets the option fail. They miss "more than half".
 */
static void a_tie_is_named_only_if_it_decides(void **state)
{
    (void)state;
#define HALF                                                                                   \
    "'verdict': {'outcome': 'failed'}, 'scored': [4, 4], 'result': {'approvals': {'fox': 2}, " \
    "'of': 4}, "
    assert_string_equal(words_reason(titled("approval", HALF "'rule': {'pass': [1, 2, '>=']}")),
                        "no option has the 3 votes that are needed: a tie does not pass");
    assert_string_equal(words_reason(titled("approval", HALF "'rule': {'pass': [1, 2, '>']}")),
                        "no option has the 3 votes that are needed");
    scope_clear(&scope);
}

static void options_are_out_only_after_somebody_has_ranked_one(void **state)
{
    (void)state;
#define NOBODY \
    "'none': 'Neither', 'rule': {'pass': [1, 2, '>']}, 'verdict': {'outcome': 'failed'}, "
    expect(words_result(titled("ranked", NOBODY "'result': {'passes': [], 'pairs': {}}")),
           "['no option is preferred to “Neither” by enough voters']");
    expect(words_result(titled("ranked", NOBODY "'result': {'passes': [], 'pairs': {'fox': {'owl': "
                                                "1}, 'none': {'fox': 1, 'owl': 1}}}")),
           "['no option is preferred to “Neither” by enough voters', '“FOX” is out: 0 prefer it to "
           "“Neither”, and 1 the reverse', '“OWL” is out: nobody ranked it']");
}

/* The verdict already includes the votes that delegates carried. */
static void votes_by_delegates_count_once(void **state)
{
    (void)state;
    json_t *tally = machine_json(
        "%s", "{'method': 'yesno', 'yes': [4, 4], 'no': [1, 1], 'carried': {'yes': [1, 1], 'no': "
              "[1, 1]}, 'roll': {'heads': 10, 'weight': 10}, 'rule': {'pass': [1, 2, '>']}, "
              "'verdict': {'outcome': 'passed', 'passes': true, 'support': [5, 7]}}");
    assert_string_equal(words_reason(words_question(answer_own(&scope, tally), true)),
                        "5 of 7 in favour, 4 needed");
    scope_clear(&scope);
}

static void a_skipped_candidate_has_not_won(void **state)
{
    (void)state;
    json_t *tally = machine_json(
        "{'method': 'approval', 'seats': 2, " OPTIONS "'verdict': {'outcome': 'passed'}, "
        "'result': {'leading': ['a', 'b']}, 'election': {'seated': ['a', 'c'], 'skipped': ['b']}}");
    struct words_question question = words_question(answer_own(&scope, tally), true);
    assert_string_equal(words_mark(question, "a"), "won");
    assert_string_equal(words_mark(question, "b"), "skipped");
    assert_string_equal(words_mark(question, "c"), "won");
    assert_string_equal(words_winners(question),
                        "a and b won; skipped, because of the cap or because they cannot take a "
                        "seat: b; elected: a and c");
    scope_clear(&scope);
}

static void the_track_says_what_follows_a_binding_tie(void **state)
{
    (void)state;
#define TIED                                                                        \
    "'method': 'approval', 'seats': 1, " OPTIONS "'verdict': {'outcome': 'tied'}, " \
    "'result': {'ties': [{'options': ['a', 'b'], 'seats': 1, 'by': 'nobody'}]}}"
#define TIE \
    "'a and b are tied for 1 seat, and no rule for ties was declared, so nothing is decided'"
#define AFTER(next_) "{'after_tie': {'next': '" next_ "', 'step': 'casting-vote'}, " TIED
    expect_result(AFTER("vote"), true,
                  "['a and b are tied for 1 seat, so a vote on the tied options follows in the "
                  "step “casting vote”']");
    expect_result(AFTER("rejected"), true,
                  "['a and b are tied for 1 seat, so the proposal was rejected']");
    expect_result(AFTER("a_later_word"), true, "[" TIE "]");
    expect_result("{'constitution': 1, 'straw': true, " TIED, true,
                  "['a and b are tied', 'to decide, vote again on a and b, or on all options']");
}

static void an_enacted_amendment_is_not_called_unenacted(void **state)
{
    (void)state;
#define PASSED "{'outcome': 'passed', 'in_force': false, 'tally': {'effects': [{'%s': {}}]}}"
    struct answer amendment = answer_own(&scope, machine_json(PASSED, "proposal.amend"));
    struct answer other = answer_own(&scope, machine_json(PASSED, "group.add"));
    assert_string_equal(words_force(amendment), "");
    assert_string_equal(words_force(other), words_say(&scope, "outcome.not_enacted"));
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_listed_order_resolves_a_tie),
        cmocka_unit_test(stv_names_ties_and_a_missed_quota),
        cmocka_unit_test(a_tie_does_not_pass),
        cmocka_unit_test(other_failures_are_not_called_ties),
        cmocka_unit_test(nothing_passes),
        cmocka_unit_test(seats_stay_open),
        cmocka_unit_test(nobody_compared_the_first_ones),
        cmocka_unit_test(ranked_seats_follow_the_order),
        cmocka_unit_test(gates_do_not_choose_another_option),
        cmocka_unit_test(delegations_that_did_not_count_have_reasons),
        cmocka_unit_test(stages_name_their_ties),
        cmocka_unit_test(the_pages_get_titles),
        cmocka_unit_test(a_tie_is_named_only_if_it_decides),
        cmocka_unit_test(options_are_out_only_after_somebody_has_ranked_one),
        cmocka_unit_test(votes_by_delegates_count_once),
        cmocka_unit_test(a_skipped_candidate_has_not_won),
        cmocka_unit_test(the_track_says_what_follows_a_binding_tie),
        cmocka_unit_test(an_enacted_amendment_is_not_called_unenacted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
