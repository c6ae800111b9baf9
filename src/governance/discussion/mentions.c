/* See mentions.h. The state machine must find the same names in every release, so this does not use
 * a Markdown library. The code spans and fences are those of CommonMark 0.31, sections 4.5 and 6.1,
 * outside of quotes and lists. */
#include "governance/discussion/mentions.h"

#include <stdint.h>
#include <string.h>

#include "common/base/assert.h"

#define FENCE_MIN    3u
#define FENCE_INDENT 3u  /* a fence may be indented by at most this many spaces */
#define RUN_BYTES    64u /* a longer run of backticks is plain text, not a code span */

struct finder {
    const uint8_t *text;
    size_t size;
    struct slice *names;
    size_t count;
};

static bool is_alphanumeric(uint8_t byte)
{
    return (byte >= '0' && byte <= '9') || (byte >= 'a' && byte <= 'z') ||
           (byte >= 'A' && byte <= 'Z');
}

static bool is_punctuation(uint8_t byte)
{
    return byte != '\0' && strchr("._-:+", byte) != NULL;
}

static size_t run_of(const struct finder *finder, size_t at, size_t end)
{
    size_t size = 0;
    while (at + size < end && finder->text[at + size] == finder->text[at]) {
        size++;
    }
    return size;
}

static size_t line_after(const struct finder *finder, size_t at)
{
    const uint8_t *feed = memchr(finder->text + at, '\n', finder->size - at);
    return feed == NULL ? finder->size : (size_t)(feed - finder->text) + 1;
}

static bool is_blank(const struct finder *finder, size_t at, size_t end)
{
    while (at < end && strchr(" \t\r\n", finder->text[at]) != NULL && finder->text[at] != '\0') {
        at++;
    }
    return at == end;
}

/* Returns the length of the fence that begins the line at `at`, or 0. Sets `after` to the offset
 * after the fence. */
static size_t fence_at(const struct finder *finder, size_t at, size_t end, size_t *after)
{
    size_t indent = 0;
    while (at < end && finder->text[at] == ' ' && indent <= FENCE_INDENT) {
        indent++;
        at++;
    }
    if (at == end || indent > FENCE_INDENT ||
        (finder->text[at] != '`' && finder->text[at] != '~')) {
        return 0;
    }
    size_t size = run_of(finder, at, end);
    *after = at + size;
    return size < FENCE_MIN ? 0 : size;
}

/* Returns whether the line opens a code fence. A line with more backticks after the opening ones is
 * a code span, not a fence. */
static bool opens_fence(const struct finder *finder, size_t at, size_t end)
{
    size_t after;
    return fence_at(finder, at, end, &after) > 0 &&
           (finder->text[after - 1] == '~' ||
            memchr(finder->text + after, '`', end - after) == NULL);
}

/* Returns the offset after the line with the closing fence, or the end of the text. */
static size_t skip_fence(const struct finder *finder, size_t at)
{
    size_t after = at + 1;
    size_t end = line_after(finder, at);
    size_t opened = fence_at(finder, at, end, &after);
    uint8_t mark = finder->text[after - 1];
    while (end < finder->size) {
        at = end;
        end = line_after(finder, at);
        if (fence_at(finder, at, end, &after) >= opened && finder->text[after - 1] == mark &&
            is_blank(finder, after, end)) {
            break;
        }
    }
    return end;
}

/* Adds the name after the @ at `at`, if there is one. Returns the offset after the name. */
static size_t scan_name(struct finder *finder, size_t start, size_t at, size_t end)
{
    uint8_t before = at == start ? ' ' : finder->text[at - 1];
    size_t from = at + 1;
    size_t to = from;
    if (is_alphanumeric(before) || (before != '\0' && strchr("._+-%/\\@", before) != NULL)) {
        return from;
    }
    while (to < end &&
           (is_alphanumeric(finder->text[to]) || (to > from && is_punctuation(finder->text[to])))) {
        to++;
    }
    if (to > from) {
        finder->names[finder->count++] = slice_of(finder->text + from, to - from);
    }
    return to;
}

/* Returns the offset after the code span that begins at `at`. If no run of backticks with the same
 * length follows, this is no code span: returns the offset after the first run. `last` has the
 * offset of the last run of each length. */
static size_t skip_span(const struct finder *finder, size_t at, size_t end,
                        const size_t last[RUN_BYTES])
{
    size_t size = run_of(finder, at, end);
    size_t next = at + size;
    if (size >= RUN_BYTES || last[size] <= at) {
        return next;
    }
    for (;;) {
        const uint8_t *found = memchr(finder->text + next, '`', end - next);
        ASSERT(found != NULL);
        next = (size_t)(found - finder->text);
        size_t run = run_of(finder, next, end);
        next += run;
        if (run == size) {
            return next;
        }
    }
}

static void search_paragraph(struct finder *finder, size_t start, size_t end)
{
    size_t last[RUN_BYTES] = {0};
    for (size_t at = start; at < end;) {
        size_t run = finder->text[at] == '`' ? run_of(finder, at, end) : 1;
        if (finder->text[at] == '`' && run < RUN_BYTES) {
            last[run] = at;
        }
        at += run;
    }
    for (size_t at = start; at < end && finder->count < LIMIT_MENTIONS;) {
        uint8_t byte = finder->text[at];
        at = byte == '`'   ? skip_span(finder, at, end, last)
             : byte == '@' ? scan_name(finder, start, at, end)
                           : at + 1;
    }
}

size_t mentions_find(struct slice text, struct slice names[LIMIT_MENTIONS])
{
    struct finder finder = {.text = text.data, .size = text.size, .names = names};
    size_t start = 0; /* offset of the current paragraph */
    for (size_t at = 0; at < text.size;) {
        size_t end = line_after(&finder, at);
        bool fence = opens_fence(&finder, at, end);
        if (fence || is_blank(&finder, at, end)) {
            search_paragraph(&finder, start, at);
            end = fence ? skip_fence(&finder, at) : end;
            start = end;
        }
        at = end;
    }
    search_paragraph(&finder, start, text.size);
    return finder.count;
}

struct slice mentions_trim(struct slice name)
{
    while (name.size > 0 && is_punctuation(name.data[name.size - 1])) {
        name.size--;
    }
    return name;
}
