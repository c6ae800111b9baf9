/* Two years in the life of the template `team`. Ada leads, Bob reviews, and Bob, Cy and Dee are the
 * technical experts. */
#include "clauses/scenario.h"

#define FOUNDERS "ada bob cy dee eve"

static void bring_to_vote(const char *author, const char *id, const char *category)
{
    propose(author, id, CATEGORY("%s"), category);
    approve("ada", id);
    approve("cy dee", id);
    wait_for(3 * DAY + 1);
    expect_status(id, "voting at vote");
}

static void the_first_decisions(void)
{
    bring_to_vote("eve", "backups", "routine");
    decide("backups", "ada cy eve", "dee");
    expect_result("backups", "passed 3/4");
    act("eve", "task.add", "{'on':'proposal/backups','title':'Work','owner':'eve'}");
    wait_for(2 * DAY);
    say_ready("eve", "backups");
    expect_status("backups", "accepted at execution");
    wait_for(20 * DAY);
    act("eve", "task.update", "{'task':1,'status':'done'}");
    expect_todo("eve", "report", "");
    expect_status("backups", "accepted");

    /* An expert sends a design back. Its second text takes all steps again, and needs four fifths.
     */
    propose("eve", "storage", CATEGORY("architecture"));
    approve("bob", "storage");
    object_to("cy", "storage");
    expect_status("storage", "revision");
    wait_for(30 * DAY);
    act("eve", "proposal.revise", "{'id':'storage','body':'With a plan for the migration'}");
    approve("ada", "storage");
    approve("cy dee", "storage");
    comment("dee", "concern", "storage");
    wait_for(14 * DAY + 1);
    decide("storage", "ada bob cy eve", "dee");
    expect_result("storage", "passed 4/5");

    bring_to_vote("eve", "open-ports", "security");
    decide("open-ports", "ada bob dee eve", "cy");
    expect_status("open-ports", "rejected");
}

static void fay_joins(void)
{
    register_applicant("bob", "fay");
    propose("fay", "application", TRACK("join"));
    act("bob", "task.add", "{'on':'proposal/application','title':'Read','owner':'fay'}");
    wait_for(5 * DAY);
    act("fay", "task.update", "{'task':2,'status':'done'}");
    approve("dee", "application");
    approve("eve", "application");
    approve("ada", "application");
    decide("application", FOUNDERS, "");
    expect_member("fay", "status", "'active'");
    wait_for(14 * DAY + 1);
    expect_status("application", "accepted");
    act("ada", "group.add", "{'group':'architects','members':['fay']}");
    expect_holders("architects", "fay");
}

/* In the holidays two of six vote, and three must. */
static void a_vote_is_repeated(void)
{
    bring_to_vote("fay", "alerts", "routine");
    decide("alerts", "fay eve", "");
    expect_status("alerts", "submitted at vote, stuck: no_quorum");
    wait_for(21 * DAY);
    act("fay", "proposal.repeat", "{'id':'alerts'}");
    decide("alerts", "ada eve fay", "bob");
    expect_status("alerts", "accepted at planning");
}

/* The team lets small matters pass by silence. Dee has lost all keys, so it takes a second call. */
static void the_charter_is_amended(void)
{
    propose("eve", "silence", AMENDMENT,
            amended("tracks", "upkeep",
                    "{'categories':['upkeep'],'steps':[{'name':'silence','kind':'review','by':"
                    "['members'],'approvals':0,'at_least':259200000,'routes':{'done':'enact',"
                    "'objected':'vote'}},{'name':'vote','kind':'vote','policy':'majority',"
                    "'open_for':604800000}]}"));
    wait_for(7 * DAY + 1);
    decide("silence", "ada bob cy eve fay", "");
    expect_status("silence", "submitted at vote, stuck: absent");
    act("eve", "proposal.repeat", "{'id':'silence'}");
    decide("silence", "ada bob cy eve fay", "");
    expect_answer("constitution.get", "{}", "version", "2");

    propose("fay", "tidy-logs", CATEGORY("upkeep"));
    propose("fay", "drop-logs", CATEGORY("upkeep"));
    wait_for(2 * DAY);
    object_to("cy", "drop-logs");
    expect_status("tidy-logs", "submitted at silence");
    wait_for(DAY + 1);
    expect_status("tidy-logs", "accepted");
    decide("drop-logs", "fay", "ada bob cy");
    expect_status("drop-logs", "rejected");
}

static void dee_is_replaced(void)
{
    propose("bob", "lost-keys", TRACK("remove-member") ABOUT("dee"));
    decide("lost-keys", "ada bob cy eve fay", "");
    expect_member("dee", "status", "'retired'");
    expect_holders("expert:technical", "bob cy");

    propose("cy", "new-expert",
            EFFECTS("{'group.add':{'group':'expert:technical','members':['fay']}}"));
    decide("new-expert", "bob cy eve fay", "ada");
    expect_holders("expert:technical", "bob cy fay");
}

static void eve_becomes_the_leader(void)
{
    propose("cy", "new-leader",
            EFFECTS("{'group.remove':{'group':'leader','members':['ada']}},"
                    "{'group.add':{'group':'leader','members':['eve']}}"));
    decide("new-leader", "cy eve fay", "ada bob");
    expect_holders("leader", "eve");
    REFUSED("power_missing", act("ada", "group.add", "{'group':'architects','members':['ada']}"));

    propose("ada", "new-queue", CATEGORY("technical"));
    approve("eve", "new-queue");
    approve("cy fay", "new-queue");
    wait_for(3 * DAY + 1);
    vote_with("cy fay", "'a':'yes','why':'Checked','review':'approve'", "new-queue");
    decide("new-queue", "ada", "bob");
    expect_result("new-queue", "passed 3/4");
}

STORY(team)
{
    static void (*const chapters[])(void) = {the_first_decisions, fay_joins,
                                             a_vote_is_repeated,  the_charter_is_amended,
                                             dee_is_replaced,     eve_becomes_the_leader};
    admit("bob cy dee eve");
    seat("leader", "ada");
    seat("reviewer", "bob");
    seat("expert:technical", "bob cy dee");
    adopt("team");
    for (size_t i = 0; i < sizeof chapters / sizeof chapters[0]; i++) {
        unsigned long long end_ms = time_in(122 * DAY);
        chapters[i]();
        wait_for(end_ms - time_in(0));
    }
    /* Nobody has planned the storage, and the new leader has inherited that. */
    expect_status("storage", "accepted at planning, stuck: late");
    act("eve", "proposal.move", "{'id':'storage','to':'execution','why':'It needs no plan'}");
    expect_status("storage", "accepted at execution");
}
