/* Adds blocks and texts to a Markdown document of libcmark, which escapes the texts. Used by the
 * decision records (decision_document.h). */
#ifndef CONCLAVE_MARKDOWN_BLOCKS_H
#define CONCLAVE_MARKDOWN_BLOCKS_H

#include <cmark-gfm.h>

#include "common/base/assert.h"

/* Adds an empty node. */
cmark_node *block_add(cmark_node *parent, cmark_node_type type);

/* These functions add one line of text: plain, formatted as by printf, or as code. They escape
 * control characters. */
void block_text(cmark_node *parent, const char *text);
void block_line(cmark_node *parent, const char *format, ...) __attribute__((format(printf, 2, 3)));
void block_code(cmark_node *parent, const char *text);

void block_heading(cmark_node *document, int level, const char *text);

/* block_list adds a list and returns it. block_item adds an item and returns its paragraph. */
cmark_node *block_list(cmark_node *document);
cmark_node *block_item(cmark_node *list);

#endif
