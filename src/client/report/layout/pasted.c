/* See pasted.h. */
#include "client/report/layout/pasted.h"

#include <string.h>

#include "client/answer/builder.h"

#define COLUMNS_MAX 32u

/* Consecutive lines with tabs. */
struct run {
    const char *end;
    size_t rows, columns;
    bool has_cells;              /* some line is neither indented code nor an item of a list */
    bool has_words[COLUMNS_MAX]; /* below the first row */
};

static const char *next_line(const char *line)
{
    line += strcspn(line, "\n");
    return line + (*line == '\n');
}

/* Returns whether a cell is empty, or an amount: it has a digit, and no letter of ASCII. */
static bool is_amount(const char *cell, size_t size)
{
    bool has_digit = false;
    for (size_t i = 0; i < size; i++) {
        uint8_t letter = slice_lower_case((uint8_t)cell[i]);
        if (letter >= 'a' && letter <= 'z') {
            return false;
        }
        has_digit = has_digit || (letter >= '0' && letter <= '9');
    }
    return has_digit || size == 0;
}

/* Word processors put a tab after the mark of a list item, such as "-" or "2.". */
static bool is_marker(const char *cell, size_t size)
{
    size_t digits = strspn(cell, "0123456789");
    return size == digits + 1 && strchr(digits > 0 ? ".)" : "-*+", cell[digits]) != NULL;
}

static struct run measure(const char *line)
{
    struct run run = {.end = line};
    for (; line[strcspn(line, "\t\n")] == '\t'; line = run.end = next_line(line)) {
        size_t column = 0;
        for (const char *cell = line;; cell++) {
            size_t size = strcspn(cell, "\t\r\n");
            if (run.rows > 0 && column < COLUMNS_MAX && !is_amount(cell, size)) {
                run.has_words[column] = true;
            }
            column++;
            cell += size;
            if (*cell != '\t') {
                break;
            }
        }
        size_t first = strcspn(line, "\t");
        if (first > strspn(line, " ") && (column > 2 || !is_marker(line, first))) {
            run.has_cells = true;
        }
        run.columns = column > run.columns ? column : run.columns;
        run.rows++;
    }
    return run;
}

static void add_row(struct builder *text, const char *line, size_t columns)
{
    size_t count = 1;
    builder_add(text, "| ");
    for (const char *at = line; *at != '\0' && *at != '\n'; at++) {
        if (*at == '\t') {
            builder_add(text, " | ");
            count++;
        } else if (*at == '|') {
            builder_add(text, "\\|");
        } else if (*at != '\r') {
            builder_add_slice(text, slice_of(at, 1));
        }
    }
    for (; count < columns; count++) {
        builder_add(text, " | ");
    }
    builder_add(text, " |\n");
}

static void add_table(struct builder *text, const char *line, const struct run *run)
{
    builder_add(text, "\n");
    add_row(text, line, run->columns);
    for (size_t i = 0; i < run->columns; i++) {
        builder_add(text, run->has_words[i] ? "|-" : "|-:");
    }
    builder_add(text, "|\n");
    for (line = next_line(line); line < run->end; line = next_line(line)) {
        add_row(text, line, 0);
    }
    builder_add(text, "\n");
}

static bool is_fence(const char *line)
{
    line += strspn(line, " ");
    return strncmp(line, "```", 3) == 0 || strncmp(line, "~~~", 3) == 0;
}

const char *pasted_to_tables(struct scope *scope, const char *markdown)
{
    struct builder text = builder_begin(scope);
    bool is_code = false;
    for (const char *line = markdown; *line != '\0';) {
        struct run run = {.end = line};
        if (is_fence(line)) {
            is_code = !is_code;
        } else if (!is_code) {
            run = measure(line);
        }
        const char *end = run.rows > 0 ? run.end : next_line(line);
        if (run.rows > 1 && run.has_cells && run.columns <= COLUMNS_MAX) {
            add_table(&text, line, &run);
        } else {
            builder_add_slice(&text, slice_of(line, (size_t)(end - line)));
        }
        line = end;
    }
    return text.text;
}
