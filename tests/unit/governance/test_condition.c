/* Tests the language of conditions. The auditor's parser must accept the same texts. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "governance/tally/condition.h"
#include "proof/audit/condition.h"

static bool parse(const char *text, enum condition_scope scope, struct condition *condition,
                  struct condition_fault *fault)
{
    struct audit_condition audited;
    bool is_valid = condition_parse(slice_of_text(text), scope, condition, fault);
    if (audit_condition_parse(slice_of_text(text), scope == CONDITION_OF_REVIEW, &audited) !=
        is_valid) {
        fail_msg("the parsers disagree about \"%s\"", text);
    }
    return is_valid;
}

static void all_parts_are_read(void **state)
{
    (void)state;
    struct condition condition;
    struct condition_fault fault;
    assert_true(parse(" yes in by+abstain>=4 / 100 of roll in a:b  by weight else no_quorum ",
                      CONDITION_OF_VOTE, &condition, &fault));
    assert_int_equal(condition.left.count, 2);
    assert_int_equal(condition.left.terms[0].measure, MEASURE_YES);
    assert_true(slice_is_text(condition.left.terms[0].group, "by"));
    assert_int_equal(condition.left.terms[1].measure, MEASURE_ABSTAIN);
    assert_int_equal(condition.left.terms[1].group.size, 0);
    assert_int_equal(condition.comparison, CONDITION_AT_LEAST);
    assert_int_equal(condition.fraction.numerator, 4);
    assert_int_equal(condition.fraction.denominator, 100);
    assert_int_equal(condition.right.count, 1);
    assert_true(slice_is_text(condition.right.terms[0].group, "a:b"));
    assert_int_equal(condition.unit, CONDITION_WEIGHT);
    assert_int_equal(condition.outcome, TALLY_NO_QUORUM);

    assert_true(parse("approve >= 3 by affiliation", CONDITION_OF_REVIEW, &condition, &fault));
    assert_int_equal(condition.number, 3);
    assert_int_equal(condition.right.count, 0);
    assert_int_equal(condition.unit, CONDITION_AFFILIATIONS);
}

static void a_fault_has_a_position_and_a_cause(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        uint32_t position;
        const char *cause;
    } cases[] = {
        {"", 1, "expected a measure"},
        {"Yes > no", 1, "expected a measure"},
        {"approve > 1", 1, "expected a measure"},
        {"yes", 4, "expected +, <"},
        {"yes = 3", 5, "expected +, <"},
        {"yes - no > 3", 5, "expected +, <"},
        {"yes > = 3", 7, "expected a measure"},
        {"yes in > 3", 8, "expected the name of a group"},
        {"yes > 0.5", 7, "expected a whole number"},
        {"yes > 60% of roll", 9, "write a share as a fraction"},
        {"yes > 1/2", 10, "expected \"of\""},
        {"yes > 3/1 of no", 7, "a fraction is at most 1"},
        {"yes > 0/0 of no", 7, "a fraction is at most 1"},
        {"yes > 1/1000001 of no", 7, "a fraction is at most 1"},
        {"yes > 1000000000000000001", 7, "a number is at most"},
        {"yes > 18446744073709551617", 7, "a number is at most"},
        {"yes+no+yes+no+yes > 1", 15, "a sum has at most 4"},
        {"yes > no by heads", 13, "expected weight or affiliation"},
        {"yes > 1/2 of seats by weight", 20, "seats have neither"},
        {"score > 9 by affiliation", 11, "scores cannot"},
        {"yes + abstain > 2 by affiliation", 19, "a sum could count"},
        {"yes > no else passed", 15, "expected failed"},
        {"yes > no else failed by weight", 22, "expected the end"},
        {"yes > no\n", 9, "expected the end"},
        {"yes > no > veto", 10, "expected the end"},
    };
    struct condition condition;
    struct condition_fault fault;
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        assert_false(parse(cases[i].text, CONDITION_OF_VOTE, &condition, &fault));
        assert_memory_equal(fault.cause, cases[i].cause, strlen(cases[i].cause));
        assert_int_equal(fault.position, cases[i].position);
        assert_true(strlen(fault.cause) <= 64);
    }
    assert_false(parse("yes > 1", CONDITION_OF_REVIEW, &condition, &fault));
    assert_false(parse("approve > 1 else failed", CONDITION_OF_REVIEW, &condition, &fault));

    char text[CONDITION_TEXT_BYTES + 2];
    (void)snprintf(text, sizeof text, "%256s", "yes > no");
    assert_true(parse(text, CONDITION_OF_VOTE, &condition, &fault));
    (void)snprintf(text, sizeof text, "%257s", "yes > no");
    assert_false(parse(text, CONDITION_OF_VOTE, &condition, &fault));
}

/* `context` points to the counts of yes and of no. */
static uint64_t measure(const void *context, const struct condition_term *term,
                        enum condition_unit unit)
{
    (void)unit;
    return ((const uint64_t *)context)[term->measure == MEASURE_YES ? 0 : 1];
}

static uint64_t measure_audited(const void *context, const struct audit_term *term,
                                enum audit_unit unit)
{
    (void)unit;
    return ((const uint64_t *)context)[slice_is_text(term->measure, "yes") ? 0 : 1];
}

static void comparisons_are_exact(void **state)
{
    (void)state;
    static const struct {
        const char *text;
        uint64_t votes[2], needs;
        bool met;
    } cases[] = {
        {"yes >= 3", {2, 0}, 3, false},
        {"yes >= 3", {3, 0}, 3, true},
        {"yes > no", {2, 2}, 3, false},
        {"yes >= no", {0, 0}, 0, true},
        {"yes >= 0", {0, 0}, 0, true},
        {"yes >= 2/3 of yes + no", {4, 2}, 4, true},
        {"yes >= 2/3 of yes + no", {4, 3}, 5, false},
        {"yes > 2/3 of yes + no", {4, 2}, 5, false},
        {"yes >= 1/2 of no", {5, 0}, 0, false}, /* at least a fraction of 0 is never met */
        {"yes > 1/2 of no", {1, 0}, 1, true},
        {"yes < 1", {0, 0}, 0, true},
        {"yes < 1/2 of no", {2, 4}, 1, false},
        {"yes < 1/2 of no", {2, 5}, 2, true},
        {"yes <= 1/2 of no", {3, 5}, 2, false},
        {"yes <= 1/2 of no", {0, 0}, 0, true},
        /* Doubles and 64 bits would both get this wrong. */
        {"yes >= 999999/1000000 of no",
         {UINT64_C(999998999999999999), UINT64_C(1000000000000000000)},
         UINT64_C(999999000000000000),
         false},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct condition condition;
        struct condition_fault fault;
        struct condition_figures figures;
        struct audit_condition audited;
        assert_true(parse(cases[i].text, CONDITION_OF_VOTE, &condition, &fault));
        condition_test(&condition, measure, cases[i].votes, &figures);
        assert_int_equal(figures.have, cases[i].votes[0]);
        assert_int_equal(figures.needs, cases[i].needs);
        assert_int_equal(figures.met, cases[i].met);
        assert_true(audit_condition_parse(condition.text, false, &audited));
        assert_int_equal(audit_condition_met(&audited, measure_audited, cases[i].votes, NULL),
                         cases[i].met);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_parts_are_read),
        cmocka_unit_test(a_fault_has_a_position_and_a_cause),
        cmocka_unit_test(comparisons_are_exact),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
