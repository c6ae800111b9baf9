/* Tests the powers of a constitution: who may change members, keys and nodes, and restore. */
#include <stdlib.h>

#include "common/schema/schema.h"
#include "governance/set_aside.h"
#include "support/actors.h"
#include "unit/support/offices.h"

static struct machine_fixture fixture;

/* Adopts a file with these powers and tracks. ann holds `officer`, and bob and cy `board`. */
static void adopt_with(const char *powers, const char *tracks)
{
    constitution_put(&fixture, "chair",
                     constitution_file("{'groups':{'officer':{'initial':['ann']},'clerk':{},"
                                       "'board':{'seats':3,'initial':['bob','cy']}},"
                                       "'powers':{%s},'tracks':{%s}}",
                                       powers, tracks));
    offices_expect_notices(NULL);
}

static void adopt(const char *powers)
{
    adopt_with(powers, "");
}

#define MEMBERSHIP     "'rules':['officer'],'membership':['officer']"
#define MAY(power_)    "'t':{'may':[" power_ "]," OFFICES_STEPS "}"
#define NEW(pairs_)    "{'id':'new','key':'%s'" pairs_ "}", machine_key("new")
#define APPLICANT      ",'status':'applicant'"
#define SUBMIT(track_) "{'id':'P','title':'T','body':'B','track':'" track_ "',"

static void set_status(const char *id, const char *status)
{
    machine_ok(&fixture, "chair", "member.update", "{'id':'%s','status':'%s'}", id, status);
}

/* Returns whether a node keeps the command out of the log. If so, the state machine must refuse it
 * alike. */
static bool is_screened(const char *author, const char *kind, const char *text)
{
    struct kv_transaction *transaction;
    struct buffer command;
    struct buffer packed;
    json_t *body = machine_json("%s", text);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    buffer_init(&packed, LIMIT_FRAME_BYTES);
    machine_command(&fixture, &command, author, NULL, 0, kind, body);
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_screen(transaction, 0, buffer_slice(&command), NULL, &packed),
                     CONCLAVE_OK);
    kv_abort(transaction);
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    bool screened = packed.size > 0;
    if (screened) {
        json_t *reply = machine_unpack(buffer_slice(&packed));
        assert_true(
            json_equal(machine_at(reply, "reason"), machine_at(fixture.replies, "0.reason")));
        json_decref(reply);
    }
    json_decref(body);
    buffer_close(&command);
    buffer_close(&packed);
    return screened;
}

/* --- The chair --- */

/* Sends the example of a command as the chair, with its keys and proofs in their full size. */
static const json_t *send_example(const struct schema_command *command)
{
    json_t *body = machine_json("%s", command->example);
    if (json_object_get(body, "key") != NULL) {
        json_object_set_new(body, "key", json_string(machine_key("new")));
    }
    if (json_object_get(body, "proof") != NULL) {
        json_object_set_new(body, "proof", json_sprintf("hex:%0128d", 0));
    }
    json_t *person = json_array_get(json_object_get(body, "people"), 0);
    if (person != NULL) {
        json_object_set_new(person, "link", json_string(machine_key("new")));
    }
    char *text = json_dumps(body, 0);
    const json_t *reply = machine_submit(&fixture, "chair", command->rule.name, "%s", text);
    free(text);
    json_decref(body);
    return reply;
}

static void a_chair_can_send_no_command_of_chairs(void **state)
{
    (void)state;
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    adopt("");
    for (size_t i = 0; i < count; i++) {
        const char *kind = commands[i].rule.name;
        if (commands[i].rule.allowed != ROLES_CHAIRS) {
            continue;
        }
        const json_t *reply = send_example(&commands[i]);
        const char *code = json_string_value(json_object_get(reply, "code"));
        /* Handlers that decide for themselves first look for the poll, meeting or proposal. */
        if (strcmp(code, "not_chair") != 0 && strncmp(code, "unknown_", strlen("unknown_")) != 0 &&
            strcmp(code, "not_found") != 0) {
            fail_msg("%s: %s", kind, json_string_value(json_object_get(reply, "message")));
        }
        assert_string_not_equal(json_string_value(json_object_get(reply, "reason")), "power_none");
    }
    offices_expect("member.get", "{'id':'chair'}", "powers", "[]");
}

static void nodes_know_no_chair_either(void **state)
{
    (void)state;
    struct kv_transaction *transaction;
    struct machine_author author;
    adopt("");
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_author(transaction, slice_of_text("chair"), &author), CONCLAVE_OK);
    kv_abort(transaction);
    assert_int_equal(author.roles, ROLES_MEMBERS);
}

static void a_refusal_says_who_may_or_which_track_to_use(void **state)
{
    (void)state;
    adopt_with("'nodes':['officer','board']", MAY("'group:board'"));
    assert_string_equal(
        offices_refused("power_missing", "chair", "cluster.set", "{'auto_replace_s':0}"),
        "\"chair\" does not hold the power nodes: the constitution gives it to officer or board");
    assert_non_null(strstr(offices_refused("power_only_by_effect", "ann", "group.add",
                                           "{'group':'board','members':['ann']}"),
                           "the track \"t\""));
    assert_non_null(strstr(offices_refused("power_only_by_effect", "ann", "member.admit", NEW("")),
                           "the track \"amend\""));
}

static void a_file_with_impossible_powers_is_refused(void **state)
{
    (void)state;
    static const char *const cases[][2] = {
        {"power_unknown", "'king':['members']"},    {"power_unknown", "'group':['members']"},
        {"power_unknown", "'nodes:g':['members']"}, {"power_unknown", "'polls:':['members']"},
        {"group_unknown", "'polls:x':['members']"}, {"group_unknown", "'group:members':['g']"},
        {"group_unknown", "'nodes':['chair']"},     {"group_unknown", "'nodes':['author']"},
        {"field_not_array", "'nodes':'g'"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        offices_file_refused(cases[i][0],
                             constitution_file("{'groups':{'g':{}},'powers':{%s}}", cases[i][1]));
    }
}

static void an_amendment_takes_a_power_away_at_once(void **state)
{
    (void)state;
    adopt("'rules':['officer'],'nodes':['officer'],'polls':['members']");
    offices_expect("member.get", "{'id':'ann'}", "powers", "['nodes','polls','rules']");
    offices_refused("power_only_by_effect", "ann", "member.admit", NEW(""));
    constitution_put(&fixture, "ann", constitution_file("{'groups':{'officer':{}}}"));
    offices_expect("member.get", "{'id':'ann'}", "powers", "[]");
    offices_expect("cluster.get", "{}", "constitution.version", "2");
}

/* --- Members --- */

static void membership_changes_members_but_no_groups(void **state)
{
    (void)state;
    adopt(MEMBERSHIP ",'group:clerk':['officer']");
    offices_refused("power_missing", "bob", "member.update", "{'id':'bob','weight':9}");
    offices_refused("power_missing", "bob", "member.update", "{'id':'cy'}");
    offices_refused("power_only_by_effect", "ann", "member.admit", NEW(",'classes':['board']"));
    offices_refused("group_unknown", "ann", "member.admit", NEW(",'roles':['chair']"));
    offices_refused("power_only_by_effect", "ann", "member.update", "{'id':'bob','classes':[]}");
    offices_refused("power_only_by_effect", "ann", "member.update",
                    "{'id':'ann','add_roles':['board']}");
    machine_expect_at(machine_ok(&fixture, "ann", "member.admit", NEW(",'roles':['clerk']")),
                      "number", "6");
    machine_ok(&fixture, "ann", "member.update",
               "{'id':'bob','weight':2,'classes':['clerk','board']}");
    machine_ok(&fixture, "ann", "member.update", "{'id':'chair','roles':[],'status':'retired'}");
    offices_expect_holders("clerk", "bob, new");
    offices_expect("member.get", "{'id':'chair'}", "roles", "[]");
    offices_expect_notices("act ann membership member.admit; act ann membership member.update; "
                           "act ann membership member.update");
}

static void the_power_over_a_group_changes_nothing_else(void **state)
{
    (void)state;
    adopt("'group:board':['officer']");
    offices_refused("power_only_by_effect", "ann", "member.update",
                    "{'id':'dee','add_classes':['board'],'weight':9}");
    offices_refused("power_only_by_effect", "ann", "member.update",
                    "{'id':'chair','remove_roles':['chair']}");
    offices_refused("group_not_held", "ann", "member.update",
                    "{'id':'dee','remove_classes':['board']}");
    offices_refused("label_both_ways", "ann", "member.update",
                    "{'id':'bob','add_roles':['board'],'remove_classes':['board']}");
    machine_ok(&fixture, "ann", "member.update", "{'id':'dee','add_classes':['board']}");
    offices_refused("group_held_already", "ann", "member.update",
                    "{'id':'dee','add_classes':['board']}");
    offices_refused("group_full", "ann", "member.update", "{'id':'ann','add_classes':['board']}");
    machine_ok(&fixture, "ann", "member.update", "{'id':'bob','classes':[]}");
    offices_expect_holders("board", "cy, dee");
    offices_expect_notices("act ann group:board member.update; act ann group:board member.update");
}

static void historic_members_stay_historic_and_nobody_becomes_one(void **state)
{
    (void)state;
    set_status("dee", "historic");
    adopt(MEMBERSHIP);
    offices_refused("historic_stays", "ann", "member.update", "{'id':'dee','status':'active'}");
    offices_refused("historic_closed", "ann", "member.update", "{'id':'cy','status':'historic'}");
    offices_refused("historic_closed", "ann", "member.admit", NEW(",'status':'historic'"));
    machine_ok(&fixture, "ann", "member.update", "{'id':'dee','name':'Dee'}");
}

static void register_gives_no_vote(void **state)
{
    (void)state;
    adopt_with("'register':['officer']", "'join':{'admits':true," OFFICES_STEPS "}");
    offices_refused("power_missing", "bob", "member.admit", NEW(APPLICANT));
    offices_refused("power_only_by_effect", "ann", "member.admit", NEW(""));
    offices_refused("power_only_by_effect", "ann", "member.admit", NEW(",'status':'suspended'"));
    offices_refused("register_plain", "ann", "member.admit", NEW(APPLICANT ",'weight':1000"));
    offices_refused("power_only_by_effect", "ann", "member.admit",
                    NEW(APPLICANT ",'classes':['board']"));
    machine_ok(&fixture, "ann", "member.admit", NEW(APPLICANT));
    offices_refused("power_only_by_effect", "ann", "member.update",
                    "{'id':'new','status':'active'}");
    offices_refused("power_only_by_effect", "ann", "member.update",
                    "{'id':'new','status':'retired','weight':9}");
    offices_refused("power_only_by_effect", "ann", "member.update",
                    "{'id':'bob','status':'retired'}");
    machine_ok(&fixture, "new", "proposal.submit", SUBMIT("join") "'replaces':[]}");
    offices_refused("register_has_applied", "ann", "member.update",
                    "{'id':'new','status':'retired'}");
    offices_go_to(fixture.time_ms + DAY + 1); /* nobody has voted for it */
    machine_ok(&fixture, "ann", "member.update", "{'id':'new','status':'retired'}");
    offices_expect_notices("");
}

static void register_admits_100_in_any_24_hours(void **state)
{
    (void)state;
    adopt("'register':['members']");
    machine_ok(&fixture, "chair", "member.admit", "{'id':'first','key':'%s'" APPLICANT "}",
               machine_key("first"));
    fixture.time_ms += HOUR;
    offices_admit_many(99, APPLICANT);
    fixture.time_ms += 23 * HOUR - 1;
    offices_refused("register_day_full", "chair", "member.admit", NEW(APPLICANT));
    fixture.time_ms++;
    machine_ok(&fixture, "chair", "member.admit", NEW(APPLICANT));
    offices_refused("register_day_full", "chair", "member.admit",
                    "{'id':'x','key':'%s'" APPLICANT "}", machine_key("x"));
    machine_ok(&fixture, "ann", "member.admit", "{'id':'x','key':'%s'" APPLICANT "}",
               machine_key("x"));
}

static void only_their_owner_or_an_effect_ends_keys(void **state)
{
    (void)state;
    adopt(MEMBERSHIP);
    offices_refused("keys_only_by_effect", "ann", "member.revoke", "{'id':'bob'}");
    offices_refused("keys_only_by_effect", "chair", "member.remove-key", "{'id':'bob','key':'%s'}",
                    machine_key("bob"));
    machine_ok(&fixture, "chair", "member.revoke", "{'id':'chair'}"); /* the last chair */
    offices_expect_notices("");
    offices_enact("'effects':[{'member.revoke':{'id':'bob'}}]");
    offices_expect("member.get", "{'id':'bob'}", "status", "'revoked'");
    offices_expect_holders("board", "cy");
}

/* --- Effects --- */

static void an_effect_has_the_powers_of_its_track_and_not_of_its_author(void **state)
{
    (void)state;
    static const char *const refused[] = {
        "'member.update':{'id':'dee','add_classes':['board'],'weight':9}",
        "'member.update':{'id':'dee','add_classes':['clerk']}",
        "'group.remove':{'group':'officer','members':['ann']}",
        "'member.update':{'id':'ann','remove_classes':['officer']}",
        "'member.revoke':{'id':'ann'}",
    };
    adopt_with(MEMBERSHIP ",'group:clerk':['officer']", MAY("'group:board'"));
    for (size_t i = 0; i < sizeof refused / sizeof refused[0]; i++) {
        machine_refused(&fixture, "not_chair", "ann", "proposal.submit",
                        SUBMIT("t") "'effects':[{%s}]}", refused[i]);
    }
    offices_enact("'track':'t','effects':[{'member.update':{'id':'dee','add_classes':['board']}}]");
    offices_expect_holders("board", "bob, cy, dee");
    offices_expect_notices("effect ann member.update");
}

static void those_who_leave_first_do_not_make_their_recall_fail(void **state)
{
    (void)state;
    adopt("");
    offices_propose("P",
                    "'effects':[{'group.remove':{'group':'board','members':['bob','cy']}},"
                    "{'group.remove':{'group':'board','all':true}},"
                    "{'member.update':{'id':'bob','remove_classes':['board']}},"
                    "{'member.update':{'id':'cy','status':'suspended'}},"
                    "{'member.revoke':{'id':'cy'}},{'member.remove-key':{'id':'cy','key':'%s'}},"
                    "{'group.add':{'group':'officer','members':['ann','dee']}}]",
                    machine_key("cy"));
    machine_ok(&fixture, "bob", "group.remove", "{'group':'board','members':['bob']}");
    machine_ok(&fixture, "cy", "member.revoke", "{'id':'cy'}");
    offices_expect_enacted("P");
    offices_expect_holders("officer", "ann, dee");
    offices_expect("member.get", "{'id':'cy'}", "status", "'revoked'");
}

static void registering_a_newcomer_first_does_not_void_their_admission(void **state)
{
    (void)state;
    adopt("'register':['board']");
    offices_propose("P", "'effects':[{'member.admit':{'id':'new','key':'%s','classes':['clerk']}}]",
                    machine_key("new"));
    machine_ok(&fixture, "bob", "member.admit", NEW(APPLICANT));
    offices_expect_enacted("P");
    offices_expect_holders("clerk", "new");
    machine_refused(&fixture, "duplicate_id", "ann", "proposal.submit",
                    "{'id':'Q','title':'T','body':'B','effects':[{'member.admit':{'id':'new',"
                    "'key':'%s'}}]}",
                    machine_key("other"));
}

/* --- Members who are not active --- */

static void a_suspended_holder_has_no_power_and_stays_out_of_the_log(void **state)
{
    (void)state;
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    set_status("bob", "suspended");
    adopt("'nodes':['board'],'group:board':['board']");
    for (size_t i = 0; i < count; i++) {
        const char *kind = commands[i].rule.name;
        if (commands[i].rule.allowed != ROLES_NONE && strcmp(kind, "ballot.cast") != 0) {
            bool is_own_key = strstr(kind, "-key") != NULL && strstr(kind, "-keys") == NULL;
            assert_int_equal(is_screened("bob", kind, "{'x':1}"), !is_own_key);
        }
    }
    assert_true(is_screened("bob", "member.revoke", "{'id':'cy'}"));
    assert_true(is_screened("bob", "group.remove", "{'group':'board','members':['bob','cy']}"));
    assert_false(is_screened("bob", "group.remove", "{'group':'board','members':['bob']}"));
    assert_true(is_screened("bob", "group.remove", "{'group':'board','members':['bob']}"));
    assert_false(is_screened("bob", "member.revoke", "{'id':'bob'}"));
    offices_expect("member.get", "{'id':'bob'}", "status", "'revoked'");
}

static void applicants_have_only_the_powers_that_name_them(void **state)
{
    (void)state;
    set_status("dee", "applicant");
    adopt("'rules':['officer'],'nodes':['members']");
    assert_true(is_screened("dee", "cluster.set", "{'auto_replace_s':0}"));
    constitution_put(&fixture, "ann", constitution_file("{'powers':{'register':['applicants']}}"));
    offices_refused("power_only_by_effect", "dee", "cluster.set", "{'auto_replace_s':0}");
    machine_ok(&fixture, "dee", "member.admit", NEW(APPLICANT));
}

/* --- Nodes --- */

/* Admits a member with a real key, who holds the group `clerk` if `holds`. */
static void admit_actor(struct actor *actor, const char *id, bool holds)
{
    char key[2 * AUTH_PUBLIC_KEY_BYTES + 1];
    actor_init(actor, id);
    for (size_t i = 0; i < AUTH_PUBLIC_KEY_BYTES; i++) {
        (void)snprintf(key + 2 * i, 3, "%02x", actor->key.public_key[i]);
    }
    machine_ok(&fixture, "chair", "member.admit",
               "{'id':'%s','key':'hex:%s','roles':['chair'],'classes':[%s]}", id, key,
               holds ? "'clerk'" : "");
}

static const char *restore_by(struct actor *actor)
{
    struct buffer command;
    struct genesis_former former = {.count = 1, .index = fixture.index, .leaves = 1};
    memcpy(former.clusters[0], fixture.cluster, sizeof fixture.cluster);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_restore(actor, &command, 3, fixture.time_ms, &former);
    machine_add_bytes(&fixture, buffer_slice(&command));
    machine_apply_batch(&fixture, NULL);
    buffer_close(&command);
    return json_string_value(machine_at(fixture.replies, "0.code"));
}

static void a_restore_needs_nodes_and_is_a_notice(void **state)
{
    (void)state;
    struct actor holder;
    struct actor other;
    admit_actor(&holder, "holder", true);
    admit_actor(&other, "other", false);
    adopt_with("'nodes':['clerk']", "'slow':{'may':['group:board'],'steps':[" CONSTITUTION_VOTE
                                    ",{'name':'wait','kind':'enact','after':864000000}]}");
    offices_propose("P", "'effects':[{'group.add':{'group':'board','members':['dee']}}]");
    offices_go_to(fixture.time_ms + 2 * DAY);
    offices_go_to(fixture.time_ms + 9 * DAY);
    assert_string_equal(restore_by(&other), "not_chair");
    assert_string_equal(restore_by(&holder), "ok");
    uint64_t restored_ms = fixture.time_ms;
    offices_expect_notices("restore holder");
    offices_go_to(restored_ms + 1);
    offices_go_to(restored_ms + 10 * DAY - 1);
    offices_expect_holders("board", "bob, cy");
    offices_go_to(restored_ms + 10 * DAY + 2);
    offices_expect_holders("board", "bob, cy, dee");
}

static void if_nobody_holds_nodes_any_active_member_restores(void **state)
{
    (void)state;
    struct actor suspended;
    struct actor other;
    admit_actor(&suspended, "suspended", true);
    admit_actor(&other, "other", false);
    set_status("suspended", "suspended");
    adopt("'nodes':['clerk']");
    assert_string_equal(restore_by(&suspended), "not_chair");
    assert_string_equal(restore_by(&other), "ok");
}

static enum conclave_code check_warrant_of(struct actor *actor)
{
    struct kv_transaction *transaction;
    struct buffer command;
    struct envelope envelope;
    struct codec_error error;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    actor_command(actor, &command, fixture.cluster, fixture.time_ms, SET_ASIDE_KIND,
                  slice_of("\x80", 1));
    assert_int_equal(envelope_decode(&envelope, buffer_slice(&command), &error), CONCLAVE_OK);
    const struct warrant warrant = {.envelope = envelope.bytes,
                                    .signature = envelope.signature,
                                    .cluster = envelope.cluster,
                                    .author = envelope.author};
    assert_int_equal(kv_begin(fixture.stores[0], false, &transaction), CONCLAVE_OK);
    enum conclave_code code = set_aside_check_chair(transaction, &warrant);
    kv_abort(transaction);
    envelope_close(&envelope);
    buffer_close(&command);
    return code;
}

static void setting_an_entry_aside_needs_nodes(void **state)
{
    (void)state;
    struct actor holder;
    struct actor other;
    admit_actor(&holder, "holder", true);
    admit_actor(&other, "other", false);
    assert_int_equal(check_warrant_of(&other), CONCLAVE_OK);
    adopt("'nodes':['clerk']");
    assert_int_equal(check_warrant_of(&holder), CONCLAVE_OK);
    assert_int_equal(check_warrant_of(&other), CONCLAVE_BAD_SIGNATURE);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        OFFICES_TEST(a_chair_can_send_no_command_of_chairs, &fixture),
        OFFICES_TEST(nodes_know_no_chair_either, &fixture),
        OFFICES_TEST(a_refusal_says_who_may_or_which_track_to_use, &fixture),
        OFFICES_TEST(a_file_with_impossible_powers_is_refused, &fixture),
        OFFICES_TEST(an_amendment_takes_a_power_away_at_once, &fixture),
        OFFICES_TEST(membership_changes_members_but_no_groups, &fixture),
        OFFICES_TEST(the_power_over_a_group_changes_nothing_else, &fixture),
        OFFICES_TEST(historic_members_stay_historic_and_nobody_becomes_one, &fixture),
        OFFICES_TEST(register_gives_no_vote, &fixture),
        OFFICES_TEST(register_admits_100_in_any_24_hours, &fixture),
        OFFICES_TEST(only_their_owner_or_an_effect_ends_keys, &fixture),
        OFFICES_TEST(an_effect_has_the_powers_of_its_track_and_not_of_its_author, &fixture),
        OFFICES_TEST(those_who_leave_first_do_not_make_their_recall_fail, &fixture),
        OFFICES_TEST(registering_a_newcomer_first_does_not_void_their_admission, &fixture),
        OFFICES_TEST(a_suspended_holder_has_no_power_and_stays_out_of_the_log, &fixture),
        OFFICES_TEST(applicants_have_only_the_powers_that_name_them, &fixture),
        OFFICES_TEST(a_restore_needs_nodes_and_is_a_notice, &fixture),
        OFFICES_TEST(if_nobody_holds_nodes_any_active_member_restores, &fixture),
        OFFICES_TEST(setting_an_entry_aside_needs_nodes, &fixture),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
