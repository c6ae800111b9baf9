/* Finds the size, the depth and the ids of a line of JSON-RPC, without parsing the line.
 *
 * A client waits for an answer with the id of its request. But the server cannot parse every line
 * that is valid JSON: it has limits, and jansson refuses "\u0000", half of a surrogate pair, huge
 * numbers and duplicate keys. The outline only follows strings and brackets, so it also works on
 * such lines, and on lines that are too long to keep. */
#ifndef MCP_OUTLINE_H
#define MCP_OUTLINE_H

#include "common/base/buffer.h"

struct mcp_outline {
    size_t size_bytes;
    size_t deepest; /* the most levels of nested arrays and objects */
    /* The ids of the requests and of the responses, as the client wrote them. Each is a valid
     * string or number of JSON, followed by a NUL. Ids past the first MCP_LINE_BYTES are lost. */
    struct buffer requests, responses;
    bool lacks_memory; /* memory ran out, so ids may be missing */

    /* The position of the scan. */
    size_t depth;
    bool in_text, is_escaped;
    struct buffer token; /* the current key or value of a message */
    struct buffer id;    /* the id of the current message */
    bool token_is_id, has_method, has_outcome;
};

void mcp_outline_init(struct mcp_outline *outline);
void mcp_outline_close(struct mcp_outline *outline);

/* Scans the next bytes of the line, which may be cut anywhere. */
void mcp_outline_add(struct mcp_outline *outline, struct slice bytes);

#endif
