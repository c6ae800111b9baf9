/* Abusing meetings. The association has five members here, so one is a quorum. */
#include "attacks/attack.h"

static void call_meeting(const char *id, uint64_t in_ms)
{
    act("ada", "meeting.call",
        "{'id':'%s','title':'Title','at':%llu,'for_ms':%llu,'repeat':'weekly'}", id, time_in(in_ms),
        (unsigned long long)(3 * HOUR));
}

static void expect_waits(const char *id)
{
    expect_status(id, "submitted at debate");
    expect_proposal(id, "step.due", "0");
}

/* The president and one friend want to pass a motion while the others sleep. */
ATTACK(vote_at_a_sudden_meeting)
{
    found_association();
    propose("ada", "a", TEXT_ONLY);
    approve("bob", "a");
    wait_for(10 * DAY); /* the motion itself has had its notice */
    call_meeting("sudden", MINUTE);
    wait_for(HOUR);
    act("ada bob", "meeting.attend", "{'id':'sudden'}");
    wait_for(HOUR);
    expect_waits("a");
    REFUSED("floor_not_waiting", take_up("ada", "sudden", "a"));
    REFUSED("poll_unknown", vote("ada", "yes", "a"));
    act("ada", "meeting.cancel", "{'id':'sudden'}");

    /* A meeting with notice loses it if it is moved forward. */
    call_meeting("announced", 30 * DAY);
    wait_for(15 * DAY);
    act("ada", "meeting.update", "{'id':'announced','at':%llu}", time_in(MINUTE));
    wait_for(2 * HOUR);
    act("ada", "meeting.attend", "{'id':'announced'}");
    REFUSED("floor_not_waiting", take_up("ada", "announced", "a"));
    expect_waits("a");

    /* Its third occurrence has notice, so everybody has had time to come. */
    wait_for(14 * DAY - 2 * HOUR + 22 * MINUTE);
    act("ada", "meeting.attend", "{'id':'announced'}");
    take_up("ada", "announced", "a");
    put_to_vote("ada", "announced", "a");
    expect_status("a", "voting at vote");
    decide("a", "ada bob", "cy dee eve");
    expect_status("a", "rejected");
}

/* The president stretches a meeting that had notice until the others have gone home. */
ATTACK(stretch_a_meeting_into_the_night)
{
    found_association();
    call_meeting("announced", 10 * DAY);
    wait_for(10 * DAY + 3 * HOUR - MINUTE);
    act("ada", "meeting.update", "{'id':'announced','for_ms':%llu}", (unsigned long long)DAY);
    wait_for(6 * HOUR);
    propose("ada", "a", TEXT_ONLY);
    approve("bob", "a");
    wait_for(HOUR);
    act("ada", "meeting.attend", "{'id':'announced'}");
    REFUSED("floor_not_waiting", take_up("ada", "announced", "a"));
}

/* --- Attendance --- */

/* Submits motions whose votes open when their meeting begins, and waits until a minute before. */
static void await_votes(const char *others, const char *motions, const char *hidden)
{
    admit(others);
    write_in("powers", "preside", "[]"); /* so that several votes are open together */
    write_in("tracks", "quick",
             "{'categories':['quick'],'max_open':64,'steps':[{'name':'notice','kind':'discussion',"
             "'at_least':864000000,'at_most':999000000},{'name':'vote','kind':'vote',"
             "'policy':'two-thirds','open_for':600000,'meeting':{'notice':864000000}}]}");
    if (hidden != NULL) {
        hide("tracks.quick.steps.1", hidden);
    }
    found_association();
    call_meeting("m", 10 * DAY);
    answer_foreach (id, stage_names(motions), "") {
        propose("eve", answer_text(id, ""), CATEGORY("quick"));
    }
    wait_for(10 * DAY - MINUTE);
}

static void attend(const char *who, const char *leaves)
{
    act(who, "meeting.attend", "{'id':'m','leave':%s}", leaves);
}

static void expect_present(const char *id, unsigned present)
{
    expect_answer("tally", TEXT("{'poll':'%s-vote'}", id), "questions.0.conditions.0.have", "%u",
                  present);
}

/* Of the 35 members, 7 are a quorum. Each counts once, whether they attend, vote or both. A void
 * ballot keeps nobody present who has left, and an arrival after the close does not count. */
static void inflate_the_quorum(const char *mode)
{
    await_votes("m1..m30", "a b", mode);
    attend("m1..m3", "false");
    wait_for(2 * MINUTE);
    attend("m4 m5", "false"); /* while the trustees make the key */
    vote_hidden("m2 m3 m4 m6", "yes", "a");
    vote_hidden("m2 m3 m4 m6 m7", "yes", "b");
    vote_void("m1 m8", "a");
    vote_void("m1 m8", "b");
    attend("m6", "false");
    attend("m7 m8", "true"); /* their ballots were their arrivals */
    attend("m3", "true");    /* she has voted, and so still counts */
    expect_present("a", 7);
    expect_answer("tally", "{'poll':'a-vote'}", "questions.0.conditions.1.text",
                  "'yes + no + abstain >= 1/3 of present else no_quorum'");
    assert_false(
        answer_has(stage_ask("tally", "{'poll':'a-vote'}"), "questions.0.conditions.1.have"));

    wait_for_count("a");
    wait_for(MINUTE);
    attend("m9", "false");
    attend("m5", "true");
    trustees_work("tr1 tr3", "a");
    trustees_work("tr1 tr3", "b");
    wait_for(MINUTE);
    expect_present("a", 6);
    expect_status("a", "submitted at vote, stuck: no_quorum");
    expect_present("b", 7);
    expect_result("b", "passed 5/5");
}

ATTACK(inflate_the_quorum_of_a_sealed_vote)
{
    inflate_the_quorum("sealed");
}

ATTACK(inflate_the_quorum_of_a_secret_vote)
{
    inflate_the_quorum("secret");
}

/* Opening a vote reads all attendees. The first vote builds the roll, and so is alone in its log
 * entry. Each further vote costs 400 / 8 of the 1,000 units of work of an entry's timers. */
ATTACK(open_many_votes_at_a_crowded_meeting)
{
    await_votes("m1..m400", "m1..m30", NULL);
    attend("m1..m400", "false");
    tracks_pass(&stage.machine, 2 * MINUTE);
    tracks_pass(&stage.machine, 1);
    expect_answer("meeting.sitting", "{'id':'m'}", "business", "21");
    wait_for(MINUTE);
    expect_present("m30", 400);
}
