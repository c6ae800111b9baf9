/* Sends every command of the schema that needs a chair or a power, with and without a constitution,
 * and expects it in the section of a report on the process. */
#include <stdio.h>
#include <string.h>

#include <sodium.h>

#include "common/auth/statement.h"
#include "common/schema/schema.h"
#include "unit/support/assembly.h"
#include "unit/support/machine_audit.h"
#include "unit/support/node_steps.h"
#include "unit/support/report_source.h"

#define KEY   "'hex:646f72610000000000000000000000000000000000000000000000000000000a'"
#define TOKEN "'hex:0102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f20'"
#define NODE(id_)                                                                                  \
    "{'id':" id_ ",'peer':'127.0.0.1:710" id_ "','client':'127.0.0.1:720" id_ "','role':'standby'" \
    ","
#define MEETING(id_) "{'id':'" id_ "','title':'M','at':1800000000000,'for_ms':3600000"
#define POLL(id_)                                         \
    "{'id':'" id_ "','title':'T','open_for_ms':86400000," \
    "'questions':[{'id':'q','title':'Q','policy':'majority'}]}"
#define WITHHOLD "{'ground':'secret','digests':" TOKEN "}"
#define MAJORITY "{'method':'yesno','pass':[1,2,'>']}"
/* No member can end this review, so its proposals are stuck. */
#define STEPS                                                                         \
    "[{'name':'check','kind':'review','by':'board','approvals':5,'within':864000000}" \
    "," CONSTITUTION_VOTE "]"

static json_t *report;
static uint64_t since_ms;

static void begin(void)
{
    assembly.time_ms += HOUR_MS;
    since_ms = assembly.time_ms;
}

static void make_until(uint64_t until_ms)
{
    struct json_source fake;
    const struct report_period period = {.name = "", .since_ms = since_ms, .until_ms = until_ms};
    struct source *source = json_source_open(&fake, report_source_ask_machine, &assembly);
    json_decref(report);
    report = json_source_close(&fake, report_make(source, &period));
    assert_non_null(report);
}

static void make(void)
{
    make_until(assembly.time_ms + 1);
}

static int close_all(void **state)
{
    json_decref(report);
    report = NULL;
    return assembly_close(state);
}

/* Expects whether each format for people has this text, which must fit into a line. */
static void expect_written(const char *part, bool expected)
{
    void (*const writers[])(struct answer, struct buffer *) = {
        report_write_text, report_write_markdown, report_write_html};
    for (size_t i = 0; i < sizeof writers / sizeof writers[0]; i++) {
        struct scope scope = {0};
        struct buffer *text = scope_buffer(&scope, LIMIT_ANSWER_BYTES);
        writers[i](answer_borrow(&scope, report), text);
        if ((strstr(scope_copy(&scope, buffer_slice(text)), part) != NULL) != expected) {
            fail_msg("\"%s\" in:\n%s", part, scope_copy(&scope, buffer_slice(text)));
        }
        scope_clear(&scope);
    }
}

/* --- Commands whose bodies depend on the cluster --- */

static void send_restore(void)
{
    machine_audit_restore(&assembly, "chair");
}

static void send_set_aside(void)
{
    machine_audit_add_set_aside(&assembly, "chair", "closing:0");
    machine_apply_batch(&assembly, NULL);
}

static void send_signers(void)
{
    machine_ok(&assembly, "chair", "cluster.signers", "{'number':1,'nodes':[[1,'%s']]}",
               machine_real_key("node"));
}

static void send_minutes(void)
{
    unsigned long long at_ms = assembly.time_ms + 1000;
    machine_ok(&assembly, "chair", "meeting.update", "{'id':'m','at':%llu}", at_ms);
    begin();
    machine_submit(&assembly, "chair", "meeting.write-minutes", "{'id':'m','at':%llu,'text':'T'}",
                   at_ms);
}

static void send_time(void)
{
    machine_set_back(&assembly, 1);
}

static void send_extend(void)
{
    machine_submit(&assembly, "chair", "poll.extend", "{'id':'tea','closes_at':%llu}",
                   (unsigned long long)(assembly.time_ms + 48 * HOUR_MS));
}

static void send_file(void)
{
    constitution_put(&assembly, "chair", constitution_file("{}"));
}

/* Returns the proof of the new key "phone". */
static const char *phone_proof(const char *member)
{
    struct buffer statement;
    buffer_init(&statement, LIMIT_COMMAND_BYTES);
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    assert_int_equal(sodium_hex2bin(key, sizeof key, machine_real_key("phone") + 4, 2 * sizeof key,
                                    NULL, NULL, NULL),
                     0);
    statement_new_key(&statement, assembly.cluster, slice_of_text(member), key);
    const char *proof = machine_signature("phone", buffer_slice(&statement));
    buffer_close(&statement);
    return proof;
}

/* Adds a second key first, because the last key of a member cannot be removed. */
static void send_remove_key(void)
{
    machine_ok(&assembly, "ada", "member.add-key", "{'key':'%s','proof':'%s'}",
               machine_real_key("phone"), phone_proof("ada"));
    machine_submit(&assembly, "chair", "member.remove-key", "{'id':'ada','key':'%s'}",
                   machine_real_key("ada"));
}

/* A second officer has invited the member before the period of the report. */
static void send_confirm(void)
{
    json_t *cluster = machine_ask(&assembly, "cluster.get", "{}");
    bool is_bound = json_is_object(json_object_get(cluster, "constitution"));
    json_decref(cluster);
    if (is_bound) {
        constitution_put(&assembly, "chair",
                         constitution_file("{'confirm_joins':true,'groups':{'root':{},'board':{}},"
                                           "'powers':{'rules':['root','board'],"
                                           "'membership':['root','board']}}"));
    } else {
        machine_ok(&assembly, "chair", "member.update", "{'id':'ada','add_roles':['chair']}");
        machine_ok(&assembly, "chair", "cluster.set", "{'confirm_joins':true}");
    }
    machine_ok(&assembly, "ada", "member.invite", "{'people':[{'id':'dora','link':'%s'}]}",
               machine_real_key("link"));
    machine_sign_with(&assembly, "dora", "link");
    machine_ok(&assembly, "dora", "member.join", "{'by':'%s','key':'%s','proof':'%s'}",
               machine_real_key("link"), machine_real_key("phone"), phone_proof("dora"));
    begin();
    machine_submit(&assembly, "chair", "member.confirm", "{'id':'dora','key':'%s'}",
                   machine_real_key("phone"));
}

static void confirm_phone(const char *officer, const char *kind, const char *member)
{
    machine_submit(&assembly, officer, kind, "{'id':'%s','key':'%s','proof':'%s'}", member,
                   machine_real_key("phone"), phone_proof(member));
}

static void send_recover(void)
{
    confirm_phone("chair", "member.recover", "bob");
}

static void send_replace_keys(void)
{
    confirm_phone("chair", "member.replace-keys", "bob");
}

static void send_withdraw(void)
{
    send_recover();
    begin();
    machine_submit(&assembly, "chair", "recovery.withdraw", "{'id':'bob'}");
}

/* Under the constitution ada is an officer already, and the role is refused. */
static void send_stop(void)
{
    machine_submit(&assembly, "chair", "member.update", "{'id':'ada','add_roles':['chair']}");
    confirm_phone("ada", "member.recover", "chair");
    begin();
    machine_submit(&assembly, "chair", "member.stop", "{'by':'%s'}", machine_real_key("chair"));
}

static void send_close(void)
{
    machine_ok(&assembly, "chair", "meeting.call",
               "{'id':'n','title':'M','at':%llu,'for_ms':9000000}",
               (unsigned long long)assembly.time_ms + 1000);
    assembly_pass(1000);
    machine_submit(&assembly, "chair", "meeting.attend", "{'id':'n'}");
    begin();
    machine_submit(&assembly, "chair", "meeting.close", "{'id':'n'}");
}

#define DEPARTURE "{'id':'bob','reason':'R'}"

static void send_objection(void)
{
    machine_submit(&assembly, "ada", "departure.record", DEPARTURE);
    begin();
    machine_submit(&assembly, "chair", "departure.object", DEPARTURE);
}

static void send_open_link(void)
{
    machine_submit(&assembly, "chair", "link.open", "{'key':'%s','most':1,'until':%llu}",
                   machine_real_key("link"), (unsigned long long)(assembly.time_ms + 48 * HOUR_MS));
}

static void send_close_link(void)
{
    send_open_link();
    begin();
    machine_submit(&assembly, "chair", "link.close", "{'key':'%s'}", machine_real_key("link"));
}

static void send_token(void)
{
    (void)node_step_invite(&assembly, "chair", "token", 2, 48 * HOUR_MS);
}

static void send_end_token(void)
{
    send_token();
    begin();
    machine_submit(&assembly, "chair", "node.uninvite", "{'key':'%s'}", machine_real_key("token"));
}

#define STRANGER "m-0123456789ab"

static void send_answer(void)
{
    send_open_link();
    machine_sign_with(&assembly, "chair", "link");
    machine_ok(&assembly, "chair", "member.ask",
               "{'by':'%s','id':'" STRANGER "','name':'N','key':'%s','proof':'%s'}",
               machine_real_key("link"), machine_real_key("phone"), phone_proof(STRANGER));
    machine_sign_with(&assembly, "chair", "chair");
    begin();
    machine_submit(&assembly, "chair", "member.answer", "{'id':'" STRANGER "','status':'active'}");
}

/* --- All commands --- */

enum possible {
    ALWAYS,
    UNBOUND, /* only without a constitution */
    BOUND,   /* only under one */
    NEVER    /* only as an effect */
};

/* The chair sends each command in the cluster of `prepare`. */
static const struct row {
    const char *kind;
    const char *text; /* a part of its line */
    const char *body;
    enum possible possible;
    void (*send)(void); /* instead of `body` */
} rows[] = {
    {"cluster.archive", "archive the log", .body = "{'before':2}"},
    {"cluster.describe", "names the group", .body = "{'name':'N','logo':'hex:ffd8ff'}"},
    {"cluster.restore", "from a backup", .send = send_restore},
    {"cluster.set", "changes the settings", .body = "{'auto_replace_s':60}"},
    {"cluster.set-aside", "sets aside closing:0", .send = send_set_aside},
    {"cluster.signers", "makes the nodes", .send = send_signers},
    {"cluster.time", "sets the time", .send = send_time},
    {"comment.hide", "hides comment 1", .body = "{'comment':1,'reason':'R'}"},
    {"comment.reopen", "reopens comment 2", "{'comment':2}", .possible = UNBOUND},
    {"comment.resolve", "resolves comment 1", .body = "{'comment':1}"},
    {"comment.unhide", "hidden comment 3", .body = "{'comment':3}"},
    {"constitution.apply", "of the constitution in force", .send = send_file},
    {"decision.state", "states what the", .body = "{'poll':'old','question':'q','text':'T'}"},
    {"group.add", "adds bob to", "{'group':'board','members':['bob']}", .possible = BOUND},
    {"group.remove", "removes ada from", "{'group':'board','members':['ada']}", .possible = BOUND},
    {"link.close", "closes the open link", .send = send_close_link},
    {"link.open", "lets anybody ask", .send = send_open_link},
    {"meeting.call", "calls the meeting n", .body = MEETING("n") "}"},
    {"meeting.cancel", "cancels the meeting m", .body = "{'id':'m','reason':'R'}"},
    {"meeting.close", "closes the meeting n", .possible = BOUND, .send = send_close},
    {"meeting.set-occurrence", "changes the meeting m of",
     .body = "{'id':'m','day':'2027-01-22','status':'cancelled'}"},
    {"meeting.update", "changes the meeting m", .body = "{'id':'m','title':'N'}"},
    {"meeting.write-minutes", "writes the minutes of", .send = send_minutes, .possible = BOUND},
    {"member.admit", "admits the new member", .body = "{'id':'dora','key':" KEY "}"},
    {"member.answer", "admits " STRANGER, .send = send_answer},
    {"member.confirm", "confirms that dora has joined", .send = send_confirm},
    {"member.invite", "invites dora", .body = "{'people':[{'id':'dora','link':" KEY "}]}"},
    {"departure.object", "objects to the departure of bob", .possible = BOUND,
     .send = send_objection},
    {"departure.record", "records that bob has left", DEPARTURE, .possible = BOUND},
    {"member.leave", "leaves the group", "{}", .possible = BOUND}, /* else the last chair */
    {"member.recover", "confirms the new key", .send = send_recover},
    {"member.remove-key", "removes the key", .possible = UNBOUND, .send = send_remove_key},
    {"member.replace-keys", "", .possible = NEVER, .send = send_replace_keys},
    {"member.revoke", "revokes all keys", "{'id':'bob','reason':'R'}", .possible = UNBOUND},
    {"member.stop", "stops the recovery", .send = send_stop},
    {"member.update", "sets the voting", .body = "{'id':'bob','weight':2}"},
    {"node.add", "adds node 3", .body = NODE("3") "'token':" KEY "}"},
    {"node.invite", "makes a token", .send = send_token},
    {"node.lead", "makes node 1", .body = "{'id':1}"},
    {"node.remove", "removes node 2", .body = "{'id':2}"},
    {"node.uninvite", "ends a token", .send = send_end_token},
    {"node.update", "changes node 2", .body = "{'id':2,'client':'127.0.0.1:7209'}"},
    {"policy.put", "creates the policy p", "{'id':'p','policy':" MAJORITY "}", .possible = UNBOUND},
    {"poll.cancel", "chair cancels the", .body = "{'id':'tea','reason':'R'}"},
    {"poll.close", "chair closes the", .body = "{'id':'tea'}"},
    {"poll.extend", "extends the poll tea", .send = send_extend},
    {"poll.withdraw", "withdraws the option a", .body = "{'id':'who','question':'q','option':'a'}"},
    {"poll.open", "chair opens the", .body = POLL("cake")},
    {"proposal.move", "moves the proposal A", .body = "{'id':'A','to':'check','why':'R'}"},
    {"proposal.reject", "rejects the proposal A", "{'id':'A','reason':'R'}", .possible = BOUND},
    {"proposal.repeat", "repeats the step", "{'id':'A','reason':'R'}", .possible = BOUND},
    {"proposal.revise", "revises A", "{'id':'A','body':'Other'}", .possible = UNBOUND},
    {"proposal.transfer", "makes bob the author", .body = "{'id':'B','to':'bob'}"},
    {"proposal.withdraw", "withdraws A", "{'id':'A','reason':'R'}", .possible = UNBOUND},
    {"recovery.withdraw", "withdraws the confirmation", .send = send_withdraw},
    {"task.add", "gives bob a task", .body = "{'on':'proposal/A','title':'T','owner':'bob'}"},
    {"task.update", "changes task 1", .body = "{'task':1,'status':'dropped'}"},
    {"text.restore", "shows the texts", .body = "{'withholding':1}"},
    {"text.withhold", "takes down texts", .body = WITHHOLD},
    {"track.put", "of the track t", "{'id':'t','track':{'steps':" STEPS "}}", .possible = UNBOUND},
};

/* Chairs and powers have no special right to these commands. `group.elect` is only an effect. */
static const char ordinary[] =
    " ballot.cast comment.acknowledge comment.add comment.edit delegation.end delegation.set"
    " group.call-election"
    " group.elect member.add-key member.rotate-key notice.acknowledge proposal.review"
    " member.ask member.dispute member.join member.rename member.sign-in proposal.submit"
    " group.pause group.return meeting.attend member.affiliate node.announce node.join"
    " meeting.open-vote meeting.take-up" /* anybody present can stand in */
    " member.describe member.subscribe proposal.decline proposal.join proposal.share"
    " trustee.add trustee.complain trustee.confirm trustee.deal trustee.join trustee.mix"
    " trustee.part trustee.result trustee.share ";

/* These need a younger cluster: see the_report_says_what_version_4_lacks. */
static const char early[] = " cluster.upgrade genesis ";

static void admit(const char *id, const char *more)
{
    machine_ok(&assembly, "chair", "member.admit", "{'id':'%s','key':'%s'%s}", id,
               machine_real_key(id), more);
    machine_sign_with(&assembly, id, id);
}

static void put_rules(bool is_bound)
{
    if (!is_bound) {
        machine_ok(&assembly, "chair", "policy.put", "{'id':'majority','policy':" MAJORITY "}");
        machine_ok(&assembly, "chair", "track.put", "{'id':'motion','track':{'steps':" STEPS "}}");
        return;
    }
    constitution_put(
        &assembly, "chair",
        constitution_file("{'groups':{'root':{'initial':['chair']},'board':{'initial':['ada']}},"
                          "'powers':{'rules':['root'],'membership':['root'],'group:board':['root'],"
                          "'polls':['root'],'meetings':['root'],'moderate':['root'],"
                          "'nodes':['root'],'recover':['root','board'],"
                          "'depart':['root','board'],'preside':['root']},"
                          "'policies':{'approval':{'method':'approval','pass':[1,2,'>']}},"
                          "'tracks':{'motion':{'managers':['root'],'steps':" STEPS "}}}"));
}

/* Founds a cluster in which the chair has all powers, and there is something for each to act on. */
static void prepare(bool is_bound)
{
    static const char *const commands[][3] = {
        {"ada", "proposal.submit", "{'id':'A','title':'A','body':'','track':'motion'}"},
        {"cy", "proposal.submit", "{'id':'B','title':'B','body':'','track':'motion'}"},
        {"chair", "member.update", "{'id':'cy','status':'retired'}"},
        {"bob", "comment.add", "{'on':'proposal/A','body':'1','kind':'concern'}"},
        {"bob", "comment.add", "{'on':'proposal/A','body':'2','kind':'concern'}"},
        {"bob", "comment.add", "{'on':'proposal/A','body':'3'}"},
        {"bob", "comment.resolve", "{'comment':2}"},
        {"chair", "comment.hide", "{'comment':3,'reason':'R'}"},
        {"ada", "task.add", "{'on':'proposal/A','title':'T','owner':'bob'}"},
        {"chair", "meeting.call", MEETING("m") ",'repeat':'weekly'}"},
        {"chair", "node.add", NODE("2") "'token':" TOKEN "}"},
        {"chair", "text.withhold", WITHHOLD},
        {"chair", "poll.open", POLL("tea")},
        {"chair", "poll.open", POLL("old")},
        {"chair", "poll.close", "{'id':'old'}"},
        {"chair", "poll.open",
         "{'id':'who','title':'T','open_for_ms':86400000,'questions':[{'id':'q','title':'Q',"
         "'policy':'approval','options':[{'id':'a','title':'A'},{'id':'b','title':'B'}]}]}"},
    };
    machine_audit_open_endorsing(&assembly);
    assembly.time_ms = REPORT_START_MS;
    admit("ada", "");
    admit("bob", "");
    admit("cy", "");
    put_rules(is_bound);
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        machine_ok(&assembly, commands[i][0], commands[i][1], "%s", commands[i][2]);
    }
    assembly_pass(1);
}

static void check(const struct row *row, bool is_bound)
{
    prepare(is_bound);
    begin();
    if (row->send != NULL) {
        row->send();
    } else {
        machine_submit(&assembly, "chair", row->kind, "%s", row->body);
    }
    const char *code = json_string_value(machine_at(assembly.replies, "0.code"));
    bool is_possible = row->possible != (is_bound ? UNBOUND : BOUND) && row->possible != NEVER;
    if ((strcmp(code, "ok") == 0) != is_possible) {
        fail_msg("%s, %s a constitution: %s", row->kind, is_bound ? "under" : "without", code);
    }
    make();
    size_t acts = json_array_size(machine_at(report, "process.acts"));
    if (acts != (is_possible ? 1u : 0u)) {
        fail_msg("%s, %s a constitution: %zu acts", row->kind, is_bound ? "under" : "without",
                 acts);
    }
    if (is_possible) {
        machine_expect_at(report, "process.acts.0.by", "'chair'");
        expect_written(row->text, true);
    }
    close_all(NULL);
}

static void each_act_is_listed_once(void **state)
{
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        check(&rows[i], false);
        check(&rows[i], true);
    }
}

static void no_command_is_forgotten(void **state)
{
    (void)state;
    size_t count;
    const struct schema_command *commands = schema_commands(&count);
    for (size_t i = 0; i < count; i++) {
        const struct role_rule *rule = &commands[i].rule;
        char word[64];
        (void)snprintf(word, sizeof word, " %s ", rule->name);
        bool is_known = strstr(early, word) != NULL ||
                        (strstr(ordinary, word) != NULL && (rule->allowed & ROLES_CHAIRS) == 0);
        for (size_t j = 0; j < sizeof rows / sizeof rows[0]; j++) {
            is_known |= strcmp(rows[j].kind, rule->name) == 0;
        }
        if (!is_known) {
            fail_msg("add %s to `rows`, or to `ordinary` if it never needs a power", rule->name);
        }
    }
}

static void every_restore_is_listed(void **state)
{
    (void)state;
    prepare(false);
    begin();
    send_restore();
    assembly.time_ms += HOUR_MS;
    send_restore();
    make();
    assert_int_equal(json_array_size(machine_at(report, "process.acts")), 2);
}

static void the_report_says_what_version_4_lacks(void **state)
{
    static const char note[] = "Before state machine version 5";
    (void)state;
    machine_open_rules(&assembly, NULL, 4);
    since_ms = 1;
    make();
    expect_written("chair founds the cluster", true);
    begin();
    assembly_submit("chair", "A", "");
    make();
    expect_written("No act by hand was found", true);
    expect_written(note, true);
    uint64_t before_ms = since_ms;
    begin();
    assembly.time_ms++;
    machine_ok(&assembly, "chair", "cluster.upgrade", "{'rules':5}");
    make();
    expect_written("chair upgrades the cluster", true);
    expect_written(note, true);
    begin();
    machine_ok(&assembly, "chair", "cluster.set", "{'reads':'public'}");
    make();
    expect_written(note, false);
    since_ms = before_ms;
    make_until(before_ms + 1);
    expect_written(note, true);
}

static void a_vote_admits_without_a_constitution(void **state)
{
    (void)state;
    assembly_open_in(NULL);
    machine_ok(&assembly, "chair", "policy.put", "{'id':'majority','policy':" MAJORITY "}");
    machine_ok(&assembly, "chair", "track.put",
               "{'id':'join','track':{'admits':true,'steps':[" CONSTITUTION_VOTE "]}}");
    machine_ok(&assembly, "chair", "track.put",
               "{'id':'motion','track':{'steps':[" CONSTITUTION_VOTE "]}}");
    begin();
    assembly_submit("ada", "M", "'track':'motion'");
    assembly_carry("M");
    assembly_submit("new", "J", "'track':'join'");
    assembly_carry("J");
    make();
    assert_int_equal(json_array_size(machine_at(report, "process.acts")), 1);
    expect_written("new becomes an active member, by the vote on the application J", true);
}

static void the_end_of_a_recovery_is_listed(void **state)
{
    (void)state;
    prepare(false);
    send_recover();
    begin();
    assembly_pass(6 * 24 * HOUR_MS);
    make();
    expect_written("bob gets a new key", false);
    assembly_pass(24 * HOUR_MS);
    make();
    expect_written("bob gets a new key, because nobody stopped the recovery", true);
}

static void the_end_of_a_departure_is_listed(void **state)
{
    (void)state;
    prepare(true);
    machine_ok(&assembly, "ada", "departure.record", DEPARTURE);
    machine_ok(&assembly, "chair", "departure.record", DEPARTURE);
    begin();
    for (unsigned day = 0; day < 13; day++) {
        assembly_pass(24 * HOUR_MS);
    }
    make();
    expect_written("bob has left, because", false);
    assembly_pass(23 * HOUR_MS); /* begin() took an hour */
    make();
    expect_written("bob has left, because nobody objected", true);
}

#define TEST(name_) cmocka_unit_test_teardown(name_, close_all)

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_command_is_forgotten),
        cmocka_unit_test(each_act_is_listed_once),
        TEST(every_restore_is_listed),
        TEST(the_report_says_what_version_4_lacks),
        TEST(a_vote_admits_without_a_constitution),
        TEST(the_end_of_a_recovery_is_listed),
        TEST(the_end_of_a_departure_is_listed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
