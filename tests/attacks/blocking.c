/* Blocking. */
#include "attacks/attack.h"

static void expect_version(unsigned version)
{
    expect_answer("constitution.get", "{}", "version", "%u", version);
}

static void call_again(const char *id)
{
    expect_status(id, "submitted at vote, stuck: absent");
    act("eve", "proposal.repeat", "{'id':'%s'}", id);
}

ATTACK(lose_keys_or_stay_away_until_no_amendment_can_pass)
{
    found_team();
    bring_amendment_to_vote("a", "", "title", "'New'");
    decide("a", "ada bob cy eve", "");
    REFUSED("track_without_managers", act("ada", "proposal.repeat", "{'id':'a'}"));
    call_again("a");
    expect_proposal("a", "step.call", "2");
    vote("ada bob cy eve", "yes", "a");
    wait_for(30 * DAY);
    expect_version(1);
    wait_for(1);
    expect_version(2);
    expect_notices("amendment", "eve a");
    expect_notices("call", "eve a");
}

/* Alone, eve needs a fourth call. One member who wakes up in any of them ends the attempt. */
ATTACK(use_those_calls_to_amend_while_all_others_sleep)
{
    found_team();
    bring_amendment_to_vote("a", "powers", "rules", "['expert:technical']");
    decide("a", "eve", "");
    for (unsigned call = 2; call <= 3; call++) {
        call_again("a");
        vote("eve", "yes", "a");
        wait_for(30 * DAY);
        expect_todo("dee", "vote", TEXT("a-vote-%u", call));
        wait_for(1);
    }
    call_again("a");
    expect_notices("call", "eve a, eve a, eve a");
    decide("a", "eve", "dee");
    expect_status("a", "rejected");
}

ATTACK(keep_a_concern_open)
{
    found_team();
    propose("eve", "a", AMENDMENT, amended("", "title", "'New'"));
    comment("ada", "concern", "a");
    wait_for(14 * DAY - 1);
    comment("ada", "concern", "a");
    expect_status("a", "submitted at discussion");
    wait_for(2);
    expect_status("a", "voting at vote");
}

/* The track has `late: next`. Without it, `concerns` and managers, the attack is not defended, and
 * `plan` warns. */
ATTACK(keep_a_concern_open_as_an_applicant)
{
    admit("bob eve");
    seat("lang", "ada bob");
    seat("council", "ada");
    act("ada", "member.admit", "{'id':'fay','status':'applicant','key':'%s'}",
        machine_real_key("fay"));
    write_in(
        "tracks", "open",
        "{'categories':['open'],'steps':[{'name':'comments','kind':'discussion',"
        "'at_least':864000000,'at_most':7776000000,'late':'next'},{'name':'vote','kind':'vote',"
        "'by':['lang'],'policy':'majority','open_for':604800000}]}");
    adopt("rust");
    propose("eve", "delayed", CATEGORY("open"));
    comment("fay", "concern", "delayed");
    wait_for(90 * DAY + 1);
    expect_status("delayed", "voting at vote");

    propose("ada", "remind", AMENDMENT, amended("tracks.open.steps.0", "late", "'remind'"));
    wait_for(10 * DAY + 1);
    decide("remind", "ada", "");
    propose("eve", "a", CATEGORY("open"));
    comment("fay", "concern", "a");
    wait_for(269 * DAY);
    expect_status("a", "submitted at comments");
    wait_for(2 * DAY);
    expect_status("a", "withdrawn");
}

ATTACK(take_all_polls)
{
    found_team();
    for (unsigned i = 1; i <= 8; i++) {
        open_straw_poll("eve", TEXT("straw%u", i));
        propose("eve", TEXT("recall%u", i), RECALL);
    }
    REFUSED("straw_too_many", open_straw_poll("eve", "straw9"));
    REFUSED("track_max_open", propose("eve", "recall9", RECALL));
}

/* Straw polls can stay open for a year, and nobody in the team can end those of others. */
ATTACK(take_all_polls_with_the_straw_polls_of_friends)
{
    admit("m1..m64");
    found_team();
    for (unsigned i = 0; i < 512; i++) {
        open_straw_poll(TEXT("m%u", 1 + i / 8), TEXT("straw%u", i));
    }
    REFUSED("straw_no_place", open_straw_poll("ada", "another"));
    propose("eve", "recall", RECALL);
    expect_status("recall", "voting at vote");
    act("m1", "poll.cancel", "{'id':'straw0','reason':'Done'}");
    open_straw_poll("ada", "another");
}

/* In the association, the secretary can both register applicants and second their applications. */
ATTACK(take_all_polls_with_invented_applicants)
{
    found_association();
    for (unsigned i = 1; i <= 65; i++) {
        const char *id = TEXT("m%u", i);
        register_applicant("bob", id);
        propose(id, id, TRACK("join"));
        approve("bob", id);
        wait_for(1);
    }
    expect_status("m64", "voting at vote");
    expect_proposal("m65", "step.waits", "true");
    propose("eve", "recall", TRACK("remove-officer") ABOUT("bob"));
    approve("dee", "recall");
    expect_status("recall", "voting at vote");
    wait_for_count("m1");
    wait_for(2);
    expect_status("m65", "voting at vote");
}

ATTACK(take_all_ids)
{
    found_team();
    open_straw_poll("ada", "recall-vote");
    propose("eve", "recall", RECALL);
    expect_proposal("recall", "poll", "'recall-vote-2'");

    for (unsigned i = 1; i <= 100; i++) {
        register_applicant("ada", TEXT("m%u", i));
    }
    REFUSED("register_day_full", register_applicant("ada", "m101"));
}

ATTACK(take_the_id_of_a_poll_that_an_effect_will_open)
{
    found_team();
    propose("eve", "ask", EFFECTS("{'poll.open':" STRAW_POLL "}"), "x-vote", "q", "majority");
    REFUSED("poll_id_reserved", open_straw_poll("ada", "x-vote"));
    propose("ada", "x", RECALL);
    expect_proposal("x", "poll", "'x-vote-2'");
    wait_for(7 * DAY + 1);
    decide("ask", TEAM, "");
    expect_answer("poll.get", "{'id':'x-vote'}", "straw", "true");
}

ATTACK(take_everybodys_attention)
{
    found_team();
    propose("eve", "recall", RECALL);
    for (unsigned i = 0; i < 50; i++) {
        act("ada", "group.add", "{'group':'architects','members':['cy']}");
        act("ada", "group.remove", "{'group':'architects','members':['cy']}");
    }
    expect_todo("dee", "notices", "101"); /* one item, with the number of the latest */
    expect_todo("dee", "vote", "recall-vote");
}

ATTACK(bury_the_notices_under_amendments)
{
    found_team();
    for (unsigned i = 1; i <= 10; i++) {
        propose("eve", TEXT("a%u", i), EFFECTS(ADD("architects", "eve")));
        act("eve", "proposal.revise", "{'id':'a%u','title':'Look'}", i);
        act("eve", "proposal.withdraw", "{'id':'a%u'}", i);
    }
    wait_for(DAY - 1);
    REFUSED("amendments_day_full", propose("eve", "b", EFFECTS(ADD("architects", "eve"))));
    propose("dee", "c", EFFECTS(ADD("architects", "eve")));
    wait_for(1);
    propose("eve", "b", EFFECTS(ADD("architects", "eve")));
}

/* No timer runs here, as if thousands of others were due first. */
ATTACK(let_thousands_of_timers_fall_due_together)
{
    found_association();
    propose("eve", "a", TEXT_ONLY);
    propose("eve", "b", TRACK("remove-officer") ABOUT("bob"));
    approve("dee", "b");
    stage.machine.time_ms += (365 + 90 + 1) * DAY;
    REFUSED("power_missing", act("ada", "group.add", "{'group':'committee','members':['cy']}"));
    REFUSED("step_over", approve("dee", "a"));
    REFUSED("poll_past_closing", vote("eve", "yes", "b"));
    wait_for(1);
    expect_status("a", "rejected");
    expect_holders("president", "");
}

ATTACK(race_for_the_last_seat)
{
    found_team();
    resign("ada", "leader");
    propose("eve", "first", EFFECTS(ADD("leader", "eve")));
    propose("dee", "a-rival", EFFECTS(ADD("leader", "dee")));
    vote(TEAM, "yes", "a-rival");
    decide("first", TEAM, "");
    expect_holders("leader", "eve");
    expect_status("a-rival", "revision");
}

ATTACK(race_with_a_rival_amendment)
{
    found_governor();
    propose("eve", "first", AMENDMENT, amended("", "title", "'First'"));
    propose("dee", "a-rival", AMENDMENT, amended("", "title", "'Rival'"));
    wait_for(DAY + 3);
    REFUSED("poll_unknown", vote("dee", "yes", "a-rival"));
    decide("first", TEAM, "");
    wait_for(2 * DAY + MOMENT);
    expect_version(2);
    expect_status("first", "accepted");
    tracks_expect(&stage.machine, "a-rival", "revision: vote 2 returned");
}

/* Not defended: the members must first recall an officer who does this. */
ATTACK(register_the_id_that_an_effect_will_admit)
{
    found_team();
    propose("eve", "a", EFFECTS("{'member.admit':{'id':'fay','key':'%s'}}"),
            machine_real_key("the real fay"));
    register_applicant("ada", "fay");
    wait_for(7 * DAY + 1);
    expect_status("a", "revision");
    expect_member("fay", "status", "'applicant'");
}
