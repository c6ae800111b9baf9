/* A node that catches up asked for the same chunk every 50 ms, for ever, if its source was in a
 * later term. It cannot accept such a chunk, because the leader of its own term may lack the
 * entries in it. The source stays in the later term if it is cut off from the leader that the node
 * hears. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <raft.h>

#include "common/base/logger.h"
#include "node/consensus/raft/message.h"
#include "support/changes.h"

#define MEMBERS 100u

/* Moves a node to a later term by the vote request of a candidate that got a leadership transfer
 * and is gone. */
static void move_term(struct world *world, unsigned node, unsigned candidate)
{
    struct buffer bytes;
    const uint64_t term = world_status(world, node).term + 3;
    const struct raft_message message = {
        .type = RAFT_REQUEST_VOTE,
        .request_vote = {.term = term, .candidate_id = candidate, .disrupt_leader = true}};
    buffer_init(&bytes, LIMIT_PEER_FRAME_BYTES);
    message_write_raft(&bytes, &message);
    world_inject(world, candidate, node, buffer_slice(&bytes));
    buffer_close(&bytes);
    assert_true(world_status(world, node).term == term);
}

static bool has_all(struct world *world, void *context)
{
    const unsigned *nodes = context;
    return world_status(world, nodes[0]).applied_index ==
           world_status(world, nodes[1]).commit_index;
}

static void test_a_chunk_of_a_later_term_makes_the_node_change_its_source(void **state)
{
    (void)state;
    const struct world_config config = {
        .seed = 1, .node_count = 5, .catchup = {.behind_entries = 20, .chunk_bytes = 2000}};
    struct world *world = world_open(&config);
    world_start_all(world);
    unsigned leader = world_await_leader(world, 5000);
    assert_int_not_equal(leader, 0);
    unsigned behind = leader % 5 + 1;
    unsigned source = 1; /* a node that catches up asks its first follower first */
    while (source == leader || source == behind) {
        source++;
    }
    world_crash(world, behind);
    for (unsigned i = 0; i < MEMBERS; i++) {
        assert_true(changes_decide(world, leader));
    }
    world_run(world, 500);
    changes_split(world, CHANGES_NODE(source));
    world->cut[source][behind] = world->cut[behind][source] = false;
    move_term(world, source, leader);

    assert_int_equal(world_start(world, behind), CONCLAVE_OK);
    unsigned nodes[] = {behind, leader};
    assert_true(world_run_until(world, has_all, nodes, 5000));
    assert_int_equal(world_leader(world), leader);
    struct replica_status status = world_status(world, behind);
    assert_true(status.catchup.counts.chunks > 0 && status.catchup.counts.given_up == 0);
    assert_true(world_status(world, source).catchup.counts.served_chunks == 1);
    world_heal(world);
    assert_true(world_await_equal(world, 10000));
    assert_string_equal(world->broken, "");
    world_close(world);
}

/* Sends node 1 a chunk with one entry. */
static void answer(struct world *world, unsigned source, uint64_t term)
{
    struct buffer body;
    struct buffer message;
    static const uint8_t zeros[8];
    struct buffer entries;
    buffer_init(&entries, LIMIT_PEER_FRAME_BYTES);
    buffer_init(&body, LIMIT_PEER_FRAME_BYTES);
    buffer_init(&message, LIMIT_PEER_FRAME_BYTES);
    const struct message_catchup_chunk chunk = {.term = term,
                                                .first_index = REPLICA_BOOTSTRAP_ENTRIES + 1,
                                                .previous_term = 1,
                                                .commit_index = 100,
                                                .entry_count = 1};
    message_write_entry(&entries, term, RAFT_BARRIER, slice_of(zeros, sizeof zeros));
    message_write_catchup_body(&body, &chunk, buffer_slice(&entries));
    message_write_catchup_chunk(&message, buffer_slice(&body));
    world_inject(world, source, 1, buffer_slice(&message));
    buffer_close(&entries);
    buffer_close(&body);
    buffer_close(&message);
}

/* Tells node 1 as its leader that 100 entries are committed. */
static void lead(struct world *world, unsigned leader, uint64_t term)
{
    struct buffer message;
    buffer_init(&message, LIMIT_PEER_FRAME_BYTES);
    const struct raft_append_entries append = {.term = term,
                                               .prev_log_index = REPLICA_BOOTSTRAP_ENTRIES,
                                               .prev_log_term = 1,
                                               .leader_commit = 100};
    message_write_append(&message, &append, slice_of(NULL, 0), 0);
    world_inject(world, leader, 1, buffer_slice(&message));
    buffer_close(&message);
}

/* During an election, all sources may be in a later term than the node, until the node hears the
 * new leader. */
static void test_chunks_of_a_later_term_do_not_end_catch_up(void **state)
{
    (void)state;
    const struct world_config config = {
        .seed = 1, .node_count = 3, .catchup = {.behind_entries = 20}};
    struct world *world = world_open(&config);
    assert_int_equal(world_start(world, 1), CONCLAVE_OK);
    lead(world, 2, 5);
    assert_true(world_status(world, 1).catchup.active);
    answer(world, 3, 6);
    answer(world, 2, 6);
    world_run(world, 100);
    assert_true(world_status(world, 1).catchup.active);
    assert_int_equal(world_status(world, 1).last_index, REPLICA_BOOTSTRAP_ENTRIES);
    lead(world, 3, 6);
    world_run(world, 60); /* until node 1 asks another source */
    answer(world, 2, 6);
    assert_int_equal(world_status(world, 1).last_index, REPLICA_BOOTSTRAP_ENTRIES + 1);
    assert_true(world_status(world, 1).catchup.counts.given_up == 0);
    assert_string_equal(world->broken, "");
    world_close(world);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_chunk_of_a_later_term_makes_the_node_change_its_source),
        cmocka_unit_test(test_chunks_of_a_later_term_do_not_end_catch_up),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
