/* Tests recoveries and member.replace-keys against docs/reference/MEMBERSHIP.md. The auditor
 * follows every test. Dee loses her keys, and the officers are chair, ann and bob. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "governance/timer_command.h"
#include "proof/audit/core.h"
#include "unit/support/key_steps.h"
#include "unit/support/tracks.h"

#define CONFIRM(outcome_, officer_, member_, seed_)                                              \
    EXPECT(outcome_, officer_, "member.recover", "{'id':'%s','key':'%s','proof':'%s'}", member_, \
           machine_real_key(seed_), keys_proof(member_, seed_))
#define REMOVE(outcome_, author_, seed_)                                      \
    EXPECT(outcome_, author_, "member.remove-key", "{'id':'dee','key':'%s'}", \
           machine_real_key(seed_))
#define STOP(outcome_, seed_)                                                           \
    do {                                                                                \
        machine_sign_with(&audited, "dee", seed_);                                      \
        EXPECT(outcome_, "dee", "member.stop", "{'by':'%s'}", machine_real_key(seed_)); \
    } while (0)

#define POWERS "'powers':{'recover':['clerk','board'],'register':['clerk']}"
#define RESCUE "'tracks':{'rescue':{'may':['recover'],'steps':[" CONSTITUTION_VOTE "]}}"

static void appoint_chairs(void)
{
    EXPECT("ok", "chair", "member.update", "{'id':'ann','add_roles':['chair']}");
    EXPECT("ok", "chair", "member.update", "{'id':'bob','add_roles':['chair']}");
}

static void expect_recovery(const char *field, const char *value)
{
    char path[64];
    (void)snprintf(path, sizeof path, "items.0.%s", field);
    keys_expect("recovery.list", "{'member':'dee'}", path, value);
}

static void expect_no_recovery(void)
{
    keys_expect("recovery.list", "{}", "items", "[]");
}

/* Lets time pass. The command makes log time follow even if no timer is due. */
static void pass(uint64_t ms)
{
    tracks_pass(&audited, ms);
    (void)machine_submit(&audited, "cy", "delegation.end", "{}");
}

static void add_device(const char *seed)
{
    EXPECT("ok", "dee", "member.add-key", "{'key':'%s','proof':'%s'}", machine_real_key(seed),
           keys_proof("dee", seed));
}

static void begin_wait(const char *seed)
{
    CONFIRM("ok", "chair", "dee", seed);
    CONFIRM("ok", "ann", "dee", seed);
    expect_recovery("state", "'waiting'");
}

/* Afterwards the recovered key signs for dee. */
static void recover(const char *seed)
{
    begin_wait(seed);
    pass(7 * DAY + 1);
    expect_recovery("state", "'granted'");
    machine_sign_with(&audited, "dee", seed);
}

#define ACT(outcome_) EXPECT(outcome_, "dee", "delegation.set", "{'to':'ann'}")

/* --- Confirming and waiting --- */

static void two_officers_and_a_wait_give_a_key(void **state)
{
    (void)state;
    appoint_chairs();
    EXPECT("ok", "chair", "poll.open",
           "{'id':'p','title':'T','open_for_ms':%llu,"
           "'questions':[{'id':'q','title':'Q','policy':'simple-majority'}]}",
           (unsigned long long)(8 * DAY));
    CONFIRM("author_not_chair", "cy", "dee", "new");
    CONFIRM("recovery_own", "ann", "ann", "new");
    CONFIRM("member_has_key", "ann", "dee", "cy");
    EXPECT("proof_wrong", "ann", "member.recover", "{'id':'dee','key':'%s','proof':'%s'}",
           machine_real_key("new"), keys_proof("cy", "new"));
    CONFIRM("ok", "chair", "dee", "new");
    CONFIRM("recovery_confirmed", "chair", "dee", "new");
    expect_recovery("state", "'confirming'");
    keys_expect_whose("new", "state", "'waiting'");
    tracks_expect_todo(&audited, "ann", "recover dee, vote p");
    tracks_expect_todo(&audited, "dee", "recovery dee, vote p");
    tracks_expect_todo(&audited, "cy", "vote p");
    CONFIRM("ok", "ann", "dee", "new");
    tracks_expect_todo(&audited, "cy", "recovery dee, vote p");
    keys_expect_whose("new", "until", "605800000");
    machine_sign_with(&audited, "dee", "new");
    pass(7 * DAY);
    ACT("command_forged");
    pass(1);
    keys_expect_whose("new", "state", "'valid'");
    keys_expect_whose("dee", "state", "'valid'");
    EXPECT("ok", "dee", "ballot.cast", "{'poll':'p','answers':[{'q':'q','a':'yes'}]}");
    CONFIRM("recovery_recent", "bob", "dee", "third");
    pass(DAY);
    keys_expect("decision.get", "{'poll':'p','question':'q'}", "roll_changes.0.what",
                "'recovered'");
    pass(29 * DAY + 1);
    expect_no_recovery();
    CONFIRM("member_has_key", "bob", "dee", "new");
}

static void a_sole_chair_confirms_alone(void **state)
{
    (void)state;
    CONFIRM("ok", "chair", "dee", "new");
    expect_recovery("state", "'waiting'");
    EXPECT("ok", "chair", "member.invite", "{'people':[{'id':'mira','link':'%s'}]}",
           machine_real_key("link"));
    CONFIRM("ok", "chair", "mira", "phone");
    pass(7 * DAY + 1);
    keys_expect("member.get", "{'id':'mira'}", "joined", "true");
    JOIN("signer_ended", "mira", "link", "thief");
}

static void one_officer_blocks_nothing(void **state)
{
    (void)state;
    audited_adopt(POWERS);
    CONFIRM("power_missing", "cy", "dee", "new");
    CONFIRM("ok", "bob", "dee", "false");
    CONFIRM("ok", "ann", "dee", "new");
    expect_recovery("state", "'confirming'");
    EXPECT("member_had_key", "chair", "member.admit", "{'id':'x','key':'%s','status':'applicant'}",
           machine_real_key("new"));
    CONFIRM("ok", "chair", "dee", "new");
    CONFIRM("recovery_other_key", "bob", "dee", "false");
    EXPECT("recovery_not_confirmed", "bob", "recovery.withdraw", "{'id':'dee'}");
    pass(7 * DAY + 1);
    keys_expect_whose("new", "state", "'valid'");
    keys_expect_whose("false", "state", "'expired'");
    tracks_expect_notices(&audited, "act member.recover, act member.recover, act member.recover");
}

static void confirmations_lapse_and_can_be_withdrawn(void **state)
{
    (void)state;
    appoint_chairs();
    CONFIRM("ok", "chair", "dee", "new");
    pass(7 * DAY + 1);
    expect_no_recovery();
    CONFIRM("ok", "ann", "dee", "new");
    expect_recovery("confirmed", "1");
    CONFIRM("ok", "bob", "dee", "new");
    CONFIRM("ok", "chair", "dee", "new");
    EXPECT("ok", "ann", "recovery.withdraw", "{'id':'dee'}");
    expect_recovery("state", "'waiting'");
    EXPECT("ok", "bob", "recovery.withdraw", "{'id':'dee'}");
    expect_no_recovery();
    pass(7 * DAY + 1);
    keys_expect_whose("new", "state", "'expired'");
}

static void a_recalled_officer_counts_no_more(void **state)
{
    (void)state;
    audited_adopt(POWERS ",'recovery':{'wait':172800000}");
    begin_wait("new");
    EXPECT("ok", "chair", "group.remove", "{'group':'board','members':['ann']}");
    expect_recovery("confirmations.1.counts", "false");
    pass(2 * DAY + 1);
    expect_no_recovery();
    CONFIRM("ok", "chair", "dee", "new");
    CONFIRM("ok", "bob", "dee", "new");
    pass(2 * DAY + 1);
    expect_recovery("state", "'granted'");
}

static void a_recovered_officer_confirms_nothing_for_30_days(void **state)
{
    (void)state;
    appoint_chairs();
    EXPECT("ok", "chair", "member.update", "{'id':'dee','add_roles':['chair']}");
    recover("new");
    CONFIRM("recovery_officer_new", "dee", "cy", "next");
    EXPECT("recovery_keeps_key", "dee", "member.revoke", "{'id':'dee'}");
    pass(30 * DAY + 1);
    CONFIRM("ok", "dee", "cy", "next");
}

static void an_outage_or_a_restore_starts_the_wait_again(void **state)
{
    (void)state;
    appoint_chairs();
    begin_wait("new");
    pass(7 * DAY + HOUR + 1);
    expect_recovery("state", "'waiting'");
    machine_audit_restore(&audited, "chair");
    pass(7 * DAY + 1);
    expect_recovery("state", "'waiting'");
    pass(7 * DAY + HOUR);
    expect_recovery("state", "'granted'");
}

static void an_officer_confirms_ten_keys_a_day(void **state)
{
    (void)state;
    appoint_chairs();
    for (unsigned i = 0; i <= 10; i++) {
        const char seed[] = {'k', (char)('a' + i), '\0'};
        CONFIRM(i < 10 ? "ok" : "recovery_day_full", "ann", "dee", seed);
    }
    expect_recovery("confirmed", "1");
}

/* --- Leaving and departures; tests/clauses/leaving.c has the rest --- */

#define DEPART "'powers':{'depart':['members'],'recover':['members'],'nodes':['members']}"
#define RECORD(outcome_, officer_) \
    EXPECT(outcome_, officer_, "departure.record", "{'id':'cy','reason':'Gone'}")

static void a_departure_waits_again_as_a_recovery_does(void **state)
{
    (void)state;
    audited_adopt(DEPART);
    EXPECT("ok", "chair", "member.leave", "{}");
    RECORD("ok", "ann");
    RECORD("ok", "bob");
    tracks_run_until(&audited, audited.time_ms + 14 * DAY);
    pass(HOUR + 1);
    machine_audit_restore(&audited, "ann");
    pass(DAY + 1);
    tracks_run_until(&audited, audited.time_ms + 14 * DAY);
    keys_expect("member.get", "{'id':'cy'}", "status", "'active'");
    pass(1);
    keys_expect("member.get", "{'id':'cy'}", "status", "'retired'");
}

static void a_recovered_key_ends_no_membership_for_30_days(void **state)
{
    (void)state;
    audited_adopt(DEPART);
    recover("new");
    EXPECT("leave_recovered", "dee", "member.leave", "{}");
    RECORD("recovery_officer_new", "dee");
    pass(30 * DAY + 1);
    EXPECT("ok", "dee", "member.leave", "{}");
}

/* --- Stopping --- */

static void the_owner_stops_a_recovery(void **state)
{
    (void)state;
    audited_adopt(POWERS);
    assert_string_equal(keys_add_spare("dee", "code", "code"), "ok");
    assert_string_equal(keys_add_spare("dee", "link", "link"), "ok");
    add_device("stolen");
    REMOVE("ok", "dee", "stolen");
    STOP("recovery_none", "dee");
    begin_wait("new");
    STOP("recovery_key_cannot_stop", "stolen");
    STOP("recovery_key_cannot_stop", "link");
    STOP("recovery_key_cannot_stop", "new");
    STOP("signer_unknown", "cy");
    STOP("ok", "code");
    STOP("recovery_none", "dee");
    tracks_expect_notices(&audited, "act member.recover, act member.recover, act member.stop");
    pass(30 * DAY);
    keys_expect_whose("new", "state", "'ended'");
    CONFIRM("recovery_recent", "bob", "dee", "next");
    pass(1);
    CONFIRM("ok", "bob", "dee", "next");
    STOP("ok", "dee");
}

static void a_chair_cannot_disarm_the_owner(void **state)
{
    (void)state;
    appoint_chairs();
    add_device("phone");
    REMOVE("ok", "chair", "phone");
    EXPECT("ok", "chair", "member.update", "{'id':'dee','status':'suspended'}");
    recover("new");
    REMOVE("recovery_keeps_key", "chair", "dee");
    STOP("ok", "phone");
    keys_expect_whose("new", "state", "'ended'");
}

static void a_sign_in_link_stops_nothing_after_a_chair_has_removed_it(void **state)
{
    (void)state;
    appoint_chairs();
    assert_string_equal(keys_add_spare("dee", "link", "leaked"), "ok");
    REMOVE("ok", "chair", "leaked");
    begin_wait("new");
    STOP("recovery_key_cannot_stop", "leaked");
}

static void the_new_key_cannot_destroy_what_stops_it(void **state)
{
    (void)state;
    appoint_chairs();
    assert_string_equal(keys_add_spare("dee", "code", "code"), "ok");
    recover("new");
    REMOVE("recovery_keeps_key", "dee", "dee");
    REMOVE("recovery_keeps_key", "dee", "code");
    assert_string_equal(keys_add_spare("dee", "code", "newer code"), "ok");
    assert_string_equal(keys_add_spare("dee", "code", "newest code"), "ok");
    keys_expect_whose("newer code", "state", "'replaced'");
    for (unsigned i = 0; i <= 14; i++) {
        const char seed[] = {'k', (char)('a' + i), '\0'};
        SIGN_IN(i < 14 ? "ok" : "recovery_keeps_key", "dee", "newest code", seed);
    }
    pass(30 * DAY);
    STOP("recovery_key_cannot_stop", "ka");
    STOP("recovery_key_cannot_stop", "newest code");
    STOP("ok", "code");
    keys_expect_whose("newest code", "state", "'ended'");
    machine_sign_with(&audited, "dee", "kn");
    ACT("key_is_old");
    machine_sign_with(&audited, "dee", "dee");
    ACT("ok");
}

static void after_30_days_the_older_keys_stop_nothing(void **state)
{
    (void)state;
    appoint_chairs();
    assert_string_equal(keys_add_spare("dee", "code", "code"), "ok");
    recover("new");
    assert_string_equal(keys_add_spare("dee", "code", "second"), "ok");
    pass(30 * DAY + 1);
    REMOVE("ok", "dee", "dee");
    assert_string_equal(keys_add_spare("dee", "code", "third"), "ok");
    keys_expect_whose("code", "state", "'replaced'");
    keys_expect_whose("second", "state", "'replaced'");
    STOP("recovery_none", "third");
}

/* Wrong clocks end the 30 days early, and cluster.time brings them back. */
static void a_stop_never_ends_the_last_device_key(void **state)
{
    (void)state;
    appoint_chairs();
    assert_string_equal(keys_add_spare("dee", "code", "code"), "ok");
    recover("new");
    pass(30 * DAY + 1);
    REMOVE("ok", "dee", "dee");
    machine_set_back(&audited, 20 * DAY);
    add_device("tablet");
    STOP("recovery_none", "code");
    keys_expect_whose("new", "state", "'valid'");
}

static void the_oldest_of_16_keys_makes_room_and_still_stops(void **state)
{
    (void)state;
    appoint_chairs();
    for (unsigned i = 0; i < 15; i++) {
        add_device((const char[]){'k', (char)('a' + i), '\0'});
    }
    recover("new");
    keys_expect_whose("dee", "state", "'replaced'");
    STOP("ok", "dee");
}

/* --- A vote --- */

static void a_vote_overrules_a_thief(void **state)
{
    (void)state;
    EXPECT("recovery_only_by_vote", "chair", "member.replace-keys",
           "{'id':'dee','key':'%s','proof':'%s'}", machine_real_key("own"),
           keys_proof("dee", "own"));
    audited_adopt(POWERS "," RESCUE);
    assert_string_equal(keys_add_spare("dee", "code", "code"), "ok");
    begin_wait("new");
    STOP("ok", "dee");
    EXPECT("ok", "ann", "proposal.submit",
           SUBMIT("R", ",'track':'rescue','effects':[{'member.replace-keys':"
                       "{'id':'dee','key':'%s','proof':'%s'}}]"),
           machine_real_key("own"), keys_proof("dee", "own"));
    /* The proof is public now, so the thief tries to use the key up. */
    assert_string_equal(keys_add_spare("dee", "passkey", "own"), "ok");
    REMOVE("ok", "dee", "own");
    audited_vote("R-vote", "R", 3);
    pass(DAY + 1);
    pass(1);
    keys_expect("proposal.get", "{'id':'R'}", "stage", "'accepted'");
    expect_no_recovery();
    keys_expect_whose("own", "state", "'valid'");
    ACT("key_is_old");
    SIGN_IN("signer_ended", "dee", "code", "thief");
    machine_sign_with(&audited, "dee", "own");
    ACT("ok");
}

/* --- The auditor --- */

static void change_key(struct audit_events *events)
{
    for (size_t i = 0; i < events->count; i++) {
        events->all[i].key[0] ^= 1;
    }
}

static void the_auditor_requires_the_confirmed_key(void **state)
{
    (void)state;
    audited_adopt(POWERS);
    begin_wait("new");
    pass(1);
    audited_hold_back();
    tracks_pass(&audited, 7 * DAY);
    audited_expect_broken(change_key, "cause", "was granted without enough officers");
}

static void the_auditor_requires_the_wait(void **state)
{
    (void)state;
    audited_adopt(POWERS);
    audited_amend_secretly(POWERS ",'recovery':{'wait':172800000}");
    begin_wait("new");
    audited_hold_back();
    tracks_pass(&audited, 2 * DAY + 1);
    audited_expect_broken(NULL, "cause", "before the end of its wait");
}

/* Without a second opinion, the auditor must still know a key that this entry's timer adds. */
static void the_new_key_signs_in_the_entry_that_grants_it(void **state)
{
    (void)state;
    CONFIRM("ok", "chair", "dee", "new");
    auditor->proof_only = true;
    audited.time_ms += 7 * DAY + 1;
    machine_add_internal_command(&audited, "[%u,1]", TIMER_INTERNAL_TYPE);
    machine_sign_with(&audited, "dee", "new");
    ACT("ok");
}

static void version_4_knows_none_of_it(void **state)
{
    (void)state;
    machine_audit_open(&audited, NULL, 4);
    CONFIRM("kind_unknown", "chair", "chair", "new");
    EXPECT("kind_unknown", "chair", "recovery.withdraw", "{'id':'chair'}");
    EXPECT("kind_unknown", "chair", "member.stop", "{'by':'%s'}", machine_real_key("chair"));
    expect_no_recovery();
    machine_audit_finish(&audited);
    machine_close(&audited);
}

static void version_5_knows_no_leaving(void **state)
{
    (void)state;
    machine_audit_open(&audited, NULL, 5);
    EXPECT("kind_unknown", "chair", "member.leave", "{}");
    RECORD("kind_unknown", "chair");
    EXPECT("power_unknown", "chair", "constitution.apply", "%s",
           constitution_body(&audited, constitution_file("{" DEPART "}")));
    EXPECT("ok", "chair", "cluster.upgrade", "{'rules':6}");
    constitution_put(&audited, "chair", constitution_file("{" DEPART "}"));
    EXPECT("leave_last", "chair", "member.leave", "{}");
    machine_audit_finish(&audited);
    machine_close(&audited);
}

/* Returns whether dee's calendar keeps its address through a recovery under this version. */
static bool address_survives(unsigned version)
{
    audited_set_up_at(version);
    appoint_chairs();
    EXPECT("ok", "dee", "member.subscribe", "{'hash':'%s'}", machine_real_key("any 32 bytes"));
    recover("new");
    json_t *member = machine_ask(&audited, "member.get", "{'id':'dee'}");
    bool survives = json_object_get(member, "subscription") != NULL;
    json_decref(member);
    assert_int_equal(keys_finish(NULL), 0);
    return survives;
}

static void a_recovery_ends_the_address_of_the_calendar(void **state)
{
    (void)state;
    assert_true(address_survives(7));
    assert_false(address_survives(8));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        KEYS_TEST(two_officers_and_a_wait_give_a_key),
        KEYS_TEST(a_sole_chair_confirms_alone),
        KEYS_TEST(one_officer_blocks_nothing),
        KEYS_TEST(confirmations_lapse_and_can_be_withdrawn),
        KEYS_TEST(a_recalled_officer_counts_no_more),
        KEYS_TEST(a_recovered_officer_confirms_nothing_for_30_days),
        KEYS_TEST(an_outage_or_a_restore_starts_the_wait_again),
        KEYS_TEST(an_officer_confirms_ten_keys_a_day),
        KEYS_TEST(the_owner_stops_a_recovery),
        KEYS_TEST(a_chair_cannot_disarm_the_owner),
        KEYS_TEST(a_sign_in_link_stops_nothing_after_a_chair_has_removed_it),
        KEYS_TEST(the_new_key_cannot_destroy_what_stops_it),
        KEYS_TEST(after_30_days_the_older_keys_stop_nothing),
        KEYS_TEST(the_oldest_of_16_keys_makes_room_and_still_stops),
        KEYS_TEST(a_stop_never_ends_the_last_device_key),
        KEYS_TEST(a_vote_overrules_a_thief),
        KEYS_TEST(a_departure_waits_again_as_a_recovery_does),
        KEYS_TEST(a_recovered_key_ends_no_membership_for_30_days),
        AUDITED_TEST(the_auditor_requires_the_confirmed_key),
        AUDITED_TEST(the_auditor_requires_the_wait),
        AUDITED_TEST(the_new_key_signs_in_the_entry_that_grants_it),
        cmocka_unit_test(a_recovery_ends_the_address_of_the_calendar),
        cmocka_unit_test(version_4_knows_none_of_it),
        cmocka_unit_test(version_5_knows_no_leaving),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
