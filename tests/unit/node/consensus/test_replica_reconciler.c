/* Tests nodes that are added and removed by a chair's commands: joining, promotion, demotion,
 * replacement, removal of the leader, and leaders that die in between. The virtual world checks its
 * invariants after every event.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/codec/writer.h"
#include "node/consensus/core.h"
#include "support/log_memory.h"
#include "unit/support/nodes_fixture.h"

static void test_join_and_promote(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 1, 3);
    nodes_add(&fixture, 4, "voter", 0, "ok");
    nodes_await(&fixture, "1v 2v 3v 4s"); /* it is down, so it gets no vote */
    unsigned node = world_add(fixture.world);
    assert_int_equal(node, 4);
    assert_int_equal(world_start(fixture.world, node), CONCLAVE_OK);
    nodes_await(&fixture, "1v 2v 3v 4v");
    assert_true(world_await_equal(fixture.world, PATIENT_MS));
    /* The new node really votes: with two of the old nodes down there is no majority, with one
     * there is. */
    world_crash(fixture.world, 1);
    nodes_add(&fixture, 5, "standby", 0, "ok");
    nodes_await(&fixture, "1v 2v 3v 4v 5s");
    assert_int_equal(world_add(fixture.world), 5);
    assert_int_equal(world_start(fixture.world, 5), CONCLAVE_OK);
    world_run(fixture.world, 2000);
    nodes_await(&fixture, "1v 2v 3v 4v 5s"); /* it was added as a standby, so it stays one */
    nodes_change(&fixture, "node.update", 5, "voter", "ok");
    nodes_await(&fixture, "1v 2v 3v 4v 5v");
    nodes_close(&fixture);
}

static void test_a_joiner_restarts(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 2, 3);
    nodes_add(&fixture, 4, "voter", 0, "ok");
    assert_int_equal(world_add(fixture.world), 4);
    assert_int_equal(world_start(fixture.world, 4), CONCLAVE_OK);
    world_crash(fixture.world, 4); /* before it has any entry */
    assert_int_equal(world_start(fixture.world, 4), CONCLAVE_OK);
    world_run(fixture.world, 60);
    world_crash(fixture.world, 4);
    assert_int_equal(world_start(fixture.world, 4), CONCLAVE_OK);
    nodes_await(&fixture, "1v 2v 3v 4v");
    nodes_close(&fixture);
}

static void test_remove_the_leader(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 3, 3);
    unsigned leader = world_leader(fixture.world);
    nodes_change(&fixture, "node.remove", leader, NULL, "ok");
    nodes_await(&fixture, leader == 1 ? "2v 3v" : leader == 2 ? "1v 3v" : "1v 2v");
    assert_int_not_equal(world_leader(fixture.world), leader);
    nodes_change(&fixture, "node.remove", world_leader(fixture.world), NULL, "last_voter");
    nodes_change(&fixture, "node.remove", leader, NULL, "unknown_node");
    nodes_add(&fixture, leader, "voter", 0, "duplicate_id"); /* an id is never used again */
    unsigned next = world_leader(fixture.world);
    struct replica *replica = fixture.world->nodes[next].replica;
    assert_true(replica_has_removed(replica, leader));
    assert_false(replica_has_removed(replica, next));
    /* A restored cluster may reuse a node id while the state still belongs to the former
     * cluster. */
    replica->cluster_id[0] ^= 1;
    assert_false(replica_has_removed(replica, leader));
    replica->cluster_id[0] ^= 1;
    nodes_close(&fixture);
}

static bool leads_of_two(struct world *world, void *context)
{
    const unsigned *not_this = context;
    unsigned leader = world_leader(world);
    return leader != 0 && leader != *not_this;
}

/* A leader that is to leave offers leadership to each voter in turn. A node whose log is longer
 * than the leader's, because of entries that were never committed, cannot accept (Ongaro, section
 * 3.10). Found by simulator seed 200643: the leader offered it to that node for ever, and nothing
 * was decided meanwhile. */
static void test_a_transfer_target_that_cannot_lead(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 3, 3);
    struct world *world = fixture.world;
    unsigned old = world_leader(world), next = old % 3 + 1, third = next % 3 + 1;
    world_crash(world, third);
    nodes_change(&fixture, "node.remove", next, NULL,
                 "ok"); /* waits, because no majority would be up */
    world_run(world, 500);
    world_isolate(world, old);
    for (unsigned i = 0; i < 3; i++) { /* stored in its log, but not committed */
        nodes_body(&fixture, "node.lead", old, NULL);
        (void)world_submit(world, old, buffer_slice(&fixture.command), TIMEOUT_MS);
        world_run(world, 20);
    }
    assert_int_equal(world_start(world, third), CONCLAVE_OK);
    assert_true(world_run_until(world, leads_of_two, &old, TIMEOUT_MS));
    assert_int_equal(world_leader(world), next);
    assert_true(log_last_index(world->nodes[old].log) > log_last_index(world->nodes[next].log));
    world_crash(world, third);
    world_heal(world);
    world_run(world, 1000); /* the old leader follows, as far as the new leader's log goes */
    assert_int_equal(world_leader(world), next);
    assert_true(log_last_index(world->nodes[old].log) > log_last_index(world->nodes[next].log));
    assert_int_equal(world_start(world, third), CONCLAVE_OK);
    char wanted[16];
    snprintf(wanted, sizeof wanted, "%uv %uv", old < third ? old : third,
             old < third ? third : old);
    nodes_await(&fixture, wanted);
    nodes_close(&fixture);
}

static void test_replace_a_dead_node(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 4, 3);
    unsigned dead = world_leader(fixture.world) % 3 + 1;
    world_crash(fixture.world, dead);
    nodes_add(&fixture, 4, "voter", dead, "ok");
    world_run(fixture.world, 2000);
    /* There is no replacement yet, so the dead node keeps its vote. */
    nodes_await(&fixture, "1v 2v 3v 4s");
    assert_int_equal(world_add(fixture.world), 4);
    assert_int_equal(world_start(fixture.world, 4), CONCLAVE_OK);
    nodes_await(&fixture, dead == 1 ? "2v 3v 4v" : dead == 2 ? "1v 3v 4v" : "1v 2v 4v");
    nodes_close(&fixture);
}

/* A leader that never had contact with the dead node can replace it, too. */
static void test_replace_a_node_without_contact_to_the_leader(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 5, 3);
    unsigned dead = world_leader(fixture.world);
    world_crash(fixture.world, dead);
    world_await_leader(fixture.world, PATIENT_MS);
    nodes_add(&fixture, 4, "voter", dead, "ok");
    assert_int_equal(world_add(fixture.world), 4);
    assert_int_equal(world_start(fixture.world, 4), CONCLAVE_OK);
    nodes_await(&fixture, dead == 1 ? "2v 3v 4v" : dead == 2 ? "1v 3v 4v" : "1v 2v 4v");
    nodes_close(&fixture);
}

/* Grows from three to five nodes and shrinks again. The leader is killed at every step. */
static void test_grow_and_shrink(void **state)
{
    (void)state;
    for (uint64_t seed = 10; seed < 20; seed++) {
        struct nodes_fixture fixture;
        nodes_open(&fixture, seed, 3);
        for (unsigned node = 4; node <= 5; node++) {
            nodes_add(&fixture, node, "voter", 0, "ok");
            assert_int_equal(world_add(fixture.world), node);
            assert_int_equal(world_start(fixture.world, node), CONCLAVE_OK);
            unsigned leader = world_await_leader(fixture.world, PATIENT_MS);
            world_run(fixture.world, seed % 5 * 40);
            world_crash(fixture.world, leader);
            assert_int_equal(world_start(fixture.world, leader), CONCLAVE_OK);
        }
        nodes_await(&fixture, "1v 2v 3v 4v 5v");
        for (unsigned node = 1; node <= 2; node++) {
            nodes_change(&fixture, "node.remove", node, NULL, "ok");
            unsigned leader = world_await_leader(fixture.world, PATIENT_MS);
            world_run(fixture.world, seed % 7 * 30);
            world_crash(fixture.world, leader);
            assert_int_equal(world_start(fixture.world, leader), CONCLAVE_OK);
        }
        nodes_await(&fixture, "3v 4v 5v");
        nodes_close(&fixture);
    }
}

static void test_refusals(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 5, 3);
    nodes_add(&fixture, 2, "voter", 0, "duplicate_id");
    nodes_add(&fixture, 4, "king", 0, "bad_value");
    nodes_add(&fixture, 4, "standby", 1, "bad_value"); /* a standby replaces nobody */
    nodes_add(&fixture, 4, "voter", 9, "unknown_node");
    nodes_change(&fixture, "node.update", 7, "voter", "unknown_node");
    nodes_change(&fixture, "node.update", 3, "standby", "ok");
    nodes_change(&fixture, "node.update", 2, "standby", "last_voter");
    nodes_change(&fixture, "node.remove", 2, NULL, "last_voter");
    nodes_await(&fixture, "1v 2v 3s");
    nodes_close(&fixture);
}

/* A node that was added as a voter but never started can be removed, even if there is only one
 * voter, or if one of two is leaving. A real voter stays until another one votes. */
static void test_a_voter_that_never_joined_is_removed(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 6, 1);
    nodes_add(&fixture, 2, "voter", 0, "ok");
    nodes_await(&fixture, "1v 2s");
    nodes_change(&fixture, "node.remove", 2, NULL, "last_voter");
    nodes_force_out(&fixture, 2, "ok");
    nodes_await(&fixture, "1v");
    nodes_force_out(&fixture, 1, "last_voter");
    nodes_close(&fixture);

    nodes_open(&fixture, 7, 3);
    nodes_add(&fixture, 4, "voter", 0, "ok"); /* it is never started */
    nodes_change(&fixture, "node.remove", 3, NULL, "ok");
    nodes_await(&fixture, "1v 2v 4s");
    nodes_force_out(&fixture, 2, "ok");
    nodes_force_out(&fixture, 4, "ok");
    nodes_await(&fixture, "1v 2v");
    world_run(fixture.world, 2000);
    nodes_await(&fixture, "1v 2v");
    assert_int_equal(world_add(fixture.world), 4); /* an id without a node */
    nodes_add(&fixture, 5, "voter", 0, "ok");
    assert_int_equal(world_add(fixture.world), 5);
    assert_int_equal(world_start(fixture.world, 5), CONCLAVE_OK);
    nodes_await(&fixture, "1v 5v");
    nodes_close(&fixture);
}

static bool another_leads(struct world *world, void *context)
{
    const unsigned *old = context;
    unsigned leader = world_leader(world);
    return leader != 0 && leader != *old;
}

/* Two of five nodes are dead. One of them got its vote last, and the present leader has had no
 * contact with it. It may not know of its vote, so it must be removed before any other change. */
static void lose_two_of_five(struct nodes_fixture *fixture)
{
    struct world *world = fixture->world;
    nodes_add(fixture, 5, "voter", 0, "ok");
    assert_int_equal(world_add(world), 5);
    assert_int_equal(world_start(world, 5), CONCLAVE_OK);
    nodes_await(fixture, "1v 2v 3v 4v 5v");
    assert_true(world_await_equal(world, PATIENT_MS));
    world_crash(world, 5);
    unsigned old = world_leader(world);
    if (old != 1) {
        replica_transfer(world->nodes[old].replica);
        assert_true(world_run_until(world, another_leads, &old, PATIENT_MS));
    }
    world_crash(world, 1);
    assert_int_not_equal(world_await_leader(world, PATIENT_MS), 0);
    world_run(world, 2000);
}

static void test_remove_two_dead_nodes(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 12, 4);
    lose_two_of_five(&fixture);
    nodes_change(&fixture, "node.remove", 1, NULL, "ok");
    nodes_change(&fixture, "node.remove", 5, NULL, "ok");
    nodes_await(&fixture, "2v 3v 4v");
    nodes_close(&fixture);
}

struct moved {
    unsigned node;
    const char *address;
};

/* Returns true if all nodes that are up connect to the node's new address. */
static bool is_dialled_there(struct world *world, void *context)
{
    const struct moved *moved = context;
    for (unsigned by = 1; by <= 3; by++) {
        const struct world_node *node = &world->nodes[by];
        if (node->up && (node->role_count < moved->node ||
                         strcmp(node->roles[moved->node - 1].address, moved->address) != 0)) {
            return false;
        }
    }
    return true;
}

static void move(struct nodes_fixture *fixture, const struct moved *moved)
{
    struct buffer body;
    buffer_init(&body, 256);
    codec_write_map(&body, 2);
    codec_write_text(&body, "id");
    codec_write_u64(&body, moved->node);
    codec_write_text(&body, "peer");
    codec_write_text(&body, moved->address);
    nodes_sign(fixture, "node.update", &body);
    nodes_decide(fixture, "ok");
}

/* A node has a new address, so no other node can reach it. After the command they connect to the
 * new one. The node keeps its vote, and the change does not need its log. */
static void test_a_node_moves(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open_rules(&fixture, 9, 3, 4);
    struct world *world = fixture.world;
    const struct moved moved = {.node = world_leader(world) % 3 + 1, .address = "10.0.0.9:7101"};
    world_crash(world, moved.node);
    nodes_add(&fixture, 4, "standby", 0, "ok"); /* an entry that it lacks */
    move(&fixture, &moved);
    assert_true(world_run_until(world, is_dialled_there, (void *)(uintptr_t)&moved, PATIENT_MS));
    nodes_await(&fixture, "1v 2v 3v 4s");
    assert_int_equal(world_start(world, moved.node), CONCLAVE_OK);
    assert_true(world_run_until(world, is_dialled_there, (void *)(uintptr_t)&moved, PATIENT_MS));
    assert_true(world_await_equal(world, PATIENT_MS));
    nodes_close(&fixture);
}

/* The newest voter gets a new address before the leader knows whether it has received its vote. The
 * new address must be used all the same, because the node can only be reached there. */
static void test_the_last_voter_moves(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open_rules(&fixture, 16, 3, 4);
    struct world *world = fixture.world;
    const struct moved moved = {.node = 4, .address = "10.0.0.9:7101"};
    nodes_add(&fixture, moved.node, "voter", 0, "ok");
    assert_int_equal(world_add(world), moved.node);
    assert_int_equal(world_start(world, moved.node), CONCLAVE_OK);
    nodes_await(&fixture, "1v 2v 3v 4v");
    assert_true(world_await_equal(world, PATIENT_MS));
    world_isolate(world, moved.node);
    unsigned old = world_await_leader(world, PATIENT_MS);
    replica_transfer(world->nodes[old].replica);
    assert_true(world_run_until(world, another_leads, &old, PATIENT_MS));
    move(&fixture, &moved);
    assert_true(world_run_until(world, is_dialled_there, (void *)(uintptr_t)&moved, PATIENT_MS));
    nodes_add(&fixture, 5, "standby", 0, "ok");
    world_run(world, 2000);
    nodes_await(&fixture, "1v 2v 3v 4v"); /* any other change waits for it as before */
    world_heal(world);
    nodes_await(&fixture, "1v 2v 3v 4v 5s");
    nodes_close(&fixture);
}

/* Two nodes exchange their addresses. No command may give a node the address of another one, so one
 * of the two is first sent to an unused address. All three commands are decided before the leader
 * changes the configuration. */
static void test_two_exchange_addresses(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open_rules(&fixture, 15, 3, 4);
    struct world *world = fixture.world;
    char former[2][LIMIT_ADDRESS_BYTES + 1];
    for (unsigned i = 0; i < 2; i++) {
        snprintf(former[i], sizeof former[i], "%s", world->nodes[1].roles[i].address);
    }
    const struct moved first = {.node = 1, .address = former[1]};
    const struct moved second = {.node = 2, .address = former[0]};
    move(&fixture, &(const struct moved){.node = 1, .address = "10.0.0.9:7101"});
    move(&fixture, &second);
    move(&fixture, &first);
    assert_true(world_run_until(world, is_dialled_there, (void *)(uintptr_t)&first, PATIENT_MS));
    assert_true(world_run_until(world, is_dialled_there, (void *)(uintptr_t)&second, PATIENT_MS));
    assert_true(world_await_equal(world, PATIENT_MS));
    nodes_close(&fixture);
}

/* A node that is requested as leader but cannot lead, here because of a full disk, is not tried for
 * ever, because nothing is decided during each attempt. */
static void test_a_wish_that_cannot_be_met(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 14, 3);
    struct world *world = fixture.world;
    const unsigned leader = world_leader(world), wanted = leader % 3 + 1;
    log_memory_fill(world->nodes[wanted].log, true, false);
    nodes_change(&fixture, "node.lead", wanted, NULL, "ok");
    world_run(world, 30000);
    assert_int_equal(world_leader(world), leader);
    for (unsigned i = 0; i < 600; i++) {
        struct replica_status status;
        world_run(world, 100);
        replica_status(world->nodes[leader].replica, &status);
        assert_int_equal(status.leader_id, leader);
    }
    nodes_close(&fixture);
}

/* A chair requests a leader that cannot lead, and then another one. The attempts with the first
 * must not count for the second. */
static void test_another_wish(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 14, 3);
    struct world *world = fixture.world;
    unsigned leader = world_leader(world);
    const unsigned full = leader % 3 + 1, wanted = full % 3 + 1;
    log_memory_fill(world->nodes[full].log, true, false);
    nodes_change(&fixture, "node.lead", full, NULL, "ok");
    world_run(world, 15000);
    assert_int_equal(world_leader(world), leader);
    nodes_change(&fixture, "node.lead", wanted, NULL, "ok");
    assert_true(world_run_until(world, another_leads, &leader, PATIENT_MS));
    assert_int_equal(world_leader(world), wanted);
    nodes_close(&fixture);
}

/* A removed machine serves again as another node with the same address. The old node must leave
 * first, because no configuration has an address twice. */
static void test_an_address_is_used_again(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 11, 3);
    struct world *world = fixture.world;
    const unsigned leader = world_leader(world), other = leader % 3 + 1, gone = other % 3 + 1;
    world_crash(world, other);
    nodes_change(&fixture, "node.remove", gone, NULL,
                 "ok"); /* waits, because no majority would be up */
    nodes_add_at(&fixture, 4, gone, "voter", "ok");
    world_run(world, 1000);
    assert_int_equal(world_start(world, other), CONCLAVE_OK);
    char wanted[32];
    snprintf(wanted, sizeof wanted, "%uv %uv 4s", leader < other ? leader : other,
             leader < other ? other : leader);
    nodes_await(&fixture, wanted);
    nodes_close(&fixture);
}

/* A full configuration must lose the removed node before a new one with its address can join. */
static void test_the_last_place_is_used_again(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open(&fixture, 13, LIMIT_NODES);
    struct world *world = fixture.world;
    const unsigned leader = world_leader(world);
    for (unsigned i = 1; i <= 3; i++) {
        world_crash(world, 1 + (leader - 1 + i) % LIMIT_NODES);
    }
    const unsigned gone = 1 + (leader - 1 + 4) % LIMIT_NODES;
    nodes_change(&fixture, "node.remove", gone, NULL,
                 "ok"); /* waits, because no majority would be up */
    nodes_add(&fixture, LIMIT_NODES + 1, "standby", 0, "ok");
    world_run(world, 1000);
    for (unsigned i = 1; i <= 3; i++) {
        assert_int_equal(world_start(world, 1 + (leader - 1 + i) % LIMIT_NODES), CONCLAVE_OK);
    }
    world_run(world, 5000);
    const struct world_node *node = &world->nodes[world_leader(world)];
    assert_int_equal(node->role_count, LIMIT_NODES);
    assert_int_equal(node->roles[LIMIT_NODES - 1].node_id, LIMIT_NODES + 1);
    nodes_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_node_moves),
        cmocka_unit_test(test_the_last_voter_moves),
        cmocka_unit_test(test_two_exchange_addresses),
        cmocka_unit_test(test_a_wish_that_cannot_be_met),
        cmocka_unit_test(test_another_wish),
        cmocka_unit_test(test_an_address_is_used_again),
        cmocka_unit_test(test_the_last_place_is_used_again),
        cmocka_unit_test(test_join_and_promote),
        cmocka_unit_test(test_a_joiner_restarts),
        cmocka_unit_test(test_remove_the_leader),
        cmocka_unit_test(test_a_transfer_target_that_cannot_lead),
        cmocka_unit_test(test_replace_a_dead_node),
        cmocka_unit_test(test_replace_a_node_without_contact_to_the_leader),
        cmocka_unit_test(test_remove_two_dead_nodes),
        cmocka_unit_test(test_grow_and_shrink),
        cmocka_unit_test(test_refusals),
        cmocka_unit_test(test_a_voter_that_never_joined_is_removed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
