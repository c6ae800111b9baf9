/* Tests signing in with passkeys, codes and links. The auditor checks each log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "unit/support/key_steps.h"
#include "unit/support/tracks.h"

static void a_spare_key_only_adds_device_keys(void **state)
{
    (void)state;
    keys_open_poll("p");
    assert_string_equal(keys_add_spare("ann", "passkey", "passkey"), "ok");
    assert_string_equal(keys_add_spare("ann", "code", "old"), "ok");
    assert_string_equal(keys_add_spare("ann", "code", "code"), "ok");
    assert_string_equal(keys_add_spare("ann", "device", "other"), "spare_purpose");
    keys_expect("member.get", "{'id':'ann'}", "spares.1.purpose", "'code'");
    machine_sign_with(&audited, "ann", "code");
    EXPECT("command_forged", "ann", KEYS_BALLOT);
    assert_string_equal(keys_add_spare("ann", "passkey", "other"), "command_forged");
    assert_string_equal(keys_dispute("ann", "code"), "signer_purpose");
    JOIN("signer_purpose", "ann", "code", "phone");
    SIGN_IN("signer_ended", "ann", "old", "phone");
    SIGN_IN("ok", "ann", "code", "phone");
    SIGN_IN("ok", "ann", "code", "tablet");
    EXPECT("ok", "ann", KEYS_BALLOT);
    EXPECT("ok", "ann", "member.remove-key", "{'key':'%s'}", machine_real_key("code"));
    EXPECT("key_not_in_force", "bob", "member.remove-key", "{'key':'%s'}",
           machine_real_key("passkey"));
    SIGN_IN("signer_ended", "ann", "code", "laptop");
    machine_ok(&audited, "chair", "member.revoke", "{'id':'ann'}");
    SIGN_IN("signer_ended", "ann", "passkey", "laptop");
    keys_expect("member.get", "{'id':'ann'}", "spares", "[]");
}

static void a_sign_in_link_works_once_within_a_day(void **state)
{
    (void)state;
    assert_string_equal(keys_add_spare("ann", "link", "late"), "ok");
    keys_wait(DAY + 1);
    JOIN("link_expired", "ann", "late", "phone");
    machine_sign_with(&audited, "ann", "ann");
    assert_string_equal(keys_add_spare("ann", "link", "link"), "ok");
    JOIN("ok", "ann", "link", "phone");
    JOIN("signer_ended", "ann", "link", "tablet");
    assert_string_equal(keys_dispute("ann", "link"), "signer_purpose");
}

static const char *hand_over(const char *purpose, const char *seed)
{
    return keys_outcome(machine_submit(&audited, "ann", "member.add-key",
                                       "{'key':'%s','proof':'%s','spare':'%s','hands_over':true}",
                                       machine_real_key(seed), keys_proof("ann", seed), purpose));
}

static void a_link_that_hands_over_ends_only_the_key_that_made_it(void **state)
{
    (void)state;
    keys_open_poll("p");
    assert_string_equal(hand_over("code", "code"), "handover_not_link");
    EXPECT("handover_not_link", "ann", "member.add-key",
           "{'key':'%s','proof':'%s','hands_over':true}", machine_real_key("host"),
           keys_proof("ann", "host"));
    EXPECT("ok", "ann", "member.add-key", "{'key':'%s','proof':'%s'}", machine_real_key("host"),
           keys_proof("ann", "host"));
    machine_sign_with(&audited, "ann", "host");
    assert_string_equal(hand_over("link", "unused"), "ok");
    assert_string_equal(hand_over("link", "link"), "ok");
    JOIN("signer_ended", "ann", "unused", "phone");
    keys_expect_whose("host", "state", "'valid'");
    JOIN("ok", "ann", "link", "phone");
    EXPECT("ok", "ann", KEYS_BALLOT);
    keys_expect_whose("ann", "state", "'valid'");
    keys_expect_whose("host", "state", "'replaced'");
    machine_sign_with(&audited, "ann", "host");
    EXPECT("key_ended", "ann", KEYS_BALLOT);
    assert_string_equal(hand_over("link", "again"), "key_ended");
}

static void the_auditor_knows_that_a_key_was_handed_over(void **state)
{
    (void)state;
    assert_string_equal(hand_over("link", "link"), "ok");
    JOIN("ok", "ann", "link", "phone");
    machine_sign_with(&audited, "ann", "ann");
    FORGE("sign", machine_submit(&audited, "ann", "member.rename", "{'name':'Thief'}"));
}

/* With 16 keys in force, the new key already ends the oldest key, which here made the link. */
static void a_handover_works_if_the_key_has_ended_otherwise(void **state)
{
    (void)state;
    char seed[16];
    for (unsigned i = 2; i <= 16; i++) {
        (void)snprintf(seed, sizeof seed, "device%u", i);
        EXPECT("ok", "ann", "member.add-key", "{'key':'%s','proof':'%s'}", machine_real_key(seed),
               keys_proof("ann", seed));
    }
    assert_string_equal(hand_over("link", "link"), "ok");
    JOIN("ok", "ann", "link", "phone");
    keys_expect_whose("ann", "state", "'replaced'");
    keys_expect_whose("device2", "state", "'valid'");
    assert_string_equal(hand_over("link", "second"), "ok");
    EXPECT("ok", "ann", "member.remove-key", "{'key':'%s'}", machine_real_key("phone"));
    JOIN("ok", "ann", "second", "tablet");
    keys_expect_whose("phone", "state", "'ended'");
}

static void signing_in_ends_the_oldest_key_and_has_limits(void **state)
{
    (void)state;
    char seed[16];
    for (unsigned i = 0; i <= 16; i++) {
        (void)snprintf(seed, sizeof seed, "spare%u", i);
        assert_string_equal(keys_add_spare("ann", "passkey", seed), i < 16 ? "ok" : "spares_full");
    }
    for (unsigned i = 1; i <= 49; i++) {
        (void)snprintf(seed, sizeof seed, "device%u", i);
        SIGN_IN(i <= 48 ? "ok" : "keys_day_full", "ann", "spare0", seed);
        keys_expect_whose("ann", "state", i < 16 ? "'valid'" : "'replaced'");
    }
    /* A member can have had more than 256 keys, which was the limit of version 4. */
    for (unsigned i = 49; i <= 300; i++) {
        keys_wait(HOUR_MS * (i == 49 ? 24 : 1));
        (void)snprintf(seed, sizeof seed, "device%u", i);
        SIGN_IN("ok", "ann", "spare0", seed);
    }
    /* device285 is the oldest key in force, so device29 is the 256th of those that ended last. */
    machine_sign_with(&audited, "ann", "device29");
    EXPECT("key_ended", "ann", KEYS_BALLOT);
    machine_sign_with(&audited, "ann", "device28");
    EXPECT("command_forged", "ann", KEYS_BALLOT);
}

/* The answer to member.get must fit, also with the longest names and reasons. */
static void a_member_has_4096_device_keys_at_most(void **state)
{
    (void)state;
    char seed[16];
    for (unsigned i = 2; i <= 4096; i++) {
        (void)snprintf(seed, sizeof seed, "device%u", i);
        audited.time_ms += HOUR_MS;
        EXPECT("ok", "ann", "member.add-key", "{'key':'%s','proof':'%s','name':'%0*u'}",
               machine_real_key(seed), keys_proof("ann", seed), (int)LIMIT_NAME_BYTES, i);
        EXPECT("ok", "ann", "member.remove-key", "{'key':'%s','reason':'%0*u'}",
               machine_real_key(seed), (int)LIMIT_TITLE_BYTES, i);
    }
    EXPECT("keys_full", "ann", "member.add-key", "{'key':'%s','proof':'%s'}",
           machine_real_key("phone"), keys_proof("ann", "phone"));
    keys_expect("member.get", "{'id':'ann'}", "keys.4095.ended", "'removed'");
    keys_expect("member.get", "{'id':'ann'}", "keys.3839.reason", "null");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        KEYS_TEST(a_spare_key_only_adds_device_keys),
        KEYS_TEST(a_sign_in_link_works_once_within_a_day),
        KEYS_TEST(a_link_that_hands_over_ends_only_the_key_that_made_it),
        AUDITED_TEST(the_auditor_knows_that_a_key_was_handed_over),
        KEYS_TEST(a_handover_works_if_the_key_has_ended_otherwise),
        KEYS_TEST(signing_in_ends_the_oldest_key_and_has_limits),
        KEYS_TEST(a_member_has_4096_device_keys_at_most),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
