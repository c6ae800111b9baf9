/* Follows the events of the log without gap or repetition.
 *
 * The happy path is: read pages of stored events (event.list) up to the end of the log -> watch a
 * node, which sends all events after some index -> read pages up to that index -> return the events
 * that the node sends. The client reads most events before it watches, because a node disconnects a
 * watcher that has too many unread events.
 *
 * The failure modes are:
 * - The watch is lost. The client reads pages again, and then watches a node.
 * - The watched node is behind the node that answered the query. The client skips the events that
 *   it has returned already.
 *
 * The query is linearizable, so its answer is never behind an event that any node has already
 * sent. */
#include "client/library/client.h"

#define RESUME_MIN_MS 1000u /* minimum time allowed for resuming after a lost connection */
#define RETRY_MS      100u

static bool is_before(struct conclave_place a, struct conclave_place b)
{
    return a.index < b.index || (a.index == b.index && a.position < b.position);
}

/* --- Pages --- */

/* Asks for the events from follow->next on. */
static enum conclave_code fetch_page(struct conclave_client *client, uint64_t deadline_ms)
{
    struct client_follow *follow = &client->follow;
    struct slice answer = {};
    struct buffer params;
    enum conclave_code rv = client_page_params(follow->next, &params);
    if (rv == CONCLAVE_OK) {
        const struct client_call call = {
            .method = "event.list", .params = buffer_slice(&params), .deadline_ms = deadline_ms};
        rv = client_run(client, &call, &answer);
    }
    buffer_close(&params);
    TRY(rv);
    rv = client_page_read(&follow->page, answer);
    if (rv != CONCLAVE_OK) {
        return client_fail(client, rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_INTERNAL, NULL,
                           "the answer to event.list was not understood");
    }
    return CONCLAVE_OK;
}

/* --- Events --- */

/* Reads an event's place. */
static enum conclave_code read_event(struct slice packed, struct conclave_event *event)
{
    struct event_head {
        struct slice type;
        uint64_t index, position;
    } head = {.position = 0};
    static const struct codec_field fields[] = {
        {"type", CODEC_STRING, true, offsetof(struct event_head, type), 0, 0},
        {"index", CODEC_U64, true, offsetof(struct event_head, index), 0, 0},
        {"position", CODEC_U64, false, offsetof(struct event_head, position), 0, 0},
    };
    struct codec_tree tree;
    struct codec_error error;
    TRY(codec_parse(&tree, packed));
    enum conclave_code rv = codec_decode_map(&tree.root, fields, sizeof fields / sizeof fields[0],
                                             false, &head, &error);
    *event = (struct conclave_event){.place = {head.index, head.position},
                                     .logged = !slice_is_text(head.type, "leader.changed"),
                                     .packed = {packed.data, packed.size}};
    codec_tree_close(&tree);
    return rv;
}

/* Returns true if the caller of conclave_follow_next should get the event, and false for a repeated
 * or unwanted one. Advances `follow->next` past an accepted event of the log. */
static bool accept_event(struct client_follow *follow, const struct conclave_event *event)
{
    if (!event->logged) {
        return follow->leader_changes;
    }
    if (is_before(event->place, follow->next)) {
        return false;
    }
    follow->next = (struct conclave_place){event->place.index, event->place.position + 1};
    return true;
}

/* Returns an event of the page. If it cannot be read, it stays in the page. */
static enum conclave_code take_stored(struct conclave_client *client, struct slice packed,
                                      struct conclave_event *event)
{
    struct client_follow *follow = &client->follow;
    enum conclave_code rv = read_event(packed, event);
    if (rv != CONCLAVE_OK) {
        follow->page.offset -= packed.size;
        return client_fail(client, rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_INTERNAL, NULL,
                           "a stored event was not understood");
    }
    (void)accept_event(follow, event);
    return CONCLAVE_OK;
}

/* Waits for the next live event. UNREACHABLE: the watch is lost. */
static enum conclave_code next_live(struct conclave_client *client, uint64_t deadline_ms,
                                    struct conclave_event *event)
{
    for (;;) {
        uint64_t now_ms = client_now_ms();
        struct conclave_bytes packed;
        TRY(conclave_next_event(client, deadline_ms > now_ms ? deadline_ms - now_ms : 0, &packed));
        enum conclave_code rv = read_event(slice_of(packed.data, packed.size), event);
        if (rv != CONCLAVE_OK) {
            return client_fail(client, rv == CONCLAVE_NO_MEMORY ? rv : CONCLAVE_INTERNAL, NULL,
                               "an event was not understood");
        }
        if (accept_event(&client->follow, event)) {
            return CONCLAVE_OK;
        }
    }
}

/* --- Following --- */

/* Watches a node. Tries again until the deadline. */
static enum conclave_code join(struct conclave_client *client, uint64_t deadline_ms)
{
    for (;;) {
        enum conclave_code rv = conclave_watch(client, &client->follow.watch_index);
        if (rv == CONCLAVE_OK || rv == CONCLAVE_WRONG_CLUSTER || client_now_ms() >= deadline_ms ||
            client_is_interrupted(client)) {
            return rv;
        }
        client_pause(client, RETRY_MS);
    }
}

/* Takes one step towards live events: reads a page or watches a node. */
static enum conclave_code catch_up(struct conclave_client *client, uint64_t deadline_ms)
{
    struct client_follow *follow = &client->follow;
    if (client_connection_is_open(&client->watch)) {
        follow->live = follow->next.index > follow->watch_index;
        return follow->live ? CONCLAVE_OK : fetch_page(client, deadline_ms);
    }
    return follow->page.at_end ? join(client, deadline_ms) : fetch_page(client, deadline_ms);
}

enum conclave_code conclave_follow(struct conclave_client *client,
                                   const struct conclave_place *from, bool leader_changes)
{
    ASSERT(client != NULL);
    struct client_follow *follow = &client->follow;
    uint8_t id[CONCLAVE_CLUSTER_ID_BYTES];
    client_connection_close(&client->watch);
    buffer_clear(&follow->page.events);
    *follow = (struct client_follow){.page.events = follow->page.events,
                                     .leader_changes = leader_changes};
    if (from != NULL) {
        follow->next = follow->page.end = *from;
    }
    TRY(conclave_cluster_id(client, id)); /* a client that knows it notices a restore */
    if (from != NULL) {
        return fetch_page(client, client_now_ms() + client->timeout_ms);
    }
    TRY(conclave_watch(client, &follow->watch_index));
    follow->next = follow->page.end = (struct conclave_place){follow->watch_index + 1, 0};
    return CONCLAVE_OK;
}

enum conclave_code conclave_follow_next(struct conclave_client *client, uint64_t timeout_ms,
                                        struct conclave_event *event)
{
    ASSERT(client != NULL && event != NULL);
    struct client_follow *follow = &client->follow;
    uint64_t start_ms = client_now_ms();
    client_clear_failure(client);
    *event = (struct conclave_event){0};
    if (follow->next.index == 0) {
        return client_fail(client, CONCLAVE_BAD_REQUEST, NULL, "nothing is being followed");
    }
    for (;;) {
        struct slice packed;
        if (client_page_next(&follow->page, &packed)) {
            return take_stored(client, packed, event);
        }
        if (is_before(follow->next, follow->page.end)) {
            follow->next = follow->page.end;
        }
        if (follow->live) {
            enum conclave_code rv = next_live(client, start_ms + timeout_ms, event);
            if (rv != CONCLAVE_UNREACHABLE) {
                return rv;
            }
            follow->live = false;
            follow->page.at_end = false;
        } else {
            uint64_t deadline_ms = start_ms +
                                   (timeout_ms > RESUME_MIN_MS ? timeout_ms : RESUME_MIN_MS);
            TRY(catch_up(client, deadline_ms));
            if (follow->page.events.size == 0 && client_now_ms() > deadline_ms) {
                TRY(client_fail(client, CONCLAVE_UNKNOWN_OUTCOME, NULL, "no event came in time"));
            }
        }
    }
}

struct conclave_place conclave_follow_place(const struct conclave_client *client)
{
    ASSERT(client != NULL);
    return client->follow.next;
}
