/* Escapes texts of members for HTML and Markdown, with libcmark-gfm. */
#ifndef REPORT_ESCAPE_H
#define REPORT_ESCAPE_H

#include <cmark-gfm.h>

#include "common/base/buffer.h"

/* Appends a text as one line of HTML, which is also valid in an attribute with double quotes. */
void escape_html(struct buffer *out, const char *text);

/* Appends a piece of a text that has passed text_safe as HTML, with its spaces and line feeds. */
void escape_html_slice(struct buffer *out, struct slice text);

/* Appends a text as one line of Markdown that is displayed as the original text. It may stand
 * anywhere in a line, begin a line or a list item, or fill a cell of a table. */
void escape_markdown(struct buffer *out, const char *text);

/* Appends a document of libcmark as Markdown, in which each text node is displayed as its text,
 * also on GitHub. Changes the document's nodes. */
void escape_document(struct buffer *out, cmark_node *document);

/* Appends a member's text as a fenced block inside a block quote, with `indent` before each line.
 * Without the fence, a viewer of Markdown would renumber its lists and drop signs. The quote keeps
 * it from imitating the lines of the file in an editor. */
void escape_quote(struct buffer *out, const char *text, const char *indent);

#endif
