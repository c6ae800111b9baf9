/* Outages of all gateways under the template `club`. The expected times follow from "Outages" in
 * docs/reference/SEMANTICS.md. A vote of that template is open for seven days. */
#include "clauses/elections.h"
#include "support/constitution.h"

#define RECALL TRACK("recall") ABOUT("bob")

/* The leader has had no report for `silent_ms`. 0: it has one. */
static void report(uint64_t silent_ms)
{
    machine_add_internal_command(&stage.machine, "[7, false, %llu, %llu]",
                                 (unsigned long long)stage.machine.back_ms,
                                 (unsigned long long)silent_ms);
    machine_apply_batch(&stage.machine, nullptr);
}

/* The gateways stop now. The leader says so after `ms`. */
static void stop_for(uint64_t ms)
{
    wait_for(ms);
    report(ms);
}

static struct answer ask_recall(void)
{
    return stage_ask("poll.get", "{'id':'recall-vote'}");
}

static uint64_t left_ms(void)
{
    return answer_u64(ask_recall(), "closes_at") - machine_now(&stage.machine);
}

static uint64_t length_ms(void)
{
    return answer_u64(ask_recall(), "closes_at") - answer_u64(ask_recall(), "opened_at");
}

static void found(void)
{
    admit("bob cy m1..m9");
    seat("board", "ada bob cy");
    adopt("club");
}

/* Three of twelve vote for a recall at once, and then this much of its time is left. */
static void begin_recall(uint64_t ms)
{
    propose("m1", "recall", RECALL);
    vote("m1..m3", "yes", "recall");
    wait_for(answer_u64(ask_recall(), "closes_at") - time_in(0) - ms);
}

static void begin_with_gateway(uint64_t ms)
{
    found();
    report(0);
    begin_recall(ms);
}

static size_t count_notices(void)
{
    size_t count = 0;
    const struct answer list = stage_ask("notice.list", "{}");
    answer_foreach (notice, list, "items") {
        count += answer_is(notice, "kind", "outage") ? 1 : 0;
    }
    return count;
}

STORY(a_vote_moves_before_its_deadline_and_counts_ballots_meanwhile)
{
    begin_with_gateway(3 * DAY);
    stop_for(MINUTE);
    assert_int_equal(length_ms(), 7 * DAY);
    stop_for(3 * DAY - 2 * MINUTE);
    assert_int_equal(left_ms(), 3 * DAY);
    vote("ada cy m4", "no", "recall");
    assert_int_equal(count_notices(), 0);

    wait_for(DAY + MINUTE);
    report(0);
    assert_int_equal(left_ms(), 3 * DAY);
    assert_int_equal(count_notices(), 1);
    expect_answer("notice.list", "{}", "items.1.down_ms", "%llu", 4ULL * DAY);
    expect_answer("notice.list", "{}", "items.1.gateways", "true");
    wait_for_count("recall");
    expect_holders("board", "ada bob cy");
    expect_answer("decision.get", "{'poll':'recall-vote','question':'recall'}", "outages",
                  "{'count':1,'lost_ms':%llu,'added_ms':%llu,'gateways_ms':%llu}", 4ULL * DAY,
                  4ULL * DAY, 4ULL * DAY);
}

STORY(members_get_time_to_learn_that_the_pages_are_back)
{
    begin_with_gateway(HOUR);
    stop_for(50 * MINUTE);
    stop_for(50 * MINUTE);
    wait_for(20 * MINUTE);
    report(0);
    assert_int_equal(left_ms(), 2 * HOUR);
}

STORY(a_short_outage_moves_nothing)
{
    begin_with_gateway(100 * HOUR);
    stop_for(10 * HOUR - 1);
    report(0);
    wait_for(90 * HOUR + 1 - MINUTE);
    stop_for(29999);
    report(0);
    assert_int_equal(length_ms(), 7 * DAY);
    assert_false(answer_has(ask_recall(), "outages"));
    assert_int_equal(count_notices(), 0);
}

STORY(a_group_that_never_had_a_gateway_has_no_such_outage)
{
    found();
    begin_recall(3 * DAY);
    stop_for(2 * DAY);
    assert_int_equal(length_ms(), 7 * DAY);
}

STORY(version_7_has_no_such_outage)
{
    stage_restart_at(7);
    write_in("policies.ranking", "tie", "'listed'");
    write_in("policies.election", "hidden", "null");
    write_in("policies.meeting-election", "hidden", "null");
    write_in("policies.second-vote", "hidden", "null");
    begin_with_gateway(3 * DAY);
    stop_for(2 * DAY);
    assert_int_equal(length_ms(), 7 * DAY);
}

STORY(one_long_outage_only_doubles_a_vote)
{
    begin_with_gateway(5 * DAY);
    stop_for(4 * DAY);
    stop_for(4 * DAY);
    stop_for(3 * DAY);
    assert_int_equal(length_ms(), 14 * DAY);
    wait_for(DAY + MOMENT);
    expect_status("recall", "accepted");
}

STORY(a_lying_leader_only_doubles_a_vote_however_many_outages_it_invents)
{
    begin_with_gateway(HOUR);
    for (unsigned i = 0; i < 40; i++) {
        wait_for(left_ms() / 2);
        report(DAY);
        report(0);
        assert_true(length_ms() <= 14 * DAY);
    }
    assert_int_equal(length_ms(), 14 * DAY);
}

STORY(a_vote_whose_deadline_has_passed_stays_over)
{
    begin_with_gateway(HOUR);
    stage.machine.time_ms += HOUR + MINUTE;
    machine_add_internal_command(&stage.machine, "[7, false, 0]");
    machine_apply_batch(&stage.machine, nullptr);
    report(DAY);
    assert_int_equal(length_ms(), 7 * DAY);
}

STORY(a_vote_that_opens_during_the_outage_gets_back_only_its_own_part)
{
    found();
    report(0);
    stop_for(5 * DAY);
    begin_recall(5 * DAY);
    report(0);
    assert_int_equal(length_ms(), 9 * DAY);
}

STORY(an_outage_of_the_nodes_within_it_is_not_given_back_twice)
{
    begin_with_gateway(3 * DAY);
    stop_for(MINUTE);
    wait_for(DAY - MINUTE);
    machine_add_internal_command(&stage.machine, "[7, false, 0]");
    machine_apply_batch(&stage.machine, nullptr);
    stage.machine.time_ms += 5 * DAY;
    machine_add_internal_command(&stage.machine, "[7, true, 0]");
    machine_apply_batch(&stage.machine, nullptr);
    report(0);
    assert_int_equal(left_ms(), 3 * DAY);
}

STORY(a_gateway_that_is_gone_for_30_days_is_forgotten_until_one_reports)
{
    found();
    report(0);
    stop_for(MINUTE);
    stop_for(30 * DAY);
    begin_recall(3 * DAY);
    stop_for(DAY);
    assert_int_equal(length_ms(), 7 * DAY);
    report(0);
    stop_for(DAY);
    assert_int_equal(length_ms(), 8 * DAY);
}

STORY(time_from_a_wrong_date_is_taken_away_from_it_too)
{
    begin_with_gateway(6 * DAY);
    stage.machine.time_ms += 5 * DAY;
    report(MINUTE);
    stop_for(12 * HOUR);
    assert_int_equal(length_ms(), 7 * DAY + 12 * HOUR + MINUTE);
    stage_sign_as("ada");
    machine_set_back_as(&stage.machine, "ada", 5 * DAY + 12 * HOUR);
    report(MINUTE); /* the first pulse only corrects */
    report(0);
    assert_int_equal(length_ms(), 7 * DAY);
}

STORY(a_discussion_gets_back_its_least_time_and_at_most_doubles)
{
    found();
    report(0);
    propose("m1", "idea", CATEGORY("proposal")); /* discussed for three days */
    stop_for(2 * DAY);
    stop_for(2 * DAY);
    stop_for(2 * DAY - MINUTE);
    expect_status("idea", "submitted at discussion");
    wait_for(2 * MINUTE);
    expect_status("idea", "voting at vote");
}

STORY(a_discussion_ends_although_a_pulse_comes_just_before_its_timer)
{
    found();
    report(0);
    propose("m1", "idea", CATEGORY("proposal"));
    stop_for(2 * DAY);
    stop_for(2 * DAY);
    stage.machine.time_ms += 2 * DAY + MOMENT;
    report(MINUTE);
    wait_for(MOMENT);
    expect_status("idea", "voting at vote");
}

STORY(a_member_can_still_object_to_a_departure_when_the_pages_are_back)
{
    found();
    report(0);
    act("ada bob", "departure.record", "{'id':'m1','reason':'Moved away'}"); /* waits 14 days */
    stop_for(13 * DAY);
    report(0);
    wait_for(13 * DAY);
    act("m1", "departure.object", "{'id':'m1'}");
    wait_for(2 * DAY);
    expect_member("m1", "status", "'active'");
}

STORY(an_election_gets_back_time_for_its_key_its_vote_and_its_count)
{
    static const char election[] = "election.board.1";
    admit("bob cy m1..m9");
    hide("policies.election", "secret");
    adopt("club");
    report(0);
    wait_for(MOMENT);
    stand("ada bob cy", election);
    wait_for_step(election);
    wait_for(MOMENT);
    stop_for(3 * DAY);
    report(0);
    wait_for(3 * DAY);
    vote_hidden("m1..m9", "['ada','bob']", election);
    const struct answer poll = stage_ask("poll.get", "{'id':'%s'}", stage_poll_of(election));
    assert_true(answer_u64(poll, "outages.gateways_ms") >= 3 * DAY);
    wait_for(answer_u64(poll, "closes_at") - time_in(0) + MOMENT);
    stop_for(6 * DAY);
    report(0);
    wait_for(6 * DAY);
    trustees_work(TRUSTEES, election);
    wait_for(MOMENT);
    expect_holders("board", "ada bob");
}
