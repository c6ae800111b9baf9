/* See saved_text.h. */
#include "common/codec/saved_text.h"

#include <errno.h>
#include <iconv.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>

#include "common/codec/utf8.h"

struct saved_text_mark {
    const char *bytes;
    size_t size;
    const char *encoding; /* nullptr: the file has no mark */
    size_t unit_bytes, low_byte;
};

/* The mark of UTF-32LE begins with that of UTF-16LE, so it comes first. The last row matches any
 * file. */
static const struct saved_text_mark marks[] = {
    {"\xef\xbb\xbf", 3, "UTF-8", 1, 0},    {"\xff\xfe\0\0", 4, "UTF-32LE", 4, 0},
    {"\0\0\xfe\xff", 4, "UTF-32BE", 4, 3}, {"\xff\xfe", 2, "UTF-16LE", 2, 0},
    {"\xfe\xff", 2, "UTF-16BE", 2, 1},     {"", 0, nullptr, 1, 0},
};

static bool begins_with(struct slice text, const char *bytes, size_t size)
{
    return size == 0 || (text.size >= size && memcmp(text.data, bytes, size) == 0);
}

static const struct saved_text_mark *mark_of(struct slice start)
{
    const struct saved_text_mark *mark = marks;
    while (!begins_with(start, mark->bytes, mark->size)) {
        mark++;
    }
    return mark;
}

void saved_text_set_problem(struct saved_text_problem *problem, int line, int column,
                            const char *format, ...)
{
    *problem = (struct saved_text_problem){.line = line, .column = column};
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(problem->text, sizeof problem->text, format, arguments);
    va_end(arguments);
}

size_t saved_text_line_size(struct slice text, size_t at)
{
    for (size_t i = at; i < text.size; i++) {
        if (text.data[i] == '\n') {
            return i + 1 - at;
        }
        if (text.data[i] == '\r') {
            return i + 1 - at + (i + 1 < text.size && text.data[i + 1] == '\n');
        }
    }
    return text.size - at;
}

int saved_text_line(struct slice text, size_t position)
{
    int line = 1;
    for (size_t i = 0; i < position; i++) {
        bool is_pair = i + 1 < text.size && memcmp(text.data + i, "\r\n", 2) == 0;
        line += text.data[i] == '\n' || (text.data[i] == '\r' && !is_pair);
    }
    return line;
}

const char *saved_text_workbook_problem(struct slice start)
{
    /* A ZIP file (.xlsx, .ods, .docx), or Microsoft's compound file (.xls, .doc). */
    return begins_with(start, "PK\x03\x04", 4) || begins_with(start, "\xd0\xcf\x11\xe0", 4)
               ? "this is a spreadsheet file or a document: save it as CSV or plain text (UTF-8)"
               : nullptr;
}

static bool check_utf8(struct slice text, struct saved_text_problem *problem)
{
    const char *workbook = saved_text_workbook_problem(text);
    if (workbook != nullptr) {
        saved_text_set_problem(problem, 0, 0, "%s", workbook);
        return false;
    }
    for (size_t at = 0, size; at < text.size; at += size) {
        uint32_t code_point;
        uint8_t byte = text.data[at];
        size = byte < 0x80
                   ? byte != 0
                   : codec_utf8_decode(slice_of(text.data + at, text.size - at), &code_point);
        if (size == 0) {
            saved_text_set_problem(problem, saved_text_line(text, at), 0,
                                   "byte 0x%02x is not %s: save the file as UTF-8", byte,
                                   byte == 0 ? "text, unless the encoding is UTF-16"
                                             : "valid UTF-8");
            return false;
        }
    }
    return true;
}

/* Appends `bytes` to the empty buffer `text` as UTF-8. */
static bool convert(struct slice bytes, const char *encoding, struct buffer *text,
                    struct saved_text_problem *problem)
{
    /* For iconv, "" is the locale's encoding, and a suffix such as //IGNORE drops characters. */
    bool is_name = encoding[0] != '\0' && strchr(encoding, '/') == nullptr;
    iconv_t converter = is_name ? iconv_open("UTF-8", encoding) : (iconv_t)-1;
    if (converter == (iconv_t)-1) {
        saved_text_set_problem(problem, 0, 0,
                               "this system knows no encoding \"%s\": save the file as UTF-8",
                               encoding);
        return false;
    }
    /* A byte becomes at most three. Without a second allocation, no copy of a secret remains. */
    size_t capacity = bytes.size < text->limit / 3 ? 3 * bytes.size + 1 : text->limit;
    size_t space = capacity;
    char *from = (char *)bytes.data;
    char *to = (char *)buffer_reserve(text, capacity);
    int error = to == nullptr ? ENOMEM : 0;
    /* The second call writes a last letter that was kept back for a combining mark. */
    if (error == 0 && (iconv(converter, &from, &bytes.size, &to, &space) == (size_t)-1 ||
                       iconv(converter, nullptr, nullptr, &to, &space) == (size_t)-1)) {
        error = errno;
    }
    (void)iconv_close(converter);
    text->size = capacity - space;
    if (error == ENOMEM || error == E2BIG) {
        saved_text_set_problem(problem, 0, 0, "the file is too large when converted to UTF-8");
    } else if (error != 0) {
        saved_text_set_problem(problem, saved_text_line(buffer_slice(text), text->size), 0,
                               "the file is not valid %s here: save it as UTF-8", encoding);
    }
    return error == 0 && check_utf8(buffer_slice(text), problem);
}

static void wipe(struct buffer *buffer)
{
    if (buffer->size > 0) {
        sodium_memzero(buffer->data, buffer->size);
    }
    buffer_close(buffer);
}

bool saved_text_decode(struct buffer *contents, const char *encoding,
                       struct saved_text_problem *problem)
{
    ASSERT(contents != nullptr && problem != nullptr);
    *problem = (struct saved_text_problem){};
    struct slice bytes = buffer_slice(contents);
    const struct saved_text_mark *mark = mark_of(bytes);
    if (mark->unit_bytes == 1 && check_utf8(bytes, problem)) {
        buffer_consume(contents, mark->size);
    } else if (mark->unit_bytes > 1 ||
               (mark->size == 0 && encoding != nullptr && problem->line > 0)) {
        [[gnu::cleanup(wipe)]] struct buffer other;
        buffer_init(&other, contents->limit);
        if (!convert(slice_of(bytes.data + mark->size, bytes.size - mark->size),
                     mark->size > 0 ? mark->encoding : encoding, &other, problem)) {
            return false;
        }
        struct buffer text = other;
        other = *contents;
        *contents = text;
    } else {
        problem->needs_encoding = mark->size == 0 && problem->line > 0;
        return false;
    }
    if (contents->size > 0 && memchr(contents->data, '\n', contents->size) == nullptr) {
        saved_text_use_line_feeds(contents);
    }
    return true;
}

void saved_text_use_line_feeds(struct buffer *contents)
{
    ASSERT(contents != nullptr);
    size_t size = 0;
    for (size_t i = 0; i < contents->size; i++) {
        bool is_pair = i + 1 < contents->size && memcmp(contents->data + i, "\r\n", 2) == 0;
        if (!is_pair) {
            contents->data[size++] = contents->data[i] == '\r' ? '\n' : contents->data[i];
        }
    }
    contents->size = size;
}

struct slice saved_text_outline(struct saved_text_outline *outline, uint8_t *piece, size_t size)
{
    if (outline->mark == nullptr) {
        outline->mark = mark_of(slice_of(piece, size));
        piece += outline->mark->size;
        size -= outline->mark->size;
    }
    size_t unit_bytes = outline->mark->unit_bytes;
    for (size_t i = 0; unit_bytes > 1 && i < size / unit_bytes; i++) {
        const uint8_t *unit = piece + i * unit_bytes;
        unsigned high = 0;
        for (size_t j = 0; j < unit_bytes; j++) {
            high |= j == outline->mark->low_byte ? unit[j] & 0x80u : unit[j];
        }
        piece[i] = high == 0 ? unit[outline->mark->low_byte] : 0x80;
    }
    return slice_of(piece, size / unit_bytes);
}
