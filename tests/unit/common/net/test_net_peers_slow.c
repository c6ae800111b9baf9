/* Tests the keepalives of a node that receives a large message over a slow link. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "common/net/peers.h"
#include "support/loop.h"

#define WAIT_MS 60000u

struct world {
    uv_loop_t loop;
    struct net *net;
    struct peers *peers;
    uint64_t now_ms;
    int caller;
    uint8_t answer[1024];
    size_t answer_size;
    unsigned messages;
    bool closed;
};

static uint64_t read_clock(void *context)
{
    return ((const struct world *)context)->now_ms;
}

static void on_received(void *context, uint64_t node_id, struct slice message)
{
    assert_int_equal(node_id, 2);
    assert_true(slice_is_text(message, "abcdefg"));
    ((struct world *)context)->messages++;
}

static void on_closed(void *context)
{
    ((struct world *)context)->closed = true;
}

static bool is_closed(void *context)
{
    return ((struct world *)context)->closed;
}

static bool has_message(void *context)
{
    return ((struct world *)context)->messages > 0;
}

/* Returns true once a complete frame has arrived. */
static bool is_answered(void *context)
{
    struct world *world = context;
    ssize_t size = recv(world->caller, world->answer + world->answer_size,
                        sizeof world->answer - world->answer_size, MSG_DONTWAIT);
    world->answer_size += size > 0 ? (size_t)size : 0;
    return world->answer_size >= 4 &&
           world->answer_size >= 4u + ((size_t)world->answer[2] << 8 | world->answer[3]);
}

/* Sends bytes as node 2, and waits for a frame of the node. */
static void ask(struct world *world, const char *bytes, size_t size)
{
    world->answer_size = 0;
    assert_int_equal(send(world->caller, bytes, size, MSG_NOSIGNAL), size);
    assert_true(loop_run_until(&world->loop, is_answered, world, WAIT_MS));
}

/* Expects keepalives while the message arrives. The caller closes a connection that is silent for
 * five seconds, and its own keepalives wait behind the message. */
static void test_a_slow_message_is_answered_on_its_way(void **state)
{
    (void)state;
    /* A frame with [2, cluster, from 2, to 1, disk, 1, "ssssssss", "0", ""]. */
    static const char greeting[] = "\0\0\0\x37\x99\x02\xc4\x10"
                                   "cccccccccccccccc\x02\x01\xc4\x10"
                                   "dddddddddddddddd\x01\xc4\x08ssssssss\xa1\x30\xc4";
    struct world world = {.now_ms = 1000000};
    const struct clock clock = {&world, read_clock, read_clock, NULL};
    struct codec_error error;
    struct peers_node nodes[2] = {{.node_id = 1}, {.node_id = 2}};
    assert_int_equal(uv_loop_init(&world.loop), 0);
    assert_int_equal(net_open(&world.loop, NULL, NULL, &world.net), CONCLAVE_OK);
    loop_free_address(nodes[0].address, sizeof nodes[0].address);
    loop_free_address(nodes[1].address, sizeof nodes[1].address);
    struct peers_config config = {.net = world.net,
                                  .node_id = 1,
                                  .disk = {.generation = 1, .start_count = 1},
                                  .program_version = "1",
                                  .nodes = nodes,
                                  .node_count = 2,
                                  .clock = &clock,
                                  .random = &random_system,
                                  .received = on_received,
                                  .context = &world};
    memset(config.cluster_id, 'c', sizeof config.cluster_id);
    assert_int_equal(peers_open(&config, &world.peers), CONCLAVE_OK);
    assert_int_equal(peers_listen(world.peers, nodes[0].address, &error), CONCLAVE_OK);
    world.caller = loop_connect(nodes[0].address);
    assert_true(world.caller >= 0);
    /* the terminating zero of `greeting` is part of the message */
    ask(&world, greeting, sizeof greeting);
    assert_memory_equal(world.answer + 4, "\x93\x02\xa2ok", 5);

    static const char *const parts[] = {"\0\0\0\7abc", "def"};
    for (unsigned i = 0; i < 2; i++) {
        world.now_ms += 2000;
        ask(&world, parts[i], i == 0 ? 7 : 3);
        assert_int_equal(world.answer_size, 4);
        assert_memory_equal(world.answer, "\0\0\0\0", 4);
        assert_int_equal(world.messages, 0);
    }
    assert_int_equal(send(world.caller, "g", 1, MSG_NOSIGNAL), 1);
    assert_true(loop_run_until(&world.loop, has_message, &world, WAIT_MS));

    assert_int_equal(close(world.caller), 0);
    peers_close(world.peers, on_closed, &world);
    assert_true(loop_run_until(&world.loop, is_closed, &world, WAIT_MS));
    net_close(world.net, on_closed, &world);
    loop_finish(&world.loop);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_slow_message_is_answered_on_its_way)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
