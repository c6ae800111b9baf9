/* See feed.h.
 *
 * The happy path is: watch a node -> a node announces an event -> read all new events -> pass their
 * messages to the event loop. The failure modes are:
 * - The watched node stops. The feed watches the next one, and reads the events that it missed.
 * - The watched node hangs or lags. The feed finds the first event that was not announced within a
 *   second. Then it watches a node anew, and reads more often until a node announces events in
 *   time.
 * - There is no quorum. The feed tries again until it gets an answer.
 * - The log ends before the next entry, or the watched node belongs to another cluster: the cluster
 *   was restored from a backup. The feed begins again, and readers get `reset`.
 * - The cluster stores no events. The feed asks again every second and after each event, because
 *   the cluster may have been upgraded. */
#include "server/live/feed.h"

#include <pthread.h>
#include <stdatomic.h>
#include <string.h>
#include <sys/eventfd.h>
#include <time.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/logger.h"
#include "common/base/memory.h"
#include "server/limits.h"
#include "server/live/messages.h"
#include "server/live/types.h"

/* The time limit for one call of libconclave. It is short, because the pauses between the retries
 * of a call grow. */
#define CLIENT_MS 3000u
#define WAIT_MS   1000u
#define RETRY_MS  100u
/* Events that follow each other within this time are read and sent together. */
#define PACE_MS 100u
/* The feed begins with the events of this many entries. If these fill more than RECENT_PAGES pages,
 * it begins at the end of the log instead. */
#define RECENT_ENTRIES 4096u
#define RECENT_PAGES   16u

struct message {
    struct message *next, *previous;
    uint64_t index;
    size_t size;
    char text[];
};

struct list {
    struct message *first, *last;
};

/* The data that the thread passes to the event loop. */
struct delivery {
    struct list list;
    uint64_t index; /* all messages up to this index were passed; 0: nothing is new */
    /* The log index at which the feed has restarted; 0: it has not restarted. */
    uint64_t begins;
    struct conclave_failure failure;
};

struct feed {
    /* The fields from here to `reported` belong to the reading thread. */
    struct conclave_client *client;
    struct known_nodes *nodes;
    pthread_t thread;
    atomic_bool stopping;
    struct messages messages; /* its index is 0 while the position in the log is unknown */
    struct list made;         /* messages that were not passed to the event loop yet */
    bool watching;
    char cluster[MESSAGES_CLUSTER_BYTES]; /* id of the cluster, or "" */
    bool announced;   /* the node has announced an event since the last reading */
    uint64_t wait_ms; /* how long to wait for an announcement; short if the node hangs or lags */
    enum conclave_code reported;

    pthread_mutex_t lock; /* protects `delivery` */
    struct delivery delivery;
    int wakeup;

    struct event *delivered_event; /* the fields from here on belong to the event loop */
    feed_listener *listener;
    void (*started)(void *context);
    void *context;
    struct list kept;
    size_t kept_bytes;
    uint64_t first_index; /* all messages after this index are kept */
    uint64_t index;
    struct conclave_failure failure;
};

/* --- Lists --- */

static void list_join(struct list *list, struct list *more)
{
    if (more->first != NULL) {
        more->first->previous = list->last;
        *(list->last == NULL ? &list->first : &list->last->next) = more->first;
        list->last = more->last;
    }
    *more = (struct list){0};
}

static void list_clear(struct list *list)
{
    for (struct message *message = list->first; message != NULL;) {
        struct message *next = message->next;
        memory_free(message);
        message = next;
    }
    *list = (struct list){0};
}

/* --- On the thread --- */

static void add_message(void *context, uint64_t index, struct slice text)
{
    struct feed *feed = context;
    struct message *message = memory_allocate(sizeof *message + text.size);
    ASSERT(message != NULL);
    *message = (struct message){.index = index, .size = text.size};
    memcpy(message->text, text.data, text.size);
    struct list one = {message, message};
    list_join(&feed->made, &one);
}

/* Passes the new messages to the event loop. If `begins` is not 0, the feed has restarted at that
 * index. */
static void pass(struct feed *feed, uint64_t begins)
{
    struct delivery *delivery = &feed->delivery;
    (void)pthread_mutex_lock(&feed->lock);
    if (begins != 0) {
        list_clear(&delivery->list);
        delivery->begins = begins;
    }
    list_join(&delivery->list, &feed->made);
    delivery->index = feed->messages.index - 1;
    (void)pthread_mutex_unlock(&feed->lock);
    (void)eventfd_write(feed->wakeup, 1);
}

static void start_at(struct feed *feed, uint64_t index)
{
    list_clear(&feed->made);
    messages_close(&feed->messages);
    messages_open(&feed->messages, index);
}

/* Begins with the events of the latest entries. If they are too many or not stored, begins at the
 * end of the log. */
static enum conclave_code begin(struct feed *feed)
{
    uint64_t end;
    bool more = true;
    TRY(messages_find_end(feed->client, &end));
    uint64_t from = end > RECENT_ENTRIES ? end - RECENT_ENTRIES : 1;
    start_at(feed, from);
    enum conclave_code code = CONCLAVE_OK;
    for (unsigned i = 0; i < RECENT_PAGES && more && code == CONCLAVE_OK; i++) {
        code = messages_read(&feed->messages, feed->client, feed, add_message, &more);
    }
    if (more) {
        from = end;
        start_at(feed, from);
    }
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND) {
        pass(feed, from);
        return CONCLAVE_OK;
    }
    start_at(feed, 0);
    return code;
}

/* Reads all new events. `found` tells whether there were any. */
static enum conclave_code read_new(struct feed *feed, bool *found)
{
    enum conclave_code code = CONCLAVE_OK;
    for (bool more = true; more && code == CONCLAVE_OK && !feed->stopping;) {
        uint64_t before = feed->messages.index;
        code = messages_read(&feed->messages, feed->client, feed, add_message, &more);
        *found = *found || feed->made.first != NULL;
        if (code == CONCLAVE_OK && feed->messages.index > before) {
            pass(feed, 0);
        }
    }
    if (code == CONCLAVE_BAD_REQUEST || code == CONCLAVE_NOT_FOUND) {
        start_at(feed, 0);
    }
    return code;
}

/* Watches a node. If the cluster was restored from a backup, its id has changed, and its log may
 * already be longer than the one that was read. So the feed then begins again. */
static bool watch(struct feed *feed)
{
    uint64_t index;
    char cluster[MESSAGES_CLUSTER_BYTES];
    if (conclave_watch(feed->client, &index) != CONCLAVE_OK ||
        messages_find_cluster(feed->client, cluster) != CONCLAVE_OK) {
        return false;
    }
    if (feed->cluster[0] != '\0' && strcmp(feed->cluster, cluster) != 0) {
        LOG_WARN("the nodes belong to another cluster than before: beginning again");
        start_at(feed, 0);
    }
    memcpy(feed->cluster, cluster, sizeof cluster);
    return true;
}

/* Waits until the watched node announces an event, and then until PACE_MS have passed since the
 * last reading. So events that follow closely are read together. */
static void wait_for_event(struct feed *feed, uint64_t read_ms)
{
    struct conclave_bytes event;
    enum conclave_code code = conclave_next_event(feed->client, feed->wait_ms, &event);
    feed->announced = code != CONCLAVE_UNKNOWN_OUTCOME;
    uint64_t now_ms = monotonic_now_ms();
    while (code == CONCLAVE_OK && now_ms < read_ms + PACE_MS) {
        code = conclave_next_event(feed->client, read_ms + PACE_MS - now_ms, &event);
        now_ms = monotonic_now_ms();
    }
    feed->watching = code == CONCLAVE_OK || code == CONCLAVE_UNKNOWN_OUTCOME;
}

/* Checks whether the watched node announces events in time. If it does not, the feed starts a new
 * watch, and reads more often. */
static void judge_watch(struct feed *feed, bool found)
{
    if (found && feed->announced) {
        feed->wait_ms = WAIT_MS;
    } else if (found && feed->wait_ms == WAIT_MS) {
        feed->wait_ms = PACE_MS;
        feed->watching = false;
    }
}

/* Reports a failure to the program's log and to the event loop, unless it was reported before. */
static void report(struct feed *feed, enum conclave_code code)
{
    if (code == feed->reported || feed->stopping) {
        return;
    }
    feed->reported = code;
    if (code == CONCLAVE_OK) {
        LOG_INFO("events are read again");
        return;
    }
    const struct conclave_failure *failure = conclave_last_failure(feed->client);
    if (code == CONCLAVE_PROOF_NEEDED) {
        LOG_WARN("pages do not update themselves, because reads are for members: set `[cluster] "
                 "key` to the key file of a member");
    } else {
        LOG_WARN("events cannot be read", FIELD_TEXT("reason", failure->message));
    }
    (void)pthread_mutex_lock(&feed->lock);
    feed->delivery.failure = *failure;
    (void)pthread_mutex_unlock(&feed->lock);
    (void)eventfd_write(feed->wakeup, 1);
}

static void *run(void *context)
{
    struct feed *feed = context;
    known_nodes_give(feed->nodes, feed->client);
    while (!feed->stopping) {
        bool found = false;
        uint64_t read_ms = monotonic_now_ms();
        feed->watching = feed->watching || watch(feed);
        enum conclave_code code = feed->messages.index == 0 ? begin(feed) : read_new(feed, &found);
        report(feed, code);
        judge_watch(feed, found);
        if (code == CONCLAVE_OK) {
            known_nodes_read(feed->nodes, feed->client);
            known_nodes_give(feed->nodes, feed->client);
        }
        if (feed->watching && (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND)) {
            wait_for_event(feed, read_ms);
        } else {
            (void)nanosleep(&(struct timespec){.tv_nsec = RETRY_MS * 1000000}, NULL);
        }
    }
    return NULL;
}

/* --- On the event loop --- */

/* Returns whether the message changes which texts are withheld. */
static bool outdates_texts(const struct message *message)
{
    type_set types;
    struct slice unknown;
    bool known = types_parse("text.withheld,text.restored", &types, &unknown);
    ASSERT(known);
    return types_match(types, slice_of(message->text, message->size));
}

/* Drops the messages before the log index `outdated`, and the oldest beyond LIMIT_WEB_FEED_BYTES.
 * Readers get such messages from the cluster again. */
static void drop_old(struct feed *feed, uint64_t outdated)
{
    while (feed->kept.first != feed->kept.last &&
           (feed->kept_bytes > LIMIT_WEB_FEED_BYTES || feed->kept.first->index < outdated)) {
        struct message *oldest = feed->kept.first;
        feed->kept.first = oldest->next;
        feed->kept.first->previous = NULL;
        feed->kept_bytes -= oldest->size;
        feed->first_index = oldest->index;
        memory_free(oldest);
    }
}

/* Forgets all messages. Sends `reset` to readers, because they may have missed messages. */
static void begin_anew(struct feed *feed, uint64_t begins, uint64_t index)
{
    bool reset = feed->index != 0;
    list_clear(&feed->kept);
    feed->kept_bytes = 0;
    feed->first_index = begins - 1;
    feed->index = index;
    if (reset) {
        struct buffer text;
        buffer_init(&text, SIZE_MAX);
        messages_write_reset(&text, index, "after_end");
        ASSERT(text.status == CONCLAVE_OK);
        feed->listener(feed->context, index, buffer_slice(&text));
        buffer_close(&text);
    }
}

static void messages_delivered(evutil_socket_t wakeup, short what, void *context)
{
    struct feed *feed = context;
    eventfd_t count;
    bool starting = feed_state(feed) == FEED_STARTING;
    (void)what;
    (void)eventfd_read(wakeup, &count);
    (void)pthread_mutex_lock(&feed->lock);
    struct delivery delivery = feed->delivery;
    feed->delivery = (struct delivery){.failure = delivery.failure};
    (void)pthread_mutex_unlock(&feed->lock);
    feed->failure = delivery.failure;
    if (delivery.begins != 0) {
        begin_anew(feed, delivery.begins, delivery.index);
    }
    struct message *message = delivery.list.first;
    uint64_t outdated = 0;
    list_join(&feed->kept, &delivery.list);
    for (; message != NULL; message = message->next) {
        feed->kept_bytes += message->size;
        outdated = outdates_texts(message) ? message->index : outdated;
        if (delivery.begins == 0) {
            feed->listener(feed->context, message->index, slice_of(message->text, message->size));
        }
    }
    feed->index = delivery.index == 0 ? feed->index : delivery.index;
    drop_old(feed, outdated);
    if (starting && feed_state(feed) != FEED_STARTING) {
        feed->started(feed->context);
    }
}

enum feed_state feed_state(const struct feed *feed)
{
    return feed->index != 0                           ? FEED_READY
           : feed->failure.code == CONCLAVE_OK        ? FEED_STARTING
           : feed->failure.code == CONCLAVE_NOT_FOUND ? FEED_NOT_STORED
                                                      : FEED_UNREACHABLE;
}

const char *feed_problem(const struct feed *feed)
{
    return feed_state(feed) == FEED_STARTING ? "the gateway has not reached the cluster yet"
                                             : feed->failure.message;
}

uint64_t feed_index(const struct feed *feed)
{
    return feed->index;
}

bool feed_has(const struct feed *feed, uint64_t index)
{
    return index >= feed->first_index && index <= feed->index;
}

void feed_since(const struct feed *feed, uint64_t index, void *context, feed_reader *each)
{
    ASSERT(feed_has(feed, index));
    const struct message *first = NULL;
    for (const struct message *message = feed->kept.last; message != NULL && message->index > index;
         message = message->previous) {
        first = message;
    }
    for (; first != NULL; first = first->next) {
        if (!each(context, first->index, slice_of(first->text, first->size))) {
            return;
        }
    }
}

enum conclave_code feed_open(struct event_base *base, const struct conclave_options *options,
                             struct known_nodes *nodes, feed_listener *listener,
                             void (*started)(void *context), void *context, struct feed **feed)
{
    struct feed *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = conclave_open(options, &made->client);
    if (code != CONCLAVE_OK) {
        memory_free(made);
        return code;
    }
    conclave_set_timeout(made->client, CLIENT_MS);
    (void)pthread_mutex_init(&made->lock, NULL);
    messages_open(&made->messages, 0);
    made->nodes = nodes;
    made->listener = listener;
    made->started = started;
    made->context = context;
    made->wait_ms = WAIT_MS;
    made->wakeup = eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC);
    made->delivered_event =
        event_new(base, made->wakeup, EV_READ | EV_PERSIST, messages_delivered, made);
    ASSERT(made->delivered_event != NULL && event_add(made->delivered_event, NULL) == 0);
    if (pthread_create(&made->thread, NULL, run, made) != 0) {
        conclave_close(made->client);
        event_free(made->delivered_event);
        (void)close(made->wakeup);
        memory_free(made);
        return CONCLAVE_NO_MEMORY;
    }
    *feed = made;
    return CONCLAVE_OK;
}

void feed_close(struct feed *feed)
{
    if (feed == NULL) {
        return;
    }
    feed->stopping = true;
    conclave_interrupt(feed->client);
    (void)pthread_join(feed->thread, NULL);
    conclave_close(feed->client);
    event_free(feed->delivered_event);
    (void)close(feed->wakeup);
    list_clear(&feed->made);
    list_clear(&feed->delivery.list);
    list_clear(&feed->kept);
    messages_close(&feed->messages);
    (void)pthread_mutex_destroy(&feed->lock);
    memory_free(feed);
}
