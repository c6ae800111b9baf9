/* Runs an event loop until a condition holds. */
#include "support/loop.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <arpa/inet.h>
#include <errno.h>
#include <stdio.h>
#include <unistd.h>

#include "common/net/address.h"

static void on_wake(uv_timer_t *timer)
{
    (void)timer;
}

static void on_wake_closed(uv_handle_t *handle)
{
    handle->data = NULL;
}

bool loop_run_until(uv_loop_t *loop, bool (*condition)(void *context), void *context,
                    uint64_t timeout_ms)
{
    uv_timer_t wake;
    assert_int_equal(uv_timer_init(loop, &wake), 0);
    assert_int_equal(uv_timer_start(&wake, on_wake, 5, 5), 0);
    uint64_t end = uv_hrtime() + timeout_ms * 1000000u;
    bool is_so = condition(context);
    while (!is_so && uv_hrtime() < end) {
        (void)uv_run(loop, UV_RUN_ONCE);
        is_so = condition(context);
    }
    wake.data = &wake;
    uv_close((uv_handle_t *)&wake, on_wake_closed);
    while (wake.data != NULL) {
        (void)uv_run(loop, UV_RUN_NOWAIT);
    }
    return is_so;
}

void loop_finish(uv_loop_t *loop)
{
    (void)uv_run(loop, UV_RUN_DEFAULT);
    assert_int_equal(uv_loop_close(loop), 0);
}

int loop_connect(const char *address)
{
    union net_address parsed;
    struct codec_error error;
    assert_int_equal(net_address_parse(address, false, &parsed, &error), CONCLAVE_OK);
    int socket_fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    assert_true(socket_fd >= 0);
    if (connect(socket_fd, &parsed.any, sizeof parsed.v4) != 0) {
        (void)close(socket_fd);
        return -1;
    }
    return socket_fd;
}

/* Returns an address from 127.64.0.0 to 127.127.255.255 that belongs to this process: a process id
 * has 22 bits. */
static in_addr_t own_address(void)
{
    return htonl(0x7f400000u | ((uint32_t)getpid() & 0x3fffffu));
}

void loop_free_address(char *text, size_t size)
{
    static uint16_t port = 20000;
    union net_address address = {.v4 = {.sin_family = AF_INET}};
    address.v4.sin_addr.s_addr = own_address();
    int rv;
    do {
        int socket_fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        assert_true(socket_fd >= 0);
        port++;
        address.v4.sin_port = htons(port);
        rv = bind(socket_fd, &address.any, sizeof address.v4);
        /* a server that listens on all addresses may have the port */
        assert_true(rv == 0 || errno == EADDRINUSE);
        assert_int_equal(close(socket_fd), 0);
    } while (rv != 0);
    char host[INET_ADDRSTRLEN];
    assert_non_null(inet_ntop(AF_INET, &address.v4.sin_addr, host, sizeof host));
    (void)snprintf(text, size, "%s:%u", host, port);
}
