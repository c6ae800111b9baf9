/* Tests the hints that voters get about the reasons in their ballot. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "tools/conclave/shared/ballots/reasons.h"

static struct scope scope; /* owns the drafts and texts of a test */

static const char poll_text[] =
    "{\"title\":\"Team lunch\",\"questions\":["
    "{\"question\":\"pizza\",\"title\":\"Shall we order pizza for the lunch on Friday?\","
    "\"proposal\":null,\"rule\":{}},"
    "{\"question\":\"P-1\",\"title\":\"Nightly tests for the build\",\"proposal\":\"P-1\","
    "\"rule\":{\"rationale\":{\"mode\":\"required\",\"sections\":[\"Risk:\",\"Cost:\"]}}}]}";

static const char ballots_text[] =
    "{\"items\":["
    "{\"member\":\"ann\",\"answers\":[{\"q\":\"P-1\",\"why\":null},"
    "{\"q\":\"pizza\",\"why\":\"one two three four five six seven eight nine ten\"}]},"
    "{\"member\":\"bob\",\"answers\":[{\"q\":\"pizza\",\"why\":\"Pizza is what we had last Friday "
    "already.\"}]},"
    "{\"member\":\"carl\",\"answers\":[{\"q\":\"P-1\",\"why\":\"one two three four five six\"}]}]}";

/* Expects this hint for a reason given by bob, or "" for no hint. */
static void expect_hint(const char *question, const char *why, const char *expected)
{
    struct cli cli = {.author = "bob"};
    struct reasons reasons = {.cli = &cli,
                              .poll = answer_own(&scope, json_loads(poll_text, 0, NULL)),
                              .ballots = answer_own(&scope, json_loads(ballots_text, 0, NULL)),
                              .is_hint = true,
                              .asked = true};
    struct draft draft;
    struct reason_measures measures;
    assert_true(reasons.poll.json != NULL && reasons.ballots.json != NULL);
    draft_init(&draft, &scope, "lunch");
    struct draft_answer *answer = draft_answer(&draft, slice_of_text(question));
    assert_non_null(answer);
    draft_set_why(&draft, answer, why);
    assert_true(reasons_measure(&reasons, "lunch", answer, &measures));
    assert_string_equal(reasons_hint(&scope, &measures), expected);
    scope_clear(&scope);
}

static void each_finding_has_a_hint(void **state)
{
    (void)state;
    expect_hint("pizza", "Friday is bad, because many of us are out.", "");
    expect_hint("pizza", "One two three four five six seven eight nine ten!",
                "your reason is the same as ann's: what decided it for you?");
    /* The texts share 8 of 10 word pairs, as in test_quality_texts.c. */
    expect_hint("pizza", "one two three four five six seven eight nine eleven",
                "your reason is 80 % the same as ann's: what decided it for you?");
    expect_hint("pizza", "too much cheese too much cheese too much cheese",
                "your reason repeats itself: a shorter one says as much");
    expect_hint("pizza", "...", "your reason has no words: a sentence helps others to follow you");
    expect_hint("pizza", "No.",
                "your reason has only 1 word: a sentence helps others to follow you");
    expect_hint(
        "pizza", "This is a great idea and I fully support it.",
        "your reason names nothing from the question or its proposal: what decided your answer?");
    expect_hint("P-1", "Risk: none for the nightly build. Cost:",
                "1 section of your reason has no text of its own");
}

static void own_and_other_reasons_are_not_compared(void **state)
{
    (void)state;
    /* This is the reason in bob's earlier ballot. */
    expect_hint("pizza", "Pizza is what we had last Friday already.", "");
    /* The texts share only 5 of 11 word pairs. */
    expect_hint("pizza", "one two three four five six and pizza", "");
}

/* A reason is not vague if it shares no term with the proposal's title, because it may share terms
 * with the proposal's text. */
static void a_title_does_not_make_a_reason_vague(void **state)
{
    (void)state;
    expect_hint("P-1", "Risk: it is a good idea. Cost: we have what it takes.", "");
}

static void other_questions_are_not_measured(void **state)
{
    (void)state;
    struct cli cli = {.author = "bob"};
    struct reasons reasons = {
        .cli = &cli, .poll = answer_own(&scope, json_loads(poll_text, 0, NULL)), .asked = true};
    char why[] = "Because.";
    const struct draft_answer answer = {.question = "soup", .why = why};
    struct reason_measures measures;
    assert_false(reasons_measure(&reasons, "lunch", &answer, &measures));
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_finding_has_a_hint),
        cmocka_unit_test(own_and_other_reasons_are_not_compared),
        cmocka_unit_test(a_title_does_not_make_a_reason_vague),
        cmocka_unit_test(other_questions_are_not_measured),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
