/* Tests reports as text, Markdown and HTML. The contents of the reports are written in this
 * file. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include <cmark-gfm.h>
#include <ctype.h>
#include <locale.h>

#include "client/report/report.h"
#include "common/base/numbers.h"
#include "unit/support/machine_json.h"
#include "client/answer/phrase.h"
#include "client/report/label.h"

/* A command is longer than a line, and must not be wrapped. */
#define COMMAND                                                                              \
    "conclave insight minutes-0003 anthropic-claude-4-sonnet google-gemini-2-5-pro --since " \
    "2026-12-14T00:00:00.000Z"

typedef void write_form(struct answer report, struct buffer *buffer);

static write_form *const forms[] = {report_write_text, report_write_markdown, report_write_html};

/* Texts with a special meaning in HTML, in Markdown or on a terminal. */
static const char *const nasty[] = {"<script>alert(1)</script>",
                                    "</title><img src=x onerror=alert(1)>",
                                    "\" onmouseover=\"alert(1)",
                                    "<!-- ]]> -->",
                                    "&lt;b&gt; &#60;",
                                    "# heading",
                                    "one\n# two\n===\n---",
                                    "[link](http://evil.example/)",
                                    "![image](x.png)",
                                    "https://evil.example/",
                                    "| a | b |",
                                    "- item",
                                    "1. item",
                                    "    code",
                                    "```",
                                    "> quote",
                                    "*bold* `code` ~~gone~~ \\",
                                    "\x1b[31mred\x07"};

/* Returns the report of a week without any activity: week 51 of 2026 (14 to 20 December). */
static json_t *empty_report(void)
{
    return machine_json(
        "{'period': {'name': 'week', 'since': 1797206400000, 'until': 1797811200000},"
        " 'before': {'since': 1796601600000, 'until': 1797206400000},"
        " 'log': {'index': 1234, 'time': 1797811200000}, 'now': 1797811200000, 'cluster': 'c1',"
        " 'summary': ['Nothing was decided.'], 'decided': [], 'superseded': [],"
        " 'open': {'polls': [], 'proposals': []},"
        " 'tasks': {'added': 0, 'finished': 0, 'open': 0, 'overdue': 0, 'items': []},"
        " 'measures': [{'name': 'turnout', 'unit': 'percent', 'now': null, 'before': null}],"
        " 'activity': [{'since': 1797206400000, 'ballots': 0, 'comments': 0, 'proposals': 0,"
        "   'decisions': 0}],"
        " 'people': [], 'rationales': {'ballots': 0, 'reasons': 0, 'copies': []},"
        " 'alerts': [], 'operations': null}");
}

static void set(json_t *report, const char *key, json_t *value)
{
    assert_int_equal(json_object_set_new(report, key, value), 0);
}

/* Returns a report with one or two items in each section, all with this title. */
static json_t *full_report(const char *title)
{
    json_t *report = empty_report();
    set(report, "decided",
        json_pack("[{s:s, s:s, s:s, s:s, s:[s, s], s:I, s:I, s:i, s:i, s:[s]}]", "id", "tea/q",
                  "title", title, "proposal", "P-2", "outcome", "passed", "arithmetic",
                  "7 of 9 voted (77 %)", "5 of 7 in favour, 4 needed", "opened",
                  (json_int_t)1797206400000, "closed", (json_int_t)1797292800000, "voted", 7, "of",
                  9, "replaces", "P-1"));
    set(report, "superseded",
        json_pack("[{s:s, s:s, s:s, s:I}]", "id", "old/q", "title", title, "by", "tea/q", "time",
                  (json_int_t)1797292800000));
    set(report, "open",
        json_pack("{s:[{s:s, s:s, s:I, s:i, s:i, s:i, s:{s:i, s:i}}], s:[{s:s, s:s, s:s, s:s, s:s, "
                  "s:i, s:i, s:b, s:b}]}",
                  "polls", "id", "lunch", "title", title, "closes", (json_int_t)1797872400000,
                  "voted", 2, "of", 9, "quorum_missing", 3, "expected", "from", 5, "to", 7,
                  "proposals", "id", "P-3", "title", title, "author", "ann", "stage", "submitted",
                  "state", title, "since", 0, "due", 0, "late", 1, "stuck", 0));
    set(report, "tasks",
        json_pack("{s:i, s:i, s:i, s:i, s:[{s:s, s:s, s:s, s:s, s:I, s:s}]}", "added", 1,
                  "finished", 2, "open", 3, "overdue", 1, "items", "id", "4", "title", title, "on",
                  "tea/q", "owner", "bob", "due", (json_int_t)1797379200000, "status", "doing"));
    set(report, "measures",
        json_pack("[{s:s, s:s, s:i, s:i}, {s:s, s:s, s:I, s:I}]", "name", "turnout", "unit",
                  "percent", "now", 77, "before", 80, "name", "time_to_decision", "unit", "ms",
                  "now", (json_int_t)172800000, "before", (json_int_t)93600000));
    set(report, "people",
        json_pack("[{s:s, s:s, s:i, s:i, s:i, s:i, s:i, s:i, s:i, s:i}]", "id", "ann", "name",
                  title, "ballots", 1, "of", 1, "open", 3, "reasons", 1, "comments", 12, "reviews",
                  0, "proposals", 0, "tasks", 2));
    set(report, "rationales",
        json_pack("{s:i, s:i, s:i, s:i, s:i, s:i, s:i, s:[{s:s, s:s, s:s, s:s, s:i}]}", "ballots",
                  7, "reasons", 4, "complete", 1, "short", 2, "padded", 0, "vague", 3, "copied", 1,
                  "copies", "poll", "tea", "question", "q", "member", "bob", "of", "ann", "percent",
                  91));
    set(report, "insight",
        json_pack("{s:i, s:i, s:i, s:[{s:s, s:[s]}], s:{s:i, s:i, s:i, s:n}}", "polls", 21, "of",
                  30, "more", 2, "findings", "text", title, "show", COMMAND, "independence",
                  "voters", 9, "questions", 24, "effective_tenths", 34, "why"));
    set(report, "alerts",
        json_pack("[{s:s, s:s, s:I}]", "level", "warning", "text", title, "time",
                  (json_int_t)1797292800000));
    set(report, "operations",
        json_pack("{s:s, s:[{s:s, s:s, s:i, s:s}, {s:s, s:s, s:i, s:s}]}", "source", title, "rows",
                  "text", title, "unit", "ms", "threshold", 300000, "level", "ok", "text", title,
                  "unit", "permille", "threshold", 855, "level", "warning"));
    return report;
}

/* Writes the report in one form to `buffer`, and returns it as a string. Releases the report. */
static const char *written(json_t *report, write_form *form, struct buffer *buffer)
{
    buffer_init(buffer, 1u << 24);
    struct scope scope = {0};
    form(answer_borrow(&scope, report), buffer);
    scope_clear(&scope);
    buffer_append(buffer, "", 1);
    assert_int_equal(buffer->status, CONCLAVE_OK);
    json_decref(report);
    return (const char *)buffer->data;
}

/* --- Text --- */

static void an_empty_week_is_short(void **state)
{
    (void)state;
    struct buffer buffer;
    assert_string_equal(written(empty_report(), report_write_text, &buffer),
                        "Week 51 of 2026\n"
                        "  14 Dec 2026 to 20 Dec 2026\n"
                        "\n"
                        "  Nothing was decided.\n"
                        "\n"
                        "Decided\n"
                        "  Nothing was decided in this period.\n"
                        "\n"
                        "Open\n"
                        "  No poll and no proposal is open.\n"
                        "\n"
                        "Tasks\n"
                        "  There are no tasks.\n"
                        "\n"
                        "Who took part\n"
                        "  Nobody took part in this period.\n"
                        "\n"
                        "Alerts\n"
                        "  There are no alerts.\n"
                        "\n"
                        "  Made from the log of cluster c1 up to entry 1,234, 21 Dec 2026, 00:00 "
                        "UTC.\n"
                        "  Times are in UTC. Availability was not measured.\n");
    buffer_close(&buffer);
}

static void the_text_has_every_section(void **state)
{
    (void)state;
    static const char *const parts[] = {
        "\nDecided\n"
        "  passed: Free tea [tea/q]\n"
        "      7 of 9 voted (77 %); 5 of 7 in favour, 4 needed\n"
        "      closed 15 Dec 2026, proposal P-2, replaces P-1\n",
        "  too few votes yet: Free tea [lunch]\n"
        "      closes 21 Dec 2026, 17:00 UTC, 2 of 9 voted (22 %), 5 to 7 expected, 3\n"
        "      more needed for the quorum\n",
        "\nLate\n  late: Free tea [P-3]\n      Free tea\n      by ann\n",
        "      superseded by tea/q on 15 Dec 2026\n",
        "  1 new task, and 2 finished. Now 3 open, 1 of them overdue.\n"
        "  overdue: Free tea [4]\n      bob, due 16 Dec 2026, for tea/q\n",
        "  Turnout                             77 %            80 %      3 points lower\n"
        "  Median time to decide                2 d         1 d 2 h         22 h longer\n",
        "  ann (Free tea)          1 of 1    3       1       12       0         0     2\n",
        "  4 of 7 ballots had a reason (57 %).\n",
        "\n  91 % alike: bob wrote nearly the same as ann [tea/q]\n",
        "\nVotes compared\n"
        "  This is about 21 of the 30 polls.\n"
        "  These are counts, and say nothing about intentions.\n"
        "  Free tea\n"
        "      " COMMAND "\n"
        "  The report as JSON has 2 more.\n"
        "  The answers of 9 voters tell as much as those of 3.4 who answer at random\n"
        "  (24 questions). ",
        "  warning: Free tea\n      15 Dec 2026, 00:00 UTC\n",
        "  warning: Free tea\n      limit: 85.5 %\n  ok: Free tea\n      limit: 5 min\n"};
    struct buffer buffer;
    const char *text = written(full_report("Free tea"), report_write_text, &buffer);
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        if (strstr(text, parts[i]) == NULL) {
            fail_msg("missing:\n%s\nin:\n%s", parts[i], text);
        }
    }
    buffer_close(&buffer);
}

/* --- Texts of members --- */

static void terminals_get_no_control_characters(void **state)
{
    (void)state;
    for (size_t i = 0; i < COUNT_OF(nasty); i++) {
        for (size_t form = 0; form < COUNT_OF(forms); form++) {
            struct buffer buffer;
            const char *text = written(full_report(nasty[i]), forms[form], &buffer);
            for (; *text != '\0'; text++) {
                assert_false(iscntrl((unsigned char)*text) && *text != '\n');
            }
            buffer_close(&buffer);
        }
    }
}

/* Numbers the types of blocks from 0, and the inline types from 32. */
#define NODE_KINDS 64u
#define KIND(type_) \
    (((type_)&31u) + (((type_)&CMARK_NODE_TYPE_MASK) == CMARK_NODE_TYPE_INLINE ? 32u : 0u))

/* Counts the nodes of each type in the document that libcmark parses. */
static void count_nodes(const char *markdown, unsigned counts[NODE_KINDS])
{
    cmark_node *document = cmark_parse_document(markdown, strlen(markdown), CMARK_OPT_DEFAULT);
    cmark_iter *iter = cmark_iter_new(document);
    for (cmark_event_type event; (event = cmark_iter_next(iter)) != CMARK_EVENT_DONE;) {
        counts[KIND(cmark_node_get_type(cmark_iter_get_node(iter)))] += event == CMARK_EVENT_ENTER;
    }
    cmark_iter_free(iter);
    cmark_node_free(document);
}

/* The structure of the Markdown must not depend on the texts of members. */
static void markdown_has_the_same_structure_with_any_text(void **state)
{
    (void)state;
    unsigned expected[NODE_KINDS] = {0};
    struct buffer buffer;
    count_nodes(written(full_report("Tea"), report_write_markdown, &buffer), expected);
    buffer_close(&buffer);
    assert_int_equal(expected[KIND(CMARK_NODE_HEADING)], 12); /* the title and eleven sections */
    for (size_t i = 0; i < COUNT_OF(nasty); i++) {
        unsigned counts[NODE_KINDS] = {0};
        const char *text = written(full_report(nasty[i]), report_write_markdown, &buffer);
        count_nodes(text, counts);
        /* The parser may split a text into several nodes. */
        expected[KIND(CMARK_NODE_TEXT)] = counts[KIND(CMARK_NODE_TEXT)];
        assert_memory_equal(counts, expected, sizeof counts);
        assert_null(strstr(text, "://"));
        buffer_close(&buffer);
    }
}

static void markdown_escapes_what_github_adds(void **state)
{
    (void)state;
    struct buffer buffer;
    const char *text =
        written(full_report("a | b ~~c~~ www.d.example"), report_write_markdown, &buffer);
    assert_non_null(
        strstr(text, "\n| ann (a \\| b \\~\\~c\\~\\~ www&#46;d.example) | 1 of 1 | 3 |"));
    buffer_close(&buffer);
    /* The first two backslashes are one character of the text, and the third escapes the tilde. */
    text = written(full_report("\\~a\\~"), report_write_markdown, &buffer);
    assert_non_null(strstr(text, "\n| ann (\\\\\\~a\\\\\\~) | 1 of 1 | 3 |"));
    buffer_close(&buffer);
}

/* --- HTML --- */

struct tag {
    char name[16];
};

/* Checks that elements are nested correctly, and that the values of attributes have double quotes.
 * Returns the number of elements. */
static unsigned check_html(const char *html)
{
    static const char *const single[] = {"meta", "!DOCTYPE"};
    struct tag open[32];
    unsigned depth = 0;
    unsigned count = 0;
    for (const char *at = strchr(html, '<'); at != NULL; at = strchr(at, '<')) {
        char name[16];
        bool closes = at[1] == '/';
        at += closes ? 2 : 1;
        assert_int_equal(sscanf(at, "%15[A-Za-z0-9!]", name), 1);
        const char *end = at + strlen(name);
        while (*end != '>') { /* attributes: a space, a name, and a value */
            assert_true(*end == ' ' || *end == '/');
            if (*end++ == ' ' && strcmp(name, single[1]) != 0) {
                end += strcspn(end, "=");
                assert_int_equal(end[1], '"');
                end = strchr(end + 2, '"') + 1;
            } else if (strcmp(name, single[1]) == 0) {
                end = strchr(end, '>');
            }
        }
        bool is_single = strcmp(name, single[0]) == 0 || strcmp(name, single[1]) == 0 ||
                         end[-1] == '/';
        if (closes) {
            assert_true(depth > 0);
            assert_string_equal(open[--depth].name, name);
        } else if (!is_single) {
            assert_true(depth < COUNT_OF(open));
            memcpy(open[depth++].name, name, sizeof name);
        }
        count += !closes;
        at = end;
    }
    assert_int_equal(depth, 0);
    return count;
}

static void html_has_the_same_elements_with_any_text(void **state)
{
    (void)state;
    struct buffer buffer;
    unsigned expected = check_html(written(full_report("Tea"), report_write_html, &buffer));
    buffer_close(&buffer);
    assert_true(expected > 100);
    for (size_t i = 0; i < COUNT_OF(nasty); i++) {
        const char *html = written(full_report(nasty[i]), report_write_html, &buffer);
        assert_int_equal(check_html(html), expected);
        buffer_close(&buffer);
    }
    assert_true(check_html(written(empty_report(), report_write_html, &buffer)) > 20);
    buffer_close(&buffer);
}

static void html_needs_nothing_else(void **state)
{
    (void)state;
    static const char *const parts[] = {"src=",    "href=\"h", "href=\"/", "url(",
                                        "@import", "<script",  "<link"};
    struct buffer buffer;
    const char *html = written(full_report("Tea"), report_write_html, &buffer);
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        assert_null(strstr(html, parts[i]));
    }
    assert_non_null(strstr(html, "<html lang=\"en\">"));
    assert_non_null(strstr(html, "<title>Week 51 of 2026 - Conclave report</title>"));
    assert_non_null(strstr(html, "<bdi>Tea</bdi> <span class=\"status good\">passed</span>"));
    buffer_close(&buffer);
}

/* --- Long lists --- */

static void long_lists_show_the_most_important_items(void **state)
{
    (void)state;
    struct buffer buffer;
    json_t *report = empty_report();
    json_t *decided = json_array();
    for (int i = 0; i < 300; i++) { /* decisions 100 to 119 have the most votes */
        assert_int_equal(
            json_array_append_new(
                decided, json_pack("{s:o, s:s, s:s, s:i, s:i}", "title", json_sprintf("T%03d", i),
                                   "id", "p/q", "outcome", "failed", "voted",
                                   i >= 100 && i < 120 ? 500 - i : i / 2, "of", 1000)),
            0);
    }
    set(report, "decided", decided);
    const char *text = written(report, report_write_text, &buffer);
    const char *first = strstr(text, "T100");
    const char *last = strstr(text, "T119");
    assert_true(first != NULL && last > first); /* the order of the decisions is kept */
    assert_null(strstr(text, "T099"));
    assert_null(strstr(text, "T120"));
    assert_non_null(strstr(text, "  These are the 20 decisions with the most votes. The report as "
                                 "JSON has 280\n  more.\n"));
    buffer_close(&buffer);
}

/* Imported decisions are only counted, so that they do not hide the decisions of the period. */
static void imported_decisions_are_counted(void **state)
{
    (void)state;
    struct buffer buffer;
    json_t *report = empty_report();
    json_t *decided = json_pack("[{s:s, s:s, s:s, s:i, s:i}]", "title", "Tea", "id", "p/q",
                                "outcome", "no_quorum", "voted", 1, "of", 9);
    for (int i = 0; i < 30; i++) {
        assert_int_equal(json_array_append_new(
                             decided, json_pack("{s:s, s:s, s:s, s:i, s:i, s:b}", "title", "Old",
                                                "id", "m/q", "outcome", i < 4 ? "failed" : "passed",
                                                "voted", 9, "of", 9, "imported", 1)),
                         0);
    }
    set(report, "decided", decided);
    const char *text = written(report, report_write_text, &buffer);
    assert_non_null(strstr(text, "Decided\n  no quorum: Tea [p/q]\n"));
    assert_non_null(strstr(text, "  30 earlier decisions were imported: 26 passed. "));
    assert_null(strstr(text, "Old"));
    buffer_close(&buffer);
}

static json_t *copy_of(const char *question, const char *member, const char *of, int percent)
{
    return json_pack("{s:s, s:s, s:s, s:s, s:i}", "poll", "tea", "question", question, "member",
                     member, "of", of, "percent", percent);
}

/* Members with similar reasons are listed together. The largest group comes first. */
static void similar_reasons_are_grouped(void **state)
{
    (void)state;
    struct buffer buffer;
    json_t *report = empty_report();
    set(report, "rationales",
        json_pack("{s:i, s:i, s:i, s:i, s:[o, o, o, o, o, o, o, o]}", "ballots", 12, "reasons", 12,
                  "complete", 12, "copied", 8, "copies", copy_of("p", "bob", "ann", 100),
                  copy_of("q", "bob", "ann", 100), copy_of("q", "cat", "ann", 80),
                  copy_of("q", "dan", "ann", 90), copy_of("q", "eve", "ann", 100),
                  copy_of("q", "fay", "ann", 100), copy_of("q", "gus", "hal", 100),
                  copy_of("q", "ian", "hal", 100)));
    const char *text = written(report, report_write_text, &buffer);
    const char *expected =
        "\n  from 80 % alike: bob, cat, dan and 2 others wrote nearly the same as ann\n"
        "  [tea/q]\n"
        "  gus and ian wrote the same as hal [tea/q]\n"
        "  bob wrote the same as ann [tea/p]\n";
    if (strstr(text, expected) == NULL) {
        fail_msg("%s", text);
    }
    buffer_close(&buffer);
}

static void the_same_report_gives_the_same_bytes(void **state)
{
    (void)state;
    for (size_t form = 0; form < COUNT_OF(forms); form++) {
        struct buffer first;
        struct buffer second;
        assert_string_equal(written(full_report("Tea"), forms[form], &first),
                            written(full_report("Tea"), forms[form], &second));
        buffer_close(&first);
        buffer_close(&second);
    }
}

/* --- Phrases --- */

/* The weeks are from a calendar. 2026 has 53 weeks, and the last one ends on 3 January 2027. */
static void periods_have_names(void **state)
{
    (void)state;
    static const struct {
        const char *name;
        json_int_t since_s, until_s;
        const char *title, *range;
    } cases[] = {
        {"week", 1798416000, 1799020800, "Week 53 of 2026", "28 Dec 2026 to 3 Jan 2027"},
        {"month", 1832976000, 1835481600, "February 2028", "1 Feb 2028 to 29 Feb 2028"},
        {"quarter", 1790812800, 1798761600, "Fourth quarter of 2026", "1 Oct 2026 to 31 Dec 2026"},
        {"day", 1798070400, 1798156800, "Thursday, 24 December 2026", "24 Dec 2026"},
        {"week", 1797903600, 1798508400, "The 7 days to 29 Dec 2026",
         "22 Dec 2026, 01:40 UTC to 29 Dec 2026, 01:40 UTC"},
        {"", 1798070400, 1798329600, "24 Dec 2026 to 26 Dec 2026", "24 Dec 2026 to 26 Dec 2026"},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        struct scope scope = {0};
        json_t *period = json_pack("{s:s, s:I, s:I}", "name", cases[i].name, "since",
                                   cases[i].since_s * 1000, "until", cases[i].until_s * 1000);
        assert_string_equal(label_period(answer_borrow(&scope, period)), cases[i].title);
        assert_string_equal(label_range(answer_borrow(&scope, period)), cases[i].range);
        scope_clear(&scope);
        json_decref(period);
    }
}

static void numbers_have_commas(void **state)
{
    (void)state;
    struct scope scope = {0};
    assert_string_equal(phrase_number(&scope, 999), "999");
    assert_string_equal(phrase_number(&scope, 1000), "1,000");
    assert_string_equal(phrase_number(&scope, UINT64_MAX), "18,446,744,073,709,551,615");
    assert_string_equal(phrase_share(&scope, 2, 3), "66 %");
    assert_string_equal(phrase_share(&scope, 0, 0), "-");
    assert_string_equal(phrase_units(&scope, 1200000), "12");
    assert_string_equal(phrase_units(&scope, 100005010), "1,000.0501");
    scope_clear(&scope);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_empty_week_is_short),
        cmocka_unit_test(the_text_has_every_section),
        cmocka_unit_test(terminals_get_no_control_characters),
        cmocka_unit_test(imported_decisions_are_counted),
        cmocka_unit_test(similar_reasons_are_grouped),
        cmocka_unit_test(markdown_has_the_same_structure_with_any_text),
        cmocka_unit_test(markdown_escapes_what_github_adds),
        cmocka_unit_test(html_has_the_same_elements_with_any_text),
        cmocka_unit_test(html_needs_nothing_else),
        cmocka_unit_test(long_lists_show_the_most_important_items),
        cmocka_unit_test(the_same_report_gives_the_same_bytes),
        cmocka_unit_test(periods_have_names),
        cmocka_unit_test(numbers_have_commas),
    };
    (void)setlocale(LC_CTYPE, "C.UTF-8");
    return cmocka_run_group_tests(tests, NULL, NULL);
}
