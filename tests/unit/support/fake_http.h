/* A small HTTP server for tests of clients.
 *
 * It listens on 127.0.0.1, at a port that the kernel chooses. Its thread serves one connection at a
 * time: it reads one request, lets the test answer it, and closes the connection. */
#ifndef SUPPORT_FAKE_HTTP_H
#define SUPPORT_FAKE_HTTP_H

#include <stddef.h>

#include "common/base/slice.h"

/* Answers a request on the socket `client`. `request` is the header and the body, followed by a
 * zero byte. Called on the server's thread. */
typedef void (*fake_http_answer)(void *context, int client, const char *request);

struct fake_http;

struct fake_http *fake_http_start(fake_http_answer answer, void *context);

/* Stops the server after the request in progress has been answered. */
void fake_http_stop(struct fake_http *server);

/* Returns the server's address as "http://127.0.0.1:PORT". */
const char *fake_http_url(const struct fake_http *server);

/* Returns a copy of the latest request, which the caller frees, or NULL if there was none. */
char *fake_http_request(struct fake_http *server);

/* fake_http_send sends bytes. fake_http_reply sends a whole response with a `status` such as "200
 * OK". Both return false if the client has closed the connection. */
bool fake_http_send(int client, struct slice bytes);
bool fake_http_reply(int client, const char *status, const char *body);

/* Waits until the client closes the connection. */
void fake_http_await_close(int client);

#endif
