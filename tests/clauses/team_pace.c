/* Under the template `team`, a step ends as soon as its members have done their part. */
#include "clauses/scenario.h"

#define EVERYBODY "ada bob cy dee eve"
#define RELEASED  "../life/released/team"
#define APPROVING "'a':'yes','why':'Sound','review':'approve'"
#define OBJECTING "'a':'yes','why':'Unsound','review':'object'"

static void found(const char *template_name)
{
    admit("bob cy dee eve");
    seat("leader", "ada");
    seat("reviewer", "bob");
    seat("expert:technical", "bob cy dee");
    adopt(template_name);
}

/* dee, who is an expert, submits the proposal "p". */
static void bring_to_discussion(const char *category)
{
    propose("dee", "p", CATEGORY("%s"), category);
    approve("ada", "p");
    approve("bob cy", "p");
}

static void bring_to_vote(const char *category)
{
    bring_to_discussion(category);
    say_ready(EVERYBODY, "p");
}

static void vote_now(const char *who, const char *choice)
{
    vote(who, choice, "p");
    wait_for(MOMENT);
}

static void add_task(const char *who, const char *owner)
{
    act(who, "task.add", "{'on':'proposal/p','title':'Work','owner':'%s'}", owner);
}

static void finish_task(const char *who, unsigned task)
{
    act(who, "task.update", "{'task':%u,'status':'done'}", task);
}

static void reopen_task(const char *who, unsigned task)
{
    act(who, "task.update", "{'task':%u,'status':'open'}", task);
}

static void expect_approvals(unsigned count)
{
    expect_answer("tally", "{'poll':'p-vote'}", "questions.0.verdict.approvals", "%u", count);
}

STORY(pace_six_stages_without_a_wait)
{
    found("team");
    bring_to_discussion("routine");
    expect_todo("dee", "ready", "p");
    REFUSED("ready_only", approve("eve", "p"));
    say_ready("ada bob cy dee dee", "p");
    expect_proposal("p", "step.ready", "{'said':4,'of':5}");
    expect_todo("ada", "ready", "");
    expect_todo("ada", "discuss", "");
    say_ready("eve", "p");
    REFUSED("ready_not_asked", say_ready("eve", "p"));
    vote_now("ada bob cy dee", "yes");
    expect_status("p", "voting at vote");
    vote_now("eve", "abstain");

    expect_todo("dee", "plan", "p");
    REFUSED("ready_without_tasks", say_ready("dee", "p"));
    add_task("dee", "cy");
    finish_task("cy", 1);
    add_task("dee", "eve");
    expect_todo("dee", "ready", "p");
    REFUSED("ready_not_asked", say_ready("eve", "p"));
    say_ready("dee", "p");
    expect_status("p", "accepted at execution");
    expect_todo("dee", "plan", "");
    finish_task("eve", 2);
    expect_status("p", "accepted");
}

STORY(pace_a_finished_plan_needs_no_further_task)
{
    found("team");
    bring_to_vote("routine");
    vote_now(EVERYBODY, "yes");
    add_task("dee", "cy");
    finish_task("cy", 1);
    say_ready("ada", "p");
    expect_status("p", "accepted");
}

STORY(pace_concerns_and_revisions_hold_a_discussion)
{
    found("team");
    bring_to_discussion("routine");
    say_ready("ada bob cy dee", "p");
    act("dee", "proposal.revise", "{'id':'p','body':'Something else'}");
    approve("ada bob cy", "p");
    REFUSED("review_outdated",
            act("eve", "proposal.review", "{'id':'p','verdict':'ready','revision':1}"));
    say_ready("eve", "p");
    expect_proposal("p", "step.ready", "{'said':1,'of':5}");
    comment("eve", "concern", "p");
    say_ready("ada bob cy dee", "p");
    expect_status("p", "submitted at discussion");
    act("eve", "comment.resolve", "{'comment':1}");
    expect_status("p", "voting at vote");
}

STORY(pace_a_former_member_is_ready_for_nobody)
{
    found("team");
    propose("ada", "out", TRACK("remove-member") ABOUT("eve"));
    vote("ada bob cy dee", "yes", "out"); /* eve is recused */
    wait_for(7 * DAY - HOUR);
    bring_to_discussion("routine");
    say_ready("eve", "p"); /* her expulsion keeps its time, although all others have voted */
    wait_for(HOUR + MOMENT);
    expect_member("eve", "status", "'retired'");
    say_ready("ada bob cy", "p");
    expect_proposal("p", "step.ready", "{'said':3,'of':4}");
    say_ready("dee", "p");
    expect_status("p", "voting at vote");
}

STORY(pace_only_voters_are_asked)
{
    write_in("tracks.remove-member", "steps",
             "[{'name':'talk','kind':'discussion','at_least':9000,'at_most':9000,'ready':true},"
             "{'name':'vote','kind':'vote','by':['expert:technical'],'policy':'majority',"
             "'open_for':9000}]");
    found("team");
    propose("ada", "p", TRACK("remove-member") ABOUT("dee"));
    expect_todo("eve", "discuss", "p");
    REFUSED("ready_not_asked", say_ready("eve", "p"));
    REFUSED("ready_not_asked", say_ready("dee", "p"));
    say_ready("bob cy", "p");
    expect_status("p", "voting at vote");
    REFUSED("file_ready",
            propose("ada", "quiet", AMENDMENT, amended("tracks.charter.steps.2", "quiet", "1000")));
}

STORY(pace_a_complete_vote_fails_despite_delegations)
{
    write_in("tracks.charter.steps.3", "delegation", "{}");
    found("team");
    bring_to_vote("routine");
    vote_now(EVERYBODY, "no");
    expect_status("p", "rejected");
}

STORY(pace_a_sealed_vote_keeps_its_time)
{
    write_in("policies.expert-review", "rationale", "{'mode':'optional'}"); /* for vote_hidden */
    hide("tracks.charter.steps.3", "sealed");
    found("team");
    bring_to_vote("technical");
    vote_hidden(EVERYBODY, "yes", "p");
    wait_for(7 * DAY - MINUTE);
    expect_answer("poll.get", "{'id':'p-vote'}", "hidden.phase", "'open'");
    wait_for_opening("p");
    expect_result("p", "passed 5/5");
}

STORY(pace_a_hidden_vote_drops_the_groups_of_close_when)
{
    write_in("policies.simple-majority", "close_when", "'missing in leader < 1'");
    write_in("tracks.offices.steps.0", "policy", "'simple-majority'");
    hide("tracks.offices.steps.0", "sealed");
    found("team");
    propose("ada", "p", TRACK("offices") EFFECTS(REMOVE("reviewer", "bob")));
    vote_hidden(EVERYBODY, "yes", "p");
    wait_for_opening("p");
    expect_result("p", "passed 5/5");
}

STORY(pace_a_sealed_vote_with_approvals_is_never_opened)
{
    hide("policies.expert-review", "sealed");
    found("team");
    bring_to_vote("technical");
    vote_hidden(EVERYBODY, "yes", "p");
    wait_for(15 * DAY);
    expect_status("p", "submitted at vote, stuck: no_quorum");
}

STORY(pace_absence_and_further_calls_keep_their_times)
{
    found("team");
    propose("ada", "p", AMENDMENT, amended("", "title", "'Another'"));
    say_ready(EVERYBODY, "p");
    settle("p", "ada bob cy dee", "");
    act("ada", "proposal.repeat", "{'id':'p'}");
    propose("ada", "out", TRACK("absent") EFFECTS("{'member.revoke':{'id':'eve'}}"));
    wait_for(MOMENT);
    vote(EVERYBODY, "yes", "p");
    vote(EVERYBODY, "yes", "out");
    wait_for(30 * DAY - MINUTE);
    expect_status("p", "voting at vote");
    expect_status("out", "voting at vote");
}

STORY(pace_experts_approve_once_and_authors_never)
{
    found("team");
    bring_to_vote("technical");
    expect_approvals(2);
    vote_with("bob dee", APPROVING, "p");
    vote_with("dee", "'review':'approve'", "p");
    expect_approvals(2);
    vote_with("cy", OBJECTING, "p");
    expect_approvals(1);
    vote_now("cy dee ada eve", "yes");
    expect_result("p", "passed 5/5");
}

STORY(pace_an_objection_does_not_prolong_a_vote)
{
    found("team");
    bring_to_vote("technical");
    vote_with("cy", OBJECTING, "p");
    vote_with("dee", "'review':'approve'", "p");
    vote_now("ada bob dee eve", "yes");
    expect_result("p", "experts_missing 5/5");
    expect_todo("dee", "revise", "p");
}

STORY(pace_a_transfer_silences_no_expert)
{
    found("team");
    propose("eve", "p", CATEGORY("technical"));
    approve("ada bob cy", "p");
    act("eve", "proposal.transfer", "{'id':'p','to':'dee'}");
    say_ready(EVERYBODY, "p");
    vote_with("dee", OBJECTING, "p");
    vote_now("ada bob cy eve", "yes");
    expect_result("p", "experts_missing 5/5");
}

STORY(pace_approvals_of_another_text_do_not_count)
{
    write_in("tracks.charter.steps.1", "keep_reviews", "true");
    found("team");
    bring_to_discussion("technical");
    act("dee", "proposal.revise", "{'id':'p','body':'Something else'}");
    approve("ada", "p");
    say_ready(EVERYBODY, "p");
    vote_with("dee", "'review':'approve'", "p");
    decide("p", "ada bob cy", "");
    expect_approvals(0);
}

STORY(pace_an_upgrade_counts_earlier_reviews)
{
    stage_restart_at(5);
    found(RELEASED);
    REFUSED("field_unknown",
            propose("ada", "new", AMENDMENT, amended("tracks.charter.steps.2", "ready", "true")));
    bring_to_discussion("technical");
    REFUSED("proposal_not_in_review", say_ready("eve", "p"));
    act("ada", "cluster.upgrade", "{'rules':6}");
    REFUSED("ready_not_asked", say_ready("eve", "p"));
    wait_for(3 * DAY + 1);
    vote_with("dee", APPROVING, "p");
    decide("p", "ada bob cy eve", "");
    expect_approvals(2);
    expect_result("p", "passed 5/5");
}

STORY(pace_an_upgrade_leaves_an_open_vote_alone)
{
    stage_restart_at(5);
    found(RELEASED);
    bring_to_discussion("technical");
    wait_for(3 * DAY + 1);
    vote_with("dee", APPROVING, "p");
    act("ada", "cluster.upgrade", "{'rules':6}");
    expect_approvals(1);
    decide("p", EVERYBODY, "");
    expect_result("p", "experts_missing 5/5");
}

STORY(pace_managers_give_a_newcomers_tasks)
{
    found("team");
    register_applicant("ada", "fay");
    propose("fay", "p", TRACK("join"));
    add_task("bob", "fay");
    REFUSED("task_of_application", act("fay", "task.update", "{'task':1,'status':'dropped'}"));
    REFUSED("task_of_application", act("fay", "task.update", "{'task':1,'title':'Nothing'}"));
    REFUSED("task_of_application", act("fay", "task.update", "{'task':1,'due':0}"));
    finish_task("fay", 1);
    REFUSED("task_of_application", reopen_task("fay", 1));
    approve("cy eve ada", "p");
    vote_now(EVERYBODY, "yes");
    expect_member("fay", "status", "'active'");

    add_task("fay", "fay");
    finish_task("fay", 2);
    reopen_task("fay", 2);
    REFUSED("task_of_application", reopen_task("fay", 1));
    expect_status("p", "accepted at onboarding");
    expect_todo("fay", "plan", "");
    expect_todo("ada", "plan", "p");
    add_task("ada", "fay");
    reopen_task("bob", 1);
    finish_task("fay", 3);
    expect_status("p", "accepted at onboarding");
    finish_task("fay", 1);
    expect_status("p", "accepted");
}
