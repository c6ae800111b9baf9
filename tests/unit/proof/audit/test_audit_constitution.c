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

#include "proof/audit/core.h"
#include "unit/support/audited.h"
#include "unit/support/tracks.h"

#define ADD_DEE "{'group':'board','members':['dee']}"
#define STRAW                                                                                \
    "{'id':'s','title':'S','open_for_ms':1000,'questions':[{'id':'q','title':'Q','policy':'" \
    "majority'}]}"
#define REVIEW "{'name':'check','kind':'review','by':['board'],'approvals':2,'within':86400000}"
/* --- Honest histories --- */

static void a_recall_and_an_election_carry_themselves_out(void **state)
{
    (void)state;
    audited_adopt(
        "'tracks':{'elect':{'effects':[{'group.elect':{'group':'board','members':['$member']}}],"
        "'recuse':true,'steps':[" CONSTITUTION_VOTE "]}}");
    machine_ok(&audited, "cy", "proposal.submit",
               SUBMIT("recall", ",'effects':[{'group.remove':{'group':'board','all':true}}]"));
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("dee", ",'track':'elect','member':'dee'"));
    audited_vote("recall-vote", "recall", 3);
    audited_vote("dee-vote", "dee", 3);
    assert_int_equal(audit_poll(auditor, slice_of_text("dee-vote"))->roll_heads, 4);
    tracks_pass(&audited, DAY + 1);
    tracks_pass(&audited, 101 * DAY);
    audited_expect_totals(2, 2, 4); /* the file, two effects, and the end of the term of dee */
}

#define WORK_STEP(ms_) "{'name':'work','kind':'work','within':" #ms_ ",'late':'reject'},"
#define WORK(ms_)      MOTION(WORK_STEP(ms_) CONSTITUTION_VOTE)
#define FINISH_TASK    "{'task':1,'status':'done'}"

static void submit_with_task(const char *changes)
{
    audited_adopt(changes);
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    machine_ok(&audited, "cy", "task.add", "{'on':'proposal/a','title':'T','owner':'cy'}");
}

static void a_task_is_finished_after_the_deadline_of_its_step(void **state)
{
    (void)state;
    submit_with_task(WORK(86400000));
    audited.time_ms += DAY + 1;
    machine_ok(&audited, "cy", "task.update", FINISH_TASK);
    tracks_pass(&audited, 1);
    audited_expect_totals(0, 0, 1);
}

static void an_amendment_finishes_a_task_on_a_track_that_it_changes(void **state)
{
    (void)state;
    submit_with_task(WORK(864000000));
    machine_ok(
        &audited, "ann", "proposal.submit",
        SUBMIT("p", ",'effects':[{'constitution.apply':%s},{'task.update':" FINISH_TASK "}]"),
        constitution_body(&audited, audited_file_with(WORK(432000000))));
    audited_vote("p-vote", "p", 4);
    tracks_pass(&audited, DAY + 1);
    tracks_pass(&audited, 1);
    audited_expect_totals(1, 2, 4);
}

static void a_second_call_amends_the_file(void **state)
{
    (void)state;
    static const char all[] = "'policies':{'majority':{'base':'eligible','pass':[1,1,'>=']}}";
    audited_adopt(all);
    machine_ok(&audited, "ann", "proposal.submit",
               SUBMIT("p", ",'effects':[{'constitution.apply':%s}]"),
               constitution_body(&audited, audited_file_with("")));
    audited_vote("p-vote", "p", 4);
    tracks_pass(&audited, DAY + 1);
    machine_ok(&audited, "ann", "proposal.repeat", "{'id':'p'}");
    audited_vote("p-vote-2", "p", 4);
    tracks_pass(&audited, 90 * DAY + 1);
    machine_ok(&audited, "dee", "poll.open", STRAW);
    audited_expect_totals(1, 1, 4); /* two files, the amendment and its call */
    assert_string_equal(audit_first_file(auditor)->later->proposal, "p");
    assert_int_equal(audit_poll(auditor, slice_of_text("p-vote-2"))->constitution, 1);
    assert_int_equal(audit_poll(auditor, slice_of_text("s"))->constitution, 2);
}

static void a_repeated_call_is_a_notice(void **state)
{
    (void)state;
    audited_adopt("'policies':{'majority':{'quorum':[1,1,'heads']}}");
    machine_ok(&audited, "ann", "proposal.submit",
               SUBMIT("p", ",'effects':[{'constitution.apply':%s}]"),
               constitution_body(&audited, audited_file_with("")));
    tracks_pass(&audited, DAY + 1);
    machine_ok(&audited, "ann", "proposal.repeat", "{'id':'p'}");
    machine_ok(&audited, "dee", "ballot.cast",
               "{'poll':'p-vote-2','answers':[{'q':'p','a':'no'}]}");
    tracks_pass(&audited, 90 * DAY + 1); /* no quorum, and no majority among those who voted */
    machine_ok(&audited, "ann", "proposal.repeat", "{'id':'p'}");
    audited_expect_totals(0, 0, 4); /* the file, the amendment and its call, twice */
}

static void a_restore_starts_a_wait_of_the_same_instant_again(void **state)
{
    (void)state;
    audited_adopt(MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':5000}"));
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ""));
    audited_vote("p-vote", "p", 3);
    tracks_pass(&audited, DAY + 1);
    machine_audit_restore(&audited, "chair");
    tracks_pass(&audited, 2000);
    tracks_pass(&audited, 4000);
    tracks_expect(&audited, "p", "voting: wait 2 active");
    tracks_pass(&audited, 2000);
    audited_expect_totals(1, 0, 2);
}

static void an_applicant_with_the_power_restores(void **state)
{
    (void)state;
    machine_ok(&audited, "chair", "member.update", "{'id':'dee','status':'applicant'}");
    audited_adopt("'powers':{'nodes':['applicants']}");
    machine_audit_restore(&audited, "chair"); /* refused */
    machine_audit_restore(&audited, "dee");
    audited_expect_totals(0, 0, 2);
}

static void that_restore_verifies_without_the_second_opinion(void **state)
{
    (void)state;
    struct audit_summary summary;
    auditor->proof_only = true;
    machine_ok(&audited, "chair", "member.update", "{'id':'dee','status':'applicant'}");
    audited_adopt("'powers':{'nodes':['applicants']}");
    machine_audit_restore(&audited, "dee");
    audit_totals(auditor, &summary);
    assert_int_equal(summary.former_count, 1);
}

static void an_applicant_with_the_power_fills_a_group(void **state)
{
    (void)state;
    machine_ok(&audited, "chair", "member.update", "{'id':'dee','status':'applicant'}");
    audited_adopt("'groups':{'guides':{}},'powers':{'group:guides':['applicants']}");
    machine_ok(&audited, "dee", "group.add", "{'group':'guides','members':['ann']}");
    machine_audit_finish(&audited);
}

static void a_restore_starts_a_wait_again(void **state)
{
    (void)state;
    audited_adopt(MOTION(CONSTITUTION_VOTE ",{'name':'wait','kind':'enact','after':5000}"));
    machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ""));
    audited_vote("p-vote", "p", 3);
    tracks_pass(&audited, DAY + 1);
    audited.time_ms += 4000;
    machine_audit_restore(&audited, "ann"); /* refused */
    machine_audit_restore(&audited, "chair");
    tracks_pass(&audited, 2000);
    tracks_expect(&audited, "p", "voting: wait 2 active");
    tracks_pass(&audited, 5000);
    audited_expect_totals(1, 0, 2);
}

/* An amendment cancels only the meetings that are not over. */
static void an_omitted_meeting_comes_back_with_log_time(void **state)
{
    (void)state;
    char changes[200];
    (void)snprintf(changes, sizeof changes,
                   "'meetings':{'m':{'title':'M','at':%llu,'for_ms':1000}}",
                   (unsigned long long)(audited.time_ms + DAY));
    audited_adopt(changes);
    tracks_pass(&audited, 3 * DAY);
    audited_adopt("'powers':{'meetings':['clerk']}");
    machine_set_back(&audited, 3 * DAY);
    machine_ok(&audited, "chair", "meeting.update", "{'id':'m','agenda':['Budget']}");
    machine_audit_finish(&audited);
}

static void review(const char *member, const char *verdict)
{
    machine_ok(&audited, member, "proposal.review", "{'id':'p','verdict':'%s','reason':'r'}",
               verdict);
}

/* The corrections of version 5 also hold without a constitution. */
static void revisions_and_revocations_change_reviews(void **state)
{
    static const char *const members[] = {"ann", "bob", "cy"};
    (void)state;
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&audited, "chair", "member.update", "{'id':'%s','classes':['x']}", members[i]);
    }
    machine_ok(
        &audited, "chair", "track.put",
        "{'id':'t','track':{'steps':["
        "{'name':'a','kind':'review','by':'chair','approvals':1,'within':9000},"
        "{'name':'b','kind':'review','by':'x','approvals':1,'within':9000,'keep_reviews':true},"
        "{'name':'c','kind':'review','by':'x','approvals':2,'within':9000,'keep_reviews':true}]}}");
    machine_ok(&audited, "dee", "proposal.submit", SUBMIT("p", ",'track':'t'"));
    review("chair", "approve");
    review("ann", "approve");
    review("ann", "approve");
    review("bob", "object");
    machine_ok(&audited, "dee", "proposal.revise", "{'id':'p','body':'C'}");
    review("chair", "approve");
    machine_ok(&audited, "chair", "member.revoke", "{'id':'ann'}");
    review("cy", "approve");
    tracks_expect_steps(&audited, "p", "a done, b done, c returned, a done, c");
    review("bob", "approve");
    machine_ok(&audited, "dee", "proposal.revise", "{'id':'p','body':'D'}");
    review("chair", "approve");
    tracks_expect_steps(&audited, "p", "a done, b done, c returned, a done, c done, a done");
    machine_audit_finish(&audited);
}

static void a_succession_is_no_addition(void **state)
{
    (void)state;
#define ELECT                                                                                 \
    "'tracks':{'elect':{'effects':[{'group.elect':{'group':'board','members':['$member']}}]," \
    "'steps':[" CONSTITUTION_VOTE "]}}"
    audited_adopt(ELECT ",'groups':{'board':{'seats':2}}");
    tracks_pass(&audited, 90 * DAY);
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ",'track':'elect','member':'dee'"));
    audited_vote("p-vote", "p", 3);
    tracks_pass(&audited, DAY + 1);
    audited_adopt(ELECT ",'groups':{'board':{'seats':1}}");
    tracks_pass(&audited, 10 * DAY);
    audited_expect_totals(1, 1, 5); /* two files, the election, and the ends of two terms */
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
        audited_adopt(cases[i].before);
        machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ",'category':'a'%s"),
                   cases[i].more);
        audited_adopt(cases[i].after);
        const struct audit_authorship *proposal =
            audit_authorship_find(&auditor->rights, slice_of_text("p"));
        assert_int_equal(audit_place_is_outdated(auditor, proposal), cases[i].outdated);
        tracks_pass(&audited, 1);
        assert_false(audit_place_is_outdated(auditor, proposal));
        audited_expect_totals(0, 0, 2);
        assert_int_equal(audited_tear_down(state) + audited_set_up(state), 0);
    }
}

/* --- Dishonest histories --- */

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
        audited_adopt(abuse->file);
        audited_amend_secretly(abuse->secret);
        if (strcmp(abuse->kind, "proposal.reject") == 0) {
            machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ""));
        }
        audited_hold_back();
        machine_ok(&audited, abuse->author, abuse->kind, "%s", abuse->body);
        audited_expect_broken(NULL, abuse->rule, abuse->text);
        assert_int_equal(audited_tear_down(state) + audited_set_up(state), 0);
    }
}

static void a_review_needs_its_approvals(void **state)
{
    (void)state;
    audited_adopt(MOTION(REVIEW "," CONSTITUTION_VOTE));
    audited_amend_secretly(
        MOTION("{'name':'check','kind':'review','by':['board'],'approvals':1,'within':"
               "86400000}," CONSTITUTION_VOTE));
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    audited_hold_back();
    machine_ok(&audited, "ann", "proposal.review", "{'id':'p','verdict':'approve'}");
    audited_expect_broken(NULL, "steps", "ended without its approvals");
    assert_true(audit_fault(auditor)->has_position);
}

static void a_revision_loses_its_reviews(void **state)
{
    (void)state;
    audited_adopt(MOTION(REVIEW "," CONSTITUTION_VOTE));
    audited_amend_secretly(
        MOTION("{'name':'check','kind':'review','by':['board'],'approvals':2,'within':"
               "86400000,'keep_reviews':true}," CONSTITUTION_VOTE));
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    machine_ok(&audited, "ann", "proposal.review", "{'id':'p','verdict':'approve'}");
    audited_hold_back();
    machine_ok(&audited, "cy", "proposal.revise", "{'id':'p','body':'Swapped'}");
    audited_expect_broken(NULL, "steps", "did not go back");
}

static void an_effect_needs_its_track(void **state)
{
    (void)state;
    audited_adopt("");
    audited_amend_secretly("'tracks':{'office':{'may':['membership']}}");
    machine_ok(&audited, "cy", "proposal.submit",
               SUBMIT("p", ",'effects':[{'member.update':{'id':'cy','weight':9}}]"));
    audited_vote("p-vote", "p", 3);
    audited_hold_back();
    tracks_pass(&audited, DAY + 1);
    audited_expect_broken(NULL, "effects", "its track does not allow `membership`");
}

static void admitting_an_active_member_changes_nothing(void **state)
{
    (void)state;
    audited_adopt("'powers':{'membership':['clerk']},'tracks':{'office':{'may':['member.admit']}}");
    machine_ok(&audited, "cy", "proposal.submit",
               SUBMIT("p", ",'effects':[{'member.admit':{'id':'dee','key':'%s'}}]"),
               machine_real_key("dee"));
    audited_vote("p-vote", "p", 3);
    tracks_pass(&audited, DAY + 1);
    assert_int_equal(auditor->summary.effects, 1);

    /* The nodes take dee for an applicant, and the auditor does not. */
    struct audit_person *dee = audit_people_find(&auditor->people, slice_of_text("dee"));
    machine_ok(&audited, "chair", "member.update", "{'id':'dee','status':'applicant'}");
    machine_ok(&audited, "cy", "proposal.submit",
               SUBMIT("q", ",'effects':[{'member.admit':{'id':'dee','key':'%s','weight':9}}]"),
               machine_real_key("dee"));
    audited_vote("q-vote", "q", 3);
    audit_people_vote_in(&auditor->people, dee);
    audited_hold_back();
    tracks_pass(&audited, DAY + 1);
    audited_expect_broken(NULL, "effects", "is active with weight 9");
}

static void a_discussion_takes_its_least_time(void **state)
{
    (void)state;
    audited_adopt(MOTION(TALK(5000, 9000) "," CONSTITUTION_VOTE));
    audited_amend_secretly(MOTION(TALK(1000, 9000) "," CONSTITUTION_VOTE));
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    audited_hold_back();
    tracks_pass(&audited, 1001);
    audited_expect_broken(NULL, "least_time", "before its least time");
}

static void an_enactment_waits(void **state)
{
    (void)state;
    audited_adopt(MOTION(CONSTITUTION_VOTE ",{'name':'enact','kind':'enact','after':5000}"));
    audited_amend_secretly("");
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    audited_vote("p-vote", "p", 3);
    audited_hold_back();
    tracks_pass(&audited, DAY + 1);
    audited_expect_broken(NULL, "least_time", "without a whole wait");
}

static void a_vote_stays_open(void **state)
{
    (void)state;
    audited_adopt("");
    audited_amend_secretly(
        "'policies':{'majority':{'revote':'final','early_close':{'min_open_ms':0}}}");
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    audited_vote("p-vote", "p", 4);
    audited_hold_back();
    tracks_pass(&audited, 1);
    audited_expect_broken(NULL, "least_time", "closed before its time");
}

static void a_term_ends(void **state)
{
    (void)state;
    audited_adopt("");
    audited_amend_secretly("'groups':{'board':{'holdover':5000}}");
    audited_hold_back();
    tracks_pass(&audited, 1);
    audited_expect_broken(NULL, "seats", "no timer ends the first term");
}

static void a_step_has_its_timer(void **state)
{
    (void)state;
    audited_adopt(MOTION(TALK(1000, 9000) "," CONSTITUTION_VOTE));
    audited_amend_secretly(MOTION(TALK(5000, 9000) "," CONSTITUTION_VOTE));
    audited_hold_back();
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    audited_expect_broken(NULL, "progress", "has no timer for its deadline");
}

static void a_roll_of_the_right_size_has_the_right_names(void **state)
{
    (void)state;
    audited_adopt(MOTION(
        "{'name':'vote','kind':'vote','by':['board'],'policy':'majority','open_for':86400000}"));
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("p", ""));
    auditor->proof_only = true;
    machine_ok(&audited, "chair", "group.remove", "{'group':'board','members':['bob']}");
    machine_ok(&audited, "chair", "group.add", ADD_DEE);
    auditor->proof_only = false;
    audited_hold_back();
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("q", ""));
    audited_expect_broken(NULL, "roll", "has \"dee\" as a voter of weight 1");
}

static void a_file_names_the_one_before(void **state)
{
    (void)state;
    audited_adopt("");
    audited_amend_secretly("'title':'Secret'");
    audited_hold_back();
    audited_adopt("'title':'Next'");
    audited_expect_broken(NULL, "amendable", "does not name the hash");
}

static void a_restore_needs_its_power(void **state)
{
    (void)state;
    audited_adopt("");
    audited_amend_secretly("'powers':{'nodes':['board']}");
    audited_hold_back();
    machine_audit_add_restore(&audited, auditor, "ann");
    machine_apply_batch(&audited, NULL);
    audited_expect_broken(NULL, "cause", "without the power `nodes`");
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
    audited_adopt("");
    audited_hold_back();
    machine_ok(&audited, "chair", "group.add", ADD_DEE);
    audited_expect_broken(lose_the_notice, "notices", "`act` is missing");
}

static void an_ended_term_has_one_notice(void **state)
{
    (void)state;
    audited_adopt("");
    audited_hold_back();
    tracks_pass(&audited, 101 * DAY);
    audited_expect_broken(repeat_the_notice, "notices", "tells of nothing");
}

static void effects_run_once(void **state)
{
    (void)state;
    audited_adopt("");
    machine_ok(&audited, "cy", "proposal.submit",
               SUBMIT("p", ",'effects':[{'group.add':" ADD_DEE "}]"));
    audited_vote("p-vote", "p", 3);
    audited_hold_back();
    tracks_pass(&audited, DAY + 1);
    audited_expect_broken(enact_twice, "effects", "enacted twice");
}

static void a_straw_poll_changes_nothing(void **state)
{
    (void)state;
    audited_adopt("");
    machine_ok(&audited, "dee", "poll.open", STRAW);
    audited_vote("s", "q", 3);
    audited_hold_back();
    tracks_pass(&audited, 1001);
    audited_expect_broken(change_a_member, "no_force", "changed \"dee\"");
}

static void a_restore_changes_nothing(void **state)
{
    (void)state;
    audited_adopt("");
    audited_hold_back();
    machine_audit_add_restore(&audited, auditor, "chair");
    machine_apply_batch(&audited, NULL);
    audited_expect_broken(change_a_member, "no_force", "changed \"dee\"");
}

static void a_change_without_an_event_is_found_at_the_end(void **state)
{
    (void)state;
    audited_adopt("");
    auditor->proof_only = true;
    machine_ok(&audited, "chair", "group.add", ADD_DEE);
    auditor->proof_only = false;
    assert_int_equal(audit_finish(auditor), CONCLAVE_NOT_PROVEN);
    assert_int_equal(audit_fault(auditor)->invariant, AUDIT_INVARIANT_CAUSE);
    assert_non_null(strstr(audit_fault(auditor)->text, "\"dee\" is in the group \"board\""));
}

static void so_is_a_secret_file(void **state)
{
    (void)state;
    audited_adopt("");
    audited_amend_secretly("'title':'Secret'");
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
        tracks_open_audited(&audited);
        auditor = audited.auditor;
        auditor->links.rules = 5;
        machine_ok(
            &audited, "chair", "track.put",
            "{'id':'t','track':{'steps':["
            "{'name':'a','kind':'review','by':'chair','approvals':1,'within':9000},"
            "{'name':'b','kind':'review','by':'expert:technical','approvals':2,'within':9000}]}}");
        machine_ok(&audited, "ann", "proposal.submit", SUBMIT("p", ",'track':'t'"));
        review("chair", "approve");
        review("eve", "approve");
        if (strcmp(cases[i].kind, "proposal.review") == 0) {
            machine_ok(&audited, "chair", "member.revoke", "{'id':'eve'}");
        }
        audited_hold_back();
        machine_ok(&audited, cases[i].author, cases[i].kind, "%s", cases[i].body);
        assert_int_equal(machine_audit_tampered(&audited, auditor, NULL), CONCLAVE_NOT_PROVEN);
        if (strstr(audit_fault(auditor)->text, cases[i].text) == NULL) {
            fail_msg("%s", audit_fault(auditor)->text);
        }
        assert_int_equal(audited_tear_down(state), 0);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(a_recall_and_an_election_carry_themselves_out),
        AUDITED_TEST(a_task_is_finished_after_the_deadline_of_its_step),
        AUDITED_TEST(an_amendment_finishes_a_task_on_a_track_that_it_changes),
        AUDITED_TEST(a_second_call_amends_the_file),
        AUDITED_TEST(a_repeated_call_is_a_notice),
        AUDITED_TEST(a_restore_starts_a_wait_of_the_same_instant_again),
        AUDITED_TEST(an_applicant_with_the_power_restores),
        AUDITED_TEST(that_restore_verifies_without_the_second_opinion),
        AUDITED_TEST(an_applicant_with_the_power_fills_a_group),
        AUDITED_TEST(a_restore_starts_a_wait_again),
        AUDITED_TEST(an_omitted_meeting_comes_back_with_log_time),
        AUDITED_TEST(revisions_and_revocations_change_reviews),
        AUDITED_TEST(a_succession_is_no_addition),
        AUDITED_TEST(a_proposal_must_start_again_under_other_voters),
        AUDITED_TEST(abuses_are_found),
        AUDITED_TEST(a_review_needs_its_approvals),
        AUDITED_TEST(a_revision_loses_its_reviews),
        AUDITED_TEST(an_effect_needs_its_track),
        AUDITED_TEST(admitting_an_active_member_changes_nothing),
        AUDITED_TEST(a_discussion_takes_its_least_time),
        AUDITED_TEST(an_enactment_waits),
        AUDITED_TEST(a_vote_stays_open),
        AUDITED_TEST(a_term_ends),
        AUDITED_TEST(a_step_has_its_timer),
        AUDITED_TEST(a_roll_of_the_right_size_has_the_right_names),
        AUDITED_TEST(a_file_names_the_one_before),
        AUDITED_TEST(a_restore_needs_its_power),
        AUDITED_TEST(an_act_has_a_notice),
        AUDITED_TEST(an_ended_term_has_one_notice),
        AUDITED_TEST(effects_run_once),
        AUDITED_TEST(a_straw_poll_changes_nothing),
        AUDITED_TEST(a_restore_changes_nothing),
        AUDITED_TEST(a_change_without_an_event_is_found_at_the_end),
        AUDITED_TEST(so_is_a_secret_file),
        cmocka_unit_test(nodes_without_the_corrections_are_found),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
