/* Compares the bodies of ballots with bytes written by hand, from docs/reference/PROTOCOL.md
 * (ballot.cast) and the specification of MessagePack. The escapes are octal: \20N is a map of N
 * fields, \22N an array of N items, \24N a text of N bytes, and \303 is true. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "client/library/ballot_body.h"

#define HASH_A "aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa"
#define HASH_B "bbbbbbbbbbbbbbbbbbbbbbbbbbbbbbbb"

/* An answer with packed values. NULL omits a field. A NULL question makes the callback fail. */
struct given {
    const char *question, *choice, *why, *veto, *review;
};

static void append_given(struct buffer *buffer, const char *packed)
{
    buffer_append(buffer, packed, packed == NULL ? 0 : strlen(packed));
}

static enum conclave_code fill_given(void *context, size_t index, struct ballot_body_answer *answer)
{
    const struct given *given = (const struct given *)context + index;
    answer->question = given->question;
    if (given->why != NULL) {
        answer->why = given->why;
    }
    append_given(&answer->choice, given->choice);
    append_given(&answer->veto, given->veto);
    append_given(&answer->review, given->review);
    return given->question == NULL ? CONCLAVE_UNKNOWN_POLL : CONCLAVE_OK;
}

static struct ballot_body ballot_of(struct given *answers, size_t count)
{
    return (struct ballot_body){
        .poll = "lunch", .answer_count = count, .fill_answer = fill_given, .context = answers};
}

/* Checks both functions. No expected body has a zero byte. */
static void assert_body(const struct ballot_body *ballot, const char *expected)
{
    struct buffer out;
    buffer_init(&out, 1000);
    ballot_body_write(ballot, &out);
    assert_int_equal(out.status, CONCLAVE_OK);
    assert_int_equal(out.size, strlen(expected));
    assert_memory_equal(out.data, expected, out.size);
    buffer_clear(&out);
    assert_int_equal(ballot_body_write_fields(ballot, &out), expected[0] & 0x0f);
    assert_int_equal(out.size, strlen(expected + 1));
    assert_memory_equal(out.data, expected + 1, out.size);
    buffer_close(&out);
}

/* clang-format off */
static void test_each_answer_has_only_its_own_fields(void **state)
{
    (void)state;
    struct given answers[] = {{"p", "\242no", "Bad.", "\303", "\246object"},
                              {"s", "\007", NULL, NULL, NULL},
                              {"e", NULL, "", NULL, "\247approve"}};
    struct ballot_body ballot = ballot_of(answers, 3);
    assert_body(&ballot, "\202\244poll\245lunch\247answers\223"
                         "\205\241q\241p\241a\242no\243why\244Bad.\244veto\303\246review\246object"
                         "\202\241q\241s\241a\007"
                         "\203\241q\241e\243why\240\246review\247approve");
}

static void test_the_veto_can_follow_the_review(void **state)
{
    (void)state;
    struct given answer = {"o", "\221\243fox", NULL, "\221\243owl", "\201\243fox\247approve"};
    struct ballot_body ballot = ballot_of(&answer, 1);
    ballot.is_veto_last = true;
    assert_body(&ballot, "\202\244poll\245lunch\247answers\221\204\241q\241o\241a\221\243fox"
                         "\246review\201\243fox\247approve\244veto\221\243owl");
}

static void test_time_original_and_model(void **state)
{
    (void)state;
    const uint8_t *a = (const uint8_t *)HASH_A;
    const uint64_t claimed_ms = 0x01020304;
    struct ballot_body_imported imported = {"f", a, slice_of_text("{}"), "now"};
    struct ballot_body_by by = {"m", "v", a, (const uint8_t *)HASH_B};
    struct ballot_body ballot = ballot_of(NULL, 0);
    ballot.claimed_ms = &claimed_ms;
    ballot.imported = &imported;
    ballot.by = &by;
    assert_body(&ballot, "\205\244poll\245lunch\247answers\220\252claimed_at\316\001\002\003\004"
                         "\250imported\204\244file\241f\246sha256\304\040" HASH_A
                         "\245bytes\304\002{}\251timestamp\243now"
                         "\242by\204\245model\241m\247version\241v"
                         "\246prompt\304\040" HASH_A "\250question\304\040" HASH_B);
    ballot.claimed_ms = NULL;
    imported.timestamp = NULL;
    by.version = "";
    assert_body(&ballot, "\204\244poll\245lunch\247answers\220"
                         "\250imported\203\244file\241f\246sha256\304\040" HASH_A
                         "\245bytes\304\002{}\242by\203\245model\241m"
                         "\246prompt\304\040" HASH_A "\250question\304\040" HASH_B);
}
/* clang-format on */

static enum conclave_code status_of(struct given answer, size_t limit_bytes)
{
    struct ballot_body ballot = ballot_of(&answer, 1);
    struct buffer out;
    buffer_init(&out, limit_bytes);
    ballot_body_write(&ballot, &out);
    enum conclave_code code = out.status;
    buffer_close(&out);
    return code;
}

/* A value that cannot be written must fail the ballot. Otherwise a vote would be left out. */
static void test_failures_reach_the_caller(void **state)
{
    (void)state;
    const char *large = "\331\100" HASH_A HASH_B;
    assert_int_equal(status_of((struct given){.question = NULL}, 60), CONCLAVE_UNKNOWN_POLL);
    assert_int_equal(status_of((struct given){.question = "p", .choice = large}, 60),
                     CONCLAVE_TOO_LARGE);
    assert_int_equal(status_of((struct given){.question = "p", .veto = large}, 60),
                     CONCLAVE_TOO_LARGE);
    assert_int_equal(status_of((struct given){.question = "p", .review = large}, 60),
                     CONCLAVE_TOO_LARGE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_each_answer_has_only_its_own_fields),
        cmocka_unit_test(test_the_veto_can_follow_the_review),
        cmocka_unit_test(test_time_original_and_model),
        cmocka_unit_test(test_failures_reach_the_caller),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
