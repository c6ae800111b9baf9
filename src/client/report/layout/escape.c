/* See escape.h. */
#include "client/report/layout/escape.h"

#include <cmark-gfm-core-extensions.h>
#include <ctype.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "client/answer/builder.h"
#include "client/report/layout/pasted.h"
#include "common/base/memory.h"
#include "common/codec/text.h"

/* Written Markdown repeats the marks of all enclosing blocks on each line, and the parser fills up
 * the short rows of a table. Without these limits, a small text could take gigabytes. */
#define DEPTH_MAX      24u
#define CELLS_MAX      100000u
#define LINE_MARKS_MAX 100u /* more than DEPTH_MAX, because "* * *" is only a rule */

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
    char *html = cmark_render_html(node, CMARK_OPT_DEFAULT, NULL);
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
    (void)cmark_node_set_literal(inserted, bytes);
    (void)cmark_node_insert_before(node, inserted);
}

static bool is_in_table(cmark_node *node)
{
    while (node != NULL && cmark_node_get_syntax_extension(node) == NULL) {
        node = cmark_node_parent(node);
    }
    return node != NULL;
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
        if (escaped != NULL && !(text[i] == '|' && is_in_table(node))) { /* a table escapes that */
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

/* Returns whether the node is the line end before a row of a table that could not be read.
 * Each row still needs a line of its own. */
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

/* Returns the number of cells in a line of `size` bytes, if it is the row of a table. */
static size_t count_cells(const char *line, size_t size)
{
    size_t begin = strspn(line, " \t>");
    size_t cells = 1;
    while (size > begin && (line[size - 1] == ' ' || line[size - 1] == '\t')) {
        size--;
    }
    for (size_t i = begin + 1; i + 1 < size; i++) {
        if (line[i] == '|' && line[i - 1] != '\\') {
            cells++;
        }
    }
    return cells;
}

/* Returns whether the text's tables can be read. They must be small, and no row may be wider than
 * the rule below its header, because the parser would drop its last cells. */
static bool has_readable_tables(const char *markdown)
{
    size_t lines = 0;
    size_t widest = 0;
    size_t columns = 0; /* of the table that this line may belong to; 0: none */
    for (const char *line = markdown; *line != '\0'; lines++) {
        size_t size = strcspn(line, "\r\n");
        size_t cells = count_cells(line, size);
        bool is_rule = strspn(line, " \t>|:-") >= size && strcspn(line, "|:") < size &&
                       strcspn(line, "-") < size;
        if (strspn(line, " \t") >= size) {
            columns = 0;
        } else if (columns == 0 && is_rule) {
            columns = cells;
        } else if (columns != 0 && cells > columns) {
            return false;
        }
        widest = cells > widest ? cells : widest;
        line += size + (line[size] == '\r');
        line += *line == '\n';
    }
    return widest * lines <= CELLS_MAX;
}

/* Returns whether a line opens too many quotes and lists. The parser would need seconds for it. */
static bool opens_too_many_blocks(const char *markdown)
{
    for (const char *line = markdown; *line != '\0'; line += strspn(line, "\r\n")) {
        size_t prefix_size = strspn(line, " \t>-+*.)0123456789");
        size_t marks = 0;
        for (size_t i = 0; i < prefix_size; i++) {
            marks += line[i] == '>' ||
                     (strchr("-+*.)", line[i]) != NULL && isblank((unsigned char)line[i + 1]));
        }
        if (marks > LINE_MARKS_MAX) {
            return true;
        }
        line += strcspn(line, "\r\n");
    }
    return false;
}

static bool is_too_deep(cmark_node *document)
{
    size_t depth = 0;
    for (cmark_node *node = document; node != NULL && depth <= DEPTH_MAX;) {
        if (cmark_node_first_child(node) != NULL) {
            node = cmark_node_first_child(node);
            depth++;
            continue;
        }
        for (; node != NULL && cmark_node_next(node) == NULL; depth -= depth > 0) {
            node = cmark_node_parent(node);
        }
        node = cmark_node_next(node);
    }
    return depth > DEPTH_MAX;
}

static cmark_node *parse(const char *markdown, bool with_tables)
{
    static pthread_once_t registration = PTHREAD_ONCE_INIT;
    (void)pthread_once(&registration, cmark_gfm_core_extensions_ensure_registered);
    cmark_parser *parser = cmark_parser_new(CMARK_OPT_DEFAULT);
    if (with_tables) {
        (void)cmark_parser_attach_syntax_extension(parser, cmark_find_syntax_extension("table"));
    }
    cmark_parser_feed(parser, markdown, strlen(markdown));
    cmark_node *document = cmark_parser_finish(parser);
    cmark_parser_free(parser);
    return document;
}

/* The parser hides the definition of a link, "[name]: address", and copies it for each use. This
 * byte after the bracket makes it ordinary text, and is taken out again after parsing. */
#define NO_DEFINITION '\x01'

static const char *without_definitions(struct scope *scope, const char *markdown)
{
    struct builder text = builder_begin(scope);
    for (const char *end; (end = strstr(markdown, "]:")) != NULL; markdown = end + 1) {
        builder_add_slice(&text, slice_of(markdown, (size_t)(end - markdown)));
        builder_format(&text, "]%c", NO_DEFINITION);
    }
    builder_add(&text, markdown);
    return text.text;
}

static void remove_marks(struct scope *scope, cmark_node *document)
{
    cmark_iter *iter = cmark_iter_new(document);
    while (cmark_iter_next(iter) != CMARK_EVENT_DONE) {
        cmark_node *node = cmark_iter_get_node(iter);
        const char *literal = cmark_node_get_literal(node);
        if (literal == NULL || strchr(literal, NO_DEFINITION) == NULL) {
            continue;
        }
        struct builder text = builder_begin(scope);
        for (; *literal != '\0'; literal++) {
            if (literal[0] != NO_DEFINITION || literal[1] != ':') {
                builder_add_slice(&text, slice_of(literal, 1));
            }
        }
        (void)cmark_node_set_literal(node, text.text);
    }
    cmark_iter_free(iter);
}

static cmark_node *as_code(const char *markdown)
{
    cmark_node *document = cmark_node_new(CMARK_NODE_DOCUMENT);
    cmark_node *block = cmark_node_new(CMARK_NODE_CODE_BLOCK);
    (void)cmark_node_set_literal(block, markdown);
    (void)cmark_node_append_child(document, block);
    return document;
}

cmark_node *escape_parse(const char *markdown)
{
    struct scope scope = {0};
    if (opens_too_many_blocks(markdown)) {
        return as_code(markdown);
    }
    const char *source = without_definitions(&scope, pasted_to_tables(&scope, markdown));
    cmark_node *document = parse(source, has_readable_tables(source));
    remove_marks(&scope, document);
    if (scope.failed || is_too_deep(document)) {
        cmark_node_free(document);
        document = as_code(markdown);
    }
    scope_clear(&scope);
    return document;
}

static void move_children(cmark_node *to, cmark_node *from)
{
    while (cmark_node_first_child(from) != NULL) {
        (void)cmark_node_append_child(to, cmark_node_first_child(from));
    }
}

/* Makes bold lines of the headings, so that a quote adds nothing to the outline around it. */
static void flatten_headings(cmark_node *quote)
{
    cmark_iter *iter = cmark_iter_new(quote);
    for (cmark_event_type event; (event = cmark_iter_next(iter)) != CMARK_EVENT_DONE;) {
        cmark_node *node = cmark_iter_get_node(iter);
        if (event != CMARK_EVENT_EXIT || cmark_node_get_type(node) != CMARK_NODE_HEADING) {
            continue;
        }
        if (cmark_node_first_child(node) != NULL) {
            cmark_node *line = cmark_node_new(CMARK_NODE_PARAGRAPH);
            cmark_node *bold = cmark_node_new(CMARK_NODE_STRONG);
            move_children(bold, node);
            (void)cmark_node_append_child(line, bold);
            (void)cmark_node_insert_before(node, line);
        }
        cmark_node_free(node);
    }
    cmark_iter_free(iter);
}

void escape_add_quote(cmark_node *parent, const char *markdown, enum escape_headings headings)
{
    cmark_node *document = escape_parse(markdown);
    cmark_node *quote = cmark_node_new(CMARK_NODE_BLOCK_QUOTE);
    move_children(quote, document);
    cmark_node_free(document);
    if (headings == ESCAPE_BOLD_LINES) {
        flatten_headings(quote);
    }
    escape_make_visible(quote);
    (void)cmark_node_append_child(parent, quote);
}

void escape_quoted(struct buffer *out, const char *markdown, enum escape_headings headings,
                   bool as_html)
{
    cmark_node *document = cmark_node_new(CMARK_NODE_DOCUMENT);
    escape_add_quote(document, markdown, headings);
    if (as_html) {
        char *html = cmark_render_html(document, CMARK_OPT_HARDBREAKS, NULL);
        buffer_append(out, html, strlen(html));
        free(html);
    } else {
        escape_document(out, document);
    }
    cmark_node_free(document);
}
