/* Escapes texts of members for HTML and Markdown, with libcmark-gfm. */
#ifndef REPORT_ESCAPE_H
#define REPORT_ESCAPE_H

#include <cmark-gfm.h>

#include "common/base/buffer.h"

/* Appends a text as one line of HTML, which is also valid in an attribute with double quotes. */
void escape_html(struct buffer *out, const char *text);

/* Appends a text as one line of Markdown that is displayed as the original text. It may stand
 * anywhere in a line, begin a line or a list item, or fill a cell of a table. */
void escape_markdown(struct buffer *out, const char *text);

/* Appends a document of libcmark as Markdown, in which each text node is displayed as its text,
 * also on GitHub. Changes the document's nodes. */
void escape_document(struct buffer *out, cmark_node *document);

/* Replaces the nodes that a viewer of Markdown would hide or obey by visible text: HTML, links,
 * images, the words after a code fence, and invisible characters. */
void escape_make_visible(cmark_node *block);

/* Parses a member's Markdown with its tables, also those that were pasted from a spreadsheet. A
 * text that is nested too deeply becomes one block of code. The caller frees the document. */
cmark_node *escape_parse(const char *markdown) MUST_USE;

/* What becomes of the headings in a quote. Only a secretary's may join the outline. */
enum escape_headings {
    ESCAPE_BOLD_LINES,
    ESCAPE_HEADINGS
};

/* Append a member's Markdown as a block quote, so that it cannot imitate the text around it. */
void escape_add_quote(cmark_node *parent, const char *markdown, enum escape_headings headings);
void escape_quoted(struct buffer *out, const char *markdown, enum escape_headings headings,
                   bool as_html);

#endif
