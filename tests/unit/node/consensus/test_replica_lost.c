/* Tests a node that has lost its log: it is removed from the configuration before it may create a
 * new one, it returns, and its new disk does not contradict what the lost one did. The test injects
 * what the node's process sends while it has no replica (node/daemon/lost_log.c).
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/auth/join.h"
#include "common/base/numbers.h"
#include "node/consensus/membership/contact.h"
#include "node/consensus/raft/message.h"
#include "support/world_lost.h"

struct fixture {
    struct world *world;
    unsigned victim; /* the node that lost its log */
    uint8_t token[JOIN_TOKEN_BYTES];
    uint8_t hash[AUTH_SHA256_BYTES];
    unsigned free_count; /* number of messages that allowed it to return */
    unsigned leader_id;
    uint64_t term, index; /* contents of the last one */
    /* whether the victim was a voter in the sender's configuration at that time */
    bool voted_then;
    unsigned granted; /* votes given by the victim */
    uint64_t answered_term;
};

static bool has_vote(const struct world_node *node, unsigned id)
{
    for (unsigned i = 0; i < node->role_count; i++) {
        if (node->roles[i].node_id == id) {
            return node->roles[i].voter;
        }
    }
    return false;
}

static void on_sent(void *context, unsigned from, unsigned to, struct slice bytes)
{
    struct fixture *fixture = context;
    struct message message;
    assert_int_equal(message_decode(&message, from, bytes), CONCLAVE_OK);
    if (message.type == MESSAGE_MAY_RETURN) {
        assert_int_equal(to, fixture->victim);
        assert_memory_equal(message.lost_log.token_hash.data, fixture->hash, sizeof fixture->hash);
        fixture->free_count++;
        fixture->leader_id = from;
        fixture->term = message.lost_log.term;
        fixture->index = message.lost_log.index;
        fixture->voted_then |= has_vote(&fixture->world->nodes[from], fixture->victim);
    }
    if (from == fixture->victim && message.type == MESSAGE_VOTE_RESULT) {
        fixture->granted += message.raft.request_vote_result.vote_granted;
    }
    if (from == fixture->victim && message.type == MESSAGE_APPEND_RESULT) {
        fixture->answered_term = message.raft.append_entries_result.term;
    }
    message_close(&message);
    /* All nodes stay connected, whatever old configurations the log has. */
    for (unsigned id = 1; id <= fixture->world->config.node_count; id++) {
        const struct world_node *node = &fixture->world->nodes[id];
        if (node->up && node->role_count != 0) {
            assert_int_equal(node->role_count, fixture->world->config.node_count);
        }
    }
}

/* Starts a cluster with the latest state machine version and some entries. The `victim`, a
 * follower, is down. */
static void open_fixture(struct fixture *fixture, uint64_t seed, unsigned node_count)
{
    const struct world_config config = {.seed = seed, .node_count = node_count, .rules = 3};
    *fixture = (struct fixture){.world = world_open(&config)};
    memset(fixture->token, 7, sizeof fixture->token);
    join_token_hash(slice_of(fixture->token, sizeof fixture->token), fixture->hash);
    struct world *world = fixture->world;
    world->watch.context = fixture;
    world->watch.sent = on_sent;
    world_start_all(world);
    unsigned leader = world_await_leader(world, 5000);
    assert_int_not_equal(leader, 0);
    fixture->victim = leader % node_count + 1;
    world_run(world, 500);
    world_crash(world, fixture->victim);
}

static void close_fixture(struct fixture *fixture)
{
    assert_string_equal(fixture->world->broken, "");
    world_close(fixture->world);
}

/* Sends to all nodes what a node without a replica sends. */
static void say_lost(struct fixture *fixture, unsigned node, unsigned times)
{
    struct world *world = fixture->world;
    struct buffer message;
    const struct message_lost_log lost_log = {
        .token_hash = slice_of(fixture->hash, sizeof fixture->hash)};
    buffer_init(&message, 256);
    message_write_lost_log(&message, MESSAGE_LOST_LOG, &lost_log);
    for (unsigned i = 0; i < times; i++) {
        for (unsigned id = 1; id <= world->config.node_count; id++) {
            if (id != node && world->nodes[id].up) {
                world_inject(world, node, id, buffer_slice(&message));
            }
        }
        world_run(world, 200);
    }
    buffer_close(&message);
}

static void come_back(struct fixture *fixture, uint64_t votes_after)
{
    const struct replica_return made = {
        .cluster_id = fixture->world->cluster_id,
        .node_id = fixture->victim,
        .token = slice_of(fixture->token, sizeof fixture->token),
        .leader_id = fixture->leader_id,
        .term = fixture->term,
        .votes_after = votes_after,
    };
    world_come_back(fixture->world, fixture->victim, &made);
    assert_int_equal(world_start(fixture->world, fixture->victim), CONCLAVE_OK);
}

static bool all_vote(struct world *world, void *context)
{
    const unsigned *victim = context;
    unsigned leader = world_leader(world);
    return leader != 0 && has_vote(&world->nodes[leader], *victim) &&
           has_vote(&world->nodes[*victim], *victim);
}

static enum conclave_code admitted(struct world *world, unsigned node, const char *id)
{
    struct actor member;
    actor_init(&member, id);
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_admit(&world->chair, &command, world->cluster_id, world_wall_ms(world) + DAY_MS / 2,
                &member);
    uint64_t token = world_submit(world, node, buffer_slice(&command), 5000);
    buffer_close(&command);
    return world_await(world, token)->code;
}

static void test_a_node_returns_with_a_new_log(void **state)
{
    (void)state;
    for (unsigned node_count = 3; node_count <= 5; node_count += 2) {
        struct fixture fixture;
        open_fixture(&fixture, node_count, node_count);
        struct world *world = fixture.world;
        say_lost(&fixture, fixture.victim, 20);
        assert_true(fixture.free_count > 0);
        assert_false(fixture.voted_then);
        for (unsigned node = 1; node <= node_count; node++) {
            assert_true(node == fixture.victim ||
                        replica_peer_repairs(world->nodes[node].replica, fixture.victim));
        }
        come_back(&fixture, fixture.index);
        assert_true(world_run_until(world, all_vote, &fixture.victim, 20000));
        assert_true(world_await_equal(world, 20000));
        assert_false(
            replica_peer_repairs(world->nodes[world_leader(world)].replica, fixture.victim));
        /* The node really votes: with as many others down as possible, its vote is needed. */
        for (unsigned gone = 1; gone <= node_count / 2; gone++) {
            world_crash(world, (fixture.victim + gone - 1) % node_count + 1);
        }
        unsigned leader = world_await_leader(world, 10000);
        assert_int_not_equal(leader, 0);
        assert_int_equal(admitted(world, leader, "one"), CONCLAVE_OK);
        close_fixture(&fixture);
    }
}

/* Every node loses its log in turn, including the leader. A node that reads the log from the
 * beginning passes configurations without other nodes, one of which leads now. */
static void test_every_node_loses_its_log_in_turn(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 17, 3);
    struct world *world = fixture.world;
    for (unsigned round = 0; round < 6; round++) {
        fixture.free_count = 0;
        fixture.voted_then = false;
        say_lost(&fixture, fixture.victim, 25);
        assert_true(fixture.free_count > 0);
        assert_false(fixture.voted_then);
        come_back(&fixture, fixture.index);
        assert_true(world_run_until(world, all_vote, &fixture.victim, 20000));
        assert_true(world_await_equal(world, 20000));
        fixture.victim = round % 2 == 0 ? world_leader(world) : world_leader(world) % 3 + 1;
        memset(fixture.token, (int)round + 10, sizeof fixture.token);
        join_token_hash(slice_of(fixture.token, sizeof fixture.token), fixture.hash);
        world_crash(world, fixture.victim);
    }
    close_fixture(&fixture);
}

/* The state accepts the disk that belongs to the token, and no other. */
static void test_vouching(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 11, 3);
    struct replica *replica = fixture.world->nodes[world_leader(fixture.world)].replica;
    struct slice token = slice_of(fixture.token, sizeof fixture.token);
    uint8_t disk_id[REPLICA_DISK_BYTES], other_token[JOIN_TOKEN_BYTES] = {8};
    replica_disk_of_token(token, disk_id);
    assert_false(replica_vouches_again(replica, fixture.victim, token, disk_id, 0));
    say_lost(&fixture, fixture.victim, 20);
    replica = fixture.world->nodes[world_leader(fixture.world)].replica;
    assert_true(replica_vouches_again(replica, fixture.victim, token, disk_id, 0));
    assert_false(replica_vouches_again(replica, fixture.victim % 3 + 1, token, disk_id, 0));
    assert_false(replica_vouches_again(replica, fixture.victim,
                                       slice_of(other_token, sizeof other_token), disk_id, 0));
    disk_id[0] ^= 1;
    assert_false(replica_vouches_again(replica, fixture.victim, token, disk_id, 0));
    close_fixture(&fixture);
}

/* A node that was away while another one lost its log does not have the token of the new disk yet.
 * It accepts the new disk until its own log has all entries that were committed when the disk was
 * made. */
static void test_vouching_by_a_node_that_was_away(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 19, 5);
    struct world *world = fixture.world;
    unsigned away = fixture.victim % 5 + 1;
    struct replica *replica = world->nodes[away].replica;
    struct slice token = slice_of(fixture.token, sizeof fixture.token);
    uint8_t disk_id[REPLICA_DISK_BYTES], old_id[REPLICA_DISK_BYTES],
        old_token[JOIN_TOKEN_BYTES] = {8};
    replica_disk_of_token(token, disk_id);
    replica_disk_of_token(slice_of(old_token, sizeof old_token), old_id);
    world_isolate(world, away);
    say_lost(&fixture, fixture.victim, 20);
    assert_true(fixture.free_count > 0);
    assert_true(replica_vouches_again(replica, fixture.victim, token, disk_id, fixture.index));
    assert_false(replica_vouches_again(replica, fixture.victim, token, disk_id, 0));
    assert_false(replica_vouches_again(replica, fixture.victim, token, old_id, fixture.index));
    world_heal(world);
    assert_true(world_await_equal(world, 20000));
    assert_true(replica_vouches_again(replica, fixture.victim, token, disk_id, 0));
    /* The disk of an earlier loss, restored from a copy. */
    assert_false(replica_vouches_again(
        replica, fixture.victim, slice_of(old_token, sizeof old_token), old_id, fixture.index));
    close_fixture(&fixture);
}

/* After a power failure a node rebuilds its state. Its log has the token of the new disk, but its
 * state does not have it yet. */
static void test_vouching_while_the_state_is_rebuilt(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 20, 3);
    struct world *world = fixture.world;
    struct slice token = slice_of(fixture.token, sizeof fixture.token);
    uint8_t disk_id[REPLICA_DISK_BYTES];
    replica_disk_of_token(token, disk_id);
    say_lost(&fixture, fixture.victim, 20);
    assert_true(fixture.free_count > 0);
    unsigned other = 6 - fixture.victim - world_leader(world);
    world_crash(world, other);
    world_wipe_state(world, other);
    assert_int_equal(world_start(world, other), CONCLAVE_OK);
    struct replica_status status;
    replica_status(world->nodes[other].replica, &status);
    assert_true(status.commit_index >= fixture.index && status.applied_index < fixture.index);
    assert_true(replica_vouches_again(world->nodes[other].replica, fixture.victim, token, disk_id,
                                      fixture.index));
    close_fixture(&fixture);
}

/* A single report counts for nothing. A node that reports a lost log for a moment and then works
 * again stays. */
static void test_said_once(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 12, 3);
    say_lost(&fixture, fixture.victim, 2);
    world_run(fixture.world, 5000);
    assert_int_equal(fixture.free_count, 0);
    assert_int_equal(world_start(fixture.world, fixture.victim), CONCLAVE_OK);
    assert_true(world_run_until(fixture.world, all_vote, &fixture.victim, 20000));
    close_fixture(&fixture);
}

/* A delayed message from before the loss does not make the node count as up. Otherwise its leader
 * could take votes that are needed. */
static void test_late_messages_are_no_sign_of_life(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 18, 3);
    struct world *world = fixture.world;
    unsigned leader = world_leader(world);
    const struct replica *replica = world->nodes[leader].replica;
    struct buffer late;
    buffer_init(&late, 64);
    const struct message_log_held held = {.term = 1, .index = 1};
    message_write_log_held(&late, &held);
    world_inject(world, fixture.victim, leader, buffer_slice(&late));
    assert_true(contact_within(replica, fixture.victim, 600));
    say_lost(&fixture, fixture.victim, 1);
    world_inject(world, fixture.victim, leader, buffer_slice(&late));
    assert_false(contact_within(replica, fixture.victim, 600));
    world_run(world, 3000);
    world_inject(world, fixture.victim, leader, buffer_slice(&late));
    assert_true(contact_within(replica, fixture.victim, 600));
    buffer_close(&late);
    close_fixture(&fixture);
}

/* Two of three nodes lose their logs. None is removed, and the remaining one has everything that
 * was acknowledged. */
static void test_two_of_three(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 13, 3);
    struct world *world = fixture.world;
    unsigned leader = world_leader(world);
    assert_int_equal(admitted(world, leader, "one"), CONCLAVE_OK);
    unsigned other = 6 - leader - fixture.victim;
    uint64_t last_index = log_last_index(world->nodes[leader].log);
    world_crash(world, other);
    for (unsigned i = 0; i < 20; i++) {
        say_lost(&fixture, fixture.victim, 1);
        say_lost(&fixture, other, 1);
    }
    assert_int_equal(fixture.free_count, 0);
    assert_true(has_vote(&world->nodes[leader], other));
    assert_true(has_vote(&world->nodes[leader], fixture.victim));
    assert_true(log_last_index(world->nodes[leader].log) >= last_index);
    close_fixture(&fixture);
}

static void test_rules_without_internal_commands(void **state)
{
    (void)state;
    const struct world_config config = {.seed = 14, .node_count = 3};
    struct fixture fixture = {.world = world_open(&config)};
    fixture.world->watch = (struct world_watch){.context = &fixture, .sent = on_sent};
    world_start_all(fixture.world);
    unsigned leader = world_await_leader(fixture.world, 5000);
    fixture.victim = leader % 3 + 1;
    world_crash(fixture.world, fixture.victim);
    say_lost(&fixture, fixture.victim, 20);
    assert_int_equal(fixture.free_count, 0);
    assert_true(has_vote(&fixture.world->nodes[leader], fixture.victim));
    close_fixture(&fixture);
}

/* The new disk has an empty log. It votes for nobody, and rejects leaders of terms before the one
 * that it was sent. */
static void test_the_new_disk_keeps_quiet(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 15, 3);
    struct world *world = fixture.world;
    say_lost(&fixture, fixture.victim, 20);
    assert_true(fixture.free_count > 0);
    world_isolate(world, fixture.victim);
    come_back(&fixture, fixture.index);
    struct buffer bytes;
    buffer_init(&bytes, 1024);
    unsigned other = fixture.victim % 3 + 1;
    struct raft_message vote = {.type = RAFT_REQUEST_VOTE};
    vote.request_vote = (struct raft_request_vote){.version = 2,
                                                   .term = fixture.term + 1,
                                                   .candidate_id = other,
                                                   .last_log_index = fixture.index,
                                                   .last_log_term = fixture.term,
                                                   .disrupt_leader = true};
    message_write_raft(&bytes, &vote);
    world_inject(world, other, fixture.victim, buffer_slice(&bytes));
    assert_int_equal(fixture.granted, 0);
    buffer_clear(&bytes);
    const struct raft_append_entries append = {.term = fixture.term - 1, .leader_commit = 1};
    message_write_append(&bytes, &append, slice_of(NULL, 0), 0);
    world_inject(world, other, fixture.victim, buffer_slice(&bytes));
    assert_int_equal(fixture.answered_term, fixture.term);
    world_run(world, 5000); /* it does not stand for election either, although it is alone */
    struct replica_status status;
    replica_status(world->nodes[fixture.victim].replica, &status);
    assert_int_equal(status.term, fixture.term);
    assert_int_equal(status.state, REPLICA_FOLLOWER);
    buffer_close(&bytes);
    world_heal(world);
    assert_true(world_run_until(world, all_vote, &fixture.victim, 20000));
    close_fixture(&fixture);
}

/* It is killed repeatedly while it fetches the log, and continues after its last stored entry. */
static void test_a_returning_node_is_killed_repeatedly(void **state)
{
    (void)state;
    struct fixture fixture;
    open_fixture(&fixture, 16, 3);
    struct world *world = fixture.world;
    for (unsigned i = 0; i < 20; i++) {
        char id[8];
        snprintf(id, sizeof id, "m%u", i);
        assert_int_equal(admitted(world, world_leader(world), id), CONCLAVE_OK);
    }
    say_lost(&fixture, fixture.victim, 20);
    come_back(&fixture, fixture.index);
    for (unsigned ms = 1; ms < 60; ms += 7) {
        world_run(world, ms);
        world_crash(world, fixture.victim);
        assert_int_equal(world_start(world, fixture.victim), CONCLAVE_OK);
    }
    assert_true(world_run_until(world, all_vote, &fixture.victim, 20000));
    assert_true(world_await_equal(world, 20000));
    close_fixture(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_node_returns_with_a_new_log),
        cmocka_unit_test(test_every_node_loses_its_log_in_turn),
        cmocka_unit_test(test_vouching),
        cmocka_unit_test(test_vouching_by_a_node_that_was_away),
        cmocka_unit_test(test_vouching_while_the_state_is_rebuilt),
        cmocka_unit_test(test_said_once),
        cmocka_unit_test(test_late_messages_are_no_sign_of_life),
        cmocka_unit_test(test_two_of_three),
        cmocka_unit_test(test_rules_without_internal_commands),
        cmocka_unit_test(test_the_new_disk_keeps_quiet),
        cmocka_unit_test(test_a_returning_node_is_killed_repeatedly),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
