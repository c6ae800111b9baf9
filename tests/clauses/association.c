/* An association under Robert's Rules of Order. It has 32 members, so its quorum is 7. */
#include "clauses/elections.h"

/* The first of December 2026, which is six weeks before the first meeting. */
#define FIRST_OF_DECEMBER_MS UINT64_C(1796083200000)

#define ELECTION "election.president.1"

static void found(void)
{
    stage_run_until(FIRST_OF_DECEMBER_MS);
    admit("bob m1..m30");
    seat("president", "ada");
    seat("secretary", "bob");
    seat("committee", "m28..m30");
    adopt("association");
}

/* Waits for the next regular meeting, unless one is running. */
static void meet(void)
{
    uint64_t at_ms = answer_u64(stage_ask("meeting.get", "{'id':'regular'}"), "next");
    wait_for((at_ms > time_in(0) ? at_ms - time_in(0) : 0) + MOMENT);
    act("ada", "meeting.attend", "{'id':'regular'}");
}

static void move_and_second(const char *id, const char *fields)
{
    propose("m1", id, "%s", fields);
    approve("m2", id);
    wait_for(MOMENT);
}

static void give_notice(const char *id, const char *fields)
{
    move_and_second(id, fields);
    wait_for(10 * DAY);
}

static void bring_to_debate(const char *id, const char *fields)
{
    give_notice(id, fields);
    meet();
    take_up("ada", "regular", id);
}

static void bring_to_vote(const char *id, const char *fields)
{
    bring_to_debate(id, fields);
    put_to_vote("ada", "regular", id);
}

/* Attaches a motion to `main`, and seconds it. Its text is its id. */
static void attach_seconded(const char *who, const char *id, const char *track)
{
    attach(who, id, "main", track);
    approve("m2", id);
    wait_for(MOMENT);
}

/* Waits for the election of the president, and until its vote between these members opens. */
static void nominate_for_president(const char *who)
{
    wait_for((365 - 42) * DAY + MOMENT);
    stand(who, ELECTION);
    wait_for(14 * DAY + MOMENT);
}

/* A motion needs a second. */
CLAUSE(B1)
{
    found();
    propose("m1", "seconded", TEXT_ONLY);
    propose("m1", "alone", TEXT_ONLY);
    object_to("ada", "seconded"); /* the president cannot prevent a second */
    approve("m2", "seconded");
    expect_status("seconded", "submitted at notice");

    REFUSED("review_own", approve("m1", "alone"));
    wait_for(30 * DAY + 1);
    expect_status("alone", "rejected");
}

/* An amendment is voted on before the motion, and changes its text. */
CLAUSE(B2)
{
    found();
    bring_to_debate("main", TEXT_ONLY);
    wait_for(19 * MINUTE);
    attach_seconded("m3", "dearer", "amend-motion");
    REFUSED("attached_locks", act("m1", "proposal.withdraw", "{'id':'main'}"));
    wait_for(2 * MINUTE);
    REFUSED("poll_unknown", vote("m1", "yes", "main"));
    settle("dearer", "m3..m7", "m1 m2");
    expect_proposal("main", "body", "'dearer'");

    attach_seconded("m4", "cheaper", "amend-motion");
    settle("cheaper", "m4..m6", "m7..m10");
    put_to_vote("ada", "regular", "main");
    settle("main", "m1..m7", "");
    expect_status("main", "accepted");
    expect_proposal("main", "body", "'dearer'");
}

/* A majority or two thirds are of the votes cast, and a tie fails. */
CLAUSE(B3)
{
    found();
    bring_to_vote("won", TEXT_ONLY);
    vote("m10..m30", "abstain", "won");
    decide("won", "m1..m5", "m6..m9");
    expect_result("won", "passed 5/9");
    bring_to_vote("tied", TEXT_ONLY);
    decide("tied", "m1..m5", "m6..m10");
    expect_result("tied", "failed 5/10");

    bring_to_vote("enough", CATEGORY("suspend-rules"));
    decide("enough", "m1..m20", "m21..m30");
    expect_result("enough", "passed 20/30");
    bring_to_vote("short", CATEGORY("suspend-rules"));
    decide("short", "m1..m19", "m21..m30");
    expect_result("short", "failed 19/29");
}

/* The quorum is of those present, whether they vote or not. */
CLAUSE(B4)
{
    found();
    give_notice("thin", TEXT_ONLY);
    bring_to_vote("quorate", TEXT_ONLY);
    act("m1..m6", "meeting.attend", "{'id':'regular'}");
    decide("quorate", "m1 m2", "m3");
    expect_status("quorate", "accepted");

    act("m6", "meeting.attend", "{'id':'regular','leave':true}");
    take_up("ada", "regular", "thin");
    put_to_vote("ada", "regular", "thin");
    decide("thin", "ada m1..m5", "");
    expect_result("thin", "no_quorum 6/6");
    expect_status("thin", "submitted at debate");
}

/* Proxies count where the bylaws allow them: on motions, but not on the removal of an officer. */
CLAUSE(B5)
{
    found();
    act("m8..m9", "delegation.set", "{'to':'m1'}");
    bring_to_vote("motion", TEXT_ONLY);
    decide("motion", "m1..m3", "m4..m7");
    expect_result("motion", "passed 5/9");

    move_and_second("removal", TRACK("remove-officer") ABOUT("bob"));
    decide("removal", "m1..m4", "m5..m7"); /* with the proxies, 6 of 9 would pass */
    expect_result("removal", "failed 4/7");
}

/* The chair votes when that changes the result, and has only one vote. */
CLAUSE(B6)
{
    found();
    bring_to_vote("breaks-tie", TEXT_ONLY);
    vote("m1..m4", "yes", "breaks-tie");
    vote("m5..m8", "no", "breaks-tie");
    expect_answer("poll.get", "{'id':'breaks-tie-vote'}", "questions.0.verdict.support", "[4,8]");
    decide("breaks-tie", "ada", "");
    expect_result("breaks-tie", "passed 5/9");

    bring_to_vote("makes-tie", TEXT_ONLY);
    decide("makes-tie", "m1..m5", "m6..m9 ada");
    expect_result("makes-tie", "failed 5/10");

    bring_to_vote("twice", TEXT_ONLY);
    vote("ada", "yes", "twice");
    decide("twice", "m1..m3 ada", "m4..m7");
    expect_result("twice", "failed 4/8");
}

/* A majority elects. If no candidate has one, the members vote again. */
CLAUSE(B8)
{
    found();
    nominate_for_president("m1..m3");
    vote("m1 m4..m7", "['m1']", ELECTION);
    vote("m2 m8..m10", "['m2']", ELECTION);
    vote("m3 m11", "['m3']", ELECTION); /* 5 of 11 are the most, but no majority */
    wait_for(7 * DAY + MOMENT);
    expect_status(ELECTION, "voting at vote");
    vote("m1 m4..m7", "['m1']", ELECTION);
    vote("m2 m3 m8..m11", "['m2']", ELECTION);
    wait_for(22 * DAY);
    expect_holders("president", "m2");
}

/* Officers serve for a term, and up to 90 days longer if no successor is elected. */
CLAUSE(B9)
{
    const uint64_t end = FIRST_OF_DECEMBER_MS + 365 * DAY;
    found();
    nominate_for_president("ada m1");
    vote("m1..m7", "['m1']", ELECTION);
    wait_for(end - time_in(0));
    expect_holders("president", "ada");
    wait_for(1);
    expect_holders("president", "m1");
    REFUSED("power_missing", act("ada", "group.add", "{'group':'committee','members':['bob']}"));

    wait_for(90 * DAY - 1);
    expect_holders("secretary", "bob");
    wait_for(1);
    expect_holders("secretary", "");
}

/* The members refer a motion to a committee, postpone it, or close its debate, each by a vote. */
CLAUSE(B10)
{
    found();
    bring_to_debate("main", TEXT_ONLY);
    REFUSED("track_without_managers",
            act("ada", "proposal.move", "{'id':'main','to':'vote','why':'Enough'}"));
    attach_seconded("m3", "study", "refer");
    settle("study", "m3..m7", "m1 m2");
    expect_status("main", "submitted at committee");
    approve("m28 m29", "main");
    take_up("ada", "regular", "main");

    attach_seconded("m3", "later", "postpone");
    settle("later", "m3..m7", "m1 m2");
    expect_proposal("main", "step.state", "'postponed'");
    act("m1", "proposal.repeat", "{'id':'main'}");
    approve("m2", "main");
    wait_for(10 * DAY + MOMENT); /* it needs a new notice */
    meet();
    take_up("ada", "regular", "main");

    attach_seconded("m3", "too-few", "close-debate");
    settle("too-few", "m1..m5", "m6..m8");
    expect_status("main", "submitted at debate");
    attach_seconded("m3", "enough", "close-debate");
    settle("enough", "m1..m6", "m7..m9");
    expect_status("main", "voting at vote");
}

/* Rescinding a decision needs two thirds. */
CLAUSE(B11)
{
    found();
    bring_to_vote("dues", TEXT_ONLY);
    decide("dues", "m1..m16", "m17..m30");
    REFUSED("replaces_needs_track", propose("m17", "easy", TRACK("motion") REPLACES("dues")));

    bring_to_vote("short", TRACK("rescind") REPLACES("dues"));
    decide("short", "m1..m19", "m21..m30");
    expect_result("short", "failed 19/29");
    expect_proposal("dues", "standing.state", "'in_force'");

    bring_to_vote("enough", TRACK("rescind") REPLACES("dues"));
    decide("enough", "m1..m20", "m21..m30");
    expect_proposal("dues", "standing.superseded_by", "'enough'");
}

/* The members overrule the chair, and call a meeting that the chair cannot cancel. */
CLAUSE(B12)
{
    found();
    propose("m1", "criticism", TEXT_ONLY);
    comment("m1", "comment", "criticism");
    act("ada", "comment.hide", "{'comment':1,'reason':'Out of order'}");
    REFUSED("power_missing", act("m1", "comment.unhide", "{'comment':1}"));
    move_and_second("appeal", EFFECTS("{'comment.unhide':{'comment':1}}"));
    meet();
    act("bob", "meeting.attend", "{'id':'regular'}");
    take_up("bob", "regular", "appeal");
    put_to_vote("bob", "regular", "appeal");
    decide("appeal", "m1..m5", "ada m6..m8");
    expect_answer("comment.get", "{'comment':1}", "hidden", "null");

    propose("m1", "petition",
            EFFECTS("{'meeting.call':{'id':'special','title':'Dues','at':%llu,'for_ms':3600000}}"),
            time_in(30 * DAY));
    approve("m1..m9", "petition");
    wait_for(MOMENT);
    expect_status("petition", "submitted at petition");
    approve("m10", "petition");
    wait_for(MOMENT);
    expect_answer("meeting.get", "{'id':'special'}", "origin", "'effect'");
    REFUSED("meeting_of_effect", act("ada", "meeting.cancel", "{'id':'special'}"));
}

/* Officers are elected by secret ballot. */
CLAUSE(B7)
{
    hide("policies.election", "secret");
    found();
    nominate_for_president("ada m1");
    vote_hidden("m1..m5", "['m1']", ELECTION);
    vote_hidden("ada bob", "['ada']", ELECTION);
    REFUSED("ballot_not_hidden", vote("m6", "['m1']", ELECTION));
    wait_for_opening(ELECTION);
    expect_result(ELECTION, "passed: m1");
    wait_for(22 * DAY);
    expect_holders("president", "m1");
}
