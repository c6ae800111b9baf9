/* Tests the signers of checkpoints: founding nodes that are replaced one by one, a cluster with too
 * few signers left, and an upgrade that introduces signer sets. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "proof/audit/receipt.h"
#include "common/codec/writer.h"
#include "support/packed.h"
#include "unit/support/nodes_fixture.h"
#include "support/shorthands.h"

static const uint8_t no_params[] = {0x80};

/* Sends the command to the present leader until it is decided, always with the same bytes, like a
 * client. */
static const struct world_answer *decide(struct nodes_fixture *fixture)
{
    struct world *world = fixture->world;
    for (unsigned attempt = 0; attempt < 100; attempt++) {
        unsigned leader = world_leader(world);
        if (leader != 0) {
            const struct world_answer *answer = world_await(
                world, world_submit(world, leader, buffer_slice(&fixture->command), TIMEOUT_MS));
            if (answer->state == WORLD_ANSWERED && answer->code == CONCLAVE_OK) {
                return answer;
            }
        }
        world_run(world, 100);
    }
    fail_msg("the command was never decided");
    return NULL;
}

/* Adds a leaf and returns its receipt, which can be verified with the cluster's id alone. */
static struct buffer vote_and_prove(struct nodes_fixture *fixture, uint64_t *set)
{
    static unsigned members;
    struct world *world = fixture->world;
    struct actor member;
    struct buffer answer;
    struct buffer params;
    struct buffer text;
    struct audit_receipt proven;
    struct codec_error error;
    char id[32];
    snprintf(id, sizeof id, "member-%u", ++members);
    actor_init(&member, id);
    actor_admit(&world->chair, &fixture->command, world->cluster_id, world_wall_ms(world) + 3600000,
                &member);
    const struct world_answer *decided = decide(fixture);
    buffer_init(&params, 256);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    buffer_init(&text, LIMIT_ANSWER_BYTES);
    codec_write_map(&params, 2);
    codec_write_text(&params, "index");
    codec_write_u64(&params, packed_u64(decided->reply, "index"));
    codec_write_text(&params, "position");
    codec_write_u64(&params, packed_u64(decided->reply, "position"));
    enum conclave_code code = CONCLAVE_NOT_FINAL;
    for (unsigned i = 0; i < 100 && code == CONCLAVE_NOT_FINAL; i++) {
        world_run(world, 100);
        unsigned leader = world_leader(world);
        code = leader == 0
                   ? CONCLAVE_NOT_FINAL
                   : world_query(world, leader, "record.receipt", buffer_slice(&params), &answer);
    }
    assert_int_equal(code, CONCLAVE_OK);
    struct codec_tree tree;
    struct fields {
        struct slice receipt;
    } fields = {0};
    static const struct codec_field table[] = {
        {"receipt", CODEC_STRING, true, offsetof(struct fields, receipt), 1, 0}};
    assert_int_equal(codec_parse(&tree, buffer_slice(&answer)), CONCLAVE_OK);
    assert_int_equal(codec_decode_map(&tree.root, table, 1, false, &fields, &error), CONCLAVE_OK);
    buffer_append(&text, fields.receipt.data, fields.receipt.size);
    codec_tree_close(&tree);
    if (audit_receipt_open(&proven, buffer_slice(&text), world->cluster_id, &error) !=
        CONCLAVE_OK) {
        fail_msg("%s", error.text);
    }
    *set = proven.signers.set.number;
    audit_receipt_close(&proven);
    buffer_close(&params);
    buffer_close(&answer);
    return text;
}

static void prove_again(struct nodes_fixture *fixture, struct buffer *receipt)
{
    struct audit_receipt proven;
    struct codec_error error;
    assert_int_equal(
        audit_receipt_open(&proven, buffer_slice(receipt), fixture->world->cluster_id, &error),
        CONCLAVE_OK);
    audit_receipt_close(&proven);
    buffer_close(receipt);
}

/* Follows the runbook: replaces a dead node by a new one. When the new one votes and the old one
 * has left, the next node dies. */
static void replace_all(struct nodes_fixture *fixture)
{
    static const char *const roles[] = {"2v 3v 4v", "3v 4v 5v", "4v 5v 6v"};
    struct world *world = fixture->world;
    for (unsigned dead = 1; dead <= 3; dead++) {
        world_crash(world, dead);
        assert_int_not_equal(world_await_leader(world, PATIENT_MS), 0);
        unsigned node = world_add(world);
        nodes_add(fixture, node, "voter", dead, "ok");
        assert_int_equal(world_start(world, node), CONCLAVE_OK);
        nodes_await(fixture, roles[dead - 1]);
        assert_true(world_await_equal(world, PATIENT_MS)); /* the voters know of their votes */
    }
}

static void founders_are_replaced(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct nodes_fixture fixture;
        uint64_t set;
        nodes_open_rules(&fixture, seed, 3, 4);
        struct buffer old = vote_and_prove(&fixture, &set);
        assert_int_equal(set, 0);
        replace_all(&fixture);
        struct buffer now = vote_and_prove(&fixture, &set);
        assert_true(set >= 3);
        prove_again(&fixture, &old);
        prove_again(&fixture, &now);
        nodes_close(&fixture);
    }
}

/* A node that rebuilds its state learns of later signer sets on the way. Meanwhile it must not show
 * a checkpoint without the links to them. */
static void a_rebuilt_state_learns_the_signer_sets(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    struct buffer answer;
    uint64_t set;
    nodes_open_rules(&fixture, 9, 3, 4);
    struct world *world = fixture.world;
    replace_all(&fixture);
    struct buffer now = vote_and_prove(&fixture, &set);
    world_run(world, PATIENT_MS);
    unsigned node = world_leader(world) == 4 ? 5 : 4;
    world_crash(world, node);
    world_wipe_state(world, node);
    assert_int_equal(world_start(world, node), CONCLAVE_OK);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    unsigned shown = 0;
    for (unsigned i = 0; i < 2000; i++) {
        buffer_clear(&answer);
        assert_int_equal(world_query(world, node, "record.checkpoint",
                                     slice_of(no_params, sizeof no_params), &answer),
                         CONCLAVE_OK);
        if (packed_u64(buffer_slice(&answer), "final") > 0) {
            assert_true(packed_count(buffer_slice(&answer), "links") > 0);
            shown++;
        }
        (void)world_step(world);
    }
    assert_true(shown > 0);
    prove_again(&fixture, &now);
    buffer_close(&answer);
    nodes_close(&fixture);
}

/* Earlier state machine versions have no signer sets, so the receipts end with the second founding
 * node. The cluster is upgraded, and a chair puts the voters' keys in force. */
static void a_stuck_cluster_gets_out(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    struct buffer answer;
    struct buffer body;
    uint64_t set;
    nodes_open(&fixture, 3, 3);
    struct world *world = fixture.world;
    struct buffer old = vote_and_prove(&fixture, &set);
    replace_all(&fixture);
    uint64_t size = 0;
    struct replica_status status;
    replica_status(world->nodes[world_leader(world)].replica, &status);
    size = status.tlog_size;
    world_run(world, PATIENT_MS);
    replica_status(world->nodes[world_leader(world)].replica, &status);
    assert_true(status.final_size < size);
    assert_true(status.final_stuck);

    actor_upgrade(&world->chair, &fixture.command, world->cluster_id,
                  world_wall_ms(world) + 3600000, 4);
    nodes_decide(&fixture, "ok");
    world_run(world, PATIENT_MS); /* the nodes send their keys */
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    assert_int_equal(world_query(world, world_leader(world), "record.signers",
                                 slice_of(no_params, sizeof no_params), &answer),
                     CONCLAVE_OK);
    assert_int_equal(packed_count(buffer_slice(&answer), "nodes"), 3);
    assert_int_equal(packed_u64(buffer_slice(&answer), "number"), 0);
    assert_int_equal(packed_count(buffer_slice(&answer), "next"), 3);
    buffer_init(&body, 1024);
    codec_write_map(&body, 2);
    codec_write_text(&body, "number");
    codec_write_u64(&body, 1);
    codec_write_text(&body, "nodes");
    codec_write_array(&body, 3);
    for (unsigned id = 4; id <= 6; id++) {
        codec_write_array(&body, 2);
        codec_write_u64(&body, id);
        codec_write_bytes(&body, slice_of(world->nodes[id].key.public_key, 32));
    }
    nodes_sign(&fixture, "cluster.signers", &body);
    nodes_decide(&fixture, "ok");
    struct buffer now = vote_and_prove(&fixture, &set);
    assert_int_equal(set, 1);
    replica_status(world->nodes[world_leader(world)].replica, &status);
    assert_false(status.final_stuck);
    prove_again(&fixture, &old);
    prove_again(&fixture, &now);
    buffer_close(&answer);
    nodes_close(&fixture);
}

/* A leader writes a false key for a joining node into the state. The others have not received it
 * from the node, so they do not endorse it. */
static void a_false_node_key_is_not_endorsed(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    struct auth_key mallory;
    uint8_t proof[64];
    struct buffer text;
    struct buffer message;
    struct buffer answer;
    nodes_open_rules(&fixture, 6, 3, 4);
    struct world *world = fixture.world;
    unsigned node = world_add(world);
    world->nodes[node].signs = false; /* its messages are lost */
    nodes_add(&fixture, node, "voter", 0, "ok");
    assert_int_equal(world_start(world, node), CONCLAVE_OK);
    nodes_await(&fixture, "1v 2v 3v 4v");
    auth_key_generate(&mallory);
    buffer_init(&text, 256);
    buffer_init(&message, 256);
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    buffer_append(&text, "conclave node key v1\n", 21);
    buffer_append(&text, world->cluster_id, 16);
    buffer_append(&text, "\0\0\0\0\0\0\0\4", 8);
    auth_sign(&mallory, buffer_slice(&text), proof);
    codec_write_array(&message, 4);
    codec_write_u64(&message, 1);
    codec_write_u64(&message, 26);
    codec_write_bytes(&message, slice_of(mallory.public_key, sizeof mallory.public_key));
    codec_write_bytes(&message, slice_of(proof, sizeof proof));
    world_inject(world, node, world_leader(world), buffer_slice(&message));
    world_run(world, PATIENT_MS);
    assert_int_equal(
        world_query(world, 1, "record.signers", slice_of(no_params, sizeof no_params), &answer),
        CONCLAVE_OK);
    assert_int_equal(packed_count(buffer_slice(&answer), "next"), 4); /* it is in the state */
    assert_int_equal(packed_u64(buffer_slice(&answer), "number"), 0); /* but not in force */
    buffer_close(&text);
    buffer_close(&message);
    buffer_close(&answer);
    nodes_close(&fixture);
}

/* A founding node was replaced under an earlier version. After the upgrade the voters become
 * signers by themselves. */
static void an_upgrade_is_enough(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    uint64_t set;
    nodes_open(&fixture, 4, 3);
    struct world *world = fixture.world;
    world_crash(world, 1);
    assert_int_not_equal(world_await_leader(world, PATIENT_MS), 0);
    nodes_add(&fixture, world_add(world), "voter", 1, "ok");
    assert_int_equal(world_start(world, 4), CONCLAVE_OK);
    nodes_await(&fixture, "2v 3v 4v");
    struct buffer before = vote_and_prove(&fixture, &set);
    assert_int_equal(set, 0);
    actor_upgrade(&world->chair, &fixture.command, world->cluster_id,
                  world_wall_ms(world) + 3600000, 4);
    nodes_decide(&fixture, "ok");
    world_run(world, 2000);
    struct buffer after = vote_and_prove(&fixture, &set);
    assert_int_equal(set, 1);
    prove_again(&fixture, &before);
    prove_again(&fixture, &after);
    nodes_close(&fixture);
}

/* Two voters are replaced at the same time, and the third dies as soon as possible. */
static void two_at_once(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct nodes_fixture fixture;
        uint64_t set;
        nodes_open_rules(&fixture, seed, 3, 4);
        struct world *world = fixture.world;
        for (unsigned old = 1; old <= 2; old++) {
            nodes_add(&fixture, world_add(world), "voter", old, "ok");
        }
        assert_int_equal(world_start(world, 5), CONCLAVE_OK);
        assert_int_equal(world_start(world, 4), CONCLAVE_OK);
        nodes_await(&fixture, "3v 4v 5v");
        world_crash(world, 3);
        assert_int_not_equal(world_await_leader(world, PATIENT_MS), 0);
        struct buffer now = vote_and_prove(&fixture, &set);
        prove_again(&fixture, &now);
        nodes_close(&fixture);
    }
}

static bool is_seated(const struct world_node *by, unsigned id)
{
    bool found = by->role_count == 0;
    for (unsigned i = 0; i < by->role_count; i++) {
        found |= by->roles[i].node_id == id;
    }
    return found;
}

/* Like common/net/peers.h, prevents connections with nodes that have left the cluster. */
static void cut_strangers(void *context, unsigned from, unsigned to, struct slice message)
{
    (void)message;
    struct world *world = context;
    world->cut[from][to] = !is_seated(&world->nodes[from], to) ||
                           !is_seated(&world->nodes[to], from);
}

/* Two of four signers are removed at once. They sign the next signer set before they leave. */
static void half_of_them_leave(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct nodes_fixture fixture;
        uint64_t set;
        nodes_open_rules(&fixture, seed, 4, 4);
        fixture.world->watch.context = fixture.world;
        fixture.world->watch.sent = cut_strangers;
        nodes_change(&fixture, "node.remove", 3, NULL, "ok");
        nodes_change(&fixture, "node.remove", 4, NULL, "ok");
        nodes_await(&fixture, "1v 2v");
        struct buffer now = vote_and_prove(&fixture, &set);
        assert_true(set > 0);
        prove_again(&fixture, &now);
        nodes_close(&fixture);
    }
}

/* Of three voters one is down, and a chair removes a second one. The removal has to wait, because
 * of the two voters left only one would be up. The signer set must not change before that either:
 * the two nodes left could not sign a checkpoint by a majority. */
static void one_voter_is_down_and_one_is_removed(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 5; seed++) {
        struct nodes_fixture fixture;
        uint64_t set;
        nodes_open_rules(&fixture, seed, 3, 4);
        struct world *world = fixture.world;
        world_crash(world, 3);
        assert_int_not_equal(world_await_leader(world, PATIENT_MS), 0);
        nodes_change(&fixture, "node.remove", 1, NULL, "ok");
        world_run(world, PATIENT_MS);
        struct buffer old = vote_and_prove(&fixture, &set);
        assert_int_equal(set, 0);
        nodes_add(&fixture, world_add(world), "voter", 3, "ok");
        assert_int_equal(world_start(world, 4), CONCLAVE_OK);
        nodes_await(&fixture, "2v 4v");
        struct buffer now = vote_and_prove(&fixture, &set);
        assert_true(set > 0);
        prove_again(&fixture, &old);
        prove_again(&fixture, &now);
        nodes_close(&fixture);
    }
}

/* A node that cannot sign gets its vote a little later. The node that it replaces stays a
 * signer. */
static void a_node_without_a_key(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    nodes_open_rules(&fixture, 5, 3, 4);
    struct world *world = fixture.world;
    for (unsigned old = 1; old <= 2; old++) {
        unsigned node = world_add(world);
        world->nodes[node].signs = false;
        nodes_add(&fixture, node, "voter", old, "ok");
        assert_int_equal(world_start(world, node), CONCLAVE_OK);
    }
    uint64_t begun_ms = world->now_ms;
    nodes_await(&fixture, "3v 4v 5v");
    assert_true(world->now_ms - begun_ms >= 5000);
    struct replica_status status;
    nodes_change(&fixture, "node.lead", 3, NULL, "ok"); /* a leaf to be signed */
    world_run(world, PATIENT_MS);
    replica_status(world->nodes[3].replica, &status);
    /* nodes 1 and 2 are gone, and no other node signs in their place */
    assert_true(status.final_stuck);
    world_crash(world, 4);
    world->nodes[4].signs = true;
    assert_int_equal(world_start(world, 4), CONCLAVE_OK);
    world_run(world, 1000);
    struct buffer answer;
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    assert_int_equal(
        world_query(world, 3, "record.signers", slice_of(no_params, sizeof no_params), &answer),
        CONCLAVE_OK);
    assert_int_equal(packed_u64(buffer_slice(&answer), "number"), 0);
    assert_int_equal(packed_u64(buffer_slice(&answer), "next.0.0"), 2);
    assert_int_equal(packed_u64(buffer_slice(&answer), "next.1.0"), 3);
    assert_int_equal(packed_u64(buffer_slice(&answer), "next.2.0"), 4);
    buffer_close(&answer);
    nodes_close(&fixture);
}

/* Checks that the final checkpoint of a node can be verified with the genesis alone, as clients,
 * witnesses and backups do. */
static void check_shown(struct world *world, unsigned node)
{
    struct shown {
        struct slice note;
        const msgpack_object *links;
    } shown = {.links = NULL};
    static const struct codec_field fields[] = {
        {"note", CODEC_STRING, true, offsetof(struct shown, note), 1, 0},
        {"links", CODEC_ARRAY, false, offsetof(struct shown, links), 1, 0},
    };
    struct audit_signers signers;
    struct checkpoint_verdict verdict;
    struct codec_error error;
    struct codec_tree tree;
    struct buffer answer;
    const msgpack_object *links = NULL;
    uint32_t count = 0;
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    assert_int_equal(world_query(world, node, "record.checkpoint",
                                 slice_of(no_params, sizeof no_params), &answer),
                     CONCLAVE_OK);
    assert_int_equal(codec_parse(&tree, buffer_slice(&answer)), CONCLAVE_OK);
    assert_int_equal(codec_decode_map(&tree.root, fields, 2, false, &shown, &error), CONCLAVE_OK);
    assert_int_equal(audit_signers_begin(&signers, buffer_slice(&world->genesis), NULL, &error),
                     CONCLAVE_OK);
    if (shown.links != NULL) {
        assert_int_equal(codec_get_array(shown.links, 1, 1024, &links, &count), CONCLAVE_OK);
    }
    for (uint32_t i = 0; i < count; i++) {
        struct slice link;
        assert_int_equal(codec_get_bytes(&links[i], &link), CONCLAVE_OK);
        assert_int_equal(audit_signers_follow(&signers, link, &error), CONCLAVE_OK);
    }
    if (audit_checkpoint(shown.note, &signers.nodes, &verdict, &error) != CONCLAVE_OK) {
        fail_msg("node %u, signer set %u: %s", node, (unsigned)signers.set.number, error.text);
    }
    codec_tree_close(&tree);
    buffer_close(&answer);
}

static uint64_t set_in_force(struct world *world, unsigned node)
{
    struct buffer answer;
    buffer_init(&answer, LIMIT_ANSWER_BYTES);
    assert_int_equal(
        world_query(world, node, "record.signers", slice_of(no_params, sizeof no_params), &answer),
        CONCLAVE_OK);
    uint64_t number = packed_u64(buffer_slice(&answer), "number");
    buffer_close(&answer);
    return number;
}

/* A smaller set has a smaller majority. A checkpoint of the former set may have that many
 * signatures, but must still count for the former set. Each node is checked as soon as it uses the
 * next set. */
static void fewer_signers(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 10; seed++) {
        struct nodes_fixture fixture;
        nodes_open_rules(&fixture, seed, 5, 4);
        struct world *world = fixture.world;
        world_run(world, 3000);
        for (unsigned gone = 5; gone >= 4; gone--) {
            uint64_t number = 5 - gone;
            unsigned asked = 0;
            nodes_change(&fixture, "node.update", gone, "standby", "ok");
            for (unsigned i = 0; i < 100000 && asked != 0x3e; i++) {
                for (unsigned node = 1; node <= 5; node++) {
                    if ((asked >> node & 1u) == 0 && set_in_force(world, node) > number) {
                        check_shown(world, node);
                        asked |= 1u << node;
                    }
                }
                assert_true(world_step(world));
            }
            assert_int_equal(asked, 0x3e);
            world_run(world, 3000);
        }
        nodes_close(&fixture);
    }
}

/* A chair puts new signers in force while all former ones are still there. A checkpoint that covers
 * that command is signed by the new ones. A backup that ends with the command depends on it. */
static void renewed_while_all_sign(void **state)
{
    (void)state;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct nodes_fixture fixture;
        struct buffer body;
        struct buffer answer;
        nodes_open_rules(&fixture, seed, 3, 4);
        struct world *world = fixture.world;
        world_run(world, 3000 + 50 * seed);
        nodes_body(&fixture, "node.update", 3, "standby");
        (void)world_submit(world, world_leader(world), buffer_slice(&fixture.command), TIMEOUT_MS);
        buffer_init(&body, 1024);
        codec_write_map(&body, 2);
        codec_write_text(&body, "number");
        codec_write_u64(&body, 1);
        codec_write_text(&body, "nodes");
        codec_write_array(&body, 2);
        for (unsigned id = 1; id <= 2; id++) {
            codec_write_array(&body, 2);
            codec_write_u64(&body, id);
            codec_write_bytes(&body, slice_of(world->nodes[id].key.public_key, 32));
        }
        nodes_sign(&fixture, "cluster.signers", &body);
        const struct world_answer *decided = world_await(
            world,
            world_submit(world, world_leader(world), buffer_slice(&fixture.command), TIMEOUT_MS));
        assert_true(packed_is(decided->reply, "code", "ok"));
        struct replica_status status;
        unsigned leader = world_leader(world);
        replica_status(world->nodes[leader].replica, &status);
        uint64_t size = status.tlog_size;
        buffer_init(&answer, LIMIT_ANSWER_BYTES);
        while (status.final_size < size) {
            assert_true(world_step(world));
            replica_status(world->nodes[leader].replica, &status);
        }
        assert_int_equal(world_query(world, leader, "record.checkpoint",
                                     slice_of(no_params, sizeof no_params), &answer),
                         CONCLAVE_OK);
        assert_int_equal(packed_count(buffer_slice(&answer), "links"), 1);
        buffer_close(&answer);
        nodes_close(&fixture);
    }
}

static void expect_new_set(struct nodes_fixture *fixture, const char *voters, uint64_t *set)
{
    const uint64_t before = *set;
    nodes_await(fixture, voters);
    struct buffer receipt = vote_and_prove(fixture, set);
    assert_true(*set > before);
    prove_again(fixture, &receipt);
}

/* A cluster of one node grows by a token. A node that has joined but not started signs nothing, so
 * receipts must not wait for it. */
static void one_node_grows_to_five_by_a_token(void **state)
{
    (void)state;
    struct nodes_fixture fixture;
    uint64_t set;
    nodes_open_rules(&fixture, 1, 1, 5);
    struct world *world = fixture.world;
    nodes_invite(&fixture, 4);
    nodes_join(&fixture, world_add(world));
    struct buffer first = vote_and_prove(&fixture, &set);
    assert_int_equal(set, 0);
    nodes_join(&fixture, world_add(world));
    assert_int_equal(world_start(world, 3), CONCLAVE_OK);
    expect_new_set(&fixture, "1v 2s 3v", &set);
    assert_int_equal(world_start(world, 2), CONCLAVE_OK);
    expect_new_set(&fixture, "1v 2v 3v", &set);
    nodes_join(&fixture, world_add(world));
    nodes_join(&fixture, world_add(world));
    assert_int_equal(world_start(world, 4), CONCLAVE_OK);
    assert_int_equal(world_start(world, 5), CONCLAVE_OK);
    expect_new_set(&fixture, "1v 2v 3v 4v 5v", &set);
    world_crash(world, 1);
    world_crash(world, 2);
    struct buffer last = vote_and_prove(&fixture, &set);
    prove_again(&fixture, &last);
    prove_again(&fixture, &first);
    nodes_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(founders_are_replaced),
        cmocka_unit_test(a_false_node_key_is_not_endorsed),
        cmocka_unit_test(an_upgrade_is_enough),
        cmocka_unit_test(two_at_once),
        cmocka_unit_test(one_node_grows_to_five_by_a_token),
        cmocka_unit_test(half_of_them_leave),
        cmocka_unit_test(one_voter_is_down_and_one_is_removed),
        cmocka_unit_test(a_node_without_a_key),
        cmocka_unit_test(a_rebuilt_state_learns_the_signer_sets),
        cmocka_unit_test(a_stuck_cluster_gets_out),
        cmocka_unit_test(fewer_signers),
        cmocka_unit_test(renewed_while_all_sign),
    };
    if (auth_init() != CONCLAVE_OK) {
        return 1;
    }
    return cmocka_run_group_tests(tests, NULL, NULL);
}
