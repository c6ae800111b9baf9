/* The bylaws of Arch Linux's Trusted Users. There are 100: ada, and m1 to m99. */
#include "clauses/scenario.h"

static void found(void)
{
    admit("m1..m99");
    adopt("further/arch");
}

/* Expects that the discussion lasts so many days, and waits for the vote. */
static void discuss(const char *id, unsigned days)
{
    wait_for(days * DAY - HOUR);
    expect_status(id, "submitted at discussion");
    wait_for(HOUR + 2);
    expect_status(id, "voting at vote");
}

CLAUSE(T1)
{
    found();
    propose("ada", "idea", TEXT_ONLY);
    REFUSED("poll_unknown", vote("m1", "yes", "idea"));
    discuss("idea", 5);
    vote("m1..m99", "yes", "idea");
    wait_for(7 * DAY - HOUR);
    vote("ada", "abstain", "idea");
    wait_for(HOUR);
    expect_status("idea", "accepted");
}

CLAUSE(T2)
{
    found();
    propose("ada", "thin", TEXT_ONLY);
    propose("ada", "quorate", TEXT_ONLY);
    discuss("thin", 5);
    vote("m2..m65", "abstain", "thin");
    vote("m2..m66", "abstain", "quorate");
    vote("m1", "yes", "thin");
    decide("quorate", "m1", "");
    expect_result("thin", "no_quorum 1/1");
    expect_result("quorate", "passed 1/1");
}

CLAUSE(T3)
{
    found();
    propose("ada", "tied", TEXT_ONLY);
    propose("ada", "won", TEXT_ONLY);
    discuss("tied", 5);
    vote("m1..m34", "yes", "won");
    vote("m35..m67", "no", "won");
    decide("tied", "m1..m33", "m34..m66");
    expect_status("tied", "rejected");
    expect_status("won", "accepted");
}

CLAUSE(T5)
{
    found();
    propose("ada", "ignored", TEXT_ONLY);
    propose("ada", "noticed", TEXT_ONLY);
    discuss("ignored", 5);
    decide("ignored", "m1..m40", "");
    discuss("ignored", 5);
    vote("m1..m66", "yes", "noticed");
    decide("ignored", "m1..m40", "");
    expect_status("ignored", "rejected");
    expect_status("noticed", "accepted");
}

CLAUSE(T7)
{
    found();
    register_applicant("m1", "bob");
    propose("bob", "bob", TRACK("addition"));
    approve("m1", "bob");
    expect_status("bob", "submitted at sponsors");
    approve("m2", "bob");
    discuss("bob", 14);
    decide("bob", "m1..m34", "m35..m66");
    expect_member("bob", "status", "'active'");
}

CLAUSE(T8)
{
    found();
    propose("m1", "out", TRACK("removal") ABOUT("ada"));
    expect_status("out", "submitted at second");
    approve("m2", "out");
    comment("ada", "comment", "out");
    discuss("out", 7);
    REFUSED("member_not_on_roll", vote("ada", "no", "out"));
    decide("out", "m1..m74", ""); /* 75 % of 99 are 74.25 */
    discuss("out", 7);
    decide("out", "m1..m38", "m39..m75");
    expect_member("ada", "status", "'retired'");
}

CLAUSE(T9)
{
    found();
    propose("m1", "out", TRACK("removal-of-inactive") ABOUT("ada"));
    discuss("out", 3);
    vote("m1..m65", "yes", "out"); /* 66 % of 99 are 65.34 */
    wait_for(5 * DAY);
    discuss("out", 3);
    decide("out", "m1..m66", "");
    expect_member("ada", "status", "'retired'");
}

CLAUSE(T11)
{
    found();
    propose("m1", "thin", AMENDMENT, amended("", "title", "'Second'"));
    propose("m1", "quorate", AMENDMENT, amended("", "title", "'Third'"));
    discuss("thin", 5);
    settle("thin", "m1..m74", "");
    decide("quorate", "m1..m38", "m39..m75");
    expect_result("thin", "no_quorum 74/74");
    expect_answer("constitution.get", "{}", "file.title", "'Third'");
}
