/* Tests that the state machine refuses forged commands from version 5 on, and the setting
 * `ballot_checks`. The expected codes are from PROTOCOL.md, "Keys". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include <sodium.h>
#include <stdio.h>

#include "common/auth/statement.h"
#include "unit/support/machine_fixture.h"

#define BALLOT "{'poll': 'none', 'answers': [{'q': 'q', 'a': 'yes'}]}"

static struct machine_fixture fixture;

static unsigned verifications;

/* Replaces the function of libsodium by one that also counts its calls. */
int crypto_sign_verify_detached(const unsigned char *sig, const unsigned char *m,
                                unsigned long long mlen, const unsigned char *pk)
{
    verifications++;
    return crypto_sign_ed25519_verify_detached(sig, m, mlen, pk);
}

static void admit_ann(void)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}",
               machine_real_key("ann-0"));
}

/* Adds a proposal by ann with this nonce, signed with the key of `seed`, to the next batch. */
static void add_proposal(const char *seed, uint8_t number)
{
    const uint8_t nonce[16] = {number};
    struct buffer command;
    buffer_init(&command, LIMIT_COMMAND_BYTES);
    machine_sign_with(&fixture, "ann", seed);
    json_t *body = machine_json("{'id': 'P-%u', 'title': 'T', 'body': ''}", number);
    machine_command(&fixture, &command, "ann", nonce, 0, "proposal.submit", body);
    json_decref(body);
    machine_add_bytes(&fixture, buffer_slice(&command));
    buffer_close(&command);
}

static void add_rotation(const char *old_seed, const char *new_seed)
{
    struct auth_key old, new;
    uint8_t seed[32] = {0};
    struct buffer text;
    memcpy(seed, old_seed, strlen(old_seed));
    auth_key_from_seed(&old, seed);
    memset(seed, 0, sizeof seed);
    memcpy(seed, new_seed, strlen(new_seed));
    auth_key_from_seed(&new, seed);
    buffer_init(&text, 256);
    statement_rotation(&text, fixture.cluster, slice_of_text("ann"), old.public_key,
                       new.public_key);
    machine_sign_with(&fixture, "ann", old_seed);
    machine_add(&fixture, "ann", "member.rotate-key", "{'key': '%s', 'proof': '%s'}",
                machine_real_key(new_seed), machine_signature(new_seed, buffer_slice(&text)));
    buffer_close(&text);
}

/* Applies the next batch. `codes` has the expected code of each command, and ends with NULL. */
static void expect_codes(const char *const *codes)
{
    size_t count = 0;
    machine_apply_batch(&fixture, NULL);
    for (; codes[count] != NULL; count++) {
        json_t *code = json_object_get(json_array_get(fixture.replies, count), "code");
        assert_string_equal(json_string_value(code), codes[count]);
    }
    assert_int_equal(json_array_size(fixture.replies), count);
}
#define EXPECT_CODES(...) expect_codes((const char *const[]){__VA_ARGS__, NULL})

static void expect_setting(const char *name)
{
    json_t *cluster = machine_ask(&fixture, "cluster.get", "{}");
    machine_expect_at(cluster, "ballot_checks", "'%s'", name);
    json_decref(cluster);
}

static void a_stranger_cannot_act_as_the_chair(void **state)
{
    (void)state;
    machine_sign_with(&fixture, "chair", "stranger");
    assert_string_equal(machine_refused(&fixture, "bad_signature", "chair", "member.admit",
                                        "{'id': 'zed', 'key': '%s'}", machine_key("zed")),
                        "no key that \"chair\" has or had signed the command");
}

static void a_forgery_uses_no_nonce_and_gets_no_stored_reply(void **state)
{
    (void)state;
    admit_ann();
    add_proposal("stranger", 1);
    add_proposal("ann-0", 1);
    add_proposal("stranger", 1); /* the same envelope as the accepted command */
    add_proposal("ann-0", 1);
    EXPECT_CODES("bad_signature", "ok", "bad_signature", "ok");
}

static void keys_count_from_their_place_in_the_batch(void **state)
{
    (void)state;
    admit_ann();
    add_proposal("ann-1", 1);
    add_proposal("ann-0", 2);
    add_rotation("ann-0", "ann-1");
    add_proposal("ann-1", 1);
    add_proposal("ann-0", 3);
    add_proposal("ann-0", 2); /* a copy keeps its reply */
    add_proposal("stranger", 4);
    EXPECT_CODES("bad_signature", "ok", "ok", "ok", "key_revoked", "ok", "bad_signature");
}

/* A node that lags may accept any key that has ended, and must not be taken for a forger. */
static void the_oldest_key_is_no_forgery(void **state)
{
    (void)state;
    admit_ann();
    for (unsigned i = 0; i < MACHINE_OLD_KEYS + 1; i++) {
        const char old_seed[] = {'a', 'n', 'n', '-', (char)('0' + i), '\0'};
        const char new_seed[] = {'a', 'n', 'n', '-', (char)('1' + i), '\0'};
        add_rotation(old_seed, new_seed);
        EXPECT_CODES("ok");
    }
    add_proposal("ann-0", 1);
    machine_add(&fixture, "chair", "member.revoke", "{'id': 'ann', 'reason': 'lost'}");
    add_proposal("ann-9", 2);
    add_proposal("stranger", 3);
    EXPECT_CODES("key_revoked", "ok", "key_revoked", "bad_signature");
}

static void add_second_key(const char *seed_text)
{
    struct auth_key key;
    uint8_t seed[32] = {0};
    struct buffer text;
    memcpy(seed, seed_text, strlen(seed_text));
    auth_key_from_seed(&key, seed);
    buffer_init(&text, 256);
    statement_new_key(&text, fixture.cluster, slice_of_text("ann"), key.public_key);
    machine_sign_with(&fixture, "ann", "ann-0");
    machine_ok(&fixture, "ann", "member.add-key", "{'key': '%s', 'proof': '%s'}",
               machine_real_key(seed_text), machine_signature(seed_text, buffer_slice(&text)));
    buffer_close(&text);
}

/* Honest nodes let in the commands that arrive together with the end of their key. If each of them
 * cost a check for every key that the author ever had, one member could stall all nodes. */
static void the_key_that_ended_last_is_tried_first(void **state)
{
    (void)state;
    admit_ann();
    add_second_key("ann-1");
    for (unsigned i = 1; i < LIMIT_KEYS_EVER - 1; i++) {
        char seeds[2][16];
        (void)snprintf(seeds[0], sizeof seeds[0], "ann-%u", i);
        (void)snprintf(seeds[1], sizeof seeds[1], "ann-%u", i + 1);
        fixture.time_ms += HOUR_MS; /* a member can add only 64 keys a day */
        add_rotation(seeds[0], seeds[1]);
        EXPECT_CODES("ok");
    }
    machine_sign_with(&fixture, "ann", "ann-0");
    machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key("ann-0"));
    add_proposal("ann-0", 1);
    verifications = 0;
    EXPECT_CODES("key_revoked");
    assert_in_range(verifications, 2, LIMIT_KEYS_IN_FORCE);
}

static void only_ballots_can_be_left_to_their_receiver(void **state)
{
    (void)state;
    admit_ann();
    expect_setting("every_node");
    machine_sign_with(&fixture, "ann", "stranger");
    machine_add(&fixture, "ann", "ballot.cast", BALLOT);
    machine_add(&fixture, "chair", "cluster.set", "{'ballot_checks': 'receiver'}");
    machine_add(&fixture, "ann", "ballot.cast", BALLOT);
    add_proposal("stranger", 1);
    EXPECT_CODES("bad_signature", "ok", "unknown_poll", "bad_signature");
    machine_expect(fixture.events, "[{'type': 'checks.changed', 'index': 3, 'time': 1000000, "
                                   "'ballot_checks': 'receiver'}]");
    expect_setting("receiver");
    machine_refused(&fixture, "bad_value", "chair", "cluster.set", "{'ballot_checks': 'nobody'}");
    machine_refused(&fixture, "bad_value", "chair", "cluster.set",
                    "{'ballot_checks': 'every_node', 'reads': 'nobody'}");
    machine_sign_with(&fixture, "ann", "ann-0");
    machine_refused(&fixture, "not_chair", "ann", "cluster.set", "{'ballot_checks': 'every_node'}");
    expect_setting("receiver");
}

static void the_rule_begins_with_the_upgrade(void **state)
{
    (void)state;
    admit_ann();
    machine_refused(&fixture, "bad_request", "chair", "cluster.set",
                    "{'ballot_checks': 'every_node'}");
    add_proposal("stranger", 1);
    machine_add(&fixture, "chair", "cluster.upgrade", "{'rules': 5}");
    add_proposal("stranger", 2);
    machine_add(&fixture, "ann", "ballot.cast", BALLOT);
    EXPECT_CODES("ok", "ok", "bad_signature", "unknown_poll");
    expect_setting("receiver");
    machine_ok(&fixture, "chair", "cluster.set", "{'ballot_checks': 'every_node'}");
    machine_refused(&fixture, "bad_signature", "ann", "ballot.cast", BALLOT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_stranger_cannot_act_as_the_chair, &fixture, 5),
        MACHINE_TEST(a_forgery_uses_no_nonce_and_gets_no_stored_reply, &fixture, 5),
        MACHINE_TEST(keys_count_from_their_place_in_the_batch, &fixture, 5),
        MACHINE_TEST(the_oldest_key_is_no_forgery, &fixture, 5),
        MACHINE_TEST(the_key_that_ended_last_is_tried_first, &fixture, 5),
        MACHINE_TEST(only_ballots_can_be_left_to_their_receiver, &fixture, 5),
        MACHINE_TEST(the_rule_begins_with_the_upgrade, &fixture, 4),
    };
    return auth_init() == CONCLAVE_OK ? cmocka_run_group_tests(tests, NULL, NULL) : 1;
}
