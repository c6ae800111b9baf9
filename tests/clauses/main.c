/* Runs the scenario of each row of docs/reference/CLAUSES.md, and so keeps that page true. It fails
 * if a row that "works" has no passing scenario, if a scenario's row is "left out", or if the
 * page's counts are wrong. A clause of a template needs no row. It also runs the stories.
 * `clauses 'K*'` runs only some. */
#include <regex.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <conclave_source_dir.h>

#include "clauses/scenario.h"
#include "client/constitution/planner.h"
#include "tools/conclave/commands/constitution/template.h"
#include "support/constitution.h"
#include "unit/support/json_source.h"

#define PAGE     CONCLAVE_SOURCE_DIR "/docs/reference/CLAUSES.md"
#define ROWS_MAX 640u /* including the stories */
#define PARTS    2u   /* the bodies with a template, and the further ones */

struct row {
    const char *id;
    const char *result;
};

/* A part of the page begins with the sentence that states its counts. */
struct page_part {
    unsigned long stated_clauses, stated_working;
    unsigned long clauses, working;
};

static struct scenario *scenarios;
static struct row rows[ROWS_MAX];
static size_t row_count;
static struct page_part parts[PARTS];
static size_t part_count;

void scenario_register(struct scenario *scenario)
{
    scenario->next = scenarios;
    scenarios = scenario;
}

static const char *matched(struct scope *scope, const char *line, regmatch_t match)
{
    return scope_copy(scope, slice_of(line + match.rm_so, (size_t)(match.rm_eo - match.rm_so)));
}

static bool works(const struct row *row)
{
    return strncmp(row->result, "works", 5) == 0;
}

/* Reads the sentences "Of these N clauses, M work", and the rows "|id|clause|result|". */
static void read_page(struct scope *scope, FILE *page)
{
    regex_t statement;
    regex_t pattern;
    regmatch_t matches[3];
    char *line = NULL;
    size_t capacity = 0;
    ASSERT(regcomp(&statement, "Of these ([0-9]+) clauses, ([0-9]+) work", REG_EXTENDED) == 0);
    ASSERT(regcomp(&pattern, "^\\|([^|]*)\\|[^|]*\\|?([^|]*)", REG_EXTENDED) == 0);
    while (getline(&line, &capacity, page) > 0) {
        if (regexec(&statement, line, 3, matches, 0) == 0) {
            ASSERT(part_count < PARTS);
            parts[part_count++] =
                (struct page_part){.stated_clauses = strtoul(line + matches[1].rm_so, NULL, 10),
                                   .stated_working = strtoul(line + matches[2].rm_so, NULL, 10)};
        }
        if (regexec(&pattern, line, 3, matches, 0) == 0 && strncmp(line, "|id|", 4) != 0 &&
            strncmp(line, "|-|", 3) != 0) {
            ASSERT(row_count < ROWS_MAX && part_count > 0);
            rows[row_count] =
                (struct row){matched(scope, line, matches[1]), matched(scope, line, matches[2])};
            parts[part_count - 1].clauses++;
            parts[part_count - 1].working += works(&rows[row_count++]);
        }
    }
    free(line);
    regfree(&statement);
    regfree(&pattern);
}

static bool has_row(char body, unsigned long number)
{
    for (size_t i = 0; i < row_count; i++) {
        if (rows[i].id[0] == body && strtoul(rows[i].id + 1, NULL, 10) == number) {
            return true;
        }
    }
    return false;
}

/* Adds the clauses that the first part counts but does not list, because they need no remark. */
static void add_unlisted_rows(void)
{
    for (const struct scenario *each = scenarios; each != NULL; each = each->next) {
        if (!each->is_story && !has_row(each->id[0], strtoul(each->id + 1, NULL, 10))) {
            ASSERT(row_count < ROWS_MAX);
            rows[row_count++] = (struct row){each->id, "works"};
            parts[0].clauses++;
            parts[0].working++;
        }
    }
}

static void row_is_true(void **state)
{
    const struct row *row = *state;
    const struct scenario *scenario = scenarios;
    while (scenario != NULL && strcmp(scenario->id, row->id) != 0) {
        scenario = scenario->next;
    }
    if (scenario == NULL) {
        fail_msg("the row %s has no scenario: add CLAUSE(%s)", row->id, row->id);
        return;
    }
    scenario->run();
    stage_finish();
}

static void story_holds(void **state)
{
    const struct scenario *story = *state;
    story->run();
    stage_finish();
}

static void each_scenario_has_one_row(void **state)
{
    (void)state;
    for (const struct scenario *scenario = scenarios; scenario != NULL; scenario = scenario->next) {
        unsigned found = 0;
        for (size_t i = 0; i < row_count; i++) {
            found += strcmp(rows[i].id, scenario->id) == 0 && works(&rows[i]);
        }
        if (found != 1 && !scenario->is_story) {
            fail_msg("the scenario %s has %u rows with \"works\" in %s", scenario->id, found, PAGE);
        }
    }
}

/* The ids of a body have no gaps, so a clause cannot drop out of the counts. */
static void the_counts_are_true(void **state)
{
    (void)state;
    for (size_t i = 0; i < row_count; i++) {
        unsigned long number = strtoul(rows[i].id + 1, NULL, 10);
        if (number != 1 && !has_row(rows[i].id[0], number - 1)) {
            fail_msg("the clause before %s has neither a row nor a scenario", rows[i].id);
        }
        if (!works(&rows[i]) && strncmp(rows[i].result, "**left out:** ", 14) != 0) {
            fail_msg("the result of %s must begin with \"works\" or \"**left out:**\"", rows[i].id);
        }
    }
    for (size_t i = 0; i < part_count; i++) {
        assert_int_equal(parts[i].stated_clauses, parts[i].clauses);
        assert_int_equal(parts[i].stated_working, parts[i].working);
    }
}

static json_t *ask_stage(void *context, const char *method, json_t *params)
{
    (void)context;
    char *text = scope_own(&stage.scope, json_dumps(params, 0), free);
    return machine_ask(&stage.machine, method, "%s", text);
}

/* Counts the tracks of a file, except those that only add options. */
static size_t count_deciding_tracks(json_t *map)
{
    const char *id;
    json_t *track;
    size_t count = 0;
    json_object_foreach(json_object_get(map, "tracks"), id, track)
    {
        json_t *first = json_array_get(json_object_get(track, "effects"), 0);
        count += json_object_get(first, "option.add") == NULL;
    }
    return count;
}

/* The scenarios fill in `initial`, but a user first runs `plan` on the unedited file. */
static void unedited_templates_have_a_plan(void **state)
{
    (void)state;
    admit("m1..m9");
    for (const struct template_file *file = template_files; file->name != NULL; file++) {
        json_t *map = stage_read_template(file->name);
        stage_note("plan %s", file->name);
        expect_answer("constitution.check", constitution_body(&stage.machine, json_incref(map)),
                      "refusal", "null");
        struct json_source fake;
        struct source *source = json_source_open(&fake, ask_stage, NULL);
        struct answer plan = planner_make(source, answer_borrow(&fake.scope, NULL),
                                          answer_borrow(&fake.scope, map), "");
        plan = answer_own(&stage.scope, json_source_close(&fake, plan));
        assert_true(answer_count(plan, "tracks") >= count_deciding_tracks(map));
    }
    stage_finish();
}

int main(int argument_count, char **arguments)
{
    FILE *page = fopen(PAGE, "r");
    if (page == NULL) {
        perror(PAGE);
        return 1;
    }
    struct scope scope = {0};
    read_page(&scope, page);
    (void)fclose(page);
    add_unlisted_rows();

    struct CMUnitTest tests[3 + ROWS_MAX] = {
        cmocka_unit_test(each_scenario_has_one_row), cmocka_unit_test(the_counts_are_true),
        cmocka_unit_test_setup_teardown(unedited_templates_have_a_plan, stage_open, stage_close)};
    size_t count = 3;
    for (size_t i = 0; i < row_count; i++) {
        if (works(&rows[i])) {
            tests[count++] =
                (struct CMUnitTest){rows[i].id, row_is_true, stage_open, stage_close, &rows[i]};
        }
    }
    for (struct scenario *story = scenarios; story != NULL; story = story->next) {
        if (story->is_story) {
            ASSERT(count < 3 + ROWS_MAX);
            tests[count++] =
                (struct CMUnitTest){story->id, story_holds, stage_open, stage_close, story};
        }
    }
    if (argument_count > 1) {
        cmocka_set_test_filter(arguments[1]);
    }
    int failures = _cmocka_run_group_tests("clauses", tests, count, NULL, NULL);
    scope_clear(&scope);
    return failures != 0;
}
