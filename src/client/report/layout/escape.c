/* See escape.h. */
#include "client/report/layout/escape.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "common/base/memory.h"
#include "common/codec/text.h"

/* Returns a text as one line without control characters, and without spaces at both ends. Returns
 * NULL if there is no memory. The caller frees it with memory_free. */
static char *safe_line(const char *text)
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
    memmove(safe, start, size);
    safe[size] = '\0';
    return safe;
}

void escape_html_slice(struct buffer *out, struct slice text)
{
    static const char *const entities[UINT8_MAX + 1] = {
        ['&'] = "&amp;", ['<'] = "&lt;", ['>'] = "&gt;", ['"'] = "&quot;"};
    for (size_t i = 0; i < text.size; i++) {
        if (entities[text.data[i]] == nullptr) {
            buffer_append(out, text.data + i, 1);
        } else {
            buffer_append_text(out, entities[text.data[i]]);
        }
    }
}

void escape_html(struct buffer *out, const char *text)
{
    char *safe = safe_line(text);
    if (safe == NULL) {
        out->status = CONCLAVE_NO_MEMORY;
        return;
    }
    escape_html_slice(out, slice_of_text(safe));
    memory_free(safe);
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
static const char *github_escape(const char *start, const char *at, bool is_rule)
{
    bool follows_space = at > start && at[-1] == ' ';
    switch (*at) {
    case '|':
        return "\\|";
    case '~':
        return "\\~";
    case ':':
        if (strncmp(at, "://", 3) == 0 || is_rule) {
            return "&#58;";
        }
        return begins_emoji(at) ? "<span>:</span>" : NULL;
    case '.':
        return at - start >= 3 && strncasecmp(at - 3, "www", 3) == 0 ? "&#46;" : NULL;
    case '@':
        return at > start && !follows_space && at[1 + strcspn(at + 1, ". @")] == '.'
                   ? "<span>@</span>"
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
    (void)cmark_node_set_literal(inserted, bytes);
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
    bool is_rule = is_table_rule(text);
    for (size_t i = 0; text[i] != '\0'; i++) {
        const char *escaped = github_escape(text, text + i, is_rule);
        if (escaped != NULL) {
            pieces[i] = '\0';
            insert_before(node, CMARK_NODE_TEXT, piece);
            insert_before(node, CMARK_NODE_HTML_INLINE, escaped);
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
    char *safe = safe_line(text);
    if (safe == NULL) {
        out->status = CONCLAVE_NO_MEMORY;
        return;
    }
    cmark_node *node = cmark_node_new(CMARK_NODE_TEXT);
    (void)cmark_node_set_literal(node, safe);
    memory_free(safe);
    cmark_node *line = cmark_node_new(CMARK_NODE_PARAGRAPH);
    size_t before = out->size;
    (void)cmark_node_append_child(line, node);
    escape_document(out, line);
    while (out->size > before && out->data[out->size - 1] == '\n') {
        out->size--;
    }
    cmark_node_free(line);
}

/* Appends a fence that is longer than any run of backticks in the text. */
static void append_fence(struct buffer *out, const char *text, const char *indent)
{
    size_t longest = 2;
    for (size_t run = 0; *text != '\0'; text++) {
        run = *text == '`' ? run + 1 : 0;
        longest = run > longest ? run : longest;
    }
    buffer_append_text(out, indent);
    buffer_append_text(out, "> ");
    for (size_t i = 0; i <= longest; i++) {
        buffer_append_text(out, "`");
    }
    buffer_append_text(out, "\n");
}

void escape_quote(struct buffer *out, const char *text, const char *indent)
{
    char *safe = text_safe_copy(slice_of_text(text), TEXT_LINES);
    if (safe == nullptr) {
        out->status = CONCLAVE_NO_MEMORY;
        return;
    }
    append_fence(out, safe, indent);
    for (const char *line = safe; *line != '\0';) {
        size_t size = strcspn(line, "\n");
        buffer_append_text(out, indent);
        buffer_append_text(out, size == 0 ? ">" : "> ");
        buffer_append(out, line, size);
        buffer_append_text(out, "\n");
        line += size + (line[size] == '\n');
    }
    append_fence(out, safe, indent);
    memory_free(safe);
}
