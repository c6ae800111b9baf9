/* Reads from and writes to sockets, in batches (transfers.h). All sockets that the event loop
 * reports as readable are read together, after the last one is reported or when the batch is full.
 * All output is sent together before the loop waits.
 *
 * The failure modes are: a socket that takes only a part (libuv sends the rest from `writing`), a
 * socket that turns out to have no data, the end of the stream, and an error. The last two end the
 * connection. */
#include <errno.h>

#include "common/net/net_internal.h"

#define IO_KEEP_BYTES  65536u /* larger output buffers are freed when empty */
#define IO_KEEPALIVE_S 60u

static int socket_of(const struct net_connection *connection)
{
    uv_os_fd_t socket;
    int rv = uv_fileno((const uv_handle_t *)&connection->tcp, &socket);
    ASSERT(rv == 0);
    return socket;
}

/* --- Input --- */

static void connection_input(struct net_connection *connection, struct slice bytes)
{
    if (connection->secure) {
        connection_decrypt(connection, bytes);
    } else if (connection->state == CONNECTION_OPEN) {
        connection->events.received(connection->events.context, connection, bytes);
    }
}

static void connection_end_read(struct net_connection *connection, int status)
{
    connection->end_read = true;
    if (status == 0 && connection->state == CONNECTION_FINISHING) {
        (void)uv_read_stop((uv_stream_t *)&connection->tcp);
        return; /* the rest of the output is still sent */
    }
    net_connection_close(connection, connection->state >= CONNECTION_FINISHING
                                         ? connection->error
                                         : connection_error_of(status == 0 ? UV_EOF : status));
}

static void connection_received(struct net_connection *connection, const struct transfer *transfer)
{
    int result = transfer->result;
    if (connection->state == CONNECTION_CLOSING || result == -EAGAIN || result == -EINTR) {
        return; /* after EAGAIN or EINTR, the next poll reports the socket again */
    }
    if (result <= 0) {
        connection_end_read(connection, result);
    } else {
        connection_input(connection, slice_of(transfer->data, (size_t)result));
    }
}

void connections_receive(struct net *net)
{
    struct transfers *transfers = &net->transfers;
    ASSERT(transfers->count == 0);
    for (unsigned i = 0; i < net->readable_count; i++) {
        struct net_connection *connection = net->readable[i];
        if (connection->state != CONNECTION_CLOSING && !connection->paused) {
            transfers_receive(transfers, socket_of(connection), net->input[i].bytes,
                              sizeof net->input[i].bytes, connection);
        }
    }
    net->readable_count = 0;
    transfers_run(transfers);
    for (unsigned i = 0; i < transfers->count; i++) {
        connection_received(transfers->items[i].owner, &transfers->items[i]);
    }
    transfers->count = 0;
}

/* Gives libuv no buffer. So libuv does not read, but reports readable data to on_read as
 * UV_ENOBUFS. */
static void on_allocate(uv_handle_t *handle, size_t suggested, uv_buf_t *buffer)
{
    (void)handle;
    (void)suggested;
    *buffer = uv_buf_init(NULL, 0);
}

/* Called when the socket has data. */
static void on_read(uv_stream_t *stream, ssize_t size, const uv_buf_t *buffer)
{
    struct net_connection *connection = stream->data;
    struct net *net = connection->net;
    ASSERT(size == UV_ENOBUFS);
    (void)buffer;
    if (connection->paused) {
        (void)uv_read_stop(stream);
        connection->stopped = true;
        return;
    }
    net->readable[net->readable_count] = connection;
    net->readable_count++;
    if (net->readable_count == TRANSFERS_MAX) {
        connections_receive(net);
    }
}

int connection_read(struct net_connection *connection)
{
    return uv_read_start((uv_stream_t *)&connection->tcp, on_allocate, on_read);
}

void connection_start(struct net_connection *connection)
{
    /* Ignore errors: both options are optional, and the connection may already be closed. */
    (void)uv_tcp_nodelay(&connection->tcp, 1);
    (void)uv_tcp_keepalive(&connection->tcp, 1, IO_KEEPALIVE_S);
    int rv = connection_read(connection);
    if (rv != 0) {
        net_connection_close(connection, connection_error_of(rv));
    }
}

/* --- Output --- */

static void close_failed(struct net_connection *connection, int status)
{
    net_connection_close(connection, connection->state == CONNECTION_FINISHING
                                         ? connection->error
                                         : connection_error_of(status));
}

static void on_shutdown(uv_shutdown_t *request, int status)
{
    struct net_connection *connection = request->data;
    if (connection->state != CONNECTION_CLOSING && (status < 0 || connection->end_read)) {
        net_connection_close(connection, connection->error);
    }
}

static void connection_shut(struct net_connection *connection)
{
    connection->state = CONNECTION_LINGERING;
    connection->shutdown.data = connection;
    int rv = uv_shutdown(&connection->shutdown, (uv_stream_t *)&connection->tcp, on_shutdown);
    if (rv != 0) {
        net_connection_close(connection, connection->error);
    }
}

static void on_written(uv_write_t *request, int status)
{
    struct net_connection *connection = request->data;
    buffer_clear(&connection->writing);
    if (connection->state == CONNECTION_CLOSING) {
        return;
    }
    if (status < 0) {
        close_failed(connection, status);
        return;
    }
    if (connection->writing.capacity > IO_KEEP_BYTES) {
        buffer_close(&connection->writing);
    }
    connection_mark_dirty(connection);
}

/* Lets libuv send the part that the socket did not take, which waits in `writing`. */
static void connection_write_later(struct net_connection *connection, struct buffer *output)
{
    ASSERT(connection->writing.size == 0 && output->size > 0);
    struct buffer empty = connection->writing;
    size_t limit = output->limit;
    connection->writing = *output;
    *output = empty;
    output->limit = limit;
    ASSERT(connection->writing.size <= UINT32_MAX);
    uv_buf_t bytes =
        uv_buf_init((char *)connection->writing.data, (unsigned)connection->writing.size);
    connection->write.data = connection;
    connection->write_at_ms = uv_now(connection->net->loop);
    int rv = uv_write(&connection->write, (uv_stream_t *)&connection->tcp, &bytes, 1, on_written);
    if (rv != 0) {
        net_connection_close(connection, connection_error_of(rv));
    }
}

static struct buffer *output_of(struct net_connection *connection)
{
    return connection->secure ? &connection->sealed : &connection->pending;
}

/* Returns true if there is data for the socket. With TLS, encrypts the next part first. */
static bool connection_has_output(struct net_connection *connection)
{
    if ((connection->state != CONNECTION_SECURING && connection->state != CONNECTION_OPEN &&
         connection->state != CONNECTION_FINISHING) ||
        connection->writing.size > 0) {
        return false;
    }
    if (connection->secure) {
        connection_seal(connection);
    }
    if (output_of(connection)->size > 0) {
        return connection->state != CONNECTION_CLOSING;
    }
    if (connection->state == CONNECTION_FINISHING) {
        connection_shut(connection);
    }
    return false;
}

/* Handles the result of a send. Usually the socket takes all output, and nothing remains to wait
 * for. uv_write would be slower: it calls back in the next iteration, and needs another system call
 * to change the socket's events. */
static void connection_sent(struct net_connection *connection, int result)
{
    struct buffer *output = output_of(connection);
    if (result < 0 && result != -EAGAIN && result != -EINTR) {
        close_failed(connection, result);
        return;
    }
    buffer_consume(output, result > 0 ? (size_t)result : 0);
    if (output->size > 0) {
        connection_write_later(connection, output);
        return;
    }
    if (output->capacity > IO_KEEP_BYTES) {
        buffer_close(output);
    }
    if (connection->pending.size > 0 || connection->state == CONNECTION_FINISHING) {
        connection_mark_dirty(connection); /* send the next part, or close */
    }
}

void connections_send(struct net *net)
{
    struct transfers *transfers = &net->transfers;
    ASSERT(transfers->count == 0);
    while (net->dirty != NULL) {
        while (net->dirty != NULL && transfers->count < TRANSFERS_MAX) {
            struct net_connection *connection = net->dirty;
            net->dirty = connection->dirty_next;
            /* Leave `dirty` set until the data is sent. A TLS failure within connection_has_output
             * marks the connection dirty, which would otherwise put it on the list twice. */
            if (connection_has_output(connection)) {
                transfers_send(transfers, socket_of(connection),
                               buffer_slice(output_of(connection)), connection);
            } else {
                connection->dirty = false;
            }
        }
        transfers_run(transfers);
        for (unsigned i = 0; i < transfers->count; i++) {
            struct net_connection *connection = transfers->items[i].owner;
            connection->dirty = false;
            connection_sent(connection, transfers->items[i].result);
        }
        transfers->count = 0;
    }
}

void connection_mark_dirty(struct net_connection *connection)
{
    if (!connection->dirty) {
        connection->dirty = true;
        connection->dirty_next = connection->net->dirty;
        connection->net->dirty = connection;
    }
}
