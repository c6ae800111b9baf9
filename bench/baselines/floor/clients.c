/* The clients, in a closed loop: each acknowledgement is answered with a new ballot. The measured
 * time begins a second after the first acknowledgement. */
#include "floor.h"

#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#define WARM_US       1e6
#define PATIENCE_MS   60000 /* the nodes write their whole logs before they answer */
#define WINDOW        (1u << 20)
#define LATENCIES_MAX 20000000u

struct clients {
    struct inbox connections[CONNECTIONS_MAX];
    struct ballot signed_ballot;
    struct ballot outgoing[CLIENTS_MAX];
    uint64_t last_number;
    double sent_us[WINDOW]; /* by the number of the ballot */
    double begun_us;        /* of the measured time; 0 before it */
    size_t accepted;
    size_t latency_count;
    float latencies_us[LATENCIES_MAX];
};

static double now_us(void)
{
    struct timespec time;
    (void)clock_gettime(CLOCK_MONOTONIC, &time);
    return (double)time.tv_sec * 1e6 + (double)time.tv_nsec / 1e3;
}

static void send_ballots(struct clients *clients, int socket, size_t count, double time_us)
{
    for (size_t i = 0; i < count; i++) {
        uint64_t number = ++clients->last_number;
        clients->outgoing[i] = clients->signed_ballot;
        memcpy(clients->outgoing[i].number, &number, sizeof number);
        clients->sent_us[number % WINDOW] = time_us;
    }
    if (!wire_send(socket, clients->outgoing, count * sizeof(struct ballot))) {
        fail("the leader has ended");
    }
}

static void take_answers(struct clients *clients, struct inbox *inbox)
{
    if (!inbox_receive(inbox)) {
        fail("the leader has ended");
    }
    double time_us = now_us();
    size_t count = inbox->size / sizeof(uint64_t);
    for (size_t i = 0; clients->begun_us > 0 && i < count; i++) {
        double sent_us = clients->sent_us[inbox_number(inbox, i) % WINDOW];
        clients->accepted++;
        if (sent_us >= clients->begun_us && clients->latency_count < LATENCIES_MAX) {
            clients->latencies_us[clients->latency_count++] = (float)(time_us - sent_us);
        }
    }
    inbox_consume(inbox, count * sizeof(uint64_t));
    send_ballots(clients, inbox->socket, count, time_us);
}

/* Votes until the measured time is over, and returns its length. */
static double vote(struct clients *clients, const struct settings *settings)
{
    struct pollfd events[CONNECTIONS_MAX];
    for (unsigned i = 0; i < settings->connections; i++) {
        events[i] = (struct pollfd){clients->connections[i].socket, POLLIN, 0};
    }
    double first_us = 0;
    while (poll(events, settings->connections, PATIENCE_MS) > 0) {
        double time_us = now_us();
        if (first_us == 0) {
            first_us = time_us;
        } else if (clients->begun_us == 0 && time_us - first_us > WARM_US) {
            clients->begun_us = time_us;
        } else if (clients->begun_us > 0 &&
                   time_us - clients->begun_us >= settings->seconds * 1e6) {
            return time_us - clients->begun_us;
        }
        for (unsigned i = 0; i < settings->connections; i++) {
            if (events[i].revents != 0) {
                take_answers(clients, &clients->connections[i]);
            }
        }
    }
    fail("the leader does not answer");
}

static int compare_floats(const void *left, const void *right)
{
    float a = *(const float *)left;
    float b = *(const float *)right;
    return (a > b) - (a < b);
}

void clients_run(const struct settings *settings, int leader)
{
    struct clients *clients = allocate(1, sizeof *clients);
    struct ballot *ballot = &clients->signed_ballot;
    memset(ballot, 'b', sizeof *ballot);
    (void)crypto_sign_detached(ballot->signature, NULL, ballot->body, sizeof ballot->body,
                               settings->secret_key);
    for (unsigned i = 0; i < settings->connections; i++) {
        clients->connections[i] = inbox_make(wire_connect(leader), CLIENTS_MAX * sizeof(uint64_t));
    }
    (void)close(
        leader); /* so that the connections end if the leader fails before it accepts them */
    for (unsigned i = 0; i < settings->connections; i++) {
        size_t share = (settings->clients + settings->connections - 1 - i) / settings->connections;
        send_ballots(clients, clients->connections[i].socket, share, now_us());
    }
    double elapsed_us = vote(clients, settings);

    float *latencies = clients->latencies_us;
    size_t count = clients->latency_count;
    if (count == 0) {
        fail("no ballot was both sent and answered in the measured time");
    }
    qsort(latencies, count, sizeof *latencies, compare_floats);
    (void)printf("{\"clients\": %u, \"per_second\": %.0f, \"p50_us\": %.0f, \"p99_us\": %.0f}\n",
                 settings->clients, (double)clients->accepted * 1e6 / elapsed_us,
                 (double)latencies[count / 2], (double)latencies[count * 99 / 100]);
    for (unsigned i = 0; i < settings->connections; i++) {
        (void)close(clients->connections[i].socket);
        free(clients->connections[i].bytes);
    }
    free(clients);
}
