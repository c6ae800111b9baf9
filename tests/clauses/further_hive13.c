/* The bylaws of the makerspace Hive13, with 40 members. The directors are m1 to m7, ada is the
 * president, and bob the secretary. Only m1 to m10 have used their badge, so the quorum is 5. */
#include "clauses/elections.h"

#define ELECTION "election.directors.1"
#define MEETING  "{'id':'%s','title':'Meeting','at':%llu,'for_ms':86400000%s}"
#define OF_BOARD ",'group':'directors'"

static void found(void)
{
    admit("bob m1..m38");
    seat("directors", "m1..m7");
    seat("president", "ada");
    seat("secretary", "bob");
    seat("visitors", "m1..m10");
    adopt("further/hive13");
}

/* Lets the president call a meeting that lasts a day, and waits until it has begun. */
static void meet(const char *id, unsigned in_days, const char *fields)
{
    act("ada", "meeting.call", MEETING, id, time_in(in_days * DAY), fields);
    wait_for(in_days * DAY + MOMENT);
}

/* Opens a meeting of the members and one of the board. */
static void found_and_meet(void)
{
    found();
    act("ada", "meeting.call", MEETING, "board", time_in(5 * DAY), OF_BOARD);
    meet("all", 5, "");
}

static void found_and_begin_elections(void)
{
    found();
    wait_for(YEAR - 60 * DAY + MOMENT);
}

/* Expects the stage of a proposal of m1 after these votes. */
static void expect_vote(const char *fields, const char *yes, const char *no, const char *stage_name)
{
    const char *id = TEXT("at-%llu", time_in(0));
    propose("m1", id, "%s", fields);
    wait_for(MOMENT);
    decide(id, yes, no);
    wait_for(MOMENT);
    expect_status(id, stage_name);
}

CLAUSE(M1)
{
    found_and_meet();
    register_applicant("bob", "donor");
    propose("m38", "merger", CATEGORY("merger"));
    REFUSED("member_not_on_roll", vote("donor", "yes", "merger"));
    decide("merger", "m20..m25", "m1..m5");
    expect_result("merger", "passed 6/11");
}

CLAUSE(M2)
{
    found();
    register_applicant("bob", "cy");
    propose("cy", "cy", TRACK("join"));
    REFUSED("review_group", approve("m8", "cy"));
    approve("m7", "cy");
    wait_for(MOMENT);
    expect_member("cy", "status", "'active'");
}

CLAUSE(M4)
{
    found();
    resign("m1", "directors");
    expect_holders("directors", "m2..m7");
    act("m1", "member.leave", "{}");
    expect_member("m1", "status", "'retired'");
}

CLAUSE(M6)
{
    found_and_meet();
    propose("m1", "five", TRACK("expel-by-leaders") ABOUT("m7"));
    approve("bob", "five");
    REFUSED("member_not_on_roll", vote("m7", "no", "five"));
    decide("five", "m1..m5", "");
    expect_status("five", "rejected");
    propose("m1", "six", TRACK("expel-by-leaders") ABOUT("m7"));
    approve("bob", "six");
    decide("six", "m1..m5 bob", "m6 ada");
    wait_for(3 * DAY - HOUR);
    expect_member("m7", "status", "'active'");
    wait_for(2 * HOUR);
    expect_member("m7", "status", "'retired'");
}

CLAUSE(M7)
{
    found();
    propose("m1", "short", TRACK("expel") ABOUT("m37"));
    propose("m1", "enough", TRACK("expel") ABOUT("m38"));
    comment("m38", "comment", "enough");
    meet("special", 4, "");
    REFUSED("member_not_on_roll", vote("m38", "no", "enough"));
    vote("m1..m7", "yes", "enough");
    vote("m8 m9", "no", "enough");
    decide("short", "m1..m6", "m8 m9");
    wait_for(MOMENT);
    expect_member("m37", "status", "'active'");
    expect_member("m38", "status", "'retired'");
}

CLAUSE(M8)
{
    found();
    resign("ada", "president"); /* stops no vote */
    expect_vote(TRACK("suspend") ABOUT("m38"), "m1 m2", "m3 bob", "rejected");
    expect_vote(TRACK("suspend") ABOUT("m38"), "m1 m2 bob", "m3", "accepted");
    REFUSED("author_not_active", propose("m38", "idea", TEXT_ONLY));
}

CLAUSE(M9)
{
    found();
    propose("m1", "out", TRACK("suspend-at-once") ABOUT("m38"));
    REFUSED("review_own", approve("m1", "out"));
    approve("ada", "out");
    wait_for(MOMENT);
    expect_member("m38", "status", "'suspended'");
}

CLAUSE(M11)
{
    found_and_meet();
    expect_vote(TRACK("suspend") ABOUT("m37"), "m1..m5", "", "accepted");
    expect_vote(TRACK("suspend") ABOUT("m38"), "m1..m5", "", "accepted");
    expect_vote(TRACK("lift-by-board") ABOUT("m37"), "m1..m3", "m4", "accepted");
    expect_vote(TRACK("lift") ABOUT("m38"), "m8..m13", "m1 m2", "rejected");
    expect_vote(TRACK("lift") ABOUT("m38"), "m8..m14", "m1 m2", "accepted");
    expect_member("m37", "status", "'active'");
    expect_member("m38", "status", "'active'");
}

CLAUSE(M12)
{
    found_and_meet();
    REFUSED("track_not_for_author", propose("m8", "cheap", CATEGORY("dues")));
    propose("bob", "dear", CATEGORY("dues"));
    decide("dear", "m1..m7", "");
    wait_for(MOMENT);
    decide("dear", "m1..m7", "m8..m15");
    expect_status("dear", "rejected");
}

CLAUSE(M13)
{
    found_and_meet();
    REFUSED("power_only_by_effect", act("m1", "group.add", "{'group':'wardens','members':['m8']}"));
    expect_vote(CATEGORY("board") EFFECTS("{'group.add':{'group':'wardens','members':['m8']}}"),
                "m1..m4", "", "accepted");
    expect_holders("wardens", "m8");
}

CLAUSE(M14)
{
    found();
    register_applicant("bob", "cy");
    wait_for(220 * DAY);
    propose("cy", "cy", TRACK("join"));
    approve("m7", "cy");
    wait_for(89 * DAY);
    REFUSED("seat_member_new", stand("cy", ELECTION));
    wait_for(2 * DAY);
    stand("cy", ELECTION);
    wait_for(28 * DAY);
    REFUSED("seat_member_new", propose("m1", "w", CATEGORY("board") EFFECTS(ADD("wardens", "cy"))));
    wait_for(2 * DAY);
    propose("m1", "w", CATEGORY("board") EFFECTS(ADD("wardens", "cy")));
}

CLAUSE(M15)
{
    found_and_meet();
    const char *weekly = ",'repeat':'weekly'";
    REFUSED("power_missing", act("m1", "meeting.call", MEETING, "weekly", time_in(DAY), weekly));
    act("ada", "meeting.call", MEETING, "weekly", time_in(DAY), weekly);
    unsigned long long later = time_in(2 * DAY);
    expect_vote(
        TEXT(CATEGORY("board") EFFECTS("{'meeting.update':{'id':'weekly','at':%llu}}"), later),
        "m1..m5", "", "accepted");
    wait_for(5 * DAY);
    expect_answer("meeting.get", "{'id':'weekly'}", "next", "%llu", later + 7 * DAY);
}

CLAUSE(M16)
{
    found();
    propose("m38", "petition", TRACK("special-meeting") EFFECTS("{'meeting.call':" MEETING "}"),
            "special", time_in(5 * DAY), "");
    approve("m38", "petition");
    expect_status("petition", "submitted at petition");
    approve("m37", "petition");
    wait_for(MOMENT);
    REFUSED("meeting_of_effect", act("ada", "meeting.cancel", "{'id':'special'}"));
}

CLAUSE(M17)
{
    found();
    propose("m1", "rules", CATEGORY("standing-rules"));
    meet("sudden", 2, "");
    expect_status("rules", "submitted at vote");
    meet("announced", 3, "");
    expect_status("rules", "voting at vote");
}

CLAUSE(M20)
{
    found_and_meet();
    propose("m38", "idea", TEXT_ONLY);
    vote("m1..m9", "abstain", "idea");
    decide("idea", "m37 m38", "m36");
    expect_result("idea", "passed 2/3");
    expect_vote(TEXT_ONLY, "m37", "m36", "rejected");
}

CLAUSE(M21)
{
    found_and_meet();
    expect_vote(CATEGORY("merger"), "m35..m38", "", "submitted at vote, stuck: no_quorum");
    expect_vote(CATEGORY("merger"), "m34..m38", "", "accepted");
}

CLAUSE(M24)
{
    found_and_begin_elections();
    stand("m1..m9", ELECTION);
    wait_for_step(ELECTION);
    vote("m1..m3", "['m3','m4','m5','m6','m7','m8','m9']", ELECTION);
    vote("m4 m5", "['m1','m2']", ELECTION);
    wait_for(27 * DAY);
    expect_holders("directors", "m1..m7");
    wait_for(DAY);
    expect_holders("directors", "m3..m9");
}

CLAUSE(M25)
{
    write_in("groups.directors", "excludes", "['president','secretary']");
    write_in("groups.president", "excludes", "['secretary']");
    found_and_begin_elections();
    REFUSED("seat_excluded", stand("ada", ELECTION));
    stand("m20", "election.secretary.1");
    REFUSED("seat_excluded", stand("m20", "election.president.1"));
}

CLAUSE(M26)
{
    found_and_begin_elections();
    nominate_by("m20", "m21 m22", ELECTION);
    act("m21", "proposal.withdraw", "{'id':'m21." ELECTION "'}");
    REFUSED("proposal_not_own", act("ada", "proposal.withdraw", "{'id':'m22." ELECTION "'}"));
    wait_for(32 * DAY);
    REFUSED("attached_not_now", stand("m23", ELECTION));
    expect_election(ELECTION, "seated", "['m22']");
}

CLAUSE(M27)
{
    found_and_begin_elections();
    stand("m20", "election.president.1");
    wait_for(100 * DAY);
    expect_holders("president", "m20");
    expect_holders("secretary", "bob");
}

CLAUSE(M28)
{
    found_and_meet();
    REFUSED("group_full", propose("m1", "eighth", TRACK("interim-director") ABOUT("m20")));
    resign("m7", "directors");
    expect_vote(TRACK("interim-director") ABOUT("m20"), "m1..m3", "", "accepted");
    expect_holders("directors", "m1..m6 m20");
    wait_for(YEAR - 60 * DAY);
    expect_election(ELECTION, "seats", "7");
}

CLAUSE(M31)
{
    found_and_meet();
    expect_vote(TRACK("recall") ABOUT("ada"), "m8..m12", "m1..m4", "accepted");
    expect_holders("president", "");
    expect_vote(TRACK("recall-by-leaders") ABOUT("m7"), "m1..m5", "", "rejected");
    expect_vote(TRACK("recall-by-leaders") ABOUT("m7"), "m1..m5 bob", "", "accepted");
    expect_holders("directors", "m1..m6");
}

CLAUSE(M32)
{
    found();
    static const char call[] = TRACK("board-meeting") EFFECTS("{'meeting.call':" MEETING "}");
    REFUSED("power_not_of_track", propose("m1", "all", call, "all", time_in(6 * DAY), ""));
    propose("m1", "call", call, "board", time_in(6 * DAY), OF_BOARD);
    approve("bob", "call");
    wait_for(MOMENT);
    expect_answer("meeting.get", "{'id':'board'}", "group", "'directors'");
}

CLAUSE(M33)
{
    found_and_meet();
    act("m4", "delegation.set", "{'to':'m1'}");
    expect_vote(CATEGORY("board"), "m1..m3", "", "submitted at board, stuck: no_quorum");
    act("m3 m4", "meeting.attend", "{'id':'board'}");
    expect_vote(CATEGORY("board"), "m1", "m2", "rejected");
    expect_vote(CATEGORY("board"), "m1 m2", "", "accepted");
}

CLAUSE(M35)
{
    found();
    propose("m1", "change", AMENDMENT, amended("", "title", "'New'"));
    approve("m1..m4", "change");
    expect_status("change", "submitted at endorsements");
    approve("m5", "change");
    wait_for(21 * DAY - HOUR);
    expect_status("change", "submitted at notice");
    wait_for(2 * HOUR);
    decide("change", "m1..m14", "m15..m21");
    expect_answer("constitution.get", "{}", "file.title", "'New'");
}
