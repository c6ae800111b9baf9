/* Tests the section of reports on the process, and reports under a constitution, with a real state
 * machine. */
#include <stdio.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/base/numbers.h"
#include "unit/support/assembly.h"
#include "unit/support/report_source.h"

static json_t *report;
static uint64_t since_ms;
static uint64_t archived_through; /* the node cannot read the log up to this entry */
static unsigned log_reads;

static json_t *ask(void *context, const char *method, json_t *params)
{
    if (strcmp(method, "log.read") == 0) {
        log_reads++;
        if ((uint64_t)json_integer_value(json_object_get(params, "from")) <= archived_through) {
            return NULL;
        }
    }
    return report_source_ask_machine(context, method, params);
}

/* Begins the period of the report, an hour after all earlier commands. */
static void begin(void)
{
    assembly.time_ms = assembly.time_ms < REPORT_START_MS ? REPORT_START_MS
                                                          : assembly.time_ms + HOUR_MS;
    since_ms = assembly.time_ms;
    archived_through = 0;
}

static void make(void)
{
    struct json_source fake;
    const struct report_period period = {
        .name = "", .since_ms = since_ms, .until_ms = assembly.time_ms + 1};
    struct source *source = json_source_open(&fake, ask, &assembly);
    fake.failure = CONCLAVE_ARCHIVED;
    log_reads = 0;
    json_decref(report);
    report = json_source_close(&fake, report_make(source, &period));
    assert_non_null(report);
}

static int close_all(void **state)
{
    json_decref(report);
    report = NULL;
    return assembly_close(state);
}

static void expect_text(const char *path, const char *expected)
{
    assert_string_equal(json_string_value(machine_at(report, path)), expected);
}

/* Expects the texts of all lines of the process, each followed by a newline. */
static void expect_lines(const char *expected)
{
    struct scope scope = {0};
    struct builder text = builder_begin(&scope);
    answer_foreach (line, answer_borrow(&scope, report), "process.lines") {
        builder_format(&text, "%s\n", answer_text(line, "text"));
    }
    assert_string_equal(text.text, expected);
    scope_clear(&scope);
}

/* Expects a part of the report in each format for people. It must fit into a line of the text. */
static void expect_written(const char *part)
{
    void (*const writers[])(struct answer, struct buffer *) = {
        report_write_text, report_write_markdown, report_write_html};
    for (size_t i = 0; i < sizeof writers / sizeof writers[0]; i++) {
        struct scope scope = {0};
        struct buffer *text = scope_buffer(&scope, LIMIT_ANSWER_BYTES);
        writers[i](answer_borrow(&scope, report), text);
        if (strstr(scope_copy(&scope, buffer_slice(text)), part) == NULL) {
            fail_msg("no \"%s\" in:\n%s", part, scope_copy(&scope, buffer_slice(text)));
        }
        scope_clear(&scope);
    }
}

static void admit(const char *author, const char *id, const char *more)
{
    machine_ok(&assembly, author, "member.admit", "{'id':'%s','key':'%s'%s}", id, machine_key(id),
               more);
}

static void open_poll(const char *author, const char *id, const char *policy)
{
    machine_ok(&assembly, author, "poll.open",
               "{'id':'%s','title':'On %s','open_for_ms':1209600000,"
               "'questions':[{'id':'q','title':'Yes?','policy':'%s'}]}",
               id, id, policy);
}

static void vote(const char *member, const char *poll)
{
    machine_ok(&assembly, member, "ballot.cast", "{'poll':'%s','answers':[{'q':'q','a':'yes'}]}",
               poll);
}

static void a_chair_overrules_everything(void **state)
{
    (void)state;
    machine_ok(&assembly, "chair", "policy.put",
               "{'id':'all','policy':{'method':'yesno','pass':[1,1,'>=']}}");
    begin();
    for (unsigned i = 1; i <= 50; i++) {
        char id[8];
        (void)snprintf(id, sizeof id, "v%02u", i);
        admit("chair", id, "");
    }
    admit("chair", "giant", ",'weight':1000");
    machine_ok(&assembly, "chair", "policy.put",
               "{'id':'all','policy':{'method':'yesno','pass':[1,2,'>']}}");
    open_poll("chair", "security", "all");
    open_poll("chair", "recall", "all");
    vote("chair", "security");
    vote("ada", "recall");
    vote("bob", "recall");
    assembly.time_ms += DAY_MS;
    machine_ok(&assembly, "chair", "poll.close", "{'id':'security'}");
    machine_ok(&assembly, "chair", "poll.cancel", "{'id':'recall','reason':'No'}");
    make();
    expect_lines(
        "chair admits 50 new members: v01, v02, v03, v04, v05, v06, v07, v08, v09, v10 and 40 "
        "more\n"
        "chair admits the new member giant (voting weight: 1,000)\n"
        "chair rewrites the policy all (version 2): now yes / (yes + no) > 1/2; before yes / (yes "
        "+ no) >= 1/1\n"
        "chair opens 2 polls: security and recall\n"
        "chair closes the poll “On security” (security) by hand, 13 d before its end, 1 of 56 "
        "voted: passed at 1 yes to 0 no\n"
        "chair cancels the poll “On recall” (recall) by hand, 13 d before its end, 2 of 56 voted: "
        "2 yes to 0 no (reason: “No”)\n");
    assert_int_equal(json_array_size(machine_at(report, "process.acts")), 56);
    machine_expect_at(report, "process.lines.0.acts", "50");
    machine_expect_at(report, "process.lines.0.first", "%llu", (unsigned long long)since_ms);
    machine_expect_at(report, "process.acts.55.by", "'chair'");
    machine_expect_at(report, "process.acts.55.command", "'poll.cancel'");
    expect_written("chair admits 50 new members");
    expect_written("6 Jan 2026, 00:00 UTC");
}

/* Many early closings cannot push the worst one out of the list. */
static void the_emptiest_poll_is_shown(void **state)
{
    (void)state;
    begin();
    for (unsigned i = 0; i <= 25; i++) {
        char id[8];
        (void)snprintf(id, sizeof id, "p%u", i);
        open_poll("chair", id, "simple-majority");
        vote("chair", id);
        if (i < 25) {
            vote("ada", id);
        }
        machine_ok(&assembly, "chair", "poll.close", "{'id':'%s'}", id);
    }
    make();
    expect_written("chair closes the poll “On p25”");
}

static void only_acts_with_a_power_are_listed(void **state)
{
    (void)state;
    begin();
    assembly_submit("ada", "A", "");
    machine_ok(&assembly, "ada", "proposal.revise", "{'id':'A','body':'Mine'}");
    machine_ok(&assembly, "bob", "comment.add", "{'on':'proposal/A','body':'No','kind':'concern'}");
    machine_ok(&assembly, "bob", "comment.resolve", "{'comment':1}");
    machine_ok(&assembly, "bob", "comment.reopen", "{'comment':1}");
    machine_ok(&assembly, "ada", "task.add", "{'on':'proposal/A','title':'Do','owner':'cy'}");
    machine_ok(&assembly, "cy", "task.update", "{'task':1,'status':'doing'}");
    make();
    expect_lines("");
    expect_written("Nobody acted by hand");
    machine_ok(&assembly, "chair", "comment.resolve", "{'comment':1}");
    machine_ok(&assembly, "chair", "task.update", "{'task':1,'status':'dropped'}");
    machine_ok(&assembly, "chair", "proposal.revise", "{'id':'A','body':'Theirs'}");
    machine_ok(&assembly, "chair", "proposal.transfer", "{'id':'A','to':'dee'}");
    make();
    expect_lines("chair resolves comment 1\n"
                 "chair changes task 1 (status: dropped)\n"
                 "chair revises A, the proposal of another member\n"
                 "chair makes dee the author of the proposal A\n");
}

static void copies_and_refusals_are_no_acts(void **state)
{
    (void)state;
    struct buffer command;
    begin();
    buffer_init(&command, LIMIT_COMMAND_BYTES);
    json_t *body = machine_json("{'id':'ada','weight':2}");
    machine_command(&assembly, &command, "chair", NULL, 0, "member.update", body);
    json_decref(body);
    machine_add_bytes(&assembly, buffer_slice(&command));
    machine_add_bytes(&assembly, buffer_slice(&command));
    machine_add(&assembly, "bob", "member.update", "{'id':'bob','weight':9}");
    machine_apply_batch(&assembly, NULL);
    buffer_close(&command);
    make();
    expect_lines("chair sets the voting weight of ada to 2\n");
    machine_expect_at(report, "process.lines.0.acts", "1");
}

static void ballots_are_not_read_and_gaps_are_named(void **state)
{
    (void)state;
    open_poll("chair", "early", "simple-majority");
    machine_ok(&assembly, "chair", "poll.cancel", "{'id':'early','reason':'Before the period'}");
    begin();
    open_poll("chair", "lunch", "simple-majority");
    uint64_t opened = assembly.index;
    for (unsigned i = 0; i < 20; i++) {
        vote("ada", "lunch");
    }
    machine_ok(&assembly, "chair", "member.update", "{'id':'ada','status':'suspended'}");
    make();
    assert_int_equal(json_array_size(machine_at(report, "process.acts")), 2);
    assert_int_equal(log_reads, 2);
    archived_through = opened;
    make();
    expect_lines("chair sets the status of ada to suspended\n");
    machine_expect_at(report, "process.archived", "1");
    expect_written("Acts may be missing");
}

/* --- Under a constitution --- */

static void adopt(void)
{
    constitution_put(&assembly, "chair",
                     constitution_file(
                         "{'groups':{'board':{'initial':['ada']},'clerk':{'initial':['dee']},"
                         "'guard':{'seats':2,'term':864000000,'initial':['bob','cy']}},"
                         "'powers':{'group:clerk':['board'],'polls':['board'],'meetings':['board'],"
                         "'moderate':['board'],'register':['board']},"
                         "'tracks':{'motion':{'managers':['board'],'steps':[" CONSTITUTION_VOTE
                         "," ASSEMBLY_WAIT
                         "]},'offices':{'may':['group:board'],'steps':[" CONSTITUTION_VOTE "]}}}"));
}

static void acts_with_and_without_notices(void **state)
{
    (void)state;
    begin();
    adopt();
    machine_add(&assembly, "ada", "member.admit", "{'id':'ivy','key':'%s','status':'applicant'}",
                machine_key("ivy"));
    machine_add(&assembly, "ada", "group.add", "{'group':'clerk','members':['bob']}");
    machine_add(&assembly, "dee", "group.remove", "{'group':'clerk','members':['dee']}");
    machine_add(&assembly, "ada", "group.add", "{'group':'clerk','members':['cy']}");
    machine_apply_batch(&assembly, NULL);
    open_poll("ada", "tea", "majority");
    machine_ok(&assembly, "ada", "meeting.call",
               "{'id':'m','title':'M','at':1767657600000,'for_ms':3600000}");
    assembly_submit("bob", "B", "");
    machine_ok(&assembly, "cy", "comment.add", "{'on':'proposal/B','body':'Spam'}");
    machine_ok(&assembly, "ada", "comment.hide", "{'comment':1,'reason':'Spam'}");
    machine_ok(&assembly, "ada", "proposal.reject", "{'id':'B','reason':'Late'}");
    assembly_submit("bob", "R", "'effects':[{'group.remove':{'group':'board','members':['ada']}}]");
    assembly_carry("R");
    assembly_pass(10 * DAY_MS);
    make();
    expect_lines("chair put version 1 of the constitution in force, by hand\n"
                 "ada admits the new member ivy (status: applicant)\n"
                 "ada, by hand with the power group:clerk, adds 2 members to the group clerk: bob "
                 "and cy\n"
                 "dee resigns from the group clerk\n"
                 "ada opens the straw poll “On tea” (tea)\n"
                 "ada calls the meeting m for 2026-01-06 00:00:00Z (title: “M”; lasts: 1 hour)\n"
                 "ada hides comment 1 (reason: “Spam”)\n"
                 "ada, as a manager of B, rejects the proposal B (reason: “Late”)\n"
                 "R was enacted: it removes ada from the group board\n"
                 "the terms of 2 members in the group guard have ended: bob and cy\n");
    assert_int_equal(json_array_size(machine_at(report, "process.acts")), 12);
    machine_expect_at(report, "process.acts.2.notice", "2");
    machine_expect_at(report, "process.acts.2.power", "'group:clerk'");
    machine_expect_at(report, "decided.0.constitution", "1");
    machine_expect_at(report, "decided.0.effects", "['removes ada from the group board']");
    machine_expect_at(report, "decided.0.roll_groups.0", "{'group':'board','heads':1,'weight':1}");
    expect_written("could vote: 5 members; 1 member in the group board");
    expect_written("under version 1 of the constitution");
    begin();
    machine_ok(&assembly, "cy", "group.remove", "{'group':'clerk','members':['cy']}");
    make();
    expect_lines("cy resigns from the group clerk\n");
}

static void a_straw_poll_is_no_decision(void **state)
{
    (void)state;
    begin();
    adopt();
    open_poll("ada", "tea", "majority");
    vote("ada", "tea");
    make();
    machine_expect_at(report, "open.polls.0.straw", "true");
    machine_ok(&assembly, "ada", "poll.close", "{'id':'tea'}");
    make();
    machine_expect_at(report, "decided.0.straw", "true");
    machine_expect_at(report, "decided.0.in_force", "false");
    machine_expect_at(report, "measures.0.now", "0");
    machine_expect_at(report, "measures.1.now", "0");
    expect_text("summary.0", "Nothing was decided; 1 result of a straw poll binds nobody.");
    expect_written("Straw polls, which bind nobody");
}

/* The vote on B ends in one period, and B is enacted in the next. */
static void a_decision_replaces_when_it_is_enacted(void **state)
{
    (void)state;
    begin();
    adopt();
    assembly_submit("bob", "A", "");
    assembly_carry("A");
    assembly_pass(DAY_MS);
    begin();
    assembly_submit("bob", "B", "'replaces':['A']");
    assembly_carry("B");
    make();
    machine_expect_at(report, "decided.0.in_force", "false");
    machine_expect_at(report, "open.proposals.0.passed", "true");
    machine_expect_at(report, "superseded", "[]");
    expect_written("its vote has passed, but it is not in force until it is enacted");
    begin();
    assembly_pass(DAY_MS);
    make();
    machine_expect_at(report, "decided", "[]");
    machine_expect_at(report, "superseded.0.id", "'A-vote/A'");
    machine_expect_at(report, "superseded.0.by", "'B-vote/B'");
}

static void nothing_waits_for_a_chair(void **state)
{
    (void)state;
    begin();
    adopt();
    assembly_propose("bob", "A", constitution_file("{}"));
    assembly_pass(DAY_MS + 1);
    make();
    expect_text("summary.2", "1 proposal is stuck.");
    assert_non_null(
        strstr(json_string_value(machine_at(report, "alerts.0.text")), "waits for its author"));
    expect_text("process.lines.1.text", "bob proposed to amend the constitution: A (reason: “T”)");
}

/* An accepted proposal stays on the track that it had before the adoption. */
static void older_work_waits_for_no_chair(void **state)
{
    (void)state;
    begin();
    machine_ok(&assembly, "chair", "track.put",
               "{'id':'motion','track':{'steps':[{'name':'vote','kind':'vote','policy':"
               "'simple-majority','open_for':86400000},{'name':'work','kind':'work',"
               "'within':86400000,'late':'escalate'}]}}");
    assembly_submit("bob", "A", "'track':'motion'");
    assembly_carry("A");
    assembly_pass(DAY_MS + 1);
    make();
    expect_written("a chair");
    adopt();
    make();
    assert_non_null(
        strstr(json_string_value(machine_at(report, "alerts.0.text")), "waits for a manager"));
    assembly_expect("A", "step.managers", "['board']");
    assembly_propose(
        "bob", "B",
        constitution_file("{'default_category':'other','tracks':{'motion':null,'other':"
                          "{'categories':['other'],'steps':[" CONSTITUTION_VOTE "]}}}"));
    assembly_carry("B");
    make();
    assert_non_null(
        strstr(json_string_value(machine_at(report, "alerts.0.text")), "waits for its author"));
}

/* --- Without memory --- */

static json_t *tape; /* the answers to the queries of a report, in order */
static size_t tape_place;

static json_t *ask_tape(void *context, const char *method, json_t *params)
{
    if (context != NULL) {
        assert_int_equal(json_array_append_new(tape, ask(context, method, params)), 0);
    }
    return json_incref(json_array_get(tape, tape_place++));
}

/* Records the answers of `machine`, or replays them if it is NULL. */
static json_t *make_with_tape(struct machine_fixture *machine)
{
    struct json_source fake;
    const struct report_period period = {
        .name = "", .since_ms = since_ms, .until_ms = assembly.time_ms + 1};
    tape_place = 0;
    return json_source_close(&fake,
                             report_make(json_source_open(&fake, ask_tape, machine), &period));
}

/* Lets each allocation fail once. No act may get lost silently. */
static void memory_may_end(void **state)
{
    (void)state;
    begin();
    machine_ok(&assembly, "chair", "policy.put",
               "{'id':'p','policy':{'method':'yesno','pass':[1,2,'>']}}");
    adopt();
    machine_ok(&assembly, "ada", "group.add", "{'group':'clerk','members':['bob','cy']}");
    tape = json_array();
    report = make_with_tape(&assembly);
    assert_int_equal(json_array_size(machine_at(report, "process.acts")), 3);
    for (uint64_t n = 1, hit = 1; hit != 0; n++) {
        memory_fault_arm(n);
        json_t *again = make_with_tape(NULL);
        hit = memory_fault_hit() != 0;
        memory_fault_arm(0);
        assert_true(again == NULL ? hit != 0 : json_equal(again, report));
        json_decref(again);
    }
    json_decref(tape);
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, assembly_found, close_all)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_chair_overrules_everything),
        TEST(the_emptiest_poll_is_shown),
        TEST(only_acts_with_a_power_are_listed),
        TEST(copies_and_refusals_are_no_acts),
        TEST(ballots_are_not_read_and_gaps_are_named),
        TEST(acts_with_and_without_notices),
        TEST(a_straw_poll_is_no_decision),
        TEST(a_decision_replaces_when_it_is_enacted),
        TEST(nothing_waits_for_a_chair),
        TEST(older_work_waits_for_no_chair),
        TEST(memory_may_end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
