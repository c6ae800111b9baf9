/* Tests the step `enact`, the queue of votes, and what managers can do until a proposal is enacted.
 */
#include <stdio.h>
#include <string.h>

#include "governance/state/parts.h"
#include "governance/state/timer.h"
#include "unit/support/assembly.h"
#include "unit/support/machine_direct.h"

#define SEAT(member_) \
    "'track':'seats','effects':[{'group.add':{'group':'board','members':['" member_ "']}}]"

/* ada is the clerk, who manages `motion` and `seats`. The board has one vacant seat. */
static void adopt(const char *steps)
{
    constitution_put(
        &assembly, "chair",
        constitution_file(
            "{'groups':{'board':{'seats':1},'clerk':{'initial':['ada']}},"
            "'policies':{'majority':{'quorum':[1,2,'heads']}},"
            "'tracks':{'motion':{'managers':['clerk'],'steps':[%s]},"
            "'seats':{'may':['group:board','group:clerk'],'managers':['clerk'],'steps':[%s]}}}",
            steps, steps));
}

static unsigned count_events(const char *type)
{
    unsigned count = 0;
    size_t i;
    json_t *event;
    json_array_foreach(assembly.events, i, event)
    {
        count += strcmp(json_string_value(json_object_get(event, "type")), type) == 0 ? 1 : 0;
    }
    return count;
}

#define REJECT "{'id':'a','reason':'out of scope'}"

/* --- Enacting --- */

static void a_recall_takes_effect_in_the_entry_that_closes_its_poll(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair", constitution_team("{}"));
    assembly_submit("cy", "a",
                    "'effects':[{'group.remove':{'group':'leader','members':['ada']}},"
                    "{'group.add':{'group':'leader','members':['dee']}}]");
    assembly_vote("a", "bob cy dee", "yes");
    assembly_refused("track_without_managers", "ada", "proposal.reject", REJECT);
    assembly_refused("track_without_managers", "bob", "proposal.reject", REJECT);
    assembly_refused("poll_binding", "ada", "poll.cancel", "{'id':'a-vote','reason':'so'}");
    assembly.time_ms += 7 * DAY + 1;
    assert_int_equal(machine_close_due(&assembly), 1);
    assert_int_equal(count_events("proposal.enacted"), 1);
    assert_int_equal(count_events("notice.added"), 2);
    assembly_expect_holders("leader", "dee");
    assembly_expect("a", "standing.decision", "'a-vote/a'");
    tracks_expect(&assembly, "a", "accepted: enact 2 done");
    tracks_expect_steps(&assembly, "a", "vote done, enact done");
}

static void nothing_is_in_force_during_the_wait(void **state)
{
    (void)state;
    adopt(CONSTITUTION_VOTE "," ASSEMBLY_WAIT);
    assembly_submit("cy", "a", SEAT("bob"));
    assembly_carry("a");
    tracks_expect(&assembly, "a", "voting: enact 2 active");
    assembly_refused("proposal_stage", "cy", "proposal.revise", "{'id':'a','body':'x'}");
    tracks_pass(&assembly, DAY - 1);
    assembly_expect("a", "standing", "null");
    assembly_expect_holders("board", "");
    tracks_pass(&assembly, 1);
    assembly_expect("a", "standing.state", "'in_force'");
    assembly_expect_holders("board", "bob");
}

static void the_later_rival_for_a_seat_returns_to_its_author(void **state)
{
    (void)state;
    adopt(CONSTITUTION_VOTE);
    assembly_submit("cy", "z", SEAT("bob"));
    assembly_submit("dee", "a",
                    "'track':'seats','effects':[{'group.add':{'group':'clerk','members':['dee']}},"
                    "{'group.add':{'group':'board','members':['dee']}}]");
    assembly_vote("a", ASSEMBLY_ALL, "yes");
    assembly_carry("z");
    assembly_expect_holders("board", "bob");
    assembly_expect_holders("clerk", "ada");
    tracks_expect(&assembly, "a", "revision: enact 2 returned");
    assembly_expect("a", "standing", "null");
    json_t *proposal = machine_ask(&assembly, "proposal.get", "{'id':'a'}");
    assert_non_null(strstr(json_string_value(machine_at(proposal, "step.why")), "board"));
    json_decref(proposal);

    machine_ok(&assembly, "dee", "proposal.revise",
               "{'id':'a','effects':[{'group.add':{'group':'clerk','members':['dee']}}]}");
    tracks_expect(&assembly, "a", "voting: vote 1 active");
    assembly_expect("a", "step.why", "null");
    assembly_carry("a");
    assembly_expect_holders("clerk", "ada, dee");
}

static void effects_are_checked_when_the_vote_opens(void **state)
{
    (void)state;
    adopt(ASSEMBLY_REVIEW("check") "}," CONSTITUTION_VOTE);
    assembly_submit("cy", "a", SEAT("bob"));
    assembly_submit("cy", "b", SEAT("dee"));
    assembly_review("ada", "a", "approve");
    assembly_carry("a");
    assembly_review("ada", "b", "approve");
    tracks_expect(&assembly, "b", "revision: vote 2 returned");
    assembly_expect("b", "poll", "null");
}

static void the_later_rival_for_a_repeal_returns_to_its_author(void **state)
{
    (void)state;
    adopt(CONSTITUTION_VOTE "," ASSEMBLY_WAIT);
    assembly_submit("cy", "law", "");
    assembly_carry("law");
    assembly_pass(DAY);
    assembly_submit("cy", "a", "'replaces':['law']");
    assembly_submit("cy", "b", "'replaces':['law']");
    assembly_vote("b", ASSEMBLY_ALL, "yes");
    assembly_carry("a");
    assembly_expect("law", "standing.state", "'in_force'");
    assembly_pass(DAY);
    assembly_expect("law", "standing.superseded_by", "'a'");
    tracks_expect(&assembly, "b", "revision: enact 2 returned");
}

static void a_review_after_the_vote_can_return_the_proposal(void **state)
{
    (void)state;
    adopt(CONSTITUTION_VOTE "," ASSEMBLY_REVIEW("assent") "},{'name':'enact','kind':'enact'}");
    assembly_submit("cy", "a", "");
    assembly_carry("a");
    assembly_review("bob", "a", "object");
    tracks_expect(&assembly, "a", "revision: assent 2 returned");
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'a','body':'better'}");
    assembly_carry("a");
    assembly_review("bob", "a", "approve");
    assembly_pass(0);
    tracks_expect_steps(&assembly, "a",
                        "vote done, assent returned, vote done, assent done, enact done");
    assembly_expect("a", "standing.decision", "'a-vote-2/a'");
}

static void a_late_step_can_reject(void **state)
{
    (void)state;
    adopt(ASSEMBLY_REVIEW(
        "check") ",'late':'reject'}," CONSTITUTION_VOTE
                 ",{'name':'work','kind':'work','within':86400000,'late':'reject'}," ASSEMBLY_WAIT);
    assembly_submit("cy", "a", "");
    assembly_submit("cy", "b", "");
    assembly_review("bob", "b", "approve");
    assembly_carry("b");
    tracks_expect(&assembly, "a", "rejected: check 1 rejected");
    assembly_pass(DAY + 1);
    tracks_expect(&assembly, "b", "rejected: work 3 rejected");
}

static void a_late_timer_extends_no_deadline(void **state)
{
    (void)state;
    adopt(ASSEMBLY_REVIEW("check") ",'late':'reject'}," CONSTITUTION_VOTE);
    assembly_submit("cy", "a", "");
    assembly_submit("cy", "b", "");
    assembly.time_ms += DAY;
    assembly_review("bob", "b", "approve");
    assembly.time_ms += 1;
    assembly_refused("step_over", "bob", "proposal.review", "{'id':'a','verdict':'approve'}");
    assembly_refused("step_over", "cy", "proposal.revise", "{'id':'a','body':'x'}");
    assembly_pass(0);
    tracks_expect(&assembly, "a", "rejected: check 1 rejected");
}

#define REJECTING_WORK "{'name':'work','kind':'work','within':86400000,'late':'reject'}"
#define ADD_TASK       "{'on':'proposal/a','title':'T','owner':'cy'}"
#define FINISH_TASK    "{'task':1,'status':'done'}"

static void a_task_that_is_finished_too_late_saves_no_step(void **state)
{
    (void)state;
    adopt(REJECTING_WORK "," CONSTITUTION_VOTE);
    assembly_submit("cy", "a", "");
    machine_ok(&assembly, "cy", "task.add", ADD_TASK);
    assembly.time_ms += DAY + 1;
    machine_ok(&assembly, "cy", "task.update", FINISH_TASK);
    assembly_pass(0);
    tracks_expect(&assembly, "a", "rejected: work 1 rejected");
}

static void a_concern_that_is_resolved_too_late_saves_no_step(void **state)
{
    (void)state;
    adopt("{'name':'talk','kind':'discussion','at_least':1000,'at_most':86400000,'late':'return'}"
          "," CONSTITUTION_VOTE);
    assembly_submit("cy", "a", "");
    machine_ok(&assembly, "bob", "comment.add", "{'on':'proposal/a','kind':'concern','body':'T'}");
    assembly_pass(HOUR);
    assembly.time_ms += DAY;
    assembly_refused("step_over", "cy", "proposal.transfer", "{'id':'a','to':'dee'}");
    machine_ok(&assembly, "bob", "comment.resolve", "{'comment':1}");
    assembly_pass(0);
    tracks_expect(&assembly, "a", "revision: talk 1 returned");
}

/* The amendment changes the track of `a`, and then finishes the last task of its work step. */
static void an_effect_leaves_the_restart_of_a_proposal_to_the_sweep(void **state)
{
    (void)state;
    static const char file[] =
        "{'groups':{'board':{}},'tracks':{'seats':{'may':['group:board'],"
        "'steps':[{'name':'work','kind':'work','within':%d}," CONSTITUTION_VOTE "]}}}";
    constitution_put(&assembly, "chair", constitution_file(file, (int)(9 * DAY)));
    assembly_submit("cy", "a", SEAT("bob"));
    machine_ok(&assembly, "cy", "task.add", ADD_TASK);
    machine_ok(&assembly, "dee", "proposal.submit",
               "{'id':'b','title':'T','body':'B','track':'amend','effects':["
               "{'constitution.apply':%s},{'task.update':" FINISH_TASK "}]}",
               constitution_body(&assembly, constitution_file(file, (int)(8 * DAY))));
    assembly_carry("b");
    tracks_expect(&assembly, "b", "accepted: enact 2 done");
    tracks_expect_steps(&assembly, "a", "work restarted, work");
}

static enum conclave_code run_timers(struct machine_context *context, void *argument)
{
    uint32_t ran = 0;
    (void)argument;
    return timer_run_due(context, UINT32_MAX, &ran);
}

static void the_sweep_checks_few_large_effects_in_one_entry(void **state)
{
    (void)state;
    static const char file[] =
        "{'groups':{'clerk':{'initial':['ada']}},'powers':{'rules':['clerk']},'tracks':{'ask':{"
        "'may':['polls'],'steps':[{'name':'work','kind':'work','within':%d}," CONSTITUTION_VOTE
        "]}}}";
    constitution_put(&assembly, "chair", constitution_file(file, 1000000));
    for (char id[] = "a"; id[0] <= 'b'; id[0]++) {
        assembly_submit("cy", id,
                        "'effects':[{'poll.open':{'id':'s','title':'S','open_for_ms':1000,"
                        "'questions':[{'id':'q','title':'Q','policy':'majority'}]}}]");
    }
    constitution_put(&assembly, "ada", constitution_file(file, 2000000));
    assembly.time_ms += 1;
    assert_int_equal(machine_direct(&assembly, run_timers, NULL), CONCLAVE_OK);
    tracks_expect_steps(&assembly, "a", "work restarted, work");
    tracks_expect_steps(&assembly, "b", "work");
    assembly_pass(0);
    tracks_expect_steps(&assembly, "b", "work restarted, work");
}

static const char *admission(const char *id, const char *fields)
{
    static char text[300];
    snprintf(text, sizeof text,
             "'track':'door','effects':[{'member.admit':{'id':'%s','key':'%s'%s}}]", id,
             machine_key(id), fields);
    return text;
}

static void an_admission_changes_no_present_member(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair",
                     constitution_file("{'groups':{'board':{'initial':['ada']}},'tracks':{'door':{"
                                       "'may':['member.admit'],'steps':[" CONSTITUTION_VOTE
                                       "]}}}"));
    assembly_submit_refused("member_exists", "cy", admission("cy", ",'weight':1000"));
    assembly_submit_refused("member_exists", "cy", admission("cy", ",'classes':['board']"));
    assembly_submit("cy", "reached", admission("ada", ",'classes':['board']"));
    assembly_submit("cy", "a", admission("new", ",'weight':2,'classes':['board']"));
    assembly_carry("a");
    assembly_expect_holders("board", "ada, new");
}

static void an_operator_voids_no_recall_by_doing_its_other_effects_first(void **state)
{
    (void)state;
    constitution_put(
        &assembly, "chair",
        constitution_file("{'groups':{'ops':{'initial':['ada']}},'powers':{'nodes':['ops']}}"));
    assembly_submit_refused("node_unknown", "cy", "'effects':[{'node.remove':{'id':99}}]");
    assembly_submit("cy", "a",
                    "'effects':[{'group.remove':{'group':'ops','all':true}},"
                    "{'node.remove':{'id':2,'force':true}},{'cluster.archive':{'before':2}}]");
    machine_ok(&assembly, "ada", "node.remove", "{'id':2,'force':true}");
    machine_ok(&assembly, "ada", "cluster.archive", "{'before':3}");
    assembly_carry("a");
    tracks_expect(&assembly, "a", "accepted: enact 2 done");
    assembly_expect_holders("ops", "");
}

/* --- Timers that are set aside --- */

static enum conclave_code skip_timer(struct machine_context *context, void *argument)
{
    uint32_t ran = 0;
    (void)argument;
    context->parts->aside[context->parts->aside_count++] = (struct part){.kind = PART_TIMER};
    enum conclave_code code = timer_run_due(context, 1, &ran);
    assert_int_equal(ran, 1);
    return code;
}

static void set_timer_aside_after(uint64_t ms)
{
    assembly.time_ms += ms;
    assert_int_equal(machine_direct(&assembly, skip_timer, NULL), CONCLAVE_OK);
    assembly_pass(0);
}

static void a_proposal_returns_if_its_enactment_is_set_aside(void **state)
{
    (void)state;
    adopt(CONSTITUTION_VOTE "," ASSEMBLY_WAIT);
    assembly_submit("cy", "a", SEAT("bob"));
    assembly_carry("a");
    set_timer_aside_after(DAY);
    tracks_expect(&assembly, "a", "revision: enact 2 returned");
    assembly_expect_holders("board", "");
    machine_ok(&assembly, "cy", "proposal.revise", "{'id':'a','body':'x'}");
    assembly_carry("a");
    assembly_pass(DAY);
    assembly_expect_holders("board", "bob");
}

static void a_step_is_stuck_if_its_timer_is_set_aside(void **state)
{
    (void)state;
    adopt(REJECTING_WORK "," CONSTITUTION_VOTE);
    assembly_submit("cy", "a", "");
    assembly_pass(0);
    set_timer_aside_after(DAY + 1);
    tracks_expect_todo(&assembly, "ada", "stuck a");
    machine_ok(&assembly, "ada", "proposal.repeat", "{'id':'a'}");
    tracks_expect_steps(&assembly, "a", "work repeated, work");
}

static void the_end_of_a_term_that_is_set_aside_runs_a_day_later(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair",
                     constitution_file("{'groups':{'board':{'seats':1,'term':3600000,'initial':"
                                       "['ada']}},'tracks':{'amend':{'steps':[{'name':'vote','kind'"
                                       ":'vote','by':['board'],'policy':'majority',"
                                       "'open_for':86400000}]}}}"));
    assembly_pass(0);
    set_timer_aside_after(HOUR + 1);
    assembly_propose("cy", "a", constitution_file("{}"));
    assembly_pass(DAY - HOUR);
    assembly_expect("a", "step.waits", "true");
    assembly_pass(HOUR + 1);
    assembly_expect_poll("a", "roll.heads", "5");
}

/* --- Managers --- */

static void a_manager_rejects_until_the_proposal_is_enacted(void **state)
{
    (void)state;
    adopt(ASSEMBLY_REVIEW("check") "}," CONSTITUTION_VOTE "," ASSEMBLY_WAIT);
    assembly_submit("cy", "a", "");
    assembly_refused("not_manager", "chair", "proposal.reject", REJECT);
    assembly_refused("not_manager", "cy", "proposal.reject", REJECT);
    machine_ok(&assembly, "ada", "proposal.reject", REJECT);
    tracks_expect(&assembly, "a", "rejected: check 1 rejected");
    assembly_expect_answer("proposal.steps", "{'id':'a'}", "items.0.why", "'out of scope'");
    assembly_refused("reject_decided", "ada", "proposal.reject", REJECT);

    assembly_submit("cy", "returned", "");
    assembly_review("bob", "returned", "object");
    machine_ok(&assembly, "ada", "proposal.reject", "{'id':'returned','reason':'so'}");
    tracks_expect_steps(&assembly, "returned", "check returned, check rejected");

    assembly_submit("cy", "voting", "");
    assembly_review("bob", "voting", "approve");
    machine_ok(&assembly, "ada", "proposal.reject", "{'id':'voting','reason':'so'}");
    assert_int_equal(count_events("proposal.stuck"), 0);
    tracks_expect(&assembly, "voting", "rejected: vote 2 rejected");
    assembly_expect_poll("voting", "state", "'cancelled'");

    assembly_submit("cy", "passed", SEAT("bob"));
    assembly_review("bob", "passed", "approve");
    assembly_carry("passed");
    machine_ok(&assembly, "ada", "proposal.reject", "{'id':'passed','reason':'so'}");
    assembly_pass(2 * DAY);
    tracks_expect(&assembly, "passed", "rejected: enact 3 rejected");
    assembly_expect_holders("board", "");
    assembly_expect_notices("manager", "ada a, ada returned, ada voting, ada passed");
}

static void a_late_timer_gives_a_manager_no_more_time(void **state)
{
    (void)state;
    adopt(CONSTITUTION_VOTE "," ASSEMBLY_WAIT);
    assembly_submit("cy", "a", "");
    assembly_vote("a", ASSEMBLY_ALL, "yes");
    assembly.time_ms += DAY + 1;
    assembly_refused("step_over", "ada", "proposal.reject", REJECT);
    assembly_pass(0);
    assembly.time_ms += DAY;
    assembly_refused("step_over", "ada", "proposal.reject", REJECT);
    assembly_pass(0);
    assembly_refused("reject_decided", "ada", "proposal.reject", REJECT);
}

static void nobody_manages_what_concerns_them(void **state)
{
    (void)state;
    adopt(CONSTITUTION_VOTE);
    assembly_submit("cy", "a", SEAT("ada"));
    assembly_refused("manager_concerned", "ada", "proposal.reject", REJECT);
    assembly_submit("cy", "b",
                    "'track':'seats','effects':[{'group.remove':{'group':'clerk','all':true}}]");
    assembly_refused("manager_concerned", "ada", "proposal.reject", "{'id':'b','reason':'so'}");
}

static void an_author_can_be_the_manager(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair",
                     constitution_file("{'tracks':{'motion':{'managers':['author']}}}"));
    assembly_submit("cy", "a", "");
    assembly_refused("not_manager", "bob", "proposal.reject", REJECT);
    machine_ok(&assembly, "cy", "proposal.reject", REJECT);
}

static void nobody_skips_a_step(void **state)
{
    (void)state;
    adopt(ASSEMBLY_REVIEW("check") ",'late':'escalate'}," ASSEMBLY_WORK "," CONSTITUTION_VOTE);
    assembly_submit("cy", "a", "");
    assembly_refused("not_manager", "chair", "proposal.move", "{'id':'a','to':'vote','why':'so'}");
    assembly_refused("move_skips", "ada", "proposal.move", "{'id':'a','to':'work','why':'so'}");
    assembly_refused("move_skips", "ada", "proposal.move", "{'id':'a','to':'check','why':'so'}");
    assembly_refused("repeat_not_stuck", "ada", "proposal.repeat", "{'id':'a'}");
    assembly_pass(DAY + 1);
    assembly_refused("not_manager", "cy", "proposal.repeat", "{'id':'a'}");
    machine_ok(&assembly, "ada", "proposal.repeat", "{'id':'a'}");
    assembly_pass(DAY + 1);
    machine_ok(&assembly, "ada", "proposal.move", "{'id':'a','to':'check','why':'so'}");
    assembly_review("bob", "a", "approve");
    assembly_refused("move_skips", "ada", "proposal.move", "{'id':'a','to':'enact','why':'so'}");
    assembly_refused("move_skips", "ada", "proposal.move", "{'id':'a','to':'done','why':'so'}");
    machine_ok(&assembly, "ada", "proposal.move", "{'id':'a','to':'vote','why':'so'}");
    tracks_expect_steps(&assembly, "a",
                        "check repeated, check moved, check done, work moved, vote");
    assembly_expect_notices("manager", "ada a, ada a, ada a");
}

static void managers_need_a_constitution(void **state)
{
    (void)state;
    assembly_submit("cy", "a", "'track':'charter'");
    assembly_refused("managers_need_constitution", "chair", "proposal.reject", REJECT);
    assembly_refused("managers_need_constitution", "chair", "proposal.repeat", "{'id':'a'}");
}

/* --- Votes that did not take place --- */

static void the_author_repeats_a_vote_without_quorum_twice(void **state)
{
    (void)state;
    adopt(CONSTITUTION_VOTE);
    assembly_submit("cy", "a", "");
    for (unsigned i = 0; i < 2; i++) {
        assembly_pass(DAY + 1);
        tracks_expect(&assembly, "a", "submitted: vote 1 active no_quorum");
        assembly_refused("not_manager", "bob", "proposal.repeat", "{'id':'a'}");
        machine_ok(&assembly, "cy", "proposal.repeat", "{'id':'a'}");
    }
    assembly_pass(DAY + 1);
    assembly_expect("a", "step.repeats", "0");
    assembly_refused("repeats_used", "cy", "proposal.repeat", "{'id':'a'}");
    machine_ok(&assembly, "ada", "proposal.repeat", "{'id':'a'}");
    assembly_expect_notices("manager", "ada a");
    assembly_carry("a");
    assembly_expect("a", "standing.decision", "'a-vote-4/a'");
}

static void the_author_repeats_a_vote_whose_poll_was_refused(void **state)
{
    (void)state;
    constitution_put(
        &assembly, "chair",
        constitution_file(
            "{'groups':{'board':{'seats':3,'initial':['ada']}},'powers':{'group:board':['board']},"
            "'tracks':{'motion':{'steps':[{'name':'vote','kind':'vote','by':['board'],'policy':'"
            "majority','open_for':86400000}]}}}"));
    assembly_submit("cy", "a", "");
    tracks_expect(&assembly, "a", "submitted: vote 1 active no_poll");
    assembly_expect("a", "step.why",
                    "'group \\\"board\\\" cannot vote: it needs active holders, in more than half "
                    "of its seats'");
    machine_ok(&assembly, "ada", "group.add", "{'group':'board','members':['bob']}");
    machine_ok(&assembly, "cy", "proposal.repeat", "{'id':'a'}");
    tracks_expect(&assembly, "a", "voting: vote 1 active");
}

static void a_vote_waits_for_the_end_of_a_term(void **state)
{
    (void)state;
    constitution_put(&assembly, "chair",
                     constitution_file("{'groups':{'board':{'seats':3,'term':864000000,'initial':['"
                                       "ada','bob',{'id':'cy','until':%llu}]}},"
                                       "'tracks':{'motion':{'steps':[{'name':'vote','kind':'vote','"
                                       "by':['board'],'policy':'majority','open_for':86400000}]}}}",
                                       (unsigned long long)(assembly.time_ms + DAY)));
    assembly.time_ms += DAY + 1;
    assembly_submit("cy", "a", "");
    assembly_expect("a", "step.waits", "true");
    assembly_pass(0);
    assembly_vote("a", "ada bob", "yes");
    machine_refused(&assembly, "not_on_roll", "cy", "ballot.cast",
                    "{'poll':'a-vote','answers':[{'q':'a','a':'no'}]}");
}

static void votes_that_are_due_together_open_in_turn(void **state)
{
    (void)state;
    adopt(ASSEMBLY_TALK "," CONSTITUTION_VOTE);
    assembly_submit("cy", "a", "");
    assembly_submit("cy", "b", "");
    assembly_submit("cy", "c", "");
    assembly_pass(DAY + 1);
    assembly_expect("a", "stage", "'voting'");
    assembly_expect("b", "stage", "'voting'");
    assembly_expect("c", "stage", "'voting'");
}

static void votes_wait_in_order_for_a_free_poll(void **state)
{
    (void)state;
    static const char *const authors[] = {"chair", "ada", "bob", "cy", "dee"};
    constitution_put(
        &assembly, "chair",
        constitution_file("{'tracks':{'motion':{'max_open':200,'managers':['members']}}}"));
    for (unsigned i = 0; i < LIMIT_OPEN_POLLS - 2 * LIMIT_KEPT_POLLS; i++) {
        machine_add(&assembly, authors[i % 5], "proposal.submit",
                    "{'id':'p%u','title':'T','body':''}", i);
    }
    machine_apply_batch(&assembly, NULL);
    assembly_expect("p895", "stage", "'voting'");
    assembly_submit("cy", "z", "");
    assembly_submit("cy", "gone", "");
    assembly_submit("cy", "a", "");
    assembly_pass(1);
    tracks_expect(&assembly, "z", "submitted: vote 1 active");
    assembly_expect("z", "step.waits", "true");
    assembly_expect("z", "step.due", "0");
    machine_ok(&assembly, "cy", "proposal.withdraw", "{'id':'gone'}");
    assembly_propose("cy", "amendment", constitution_file("{}"));
    assembly_expect("amendment", "stage", "'voting'");

    machine_ok(&assembly, "ada", "proposal.reject", "{'id':'p0','reason':'so'}");
    assembly_submit("cy", "last", "");
    assembly_pass(0);
    assembly_expect("z", "stage", "'voting'");
    assembly_expect("z", "step.waits", "false");
    assembly_expect("a", "step.waits", "true");
    machine_ok(&assembly, "ada", "proposal.reject", "{'id':'p1','reason':'so'}");
    assembly_pass(0);
    assembly_expect("a", "stage", "'voting'");
    assembly_expect("last", "step.waits", "true");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        ASSEMBLY_TEST(a_recall_takes_effect_in_the_entry_that_closes_its_poll),
        ASSEMBLY_TEST(nothing_is_in_force_during_the_wait),
        ASSEMBLY_TEST(the_later_rival_for_a_seat_returns_to_its_author),
        ASSEMBLY_TEST(effects_are_checked_when_the_vote_opens),
        ASSEMBLY_TEST(the_later_rival_for_a_repeal_returns_to_its_author),
        ASSEMBLY_TEST(a_review_after_the_vote_can_return_the_proposal),
        ASSEMBLY_TEST(a_late_step_can_reject),
        ASSEMBLY_TEST(a_late_timer_extends_no_deadline),
        ASSEMBLY_TEST(a_task_that_is_finished_too_late_saves_no_step),
        ASSEMBLY_TEST(a_concern_that_is_resolved_too_late_saves_no_step),
        ASSEMBLY_TEST(a_proposal_returns_if_its_enactment_is_set_aside),
        ASSEMBLY_TEST(a_step_is_stuck_if_its_timer_is_set_aside),
        ASSEMBLY_TEST(the_end_of_a_term_that_is_set_aside_runs_a_day_later),
        ASSEMBLY_TEST(an_effect_leaves_the_restart_of_a_proposal_to_the_sweep),
        ASSEMBLY_TEST(the_sweep_checks_few_large_effects_in_one_entry),
        ASSEMBLY_TEST(an_admission_changes_no_present_member),
        ASSEMBLY_TEST(an_operator_voids_no_recall_by_doing_its_other_effects_first),
        ASSEMBLY_TEST(a_manager_rejects_until_the_proposal_is_enacted),
        ASSEMBLY_TEST(a_late_timer_gives_a_manager_no_more_time),
        ASSEMBLY_TEST(nobody_manages_what_concerns_them),
        ASSEMBLY_TEST(an_author_can_be_the_manager),
        ASSEMBLY_TEST(nobody_skips_a_step),
        ASSEMBLY_TEST(managers_need_a_constitution),
        ASSEMBLY_TEST(the_author_repeats_a_vote_without_quorum_twice),
        ASSEMBLY_TEST(the_author_repeats_a_vote_whose_poll_was_refused),
        ASSEMBLY_TEST(a_vote_waits_for_the_end_of_a_term),
        ASSEMBLY_TEST(votes_that_are_due_together_open_in_turn),
        ASSEMBLY_TEST(votes_wait_in_order_for_a_free_poll),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
