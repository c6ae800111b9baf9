/* See gateway.h. */
#include "budget/gateway.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "budget/count.h"
#include "client/library/client.h"
#include "server/api/api.h"
#include "server/forks.h"
#include "server/limits.h"
#include "server/pipeline.h"

#define NOW_S        1700000000
#define ANSWER_BYTES (1024u * 1024u)
#define TURNS_MAX    1000u
#define HEADERS                          \
    "Host: localhost\r\nAccept: */*\r\n" \
    "User-Agent: Mozilla/5.0 (X11; Linux x86_64; rv:128.0) Firefox/128.0\r\n"

static struct machine_fixture *model;
static struct gateway gateway;
static struct conclave_client job_client; /* never connects: see __wrap_conclave_query */
static struct upstream_job *waiting_job;  /* there is one request at a time, so one job at most */
static struct pipeline_ballot *waiting_ballot;
static struct slice ballot_reply;
static int browser = -1; /* the client's socket */

/* --- Replacements for the C library, the gateway's threads, and libconclave --- */

int clock_gettime(clockid_t id, struct timespec *now) /* NOLINT(readability-inconsistent-*) */
{
    (void)id;
    *now = (struct timespec){.tv_sec = NOW_S};
    return 0;
}

time_t time(time_t *now) /* NOLINT(readability-inconsistent-*) */
{
    if (now != NULL) {
        *now = NOW_S;
    }
    return NOW_S;
}

bool upstream_start(struct upstream *upstream, enum upstream_lane lane, struct upstream_job *job)
{
    (void)upstream;
    (void)lane;
    must(waiting_job == NULL, "two jobs at once");
    waiting_job = job;
    return true;
}

bool pipeline_send(struct pipeline *pipeline, struct pipeline_ballot *ballot)
{
    (void)pipeline;
    waiting_ballot = ballot;
    return true;
}

void pipeline_pause(struct pipeline *pipeline)
{
    (void)pipeline;
    must(false, "the gateway has checked a ballot's signature");
}

void forks_refresh_soon(struct forks *forks)
{
    (void)forks;
}

void forks_report(struct conclave_failure *failure)
{
    must(false, failure->message);
}

/* callgrind stops counting within this function. */
__attribute__((noinline)) static void off_gateway(const char *method, struct slice params,
                                                  struct buffer *answer)
{
    if (strcmp(method, "hello") == 0) {
        json_t *hello = machine_json("{'reads': 'public', 'cluster': 'hex:%032d'}", 1);
        machine_pack(answer, hello);
        json_decref(hello);
    } else {
        must(machine_ask_packed(model, slice_of_text(method), params, answer) == CONCLAVE_OK,
             method);
    }
}

/* The linker puts this function in the place of conclave_query (--wrap). */
/* NOLINTBEGIN(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
enum conclave_code __wrap_conclave_query(struct conclave_client *client, const char *method,
                                         const void *params, size_t size,
                                         struct conclave_bytes *answer);

enum conclave_code __wrap_conclave_query(struct conclave_client *client, const char *method,
                                         const void *params, size_t size,
                                         struct conclave_bytes *answer)
/* NOLINTEND(bugprone-reserved-identifier,cert-dcl37-c,cert-dcl51-cpp) */
{
    static const uint8_t empty_map[] = {0x80};
    static struct buffer packed;
    (void)client;
    buffer_close(&packed);
    buffer_init(&packed, ANSWER_BYTES);
    off_gateway(method, size == 0 ? slice_of(empty_map, 1) : slice_of(params, size), &packed);
    *answer = (struct conclave_bytes){packed.data, packed.size};
    return CONCLAVE_OK;
}

/* --- The gateway --- */

/* Does all work that is due. */
static void run(void)
{
    must(event_base_loop(gateway.base, EVLOOP_NONBLOCK) >= 0, "the event loop failed");
    if (waiting_ballot != NULL) {
        waiting_ballot->decided(waiting_ballot, CONCLAVE_OK, ballot_reply);
        waiting_ballot = NULL;
    }
    while (waiting_job != NULL) {
        struct upstream_job *job = waiting_job;
        waiting_job = NULL;
        job->run(job, &job_client);
        job->done(job);
        must(event_base_loop(gateway.base, EVLOOP_NONBLOCK) >= 0, "the event loop failed");
    }
}

__attribute__((noinline)) static void on_gateway(void)
{
    run();
    /* prevents a tail call, so that the callee is counted as part of this function */
    __asm__ volatile("");
}

static void handle(void *context, struct http_request *request)
{
    api_handle(context, request);
}

static struct sockaddr_in find_free_port(void)
{
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t size = sizeof address;
    int probe = socket(AF_INET, SOCK_STREAM, 0);
    must(probe >= 0, "no socket");
    bool found = bind(probe, (struct sockaddr *)&address, size) == 0 &&
                 getsockname(probe, (struct sockaddr *)&address, &size) == 0;
    (void)close(probe);
    must(found, "no free port");
    return address;
}

void gateway_open(struct machine_fixture *cluster)
{
    static char text[32];
    static const char *const addresses[] = {text, NULL};
    static const char *const hosts[] = {NULL};
    static const struct http_options options = {.addresses = addresses,
                                                .hosts = hosts,
                                                .limits = {.connections = 16, .streams = 16},
                                                .handler = handle,
                                                .context = &gateway};
    static const struct conclave_options nodes = {.timeout_ms = LIMIT_WEB_CLUSTER_MS};
    struct scope scope = {0};
    struct builder problem = builder_begin(&scope);
    struct sockaddr_in address = find_free_port();
    (void)snprintf(text, sizeof text, "127.0.0.1:%u", ntohs(address.sin_port));
    model = cluster;
    gateway.cluster = &nodes;
    gateway.base = event_base_new();
    must(gateway.base != NULL && api_open(&gateway) == CONCLAVE_OK, "no memory");
    enum conclave_code code = http_open(gateway.base, &options, &gateway.http, &problem);
    must(code == CONCLAVE_OK, problem.text);
    scope_clear(&scope);
    browser = socket(AF_INET, SOCK_STREAM, 0);
    must(browser >= 0 && connect(browser, (struct sockaddr *)&address, sizeof address) == 0,
         "no connection");
}

void gateway_forget(void)
{
    cache_forget(gateway.api->cache);
}

/* --- The client --- */

static bool is_complete(const char *answer, size_t size)
{
    static const char header[] = "\r\nContent-Length: ";
    const char *length = strstr(answer, header);
    const char *body = strstr(answer, "\r\n\r\n");
    return length != NULL && body != NULL &&
           size == (size_t)(body + 4 - answer) + strtoul(length + strlen(header), NULL, 10);
}

static void read_answer(void)
{
    static char answer[ANSWER_BYTES];
    size_t size = 0;
    answer[0] = '\0';
    for (unsigned turn = 0; !is_complete(answer, size); turn++) {
        must(turn < TURNS_MAX, "no answer");
        if (count_is_on()) {
            on_gateway();
        } else {
            run();
        }
        ssize_t got = recv(browser, answer + size, sizeof answer - 1 - size, MSG_DONTWAIT);
        size += got > 0 ? (size_t)got : 0;
        answer[size] = '\0';
    }
    must(strncmp(answer, "HTTP/1.1 200 ", 13) == 0, answer);
}

void gateway_get(const char *target)
{
    must(dprintf(browser, "GET /api/v1/%s HTTP/1.1\r\n" HEADERS "\r\n", target) > 0,
         "the request was not sent");
    read_answer();
}

void gateway_cast(struct slice ballot, struct slice reply)
{
    char head[256];
    int size = snprintf(head, sizeof head,
                        "POST /api/v1/commands HTTP/1.1\r\n" HEADERS "Content-Length: %zu\r\n\r\n",
                        ballot.size);
    ballot_reply = reply;
    must(send(browser, head, (size_t)size, MSG_MORE) == size &&
             send(browser, ballot.data, ballot.size, 0) == (ssize_t)ballot.size,
         "the ballot was not sent");
    read_answer();
}
