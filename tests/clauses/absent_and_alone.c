/* What members who resign, are suspended or stand alone can do to the decisions of the others. The
 * members are ada, who is the officer, and m1 to m8. */
#include "clauses/scenario.h"
#include "common/base/sha256.h"
#include "unit/support/machine_audit.h"

#define STATUS(member_, status_) "{'id':'" member_ "','status':'" status_ "'}"
#define VOTING(keys_)            "{'name':'vote','kind':'vote','open_for':604800000," keys_ "}"
#define REVIEWING(keys_)         "{'name':'review','kind':'review','within':604800000," keys_ "}"

#define TALKING "{'name':'talk','kind':'discussion','at_least':60000,'at_most':604800000}"

#define PLAIN     "'policy':'majority'"
#define SPECIAL   "'policy':'special'"
#define COMMITTEE "'by':['large','small','officer']"
#define VETO      "'veto':{'class':'officer','trigger':'explicit'"
#define SHARES    VETO ",'share_of':'roll','revise':[1,2],'reject':[1,1]}"
#define YESNO     "'method':'yesno','pass':[1,2,'>']"
#define RECALL    EFFECTS(REMOVE("officer", "ada"))

#define SEALED    ",'hidden':'sealed'"
#define DELEGATED ",'delegation':{'steps':2}"

/* Adopts a file with these steps for motions and for amendments, and this policy `special`. */
static void found(const char *motion, const char *amend, const char *special)
{
    admit("m1..m8");
    hide("", "sealed"); /* only adds the trustees, because no template is used */
    act("ada", "constitution.apply",
        "{'file':{'title':'Rules','groups':{'officer':{'seats':1,'initial':['ada']},"
        "'large':{'seats':4,'initial':['m1','m2','m3','m4']},"
        "'small':{'seats':2,'initial':['m5','m6']}},'trustees':['tr1','tr2','tr3'],"
        "'powers':{'rules':['officer'],'membership':['officer'],'moderate':['officer'],"
        "'nodes':['officer']},'default_category':'general',"
        "'policies':{'majority':{" YESNO "},'special':{%s},"
        "'approval':{'method':'approval','pass':[1,2,'>']}},"
        "'tracks':{'motion':{'categories':['general'],'steps':[%s]},"
        "'rival':{'effects':[{'option.add':{}}],'steps':[]},"
        "'choice':{'categories':['choice'],'steps':[{'name':'talk','kind':'discussion',"
        "'at_least':60000,'at_most':60000,'takes':['rival']},%s]},"
        "'quick':{'may':['membership','moderate'],'steps':[%s]},"
        "'amend':{'may':['rules'],'steps':[%s]}}}}",
        special, motion, VOTING("'policy':'approval'"), REVIEWING("'by':['members'],'approvals':1"),
        amend);
    wait_for(MOMENT);
}

static void found_motions(const char *steps)
{
    found(steps, VOTING(PLAIN), YESNO ",'conditions':['yes in small >= 1','yes > 1/2 of seats']");
}

static void decide_on(const char *id, const char *kind, const char *body)
{
    propose("m7", id, EFFECTS("{'%s':%s}"), kind, body);
    approve("m8", id);
    wait_for(MOMENT);
    expect_status(id, "accepted");
}

static void upgrade(void)
{
    act("ada", "cluster.upgrade", "{'rules':6}");
    wait_for(MOMENT);
}

/* --- Bodies --- */

STORY(resignations_leave_the_others_their_votes)
{
    found_motions(REVIEWING(COMMITTEE ",'conditions':['approve in small >= 1']") "," VOTING(
        COMMITTEE "," SPECIAL));
    resign("m3 m4", "large");
    resign("m6", "small");
    propose("m7", "four", TEXT_ONLY);
    approve("m5", "four");
    settle("four", "ada m1 m2 m5", "");
    expect_status("four", "accepted");

    propose("m7", "three", TEXT_ONLY);
    approve("m5", "three");
    settle("three", "ada m1 m5", "");
    expect_status("three", "rejected"); /* the body has seven seats */
}

STORY(a_body_votes_in_secret_despite_resignations)
{
    found(VOTING(COMMITTEE "," SPECIAL ",'hidden':'secret'"), VOTING(PLAIN),
          YESNO ",'conditions':['yes > 1/2 of seats']");
    resign("m6", "small");
    propose("m7", "idea", TEXT_ONLY);
    vote_hidden("m1..m3 m5", "yes", "idea");
    vote_hidden("ada", "no", "idea");
    act("m5", "member.leave", "{}");
    wait_for_opening("idea");
    expect_result("idea", "passed 4/5");
}

STORY(one_full_group_is_not_the_body)
{
    found(VOTING(COMMITTEE "," PLAIN), VOTING(COMMITTEE "," PLAIN), YESNO);
    resign("m1..m4", "large");
    propose("ada", "idea", TEXT_ONLY);
    expect_status("idea", "submitted at vote, stuck: no_poll");
    propose("m7", "recall", RECALL);
    settle("recall", "m7 m8", "ada");
    expect_holders("officer", "");
}

STORY(an_upgrade_joins_the_groups_of_a_body)
{
    stage_restart_at(5);
    found(REVIEWING("'by':['large','small'],'approvals':5"), VOTING(COMMITTEE "," PLAIN), YESNO);
    resign("m6", "small");
    propose("m7", "idea", TEXT_ONLY);
    expect_status("idea", "submitted at review, stuck: no_reviewers");
    propose("m7", "before", RECALL);
    upgrade();
    approve("m1..m5", "idea");
    REFUSED("member_not_on_roll", vote("m5", "yes", "before"));
    propose("m7", "after", RECALL);
    vote("m5", "yes", "after");
    wait_for(MOMENT);
    expect_status("idea", "accepted");
}

/* --- Vetoes on amendments --- */

#define NO_WITH_VETO "'a':'no','veto':true,'why':'I would rather stay.'"

static void outvote(const char *who, const char *choice, const char *of_officer)
{
    vote(who, choice, "recall");
    vote_with("ada", of_officer, "recall");
    wait_for_count("recall");
    wait_for(MOMENT);
}

static void call_again(void)
{
    expect_status("recall", "submitted at vote, stuck: absent");
    act("m1", "proposal.repeat", "{'id':'recall'}");
}

static void propose_recall(const char *policy)
{
    found(VOTING(SPECIAL), VOTING(SPECIAL), policy);
    propose("m1", "recall", RECALL);
}

static void expect_overruled(const char *choice, const char *of_officer)
{
    outvote("m1..m8", choice, of_officer);
    expect_proposal("recall", "step.reason", "'vote_blocked'");
    call_again();
    outvote("m1..m8", choice, of_officer);
    expect_holders("officer", "");
    expect_answer("poll.get", "{'id':'recall-vote-2'}", "overruled", "true");
}

STORY(a_veto_from_before_the_upgrade_is_overruled)
{
    stage_restart_at(5);
    propose_recall(YESNO "," SHARES);
    upgrade();
    expect_overruled("yes", NO_WITH_VETO);
}

/* Opponents may have stayed away from the second call, because a veto was enough. */
STORY(an_upgrade_does_not_void_a_veto_in_an_open_call)
{
    stage_restart_at(5);
    propose_recall(YESNO "," SHARES);
    wait_for_count("recall");
    call_again();
    vote("m1..m5", "yes", "recall");
    upgrade();
    outvote("m6", "yes", NO_WITH_VETO);
    call_again();
    outvote("m1..m6", "yes", NO_WITH_VETO);
    expect_holders("officer", "");
}

STORY(a_further_call_survives_an_outage_in_which_an_idle_proposal_lapses)
{
    propose_recall(YESNO "," SHARES);
    propose("m2", "idle", RECALL);
    outvote("m1..m8", "yes", NO_WITH_VETO);
    call_again();
    stage_sign_as("ada");
    machine_audit_restore(&stage.machine, "ada");
    stage.machine.time_ms += YEAR;
    wait_for(MOMENT);
    expect_proposal("idle", "step.reason", "'proposal_lapsed'");
    outvote("m1..m8", "yes", NO_WITH_VETO);
    expect_holders("officer", "");
}

STORY(a_sealed_refusal_is_overruled)
{
    propose_recall(YESNO ",'conditions':['yes in officer >= 1']" SEALED);
    for (int call = 1; call <= 2; call++) {
        if (call > 1) {
            call_again();
        }
        vote_hidden("m1..m6", "yes", "recall");
        vote_void("m7", "recall");
        vote_hidden("ada", "no", "recall");
        wait_for_opening("recall");
        wait_for(MOMENT);
    }
    expect_holders("officer", "");
}

STORY(a_minority_by_weight_overrules_nobody)
{
    weigh("ada", 9);
    propose_recall("'method':'yesno'," VETO "},'conditions':['yes > no + veto by weight']");
    outvote("m1..m8", "yes", "'a':'no'");
    expect_status("recall", "rejected");
}

STORY(a_minority_does_not_overrule_the_delegate_of_the_majority)
{
    found(VOTING(PLAIN), VOTING(SPECIAL DELEGATED),
          "'method':'yesno','conditions':['yes in large > no in large']");
    act("ada m2..m6", "delegation.set", "{'to':'m1'}");
    propose("m7", "recall", RECALL);
    settle("recall", "m7 m8", "m1");
    expect_status("recall", "rejected");
}

/* With the officer's yes, the second call would fail too. */
STORY(an_officer_cannot_bypass_an_absent_chamber_by_dissenting)
{
    propose_recall(YESNO "," SHARES ",'conditions':['yes in small >= 1']");
    outvote("m1..m4 m7 m8", "yes", "'a':'abstain'");
    call_again();
    outvote("m1..m4 m7 m8", "yes", "'a':'abstain'");
    call_again();
    outvote("m1..m4 m7 m8", "yes", "'a':'abstain'");
    expect_holders("officer", "");
}

STORY(a_low_score_is_overruled)
{
    propose_recall("'method':'score','min':1,'max':10,'pass':[1,2,'>'],'veto':{'class':'officer',"
                   "'trigger':['score',2],'share_of':'roll','revise':[1,2],'reject':[1,1]}");
    expect_overruled("6", "'a':1,'why':'I would rather stay.'");
}

STORY(a_missing_consent_is_overruled)
{
    propose_recall(YESNO ",'conditions':['yes in officer >= 1']");
    expect_overruled("yes", "'a':'abstain'");
}

STORY(a_veto_of_an_option_is_overruled)
{
    found(VOTING(PLAIN),
          "{'name':'talk','kind':'discussion','at_least':60000,'at_most':60000,"
          "'late':'next','takes':['rival']}," VOTING(SPECIAL),
          "'method':'approval','pass':[1,2,'>']," SHARES);
    propose("m1", "recall", TRACK("amend") EFFECTS(REMOVE("small", "m5")));
    propose("m2", "other", MAIN("recall") TRACK("rival") RECALL);
    wait_for(HOUR);
    expect_overruled("['other']", "'a':['recall'],'veto':['other'],'why':'I would rather stay.'");
}

STORY(a_quick_veto_and_silence_only_delay)
{
    propose_recall(YESNO "," VETO "},'conditions':['veto < 1'],'close_when':'veto >= 1'");
    vote_with("ada", NO_WITH_VETO, "recall");
    wait_for(2 * DAY);
    call_again();
    outvote("m1..m4", "yes", NO_WITH_VETO); /* 4 of 5 + 4/2 */
    call_again();
    outvote("m1..m4", "yes", NO_WITH_VETO); /* 4 of 5 + 4/4 */
    expect_holders("officer", "");
}

STORY(a_veto_stands_with_an_ally_and_on_other_tracks)
{
    propose_recall(YESNO "," SHARES);
    propose("m1", "idea", TEXT_ONLY);
    vote("m1..m8", "yes", "idea");
    vote_with("ada", NO_WITH_VETO, "idea");
    outvote("m1..m8", "yes", NO_WITH_VETO);
    call_again();
    vote("m8", "no", "recall");
    outvote("m1..m7", "yes", NO_WITH_VETO);
    expect_status("recall", "rejected");
    expect_status("idea", "rejected");
}

/* --- Members who are out --- */

static void delegate_and_propose(void)
{
    found_motions(VOTING(PLAIN DELEGATED));
    act("m1", "delegation.set", "{'to':'m2'}");
    act("m3", "delegation.set", "{'to':'m4'}");
    act("m4", "delegation.set", "{'to':'m5'}");
    propose("m7", "idea", TEXT_ONLY);
}

STORY(a_suspended_delegate_votes_for_nobody_else)
{
    delegate_and_propose();
    decide_on("first", "member.update", STATUS("m2", "suspended"));
    act("m4", "member.leave", "{}");
    expect_member("m2", "out", "true");
    settle("idea", "m2 m5", "ada m6..m8");
    expect_result("idea", "failed 3/7"); /* m5 still votes for m4 */
}

STORY(a_delegate_who_is_suspended_by_hand_votes_for_nobody_else)
{
    delegate_and_propose();
    act("ada", "member.update", STATUS("m2", "suspended"));
    act("ada", "member.update", STATUS("m4", "retired"));
    act("ada", "member.update", STATUS("m4", "active"));
    settle("idea", "m2 m5", "ada m6..m8");
    expect_result("idea", "failed 4/8");
}

STORY(an_upgrade_lets_no_officer_void_a_delegation)
{
    stage_restart_at(5);
    delegate_and_propose();
    act("ada", "member.update", STATUS("m2", "suspended"));
    upgrade();
    act("ada", "member.update", STATUS("m4", "retired"));
    decide_on("unvoted", "member.update", STATUS("m5", "suspended"));
    settle("idea", "m2 m5", "ada m6..m8");
    expect_result("idea", "passed 5/9");
}

static void leave_before_the_upgrade(void)
{
    stage_restart_at(5);
    found_motions(REVIEWING("'by':['large'],'conditions':['missing < 1']"));
    propose("m7", "idea", TEXT_ONLY);
    approve("m1..m3", "idea");
    act("ada", "member.update", STATUS("m4", "retired"));
    upgrade();
    expect_status("idea", "submitted at review, stuck: no_reviewers");
}

STORY(a_vote_puts_a_member_out_under_an_earlier_file)
{
    leave_before_the_upgrade();
    propose("m7", "out", TRACK("amend") EFFECTS("{'member.update':%s}"), STATUS("m4", "retired"));
    settle("out", "m1..m3", "");
    expect_status("idea", "accepted");
}

STORY(any_amendment_puts_out_those_who_left_before_the_upgrade)
{
    leave_before_the_upgrade();
    propose("m7", "title", AMENDMENT, amended("", "title", "'New rules'"));
    settle("title", "m1..m3", "");
    expect_status("idea", "accepted");
}

STORY(a_review_does_not_pass_because_all_reviewers_leave)
{
    found_motions(REVIEWING("'by':['small'],'conditions':['missing < 1']"));
    propose("m7", "idea", TEXT_ONLY);
    act("m5 m6", "member.leave", "{}");
    wait_for(MOMENT);
    expect_status("idea", "submitted at review, stuck: no_reviewers");
}

STORY(sealed_delegations_count_as_they_were_at_the_close)
{
    found_motions(VOTING(PLAIN DELEGATED SEALED));
    act("m1", "delegation.set", "{'to':'m2'}");
    act("m3 m4", "delegation.set", "{'to':'m5'}");
    propose("m7", "idea", TEXT_ONLY);
    vote_hidden("m2 m5", "yes", "idea");
    vote_hidden("m6..m8", "no", "idea");
    decide_on("out", "member.update", STATUS("m2", "suspended"));
    wait_for_count("idea");
    act("ada", "member.update", STATUS("m2", "active"));
    act("m5", "member.leave", "{}");
    trustees_work("tr1 tr3", "idea");
    wait_for(MOMENT);
    expect_result("idea", "passed 4/7");
}

STORY(an_objection_rests_while_its_member_is_out)
{
    found_motions(
        REVIEWING("'by':['members'],'conditions':['approve >= 2','object <= 1 by weight']"));
    propose("m7", "idea", TEXT_ONLY);
    object_to("m1", "idea");
    decide_on("out", "member.update", STATUS("m1", "suspended"));
    expect_proposal("idea", "step.objections", "0");
    act("ada", "member.update", STATUS("m1", "active"));
    object_to("m1", "idea"); /* before the reviews are counted again */
    expect_proposal("idea", "step.objections", "1");
    decide_on("again", "member.update", STATUS("m1", "suspended"));
    object_to("m2", "idea");
    approve("m3 m4", "idea");
    wait_for(MOMENT);
    expect_status("idea", "accepted");
}

STORY(anybody_resolves_the_concern_of_a_member_who_is_out)
{
    found_motions(TALKING "," VOTING(PLAIN));
    propose("m7", "idea", TEXT_ONLY);
    comment("m1", "concern", "idea");
    REFUSED("comment_not_managed", act("ada", "comment.resolve", "{'comment':1}"));
    act("ada", "member.update", STATUS("m1", "suspended"));
    act("m7", "comment.resolve", "{'comment':1}");
    REFUSED("author_not_active", act("m1", "comment.reopen", "{'comment':1}"));
    wait_for(HOUR);
    expect_status("idea", "voting at vote");
}

/* --- Reading --- */

static const char *withholding(const char *text)
{
    uint8_t digest[SHA256_BYTES];
    sha256(slice_of_text(text), digest);
    return TEXT("{'ground':'other','digests':'hex:%s'}",
                scope_hex(&stage.scope, slice_of(digest, sizeof digest)));
}

STORY(deciders_read_a_withheld_text)
{
    found_motions(REVIEWING("'by':['members'],'approvals':0,'at_least':3600000") "," TALKING
                                                                                 "," VOTING(PLAIN));
    decide_on("ban", "text.withhold", withholding("Title"));
    act("ada", "proposal.submit", "{'id':'idea','title':'Title','body':'Text'}");
    act("ada", "text.withhold", "%s", withholding("Text"));
    expect_proposal("idea", "title", "'Title'");
    expect_proposal("idea", "body", "'Text'");
    wait_for(HOUR + MOMENT);
    expect_proposal("idea", "body", "'[withheld #2]'");
    wait_for(HOUR);
    expect_proposal("idea", "title", "'Title'");
    expect_proposal("idea", "body", "'Text'");
    settle("idea", "m1", "");
    expect_proposal("idea", "title", "'[withheld #1]'");
}

static void expect_vote_on(const char *subject, const char *expected)
{
    expect_answer("member.get", TEXT("{'id':'m1','votes_on':'%s'}", subject), "has_vote", "%s",
                  expected);
}

STORY(a_suspended_member_has_a_vote_on_open_polls_only)
{
    found_motions(VOTING(PLAIN));
    propose("m7", "idea", CATEGORY("choice"));
    attach("m8", "other", "idea", "rival");
    wait_for(HOUR);
    act("ada", "member.update", STATUS("m1", "suspended"));
    propose("m7", "later", TEXT_ONLY);
    expect_vote_on("poll/idea-vote", "true");
    expect_vote_on("proposal/idea", "true");
    expect_vote_on("proposal/other", "true");
    expect_vote_on("poll/later-vote", "false");
    expect_vote_on("proposal/later", "false");
    expect_vote_on("proposal/", "false");
    expect_vote_on("2.0", "false"); /* the admission of ada */
    expect_vote_on("2.1", "false");
    expect_vote_on("99999.0", "false");
    wait_for_count("idea");
    expect_vote_on("any", "false");
}
