/* See outline.h. */
#include "client/mcp/outline.h"

#include <string.h>

#include "client/mcp/mcp.h"

void mcp_outline_init(struct mcp_outline *outline)
{
    ASSERT(outline != NULL);
    *outline = (struct mcp_outline){0};
    buffer_init(&outline->requests, MCP_LINE_BYTES);
    buffer_init(&outline->responses, MCP_LINE_BYTES);
    buffer_init(&outline->token, MCP_LINE_BYTES);
    buffer_init(&outline->id, MCP_LINE_BYTES);
}

void mcp_outline_close(struct mcp_outline *outline)
{
    buffer_close(&outline->requests);
    buffer_close(&outline->responses);
    buffer_close(&outline->token);
    buffer_close(&outline->id);
}

static void forget(struct mcp_outline *outline, struct buffer *buffer)
{
    outline->lacks_memory = outline->lacks_memory || buffer->status == CONCLAVE_NO_MEMORY;
    buffer_clear(buffer);
}

/* Returns whether a token is this key, which JSON may spell with escapes. */
static bool is_key(const struct buffer *token, const char *name)
{
    json_t *key = json_loadb((const char *)token->data, token->size, JSON_DECODE_ANY, NULL);
    bool is_same = json_is_string(key) && strcmp(json_string_value(key), name) == 0;
    json_decref(key);
    return is_same;
}

/* Returns whether a token is a string or a number, also one that jansson cannot hold. Overwrites
 * the token's surrogates with other characters. */
static bool is_valid_id(struct buffer *token)
{
    for (size_t i = 0; i + 2 < token->size; i++) {
        if (memcmp(token->data + i, "\\ud", 3) == 0 || memcmp(token->data + i, "\\uD", 3) == 0) {
            token->data[i + 2] = '1';
        }
    }
    json_error_t error;
    json_t *id = json_loadb((const char *)token->data, token->size,
                            JSON_DECODE_ANY | JSON_ALLOW_NUL, &error);
    bool is_valid = id == NULL ? json_error_code(&error) == json_error_numeric_overflow &&
                                     (size_t)error.position == token->size
                               : json_is_string(id) || json_is_number(id);
    json_decref(id);
    /* jansson accepts a NUL byte after a number. */
    return is_valid && token->status == CONCLAVE_OK && memchr(token->data, 0, token->size) == NULL;
}

static void end_key(struct mcp_outline *outline)
{
    outline->token_is_id = is_key(&outline->token, "id");
    outline->has_method = outline->has_method || is_key(&outline->token, "method");
    outline->has_outcome = outline->has_outcome || is_key(&outline->token, "result") ||
                           is_key(&outline->token, "error");
    forget(outline, &outline->token);
}

static void end_value(struct mcp_outline *outline)
{
    if (outline->token_is_id) {
        forget(outline, &outline->id);
        buffer_append(&outline->id, outline->token.data, outline->token.size);
        buffer_append(&outline->id, "", 1);
        if (outline->id.status != CONCLAVE_OK || !is_valid_id(&outline->token)) {
            forget(outline, &outline->id);
        }
    }
    outline->token_is_id = false;
    forget(outline, &outline->token);
}

static void end_message(struct mcp_outline *outline)
{
    bool is_response = outline->has_outcome && !outline->has_method;
    struct buffer *ids = is_response ? &outline->responses : &outline->requests;
    end_value(outline);
    buffer_append(ids, outline->id.data, outline->id.size);
    outline->lacks_memory = outline->lacks_memory || ids->status == CONCLAVE_NO_MEMORY;
    forget(outline, &outline->id);
    outline->has_method = false;
    outline->has_outcome = false;
}

/* Scans a byte at the top level of a message, outside of strings. */
static void add_to_message(struct mcp_outline *outline, uint8_t byte)
{
    if (byte == ':') {
        end_key(outline);
    } else if (byte == ',') {
        end_value(outline);
    } else if (byte == '}' || byte == ']') {
        end_message(outline);
    } else if (byte != ' ' && byte != '\t' && byte != '\r') {
        buffer_append(&outline->token, &byte, 1);
    }
}

static void add_byte(struct mcp_outline *outline, uint8_t byte)
{
    bool in_message = outline->depth == 1;
    if (outline->in_text) {
        buffer_append(&outline->token, &byte, in_message ? 1 : 0);
        outline->in_text = outline->is_escaped || byte != '"';
        outline->is_escaped = !outline->is_escaped && byte == '\\';
        return;
    }
    if (in_message) {
        add_to_message(outline, byte);
    }
    outline->in_text = byte == '"';
    outline->depth += byte == '{' || byte == '[';
    outline->depth -= (byte == '}' || byte == ']') && outline->depth > 0;
    outline->deepest = outline->depth > outline->deepest ? outline->depth : outline->deepest;
}

void mcp_outline_add(struct mcp_outline *outline, struct slice bytes)
{
    ASSERT(outline != NULL);
    outline->size_bytes += bytes.size;
    for (size_t i = 0; i < bytes.size; i++) {
        add_byte(outline, bytes.data[i]);
    }
}
