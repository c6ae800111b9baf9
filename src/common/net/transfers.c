/* See transfers.h. */
#include "common/net/transfers.h"

#include <errno.h>
#include <sys/socket.h>

#include "common/base/assert.h"

#define FLAGS (MSG_DONTWAIT | MSG_NOSIGNAL)

void transfers_open(struct transfers *transfers)
{
    ASSERT(transfers != NULL);
    transfers->count = 0;
    transfers->ring_open = io_uring_queue_init(TRANSFERS_MAX, &transfers->ring, 0) == 0;
}

void transfers_close(struct transfers *transfers)
{
    ASSERT(transfers != NULL);
    if (transfers->ring_open) {
        io_uring_queue_exit(&transfers->ring);
        transfers->ring_open = false;
    }
}

bool transfers_are_joined(const struct transfers *transfers)
{
    ASSERT(transfers != NULL);
    return transfers->ring_open;
}

static void add(struct transfers *transfers, const struct transfer *transfer)
{
    ASSERT(transfers->count < TRANSFERS_MAX && transfer->fd >= 0 && transfer->size > 0);
    transfers->items[transfers->count] = *transfer;
    transfers->count++;
}

void transfers_send(struct transfers *transfers, int fd, struct slice bytes, void *owner)
{
    ASSERT(transfers != NULL);
    const struct transfer transfer = {.fd = fd,
                                      .sends = true,
                                      .data = (void *)(uintptr_t)bytes.data, /* never written to */
                                      .size = bytes.size,
                                      .owner = owner};
    add(transfers, &transfer);
}

void transfers_receive(struct transfers *transfers, int fd, void *data, size_t size, void *owner)
{
    ASSERT(transfers != NULL);
    const struct transfer transfer = {.fd = fd, .data = data, .size = size, .owner = owner};
    add(transfers, &transfer);
}

static void run_alone(struct transfer *transfer)
{
    ssize_t done = transfer->sends ? send(transfer->fd, transfer->data, transfer->size, FLAGS)
                                   : recv(transfer->fd, transfer->data, transfer->size, FLAGS);
    transfer->result = done < 0 ? -errno : (int)done;
}

static void queue(struct io_uring *ring, struct transfer *transfer)
{
    struct io_uring_sqe *entry = io_uring_get_sqe(ring);
    /* The ring has space for TRANSFERS_MAX, and earlier transfers are complete. */
    ASSERT(entry != NULL);
    if (transfer->sends) {
        io_uring_prep_send(entry, transfer->fd, transfer->data, transfer->size, FLAGS);
    } else {
        io_uring_prep_recv(entry, transfer->fd, transfer->data, transfer->size, FLAGS);
    }
    io_uring_sqe_set_data(entry, transfer);
}

static unsigned reap_completions(struct io_uring *ring)
{
    struct io_uring_cqe *result;
    unsigned head, count = 0;
    io_uring_for_each_cqe(ring, head, result)
    {
        struct transfer *transfer = io_uring_cqe_get_data(result);
        transfer->result = result->res;
        count++;
    }
    io_uring_cq_advance(ring, count);
    return count;
}

void transfers_run(struct transfers *transfers)
{
    ASSERT(transfers != NULL);
    if (!transfers->ring_open || transfers->count < 2) {
        for (unsigned i = 0; i < transfers->count; i++) {
            run_alone(&transfers->items[i]);
        }
        return;
    }
    for (unsigned i = 0; i < transfers->count; i++) {
        queue(&transfers->ring, &transfers->items[i]);
    }
    /* The transfers complete within this call, because none of them waits. If the kernel has no
     * memory for some at the moment, they stay in the ring and are submitted again. */
    for (unsigned done = 0; done < transfers->count; done += reap_completions(&transfers->ring)) {
        int rv = io_uring_submit_and_wait(&transfers->ring, transfers->count - done);
        ASSERT(rv >= 0 || rv == -EINTR || rv == -EAGAIN || rv == -EBUSY || rv == -ENOMEM);
    }
}
