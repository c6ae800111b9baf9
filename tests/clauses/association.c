/* An association under Robert's Rules of Order. It has 32 members, so its quorum is 7. */
#include "clauses/scenario.h"

static void found(void)
{
    admit("bob m1..m30");
    seat("president", "ada");
    seat("secretary", "bob");
    adopt("association");
}

static void move_and_second(const char *id, const char *fields)
{
    propose("m1", id, "%s", fields);
    approve("m2", id);
}

/* A motion needs a second. */
CLAUSE(B1)
{
    found();
    propose("m1", "seconded", TEXT_ONLY);
    propose("m1", "alone", TEXT_ONLY);
    object_to("ada", "seconded"); /* the president cannot prevent a second */
    approve("m2", "seconded");
    expect_status("seconded", "voting at vote");

    REFUSED("review_own", approve("m1", "alone"));
    REFUSED("poll_unknown", vote("m1", "yes", "alone"));
    wait_for(30 * DAY + 1);
    expect_status("alone", "rejected");
}

/* A majority or two thirds are of the votes cast, and a tie fails. */
CLAUSE(B3)
{
    found();
    move_and_second("won", TEXT_ONLY);
    vote("m10..m30", "abstain", "won");
    decide("won", "m1..m5", "m6..m9");
    expect_result("won", "passed 5/9");
    move_and_second("tied", TEXT_ONLY);
    decide("tied", "m1..m5", "m6..m10");
    expect_result("tied", "failed 5/10");

    move_and_second("enough", CATEGORY("suspend-rules"));
    decide("enough", "m1..m20", "m21..m30");
    expect_result("enough", "passed 20/30");
    move_and_second("short", CATEGORY("suspend-rules"));
    decide("short", "m1..m19", "m21..m30");
    expect_result("short", "failed 19/29");
}

/* Proxies count where the bylaws allow them: on motions, but not on the removal of an officer. */
CLAUSE(B5)
{
    found();
    act("m8..m9", "delegation.set", "{'to':'m1'}");
    move_and_second("motion", TEXT_ONLY);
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
    move_and_second("breaks-tie", TEXT_ONLY);
    vote("m1..m4", "yes", "breaks-tie");
    vote("m5..m8", "no", "breaks-tie");
    expect_answer("poll.get", "{'id':'breaks-tie-vote'}", "questions.0.verdict.support", "[4,8]");
    decide("breaks-tie", "ada", "");
    expect_result("breaks-tie", "passed 5/9");

    move_and_second("makes-tie", TEXT_ONLY);
    decide("makes-tie", "m1..m5", "m6..m9 ada");
    expect_result("makes-tie", "failed 5/10");

    move_and_second("twice", TEXT_ONLY);
    vote("ada", "yes", "twice");
    decide("twice", "m1..m3 ada", "m4..m7");
    expect_result("twice", "failed 4/8");
}

/* Officers serve for a term, and up to 90 days longer if no successor is elected. */
CLAUSE(B9)
{
    const uint64_t end = time_in(365 * DAY);
    found();
    REFUSED("group_no_open_seat", propose("m1", "early", TRACK("elect-president") ABOUT("m1")));
    wait_for(330 * DAY);
    propose("m1", "election", TRACK("elect-president") ABOUT("m1"));
    decide("election", "m1..m7", "ada");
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

/* Rescinding a decision needs two thirds. */
CLAUSE(B11)
{
    found();
    move_and_second("dues", TEXT_ONLY);
    decide("dues", "m1..m16", "m17..m30");
    REFUSED("replaces_needs_track", propose("m17", "easy", TRACK("motion") REPLACES("dues")));

    move_and_second("short", TRACK("rescind") REPLACES("dues"));
    decide("short", "m1..m19", "m21..m30");
    expect_result("short", "failed 19/29");
    expect_answer("proposal.get", "{'id':'dues'}", "standing.state", "'in_force'");

    move_and_second("enough", TRACK("rescind") REPLACES("dues"));
    decide("enough", "m1..m20", "m21..m30");
    expect_answer("proposal.get", "{'id':'dues'}", "standing.superseded_by", "'enough'");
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
    decide("appeal", "m1..m5", "ada m6..m8");
    expect_answer("comment.get", "{'comment':1}", "hidden", "null");

    propose("m1", "petition",
            EFFECTS("{'meeting.call':{'id':'special','title':'Dues','at':%llu,'for_ms':3600000}}"),
            time_in(30 * DAY));
    decide("petition", "m1..m5", "ada m6..m8");
    expect_answer("meeting.get", "{'id':'special'}", "origin", "'effect'");
    REFUSED("meeting_of_effect", act("ada", "meeting.cancel", "{'id':'special'}"));
}

/* Officers are elected by secret ballot. */
CLAUSE(B7)
{
    hide("tracks.elect-president.steps.0", "secret");
    found();
    wait_for(330 * DAY);
    propose("m1", "election", TRACK("elect-president") ABOUT("m1"));
    vote_hidden("m1..m5", "yes", "election");
    vote_hidden("ada bob", "no", "election");
    REFUSED("ballot_not_hidden", vote("m6", "yes", "election"));
    wait_for_opening("election");
    expect_result("election", "passed 5/7");
    wait_for(35 * DAY);
    expect_holders("president", "m1");
}
