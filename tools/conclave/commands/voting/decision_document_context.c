/* Finds the context of a decision in the text of its proposal. See decision_document.h. */
#include <string.h>
#include <strings.h>

#include "common/base/memory.h"
#include "common/codec/text.h"
#include "commands/proposals/proposal_list.h"
#include "commands/voting/decision_document.h"
#include "commands/voting/markdown_blocks.h"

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

/* Puts a new node with `text` before `node`. Escapes the invisible characters of the text. */
static void insert_safe(cmark_node *node, cmark_node_type type, const char *text)
{
    char *safe = text_safe_copy(slice_of_text(text),
                                type == CMARK_NODE_CODE_BLOCK ? TEXT_LINES : TEXT_ONE_LINE);
    cmark_node *inserted = cmark_node_new(type);
    (void)cmark_node_set_literal(inserted, safe == NULL ? "(out of memory)" : safe);
    (void)cmark_node_insert_before(node, inserted);
    memory_free(safe);
}

/* Puts the text of a link or an image before it, followed by its address and title. */
static void spell_out_link(cmark_node *link)
{
    const char *url = cmark_node_get_url(link);
    const char *title = cmark_node_get_title(link);
    cmark_node *child = cmark_node_first_child(link);
    const char *literal = child == NULL ? NULL : cmark_node_get_literal(child);
    bool shows_all = literal != NULL && strcmp(literal, url) == 0 && title[0] == '\0';
    for (; child != NULL; child = cmark_node_first_child(link)) {
        (void)cmark_node_insert_before(link, child);
    }
    const char *const parts[] = {" (", url, title[0] == '\0' ? "" : " ", title, ")"};
    for (size_t i = 0; !shows_all && i < sizeof parts / sizeof parts[0]; i++) {
        insert_safe(link, CMARK_NODE_TEXT, parts[i]);
    }
}

/* Puts the words after a code fence before the block, as a paragraph. */
static void spell_out_fence(cmark_node *block)
{
    const char *info = cmark_node_get_fence_info(block);
    if (info != NULL && info[0] != '\0') {
        cmark_node *paragraph = cmark_node_new(CMARK_NODE_PARAGRAPH);
        block_code(paragraph, info);
        (void)cmark_node_insert_before(block, paragraph);
    }
}

/* Returns whether the node is the line end before a row of a table. The table becomes text, in
 * which each row needs a line of its own. */
static bool precedes_row(cmark_node *node)
{
    const char *next = cmark_node_get_literal(cmark_node_next(node));
    return cmark_node_get_type(node) == CMARK_NODE_SOFTBREAK && next != NULL && next[0] == '|';
}

/* Replaces the nodes that a viewer of Markdown would hide or obey by visible text: HTML, links,
 * images, the words after a code fence, and invisible characters. */
static void make_visible(cmark_node *block)
{
    cmark_iter *iter = cmark_iter_new(block);
    for (cmark_event_type event; (event = cmark_iter_next(iter)) != CMARK_EVENT_DONE;) {
        cmark_node *node = cmark_iter_get_node(iter);
        cmark_node_type type = cmark_node_get_type(node);
        const char *literal = cmark_node_get_literal(node);
        if (type == CMARK_NODE_HTML_BLOCK || type == CMARK_NODE_CODE_BLOCK) {
            spell_out_fence(node);
            insert_safe(node, CMARK_NODE_CODE_BLOCK, literal);
        } else if (literal != NULL) {
            insert_safe(node, type == CMARK_NODE_CODE ? type : CMARK_NODE_TEXT, literal);
        } else if (event == CMARK_EVENT_EXIT &&
                   (type == CMARK_NODE_LINK || type == CMARK_NODE_IMAGE)) {
            spell_out_link(node);
        } else if (precedes_row(node)) {
            (void)cmark_node_insert_before(node, cmark_node_new(CMARK_NODE_LINEBREAK));
        } else {
            continue;
        }
        cmark_node_free(node);
    }
    cmark_iter_free(iter);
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

void decision_document_add_context(cmark_node *parent, const char *body)
{
    size_t start = proposal_markdown_start(slice_of_text(body));
    cmark_node *document =
        cmark_parse_document(body + start, strlen(body) - start, CMARK_OPT_DEFAULT);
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
    make_visible(context);
    (void)move_section(parent, cmark_node_first_child(context));
    cmark_node_free(context);
    cmark_node_free(document);
}
