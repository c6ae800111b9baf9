/* See lines.h. */
#include "client/mcp/lines.h"

#include <errno.h>
#include <poll.h>
#include <sodium.h>
#include <string.h>
#include <unistd.h>

#include "common/base/memory.h"

bool mcp_lines_open(struct mcp_lines *lines, int file)
{
    ASSERT(lines != NULL);
    *lines = (struct mcp_lines){.file = file, .data = memory_allocate(MCP_LINES_BYTES)};
    return lines->data != NULL;
}

void mcp_lines_close(struct mcp_lines *lines)
{
    memory_free(lines->data);
    lines->data = NULL;
}

/* Waits for input, and appends it to the buffer, which must not be full. */
static void read_more(struct mcp_lines *lines)
{
    ASSERT(lines->end < MCP_LINES_BYTES);
    struct pollfd ready = {.fd = lines->file, .events = POLLIN};
    /* Wait here, because the client may have made the file non-blocking. */
    (void)poll(&ready, 1, -1);
    ssize_t size = read(lines->file, lines->data + lines->end, MCP_LINES_BYTES - lines->end);
    if (size > 0) {
        lines->end += (size_t)size;
    } else if (size == 0 || (errno != EINTR && errno != EAGAIN)) {
        lines->has_ended = true;
    }
}

/* Returns the first line feed at or after the offset `from`, or NULL. */
static const char *find_end(const struct mcp_lines *lines, size_t from)
{
    return memchr(lines->data + from, '\n', lines->end - from);
}

/* Frees space in the buffer: moves the unread lines to its beginning. */
static void make_room(struct mcp_lines *lines)
{
    memmove(lines->data, lines->data + lines->next, lines->end - lines->next);
    lines->end -= lines->next;
    sodium_memzero(lines->data + lines->end, lines->next); /* a line may have had a secret ballot */
    lines->ahead -= lines->ahead < lines->next ? lines->ahead : lines->next;
    lines->next = 0;
}

/* Returns whether the buffer has a whole line, a part of a long one, or the end of the file. */
static bool is_ready(const struct mcp_lines *lines)
{
    return lines->has_ended || lines->end - lines->next > MCP_LINE_BYTES ||
           find_end(lines, lines->next) != NULL;
}

bool mcp_lines_await(struct mcp_lines *lines, int timeout_ms)
{
    ASSERT(lines != NULL && timeout_ms >= 0);
    struct pollfd ready = {.fd = lines->file, .events = POLLIN};
    if (is_ready(lines)) {
        return true;
    }
    if (lines->next > 0) {
        make_room(lines);
    }
    if (poll(&ready, 1, timeout_ms) == 1) {
        read_more(lines);
    }
    return is_ready(lines);
}

bool mcp_lines_next(struct mcp_lines *lines, struct slice *line, bool *continues)
{
    ASSERT(lines != NULL && line != NULL && continues != NULL);
    size_t searched = lines->next;
    const char *end;
    while ((end = find_end(lines, searched)) == NULL && !lines->has_ended &&
           lines->end - lines->next <= MCP_LINE_BYTES) {
        if (lines->next > 0) {
            make_room(lines);
        }
        searched = lines->end;
        read_more(lines);
    }
    size_t begin = lines->next;
    size_t size = end == NULL ? lines->end - begin : (size_t)(end - lines->data) - begin;
    bool has_line = end != NULL || size > 0 || lines->is_cut;
    *line = slice_of(lines->data + begin, size);
    lines->next = end == NULL ? lines->end : begin + size + 1;
    lines->is_cut = end == NULL && !lines->has_ended;
    *continues = lines->is_cut;
    return has_line;
}

bool mcp_lines_look(struct mcp_lines *lines, struct slice *line)
{
    ASSERT(lines != NULL && line != NULL);
    struct pollfd ready = {.fd = lines->file, .events = POLLIN};
    const char *end;
    lines->ahead = lines->ahead < lines->next ? lines->next : lines->ahead;
    while ((end = find_end(lines, lines->ahead)) == NULL) {
        if (lines->has_ended || lines->end == MCP_LINES_BYTES || poll(&ready, 1, 0) != 1) {
            return false;
        }
        read_more(lines);
    }
    *line = slice_of(lines->data + lines->ahead, (size_t)(end - lines->data) - lines->ahead);
    lines->ahead += line->size + 1;
    return true;
}
