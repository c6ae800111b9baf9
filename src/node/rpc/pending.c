/* The table of requests in progress, their stages, and the queue of requests that can continue. */
#include "node/rpc/pending.h"

#include "common/base/memory.h"
#include "common/base/sanitized.h"

/* The allowed transitions between stages. An answer may end a request in any stage. */
static const bool stage_follows[REQUEST_STAGES][REQUEST_STAGES] = {
    [REQUEST_NEW] = {[REQUEST_AUTHOR] = true,
                     [REQUEST_VERIFY] = true,
                     [REQUEST_READ] = true,
                     [REQUEST_FINAL] = true},
    [REQUEST_READ] = {[REQUEST_FINAL] = true},
    [REQUEST_AUTHOR] = {[REQUEST_VERIFY] = true},
    [REQUEST_VERIFY] = {[REQUEST_AUTHOR] = true, [REQUEST_VERIFY] = true, [REQUEST_DECIDE] = true},
};

static struct api_request **bucket_of(struct api *api, uint64_t token)
{
    return &api->requests[token % STATE_REQUEST_BUCKETS];
}

/* Keeps the memory of ended short requests for new ones, each with the memory of its tree. Hundreds
 * of them come and go at once, more than malloc's caches hold. Off with sanitizers, which could not
 * detect a use of an ended request. */
#define SPARES_MOST (SANITIZED ? 0u : 1024u)
#define SHORT_BYTES 256u

static struct api_request *take_spare(struct api *api, size_t message_bytes)
{
    struct api_request *spare = message_bytes <= SHORT_BYTES ? api->spare_requests : NULL;
    if (spare != NULL) {
        api->spare_requests = spare->bucket_next;
        api->spare_count--;
    }
    return spare;
}

static struct api_request *make_request(struct api *api, size_t message_bytes)
{
    struct api_request *request = take_spare(api, message_bytes);
    if (request != NULL) {
        return request;
    }
    size_t room = message_bytes < SHORT_BYTES && !SANITIZED ? SHORT_BYTES : message_bytes;
    request = memory_allocate(sizeof *request + room);
    if (request != NULL) {
        request->tree = (struct codec_tree){0};
    }
    return request;
}

static void free_request(struct api_request *request)
{
    struct api *api = request->api;
    if (request->message_size > SHORT_BYTES || api->spare_count + 1 > SPARES_MOST) {
        codec_tree_close(&request->tree);
        memory_free(request);
        return;
    }
    codec_tree_empty(&request->tree);
    request->bucket_next = api->spare_requests;
    api->spare_requests = request;
    api->spare_count++;
}

void requests_close(struct api *api)
{
    ASSERT(api != NULL);
    for (struct api_request *spare; (spare = take_spare(api, 0)) != NULL;) {
        codec_tree_close(&spare->tree);
        memory_free(spare);
    }
}

enum conclave_code request_open(struct api *api, struct api_connection *connection,
                                struct slice message, struct api_request **request)
{
    ASSERT(api != NULL && connection != NULL && request != NULL);
    ASSERT(message.size > 0 && message.size <= LIMIT_FRAME_BYTES);
    struct api_request *opened = make_request(api, message.size);
    if (opened == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *opened = (struct api_request){
        .api = api,
        .connection = connection,
        .connection_next = connection->requests,
        .tree = opened->tree,
        .opened_us = api_now_us(api),
        .message_size = message.size,
    };
    memcpy(opened->message, message.data, message.size);
    enum conclave_code rv =
        codec_parse_next(&opened->tree, slice_of(opened->message, opened->message_size));
    if (rv != CONCLAVE_OK) {
        free_request(opened);
        return rv;
    }
    if (connection->requests != NULL) {
        connection->requests->connection_previous = opened;
    }
    connection->requests = opened;
    connection->under_way++;
    connection->queue_bytes += message.size;
    *request = opened;
    return CONCLAVE_OK;
}

static void leave_connection(struct api_request *request)
{
    struct api_connection *connection = request->connection;
    ASSERT(connection != NULL && connection->under_way > 0);
    if (request->connection_previous != NULL) {
        request->connection_previous->connection_next = request->connection_next;
    } else {
        ASSERT(connection->requests == request);
        connection->requests = request->connection_next;
    }
    if (request->connection_next != NULL) {
        request->connection_next->connection_previous = request->connection_previous;
    }
    connection->under_way--;
    ASSERT(connection->queue_bytes >= request->message_size);
    connection->queue_bytes -= request->message_size;
    request->connection = NULL;
}

static uint64_t *count_of(struct api_request *request)
{
    return request->is_command ? &request->api->commands_under_way : &request->api->reads_under_way;
}

static void leave_table(struct api_request *request)
{
    struct api_request **link = bucket_of(request->api, request->token);
    while (*link != request) {
        ASSERT(*link != NULL);
        link = &(*link)->bucket_next;
    }
    *link = request->bucket_next;
    ASSERT(*count_of(request) > 0);
    (*count_of(request))--;
}

void request_close(struct api_request *request)
{
    ASSERT(request != NULL);
    ASSERT(request->ready_next == NULL && request->api->ready_last != request);
    if (request->connection != NULL) {
        leave_connection(request);
    }
    if (request->token != 0) {
        leave_table(request);
    }
    memory_free(request->statement);
    memory_free(request->reply);
    free_request(request);
}

void request_detach(struct api_request *request)
{
    ASSERT(request != NULL && request->connection != NULL);
    /* A new request is being processed, so its connection cannot close. */
    ASSERT(request->stage != REQUEST_NEW);
    leave_connection(request);
}

enum conclave_code request_wait(struct api_request *request, enum request_stage stage)
{
    ASSERT(request != NULL);
    ASSERT(stage < REQUEST_STAGES && stage_follows[request->stage][stage]);
    if (request->token == 0) {
        request->is_command = stage != REQUEST_READ && stage != REQUEST_FINAL;
        uint64_t limit = request->is_command ? LIMIT_COMMANDS_IN_FLIGHT : LIMIT_READS_IN_FLIGHT;
        if (*count_of(request) >= limit) {
            return CONCLAVE_BUSY;
        }
        (*count_of(request))++;
        request->api->token_last++;
        request->token = request->api->token_last;
        struct api_request **bucket = bucket_of(request->api, request->token);
        request->bucket_next = *bucket;
        *bucket = request;
    }
    request->stage = stage;
    request->stage_us = api_now_us(request->api);
    return CONCLAVE_OK;
}

void request_ready(struct api_request *request, enum conclave_code outcome)
{
    ASSERT(request != NULL && request->token != 0);
    struct api *api = request->api;
    ASSERT(request->ready_next == NULL && api->ready_last != request);
    request->outcome = outcome;
    if (api->ready_last != NULL) {
        api->ready_last->ready_next = request;
    } else {
        api->ready_first = request;
    }
    api->ready_last = request;
}

struct api_request *request_next_ready(struct api *api)
{
    ASSERT(api != NULL);
    struct api_request *request = api->ready_first;
    if (request == NULL) {
        return NULL;
    }
    api->ready_first = request->ready_next;
    if (api->ready_first == NULL) {
        ASSERT(api->ready_last == request);
        api->ready_last = NULL;
    }
    request->ready_next = NULL;
    return request;
}

struct api_request *request_find(struct api *api, uint64_t token)
{
    ASSERT(api != NULL);
    struct api_request *request = *bucket_of(api, token);
    while (request != NULL && request->token != token) {
        request = request->bucket_next;
    }
    return request;
}
