/* Receives from and sends to many sockets with one system call.
 *
 * A busy node answers hundreds of connections in an iteration of the event loop. Every system call
 * has a fixed cost, a microsecond on some virtual machines. So transfers are collected and
 * performed together by io_uring. If the kernel does not support or allow it (as in many
 * containers), they are performed one by one, with the same results.
 *
 * Nothing here waits: a socket that is not ready returns EAGAIN.
 */
#ifndef NET_TRANSFERS_H
#define NET_TRANSFERS_H

#include <liburing.h>

#include "common/base/slice.h"

#define TRANSFERS_MAX 64u

struct transfer {
    int fd;
    bool sends; /* false: receives */
    void *data; /* must stay valid until transfers_run returns */
    size_t size;
    void *owner; /* opaque; lets the caller identify the transfer */
    /* Set by transfers_run: number of bytes, or -errno; 0 received: end of the stream. */
    int result;
};

struct transfers {
    struct io_uring ring;
    bool ring_open;
    unsigned count;
    struct transfer items[TRANSFERS_MAX];
};

/* Opens the io_uring if possible. This cannot fail, because transfers otherwise run one by one
 * (transfers_are_joined). */
void transfers_open(struct transfers *transfers);
void transfers_close(struct transfers *transfers);

/* Returns true if one system call performs all transfers. */
bool transfers_are_joined(const struct transfers *transfers);

/* Add a transfer. `count` must be less than TRANSFERS_MAX. */
void transfers_send(struct transfers *transfers, int fd, struct slice bytes, void *owner);
void transfers_receive(struct transfers *transfers, int fd, void *data, size_t size, void *owner);

/* Performs the collected transfers in order. The results stay in `items` until `count` is set to
 * 0. */
void transfers_run(struct transfers *transfers);

#endif
