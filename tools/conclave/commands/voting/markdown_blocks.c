/* See markdown_blocks.h. */
#include "commands/voting/markdown_blocks.h"

#include <stdarg.h>

#include "client/answer/scope.h"
#include "common/base/memory.h"
#include "shell/terminal/text.h"

cmark_node *block_add(cmark_node *parent, cmark_node_type type)
{
    cmark_node *node = cmark_node_new(type);
    (void)cmark_node_append_child(parent, node);
    return node;
}

static void add_literal(cmark_node *parent, cmark_node_type type, const char *text)
{
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    (void)cmark_node_set_literal(block_add(parent, type), safe == NULL ? "" : safe);
    memory_free(safe);
}

void block_text(cmark_node *parent, const char *text)
{
    add_literal(parent, CMARK_NODE_TEXT, text);
}

void block_line(cmark_node *parent, const char *format, ...)
{
    struct scope scope = {0};
    va_list arguments;
    va_start(arguments, format);
    block_text(parent, scope_vformat(&scope, format, arguments));
    va_end(arguments);
    scope_clear(&scope);
}

void block_code(cmark_node *parent, const char *text)
{
    add_literal(parent, CMARK_NODE_CODE, text);
}

void block_heading(cmark_node *document, int level, const char *text)
{
    cmark_node *heading = block_add(document, CMARK_NODE_HEADING);
    (void)cmark_node_set_heading_level(heading, level);
    block_text(heading, text);
}

cmark_node *block_list(cmark_node *document)
{
    cmark_node *list = block_add(document, CMARK_NODE_LIST);
    (void)cmark_node_set_list_type(list, CMARK_BULLET_LIST);
    (void)cmark_node_set_list_tight(list, 1);
    return list;
}

cmark_node *block_item(cmark_node *list)
{
    return block_add(block_add(list, CMARK_NODE_ITEM), CMARK_NODE_PARAGRAPH);
}
