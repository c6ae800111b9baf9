/* Measures how late events arrive at many readers of the web gateway.
 *
 * The program opens all streams, and then reads for some seconds. Each event contains the time at
 * which the leader stamped it. On one machine, its age at arrival is therefore the delay.
 * `bench/run live` starts a cluster and a gateway for this program. */
#include <arpa/inet.h>
#include <errno.h>
#include <inttypes.h>
#include <openssl/ssl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/base/clock.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"

#define READ_BYTES   65536
#define EVENTS       256
#define DELAY_MS_MAX 10000u
#define OPEN_MAX     100u    /* connections that are being opened at once */
#define OPEN_MS      300000u /* time limit for opening all connections */

enum state {
    CONNECTING,
    ASKED,
    READING,
    CLOSED
};

struct reader {
    int fd;
    enum state state;
    SSL *ssl; /* NULL: no TLS */
    uint64_t id;
};

struct bench {
    struct sockaddr_in address;
    SSL_CTX *tls;
    int epoll;
    struct reader *readers;
    size_t count, begun, opened, closed;
    bool measures;
    uint64_t bytes, samples;
    uint64_t delays[DELAY_MS_MAX + 1]; /* number of reads by the age of their latest event in ms */
};

static void fail(const char *what)
{
    (void)fprintf(stderr, "conclave-bench-live: %s: %s\n", what, strerror(errno));
    exit(1);
}

static void begin(struct bench *bench)
{
    struct reader *reader = &bench->readers[bench->begun++];
    reader->fd = socket(AF_INET, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    if (reader->fd < 0) {
        fail("cannot make a socket; see ulimit -n");
    }
    if (connect(reader->fd, (struct sockaddr *)&bench->address, sizeof bench->address) != 0 &&
        errno != EINPROGRESS) {
        fail("cannot connect");
    }
    struct epoll_event event = {.events = EPOLLIN | EPOLLOUT | EPOLLET, .data.ptr = reader};
    if (epoll_ctl(bench->epoll, EPOLL_CTL_ADD, reader->fd, &event) != 0) {
        fail("epoll_ctl");
    }
    if (bench->tls != NULL) {
        reader->ssl = SSL_new(bench->tls);
        ASSERT(reader->ssl != NULL && SSL_set_fd(reader->ssl, reader->fd) == 1);
        SSL_set_connect_state(reader->ssl);
    }
}

/* Sends the request when the connection is ready. */
static void ask(struct reader *reader)
{
    static const char request[] = "GET /api/v1/events HTTP/1.1\r\nHost: localhost\r\n\r\n";
    ssize_t sent = reader->ssl == NULL ? send(reader->fd, request, strlen(request), MSG_NOSIGNAL)
                                       : SSL_write(reader->ssl, request, (int)strlen(request));
    if (sent == (ssize_t)strlen(request)) {
        reader->state = ASKED;
    }
}

/* Returns the number after the last `key` in the data, or 0. */
static uint64_t last_number(const char *data, size_t size, const char *key)
{
    size_t length = strlen(key);
    for (size_t at = size < length ? 0 : size - length + 1; at-- > 0;) {
        if (data[at] == key[0] && memcmp(data + at, key, length) == 0) {
            size_t digits = strspn(data + at + length, "0123456789");
            char number[24] = "";
            uint64_t value = 0;
            if (digits < sizeof number && at + length + digits < size) { /* not truncated */
                memcpy(number, data + at + length, digits);
                return decimal_parse_u64(number, &value) ? value : 0;
            }
        }
    }
    return 0;
}

static void measure(struct bench *bench, struct reader *reader, const char *data, size_t size)
{
    uint64_t time_ms = last_number(data, size, "\"time\":\"");
    uint64_t id = last_number(data, size, "id: ");
    reader->id = id > 0 ? id : reader->id;
    bench->bytes += size;
    if (time_ms > 0 && bench->measures) {
        uint64_t now_ms = clock_wall_ms(&clock_system);
        uint64_t delay_ms = now_ms > time_ms ? now_ms - time_ms : 0;
        bench->delays[delay_ms < DELAY_MS_MAX ? delay_ms : DELAY_MS_MAX]++;
        bench->samples++;
    }
}

static void read_all(struct bench *bench, struct reader *reader)
{
    static char data[READ_BYTES + 1];
    while (reader->state != CLOSED) {
        ssize_t got = reader->ssl == NULL ? recv(reader->fd, data, READ_BYTES, 0)
                                          : SSL_read(reader->ssl, data, READ_BYTES);
        if (got <= 0) {
            bool waits = reader->ssl == NULL
                             ? got < 0 && (errno == EAGAIN || errno == EINTR)
                             : SSL_get_error(reader->ssl, (int)got) == SSL_ERROR_WANT_READ;
            if (!waits) {
                bench->closed++;
                reader->state = CLOSED;
                (void)close(reader->fd);
            }
            return;
        }
        data[got] = '\0';
        if (reader->state == ASKED) {
            if (strncmp(data, "HTTP/1.1 200", 12) != 0) {
                (void)fprintf(stderr, "conclave-bench-live: the gateway answered: %.300s\n", data);
                exit(1);
            }
            reader->state = READING;
            bench->opened++;
        }
        measure(bench, reader, data, (size_t)got);
    }
}

static void turn(struct bench *bench, int wait_ms)
{
    struct epoll_event events[EVENTS];
    int count = epoll_wait(bench->epoll, events, EVENTS, wait_ms);
    for (int i = 0; i < count; i++) {
        struct reader *reader = events[i].data.ptr;
        if (reader->state == CONNECTING) {
            ask(reader);
        }
        if (reader->state != CLOSED && (events[i].events & EPOLLIN) != 0) {
            read_all(bench, reader);
        }
    }
}

static uint64_t percentile(const struct bench *bench, double share)
{
    uint64_t rest = (uint64_t)(share * (double)bench->samples);
    uint64_t ms = 0;
    while (ms < DELAY_MS_MAX && bench->delays[ms] <= rest) {
        rest -= bench->delays[ms++];
    }
    return ms;
}

static void report(const struct bench *bench, uint64_t seconds)
{
    uint64_t first = UINT64_MAX;
    uint64_t last = 0;
    for (size_t i = 0; i < bench->count; i++) {
        first = bench->readers[i].id < first ? bench->readers[i].id : first;
        last = bench->readers[i].id > last ? bench->readers[i].id : last;
    }
    (void)printf("readers %zu, disconnected %zu, %.1f MB/s\n"
                 "delay in ms: median %" PRIu64 ", p99 %" PRIu64 ", most %" PRIu64 "\n"
                 "last ids: %" PRIu64 " to %" PRIu64 "\n",
                 bench->count, bench->closed, (double)bench->bytes / 1e6 / (double)seconds,
                 percentile(bench, 0.5), percentile(bench, 0.99),
                 percentile(bench, 1.0 - 1.0 / (double)(bench->samples + 1)), first, last);
}

int main(int argc, char **argv)
{
    static struct bench bench;
    uint64_t port;
    uint64_t count;
    uint64_t seconds;
    if (argc < 4 || argc > 5 || !decimal_parse_u64(argv[1], &port) || port > UINT16_MAX ||
        !decimal_parse_u64(argv[2], &count) || count == 0 ||
        !decimal_parse_u64(argv[3], &seconds) || seconds == 0 ||
        (argc == 5 && strcmp(argv[4], "--tls") != 0)) {
        (void)fputs("usage: conclave-bench-live PORT READERS SECONDS [--tls]\n", stderr);
        return 2;
    }
    bench = (struct bench){.address = {.sin_family = AF_INET,
                                       .sin_port = htons((uint16_t)port),
                                       .sin_addr.s_addr = htonl(INADDR_LOOPBACK)},
                           .tls = argc == 5 ? SSL_CTX_new(TLS_client_method()) : NULL,
                           .epoll = epoll_create1(EPOLL_CLOEXEC),
                           .readers = memory_allocate_zeroed(count, sizeof *bench.readers),
                           .count = count};
    ASSERT(bench.readers != NULL && bench.epoll >= 0);
    uint64_t deadline_ms = monotonic_now_ms() + OPEN_MS;
    while (bench.opened < count) {
        while (bench.begun < count && bench.begun - bench.opened < OPEN_MAX) {
            begin(&bench);
        }
        turn(&bench, 100);
        if (bench.closed > 0 || monotonic_now_ms() > deadline_ms) {
            (void)fprintf(stderr, "conclave-bench-live: only %zu streams could be opened\n",
                          bench.opened);
            return 1;
        }
    }
    (void)printf("open\n");
    (void)fflush(stdout);
    bench.measures = true;
    bench.bytes = 0;
    deadline_ms = monotonic_now_ms() + 1000 * seconds;
    while (monotonic_now_ms() < deadline_ms) {
        turn(&bench, 10);
    }
    report(&bench, seconds);
    return bench.closed > 0;
}
