/* The charter of a team with a leader, a reviewer and technical experts. */
#include "clauses/scenario.h"

#define EVERYBODY "ada bob cy dee eve"

static void found(void)
{
    admit("bob cy dee eve");
    seat("leader", "ada");
    seat("reviewer", "bob");
    seat("expert:technical", "bob cy dee");
    adopt("team");
}

static void bring_to_discussion(const char *id, const char *category)
{
    propose("eve", id, CATEGORY("%s"), category);
    approve("ada", id);
    approve("cy dee", id);
}

static void bring_to_vote(const char *id, const char *category)
{
    bring_to_discussion(id, category);
    wait_for(DAY + 1);
}

/* Any member may propose. */
CLAUSE(S1)
{
    found();
    propose("eve", "idea", CATEGORY("routine")); /* eve holds no office */
    expect_status("idea", "submitted at initial-review");

    register_applicant("ada", "newcomer");
    REFUSED("track_not_for_author", propose("newcomer", "early", TRACK("offices")));
    REFUSED("author_unknown", propose("stranger", "foreign", CATEGORY("routine")));
}

/* The leadership reviews first. */
CLAUSE(S2)
{
    found();
    propose("eve", "idea", CATEGORY("routine"));
    expect_todo("ada", "review", "idea");
    REFUSED("review_group", approve("cy", "idea"));

    wait_for(30 * DAY); /* silence is no approval */
    expect_status("idea", "submitted at initial-review, stuck: late");
    REFUSED("move_skips", act("ada", "proposal.move", "{'id':'idea','to':'vote','why':'Urgent'}"));
    approve("bob", "idea");
    expect_status("idea", "submitted at technical-review");
}

/* Then two experts review. */
CLAUSE(S3)
{
    found();
    propose("dee", "idea", CATEGORY("routine"));
    approve("ada", "idea");
    REFUSED("review_group", approve("ada", "idea"));
    REFUSED("review_own", approve("dee", "idea"));
    approve("cy", "idea");
    expect_status("idea", "submitted at technical-review");
    approve("bob", "idea");
    expect_status("idea", "submitted at discussion");

    act("dee", "proposal.revise", "{'id':'idea','body':'Something else'}");
    expect_status("idea", "submitted at initial-review");
}

/* The discussion goes on until no concern is open, for 3 to 14 days. */
CLAUSE(S4)
{
    found();
    bring_to_discussion("agreed", "routine");
    bring_to_discussion("disputed", "routine");
    bring_to_discussion("endless", "routine");
    comment("dee", "concern", "disputed");
    comment("dee", "concern", "endless");
    wait_for(DAY - 1);
    expect_status("agreed", "submitted at discussion");
    wait_for(2);
    expect_status("agreed", "voting at vote");

    wait_for(12 * DAY);
    expect_status("disputed", "submitted at discussion");
    REFUSED("comment_not_managed", act("eve", "comment.resolve", "{'comment':1}"));
    act("dee", "comment.resolve", "{'comment':1}");
    expect_status("disputed", "voting at vote");
    wait_for(DAY);
    expect_status("endless", "voting at vote");
}

/* A simple majority decides routine matters. */
CLAUSE(S5)
{
    found();
    bring_to_vote("won", "routine");
    decide("won", "ada bob cy", "dee eve");
    expect_result("won", "passed 3/5");
    expect_status("won", "accepted at planning");

    bring_to_vote("tied", "routine");
    decide("tied", "ada bob", "dee eve");
    expect_result("tied", "failed 2/4");
    expect_status("tied", "rejected");
}

/* Architecture requires 80 %. */
CLAUSE(S6)
{
    admit("m1..m95");
    found();
    bring_to_vote("enough", "architecture");
    decide("enough", EVERYBODY " m1..m75", "m76..m95");
    expect_result("enough", "passed 80/100");

    bring_to_vote("short", "architecture");
    decide("short", EVERYBODY " m1..m74", "m75..m95");
    expect_result("short", "failed 79/100");

    REFUSED("category_missing", propose("eve", "unnamed", TEXT_ONLY));
    REFUSED("category_of_other_track",
            propose("eve", "elsewhere", CATEGORY("architecture") TRACK("offices")));
}

/* Security requires unanimity. */
CLAUSE(S7)
{
    found();
    bring_to_vote("all", "security");
    decide("all", EVERYBODY, "");
    expect_result("all", "passed 5/5");

    bring_to_vote("opposed", "security");
    decide("opposed", "ada bob cy eve", "dee");
    expect_result("opposed", "failed 4/5");

    bring_to_vote("absent", "security");
    vote("ada bob cy eve", "yes", "absent");
    REFUSED("poll_binding", act("ada", "poll.close", "{'id':'absent-vote'}"));
    wait_for_count("absent");
    expect_result("absent", "failed 4/5");
}

/* The experts' review decides technical matters. */
CLAUSE(S8)
{
    found();
    bring_to_vote("sound", "technical");
    bring_to_vote("reviewed", "technical");
    bring_to_vote("flawed", "technical");
    vote_with("bob cy", "'a':'yes','why':'Checked','review':'approve'", "sound");
    REFUSED("not_expert", vote_with("ada", "'review':'approve'", "reviewed"));
    vote_with("bob cy", "'a':'yes','why':'Checked','review':'approve'", "flawed");
    vote_with("dee", "'review':'object'", "flawed");
    vote("ada eve", "yes", "sound");
    vote("ada bob eve", "yes", "reviewed");
    decide("flawed", "ada eve", "");
    expect_result("sound", "passed 4/4");
    expect_result("reviewed", "passed 3/3");
    expect_result("flawed", "experts_missing 4/4");
}

/* An accepted proposal is planned and carried out, with weekly reports. */
CLAUSE(S9)
{
    found();
    bring_to_vote("idea", "routine");
    decide("idea", EVERYBODY, "");
    act("dee", "task.add", "{'on':'proposal/idea','title':'Nothing','owner':'dee'}");
    act("dee", "task.update", "{'task':1,'status':'done'}"); /* a bystander ends no step */
    expect_status("idea", "accepted at planning");
    act("eve", "task.add", "{'on':'proposal/idea','title':'Build','owner':'cy'}");
    say_ready("eve", "idea");
    expect_status("idea", "accepted at execution");

    wait_for(7 * DAY + 1);
    expect_todo("eve", "report", "idea");
    comment("eve", "comment", "idea");
    expect_todo("eve", "report", "");
    act("cy", "task.update", "{'task':2,'status':'done'}");
    expect_status("idea", "accepted");
}

/* Newcomers join by an application. */
CLAUSE(S10)
{
    found();
    register_applicant("ada", "fay");
    REFUSED("power_only_by_effect", act("ada", "member.update", "{'id':'fay','status':'active'}"));
    propose("fay", "application", TRACK("join"));
    act("bob", "task.add", "{'on':'proposal/application','title':'Read','owner':'fay'}");
    act("fay", "task.update", "{'task':1,'status':'done'}");
    approve("cy", "application");  /* architecture */
    approve("eve", "application"); /* experience */
    approve("ada", "application"); /* interview */
    REFUSED("member_not_on_roll", vote("fay", "yes", "application"));
    expect_member("fay", "status", "'applicant'");
    decide("application", "ada bob cy", "dee eve");
    expect_member("fay", "status", "'active'");
}

static void amend_quorum(void)
{
    propose("eve", "quorum", AMENDMENT, amended("policies.majority", "quorum", "[2,3,'heads']"));
    wait_for(7 * DAY + 1);
    decide("quorum", EVERYBODY, "");
}

/* Each vote records its rationale, and the rules have versions. */
CLAUSE(S11)
{
    found();
    bring_to_vote("idea", "routine");
    REFUSED("rationale_missing", vote_with("cy", "'a':'no'", "idea"));
    vote_with("cy", "'a':'no','why':'Too costly'", "idea");
    expect_answer("ballot.get", "{'poll':'idea-vote','member':'cy'}", "answers.0.why",
                  "'Too costly'");

    amend_quorum();
    expect_answer("constitution.get", "{'version':1}", "file.policies.majority.quorum",
                  "[1,2,'heads']");
    expect_answer("constitution.get", "{'version':2}", "file.policies.majority.quorum",
                  "[2,3,'heads']");
    expect_answer("constitution.get", "{}", "decision", "'quorum-vote/quorum'");
}

/* Members are alerted when the process changes. */
CLAUSE(S12)
{
    found();
    act("dee", "notice.acknowledge", "{'through':1}"); /* the first constitution */
    expect_todo("dee", "notices", "");
    REFUSED("power_only_by_effect",
            act("ada", "constitution.apply", "%s", amended("", "title", "'Quietly changed'")));

    amend_quorum();
    expect_answer("notice.list", "{}", "items.1.kind", "'amendment'");
    expect_answer("notice.list", "{}", "items.2.kind", "'constitution'");
    expect_answer("notice.list", "{}", "items.2.proposal", "'quorum'");
    expect_todo("dee", "notices", "3");
}
