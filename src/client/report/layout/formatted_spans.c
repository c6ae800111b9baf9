/* Formats emphasis, code and links inside a line. See formatted.h. */
#include <ctype.h>

#include "client/report/layout/escape.h"
#include "client/report/layout/formatted.h"

/* The characters that may stand outside of a span. Beside any other, as in 12*80*2 or snake_case,
 * a mark is part of the text. */
static const char before_span[] = " \t([\"'>";
static const char after_span[] = " \t)]\"'.,:;!?<";

struct span {
    const char *mark, *begin_tag, *end_tag;
};

static const struct span spans[] = {
    {"*", "<em>", "</em>"},
    {"_", "<em>", "</em>"},
    {"**", "<strong>", "</strong>"},
    {"__", "<strong>", "</strong>"},
    {"***", "<strong><em>", "</em></strong>"},
    {"~~", "<del>", "</del>"},
    {"`", "<code>", "</code>"},
    {"``", "<code>", "</code>"},
};

/* Returns the byte at an offset, or a space outside of the line. */
static uint8_t byte_at(struct slice line, size_t at)
{
    return at < line.size ? line.data[at] : ' ';
}

static uint8_t byte_before(struct slice line, size_t at)
{
    return at == 0 ? ' ' : line.data[at - 1];
}

/* Returns how often the byte at an offset is repeated from there. */
static size_t run_size(struct slice line, size_t at)
{
    size_t end = at;
    while (end < line.size && line.data[end] == line.data[at]) {
        end++;
    }
    return end - at;
}

/* Returns whether a mark between these two bytes can be the edge of a span. */
static bool is_edge(struct slice mark, uint8_t inner, uint8_t outer, const char *allowed_outer)
{
    if (outer >= 0x80) { /* Chinese and Japanese have no spaces around bold words */
        return mark.size > 1 && !isdigit(inner) && !isblank(inner);
    }
    if (strchr(allowed_outer, outer) == nullptr) {
        return false;
    }
    bool may_multiply = slice_is_text(mark, "*") && isdigit(inner);
    return mark.data[0] == '`' || !(isblank(inner) || inner == '\\' || may_multiply);
}

/* The following functions write what begins at an offset, and return its size in bytes. They return
 * 0 if it is only text. A search stops at the next mark of its kind, which keeps the time linear
 * and limits the recursion to one level for each kind. */

static size_t write_span(struct buffer *out, struct slice line, size_t at)
{
    struct slice mark = slice_of(line.data + at, run_size(line, at));
    size_t begin = at + mark.size;
    if (!is_edge(mark, byte_at(line, begin), byte_before(line, at), before_span)) {
        return 0;
    }
    const uint8_t *closing = memchr(line.data + begin, mark.data[0], line.size - begin);
    if (closing == nullptr) {
        return 0;
    }
    size_t end = (size_t)(closing - line.data);
    if (run_size(line, end) != mark.size ||
        !is_edge(mark, byte_before(line, end), byte_at(line, end + mark.size), after_span)) {
        return 0;
    }
    for (size_t i = 0; i < sizeof spans / sizeof spans[0]; i++) {
        if (slice_is_text(mark, spans[i].mark)) {
            struct slice content = slice_of(line.data + begin, end - begin);
            buffer_append_text(out, spans[i].begin_tag);
            if (mark.data[0] == '`') {
                escape_html_slice(out, content);
            } else {
                formatted_write_spans(out, content);
            }
            buffer_append_text(out, spans[i].end_tag);
            return end + mark.size - at;
        }
    }
    return 0;
}

/* Writes the "[text]" of a link. Its "(address)" stays text, because paper has no links. */
static size_t write_link_text(struct buffer *out, struct slice line, size_t at)
{
    size_t end = at + 1;
    while (end < line.size && line.data[end] != '[' && line.data[end] != ']') {
        end++;
    }
    if (byte_at(line, end) != ']' || byte_at(line, end + 1) != '(' ||
        isdigit(byte_at(line, end + 2)) || strchr(before_span, byte_before(line, at)) == nullptr) {
        return 0;
    }
    buffer_append_text(out, "<u>");
    formatted_write_spans(out, slice_of(line.data + at + 1, end - at - 1));
    buffer_append_text(out, "</u> ");
    return end + 1 - at;
}

/* Writes the only HTML that takes effect. It is the only way to break a line in a cell. */
static size_t write_line_break(struct buffer *out, struct slice line, size_t at)
{
    static const char *const tags[] = {"<br>", "<br/>", "<br />"};
    for (size_t i = 0; i < sizeof tags / sizeof tags[0]; i++) {
        size_t size = strlen(tags[i]);
        if (size <= line.size - at && slice_is_text(slice_of(line.data + at, size), tags[i])) {
            buffer_append_text(out, "<br>");
            return size;
        }
    }
    return 0;
}

static size_t write_escaped(struct buffer *out, struct slice line, size_t at)
{
    if (!ispunct(byte_at(line, at + 1))) {
        return 0;
    }
    escape_html_slice(out, slice_of(line.data + at + 1, 1));
    return 2;
}

void formatted_write_spans(struct buffer *out, struct slice line)
{
    for (size_t at = 0, size; at < line.size; at += size) {
        size_t text_size = 1;
        switch (line.data[at]) {
        case '*':
        case '_':
        case '~':
        case '`':
            size = write_span(out, line, at);
            text_size = run_size(line, at);
            break;
        case '[':
            size = write_link_text(out, line, at);
            break;
        case '<':
            size = write_line_break(out, line, at);
            break;
        case '\\':
            size = write_escaped(out, line, at);
            break;
        default:
            size = 0;
        }
        if (size == 0) {
            size = text_size;
            escape_html_slice(out, slice_of(line.data + at, size));
        }
    }
}
