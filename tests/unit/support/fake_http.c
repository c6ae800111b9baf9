/* See fake_http.h. */
/* cppcheck-suppress-file nullPointerOutOfMemory ; a test ends at such a failure */
#include "unit/support/fake_http.h"

#include <arpa/inet.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/base/buffer.h"

#define REQUEST_BYTES (16u * 1024u * 1024u)

struct fake_http {
    fake_http_answer answer;
    void *context;
    int listener;
    char url[64];
    pthread_t thread;
    pthread_mutex_t mutex;
    char *request; /* the latest one; NULL before the first */
};

/* Returns the size of the whole request, or 0 while its header is incomplete. */
static size_t request_size(const struct buffer *request)
{
    const char *text = (const char *)request->data;
    const char *end = memmem(text, request->size, "\r\n\r\n", 4);
    if (end == NULL) {
        return 0;
    }
    static const char name[] = "\r\nContent-Length: ";
    const char *length = memmem(text, (size_t)(end - text), name, sizeof name - 1);
    size_t body = length == NULL ? 0 : strtoul(length + sizeof name - 1, NULL, 10);
    return (size_t)(end - text) + 4 + body;
}

/* Reads a request. Returns false if the client closes the connection before the request is
 * complete. */
static bool read_request(int client, struct buffer *request)
{
    size_t size = 0;
    while (size == 0 || request->size < size) {
        uint8_t *at = buffer_reserve(request, 65536);
        ASSERT(at != NULL);
        ssize_t got = recv(client, at, 65536, 0);
        if (got <= 0) {
            return false;
        }
        request->size += (size_t)got;
        size = request_size(request);
    }
    buffer_append(request, "", 1);
    ASSERT(request->status == CONCLAVE_OK);
    return true;
}

static void serve(struct fake_http *server, int client)
{
    struct buffer request;
    buffer_init(&request, REQUEST_BYTES);
    if (read_request(client, &request)) {
        char *copy = strdup((const char *)request.data);
        ASSERT(copy != NULL);
        ASSERT(pthread_mutex_lock(&server->mutex) == 0);
        free(server->request);
        server->request = copy;
        ASSERT(pthread_mutex_unlock(&server->mutex) == 0);
        server->answer(server->context, client, (const char *)request.data);
    }
    buffer_close(&request);
}

static void *run(void *context)
{
    struct fake_http *server = context;
    int client;
    while ((client = accept(server->listener, NULL, NULL)) >= 0) {
        serve(server, client);
        ASSERT(close(client) == 0);
    }
    return NULL;
}

struct fake_http *fake_http_start(fake_http_answer answer, void *context)
{
    struct fake_http *server = calloc(1, sizeof *server);
    ASSERT(server != NULL);
    server->answer = answer;
    server->context = context;
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    socklen_t size = sizeof at;
    server->listener = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    ASSERT(server->listener >= 0);
    ASSERT(bind(server->listener, (struct sockaddr *)&at, sizeof at) == 0);
    ASSERT(listen(server->listener, 16) == 0);
    ASSERT(getsockname(server->listener, (struct sockaddr *)&at, &size) == 0);
    snprintf(server->url, sizeof server->url, "http://127.0.0.1:%u", (unsigned)ntohs(at.sin_port));
    ASSERT(pthread_mutex_init(&server->mutex, NULL) == 0);
    ASSERT(pthread_create(&server->thread, NULL, run, server) == 0);
    return server;
}

void fake_http_stop(struct fake_http *server)
{
    ASSERT(shutdown(server->listener, SHUT_RDWR) == 0); /* makes accept() fail */
    ASSERT(pthread_join(server->thread, NULL) == 0);
    ASSERT(close(server->listener) == 0);
    ASSERT(pthread_mutex_destroy(&server->mutex) == 0);
    free(server->request);
    free(server);
}

const char *fake_http_url(const struct fake_http *server)
{
    return server->url;
}

char *fake_http_request(struct fake_http *server)
{
    ASSERT(pthread_mutex_lock(&server->mutex) == 0);
    char *copy = server->request == NULL ? NULL : strdup(server->request);
    ASSERT(pthread_mutex_unlock(&server->mutex) == 0);
    return copy;
}

bool fake_http_send(int client, struct slice bytes)
{
    while (bytes.size > 0) {
        ssize_t sent = send(client, bytes.data, bytes.size, MSG_NOSIGNAL);
        if (sent <= 0) {
            return false;
        }
        bytes = slice_of(bytes.data + sent, bytes.size - (size_t)sent);
    }
    return true;
}

bool fake_http_reply(int client, const char *status, const char *body)
{
    char header[256];
    snprintf(header, sizeof header, "HTTP/1.1 %s\r\nContent-Length: %zu\r\n\r\n", status,
             strlen(body));
    return fake_http_send(client, slice_of_text(header)) &&
           fake_http_send(client, slice_of_text(body));
}

void fake_http_await_close(int client)
{
    char byte;
    while (recv(client, &byte, 1, 0) > 0) {
    }
}
