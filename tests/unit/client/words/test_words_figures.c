/* Tests the sentences that explain the arithmetic of a decision. The votes and the needed numbers
 * were counted by hand, by the rules in docs/reference/SEMANTICS.md. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/words/figures.h"
#include "unit/support/machine_json.h"

/* Expects these sentences for a tally. */
static void expect(const char *tally, const char *texts)
{
    struct scope scope = {0};
    struct answer value = answer_own(&scope, machine_json("%s", tally));
    machine_expect(words_arithmetic(words_question(value, true)).json, "%s", texts);
    scope_clear(&scope);
}

/* 3 yes, 1 no, 2 abstain, 2 did not vote. */
#define VOTES                                                             \
    "'method': 'yesno', 'yes': [3, 3], 'no': [1, 1], 'abstain': [2, 2], " \
    "'roll': {'heads': 8, 'weight': 8}, "

static void support_has_three_bases(void **state)
{
    (void)state;
    expect("{" VOTES "'rule': {'pass': [1, 2, '>']}, 'verdict': {'support': [3, 4], "
           "'passes': true}}",
           "['6 of 8 voted (75 %)', '3 of 4 in favour, 3 needed (2 abstained)']");
    expect("{" VOTES "'rule': {'pass': [1, 2, '>']}, 'verdict': {'support': [3, 6], "
           "'passes': false}}",
           "['6 of 8 voted (75 %)', '3 of 6 in favour, 4 needed (2 abstained)']");
    expect("{" VOTES "'rule': {'pass': [1, 2, '>']}, 'verdict': {'support': [3, 8], "
           "'passes': false}}",
           "['6 of 8 voted (75 %)', '3 of 8 in favour, 5 needed (2 abstained)']");
}

static void ties_and_nothing_do_not_pass(void **state)
{
    (void)state;
    expect("{'method': 'yesno', 'yes': [1, 1], 'no': [1, 1], 'roll': {'heads': 2, 'weight': 2}, "
           "'rule': {'pass': [1, 2, '>=']}, 'verdict': {'support': [1, 2], 'passes': false}}",
           "['2 of 2 voted (100 %)', '1 of 2 in favour, 1 needed, but a tie does not pass']");
    expect("{'method': 'yesno', 'no': [2, 2], 'roll': {'heads': 2, 'weight': 2}, "
           "'rule': {'pass': [0, 1, '>=']}, 'verdict': {'support': [0, 2], 'passes': false}}",
           "['2 of 2 voted (100 %)', '0 of 2 in favour, 1 needed']");
}

/* In the first tally, ten scores sum to 57 of 100 points. In the second one, 12 of 20 points are
 * exactly enough. */
static void scores_are_points(void **state)
{
    (void)state;
    expect("{'method': 'score', 'scored': [10, 10], 'roll': {'heads': 10, 'weight': 10}, "
           "'rule': {'pass': [60, 100, '>=']}, 'verdict': {'support': [57, 100], 'passes': false}}",
           "['10 of 10 voted (100 %)', '57 of 100 points, 60 needed']");
    expect("{'method': 'score', 'scored': [2, 2], 'roll': {'heads': 2, 'weight': 2}, "
           "'rule': {'pass': [60, 100, '>=']}, 'verdict': {'support': [12, 20], 'passes': true}}",
           "['2 of 2 voted (100 %)', '12 of 20 points, 12 needed']");
}

/* One member with weight 9 votes yes. Three members with weight 1 do not vote. */
static void quorums_by_heads_and_weight(void **state)
{
    (void)state;
    expect("{'method': 'yesno', 'yes': [1, 9], 'roll': {'heads': 4, 'weight': 12}, "
           "'rule': {'pass': [1, 2, '>'], 'quorum': [1, 3, 'weight']}, "
           "'verdict': {'support': [9, 9], 'passes': true, 'quorum': [9, 12], 'quorum_met': true}}",
           "['1 of 4 voted (25 %), by weight 9 of 12, quorum of 4 met', "
           "'9 of 9 in favour by weight, 5 needed']");
    expect("{'method': 'yesno', 'yes': [1, 1], 'roll': {'heads': 3, 'weight': 3}, "
           "'rule': {'pass': [1, 2, '>'], 'quorum': [1, 2, 'heads']}, "
           "'verdict': {'support': [1, 1], 'passes': true, 'quorum': [1, 3], 'quorum_met': false}}",
           "['1 of 3 voted (33 %), quorum of 2 missed', '1 of 1 in favour, 1 needed']");
}

/* 5 of 10 members of a class veto, and one approval by experts is missing. */
static void vetoes_and_experts(void **state)
{
    (void)state;
    expect("{'method': 'score', 'scored': [10, 10], 'roll': {'heads': 10, 'weight': 10}, "
           "'rule': {'pass': [60, 100, '>='], 'veto': {'class': 'general', 'reject': [80, 100], "
           "'revise': [50, 100]}, 'experts': {'domain': 'law', 'approvals': 2, 'objections': 0}}, "
           "'verdict': {'support': [64, 100], 'passes': true, 'veto': [5, 10], 'approvals': 1, "
           "'objections': 1}}",
           "['10 of 10 voted (100 %)', '5 of 10 in the group general vetoed, 5 needed to return it "
           "and 8 to reject it', "
           "'64 of 100 points, 60 needed', "
           "'1 approval by experts in law, 2 needed, and 1 objection, 0 allowed']");
    expect("{'method': 'yesno', 'yes': [1, 1], 'roll': {'heads': 1, 'weight': 1}, "
           "'rule': {'pass': [1, 2, '>'], 'veto': {'class': 'board', 'reject': [1, 2], "
           "'revise': [1, 2]}}, 'verdict': {'support': [1, 1], 'passes': true, 'veto': [0, 0]}}",
           "['1 of 1 voted (100 %)', 'nobody in the group board could veto', "
           "'1 of 1 in favour, 1 needed']");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(support_has_three_bases), cmocka_unit_test(ties_and_nothing_do_not_pass),
        cmocka_unit_test(scores_are_points),       cmocka_unit_test(quorums_by_heads_and_weight),
        cmocka_unit_test(vetoes_and_experts),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
