/* The RFC process of the Rust project. gus belongs to no team. */
#include "clauses/scenario.h"

#define LANG "ada bob cy m1..m4"

static void found(void)
{
    admit("bob cy dee eve gus m1..m4");
    seat("lang", LANG);
    seat("compiler", "dee eve");
    seat("council", "ada dee");
    seat("moderators", "ada");
    adopt("rust");
}

/* gus submits an RFC to the language team, and bob moves to merge it. */
static void bring_to_sign_off(const char *id, const char *fields)
{
    const char *motion = TEXT("merge-%s", id);
    propose("gus", id, CATEGORY("T-lang") "%s", fields);
    attach("bob", motion, id, "lang-merge");
    approve("bob", motion);
    wait_for(2);
    expect_status(id, "submitted at sign-off");
}

static void bring_to_final_comments(const char *id, const char *fields)
{
    bring_to_sign_off(id, fields);
    approve("ada bob cy m1 m2", id);
    expect_status(id, "submitted at final-comments");
}

/* The team signs off on a motion, and its final comment period passes. */
static void carry(const char *motion)
{
    approve("ada bob cy m1 m2", motion);
    wait_for(10 * DAY + 3);
}

/* Anybody submits an RFC, and its label routes it to a team. */
CLAUSE(R1)
{
    found();
    register_applicant("gus", "newcomer");
    propose("newcomer", "linker", CATEGORY("T-compiler"));
    REFUSED("category_unknown", propose("gus", "lost", CATEGORY("T-nobody")));
    attach("dee", "merge", "linker", "compiler-merge");
    approve("dee", "merge");
    wait_for(2);
    expect_todo("eve", "review", "linker");
    expect_todo("bob", "review", "");
    REFUSED("review_group", approve("bob", "linker"));
}

/* A team member moves to merge, close or postpone. */
CLAUSE(R2)
{
    found();
    bring_to_sign_off("good", "");
    propose("gus", "bad", CATEGORY("T-lang"));
    REFUSED("track_not_for_author", attach("gus", "own", "bad", "lang-merge"));
    REFUSED("track_not_for_author", attach("dee", "foreign", "bad", "lang-close"));
    attach("cy", "close", "bad", "lang-close");
    expect_status("bad", "submitted at debate");
    carry("close");
    expect_status("bad", "rejected");
}

/* The sign-off needs a majority of the team, and at most two who are missing. */
CLAUSE(R3)
{
    found();
    bring_to_sign_off("syntax", "");
    approve("ada bob cy m1", "syntax"); /* 4 of 7, but 3 are missing */
    expect_status("syntax", "submitted at sign-off");
    approve("m2", "syntax");
    expect_status("syntax", "submitted at final-comments");

    propose("gus", "linker", CATEGORY("T-compiler"));
    attach("dee", "merge", "linker", "compiler-merge");
    approve("dee", "merge");
    wait_for(2);
    approve("dee", "linker"); /* only 1 is missing, but 1 of 2 is no majority */
    expect_status("linker", "submitted at sign-off");
}

/* Only the concerns of the team block. */
CLAUSE(R5)
{
    found();
    bring_to_final_comments("disliked", "");
    bring_to_final_comments("blocked", "");
    comment("dee", "concern", "disliked");
    comment("m4", "concern", "blocked");
    wait_for(10 * DAY + 2);
    expect_status("disliked", "accepted");
    expect_status("blocked", "submitted at final-comments");
}

/* Only the member who raised a concern resolves it. */
CLAUSE(R6)
{
    found();
    bring_to_final_comments("syntax", "");
    comment("cy", "concern", "syntax");
    REFUSED("comment_not_managed", act("gus", "comment.resolve", "{'comment':1}"));
    REFUSED("comment_not_managed", act("ada", "comment.resolve", "{'comment':1}"));
    act("ada", "comment.hide", "{'comment':1,'reason':'In the way'}");
    wait_for(70 * DAY);
    expect_status("syntax", "submitted at final-comments");
    act("cy", "comment.resolve", "{'comment':1}");
    wait_for(10 * DAY + 2);
    expect_status("syntax", "accepted");
}

/* The final comment period lasts ten days, and a new argument restarts it. */
CLAUSE(R7)
{
    found();
    bring_to_final_comments("syntax", "");
    wait_for(9 * DAY);
    comment("cy", "concern", "syntax");
    wait_for(3 * DAY);
    act("cy", "comment.resolve", "{'comment':1}");
    wait_for(10 * DAY);
    expect_status("syntax", "submitted at final-comments");
    wait_for(2);
    expect_status("syntax", "accepted");
}

/* A quiet final comment period accepts the RFC, without a vote. */
CLAUSE(R8)
{
    found();
    bring_to_final_comments("syntax", "");
    bring_to_final_comments("swapped", "");
    wait_for(10 * DAY - HOUR);
    act("gus", "proposal.revise", "{'id':'swapped','body':'Other'}");
    wait_for(HOUR + 2);
    expect_status("syntax", "accepted");
    expect_proposal("syntax", "poll", "null");
    expect_status("swapped", "submitted at debate");
}

/* A postponed RFC can be reopened. */
CLAUSE(R9)
{
    found();
    propose("gus", "early", CATEGORY("T-lang"));
    attach("cy", "later", "early", "lang-postpone");
    carry("later");
    wait_for(400 * DAY);
    expect_proposal("early", "step.state", "'postponed'");
    act("gus", "proposal.repeat", "{'id':'early'}");
    expect_status("early", "submitted at debate");
    expect_proposal("early", "step.state", "'active'");
}

/* An accepted RFC is changed only by a new RFC. */
CLAUSE(R10)
{
    found();
    bring_to_final_comments("old", "");
    wait_for(10 * DAY + 2);
    REFUSED("proposal_stage", act("gus", "proposal.revise", "{'id':'old','body':'Other'}"));
    REFUSED("replaces_needs_category",
            propose("gus", "new", CATEGORY("T-compiler") REPLACES("old")));

    bring_to_final_comments("new", REPLACES("old"));
    expect_proposal("old", "standing.state", "'in_force'");
    wait_for(10 * DAY + 2);
    expect_proposal("old", "standing.superseded_by", "'new'");
}
