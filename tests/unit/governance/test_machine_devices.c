/* Tests members with several keys: member.add-key and member.remove-key, and the effect of
 * member.rotate-key and member.revoke on such members. The proofs are built from PROTOCOL.md,
 * "Statements". */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>
#include <conclave/limits.h>
#include <sodium.h>

#include "unit/support/machine_audit.h"

static struct machine_fixture fixture;

static void admit(void)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}",
               machine_real_key("laptop"));
    machine_ok(&fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}",
               machine_real_key("bob"));
    machine_sign_with(&fixture, "ann", "laptop");
    machine_sign_with(&fixture, "bob", "bob");
}

static int open_fixture(void **state)
{
    (void)state;
    machine_audit_open(&fixture, NULL, 4);
    admit();
    return 0;
}

static int close_fixture(void **state)
{
    (void)state;
    machine_audit_finish(&fixture); /* checks the whole log with the auditor */
    machine_close(&fixture);
    return 0;
}

/* Returns "hex:..." of the signature by `signer` over the statement of `kind` about these keys. */
static const char *proof(const char *kind, const char *member, const char *const seeds[],
                         unsigned count, const char *signer)
{
    uint8_t text[256];
    size_t size = (size_t)snprintf((char *)text, sizeof text, "conclave %s v1\n", kind);
    memcpy(text + size, fixture.cluster, 16);
    size += 16;
    for (unsigned i = 0; i < count; i++, size += 32) {
        assert_int_equal(
            sodium_hex2bin(text + size, 32, machine_real_key(seeds[i]) + 4, 64, NULL, NULL, NULL),
            0);
    }
    memcpy(text + size, member, strlen(member));
    return machine_signature(signer, slice_of(text, size + strlen(member)));
}

static const char *new_key_proof(const char *member, const char *seed, const char *signer)
{
    return proof("member.add-key", member, &seed, 1, signer);
}

static void add(const char *member, const char *seed)
{
    machine_expect(machine_ok(&fixture, member, "member.add-key",
                              "{'key': '%s', 'proof': '%s', 'name': '%s'}", machine_real_key(seed),
                              new_key_proof(member, seed, seed), seed),
                   "{}");
}

static json_t *propose(const char *id)
{
    return machine_submit(&fixture, "ann", "proposal.submit",
                          "{'id': '%s', 'title': 'T', 'body': ''}", id);
}

static void every_key_signs(void **state)
{
    (void)state;
    add("ann", "phone");
    machine_expect(fixture.events,
                   "[{'type': 'member.changed', 'index': 4, 'time': 1000000, 'member': 'ann', "
                   "'status': 'active'}, {'type': 'member.key-added', 'index': 4, 'time': 1000000, "
                   "'member': 'ann', 'key': '%s', 'name': 'phone'}]",
                   machine_real_key("phone"));
    machine_expect_at(propose("by-laptop"), "code", "'ok'");
    machine_sign_with(&fixture, "ann", "phone");
    machine_expect_at(propose("by-phone"), "code", "'ok'");
    json_t *member = machine_ask(&fixture, "member.get", "{'id': 'ann'}");
    machine_expect_at(member, "key", "'%s'", machine_real_key("laptop"));
    machine_expect_at(member, "keys",
                      "[{'key': '%s', 'from': 2, 'until': null, 'until_time': null, 'ended': null, "
                      "'reason': null, 'name': null}, {'key': '%s', 'from': 4, 'until': null, "
                      "'until_time': null, 'ended': null, 'reason': null, 'name': 'phone'}]",
                      machine_real_key("laptop"), machine_real_key("phone"));
    json_decref(member);
}

static void a_removed_key_signs_nothing(void **state)
{
    (void)state;
    add("ann", "phone");
    add("ann", "tablet");
    machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s', 'reason': 'sold'}",
               machine_real_key("phone"));
    machine_expect_at(
        fixture.events, "1",
        "{'type': 'member.key-removed', 'index': 6, 'time': 1000000, 'member': 'ann', "
        "'key': '%s', 'name': 'phone', 'ended': 'removed'}",
        machine_real_key("phone"));
    static const struct {
        const char *seed;
        const char *code;
    } cases[] = {{"phone", "key_revoked"}, {"laptop", "ok"}, {"tablet", "ok"}};
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_sign_with(&fixture, "ann", cases[i].seed);
        machine_expect_at(propose(cases[i].seed), "code", "'%s'", cases[i].code);
    }
    /* the oldest key removes itself, and the next one takes its place */
    machine_sign_with(&fixture, "ann", "laptop");
    machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key("laptop"));
    json_t *member = machine_ask(&fixture, "member.get", "{'id': 'ann'}");
    machine_expect_at(member, "key", "'%s'", machine_real_key("tablet"));
    machine_expect_at(member, "keys.1",
                      "{'key': '%s', 'from': 4, 'until': 6, 'until_time': 1000000, 'ended': "
                      "'removed', 'reason': 'sold', 'name': 'phone'}",
                      machine_real_key("phone"));
    machine_expect_at(member, "keys.2.until", "null");
    json_decref(member);
}

static void the_last_key_stays(void **state)
{
    (void)state;
    const char *message = machine_refused(&fixture, "bad_value", "ann", "member.remove-key",
                                          "{'key': '%s'}", machine_real_key("laptop"));
    assert_non_null(strstr(message, "member.revoke"));
    machine_refused(&fixture, "bad_value", "chair", "member.remove-key",
                    "{'id': 'ann', 'key': '%s'}", machine_real_key("laptop"));
}

static void removal_is_checked(void **state)
{
    (void)state;
    static const char kind[] = "member.remove-key";
    add("ann", "phone");
    machine_refused(&fixture, "bad_request", "ann", kind, "{}");
    machine_refused(&fixture, "bad_value", "ann", kind, "{'key': 'hex:00'}");
    machine_refused(&fixture, "bad_value", "ann", kind, "{'key': '%s'}", machine_real_key("bob"));
    machine_refused(&fixture, "bad_value", "ann", kind, "{'key': '%s'}",
                    machine_real_key("unused"));
    machine_refused(&fixture, "not_chair", "bob", kind, "{'id': 'ann', 'key': '%s'}",
                    machine_real_key("phone"));
    machine_refused(&fixture, "not_chair", "bob", kind, "{'id': 'nobody', 'key': '%s'}",
                    machine_real_key("phone"));
    machine_refused(&fixture, "unknown_member", "chair", kind, "{'id': 'nobody', 'key': '%s'}",
                    machine_real_key("phone"));
    machine_refused(&fixture, "bad_value", "chair", kind, "{'key': '%s'}",
                    machine_real_key("phone"));
    machine_ok(&fixture, "chair", kind, "{'id': 'ann', 'key': '%s'}", machine_real_key("phone"));
    machine_refused(&fixture, "bad_value", "ann", kind, "{'id': 'ann', 'key': '%s'}",
                    machine_real_key("phone")); /* the key was already removed */
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'ann'}");
    machine_refused(&fixture, "key_revoked", "chair", kind, "{'id': 'ann', 'key': '%s'}",
                    machine_real_key("laptop"));
}

static void refuse_new(const char *code, const char *seed, const char *made)
{
    machine_refused(&fixture, code, "ann", "member.add-key", "{'key': '%s', 'proof': '%s'}",
                    machine_real_key(seed), made);
}

static void addition_is_checked(void **state)
{
    (void)state;
    static const char kind[] = "member.add-key";
    static const char *const both[] = {"laptop", "phone"};
    char name[LIMIT_NAME_BYTES + 2];
    memset(name, 'n', sizeof name - 1);
    name[sizeof name - 1] = '\0';
    machine_refused(&fixture, "bad_request", "ann", kind, "{'key': '%s'}",
                    machine_real_key("phone"));
    machine_refused(&fixture, "bad_value", "ann", kind, "{'key': 'hex:00', 'proof': '%s'}",
                    new_key_proof("ann", "phone", "phone"));
    refuse_new("bad_value", "phone", "hex:00");
    machine_refused(&fixture, "bad_value", "ann", kind,
                    "{'key': '%s', 'proof': '%s', 'name': '%s'}", machine_real_key("phone"),
                    new_key_proof("ann", "phone", "phone"), name);
    /* invalid proofs: signed with the old key, for another member, of another key, and over the
     * statement of member.rotate-key */
    refuse_new("bad_signature", "phone", new_key_proof("ann", "phone", "laptop"));
    refuse_new("bad_signature", "phone", new_key_proof("bob", "phone", "phone"));
    refuse_new("bad_signature", "phone", new_key_proof("ann", "tablet", "phone"));
    refuse_new("bad_signature", "phone", proof("member.rotate-key", "ann", both, 2, "phone"));
    /* refused: a key that this member has, a key of another member, and a removed key */
    refuse_new("duplicate_key", "laptop", new_key_proof("ann", "laptop", "laptop"));
    refuse_new("duplicate_key", "bob", new_key_proof("ann", "bob", "bob"));
    add("ann", "phone");
    refuse_new("duplicate_key", "phone", new_key_proof("ann", "phone", "phone"));
    machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key("phone"));
    refuse_new("duplicate_key", "phone", new_key_proof("ann", "phone", "phone"));
    machine_refused(&fixture, "duplicate_key", "chair", "member.admit", "{'id': 'x', 'key': '%s'}",
                    machine_real_key("phone"));
}

static void find_author(struct machine_author *author)
{
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_author(transaction, slice_of_text("ann"), author), CONCLAVE_OK);
    kv_abort(transaction);
}

static void expect_key(const uint8_t key[32], const char *seed)
{
    uint8_t wanted[32];
    assert_int_equal(sodium_hex2bin(wanted, 32, machine_real_key(seed) + 4, 64, NULL, NULL, NULL),
                     0);
    assert_memory_equal(key, wanted, 32);
}

static void keys_in_force_are_limited(void **state)
{
    (void)state;
    char seed[16];
    for (unsigned i = 2; i <= 16; i++) {
        (void)snprintf(seed, sizeof seed, "device-%u", i);
        add("ann", seed);
    }
    refuse_new("limit_reached", "more", new_key_proof("ann", "more", "more"));
    machine_sign_with(&fixture, "ann", "device-16");
    machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key("device-9"));
    add("ann", "more");
    machine_expect_at(propose("p"), "code", "'ok'");
    struct machine_author author;
    find_author(&author);
    assert_int_equal(author.more_key_count, 15);
    assert_int_equal(author.old_key_count, 1);
    assert_int_equal(author.key_index, 21);
}

/* Nodes recognise the eight keys that ended last, in whatever order the member got them. Otherwise
 * a device whose ballot was counted would be told that its signature is wrong. */
static void the_keys_that_ended_last_are_known(void **state)
{
    (void)state;
    struct machine_author author;
    char seed[16];
    for (unsigned i = 2; i <= 11; i++) {
        (void)snprintf(seed, sizeof seed, "device-%u", i);
        add("ann", seed);
    }
    machine_sign_with(&fixture, "ann", "device-11");
    for (unsigned i = 2; i <= 10; i++) {
        (void)snprintf(seed, sizeof seed, "device-%u", i);
        machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key(seed));
    }
    machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key("laptop"));
    find_author(&author);
    expect_key(author.public_key, "device-11");
    assert_int_equal(author.more_key_count, 0);
    assert_int_equal(author.old_key_count, 8);
    expect_key(author.old_keys[0], "laptop");
    expect_key(author.old_keys[1], "device-10");
    expect_key(author.old_keys[7], "device-4");
}

/* A revocation ends up to 16 keys at once, and nodes recognise each of them. */
static void all_revoked_keys_are_known(void **state)
{
    (void)state;
    struct machine_author author;
    char seed[16];
    for (unsigned i = 2; i <= 16; i++) {
        (void)snprintf(seed, sizeof seed, "device-%u", i);
        add("ann", seed);
    }
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'ann'}");
    find_author(&author);
    assert_int_equal(author.roles, ROLE_SET(ROLE_REVOKED));
    expect_key(author.public_key, "laptop");
    assert_int_equal(author.more_key_count, 15);
    for (unsigned i = 2; i <= 16; i++) {
        (void)snprintf(seed, sizeof seed, "device-%u", i);
        expect_key(author.more_keys[i - 2], seed);
    }
}

/* Removed keys count too: a member can have 256 keys in all. */
static void keys_in_all_are_limited(void **state)
{
    (void)state;
    char seed[16];
    for (unsigned i = 2; i <= 256; i++) {
        (void)snprintf(seed, sizeof seed, "device-%u", i);
        add("ann", seed);
        machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key(seed));
    }
    refuse_new("limit_reached", "more", new_key_proof("ann", "more", "more"));
    json_t *member = machine_ask(&fixture, "member.get", "{'id': 'ann'}");
    assert_int_equal(json_array_size(json_object_get(member, "keys")), 256);
    machine_expect_at(member, "keys.0.until", "null");
    machine_expect_at(member, "keys.255.ended", "'removed'");
    json_decref(member);
}

/* A removed key is refused from the next command on, even in the same batch. */
static void changes_hold_within_a_batch(void **state)
{
    (void)state;
    add("ann", "phone");
    machine_sign_with(&fixture, "ann", "phone");
    machine_add(&fixture, "ann", "proposal.submit", "{'id': 'p1', 'title': 'T', 'body': ''}");
    machine_sign_with(&fixture, "ann", "laptop");
    machine_add(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key("phone"));
    /* the removed phone can neither send commands nor change keys */
    machine_sign_with(&fixture, "ann", "phone");
    machine_add(&fixture, "ann", "proposal.submit", "{'id': 'p2', 'title': 'T', 'body': ''}");
    machine_add(&fixture, "ann", "member.add-key", "{'key': '%s', 'proof': '%s'}",
                machine_real_key("thief"), new_key_proof("ann", "thief", "thief"));
    machine_add(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key("laptop"));
    machine_sign_with(&fixture, "ann", "laptop");
    machine_add(&fixture, "ann", "member.add-key", "{'key': '%s', 'proof': '%s'}",
                machine_real_key("tablet"), new_key_proof("ann", "tablet", "tablet"));
    machine_sign_with(&fixture, "ann", "tablet");
    machine_add(&fixture, "ann", "proposal.submit", "{'id': 'p3', 'title': 'T', 'body': ''}");
    machine_apply_batch(&fixture, NULL);
    static const char *const codes[] = {"ok",          "ok", "key_revoked", "key_revoked",
                                        "key_revoked", "ok", "ok"};
    for (size_t i = 0; i < sizeof codes / sizeof codes[0]; i++) {
        json_t *reply = json_array_get(fixture.replies, i);
        assert_string_equal(json_string_value(json_object_get(reply, "code")), codes[i]);
    }
}

/* A command that was decided before its key was removed keeps its reply. */
static void replies_outlive_keys(void **state)
{
    (void)state;
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    static const uint8_t nonce[16] = {9};
    add("ann", "phone");
    machine_sign_with(&fixture, "ann", "phone");
    json_t *body = machine_json("{'id': 'p', 'title': 'T', 'body': ''}");
    machine_command(&fixture, &command, "ann", nonce, 0, "proposal.submit", body);
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    machine_ok(&fixture, "ann", "member.remove-key", "{'key': '%s'}", machine_real_key("phone"));
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "0.code", "'ok'");
    machine_expect_at(fixture.replies, "0.index", "5");
    json_decref(body);
    buffer_close(&command);
}

/* member.rotate-key replaces the key that signed it. The new key keeps the name, and the other keys
 * stay. */
static void a_rotation_replaces_the_signing_key(void **state)
{
    (void)state;
    static const char *const keys[] = {"phone", "phone-2"};
    static const char *const wrong[] = {"laptop", "phone-2"};
    add("ann", "phone");
    machine_sign_with(&fixture, "ann", "phone");
    machine_refused(&fixture, "bad_signature", "ann", "member.rotate-key",
                    "{'key': '%s', 'proof': '%s'}", machine_real_key("phone-2"),
                    proof("member.rotate-key", "ann", wrong, 2, "phone-2"));
    machine_ok(&fixture, "ann", "member.rotate-key", "{'key': '%s', 'proof': '%s'}",
               machine_real_key("phone-2"), proof("member.rotate-key", "ann", keys, 2, "phone-2"));
    machine_expect_at(fixture.events, "1.ended", "'replaced'");
    machine_expect_at(fixture.events, "2",
                      "{'type': 'member.key-added', 'index': 6, 'time': 1000000, 'member': 'ann', "
                      "'key': '%s', 'name': 'phone'}",
                      machine_real_key("phone-2"));
    machine_expect_at(propose("p1"), "code", "'key_revoked'");
    machine_sign_with(&fixture, "ann", "phone-2");
    machine_expect_at(propose("p2"), "code", "'ok'");
    machine_sign_with(&fixture, "ann", "laptop");
    machine_expect_at(propose("p3"), "code", "'ok'");
}

static void a_revocation_ends_all_keys(void **state)
{
    (void)state;
    add("ann", "phone");
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'ann', 'reason': 'left'}");
    machine_expect_at(propose("p1"), "code", "'key_revoked'");
    machine_sign_with(&fixture, "ann", "phone");
    machine_expect_at(propose("p2"), "code", "'key_revoked'");
    json_t *member = machine_ask(&fixture, "member.get", "{'id': 'ann'}");
    for (unsigned i = 0; i < 2; i++) {
        json_t *key = json_array_get(json_object_get(member, "keys"), i);
        machine_expect_at(key, "ended", "'revoked'");
        machine_expect_at(key, "reason", "'left'");
    }
    json_decref(member);
}

static void earlier_versions_have_one_key(void **state)
{
    (void)state;
    machine_open_rules(&fixture, NULL, 3);
    admit();
    machine_refused(&fixture, "unknown_kind", "ann", "member.add-key",
                    "{'key': '%s', 'proof': '%s'}", machine_real_key("phone"),
                    new_key_proof("ann", "phone", "phone"));
    machine_refused(&fixture, "unknown_kind", "ann", "member.remove-key", "{'key': '%s'}",
                    machine_real_key("laptop"));
    machine_close(&fixture);
}

/* Keys that were replaced or revoked under version 3 remain so under version 4, and members can add
 * other keys. */
static void keys_of_version_3_go_over(void **state)
{
    (void)state;
    static const char *const keys[] = {"laptop", "laptop-2"};
    struct machine_author author;
    machine_audit_open(&fixture, NULL, 3);
    admit();
    machine_expect(machine_ok(&fixture, "ann", "member.rotate-key", "{'key': '%s', 'proof': '%s'}",
                              machine_real_key("laptop-2"),
                              proof("member.rotate-key", "ann", keys, 2, "laptop-2")),
                   "{'keys': 2}");
    machine_ok(&fixture, "chair", "member.revoke", "{'id': 'bob'}");
    machine_sign_with(&fixture, "ann", "laptop-2");
    /* the upgrade is in the middle of a batch */
    machine_add(&fixture, "chair", "cluster.upgrade", "{'rules': 4}");
    machine_add(&fixture, "ann", "member.add-key", "{'key': '%s', 'proof': '%s', 'name': 'phone'}",
                machine_real_key("phone"), new_key_proof("ann", "phone", "phone"));
    machine_add(&fixture, "bob", "member.add-key", "{'key': '%s', 'proof': '%s'}",
                machine_real_key("bob-2"), new_key_proof("bob", "bob-2", "bob-2"));
    machine_apply_batch(&fixture, NULL);
    machine_expect_at(fixture.replies, "0.code", "'ok'");
    machine_expect_at(fixture.replies, "1.code", "'ok'");
    machine_expect_at(fixture.replies, "2.code", "'key_revoked'");
    machine_expect_at(propose("p1"), "code", "'ok'");
    machine_sign_with(&fixture, "ann", "phone");
    machine_expect_at(propose("p2"), "code", "'ok'");
    machine_sign_with(&fixture, "ann", "laptop");
    machine_expect_at(propose("p3"), "code", "'key_revoked'");
    find_author(&author);
    expect_key(author.public_key, "laptop-2");
    expect_key(author.more_keys[0], "phone");
    assert_int_equal(author.old_key_count, 1);
    expect_key(author.old_keys[0], "laptop");
    json_t *member = machine_ask(&fixture, "member.get", "{'id': 'ann'}");
    machine_expect_at(member, "keys.0.ended", "'replaced'");
    machine_expect_at(member, "keys.1.until", "null");
    machine_expect_at(member, "keys.2.name", "'phone'");
    json_decref(member);
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
#define TEST(name_) cmocka_unit_test_setup_teardown(name_, open_fixture, close_fixture)
    const struct CMUnitTest tests[] = {
        TEST(every_key_signs),
        TEST(a_removed_key_signs_nothing),
        TEST(the_last_key_stays),
        TEST(removal_is_checked),
        TEST(addition_is_checked),
        TEST(keys_in_force_are_limited),
        TEST(the_keys_that_ended_last_are_known),
        TEST(all_revoked_keys_are_known),
        TEST(keys_in_all_are_limited),
        TEST(changes_hold_within_a_batch),
        TEST(replies_outlive_keys),
        TEST(a_rotation_replaces_the_signing_key),
        TEST(a_revocation_ends_all_keys),
        cmocka_unit_test(earlier_versions_have_one_key),
        cmocka_unit_test(keys_of_version_3_go_over),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
