/* Tests how a returning node learns from a third node about a node that was added in its absence.
 * Three meshes use real sockets on loopback. Node 1 was away, and finds nodes 2 and 3. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <cmocka.h>

#include <stdlib.h>
#include <string.h>

#include "common/net/peers.h"
#include "support/loop.h"

#define WAIT_MS 60000u
#define NODES   3u

struct fixture {
    uv_loop_t loop;
    struct net *net;
    struct peers_node nodes[NODES];
    struct peers *peers[NODES];
    unsigned closed;
    uint64_t removed; /* id of a node that was reported as removed; 0: none */
};

static void on_received(void *context, uint64_t node_id, struct slice message)
{
    (void)context;
    (void)node_id;
    (void)message;
}

static bool on_removed(void *context, uint64_t node_id)
{
    return ((const struct fixture *)context)->removed == node_id;
}

static int setup(void **state)
{
    struct fixture *fixture = calloc(1, sizeof *fixture);
    assert_non_null(fixture);
    assert_int_equal(uv_loop_init(&fixture->loop), 0);
    assert_int_equal(net_open(&fixture->loop, NULL, NULL, &fixture->net), CONCLAVE_OK);
    for (unsigned i = 0; i < NODES; i++) {
        fixture->nodes[i].node_id = i + 1;
        loop_free_address(fixture->nodes[i].address, sizeof fixture->nodes[i].address);
    }
    *state = fixture;
    return 0;
}

/* Starts node i + 1, which knows the first `count` nodes. */
static void start(struct fixture *fixture, unsigned i, unsigned count)
{
    struct codec_error error;
    struct peers_config config = {.net = fixture->net,
                                  .node_id = i + 1,
                                  .program_version = "1.2.3",
                                  .nodes = fixture->nodes,
                                  .node_count = count,
                                  .clock = &clock_system,
                                  .random = &random_system,
                                  .received = on_received,
                                  .removed = on_removed,
                                  .context = fixture};
    memset(config.disk.id, '1' + (int)i, sizeof config.disk.id);
    config.disk.generation = config.disk.start_count = 1;
    assert_int_equal(peers_open(&config, &fixture->peers[i]), CONCLAVE_OK);
    assert_int_equal(peers_listen(fixture->peers[i], fixture->nodes[i].address, &error),
                     CONCLAVE_OK);
    peers_start(fixture->peers[i]);
}

static void on_closed(void *context)
{
    ((struct fixture *)context)->closed++;
}

static bool all_closed(void *context)
{
    return ((struct fixture *)context)->closed == NODES;
}

static void on_net_closed(void *context)
{
    (void)context;
}

static int teardown(void **state)
{
    struct fixture *fixture = *state;
    for (unsigned i = 0; i < NODES; i++) {
        peers_close(fixture->peers[i], on_closed, fixture);
    }
    assert_true(loop_run_until(&fixture->loop, all_closed, fixture, WAIT_MS));
    net_close(fixture->net, on_net_closed, NULL);
    loop_finish(&fixture->loop);
    free(fixture);
    return 0;
}

static bool first_two_talk(void *context)
{
    const struct fixture *fixture = context;
    return peers_reaches(fixture->peers[0], 2) && peers_reaches(fixture->peers[1], 1);
}

static bool first_and_third_talk(void *context)
{
    const struct fixture *fixture = context;
    return peers_reaches(fixture->peers[0], 3) && peers_reaches(fixture->peers[2], 1);
}

static bool third_is_refused(void *context)
{
    struct peers_status status[LIMIT_NODES];
    const struct fixture *fixture = context;
    return peers_status(fixture->peers[2], status) == 2 && status[0].error == NET_UNAUTHORISED;
}

static void test_a_node_is_learned_from_an_answer(void **state)
{
    struct fixture *fixture = *state;
    start(fixture, 1, 3);
    start(fixture, 2, 3);
    start(fixture, 0, 2);
    assert_true(loop_run_until(&fixture->loop, first_and_third_talk, fixture, WAIT_MS));
    peers_set_nodes(fixture->peers[0], fixture->nodes, 2); /* an old configuration */
    assert_true(peers_reaches(fixture->peers[0], 3));
    peers_set_nodes(fixture->peers[0], fixture->nodes, 3);
    peers_set_nodes(fixture->peers[0], fixture->nodes, 2); /* node 3 has been removed since */
    assert_false(peers_reaches(fixture->peers[0], 3));
}

/* Node 1 was connected before node 3 joined, and its log does not have that change yet. */
static void test_a_node_is_learned_after_it_has_connected(void **state)
{
    struct fixture *fixture = *state;
    start(fixture, 0, 2);
    start(fixture, 1, 2);
    assert_true(loop_run_until(&fixture->loop, first_two_talk, fixture, WAIT_MS));
    peers_set_nodes(fixture->peers[1], fixture->nodes, 3);
    start(fixture, 2, 3);
    assert_true(loop_run_until(&fixture->loop, first_and_third_talk, fixture, WAIT_MS));
}

/* Node 2 is behind, and names a removed node. */
static void test_a_removed_node_is_refused(void **state)
{
    struct fixture *fixture = *state;
    struct peers_status status[LIMIT_NODES];
    fixture->removed = 3;
    start(fixture, 1, 3);
    start(fixture, 0, 2);
    start(fixture, 2, 3);
    assert_true(loop_run_until(&fixture->loop, first_two_talk, fixture, WAIT_MS));
    assert_true(loop_run_until(&fixture->loop, third_is_refused, fixture, WAIT_MS));
    assert_int_equal(peers_status(fixture->peers[0], status), 1);
}

/* Nodes 1 and 3 know each other's former addresses, and node 2 knows the current ones. */
static void test_a_moved_node_is_found_at_its_new_address(void **state)
{
    struct fixture *fixture = *state;
    const struct peers_node first = fixture->nodes[0], third = fixture->nodes[2];
    start(fixture, 1, 3);
    loop_free_address(fixture->nodes[0].address, sizeof fixture->nodes[0].address);
    start(fixture, 2, 3);
    fixture->nodes[0] = first;
    loop_free_address(fixture->nodes[2].address, sizeof fixture->nodes[2].address);
    start(fixture, 0, 3);
    fixture->nodes[2] = third;
    assert_true(loop_run_until(&fixture->loop, first_and_third_talk, fixture, WAIT_MS));
}

/* Node 1 reads in its log that node 3 was removed after node 2 had named it. Node 3 was in no
 * configuration that node 1 has used, so peers_set_nodes is not called. */
static void test_a_learned_node_is_dropped_when_the_log_removes_it(void **state)
{
    struct fixture *fixture = *state;
    start(fixture, 1, 3);
    start(fixture, 2, 3);
    start(fixture, 0, 2);
    assert_true(loop_run_until(&fixture->loop, first_and_third_talk, fixture, WAIT_MS));
    fixture->removed = 3;
    assert_true(loop_run_until(&fixture->loop, third_is_refused, fixture, WAIT_MS));
    assert_false(peers_reaches(fixture->peers[0], 3));
}

int main(void)
{
#define TEST(name) cmocka_unit_test_setup_teardown(name, setup, teardown)
    const struct CMUnitTest tests[] = {
        TEST(test_a_node_is_learned_from_an_answer),
        TEST(test_a_node_is_learned_after_it_has_connected),
        TEST(test_a_moved_node_is_found_at_its_new_address),
        TEST(test_a_removed_node_is_refused),
        TEST(test_a_learned_node_is_dropped_when_the_log_removes_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
