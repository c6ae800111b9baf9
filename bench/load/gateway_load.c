/* See gateway_load.h. libevent speaks HTTP.
 *
 * The happy path is: post a request -> read its answer -> post the next one. The failure modes are:
 * a temporary refusal (sent again after RETRY_US), and a broken connection, which ends the load. */
#include "gateway_load.h"

#include <event2/buffer.h>
#include <event2/bufferevent_ssl.h>
#include <event2/event.h>
#include <event2/http.h>
#include <netinet/tcp.h>
#include <openssl/ssl.h>
#include <stdio.h>
#include <string.h>

#include "answer.h"
#include "common/base/memory.h"

#define RETRY_US 5000u

struct client {
    struct run *run;
    struct evhttp_connection *connection;
    struct event *retry;
    bool no_delay; /* TCP_NODELAY is set */
    uint32_t request;
    uint64_t sent_us; /* of the first attempt */
};

struct run {
    const struct load_config *config;
    struct load_result *result;
    struct event_base *base;
    struct evhttp_uri *url;
    SSL_CTX *tls; /* NULL: no TLS */
    bool is_rpc;
    struct client *clients;
    struct codec_tree tree; /* memory for parsing an answer */
    uint32_t sent, answered;
    uint64_t measure_from_us, last_answer_us; /* 0: the measured time has not begun */
    bool ended;
};

static void end(struct run *run)
{
    run->ended = true;
    (void)event_base_loopbreak(run->base);
}

static void fail(struct run *run, const char *reason)
{
    (void)snprintf(run->result->failure, sizeof run->result->failure, "%s", reason);
    end(run);
}

/* --- Requests and answers --- */

static void post_done(struct evhttp_request *response, void *context);

static void post(struct client *client)
{
    struct run *run = client->run;
    const struct request_set *requests = run->config->requests;
    struct slice body = run->is_rpc ? requests_get(requests, client->request)
                                    : requests_get_command(requests, client->request);
    struct evhttp_request *request = evhttp_request_new(post_done, client);
    ASSERT(request != NULL);
    if (evhttp_add_header(evhttp_request_get_output_headers(request), "Host",
                          evhttp_uri_get_host(run->url)) != 0 ||
        evbuffer_add(evhttp_request_get_output_buffer(request), body.data, body.size) != 0 ||
        evhttp_make_request(client->connection, request, EVHTTP_REQ_POST,
                            evhttp_uri_get_path(run->url)) != 0) {
        fail(run, "a request to the gateway could not be made");
        return;
    }
    struct bufferevent *stream = evhttp_connection_get_bufferevent(client->connection);
    if (run->tls != NULL) { /* one TLS record for headers and body */
        (void)evbuffer_pullup(bufferevent_get_output(stream), -1);
    }
    if (!client->no_delay) {
        /* As browsers do. Otherwise the body would wait 40 ms for the ACK of the headers. */
        int socket = bufferevent_getfd(stream);
        client->no_delay = setsockopt(socket, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int)) ==
                           0;
    }
}

static void post_next(struct client *client)
{
    struct run *run = client->run;
    if (run->sent < run->config->requests->count) {
        client->request = run->sent++;
        client->sent_us = load_now_us();
        post(client);
    } else if (run->answered == run->sent) {
        end(run);
    }
}

static void post_again(evutil_socket_t unused, short what, void *context)
{
    struct client *client = context;
    (void)unused;
    (void)what;
    client->run->result->resent++;
    post(client);
}

/* Returns false if the response is not understood. */
static bool read_answer(struct run *run, struct evhttp_request *response, struct answer *answer)
{
    struct evbuffer *input = evhttp_request_get_input_buffer(response);
    struct slice body = slice_of(evbuffer_pullup(input, -1), evbuffer_get_length(input));
    int status = evhttp_request_get_response_code(response);
    struct codec_scan scan = {0};
    if (status == HTTP_OK && run->is_rpc) {
        return codec_scan(&scan, body) == CODEC_SCAN_COMPLETE &&
               answer_read(&run->tree, slice_of(body.data, scan.offset), answer);
    }
    *answer = (struct answer){.code = CONCLAVE_OK};
    return status == HTTP_OK || answer_read_problem(body, answer);
}

static void note_accepted(struct run *run, const struct client *client)
{
    struct load_result *result = run->result;
    uint64_t now_us = load_now_us();
    result->accepted++;
    latency_add(&result->latency, now_us - client->sent_us);
    if (now_us - run->last_answer_us > result->longest_gap_us) {
        result->longest_gap_us = now_us - run->last_answer_us;
    }
    run->last_answer_us = now_us;
}

static void post_done(struct evhttp_request *response, void *context)
{
    struct client *client = context;
    struct run *run = client->run;
    struct load_result *result = run->result;
    struct answer answer;
    if (response == NULL || evhttp_request_get_response_code(response) == 0) {
        fail(run, "the gateway cannot be reached, is not trusted, or does not answer");
        return;
    }
    if (!read_answer(run, response, &answer)) {
        fail(run, "an answer was not understood: is the URL that of commands or of rpc?");
        return;
    }
    if (answer.passing) {
        result->busy += answer.code == CONCLAVE_BUSY || answer.code == CONCLAVE_RATE_LIMITED;
        int rv = evtimer_add(client->retry, &(const struct timeval){.tv_usec = RETRY_US});
        ASSERT(rv == 0);
        return;
    }
    if (answer.code == CONCLAVE_OK && run->measure_from_us != 0) {
        note_accepted(run, client);
    } else if (answer.code != CONCLAVE_OK && result->refused++ == 0) {
        (void)snprintf(result->refusal, sizeof result->refusal, "%s: %s",
                       conclave_code_name(answer.code), answer.text);
    }
    run->answered++;
    post_next(client);
}

/* --- The run --- */

static void client_open(struct client *client, struct run *run)
{
    struct bufferevent *encrypted = NULL;
    if (run->tls != NULL) {
        encrypted = bufferevent_openssl_socket_new(
            run->base, -1, SSL_new(run->tls), BUFFEREVENT_SSL_CONNECTING, BEV_OPT_CLOSE_ON_FREE);
        ASSERT(encrypted != NULL);
    }
    *client = (struct client){.run = run, .retry = evtimer_new(run->base, post_again, client)};
    client->connection = evhttp_connection_base_bufferevent_new(
        run->base, NULL, encrypted, evhttp_uri_get_host(run->url),
        (uint16_t)evhttp_uri_get_port(run->url));
    ASSERT(client->retry != NULL && client->connection != NULL);
    evhttp_connection_set_timeout(client->connection, LOAD_STALL_MS / 1000u);
}

/* Reads the URL and the certificate. Returns false after `fail`. */
static bool choose_gateway(struct run *run, const char *url, const char *ca_path)
{
    run->url = evhttp_uri_parse(url);
    if (run->url == NULL || evhttp_uri_get_scheme(run->url) == NULL ||
        evhttp_uri_get_port(run->url) <= 0) {
        fail(run, "--gateway takes a URL with a port: http://127.0.0.1:8080/api/v1/commands");
        return false;
    }
    run->is_rpc = strcmp(strrchr(url, '/'), "/rpc") == 0;
    if (strcmp(evhttp_uri_get_scheme(run->url), "https") != 0) {
        return true;
    }
    run->tls = SSL_CTX_new(TLS_client_method());
    ASSERT(run->tls != NULL);
    SSL_CTX_set_verify(run->tls, SSL_VERIFY_PEER, NULL);
    if (ca_path == NULL || SSL_CTX_load_verify_file(run->tls, ca_path) != 1) {
        fail(run, "https needs --gateway-ca with the gateway's certificate (PEM)");
        return false;
    }
    return true;
}

/* Handles answers for this time, or until the load ends. */
static void run_for(struct run *run, uint64_t ms)
{
    const struct timeval time = {.tv_sec = (time_t)(ms / 1000u),
                                 .tv_usec = (suseconds_t)(ms % 1000u) * 1000};
    if (!run->ended &&
        (event_base_loopexit(run->base, &time) != 0 || event_base_dispatch(run->base) != 0)) {
        fail(run, "the event loop failed");
    }
}

static struct event_base *open_base(void)
{
    struct event_config *config = event_config_new();
    /* The change list saves system calls, which would count against the gateway. */
    int rv = event_config_set_flag(config, EVENT_BASE_FLAG_EPOLL_USE_CHANGELIST);
    struct event_base *base = event_base_new_with_config(config);
    ASSERT(rv == 0 && base != NULL);
    event_config_free(config);
    return base;
}

void gateway_load_run(const char *url, const char *ca_path, const struct load_config *config,
                      struct load_result *result, void (*started)(void *context),
                      void (*ended)(void *context), void *context)
{
    ASSERT(config->measure_ms > 0 && started != NULL && ended != NULL);
    *result = (struct load_result){0};
    struct run run = {.config = config, .result = result, .base = open_base()};
    run.clients = memory_allocate_zeroed(config->connections, sizeof *run.clients);
    ASSERT(run.clients != NULL);
    if (choose_gateway(&run, url, ca_path)) {
        for (unsigned i = 0; i < config->connections; i++) {
            client_open(&run.clients[i], &run);
            post_next(&run.clients[i]);
        }
        run_for(&run, config->warm_ms);
        run.measure_from_us = run.last_answer_us = load_now_us();
        started(context);
        run_for(&run, config->measure_ms);
        result->measured_us = load_now_us() - run.measure_from_us;
        ended(context);
        for (unsigned i = 0; i < config->connections; i++) {
            evhttp_connection_free(run.clients[i].connection);
            event_free(run.clients[i].retry);
        }
    }
    if (run.url != NULL) {
        evhttp_uri_free(run.url);
    }
    codec_tree_close(&run.tree);
    memory_free(run.clients);
    event_base_free(run.base);
    SSL_CTX_free(run.tls);
}
