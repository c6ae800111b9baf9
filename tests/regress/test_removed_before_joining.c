/* A node that was added and removed again before it was in the Raft configuration stayed in the
 * list of peers, because no change of the configuration followed. The other nodes reported it as
 * not reached until the next change. Found by tests/process/test_release_client.mjs. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "support/packed.h"
#include "support/world.h"

#define TIMEOUT_MS UINT64_C(10000)
#define PERIOD_MS  120u /* longer than the leader waits between two changes of the configuration */

static uint64_t submit(struct world *world, const char *kind, const struct buffer *body)
{
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_command(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                  kind, buffer_slice(body));
    uint64_t token = world_submit(world, world_await_leader(world, TIMEOUT_MS),
                                  buffer_slice(&command), TIMEOUT_MS);
    buffer_close(&command);
    return token;
}

static void await_ok(struct world *world, uint64_t token)
{
    const struct world_answer *answer = world_await(world, token);
    assert_int_equal(answer->code, CONCLAVE_OK);
    assert_true(packed_is(answer->reply, "code", "ok"));
}

/* Submits the addition of a standby that never starts. */
static uint64_t add(struct world *world, unsigned node)
{
    const uint8_t secret[32] = {9};
    char address[32];
    struct buffer body;
    buffer_init(&body, 1024);
    codec_write_map(&body, 5);
    codec_write_text(&body, "id");
    codec_write_u64(&body, node);
    codec_write_text(&body, "peer");
    (void)snprintf(address, sizeof address, "127.0.0.1:%u", 7100 + node);
    codec_write_text(&body, address);
    codec_write_text(&body, "client");
    (void)snprintf(address, sizeof address, "127.0.0.1:%u", 7200 + node);
    codec_write_text(&body, address);
    codec_write_text(&body, "token");
    codec_write_bytes(&body, slice_of(secret, sizeof secret));
    codec_write_text(&body, "role");
    codec_write_text(&body, "standby");
    uint64_t token = submit(world, "node.add", &body);
    buffer_close(&body);
    return token;
}

static uint64_t remove_node(struct world *world, unsigned node)
{
    struct buffer body;
    buffer_init(&body, 64);
    codec_write_map(&body, 1);
    codec_write_text(&body, "id");
    codec_write_u64(&body, node);
    uint64_t token = submit(world, "node.remove", &body);
    buffer_close(&body);
    return token;
}

/* Returns whether all hosts were told of a fourth node. */
static bool all_have_four(struct world *world, void *context)
{
    (void)context;
    return world->nodes[1].role_count == 4 && world->nodes[2].role_count == 4 &&
           world->nodes[3].role_count == 4;
}

static bool three_are_reported(struct world *world, void *context)
{
    (void)context;
    return world->nodes[1].role_count == 3 && world->nodes[2].role_count == 3 &&
           world->nodes[3].role_count == 3;
}

static void test_a_removed_node_is_forgotten(void **state)
{
    (void)state;
    for (unsigned delay_ms = 0; delay_ms <= PERIOD_MS; delay_ms++) {
        const struct world_config config = {.seed = 1, .node_count = 3};
        struct world *world = world_open(&config);
        world_start_all(world);
        const unsigned first = 4;
        const unsigned second = 5;
        await_ok(world, add(world, first));
        assert_true(world_run_until(world, all_have_four, NULL, TIMEOUT_MS));
        await_ok(world, remove_node(world, first));
        world_run(world, delay_ms);
        await_ok(world, add(world, second));
        await_ok(world, remove_node(world, second));
        assert_true(world_run_until(world, three_are_reported, NULL, TIMEOUT_MS));
        world_close(world);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(test_a_removed_node_is_forgotten)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
