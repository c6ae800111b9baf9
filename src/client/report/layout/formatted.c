/* Formats the lines, headings, code and tables of a text. See formatted.h.
 *
 * The functions that write a block get its first line, and return the line after the block. */
#include "client/report/layout/formatted.h"

#include <ctype.h>

#include "client/report/layout/escape.h"
#include "common/base/memory.h"
#include "common/codec/text.h"

constexpr size_t COLUMNS_MAX = 32;
constexpr size_t HEADING_LEVEL_MAX = 6;
constexpr size_t INDENT_LEVEL_MAX = 4;
constexpr size_t TAB_COLUMNS = 4;

/* An amount stays on one line, unless a row of such amounts would run off the paper. */
constexpr size_t PAPER_CHARACTERS = 100;
constexpr size_t CELL_PADDING_CHARACTERS = 2;

/* A text with more HTML, such as thousands of empty cells, would slow down a browser. It is shown
 * as written. */
constexpr size_t HTML_BYTES_MAX = (size_t)384 * 1024;

const char formatted_style[] =
    "blockquote{margin:.375rem 0;padding-inline-start:.75rem;"
    "border-inline-start:2px solid #8290a2}\n"
    "blockquote p{margin:0}.gap{height:.5rem}.plain,pre{white-space:pre-wrap}\n"
    ".plain{unicode-bidi:plaintext}.heading{font-weight:700;break-after:avoid}\n"
    "pre,code{font-size:.875em}pre{margin:0;padding:.375rem .5rem;background:#f4f6f8}\n"
    "hr{border:0;border-top:1px solid #d9dee5;margin:.25rem 0}\n"
    ".item{padding-inline-start:1.5em;text-indent:-1.5em}"
    ".item>span{display:inline-block;min-width:1.25em;text-indent:0}\n"
    "p.in1{margin-inline-start:1.5em}p.in2{margin-inline-start:3em}"
    "p.in3{margin-inline-start:4.5em}p.in4{margin-inline-start:6em}\n"
    "table{border-collapse:collapse;margin:.25rem 0;font-size:.9375em;"
    "font-variant-numeric:tabular-nums}tr{break-inside:avoid}\n"
    "th,td{padding:.125rem .5rem;border-bottom:1px solid #8290a2;vertical-align:top}"
    "th:not([align]){text-align:start}\n"
    "@media screen and (max-width:40rem){table{font-size:.75em}"
    "th,td{padding-inline:.25rem;overflow-wrap:break-word}}\n";

/* --- Lines --- */

static size_t line_size(const char *line)
{
    return strcspn(line, "\n");
}

static const char *next_line(const char *line)
{
    line += line_size(line);
    return line + (*line == '\n');
}

static const char *skip_blanks(const char *at)
{
    while (*at == ' ' || *at == '\t') {
        at++;
    }
    return at;
}

static bool is_line_end(char byte)
{
    return byte == '\n' || byte == '\0';
}

static bool line_has(const char *line, char byte)
{
    return memchr(line, byte, line_size(line)) != nullptr;
}

static struct slice between(const char *begin, const char *end)
{
    return slice_of(begin, (size_t)(end - begin));
}

static const char *write_plain(struct buffer *out, const char *line, const char *end)
{
    buffer_append_text(out, "<p class=\"plain\">");
    for (const char *tab; (tab = memchr(line, '\t', (size_t)(end - line))) != nullptr;
         line = tab + 1) {
        escape_html_slice(out, between(line, tab));
        buffer_append_text(out, FORMATTED_TAB);
    }
    escape_html_slice(out, between(line, end));
    buffer_append_text(out, "</p>\n");
    return end;
}

/* --- Tables --- */

struct row {
    size_t count; /* COLUMNS_MAX + 1: too many */
    struct slice cells[COLUMNS_MAX + 1];
};

struct table {
    bool is_typed; /* it has "|" between its cells, and not tabs */
    size_t columns;
    const char *alignments[COLUMNS_MAX + 1]; /* attributes */
};

static struct slice trimmed(const char *begin, const char *end)
{
    while (begin < end && begin[0] == ' ') {
        begin++;
    }
    while (begin < end && end[-1] == ' ') {
        end--;
    }
    return between(begin, end);
}

static void split_row(struct row *row, const char *line, bool is_typed)
{
    char separator = is_typed ? '|' : '\t';
    if (is_typed) { /* the "|" before the first and after the last cell are optional */
        line = skip_blanks(line);
        line += *line == '|';
    }
    for (row->count = 0; row->count <= COLUMNS_MAX; line++) {
        const char *cell = line;
        while (!is_line_end(*line) && *line != separator) {
            line += is_typed && line[0] == '\\' && !is_line_end(line[1]) ? 2 : 1;
        }
        row->cells[row->count++] = trimmed(cell, line);
        if (is_line_end(*line) || (is_typed && is_line_end(*skip_blanks(line + 1)))) {
            break;
        }
    }
}

/* Returns whether a cell has a digit, and no letter of ASCII. */
static bool is_amount(struct slice cell)
{
    bool has_digit = false;
    for (size_t i = 0; i < cell.size; i++) {
        if (isalpha(cell.data[i])) {
            return false;
        }
        has_digit = has_digit || isdigit(cell.data[i]);
    }
    return has_digit;
}

static void write_row(struct buffer *out, const struct table *table, const char *line,
                      bool is_heading)
{
    struct row row;
    split_row(&row, line, table->is_typed);
    buffer_append_text(out, is_heading ? "<thead><tr>" : "<tr>");
    for (size_t i = 0; i < row.count; i++) {
        struct slice cell = row.cells[i];
        bool is_unbroken = is_amount(cell) &&
                           table->columns * (cell.size + CELL_PADDING_CHARACTERS) <=
                               PAPER_CHARACTERS;
        buffer_append_text(out, is_heading ? "<th" : "<td");
        buffer_append_text(out, table->alignments[i]);
        buffer_append_text(out, is_unbroken ? " nowrap>" : ">");
        if (table->is_typed) {
            formatted_write_spans(out, cell);
        } else {
            escape_html_slice(out, cell);
        }
        buffer_append_text(out, is_heading ? "</th>" : "</td>");
    }
    buffer_append_text(out, is_heading ? "</tr></thead>\n" : "</tr>\n");
}

static const char *write_table(struct buffer *out, const struct table *table, const char *line,
                               const char *end)
{
    buffer_append_text(out, "<table dir=\"auto\">\n");
    if (table->is_typed) {
        write_row(out, table, line, true);
        line = next_line(next_line(line));
    }
    for (; line < end; line = next_line(line)) {
        write_row(out, table, line, false);
    }
    buffer_append_text(out, "</table>\n");
    return end;
}

/* Writes lines with tabs. They are a table only if all have equally many cells. The table has no
 * heading, because its first row may be anything. */
static const char *write_tabs(struct buffer *out, const char *first, const char *end)
{
    struct row row;
    split_row(&row, first, false);
    struct table table = {.columns = row.count};
    if (next_line(first) == end || table.columns > COLUMNS_MAX) {
        return write_plain(out, first, end);
    }
    for (size_t i = 0; i < table.columns; i++) {
        table.alignments[i] = " align=\"right\"";
    }
    for (const char *line = next_line(first); line < end; line = next_line(line)) {
        split_row(&row, line, false);
        if (row.count != table.columns) {
            return write_plain(out, first, end);
        }
        for (size_t i = 0; i < row.count; i++) {
            if (row.cells[i].size > 0 && !is_amount(row.cells[i])) {
                table.alignments[i] = "";
            }
        }
    }
    return write_table(out, &table, first, end);
}

/* Returns the line after the consecutive lines with tabs. Sets `has_cells` unless all their tabs
 * are indentation. */
static const char *end_of_tabs(const char *line, bool *has_cells)
{
    for (; line_has(line, '\t'); line = next_line(line)) {
        *has_cells = *has_cells || line_has(skip_blanks(line), '\t');
    }
    return line;
}

/* Returns whether a line is the rule below the heading of a table, such as "|---|--:|". */
static bool is_table_rule(const char *line)
{
    return is_line_end(line[strspn(line, " |:-")]) && line_has(line, '|') && line_has(line, '-');
}

static const char *write_typed_table(struct buffer *out, const char *first)
{
    struct row row;
    split_row(&row, next_line(first), true);
    struct table table = {.is_typed = true, .columns = row.count};
    for (size_t i = 0; i < row.count; i++) {
        struct slice rule = row.cells[i];
        bool ends_in_colon = rule.size > 0 && rule.data[rule.size - 1] == ':';
        table.alignments[i] = !ends_in_colon        ? ""
                              : rule.data[0] == ':' ? " align=\"center\""
                                                    : " align=\"right\"";
    }
    bool fits = table.columns <= COLUMNS_MAX;
    const char *end = first;
    for (; line_has(end, '|') && (end == first || !line_has(end, '\t')); end = next_line(end)) {
        split_row(&row, end, true);
        fits = fits && (end == first ? row.count == table.columns : row.count <= table.columns);
    }
    return fits ? write_table(out, &table, first, end) : write_plain(out, first, end);
}

/* --- Other blocks --- */

/* Returns the size of the fence with which a text begins, or 0. */
static size_t fence_size(const char *text)
{
    size_t size = strspn(text, text[0] == '~' ? "~" : "`");
    const char *rest = skip_blanks(text + size);
    bool names_language = isalpha((uint8_t)*rest) && !line_has(rest, '`');
    return size >= 3 && (is_line_end(*rest) || names_language) ? size : 0;
}

/* Writes a block of code, which begins with the words after its fence. */
static const char *write_code(struct buffer *out, const char *fence)
{
    size_t size = fence_size(fence);
    const char *end = next_line(fence);
    for (; *end != '\0'; end = next_line(end)) {
        const char *text = skip_blanks(end);
        size_t closing_size = text[0] == fence[0] ? fence_size(text) : 0;
        if (closing_size >= size && is_line_end(*skip_blanks(text + closing_size))) {
            break;
        }
    }
    buffer_append_text(out, "<pre>"); /* a browser ignores a line feed after this tag */
    escape_html_slice(out, between(skip_blanks(fence + size), end));
    buffer_append_text(out, "</pre>\n");
    return next_line(end);
}

static bool is_rule(const char *text)
{
    size_t size = strspn(text, (const char[]){text[0], '\0'});
    return size >= 3 && strchr("-=*_", text[0]) != nullptr &&
           is_line_end(*skip_blanks(text + size));
}

/* Returns the level of the heading with which a text begins, or 0. */
static size_t heading_level(const char *text)
{
    size_t level = strspn(text, "#");
    return level <= HEADING_LEVEL_MAX && text[level] == ' ' ? level : 0;
}

static void write_heading(struct buffer *out, const char *text, enum formatted_headings headings)
{
    size_t level = heading_level(text);
    const char name[] = {'h', (char)('0' + level), '\0'};
    bool is_outline = headings == FORMATTED_HEADINGS;
    buffer_append_text(out, "<");
    buffer_append_text(out, is_outline ? name : "p class=\"heading\"");
    buffer_append_text(out, " dir=\"auto\">");
    formatted_write_spans(out, trimmed(text + level, text + line_size(text)));
    buffer_append_text(out, "</");
    buffer_append_text(out, is_outline ? name : "p");
    buffer_append_text(out, ">\n");
}

/* Returns the size of the number or the bullet with which a text begins, or 0. */
static size_t marker_size(const char *text)
{
    size_t digits = strspn(text, "0123456789");
    bool has_mark = text[digits] != '\0' && strchr(digits > 0 ? ".)" : "-+*>", text[digits]);
    return has_mark && text[digits + 1] == ' ' ? digits + 1 : 0;
}

/* Writes a line of a paragraph or a list. Its bullet is never replaced, because "-" and "+" may be
 * the sign of an amount. */
static void write_line(struct buffer *out, const char *line)
{
    static const char *const indents[INDENT_LEVEL_MAX + 1] = {"", " in1", " in2", " in3", " in4"};
    size_t columns = 0;
    for (; *line == ' ' || *line == '\t'; line++) {
        columns += *line == '\t' ? TAB_COLUMNS : 1;
    }
    size_t level = columns / 2 < INDENT_LEVEL_MAX ? columns / 2 : INDENT_LEVEL_MAX;
    size_t marker = marker_size(line);
    buffer_append_text(out, marker > 0 ? "<p dir=\"auto\" class=\"item"
                                       : "<p dir=\"auto\" class=\"line");
    buffer_append_text(out, indents[level]);
    buffer_append_text(out, "\">");
    if (marker > 0) {
        buffer_append_text(out, "<span>");
        escape_html_slice(out, slice_of(line, marker));
        buffer_append_text(out, "</span>");
    }
    formatted_write_spans(out, slice_of(line + marker, line_size(line) - marker));
    buffer_append_text(out, "</p>\n");
}

static const char *write_block(struct buffer *out, const char *line,
                               enum formatted_headings headings)
{
    const char *text = skip_blanks(line);
    if (is_line_end(*text)) {
        buffer_append_text(out, "<div class=\"gap\"></div>\n");
        return text + strspn(text, "\n");
    }
    if (fence_size(text) > 0) {
        return write_code(out, text);
    }
    if (line_has(line, '|') && is_table_rule(next_line(line))) {
        return write_typed_table(out, line);
    }
    if (is_rule(text)) {
        buffer_append_text(out, "<hr>\n");
    } else if (heading_level(text) > 0) {
        write_heading(out, text, headings);
    } else {
        write_line(out, line);
    }
    return next_line(line);
}

static void write_blocks(struct buffer *out, const char *line, enum formatted_headings headings)
{
    const char *tabs_end = line; /* the lines before it have been searched for tabs */
    while (*line != '\0' && out->status == CONCLAVE_OK) {
        bool has_cells = false;
        if (line >= tabs_end) {
            tabs_end = end_of_tabs(line, &has_cells);
        }
        line = has_cells ? write_tabs(out, line, tabs_end) : write_block(out, line, headings);
    }
}

static void write_quote(struct buffer *out, const char *text, bool is_formatted,
                        enum formatted_headings headings)
{
    static const char byte_order_mark[] = "\ufeff"; /* editors on Windows begin a file with it */
    if (strncmp(text, byte_order_mark, strlen(byte_order_mark)) == 0) {
        text += strlen(byte_order_mark);
    }
    char *safe = text_safe_copy(slice_of_text(text), TEXT_LINES);
    if (safe == nullptr) {
        out->status = CONCLAVE_NO_MEMORY;
        return;
    }
    buffer_append_text(out, "<blockquote dir=\"auto\">\n");
    struct buffer html;
    buffer_init(&html, HTML_BYTES_MAX);
    write_blocks(&html, is_formatted ? safe : "", headings);
    if (html.status == CONCLAVE_NO_MEMORY) {
        out->status = html.status;
    } else if (is_formatted && html.status == CONCLAVE_OK) {
        buffer_append(out, html.data, html.size);
    } else {
        (void)write_plain(out, safe, safe + strlen(safe));
    }
    buffer_append_text(out, "</blockquote>\n");
    buffer_close(&html);
    memory_free(safe);
}

void formatted_write(struct buffer *out, const char *text, enum formatted_headings headings)
{
    write_quote(out, text, true, headings);
}

void formatted_write_plain(struct buffer *out, const char *text)
{
    write_quote(out, text, false, FORMATTED_BOLD_LINES);
}
