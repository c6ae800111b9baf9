/* Tests seats with terms: appointments, elections, holdover, and the timer that ends terms. */
#include <inttypes.h>

#include "unit/support/offices.h"

static struct machine_fixture fixture;

#define START    MACHINE_START_MS
#define TERM     "'term':8640000000"    /* 100 days */
#define HOLDOVER "'holdover':864000000" /* 10 days */

#define COUNCIL(members_) "{'group':'council','members':[" members_ "]}"

/* Adopts a file in which the council has these pairs and the power `nodes`. root appoints its
 * holders, the track `elect` elects one, and on the track `council` it votes itself. */
static void adopt(const char *pairs)
{
    constitution_put(
        &fixture, "chair",
        constitution_file("{'groups':{" OFFICES_ROOT ",'council':{%s}},"
                          "'powers':{" OFFICES_POWERS
                          ",'group:council':['root'],'nodes':['council']},"
                          "'tracks':{'elect':{'effects':[{'group.elect':" COUNCIL(
                              "'$member'") "}]," OFFICES_STEPS
                                           "},'slate':{'effects':[{'group.elect':" COUNCIL(
                                               "'cy','ann'") "}]," OFFICES_STEPS
                                                             "},'council':{'categories':['c'],'"
                                                             "steps':[{'name':'vote','kind':'vote',"
                                                             "'by':['council'],'policy':'majority',"
                                                             "'open_for':86400000}]}}}",
                          pairs));
    offices_expect_notices(NULL);
}

static void elect(const char *member)
{
    offices_enact("'track':'elect','member':'%s'", member);
}

static void election_refused(const char *member, const char *words)
{
    const json_t *reply =
        machine_submit(&fixture, "ann", "proposal.submit",
                       "{'id':'R','title':'T','body':'B','track':'elect','member':'%s'}", member);
    assert_non_null(strstr(json_string_value(json_object_get(reply, "message")), words));
}

static void expect_until(unsigned place, uint64_t until_ms)
{
    char path[32];
    (void)snprintf(path, sizeof path, "items.%u.until", place);
    offices_expect("group.holders", "{'group':'council'}", path, "%" PRIu64, until_ms);
}

static void use_power(const char *member, bool holds)
{
    if (holds) {
        machine_ok(&fixture, member, "cluster.set", "{'auto_replace_s':0}");
    } else {
        offices_refused("power_missing", member, "cluster.set", "{'auto_replace_s':0}");
    }
}

static void terms_end_one_by_one_with_a_notice(void **state)
{
    (void)state;
    adopt("'seats':3," TERM ",'initial':[{'id':'ann','until':2000000},'bob']");
    expect_until(0, 2000000);
    expect_until(1, START + 100 * DAY);
    offices_go_to(2000000);
    offices_expect_holders("council", "ann, bob");
    offices_go_to(2000001);
    offices_expect_holders("council", "bob");
    offices_expect("member.get", "{'id':'ann'}", "classes", "[]");
    offices_expect("notice.list", "{'recent':true}", "items.0.effect",
                   "{'group.remove':" COUNCIL("'ann'") "}");
    offices_expect_notices("term group.remove");
    offices_go_to(START + 100 * DAY + 1);
    offices_expect_holders("council", "");
    offices_expect_notices("term group.remove");
}

static void a_late_timer_extends_no_power_and_opens_no_vote(void **state)
{
    (void)state;
    adopt("'seats':3," TERM ",'initial':['ann','bob',{'id':'cy','until':2000000}]");
    fixture.time_ms = 2000000;
    use_power("cy", true);
    fixture.time_ms++;
    use_power("cy", false);
    offices_expect_holders("council", "ann, bob");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id':'P','title':'T','body':'B','category':'c'}");
    tracks_expect_field(&fixture, "P", "waits", "true");
    offices_go_to(fixture.time_ms + 1);
    offices_expect("poll.roll", "{'id':'P-vote','member':'bob'}", "items.0.member", "'bob'");
    offices_expect("poll.roll", "{'id':'P-vote','member':'cy'}", "items", "[]");
}

static void a_term_that_ends_during_a_poll_ends_powers_but_not_the_vote(void **state)
{
    (void)state;
    adopt("'seats':2," TERM ",'initial':['ann',{'id':'bob','until':2000000}]");
    offices_propose("P", "'category':'c'");
    offices_go_to(2000001);
    use_power("bob", false);
    machine_ok(&fixture, "bob", "ballot.cast", "{'poll':'P-vote','answers':[{'q':'P','a':'yes'}]}");
    offices_expect_enacted("P");
}

static void the_last_holder_keeps_the_powers_but_cannot_vote(void **state)
{
    (void)state;
    adopt("'seats':2," TERM ",'initial':['ann','bob']");
    machine_ok(&fixture, "bob", "group.remove", COUNCIL("'bob'"));
    use_power("ann", true);
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id':'P','title':'T','body':'B','category':'c'}");
    tracks_expect(&fixture, "P", "submitted: vote 1 active no_poll");
}

static void an_appointment_begins_no_term(void **state)
{
    (void)state;
    adopt("'seats':2," TERM "," HOLDOVER ",'initial':[{'id':'ann','until':2000000},'bob']");
    machine_ok(&fixture, "chair", "group.remove", "{'group':'council','all':true}");
    fixture.time_ms = 2000000;
    machine_ok(&fixture, "chair", "group.add", COUNCIL("'ann','bob'"));
    expect_until(0, START + 100 * DAY);
    expect_until(1, 2000000);
    offices_go_to(START + 99 * DAY);
    machine_ok(&fixture, "ann", "group.remove", COUNCIL("'ann'"));
    machine_ok(&fixture, "chair", "member.update", "{'id':'ann','add_classes':['council']}");
    expect_until(0, START + 100 * DAY);
    offices_refused("group_needs_election", "chair", "group.add", COUNCIL("'cy'"));
    offices_go_to(START + 101 * DAY);
    machine_ok(&fixture, "ann", "group.remove", COUNCIL("'ann'"));
    offices_refused("group_needs_election", "chair", "group.add", COUNCIL("'ann'"));
}

static void a_holdover_ends_with_its_time_or_a_successor(void **state)
{
    (void)state;
    adopt("'seats':2," TERM "," HOLDOVER ",'initial':['ann','bob']");
    offices_go_to(START + 101 * DAY);
    offices_expect_holders("council", "ann, bob");
    elect("cy");
    offices_expect_holders("council", "bob, cy");
    expect_until(1, fixture.time_ms + 100 * DAY);
    offices_expect_notices("term group.remove; effect ann group.elect");
    offices_go_to(START + 110 * DAY);
    use_power("bob", true);
    offices_go_to(fixture.time_ms + 1);
    offices_expect_holders("council", "cy");
}

static void only_a_fixed_effect_elects(void **state)
{
    (void)state;
    adopt("'seats':2," TERM);
    offices_refused("group_elect_not_fixed", "chair", "group.elect", COUNCIL("'ann'"));
    machine_refused(
        &fixture, "bad_value", "ann", "proposal.submit",
        "{'id':'P','title':'T','body':'B','track':'amend','effects':[{'group.elect':" COUNCIL(
            "'ann'") "}]}");
}

static void an_election_takes_vacant_seats_and_then_those_in_their_last_quarter(void **state)
{
    (void)state;
    adopt("'seats':3," TERM "," HOLDOVER ",'initial':['ann','bob']");
    election_refused("ann", "can be elected again from");
    offices_go_to(START + 73 * DAY);
    elect("cy");
    expect_until(2, fixture.time_ms + 100 * DAY);
    fixture.time_ms = START + 75 * DAY - 1;
    election_refused("dee", "no seat of");
    fixture.time_ms++;
    elect("bob");
    elect("dee");
    elect("dee");
    election_refused("chair", "no seat of");
    offices_expect_holders("council", "ann>dee, bob>bob, cy");
    use_power("dee", false);
    offices_expect_notices(NULL);
    fixture.time_ms = START + 100 * DAY + 1;
    use_power("ann", false);
    use_power("bob", true);
    offices_go_to(START + 105 * DAY);
    offices_expect_holders("council", "bob, cy, dee");
    expect_until(0, START + 200 * DAY);
    expect_until(2, START + 200 * DAY);
    offices_expect_notices("act bob nodes cluster.set; term group.remove; term group.elect");
}

static void a_holder_who_is_elected_with_others_keeps_the_own_seat(void **state)
{
    (void)state;
    adopt("'seats':2," TERM ",'initial':['ann','bob']");
    offices_go_to(START + 80 * DAY);
    offices_enact("'track':'slate'");
    offices_expect_holders("council", "ann>ann, bob>cy");
}

static void a_successor_waits_for_the_end_and_can_leave_before(void **state)
{
    (void)state;
    adopt("'seats':3," TERM "," HOLDOVER ",'initial':['ann','bob','chair']");
    offices_go_to(START + 80 * DAY);
    elect("chair");
    elect("cy");
    elect("dee");
    machine_ok(&fixture, "chair", "group.remove", COUNCIL("'chair','ann'"));
    machine_ok(&fixture, "chair", "member.update", "{'id':'dee','status':'retired'}");
    machine_ok(&fixture, "chair", "member.update", "{'id':'dee','status':'active'}");
    offices_expect_holders("council", "bob");
    offices_go_to(START + 100 * DAY + 1);
    offices_expect_holders("council", "bob, cy");
}

static void the_later_of_two_elections_for_the_last_seat_returns(void **state)
{
    (void)state;
    adopt("'seats':1," TERM);
    offices_propose("A", "'track':'elect','member':'dee'");
    offices_propose("B", "'track':'elect','member':'cy'");
    offices_expect_enacted("A");
    offices_expect_holders("council", "dee");
    tracks_expect_field(&fixture, "B", "state", "'returned'");
}

static void an_amendment_changes_no_running_term(void **state)
{
    (void)state;
    adopt("'seats':3," TERM ",'initial':['ann','bob','cy']");
    offices_go_to(START + 10 * DAY);
    adopt("'seats':4,'term':86400000");
    machine_ok(&fixture, "chair", "group.add", COUNCIL("'dee'"));
    expect_until(0, START + 100 * DAY);
    expect_until(3, START + 11 * DAY);
    adopt("'seats':1," TERM);
    offices_go_to(START + 80 * DAY);
    offices_expect_holders("council", "ann, bob, cy");
    elect("bob");
    election_refused("ann", "no seat of");
    adopt("");
    machine_ok(&fixture, "chair", "group.add", COUNCIL("'dee'"));
    offices_go_to(START + 500 * DAY);
    offices_expect_holders("council", "bob, dee");
    adopt("'seats':2," TERM);
    expect_until(0, START + 600 * DAY);
    expect_until(1, START + 600 * DAY);
}

static void a_removed_group_has_no_timer(void **state)
{
    (void)state;
    adopt("'seats':1," TERM ",'initial':['ann']");
    constitution_put(&fixture, "chair", constitution_file("{}"));
    offices_go_to(START + 101 * DAY);
    offices_expect_notices("constitution chair rules");
}

static void a_thousand_terms_end_in_small_steps_with_one_notice_each(void **state)
{
    (void)state;
    offices_admit_many(1000, ",'classes':['council']");
    adopt("'seats':1000," TERM);
    fixture.time_ms = START + 100 * DAY + 1;
    unsigned ended = 0;
    while (ended < 1000) {
        machine_add_internal_command(&fixture, "[5, 26]"); /* what a leader allows at this size */
        machine_apply_batch(&fixture, NULL);
        size_t events = json_array_size(fixture.events); /* of the member, the group, the notice */
        assert_in_range(events, 3, 3 * 200);
        ended += (unsigned)events / 3;
        offices_expect("group.get", "{'group':'council'}", "holders", "0");
    }
    offices_go_to(fixture.time_ms + 1);
    offices_expect("notice.list", "{'recent':true,'limit':1}", "items.0.number", "1001");
    offices_expect("member.get", "{'id':'m999'}", "classes", "[]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        OFFICES_TEST(terms_end_one_by_one_with_a_notice, &fixture),
        OFFICES_TEST(a_late_timer_extends_no_power_and_opens_no_vote, &fixture),
        OFFICES_TEST(a_term_that_ends_during_a_poll_ends_powers_but_not_the_vote, &fixture),
        OFFICES_TEST(the_last_holder_keeps_the_powers_but_cannot_vote, &fixture),
        OFFICES_TEST(an_appointment_begins_no_term, &fixture),
        OFFICES_TEST(a_holdover_ends_with_its_time_or_a_successor, &fixture),
        OFFICES_TEST(only_a_fixed_effect_elects, &fixture),
        OFFICES_TEST(an_election_takes_vacant_seats_and_then_those_in_their_last_quarter, &fixture),
        OFFICES_TEST(a_holder_who_is_elected_with_others_keeps_the_own_seat, &fixture),
        OFFICES_TEST(a_successor_waits_for_the_end_and_can_leave_before, &fixture),
        OFFICES_TEST(the_later_of_two_elections_for_the_last_seat_returns, &fixture),
        OFFICES_TEST(an_amendment_changes_no_running_term, &fixture),
        OFFICES_TEST(a_removed_group_has_no_timer, &fixture),
        OFFICES_TEST(a_thousand_terms_end_in_small_steps_with_one_notice_each, &fixture),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
