/* Tests libconclave's knowledge of the cluster's time, and the dates of its commands on machines
 * with wrong clocks. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <conclave/limits.h>

#include "client/library/client.h"
#include "common/base/numbers.h"
#include "common/codec/envelope.h"
#include "unit/support/client_calls.h"

#define SIGNED_HOUR_MS ((int64_t)HOUR_MS)
#define SECOND_MS      1000

/* {"code": "ok"} */
static const uint8_t reply_ok[] = {0x81, 0xa4, 'c', 'o', 'd', 'e', 0xa2, 'o', 'k'};

/* A clock that the test sets. */
struct hands {
    uint64_t monotonic_ms, wall_ms;
};

static uint64_t hands_monotonic(void *context)
{
    return ((const struct hands *)context)->monotonic_ms;
}

static uint64_t hands_wall(void *context)
{
    return ((const struct hands *)context)->wall_ms;
}

/* Returns the machine's clock plus `context` ms. */
static uint64_t moved_wall(void *context)
{
    return clock_wall_ms(&clock_system) + (uint64_t) * (const int64_t *)context;
}

static uint64_t true_monotonic(void *context)
{
    (void)context;
    return monotonic_now_ms();
}

static void time_is_measured_against_the_round_trip(void **state)
{
    (void)state;
    struct hands hands = {.monotonic_ms = 5000, .wall_ms = 1000000};
    const struct clock clock = {&hands, hands_monotonic, hands_wall, NULL};
    static const struct {
        uint64_t told_ms, round_trip_ms;
        uint64_t now_ms;
        int64_t offset_ms;
    } cases[] = {
        /* the node's time is 50 ms old */
        {1000000, 0, 1000000, 0},         {999950, 100, 1000000, 0},
        {999900, 100, 999950, 0},   /* the offset is within the round trip */
        {999800, 100, 999850, 150}, /* the round trip explains 50 ms of the difference, not 150 */
        {8200000, 40, 8200020, -7200020}, {100000, 40, 100020, 899980},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct client_time time;
        client_time_update(&time, &clock, cases[i].told_ms, cases[i].round_trip_ms);
        assert_int_equal(client_time_now(&time, &clock), cases[i].now_ms);
        assert_int_equal(client_time_offset(&time, &clock), cases[i].offset_ms);
    }
}

static void time_continues_when_the_clock_is_set(void **state)
{
    (void)state;
    struct hands hands = {.monotonic_ms = 5000, .wall_ms = 1000000};
    const struct clock clock = {&hands, hands_monotonic, hands_wall, NULL};
    struct client_time time = {.asked = false};
    const uint64_t told = 9000000;
    assert_false(client_time_fresh(&time, &clock));
    assert_int_equal(client_time_now(&time, &clock), 1000000);
    client_time_update(&time, &clock, told, 0);
    assert_true(client_time_fresh(&time, &clock));
    hands.monotonic_ms += 60000;
    hands.wall_ms += 60000;
    assert_true(client_time_fresh(&time, &clock));
    assert_int_equal(client_time_now(&time, &clock), 9060000);
    hands.wall_ms = 9060000; /* the machine's clock is corrected */
    assert_false(client_time_fresh(&time, &clock));
    assert_int_equal(client_time_now(&time, &clock), 9060000);
    assert_int_equal(client_time_offset(&time, &clock), 0);
    client_time_update(&time, &clock, told, 0);
    hands.monotonic_ms += CLIENT_TIME_FRESH_MS;
    hands.wall_ms += CLIENT_TIME_FRESH_MS;
    assert_false(client_time_fresh(&time, &clock));
}

static void without_answers_the_machines_time_is_used(void **state)
{
    (void)state;
    struct hands hands = {.monotonic_ms = 5000, .wall_ms = 1000000};
    const struct clock clock = {&hands, hands_monotonic, hands_wall, NULL};
    struct client_time time;
    client_time_update(&time, &clock, 0, 10);
    assert_true(client_time_fresh(&time, &clock));
    hands.wall_ms = 2000000;
    assert_int_equal(client_time_now(&time, &clock), 2000000);
    assert_int_equal(client_time_offset(&time, &clock), 0);
}

/* Returns the expiry and the nonce's time of the n-th request's command, both relative to the true
 * time. */
static void read_command(struct fake_node *node, size_t n, int64_t *not_after_ms, int64_t *nonce_ms)
{
    struct codec_tree params;
    struct codec_error error;
    struct envelope envelope;
    assert_true(slice_is_text(fake_node_method(node, n), "submit"));
    assert_int_equal(codec_parse(&params, fake_node_params(node, n)), CONCLAVE_OK);
    const msgpack_object *command = &params.root.via.map.ptr[0].val;
    assert_int_equal(
        envelope_decode(&envelope, slice_of(command->via.bin.ptr, command->via.bin.size), &error),
        CONCLAVE_OK);
    uint64_t made_ms = 0;
    for (size_t i = 0; i < 8; i++) {
        made_ms = made_ms << 8 | envelope.nonce.data[i];
    }
    uint64_t now_ms = clock_wall_ms(&clock_system);
    *not_after_ms = (int64_t)(envelope.not_after_ms - now_ms);
    *nonce_ms = (int64_t)(made_ms - now_ms);
    envelope_close(&envelope);
    codec_tree_close(&params);
}

static void assert_about(int64_t value, int64_t expected)
{
    assert_true(value <= expected + SECOND_MS);
    assert_true(value >= expected - 60 * SECOND_MS); /* the test may be delayed on a busy machine */
}

/* A command expires an hour from now by the cluster's clock, however wrong the machine's clock
 * is. */
static void commands_are_dated_by_the_cluster(void **state)
{
    (void)state;
    static const struct {
        int64_t own_ms; /* offset of the machine's clock from the true time */
        /* offset of the cluster's clock from the true time; NULL: the node does not report its
         * time */
        const char *cluster_text;
        int64_t dated_ms; /* offset of the command's date from the true time */
    } cases[] = {
        {-2 * SIGNED_HOUR_MS, "0", 0},
        {2 * SIGNED_HOUR_MS, "0", 0},
        {0, "7200000", 2 * SIGNED_HOUR_MS},
        {-2 * SIGNED_HOUR_MS, NULL, -2 * SIGNED_HOUR_MS}, /* the node does not report its time */
        {0, "86000000", 86000000},
        {30 * SIGNED_HOUR_MS, "0", 0},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        const struct fake_script script[] = {{.step = FAKE_HELLO, .text = cases[i].cluster_text},
                                             {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
        struct fake_node *node = fake_node_start(SCRIPT(script));
        struct conclave_client *client = client_of_one(node, ENOUGH_MS);
        int64_t own_ms = cases[i].own_ms;
        const struct clock clock = {&own_ms, true_monotonic, moved_wall, NULL};
        client->clock = &clock;
        uint8_t nonce[16];
        struct conclave_bytes reply;
        assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_OK);
        int64_t not_after_ms, nonce_ms;
        read_command(node, 1, &not_after_ms, &nonce_ms);
        assert_about(not_after_ms, cases[i].dated_ms + SIGNED_HOUR_MS);
        assert_about(nonce_ms, cases[i].dated_ms);
        conclave_close(client);
        fake_node_stop(node);
    }
}

/* If one node of three reports a wrong time, a command is valid for at most a day. Two nodes that
 * agree are a majority and are believed. */
static void late_times_need_a_majority(void **state)
{
    (void)state;
    static const struct {
        const char *told[3];
        int64_t dated_ms;
    } cases[] = {
        {{"90000000", "0", "1000"}, 0},
        {{"90000000", "89990000", "0"}, 25 * SIGNED_HOUR_MS},
        {{"90000000", NULL, NULL}, 0},
        {{"0", "90000000", "90000000"}, 0}, /* two answers that agree are enough */
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        struct fake_script scripts[3][2];
        struct fake_node *nodes[3];
        const char *endpoints[3];
        for (size_t j = 0; j < 3; j++) {
            scripts[j][0] = (struct fake_script){.step = FAKE_HELLO, .text = cases[i].told[j]};
            scripts[j][1] = (struct fake_script){.step = FAKE_ANSWER, .result = PACKED(reply_ok)};
            nodes[j] = fake_node_start(scripts[j], 2);
            endpoints[j] = fake_node_address(nodes[j]);
        }
        struct conclave_client *client = client_of(endpoints, 3, ENOUGH_MS);
        uint8_t nonce[16];
        struct conclave_bytes reply;
        assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_OK);
        int64_t not_after_ms, nonce_ms;
        read_command(nodes[0], 1, &not_after_ms, &nonce_ms);
        assert_about(not_after_ms, cases[i].dated_ms + SIGNED_HOUR_MS);
        conclave_close(client);
        for (size_t j = 0; j < 3; j++) {
            fake_node_stop(nodes[j]);
        }
    }
}

/* The machine's clock is set while the client is open. Only the next command asks for the time
 * again. */
static void time_is_asked_again_when_the_clock_was_set(void **state)
{
    (void)state;
    static const struct fake_script script[] = {{.step = FAKE_HELLO, .text = "0"},
                                                {.step = FAKE_ANSWER, .result = PACKED(reply_ok)},
                                                {.step = FAKE_ANSWER, .result = PACKED(reply_ok)},
                                                {.step = FAKE_HELLO, .text = "0"},
                                                {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    int64_t own_ms = -2 * SIGNED_HOUR_MS;
    const struct clock clock = {&own_ms, true_monotonic, moved_wall, NULL};
    struct conclave_time time;
    struct conclave_bytes reply;
    uint8_t nonce[16];
    client->clock = &clock;
    conclave_time(client, &time);
    assert_false(time.known);
    assert_int_equal(time.offset_ms, 0);
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_OK);
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_OK);
    conclave_time(client, &time);
    assert_true(time.known);
    assert_about(time.offset_ms, -2 * SIGNED_HOUR_MS + SECOND_MS / 2);
    own_ms = 0;
    conclave_time(client, &time);
    assert_false(time.known);
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_OK);
    conclave_time(client, &time);
    assert_true(time.known);
    assert_true(time.now_ms <= clock_wall_ms(&clock_system) + SECOND_MS);
    assert_int_equal(fake_node_request_count(node), 5);
    conclave_close(client);
    fake_node_stop(node);
}

/* Log time is ahead of the nodes' clocks. Commands are dated by log time, but the machine's correct
 * clock is not reported as wrong. */
static void the_machines_clock_is_compared_with_the_nodes_clocks(void **state)
{
    (void)state;
    const struct fake_script script[] = {
        {.step = FAKE_HELLO, .text = "7200000", .event = slice_of("x", 1)},
        {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    uint8_t nonce[16];
    struct conclave_bytes reply;
    struct conclave_time time;
    int64_t not_after_ms, nonce_ms;
    assert_int_equal(client_submit(client, nonce, &reply), CONCLAVE_OK);
    read_command(node, 1, &not_after_ms, &nonce_ms);
    assert_about(not_after_ms, 3 * SIGNED_HOUR_MS);
    conclave_time(client, &time);
    assert_true(time.known);
    assert_true(time.offset_ms < 60 * SECOND_MS && time.offset_ms > -60 * SECOND_MS);
    conclave_close(client);
    fake_node_stop(node);
}

/* Log time was set back while the client is open. One command is refused as expired, and all later
 * ones carry the new epoch. */
static void nonces_end_with_the_epoch(void **state)
{
    (void)state;
    /* {"code": "expired"} */
    static const uint8_t reply_expired[] = {0x81, 0xa4, 'c', 'o', 'd', 'e', 0xa7,
                                            'e',  'x',  'p', 'i', 'r', 'e', 'd'};
    static const uint8_t epoch[] = {9, 8, 7, 6, 5, 4};
    static const struct fake_script script[] = {
        {.step = FAKE_HELLO, .text = "0"},
        {.step = FAKE_ANSWER, .result = PACKED(reply_expired)},
        {.step = FAKE_HELLO, .text = "0", .result = PACKED(epoch)},
        {.step = FAKE_ANSWER, .result = PACKED(reply_ok)}};
    struct fake_node *node = fake_node_start(SCRIPT(script));
    struct conclave_client *client = client_of_one(node, ENOUGH_MS);
    uint8_t nonces[300][16];
    struct conclave_bytes reply;
    assert_int_equal(client_submit(client, nonces[0], &reply), CONCLAVE_EXPIRED);
    assert_memory_not_equal(nonces[0] + 10, epoch, sizeof epoch);
    for (size_t i = 0; i < 300; i++) {
        assert_int_equal(client_submit(client, nonces[i], &reply), CONCLAVE_OK);
        assert_memory_equal(nonces[i] + 10, epoch, sizeof epoch);
        assert_true(i == 0 || memcmp(nonces[i - 1] + 8, nonces[i] + 8, 2) != 0);
    }
    assert_int_equal(fake_node_request_count(node), 303);
    conclave_close(client);
    fake_node_stop(node);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(time_is_measured_against_the_round_trip),
        cmocka_unit_test(time_continues_when_the_clock_is_set),
        cmocka_unit_test(without_answers_the_machines_time_is_used),
        cmocka_unit_test(commands_are_dated_by_the_cluster),
        cmocka_unit_test(late_times_need_a_majority),
        cmocka_unit_test(the_machines_clock_is_compared_with_the_nodes_clocks),
        cmocka_unit_test(nonces_end_with_the_epoch),
        cmocka_unit_test(time_is_asked_again_when_the_clock_was_set),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
