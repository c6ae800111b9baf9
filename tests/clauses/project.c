/* The voting process of the Apache Software Foundation. fay commits, but is not on the PMC. */
#include "clauses/scenario.h"

#define VETO "'a':'no','veto':true,'why':'It loses data when the disk is full, as the test shows'"

static void found(void)
{
    admit("bob cy dee eve fay");
    seat("pmc", "ada bob cy dee eve");
    seat("committers", "ada bob cy dee eve fay");
    seat("pmc-chair", "ada");
    adopt("project");
}

/* Proposes a change of the code, which an objection takes to a vote. */
static void dispute(const char *author, const char *id)
{
    propose(author, id, CATEGORY("code"));
    object_to("eve", id);
    expect_status(id, "voting at vote");
}

/* A majority decides procedural matters, without a quorum. */
CLAUSE(A1)
{
    found();
    propose("fay", "lonely", CATEGORY("procedure"));
    decide("lonely", "bob", "");
    expect_result("lonely", "passed 1/1");

    propose("fay", "tied", CATEGORY("procedure"));
    REFUSED("veto_not_taken", vote_with("cy", VETO, "tied"));
    decide("tied", "bob", "cy");
    expect_result("tied", "failed 1/2");
}

/* Only the votes of the PMC bind. */
CLAUSE(A2)
{
    found();
    propose("ada", "quiet", CATEGORY("code"));
    REFUSED("review_group", object_to("fay", "quiet"));
    dispute("fay", "patch");
    REFUSED("member_not_on_roll", vote("fay", "yes", "patch"));
    comment("fay", "comment", "patch");
    REFUSED("power_only_by_effect", act("ada", "group.add", "{'group':'pmc','members':['fay']}"));
    decide("patch", "bob cy dee", "");
    expect_result("patch", "passed 3/3");
}

/* A release needs three +1, and more +1 than -1. */
CLAUSE(A4)
{
    found();
    propose("fay", "few", CATEGORY("release"));
    decide("few", "ada bob", "");
    expect_status("few", "rejected");

    propose("fay", "contested", CATEGORY("release"));
    REFUSED("veto_not_taken", vote_with("eve", VETO, "contested"));
    decide("contested", "ada bob cy", "dee eve");
    expect_status("contested", "accepted");

    propose("ada", "fay", TRACK("new-pmc-member") ABOUT("fay"));
    decide("fay", "ada bob cy", "");
    propose("fay", "tied", CATEGORY("release"));
    decide("tied", "ada bob cy", "dee eve fay");
    expect_status("tied", "rejected");
}

/* One -1 with a justification is a veto, until its voter withdraws it. */
CLAUSE(A5)
{
    found();
    dispute("fay", "vetoed");
    REFUSED("justification_short", vote_with("eve", "'a':'no','veto':true,'why':'No'", "vetoed"));
    vote_with("eve", VETO, "vetoed");
    decide("vetoed", "ada bob cy dee", "");
    expect_result("vetoed", "rejected_by_veto 4/5");

    dispute("fay", "explained");
    vote_with("eve", VETO, "explained");
    wait_for(DAY);
    vote("eve", "abstain", "explained");
    decide("explained", "ada bob cy dee", "");
    expect_result("explained", "passed 4/4");
}

/* Nobody can override a veto. */
CLAUSE(A6)
{
    found();
    REFUSED("category_of_other_track",
            propose("ada", "patch", CATEGORY("code") TRACK("procedure")));
    dispute("ada", "patch");
    vote("ada bob cy dee", "yes", "patch");
    REFUSED("poll_binding", act("ada", "poll.close", "{'id':'patch-vote'}"));
    vote_with("eve", VETO, "patch");
    wait_for_count("patch");

    REFUSED("track_without_managers",
            act("ada", "proposal.move", "{'id':'patch','to':'enact','why':'I am the chair'}"));
    REFUSED("proposal_stage",
            act("ada", "proposal.revise", "{'id':'patch','category':'procedure'}"));
    REFUSED("straw_field", act("ada", "poll.open",
                               "{'id':'again','title':'Again','open_for_ms':60000,'questions':"
                               "[{'id':'patch','proposal':'patch','policy':'majority'}]}"));
    expect_status("patch", "rejected");
}

/* Silence for 72 hours is consent, and an objection leads to a vote. */
CLAUSE(A7)
{
    found();
    propose("fay", "quiet", CATEGORY("code"));
    propose("fay", "loud", CATEGORY("code"));
    expect_todo("eve", "review", "quiet loud");
    approve("ada bob cy dee eve", "quiet"); /* which does not shorten the time */
    wait_for(72 * HOUR);
    expect_status("quiet", "submitted at lazy");
    object_to("eve", "loud");
    wait_for(2);
    expect_status("quiet", "accepted");
    expect_status("loud", "voting at vote");

    propose("fay", "unread", CATEGORY("code"));
    wait_for(72 * HOUR + 2);
    expect_status("unread", "accepted");
}

/* A vote is open for 72 hours. */
CLAUSE(A8)
{
    found();
    propose("bob", "v1", CATEGORY("release"));
    vote("ada bob cy", "yes", "v1"); /* a majority, which does not end the vote */
    REFUSED("poll_binding", act("bob", "poll.close", "{'id':'v1-vote'}"));
    wait_for(72 * HOUR);
    vote("dee", "no", "v1");
    wait_for(1);
    REFUSED("poll_not_open", vote("eve", "no", "v1"));
    expect_result("v1", "passed 3/4");
}

/* The release manager calls the vote, and can cancel it. */
CLAUSE(A9)
{
    found();
    propose("fay", "rc1", CATEGORY("release"));
    expect_status("rc1", "voting at vote");
    vote("ada bob cy", "yes", "rc1");
    REFUSED("not_manager", reject("ada", "rc1"));
    reject("fay", "rc1");
    expect_result("rc1", "cancelled 3/3");
    expect_status("rc1", "rejected");

    propose("fay", "rc2", CATEGORY("release"));
    decide("rc2", "ada bob cy", "");
    expect_status("rc2", "accepted");
}
