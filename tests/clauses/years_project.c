/* Two years in the life of an open-source project under the template `project`. Each quarter has
 * its routine, and one event that changes the project. */
#include "clauses/scenario.h"

#define VETO "'a':'no','veto':true,'why':'It loses data when the disk is full, as the test shows'"

#define QUARTER (UINT64_C(2190) * HOUR) /* a quarter of 365 days */

static const char *numbered(const char *name, unsigned number)
{
    return TEXT("%s-%u", name, number);
}

/* Three changes pass by silence, and then the PMC approves a release. */
static void routine(unsigned quarter, const char *committer, const char *three_of_the_pmc)
{
    for (unsigned i = 0; i < 3; i++) {
        const char *change = numbered("change", 3 * quarter + i);
        propose(committer, change, CATEGORY("code"));
        wait_for(2 * DAY);
        expect_status(change, "submitted at lazy");
        wait_for(5 * DAY);
        expect_status(change, "accepted");
    }
    propose(committer, numbered("release", quarter), CATEGORY("release"));
    decide(numbered("release", quarter), three_of_the_pmc, "");
    expect_status(numbered("release", quarter), "accepted");
}

static void a_contributor_becomes_a_committer(void)
{
    register_applicant("bob", "gus");
    REFUSED("track_not_for_author", propose("gus", "too-soon", CATEGORY("code")));
    propose("bob", "welcome", TRACK("new-committer") ABOUT("gus"));
    decide("welcome", "ada bob cy", "");
    expect_member("gus", "status", "'active'");
    expect_holders("committers", "ada bob cy dee eve fay gus");
}

static void a_change_is_vetoed_and_then_mended(void)
{
    propose("gus", "cache", CATEGORY("code"));
    wait_for(2 * DAY);
    object_to("dee", "cache");
    vote_with("dee", VETO, "cache");
    decide("cache", "ada bob cy eve", "");
    expect_status("cache", "rejected");

    propose("gus", "safe-cache", CATEGORY("code"));
    wait_for(2 * DAY);
    act("gus", "proposal.revise", "{'id':'safe-cache','body':'With a test for a full disk'}");
    approve("dee", "safe-cache");
    wait_for(2 * DAY);
    expect_status("safe-cache", "submitted at lazy");
    wait_for(2 * DAY);
    expect_status("safe-cache", "accepted");
}

static void a_summer_release_takes_three_candidates(void)
{
    propose("fay", "rc1", CATEGORY("release"));
    vote("ada bob cy", "yes", "rc1");
    reject("fay", "rc1");
    propose("fay", "rc2", CATEGORY("release"));
    decide("rc2", "ada bob", ""); /* the others are on holiday */
    expect_status("rc2", "rejected");
    propose("fay", "rc3", CATEGORY("release"));
    decide("rc3", "ada bob dee", "cy");
    expect_status("rc3", "accepted");
}

static void the_pmc_changes(void)
{
    act("eve", "group.pause", "{'group':'pmc'}");
    propose("cy", "promote", TRACK("new-pmc-member") ABOUT("fay"));
    REFUSED("member_not_on_roll", vote("eve", "yes", "promote"));
    decide("promote", "ada cy dee", "");
    expect_holders("pmc", "ada bob cy dee eve fay"); /* an emeritus keeps her place */

    propose("gus", "monthly-reports", CATEGORY("procedure"));
    decide("monthly-reports", "ada fay", "bob");
    expect_status("monthly-reports", "accepted");
}

static void the_chair_steps_down(void)
{
    propose("ada", "bob-chairs", TRACK("new-chair") ABOUT("bob"));
    decide("bob-chairs", "ada bob cy", "");
    expect_result("bob-chairs", "failed 3/5");
    expect_holders("pmc-chair", "ada");
    propose("ada", "cy-chairs", TRACK("new-chair") ABOUT("cy"));
    decide("cy-chairs", "ada bob dee fay", "");
    expect_holders("pmc-chair", "cy");
}

static void an_emeritus_returns_in_time_to_object(void)
{
    propose("gus", "rewrite", CATEGORY("code"));
    REFUSED("review_group", object_to("eve", "rewrite"));
    act("eve", "group.return", "{'group':'pmc'}");
    object_to("eve", "rewrite");
    vote("eve", "abstain", "rewrite"); /* the answers have convinced her */
    decide("rewrite", "bob cy fay", "");
    expect_status("rewrite", "accepted");
}

static void a_member_is_removed(void)
{
    propose("cy", "remove-dee", TRACK("remove") ABOUT("dee"));
    REFUSED("member_not_on_roll", vote("dee", "no", "remove-dee"));
    decide("remove-dee", "ada cy eve fay", "bob");
    expect_result("remove-dee", "passed 4/5");
    expect_member("dee", "status", "'retired'");
    expect_holders("pmc", "ada bob cy eve fay");
}

static void silence_gets_a_week(void)
{
    propose("eve", "a-week", AMENDMENT,
            amended("tracks.code", "steps",
                    "[{'name':'lazy','kind':'review','by':['pmc'],'approvals':0,"
                    "'at_least':604800000}]"));
    vote("ada bob eve fay", "yes", "a-week");
    wait_for(13 * DAY);
    propose("gus", "hurried", CATEGORY("code"));
    wait_for_count("a-week");
    expect_status("a-week", "accepted");
    wait_for(6 * DAY); /* it has started again under the new rule */
    expect_status("hurried", "submitted at lazy");
    wait_for(DAY + HOUR);
    expect_status("hurried", "accepted");
}

STORY(project)
{
    static const struct {
        const char *committer, *voters;
        void (*event)(void);
    } quarters[] = {{"fay", "ada bob cy", a_contributor_becomes_a_committer},
                    {"gus", "bob dee eve", a_change_is_vetoed_and_then_mended},
                    {"ada", "ada cy dee", a_summer_release_takes_three_candidates},
                    {"fay", "ada bob dee", the_pmc_changes},
                    {"gus", "bob cy fay", the_chair_steps_down},
                    {"eve", "ada dee fay", an_emeritus_returns_in_time_to_object},
                    {"bob", "cy eve fay", a_member_is_removed},
                    {"gus", "bob cy eve", silence_gets_a_week}};
    admit("bob cy dee eve fay");
    seat("pmc", "ada bob cy dee eve");
    seat("committers", "ada bob cy dee eve fay");
    seat("pmc-chair", "ada");
    adopt("project");
    for (unsigned i = 0; i < sizeof quarters / sizeof quarters[0]; i++) {
        uint64_t end_ms = time_in(QUARTER);
        routine(i, quarters[i].committer, quarters[i].voters);
        quarters[i].event();
        stage_run_until(end_ms);
    }
    expect_answer("proposal.list", "{'stage':'submitted'}", "items", "[]");
    expect_answer("proposal.list", "{'stage':'voting'}", "items", "[]");
    expect_proposal("change-0", "standing.state", "'in_force'");
}
