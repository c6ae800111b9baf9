/* Every proposal ends, and a rival text does not end with a main text that has become void. */
#include "clauses/scenario.h"

#define VOTE(policy_) "{'name':'vote','kind':'vote','policy':'" policy_ "','open_for':86400000"
#define REVIEW                                          \
    "{'name':'check','kind':'review','by':['members']," \
    "'approvals':1,'within':86400000"
#define TALK                                                                                     \
    "{'name':'talk','kind':'discussion','at_least':864000000,'at_most':864000000,'late':'next'," \
    "'takes':['rival']}"
#define ENACT "{'name':'enact','kind':'enact'}"

/* Founds a club with the further track `own`. */
static void found(const char *steps)
{
    admit("m1..m8");
    seat("board", "ada m1 m2");
    write_in("tracks", "own", TEXT("{'categories':['own'],'steps':[%s]}", steps));
    adopt("club");
}

static void expect_lapse(const char *status)
{
    wait_for(180 * DAY - HOUR);
    expect_status("idea", status);
    wait_for(HOUR + MOMENT);
    expect_status("idea", "withdrawn");
    expect_proposal("idea", "step.reason", "'proposal_lapsed'");
}

STORY(a_stuck_proposal_lapses_180_days_after_its_last_try)
{
    found(VOTE("majority") "}");
    propose("m3", "idea", CATEGORY("own"));
    wait_for(170 * DAY);
    act("m3", "proposal.repeat", "{'id':'idea'}");
    wait_for_count("idea");
    expect_lapse("submitted at vote, stuck: no_quorum");
}

STORY(a_vote_that_was_never_opened_lapses)
{
    hide("policies.majority", "sealed");
    found(VOTE("majority") "}");
    propose("m3", "idea", CATEGORY("own"));
    vote_hidden("m1..m5", "yes", "idea");
    wait_for(YEAR);
    expect_proposal("idea", "step.reason", "'proposal_lapsed'");
}

STORY(a_late_review_lapses)
{
    found(REVIEW "}");
    propose("m3", "idea", CATEGORY("own"));
    wait_for_step("idea");
    expect_lapse("submitted at check");
}

STORY(a_return_gives_the_author_the_whole_time)
{
    found(REVIEW "}");
    propose("m3", "idea", CATEGORY("own"));
    wait_for(170 * DAY);
    object_to("m4", "idea");
    expect_proposal("idea", "step.lapses", TEXT("%llu", time_in(180 * DAY)));
    expect_lapse("revision");
}

STORY(a_postponed_proposal_is_kept_for_two_years)
{
    found(REVIEW ",'routes':{'late':'postpone'}}");
    propose("m3", "idea", CATEGORY("own"));
    wait_for(2 * YEAR);
    expect_proposal("idea", "step.state", "'postponed'");
    wait_for(DAY + MOMENT);
    expect_status("idea", "withdrawn");
}

STORY(an_accepted_proposal_with_late_work_stays_in_force)
{
    found(VOTE("majority") "},{'name':'work','kind':'work','within':86400000}");
    propose("m3", "idea", CATEGORY("own"));
    settle("idea", "m1..m8", "");
    wait_for(YEAR);
    expect_status("idea", "accepted at work");
}

/* While `idea` and its rival are discussed, `quick` replaces the decision that `idea` would. */
static void make_main_text_void(void)
{
    write_in("tracks", "rival", "{'effects':[{'option.add':{}}],'steps':[]}");
    found(TALK "," VOTE("election") ",'routes':{'passed':'enact','unopposed':'alone'}},"
                                    "{'name':'alone','kind':'vote','policy':'majority','open_for':"
                                    "86400000}," ENACT);
    propose("m3", "old", CATEGORY("own"));
    wait_for(10 * DAY + MOMENT);
    settle("old", "m1..m8", "");
    propose("m3", "quick", CATEGORY("own") REPLACES("old"));
    wait_for(5 * DAY);
    propose("m4", "idea", CATEGORY("own") REPLACES("old"));
    attach("m5", "other", "idea", "rival");
    wait_for(5 * DAY + MOMENT);
    settle("quick", "m1..m8", "");
    wait_for(4 * DAY + HOUR);
    expect_status("idea", "voting at vote");
}

STORY(a_lone_rival_is_voted_on_in_secret)
{
    hide("policies.election", "secret");
    make_main_text_void();
    vote_hidden("m1..m5", "['other']", "idea");
    wait_for_opening("idea");
    wait_for(MOMENT);
    expect_status("other", "accepted");
}

STORY(a_rival_is_voted_on_without_a_void_main_text)
{
    make_main_text_void();
    REFUSED("option_unknown", vote("m4", "['idea']", "idea"));
    vote("m1..m8", "['other']", "idea");
    wait_for(DAY);
    expect_status("other", "accepted");
    expect_status("idea", "rejected");
}
