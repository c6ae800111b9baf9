/* Tests what the readers of terms, answers and results refuse. The inputs are written by hand. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <sodium.h>

#include "common/base/memory.h"
#include "common/base/numbers.h"
#include "common/hidden/secret_choices.h"
#include "common/hidden/secret_result.h"
#include "support/keyholders.h"
#include "unit/support/machine_json.h"

#define ZEROS     "00000000000000000000000000000000"
#define WORD(end) "'hex:" ZEROS "000000000000000000000000000000" end "'"
#define BASE      "'hex:5866666666666666666666666666666666666666666666666666666666666666'"
#define TRUSTEES  "['t1'," WORD("01") ",'ann'],['t2'," WORD("02") ",'ann']"

static struct terms terms;
static struct buffer packed;

/* Takes the value. The bytes are valid until the next call. */
static struct slice pack(json_t *value)
{
    buffer_clear(&packed);
    machine_pack(&packed, value);
    json_decref(value);
    return buffer_slice(&packed);
}

static enum conclave_code read_terms_with(size_t field, const char *value)
{
    json_t *fields = machine_json("[1,'hex:" ZEROS "','tea',1,1,'secret'," WORD(
        "00") ",3," BASE ",[" TRUSTEES
              ",['t3'," WORD("03") ",'bob']],[0,2],[['q','yesno',[],false,0,0,0]]]");
    json_t *changed = machine_json("[%s]", value);
    assert_int_equal(json_array_set(fields, field, json_array_get(changed, 0)), 0);
    json_decref(changed);
    return terms_read(&terms, pack(fields));
}

static void terms_with_a_wrong_field_are_refused(void **state)
{
    (void)state;
    static const struct {
        size_t field;
        const char *value;
    } cases[] = {
        {0, "2"},
        {1, "'hex:00'"},
        {2, "'a\\\"b'"},
        {3, "2"}, /* a secret poll has one round */
        {4, "0"},
        {5, "'sealed'"}, /* with questions */
        {5, "'open'"},
        {6, "'hex:" ZEROS "'"},
        {7, "2"},
        {8, WORD("00")},
        {9, "[" TRUSTEES "]"},
        {9, "[" TRUSTEES ",['t1'," WORD("03") ",'bob']]"},
        {9, "[" TRUSTEES ",['t3'," WORD("02") ",'bob']]"},
        {10, "[1]"},
        {10, "[1,1]"},
        {10, "[2,0]"},
        {10, "[0,3]"},
        {11, "[]"},
        {11, "[['q','yesno',['a'],false,0,0,0]]"},
        {11, "[['q','approval',[],false,0,0,0]]"},
        {11, "[['q','approval',['a','a'],false,0,0,0]]"},
        {11, "[['q','score',[],false,0,5,5]]"},
        {11, "[['q','score',[],false,0,0,1001]]"},
        {11, "[['q','stv',['a','b'],true,0,0,0]]"},
        {11, "[['q','ranked',['a','none'],true,0,0,0]]"},
        {11, "[['q','lottery',[],false,0,0,0]]"},
        {11, "[['q','yesno',[],false,0,0,0],['q','yesno',[],false,0,0,0]]"},
        {11, "[['q','stv',['a','b'],false,0,0,0],['r','ranked',['a','b'],false,0,0,0]]"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        if (read_terms_with(cases[i].field, cases[i].value) != CONCLAVE_BAD_VALUE) {
            fail_msg("field %zu may be %s", cases[i].field, cases[i].value);
        }
    }
    assert_int_equal(read_terms_with(0, "1"), CONCLAVE_OK);

    uint8_t longer[512] = {0x9c, 0xcc}; /* the first number in two bytes */
    memcpy(longer + 2, packed.data + 1, packed.size - 1);
    assert_int_equal(terms_read(&terms, slice_of(longer, packed.size + 1)), CONCLAVE_BAD_VALUE);

    for (uint64_t nth = 1;; nth++) {
        memory_fault_arm(nth);
        enum conclave_code code = terms_read(&terms, buffer_slice(&packed));
        bool hit = memory_fault_hit() != 0;
        memory_fault_arm(0);
        assert_int_equal(code, hit ? CONCLAVE_NO_MEMORY : CONCLAVE_OK);
        if (!hit) {
            break;
        }
    }
}

static void questions_fit_up_to_the_limits(void **state)
{
    (void)state;
    memset(&terms, 0, sizeof terms);
    keyholders_ask(&terms, "a",
                   (struct terms_question){.method = TERMS_SCORE, .option_count = 31, .max = 10});
    struct terms_question question = {
        .id = slice_of_text("b"), .method = TERMS_APPROVAL, .option_count = 3};
    assert_int_equal(terms_add_question(&terms, &question, terms.options), TERMS_TOO_MANY_CELLS);
    keyholders_ask(&terms, "c", (struct terms_question){.method = TERMS_YESNO}); /* 125 + 3 */
    question = (struct terms_question){
        .id = question.id, .method = TERMS_RANKED, .option_count = 30, .has_none = true};
    assert_int_equal(terms_add_question(&terms, &question, terms.options), TERMS_RANKING_TOO_LONG);
    question.has_none = false;
    assert_int_equal(terms_add_question(&terms, &question, terms.options), TERMS_FITS);
    question.id = slice_of_text("d");
    assert_int_equal(terms_add_question(&terms, &question, terms.options), TERMS_SECOND_RANKING);
}

static enum conclave_code choose(struct secret_choices *choices, json_t *answers,
                                 struct codec_error *error)
{
    struct codec_tree tree;
    assert_int_equal(codec_parse(&tree, pack(answers)), CONCLAVE_OK);
    enum conclave_code code = secret_choices_read(choices, &terms, &tree.root, error);
    codec_tree_close(&tree);
    return code;
}

/* The digits must add up to the whole range, or some combination would be an illegal score. */
static void every_score_of_a_range_has_digits(void **state)
{
    (void)state;
    static const uint32_t ranges[][2] = {{0, 1}, {0, 2},  {1, 5},   {0, 7},
                                         {0, 8}, {0, 10}, {3, 1000}};
    for (size_t i = 0; i < COUNT_OF(ranges); i++) {
        memset(&terms, 0, sizeof terms);
        keyholders_ask(&terms, "q",
                       (struct terms_question){
                           .method = TERMS_SCORE, .min = ranges[i][0], .max = ranges[i][1]});
        uint32_t worth[TERMS_DIGITS_MAX], digits = terms_digits(&terms.questions[0], worth);
        for (uint32_t score = ranges[i][0]; score <= ranges[i][1]; score++) {
            struct secret_choices choices;
            struct codec_error error;
            assert_int_equal(choose(&choices, machine_json("[{'q':'q','a':%u}]", score), &error),
                             CONCLAVE_OK);
            uint32_t sum = ranges[i][0], all = ranges[i][0];
            for (uint32_t digit = 0; digit < digits; digit++) {
                assert_in_range(choices.cells[1 + digit], 0, 1);
                sum += choices.cells[1 + digit] * worth[digit];
                all += worth[digit];
            }
            assert_int_equal(sum, score);
            assert_int_equal(all, ranges[i][1]);
        }
    }
}

static void ask_four(void)
{
    terms = (struct terms){.poll = slice_of_text("tea"), .least = 3};
    keyholders_ask(&terms, "y", (struct terms_question){.method = TERMS_YESNO});
    keyholders_ask(&terms, "r",
                   (struct terms_question){.method = TERMS_RANKED, .option_count = 3, .min = 2});
    keyholders_ask(&terms, "a",
                   (struct terms_question){.method = TERMS_APPROVAL, .option_count = 2, .most = 1});
    keyholders_ask(&terms, "s", (struct terms_question){.method = TERMS_SCORE, .min = 1, .max = 5});
}

static void illegal_answers_are_refused_and_wiped(void **state)
{
    (void)state;
    static const struct {
        const char *answer;
        enum refusal_reason reason;
    } cases[] = {
        {"{'q':'s','a':3}", REFUSAL_SECRET_UNANSWERED},
        {"{'q':'s','a':0}", REFUSAL_SCORE_RANGE},
        {"{'q':'s','a':3,'why':'I am Ann'}", REFUSAL_RATIONALE_NOT_WANTED},
        {"{'q':'y','a':'no'}", REFUSAL_QUESTION_ANSWERED_TWICE},
        {"{'q':'x','a':'no'}", REFUSAL_QUESTION_UNKNOWN},
        {"{'q':'a','a':['a','b']}", REFUSAL_OPTIONS_OVER_MOST},
        {"{'q':'r','a':['a']}", REFUSAL_RANKING_SHORT},
        {"{'q':'r','a':['a','none']}", REFUSAL_OPTION_UNKNOWN},
    };
    ask_four();
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct secret_choices choices;
        struct codec_error error;
        assert_int_not_equal(
            choose(&choices, machine_json("[{'q':'y','a':'yes'},%s]", cases[i].answer), &error),
            CONCLAVE_OK);
        assert_int_equal(error.refusal.reason, cases[i].reason);
        assert_true(sodium_is_zero((const uint8_t *)&choices, sizeof choices));
    }
}

static void a_decrypted_ranking_can_be_illegal(void **state)
{
    (void)state;
    struct terms_question question = {.method = TERMS_RANKED, .option_count = 2, .has_none = true};
#define KIND(text) secret_ranking_kind(&question, slice_of(text, sizeof(text) - 1))
    assert_int_equal(KIND("\2\3\1"), SECRET_RANKING_LEGAL);
    assert_int_equal(KIND("\1\2\1"), SECRET_RANKING_LEGAL);
    assert_int_equal(KIND("\0\0\1"), SECRET_RANKING_LEGAL);
    assert_int_equal(KIND("\0\0\0"), SECRET_RANKING_ABSTAINS);
    assert_int_equal(KIND("\1\3\1"), SECRET_RANKING_ILLEGAL);
    assert_int_equal(KIND("\0\2\0"), SECRET_RANKING_ILLEGAL);
    assert_int_equal(KIND("\1\2\377"), SECRET_RANKING_ILLEGAL);
    assert_int_equal(KIND(""), SECRET_RANKING_ILLEGAL);
    question.min = 2;
    assert_int_equal(KIND("\0\0\1"), SECRET_RANKING_ILLEGAL);
    question = (struct terms_question){.method = TERMS_STV, .option_count = 3};
    assert_int_equal(KIND("\0\2\1"), SECRET_RANKING_LEGAL);
    assert_int_equal(KIND("\1\2\1"), SECRET_RANKING_ILLEGAL);
}

static enum conclave_code read_result(struct secret_result *result, const char *rest)
{
    return secret_result_read(result, &terms, 4, pack(machine_json("[" WORD("00") ",%s]", rest)));
}

#define SUMS     "[[1,2,0],[0,2,1],[1,2,1,0]]"
#define RANKINGS "['hex:010203','hex:','hex:000000']"

static void a_result_must_be_possible(void **state)
{
    (void)state;
    static const char *const impossible[] = {
        "'hex:00'," SUMS "," RANKINGS,
        "'hex:12'," SUMS "," RANKINGS,
        "'hex:0200'," SUMS "," RANKINGS,
        "'hex:02',null,[]",
        "'hex:03',[[1,1,0],[0,1,1],[1,1,1,0]],['hex:010203','hex:']",
        "'hex:03',null,['hex:010203','hex:']",
        "'hex:02',[[1,1,0],[0,2,1],[1,2,1,0]]," RANKINGS,
        "'hex:02',[[1,2,0],[0,2,2],[1,2,1,0]]," RANKINGS,
        "'hex:02',[[1,2,0],[0,2,1],[1,3,1,0]]," RANKINGS,
        "'hex:02',[[1,2,0],[0,2,1],[4,0,0,0]]," RANKINGS,
        "'hex:02',[[1,2,0],[0,2,1]]," RANKINGS,
        "'hex:02'," SUMS ",['hex:010203','hex:']",
        "'hex:02'," SUMS ",['hex:010203','hex:01','hex:000000']",
    };
    static struct secret_result result;
    ask_four();
    for (size_t i = 0; i < COUNT_OF(impossible); i++) {
        if (read_result(&result, impossible[i]) != CONCLAVE_BAD_VALUE) {
            fail_msg("accepted: %s", impossible[i]);
        }
    }
    assert_int_equal(read_result(&result, "'hex:03',null,[]"), CONCLAVE_OK);
    assert_true(!result.decrypted && result.valid == 2);
    assert_int_equal(read_result(&result, "'hex:02'," SUMS "," RANKINGS), CONCLAVE_OK);
    assert_true(secret_result_is_void(&result, 1) && !secret_result_is_void(&result, 0));
    struct secret_totals totals;
    secret_result_totals(&result, &terms, 3, &totals); /* the scores 2 and 4 */
    assert_true(totals.abstained == 1 && totals.answered == 2 && totals.values[0] == 6);
    secret_result_totals(&result, &terms, 2, &totals);
    assert_true(totals.answered == 3 && totals.values[0] == 2 && totals.values[1] == 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(terms_with_a_wrong_field_are_refused),
        cmocka_unit_test(questions_fit_up_to_the_limits),
        cmocka_unit_test(every_score_of_a_range_has_digits),
        cmocka_unit_test(illegal_answers_are_refused_and_wiped),
        cmocka_unit_test(a_decrypted_ranking_can_be_illegal),
        cmocka_unit_test(a_result_must_be_possible),
    };
    buffer_init(&packed, LIMIT_COMMAND_BYTES);
    int failed = sodium_init() >= 0 ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
    buffer_close(&packed);
    return failed;
}
