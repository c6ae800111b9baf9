/* See messages.h. */
#include "server/live/messages.h"

#include <conclave/limits.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "client/view/client_source.h"
#include "common/base/buffer.h"

/* Later than any log time: the last ms of the year 9999. */
#define END_OF_TIME_MS 253402300799999u

__attribute__((format(printf, 2, 3))) static void append_format(struct buffer *buffer,
                                                                const char *format, ...)
{
    struct scope scope = {0};
    va_list arguments;
    va_start(arguments, format);
    buffer_append_text(buffer, scope_vformat(&scope, format, arguments));
    va_end(arguments);
    buffer->status = scope.failed ? CONCLAVE_NO_MEMORY : buffer->status;
    scope_clear(&scope);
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
        buffer_append_text(&messages->text, "]}\n\n");
        ASSERT(messages->text.status == CONCLAVE_OK);
        each(context, messages->begun, buffer_slice(&messages->text));
        messages->begun = 0;
    }
}

static void add_event(struct messages *messages, uint64_t index, struct answer event)
{
    const char *text = scope_own(event.scope, json_dumps(event.json, JSON_COMPACT), free);
    ASSERT(text != NULL);
    if (messages->begun == 0) {
        buffer_clear(&messages->text);
        append_format(&messages->text,
                      "id: %" PRIu64 "\ndata: {\"index\":\"%" PRIu64 "\",\"events\":[", index,
                      index);
        messages->begun = index;
    } else {
        buffer_append_text(&messages->text, ",");
    }
    buffer_append_text(&messages->text, text);
}

void messages_add_page(struct messages *messages, struct answer page, void *context,
                       messages_sink *each)
{
    answer_foreach (event, page, "items") {
        uint64_t index = answer_u64(event, "index");
        if (index != messages->begun) {
            finish(messages, context, each);
        }
        add_event(messages, index, event);
    }
    messages->index = answer_u64(page, "next.0");
    messages->position = answer_u64(page, "next.1");
    if (messages->index != messages->begun) {
        finish(messages, context, each);
    }
}

/* Queries a page of events. `start` is the param `from` or `since`. */
static struct answer ask(struct source *source, struct param start, uint64_t position)
{
    return source_ask(
        source, "event.list",
        PARAMS(start, param_number("position", position), param_number("limit", LIMIT_PAGE_ITEMS)));
}

enum conclave_code messages_read(struct messages *messages, struct conclave_client *client,
                                 void *context, messages_sink *each, bool *more)
{
    struct scope scope = {0};
    struct source source = client_source(client, &scope);
    ASSERT(messages->index > 0);
    struct answer page = ask(&source, param_number("from", messages->index), messages->position);
    if (page.json != NULL) {
        messages_add_page(messages, page, context, each);
        *more = answer_has(page, "more");
    }
    scope_clear(&scope);
    return source.code;
}

enum conclave_code messages_find_end(struct conclave_client *client, uint64_t *index)
{
    struct scope scope = {0};
    struct source source = client_source(client, &scope);
    struct answer page = ask(&source, param_number("since", END_OF_TIME_MS), 0);
    if (page.json != NULL) {
        *index = answer_u64(page, "next.0");
    }
    scope_clear(&scope);
    return source.code;
}

enum conclave_code messages_find_cluster(struct conclave_client *client,
                                         char cluster[MESSAGES_CLUSTER_BYTES])
{
    struct scope scope = {0};
    struct source source = client_source(client, &scope);
    struct answer hello = source_ask(&source, "hello");
    if (hello.json != NULL) {
        (void)snprintf(cluster, MESSAGES_CLUSTER_BYTES, "%s", answer_text(hello, "cluster"));
    }
    scope_clear(&scope);
    return source.code;
}

void messages_write_reset(struct buffer *text, uint64_t index, const char *reason)
{
    append_format(text,
                  "id: %" PRIu64 "\nevent: reset\ndata: {\"index\":\"%" PRIu64
                  "\",\"reason\":\"%s\"}\n\n",
                  index, index, reason);
}

void messages_write_id(struct buffer *text, uint64_t index)
{
    append_format(text, "id: %" PRIu64 "\n\n", index);
}
