/* The RFC process of the Rust project. gus belongs to no team. */
#include "clauses/scenario.h"

static void found(void)
{
    admit("bob cy dee eve gus");
    seat("lang", "ada bob cy");
    seat("compiler", "dee eve");
    seat("council", "ada dee");
    seat("moderators", "ada");
    adopt("rust");
}

static void pass_in_lang(const char *id)
{
    wait_for(10 * DAY + 1);
    decide(id, "ada bob", "");
}

/* Anybody submits an RFC, and its label routes it to a team. */
CLAUSE(R1)
{
    found();
    register_applicant("gus", "newcomer");
    propose("newcomer", "syntax", CATEGORY("T-lang"));
    propose("gus", "linker", CATEGORY("T-compiler"));
    REFUSED("category_unknown", propose("gus", "lost", CATEGORY("T-nobody")));
    wait_for(10 * DAY + 1);
    expect_todo("bob", "vote", "syntax-vote");
    expect_todo("eve", "vote", "linker-vote");
    REFUSED("member_not_on_roll", vote("eve", "yes", "syntax"));
    decide("syntax", "ada bob", "");
    expect_status("syntax", "accepted");
}

/* Only the member who raised a concern resolves it. */
CLAUSE(R6)
{
    found();
    propose("gus", "syntax", CATEGORY("T-lang"));
    comment("cy", "concern", "syntax");
    REFUSED("comment_not_managed", act("gus", "comment.resolve", "{'comment':1}"));
    REFUSED("comment_not_managed", act("ada", "comment.resolve", "{'comment':1}"));
    act("ada", "comment.hide", "{'comment':1,'reason':'In the way'}");
    wait_for(89 * DAY);
    expect_status("syntax", "submitted at comments");
    act("cy", "comment.resolve", "{'comment':1}");
    expect_status("syntax", "voting at vote");
}

/* An accepted RFC is changed only by a new RFC. */
CLAUSE(R10)
{
    found();
    propose("gus", "old", CATEGORY("T-lang"));
    pass_in_lang("old");
    REFUSED("proposal_stage", act("gus", "proposal.revise", "{'id':'old','body':'Other'}"));
    REFUSED("replaces_needs_category",
            propose("gus", "new", CATEGORY("T-compiler") REPLACES("old")));

    propose("gus", "new", CATEGORY("T-lang") REPLACES("old"));
    expect_answer("proposal.get", "{'id':'old'}", "standing.state", "'in_force'");
    pass_in_lang("new");
    expect_answer("proposal.get", "{'id':'old'}", "standing.superseded_by", "'new'");
}
