/* Draws a ranked count: the options in their order, and a table of all pairs, which shows how many
 * votes prefer the option of the row to that of the column:
 *
 *     1.  nashville    won  Nashville
 *     2.  chattanooga       Chattanooga
 *
 *                       1   2   3   4
 *      1 nashville        68* 68* 58*
 *
 * A table that is too wide for the terminal shows only who wins each pair. */
#include <conclave/limits.h>
#include <string.h>

#include "client/words/count.h"
#include "client/words/result.h"
#include "shell/terminal/text.h"
#include "shared/counts/count_draw.h"

#define PLACE_WIDTH 4u /* width of "10. " or "out "; one more with 100 options or more */
#define ROW_WIDTH   3u /* width of a row's number and a space, up to "33 " */
/* Most options in the table of pairs. If a recount has more, only TABLE_FIRST are shown. */
#define TABLE_MAX   (LIMIT_OPTIONS + 1u)
#define TABLE_FIRST 8u
#define GAP         2u
#define ID_MAX      24u /* most columns of an id in the table; the ranking above has it in full */

struct pairs {
    const struct output *output;
    struct answer tally;
    bool final;
    struct result_ids ids; /* in the order of the rows, `none` last */
    size_t row_width;      /* width of a row's label: its number and its id */
    size_t cell_width;
    bool has_numbers; /* false: cells only mark who wins */
};

static size_t widest_id(const struct result_ids *ids)
{
    size_t width = 0;
    for (size_t i = 0; i < ids->count; i++) {
        width = strlen(ids->ids[i]) > width ? strlen(ids->ids[i]) : width;
    }
    return width;
}

/* --- The order --- */

/* Returns the place of an option in the order, from 1. After two options that share the first
 * place, the next one has the third. Returns 0 if the option cannot win. */
static size_t place_of(struct answer tally, const char *id)
{
    size_t place = 1;
    answer_foreach (equal, tally, "result.order") {
        if (answer_contains(equal, "", id)) {
            return place;
        }
        place += answer_count(equal, "");
    }
    return 0;
}

/* Prints the options with their places, which several can share. */
static void print_order(const struct pairs *pairs)
{
    size_t id_width = widest_id(&pairs->ids);
    size_t mark_width = 0;
    for (size_t i = 0; i < pairs->ids.count; i++) {
        size_t size =
            text_width(words_mark(words_question(pairs->tally, pairs->final), pairs->ids.ids[i]));
        mark_width = size > mark_width ? size : mark_width;
    }
    for (size_t i = 0; i < pairs->ids.count; i++) {
        const char *id = pairs->ids.ids[i];
        const char *mark = words_mark(words_question(pairs->tally, pairs->final), id);
        size_t place = place_of(pairs->tally, id);
        size_t column = COUNT_INDENT + PLACE_WIDTH + (pairs->ids.count >= 100 ? 1 : 0);
        struct count_line line = {.output = pairs->output};
        if (strcmp(id, RESULT_NONE) == 0) {
            continue;
        }
        /* An option without a place is "out". Before the first vote it gets "-" instead. */
        const char *text = place > 0 ? scope_format(pairs->tally.scope, "%zu.", place)
                           : answer_u64(pairs->tally, "answers") == 0 ? "-"
                                                                      : "out";
        count_put(&line, COUNT_INDENT, OUTPUT_PLAIN, text);
        count_put(&line, column, mark[0] == '\0' ? OUTPUT_PLAIN : OUTPUT_BOLD, id);
        column += id_width + GAP;
        count_put(&line, column, count_mark_style(pairs->tally, id, pairs->final), mark);
        column += mark_width == 0 ? 0 : mark_width + GAP;
        count_put_cut(&line, column, count_width(pairs->output) - column,
                      count_title(pairs->tally, id));
        count_end(&line);
    }
}

/* --- The table --- */

/* Finds the widest cells that fit: numbers, or else only marks. */
static void measure(struct pairs *pairs)
{
    uint64_t most = 0;
    size_t id_width = widest_id(&pairs->ids);
    for (size_t i = 0; i < pairs->ids.count; i++) {
        for (size_t j = 0; j < pairs->ids.count; j++) {
            uint64_t votes = result_pair(pairs->tally, pairs->ids.ids[i], pairs->ids.ids[j]);
            most = votes > most ? votes : most;
        }
    }
    size_t width = count_width(pairs->output);
    pairs->row_width = ROW_WIDTH + (id_width > ID_MAX ? ID_MAX : id_width);
    size_t used = COUNT_INDENT + pairs->row_width;
    size_t room = width > used ? (width - used) / pairs->ids.count : 0;
    /* A cell also has a space, and the mark of the winner. */
    size_t needed = strlen(scope_number(pairs->tally.scope, most)) + 2;
    pairs->has_numbers = room >= needed;
    pairs->cell_width = pairs->has_numbers ? (needed < 4 ? 4 : needed) : room >= 2 ? 2 : 1;
    pairs->cell_width = pairs->cell_width > room && room > 0 ? room : pairs->cell_width;
}

/* Returns the column of the terminal in which the numbers of the i-th table column end. */
static size_t end_of(const struct pairs *pairs, size_t i)
{
    size_t end = COUNT_INDENT + pairs->row_width + (i + 1) * pairs->cell_width;
    return pairs->has_numbers ? end - 1 : end;
}

static void put_cell(const struct pairs *pairs, struct count_line *line, size_t row, size_t column)
{
    uint64_t votes = result_pair(pairs->tally, pairs->ids.ids[row], pairs->ids.ids[column]);
    uint64_t against = result_pair(pairs->tally, pairs->ids.ids[column], pairs->ids.ids[row]);
    enum output_style style = votes > against ? OUTPUT_GOOD : OUTPUT_PLAIN;
    const char *number = scope_number(pairs->tally.scope, votes);
    if (row == column) {
        return;
    }
    if (pairs->has_numbers) {
        count_put_right(line, end_of(pairs, column), style, number);
        count_put(line, end_of(pairs, column), style, votes > against ? "*" : "");
    } else {
        count_put_right(line, end_of(pairs, column), style,
                        votes > against    ? "*"
                        : votes == against ? "="
                                           : ".");
    }
}

/* Prints the numbers of the columns. Narrow columns leave some out. */
static void print_heads(const struct pairs *pairs)
{
    struct count_line line = {.output = pairs->output};
    size_t step = pairs->cell_width >= 3 ? 1 : pairs->cell_width == 2 ? 2 : 5;
    for (size_t i = 0; i < pairs->ids.count; i++) {
        const char *number = scope_number(pairs->tally.scope, i + 1);
        if ((i + 1) % step == 0) {
            count_put_right(&line, end_of(pairs, i), OUTPUT_DIM, number);
        }
    }
    count_end(&line);
}

static void print_table(const struct pairs *pairs)
{
    output_print(pairs->output, OUTPUT_PLAIN, "\n%*s", COUNT_INDENT, "");
    output_words(pairs->output, COUNT_INDENT,
                 pairs->has_numbers
                     ? "Votes that prefer the row to the column (* wins the pair):"
                     : "Who wins each pair: * the row, . the column, = neither (numbers: --json)");
    print_heads(pairs);
    for (size_t i = 0; i < pairs->ids.count; i++) {
        struct count_line line = {.output = pairs->output};
        const char *number = scope_number(pairs->tally.scope, i + 1);
        count_put_right(&line, COUNT_INDENT + ROW_WIDTH - 1, OUTPUT_DIM, number);
        count_put_cut(&line, COUNT_INDENT + ROW_WIDTH, ID_MAX, pairs->ids.ids[i]);
        for (size_t j = 0; j < pairs->ids.count; j++) {
            put_cell(pairs, &line, i, j);
        }
        count_end(&line);
    }
    output_print(pairs->output, OUTPUT_PLAIN, "\n");
}

void count_pairs(const struct output *output, struct answer tally, bool final)
{
    struct pairs pairs = {.output = output, .tally = tally, .final = final};
    result_order(tally, &pairs.ids);
    if (answer_has(tally, "result.pairs.none") && pairs.ids.count < RESULT_IDS_MAX) {
        pairs.ids.ids[pairs.ids.count++] = RESULT_NONE;
    }
    if (pairs.ids.count == 0) {
        return; /* possible if the node's answer has options without ids */
    }
    print_order(&pairs);
    if (pairs.ids.count > TABLE_MAX) {
        output_print(output, OUTPUT_PLAIN, "\n%*sThe first %u of them (--json has all pairs).",
                     COUNT_INDENT, "", TABLE_FIRST);
        pairs.ids.count = TABLE_FIRST;
    }
    measure(&pairs);
    print_table(&pairs);
}
