/* Blocking TCP on the loopback address, and the handling of errors. */
#include "floor.h"

#include <arpa/inet.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define SOCKET_BUFFER_BYTES (4 << 20)

[[noreturn]] void fail(const char *what)
{
    perror(what);
    _exit(1);
}

void *allocate(size_t count, size_t size)
{
    void *memory = calloc(count, size);
    if (memory == NULL) {
        fail("calloc");
    }
    return memory;
}

static int tuned(int connection)
{
    const int on = 1;
    const int bytes = SOCKET_BUFFER_BYTES;
    if (setsockopt(connection, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) != 0 ||
        setsockopt(connection, SOL_SOCKET, SO_SNDBUF, &bytes, sizeof bytes) != 0 ||
        setsockopt(connection, SOL_SOCKET, SO_RCVBUF, &bytes, sizeof bytes) != 0) {
        fail("setsockopt");
    }
    return connection;
}

int wire_listen(void)
{
    const struct sockaddr_in address = {.sin_family = AF_INET,
                                        .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    int listener = socket(AF_INET, SOCK_STREAM, 0);
    if (listener < 0 || bind(listener, (const struct sockaddr *)&address, sizeof address) != 0 ||
        listen(listener, CONNECTIONS_MAX) != 0) {
        fail("listen");
    }
    return listener;
}

int wire_accept(int listener)
{
    int connection = accept(listener, NULL, NULL);
    if (connection < 0) {
        fail("accept");
    }
    return tuned(connection);
}

int wire_connect(int listener)
{
    struct sockaddr_in address = {0};
    socklen_t size = sizeof address;
    int connection = socket(AF_INET, SOCK_STREAM, 0);
    if (connection < 0 || getsockname(listener, (struct sockaddr *)&address, &size) != 0 ||
        connect(connection, (struct sockaddr *)&address, size) != 0) {
        fail("connect");
    }
    return tuned(connection);
}

bool wire_send(int socket, const void *bytes, size_t size)
{
    for (size_t sent = 0; sent < size;) {
        ssize_t written = send(socket, (const char *)bytes + sent, size - sent, MSG_NOSIGNAL);
        if (written <= 0) {
            return false;
        }
        sent += (size_t)written;
    }
    return true;
}

struct inbox inbox_make(int socket, size_t capacity)
{
    return (struct inbox){.socket = socket, .bytes = allocate(capacity, 1), .capacity = capacity};
}

bool inbox_receive(struct inbox *inbox)
{
    ssize_t received =
        read(inbox->socket, inbox->bytes + inbox->size, inbox->capacity - inbox->size);
    if (received <= 0) {
        return false;
    }
    inbox->size += (size_t)received;
    return true;
}

void inbox_consume(struct inbox *inbox, size_t size)
{
    inbox->size -= size;
    memmove(inbox->bytes, inbox->bytes + size, inbox->size);
}

uint64_t inbox_number(const struct inbox *inbox, size_t position)
{
    uint64_t number;
    memcpy(&number, inbox->bytes + position * sizeof number, sizeof number);
    return number;
}
