/* Finds the context of a decision in the text of its proposal. See decision_document.h. */
#include <string.h>
#include <strings.h>

#include "client/report/layout/escape.h"
#include "commands/proposals/proposal_list.h"
#include "commands/voting/decision_document.h"

#define HEADING_MAX 127u /* only this many bytes of a heading are searched for keywords */

/* Returns the text of a heading without markup, truncated. */
static const char *heading_text(struct scope *scope, cmark_node *heading)
{
    cmark_iter *iter = cmark_iter_new(heading);
    struct builder text = builder_begin(scope);
    for (cmark_event_type event; (event = cmark_iter_next(iter)) != CMARK_EVENT_DONE;) {
        cmark_node *node = cmark_iter_get_node(iter);
        if (event == CMARK_EVENT_ENTER && cmark_node_get_type(node) == CMARK_NODE_TEXT) {
            builder_format(&text, "%.*s", (int)(HEADING_MAX - text.size),
                           cmark_node_get_literal(node));
        }
    }
    cmark_iter_free(iter);
    return text.text;
}

/* Returns whether the section below a heading describes the context. The title of the text does not
 * count. */
static bool names_context(cmark_node *heading)
{
    static const char *const words[] = {"abstract", "background", "context", "motivation",
                                        "problem",  "summary",    "why"};
    if (cmark_node_get_type(heading) != CMARK_NODE_HEADING ||
        (cmark_node_previous(heading) == NULL && cmark_node_get_heading_level(heading) == 1)) {
        return false;
    }
    struct scope scope = {0};
    const char *text = heading_text(&scope, heading);
    bool is_found = false;
    for (size_t i = 0; i < sizeof words / sizeof words[0]; i++) {
        is_found = is_found || strcasestr(text, words[i]) != NULL;
    }
    scope_clear(&scope);
    return is_found;
}

/* Moves the blocks from `block` up to the next heading to `parent`. Returns the block after
 * them. */
static cmark_node *move_section(cmark_node *parent, cmark_node *block)
{
    while (block != NULL && cmark_node_get_type(block) != CMARK_NODE_HEADING) {
        cmark_node *next = cmark_node_next(block);
        if (cmark_node_get_type(block) != CMARK_NODE_THEMATIC_BREAK) {
            (void)cmark_node_append_child(parent, block);
        }
        block = next;
    }
    return block;
}

static bool has_more_than_headings(cmark_node *document)
{
    cmark_node *block = cmark_node_first_child(document);
    while (block != NULL && (cmark_node_get_type(block) == CMARK_NODE_HEADING ||
                             cmark_node_get_type(block) == CMARK_NODE_THEMATIC_BREAK)) {
        block = cmark_node_next(block);
    }
    return block != NULL;
}

void decision_document_add_context(cmark_node *parent, const char *body)
{
    size_t start = proposal_markdown_start(slice_of_text(body));
    cmark_node *document = escape_parse(body + start);
    cmark_node *context = cmark_node_new(CMARK_NODE_DOCUMENT);
    cmark_node *block = cmark_node_first_child(document);
    while (block != NULL) {
        cmark_node *next = cmark_node_next(block);
        block = names_context(block) ? move_section(context, next) : next;
    }
    block = cmark_node_first_child(document);
    while (cmark_node_first_child(context) == NULL && block != NULL) {
        block = cmark_node_get_type(block) == CMARK_NODE_HEADING ? cmark_node_next(block)
                                                                 : move_section(context, block);
    }
    if (has_more_than_headings(document)) {
        escape_make_visible(context);
        (void)move_section(parent, cmark_node_first_child(context));
    }
    cmark_node_free(context);
    cmark_node_free(document);
}
