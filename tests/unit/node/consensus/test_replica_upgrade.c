/* Tests upgrades of the state machine version: which nodes are asked, which prevent the upgrade,
 * and what happens to a node whose program does not support the version. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "node/consensus/core.h"
#include "node/consensus/propose/batch.h"
#include "node/consensus/propose/upgrade.h"
#include "support/packed.h"
#include "support/world.h"

#define TIMEOUT_MS UINT64_C(5000)

struct fixture {
    struct world *world;
    struct buffer command;
    unsigned leader;
};

static void open_fixture(struct fixture *fixture, const struct world_config *config,
                         const uint32_t state_version_max[4])
{
    fixture->world = world_open(config);
    buffer_init(&fixture->command, LIMIT_FRAME_BYTES);
    for (unsigned node = 1; node <= 3; node++) {
        fixture->world->nodes[node].state_version_max = state_version_max[node];
    }
    world_start_all(fixture->world);
    fixture->leader = world_await_leader(fixture->world, 3000);
    assert_int_not_equal(fixture->leader, 0);
}

static void close_fixture(struct fixture *fixture)
{
    assert_string_equal(fixture->world->broken, "");
    world_close(fixture->world);
    buffer_close(&fixture->command);
}

static uint32_t rules_of(const struct fixture *fixture, unsigned node)
{
    struct replica_status status;
    replica_status(fixture->world->nodes[node].replica, &status);
    return status.state_version;
}

static const struct world_answer *ask(struct fixture *fixture, unsigned node, uint64_t rules)
{
    struct world *world = fixture->world;
    actor_upgrade(&world->chair, &fixture->command, world->cluster_id,
                  world_wall_ms(world) + DAY_MS / 2, rules);
    return world_await(world,
                       world_submit(world, node, buffer_slice(&fixture->command), TIMEOUT_MS));
}

static void admit(struct fixture *fixture, const char *id)
{
    struct actor member;
    struct world *world = fixture->world;
    actor_init(&member, id);
    actor_admit(&world->chair, &fixture->command, world->cluster_id,
                world_wall_ms(world) + DAY_MS / 2, &member);
    const struct world_answer *answer = world_await(
        world, world_submit(world, fixture->leader, buffer_slice(&fixture->command), TIMEOUT_MS));
    assert_int_equal(answer->code, CONCLAVE_OK);
    assert_true(packed_is(answer->reply, "code", "ok"));
}

static enum conclave_code note_version(void *context, uint64_t index, const struct log_entry *entry)
{
    (void)index;
    uint32_t *version = context;
    struct batch batch;
    *version = 0;
    if (entry->type == LOG_ENTRY_COMMAND) {
        assert_int_equal(batch_decode(&batch, entry->data), CONCLAVE_OK);
        *version = batch.version;
        batch_close(&batch);
    }
    return CONCLAVE_OK;
}

/* Returns the batch version of the last entry in a node's log; 0 if it is not a batch. */
static uint32_t last_version(const struct fixture *fixture, unsigned node)
{
    uint32_t version;
    struct log *log = fixture->world->nodes[node].log;
    uint64_t last = log_last_index(log);
    assert_int_equal(log_read(log, last, last, note_version, &version), CONCLAVE_OK);
    return version;
}

static void refused(const struct fixture *fixture, const struct world_answer *answer,
                    const char *sentence)
{
    char text[MESSAGE_SENTENCE_BYTES + 1] = "";
    assert_int_equal(answer->state, WORLD_ANSWERED);
    assert_int_equal(answer->code, CONCLAVE_NOT_SUPPORTED);
    assert_true(answer->reply.size > 0 && answer->reply.size < sizeof text);
    memcpy(text, answer->reply.data, answer->reply.size);
    assert_string_equal(text, sentence);
    assert_int_equal(rules_of(fixture, fixture->leader), 2);
}

static void all_go_over(void **state)
{
    (void)state;
    struct fixture fixture;
    const struct world_config config = {.seed = 1, .node_count = 3};
    open_fixture(&fixture, &config, (const uint32_t[4]){0});
    admit(&fixture, "ada");
    assert_int_equal(last_version(&fixture, fixture.leader), 1);
    unsigned follower = fixture.leader % 3 + 1;
    const struct world_answer *answer = ask(&fixture, follower, 3); /* the follower forwards it */
    assert_int_equal(answer->code, CONCLAVE_OK);
    assert_true(packed_is(answer->reply, "code", "ok"));
    assert_true(world_await_equal(fixture.world, 5000));
    for (unsigned node = 1; node <= 3; node++) {
        assert_int_equal(rules_of(&fixture, node), 3);
        assert_int_equal(last_version(&fixture, node), 2);
    }
    admit(&fixture, "bob");
    assert_int_equal(last_version(&fixture, fixture.leader), 2);
    assert_true(packed_is(ask(&fixture, fixture.leader, 3)->reply, "code", "bad_value"));
    close_fixture(&fixture);
}

static void nodes_that_prevent_the_upgrade_are_named(void **state)
{
    (void)state;
    struct fixture fixture;
    const struct world_config config = {.seed = 2, .node_count = 3};
    open_fixture(&fixture, &config, (const uint32_t[4]){0, 0, 0, 2});
    for (unsigned attempt = 0; fixture.leader == 3 && attempt < 20; attempt++) {
        replica_transfer(fixture.world->nodes[3].replica);
        world_run(fixture.world, 1000);
        fixture.leader = world_await_leader(fixture.world, 3000);
    }
    assert_int_not_equal(fixture.leader, 3);
    unsigned follower = 3 - fixture.leader;
    static const char old[] =
        "state machine version 3 needs every node: node 3 (127.0.0.1:7103) supports version 2: "
        "install a conclaved that supports version 3 there and restart it";
    struct log *log = fixture.world->nodes[fixture.leader].log;
    admit(&fixture, "ada");
    uint64_t last = log_last_index(log);
    refused(&fixture, ask(&fixture, fixture.leader, 3), old);
    refused(&fixture, ask(&fixture, follower, 3), old);
    assert_int_equal(log_last_index(log), last); /* not in the log */

    replica_peer_lost(fixture.world->nodes[fixture.leader].replica, 3);
    refused(&fixture, ask(&fixture, fixture.leader, 3),
            "state machine version 3 needs every node: node 3 (127.0.0.1:7103) is not connected: "
            "start it");
    replica_peer_runs(fixture.world->nodes[fixture.leader].replica, 3, 7);
    refused(&fixture, ask(&fixture, fixture.leader, 9),
            "state machine version 9 needs every node: node 1 (127.0.0.1:7101) supports version 8, "
            "node 2 "
            "(127.0.0.1:7102) supports version 8, node 3 (127.0.0.1:7103) supports version 7: "
            "install a conclaved that supports version 9 there and restart it");
    admit(&fixture, "bob"); /* everything else continues */
    close_fixture(&fixture);
}

/* With seven nodes, the largest number, no name is truncated, however long the addresses are. */
static void many_in_the_way_are_named(void **state)
{
    (void)state;
    struct fixture fixture;
    const struct world_config config = {.seed = 5, .node_count = 7};
    open_fixture(&fixture, &config, (const uint32_t[4]){0});
    admit(&fixture, "ada");
    struct replica *leader = fixture.world->nodes[fixture.leader].replica;
    replica_peer_lost(leader, fixture.leader % 7 + 1);
    char text[MESSAGE_SENTENCE_BYTES] = "state machine version 9 needs every node: ";
    for (unsigned node = 1; node <= 7; node++) {
        if (node != fixture.leader % 7 + 1) {
            size_t size = strlen(text);
            (void)snprintf(text + size, sizeof text - size,
                           "%snode %u (127.0.0.1:710%u) supports version 8",
                           text[size - 1] == ' ' ? "" : ", ", node, node);
        }
    }
    size_t size = strlen(text);
    (void)snprintf(text + size, sizeof text - size,
                   ": install a conclaved that supports version 9 there and restart it; "
                   "node %u (127.0.0.1:710%u) is not connected: start it",
                   fixture.leader % 7 + 1, fixture.leader % 7 + 1);
    refused(&fixture, ask(&fixture, fixture.leader, 9), text);

    char *addresses[7];
    static char address[] = "[2001:0db8:0000:0000:0000:ff00:0042:8329]:65535";
    for (unsigned i = 0; i < 7; i++) {
        addresses[i] = leader->raft.configuration.servers[i].address;
        leader->raft.configuration.servers[i].address = address;
        replica_peer_runs(leader, leader->raft.configuration.servers[i].id, 8);
    }
    const struct world_answer *answer = ask(&fixture, fixture.leader, 9);
    for (unsigned i = 0; i < 7; i++) {
        leader->raft.configuration.servers[i].address = addresses[i];
    }
    refused(&fixture, answer,
            "state machine version 9 needs every node: node 1 supports version 8, node 2 supports "
            "version 8, "
            "node 3 supports version 8, node 4 supports version 8, node 5 supports version 8, node "
            "6 supports version 8, "
            "node 7 supports version 8: install a conclaved that supports version 9 there and "
            "restart it");
    close_fixture(&fixture);
}

/* The node was believed to support the version. It stops at the entry and applies nothing. */
static void an_old_node_stops(void **state)
{
    (void)state;
    struct fixture fixture;
    const struct world_config config = {.seed = 3, .node_count = 3};
    open_fixture(&fixture, &config, (const uint32_t[4]){0});
    unsigned old = fixture.leader % 3 + 1;
    struct world *world = fixture.world;
    world_crash(world, old);
    world->nodes[old].state_version_max = 2;
    assert_int_equal(world_start(world, old), CONCLAVE_OK);
    world_run(world, 500);
    replica_peer_runs(world->nodes[fixture.leader].replica, old, 3);
    assert_true(packed_is(ask(&fixture, fixture.leader, 3)->reply, "code", "ok"));
    world_run(world, 2000);
    assert_int_equal(world->nodes[old].failure, CONCLAVE_BAD_VERSION);
    assert_int_equal(rules_of(&fixture, fixture.leader), 3);

    /* After a restart it stops again. With a program that supports the version it continues. */
    world_crash(world, old);
    enum conclave_code code = world_start(world, old);
    if (code == CONCLAVE_OK) {
        world_run(world, 2000);
        code = world->nodes[old].failure;
        world_crash(world, old);
    }
    assert_int_equal(code, CONCLAVE_BAD_VERSION);
    world->nodes[old].state_version_max = 0;
    assert_int_equal(world_start(world, old), CONCLAVE_OK);
    admit(&fixture, "ada");
    assert_true(world_await_equal(world, 5000));
    assert_int_equal(rules_of(&fixture, old), 3);

    /* With the old program again, and a state of the later version, the start is refused. */
    world_crash(world, old);
    world->nodes[old].state_version_max = 2;
    assert_int_equal(world_start(world, old), CONCLAVE_BAD_VERSION);
    close_fixture(&fixture);
}

static void internal_commands_need_version_3_and_a_leader(void **state)
{
    (void)state;
    struct fixture fixture;
    const struct slice internal_command = slice_of_text("\x91\x01");
    const struct world_config config = {.seed = 4, .node_count = 3};
    open_fixture(&fixture, &config, (const uint32_t[4]){0});
    struct replica *leader = fixture.world->nodes[fixture.leader].replica;
    struct replica *follower = fixture.world->nodes[fixture.leader % 3 + 1].replica;
    assert_int_equal(batch_internal_command(follower, internal_command), CONCLAVE_NOT_LEADER);
    assert_int_equal(batch_internal_command(leader, internal_command), CONCLAVE_BAD_VERSION);
    close_fixture(&fixture);
}

static void a_cluster_begins_with_later_rules(void **state)
{
    (void)state;
    struct fixture fixture;
    const struct world_config config = {.seed = 5, .node_count = 3, .rules = 3};
    open_fixture(&fixture, &config, (const uint32_t[4]){0});
    assert_int_equal(rules_of(&fixture, fixture.leader), 3);
    admit(&fixture, "ada");
    assert_int_equal(last_version(&fixture, fixture.leader), 2);
    close_fixture(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(all_go_over),
        cmocka_unit_test(nodes_that_prevent_the_upgrade_are_named),
        cmocka_unit_test(many_in_the_way_are_named),
        cmocka_unit_test(an_old_node_stops),
        cmocka_unit_test(internal_commands_need_version_3_and_a_leader),
        cmocka_unit_test(a_cluster_begins_with_later_rules),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
