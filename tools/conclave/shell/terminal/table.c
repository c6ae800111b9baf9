/* Prints tables. Columns are as wide as their contents. On a narrow terminal spare columns are left
 * out, free text is truncated, and lists continue on the next line. */
#include "shell/terminal/output.h"

#include <string.h>

#include "common/base/memory.h"
#include "shell/terminal/text.h"
#include "client/answer/scope.h"

#define GAP        2u  /* spaces between two columns */
#define SHRINK_MIN 8u  /* minimum width of a column */
#define READABLE   20u /* free text shrinks to this width before lists are wrapped */
#define ROOM       2u  /* extra width for longer ids and numbers in later rows of a long table */

void output_table_init(struct output_table *table)
{
    ASSERT(table != NULL);
    *table = (struct output_table){0};
}

static void drop_cells(struct output_table *table)
{
    for (size_t i = 0; i < table->cell_count; i++) {
        memory_free(table->cells[i].text);
    }
    table->cell_count = 0;
}

void output_table_drop(struct output_table *table)
{
    ASSERT(table != NULL);
    drop_cells(table);
    memory_free(table->cells);
    *table = (struct output_table){0};
}

void output_table_column(struct output_table *table, const char *header, unsigned flags)
{
    ASSERT(table->column_count < OUTPUT_COLUMNS_MAX);
    ASSERT(table->cell_count == 0);
    table->headers[table->column_count] = header;
    table->flags[table->column_count] = flags;
    table->column_count++;
}

static size_t larger(size_t a, size_t b)
{
    return a > b ? a : b;
}

/* Updates the widths that a column needs. */
static void measure_cell(struct output_table *table, size_t column, const char *text)
{
    table->widest[column] = larger(table->widest[column], text_width(text));
    for (const char *word = text; (table->flags[column] & OUTPUT_WRAP) != 0 && *word != '\0';) {
        size_t size = strcspn(word, " ");
        /* a word's display width is at most its size in bytes */
        if (size > table->widest_word[column]) {
            table->widest_word[column] =
                larger(table->widest_word[column], text_width_of(word, size));
        }
        word += size + (word[size] == ' ');
    }
}

void output_table_styled(struct output_table *table, enum output_style style, const char *text)
{
    ASSERT(table->column_count > 0 && text != NULL);
    if (table->failed) {
        return;
    }
    if (table->cell_count == table->cell_capacity) {
        size_t capacity = table->cell_capacity == 0 ? 64 : table->cell_capacity * 2;
        struct output_cell *cells = memory_resize(table->cells, capacity * sizeof *cells);
        if (cells == NULL) {
            table->failed = true;
            return;
        }
        table->cells = cells;
        table->cell_capacity = capacity;
    }
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    if (safe == NULL) {
        table->failed = true;
        return;
    }
    table->text_bytes += strlen(safe);
    measure_cell(table, table->cell_count % table->column_count, safe);
    table->cells[table->cell_count++] = (struct output_cell){.text = safe, .style = style};
}

void output_table_cell(struct output_table *table, const char *text)
{
    output_table_styled(table, OUTPUT_PLAIN, text);
}

void output_table_number(struct output_table *table, uint64_t number)
{
    struct scope scope = {0};
    output_table_cell(table, scope_number(&scope, number));
    table->failed = table->failed || scope.failed;
    scope_clear(&scope);
}

/* --- Widths. A column of width 0 is left out. --- */

static void measure(const struct output_table *table, size_t widths[OUTPUT_COLUMNS_MAX])
{
    for (size_t i = 0; i < table->column_count; i++) {
        bool is_unused = (table->flags[i] & OUTPUT_RARE) != 0 && table->widest[i] == 0;
        size_t header_width = larger(text_width(table->headers[i]), 1);
        widths[i] = is_unused ? 0 : larger(header_width, table->widest[i]);
    }
}

/* Returns the minimum width of a column: `text_min` for free text, and the longest word for a
 * column that wraps. */
static size_t least_width(const struct output_table *table, size_t column, size_t text_min)
{
    return (table->flags[column] & OUTPUT_WRAP) == 0
               ? text_min
               : larger(text_width(table->headers[column]), table->widest_word[column]);
}

/* Returns the width of the table if its texts and lists have at most `text_max` columns each. */
static size_t total_width(const struct output_table *table, const size_t *widths, size_t text_max)
{
    size_t total = 0;
    for (size_t i = 0; i < table->column_count; i++) {
        bool flexible = (table->flags[i] & (OUTPUT_SHRINK | OUTPUT_WRAP)) != 0;
        total += total > 0 && widths[i] > 0 ? GAP : 0;
        total += flexible && widths[i] > text_max ? text_max : widths[i];
    }
    return total;
}

/* Narrows the columns with this flag, the widest first, until the table fits or no column can be
 * narrowed further. Returns the width of the table. */
static size_t shrink_flagged(const struct output_table *table, size_t widths[OUTPUT_COLUMNS_MAX],
                             size_t total, size_t room, unsigned flag, size_t text_min)
{
    if (total <= room) {
        return total;
    }
    size_t least[OUTPUT_COLUMNS_MAX];
    for (size_t i = 0; i < table->column_count; i++) {
        least[i] = (table->flags[i] & flag) != 0 ? least_width(table, i, text_min) : SIZE_MAX;
    }
    while (total > room) {
        size_t widest = OUTPUT_COLUMNS_MAX;
        for (size_t i = 0; i < table->column_count; i++) {
            if (widths[i] > least[i] &&
                (widest == OUTPUT_COLUMNS_MAX || widths[i] > widths[widest])) {
                widest = i;
            }
        }
        if (widest == OUTPUT_COLUMNS_MAX) {
            break;
        }
        widths[widest]--;
        total--;
    }
    return total;
}

/* Narrows the columns until the table fits: first free text down to READABLE, then lists, which
 * wrap, and then free text down to SHRINK_MIN. */
static void shrink(const struct output_table *table, size_t widths[OUTPUT_COLUMNS_MAX], size_t room)
{
    size_t total = total_width(table, widths, SIZE_MAX);
    total = shrink_flagged(table, widths, total, room, OUTPUT_SHRINK, READABLE);
    total = shrink_flagged(table, widths, total, room, OUTPUT_WRAP, READABLE);
    (void)shrink_flagged(table, widths, total, room, OUTPUT_SHRINK, SHRINK_MIN);
}

/* Computes the widths of the columns. Leaves out spare columns, the last one first, until the
 * others are readable. */
static void lay_out(const struct output_table *table, const struct output *output,
                    size_t widths[OUTPUT_COLUMNS_MAX])
{
    size_t room = output->width == 0 ? SIZE_MAX : output->width;
    measure(table, widths);
    for (size_t i = table->column_count; i-- > 0;) {
        if ((table->flags[i] & OUTPUT_SPARE) != 0 && total_width(table, widths, READABLE) > room) {
            widths[i] = 0;
        }
    }
    shrink(table, widths, room);
}

size_t output_table_last_width(const struct output_table *table, const struct output *output)
{
    ASSERT(table != NULL && table->column_count > 0 && output != NULL);
    size_t widths[OUTPUT_COLUMNS_MAX];
    measure(table, widths);
    shrink(table, widths, output->width == 0 ? SIZE_MAX : output->width);
    return widths[table->column_count - 1];
}

/* --- Printing --- */

/* Prints a cell after the `blanks` that the cells before it have left. Returns the number of blanks
 * after this cell. They are printed only if more text follows, so that lines do not end with
 * spaces. */
static size_t print_cell(const struct output_table *table, const struct output *output,
                         const size_t *widths, size_t column, size_t blanks, const char *text,
                         enum output_style style)
{
    size_t width = text_width(text);
    bool last = column + 1 == table->column_count;
    const char *ellipsis = "";
    size_t size = strlen(text);
    if (width > widths[column]) {
        ellipsis = output->utf8 ? "…" : "...";
        size_t ellipsis_width = output->utf8 ? 1 : 3;
        size = text_fitting(text, widths[column] - ellipsis_width);
        char *cut = text_safe_copy(slice_of(text, size), TEXT_ONE_LINE);
        width = ellipsis_width + (cut == NULL ? size : text_width(cut));
        memory_free(cut);
    }
    size_t padding = widths[column] > width ? widths[column] - width : 0;
    bool right = (table->flags[column] & OUTPUT_RIGHT) != 0;
    if (size == 0) { /* an empty cell consists of blanks */
        return last ? 0 : blanks + widths[column] + GAP;
    }
    output_print(output, OUTPUT_PLAIN, "%*s", (int)(blanks + (right ? padding : 0)), "");
    output_print(output, style, "%.*s%s", (int)size, text, ellipsis);
    return last ? 0 : (right ? 0 : padding) + GAP;
}

/* Splits the text after the words that fit into `width`, but at least after the first word. Returns
 * the rest. */
static char *break_line(char *text, size_t width)
{
    size_t size = strcspn(text, " ");
    size_t used = text_width_of(text, size);
    while (text[size] == ' ') {
        size_t next = size + 1 + strcspn(text + size + 1, " ");
        used += text_width_of(text + size, next - size);
        if (used > width) {
            text[size] = '\0';
            return text + size + 1;
        }
        size = next;
    }
    return text + size;
}

/* Prints a row of the table, with as many lines as its wrapped columns need. */
static void print_row(const struct output_table *table, const struct output *output,
                      const size_t *widths, const struct output_cell *cells)
{
    static char nothing[] = "";
    char *texts[OUTPUT_COLUMNS_MAX];
    for (size_t i = 0; i < table->column_count; i++) {
        texts[i] = cells[i].text;
    }
    for (bool more = true; more;) {
        size_t blanks = 0;
        more = false;
        for (size_t i = 0; i < table->column_count; i++) {
            if (widths[i] == 0) {
                continue;
            }
            char *rest = (table->flags[i] & OUTPUT_WRAP) != 0 ? break_line(texts[i], widths[i])
                                                              : nothing;
            blanks = print_cell(table, output, widths, i, blanks, texts[i], cells[i].style);
            texts[i] = rest;
            more = more || rest[0] != '\0';
        }
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

static void print_header(const struct output_table *table, const struct output *output,
                         const size_t *widths)
{
    size_t blanks = 0;
    for (size_t i = 0; i < table->column_count; i++) {
        if (widths[i] > 0) {
            blanks = print_cell(table, output, widths, i, blanks, table->headers[i], OUTPUT_BOLD);
        }
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Returns whether these widths would shift a column relative to the rows printed so far. */
static bool has_moved(const struct output_table *table, const size_t *widths)
{
    size_t last = table->column_count - 1;
    bool only_grows = table->printed_widths[last] > 0 && (table->flags[last] & OUTPUT_RIGHT) == 0;
    return memcmp(widths, table->printed_widths, (only_grows ? last : last + 1) * sizeof *widths) !=
           0;
}

/* Prints and frees the rows so far. There must be at least one. */
static void print_rows(struct output_table *table, const struct output *output)
{
    ASSERT(table->cell_count > 0 && table->cell_count % table->column_count == 0);
    size_t widths[OUTPUT_COLUMNS_MAX] = {0};
    lay_out(table, output, widths);
    if (!table->has_printed) {
        print_header(table, output, widths);
    } else if (output->terminal && has_moved(table, widths)) {
        output_print(output, OUTPUT_PLAIN, "\n");
        print_header(table, output, widths);
    }
    for (size_t i = 0; i < table->cell_count; i += table->column_count) {
        print_row(table, output, widths, table->cells + i);
    }
    memcpy(table->printed_widths, widths, sizeof widths);
    table->has_printed = true;
    drop_cells(table);
}

void output_table_flush(struct output_table *table, const struct output *output)
{
    ASSERT(table->column_count > 0 && output != NULL);
    if (table->failed || table->cell_count == 0) {
        return;
    }
    for (size_t i = 0; !table->has_printed && i < table->column_count; i++) {
        table->widest[i] += i == 0 || (table->flags[i] & OUTPUT_RIGHT) != 0 ? ROOM : 0;
    }
    print_rows(table, output);
}

void output_table_finish(struct output_table *table, const struct output *output,
                         const char *nothing)
{
    ASSERT(table->column_count > 0 && output != NULL && nothing != NULL);
    if (table->failed) {
        fputs("conclave: out of memory\n", output->error);
    } else if (table->cell_count > 0) {
        print_rows(table, output);
    } else if (!table->has_printed) {
        output_print(output, OUTPUT_DIM, "%s\n", nothing);
    }
    output_table_drop(table);
}
