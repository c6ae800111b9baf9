/* Draws an stv count as election officers publish it, with a column for each stage:
 *
 *     stage           1        2    3
 *                 first  surplus  out
 *     chocolate      12*       6    6
 *     orange          4        4    6*
 *
 * Stages that do not fit are in further tables below. For a recount with more options than a poll
 * can have, the table has only the first stage and the last ones. */
#include <conclave/limits.h>
#include <string.h>

#include "client/answer/phrase.h"
#include "client/words/count.h"
#include "client/words/figures.h"
#include "client/words/result.h"
#include "shared/counts/count_draw.h"

#define GAP         2u
#define LAST_STAGES 10u

struct stages {
    const struct output *output;
    struct answer tally, stages;
    struct result_ids ids;
    size_t name_width;
    size_t skipped; /* number of stages after the first that the table leaves out */
};

/* A column of the table. Numbers are aligned at the decimal point. */
struct column {
    struct answer stage;
    size_t number; /* the stage's number, from 1 */
    size_t point;  /* where the digits before the decimal point end */
    size_t end;    /* where the column ends, after the "*" that marks an elected option */
};

static const char *head_of(struct answer stage)
{
    const char *what = answer_text(stage, "what");
    return what[0] == 'f' ? "first" : what[0] == 's' ? "surplus" : "out";
}

/* Widens a column for a number. `part` is the size of its decimals with the point. */
static void measure_number(struct answer units, size_t *whole, size_t *part)
{
    const char *number = phrase_units(units.scope, answer_u64(units, ""));
    size_t size = strcspn(number, ".");
    *whole = size > *whole ? size : *whole;
    size = strlen(number) - size;
    *part = size > *part ? size : *part;
}

/* Returns the column of a stage that begins at `start`. */
static struct column measure_column(struct answer stage, size_t start)
{
    size_t whole = strlen(head_of(stage));
    size_t part = 0;
    const char *id;
    json_t *votes;
    json_object_foreach(answer_at(stage, "votes").json, id, votes)
    {
        measure_number(answer_borrow(stage.scope, votes), &whole, &part);
    }
    measure_number(answer_at(stage, "spent"), &whole, &part);
    measure_number(answer_at(stage, "lost"), &whole, &part);
    return (struct column){
        .stage = stage, .point = start + GAP + whole, .end = start + GAP + whole + part + 1};
}

static void put_votes(struct count_line *line, const struct column *column, struct answer units,
                      bool elected)
{
    enum output_style style = elected ? OUTPUT_GOOD : OUTPUT_PLAIN;
    const char *number = phrase_units(units.scope, answer_u64(units, ""));
    count_put(line, column->point - strcspn(number, "."), style, number);
    count_put(line, line->column, style, elected ? "*" : "");
}

/* Returns whether an option was excluded at this stage or an earlier one. */
static bool is_out(const struct stages *stages, const char *id, struct answer last)
{
    static const char exclusion[] = "exclusion of ";
    answer_foreach (stage, stages->stages, "") {
        const char *what = answer_text(stage, "what");
        if (strncmp(what, exclusion, sizeof exclusion - 1) == 0 &&
            strcmp(what + sizeof exclusion - 1, id) == 0) {
            return true;
        }
        if (stage.json == last.json) {
            return false;
        }
    }
    return false;
}

static void print_heads(const struct stages *stages, const struct column *columns, size_t count)
{
    struct count_line line = {.output = stages->output};
    count_put(&line, COUNT_INDENT, OUTPUT_DIM, "stage");
    for (size_t i = 0; i < count; i++) {
        const char *number = scope_number(stages->tally.scope, columns[i].number);
        count_put_right(&line, columns[i].point, OUTPUT_DIM, number);
    }
    count_end(&line);
    for (size_t i = 0; i < count; i++) {
        count_put_right(&line, columns[i].point, OUTPUT_DIM, head_of(columns[i].stage));
    }
    count_end(&line);
}

/* Prints a row for votes that count for no option. Leaves it out if there were none at any
 * stage. */
static void print_rest(const struct stages *stages, const struct column *columns, size_t count,
                       const char *name, const char *key)
{
    struct answer last = answer_item(stages->stages, answer_count(stages->stages, "") - 1);
    struct count_line line = {.output = stages->output};
    if (answer_u64(last, key) == 0) {
        return;
    }
    count_put(&line, COUNT_INDENT, OUTPUT_DIM, name);
    for (size_t i = 0; i < count; i++) {
        put_votes(&line, &columns[i], answer_at(columns[i].stage, key), false);
    }
    count_end(&line);
}

static void print_block(const struct stages *stages, const struct column *columns, size_t count)
{
    output_print(stages->output, OUTPUT_PLAIN, "\n");
    print_heads(stages, columns, count);
    for (size_t i = 0; i < stages->ids.count; i++) {
        const char *id = stages->ids.ids[i];
        if (stages->skipped > 0 && is_out(stages, id, columns[0].stage)) {
            continue;
        }
        bool won = words_mark(words_question(stages->tally, true), id)[0] != '\0';
        struct count_line line = {.output = stages->output};
        count_put(&line, COUNT_INDENT, won ? OUTPUT_BOLD : OUTPUT_PLAIN, id);
        for (size_t j = 0; j < count && !is_out(stages, id, columns[j].stage); j++) {
            struct answer stage = columns[j].stage;
            put_votes(&line, &columns[j], answer_field(answer_at(stage, "votes"), id),
                      answer_contains(stage, "elected", id));
        }
        count_end(&line);
    }
    print_rest(stages, columns, count, "to nobody", "spent");
    print_rest(stages, columns, count, "rounded off", "lost");
}

/* Prints the stages in as few tables as fit. */
static void print_table(const struct stages *stages)
{
    struct column columns[LIMIT_OPTIONS + 1];
    size_t width = count_width(stages->output);
    size_t count = 0;
    answer_foreach (stage, stages->stages, "") {
        if (stage_index > 0 && stage_index <= stages->skipped) {
            continue;
        }
        size_t start = COUNT_INDENT + stages->name_width;
        struct column column = measure_column(stage, count == 0 ? start : columns[count - 1].end);
        if (count > 0 && (column.end > width || count > LIMIT_OPTIONS)) {
            print_block(stages, columns, count);
            column = measure_column(stage, start);
            count = 0;
        }
        column.number = stage_index + 1;
        columns[count++] = column;
    }
    if (count > 0) {
        print_block(stages, columns, count);
        output_print(stages->output, OUTPUT_PLAIN, "\n");
    }
}

void count_stages(const struct output *output, struct answer tally)
{
    struct stages stages = {.output = output,
                            .tally = tally,
                            .stages = answer_at(tally, "result.stages"),
                            .name_width = strlen("rounded off")};
    result_order(tally, &stages.ids);
    for (size_t i = 0; i < stages.ids.count; i++) {
        size_t size = strlen(stages.ids.ids[i]);
        stages.name_width = size > stages.name_width ? size : stages.name_width;
    }
    struct answer quota = words_list(tally.scope);
    words_add(quota, words_quota(tally));
    count_texts(output, "quota", quota);
    size_t count = answer_count(stages.stages, "");
    if (stages.ids.count > LIMIT_OPTIONS && count > LAST_STAGES + 2) {
        stages.skipped = count - 1 - LAST_STAGES;
        count_name(output, "table");
        output_print(output, OUTPUT_PLAIN, "without the stages 2 to %zu, which --json has\n",
                     stages.skipped + 1);
    }
    print_table(&stages);
    count_texts(output, "stages", words_stages(words_question(tally, true)));
}
