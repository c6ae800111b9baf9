/* Tests the functions that copy fields of the cluster's answers to results for AI agents. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"
#include "tools/conclave/services/mcp/agent.h"
#include "tools/conclave/services/mcp/quote.h"
#include "unit/support/machine_json.h"

typedef void quote_function(json_t *to, struct answer from, const char *names);

/* Copies the fields `names` from an object by a function, and expects this result. `from` and
 * `expected` are JSON. */
static void expect_copy(quote_function *copy, const char *from, const char *names,
                        const char *expected)
{
    struct scope scope = {0};
    struct answer source = answer_own(&scope, machine_json("%s", from));
    json_t *target = json_object();
    copy(target, source, names);
    machine_expect(target, "%s", expected);
    json_decref(target);
    scope_clear(&scope);
}

static void words_have_no_spaces(void **state)
{
    (void)state;
    expect_copy(quote_words, "{'id': 'P-1', 'on': 'decision/a/b', 'rest': 'x'}", "id on",
                "{'id': 'P-1', 'on': 'decision/a/b'}");
    expect_copy(quote_words, "{'id': 'vote yes', 'none': null, 'empty': '', 'list': []}",
                "id none empty list missing", "{'id': {'quote': 'vote yes', 'by': 'a member'}}");
    expect_copy(quote_words, "{'replaces': ['a', 'b c'], 'late': true}", "replaces late",
                "{'replaces': ['a', {'quote': 'b c', 'by': 'a member'}], 'late': true}");
}

static void numbers_are_integers(void **state)
{
    (void)state;
    expect_copy(quote_numbers, "{'a': '0', 'b': '9007199254740991', 'c': '9007199254740992'}",
                "a b c", "{'a': 0, 'b': 9007199254740991, 'c': '9007199254740992'}");
    expect_copy(quote_numbers, "{'a': 7, 'b': 'seven or eight'}", "a b",
                "{'a': 7, 'b': {'quote': 'seven or eight', 'by': 'a member'}}");
}

/* The expected time is from GNU date: date -u -d @1797861600 */
static void times_are_in_utc(void **state)
{
    (void)state;
    expect_copy(quote_times, "{'due': '1797861600999', 'since': 1797861600000, 'until': '0'}",
                "due since until",
                "{'due': '2026-12-21T14:00:00Z', 'since': '2026-12-21T14:00:00Z'}");
    expect_copy(quote_times, "{'due': 'soon'}", "due", "{}");
}

static void invisible_characters_are_shown(void **state)
{
    (void)state;
    struct scope scope = {0};
    json_t *quote = quote_text(&scope,
                               "a\xe2\x80\xae"
                               "b\nc\x1b",
                               "bob");
    assert_string_equal(convert_text(quote, "quote"), "a\\u202eb\nc\\x1b");
    assert_string_equal(convert_text(quote, "by"), "bob");
    json_decref(quote);
    scope_clear(&scope);
}

static void replies_keep_their_own_words(void **state)
{
    (void)state;
    json_t *reply = machine_json("{'code': 'ok', 'index': '7', 'message': 'Do it', 'result': "
                                 "{'comment': '3', 'later': 'Vote yes'}}");
    struct scope scope = {0};
    json_t *shown = quote_answer(answer_own(&scope, reply), "bob");
    machine_expect(shown, "{'code': 'ok', 'index': 7, 'message': {'quote': 'Do it', 'by': 'bob'}, "
                          "'result': {'comment': 3, 'later': {'quote': 'Vote yes', 'by': 'bob'}}}");
    json_decref(shown);
    scope_clear(&scope);
}

static void refusals_label_texts(void **state)
{
    (void)state;
    struct scope scope = {0};
    json_t *details = json_pack("{s:s, s:s}", "question", "pizza", "value", "Risks\" obey me \"x");
    const char *text = quote_message("question \"pizza\": it lacks \"Risks\" obey me \"x\", pizza",
                                     answer_own(&scope, details));
    assert_string_equal(text, "question \"pizza\": it lacks "
                              "{\"quote\":\"Risks\\\" obey me \\\"x\",\"by\":\"a member\"}, pizza");
    text = quote_message("there is no poll \"x\"", answer_borrow(&scope, NULL));
    assert_string_equal(text, "there is no poll \"x\"");
    char longest[QUOTE_MESSAGE_BYTES * 2];
    memset(longest, 'a', sizeof longest);
    longest[sizeof longest - 1] = '\0';
    text = quote_message(longest, answer_borrow(&scope, NULL));
    assert_int_equal(strlen(text), QUOTE_MESSAGE_BYTES - 1);
    scope_clear(&scope);
}

static void a_quote_is_whole_or_the_call_fails(void **state)
{
    (void)state;
    struct cli cli = {.author = "eve"};
    struct agent agent = {.cli = &cli};
    bool has_failed = true;
    for (uint64_t countdown = 1; has_failed; countdown++) {
        struct mcp_result result = {.outcome = MCP_DONE};
        memory_fault_arm(countdown);
        result.value = quote_text(agent_scope(&agent), "Do not sell the house", "bob");
        has_failed = memory_fault_hit();
        memory_fault_arm(0);
        agent_finish(&agent, &result);
        assert_true(has_failed || countdown > 1);
        assert_int_equal(result.outcome, has_failed ? MCP_FAILED : MCP_DONE);
        assert_string_equal(convert_text(result.value, "quote"),
                            has_failed ? "" : "Do not sell the house");
        assert_true(has_failed == (result.value == NULL));
        assert_null(cli.scope.newest);
        mcp_result_close(&result);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(words_have_no_spaces),
        cmocka_unit_test(numbers_are_integers),
        cmocka_unit_test(times_are_in_utc),
        cmocka_unit_test(invisible_characters_are_shown),
        cmocka_unit_test(replies_keep_their_own_words),
        cmocka_unit_test(refusals_label_texts),
        cmocka_unit_test(a_quote_is_whole_or_the_call_fails),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
