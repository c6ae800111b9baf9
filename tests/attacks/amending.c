/* Blocking amendments for good, by the routes, conditions and options of the amending track. */
#include "attacks/attack.h"

#define WEEK "604800000"
#define VOTE_BY(name_, by_, policy_) \
    "{'name':'" name_ "','kind':'vote','by':['" by_ "'],'policy':'" policy_ "','open_for':" WEEK "}"
#define LAZY(routes_)                                                                    \
    "{'name':'lazy','kind':'review','by':['members'],'approvals':0,'at_least':" WEEK "," \
    "'routes':{" routes_ "}}"

/* Founds the team with these steps on its amending track. eve then proposes the amendment `a`. */
static void amend_by(const char *steps)
{
    write_in("tracks.amend", "steps", steps);
    found_team();
    propose("eve", "a", AMENDMENT, amended("", "title", "'New'"));
}

static void expect_amended(void)
{
    expect_answer("constitution.get", "{}", "title", "'New'");
}

/* Lets these members say yes in so many calls of the vote. */
static void vote_in_calls(const char *who, unsigned calls)
{
    for (unsigned call = 1; call <= calls; call++) {
        if (call > 1) {
            act("eve", "proposal.repeat", "{'id':'a'}");
        }
        decide("a", who, "");
    }
}

ATTACK(slip_a_blocking_route_into_an_amendment)
{
    found_team();
    REFUSED("amending_objections",
            propose("eve", "a", AMENDMENT,
                    amended("tracks.amend", "steps",
                            "[" LAZY("'objected':'postpone','late':'vote'") "," VOTE_BY(
                                "vote", "members", "majority") "]")));
    REFUSED("amending_voters",
            propose("eve", "a", AMENDMENT,
                    amended("tracks.amend", "steps",
                            "[" VOTE_BY("vote", "members", "majority") "," VOTE_BY(
                                "assent", "leader", "majority") "]")));
}

ATTACK(object_to_every_amendment)
{
    amend_by("[" LAZY("'done':'enact','objected':'vote','late':'vote'") "," VOTE_BY(
        "vote", "members", "majority") "]");
    object_to("ada", "a");
    decide("a", "bob cy eve", "ada");
    expect_amended();
}

/* After a further call that the second body ignores, all members take its place. */
ATTACK(let_the_second_body_stay_away)
{
    amend_by("[" VOTE_BY("vote", "members", "majority") "," VOTE_BY("ratify", "expert:technical",
                                                                    "majority") "]");
    decide("a", "ada eve bob", "");
    wait_for(1);
    vote_in_calls("", 2);
    act("eve", "proposal.repeat", "{'id':'a'}");
    decide("a", "ada eve", "");
    expect_amended();
}

ATTACK(leave_the_second_body_empty)
{
    amend_by("[" VOTE_BY("vote", "members", "majority") "," VOTE_BY("ratify", "expert:technical",
                                                                    "majority") "]");
    decide("a", "ada eve bob", "");
    wait_for(1);
    vote_in_calls("", 1);
    resign("bob cy dee", "expert:technical");
    act("eve", "proposal.repeat", "{'id':'a'}");
    decide("a", TEAM, "");
    expect_amended();
}

/* The team has five members, so the condition is waived when all of them call again. */
ATTACK(demand_more_votes_than_there_are_members)
{
    write_in("policies", "six", "{'method':'yesno','conditions':['yes >= 6']}");
    amend_by("[" VOTE_BY("vote", "members", "six") "]");
    vote_in_calls(TEAM, 2);
    expect_amended();
}
