/* Tests how replicas check signatures: once for each command and node, not again in a rebuild, and
 * without blaming an honest node. A test that submits a forgery stands for the RPC server of a
 * lying node. The simulator and tests/process/test_lying_node.mjs have nodes that also accept their
 * forgeries.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "common/base/logger.h"
#include "common/codec/writer.h"
#include "node/consensus/core.h"
#include "support/packed.h"
#include "support/world.h"

#define TIMEOUT_MS UINT64_C(5000)
#define FINAL_MS   UINT64_C(3000) /* enough for a final checkpoint */

static struct world *world;
static struct buffer command;
static struct actor ann, forger;
static unsigned leader, follower, third;

static uint64_t not_after_ms(void)
{
    return world_wall_ms(world) + 3600000;
}

/* Submits `command`, which the node has found to be signed with the actor's key. */
static uint64_t submit(unsigned node, const struct actor *actor)
{
    struct envelope envelope;
    struct codec_error error;
    assert_int_equal(envelope_decode(&envelope, buffer_slice(&command), &error), CONCLAVE_OK);
    struct auth_verification verification = {.message = envelope.bytes, .valid = true};
    memcpy(verification.public_key, actor->key.public_key, AUTH_PUBLIC_KEY_BYTES);
    memcpy(verification.signature, envelope.signature.data, AUTH_SIGNATURE_BYTES);
    replica_note_signature(world->nodes[node].replica, &verification);
    envelope_close(&envelope);
    return world_submit(world, node, buffer_slice(&command), TIMEOUT_MS);
}

static void expect_reply(uint64_t token, const char *code)
{
    const struct world_answer *answer = world_await(world, token);
    assert_int_equal(answer->code, CONCLAVE_OK);
    assert_true(packed_is(answer->reply, "code", code));
}

static uint64_t admit(unsigned node, struct actor *author, const struct actor *member)
{
    actor_admit(author, &command, world->cluster_id, not_after_ms(), member);
    return submit(node, author);
}

static uint64_t vote(unsigned node, struct actor *voter)
{
    actor_vote(voter, &command, world->cluster_id, not_after_ms(), "none", "yes");
    return submit(node, voter);
}

static uint64_t set_checks(const char *name)
{
    struct buffer body;
    buffer_init(&body, 64);
    codec_write_map(&body, 1);
    codec_write_text(&body, "ballot_checks");
    codec_write_text(&body, name);
    actor_command(&world->chair, &command, world->cluster_id, not_after_ms(), "cluster.set",
                  buffer_slice(&body));
    buffer_close(&body);
    return submit(leader, &world->chair);
}

static uint64_t checks_of(unsigned node)
{
    const struct replica_metrics *metrics = replica_metrics(world->nodes[node].replica);
    return metric_value(&metrics->checks_received) + metric_value(&metrics->checks_ahead) +
           metric_value(&metrics->checks_applying);
}

static uint64_t forgeries(unsigned reporter, unsigned node)
{
    struct replica_status status;
    uint64_t count = 0;
    replica_status(world->nodes[reporter].replica, &status);
    for (unsigned i = 0; i < status.peer_count; i++) {
        count += status.peers[i].node_id == node ? status.peers[i].forgeries : 0;
    }
    return count;
}

static int set_up(void **state)
{
    const unsigned *rules = *state;
    world = world_open(&(struct world_config){.seed = 1, .node_count = 3, .rules = *rules});
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_init(&ann, "ann");
    actor_init(&forger, "stranger");
    memcpy(forger.id, world->chair.id, sizeof forger.id);
    forger.nonces = 1000;
    world_start_all(world);
    leader = world_await_leader(world, TIMEOUT_MS);
    follower = 1 + leader % 3;
    third = 1 + follower % 3;
    assert_true(leader != 0 && world_await_equal(world, TIMEOUT_MS));
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    assert_true(world_await_equal(world, TIMEOUT_MS)); /* the world compares the digests */
    assert_string_equal(world->broken, "");
    world_close(world);
    buffer_close(&command);
    return 0;
}

/* Lets each node receive three ballots. */
static void vote_everywhere(void)
{
    for (unsigned i = 0; i < 9; i++) {
        expect_reply(vote(1 + i % 3, &world->chair), "unknown_poll");
    }
    world_run(world, FINAL_MS);
}

static void each_node_checks_a_command_once(void **state)
{
    (void)state;
    vote_everywhere();
    for (unsigned node = 1; node <= 3; node++) {
        assert_int_equal(checks_of(node), 9);
        assert_int_equal(metric_value(&world->nodes[node].replica->metrics.checks_applying), 0);
    }
    expect_reply(set_checks("receiver"), "ok");
    assert_true(world_await_equal(world, TIMEOUT_MS));
    vote_everywhere();
    for (unsigned node = 1; node <= 3; node++) {
        assert_int_equal(checks_of(node), 9 + 1 + 3);
    }
}

static void a_node_that_is_far_behind_checks_each_command_once_and_ahead(void **state)
{
    (void)state;
    const unsigned entries = AHEAD_ENTRIES + 100;
    world_isolate(world, follower);
    for (unsigned i = 0; i < entries; i++) {
        expect_reply(vote(leader, &world->chair), "unknown_poll");
    }
    world_heal(world);
    assert_true(world_await_equal(world, 10 * TIMEOUT_MS));
    assert_int_equal(checks_of(follower), entries);
    assert_int_equal(metric_value(&world->nodes[follower].replica->metrics.checks_applying), 0);
}

static void the_leader_drops_a_forwarded_forgery(void **state)
{
    (void)state;
    uint64_t last_index = raft_last_index(&world->nodes[leader].replica->raft);
    assert_int_equal(world_await(world, admit(follower, &forger, &ann))->code,
                     CONCLAVE_NOT_SUPPORTED);
    assert_int_equal(world_await(world, admit(follower, &ann, &ann))->code, CONCLAVE_NOT_SUPPORTED);
    assert_int_equal(raft_last_index(&world->nodes[leader].replica->raft), last_index);
    assert_int_equal(forgeries(leader, follower), 2);
    assert_int_equal(forgeries(leader, third), 0);
    assert_int_equal(forgeries(third, leader), 0);
}

static void a_leader_that_lags_blames_nobody(void **state)
{
    (void)state;
    world->nodes[leader].slower_ms = 200;
    uint64_t admitted = admit(leader, &world->chair, &ann);
    world_run(world, 100);
    assert_true(world->nodes[follower].replica->state.applied_index >
                world->nodes[leader].replica->state.applied_index);
    expect_reply(vote(follower, &ann), "unknown_poll");
    expect_reply(admitted, "ok");
    assert_int_equal(forgeries(leader, follower), 0);
}

/* Otherwise a follower could get an honest leader blamed. */
static void a_ballot_behind_a_change_of_the_setting_is_checked(void **state)
{
    (void)state;
    expect_reply(set_checks("receiver"), "ok");
    world->disks = (struct world_disks){.write_min_ms = 100, .write_max_ms = 100};
    uint64_t set = set_checks("every_node");
    assert_int_equal(world_await(world, vote(follower, &forger))->code, CONCLAVE_NOT_SUPPORTED);
    expect_reply(set, "ok");
    assert_int_equal(forgeries(leader, follower), 1);
}

static void followers_name_and_replace_a_leader_that_proposes_a_forgery(void **state)
{
    (void)state;
    uint64_t term = world->nodes[leader].replica->leader_term;
    expect_reply(admit(leader, &forger, &ann), "bad_signature");
    world_run(world, FINAL_MS);
    assert_int_equal(forgeries(follower, leader), 1);
    assert_int_equal(forgeries(third, leader), 1);
    assert_true(world->nodes[follower].replica->leader_term > term);
    assert_int_not_equal(world_leader(world), leader);
    expect_reply(admit(follower, &world->chair, &ann), "ok");
}

/* Every member can get the code of a forgery into the log, by a wrong proof for a new key. */
static void only_a_forgery_explains_another_root(void **state)
{
    (void)state;
    static const uint8_t proof[AUTH_SIGNATURE_BYTES];
    struct replica *replica = world->nodes[leader].replica;
    struct buffer body;
    buffer_init(&body, 256);
    codec_write_map(&body, 2);
    codec_write_text(&body, "key");
    codec_write_bytes(&body, slice_of(ann.key.public_key, AUTH_PUBLIC_KEY_BYTES));
    codec_write_text(&body, "proof");
    codec_write_bytes(&body, slice_of(proof, sizeof proof));
    actor_command(&world->chair, &command, world->cluster_id, not_after_ms(), "member.add-key",
                  buffer_slice(&body));
    buffer_close(&body);
    expect_reply(submit(leader, &world->chair), "bad_signature");
    assert_true(replica->checkpoints.final.size < replica->tree.size);
    assert_false(blame_explains_root(replica, follower));

    /* After a crash a node no longer knows which entries had forgeries. */
    world_run(world, FINAL_MS);
    world_crash(world, follower);
    assert_int_equal(world_start(world, follower), CONCLAVE_OK);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    assert_false(blame_explains_root(world->nodes[follower].replica, leader));

    expect_reply(admit(leader, &forger, &ann), "bad_signature");
    assert_true(blame_explains_root(replica, follower));
}

static void an_ignored_leader_counts_as_silent(void **state)
{
    (void)state;
    const struct replica *replica = world->nodes[follower].replica;
    expect_reply(admit(leader, &forger, &ann), "bad_signature");
    world_run(world, 2 * (uint64_t)replica->config.election_ms);
    assert_true(blame_ignores(replica, leader));
    assert_false(contact_within(replica, leader, replica->config.election_ms));
}

/* A node that lags finds the forgery when another node leads. */
static void a_former_leader_is_named_but_not_ignored(void **state)
{
    (void)state;
    struct replica *replica = world->nodes[follower].replica;
    uint64_t term = raft_current_term(&replica->raft);
    world_crash(world, leader);
    expect_reply(admit(world_await_leader(world, TIMEOUT_MS), &world->chair, &ann), "ok");
    const struct machine_decided decided = {.author = slice_of_text("chair")};
    blame_entry(replica, 2, term, &decided);
    assert_int_equal(forgeries(follower, leader), 1);
    assert_false(blame_ignores(replica, leader));
    assert_int_equal(world_start(world, leader), CONCLAVE_OK);
}

/* The culprit's request may arrive after a final checkpoint has covered the forgery, and after the
 * honest node has restarted. */
static void a_late_false_checkpoint_quarantines_nobody(void **state)
{
    (void)state;
    expect_reply(admit(leader, &forger, &ann), "bad_signature");
    world_run(world, FINAL_MS);
    world_crash(world, follower);
    assert_int_equal(world_start(world, follower), CONCLAVE_OK);
    world_run(world, FINAL_MS);
    struct replica *replica = world->nodes[follower].replica;
    assert_int_equal(replica->checkpoints.final.size, replica->tree.size);
    replica->checkpoints.asked = (struct checkpoint_claim){.size = replica->tree.size};
    replica->checkpoints.asked_by = leader;
    world_run(world, FINAL_MS);
    assert_int_equal(replica->checkpoints.asked.size, 0);
    assert_false(replica->checkpoints.diverged);
}

/* Restarts a node with an empty state, and returns the number of its checks. */
static uint64_t rebuild(unsigned node)
{
    world_crash(world, node);
    world_wipe_state(world, node);
    assert_int_equal(world_start(world, node), CONCLAVE_OK);
    assert_true(world_await_equal(world, TIMEOUT_MS));
    return checks_of(node);
}

static void save_checked(unsigned node)
{
    world_run(world, FINAL_MS);
    world->nodes[node].checked = *replica_checked(world->nodes[node].replica);
}

static void a_rebuild_checks_only_forgeries_again(void **state)
{
    (void)state;
    vote_everywhere();
    assert_int_equal(rebuild(follower), 9);
    save_checked(follower);
    assert_int_equal(rebuild(follower), 0);
    expect_reply(admit(world_leader(world), &forger, &ann), "bad_signature");
    world_run(world, FINAL_MS);
    vote_everywhere();
    save_checked(follower);
    assert_int_equal(rebuild(follower), 1);
}

static void a_forgery_that_was_not_saved_is_checked_again(void **state)
{
    (void)state;
    save_checked(follower);
    expect_reply(admit(leader, &forger, &ann), "bad_signature");
    world_run(world, FINAL_MS);
    world_crash(world, follower);
    assert_int_equal(world_start(world, follower), CONCLAVE_OK);
    world_run(world, FINAL_MS);
    vote_everywhere();
    save_checked(follower);
    assert_int_equal(rebuild(follower), 1);
}

static void no_forgery_is_forgotten_if_there_are_many(void **state)
{
    (void)state;
    struct signature_checked checked = {.saved.index = 100000};
    for (uint64_t i = 1; i <= 3 * REPLICA_CHECKED_RANGES; i++) {
        checked_except(&checked, i * i, i * i);
    }
    for (uint64_t i = 1; i <= 3 * REPLICA_CHECKED_RANGES; i++) {
        assert_false(checked_covers(&checked, i * i));
    }
    assert_true(checked_covers(&checked, 100000));
    assert_false(checked_covers(&checked, 100001));
}

#define TEST(name_, rules_) \
    cmocka_unit_test_prestate_setup_teardown(name_, set_up, tear_down, &(unsigned){rules_})

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(each_node_checks_a_command_once, 5),
        TEST(a_node_that_is_far_behind_checks_each_command_once_and_ahead, 5),
        TEST(the_leader_drops_a_forwarded_forgery, 4),
        TEST(the_leader_drops_a_forwarded_forgery, 5),
        TEST(a_leader_that_lags_blames_nobody, 5),
        TEST(a_ballot_behind_a_change_of_the_setting_is_checked, 5),
        TEST(followers_name_and_replace_a_leader_that_proposes_a_forgery, 5),
        TEST(only_a_forgery_explains_another_root, 5),
        TEST(an_ignored_leader_counts_as_silent, 5),
        TEST(a_former_leader_is_named_but_not_ignored, 5),
        TEST(a_late_false_checkpoint_quarantines_nobody, 5),
        TEST(a_rebuild_checks_only_forgeries_again, 5),
        TEST(a_forgery_that_was_not_saved_is_checked_again, 5),
        cmocka_unit_test(no_forgery_is_forgotten_if_there_are_many),
    };
    logger_configure(LOGGER_ERROR, LOGGER_LOGFMT, 0);
    return auth_init() == CONCLAVE_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
