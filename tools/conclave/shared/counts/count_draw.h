/* Draws the figures of a question with several options on a terminal, each method in a form of its
 * own. Used by count.c.
 *
 * Each row begins with a name in dim letters, and its text starts in the column COUNT_TEXT. */
#ifndef CONCLAVE_COUNT_DRAW_H
#define CONCLAVE_COUNT_DRAW_H

#include "shared/counts/count.h"

#define COUNT_INDENT 4
#define COUNT_NAME   12 /* width of the name at the start of a row */
#define COUNT_TEXT   (COUNT_INDENT + COUNT_NAME)

/* Returns the width of tables: that of the terminal, or 80 columns. */
size_t count_width(const struct output *output);

/* Prints the name of a row. */
void count_name(const struct output *output, const char *name);

/* Prints the texts of an array, one below the other, with the name before the first one. */
void count_texts(const struct output *output, const char *name, struct answer texts);

/* Returns the output style for an option's result, such as "won" (words_mark). */
enum output_style count_mark_style(struct answer tally, const char *id, bool final);

/* Returns the title of an option, or "" if it only repeats the id. */
const char *count_title(struct answer tally, const char *id);

/* A line that is printed in columns. Spaces are printed only before a text, so that no line ends
 * with them. */
struct count_line {
    const struct output *output;
    size_t column; /* the terminal column at which the last text ended */
};

/* Print a text that begins or ends at a column. Text from the cluster is made safe. */
void count_put(struct count_line *line, size_t column, enum output_style style, const char *text);
void count_put_right(struct count_line *line, size_t end, enum output_style style,
                     const char *text);

/* Prints a text that begins at a column, and truncates it to `width` columns. */
void count_put_cut(struct count_line *line, size_t column, size_t width, const char *text);

/* Ends the line, so that the next one can begin. */
void count_end(struct count_line *line);

/* Prints a question with several options: the options by their result, the figures of the method,
 * and who won and why. */
void count_options(const struct output *output, struct answer tally, bool final);

/* Approval and score: a bar for each option, and the line that an option must reach. */
void count_bars(const struct output *output, struct answer tally, bool final);

/* Ranked: the options in their order, and a table of how many voters prefer which option. */
void count_pairs(const struct output *output, struct answer tally, bool final);

/* Single transferable vote, after the poll has closed: the votes of each option after each
 * stage. */
void count_stages(const struct output *output, struct answer tally);

#endif
