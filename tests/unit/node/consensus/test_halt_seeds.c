/* Simulates halts with mixed builds. The seed decides which nodes have the fault, what it is, and
 * when nodes are killed, lose their states, get the other build or are cut off, while members
 * submit and a chair tries to set aside whatever any node is halted at.
 *
 * No final checkpoint may ever be contradicted, and in the end all nodes and an auditor agree.
 * CONCLAVE_SOAK_FIRST and CONCLAVE_SOAK_SEEDS choose other seeds. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "node/consensus/core.h"
#include "faults/seeded.h"
#include "support/tier.h"
#include "unit/support/halt_world.h"

#define ROUNDS     60u
#define LEAVES_MAX 4096u

static uint64_t first_seed, seed_count;

static struct run {
    struct world *world;
    bool mended[WORLD_NODES + 1];
    unsigned proposals;
    bool is_final[LEAVES_MAX]; /* by the size of the tree */
    struct merkle_hash roots[LEAVES_MAX];
} run;

/* What all runs have reached. */
static struct {
    unsigned amended, applied_by_majority, killed_with_promise;
} reached;

static bool afflicts(const struct kv *state)
{
    for (unsigned node = 1; node <= run.world->config.node_count; node++) {
        if (run.world->nodes[node].kv == state) {
            return !run.mended[node];
        }
    }
    return false;
}

/* Notes the final checkpoints of all nodes. Never ends the run. */
static bool note_finals(struct world *world, void *context)
{
    (void)context;
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        if (world->nodes[node].up) {
            const struct checkpoint_claim *final = &world->nodes[node].replica->checkpoints.final;
            assert_in_range(final->size, 0, LEAVES_MAX - 1);
            assert_true(!run.is_final[final->size] ||
                        merkle_hash_equal(&run.roots[final->size], &final->root));
            run.is_final[final->size] = final->size > 0;
            run.roots[final->size] = final->root;
        }
    }
    return false;
}

static void expect_finals_hold(struct world *world)
{
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(world->nodes[1].kv, false, &transaction), CONCLAVE_OK);
    struct merkle_reader reader = tree_reader(transaction);
    for (uint64_t size = 1; size < LEAVES_MAX; size++) {
        struct merkle_hash root;
        if (run.is_final[size]) {
            assert_int_equal(merkle_root_at(&reader, size, &root), CONCLAVE_OK);
            assert_true(merkle_hash_equal(&root, &run.roots[size]));
        }
    }
    kv_abort(transaction);
}

static void restart(struct world *world, unsigned node, bool mended)
{
    if (world->nodes[node].up) {
        world_crash(world, node);
    }
    if (world_random(world, 3) == 0) {
        world_wipe_state(world, node);
    }
    run.mended[node] = mended;
    assert_int_equal(world_start(world, node), CONCLAVE_OK);
}

static unsigned any_node(struct world *world)
{
    return 1 + (unsigned)world_random(world, world->config.node_count);
}

static void set_aside_at(struct world *world, unsigned node)
{
    if (world->nodes[node].up && halt_status(world, node).halt.place.entry != 0) {
        (void)halt_set_aside(world, any_node(world), halt_status(world, node).halt.place);
    }
}

static void cause_fault(struct world *world)
{
    unsigned node = any_node(world);
    bool promised = world->nodes[node].up &&
                    world->nodes[node].replica->checkpoints.promise.entry != 0;
    switch (world_random(world, promised ? 3 : 14)) {
    case 0:
        reached.killed_with_promise += promised;
        restart(world, node, world_random(world, 2) == 0);
        break;
    case 1:
        if (world->nodes[node].up) {
            world_crash(world, node);
        }
        break;
    case 2:
        world_isolate(world, node);
        break;
    case 3:
    case 4:
    case 5:
        world_heal(world);
        break;
    default:
        if (!world->nodes[node].up) {
            restart(world, node, run.mended[node]);
        }
        break;
    }
}

static void play_round(struct world *world)
{
    unsigned node = any_node(world);
    (void)halt_send(world, node, &world->chair, "proposal.submit",
                    "{'id': '%s-%u', 'title': 'T', 'body': ''}",
                    world_random(world, 8) == 0 ? "poison" : "fine", run.proposals++);
    if (world->nodes[node].up) {
        (void)world_await_final(world, node, halt_status(world, node).tlog_size + 1, 500);
    }
    if (world_random(world, 2) == 0) {
        set_aside_at(world, any_node(world));
    }
    /* Short pauses put the next fault between the steps of setting aside. */
    uint64_t pause_ms = world_random(world, world_random(world, 3) == 0 ? 1500 : 120);
    (void)world_run_until(world, note_finals, NULL, 1 + pause_ms);
    cause_fault(world);
}

static void run_seed(uint64_t seed)
{
    static const unsigned versions[] = {4, 5, 7};
    struct world *world =
        world_open(&(struct world_config){.seed = seed,
                                          .node_count = seed % 2 == 0 ? 3 : 5,
                                          .rules = versions[seed % 3],
                                          .amends = true,
                                          .catchup = {.behind_entries = seed % 5 == 0 ? 4 : 0}});
    run = (struct run){.world = world};
    seeded = (struct seeded){.place = world_random(world, 4) == 0 ? "entry" : "command",
                             .effect = world_random(world, 2) == 0 ? SEEDED_ERROR : SEEDED_FULL,
                             .text = "poison",
                             .afflicts = afflicts};
    world->network.loss = (unsigned)world_random(world, 300);
    world->network.repetition = (unsigned)world_random(world, 300);
    world->network.straggling = (unsigned)world_random(world, 1000);
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        restart(world, node, world_random(world, 4) == 0);
    }
    for (unsigned round = 0; round < ROUNDS; round++) {
        play_round(world);
    }
    /* All nodes get the mended build. Those that have promised something may still need a chair. */
    world_heal(world);
    for (unsigned node = 1; node <= world->config.node_count; node++) {
        restart(world, node, true);
    }
    for (unsigned round = 0; round < 8; round++) {
        (void)world_run_until(world, note_finals, NULL, 2000);
        set_aside_at(world, 1 + round % world->config.node_count);
    }
    for (unsigned i = 0; i < 3; i++) { /* a signer signs only trees larger than its last one */
        (void)halt_send(world, any_node(world), &world->chair, "proposal.submit",
                        "{'id': 'last-%u', 'title': 'T', 'body': ''}", i);
    }
    halt_expect_equal(world);
    expect_finals_hold(world);
    halt_expect_audit(world, any_node(world));
    reached.amended += world->nodes[1].replica->halt.amended_index != 0;
    reached.applied_by_majority += world->nodes[1].replica->halt.amended_index == 0;
    world_close(world);
}

static void seeds(void **state)
{
    (void)state;
    for (uint64_t seed = first_seed; seed < first_seed + seed_count; seed++) {
        print_message("seed %llu\n", (unsigned long long)seed);
        run_seed(seed);
    }
    print_message("%u runs set something aside, %u nothing; %u restarts with a promise\n",
                  reached.amended, reached.applied_by_majority, reached.killed_with_promise);
    assert_true(seed_count < 12 || (reached.amended > 0 && reached.killed_with_promise > 0));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(seeds)};
    first_seed = tier_first_seed();
    seed_count = tier_seeds(12, 100);
    assert_int_equal(auth_init(), CONCLAVE_OK);
    return cmocka_run_group_tests(tests, NULL, NULL);
}
