/* Formats a member's text as HTML, for printed minutes (docs/guides/DOCUMENTS.md).
 *
 * Formatting never adds, drops, changes or moves a letter, a digit, or the sign of an amount or a
 * sum. So this is no complete parser of Markdown: it copies the text from left to right, and only
 * replaces marks that cannot be such a sign. Each line stays a line, and keeps the number or the
 * bullet that its author wrote. The time is linear in the size of the text.
 *
 *     formatted.c        lines, headings, code and tables
 *     formatted_spans.c  the marks inside a line
 */
#ifndef REPORT_FORMATTED_H
#define REPORT_FORMATTED_H

#include "common/base/buffer.h"

/* Replaces a tab outside of a table, so that readers can count empty cells. */
#define FORMATTED_TAB " ⇥ "

/* What becomes of the headings in a text. Only a secretary's may join the document's outline. */
enum formatted_headings {
    FORMATTED_BOLD_LINES,
    FORMATTED_HEADINGS
};

/* The style sheet for the HTML of these functions. */
extern const char formatted_style[];

/* Appends a text as a block quote, so that it cannot imitate the document around it. */
void formatted_write(struct buffer *out, const char *text, enum formatted_headings headings);

/* Appends a text as a block quote without formatting. */
void formatted_write_plain(struct buffer *out, const char *text);

/* Appends a line or a cell, which must have passed text_safe. */
void formatted_write_spans(struct buffer *out, struct slice line);

#endif
