/* Tests how the command line prints a discussion. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>

#include <cmocka.h>

#include "client/words/time.h"
#include "common/base/numbers.h"
#include "tools/conclave/commands/discussion/thread.h"
#include "unit/support/machine_json.h"

/* Expects the thread of these comments, on a terminal of 44 columns. */
static void expect_thread(const char *comments, const char *expected)
{
    char *text = NULL;
    size_t size;
    struct output output = {.file = open_memstream(&text, &size), .width = 44};
    assert_non_null(output.file);
    struct scope scope = {0};
    assert_true(thread_print(&output, answer_own(&scope, machine_json("%s", comments)), 1000000));
    scope_clear(&scope);
    assert_int_equal(fclose(output.file), 0);
    assert_string_equal(text, expected);
    free(text);
}

/* A minute before the time of expect_thread. */
#define TIME "'time': '940000', 'version': '1', "

static void replies_are_indented_below_their_comment(void **state)
{
    (void)state;
    expect_thread("[{'comment': '3', " TIME "'author': 'ann', 'kind': 'question', 'open': true, "
                  "'body': 'Why?'}, "
                  "{'comment': '5', " TIME "'author': 'bob', 'kind': 'comment', 'body': 'Other'}, "
                  "{'comment': '6', " TIME "'author': 'bob', 'kind': 'comment', 'reply_to': '3', "
                  "'body': 'Because.'}, "
                  "{'comment': '9', " TIME "'author': 'ann', 'kind': 'comment', 'reply_to': '6', "
                  "'body': 'I see.'}, "
                  "{'comment': '10', " TIME "'author': 'cid', 'kind': 'suggestion', "
                  "'reply_to': '3', 'body': 'Ask.'}]",
                  "\n3  ann, 1 min ago, open question\n"
                  "    Why?\n"
                  "\n    6  bob, 1 min ago\n"
                  "        Because.\n"
                  "\n        9  ann, 1 min ago\n"
                  "            I see.\n"
                  "\n    10  cid, 1 min ago, suggestion\n"
                  "        Ask.\n"
                  "\n5  bob, 1 min ago\n"
                  "    Other\n");
    /* the comment that it answers is on an earlier page */
    expect_thread("[{'comment': '9', " TIME "'author': 'ann', 'kind': 'comment', 'reply_to': '6', "
                  "'body': 'I see.'}]",
                  "\n9  ann, 1 min ago, answers comment 6\n"
                  "    I see.\n");
    expect_thread("[]", "");
}

static void text_is_wrapped_and_stays_text(void **state)
{
    (void)state;
    expect_thread("[{'comment': '1', " TIME "'author': 'ann', 'kind': 'comment', 'body': "
                  "'One two three four five six seven eight.\\n\\n\\u001b[31m- a\\r\\n'}]",
                  "\n1  ann, 1 min ago\n"
                  "    One two three four five six seven eight.\n"
                  "\n"
                  "    \\x1b[31m- a\n");
    expect_thread("[{'comment': '1', " TIME "'author': 'ann', 'kind': 'comment', 'body': "
                  "'One two three four five six seven eight nine.'}]",
                  "\n1  ann, 1 min ago\n"
                  "    One two three four five six seven eight\n"
                  "    nine.\n");
}

static void changes_are_shown(void **state)
{
    (void)state;
    expect_thread("[{'comment': '1', 'author': 'ann', 'time': '0', 'version': '2', 'edited': "
                  "'999000', 'kind': 'concern', 'open': false, 'resolved': {'by': 'bob', 'time': "
                  "'1000000'}, 'body': 'a'}]",
                  "\n1  ann, 16 min ago, concern, resolved by bob just now, edited just now\n"
                  "    a\n");
    expect_thread("[{'comment': '1', 'author': 'ann', 'time': '0', 'version': '1', 'kind': "
                  "'comment', 'hidden': {'by': 'bob', 'time': '0', 'reason': 'Rude'}, "
                  "'body': null}]",
                  "\n1  ann, 16 min ago\n"
                  "    hidden by bob 16 min ago, with this reason:\n"
                  "        Rude\n"
                  "    to read it: conclave comment show 1 --hidden\n");
}

static void times_are_words(void **state)
{
    (void)state;
    static const struct {
        uint64_t past_ms;
        const char *text;
    } cases[] = {
        {0, "just now"},
        {4999, "just now"},
        {59999, "59 s ago"},
        {60000, "1 min ago"},
        {3599999, "59 min ago"},
        {DAY_MS - 1, "23 h ago"},
        {2 * DAY_MS, "2 d ago"},
        {30 * DAY_MS - 1, "29 d ago"},
        {30 * DAY_MS, "on 2026-09-21"},
    };
    struct scope scope = {0};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_string_equal(words_ago(&scope, 1790000000000, 1790000000000 + cases[i].past_ms),
                            cases[i].text);
    }
    assert_string_equal(words_ago(&scope, 5, 4), "just now"); /* log time was set back */
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(replies_are_indented_below_their_comment),
        cmocka_unit_test(text_is_wrapped_and_stays_text),
        cmocka_unit_test(changes_are_shown),
        cmocka_unit_test(times_are_words),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
