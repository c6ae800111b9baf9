/* Who may hold a seat, under further/seats.yaml. Terms last 100 days. At first m1 is the head, m2
 * the auditor, m3 sits on the panel, and the guild is m1, m3 and m4. ada does anything by hand. */
#include "clauses/elections.h"
#include "support/constitution.h"
#include "unit/support/machine_audit.h"

#define HEAD(number_) "election.head." #number_
#define AUDITOR       "election.auditor.1"

static void found(const char *group, const char *key, const char *value)
{
    admit("m1..m6");
    seat("head", "m1");
    seat("auditor", "m2");
    seat("panel", "m3");
    seat("guild", "m1 m3 m4");
    write_in(TEXT("groups.%s", group), key, value);
    adopt("further/seats");
}

static void add(const char *group, const char *member)
{
    act("ada", "group.add", "{'group':'%s','members':['%s']}", group, member);
}

static void update(const char *member, const char *fields)
{
    act("ada", "member.update", "{'id':'%s',%s}", member, fields);
}

static void amend(const char *path, const char *key, const char *value)
{
    act("ada", "constitution.apply", "%s", amended(path, key, value));
}

static void win(const char *member, const char *election)
{
    wait_for_step(election);
    wait_for(MOMENT);
    vote("m1..m6", TEXT("['%s']", member), election);
    wait_for_count(election);
    wait_for(MOMENT);
    expect_election(election, "seated", TEXT("['%s']", member));
}

STORY(seat_rules_guard_every_way_in)
{
    found("panel", "requires", "['guild']"); /* the file lists the guild later */
    REFUSED("seat_requires", add("panel", "m5"));
    REFUSED("seat_requires", update("m5", "'add_classes':['panel']"));
    REFUSED("seat_requires", update("m5", "'classes':['panel']"));
    REFUSED("seat_requires", propose("m5", "p", EFFECTS(ADD("panel", "m5"))));
    REFUSED("seat_requires", propose("m5", "p", TRACK("elect-panel") ABOUT("m5")));
    REFUSED("seat_requires", amend("groups", "new", "{'requires':['guild'],'initial':['m5']}"));
    REFUSED("seat_excluded", amend("groups", "new", "{'excludes':['guild'],'initial':['m4']}"));
    act("m4", "group.pause", "{'group':'guild'}");
    REFUSED("seat_requires", add("panel", "m4"));
    update("m5", "'add_classes':['guild','panel']");
    resign("m3 m5", "guild");
    expect_holders("panel", "m3 m5");
}

STORY(seat_rules_end_a_seat_with_the_one_that_it_requires)
{
    write_in("groups.panel", "ends_with_required", "true");
    found("panel", "requires", "['guild']");
    add("panel", "m4");
    act("m4", "group.pause", "{'group':'guild'}");
    resign("m3", "guild");
    wait_for(MOMENT);
    expect_holders("panel", "m4");
    act("ada", "group.remove", "{'group':'guild','members':['m4']}");
    wait_for(MOMENT);
    expect_holders("panel", "");
}

STORY(seat_rules_end_a_seat_with_the_term_that_it_requires)
{
    write_in("groups.head", "ends_with_required", "true");
    write_in("groups.head", "requires", "['panel']");
    seat_for("panel", "m1", 30 * DAY);
    found("auditor", "excludes", "[]");
    wait_for(29 * DAY);
    expect_holders("head", "m1");
    wait_for(DAY + MOMENT);
    expect_holders("head", "");
}

STORY(seat_rules_end_a_next_term_with_the_seat_that_it_requires)
{
    write_in("groups.head", "ends_with_required", "true");
    found("head", "requires", "['guild']");
    wait_for(90 * DAY + MOMENT);
    stand("m3", HEAD(1));
    win("m3", HEAD(1));
    resign("m3", "guild");
    wait_for(7 * DAY);
    expect_holders("head", "m1"); /* who holds over, for want of a successor */
}

STORY(seat_rules_exclude_both_ways)
{
    found("auditor", "excludes", "['guild']");
    expect_answer("group.get", "{'group':'guild'}", "excludes", "['auditor']");
    REFUSED("seat_excluded", add("guild", "m2"));
    update("m2", "'classes':['guild']");
    act("m2", "group.pause", "{'group':'guild'}");
    REFUSED("seat_excluded", add("auditor", "m2"));
    amend("groups.auditor", "excludes", "[]");
    add("auditor", "m5");
    add("guild", "m5");
}

STORY(seat_rules_allow_one_of_two_simultaneous_elections)
{
    found("auditor", "excludes", "['head','guild']");
    wait_for(90 * DAY + MOMENT);
    REFUSED("seat_excluded", stand("m2", HEAD(1)));
    REFUSED("seat_own_nomination", nominate_by("m1", "m5", AUDITOR));
    stand("m5", HEAD(1));
    REFUSED("seat_excluded", stand("m5", AUDITOR));
    act("m5", "proposal.withdraw", "{'id':'m5." HEAD(1) "'}");
    stand("m5 m6", AUDITOR);
    REFUSED("seat_excluded", add("guild", "m5")); /* an appointment voids no candidacy */
    win("m5", AUDITOR);
    REFUSED("seat_excluded", add("guild", "m5"));
    add("guild", "m6");
    wait_for(7 * DAY);
    expect_holders("auditor", "m5");
}

STORY(seat_rules_are_final_when_the_vote_opens)
{
    found("head", "requires", "['guild']");
    wait_for(90 * DAY + MOMENT);
    REFUSED("seat_requires", stand("m5", HEAD(1)));
    stand("m3 m4", HEAD(1));
    resign("m3", "guild");
    wait_for_step(HEAD(1));
    expect_answer("poll.get", TEXT("{'id':'%s'}", stage_poll_of(HEAD(1))),
                  "questions.0.options.0.id", "'m4'");
    resign("m4", "guild");
    vote("m1..m6", "['m4']", HEAD(1));
    wait_for(9 * DAY);
    expect_holders("head", "m4");
}

STORY(seat_rules_limit_terms_in_a_row)
{
    found("head", "max_terms", "2");
    wait_for(90 * DAY + MOMENT);
    stand("m1", HEAD(1));
    win("m1", HEAD(1));
    amend("", "title", "'New'"); /* keeps the count */
    wait_for(96 * DAY);
    REFUSED("seat_terms_served", stand("m1", HEAD(2)));
    resign("m1", "head");
    REFUSED("seat_terms_served", stand("m1", HEAD(2)));
    REFUSED("seat_terms_served", add("head", "m1"));
    stand("m4", HEAD(2));
    win("m4", HEAD(2));
    wait_for(91 * DAY);
    stand("m1", HEAD(3));
}

STORY(seat_rules_add_up_parts_of_terms)
{
    found("panel", "max_terms", "1");
    add("panel", "m4");
    wait_for(30 * DAY);
    resign("m3 m4", "panel");
    wait_for(49 * DAY);
    add("panel", "m3");
    wait_for(DAY);
    add("panel", "m4"); /* after a break of half a term */
    wait_for(19 * DAY + HOUR);
    REFUSED("seat_terms_served", propose("m3", "m3", TRACK("elect-panel") ABOUT("m3")));
    propose("m4", "m4", TRACK("elect-panel") ABOUT("m4"));
    settle("m4", "m1..m6", "");
    expect_holders("panel", "m4");
}

STORY(seat_rules_count_terms_from_their_adoption)
{
    found("head", "title", "'Head'");
    wait_for(60 * DAY);
    amend("groups.head", "max_terms", "1");
    wait_for(30 * DAY + MOMENT);
    stand("m1", HEAD(1));
}

STORY(seat_rules_count_membership_but_spare_founders)
{
    found("guild", "member_for", "864000000"); /* 10 days */
    add("guild", "m5");
    admit("new");
    register_applicant("ada", "late");
    update("m6", "'status':'retired'");
    update("new", "'status':'suspended'");
    wait_for(10 * DAY - HOUR);
    update("new", "'status':'active'");
    update("late", "'status':'active'");
    update("m6", "'status':'active'");
    REFUSED("seat_member_new", add("guild", "new"));
    wait_for(HOUR);
    add("guild", "new");
    REFUSED("seat_member_new", add("guild", "late"));
    REFUSED("seat_member_new", add("guild", "m6"));
    wait_for(10 * DAY);
    add("guild", "late");
}

STORY(seat_rules_give_way_if_nobody_stands_for_an_empty_group)
{
    write_in("groups.head", "excludes", "['auditor']");
    found("head", "requires", "['guild']");
    resign("m1 m3 m4", "guild");
    wait_for(92 * DAY + HOUR);
    REFUSED("seat_requires", stand("m5", HEAD(2))); /* the head is still in office */
    resign("m1", "head");
    wait_for(4 * DAY);
    REFUSED("seat_requires", add("head", "m5"));
    REFUSED("seat_excluded", stand("m2", HEAD(3)));
    stand("m5", HEAD(3));
    win("m5", HEAD(3));
    expect_holders("head", "m5");
    expect_answer("group.get", "{'group':'head'}", "waived", "false");
}

STORY(seat_rules_must_be_possible)
{
    found("panel", "requires", "['guild']");
    REFUSED("group_unknown", amend("groups.head", "requires", "['gild']"));
    REFUSED("group_unknown", amend("groups.head", "excludes", "['members']"));
    REFUSED("group_needs_term", amend("groups.guild", "max_terms", "2"));
    REFUSED("seat_rules_contradict", amend("groups.head", "requires", "['head']"));
    REFUSED("seat_rules_contradict", amend("groups.head", "excludes", "['head']"));
    REFUSED("seat_rules_contradict", amend("groups.guild", "requires", "['panel']"));
    REFUSED("seat_rules_contradict", amend("groups.guild", "excludes", "['panel']"));
    REFUSED("seat_rules_contradict",
            amend("groups", "new", "{'requires':['panel'],'excludes':['guild']}"));
    for (unsigned i = 0; i < 16; i++) {
        amend("groups", TEXT("g%u", i), "{'excludes':['clerk']}");
    }
    REFUSED("seat_rules_many", amend("groups", "new", "{'excludes':['clerk']}"));
}

STORY(seat_rules_give_no_officer_a_gate)
{
    write_in("powers", "group:guild", "['clerk']");
    found("head", "title", "'Head'");
    REFUSED("seat_gatekeeper", amend("groups.head", "requires", "['guild']"));
    REFUSED("seat_gatekeeper", amend("groups.head", "excludes", "['guild']"));
    REFUSED("seat_gatekeeper", amend("groups.guild", "excludes", "['head']"));
    amend("groups.guild", "requires", "['head']");
    amend("powers", "group:panel", "['clerk']");
    amend("groups.panel", "requires", "['guild']");
    REFUSED("amending_power_voters", amend("tracks.amend.steps.0", "by", "['panel']"));
}

STORY(seat_rules_come_with_version_6)
{
    machine_close(&stage.machine);
    machine_audit_open(&stage.machine, NULL, 5);
    machine_ok(&stage.machine, "chair", "member.admit", "{'id':'ada','key':'%s','roles':['chair']}",
               machine_real_key("ada"));
    found("head", "title", "'Head'");
    amend("powers", "nodes", "['root']");
    register_applicant("ada", "early");
    wait_for(90 * DAY + MOMENT);
    update("early", "'status':'active'");
    admit("new");
    stand("m2 m5", HEAD(1));
    REFUSED("field_unknown", amend("groups.head", "max_terms", "1"));
    act("ada", "cluster.upgrade", "{'rules':6}");
    amend("groups.head", "member_for", "864000000");
    amend("groups.head", "excludes", "['auditor']");
    REFUSED("seat_member_new", stand("new", HEAD(1)));
    REFUSED("seat_excluded", stand("m5", AUDITOR));
    stand("early", HEAD(1)); /* version 5 has recorded only the registration */
    win("early", HEAD(1));
    expect_status("m2." HEAD(1), "withdrawn");
}

STORY(founder_is_seated_after_log_time_was_set_back)
{
    wait_for(DAY);
    admit("bob");
    stage_sign_as("ada");
    machine_set_back_as(&stage.machine, "ada", HOUR);
    json_t *file = stage_read_template("club"); /* `adopt` waits, which needs an unchanged clock */
    json_t *keys = machine_json("{'initial':['ada','bob'],'member_for':864000000}");
    json_t *board = json_object_get(json_object_get(file, "groups"), "board");
    assert_int_equal(json_object_update_new(board, keys), 0);
    act("ada", "constitution.apply", "%s", constitution_body(&stage.machine, json_incref(file)));
    expect_holders("board", "ada bob");
}
