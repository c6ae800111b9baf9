/* Tests the leader's raise of the state machine version (governance/cluster/raise.h), and what
 * follows from reaching version 8 in any way. The auditor checks each log. */
#include "common/base/state_version.h"
#include "unit/support/assembly.h"
#include "unit/support/machine_audit.h"

static void expect_cluster(const char *path, const char *expected)
{
    assembly_expect_answer("cluster.get", "{}", path, expected);
}

static void propose(const char *internal_command)
{
    machine_add_internal_command(&assembly, "%s", internal_command);
    machine_apply_batch(&assembly, nullptr);
}

static size_t count_notices(void)
{
    json_t *list = machine_ask(&assembly, "notice.list", "{}");
    const size_t count = json_array_size(json_object_get(list, "items"));
    json_decref(list);
    return count;
}

static void finish(void)
{
    machine_audit_finish(&assembly);
    machine_close(&assembly);
}

static void every_version_is_raised_with_one_notice(void **)
{
    for (unsigned version = 2; version <= 7; version++) {
        machine_audit_open(&assembly, nullptr, version == 2 ? 0 : version);
        machine_audit_admit(&assembly, "ada");
        propose("[8, 8]");
        propose("[8, 8]"); /* a new leader may repeat it */
        expect_cluster("rules", "8");
        expect_cluster("ballot_checks", "'every_node'");
        assert_int_equal(count_notices(), 1);
        assembly_expect_answer("notice.list", "{}", "items.0.kind", "'upgrade'");
        assembly_expect_answer("notice.list", "{}", "items.0.version", "8");
        assembly_expect_answer("notice.list", "{}", "items.0.by", "null");
        finish();
    }
}

static void a_raise_of_another_form_is_ignored(void **)
{
    static const char *const forms[] = {"[8]", "[8, 7]", "[8, '8']", "[8, -8]", "[8, 4294967304]"};
    for (size_t i = 0; i < COUNT_OF(forms); i++) {
        propose(forms[i]);
    }
    machine_add_internal_command(&assembly, "[8, 8]");
    propose("[8, 8]");
    machine_add(&assembly, "chair", "member.update", "{'id': 'ada', 'name': 'Ada L.'}");
    propose("[8, 8]");
    expect_cluster("rules", "6");
    assert_int_equal(count_notices(), 0);
}

static void a_role_that_would_give_a_power_holds_the_raise(void **)
{
    machine_audit_open(&assembly, nullptr, 4);
    machine_audit_admit(&assembly, "ada");
    machine_ok(&assembly, "chair", "member.update", "{'id': 'ada', 'roles': ['operator']}");
    propose("[8, 8]");
    expect_cluster("rules", "4");
    /* She would get the power when the suspension ends. */
    machine_ok(&assembly, "chair", "member.update", "{'id': 'ada', 'status': 'suspended'}");
    propose("[8, 8]");
    expect_cluster("rules", "4");
    machine_ok(&assembly, "chair", "member.update", "{'id': 'ada', 'roles': []}");
    propose("[8, 8]");
    expect_cluster("rules", "8");
    finish();
}

static void an_operator_of_a_later_version_holds_nothing(void **)
{
    machine_ok(&assembly, "chair", "member.update", "{'id': 'ada', 'roles': ['operator']}");
    propose("[8, 8]");
    expect_cluster("rules", "8");
}

static void an_old_default_of_ballot_checks_is_corrected(void **)
{
    machine_audit_open(&assembly, nullptr, 4);
    machine_ok(&assembly, "chair", "cluster.upgrade", "{'rules': 7}");
    expect_cluster("ballot_checks", "'receiver'");
    propose("[8, 8]");
    expect_cluster("ballot_checks", "'every_node'");
    finish();
}

static void a_choice_of_ballot_checks_stays(void **)
{
    machine_ok(&assembly, "chair", "cluster.set", "{'ballot_checks': 'receiver'}");
    propose("[8, 8]");
    expect_cluster("ballot_checks", "'receiver'");
}

/* Adopts a constitution under which every member has the power `nodes`. Returns the notices. */
static size_t adopt(void)
{
    constitution_put(&assembly, "chair", constitution_file("{'powers': {'nodes': ['members']}}"));
    return count_notices();
}

static void a_vote_goes_on_across_the_raise(void **)
{
    const size_t notices = adopt();
    assembly_submit("ada", "roof", "");
    assembly_vote("roof", "chair ada", "yes");
    propose("[8, 8]");
    assert_int_equal(count_notices(), notices + 1);
    assembly_vote("roof", "bob", "yes");
    assembly_pass(2 * DAY_MS);
    assembly_expect("roof", "stage", "'accepted'");
}

static void the_time_that_members_were_shut_out_is_given_back(void **)
{
    (void)adopt();
    assembly_submit("ada", "roof", "");
    assembly_vote("roof", "chair", "yes");
    const uint64_t shut_out_ms = machine_now(&assembly);
    assembly.time_ms += DAY_MS;
    machine_ok(&assembly, "chair", "cluster.set", "{'ballot_checks': 'every_node'}");
    assembly.time_ms += 2 * DAY_MS;
    machine_add_internal_command(&assembly, "[8, 8, %llu]", (unsigned long long)shut_out_ms);
    machine_apply_batch(&assembly, nullptr);
    assembly_pass(HOUR_MS);
    assembly_vote("roof", "ada bob", "no");
    assembly_pass(2 * DAY_MS);
    assembly_expect("roof", "stage", "'rejected'");
}

static void the_leader_gives_it_back_once_after_a_raise_by_hand(void **)
{
    (void)adopt();
    assembly_submit("ada", "roof", "");
    assembly_vote("roof", "chair", "yes");
    const uint64_t shut_out_ms = machine_now(&assembly);
    assembly.time_ms += 3 * DAY_MS;
    machine_ok(&assembly, "ada", "cluster.upgrade", "{'rules': 8}");
    for (int i = 0; i < 2; i++) {
        machine_add_internal_command(&assembly, "[8, 8, %llu]", (unsigned long long)shut_out_ms);
        machine_apply_batch(&assembly, nullptr);
    }
    assembly_pass(HOUR_MS);
    assembly_vote("roof", "ada bob", "no");
    assembly_pass(2 * DAY_MS);
    assembly_expect("roof", "stage", "'rejected'");
}

static void a_raise_by_hand_gives_one_notice_and_can_come_late(void **)
{
    const size_t notices = adopt();
    machine_ok(&assembly, "ada", "cluster.upgrade", "{'rules': 8}");
    machine_ok(&assembly, "bob", "cluster.upgrade", "{'rules': 8}");
    json_t *reply = machine_ok(&assembly, "bob", "cluster.upgrade", "{'rules': 7}");
    machine_expect_at(reply, "rules", "8");
    expect_cluster("rules", "8");
    assert_int_equal(count_notices(), notices + 1);
    assembly_expect_answer("notice.list", "{'recent': true}", "items.0.by", "'ada'");
}

static void ignore_reply(void *, const struct machine_decided *)
{
}

static void ignore_event(void *, struct slice)
{
}

static void a_program_that_is_too_old_says_so(void **)
{
    /* [3, 0, [], [], [bin: [8, 9]]], packed by hand */
    static const char batch[] = "\x95\x03\x00\x90\x90\x91\xc4\x03\x92\x08\x09";
    static_assert(STATE_VERSION_MAX < 9);
    const struct machine_sink sink = {.reply = ignore_reply, .event = ignore_event};
    struct kv_transaction *transaction;
    assert_int_equal(kv_begin(assembly.stores[0], true, &transaction), CONCLAVE_OK);
    assert_int_equal(
        machine_apply(transaction, assembly.index + 1, slice_of(batch, sizeof batch - 1), &sink),
        CONCLAVE_BAD_VERSION);
    kv_abort(transaction);

    const struct slice raise = slice_of("\x92\x08\x09", 3);
    const struct audit_entry entry = {.index = assembly.index + 1,
                                      .batch = true,
                                      .time_ms = assembly.time_ms,
                                      .with_internal_commands = true,
                                      .internal_commands = &raise,
                                      .internal_count = 1};
    assert_int_not_equal(audit_entry(assembly.auditor, &entry), CONCLAVE_OK);
    assert_non_null(strstr(audit_fault(assembly.auditor)->text, "must be upgraded"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_version_is_raised_with_one_notice),
        AUDITED_ASSEMBLY_TEST(a_raise_of_another_form_is_ignored),
        cmocka_unit_test(a_role_that_would_give_a_power_holds_the_raise),
        AUDITED_ASSEMBLY_TEST(an_operator_of_a_later_version_holds_nothing),
        cmocka_unit_test(an_old_default_of_ballot_checks_is_corrected),
        AUDITED_ASSEMBLY_TEST(a_choice_of_ballot_checks_stays),
        AUDITED_ASSEMBLY_TEST(a_vote_goes_on_across_the_raise),
        PROOF_ONLY_ASSEMBLY_TEST(a_vote_goes_on_across_the_raise),
        AUDITED_ASSEMBLY_TEST(the_time_that_members_were_shut_out_is_given_back),
        AUDITED_ASSEMBLY_TEST(the_leader_gives_it_back_once_after_a_raise_by_hand),
        AUDITED_ASSEMBLY_TEST(a_raise_by_hand_gives_one_notice_and_can_come_late),
        cmocka_unit_test_setup_teardown(a_program_that_is_too_old_says_so, assembly_open_audited,
                                        assembly_close),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
