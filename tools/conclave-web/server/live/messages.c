/* See messages.h. */
#include "server/live/messages.h"

#include <conclave/limits.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/codec/writer.h"
#include "common/json/convert.h"

/* Later than any log time: the last ms of the year 9999. */
#define END_OF_TIME_MS 253402300799999u

static void append_text(struct buffer *buffer, const char *text)
{
    buffer_append(buffer, text, strlen(text));
}

void messages_open(struct messages *messages, uint64_t index)
{
    *messages = (struct messages){.index = index};
    buffer_init(&messages->text, SIZE_MAX);
}

void messages_close(struct messages *messages)
{
    buffer_close(&messages->text);
}

static void finish(struct messages *messages, void *context, messages_sink *each)
{
    if (messages->begun != 0) {
        append_text(&messages->text, "]}\n\n");
        ASSERT(messages->text.status == CONCLAVE_OK);
        each(context, messages->begun, buffer_slice(&messages->text));
        messages->begun = 0;
    }
}

static void add_event(struct messages *messages, uint64_t index, const json_t *event)
{
    char *text = json_dumps(event, JSON_COMPACT);
    ASSERT(text != NULL);
    if (messages->begun == 0) {
        char head[96];
        (void)snprintf(head, sizeof head,
                       "id: %" PRIu64 "\ndata: {\"index\":\"%" PRIu64 "\",\"events\":[", index,
                       index);
        buffer_clear(&messages->text);
        append_text(&messages->text, head);
        messages->begun = index;
    } else {
        append_text(&messages->text, ",");
    }
    append_text(&messages->text, text);
    free(text);
}

void messages_add_page(struct messages *messages, const json_t *page, void *context,
                       messages_sink *each)
{
    const json_t *next = json_object_get(page, "next");
    const json_t *event;
    size_t i;
    json_array_foreach(json_object_get(page, "items"), i, event)
    {
        uint64_t index = convert_u64(event, "index");
        if (index != messages->begun) {
            finish(messages, context, each);
        }
        add_event(messages, index, event);
    }
    messages->index = convert_item_u64(next, 0);
    messages->position = convert_item_u64(next, 1);
    if (messages->index != messages->begun) {
        finish(messages, context, each);
    }
}

/* Queries the events from a log index and position on or, if `from` is 0, those since a time. */
static enum conclave_code ask(struct conclave_client *client, uint64_t from, uint64_t position,
                              uint64_t since_ms, json_t **page)
{
    struct buffer params;
    struct conclave_bytes answer;
    buffer_init(&params, LIMIT_QUERY_BYTES);
    codec_write_map(&params, 3);
    codec_write_text(&params, from == 0 ? "since" : "from");
    codec_write_u64(&params, from == 0 ? since_ms : from);
    codec_write_text(&params, "position");
    codec_write_u64(&params, position);
    codec_write_text(&params, "limit");
    codec_write_u64(&params, LIMIT_PAGE_ITEMS);
    ASSERT(params.status == CONCLAVE_OK);
    enum conclave_code code =
        conclave_query(client, "event.list", params.data, params.size, &answer);
    buffer_close(&params);
    if (code == CONCLAVE_OK) {
        *page = convert_packed_to_json(slice_of(answer.data, answer.size));
        code = *page == NULL ? CONCLAVE_NO_MEMORY : CONCLAVE_OK;
    }
    return code;
}

enum conclave_code messages_read(struct messages *messages, struct conclave_client *client,
                                 void *context, messages_sink *each, bool *more)
{
    json_t *page;
    ASSERT(messages->index > 0);
    enum conclave_code code = ask(client, messages->index, messages->position, 0, &page);
    if (code == CONCLAVE_OK) {
        messages_add_page(messages, page, context, each);
        *more = convert_bool(page, "more");
        json_decref(page);
    }
    return code;
}

enum conclave_code messages_find_end(struct conclave_client *client, uint64_t *index)
{
    json_t *page;
    enum conclave_code code = ask(client, 0, 0, END_OF_TIME_MS, &page);
    if (code == CONCLAVE_OK) {
        *index = convert_item_u64(json_object_get(page, "next"), 0);
        json_decref(page);
    }
    return code;
}

enum conclave_code messages_find_cluster(struct conclave_client *client,
                                         char cluster[MESSAGES_CLUSTER_BYTES])
{
    struct conclave_bytes answer;
    enum conclave_code code = conclave_query(client, "hello", NULL, 0, &answer);
    if (code == CONCLAVE_OK) {
        json_t *hello = convert_packed_to_json(slice_of(answer.data, answer.size));
        (void)snprintf(cluster, MESSAGES_CLUSTER_BYTES, "%s", convert_text(hello, "cluster"));
        json_decref(hello);
    }
    return code;
}

void messages_write_reset(struct buffer *text, uint64_t index, const char *reason)
{
    char message[160];
    (void)snprintf(message, sizeof message,
                   "id: %" PRIu64 "\nevent: reset\ndata: {\"index\":\"%" PRIu64
                   "\",\"reason\":\"%s\"}\n\n",
                   index, index, reason);
    append_text(text, message);
}
