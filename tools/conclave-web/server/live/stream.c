/* See stream.h.
 *
 * The happy path is: a reader gets the messages that it lacks -> it joins a group -> it gets each
 * new message with the group. All readers of a group want the same types of events, and share the
 * bytes. The failure modes are:
 * - The feed no longer has the messages in memory. Jobs read them from the cluster in parts
 *   (old_events.h). The next part is read when the reader has received the last one.
 * - The events are not stored, or the log ends before them. The reader gets `reset`, and then new
 *   messages.
 * - A reader is slow. It leaves its group, and continues when it has received everything that was
 *   sent to it. It is disconnected if it receives nothing, or if the feed no longer has the next
 *   messages.
 * - A reader comes from another gateway, whose feed was ahead of this one. It waits until this feed
 *   has caught up. */
#include "server/live/stream.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "server/api/access.h"
#include "server/http/problem.h"
#include "server/limits.h"
#include "server/live/feed.h"
#include "server/live/messages.h"
#include "server/live/old_events.h"
#include "server/live/types.h"

/* Messages that a reader lacks are sent in parts of about this size. */
#define PART_BYTES (128u * 1024u)

enum stage {
    READER_LIVE,  /* up to date: gets new messages with its group */
    READER_SENT,  /* catching up: is receiving a batch of missed messages */
    READER_READS, /* a job reads old events; it frees the reader if the client has left */
    READER_AHEAD  /* ahead of this gateway's feed: waits until it catches up */
};

struct reader {
    struct gateway *gateway;
    struct http_request *request; /* NULL: the client has left */
    /* List of the reader's group, or the list `apart` of readers without one. */
    struct reader *next, **link;
    type_set types;
    uint64_t index;  /* the reader has all messages up to this log index; unused in READER_LIVE */
    uint64_t end_ms; /* when the stream ends; 0: never */
    char member[CONCLAVE_MEMBER_BYTES]; /* the member who signed the token, or "" */
    enum stage stage;
    bool is_old;  /* counts towards LIMIT_WEB_OLD_READERS */
    bool stalled; /* has received nothing since the last heartbeat */
};

struct group {
    struct group *next;
    type_set types;
    struct reader *readers;
    uint64_t index;        /* the group's readers have all messages up to this log index */
    struct buffer pending; /* messages to send at the end of this iteration of the event loop */
};

/* A request for events that arrived before the feed had read the log index. It is queued until the
 * feed is ready. */
struct early {
    struct http_request *request;
    struct early *next;
};

static struct early *early;
static struct group *groups;
static struct reader *apart;
static unsigned old_readers;
static unsigned reader_count;
static struct event *flush_event, *heartbeat_event; /* exist while there are readers */

static void advance(void *context);

/* --- Lists --- */

static void unlink_reader(struct reader *reader)
{
    *reader->link = reader->next;
    if (reader->next != NULL) {
        reader->next->link = reader->link;
    }
}

static void link_reader(struct reader *reader, struct reader **list)
{
    reader->next = *list;
    reader->link = list;
    if (reader->next != NULL) {
        reader->next->link = &reader->next;
    }
    *list = reader;
}

static struct group *group_of(type_set types)
{
    for (struct group *group = groups; group != NULL; group = group->next) {
        if (group->types == types) {
            return group;
        }
    }
    struct group *group = memory_allocate_zeroed(1, sizeof *group);
    ASSERT(group != NULL);
    group->types = types;
    buffer_init(&group->pending, SIZE_MAX);
    group->next = groups;
    groups = group;
    return group;
}

static void free_empty_groups(void)
{
    for (struct group **at = &groups; *at != NULL;) {
        struct group *group = *at;
        if (group->readers != NULL) {
            at = &group->next;
            continue;
        }
        *at = group->next;
        buffer_close(&group->pending);
        memory_free(group);
    }
}

/* --- Sending --- */

/* Sends a part to a group. Slow readers leave it. */
static void share(struct group *group, struct slice text)
{
    struct http_part *part = http_part_open(text);
    for (struct reader *reader = group->readers; reader != NULL;) {
        struct reader *next = reader->next;
        if (!http_stream_share(reader->request, part, LIMIT_WEB_UNREAD_BYTES)) {
            unlink_reader(reader);
            link_reader(reader, &apart);
            reader->stage = READER_SENT;
            reader->stalled = false;
            reader->index = group->index;
            http_stream_send_all(reader->request, slice_of_text(":\n\n"), advance);
        }
        reader = next;
    }
    http_part_close(part);
}

static void send_pending(const struct gateway *gateway)
{
    for (struct group *group = groups; group != NULL; group = group->next) {
        if (group->pending.size > 0) {
            ASSERT(group->pending.status == CONCLAVE_OK);
            share(group, buffer_slice(&group->pending));
            buffer_clear(&group->pending);
        }
        group->index = feed_index(gateway->feed);
    }
}

/* Sends new messages to all groups. Continues with readers who waited for the feed. */
static void flush(evutil_socket_t none, short what, void *context)
{
    (void)none;
    (void)what;
    send_pending(context);
    for (struct reader *reader = apart; reader != NULL;) {
        struct reader *next = reader->next;
        if (reader->stage == READER_AHEAD) {
            advance(reader);
        }
        reader = next;
    }
}

void stream_publish(void *context, uint64_t index, struct slice message)
{
    (void)context;
    (void)index;
    if (flush_event == NULL) { /* there are no readers */
        return;
    }
    for (struct group *group = groups; group != NULL; group = group->next) {
        if (types_match(group->types, message)) {
            buffer_append(&group->pending, message.data, message.size);
        }
    }
    event_active(flush_event, EV_TIMEOUT, 0);
}

/* Disconnects readers who receive nothing, and ends streams whose time is over. */
static void end_some(struct reader *readers, uint64_t now_ms)
{
    for (struct reader *reader = readers; reader != NULL;) {
        struct reader *next = reader->next;
        if (reader->request != NULL && ((reader->end_ms != 0 && now_ms >= reader->end_ms) ||
                                        (reader->stage == READER_SENT && reader->stalled))) {
            http_stream_end(reader->request);
        } else {
            reader->stalled = true;
        }
        reader = next;
    }
}

static void end_among(struct reader *readers, const char *member)
{
    for (struct reader *reader = readers; reader != NULL;) {
        struct reader *next = reader->next;
        if (reader->request != NULL && (member == nullptr || strcmp(reader->member, member) == 0)) {
            http_stream_end(reader->request);
        }
        reader = next;
    }
}

void stream_end_of(const char *member)
{
    for (struct group *group = groups; group != NULL; group = group->next) {
        end_among(group->readers, member);
    }
    end_among(apart, member);
}

/* Sends the index of the feed to all groups, so that readers continue from there even if the last
 * messages did not match their types. */
static void send_heartbeat(evutil_socket_t none, short what, void *context)
{
    const struct gateway *gateway = context;
    struct scope scope = {0};
    uint64_t now_ms = monotonic_now_ms();
    (void)none;
    (void)what;
    const char *text = scope_format(&scope, ":\nid: %" PRIu64 "\n\n", feed_index(gateway->feed));
    ASSERT(!scope.failed);
    send_pending(gateway);
    for (struct group *group = groups; group != NULL; group = group->next) {
        share(group, slice_of_text(text));
        end_some(group->readers, now_ms);
    }
    end_some(apart, now_ms);
    free_empty_groups();
    scope_clear(&scope);
}

/* --- Readers --- */

static void start_timers(struct gateway *gateway)
{
    const struct timeval interval = {.tv_sec = LIMIT_WEB_HEARTBEAT_S};
    free_empty_groups();
    flush_event = event_new(gateway->base, -1, 0, flush, gateway);
    heartbeat_event = event_new(gateway->base, -1, EV_PERSIST, send_heartbeat, gateway);
    ASSERT(flush_event != NULL && heartbeat_event != NULL &&
           event_add(heartbeat_event, &interval) == 0);
}

/* Does not free the groups, because the caller may be iterating over them. start_timers frees
 * them. */
static void stop_timers(void)
{
    event_free(flush_event);
    event_free(heartbeat_event);
    flush_event = heartbeat_event = NULL;
}

static void free_reader(struct reader *reader)
{
    unlink_reader(reader);
    old_readers -= reader->is_old;
    reader_count--;
    if (reader_count == 0) {
        stop_timers();
    }
    memory_free(reader);
}

static void reader_left(void *context)
{
    struct reader *reader = context;
    reader->request = NULL;
    if (reader->stage != READER_READS) {
        free_reader(reader);
    }
}

static void join_group(struct reader *reader)
{
    struct group *group = group_of(reader->types);
    /* The reader already has the pending messages, so send them before it joins. */
    send_pending(reader->gateway);
    unlink_reader(reader);
    link_reader(reader, &group->readers);
    reader->stage = READER_LIVE;
    old_readers -= reader->is_old;
    reader->is_old = false;
}

static void send_reset(struct reader *reader, const char *reason)
{
    struct buffer text;
    reader->index = feed_index(reader->gateway->feed);
    buffer_init(&text, SIZE_MAX);
    messages_write_reset(&text, reader->index, reason);
    ASSERT(text.status == CONCLAVE_OK);
    http_stream_send_all(reader->request, buffer_slice(&text), NULL);
    buffer_close(&text);
    join_group(reader);
}

static void old_events_arrived(void *context, enum conclave_code code, uint64_t index,
                               struct slice messages)
{
    struct reader *reader = context;
    reader->stage = READER_SENT;
    reader->stalled = false;
    if (reader->request == NULL) {
        free_reader(reader);
    } else if (code == CONCLAVE_BAD_REQUEST) {
        send_reset(reader, "after_end");
    } else if (code == CONCLAVE_NOT_FOUND) {
        send_reset(reader, "not_stored");
    } else if (code != CONCLAVE_OK) {
        http_stream_end(reader->request); /* the client will reconnect */
    } else if (messages.size > 0) {
        reader->index = index;
        http_stream_send_all(reader->request, messages, advance);
    } else if (index > feed_index(reader->gateway->feed)) {
        reader->stage = READER_AHEAD;
    } else {
        advance(reader);
    }
}

/* Collects messages for a reader until they fill a part. */
struct part {
    struct reader *reader;
    struct buffer text;
    bool full;
};

static bool add_to_part(void *context, uint64_t index, struct slice message)
{
    struct part *part = context;
    part->full = part->text.size >= PART_BYTES;
    if (!part->full && types_match(part->reader->types, message)) {
        buffer_append(&part->text, message.data, message.size);
    }
    part->reader->index = part->full ? part->reader->index : index;
    return !part->full;
}

/* Sends the next messages that the reader lacks, or lets it join a group if it has all. */
static void advance(void *context)
{
    struct reader *reader = context;
    const struct feed *feed = reader->gateway->feed;
    reader->stalled = false;
    if (!feed_has(feed, reader->index)) {
        reader->stage = READER_READS;
        if (!reader->is_old || !old_events_read(reader->gateway, reader->index, reader->types,
                                                reader, old_events_arrived)) {
            reader->stage = READER_SENT;
            http_stream_end(reader->request); /* the client will reconnect */
        }
        return;
    }
    struct part part = {.reader = reader};
    buffer_init(&part.text, SIZE_MAX);
    feed_since(feed, reader->index, &part, add_to_part);
    ASSERT(part.text.status == CONCLAVE_OK);
    reader->stage = READER_SENT;
    if (part.text.size > 0) {
        http_stream_send_all(reader->request, buffer_slice(&part.text), part.full ? advance : NULL);
    }
    if (!part.full) {
        join_group(reader);
    }
    buffer_close(&part.text);
}

/* --- Requests --- */

static bool is_parameter(void *context, const char *name, const char *value)
{
    (void)context;
    return strcmp(name, "after") == 0 || strcmp(name, "types") == 0 ||
           strcmp(name, "except") == 0 || http_parameter_is_ignorable(value);
}

/* Reads the parameters. Answers the request and returns false if they are wrong. */
static bool read_request(struct http_request *request, uint64_t *index, type_set *types)
{
    const char *after = http_header(request, "Last-Event-ID");
    const char *list = http_parameter(request, "types");
    const char *except = http_parameter(request, "except");
    type_set unwanted = 0;
    struct slice unknown;
    const char *problem = NULL;
    after = after == NULL || after[0] == '\0' ? http_parameter(request, "after") : after;
    if (!http_parameters(request, NULL, is_parameter)) {
        problem = "the parameters here are \"after\", \"types\" and \"except\"";
    } else if (after != NULL && (!decimal_parse_u64(after, index) || *index == UINT64_MAX)) {
        problem = "the id of the last event is no log index";
    } else if ((list != NULL && !types_parse(list, types, &unknown)) ||
               (except != NULL && !types_parse(except, &unwanted, &unknown))) {
        problem = scope_format(
            http_scope(request),
            "there is no type of event \"%.*s\"; docs/reference/PROTOCOL.md lists them",
            unknown.size > 64 ? 64 : (int)unknown.size, (const char *)unknown.data);
    }
    if (problem != NULL) {
        problem_answer(request, CONCLAVE_BAD_REQUEST, problem);
    }
    *types &= ~unwanted;
    return problem == NULL;
}

/* Answers the request and returns false if the gateway cannot serve events now. */
static bool check_feed(const struct feed *feed, struct http_request *request, uint64_t index)
{
    enum feed_state state = feed_state(feed);
    if (state != FEED_READY) {
        problem_answer(request,
                       state == FEED_NOT_STORED ? CONCLAVE_NOT_FOUND : CONCLAVE_UNREACHABLE,
                       feed_problem(feed));
        return false;
    }
    if (!feed_has(feed, index) && old_readers >= LIMIT_WEB_OLD_READERS) {
        problem_answer(request, CONCLAVE_BUSY, "too many readers are reading old events");
        return false;
    }
    return true;
}

void stream_open(struct gateway *gateway, struct http_request *request)
{
    uint64_t index = feed_index(gateway->feed);
    type_set types = TYPES_ALL;
    if (!read_request(request, &index, &types) || !check_feed(gateway->feed, request, index)) {
        return;
    }
    http_add_header(request, "Cache-Control", "no-cache");
    struct reader *reader = memory_allocate_zeroed(1, sizeof *reader);
    if (reader == NULL) {
        problem_answer(request, CONCLAVE_NO_MEMORY, NULL);
        return;
    }
    *reader = (struct reader){.gateway = gateway,
                              .request = request,
                              .types = types,
                              .index = index,
                              .is_old = !feed_has(gateway->feed, index)};
    if (access_reader(request, reader->member)) {
        reader->end_ms = monotonic_now_ms() + LIMIT_WEB_STREAM_MS;
    }
    old_readers += reader->is_old;
    if (reader_count == 0) {
        start_timers(gateway);
    }
    reader_count++;
    link_reader(reader, &apart);
    char start[sizeof "18446744073709551615"];
    (void)snprintf(start, sizeof start, "%" PRIu64, index);
    http_add_header(request, "Conclave-Index", start);
    http_stream_begin(request, "text/event-stream", reader_left, reader);
    advance(reader);
}

void stream_wait(struct http_request *request)
{
    struct early *this = memory_allocate(sizeof *this);
    if (this == NULL) {
        problem_answer(request, CONCLAVE_NO_MEMORY, NULL);
        return;
    }
    *this = (struct early){request, early};
    early = this;
}

void stream_resume(void *context)
{
    while (early != NULL) {
        struct early *this = early;
        early = this->next;
        api_handle_again(context, this->request);
        memory_free(this);
    }
}
