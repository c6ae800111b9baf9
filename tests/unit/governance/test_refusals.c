/* Tests refusals from state machine version 4 on: the stored data, and the sentences that nodes
 * add.
 */
#include <ctype.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "common/codec/reply.h"
#include "governance/state/replies.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/refusal_cases.h"

/* Returns a value for every detail. So every refusal can use these details. */
static struct refusal_details sample(void)
{
    return (struct refusal_details){
        .field = slice_of_text("title"),
        .kind = slice_of_text("poll.open"),
        .member = slice_of_text("ann"),
        .poll = slice_of_text("tea"),
        .question = slice_of_text("q1"),
        .proposal = slice_of_text("P-7"),
        .policy = slice_of_text("simple"),
        .decision = slice_of_text("tea/q2"),
        .label = slice_of_text("red"),
        .value = slice_of_text("mauve"),
        .other = slice_of_text("bob"),
        .state = slice_of_text("closed"),
        .score = -5,
        .got = 7,
        .least = 3,
        .limit = 64,
        .expected = 2,
        .current = 4,
        .min = 10,
        .max = 9,
        .numerator = 5,
        .denominator = 6,
        .count = 12,
        .total = 1024,
        .position = 1,
        .entry = 88,
        .node = 21,
        .byte = 7,
        .time = 1790000000000,
        .now = 1790000060000,
        .got_ms = 7200000,
        .limit_ms = 3600000,
        .comment = 31,
        .task = 14,
        .track = slice_of_text("charter"),
        .step = slice_of_text("vote"),
        .meeting = slice_of_text("weekly"),
        .group = slice_of_text("council"),
        .power = slice_of_text("nodes"),
    };
}

/* Returns the reply to a command that is refused for this reason under this state machine
 * version. */
static json_t *reply_under(uint32_t version, enum refusal_reason reason,
                           const struct refusal_details *details)
{
    struct machine_context context = {.head = {.state_version = version, .time_ms = 1000},
                                      .index = 9};
    buffer_init(&context.reply, 4096);
    buffer_init(&context.result, 4096);
    enum conclave_code code = refuse_with(&context, reason, details);
    assert_int_equal(reply_pack(&context, code), CONCLAVE_OK);
    json_t *reply = machine_unpack(buffer_slice(&context.reply));
    buffer_close(&context.reply);
    buffer_close(&context.result);
    return reply;
}

static void every_refusal_is_stored_as_data(void **state)
{
    (void)state;
    const struct refusal_details details = sample();
    bool has_case[REFUSAL_COUNT] = {[REFUSAL_NONE] = true};
    assert_int_equal(sizeof cases / sizeof cases[0], REFUSAL_COUNT - 1);
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_false(has_case[cases[i].reason]);
        has_case[cases[i].reason] = true;
        json_t *reply = reply_under(STATE_VERSION_4, cases[i].reason, &details);
        machine_expect(reply,
                       "{'code': '%s', 'reason': '%s', 'details': %s, 'index': 9, 'position': 0, "
                       "'time': 1000, 'result': {}}",
                       cases[i].code, cases[i].name, cases[i].details);
        json_decref(reply);
        assert_int_equal(refusal_from_name(slice_of_text(cases[i].name)), cases[i].reason);
    }
}

/* Expects the longest details of every refusal to fit. */
static void the_longest_details_fit(void **state)
{
    (void)state;
    char text[100];
    struct refusal refusal;
    memset(text, 'x', sizeof text);
    struct slice longest = slice_of(text, sizeof text);
    const struct refusal_details details = {.field = longest,
                                            .kind = longest,
                                            .member = longest,
                                            .poll = longest,
                                            .question = longest,
                                            .proposal = longest,
                                            .policy = longest,
                                            .decision = longest,
                                            .label = longest,
                                            .value = longest,
                                            .other = longest,
                                            .state = longest,
                                            .score = INT64_MIN,
                                            .got = UINT64_MAX,
                                            .least = UINT64_MAX,
                                            .limit = UINT64_MAX,
                                            .expected = UINT64_MAX,
                                            .current = UINT64_MAX,
                                            .min = UINT64_MAX,
                                            .max = UINT64_MAX,
                                            .numerator = UINT64_MAX,
                                            .denominator = UINT64_MAX,
                                            .count = UINT64_MAX,
                                            .total = UINT64_MAX,
                                            .position = UINT64_MAX,
                                            .entry = UINT64_MAX,
                                            .node = UINT64_MAX,
                                            .byte = UINT64_MAX,
                                            .time = UINT64_MAX,
                                            .now = UINT64_MAX,
                                            .got_ms = UINT64_MAX,
                                            .limit_ms = UINT64_MAX,
                                            .task = UINT64_MAX,
                                            .track = longest,
                                            .step = longest,
                                            .meeting = longest,
                                            .group = longest,
                                            .power = longest};
    for (enum refusal_reason reason = 1; reason < REFUSAL_COUNT; reason++) {
        refusal_pack(&refusal, reason, &details); /* asserts that it fits */
        assert_true(refusal.size <= REFUSAL_DETAILS_BYTES);
    }
}

/* Returns a stored reply as a node answers it. */
static json_t *answer_to(struct slice stored, struct buffer *answer)
{
    buffer_init(answer, 4096);
    (void)reply_write_answer(answer, stored);
    assert_int_equal(answer->status, CONCLAVE_OK);
    return machine_unpack(buffer_slice(answer));
}

static void every_sentence_is_for_people(void **state)
{
    (void)state;
    const struct refusal_details details = sample();
    for (enum refusal_reason reason = 1; reason < REFUSAL_COUNT; reason++) {
        char text[REFUSAL_SENTENCE_BYTES];
        refusal_write_sentence(text, sizeof text, reason, &details);
        size_t size = strlen(text);
        assert_true(size > 8 && size < 300);
        assert_null(strpbrk(text, "{}"));
        assert_null(strstr(text, "1790000"));
        assert_false(isupper((unsigned char)text[0]));
        assert_true(text[size - 1] != '.');
    }
}

static void times_are_dates(void **state)
{
    (void)state;
    const struct refusal_details details = sample();
    char text[REFUSAL_SENTENCE_BYTES];
    refusal_write_sentence(text, sizeof text, REFUSAL_POLL_PAST_CLOSING, &details);
    assert_string_equal(
        text, "poll \"tea\" closed at 2026-09-21 14:13:20Z, and it is 2026-09-21 14:14:20Z");
    refusal_write_sentence(text, sizeof text, REFUSAL_POLICY_EARLY_LATE, &details);
    assert_string_equal(text, "policy: early_close.min_open_ms 2 h is longer than 1 h");
}

/* The answer is the stored reply with one more pair at its end. So a client can restore the bytes
 * that the transparency log hashes. */
static void answers_have_the_sentence(void **state)
{
    (void)state;
    struct buffer stored;
    struct buffer answer;
    const struct refusal_details details = sample();
    json_t *reply = reply_under(STATE_VERSION_4, REFUSAL_POLL_NOT_OPEN, &details);
    buffer_init(&stored, 4096);
    machine_pack(&stored, reply);
    json_decref(reply);
    json_t *answered = answer_to(buffer_slice(&stored), &answer);
    machine_expect(answered,
                   "{'code': 'poll_closed', 'reason': 'poll_not_open', "
                   "'details': {'poll': 'tea', 'state': 'closed'}, 'index': 9, 'position': 0, "
                   "'time': 1000, 'result': {}, 'message': 'poll \\\"tea\\\" is closed'}");
    assert_int_equal(answer.data[0], stored.data[0] + 1);
    assert_memory_equal(answer.data + 1, stored.data + 1, stored.size - 1);
    json_decref(answered);

    /* A reply that already has `message` is answered unchanged. */
    struct buffer again;
    answered = answer_to(buffer_slice(&answer), &again);
    assert_int_equal(again.size, answer.size);
    assert_memory_equal(again.data, answer.data, answer.size);
    json_decref(answered);
    buffer_close(&again);
    buffer_close(&answer);
    buffer_close(&stored);
}

/* A client may know fewer refusals than the node that sent the reply. */
static void an_unknown_refusal_has_the_sentence_of_its_code(void **state)
{
    (void)state;
    struct buffer stored;
    struct buffer answer;
    buffer_init(&stored, 4096);
    codec_write_map(&stored, 3);
    codec_write_text(&stored, "code");
    codec_write_text(&stored, "poll_closed");
    codec_write_text(&stored, "reason");
    codec_write_text(&stored, "poll_on_the_moon");
    codec_write_text(&stored, "details");
    codec_write_map(&stored, 0);
    json_t *answered = answer_to(buffer_slice(&stored), &answer);
    assert_string_equal(json_string_value(json_object_get(answered, "message")),
                        "the poll is closed");
    json_decref(answered);
    buffer_close(&answer);
    buffer_close(&stored);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_refusal_is_stored_as_data),
        cmocka_unit_test(the_longest_details_fit),
        cmocka_unit_test(every_sentence_is_for_people),
        cmocka_unit_test(times_are_dates),
        cmocka_unit_test(answers_have_the_sentence),
        cmocka_unit_test(an_unknown_refusal_has_the_sentence_of_its_code),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
