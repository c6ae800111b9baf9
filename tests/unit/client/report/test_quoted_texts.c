/* Tests how minutes and records quote a member's text: its tables, its limits and its changes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "client/answer/builder.h"
#include "client/report/layout/escape.h"
#include "client/report/layout/pasted.h"
#include "client/report/minutes/passages.h"

#define OUTPUT_BYTES (1024u * 1024u)

static const char *quoted(struct scope *scope, const char *markdown, bool as_html)
{
    struct buffer *out = scope_buffer(scope, OUTPUT_BYTES);
    escape_quoted(out, markdown, ESCAPE_BOLD_LINES, as_html);
    assert_int_equal(out->status, CONCLAVE_OK);
    return scope_copy(scope, buffer_slice(out));
}

static void lines_with_tabs_become_a_table(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_string_equal(pasted_to_tables(&scope, "We took:\r\n\tIn\r\nA|B\t1.50\r\nC\t\r\nEnd"),
                        "We took:\r\n\n|  | In |\n|-|-:|\n| A\\|B | 1.50 |\n| C |  |\n\nEnd");
    scope_clear(&scope);
}

static void other_tabs_stay(void **state)
{
    (void)state;
    static const char *const texts[] = {
        "one\tline",          "\tindented\n\tcode\n",   "-\tone\n-\ttwo",
        "1.\tone\n2)\ttwo\n", "```\na\tb\nc\td\n```\n", ""};
    struct scope scope = {0};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        assert_string_equal(pasted_to_tables(&scope, texts[i]), texts[i]);
    }
    scope_clear(&scope);
}

static void cells_stay_text_in_both_formats(void **state)
{
    (void)state;
    static const char text[] = "|a|b|\n|-|-|\n|<b>x\\|y</b>|see https://a.example ~z~|\n";
    struct scope scope = {0};
    const char *html = quoted(&scope, text, true);
    assert_non_null(strstr(html, "<td>&lt;b&gt;x|y&lt;/b&gt;</td>"));
    const char *markdown = quoted(&scope, text, false);
    assert_null(strstr(markdown, "://"));
    /* The written Markdown is the same table again, inside one more quotation. */
    assert_non_null(strstr(quoted(&scope, markdown, true), "<td>&lt;b&gt;x|y&lt;/b&gt;</td>"));
    scope_clear(&scope);
}

static void a_row_that_is_too_long_loses_no_cell(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_non_null(strstr(quoted(&scope, "|a|\n|-|\n|b|and 500 more|\n", true), "and 500 more"));
    assert_non_null(strstr(quoted(&scope, "a|b\n-|-\nc|d|-%\n", true), "-%"));
    scope_clear(&scope);
}

static void a_definition_of_a_link_stays_visible(void **state)
{
    (void)state;
    struct scope scope = {0};
    const char *html = quoted(&scope, "[Dues]: 135\n\n> [a\n> b]: 7\n\n`x[0]:`", true);
    assert_non_null(strstr(html, "<p>[Dues]: 135</p>"));
    assert_non_null(strstr(html, "b]: 7"));
    assert_non_null(strstr(html, "<code>x[0]:</code>"));
    scope_clear(&scope);
}

/* Returns `count` times `first`, then `between`, and then `count` times `second`. */
static const char *repeated(struct scope *scope, const char *first, const char *between,
                            const char *second, size_t count)
{
    struct builder text = builder_begin(scope);
    for (size_t i = 0; i < 2 * count; i++) {
        builder_add(&text, i == count ? between : "");
        builder_add(&text, i < count ? first : second);
    }
    return text.text;
}

static void a_small_text_stays_small(void **state)
{
    (void)state;
    struct scope scope = {0};
    const char *const texts[] = {
        repeated(&scope, ">>", "", "a\n", 15000),
        scope_join(&scope, "", "[x]: /", repeated(&scope, "aaaa", "\n\n", "[x] ", 8000)),
        scope_join(&scope, "", repeated(&scope, "|a", "\n", "|-", 5000),
                   repeated(&scope, "\nb", "", "\nb", 5000))};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        assert_true(strlen(quoted(&scope, texts[i], false)) < 4 * strlen(texts[i]));
    }
    scope_clear(&scope);
}

static void expect_change(const char *before, const char *after, const char *old, const char *new)
{
    struct scope scope = {0};
    struct passages passages = passages_that_differ(&scope, before, after);
    assert_string_equal(passages.before, old);
    assert_string_equal(passages.after, new);
    scope_clear(&scope);
}

static void a_change_is_quoted_in_whole_sentences(void **state)
{
    (void)state;
    expect_change("Whereas.\nPay 150.\nEnd.", "Whereas.\nPay 135.\nEnd.", "Pay 150.", "Pay 135.");
    expect_change("It leaks. Pay ca. 15 now. End.", "It leaks. Pay ca. 150 now. End.",
                  "Pay ca. 15 now. ", "Pay ca. 150 now. ");
    expect_change("One.", "One.\nTwo.", "", "\nTwo.");
    expect_change("Pay 1", "Pay 10", "Pay 1", "Pay 10");
    expect_change("Grün", "Grön", "Grün", "Grön");
    expect_change("Same.", "Same.", "", "");
    expect_change("", "New.", "", "New.");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(lines_with_tabs_become_a_table),
        cmocka_unit_test(other_tabs_stay),
        cmocka_unit_test(cells_stay_text_in_both_formats),
        cmocka_unit_test(a_row_that_is_too_long_loses_no_cell),
        cmocka_unit_test(a_definition_of_a_link_stays_visible),
        cmocka_unit_test(a_small_text_stays_small),
        cmocka_unit_test(a_change_is_quoted_in_whole_sentences),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
