/* Rules of Raft that only the library implements. libraft 0.15.0, which is in Debian 12, broke the
 * first one: it committed entries of earlier terms by counting replicas. A build with another
 * version of the library must not bring this fault back. The sections are those of Ongaro,
 * "Consensus: Bridging Theory and Practice". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <raft.h>

#include "common/base/logger.h"
#include "node/consensus/raft/message.h"
#include "support/world.h"

#define BOOTSTRAP REPLICA_BOOTSTRAP_ENTRIES
#define OLD_TERM  5u

static struct buffer bytes;
static bool granted; /* node 1's last answer to a vote request */
static unsigned answers;

static void note_vote(void *context, unsigned from, unsigned to, struct slice sent)
{
    struct message message;
    (void)context;
    (void)to;
    assert_int_equal(message_decode(&message, from, sent), CONCLAVE_OK);
    if (message.type == MESSAGE_VOTE_RESULT) {
        granted = message.raft.request_vote_result.vote_granted;
        answers++;
    }
    message_close(&message);
}

static struct replica_status status_of(struct world *world)
{
    struct replica_status status;
    replica_status(world->nodes[1].replica, &status);
    return status;
}

static void inject(struct world *world, unsigned from)
{
    assert_int_equal(bytes.status, CONCLAVE_OK);
    world_inject(world, from, 1, buffer_slice(&bytes));
    buffer_clear(&bytes);
}

/* Opens a cluster of three in which only node 1 runs. Its log has one entry of an earlier term
 * after genesis. */
static struct world *open_world(void)
{
    static const uint8_t zeros[8];
    const struct world_config config = {.seed = 1, .node_count = 3};
    struct world *world = world_open(&config);
    struct buffer entries;
    buffer_init(&entries, LIMIT_PEER_FRAME_BYTES);
    buffer_init(&bytes, LIMIT_PEER_FRAME_BYTES);
    world->watch.sent = note_vote;
    answers = 0;
    assert_int_equal(world_start(world, 1), CONCLAVE_OK);
    message_write_entry(&entries, OLD_TERM, RAFT_BARRIER, slice_of(zeros, sizeof zeros));
    const struct raft_append_entries append = {.term = OLD_TERM,
                                               .prev_log_index = BOOTSTRAP,
                                               .prev_log_term = 1,
                                               .leader_commit = BOOTSTRAP};
    message_write_append(&bytes, &append, buffer_slice(&entries), 1);
    buffer_close(&entries);
    inject(world, 2);
    world_run(world, 50);
    assert_int_equal(status_of(world).last_index, BOOTSTRAP + 1);
    return world;
}

static void close_world(struct world *world)
{
    assert_string_equal(world->broken, "");
    world_close(world);
    buffer_close(&bytes);
}

static bool stands(struct world *world, void *context)
{
    (void)context;
    return status_of(world).state == REPLICA_CANDIDATE;
}

static void grant(struct world *world, bool pre_vote)
{
    const struct raft_message message = {
        .type = RAFT_REQUEST_VOTE_RESULT,
        .request_vote_result = {
            .term = status_of(world).term + pre_vote, .vote_granted = true, .pre_vote = pre_vote}};
    message_write_raft(&bytes, &message);
    inject(world, 2);
}

static void acknowledge(struct world *world, uint64_t index)
{
    const struct raft_message message = {
        .type = RAFT_APPEND_ENTRIES_RESULT,
        .append_entries_result = {.term = status_of(world).term, .last_log_index = index}};
    message_write_raft(&bytes, &message);
    inject(world, 2);
}

/* Section 3.6.2, figure 3.7: an entry of an earlier term may be lost although a majority has it. */
static void test_entries_of_earlier_terms_are_not_committed_by_counting(void **state)
{
    (void)state;
    struct world *world = open_world();
    assert_true(world_run_until(world, stands, NULL, 5000));
    grant(world, true);
    grant(world, false);
    assert_int_equal(status_of(world).state, REPLICA_LEADER);
    world_run(world, 50);
    /* the log now has an entry of the leader's own term */
    assert_int_equal(status_of(world).last_index, BOOTSTRAP + 2);
    acknowledge(world, BOOTSTRAP + 1);
    assert_int_equal(status_of(world).commit_index, BOOTSTRAP);
    assert_false(status_of(world).ready);
    acknowledge(world, BOOTSTRAP + 2);
    assert_int_equal(status_of(world).commit_index, BOOTSTRAP + 2);
    assert_true(status_of(world).ready);
    close_world(world);
}

static bool votes_for(struct world *world, unsigned candidate, uint64_t term, uint64_t last_index,
                      uint64_t last_term)
{
    unsigned before = answers;
    const struct raft_message message = {.type = RAFT_REQUEST_VOTE,
                                         .request_vote = {.term = term,
                                                          .candidate_id = candidate,
                                                          .last_log_index = last_index,
                                                          .last_log_term = last_term,
                                                          .disrupt_leader = true}};
    message_write_raft(&bytes, &message);
    inject(world, candidate);
    assert_int_equal(answers, before + 1);
    return granted;
}

/* Sections 3.4, 3.6.1 and 3.8: a node gives one vote in a term, and none to a candidate with an
 * older log. */
static void test_a_node_votes_once_in_a_term_and_for_no_older_log(void **state)
{
    (void)state;
    struct world *world = open_world();
    /* a longer log with an older last term */
    assert_false(votes_for(world, 2, 7, BOOTSTRAP + 9, OLD_TERM - 1));
    assert_false(votes_for(world, 2, 7, BOOTSTRAP, OLD_TERM)); /* a shorter log */
    assert_true(votes_for(world, 2, 7, BOOTSTRAP + 1, OLD_TERM));
    assert_false(votes_for(world, 3, 7, BOOTSTRAP + 9, OLD_TERM + 1));
    world_crash(world, 1);
    assert_int_equal(world_start(world, 1), CONCLAVE_OK);
    assert_false(votes_for(world, 3, 7, BOOTSTRAP + 9, OLD_TERM + 1));
    assert_true(votes_for(world, 2, 7, BOOTSTRAP + 1, OLD_TERM));
    assert_false(votes_for(world, 3, 6, BOOTSTRAP + 9, OLD_TERM + 1));
    assert_true(votes_for(world, 3, 8, BOOTSTRAP + 9, OLD_TERM + 1));
    close_world(world);
}

int main(void)
{
    logger_configure(LOGGER_OFF, LOGGER_LOGFMT, 0);
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_entries_of_earlier_terms_are_not_committed_by_counting),
        cmocka_unit_test(test_a_node_votes_once_in_a_term_and_for_no_older_log),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
