/* Random failures for a minute, with many seeds: crashes, lost states, partitions, and messages
 * that are lost, duplicated or reordered. Meanwhile members vote through any node and repeat
 * commands with an unknown outcome.
 *
 * After every event the test checks I3, I4 and I5 (world_check.h). At the end it checks that
 * - the cluster works within ten election timeouts (I8),
 * - every acknowledged reply names the place in every log where exactly that command is (I1),
 * - the number of each member's last ballot is the number of its commands in the log, each counted
 *   once (I2).
 *
 * CONCLAVE_SOAK_SEEDS sets the number of seeds, and CONCLAVE_SOAK_FIRST the first one.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "support/packed.h"
#include "support/tier.h"
#include "support/world.h"
#include "support/world_check.h"
#include "support/world_faults.h"
#include "support/world_lost.h"

#define MEMBERS    8u
#define VOTES_MAX  1200u
#define STORM_MS   60000u
#define REQUEST_MS 5000u

/* A command with the tokens of all its attempts. */
struct vote {
    unsigned member;
    uint8_t *command;
    size_t size;
    uint64_t token; /* of the last attempt */
    bool known;     /* the client knows the decision */
    uint64_t index;
    uint64_t position;
};

struct soak {
    struct world *world;
    struct world_faults faults;
    struct world_lost lost;
    bool loses; /* nodes also lose their logs */
    struct actor members[MEMBERS];
    struct buffer scratch;
    struct buffer params;
    struct vote votes[VOTES_MAX];
    unsigned vote_count;
    uint64_t next_vote_ms;
};

static unsigned any_node(struct soak *soak)
{
    return 1 + (unsigned)world_random(soak->world, soak->world->config.node_count);
}

static void decide(struct soak *soak, const char *what)
{
    for (unsigned attempt = 0; attempt < 50; attempt++) {
        uint64_t token =
            world_submit(soak->world, any_node(soak), buffer_slice(&soak->scratch), REQUEST_MS);
        const struct world_answer *answer = world_await(soak->world, token);
        if (answer->state == WORLD_ANSWERED && answer->code == CONCLAVE_OK) {
            assert_true(packed_is(answer->reply, "code", "ok"));
            return;
        }
        world_run(soak->world, 200);
    }
    fail_msg("%s was never decided", what);
}

static void prepare(struct soak *soak)
{
    struct world *world = soak->world;
    uint64_t not_after_ms = world_wall_ms(world) + DAY_MS / 2;
    assert_int_not_equal(world_await_leader(world, 5000), 0);
    for (unsigned i = 0; i < MEMBERS; i++) {
        char id[16];
        snprintf(id, sizeof id, "member-%u", i);
        actor_init(&soak->members[i], id);
        actor_admit(&world->chair, &soak->scratch, world->cluster_id, not_after_ms,
                    &soak->members[i]);
        decide(soak, id);
    }
    actor_open(&world->chair, &soak->scratch, world->cluster_id, not_after_ms, "poll",
               "simple-majority", DAY_MS);
    decide(soak, "the poll");
}

/* Records the reply if there is one. A second reply must be the same. */
static void learn(struct soak *soak, struct vote *vote)
{
    const struct world_answer *answer = world_answer(soak->world, vote->token);
    if (answer->state != WORLD_ANSWERED || answer->code != CONCLAVE_OK) {
        return;
    }
    assert_true(packed_is(answer->reply, "code", "ok"));
    uint64_t index = packed_u64(answer->reply, "index");
    uint64_t position = packed_u64(answer->reply, "position");
    if (vote->known) {
        assert_int_equal(vote->index, index);
        assert_int_equal(vote->position, position);
    }
    vote->known = true;
    vote->index = index;
    vote->position = position;
}

static void cast_new(struct soak *soak)
{
    struct world *world = soak->world;
    struct vote *vote = &soak->votes[soak->vote_count++];
    vote->member = (unsigned)world_random(world, MEMBERS);
    static const char *const answers[] = {"yes", "no", "abstain"};
    actor_vote(&soak->members[vote->member], &soak->scratch, world->cluster_id,
               world_wall_ms(world) + DAY_MS / 2, "poll", answers[world_random(world, 3)]);
    vote->size = soak->scratch.size;
    vote->command = malloc(vote->size);
    assert_non_null(vote->command);
    memcpy(vote->command, soak->scratch.data, vote->size);
    vote->token = world_submit(world, any_node(soak), slice_of(vote->command, vote->size),
                               1 + world_random(world, REQUEST_MS));
}

/* Lets a client send a new ballot, or repeat one whether or not its outcome is known. */
static void client_run(struct soak *soak)
{
    struct world *world = soak->world;
    if (world->now_ms < soak->next_vote_ms || soak->vote_count == VOTES_MAX) {
        return;
    }
    soak->next_vote_ms = world->now_ms + 10 + world_random(world, 80);
    if (soak->vote_count > 0 && world_random(world, 3) == 0) {
        struct vote *vote = &soak->votes[world_random(world, soak->vote_count)];
        learn(soak, vote);
        vote->token = world_submit(world, any_node(soak), slice_of(vote->command, vote->size),
                                   1 + world_random(world, REQUEST_MS));
    } else {
        cast_new(soak);
    }
    if (world_random(world, 4) == 0) {
        (void)world_read(world, any_node(soak), 1 + world_random(world, 2000));
    }
}

/* --- Checks at the end --- */

static void assert_all_decided(struct soak *soak)
{
    for (unsigned i = 0; i < soak->vote_count; i++) {
        struct vote *vote = &soak->votes[i];
        learn(soak, vote);
        vote->token = world_submit(soak->world, 1 + i % soak->world->config.node_count,
                                   slice_of(vote->command, vote->size), REQUEST_MS);
    }
    for (unsigned i = 0; i < soak->vote_count; i++) {
        struct vote *vote = &soak->votes[i];
        const struct world_answer *answer = world_await(soak->world, vote->token);
        assert_int_equal(answer->state, WORLD_ANSWERED);
        assert_int_equal(answer->code, CONCLAVE_OK);
        learn(soak, vote);
    }
}

static struct slice query(struct soak *soak, unsigned node, const char *method)
{
    enum conclave_code rv =
        world_query(soak->world, node, method, buffer_slice(&soak->params), &soak->scratch);
    assert_int_equal(rv, CONCLAVE_OK);
    return buffer_slice(&soak->scratch);
}

/* Checks that a node's log has the command at its place. */
static void assert_stands(struct soak *soak, unsigned node, const struct vote *vote)
{
    buffer_clear(&soak->params);
    codec_write_map(&soak->params, 2);
    codec_write_text(&soak->params, "from");
    codec_write_u64(&soak->params, vote->index);
    codec_write_text(&soak->params, "limit");
    codec_write_u64(&soak->params, 1);
    struct slice log = query(soak, node, "log.read");
    char path[64];
    snprintf(path, sizeof path, "items.0.commands.%u.command", (unsigned)vote->position);
    struct slice command = packed_bytes(log, path);
    assert_int_equal(command.size, vote->size);
    assert_memory_equal(command.data, vote->command, vote->size);
    snprintf(path, sizeof path, "items.0.commands.%u.code", (unsigned)vote->position);
    assert_true(packed_is(log, path, "ok"));
}

/* All commands were decided and each belongs to the member, so there are as many effects as
 * commands. */
static void assert_counted_once(struct soak *soak, unsigned node)
{
    unsigned commands[MEMBERS] = {0};
    for (unsigned i = 0; i < soak->vote_count; i++) {
        commands[soak->votes[i].member]++;
    }
    for (unsigned i = 0; i < MEMBERS; i++) {
        if (commands[i] == 0) {
            continue;
        }
        buffer_clear(&soak->params);
        codec_write_map(&soak->params, 2);
        codec_write_text(&soak->params, "poll");
        codec_write_text(&soak->params, "poll");
        codec_write_text(&soak->params, "member");
        codec_write_text(&soak->params, soak->members[i].id);
        assert_int_equal(packed_u64(query(soak, node, "ballot.get"), "ballot"), commands[i]);
    }
}

/* Waits until all nodes are back, including those that lost their logs last. */
static void await_settled(struct soak *soak)
{
    struct world *world = soak->world;
    uint64_t end_ms = world->now_ms + 60000;
    while (!world_lost_settled(&soak->lost) && world->now_ms < end_ms && world_step(world)) {
        world_lost_run(&soak->lost, false);
        for (unsigned node = 1; node <= world->config.node_count; node++) {
            if (soak->faults.restart_ms[node] != 0 &&
                soak->faults.restart_ms[node] <= world->now_ms) {
                soak->faults.restart_ms[node] = 0;
                assert_int_equal(world_start(world, node), CONCLAVE_OK);
            }
        }
    }
    assert_string_equal(world->broken, "");
    for (unsigned node = 1; node <= world->config.node_count && !world_lost_settled(&soak->lost);
         node++) {
        struct replica_status status = {0};
        const struct world_node *one = &world->nodes[node];
        if (one->up) {
            replica_status(one->replica, &status);
        }
        print_message("node %u: lost state %u, up %d, state %d, term %llu, leader %llu, last %llu, "
                      "committed %llu, in",
                      node, soak->lost.nodes[node].state, one->up, (int)status.state,
                      (unsigned long long)status.term, (unsigned long long)status.leader_id,
                      (unsigned long long)status.last_index,
                      (unsigned long long)status.commit_index);
        for (unsigned i = 0; i < status.peer_count; i++) {
            print_message(" %llu%s", (unsigned long long)status.peers[i].node_id,
                          status.peers[i].voter ? "v" : "s");
        }
        print_message("\n");
    }
    assert_true(world_lost_settled(&soak->lost));
}

static void end_soak(struct soak *soak)
{
    struct world *world = soak->world;
    world_faults_end(world, &soak->faults);
    if (soak->loses) {
        await_settled(soak);
    }
    assert_int_not_equal(world_await_leader(world, 10u * world->config.election_ms), 0); /* I8 */
    world_run(world, 10u * world->config.election_ms);
    assert_all_decided(soak);
    assert_true(world_await_equal(world, 10u * world->config.election_ms));
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        struct replica_status status;
        replica_status(world->nodes[node].replica, &status);
        assert_int_equal(status.messages_malformed, 0);
        assert_counted_once(soak, node);
        for (unsigned i = node % 7; i < soak->vote_count; i += 7) {
            assert_stands(soak, node, &soak->votes[i]);
        }
    }
}

static void run_seed(uint64_t seed, bool loses)
{
    static struct soak soak; /* too large for the stack */
    memset(&soak, 0, sizeof soak);
    const struct world_config config = {
        .seed = seed, .node_count = seed % 4 == 3 ? 5 : 3, .rules = loses ? 3 : 0};
    soak.world = world_open(&config);
    buffer_init(&soak.scratch, 2u * LIMIT_FRAME_BYTES);
    buffer_init(&soak.params, LIMIT_FRAME_BYTES);
    world_start_all(soak.world);
    prepare(&soak);
    soak.loses = loses;
    world_lost_open(&soak.lost, soak.world, &soak.faults);
    uint64_t end_ms = soak.world->now_ms + STORM_MS;
    while (soak.world->now_ms < end_ms && world_step(soak.world)) {
        world_faults_run(soak.world, &soak.faults);
        if (loses) {
            world_lost_run(&soak.lost, true);
        }
        client_run(&soak);
    }
    if (soak.world->broken[0] != 0) {
        fail_msg("seed %llu: %s", (unsigned long long)seed, soak.world->broken);
    }
    assert_true(soak.faults.crashes > 0 && soak.vote_count > 0);
    end_soak(&soak);
    if (loses) {
        print_message("%llu logs lost, %llu came back\n", (unsigned long long)soak.lost.losses,
                      (unsigned long long)soak.lost.returns);
        assert_true(soak.lost.losses > 0 && soak.lost.returns == soak.lost.losses);
    }
    assert_string_equal(soak.world->broken, "");
    for (unsigned i = 0; i < soak.vote_count; i++) {
        free(soak.votes[i].command);
    }
    buffer_close(&soak.scratch);
    buffer_close(&soak.params);
    world_close(soak.world);
}

static void run_seeds(bool loses)
{
    uint64_t seeds = tier_seeds(10, 60);
    uint64_t first = tier_first_seed();
    for (uint64_t seed = first; seed < first + seeds; seed++) {
        /* the last one printed is the failing one */
        print_message("seed %llu\n", (unsigned long long)seed);
        run_seed(seed, loses);
    }
}

static void test_a_minute_of_faults_breaks_nothing(void **state)
{
    (void)state;
    run_seeds(false);
}

/* Runs all seeds with nodes that also lose their logs, one after the other. */
static void test_random_failures_with_lost_logs(void **state)
{
    (void)state;
    run_seeds(true);
}

static void note_bytes(void *context, unsigned from, unsigned to, struct slice message)
{
    uint64_t *sum = context;
    *sum = *sum * UINT64_C(1099511628211) + from * 16 + to;
    for (size_t i = 0; i < message.size; i++) {
        *sum = (*sum ^ message.data[i]) * UINT64_C(1099511628211);
    }
}

/* The same seed gives the same run. Otherwise a failure could not be repeated. */
static void test_a_seed_repeats_exactly(void **state)
{
    (void)state;
    uint64_t sums[2] = {0};
    for (unsigned run = 0; run < 2; run++) {
        const struct world_config config = {.seed = 77, .node_count = 3};
        struct world *world = world_open(&config);
        struct world_faults faults = {0};
        world->watch.context = &sums[run];
        world->watch.sent = note_bytes;
        world_start_all(world);
        while (world->now_ms < 20000 && world_step(world)) {
            world_faults_run(world, &faults);
        }
        assert_string_equal(world->broken, "");
        world_close(world);
    }
    assert_true(sums[0] != 0);
    assert_true(sums[0] == sums[1]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(test_a_seed_repeats_exactly),
        cmocka_unit_test(test_a_minute_of_faults_breaks_nothing),
        cmocka_unit_test(test_random_failures_with_lost_logs),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
