/* Tests how minutes and records quote a member's text: its formatting, its limits and its changes.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

#include <cmocka.h>

#include "client/answer/builder.h"
#include "client/report/layout/escape.h"
#include "client/report/layout/formatted.h"
#include "client/report/minutes/passages.h"

#define OUTPUT_BYTES (1024u * 1024u)

static const char *html_of(struct scope *scope, const char *text)
{
    struct buffer *out = scope_buffer(scope, OUTPUT_BYTES);
    formatted_write(out, text, FORMATTED_BOLD_LINES);
    assert_int_equal(out->status, CONCLAVE_OK);
    return scope_copy(scope, buffer_slice(out));
}

static void expect_html(const char *text, const char *part)
{
    struct scope scope = {};
    const char *html = html_of(&scope, text);
    if (strstr(html, part) == nullptr) {
        fail_msg("no \"%s\" in:\n%s", part, html);
    }
    scope_clear(&scope);
}

static void lines_with_equally_many_cells_are_a_table(void **state)
{
    (void)state;
    expect_html("We took:\r\n\tIn\r\nRope 5*10*2 | **x**\t1.50\r\nC\t\r\nEnd",
                "<table dir=\"auto\">\n<tr><td></td><td align=\"right\">In</td></tr>\n"
                "<tr><td>Rope 5*10*2 | **x**</td><td align=\"right\" nowrap>1.50</td></tr>\n"
                "<tr><td>C</td><td align=\"right\"></td></tr>\n</table>");
    expect_html("1.\tFirst\nItem\tSum\nRope\t5", "<tr><td nowrap>1.</td><td>First</td></tr>");
}

static void other_tabs_are_marked_or_indent(void **state)
{
    (void)state;
    expect_html("one\tline", ">one ⇥ line</p>");
    expect_html("a\tb\tc\nd\t\"e\nf\"\t9", ">a ⇥ b ⇥ c\nd ⇥ &quot;e\nf&quot; ⇥ 9</p>");
    expect_html("- a\n\t- b\n\t- c", "class=\"item in2\"><span>-</span> c</p>");
    expect_html("```\na\tb\nc\td\n```\nafter", "<pre>\na\tb\nc\td\n</pre>\n<p");
}

static void a_row_that_is_too_wide_spoils_only_its_table(void **state)
{
    (void)state;
    static const char text[] = "|a|\n|-|\n|b|and 500 more|\n\nc|d\n-|-:\n**e**<br>f\\|g|7\n";
    expect_html(text, ">|a|\n|-|\n|b|and 500 more|\n</p>");
    expect_html(text, "<th>c</th><th align=\"right\">d</th>");
    expect_html(text, "<td><strong>e</strong><br>f|g</td><td align=\"right\" nowrap>7</td>");
}

static void marks_format_words_and_never_sums(void **state)
{
    (void)state;
    expect_html("*a* **-3** ~~b~~ (`*c*`) **d _e_**:",
                "<em>a</em> <strong>-3</strong> <del>b</del> (<code>*c*</code>) "
                "<strong>d <em>e</em></strong>:");
    expect_html("[a *b*](c \"d\")", "<u>a <em>b</em></u> (c &quot;d&quot;)");
    static const char *const literal[] = {"12*80*2", "12 *80* 2",  "2**3**4",  "5€**3**2",
                                          "a_b_c",   "12`000`000", "[3+4](5)", "[Dues]: 135"};
    for (size_t i = 0; i < sizeof literal / sizeof literal[0]; i++) {
        expect_html(literal[i], literal[i]);
    }
}

static void a_text_cannot_pose_as_the_document(void **state)
{
    (void)state;
    expect_html("# Result", "<p class=\"heading\" dir=\"auto\">Result</p>");
    expect_html("</blockquote>&#49;\u202e", "&lt;/blockquote&gt;&amp;#49;\\u202e");
    expect_html("```sh now\n</pre>", "<pre>sh now\n&lt;/pre&gt;</pre>");
    struct scope scope = {};
    struct buffer *out = scope_buffer(&scope, OUTPUT_BYTES);
    escape_quote(out, "4. a\n```\r# b", "  ");
    assert_string_equal(scope_copy(&scope, buffer_slice(out)),
                        "  > ````\n  > 4. a\n  > ```\\x0d# b\n  > ````\n");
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
    const char *const texts[] = {repeated(&scope, ">>", "", "a\n", 15000),
                                 repeated(&scope, "\t1\t", "", "\n", 15000),
                                 repeated(&scope, "1\t2\n", "", "3\t4\n", 8000),
                                 scope_join(&scope, "", repeated(&scope, "|a", "\n", "|-", 5000),
                                            repeated(&scope, "\nb|", "", "\nb|", 5000))};
    for (size_t i = 0; i < sizeof texts / sizeof texts[0]; i++) {
        assert_true(strlen(html_of(&scope, texts[i])) < 8 * strlen(texts[i]));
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
        cmocka_unit_test(lines_with_equally_many_cells_are_a_table),
        cmocka_unit_test(other_tabs_are_marked_or_indent),
        cmocka_unit_test(a_row_that_is_too_wide_spoils_only_its_table),
        cmocka_unit_test(marks_format_words_and_never_sums),
        cmocka_unit_test(a_text_cannot_pose_as_the_document),
        cmocka_unit_test(a_small_text_stays_small),
        cmocka_unit_test(a_change_is_quoted_in_whole_sentences),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
