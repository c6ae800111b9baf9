/* Abusing departures, leaving, the texts that deciders are shown, and the reads of voters. */
#include "attacks/attack.h"
#include "common/base/sha256.h"

static void record(const char *officers, const char *member)
{
    act(officers, "departure.record", "{'id':'%s','reason':'Gone'}", member);
}

static void stop_cluster_for(uint64_t ms)
{
    tracks_pass(&stage.machine, ms);
}

static void expect_departure_in(const char *member, uint64_t ms)
{
    wait_for(ms - MINUTE);
    expect_member(member, "status", "'active'");
    wait_for(2 * MINUTE);
    expect_member(member, "status", "'retired'");
}

ATTACK(record_a_departure_and_stop_the_cluster_until_its_last_minute)
{
    found_team();
    record("ada bob", "eve");
    stop_cluster_for(14 * DAY - MINUTE);
    wait_for(3 * DAY + MOMENT);
    stop_cluster_for(2 * DAY + MOMENT);
    expect_departure_in("eve", 14 * DAY);
}

ATTACK(put_off_ones_departure_by_short_outages)
{
    found_team();
    record("bob cy", "ada");
    wait_for(DAY - MINUTE);
    stop_cluster_for(DAY);
    expect_departure_in("ada", 12 * DAY + MINUTE);
}

ATTACK(record_the_departure_of_those_who_recall_the_officers)
{
    found_team();
    propose("eve", "recall", RECALL);
    record("ada bob", "dee");
    record("ada bob", "eve");
    settle("recall", "bob cy dee eve", "");
    expect_status("recall", "accepted");
    wait_for(15 * DAY);
    expect_member("dee", "status", "'active'");
    expect_member("eve", "status", "'active'");
}

ATTACK(record_each_others_departures_until_nobody_is_left)
{
    found_team();
    act("dee eve", "member.leave", "{}");
    record("ada bob", "cy");
    record("bob cy", "ada");
    record("cy ada", "bob");
    wait_for(15 * DAY);
    assert_int_equal(answer_count(stage_ask("member.list", "{'status':'active'}"), "items"), 2);
}

ATTACK(leave_before_an_expulsion_in_order_to_read_on)
{
    found_team();
    act("eve", "member.leave", "{}");
    propose("ada", "out", TRACK("remove-member") ABOUT("eve"));
    settle("out", "ada bob cy dee", "");
    expect_member("eve", "ended_by", "'out'");
}

ATTACK(make_others_leave_by_the_effect_of_a_proposal)
{
    found_team();
    REFUSED("effect_kind", propose("eve", "a", EFFECTS("{'member.leave':{}}")));
    REFUSED("effect_kind",
            propose("eve", "a", EFFECTS("{'departure.record':{'id':'cy','reason':'Gone'}}")));
}

ATTACK(keep_a_withheld_text_on_show_in_a_vote_that_is_stuck)
{
    uint8_t digest[SHA256_BYTES];
    sha256(slice_of_text("Slander"), digest);
    found_team();
    act("eve", "proposal.submit", "{'id':'a','title':'Title','body':'Slander'" RECALL "}");
    act("bob", "text.withhold", "{'ground':'other','digests':'hex:%s'}",
        scope_hex(&stage.scope, slice_of(digest, sizeof digest)));
    expect_proposal("a", "body", "'Slander'");
    settle("a", "eve", "");
    expect_status("a", "submitted at vote, stuck: no_quorum");
    expect_proposal("a", "body", "'[withheld #1]'");
}

ATTACK(open_a_straw_poll_of_a_year_to_follow_the_rules_while_suspended)
{
    found_team();
    open_straw_poll("eve", "long");
    expect_answer("member.get", "{'id':'eve','votes_on':'any'}", "has_vote", "true");
    expect_answer("member.get", "{'id':'eve','votes_on':'rules'}", "has_vote", "false");
    propose("eve", "recall", RECALL);
    expect_answer("member.get", "{'id':'eve','votes_on':'rules'}", "has_vote", "true");
}
