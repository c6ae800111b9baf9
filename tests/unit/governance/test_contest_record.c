/* Tests the stored result of a question with options: the same result returns from the record, and
 * damaged records are refused. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "governance/decision/contest_record.h"

/* Three options and two seats. `a` is elected at once, and `b` because it is listed before `c`. */
static const struct tally_rule rule = {.method = TALLY_STV, .tie = TALLY_TIE_LISTED};
static const struct contest contest = {.rule = &rule, .options = 3, .seats = 2};
static const struct contest_result stored = {
    .of = 9,
    .passes = 7,
    .leader_count = 2,
    .leaders = {0, 1},
    .tie_count = 1,
    .ties = {{.stage = 2, .by = CONTEST_BY_LISTED, .out = true, .options = 6, .chosen = 4}},
    .quota = 4,
    .stage_count = 2,
    .stages = {{.kind = CONTEST_FIRST, .elected = 1, .votes = {500000, 200000, 200000}},
               {.kind = CONTEST_EXCLUSION, .option = 2, .elected = 2, .spent = 200000}}};

/* Encodes the result and decodes the first `size` bytes. Returns whether that is a whole record. */
static bool returns(const struct contest_result *result, size_t size, struct contest_result *found)
{
    struct buffer record;
    buffer_init(&record, LIMIT_FRAME_BYTES);
    contest_result_encode(&record, &contest, result);
    assert_int_equal(record.status, CONCLAVE_OK);
    struct decoder decoder =
        decoder_of(slice_of(record.data, size < record.size ? size : record.size));
    *found = (struct contest_result){.leader_count = result->leader_count};
    memcpy(found->leaders, result->leaders, sizeof found->leaders);
    contest_result_decode(&decoder, &contest, found);
    bool whole = decoder_done(&decoder);
    bool cut = size < record.size;
    buffer_close(&record);
    assert_false(whole && cut);
    return whole;
}

static void a_result_returns_from_its_record(void **state)
{
    struct contest_result found;
    (void)state;
    assert_true(returns(&stored, SIZE_MAX, &found));
    assert_int_equal(found.of, 9);
    assert_int_equal(found.passes, 7);
    assert_int_equal(found.ties[0].chosen, 4);
    assert_int_equal(found.quota, 4);
    assert_int_equal(found.stage_count, 2);
    assert_memory_equal(found.stages[0].votes, stored.stages[0].votes,
                        sizeof stored.stages[0].votes);
    assert_int_equal(found.stages[1].option, 2);
    assert_int_equal(found.stages[1].spent, 200000);
    for (size_t size = 0; size < 100; size++) {
        assert_false(returns(&stored, size, &found));
    }
}

static void options_that_do_not_exist_are_refused(void **state)
{
    struct contest_result found;
    struct contest_result wrong[6];
    (void)state;
    for (size_t i = 0; i < 6; i++) {
        wrong[i] = stored;
    }
    wrong[0].passes = 8;
    wrong[1].leaders[1] = 3;
    wrong[2].ties[0].chosen = 8;
    wrong[3].ties[0].by = CONTEST_BY_EARLIER + 1;
    wrong[4].stages[1].option = 3;
    wrong[5].stages[1].kind = CONTEST_EXCLUSION + 1;
    for (size_t i = 0; i < 6; i++) {
        assert_false(returns(&wrong[i], SIZE_MAX, &found));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_result_returns_from_its_record),
                                       cmocka_unit_test(options_that_do_not_exist_are_refused)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
