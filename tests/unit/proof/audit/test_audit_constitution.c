/* Tests that the auditor accepts a cluster that keeps to its constitution, and names the entry and
 * the rule if it does not.
 *
 * The auditor replays the real state machine. To make that break a rule, a test amends the file in
 * an entry that the second opinion does not see, or changes the events of an entry. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#include "common/auth/set_aside.h"
#include "proof/audit/core.h"
#include "support/constitution.h"
#include "unit/support/machine_audit.h"
#include "unit/support/tracks.h"

#define SUBMIT(id_, more_) "{'id':'" id_ "','title':'T','body':'B'" more_ "}"
#define ADD_DEE            "{'group':'board','members':['dee']}"
#define STRAW                                                                                \
    "{'id':'s','title':'S','open_for_ms':1000,'questions':[{'id':'q','title':'Q','policy':'" \
    "majority'}]}"
#define REVIEW "{'name':'check','kind':'review','by':['board'],'approvals':2,'within':86400000}"
#define TALK(least_, most_)                                                                        \
    "{'name':'talk','kind':'discussion','at_least':" #least_ ",'at_most':" #most_ ",'late':'next'" \
    "}"
#define MOTION(steps_) "'tracks':{'motion':{'steps':[" steps_ "]}}"

static struct machine_fixture fixture;
static struct audit *auditor; /* taken from the fixture, to check one entry by hand */
static const char *const members[] = {"chair", "ann", "bob", "cy", "dee"};

/* The file of all tests, with these changes. `chair` may amend it by hand. */
static json_t *file_with(const char *changes)
{
    json_t *file = constitution_file(
        "{'groups':{'clerk':{'initial':['chair']},'board':{'seats':3,'term':%llu,'initial':['ann',"
        "'bob']}},'powers':{'rules':['clerk'],'nodes':['clerk'],'polls':['members'],'group:board':"
        "['clerk']},'tracks':{'office':{'may':['group:board'],'managers':['clerk'],'steps':"
        "[" CONSTITUTION_VOTE "]}}}",
        100 * (unsigned long long)DAY);
    json_t *patch = machine_json("{%s}", changes);
    assert_int_equal(json_object_update_recursive(file, patch), 0);
    json_decref(patch);
    return file;
}

static int set_up(void **state)
{
    (void)state;
    /* The node has a real key, so that it can endorse a warrant. */
    machine_audit_open_empty(&fixture, NULL);
    machine_sign_with(&fixture, "chair", "chair");
    fixture.later_batches = true;
    machine_ok(&fixture, "chair", "genesis",
               "{'name':'test','nodes':[[1,'127.0.0.1:7101','127.0.0.1:7001','%s']],'chair':{'id':"
               "'chair','key':'%s'},'created':1000000,'rules':5}",
               machine_real_key("node"), machine_real_key("chair"));
    for (size_t i = 1; i < 5; i++) {
        machine_sign_with(&fixture, members[i], members[i]);
        machine_ok(&fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", members[i],
                   machine_real_key(members[i]));
    }
    auditor = fixture.auditor;
    return 0;
}

static int tear_down(void **state)
{
    (void)state;
    fixture.auditor = auditor;
    machine_close(&fixture);
    return 0;
}

static void adopt(const char *changes)
{
    constitution_put(&fixture, "chair", file_with(changes));
}

/* The first `voters` members vote yes. */
static void vote(const char *poll, const char *question, size_t voters)
{
    for (size_t i = 0; i < voters; i++) {
        machine_ok(&fixture, members[i], "ballot.cast",
                   "{'poll':'%s','answers':[{'q':'%s','a':'yes'}]}", poll, question);
    }
}

static void expect_totals(uint64_t enacted, uint64_t effects, uint64_t notices)
{
    struct audit_summary summary;
    machine_audit_finish(&fixture);
    audit_totals(auditor, &summary);
    assert_true(summary.has_constitution);
    assert_int_equal(summary.enacted, enacted);
    assert_int_equal(summary.effects, effects);
    assert_int_equal(summary.notices, notices);
}

/* --- Honest histories --- */

static void a_recall_and_an_election_carry_themselves_out(void **state)
{
    (void)state;
    adopt("'tracks':{'elect':{'effects':[{'group.elect':{'group':'board','members':['$member']}}],"
          "'recuse':true,'steps':[" CONSTITUTION_VOTE "]}}");
    machine_ok(&fixture, "cy", "proposal.submit",
               SUBMIT("recall", ",'effects':[{'group.remove':{'group':'board','all':true}}]"));
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("dee", ",'track':'elect','member':'dee'"));
    vote("recall-vote", "recall", 3);
    vote("dee-vote", "dee", 3);
    assert_int_equal(audit_poll(auditor, slice_of_text("dee-vote"))->roll_heads, 4);
    tracks_pass(&fixture, DAY + 1);
    tracks_pass(&fixture, 101 * DAY);
    expect_totals(2, 2, 4); /* the file, two effects, and the end of the term of dee */
}

#define WORK_STEP(ms_) "{'name':'work','kind':'work','within':" #ms_ ",'late':'reject'},"
#define WORK(ms_)      MOTION(WORK_STEP(ms_) CONSTITUTION_VOTE)
#define FINISH_TASK    "{'task':1,'status':'done'}"

static void submit_with_task(const char *changes)
{
    adopt(changes);
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("a", ""));
    machine_ok(&fixture, "cy", "task.add", "{'on':'proposal/a','title':'T','owner':'cy'}");
}

static void a_task_is_finished_after_the_deadline_of_its_step(void **state)
{
    (void)state;
    submit_with_task(WORK(86400000));
    fixture.time_ms += DAY + 1;
    machine_ok(&fixture, "cy", "task.update", FINISH_TASK);
    tracks_pass(&fixture, 1);
    expect_totals(0, 0, 1);
}

static void an_amendment_finishes_a_task_on_a_track_that_it_changes(void **state)
{
    (void)state;
    submit_with_task(WORK(864000000));
    machine_ok(
        &fixture, "ann", "proposal.submit",
        SUBMIT("p", ",'effects':[{'constitution.apply':%s},{'task.update':" FINISH_TASK "}]"),
        constitution_body(&fixture, file_with(WORK(432000000))));
    vote("p-vote", "p", 4);
    tracks_pass(&fixture, DAY + 1);
    tracks_pass(&fixture, 1);
    expect_totals(1, 2, 4);
}

static void a_second_call_amends_the_file(void **state)
{
    (void)state;
    static const char all[] = "'policies':{'majority':{'base':'eligible','pass':[1,1,'>=']}}";
    adopt(all);
    machine_ok(&fixture, "ann", "proposal.submit",
               SUBMIT("p", ",'effects':[{'constitution.apply':%s}]"),
               constitution_body(&fixture, file_with("")));
    vote("p-vote", "p", 4);
    tracks_pass(&fixture, DAY + 1);
    machine_ok(&fixture, "ann", "proposal.repeat", "{'id':'p'}");
    vote("p-vote-2", "p", 4);
    tracks_pass(&fixture, 90 * DAY + 1);
    machine_ok(&fixture, "dee", "poll.open", STRAW);
    expect_totals(1, 1, 4); /* two files, the amendment and its call */
    assert_string_equal(audit_first_file(auditor)->later->proposal, "p");
    assert_int_equal(audit_poll(auditor, slice_of_text("p-vote-2"))->constitution, 1);
    assert_int_equal(audit_poll(auditor, slice_of_text("s"))->constitution, 2);
}

static void a_repeated_call_is_a_notice(void **state)
{
    (void)state;
    adopt("'policies':{'majority':{'quorum':[1,1,'heads']}}");
    machine_ok(&fixture, "ann", "proposal.submit",
               SUBMIT("p", ",'effects':[{'constitution.apply':%s}]"),
               constitution_body(&fixture, file_with("")));
    tracks_pass(&fixture, DAY + 1);
    machine_ok(&fixture, "ann", "proposal.repeat", "{'id':'p'}");
    machine_ok(&fixture, "dee", "ballot.cast",
               "{'poll':'p-vote-2','answers':[{'q':'p','a':'no'}]}");
    tracks_pass(&fixture, 90 * DAY + 1); /* no quorum, and no majority among those who voted */
    machine_ok(&fixture, "ann", "proposal.repeat", "{'id':'p'}");
    expect_totals(0, 0, 4); /* the file, the amendment and its call, twice */
}

static void a_restore_starts_a_wait_of_the_same_instant_again(void **state)
{
    (void)state;
    adopt(MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':5000}"));
    machine_ok(&fixture, "ann", "proposal.submit", SUBMIT("p", ""));
    vote("p-vote", "p", 3);
    tracks_pass(&fixture, DAY + 1);
    machine_audit_restore(&fixture, "chair");
    tracks_pass(&fixture, 2000);
    tracks_pass(&fixture, 4000);
    tracks_expect(&fixture, "p", "voting: wait 2 active");
    tracks_pass(&fixture, 2000);
    expect_totals(1, 0, 2);
}

static void an_applicant_with_the_power_restores(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.update", "{'id':'dee','status':'applicant'}");
    adopt("'powers':{'nodes':['applicants']}");
    machine_audit_restore(&fixture, "chair"); /* refused */
    machine_audit_restore(&fixture, "dee");
    expect_totals(0, 0, 2);
}

static void a_restore_starts_a_wait_again(void **state)
{
    (void)state;
    adopt(MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':5000}"));
    machine_ok(&fixture, "ann", "proposal.submit", SUBMIT("p", ""));
    vote("p-vote", "p", 3);
    tracks_pass(&fixture, DAY + 1);
    fixture.time_ms += 4000;
    machine_audit_restore(&fixture, "ann"); /* refused */
    machine_audit_restore(&fixture, "chair");
    tracks_pass(&fixture, 2000);
    tracks_expect(&fixture, "p", "voting: wait 2 active");
    tracks_pass(&fixture, 5000);
    expect_totals(1, 0, 2);
}

static void review(const char *member, const char *verdict)
{
    machine_ok(&fixture, member, "proposal.review", "{'id':'p','verdict':'%s','reason':'r'}",
               verdict);
}

/* The corrections of version 5 also hold without a constitution. */
static void revisions_and_revocations_change_reviews(void **state)
{
    (void)state;
    for (size_t i = 1; i < 4; i++) {
        machine_ok(&fixture, "chair", "member.update", "{'id':'%s','classes':['x']}", members[i]);
    }
    machine_ok(
        &fixture, "chair", "track.put",
        "{'id':'t','track':{'steps':["
        "{'name':'a','kind':'review','by':'chair','approvals':1,'within':9000},"
        "{'name':'b','kind':'review','by':'x','approvals':1,'within':9000,'keep_reviews':true},"
        "{'name':'c','kind':'review','by':'x','approvals':2,'within':9000,'keep_reviews':true}]}}");
    machine_ok(&fixture, "dee", "proposal.submit", SUBMIT("p", ",'track':'t'"));
    review("chair", "approve");
    review("ann", "approve");
    review("ann", "approve");
    review("bob", "object");
    machine_ok(&fixture, "dee", "proposal.revise", "{'id':'p','body':'C'}");
    review("chair", "approve");
    machine_ok(&fixture, "chair", "member.revoke", "{'id':'ann'}");
    review("cy", "approve");
    tracks_expect_steps(&fixture, "p", "a done, b done, c returned, a done, c");
    review("bob", "approve");
    machine_ok(&fixture, "dee", "proposal.revise", "{'id':'p','body':'D'}");
    review("chair", "approve");
    tracks_expect_steps(&fixture, "p", "a done, b done, c returned, a done, c done, a done");
    machine_audit_finish(&fixture);
}

static void a_succession_is_no_addition(void **state)
{
    (void)state;
#define ELECT                                                                                 \
    "'tracks':{'elect':{'effects':[{'group.elect':{'group':'board','members':['$member']}}]," \
    "'steps':[" CONSTITUTION_VOTE "]}}"
    adopt(ELECT ",'groups':{'board':{'seats':2}}");
    tracks_pass(&fixture, 90 * DAY);
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ",'track':'elect','member':'dee'"));
    vote("p-vote", "p", 3);
    tracks_pass(&fixture, DAY + 1);
    adopt(ELECT ",'groups':{'board':{'seats':1}}");
    tracks_pass(&fixture, 10 * DAY);
    expect_totals(1, 1, 5); /* two files, the election, and the ends of two terms */
}

#define TWO_TRACKS(one_, other_, vote_)                                 \
    "'tracks':{'x':{'categories':[" one_ "],'steps':[" REVIEW "," vote_ \
    "]},'y':{'categories':[" other_ "],'steps':[" CONSTITUTION_VOTE "]}}"
#define DELEGATED_VOTE                                                                            \
    "{'name':'vote','kind':'vote','policy':'majority','open_for':86400000,'delegation':{'steps':" \
    "1}}"
#define RECUSING(recuse_)                                                                        \
    "'tracks':{'x':{'categories':['a'],'effects':[{'member.update':{'id':'$member','weight':1}}" \
    "],'recuse':" #recuse_ ",'steps':[" REVIEW "," CONSTITUTION_VOTE "]}}"

/* An amendment can change who decides, and leave all steps as they are. */
static void a_proposal_must_start_again_under_other_voters(void **state)
{
    static const char before[] = TWO_TRACKS("'a','b'", "'c'", CONSTITUTION_VOTE);
    static const struct {
        const char *before, *after, *more;
        bool outdated;
    } cases[] = {
        {before, TWO_TRACKS("'a','b'", "'d'", CONSTITUTION_VOTE), "", false},
        {before, TWO_TRACKS("'b'", "'a','c'", CONSTITUTION_VOTE), "", true},
        {before, TWO_TRACKS("'a','b'", "'c'", DELEGATED_VOTE), "", true},
        {RECUSING(false), RECUSING(true), ",'member':'dee'", true},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        adopt(cases[i].before);
        machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ",'category':'a'%s"),
                   cases[i].more);
        adopt(cases[i].after);
        const struct audit_authorship *proposal =
            audit_authorship_find(&auditor->rights, slice_of_text("p"));
        assert_int_equal(audit_place_is_outdated(&auditor->constitution, proposal),
                         cases[i].outdated);
        tracks_pass(&fixture, 1);
        assert_false(audit_place_is_outdated(&auditor->constitution, proposal));
        expect_totals(0, 0, 2);
        assert_int_equal(tear_down(state) + set_up(state), 0);
    }
}

/* --- Timers that are set aside --- */

/* Lets time pass, in an entry of which this part is set aside. */
static void pass_without(const char *part, uint64_t ms)
{
    struct buffer command;
    struct warrant warrant;
    uint8_t statement[WARRANT_STATEMENT_BYTES];
    char hex[2 * SET_ASIDE_COMMAND_BYTES + 1];
    json_t *body =
        machine_json("{'entry':%llu,'part':'%s'}", (unsigned long long)fixture.index + 1, part);
    buffer_init(&command, LIMIT_FRAME_BYTES);
    machine_command(&fixture, &command, "chair", NULL, 0, SET_ASIDE_KIND, body);
    json_decref(body);
    assert_int_equal(warrant_read_command(&warrant, buffer_slice(&command)), CONCLAVE_OK);
    machine_add_internal_command(&fixture, "[%u,'hex:%s',[[1,'%s']]]", SET_ASIDE_INTERNAL_TYPE,
                                 sodium_bin2hex(hex, sizeof hex, command.data, command.size),
                                 machine_signature("node", warrant_statement(&warrant, statement)));
    buffer_close(&command);
    tracks_pass(&fixture, ms);
}

static void an_enactment_right_after_its_vote_is_set_aside(void **state)
{
    (void)state;
    adopt("");
    tracks_pass(&fixture, 1);
    machine_ok(&fixture, "ann", "proposal.submit", SUBMIT("p", ""));
    vote("p-vote", "p", 3);
    pass_without("timer:0", DAY + 1);
    tracks_expect(&fixture, "p", "revision: enact 2 returned");
    expect_totals(0, 0, 1);
}

static void an_enactment_after_a_wait_is_set_aside(void **state)
{
    (void)state;
    adopt(MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':5000}"));
    machine_ok(&fixture, "ann", "proposal.submit", SUBMIT("p", ""));
    vote("p-vote", "p", 3);
    tracks_pass(&fixture, DAY + 1);
    pass_without("timer:0", 5001);
    tracks_expect(&fixture, "p", "revision: wait 2 returned");
    expect_totals(0, 0, 1);
}

static void the_timer_of_a_step_is_set_aside(void **state)
{
    (void)state;
    adopt(MOTION(TALK(1000, 9000) "," CONSTITUTION_VOTE));
    tracks_pass(&fixture, 1);
    machine_ok(&fixture, "ann", "proposal.submit", SUBMIT("p", ""));
    pass_without("timer:0", 1001);
    tracks_pass(&fixture, DAY);
    tracks_expect(&fixture, "p", "submitted: talk 1 active late");
    expect_totals(0, 0, 1);
}

static void the_end_of_a_term_is_set_aside(void **state)
{
    (void)state;
    adopt("");
    tracks_pass(&fixture, 1);
    pass_without("timer:0", 100 * DAY);
    tracks_pass(&fixture, DAY / 2);
    assert_int_equal(auditor->summary.notices, 1);
    tracks_pass(&fixture, DAY);
    expect_totals(0, 0, 3);
}

/* Adopts a file, and sets the first timer after it aside. That runs a day later. */
static void adopt_and_lose_a_timer(const char *changes)
{
    adopt(changes);
    pass_without("timer:0", 1);
    tracks_pass(&fixture, 2 * DAY);
    assert_true(auditor->times.timers_lost);
}

/* --- Dishonest histories --- */

/* Makes the nodes follow another file than that which the log has. */
static void amend_secretly(const char *changes)
{
    auditor->proof_only = true;
    adopt(changes);
    tracks_pass(&fixture, 1); /* the sweep */
    auditor->proof_only = false;
    auditor->summary.notices++;
}

/* Keeps the next batch from the auditor, until expect_broken. */
static void hold_back(void)
{
    fixture.auditor = NULL;
}

static void expect_broken(void (*tamper)(struct audit_events *events), const char *rule,
                          const char *text)
{
    const struct audit_fault *fault = audit_fault(auditor);
    char ending[32];
    (void)snprintf(ending, sizeof ending, "(rule %s)", rule);
    assert_int_equal(machine_audit_tampered(&fixture, auditor, tamper), CONCLAVE_NOT_PROVEN);
    if (strstr(fault->text, text) == NULL || strstr(fault->text, ending) == NULL) {
        fail_msg("%s", fault->text);
    }
    assert_string_equal(audit_invariant_name(fault->invariant), rule);
    assert_int_equal(fault->index, fixture.index);
}

/* A command that only the secret file allows. */
struct abuse {
    const char *file, *secret;
    const char *author, *kind, *body;
    const char *rule, *text;
};

static const struct abuse abuses[] = {
    {"", "'powers':{'group:board':['members']}", "cy", "group.add", ADD_DEE, "cause",
     "did not hold the power `group:board`"},
    {"", "'powers':{'membership':['clerk']}", "chair", "member.update", "{'id':'ann','weight':9}",
     "cause", "did not hold the power `membership`"},
    {"", "'tracks':{'motion':{'managers':['board']}}", "bob", "proposal.reject",
     "{'id':'p','reason':'r'}", "cause", "did not manage it"},
    {MOTION(REVIEW "," CONSTITUTION_VOTE), "", "cy", "proposal.submit", SUBMIT("q", ""), "steps",
     "its track leads to \"check\""},
    {"'tracks':{'motion':{'from':['board']}}", "", "cy", "proposal.submit", SUBMIT("q", ""),
     "steps", "its author may not submit there"},
    {"",
     "'policies':{'easy':{'method':'yesno','pass':[1,9,'>']}}," MOTION(
         "{'name':'vote','kind':'vote','policy':'easy','open_for':86400000}"),
     "cy", "proposal.submit", SUBMIT("q", ""), "steps", "policy of the proposal's category"},
    {"'tracks':{'drop':{'effects':[{'member.update':{'id':'$member','weight':1}}],'steps':"
     "[" CONSTITUTION_VOTE "]}}",
     "'tracks':{'drop':{'effects':[{'member.update':{'id':'$member','weight':9}}],'steps':"
     "[" CONSTITUTION_VOTE "]}}",
     "cy", "proposal.submit", SUBMIT("q", ",'track':'drop','member':'cy'"), "effects",
     "is not that of its text and its effects"},
    {"",
     MOTION("{'name':'vote','kind':'vote','by':['board'],'policy':'majority','open_for':86400000}"),
     "cy", "proposal.submit", SUBMIT("q", ""), "roll",
     "has 2 voters of weight 2; its groups had 5"},
    {"'groups':{'board':{'seats':2}}", "", "chair", "group.add", ADD_DEE, "seats",
     "no vacant seat"},
};

static void abuses_are_found(void **state)
{
    for (size_t i = 0; i < sizeof abuses / sizeof abuses[0]; i++) {
        const struct abuse *abuse = &abuses[i];
        adopt(abuse->file);
        amend_secretly(abuse->secret);
        if (strcmp(abuse->kind, "proposal.reject") == 0) {
            machine_ok(&fixture, "ann", "proposal.submit", SUBMIT("p", ""));
        }
        hold_back();
        machine_ok(&fixture, abuse->author, abuse->kind, "%s", abuse->body);
        expect_broken(NULL, abuse->rule, abuse->text);
        assert_int_equal(tear_down(state) + set_up(state), 0);
    }
}

static void a_review_needs_its_approvals(void **state)
{
    (void)state;
    adopt(MOTION(REVIEW "," CONSTITUTION_VOTE));
    amend_secretly(MOTION("{'name':'check','kind':'review','by':['board'],'approvals':1,'within':"
                          "86400000}," CONSTITUTION_VOTE));
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ""));
    hold_back();
    machine_ok(&fixture, "ann", "proposal.review", "{'id':'p','verdict':'approve'}");
    expect_broken(NULL, "steps", "ended without its approvals");
    assert_true(audit_fault(auditor)->has_position);
}

static void a_revision_loses_its_reviews(void **state)
{
    (void)state;
    adopt(MOTION(REVIEW "," CONSTITUTION_VOTE));
    amend_secretly(MOTION("{'name':'check','kind':'review','by':['board'],'approvals':2,'within':"
                          "86400000,'keep_reviews':true}," CONSTITUTION_VOTE));
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ""));
    machine_ok(&fixture, "ann", "proposal.review", "{'id':'p','verdict':'approve'}");
    hold_back();
    machine_ok(&fixture, "cy", "proposal.revise", "{'id':'p','body':'Swapped'}");
    expect_broken(NULL, "steps", "did not go back");
}

static void an_effect_needs_its_track(void **state)
{
    (void)state;
    adopt("");
    amend_secretly("'tracks':{'office':{'may':['membership']}}");
    machine_ok(&fixture, "cy", "proposal.submit",
               SUBMIT("p", ",'effects':[{'member.update':{'id':'cy','weight':9}}]"));
    vote("p-vote", "p", 3);
    hold_back();
    tracks_pass(&fixture, DAY + 1);
    expect_broken(NULL, "effects", "its track does not allow `membership`");
}

static void a_discussion_takes_its_least_time(void **state)
{
    (void)state;
    adopt(MOTION(TALK(5000, 9000) "," CONSTITUTION_VOTE));
    amend_secretly(MOTION(TALK(1000, 9000) "," CONSTITUTION_VOTE));
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ""));
    hold_back();
    tracks_pass(&fixture, 1001);
    expect_broken(NULL, "least_time", "before its least time");
}

static void an_enactment_waits(void **state)
{
    (void)state;
    adopt(MOTION(CONSTITUTION_VOTE ",{'name':'enact','kind':'enact','after':5000}"));
    amend_secretly("");
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ""));
    vote("p-vote", "p", 3);
    hold_back();
    tracks_pass(&fixture, DAY + 1);
    expect_broken(NULL, "least_time", "without a whole wait");
}

static void a_vote_stays_open(void **state)
{
    (void)state;
    adopt("");
    amend_secretly("'policies':{'majority':{'revote':'final','early_close':{'min_open_ms':0}}}");
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ""));
    vote("p-vote", "p", 4);
    hold_back();
    tracks_pass(&fixture, 1);
    expect_broken(NULL, "least_time", "closed before its time");
}

static void a_term_ends(void **state)
{
    (void)state;
    adopt("");
    amend_secretly("'groups':{'board':{'holdover':5000}}");
    hold_back();
    tracks_pass(&fixture, 1);
    expect_broken(NULL, "seats", "no timer ends the first term");
}

static void a_step_has_its_timer(void **state)
{
    (void)state;
    adopt(MOTION(TALK(1000, 9000) "," CONSTITUTION_VOTE));
    amend_secretly(MOTION(TALK(5000, 9000) "," CONSTITUTION_VOTE));
    hold_back();
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ""));
    expect_broken(NULL, "progress", "has no timer for its deadline");
}

static void a_term_ends_although_another_timer_was_set_aside(void **state)
{
    (void)state;
    adopt_and_lose_a_timer("");
    amend_secretly("'groups':{'board':{'holdover':5000}}");
    hold_back();
    tracks_pass(&fixture, 1);
    expect_broken(NULL, "seats", "no timer ends the first term");
}

static void a_step_has_its_timer_although_another_was_set_aside(void **state)
{
    (void)state;
    adopt_and_lose_a_timer(MOTION(TALK(1000, 9000) "," CONSTITUTION_VOTE));
    amend_secretly(MOTION(TALK(5000, 9000) "," CONSTITUTION_VOTE));
    hold_back();
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ""));
    expect_broken(NULL, "progress", "has no timer for its deadline");
}

static void forget_the_warrant(struct audit_events *events)
{
    (void)events;
    auditor->replay.parts.aside_count = 0;
}

static void only_its_own_warrant_stops_an_enactment(void **state)
{
    (void)state;
    adopt_and_lose_a_timer(
        MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':5000}"));
    machine_ok(&fixture, "ann", "proposal.submit", SUBMIT("p", ""));
    vote("p-vote", "p", 3);
    tracks_pass(&fixture, DAY + 1);
    hold_back();
    pass_without("timer:0", 5001);
    expect_broken(forget_the_warrant, "steps", "ended without a reason");
}

static void a_roll_of_the_right_size_has_the_right_names(void **state)
{
    (void)state;
    adopt(MOTION(
        "{'name':'vote','kind':'vote','by':['board'],'policy':'majority','open_for':86400000}"));
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("p", ""));
    auditor->proof_only = true;
    machine_ok(&fixture, "chair", "group.remove", "{'group':'board','members':['bob']}");
    machine_ok(&fixture, "chair", "group.add", ADD_DEE);
    auditor->proof_only = false;
    hold_back();
    machine_ok(&fixture, "cy", "proposal.submit", SUBMIT("q", ""));
    expect_broken(NULL, "roll", "has \"dee\" as a voter of weight 1");
}

static void a_file_names_the_one_before(void **state)
{
    (void)state;
    adopt("");
    amend_secretly("'title':'Secret'");
    hold_back();
    adopt("'title':'Next'");
    expect_broken(NULL, "amendable", "does not name the hash");
}

static void a_restore_needs_its_power(void **state)
{
    (void)state;
    adopt("");
    amend_secretly("'powers':{'nodes':['board']}");
    hold_back();
    machine_audit_add_restore(&fixture, auditor, "ann");
    machine_apply_batch(&fixture, NULL);
    expect_broken(NULL, "cause", "without the power `nodes`");
}

/* --- False events --- */

static struct audit_event *find(struct audit_events *events, enum audit_event_type type)
{
    for (size_t i = 0; i < events->count; i++) {
        if (events->all[i].type == type) {
            return &events->all[i];
        }
    }
    fail_msg("no event of type %d", type);
    return events->all;
}

/* Returns a copy of the event, which it inserts beside it. */
static struct audit_event *repeat(struct audit_events *events, struct audit_event *event)
{
    assert_true(events->count < events->capacity);
    memmove(event + 1, event, (size_t)(events->all + events->count++ - event) * sizeof *event);
    return event + 1;
}

static void lose_the_notice(struct audit_events *events)
{
    struct audit_event *notice = find(events, AUDIT_EVENT_NOTICE);
    memmove(notice, notice + 1, (size_t)(events->all + --events->count - notice) * sizeof *notice);
}

static void repeat_the_notice(struct audit_events *events)
{
    repeat(events, find(events, AUDIT_EVENT_NOTICE))->number++;
}

static void enact_twice(struct audit_events *events)
{
    (void)repeat(events, find(events, AUDIT_EVENT_ENACTED));
}

static void change_a_member(struct audit_events *events)
{
    struct audit_event *event = repeat(events, &events->all[0]);
    *event = (struct audit_event){.type = AUDIT_EVENT_MEMBER, .part = event->part, .member = "dee"};
}

static void an_act_has_a_notice(void **state)
{
    (void)state;
    adopt("");
    hold_back();
    machine_ok(&fixture, "chair", "group.add", ADD_DEE);
    expect_broken(lose_the_notice, "notices", "`act` is missing");
}

static void an_ended_term_has_one_notice(void **state)
{
    (void)state;
    adopt("");
    hold_back();
    tracks_pass(&fixture, 101 * DAY);
    expect_broken(repeat_the_notice, "notices", "tells of nothing");
}

static void effects_run_once(void **state)
{
    (void)state;
    adopt("");
    machine_ok(&fixture, "cy", "proposal.submit",
               SUBMIT("p", ",'effects':[{'group.add':" ADD_DEE "}]"));
    vote("p-vote", "p", 3);
    hold_back();
    tracks_pass(&fixture, DAY + 1);
    expect_broken(enact_twice, "effects", "enacted twice");
}

static void a_straw_poll_changes_nothing(void **state)
{
    (void)state;
    adopt("");
    machine_ok(&fixture, "dee", "poll.open", STRAW);
    vote("s", "q", 3);
    hold_back();
    tracks_pass(&fixture, 1001);
    expect_broken(change_a_member, "no_force", "changed \"dee\"");
}

static void a_restore_changes_nothing(void **state)
{
    (void)state;
    adopt("");
    hold_back();
    machine_audit_add_restore(&fixture, auditor, "chair");
    machine_apply_batch(&fixture, NULL);
    expect_broken(change_a_member, "no_force", "changed \"dee\"");
}

static void a_change_without_an_event_is_found_at_the_end(void **state)
{
    (void)state;
    adopt("");
    auditor->proof_only = true;
    machine_ok(&fixture, "chair", "group.add", ADD_DEE);
    auditor->proof_only = false;
    assert_int_equal(audit_finish(auditor), CONCLAVE_NOT_PROVEN);
    assert_int_equal(audit_fault(auditor)->invariant, AUDIT_INVARIANT_CAUSE);
    assert_non_null(strstr(audit_fault(auditor)->text, "\"dee\" is in the group \"board\""));
}

static void so_is_a_secret_file(void **state)
{
    (void)state;
    adopt("");
    amend_secretly("'title':'Secret'");
    assert_int_equal(audit_finish(auditor), CONCLAVE_NOT_PROVEN);
    assert_non_null(strstr(audit_fault(auditor)->text, "is not version 1"));
}

/* --- The corrections for every cluster --- */

/* The nodes follow state machine version 4, and the auditor expects version 5. */
static void nodes_without_the_corrections_are_found(void **state)
{
    static const struct {
        const char *author, *kind, *body, *text;
    } cases[] = {
        {"ann", "proposal.revise", "{'id':'p','body':'C'}",
         "did not take it back to the step \"a\""},
        {"ann", "proposal.transfer", "{'id':'p','to':'eve'}",
         "transferred to one of its reviewers"},
        {"fay", "proposal.review", "{'id':'p','verdict':'approve'}", "ended without its approvals"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        tracks_open_audited(&fixture);
        auditor = fixture.auditor;
        auditor->links.rules = 5;
        machine_ok(
            &fixture, "chair", "track.put",
            "{'id':'t','track':{'steps':["
            "{'name':'a','kind':'review','by':'chair','approvals':1,'within':9000},"
            "{'name':'b','kind':'review','by':'expert:technical','approvals':2,'within':9000}]}}");
        machine_ok(&fixture, "ann", "proposal.submit", SUBMIT("p", ",'track':'t'"));
        review("chair", "approve");
        review("eve", "approve");
        if (strcmp(cases[i].kind, "proposal.review") == 0) {
            machine_ok(&fixture, "chair", "member.revoke", "{'id':'eve'}");
        }
        hold_back();
        machine_ok(&fixture, cases[i].author, cases[i].kind, "%s", cases[i].body);
        assert_int_equal(machine_audit_tampered(&fixture, auditor, NULL), CONCLAVE_NOT_PROVEN);
        if (strstr(audit_fault(auditor)->text, cases[i].text) == NULL) {
            fail_msg("%s", audit_fault(auditor)->text);
        }
        assert_int_equal(tear_down(state), 0);
    }
}

#define TEST(name_) cmocka_unit_test_setup_teardown(name_, set_up, tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(a_recall_and_an_election_carry_themselves_out),
        TEST(a_task_is_finished_after_the_deadline_of_its_step),
        TEST(an_amendment_finishes_a_task_on_a_track_that_it_changes),
        TEST(a_second_call_amends_the_file),
        TEST(a_repeated_call_is_a_notice),
        TEST(a_restore_starts_a_wait_of_the_same_instant_again),
        TEST(an_applicant_with_the_power_restores),
        TEST(a_restore_starts_a_wait_again),
        TEST(revisions_and_revocations_change_reviews),
        TEST(a_succession_is_no_addition),
        TEST(a_proposal_must_start_again_under_other_voters),
        TEST(an_enactment_right_after_its_vote_is_set_aside),
        TEST(an_enactment_after_a_wait_is_set_aside),
        TEST(the_timer_of_a_step_is_set_aside),
        TEST(the_end_of_a_term_is_set_aside),
        TEST(abuses_are_found),
        TEST(a_review_needs_its_approvals),
        TEST(a_revision_loses_its_reviews),
        TEST(an_effect_needs_its_track),
        TEST(a_discussion_takes_its_least_time),
        TEST(an_enactment_waits),
        TEST(a_vote_stays_open),
        TEST(a_term_ends),
        TEST(a_step_has_its_timer),
        TEST(a_term_ends_although_another_timer_was_set_aside),
        TEST(a_step_has_its_timer_although_another_was_set_aside),
        TEST(only_its_own_warrant_stops_an_enactment),
        TEST(a_roll_of_the_right_size_has_the_right_names),
        TEST(a_file_names_the_one_before),
        TEST(a_restore_needs_its_power),
        TEST(an_act_has_a_notice),
        TEST(an_ended_term_has_one_notice),
        TEST(effects_run_once),
        TEST(a_straw_poll_changes_nothing),
        TEST(a_restore_changes_nothing),
        TEST(a_change_without_an_event_is_found_at_the_end),
        TEST(so_is_a_secret_file),
        cmocka_unit_test(nodes_without_the_corrections_are_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
