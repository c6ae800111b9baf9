/* Generates a load over many connections, as a closed or an open loop.
 *
 * Closed loop: each connection has `pipeline` pending requests, and sends the next one when an
 * answer arrives. Open loop: `rate` requests per second are due at regular times, independent of
 * the answers. Each is sent on the next connection with fewer than `pipeline` pending requests. Its
 * latency counts from the due time, so that delays of a stalled server are included (this avoids
 * coordinated omission). A request that is refused for a temporary reason (busy, no leader) or
 * whose connection breaks is sent again with the same bytes until it is answered. Its latency
 * counts from the first attempt. Connections use the endpoints in turn, and continue with the next
 * endpoint after a failure.
 *
 * The load ends when its time is over, when all requests are answered, or when no answer has
 * arrived for LOAD_STALL_MS. */
#ifndef BENCH_LOAD_H
#define BENCH_LOAD_H

#include <conclave/codes.h>
#include <stdint.h>

#include "latency.h"
#include "requests.h"

#define LOAD_CONNECTIONS_MAX 5000u
#define LOAD_PIPELINE_MAX    256u
#define LOAD_THREADS_MAX     16u
#define LOAD_STALL_MS        15000u

struct load_config {
    const char *const *endpoints; /* "127.0.0.1:7201" */
    unsigned endpoint_count;
    unsigned connections;
    unsigned pipeline;
    unsigned rate;         /* requests per second; 0: a closed loop */
    unsigned rate_seconds; /* if not 0, `rate` is for so many seconds */
    unsigned threads;
    const char *ca_path; /* PEM file with the CA of the nodes' certificates; NULL: no TLS */
    const struct request_set *requests;
    bool repeat;         /* repeat the requests when all were sent (reads) */
    uint64_t warm_ms;    /* warm-up time, whose answers are not counted */
    uint64_t measure_ms; /* 0: until all requests are answered */
    bool ends_early;     /* the load ends when the callback `started` returns */
};

struct load_result {
    struct latency latency;   /* of accepted requests in the measured time */
    uint64_t measured_us;     /* the duration of the measured time */
    uint64_t accepted;        /* in the measured time */
    uint64_t refused;         /* requests with an error code, in the whole time */
    uint64_t resent;          /* requests that were sent again */
    uint64_t busy;            /* temporary refusals with the code busy */
    uint64_t connection_lost; /* connections that broke */
    uint64_t longest_gap_us;  /* longest time between two answers in the measured time */
    bool stalled;             /* no answer arrived for LOAD_STALL_MS */
    char refusal[160];        /* the first refusal's message */
    char failure[160];        /* the reason why the load could not run, or "" */
};

/* Runs the load. Calls `started` when the measured time begins and `ended` when it is over, each on
 * any thread and only if not NULL. */
void load_run(const struct load_config *config, struct load_result *result,
              void (*started)(void *context), void (*ended)(void *context), void *context);

uint64_t load_now_us(void);

#endif
