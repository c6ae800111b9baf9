/* Tests how the command line describes the items of a to-do list: deadlines, commands and lines. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "client/words/time.h"
#include "client/words/todo.h"
#include "common/base/numbers.h"
#include "tools/conclave/commands/commands.h"
#include "common/schema/schema.h"
#include "tools/conclave/commands/voting/todo.h"
#include "tools/conclave/shared/todo/todo_item.h"

#define NOW_MS UINT64_C(1797861600000) /* Monday, 21 December 2026, 14:00 UTC, 15:00 in Berlin */

static struct scope scope;

static int clear_scope(void **state)
{
    (void)state;
    scope_clear(&scope);
    return 0;
}

static void deadlines_are_in_words(void **state)
{
    (void)state;
    static const struct {
        uint64_t due_ms;
        const char *text;
        enum output_style style;
    } cases[] = {
        {0, "-", OUTPUT_DIM},
        {NOW_MS, "now (15:00)", OUTPUT_NOTICE},
        {NOW_MS + 12000, "in 12 s (15:00)", OUTPUT_NOTICE},
        {NOW_MS + 12 * 60000 + 29000, "in 12 min (15:12)", OUTPUT_NOTICE},
        {NOW_MS + 3 * HOUR_MS - 1, "in 3 h (17:59)", OUTPUT_NOTICE},
        {NOW_MS + 11 * HOUR_MS, "in 11 h (02:00)", OUTPUT_NOTICE},
        {NOW_MS + DAY_MS, "tomorrow 15:00", OUTPUT_NOTICE},
        {NOW_MS + DAY_MS + 2 * HOUR_MS, "tomorrow 17:00", OUTPUT_PLAIN},
        {NOW_MS + 4 * DAY_MS, "Friday 15:00", OUTPUT_PLAIN},
        {NOW_MS + 6 * DAY_MS - 1, "Sunday 14:59", OUTPUT_PLAIN},
        {NOW_MS + 7 * DAY_MS, "28 December 15:00", OUTPUT_PLAIN},
        {NOW_MS + 12 * DAY_MS, "2 January 2027 15:00", OUTPUT_PLAIN},
        {NOW_MS - 2 * HOUR_MS, "2 h late (13:00)", OUTPUT_BAD},
        {NOW_MS - 3 * DAY_MS, "3 d late (18 December 15:00)", OUTPUT_BAD},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_string_equal(words_deadline(&scope, cases[i].due_ms, NOW_MS), cases[i].text);
        assert_int_equal(todo_due_style(cases[i].due_ms, NOW_MS), cases[i].style);
    }
}

static void reminders_come_once(void **state)
{
    (void)state;
    static const struct {
        uint64_t left_ms, shown_ms;
        bool is_near;
    } cases[] = {
        {DAY_MS + 1, UINT64_MAX, false},
        {DAY_MS, DAY_MS + 1, true},
        {DAY_MS - 1, DAY_MS, false},
        {HOUR_MS, DAY_MS, true},
        {HOUR_MS - 1, HOUR_MS, false},
        {HOUR_MS / 6, HOUR_MS, true},
        {HOUR_MS / 6, HOUR_MS / 6, false},
        {5, DAY_MS + 1, true}, /* after a long silence */
        {0, DAY_MS, false},    /* it is over */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        assert_int_equal(todo_is_near(cases[i].left_ms, cases[i].shown_ms), cases[i].is_near);
    }
}

static struct answer item_of(const char *kind, const char *id, const char *on, const char *detail,
                             const char *due)
{
    return answer_own(&scope,
                      json_pack("{s:s, s:s, s:s, s:s, s:s, s:s}", "kind", kind, "id", id, "on", on,
                                "title", "A \033 title", "detail", detail, "due", due));
}

static void a_running_meeting_is_not_late(void **state)
{
    (void)state;
    const char *due = "1797861000000"; /* ten minutes before NOW_MS */
    struct answer meeting = item_of("meeting", "m", "meeting/m", "has begun", due);
    assert_string_equal(words_todo_deadline(meeting, NOW_MS), "since 14:50");
    assert_string_equal(words_todo_deadline(meeting, NOW_MS - HOUR_MS), "in 50 min (14:50)");
    assert_string_equal(words_todo_deadline(item_of("task", "1", "", "", due), NOW_MS),
                        "10 min late (14:50)");
}

static void commands_can_be_copied(void **state)
{
    (void)state;
    static const struct {
        const char *kind, *id, *on, *command;
    } cases[] = {
        {"vote", "lunch", "", "conclave vote lunch"},
        {"quorum", "lunch", "", "conclave poll roll lunch --missing"},
        {"question", "7", "proposal/P-001", "conclave comment reply 7"},
        {"vote", "a;b'c", "", "conclave vote 'a;b'\\''c'"},
        {"later", "x", "", ""}, /* of a later release */
    };
    static const char *const options = " --key 'my key' --endpoint a:1 --endpoint b:2";
    char *words[] = {"--endpoint", "a:1", "--key", "my key", "--endpoint", "b:2"};
    const struct args_option *const tables[] = {cli_global_options};
    struct cli plain = {0};
    struct cli given = {0};
    assert_true(args_parse(&given.args, words, 6, tables, 1));
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct answer item = item_of(cases[i].kind, cases[i].id, cases[i].on, "", "0");
        assert_string_equal(todo_command(&plain, item), cases[i].command);
        assert_string_equal(
            todo_command(&given, item),
            scope_join(&scope, "", cases[i].command, cases[i].command[0] == '\0' ? "" : options));
    }
    args_close(&given.args);
}

/* The id of a proposal can be used only once, so the command for a second application has a
 * placeholder for the id. */
static void a_second_application_needs_another_id(void **state)
{
    (void)state;
    struct answer item = item_of("apply", "bob", "", "bob was rejected", "0");
    todo_set_command(NULL, item);
    assert_string_equal(answer_text(item, "command"),
                        "conclave proposal submit NEW-ID --track membership --title Application "
                        "--file application.md");
}

/* Expects a command "conclave GROUP [VERB] WORDS --OPTION..." to exist with its options. */
static void expect_command(char *command)
{
    char *rest = NULL;
    assert_string_equal(strtok_r(command, " ", &rest), "conclave");
    const struct command_group *group = cli_find_group(strtok_r(NULL, " ", &rest));
    assert_non_null(group);
    const struct command *found = &group->commands[0];
    if (found->verb != NULL) {
        found = cli_find_command(group, strtok_r(NULL, " ", &rest));
        assert_non_null(found);
    }
    for (const char *word; (word = strtok_r(NULL, " ", &rest)) != NULL;) {
        const struct args_option *option = found->options;
        if (strncmp(word, "--", 2) == 0) {
            while (option->name != NULL && strcmp(option->name, word + 2) != 0) {
                option++;
            }
            assert_non_null(option->name);
        }
    }
}

/* Each word of `kind` in common/schema/todo.h needs a row in the table of todo_way.c, and its
 * messages. */
static void every_kind_has_a_command(void **state)
{
    (void)state;
    const struct cli cli = {0};
    const struct schema_field *field = schema_find_query(slice_of_text("todo"))->items();
    assert_string_equal(field->name, "kind");
    unsigned count = 0;
    for (const char *at = field->help; *at != '\0'; at += strspn(at, ", ")) {
        char kind[32];
        size_t size = strcspn(at, ", ");
        snprintf(kind, sizeof kind, "%.*s", (int)size, at);
        at += size;
        if (strcmp(kind, "or") == 0) {
            continue;
        }
        struct answer item = item_of(kind, "id", "poll/lunch", "", "0");
        char command[256];
        if (snprintf(command, sizeof command, "%s", todo_command(&cli, item)) == 0) {
            fail_msg("todo_way.c has no row for %s", kind);
        }
        expect_command(command);
        assert_non_null(words_id(&scope, "todo.short.", kind));
        assert_non_null(words_id(&scope, "todo.text.", kind));
        assert_non_null(words_id(&scope, "todo.action.", kind));
        count++;
    }
    assert_true(count >= 2);
}

static void expect_list(const json_t *answer, bool own, const char *expected)
{
    char *text = NULL;
    size_t size = 0;
    struct cli cli = {.output = {.file = open_memstream(&text, &size)}};
    assert_non_null(cli.output.file);
    todo_print_list(&cli, "bob", answer_borrow(&scope, answer), own, NOW_MS);
    assert_int_equal(fclose(cli.output.file), 0);
    assert_string_equal(text, expected);
    free(text);
}

static void lists_have_columns(void **state)
{
    (void)state;
    json_t *answer = json_pack("{s:[], s:b}", "items", "more", 0);
    expect_list(answer, true, "nothing waits for you\n");
    expect_list(answer, false, "nothing waits for bob\n");
    json_t *items = json_object_get(answer, "items");
    (void)json_array_append(
        items, item_of("quorum", "lunch", "", "2 answers are missing", "1797865200000").json);
    (void)json_array_append(items, item_of("later", "x", "", "", "0").json);
    expect_list(answer, true,
                "UNTIL (CET)     WHAT            TITLE AND COMMAND\n"
                "in 1 h (16:00)  quorum at risk  A \\x1b title (2 answers are missing)\n"
                "                conclave poll roll lunch --missing\n"
                "-               later           A \\x1b title\n");
    (void)json_object_set_new(answer, "more", json_true());
    expect_list(answer, false,
                "UNTIL (CET)     WHAT            TITLE\n"
                "in 1 h (16:00)  quorum at risk  A \\x1b title (2 answers are missing)\n"
                "-               later           A \\x1b title\n"
                "(there is more, but every vote is shown)\n");
    json_decref(answer);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(deadlines_are_in_words),
        cmocka_unit_test(reminders_come_once),
        cmocka_unit_test(a_running_meeting_is_not_late),
        cmocka_unit_test(commands_can_be_copied),
        cmocka_unit_test(every_kind_has_a_command),
        cmocka_unit_test(a_second_application_needs_another_id),
        cmocka_unit_test(lists_have_columns),
    };
    (void)setenv("TZ", "CET-1CEST,M3.5.0,M10.5.0/3", 1);
    tzset();
    return cmocka_run_group_tests(tests, NULL, clear_scope);
}
