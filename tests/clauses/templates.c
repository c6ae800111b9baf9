/* The templates in ordinary trouble: silence, abstentions, lost keys and too few candidates. */
#include <string.h>

#include "clauses/elections.h"
#include "client/words/election.h"
#include "unit/support/key_steps.h"

#define REVOKE(member_) "{'member.revoke':{'id':'" member_ "'}}"
#define HEAVY           EFFECTS("{'member.update':{'id':'ada','weight':1000}}")

/* Two officers confirm a new key for a member, and the wait passes. */
static void expect_recovery(const char *officers, const char *member)
{
    memcpy(audited.cluster, stage.machine.cluster, sizeof audited.cluster); /* for keys_proof */
    act(officers, "member.recover", "{'id':'%s','key':'%s','proof':'%s'}", member,
        machine_real_key("new-phone"), keys_proof(member, "new-phone"));
    wait_for(7 * DAY + MOMENT);
    expect_answer("recovery.list", "{}", "items.0.state", "'granted'");
}

/* The author calls the vote on an amendment again. */
static void call_again(const char *author, const char *id, const char *yes)
{
    act(author, "proposal.repeat", "{'id':'%s'}", id);
    settle(id, yes, "");
}

STORY(template_association_recovers_a_member)
{
    admit("bob cy");
    seat("president", "ada");
    seat("secretary", "bob");
    adopt("association");
    expect_recovery("ada bob", "cy");
}

STORY(template_association_recovers_an_officer_by_vote)
{
    admit("bob cy");
    seat("president", "ada");
    seat("secretary", "bob");
    adopt("association");
    memcpy(audited.cluster, stage.machine.cluster, sizeof audited.cluster); /* for keys_proof */
    propose("ada", "back", EFFECTS("{'member.replace-keys':{'id':'bob','key':'%s','proof':'%s'}}"),
            machine_real_key("new-phone"), keys_proof("bob", "new-phone"));
    approve("cy", "back");
    settle("back", "ada cy", "");
    expect_status("back", "accepted");
}

STORY(template_team_recovers_its_leader)
{
    admit("bob cy");
    seat("leader", "ada");
    seat("reviewer", "bob");
    seat("expert:technical", "ada bob cy");
    adopt("team");
    expect_recovery("bob cy", "ada");
}

STORY(template_team_removes_one_of_two_silent_members)
{
    admit("bob cy lost1 lost2");
    adopt("team");
    propose("ada", "half", TRACK("remove-member") ABOUT("lost1"));
    settle("half", "ada bob", "");
    expect_status("half", "rejected");
    propose("ada", "out", TRACK("remove-member") ABOUT("lost1"));
    settle("out", "ada bob cy", "");
    expect_member("lost1", "status", "'retired'");
}

STORY(template_team_removes_a_silent_majority)
{
    admit("bob m1..m3");
    adopt("team");
    propose("ada", "out", EFFECTS(REVOKE("m1") "," REVOKE("m2") "," REVOKE("m3")));
    settle("out", "ada bob", "");
    expect_member("m3", "status", "'revoked'");
}

STORY(template_team_keeps_opponents_who_take_part)
{
    admit("bob cy m1..m7");
    adopt("team");
    propose("ada", "one", TRACK("remove-member") ABOUT("bob"));
    settle("one", "ada m1..m7", "cy");
    expect_status("one", "rejected");
    propose("ada", "both", TRACK("absent") EFFECTS(REVOKE("bob") "," REVOKE("cy")));
    settle("both", "ada m1..m7", "bob");
    expect_status("both", "rejected");
}

STORY(template_club_elects_without_its_silent_members)
{
    static const char election[] = "election.board.1";
    admit("bob cy m1..m12");
    adopt("club");
    wait_for(MOMENT);
    stand("ada bob cy", election);
    wait_for_step(election);
    for (unsigned i = 0; i < 2; i++) { /* three of fifteen are less than a quarter */
        expect_holders("board", "");
        vote("ada bob cy", "['ada','bob','cy']", election);
        wait_for_count(election);
        wait_for(MOMENT);
    }
    expect_holders("board", "ada bob cy");
}

#define FIRST_ELECTION "election.board.1"

static void begin_election_under(const char *rules, const char *leavers)
{
    admit("bob cy");
    hide("policies.election", "secret");
    adopt(rules);
    wait_for(MOMENT);
    stand("ada bob", FIRST_ELECTION);
    act(leavers, "member.leave", "{}");
    wait_for_step(FIRST_ELECTION);
    wait_for(MOMENT);
}

static void begin_secret_election(const char *leavers)
{
    write_in("policies.second-vote", "hidden", "'secret'");
    begin_election_under("club", leavers);
}

/* Two members make elections open, and then elect a board. */
static void elect_openly(void)
{
    propose("bob", "open", AMENDMENT,
            amended("policies", "election", "{'method':'approval','pass':[1,2,'>']}"));
    wait_for_step("open");
    settle("open", "ada bob", "");
    expect_status("open", "accepted");
    wait_for(4 * DAY); /* a vote that is running goes on until it has failed */
    const char *next =
        answer_text(stage_ask("group.get", "{'group':'board'}"), "election.proposal");
    stand("ada bob", next);
    wait_for_step(next);
    vote("ada bob", "['ada','bob']", next);
    wait_for_count(next);
    wait_for(MOMENT);
    expect_holders("board", "ada bob");
}

static void expect_open_election(void)
{
    expect_status(FIRST_ELECTION, "rejected");
    const char *told = words_election(stage_ask("proposal.get", "{'id':'" FIRST_ELECTION "'}"));
    assert_non_null(strstr(told, "makes elections public"));
    elect_openly();
}

STORY(template_club_of_two_gets_a_board)
{
    begin_secret_election("cy");
    expect_proposal(FIRST_ELECTION, "step.reason", "'secret_roll_small'");
    expect_open_election();
}

STORY(template_club_without_trustees_gets_a_board)
{
    begin_secret_election("");
    wait_for(4 * DAY);
    expect_status(FIRST_ELECTION, "voting at vote"); /* again, with the same candidates */
    elect_openly();
}

STORY(template_club_without_trustees_gets_a_board_under_version_6)
{
    stage_restart_at(6);
    begin_election_under(OF_1_0("club"), "");
    wait_for(4 * DAY);
    expect_result(FIRST_ELECTION, "not_opened");
    expect_proposal(FIRST_ELECTION, "step.reason", "'vote_not_opened'");
    expect_open_election();
}

STORY(template_club_with_two_secret_ballots_gets_a_board)
{
    begin_secret_election("");
    for (unsigned i = 0; i < 2; i++) {
        vote_hidden("ada bob", "['ada','bob']", FIRST_ELECTION);
        wait_for_step(FIRST_ELECTION);
        wait_for(MOMENT);
    }
    expect_proposal(FIRST_ELECTION, "step.reason", "'vote_too_few'");
    expect_open_election();
}

STORY(template_club_gives_no_weight_by_abstentions)
{
    admit("m1..m99");
    adopt("club");
    propose("ada", "heavy", HEAVY);
    vote("m2..m24", "abstain", "heavy");
    settle("heavy", "ada m1", "");
    expect_status("heavy", "rejected");
}

STORY(template_club_is_amended_by_its_last_member)
{
    admit("bob cy");
    adopt("club");
    propose("ada", "out", TRACK("amend") EFFECTS(REVOKE("bob") "," REVOKE("cy")));
    wait_for_step("out");
    settle("out", "ada", "");
    call_again("ada", "out", "ada"); /* one of the two absent still counts */
    expect_member("bob", "status", "'active'");
    call_again("ada", "out", "ada");
    expect_member("bob", "status", "'revoked'");
}

STORY(template_hive_gives_no_weight_by_abstentions)
{
    admit("m1..m99");
    adopt("hive");
    propose("ada", "few", HEAVY);
    propose("ada", "many", HEAVY);
    vote("ada", "10", "few");
    vote("ada", "10", "many");
    vote("m1..m4", "abstain", "few");
    vote("m1..m60", "abstain", "many");
    wait_for(8 * DAY);
    expect_result("few", "no_quorum 10/10");
    expect_status("many", "rejected");
    expect_member("ada", "weight", "1");
}

STORY(template_hive_recalls_its_only_general)
{
    admit("bob cy");
    seat("generals", "ada");
    adopt("hive");
    propose("bob", "recall", EFFECTS(REMOVE("generals", "ada")));
    vote("bob cy", "10", "recall");
    vote_with("ada", "'a':1,'why':'I would rather stay a general'", "recall");
    wait_for_count("recall");
    expect_result("recall", "passed 21/30");
    expect_holders("generals", "");
}

STORY(template_governor_gives_no_weight_by_abstentions)
{
    admit("m1..m99");
    adopt("governor");
    propose("ada", "heavy", HEAVY);
    wait_for_step("heavy");
    vote("m1..m4", "abstain", "heavy");
    settle("heavy", "ada", "");
    expect_status("heavy", "rejected");
}

STORY(template_project_needs_more_for_than_against)
{
    admit("bob m1..m6");
    seat("pmc", "ada m1..m6");
    adopt("project");
    propose("ada", "bob", TRACK("new-pmc-member") ABOUT("bob"));
    settle("bob", "ada m1 m2", "m3..m6");
    expect_status("bob", "rejected");
}

STORY(template_project_replaces_a_silent_pmc)
{
    admit("bob cy m1..m3");
    seat("pmc", "m1..m3");
    adopt("project");
    propose("ada", "rescue", EFFECTS(ADD("pmc", "ada")));
    settle("rescue", "", "");
    call_again("ada", "rescue", "");
    call_again("ada", "rescue", "ada bob cy");
    expect_holders("pmc", "ada m1..m3");
}

STORY(template_debian_is_amended_by_fewer_than_its_sponsors)
{
    admit("m1..m9");
    adopt("debian");
    propose("ada", "few", AMENDMENT, amended("", "title", "'Three of us'"));
    approve("m1 m2", "few");
    wait_for((28 + 14) * DAY + MOMENT);
    vote("ada m1 m2", "['few','none']", "few");
    wait_for_count("few");
    expect_status("few", "accepted");
}

STORY(template_cncf_seats_a_sole_candidate)
{
    admit("bob cy");
    seat("end-users", "ada bob");
    adopt("cncf");
    wait_for(MOMENT);
    stand("cy", "election.user-seat.1");
    wait_for(14 * DAY + MOMENT);
    expect_holders("user-seat", "cy");
}

STORY(template_club_replaces_a_silent_board)
{
    static const char election[] = "election.board.1";
    admit("bob cy m1..m3");
    seat("board", "m1..m3");
    adopt("club");
    propose("ada", "early", TRACK("early-election"));
    settle("early", "ada bob cy", "");
    stand("ada bob cy", election);
    wait_for_step(election);
    vote("ada bob cy", "['ada','bob','cy']", election);
    expect_holders("board", "m1..m3");
    wait_for(7 * DAY + MOMENT);
    expect_holders("board", "ada bob cy");
}

STORY(template_club_lets_a_lone_founder_admit)
{
    seat("board", "ada");
    adopt("club");
    register_applicant("ada", "bob");
    propose("bob", "join", TRACK("admit"));
    settle("join", "ada", "");
    expect_member("bob", "status", "'active'");
}

STORY(template_team_reviews_without_a_reviewer)
{
    admit("bob cy dan");
    seat("leader", "ada");
    seat("expert:technical", "bob cy");
    adopt("team");
    propose("dan", "idea", CATEGORY("routine"));
    approve("ada", "idea");
    expect_status("idea", "submitted at technical-review");
}
