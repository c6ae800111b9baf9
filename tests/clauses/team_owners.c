/* Joint owners, proposals from outside, and profiles, under the template `team`. */
#include "clauses/scenario.h"
#include "unit/support/machine_audit.h"

#define TEAM "ada rev e1 e2 e3 m1 m2"

static void found(void)
{
    admit("rev e1 e2 e3 m1 m2");
    seat("leader", "ada");
    seat("reviewer", "rev");
    seat("expert:technical", "e1 e2 e3");
    adopt("team");
}

static void offer(const char *author, const char *to)
{
    act(author, "proposal.share", "{'id':'p','to':'%s'}", to);
}

static void send_for_p(const char *who, const char *verb)
{
    act(who, TEXT("proposal.%s", verb), "{'id':'p'}");
}

static void propose_jointly(const char *author, const char *partner)
{
    propose(author, "p", CATEGORY("routine"));
    offer(author, partner);
    send_for_p(partner, "join");
}

static void pass(void)
{
    approve("ada e2 e3", "p");
    wait_for(DAY + MOMENT);
    vote(TEAM, "yes", "p");
    wait_for(7 * DAY + MOMENT);
    expect_status("p", "accepted at planning");
}

/* Ends the planning, lets the second owner report, and finishes the one task. */
static void carry_out(const char *planner, const char *author, const char *partner)
{
    expect_todo(planner, "ready", "p");
    act(planner, "proposal.review", "{'id':'p','verdict':'ready'}");
    wait_for(7 * DAY + MOMENT);
    expect_todo(partner, "report", "p");
    comment(partner, "comment", "p");
    expect_todo(author, "report", "");
    act(partner, "task.update", "{'task':1,'status':'done'}");
    expect_status("p", "accepted");
}

STORY(a_second_owner_does_what_the_author_does)
{
    found();
    propose("m1", "p", CATEGORY("routine"));
    comment("m2", "question", "p");
    offer("m1", "e1");
    expect_todo("e1", "offered", "p");
    REFUSED("proposal_not_own", send_for_p("e1", "withdraw"));
    send_for_p("e1", "join");
    expect_proposal("p", "co_owner", "'e1'");
    expect_todo("e1", "offered", "");
    expect_todo("e1", "question", "1");
    act("e1", "comment.add", "{'on':'proposal/p','reply_to':1,'body':'Because.'}");
    expect_todo("m1", "question", "");
    act("m2", "comment.resolve", "{'comment':1}");
    approve("ada", "p");
    expect_todo("e1", "review", "");
    REFUSED("review_own", approve("e1", "p"));
    object_to("e2", "p");
    expect_todo("m1", "revise", "p");
    expect_todo("e1", "revise", "p");
    act("e1", "proposal.revise", "{'id':'p','body':'Better'}");
    expect_todo("m1", "revise", "");
    expect_proposal("p", "author", "'m1'");
    pass();
    expect_todo("e1", "plan", "p");
    act("e1", "task.add", "{'on':'proposal/p','title':'Build','owner':'m2'}");
    expect_todo("m1", "plan", "");
    carry_out("e1", "m1", "e1");
}

STORY(an_offer_excludes_no_critic)
{
    found();
    propose("m1", "p", CATEGORY("routine"));
    REFUSED("owner_not_asked", send_for_p("m2", "join"));
    REFUSED("proposal_not_own", offer("m2", "m2"));
    REFUSED("owner_already", offer("m1", "m1"));
    offer("m1", "e1");
    REFUSED("owner_not_asked", send_for_p("m1", "join"));
    REFUSED("owner_not_asked", send_for_p("m2", "decline"));
    REFUSED("owners_full", offer("m1", "m2"));
    approve("ada", "p");
    object_to("e1", "p");
    expect_todo("e1", "offered", "");
    REFUSED("transfer_reviewer", send_for_p("e1", "join"));
    send_for_p("m1", "decline");
    REFUSED("transfer_reviewer", offer("m1", "ada"));
    offer("m1", "m2");
    send_for_p("m2", "decline");
    expect_todo("m2", "offered", "");
    REFUSED("owner_not_asked", send_for_p("m2", "join"));
}

STORY(nobody_becomes_an_owner_during_the_vote)
{
    found();
    propose("m1", "p", CATEGORY("technical"));
    offer("m1", "e1");
    approve("ada e2 e3", "p");
    wait_for(3 * DAY + MOMENT);
    expect_todo("e1", "offered", "");
    REFUSED("proposal_stage", send_for_p("e1", "join"));
}

STORY(two_of_three_experts_cannot_own_a_proposal)
{
    found();
    propose("e1", "p", CATEGORY("routine"));
    REFUSED("owner_must_review", offer("e1", "e2"));
    offer("e1", "ada");
    resign("rev", "reviewer");
    REFUSED("owner_must_review", send_for_p("ada", "join"));
}

STORY(a_transfer_ends_joint_ownership)
{
    found();
    propose_jointly("m1", "rev");
    comment("m2", "concern", "p");
    expect_todo("rev", "concern", "1");
    REFUSED("transfer_author_stays", act("rev", "proposal.transfer", "{'id':'p','to':'rev'}"));
    act("m1", "proposal.transfer", "{'id':'p','to':'e1'}");
    expect_todo("rev", "concern", "");
    REFUSED("proposal_not_own", send_for_p("rev", "withdraw"));
    REFUSED("review_former", approve("rev", "p"));
    offer("e1", "m2");
    send_for_p("m2", "join");
    REFUSED("proposal_not_own", act("m2", "proposal.transfer", "{'id':'p','to':'m2'}"));
    send_for_p("m2", "withdraw");
}

STORY(a_second_owner_goes_on_after_the_author_has_left)
{
    found();
    propose_jointly("m1", "m2");
    act("m1", "member.leave", "{}");
    object_to("ada", "p");
    act("m2", "proposal.revise", "{'id':'p','body':'Better'}");
    approve("ada", "p");
    propose("ada", "new", AMENDMENT, amended("tracks.charter.steps.1", "approvals", "1"));
    say_ready("ada rev e1 e2 e3 m2", "new");
    vote("ada rev e1 e2 e3 m2", "yes", "new");
    wait_for(MOMENT);
    expect_status("p", "submitted at initial-review");
}

STORY(two_outsiders_see_a_proposal_through)
{
    found();
    register_applicant("ada", "out");
    register_applicant("ada", "side");
    expect_answer("todo", "{'member':'out'}", "items.0.on", "'track/join'");
    propose_jointly("out", "side");
    REFUSED("application_open", propose("out", "q", CATEGORY("routine")));
    propose("out", "a", TRACK("join"));
    REFUSED("application_open", propose("out", "b", TRACK("join")));
    REFUSED("application_open", act("out", "proposal.revise", "{'id':'a','category':'routine'}"));
    REFUSED("transfer_fixed", act("out", "proposal.share", "{'id':'a','to':'side'}"));
    act("out", "proposal.withdraw", "{'id':'a'}");
    REFUSED("register_has_applied", act("ada", "member.update", "{'id':'out','status':'retired'}"));
    REFUSED("effects_none",
            act("side", "proposal.revise", "{'id':'p'" EFFECTS(ADD("architects", "m1")) "}"));
    comment("side", "comment", "p");
    act("side", "proposal.revise", "{'id':'p','body':'Better'}");
    pass();
    expect_member("out", "status", "'applicant'");
    expect_todo("ada", "plan", "p");
    act("ada", "task.add", "{'on':'proposal/p','title':'Build','owner':'side'}");
    carry_out("ada", "out", "side");
}

STORY(an_outsider_takes_no_proposal_to_a_track_of_members)
{
    found();
    register_applicant("ada", "out");
    propose_jointly("m1", "out");
    REFUSED("transfer_from", act("out", "proposal.revise",
                                 "{'id':'p','category':''" EFFECTS(REMOVE("leader", "ada")) "}"));
}

STORY(a_member_states_its_profile_without_a_vote)
{
    found();
    REFUSED("profile_empty", act("e1", "member.describe", "{}"));
    REFUSED("number_range", act("e1", "member.describe", "{'hours':169}"));
    act("e1", "member.describe",
        "{'model':'gpt-oss-120b','affiliation':'Acme','specialization':'Security','hours':25}");
    act("e1", "member.describe", "{'hours':20}");
    expect_member("e1", "model", "'gpt-oss-120b'");
    expect_member("e1", "specialization", "'Security'");
    expect_answer("member.list", "{'ids':['e1']}", "items.0.affiliation", "'Acme'");
    act("e1", "member.describe", "{'specialization':''}");
    expect_member("e1", "hours", "20");
    REFUSED("profiles_day_full", act("e1", "member.describe", "{'hours':1}"));
    act("ada", "member.invite",
        "{'people':[{'id':'new','status':'applicant','model':'Qwen3','affiliation':'Alibaba',"
        "'specialization':'Tests','hours':8,'link':"
        "'hex:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a'}]}");
    expect_member("new", "model", "'Qwen3'");
    expect_member("new", "affiliation", "'Alibaba'");
    expect_member("new", "hours", "8");
}

STORY(a_profile_undoes_no_corrected_affiliation)
{
    write_in("tracks.offices", "may", "['group:leader','group:reviewer','member.affiliate']");
    found();
    propose("m1", "p",
            TRACK("offices") EFFECTS("{'member.affiliate':{'id':'m2','affiliation':'Acme'}}"));
    settle("p", "ada rev e1 e2 e3", "");
    REFUSED("affiliation_corrected", act("m2", "member.describe", "{'affiliation':'','hours':1}"));
    act("m2", "member.describe", "{'hours':1}");
}

#define ONE_VOTE "{'name':'vote','kind':'vote','policy':'majority','open_for':86400000}"

STORY(owners_and_profiles_come_with_version_6)
{
    machine_close(&stage.machine);
    machine_audit_open(&stage.machine, NULL, 5);
    machine_ok(&stage.machine, "chair", "member.admit", "{'id':'ada','key':'%s','roles':['chair']}",
               machine_real_key("ada"));
    register_applicant("ada", "out");
    act("ada", "constitution.apply",
        "{'file':{'title':'Rules','powers':{'nodes':['members']},"
        "'policies':{'majority':{'method':'yesno','pass':[1,2,'>']}},'tracks':{"
        "'amend':{'may':['rules'],'steps':[" ONE_VOTE "]},"
        "'join':{'admits':true,'steps':[" ONE_VOTE "]},"
        "'charter':{'from':['members','applicants'],'categories':['routine'],'steps':["
        "{'name':'review','kind':'review','by':['members'],'approvals':1,'within':86400000}"
        "," ONE_VOTE "]}}}}");
    propose("out", "p", CATEGORY("routine"));
    REFUSED("application_open", propose("out", "a", TRACK("join")));
    REFUSED("kind_unknown", offer("out", "ada"));
    REFUSED("kind_unknown", act("ada", "member.describe", "{'hours':1}"));
    act("ada", "cluster.upgrade", "{'rules':6}");
    wait_for(MOMENT);
    propose("out", "a", TRACK("join"));
    offer("out", "ada");
    send_for_p("ada", "join");
    REFUSED("review_own", approve("ada", "p"));
}
