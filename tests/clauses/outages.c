/* Outages under the template `club`. The expected times follow from "Outages" in
 * docs/reference/SEMANTICS.md. A vote of that template is open for seven days. */
#include "clauses/elections.h"
#include "support/constitution.h"
#include "unit/support/key_steps.h"
#include "unit/support/machine_audit.h"

#define SECOND_MS UINT64_C(1000)
#define ELECTION  "election.board.1"
#define RECALL    TRACK("recall") ABOUT("bob")

static void pulse(bool is_resumed)
{
    machine_add_internal_command(&stage.machine, "[7, %s, %llu]", is_resumed ? "true" : "false",
                                 (unsigned long long)stage.machine.back_ms);
    machine_apply_batch(&stage.machine, NULL);
}

/* The cluster writes a last entry now, and the next one after `ms`. */
static void outage(uint64_t ms)
{
    stage_note("the cluster is down for %llu ms", (unsigned long long)ms);
    pulse(false);
    stage.machine.time_ms += ms;
    pulse(true);
}

static void found_under(const char *rules)
{
    admit("bob cy m1..m9");
    seat("board", "ada bob cy");
    adopt(rules);
}

static void found(void)
{
    found_under("club");
}

static void found_at_version_6(void)
{
    stage_restart_at(6);
    found_under(OF_1_0("club"));
}

static struct answer ask_poll(const char *id)
{
    return stage_ask("poll.get", "{'id':'%s'}", stage_poll_of(id));
}

static void expect_time_left(const char *id, uint64_t ms)
{
    assert_int_equal(answer_u64(ask_poll(id), "closes_at") - machine_now(&stage.machine), ms);
}

/* Three of twelve vote for a recall at once, and then this much of its time is left. */
static void begin_recall(uint64_t left_ms)
{
    found();
    propose("m1", "recall", RECALL);
    vote("m1..m3", "yes", "recall");
    wait_for(answer_u64(ask_poll("recall"), "closes_at") - time_in(0) - left_ms);
}

/* --- Votes --- */

STORY(a_vote_gets_back_an_outage_that_covers_its_end)
{
    begin_recall(6 * DAY);
    outage(8 * DAY);
    expect_time_left("recall", 6 * DAY);
    expect_answer("notice.list", "{}", "items.1.kind", "'outage'");
    expect_answer("notice.list", "{}", "items.1.down_ms", "%llu", 8ULL * DAY);
    vote("ada cy m4..m9", "no", "recall");
    wait_for_count("recall");
    expect_holders("board", "ada bob cy");
    expect_answer("decision.get", "{'poll':'recall-vote','question':'recall'}", "outages",
                  "{'count':1,'lost_ms':%llu,'added_ms':%llu}", 6ULL * DAY, 8ULL * DAY);
}

STORY(a_vote_gets_back_an_outage_that_ends_just_in_time)
{
    begin_recall(6 * DAY);
    outage(6 * DAY - 2 * MINUTE);
    expect_time_left("recall", 6 * DAY);
}

STORY(members_get_a_day_to_learn_that_the_cluster_is_back)
{
    begin_recall(MINUTE);
    outage(3 * DAY);
    expect_time_left("recall", DAY);
}

STORY(only_a_material_gap_moves_a_deadline)
{
    begin_recall(100 * HOUR);
    outage(10 * HOUR - 1);
    expect_time_left("recall", 90 * HOUR + 1);
    assert_false(answer_has(ask_poll("recall"), "outages"));
    wait_for(1);
    outage(9 * HOUR);
    expect_time_left("recall", 90 * HOUR);

    wait_for(90 * HOUR - 40 * SECOND_MS);
    outage(30 * SECOND_MS - 1);
    expect_time_left("recall", 10 * SECOND_MS + 1);
}

STORY(a_quiet_time_is_no_outage_and_a_closed_poll_stays_closed)
{
    begin_recall(6 * DAY);
    stage.machine.time_ms += 5 * DAY;
    pulse(false);
    expect_time_left("recall", DAY);
    wait_for_count("recall");
    uint64_t closes_ms = answer_u64(ask_poll("recall"), "closes_at");
    outage(8 * DAY);
    assert_true(answer_is(ask_poll("recall"), "state", "closed"));
    assert_int_equal(answer_u64(ask_poll("recall"), "closes_at"), closes_ms);
}

STORY(outages_add_at_most_two_days_to_the_time_for_voting)
{
    begin_recall(HOUR);
    uint64_t gained_ms = 0;
    for (unsigned i = 0; i < 50; i++) {
        outage(2 * DAY);
        uint64_t left_ms = answer_u64(ask_poll("recall"), "closes_at") - time_in(0);
        assert_true(left_ms >= HOUR);
        gained_ms += left_ms - HOUR;
        wait_for(left_ms - HOUR);
    }
    assert_int_equal(gained_ms, 2 * DAY);
}

STORY(no_outage_moves_a_vote_by_more_than_366_days)
{
    begin_recall(6 * DAY);
    outage(370 * DAY);
    expect_time_left("recall", 2 * DAY);
    outage(3 * DAY);
    wait_for(MOMENT);
    assert_true(answer_is(ask_poll("recall"), "state", "closed"));
}

STORY(the_time_before_an_early_close_is_a_period_of_its_own)
{
    write_in("policies", "two-thirds",
             "{'method':'yesno','pass':[2,3,'>='],'revote':'final',"
             "'early_close':{'min_open_ms':43200000}}");
    found();
    propose("m1", "recall", RECALL);
    outage(12 * HOUR); /* less than a tenth of the vote */
    vote("ada cy m1..m9", "yes", "recall");
    wait_for(11 * HOUR);
    expect_time_left("recall", 7 * DAY - 23 * HOUR);
    expect_status("recall", "voting at vote");
    wait_for(HOUR + MOMENT);
    expect_status("recall", "accepted");
}

/* Opens two polls of a day by hand. Only the second one asks for time back. */
static void open_by_hand(void)
{
    static const char poll[] = "{'id':'%s','title':'T','open_for_ms':86400000,'time_back':%s,"
                               "'questions':[{'id':'q','title':'Q','policy':'simple'}]}";
    act("ada", "policy.put", "{'id':'simple','policy':{'method':'yesno','pass':[1,2,'>']}}");
    act("ada", "poll.open", poll, "fixed", "false");
    act("ada", "poll.open", poll, "moving", "true");
}

static void expect_both_polls_moved(void)
{
    outage(3 * DAY);
    wait_for(DAY - MINUTE);
    expect_answer("poll.get", "{'id':'fixed'}", "state", "'open'");
    expect_answer("poll.get", "{'id':'moving'}", "state", "'open'");
    wait_for(2 * MINUTE);
    expect_answer("decision.get", "{'poll':'fixed','question':'q'}", "outages",
                  "{'count':1,'lost_ms':86400000,'added_ms':259200000}");
}

STORY(a_poll_by_hand_moves_whatever_its_opener_has_asked_and_members_are_told)
{
    open_by_hand();
    expect_both_polls_moved();
    expect_answer("notice.list", "{}", "items.0.kind", "'outage'");
}

STORY(a_straw_poll_moves)
{
    found();
    act("ada", "poll.open",
        "{'id':'straw','title':'T','open_for_ms':86400000,"
        "'questions':[{'id':'q','title':'Q','policy':'two-thirds'}]}");
    outage(3 * DAY);
    expect_answer("poll.get", "{'id':'straw'}", "outages.added_ms", "259200000");
}

STORY(a_poll_that_was_opened_under_version_7_moves_after_the_raise)
{
    stage_restart_at(7);
    open_by_hand();
    act("ada", "cluster.upgrade", "{'rules':8}");
    expect_both_polls_moved();
}

STORY(a_track_without_a_constitution_gets_back_its_discussion_and_its_vote)
{
    admit("bob");
    act("ada", "policy.put", "{'id':'simple','policy':{'method':'yesno','pass':[1,2,'>']}}");
    act("ada", "track.put",
        "{'id':'motions','track':{'title':'M','categories':['motion'],'steps':["
        "{'name':'talk','kind':'discussion','at_least':172800000,'at_most':259200000},"
        "{'name':'vote','kind':'vote','policy':'simple','open_for':172800000}]}}");
    propose("bob", "fee", CATEGORY("motion"));
    outage(5 * DAY);
    wait_for(2 * DAY - MINUTE);
    expect_status("fee", "submitted at talk");
    wait_for(2 * MINUTE);
    expect_status("fee", "voting at vote");
    outage(5 * DAY);
    wait_for(DAY);
    expect_status("fee", "voting at vote");
}

STORY(version_7_moves_a_poll_by_hand_only_if_its_opener_has_asked)
{
    stage_restart_at(7);
    open_by_hand();
    outage(3 * DAY);
    wait_for(MOMENT);
    expect_answer("poll.get", "{'id':'moving'}", "state", "'open'");
    expect_answer("poll.get", "{'id':'moving'}", "extended", "1");
    expect_answer("decision.get", "{'poll':'fixed','question':'q'}", "outages",
                  "{'count':1,'lost_ms':86400000,'added_ms':0}");
}

STORY(version_6_gives_no_time_back)
{
    found_at_version_6();
    propose("m1", "recall", RECALL);
    vote("m1..m3", "yes", "recall");
    stage.machine.time_ms += 8 * DAY;
    wait_for(MOMENT);
    expect_holders("board", "ada cy");
}

/* --- A wrong clock --- */

STORY(time_from_a_wrong_date_is_taken_away_again)
{
    begin_recall(6 * DAY);
    outage(100 * DAY);
    stage_sign_as("ada");
    machine_set_back_as(&stage.machine, "ada", 100 * DAY);
    pulse(false);
    expect_time_left("recall", 6 * DAY);
}

STORY(setting_time_back_without_need_shortens_no_vote)
{
    begin_recall(6 * DAY);
    outage(8 * DAY);
    stage_sign_as("ada");
    machine_set_back_as(&stage.machine, "ada", 5 * DAY);
    stage.machine.time_ms += 5 * DAY; /* the leader's clock was right */
    pulse(true);
    expect_time_left("recall", 6 * DAY);
}

/* --- Steps and waits --- */

STORY(a_discussion_gets_back_its_least_time)
{
    found();
    propose("m1", "idea", CATEGORY("proposal"));
    wait_for(DAY);
    outage(10 * DAY);
    wait_for(2 * DAY - MINUTE);
    expect_status("idea", "submitted at discussion");
    wait_for(2 * MINUTE);
    expect_status("idea", "voting at vote");
}

STORY(a_review_is_not_late_because_of_an_outage)
{
    found();
    propose("m1", "motion", CATEGORY("resolution"));
    outage(31 * DAY);
    wait_for(29 * DAY);
    approve("m2", "motion");
    expect_proposal("motion", "step.name", "'notice'");
}

STORY(a_member_can_still_object_to_a_departure_after_an_outage)
{
    found();
    act("ada bob", "departure.record", "{'id':'m1','reason':'Moved away'}");
    uint64_t until_ms = answer_u64(stage_ask("departure.list", "{}"), "items.0.until");
    uint64_t wait_ms = until_ms - time_in(0);
    outage(wait_ms - MINUTE);
    wait_for(wait_ms - MINUTE);
    act("m1", "departure.object", "{'id':'m1'}");
    wait_for(DAY);
    expect_member("m1", "status", "'active'");
}

STORY(a_recovery_keeps_its_whole_public_wait)
{
    found();
    memcpy(audited.cluster, stage.machine.cluster, sizeof audited.cluster); /* for keys_proof */
    act("ada bob", "member.recover", "{'id':'m1','key':'%s','proof':'%s'}",
        machine_real_key("new-phone"), keys_proof("m1", "new-phone"));
    wait_for(DAY);
    outage(8 * DAY);
    wait_for(6 * DAY - MINUTE);
    expect_answer("recovery.list", "{}", "items.0.state", "'waiting'");
    wait_for(2 * MINUTE);
    expect_answer("recovery.list", "{}", "items.0.state", "'granted'");
}

/* --- Elections --- */

static void begin_nominations(void)
{
    admit("bob cy m1..m9");
    hide("policies.election", "secret");
    adopt("club");
    wait_for(MOMENT);
    stand("ada", ELECTION);
}

STORY(nominations_go_on_after_an_outage)
{
    begin_nominations();
    outage(15 * DAY);
    wait_for(13 * DAY);
    stand("bob", ELECTION);
    expect_status(ELECTION, "submitted at nominations");
}

/* An outage moves the nominations. When this much of them is left, a backup is restored. */
static void restore_during_nominations(uint64_t left_ms)
{
    begin_nominations();
    wait_for(DAY);
    outage(15 * DAY);
    wait_for(13 * DAY - left_ms);
    pulse(false);
    stage_sign_as("ada");
    machine_audit_restore(&stage.machine, "ada");
    stage.machine.time_ms += HOUR;
    pulse(true);
}

STORY(a_restore_keeps_the_time_that_nominations_got_back)
{
    restore_during_nominations(12 * DAY);
    wait_for(11 * DAY);
    expect_status(ELECTION, "submitted at nominations");
    wait_for(DAY + MINUTE);
    expect_proposal(ELECTION, "step.name", "'vote'");
}

STORY(a_restore_leaves_a_day_for_nominations_that_were_about_to_end)
{
    restore_during_nominations(MINUTE);
    wait_for(DAY - 2 * HOUR);
    expect_status(ELECTION, "submitted at nominations");
    wait_for(2 * HOUR + MINUTE);
    expect_proposal(ELECTION, "step.name", "'vote'");
}

STORY(trustees_get_back_their_time_for_the_key_and_for_the_count)
{
    begin_nominations();
    stand("bob cy", ELECTION);
    wait_for_step(ELECTION);
    wait_for(MOMENT);
    outage(8 * DAY);
    wait_for(DAY);
    vote_hidden("m1..m9", "['ada','bob']", ELECTION);
    wait_for(answer_u64(ask_poll(ELECTION), "closes_at") - time_in(0) + MOMENT);
    outage(8 * DAY);
    wait_for(DAY);
    trustees_work(TRUSTEES, ELECTION);
    wait_for(MOMENT);
    expect_holders("board", "ada bob");
}

STORY(an_election_that_was_not_counted_keeps_its_candidates)
{
    begin_nominations();
    stand("bob cy m1", ELECTION);
    wait_for_step(ELECTION);
    wait_for(MOMENT);
    const char *first = stage_poll_of(ELECTION);
    act("cy", "member.leave", "{}");
    wait_for(4 * DAY); /* the trustees make no key */
    expect_answer("poll.get", TEXT("{'id':'%s'}", first), "state", "'closed'");
    expect_status(ELECTION, "voting at vote");
    struct answer options = answer_at(ask_poll(ELECTION), "questions.0.options");
    assert_int_equal(answer_count(options, ""), 3);
    vote_hidden("m2..m9", "['ada','bob','m1']", ELECTION);
    wait_for_opening(ELECTION);
    wait_for(MOMENT);
    expect_holders("board", "ada bob m1");
}

STORY(silent_trustees_make_nobody_unopposed)
{
    write_in("tracks.election.steps.3.routes", "unopposed", "'enact'");
    begin_nominations();
    stand("bob cy m1", ELECTION);
    wait_for_step(ELECTION);
    wait_for(MOMENT);
    act("cy", "member.leave", "{}");
    wait_for(4 * DAY); /* the trustees make no key */
    expect_status(ELECTION, "voting at vote");
    assert_int_equal(answer_count(ask_poll(ELECTION), "questions.0.options"), 3);
}

STORY(silent_trustees_do_not_freeze_the_candidates_for_ever)
{
    begin_nominations();
    wait_for(40 * DAY);
    expect_status(ELECTION, "rejected");
    expect_proposal(ELECTION, "step.reason", "'vote_not_opened'");
}

/* Adopts an amendment on the eighth day of an election's nominations, in which m1 and m2 stand. */
static void amend_during_nominations(const char *file)
{
    propose("m1", "change", AMENDMENT, file);
    wait_for(14 * DAY - MINUTE);
    resign("bob cy", "board");
    wait_for(2 * MINUTE);
    stand("m1 m2", ELECTION);
    decide("change", "m1..m9", "");
    wait_for(MOMENT);
    expect_status("change", "accepted");
}

STORY(nominations_outlast_an_amendment_of_the_quorum)
{
    found();
    amend_during_nominations(amended("policies.election", "quorum", "[1,10,'heads']"));
    expect_status(ELECTION, "submitted at nominations");
    wait_for_step(ELECTION);
    wait_for(MOMENT);
    vote("m3 m4", "['m1','m2']", ELECTION); /* two of twelve meet only the new quorum */
    wait_for_count(ELECTION);
    wait_for(MOMENT);
    expect_holders("board", "ada m1 m2");
}

STORY(a_runoff_follows_the_policy_that_was_amended_during_nominations)
{
    found();
    amend_during_nominations(amended("policies.election", "quorum", "[1,10,'heads']"));
    stand("m3", ELECTION);
    wait_for_step(ELECTION);
    wait_for(MOMENT);
    vote("m4 m5", "['m1','m2','m3']", ELECTION);
    wait_for_count(ELECTION);
    wait_for(MOMENT);
    vote("m4 m5", "['m2','m3']", ELECTION);
    wait_for_count(ELECTION);
    wait_for(MOMENT);
    expect_holders("board", "ada m2 m3");
}

STORY(an_election_begins_again_if_its_seats_and_its_policy_are_amended)
{
    found();
    struct answer file = answer_at(stage_ask("constitution.get", "{}"), "file");
    json_object_set_new(answer_at(file, "groups.board").json, "seats", json_integer(5));
    json_object_del(answer_at(file, "policies.election").json, "quorum");
    amend_during_nominations(constitution_body(&stage.machine, json_incref(file.json)));
    expect_status(ELECTION, "withdrawn");
    expect_election("election.board.2", "seats", "4");
}

STORY(an_election_begins_again_if_its_track_names_another_policy)
{
    found();
    struct answer file = answer_at(stage_ask("constitution.get", "{}"), "file");
    json_object_set_new(answer_at(file, "tracks.election.steps.3").json, "policy",
                        json_string("second-vote"));
    json_object_del(answer_at(file, "policies").json, "election");
    amend_during_nominations(constitution_body(&stage.machine, json_incref(file.json)));
    expect_status(ELECTION, "withdrawn");
}

STORY(an_uncounted_election_is_repeated_under_the_amended_policy)
{
    begin_nominations();
    stand("bob cy", ELECTION);
    struct answer file = answer_at(stage_ask("constitution.get", "{}"), "file");
    json_object_del(answer_at(file, "policies.election").json, "hidden");
    propose("m1", "change", AMENDMENT, constitution_body(&stage.machine, json_incref(file.json)));
    wait_for(14 * DAY + MINUTE);
    vote("m1..m9", "yes", "change");
    vote_hidden("m1..m9", "['ada','bob']", ELECTION);
    const char *first = stage_poll_of(ELECTION);
    while (strcmp(stage_poll_of(ELECTION), first) == 0) { /* the trustees never count */
        expect_status(ELECTION, "voting at vote");
        wait_for(DAY);
    }
    vote("m1..m9", "['ada','bob']", ELECTION);
    wait_for_count(ELECTION);
    wait_for(MOMENT);
    expect_holders("board", "ada bob");
}

STORY(an_election_from_version_6_keeps_its_nominations_after_the_upgrade)
{
    found_at_version_6();
    propose("m1", "change", AMENDMENT, amended("policies.election", "quorum", "[1,10,'heads']"));
    wait_for(14 * DAY - MINUTE);
    resign("bob cy", "board");
    wait_for(2 * MINUTE);
    stand("m1", ELECTION);
    act("ada", "cluster.upgrade", "{'rules':7}");
    decide("change", "m1..m9", "");
    wait_for_step(ELECTION);
    wait_for(MOMENT);
    vote("m3 m4", "['m1']", ELECTION);
    wait_for_count(ELECTION);
    wait_for(MOMENT);
    expect_holders("board", "ada m1");
}

STORY(version_6_withdraws_an_election_whose_quorum_is_amended)
{
    found_at_version_6();
    amend_during_nominations(amended("policies.election", "quorum", "[1,10,'heads']"));
    expect_status(ELECTION, "withdrawn");
}

/* --- Meetings. The annual one is on 20 March 2027, from 14:00 to 18:00. --- */

#define ANNUAL_MS UINT64_C(1805551200000)
#define MAKE_UP \
    "meeting.set-occurrence", "{'id':'annual','day':'2027-03-20','status':'moved','at':%llu}"

static void prepare_accounts(void)
{
    wait_for(ANNUAL_MS - 30 * DAY - time_in(0));
    found();
    propose("bob", "accounts", CATEGORY("accounts"));
    wait_for(30 * DAY - HOUR);
}

static void open_meeting(void)
{
    act("ada bob cy m1..m9", "meeting.attend", "{'id':'annual'}");
    take_up("ada", "annual", "accounts");
    put_to_vote("ada", "annual", "accounts");
}

STORY(an_annual_meeting_that_was_lost_is_made_up_with_full_notice)
{
    prepare_accounts();
    outage(6 * HOUR);
    expect_answer("meeting.get", "{'id':'annual'}", "make_up.day", "'2027-03-20'");
    REFUSED("power_missing", act("m1", MAKE_UP, time_in(14 * DAY)));
    REFUSED("move_sudden", act("ada", MAKE_UP, time_in(9 * DAY)));
    REFUSED("move_far", act("ada", MAKE_UP, time_in(168 * DAY)));
    act("ada", MAKE_UP, time_in(60 * DAY));
    wait_for(60 * DAY + MINUTE);
    open_meeting();
    settle("accounts", "ada m1..m9", "");
    expect_status("accounts", "accepted");

    wait_for(DAY);
    REFUSED("occurrence_over", act("ada", MAKE_UP, time_in(14 * DAY)));
}

STORY(an_annual_meeting_that_was_cut_off_leaves_its_business_to_the_next_meeting)
{
    prepare_accounts();
    wait_for(HOUR + MINUTE);
    act("ada bob cy m1..m9", "meeting.attend", "{'id':'annual'}");
    take_up("ada", "annual", "accounts");
    outage(6 * HOUR);
    act("ada", "meeting.call", "{'id':'again','title':'Again','at':%llu,'for_ms':7200000}",
        time_in(14 * DAY));
    wait_for(14 * DAY + MINUTE);
    act("ada bob cy m1..m9", "meeting.attend", "{'id':'again'}");
    wait_for(MINUTE);
    put_to_vote("ada", "again", "accounts");
    settle("accounts", "ada m1..m9", "");
    expect_status("accounts", "accepted");
}

STORY(accounts_that_a_cut_off_meeting_did_not_reach_need_not_wait_for_a_year)
{
    prepare_accounts();
    propose("cy", "other", CATEGORY("accounts"));
    wait_for(HOUR + MINUTE);
    act("ada bob cy m1..m9", "meeting.attend", "{'id':'annual'}");
    take_up("ada", "annual", "other");
    outage(6 * HOUR);
    act("ada", "meeting.call", "{'id':'again','title':'Again','at':%llu,'for_ms':7200000}",
        time_in(14 * DAY));
    wait_for(14 * DAY + MINUTE);
    act("ada bob cy m1..m9", "meeting.attend", "{'id':'again'}");
    wait_for(MINUTE);
    put_to_vote("ada", "again", "other");
    settle("other", "ada m1..m9", "");
    wait_for(MINUTE);
    put_to_vote("ada", "again", "accounts");
    settle("accounts", "ada m1..m9", "");
    expect_status("accounts", "accepted");
}

STORY(a_meeting_from_before_the_constitution_is_not_made_up)
{
    wait_for(ANNUAL_MS + DAY - time_in(0));
    found();
    REFUSED("occurrence_over", act("ada", MAKE_UP, time_in(14 * DAY)));
}

STORY(a_vote_in_the_room_gets_at_most_its_own_length)
{
    prepare_accounts();
    wait_for(HOUR + MINUTE);
    open_meeting();
    vote("ada bob", "yes", "accounts");
    wait_for(4 * MINUTE);
    outage(8 * MINUTE);
    expect_time_left("accounts", 5 * MINUTE);
}
