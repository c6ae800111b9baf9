/* The output of the command line: styles, tables, bars, JSON.
 *
 * Colour is only used on a terminal, or if CLICOLOR_FORCE is set. Block characters need a UTF-8
 * locale. NO_COLOR, TERM=dumb and --no-color turn colour off. Tables fit the terminal's width: free
 * text is truncated with an ellipsis, lists continue on the next line, and columns that matter less
 * are left out. Ids, numbers and states are never truncated. If the output is not a terminal,
 * nothing is truncated unless COLUMNS gives a width.
 */
#ifndef CONCLAVE_OUTPUT_H
#define CONCLAVE_OUTPUT_H

#include <jansson.h>
#include <stdint.h>
#include <stdio.h>

#include "common/base/assert.h"

enum output_style {
    OUTPUT_PLAIN,
    OUTPUT_BOLD,
    OUTPUT_DIM,
    OUTPUT_GOOD,   /* green */
    OUTPUT_BAD,    /* red */
    OUTPUT_NOTICE, /* yellow */
    OUTPUT_ACCENT  /* cyan */
};

struct output {
    FILE *file;       /* results: standard output */
    FILE *error;      /* errors and progress: standard error */
    bool color;       /* on `file` */
    bool error_color; /* on `error` */
    bool terminal;    /* whether `file` is a terminal */
    bool error_terminal;
    bool utf8;
    bool json;
    bool quiet;
    size_t width;     /* in columns; 0: unlimited */
    json_t *warnings; /* warnings to add to the next JSON result (warnings_now); may be NULL */
};

/* Sets the output up from the environment: terminals, locale, TERM, COLUMNS,
 * NO_COLOR and CLICOLOR_FORCE. */
void output_start(struct output *output);

/* Returns the line width for prose: the terminal's width, within limits. */
size_t output_prose_width(const struct output *output);

/* Flushes the results so far. Returns false if they cannot be written, for example because of a
 * closed pipe. The command can then stop, and cli_main reports the failure. */
bool output_flush(const struct output *output) MUST_USE;

/* Prints to the results in a style, like printf. Text from the cluster must already be escaped
 * (output_safe, text.h). */
void output_print(const struct output *output, enum output_style style, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Prints text from the cluster on one line. Escapes control characters. */
void output_safe(const struct output *output, enum output_style style, const char *text);

/* Prints text from the cluster, with control characters escaped, and ends the line. The caller has
 * already printed `column` columns of the line. If the terminal is too narrow, the text is wrapped
 * between words and continues in the same column. */
void output_words(const struct output *output, size_t column, const char *text);

/* Like output_words, in a style. */
void output_styled_words(const struct output *output, enum output_style style, size_t column,
                         const char *text);

/* Prints text of several lines from the cluster, with each line indented. Escapes control
 * characters. */
void output_block(const struct output *output, size_t indent, const char *text);

/* Prints "name:   value", with the values in one column. Escapes control characters in the value.
 * Prints nothing if the value is "". */
void output_field(const struct output *output, const char *name, const char *value);

/* Prints a bar of `columns` for the share have/of, and a space. */
void output_bar(const struct output *output, uint64_t have, uint64_t of, size_t columns,
                enum output_style style);

/* Prints an object with "schema": "conclave.<schema>.v1" as its first field. Takes ownership of
 * `object`. output_json_line prints it on one line, for streams of objects. */
void output_json(const struct output *output, const char *schema, json_t *object);
void output_json_line(const struct output *output, const char *schema, json_t *object);

/* Like output_json, and returns whether the whole object was written. */
bool output_json_checked(const struct output *output, const char *schema, json_t *object) MUST_USE;

/* Returns the flags of Jansson that all JSON on this output needs. */
size_t output_json_flags(const struct output *output);

/* --- Tables --- */
enum output_column {
    OUTPUT_LEFT = 0,
    OUTPUT_RIGHT = 1,
    OUTPUT_SHRINK = 2, /* free text: truncated on a narrow terminal */
    OUTPUT_WRAP = 4,   /* a list of words, or a sentence: continues on the next line */
    OUTPUT_SPARE = 8,  /* left out on a narrow terminal, from right to left */
    OUTPUT_RARE = 16   /* left out as long as its cells are empty */
};

#define OUTPUT_COLUMNS_MAX 12u

struct output_cell {
    char *text;
    enum output_style style;
};

struct output_table {
    size_t column_count;
    const char *headers[OUTPUT_COLUMNS_MAX];
    unsigned flags[OUTPUT_COLUMNS_MAX];
    struct output_cell *cells; /* the cells of the rows that are not printed yet */
    size_t cell_count, cell_capacity;
    size_t text_bytes;                      /* total size of the texts of all cells so far */
    size_t widest[OUTPUT_COLUMNS_MAX];      /* width of the widest cell so far */
    size_t widest_word[OUTPUT_COLUMNS_MAX]; /* width of the widest word, if the column wraps */
    /* Column widths of the rows already printed. 0: the column is left out. */
    size_t printed_widths[OUTPUT_COLUMNS_MAX];
    bool has_printed;
    bool failed; /* out of memory */
};

void output_table_init(struct output_table *table);
void output_table_column(struct output_table *table, const char *header, unsigned flags);

/* Adds the next cell, from left to right. Escapes control characters. */
void output_table_cell(struct output_table *table, const char *text);
void output_table_styled(struct output_table *table, enum output_style style, const char *text);
void output_table_number(struct output_table *table, uint64_t number);

/* Returns the width of the last column. Wider text is truncated. */
size_t output_table_last_width(const struct output_table *table, const struct output *output);

/* Prints and frees the rows so far, for a table that may be too long for memory. The first rows
 * determine the widths, with some room for longer ids and numbers. If later rows need other widths,
 * the header is repeated on a terminal. */
void output_table_flush(struct output_table *table, const struct output *output);

/* Prints and frees the table. Prints `nothing` instead if it has no rows. */
void output_table_finish(struct output_table *table, const struct output *output,
                         const char *nothing);

/* Frees the table without printing it. */
void output_table_drop(struct output_table *table);

#endif
