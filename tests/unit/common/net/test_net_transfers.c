/* Tests batched transfers: they must have the same results as the system calls send and recv on the
 * same sockets, submitted together or one after the other. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/net/transfers.h"

#define PAIRS TRANSFERS_MAX

struct world {
    struct transfers transfers;
    int ends[PAIRS][2];
    uint8_t received[PAIRS][64];
};

static int open_world(void **state, bool joined)
{
    struct world *world = calloc(1, sizeof *world);
    assert_non_null(world);
    transfers_open(&world->transfers);
    if (!joined) {
        transfers_close(&world->transfers);
    }
    for (unsigned i = 0; i < PAIRS; i++) {
        assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM, 0, world->ends[i]), 0);
    }
    *state = world;
    return 0;
}

static int set_up_joined(void **state)
{
    return open_world(state, true); /* together, if the kernel allows it */
}

static int set_up_alone(void **state)
{
    return open_world(state, false);
}

static int tear_down(void **state)
{
    struct world *world = *state;
    for (unsigned i = 0; i < PAIRS; i++) {
        for (unsigned end = 0; end < 2; end++) {
            if (world->ends[i][end] >= 0) {
                assert_int_equal(close(world->ends[i][end]), 0);
            }
        }
    }
    transfers_close(&world->transfers);
    free(world);
    return 0;
}

static void receive_all(struct world *world)
{
    world->transfers.count = 0;
    for (unsigned i = 0; i < PAIRS; i++) {
        transfers_receive(&world->transfers, world->ends[i][1], world->received[i],
                          sizeof world->received[i], &world->ends[i]);
    }
    transfers_run(&world->transfers);
}

/* Each socket gets its own text, in two sends of one batch that arrive in order. */
static void test_each_socket_gets_its_own_data(void **state)
{
    struct world *world = *state;
    char texts[PAIRS][8];
    for (unsigned i = 0; i < PAIRS; i += 2) {
        world->transfers.count = 0;
        for (unsigned k = i; k < i + 2; k++) {
            memcpy(texts[k], "pair 00", 8);
            texts[k][5] = (char)('0' + k / 10);
            texts[k][6] = (char)('0' + k % 10);
            transfers_send(&world->transfers, world->ends[k][0], slice_of(texts[k], 5), world);
            transfers_send(&world->transfers, world->ends[k][0], slice_of(texts[k] + 5, 2), world);
        }
        transfers_run(&world->transfers);
        for (unsigned k = 0; k < 4; k++) {
            assert_int_equal(world->transfers.items[k].result, k % 2 == 0 ? 5 : 2);
            assert_ptr_equal(world->transfers.items[k].owner, world);
        }
    }
    receive_all(world);
    for (unsigned i = 0; i < PAIRS; i++) {
        assert_int_equal(world->transfers.items[i].result, 7);
        assert_ptr_equal(world->transfers.items[i].owner, &world->ends[i]);
        assert_memory_equal(world->received[i], texts[i], 7);
    }
}

static void test_no_transfer_blocks(void **state)
{
    struct world *world = *state;
    receive_all(world);
    for (unsigned i = 0; i < PAIRS; i++) {
        assert_int_equal(world->transfers.items[i].result, -EAGAIN);
    }
    /* Two sockets without a reader accept a part of the data, and then nothing. */
    static uint8_t much[8u << 20];
    int results[2];
    for (unsigned round = 0; round < 2; round++) {
        world->transfers.count = 0;
        for (unsigned i = 0; i < 2; i++) {
            transfers_send(&world->transfers, world->ends[i][0], slice_of(much, sizeof much), NULL);
        }
        transfers_run(&world->transfers);
        results[round] = world->transfers.items[1].result;
    }
    assert_in_range(results[0], 1, sizeof much - 1);
    assert_int_equal(results[1], -EAGAIN);
}

static void test_ends_and_errors_are_reported(void **state)
{
    struct world *world = *state;
    for (unsigned i = 0; i < PAIRS; i++) {
        assert_int_equal(close(world->ends[i][0]), 0);
        world->ends[i][0] = -1;
    }
    receive_all(world);
    for (unsigned i = 0; i < PAIRS; i++) {
        assert_int_equal(world->transfers.items[i].result, 0);
    }
    world->transfers.count = 0;
    for (unsigned i = 0; i < 2; i++) { /* SIGPIPE must not end the process */
        transfers_send(&world->transfers, world->ends[i][1], slice_of("x", 1), NULL);
    }
    transfers_run(&world->transfers);
    assert_int_equal(world->transfers.items[0].result, -EPIPE);
    assert_int_equal(world->transfers.items[1].result, -EPIPE);
}

#define BOTH(test)                                                     \
    cmocka_unit_test_setup_teardown((test), set_up_joined, tear_down), \
        cmocka_unit_test_setup_teardown((test), set_up_alone, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        BOTH(test_each_socket_gets_its_own_data),
        BOTH(test_no_transfer_blocks),
        BOTH(test_ends_and_errors_are_reported),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
