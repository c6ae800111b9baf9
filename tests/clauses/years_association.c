/* Two years in the life of an association, under the template `association`. It begins with 32
 * members, so 7 are a quorum. It meets on the 12th of each month at 18:00, and on 20 March. */
#include <time.h>

#include "clauses/elections.h"

static unsigned long long time_of(int year, int month, int day, int hour)
{
    struct tm date = {.tm_year = year - 1900, .tm_mon = month - 1, .tm_mday = day, .tm_hour = hour};
    return (unsigned long long)timegm(&date) * 1000u;
}

static void go_to(int year, int month, int day)
{
    stage_run_until(time_of(year, month, day, 12));
}

/* These members arrive ten minutes early, and the meeting begins. */
static void meet_at(const char *meeting, uint64_t at_ms, const char *who)
{
    stage_run_until(at_ms - 10 * MINUTE);
    act(who, "meeting.attend", "{'id':'%s'}", meeting);
    stage_run_until(at_ms + MOMENT);
}

static void meet(int year, int month, const char *who)
{
    meet_at("regular", time_of(year, month, 12, 18), who);
}

static void move(const char *who, const char *id, const char *fields)
{
    propose(who, id, "%s", fields);
    approve("m2", id);
    wait_for(MOMENT);
}

static void attach_seconded(const char *who, const char *id, const char *to, const char *track)
{
    attach(who, id, to, track);
    approve("m2", id);
    wait_for(MOMENT);
}

static void expect_waits_for(const char *id, unsigned long long at_ms)
{
    expect_answer("proposal.get", TEXT("{'id':'%s'}", id), "step.meeting.next.at", "%llu", at_ms);
}

/* The first meeting amends the dues, and sends the bees to the committee. */
static void first_winter(void)
{
    move("m1", "dues", TEXT_ONLY);
    move("m3", "bees", TEXT_ONLY);
    wait_for(10 * DAY);
    expect_waits_for("dues", time_of(2027, 1, 12, 18));
    meet(2027, 1, "ada bob m1..m10");
    take_up("ada", "regular", "dues");
    attach_seconded("m4", "lower-dues", "dues", "amend-motion");
    settle("lower-dues", "m4..m9", "m1..m3");
    attach_seconded("m6", "enough", "dues", "close-debate");
    settle("enough", "m1..m8", "m9 m10");
    settle("dues", "m1..m4", "m9 m10"); /* six of the twelve who are present vote */
    expect_status("dues", "accepted");
    expect_proposal("dues", "body", "'lower-dues'");
    take_up("ada", "regular", "bees");
    attach_seconded("m5", "ask-committee", "bees", "refer");
    settle("ask-committee", "m5..m10", "");
    expect_status("bees", "submitted at committee");
    expect_answer("meeting.sitting", "{'id':'regular'}", "business", "6");

    go_to(2027, 1, 25);
    approve("m28 m29", "bees");
    expect_waits_for("bees", time_of(2027, 2, 12, 18));
    meet(2027, 2, "ada m1..m6"); /* snow, and one of the seven goes home */
    act("m6", "meeting.attend", "{'id':'regular','leave':true}");
    take_up("ada", "regular", "bees");
    put_to_vote("ada", "regular", "bees");
    settle("bees", "ada m1..m5", "");
    expect_status("bees", "submitted at debate");
    go_to(2027, 3, 9); /* too late for the next meeting, but in time for the annual one */
    move("m7", "skip-the-report", CATEGORY("suspend-rules"));
    move("m8", "shed", TEXT_ONLY);
    meet(2027, 3, "ada m1..m9");
    act("m20 m21", "delegation.set", "{'to':'m3'}");
    put_to_vote("ada", "regular", "bees");
    settle("bees", "m1..m4", "m5..m9");
    expect_result("bees", "passed 6/11"); /* with two proxies */
    act("m20 m21", "delegation.end", "{}");
}

/* The annual meeting keeps its rules, and puts off the shed. A neighbour joins. */
static void first_spring(void)
{
    meet_at("annual", time_of(2027, 3, 20, 14), "ada bob m1..m24");
    take_up("ada", "annual", "shed");
    attach_seconded("m9", "next-year", "shed", "postpone");
    settle("next-year", "m9..m24", "m1..m8");
    expect_proposal("shed", "step.state", "'postponed'");
    take_up("ada", "annual", "skip-the-report");
    put_to_vote("ada", "annual", "skip-the-report");
    settle("skip-the-report", "m1..m15", "m16..m24");
    expect_result("skip-the-report", "failed 15/24");

    go_to(2027, 4, 20);
    register_applicant("bob", "fay");
    move("fay", "fay-joins", TRACK("join"));
    settle("fay-joins", "m1..m8", "");
    expect_member("fay", "status", "'active'");
}

/* The members overrule the president, and call a meeting of their own to get rid of the bees. */
static void first_summer(void)
{
    go_to(2027, 6, 1);
    comment("m9", "comment", "shed");
    act("ada", "comment.hide", "{'comment':1,'reason':'Out of order'}");
    move("m9", "appeal", EFFECTS("{'comment.unhide':{'comment':1}}"));
    meet(2027, 6, "ada fay m1..m9");
    take_up("m1", "regular", "appeal");
    put_to_vote("m1", "regular", "appeal");
    settle("appeal", "fay m4..m9", "ada m1");
    expect_answer("comment.get", "{'comment':1}", "hidden", "null");

    go_to(2027, 8, 14);
    propose("m5", "petition",
            EFFECTS("{'meeting.call':{'id':'stings','title':'Bees','at':%llu,'for_ms':3600000}}"),
            time_of(2027, 8, 28, 10));
    approve("m5..m14", "petition");
    move("m5", "no-bees", TRACK("rescind") REPLACES("bees"));
    wait_for(10 * DAY);
    expect_waits_for("no-bees", time_of(2027, 8, 28, 10));
    REFUSED("meeting_of_effect", act("ada", "meeting.cancel", "{'id':'stings'}"));
    meet_at("stings", time_of(2027, 8, 28, 10), "m1..m18");
    take_up("m5", "stings", "no-bees");
    put_to_vote("m5", "stings", "no-bees");
    settle("no-bees", "m5..m16", "m1..m4 m17 m18");
    expect_result("no-bees", "passed 12/18");
    expect_proposal("bees", "standing.superseded_by", "'no-bees'");
}

/* The elections begin by themselves on 20 October, and the terms end on 1 December. */
static void first_elections(void)
{
    go_to(2027, 10, 21);
    nominate_by("ada", "ada", "election.president.1");
    nominate_by("m5", "m9", "election.president.1");
    nominate_by("m1", "bob", "election.secretary.1");
    go_to(2027, 11, 4);
    vote("m5..m16", "['m9']", "election.president.1");
    vote("ada bob m1..m4", "['ada']", "election.president.1");
    vote("m1..m10", "['bob']", "election.secretary.1");
    go_to(2027, 11, 30);
    expect_holders("president", "ada");
    go_to(2027, 12, 1);
    expect_holders("president", "m9");
    expect_holders("secretary", "bob");
    act("m9", "group.add", "{'group':'committee','members':['fay']}");
}

/* The shed comes back. The secretary is removed, and replaced at once. */
static void second_spring(void)
{
    go_to(2028, 3, 9);
    act("m8", "proposal.repeat", "{'id':'shed'}");
    approve("m2", "shed");
    meet_at("annual", time_of(2028, 3, 20, 14), "fay m1..m20");
    take_up("m9", "annual", "shed");
    put_to_vote("m9", "annual", "shed");
    settle("shed", "m1..m15", "m16..m20");
    expect_status("shed", "accepted");

    go_to(2028, 4, 3);
    move("m11", "lost-minutes", TRACK("remove-officer") ABOUT("bob"));
    settle("lost-minutes", "m1..m14", "m15..m20");
    expect_holders("secretary", "");
    nominate_by("m11", "fay", "election.secretary.2");
    go_to(2028, 4, 25);
    vote("m1..m9", "['fay']", "election.secretary.2");
    go_to(2028, 5, 2);
    expect_holders("secretary", "fay");
}

/* The bylaws get a quorum of a third, which is 11 of 33. The president is elected again. */
static void second_autumn(void)
{
    go_to(2028, 6, 1);
    propose("m9", "quorum", AMENDMENT,
            amended("policies.majority", "conditions",
                    "['present >= 1/3 of roll else no_quorum','yes > no']"));
    approve("m2", "quorum");
    go_to(2028, 7, 2);
    settle("quorum", "m1..m12", "m13..m15");
    expect_status("quorum", "accepted");

    go_to(2028, 8, 20);
    move("m1", "gate", TEXT_ONLY);
    meet(2028, 9, "m1..m10");
    take_up("m9", "regular", "gate");
    put_to_vote("m9", "regular", "gate");
    vote("m1..m5", "yes", "gate");
    expect_answer("poll.get", "{'id':'gate-vote'}", "questions.0.verdict.outcome", "'no_quorum'");
    act("fay", "meeting.attend", "{'id':'regular'}"); /* just in time */
    settle("gate", "m6", "");
    expect_status("gate", "accepted");

    go_to(2028, 10, 20);
    nominate_by("m1", "m9", "election.president.2");
    nominate_by("m1", "fay", "election.secretary.3"); /* she has served the rest of bob's term */
    go_to(2028, 11, 3);
    vote("m1..m12", "['m9']", "election.president.2");
    vote("m1..m12", "['fay']", "election.secretary.3");
    go_to(2028, 12, 1);
    expect_holders("president", "m9");
}

STORY(association)
{
    stage_run_until(time_of(2026, 12, 1, 0));
    admit("bob m1..m30");
    seat("president", "ada");
    seat("secretary", "bob");
    seat("committee", "m28..m30");
    adopt("association");
    first_winter();
    first_spring();
    first_summer();
    first_elections();
    second_spring();
    second_autumn();
    expect_answer("proposal.list", "{'underway':true}", "items", "[]");
    expect_answer("meeting.sittings", "{'id':'annual'}", "items.1.attended", "26");
}
