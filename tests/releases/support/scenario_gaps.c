/* Stories for rules that the scenarios of 1.0.0 do not reach. The script `record` links them into
 * the release's program `clauses`. */
#include "clauses/elections.h"

STORY(gap_an_election_has_the_title_of_its_policy)
{
    admit("m1..m3");
    write_in("policies.election", "title", "'Wahl'");
    adopt("further/seats");
    wait_for(HOUR);
    expect_proposal("election.head.1", "title", "'Wahl: head'");
}

STORY(gap_seat_rules_give_way_if_half_of_the_seats_are_empty)
{
    admit("m1..m3");
    seat("head", "m1");
    seat("guild", "m1 m2");
    write_in("groups.head", "seats", "2");
    write_in("groups.head", "requires", "['guild']");
    adopt("further/seats");
    wait_for(2 * DAY + HOUR);
    expect_answer("group.get", "{'group':'head'}", "waived", "true");
}

STORY(gap_holders_of_recover_confirm_a_join_if_nobody_holds_membership)
{
    admit("m1..m3");
    act("ada", "member.invite", "{'people':[{'id':'new','link':'%s'}]}", machine_real_key("link"));
    seat("board", "m1..m3");
    adopt("club");
    REFUSED("join_not_waiting",
            act("m1", "member.confirm", "{'id':'new','key':'%s'}", machine_real_key("new")));
}

STORY(gap_an_amendment_finds_a_proposal_waiting_for_a_meeting)
{
    admit("m1..m3");
    write_in("powers", "meetings", "['root']");
    write_in("tracks", "motion",
             "{'categories':['motion'],"
             "'steps':[{'name':'vote','kind':'vote','policy':'majority',"
             "'open_for':3600000,'meeting':{'notice':86400000}}]}");
    adopt("further/seats");
    propose("m1", "a", CATEGORY("motion"));
    wait_for(HOUR);
    act("ada", "constitution.apply", "%s", amended("powers", "preside", "['root']"));
    wait_for(HOUR);
    expect_proposal("a", "stage", "'submitted'");
}
