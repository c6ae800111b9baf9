/* See escape.h. */
#include "client/report/layout/escape.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/memory.h"
#include "common/codec/text.h"

/* Returns a new text node of libcmark, or NULL if there is no memory. Escapes control characters,
 * and removes spaces at both ends. */
static cmark_node *text_node(const char *text)
{
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    if (safe == NULL) {
        return NULL;
    }
    const char *start = safe + strspn(safe, " ");
    size_t size = strlen(start);
    while (size > 0 && start[size - 1] == ' ') {
        size--;
    }
    safe[(size_t)(start - safe) + size] = '\0';
    cmark_node *node = cmark_node_new(CMARK_NODE_TEXT);
    (void)cmark_node_set_literal(node, start);
    memory_free(safe);
    return node;
}

void escape_html(struct buffer *out, const char *text)
{
    cmark_node *node = text_node(text);
    if (node == NULL) {
        out->status = CONCLAVE_NO_MEMORY;
        return;
    }
    char *html = cmark_render_html(node, CMARK_OPT_DEFAULT);
    buffer_append(out, html, strlen(html));
    free(html);
    cmark_node_free(node);
}

/* Returns whether the colon at `at` begins the name of an emoji, such as ":+1:". */
static bool begins_emoji(const char *at)
{
    size_t size = strspn(at + 1, "abcdefghijklmnopqrstuvwxyz0123456789_+-");
    bool is_in_time = size == 2 && isdigit((unsigned char)at[1]);
    return size > 0 && at[size + 1] == ':' && !is_in_time;
}

/* Returns whether a text such as ":-" could turn the line above it into a table. */
static bool is_table_rule(const char *text)
{
    return text[strspn(text, " :-")] == '\0' && strchr(text, '-') != NULL;
}

/* Returns the replacement of a character that libcmark does not escape, although GitHub interprets
 * it, or NULL. GitHub uses "|" in tables and "~" for deleted text, and turns addresses with "://"
 * or "www." into links. It finds e-mail addresses, emoji and $formulas$ after it has resolved all
 * escapes, so only an element can interrupt these. */
static const char *github_escape(const char *start, const char *at)
{
    bool follows_space = at > start && at[-1] == ' ';
    switch (*at) {
    case '|':
        return "\\|";
    case '~':
        return "\\~";
    case ':':
        if (strncmp(at, "://", 3) == 0 || is_table_rule(start)) {
            return "&#58;";
        }
        return begins_emoji(at) ? "<span>:</span>" : NULL;
    case '.':
        return at - start >= 3 && strncasecmp(at - 3, "www", 3) == 0 ? "&#46;" : NULL;
    case '@':
        return at > start && !follows_space && at[strcspn(at, ". ")] == '.' ? "<span>@</span>"
                                                                            : NULL;
    case '$': /* escape "$" only where it could end a formula */
        return !follows_space && !isdigit((unsigned char)at[1]) ? "<span>$</span>" : NULL;
    default:
        return NULL;
    }
}

/* Puts a node with these bytes before `node`: text, or Markdown that libcmark does not escape. */
static void insert_before(cmark_node *node, cmark_node_type type, const char *bytes)
{
    cmark_node *inserted = cmark_node_new(type);
    (void)(type == CMARK_NODE_TEXT ? cmark_node_set_literal(inserted, bytes)
                                   : cmark_node_set_on_enter(inserted, bytes));
    (void)cmark_node_insert_before(node, inserted);
}

/* Splits a text node at the characters that need an escape for GitHub. Returns false if there is no
 * memory. */
static bool split_text(cmark_node *node)
{
    const char *text = cmark_node_get_literal(node);
    char *pieces = memory_allocate(strlen(text) + 1);
    if (pieces == NULL) {
        return false;
    }
    memcpy(pieces, text, strlen(text) + 1);
    const char *piece = pieces;
    for (size_t i = 0; text[i] != '\0'; i++) {
        const char *escaped = github_escape(text, text + i);
        if (escaped != NULL) {
            pieces[i] = '\0';
            insert_before(node, CMARK_NODE_TEXT, piece);
            insert_before(node, CMARK_NODE_CUSTOM_INLINE, escaped);
            piece = pieces + i + 1;
        }
    }
    (void)cmark_node_set_literal(node, piece);
    memory_free(pieces);
    return true;
}

void escape_document(struct buffer *out, cmark_node *document)
{
    bool has_memory = true;
    /* Join text nodes first, because an address may span several. */
    cmark_consolidate_text_nodes(document);
    cmark_iter *iter = cmark_iter_new(document);
    while (has_memory && cmark_iter_next(iter) != CMARK_EVENT_DONE) {
        cmark_node *node = cmark_iter_get_node(iter);
        has_memory = cmark_node_get_type(node) != CMARK_NODE_TEXT || split_text(node);
    }
    cmark_iter_free(iter);
    if (!has_memory) {
        out->status = CONCLAVE_NO_MEMORY;
        return;
    }
    char *markdown = cmark_render_commonmark(document, CMARK_OPT_DEFAULT, 0);
    buffer_append(out, markdown, strlen(markdown));
    free(markdown);
}

void escape_markdown(struct buffer *out, const char *text)
{
    cmark_node *node = text_node(text);
    if (node == NULL) {
        out->status = CONCLAVE_NO_MEMORY;
        return;
    }
    cmark_node *line = cmark_node_new(CMARK_NODE_PARAGRAPH);
    size_t before = out->size;
    (void)cmark_node_append_child(line, node);
    escape_document(out, line);
    while (out->size > before && out->data[out->size - 1] == '\n') {
        out->size--;
    }
    cmark_node_free(line);
}

/* --- Texts in Markdown --- */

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
        cmark_node *end = cmark_node_new(CMARK_NODE_TEXT);
        (void)cmark_node_append_child(paragraph, end);
        insert_safe(end, CMARK_NODE_CODE, info);
        cmark_node_free(end);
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

void escape_make_visible(cmark_node *block)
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

void escape_quoted(struct buffer *out, const char *markdown, bool as_html)
{
    cmark_node *document = cmark_parse_document(markdown, strlen(markdown), CMARK_OPT_DEFAULT);
    cmark_node *quote = cmark_node_new(CMARK_NODE_BLOCK_QUOTE);
    while (cmark_node_first_child(document) != NULL) {
        (void)cmark_node_append_child(quote, cmark_node_first_child(document));
    }
    (void)cmark_node_append_child(document, quote);
    escape_make_visible(document);
    if (as_html) {
        char *html = cmark_render_html(document, CMARK_OPT_HARDBREAKS);
        buffer_append(out, html, strlen(html));
        free(html);
    } else {
        escape_document(out, document);
    }
    cmark_node_free(document);
}
