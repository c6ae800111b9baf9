/* Reads the client's messages, one per line, and can read ahead of the line being processed. */
#ifndef MCP_LINES_H
#define MCP_LINES_H

#include "client/mcp/mcp.h"

#define MCP_LINES_BYTES (4u * MCP_LINE_BYTES) /* size of the read buffer */

struct mcp_lines {
    int file;
    bool has_ended; /* end of the file, or a read error */
    bool is_cut;    /* mcp_lines_next has returned a part of a line */
    char *data;
    size_t next;  /* offset in `data` of the line that mcp_lines_next returns next */
    size_t ahead; /* offset in `data` of the line that mcp_lines_look returns next */
    size_t end;   /* how many bytes of `data` are used */
};

/* Allocates the buffer. Returns false if there is no memory. The caller closes the file after
 * mcp_lines_close. */
bool mcp_lines_open(struct mcp_lines *lines, int file) MUST_USE;
void mcp_lines_close(struct mcp_lines *lines);

/* Waits up to `timeout_ms` for input. Returns whether mcp_lines_next can return without waiting.
 * The last line of mcp_lines_next becomes invalid. */
bool mcp_lines_await(struct mcp_lines *lines, int timeout_ms) MUST_USE;

/* Waits for the next line, and returns it without its line feed. The line stays valid until the
 * next call. A line of more than MCP_LINE_BYTES may come in parts: `continues` is true for all but
 * the last, which may be empty. Returns false at the end of the file. */
bool mcp_lines_next(struct mcp_lines *lines, struct slice *line, bool *continues) MUST_USE;

/* Reads ahead: returns the next line after the one that mcp_lines_next returned, without removing
 * it from the buffer. Each call returns a later line. Returns false if no further line has arrived,
 * without waiting for one. The line of mcp_lines_next stays valid. */
bool mcp_lines_look(struct mcp_lines *lines, struct slice *line) MUST_USE;

#endif
