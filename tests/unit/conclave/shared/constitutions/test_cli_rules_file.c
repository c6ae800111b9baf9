/* Tests reading a constitution that people wrote, and writing it again. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>

#include "client/report/timezone.h"
#include "tools/conclave/shared/constitutions/rewrite.h"
#include "tools/conclave/shared/constitutions/rules_file.h"
#include "tools/conclave/shared/constitutions/show.h"
#include "tools/conclave/commands/constitution/template.h"

static struct scope scope;

static int clear_scope(void **state)
{
    (void)state;
    scope_clear(&scope);
    return 0;
}

struct result {
    struct answer file;
    const char *packed;   /* in hexadecimal */
    const char *problems; /* "LINE: TEXT", one a line */
};

static struct result read_text(const char *text)
{
    struct rules_file draft;
    struct problems problems = {.file = "-"};
    struct builder lines = builder_begin(&scope);
    rules_file_init(&draft, "-");
    buffer_append(&draft.text, text, strlen(text));
    bool is_read = rules_file_parse(&draft, &scope, &problems);
    assert_int_equal(is_read, problems_count(&problems) == 0);
    answer_foreach (problem, answer_borrow(&scope, problems.items), "") {
        builder_add_item(&lines, "\n", answer_format(problem, "{line}: {text}"));
    }
    struct result result = {draft.file, scope_hex(&scope, buffer_slice(&draft.packed)), lines.text};
    problems_close(&problems);
    rules_file_close(&draft);
    return result;
}

static void assert_same_map(const char *a, const char *b)
{
    assert_string_equal(read_text(a).problems, "");
    assert_string_equal(read_text(b).problems, "");
    assert_string_equal(read_text(a).packed, read_text(b).packed);
}

static void assert_rewritten(const char *text)
{
    assert_string_equal(read_text(text).problems, "");
    assert_same_map(text, rewrite_as_yaml(read_text(text).file));
}

static void values_get_the_types_of_the_command(void **state)
{
    (void)state;
    /* {"title": "7", "second_call": 1000}, by the specification of MessagePack */
    assert_string_equal(read_text("title: 7\nsecond_call: 1s").packed,
                        "82a57469746c65a137ab7365636f6e645f63616c6ccd03e8");
    assert_same_map("groups: {a: , b: {initial: 12}}\r\n"
                    "meetings: {m: {at: 1970-01-02 01:00+01:00, for: 2 hours}}\r\n"
                    "tracks: {t: {from: a, effects: {group.remove: {group: b, members: all}}}}",
                    "{\"groups\": {\"a\": {}, \"b\": {\"initial\": [\"12\"]}},"
                    "\"meetings\": {\"m\": {\"at\": 86400000, \"for_ms\": \"7200000\"}},"
                    "\"tracks\": {\"t\": {\"from\": [\"a\"],"
                    "\"effects\": [{\"group.remove\": {\"group\": \"b\", \"all\": true}}]}}}");
    assert_same_map("policies: {a: &a {method: yesno}, b: {<<: *a}}",
                    "policies: {a: {method: yesno}, b: {method: yesno}}");
}

static void a_meeting_has_the_local_time_of_its_zone(void **state)
{
    (void)state;
    static const char text[] = "meetings: {m: {at: 2027-07-05 10:00, zone: Europe/Berlin}}";
    if (!timezone_installed("Europe/Berlin")) {
        skip();
    }
    assert_same_map(text, "meetings: {m: {at: 2027-07-05 08:00Z, zone: Europe/Berlin}}");
    assert_string_equal(answer_text(read_text(text).file, "meetings.m.zone.offset"), "7200");
    assert_rewritten(text);
}

static void all_mistakes_are_reported_with_their_lines(void **state)
{
    (void)state;
    assert_string_equal(
        read_text("title: [a]\n"
                  "policies:\n"
                  "  p: {min: 0.5, close_when: never}\n"
                  "  q: {close_when: never, title: One, two}\n"
                  "tracks:\n"
                  "  t: {recuse: yes, max_open: , steps: [vote]}\n"
                  "meetings: {m: {zone: Mars/Olympus}}\n")
            .problems,
        "1: title: a list does not fit: write a text, in quotes if it has a colon or brackets\n"
        "3: min: \"0.5\" does not fit: write a whole number, such as 2\n"
        "4: \"two\" is not a key here: if it is part of a text with a comma, put quotes around the "
        "text\n"
        "6: recuse: \"yes\" does not fit: write true or false\n"
        "6: max_open: the value is missing: write a whole number, such as 2\n"
        "6: steps: \"vote\" does not fit: write names with values, each as `name: value`\n"
        "7: zone: \"Mars/Olympus\" does not fit: write a time zone from /usr/share/zoneinfo "
        "(package tzdata), such as Europe/Berlin");
    assert_non_null(strstr(read_text(scope_format(&scope, "text: a%*sz", 66000, "")).problems,
                           "more than 64 KiB"));
}

static void what_could_be_misread_is_refused(void **state)
{
    (void)state;
    assert_string_equal(read_text("groups: {g: {term: 12m, holdover: 12min}}").problems,
                        "1: term: \"12m\" could be months or minutes: write days, such as 180d, or "
                        "end it with min");
    assert_string_equal(
        read_text("tracks:\n t:\n  categories: general, other").problems,
        "3: categories: \"general, other\" does not fit: write a list in brackets, such as [a, b]");
    assert_rewritten("groups: {g: {term: 12 minutes}}\nmeetings: {m: {agenda: ['One, two']}}");
}

static void a_misplaced_key_gets_advice(void **state)
{
    (void)state;
    assert_string_equal(read_text("GROUPS: {}").problems,
                        "1: \"GROUPS\" is not a key here: did you mean groups?");
    assert_string_equal(read_text("tracks: {t: {steps: [{notise: 1d}]}}").problems,
                        "1: \"notise\" is not a key here: did you mean notice?");
    assert_string_equal(
        read_text("tracks:\n t:\n  effects:\n  - member.revoke:\n    id: ada").problems,
        "5: \"id\" is not a command: if it is a field of the command above, indent it further");
    assert_string_equal(
        read_text("tracks:\n t:\n  effects:\n  - group.add: {}\n    group.remove: {}\n  -")
            .problems,
        "5: group.remove needs a list item of its own: put a hyphen before it\n"
        "6: effects: the value is missing: write an effect such as {member.revoke: {id: $member}}");
}

static void a_rewritten_file_has_the_same_map(void **state)
{
    (void)state;
    for (const struct template_file *file = template_files; file->name != NULL; file++) {
        assert_rewritten(file->text);
    }
    assert_rewritten(
        "title: 'null'\n"
        "text: \"One: #1\\n\\n  two \\e[31m \\u202e é\\n\"\n"
        "groups: {'true': {title: '', initial: [{id: '007', until: 2030-01-01T00:00:00.5Z}]}}\n"
        "policies: {p: {pass: [1, 2, '>'], early_close: {min_open: 1001ms}}}\n"
        "tracks: {t: {effects: [{group.remove: {group: g, members: [all]}},\n"
        "  {member.remove-key: {key: '00ff'}}], steps: [{after: 0}]}}\n");
}

static const char *shown(const char *source)
{
    return show_text(
        answer_own(&scope, json_pack("{s:O, s:s?}", "file", read_text("title: Ours").file.json,
                                     "source", source)));
}

static void the_stored_text_is_shown_only_if_it_is_true_and_safe(void **state)
{
    (void)state;
    assert_string_equal(shown("# é\ttab\ntitle: Ours\n"), "# é\ttab\ntitle: Ours\n");
    assert_string_equal(shown(NULL), "title: Ours\n");
    assert_string_equal(shown("title: Theirs\n"), "title: Ours\n");
    assert_string_equal(shown("title: [\n"), "title: Ours\n");
    assert_string_equal(shown("title: Ours # \xe2\x80\xae\n"), "title: Ours\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(values_get_the_types_of_the_command, clear_scope),
        cmocka_unit_test_teardown(a_meeting_has_the_local_time_of_its_zone, clear_scope),
        cmocka_unit_test_teardown(all_mistakes_are_reported_with_their_lines, clear_scope),
        cmocka_unit_test_teardown(what_could_be_misread_is_refused, clear_scope),
        cmocka_unit_test_teardown(a_misplaced_key_gets_advice, clear_scope),
        cmocka_unit_test_teardown(a_rewritten_file_has_the_same_map, clear_scope),
        cmocka_unit_test_teardown(the_stored_text_is_shown_only_if_it_is_true_and_safe,
                                  clear_scope),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
