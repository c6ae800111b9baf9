/* The constitution of Nix. The steering committee is m1 to m7, and three of its terms end after a
 * year. The board is ada, bob and cy. The voters are m1 to m20. */
#include "clauses/elections.h"

#define ELECTION "election.steering.1"

static void name_employers(void)
{
    affiliate("m17", "One");
    affiliate("m18", "Two");
    affiliate("m19", "Three");
}

static void found_with_board(const char *board)
{
    admit("bob cy dee officer m1..m20");
    seat_for("steering", "m1..m3", YEAR);
    seat("steering", "m4..m7");
    seat("board", board);
    seat("election-committee", "officer");
    seat("voters", "m1..m20");
    adopt("further/nix");
    name_employers();
}

static void found(void)
{
    found_with_board("ada bob cy");
}

static void found_and_begin_election(void)
{
    found();
    wait_for(YEAR - 42 * DAY + 10);
}

/* Lets members stand, each under a proposal with their id and with these endorsers. */
static void endorse(const char *candidates, const char *endorsers)
{
    answer_foreach (name, stage_names(candidates), "") {
        const char *id = answer_text(name, "");
        propose(id, id, MAIN(ELECTION));
        approve(id, id);
        approve(endorsers, id);
    }
}

/* Expects that a proposal fails with the votes of `too_few`, and passes with those of `enough`. */
static void expect_needs(const char *fields, const char *too_few, const char *enough)
{
    propose("m1", "short", "%s", fields);
    decide("short", too_few, "");
    expect_status("short", "rejected");
    propose("m1", "enough", "%s", fields);
    decide("enough", enough, "");
    expect_status("enough", "accepted");
}

CLAUSE(X1)
{
    found();
    resign("m6 m7", "steering");
    expect_needs(TEXT_ONLY, "m1..m3", "m1..m4");
}

CLAUSE(X2)
{
    found();
    propose("m1", "four", CATEGORY("amendment") AMENDMENT, amended("", "title", "'New'"));
    decide("four", "m1..m4 ada bob cy", "m5..m7");
    expect_status("four", "rejected");
    propose("m1", "five", CATEGORY("amendment") AMENDMENT, amended("", "title", "'New'"));
    decide("five", "m1..m5", "m6 m7 ada bob cy");
    expect_answer("constitution.get", "{}", "file.title", "'New'");
}

CLAUSE(X3)
{
    found();
    const char *change = amended("groups.board", "seats", "3");
    propose("m1", "refused", CATEGORY("amendment-about-board") AMENDMENT, change);
    decide("refused", "m1..m7 ada", "bob cy");
    expect_status("refused", "rejected");
    propose("m1", "agreed", CATEGORY("amendment-about-board") AMENDMENT, change);
    decide("agreed", "m1..m5 ada bob", "cy");
    expect_answer("group.get", "{'group':'board'}", "seats", "3");
}

CLAUSE(X4)
{
    found();
    propose("ada", "refused", CATEGORY("shared-policy"));
    propose("ada", "agreed", CATEGORY("shared-policy"));
    vote("m1..m7", "yes", "refused");
    decide("agreed", "m1..m4", "");
    wait_for(1);
    vote("ada bob", "no", "refused");
    decide("agreed", "ada bob", "cy");
    expect_status("refused", "rejected");
    expect_status("agreed", "accepted");
}

CLAUSE(X5)
{
    found();
    expect_needs(EFFECTS(ADD("moderators", "dee")), "m1..m3", "m1..m4");
    expect_member("dee", "powers", "['moderate']");
    propose("m1", "back", EFFECTS("{'group.remove':{'group':'moderators','members':['dee']}}"));
    decide("back", "m1..m4", "");
    expect_member("dee", "powers", "[]");
}

CLAUSE(X7)
{
    found();
    expect_needs(TRACK("ban") ABOUT("m20"), "m1..m3", "m1..m4");
    propose("m1", "poll", CATEGORY("values"));
    REFUSED("member_not_on_roll", vote("m20", "no", "poll"));
}

CLAUSE(X8)
{
    found();
    propose("ada", "four", TRACK("appoint-to-board") ABOUT("m20"));
    propose("ada", "three", TRACK("appoint-to-board") ABOUT("dee"));
    vote("ada bob cy", "yes", "four");
    decide("three", "ada bob", "cy");
    object_to("m1..m4", "four");
    object_to("m1..m3", "three");
    expect_holders("board", "ada bob cy");
    wait_for(7 * DAY + 2);
    expect_holders("board", "ada bob cy dee");
}

static void renew(const char *member, const char *objectors)
{
    propose(member, member, TRACK("renew-on-board") ABOUT("%s"), member);
    decide(member, "ada bob", "cy");
    object_to(objectors, member);
}

CLAUSE(X9)
{
    seat_for("board", "ada bob cy", 100 * DAY);
    found_with_board("");
    renew("ada", "m1..m4");
    renew("bob", "m1..m5");
    decide("bob", "ada bob cy", "");
    renew("cy", "m1..m5");
    decide("cy", "ada bob", "");
    wait_for(70 * DAY);
    expect_holders("board", "ada bob");
}

CLAUSE(X10)
{
    found();
    propose("m1", "out", TRACK("remove-from-board") ABOUT("cy"));
    REFUSED("member_not_on_roll", vote("m1", "yes", "out"));
    decide("out", "ada bob", "cy");
    expect_holders("board", "ada bob");
    expect_answer("ballot.get", "{'poll':'out-vote','member':'cy'}", "answers.0.a", "'no'");
}

CLAUSE(X11)
{
    found();
    expect_needs(TRACK("remove-from-steering") ABOUT("m7"), "m1..m4", "m1..m5");
    expect_holders("steering", "m1..m6");
}

CLAUSE(X12)
{
    found();
    expect_needs(EFFECTS(ADD("election-committee", "dee")), "m1..m4", "m1..m5");
    expect_holders("election-committee", "officer dee");
}

CLAUSE(X14)
{
    found_and_begin_election();
    act("officer", "group.add", "{'group':'voters','members':['officer']}");
    REFUSED("seat_excluded", propose("officer", "officer", MAIN(ELECTION)));
    endorse("m8", "m17..m19");
    REFUSED("seat_excluded", propose("m1", "candidate", EFFECTS(ADD("election-committee", "m8"))));
    REFUSED("seat_excluded", propose("m1", "holder", EFFECTS(ADD("election-committee", "m4"))));
}

CLAUSE(X16)
{
    found();
    REFUSED("power_missing", act("m1", "group.add", "{'group':'voters','members':['dee']}"));
    act("officer", "group.add", "{'group':'voters','members':['dee']}");
    propose("m1", "poll", CATEGORY("values"));
    vote("dee", "yes", "poll");
    REFUSED("member_not_on_roll", vote("cy", "yes", "poll"));
}

CLAUSE(X17)
{
    found_and_begin_election();
    affiliate("m9", "One");
    endorse("m8 m9", "m17..m19");
    expect_status("m8", "submitted at conduct");
    expect_status("m9", "submitted at endorsements"); /* m9 and m17 have one employer */
    REFUSED("track_not_for_author", propose("dee", "dee", MAIN(ELECTION)));
}

CLAUSE(X18)
{
    found_and_begin_election();
    resign("m7", "steering");
    endorse("m8 m9", "m17..m19");
    object_to("m1..m3", "m8");
    object_to("m1..m4", "m9"); /* two thirds of the six who serve */
    wait_for(21 * DAY);
    expect_status("m9", "rejected");
    vote("m1", "['m8','none']", ELECTION);
}

CLAUSE(X19)
{
    found_and_begin_election();
    endorse("m8..m11", "m17..m19");
    wait_for(21 * DAY);
    vote("m1..m20", "['m8','m9','m10','m11','none']", ELECTION);
    wait_for(20 * DAY);
    expect_holders("steering", "m1..m7");
    wait_for(DAY);
    expect_holders("steering", "m4..m10");
    wait_for(YEAR - 42 * DAY);
    expect_election("election.steering.2", "seats", "4");
}

CLAUSE(X20)
{
    admit("m1..m20");
    seat("steering", "m1..m7");
    seat("voters", "m1..m20");
    adopt("further/nix");
    wait_for(2 * YEAR - 42 * DAY + 10);
    name_employers();
    endorse("m1..m6 m8", "m17..m19");
    wait_for(21 * DAY);
    vote("m1..m20", "['m1','m2','m3','m4','m5','m6','m8','none']", ELECTION);
    wait_for(2 * YEAR - 21 * DAY);
    REFUSED("seat_terms_served", propose("m1", "third", MAIN("election.steering.2")));
    propose("m8", "second", MAIN("election.steering.2"));
}

CLAUSE(X22)
{
    found_and_begin_election();
    affiliate("m8 m9", "Acme");
    endorse("m8..m11", "m17..m19");
    wait_for(21 * DAY);
    vote("m1..m20", "['m8','m9','m10','m11','none']", ELECTION);
    wait_for(21 * DAY);
    expect_holders("steering", "m4..m8 m10 m11");
}

CLAUSE(X25)
{
    found();
    resign("m1..m3", "steering");
    wait_for(DAY);
    expect_running("steering", "null");
    resign("m4", "steering");
    wait_for(1);
    expect_election(ELECTION, "seats", "4");
}

CLAUSE(X26)
{
    found();
    resign("m3", "steering");
    expect_needs(TRACK("special-election"), "m4..m6", "m4..m7");
    wait_for(MOMENT);
    endorse("m8", "m17..m19");
    wait_for(21 * DAY);
    vote("m1..m20", "['m8','none']", ELECTION);
    wait_for(YEAR - 36 * DAY); /* a day before the term of m3 would have ended */
    expect_holders("steering", "m1 m2 m4..m8");
    wait_for(2 * DAY);
    expect_holders("steering", "m4..m7");
}

CLAUSE(X27)
{
    found();
    resign("m6 m7", "steering");
    expect_needs(TRACK("reelection"), "m1", "m1 m2"); /* with the two vacant seats, four */
    wait_for(1);
    expect_election(ELECTION, "seats", "7");
    endorse("m8..m14", "m17..m19");
    wait_for(21 * DAY + MOMENT);
    vote("m1..m20", "['m8','m9','m10','m11','m12','m13','m14','none']", ELECTION);
    expect_holders("steering", "m1..m5");
    wait_for(15 * DAY);
    expect_holders("steering", "m8..m14");
    wait_for(YEAR - 80 * DAY);
    expect_election("election.steering.2", "seats", "3");
}

CLAUSE(X28)
{
    found();
    propose("m1", "short", CATEGORY("values"));
    decide("short", "m1..m17", "m18 m19");
    expect_result("short", "failed 17/19");
    propose("m1", "enough", CATEGORY("values"));
    decide("enough", "m1..m18", "m19 m20");
    expect_result("enough", "passed 18/20");
}

CLAUSE(X29)
{
    found();
    expect_needs(CATEGORY("values-wording"), "m1..m6", "m1..m7");
    resign("m7", "steering");
    propose("m1", "vacant", CATEGORY("values-wording"));
    decide("vacant", "m1..m6", "");
    expect_status("vacant", "rejected");
}
