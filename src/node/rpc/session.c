/* Handles client connections.
 *
 * The happy path is: bytes -> input buffer -> codec_scan finds the end of a message ->
 * request_handle. The failure modes are: malformed bytes, a message that is too large or declares
 * itself so, and no memory for the input. In each case the client gets an error if the msgid can be
 * read, and the connection is closed.
 */
#include "node/rpc/session.h"

#include <limits.h>

#include "node/rpc/answer.h"
#include "node/rpc/pending.h"
#include "node/rpc/rate_limit.h"
#include "node/rpc/request.h"
#include "common/codec/rpc_message.h"
#include "node/rpc/watch.h"
#include "common/base/logger.h"
#include "common/base/memory.h"

/* Memory that an empty input buffer keeps for the next message. */
#define SESSION_INPUT_KEPT_BYTES (64u * 1024u)
/* Limit of the input of a held connection. It includes data that the host had already read. */
#define SESSION_INPUT_MAX_BYTES (LIMIT_FRAME_BYTES + 256u * 1024u)

static struct rpc_connection **bucket_of(struct rpc *rpc, uint64_t connection_id)
{
    return &rpc->connections[connection_id % STATE_CONNECTION_BUCKETS];
}

struct rpc_connection *session_find(struct rpc *rpc, uint64_t connection_id)
{
    ASSERT(rpc != NULL);
    struct rpc_connection *connection = *bucket_of(rpc, connection_id);
    while (connection != NULL && connection->id != connection_id) {
        connection = connection->bucket_next;
    }
    return connection;
}

enum conclave_code session_open(struct rpc *rpc, uint64_t connection_id)
{
    ASSERT(rpc != NULL);
    ASSERT(session_find(rpc, connection_id) == NULL);
    struct rpc_connection *connection = memory_allocate(sizeof *connection);
    if (connection == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    struct rpc_connection **bucket = bucket_of(rpc, connection_id);
    *connection = (struct rpc_connection){.id = connection_id, .bucket_next = *bucket};
    enum conclave_code rv = rate_limit_enter(rpc, connection);
    if (rv != CONCLAVE_OK) {
        memory_free(connection);
        return rv;
    }
    buffer_init(&connection->input, SESSION_INPUT_MAX_BYTES);
    *bucket = connection;
    rpc->connection_count++;
    return CONCLAVE_OK;
}

void session_end(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    if (connection->closing) {
        return;
    }
    connection->closing = true;
    rpc->closing_count++;
    rate_limit_leave(rpc, connection);
    watch_leave(rpc, connection);
    rpc->host->close(rpc->host->context, connection->id);
}

void session_close(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL);
    watch_leave(rpc, connection);
    while (connection->requests != NULL) {
        request_detach(connection->requests);
    }
    ASSERT(connection->under_way == 0);
    struct rpc_connection **link = bucket_of(rpc, connection->id);
    while (*link != connection) {
        ASSERT(*link != NULL);
        link = &(*link)->bucket_next;
    }
    *link = connection->bucket_next;
    ASSERT(rpc->connection_count > 0);
    rpc->connection_count--;
    if (connection->closing) {
        ASSERT(rpc->closing_count > 0);
        rpc->closing_count--;
    } else {
        rate_limit_leave(rpc, connection);
    }
    buffer_close(&connection->input);
    bool fits = rate_limit_count_input(rpc, connection);
    ASSERT(fits); /* the connection's input is empty now */
    rate_limit_forget(rpc, connection);
    memory_free(connection);
}

/* Answers the rejected message if its msgid can be read, and closes the connection. */
static void refuse_input(struct rpc *rpc, struct rpc_connection *connection, struct slice bytes,
                         const struct answer_error *error)
{
    LOG_DEBUG("client connection refused", FIELD_U64("connection", connection->id),
              FIELD_TEXT("why", error->text));
    uint32_t message_id;
    if (rpc_message_peek_id(bytes, &message_id)) {
        answer_refusal(rpc, connection, message_id, error);
    }
    session_end(rpc, connection);
}

static void refuse_malformed(struct rpc *rpc, struct rpc_connection *connection, struct slice bytes)
{
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_BAD_REQUEST,
                     "the bytes are not MessagePack, use ext types, or nest deeper than %u: the "
                     "connection is closed",
                     LIMIT_NESTING);
    answer_error_add_u64(&error, "nesting", LIMIT_NESTING);
    refuse_input(rpc, connection, bytes, &error);
}

static void refuse_size(struct rpc *rpc, struct rpc_connection *connection, struct slice bytes)
{
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_TOO_LARGE,
                     "a message has at most %u bytes: the connection is closed", LIMIT_FRAME_BYTES);
    answer_error_add_u64(&error, "limit", LIMIT_FRAME_BYTES);
    refuse_input(rpc, connection, bytes, &error);
}

static void refuse_memory(struct rpc *rpc, struct rpc_connection *connection, struct slice bytes)
{
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_NO_MEMORY,
                     "the node has no memory for the message: the connection is closed, and the "
                     "message was not processed");
    refuse_input(rpc, connection, bytes, &error);
}

static void process_message(struct rpc *rpc, struct rpc_connection *connection,
                            struct slice message)
{
    struct rpc_request *request;
    enum conclave_code rv = request_open(rpc, connection, message, &request);
    if (rv == CONCLAVE_NO_MEMORY) {
        refuse_memory(rpc, connection, message);
        return;
    }
    if (rv != CONCLAVE_OK) {
        refuse_malformed(rpc, connection, message);
        return;
    }
    request_handle(request);
}

static void refuse_input_limit(struct rpc *rpc, struct rpc_connection *connection)
{
    struct answer_error error;
    answer_error_set(&error, CONCLAVE_BUSY,
                     "the node cannot take more long messages now: the connection is closed, and "
                     "the message was not processed");
    answer_error_add_u64(&error, "limit", LIMIT_INPUT_BYTES);
    refuse_input(rpc, connection, buffer_slice(&connection->input), &error);
}

/* Processes the complete messages in the input, up to the connection's share, and keeps the
 * rest. */
static void process_messages(struct rpc *rpc, struct rpc_connection *connection)
{
    struct buffer *input = &connection->input;
    size_t start = 0;
    unsigned share = rpc->limits.turn_us > 0 ? RATE_LIMIT_SHARE : UINT_MAX;
    while (start < input->size && !connection->closing && connection->hold == HOLD_NONE) {
        if (share == 0 || rate_limit_turn_is_over(rpc)) {
            rate_limit_hold_for_turn(rpc, connection);
            break;
        }
        if (rate_limit_hold_unread(rpc, connection)) {
            break;
        }
        struct slice rest = slice_of(input->data + start, input->size - start);
        enum codec_scan_result result = codec_scan(&connection->scan, rest);
        if (result == CODEC_SCAN_MALFORMED) {
            refuse_malformed(rpc, connection, rest);
            return;
        }
        if (result == CODEC_SCAN_INCOMPLETE) {
            if (rpc_message_least_bytes(&connection->scan, rest) > LIMIT_FRAME_BYTES) {
                refuse_size(rpc, connection, rest);
                return;
            }
            break;
        }
        size_t size = connection->scan.offset;
        connection->scan = (struct codec_scan){0};
        if (size > LIMIT_FRAME_BYTES) {
            refuse_size(rpc, connection, rest);
            return;
        }
        rate_limit_received(rpc, connection);
        share--;
        process_message(rpc, connection, slice_of(rest.data, size));
        start += size;
        if (start < input->size) {
            (void)rpc_look_us(rpc); /* processing the message took time */
        }
    }
    buffer_consume(input, start);
    if (start > 0) {
        connection->message_ms = connection->active_ms;
    }
}

static void shrink_input(struct rpc *rpc, struct rpc_connection *connection)
{
    struct buffer *input = &connection->input;
    if (input->size == 0 && input->capacity > SESSION_INPUT_KEPT_BYTES) {
        buffer_close(input);
        buffer_init(input, SESSION_INPUT_MAX_BYTES);
    }
    if (!rate_limit_count_input(rpc, connection) && !connection->closing) {
        refuse_input_limit(rpc, connection);
    }
}

void session_resume(struct rpc *rpc, struct rpc_connection *connection)
{
    ASSERT(rpc != NULL && connection != NULL && connection->hold == HOLD_NONE);
    process_messages(rpc, connection);
    shrink_input(rpc, connection);
}

/* Keeps input that arrives while the connection is held. Returns false if it is too much, which
 * cannot happen if the host can pause connections. */
static bool keep(struct rpc *rpc, struct rpc_connection *connection, struct slice bytes)
{
    buffer_append(&connection->input, bytes.data, bytes.size);
    if (connection->input.status == CONCLAVE_OK) {
        return true;
    }
    refuse_input_limit(rpc, connection);
    return false;
}

void session_receive(struct rpc *rpc, struct rpc_connection *connection, struct slice bytes)
{
    ASSERT(rpc != NULL && connection != NULL);
    struct buffer *input = &connection->input;
    if (input->size == 0) {
        connection->message_ms = rpc_now_ms(rpc);
    }
    while (bytes.size > 0 && !connection->closing) {
        if (connection->hold != HOLD_NONE) {
            if (keep(rpc, connection, bytes)) {
                break;
            }
            return;
        }
        /* There is space, because a full input without a complete message was already refused. */
        ASSERT(input->size < LIMIT_FRAME_BYTES);
        size_t room = LIMIT_FRAME_BYTES - input->size;
        size_t size = bytes.size < room ? bytes.size : room;
        buffer_append(input, bytes.data, size);
        if (input->status != CONCLAVE_OK) {
            refuse_memory(rpc, connection, input->size > 0 ? buffer_slice(input) : bytes);
            return;
        }
        bytes = slice_of(bytes.data + size, bytes.size - size);
        process_messages(rpc, connection);
    }
    shrink_input(rpc, connection);
}
