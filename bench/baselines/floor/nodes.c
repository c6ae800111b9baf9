/* The leader and the followers. A follower appends whatever has arrived, answers with the number of
 * ballots that it has, and then applies them. The leader sends ballots on at once. A second thread
 * writes its log, and ballots that arrive during a write form the next batch (group commit). */
#include "floor.h"

#include <poll.h>
#include <pthread.h>
#include <string.h>
#include <unistd.h>

#define CHECK_THREADS      2
#define CHECK_CHUNK        8
#define WINDOW             65536u /* ballots that the leader remembers; more than CLIENTS_MAX */
#define CLIENT_INBOX_BYTES (1u << 20)
#define ANSWERS_BYTES      4096u

static bool is_forged(const struct settings *settings, const struct ballot *ballot)
{
    return crypto_sign_verify_detached(ballot->signature, ballot->body, sizeof ballot->body,
                                       settings->public_key) != 0;
}

void follower_run(const struct settings *settings, unsigned node, int listener)
{
    struct store store;
    store_open(&store, settings->directory, node);
    struct inbox inbox = inbox_make(wire_accept(listener), BATCH_MAX_BYTES);
    const struct ballot *ballots = (const struct ballot *)inbox.bytes;
    uint64_t stored = 0;
    while (inbox_receive(&inbox)) {
        size_t count = inbox.size / sizeof *ballots;
        if (count == 0) {
            continue;
        }
        store_append(&store, ballots, count);
        stored += count;
        if (!wire_send(inbox.socket, &stored, sizeof stored)) {
            return;
        }
        for (size_t i = 0; settings->followers_check && i < count; i++) {
            if (is_forged(settings, &ballots[i])) {
                fail("a follower has found a wrong signature");
            }
        }
        store_apply(&store, ballots, count);
        inbox_consume(&inbox, count * sizeof *ballots);
    }
}

struct batch {
    struct ballot *ballots;
    size_t count;
};

struct leader {
    const struct settings *settings;
    struct store store;
    struct inbox followers[FOLLOWERS];
    struct inbox clients[CONNECTIONS_MAX];

    struct batch next;  /* collects ballots during a write */
    size_t replicated;  /* how many of these the followers were sent */
    struct batch write; /* belongs to the writing thread while `is_writing` */
    bool is_writing;
    pthread_mutex_t lock;
    pthread_cond_t wake;
    bool has_work;  /* guarded by `lock` */
    int written[2]; /* a pipe, with a byte for each finished write */

    uint64_t received;
    uint64_t stored[1 + FOLLOWERS]; /* by each node, the leader first */
    uint64_t committed;
    struct ballot window[WINDOW];
    unsigned origins[WINDOW]; /* the connection of each ballot in `window` */
    uint64_t answers[CONNECTIONS_MAX][WINDOW];
};

static void *write_batches(void *context)
{
    struct leader *leader = context;
    do {
        pthread_mutex_lock(&leader->lock);
        while (!leader->has_work) {
            pthread_cond_wait(&leader->wake, &leader->lock);
        }
        leader->has_work = false;
        pthread_mutex_unlock(&leader->lock);
        store_append(&leader->store, leader->write.ballots, leader->write.count);
    } while (write(leader->written[1], "", 1) == 1);
    fail("pipe");
}

static void begin_write(struct leader *leader)
{
    struct ballot *free_ballots = leader->write.ballots;
    pthread_mutex_lock(&leader->lock);
    leader->write = leader->next;
    leader->has_work = true;
    pthread_cond_signal(&leader->wake);
    pthread_mutex_unlock(&leader->lock);
    leader->is_writing = true;
    leader->next = (struct batch){.ballots = free_ballots};
    leader->replicated = 0;
}

static void end_write(struct leader *leader)
{
    char byte;
    if (read(leader->written[0], &byte, 1) != 1) {
        fail("pipe");
    }
    leader->is_writing = false;
    leader->stored[0] += leader->write.count;
}

static void take_answers(struct leader *leader, unsigned follower)
{
    struct inbox *inbox = &leader->followers[follower];
    if (!inbox_receive(inbox)) {
        fail("a follower has ended");
    }
    size_t count = inbox->size / sizeof(uint64_t);
    if (count > 0) {
        leader->stored[1 + follower] = inbox_number(inbox, count - 1);
        inbox_consume(inbox, count * sizeof(uint64_t));
    }
}

static void take_ballots(struct leader *leader, unsigned connection)
{
    struct inbox *inbox = &leader->clients[connection];
    const struct ballot *ballots = (const struct ballot *)inbox->bytes;
    size_t count = inbox->size / sizeof *ballots;
    /* The followers can commit without the leader, so its disk can fall behind without a limit. */
    if ((leader->next.count + count) * sizeof *ballots > BATCH_MAX_BYTES) {
        fail("the leader's disk has stalled");
    }
    unsigned forged = 0;
#pragma omp parallel for num_threads(CHECK_THREADS) schedule(dynamic, CHECK_CHUNK) \
    reduction(+ : forged) if (count > CHECK_CHUNK)
    for (size_t i = 0; i < count; i++) {
        forged += is_forged(leader->settings, &ballots[i]) ? 1u : 0u;
    }
    if (forged > 0) {
        fail("the leader has found a wrong signature");
    }
    for (size_t i = 0; i < count; i++) {
        leader->window[leader->received % WINDOW] = ballots[i];
        leader->origins[leader->received % WINDOW] = connection;
        leader->next.ballots[leader->next.count++] = ballots[i];
        leader->received++;
    }
    inbox_consume(inbox, count * sizeof *ballots);
}

static void replicate(struct leader *leader)
{
    size_t size = (leader->next.count - leader->replicated) * sizeof(struct ballot);
    for (unsigned i = 0; i < FOLLOWERS; i++) {
        if (!wire_send(leader->followers[i].socket, leader->next.ballots + leader->replicated,
                       size)) {
            fail("a follower has ended");
        }
    }
    leader->replicated = leader->next.count;
}

static uint64_t lower(uint64_t a, uint64_t b)
{
    return a < b ? a : b;
}

static uint64_t higher(uint64_t a, uint64_t b)
{
    return a > b ? a : b;
}

/* Applies and acknowledges the ballots that two of the three nodes have. */
static void commit(struct leader *leader)
{
    const uint64_t *stored = leader->stored;
    uint64_t end =
        higher(lower(stored[0], stored[1]), lower(higher(stored[0], stored[1]), stored[2]));
    for (uint64_t from = leader->committed; from < end;) {
        uint64_t count = lower(end - from, WINDOW - from % WINDOW);
        store_apply(&leader->store, &leader->window[from % WINDOW], count);
        from += count;
    }
    size_t counts[CONNECTIONS_MAX] = {0};
    for (; leader->committed < end; leader->committed++) {
        unsigned origin = leader->origins[leader->committed % WINDOW];
        memcpy(&leader->answers[origin][counts[origin]++],
               leader->window[leader->committed % WINDOW].number, sizeof(uint64_t));
    }
    for (unsigned i = 0; i < leader->settings->connections; i++) {
        /* If the clients have ended, the next read shows it. */
        (void)wire_send(leader->clients[i].socket, leader->answers[i],
                        counts[i] * sizeof(uint64_t));
    }
}

/* Runs one iteration of the event loop. Returns false if the clients have ended. */
static bool iterate(struct leader *leader)
{
    unsigned connections = leader->settings->connections;
    struct pollfd events[1 + FOLLOWERS + CONNECTIONS_MAX] = {{leader->written[0], POLLIN, 0}};
    struct pollfd *followers = &events[1];
    struct pollfd *clients = &events[1 + FOLLOWERS];
    for (unsigned i = 0; i < FOLLOWERS; i++) {
        followers[i] = (struct pollfd){leader->followers[i].socket, POLLIN, 0};
    }
    for (unsigned i = 0; i < connections; i++) {
        clients[i] = (struct pollfd){leader->clients[i].socket, POLLIN, 0};
    }
    if (poll(events, 1 + FOLLOWERS + connections, -1) < 0) {
        fail("poll");
    }
    if (events[0].revents != 0) {
        end_write(leader);
    }
    for (unsigned i = 0; i < FOLLOWERS; i++) {
        if (followers[i].revents != 0) {
            take_answers(leader, i);
        }
    }
    for (unsigned i = 0; i < connections; i++) {
        if (clients[i].revents != 0) {
            if (!inbox_receive(&leader->clients[i])) {
                return false;
            }
            take_ballots(leader, i);
        }
    }
    replicate(leader);
    if (!leader->is_writing && leader->next.count > 0) {
        begin_write(leader);
    }
    commit(leader);
    return true;
}

void leader_run(const struct settings *settings, int listener, const int followers[FOLLOWERS])
{
    static struct leader leader;
    pthread_t writer;
    leader.settings = settings;
    leader.next.ballots = allocate(BATCH_MAX_BYTES, 1);
    leader.write.ballots = allocate(BATCH_MAX_BYTES, 1);
    store_open(&leader.store, settings->directory, 0);
    if (pipe(leader.written) != 0 || pthread_mutex_init(&leader.lock, NULL) != 0 ||
        pthread_cond_init(&leader.wake, NULL) != 0 ||
        pthread_create(&writer, NULL, write_batches, &leader) != 0) {
        fail("starting the writing thread");
    }
    for (unsigned i = 0; i < FOLLOWERS; i++) {
        leader.followers[i] = inbox_make(wire_connect(followers[i]), ANSWERS_BYTES);
    }
    for (unsigned i = 0; i < settings->connections; i++) {
        leader.clients[i] = inbox_make(wire_accept(listener), CLIENT_INBOX_BYTES);
    }
    while (iterate(&leader)) {
    }
}
