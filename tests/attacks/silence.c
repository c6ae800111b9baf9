/* Attacks on lazy consensus, on the roll of a review, and on concerns. */
#include "attacks/attack.h"

/* The template `project`. fay commits, but is not on the PMC. */
static void found_project(const char *pmc)
{
    admit("bob cy dee eve fay");
    seat("pmc", pmc);
    seat("committers", TEAM " fay");
    seat("pmc-chair", "ada");
    adopt("project");
    wait_for(1);
}

/* Expects the proposal to wait for 72 whole hours from now, and to pass then. */
static void expect_whole_silence(const char *id)
{
    wait_for(72 * HOUR - 5);
    expect_status(id, "submitted at lazy");
    wait_for(10);
    expect_status(id, "accepted");
}

ATTACK(pass_it_by_silence_at_night)
{
    found_project(TEAM);
    propose("fay", "a", CATEGORY("code"));
    approve("ada bob cy dee", "a");
    expect_todo("eve", "review", "a");
    expect_whole_silence("a");
}

ATTACK(swap_the_text_before_the_silence_ends)
{
    found_project(TEAM);
    propose("fay", "a", CATEGORY("code"));
    approve("eve", "a");
    wait_for(72 * HOUR);
    act("fay", "proposal.revise", "{'id':'a','body':'With a back door'}");
    expect_todo("eve", "review", "a");
    expect_whole_silence("a");
}

ATTACK(stop_the_cluster_during_lazy_consensus)
{
    found_project(TEAM);
    propose("fay", "a", CATEGORY("code"));
    tracks_pass(&stage.machine, 74 * HOUR);
    expect_whole_silence("a");
}

ATTACK(restore_a_backup_from_before_the_objection)
{
    found_project(TEAM);
    propose("fay", "a", CATEGORY("code"));
    stage.machine.time_ms += 72 * HOUR;
    restore("ada");
    wait_for(2);
    expect_whole_silence("a");
}

ATTACK(pass_it_by_the_silence_of_nobody)
{
    found_project("ada bob");
    act("bob", "group.pause", "{'group':'pmc'}");
    propose("ada", "a", CATEGORY("code"));
    wait_for(30 * DAY);
    expect_status("a", "submitted at lazy, stuck: no_reviewers");
    act("bob", "group.return", "{'group':'pmc'}");
    expect_whole_silence("a");
}

/* The template `rust`, in which ada can also staff the language team by hand. Takes eve's RFC to
 * its sign-off. */
static void begin_sign_off(void)
{
    admit("bob cy dee eve fay");
    seat("lang", "ada bob cy dee");
    seat("council", "ada");
    write_in("powers", "group:lang", "['council']");
    adopt("rust");
    propose("eve", "a", CATEGORY("T-lang"));
    propose("ada", "merge", TRACK("lang-merge") MAIN("a"));
    approve("ada", "merge");
    wait_for(2);
}

ATTACK(pack_or_purge_a_team_during_its_sign_off)
{
    begin_sign_off();
    approve("ada bob", "a");
    act("ada", "group.add", "{'group':'lang','members':['fay']}");
    REFUSED("review_not_on_roll", approve("fay", "a"));
    act("ada", "group.remove", "{'group':'lang','members':['cy','dee']}");
    wait_for(2);
    expect_status("a", "submitted at sign-off, stuck: no_reviewers");
}

ATTACK(remove_a_critic_to_void_the_concern)
{
    begin_sign_off();
    approve("ada bob cy", "a");
    comment("dee", "concern", "a");
    act("ada", "group.remove", "{'group':'lang','members':['dee']}");
    wait_for(11 * DAY);
    expect_status("a", "submitted at final-comments");
}

ATTACK(raise_and_resolve_concerns_without_end)
{
    begin_sign_off();
    approve("ada bob cy", "a");
    for (unsigned number = 1; number <= 9; number++) {
        wait_for(9 * DAY + 12 * HOUR);
        comment("dee", "concern", "a");
        act("dee", "comment.resolve", "{'comment':%u}", number);
    }
    wait_for(4 * DAY + 12 * HOUR + 2); /* until `at_most`, which is 90 days */
    expect_status("a", "accepted");
}
