/* Tests node keys and signer sets in the transparency log: the effects of the internal commands and
 * of cluster.signers, and which ones are ignored or refused. The signed texts are written by hand
 * from docs/reference/RECORD.md, "Signers". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>
#include <sodium.h>

#include "governance/cluster/signers.h"
#include "unit/support/machine_fixture.h"
#include "unit/support/one_machine.h"

#define TOKEN "'hex:0909090909090909090909090909090909090909090909090909090909090909'"
#define NODES 5u

/* "hex:..." of each node's public key, and the keys for signing. */
static char keys[NODES + 1][80];
static char signatures[NODES + 1][160];

static const char *seed_of(unsigned node)
{
    static char seed[16];
    snprintf(seed, sizeof seed, "node %u", node);
    return seed;
}

static int open_rules(unsigned rules)
{
    machine_open_empty(&fixture, NULL);
    fixture.later_batches = true;
    for (unsigned node = 1; node <= NODES; node++) {
        snprintf(keys[node], sizeof keys[node], "%s", machine_real_key(seed_of(node)));
    }
    machine_ok(&fixture, "chair", "genesis",
               "{'name': 'test', 'nodes': [[1, '127.0.0.1:7101', '127.0.0.1:7001', '%s'], "
               "[2, '127.0.0.1:7102', '127.0.0.1:7002', '%s'], "
               "[3, '127.0.0.1:7103', '127.0.0.1:7003', '%s']], "
               "'chair': {'id': 'chair', 'key': '%s'}, 'created': 1000000, 'rules': %u}",
               keys[1], keys[2], keys[3], machine_key("chair"), rules);
    return 0;
}

static int open_fixture(void **state)
{
    (void)state;
    return open_rules(4);
}

static int open_before(void **state)
{
    (void)state;
    return open_rules(3);
}

static void replace(unsigned old, unsigned id)
{
    machine_ok(&fixture, "chair", "node.add",
               "{'id': %u, 'peer': '127.0.0.1:710%u', 'client': '127.0.0.1:700%u', 'token': " TOKEN
               ", 'role': 'voter', 'replaces': %u}",
               id, id, id, old);
}

static size_t begin_statement(uint8_t *text, const char *line)
{
    size_t size = strlen(line);
    memcpy(text, line, size);
    memcpy(text + size, fixture.cluster, 16);
    return size + 16;
}

/* Returns the internal command with a node's key. Its proof is for the node `proved`. */
static const char *key_internal_command(unsigned node, unsigned proved)
{
    static char internal_command[512];
    uint8_t text[128];
    size_t size = begin_statement(text, "conclave node key v1\n");
    memset(text + size, 0, 8);
    text[size + 7] = (uint8_t)proved;
    snprintf(internal_command, sizeof internal_command, "[3, %u, '%s', '%s']", node, keys[node],
             machine_signature(seed_of(node), slice_of(text, size + 8)));
    return internal_command;
}

/* Returns the internal command for signer set `number`. The set has the nodes `ids`, and the nodes
 * `signers` have signed it. Both lists end with 0. */
static const char *set_internal_command(unsigned number, const unsigned *ids,
                                        const unsigned *signers)
{
    static char internal_command[2048];
    uint8_t text[256];
    size_t size = begin_statement(text, "conclave signers v1\n");
    size_t used = (size_t)snprintf(internal_command, sizeof internal_command, "[4, [%u, [", number);
    size_t got;
    text[size++] = 0x92; /* [number, [[id, key], ...]] */
    text[size++] = (uint8_t)number;
    uint8_t *count = text + size++;
    *count = 0x90;
    for (unsigned i = 0; ids[i] != 0; i++) {
        ++*count;
        text[size++] = 0x92;
        text[size++] = (uint8_t)ids[i];
        text[size++] = 0xc4;
        text[size++] = 32;
        assert_int_equal(sodium_hex2bin(text + size, 32, keys[ids[i]] + 4, 64, NULL, &got, NULL),
                         0);
        size += 32;
        used += (size_t)snprintf(internal_command + used, sizeof internal_command - used,
                                 "%s[%u, '%s']", i == 0 ? "" : ", ", ids[i], keys[ids[i]]);
    }
    used += (size_t)snprintf(internal_command + used, sizeof internal_command - used, "]], [");
    for (unsigned i = 0; signers[i] != 0; i++) {
        snprintf(signatures[i], sizeof signatures[i], "%s",
                 machine_signature(seed_of(signers[i]), slice_of(text, size)));
        used += (size_t)snprintf(internal_command + used, sizeof internal_command - used,
                                 "%s[%u, '%s']", i == 0 ? "" : ", ", signers[i], signatures[i]);
    }
    snprintf(internal_command + used, sizeof internal_command - used, "]]");
    return internal_command;
}

/* Applies an internal command, and expects it to count as ignored or not. */
static void internal_command(const char *json, bool ignored)
{
    json_t *before = machine_ask(&fixture, "cluster.get", "{}");
    machine_add_internal_command(&fixture, "%s", json);
    machine_apply_batch(&fixture, NULL);
    json_t *after = machine_ask(&fixture, "cluster.get", "{}");
    const json_t *was = json_object_get(json_object_get(before, "notices"), "ignored");
    const json_t *is = json_object_get(json_object_get(after, "notices"), "ignored");
    assert_int_equal(json_integer_value(is) - json_integer_value(was), ignored ? 1 : 0);
    json_decref(before);
    json_decref(after);
}

static void a_node_key_is_stored(void **state)
{
    (void)state;
    internal_command(key_internal_command(4, 4), true); /* unknown node */
    replace(1, 4);
    internal_command(key_internal_command(4, 5), true); /* the proof is for another node */
    internal_command(key_internal_command(4, 4), false);
    internal_command(key_internal_command(4, 4), true); /* the node already has a key */
    internal_command(key_internal_command(2, 2), true); /* nodes of genesis have keys, too */
    internal_command("[3, 4]", true);
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    char expected[96];
    snprintf(expected, sizeof expected, "'%s'", keys[4]);
    /* the node's key follows its two addresses */
    machine_expect_at(cluster, "nodes.2.3", "%s", expected);
    json_decref(cluster);
}

static void the_signers_endorse_the_next(void **state)
{
    (void)state;
    static const unsigned next[] = {2, 3, 4, 0};
    static const unsigned after[] = {3, 4, 5, 0};
    replace(1, 4);
    internal_command(key_internal_command(4, 4), false);
    /* signed by one of three nodes */
    internal_command(set_internal_command(1, next, (const unsigned[]){2, 0}), true);
    /* node 4 is not a signer yet */
    internal_command(set_internal_command(1, next, (const unsigned[]){2, 3, 4, 0}), true);
    /* the next set has the number 1 */
    internal_command(set_internal_command(2, next, (const unsigned[]){1, 2, 0}), true);
    internal_command(set_internal_command(1, next, (const unsigned[]){1, 2, 0}), false);
    /* repeated */
    internal_command(set_internal_command(1, next, (const unsigned[]){1, 2, 0}), true);
    replace(2, 5);
    internal_command(key_internal_command(5, 5), false);
    /* node 1 is no longer a signer */
    internal_command(set_internal_command(2, after, (const unsigned[]){1, 2, 0}), true);
    internal_command(set_internal_command(2, after, (const unsigned[]){3, 4, 0}), false);
}

static void a_chair_puts_voters_in_force(void **state)
{
    (void)state;
    replace(1, 4);
    /* Node 1 stays a signer until the key of node 4 is known. */
    machine_refused(&fixture, "bad_value", "chair", "cluster.signers",
                    "{'number': 1, 'nodes': [[2, '%s'], [3, '%s'], [4, '%s']]}", keys[2], keys[3],
                    keys[4]);
    internal_command(key_internal_command(4, 4), false);
    assert_string_equal(
        machine_refused(&fixture, "bad_value", "chair", "cluster.signers",
                        "{'number': 1, 'nodes': [[2, '%s'], [3, '%s'], [4, '%s']]}", keys[2],
                        keys[3], keys[5]),
        "these are not the voting nodes and their keys as the cluster has them: ask for "
        "the next signer set again");
    assert_string_equal(machine_refused(&fixture, "bad_value", "chair", "cluster.signers",
                                        "{'number': 2, 'nodes': [[2, '%s'], [3, '%s'], [4, '%s']]}",
                                        keys[2], keys[3], keys[4]),
                        "the next signer set is 1, not 2");
    machine_ok(&fixture, "chair", "cluster.signers",
               "{'number': 1, 'nodes': [[2, '%s'], [3, '%s'], [4, '%s']]}", keys[2], keys[3],
               keys[4]);
    internal_command(
        set_internal_command(2, (const unsigned[]){2, 3, 4, 0}, (const unsigned[]){3, 4, 0}),
        false);
}

struct links {
    struct signers_link links[NODES];
    unsigned count;
};

static void collect(void *context, struct slice link)
{
    struct links *links = context;
    assert_true(links->count < NODES);
    struct codec_error error;
    assert_int_equal(
        signers_read_link(&links->links[links->count++], link, fixture.cluster, &error),
        CONCLAVE_OK);
}

/* Set 3 is signed by a majority of set 0, but not of set 1. The links must also work for an auditor
 * whose log ends with set 1. */
static void links_for_each_set(void **state)
{
    (void)state;
    struct kv_transaction *transaction;
    struct links links = {.count = 0};
    for (unsigned id = 4; id <= NODES; id++) {
        machine_ok(
            &fixture, "chair", "node.add",
            "{'id': %u, 'peer': '127.0.0.1:710%u', 'client': '127.0.0.1:700%u', 'token': " TOKEN
            ", 'role': 'voter'}",
            id, id, id);
        internal_command(key_internal_command(id, id), false);
    }
    internal_command(
        set_internal_command(1, (const unsigned[]){1, 2, 3, 4, 0}, (const unsigned[]){1, 2, 0}),
        false);
    internal_command(set_internal_command(2, (const unsigned[]){1, 2, 3, 4, 5, 0},
                                          (const unsigned[]){1, 2, 3, 0}),
                     false);
    internal_command(
        set_internal_command(3, (const unsigned[]){1, 2, 5, 0}, (const unsigned[]){1, 2, 5, 0}),
        false);

    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(signers_path(transaction, 3, collect, &links), CONCLAVE_OK);
    for (unsigned known = 0; known < 3; known++) {
        struct signer_set set;
        struct codec_error error;
        assert_int_equal(signers_load_number(transaction, known, &set), CONCLAVE_OK);
        for (unsigned i = 0; i < links.count; i++) {
            if (links.links[i].set.number > known) {
                assert_int_equal(
                    signers_follow(&set, &links.links[i], fixture.cluster, NULL, 0, &error),
                    CONCLAVE_OK);
            }
        }
        assert_int_equal(set.number, 3);
    }
    /* set 2, which has signatures of a majority of every earlier set, and set 3 */
    assert_int_equal(links.count, 2);
    kv_abort(transaction);
}

/* Expects the results of a release that does not know signer sets. */
static void under_earlier_rules(void **state)
{
    (void)state;
    machine_refused(&fixture, "unknown_kind", "chair", "cluster.signers",
                    "{'number': 1, 'nodes': [[1, '%s']]}", keys[1]);
    replace(1, 4);
    char *dump = machine_dump(fixture.stores[0], NULL);
    assert_null(strstr(dump, "\n1a"));
    assert_null(strstr(dump, "\n1b"));
    free(dump);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_node_key_is_stored, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(the_signers_endorse_the_next, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(a_chair_puts_voters_in_force, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(links_for_each_set, open_fixture, close_machine),
        cmocka_unit_test_setup_teardown(under_earlier_rules, open_before, close_machine),
    };
    return sodium_init() < 0 ? 1 : cmocka_run_group_tests(tests, NULL, NULL);
}
