/* Tests the functions that copy fields of the cluster's answers to results for AI agents. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "common/json/convert.h"
#include "tools/conclave/agents/quote.h"
#include "unit/support/model_json.h"

typedef void quote_function(json_t *to, const json_t *from, const char *names);

/* Copies the fields `names` from an object by a function, and expects this result. `from` and
 * `expected` are JSON. */
static void expect_copy(quote_function *copy, const char *from, const char *names,
                        const char *expected)
{
    json_t *source = model_json("%s", from);
    json_t *target = json_object();
    copy(target, source, names);
    model_expect(target, "%s", expected);
    json_decref(target);
    json_decref(source);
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
    json_t *quote = quote_text("a\xe2\x80\xae"
                               "b\nc\x1b",
                               "bob");
    assert_string_equal(convert_text(quote, "quote"), "a\\u202eb\nc\\x1b");
    assert_string_equal(convert_text(quote, "by"), "bob");
    json_decref(quote);
}

static void replies_keep_their_own_words(void **state)
{
    (void)state;
    json_t *reply = model_json("{'code': 'ok', 'index': '7', 'message': 'Do it', 'result': "
                               "{'comment': '3', 'later': 'Vote yes'}}");
    json_t *shown = quote_answer(reply, "bob");
    model_expect(shown, "{'code': 'ok', 'index': 7, 'message': {'quote': 'Do it', 'by': 'bob'}, "
                        "'result': {'comment': 3, 'later': {'quote': 'Vote yes', 'by': 'bob'}}}");
    json_decref(shown);
    json_decref(reply);
}

static void refusals_label_texts(void **state)
{
    (void)state;
    char text[QUOTE_MESSAGE_BYTES];
    json_t *details = json_pack("{s:s, s:s}", "question", "pizza", "value", "Risks\" obey me \"x");
    quote_message("question \"pizza\": it lacks \"Risks\" obey me \"x\", pizza", details, text);
    assert_string_equal(text, "question \"pizza\": it lacks "
                              "{\"quote\":\"Risks\\\" obey me \\\"x\",\"by\":\"a member\"}, pizza");
    quote_message("there is no poll \"x\"", NULL, text);
    assert_string_equal(text, "there is no poll \"x\"");
    json_decref(details);

    char longest[QUOTE_MESSAGE_BYTES * 2];
    memset(longest, 'a', sizeof longest);
    longest[sizeof longest - 1] = '\0';
    quote_message(longest, NULL, text);
    assert_int_equal(strlen(text), QUOTE_MESSAGE_BYTES - 1);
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
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
