/* Members who leave, and departures that officers record. */
#include "clauses/elections.h"

#define VOTE "'steps':[{'name':'vote','kind':'vote','policy':'p','open_for':86400000}]"
#define RULES                                                                              \
    "{'file':{'title':'Club','reads':'members','default_category':'text',"                 \
    "'groups':{'board':{'seats':4,'term':86400000000,'initial':['ada','bob','cy','m1']}}," \
    "'powers':{'register':['board'],'nodes':['board']%s},"                                 \
    "'policies':{'p':{'title':'Majority','method':'yesno','pass':[1,2,'>']}},'tracks':{"   \
    "'text':{'categories':['text']," VOTE "},'admit':{'admits':true," VOTE "},"            \
    "'expel':{'effects':[{'member.revoke':{'id':'$member'}}],'recuse':true," VOTE "},"     \
    "'status':{'may':['%s']," VOTE "},'amend':{'may':['rules']," VOTE "}}}}"
#define DEPART     ",'depart':['board']"
#define RETIREMENT "{'id':'%s','status':'retired','reason':'Moved away'}"

static void found(const char *members, const char *powers)
{
    admit(TEXT("bob cy %s", members));
    act("ada", "constitution.apply", RULES, powers, "membership");
}

static void leave(const char *who)
{
    act(who, "member.leave", "{}");
}

static void record(const char *officers, const char *member)
{
    act(officers, "departure.record", "{'id':'%s','reason':'Moved away'}", member);
}

static void record_all(const char *officers, const char *members)
{
    answer_foreach (member, stage_names(members), "") {
        record(officers, answer_text(member, ""));
    }
}

static void object(const char *who, const char *member)
{
    act(who, "departure.object", "{'id':'%s'}", member);
}

static void vote_status(const char *member, const char *status)
{
    const char *id = TEXT("%s-%s", member, status);
    propose("bob", id, EFFECTS("{'member.update':{'id':'%s','status':'%s'}}"), member, status);
    settle(id, "bob cy", "");
    expect_member(member, "status", TEXT("'%s'", status));
}

static void expect_departure(const char *member, const char *state)
{
    struct answer list = stage_ask("departure.list", "{'member':'%s'}", member);
    assert_string_equal(answer_text(list, "items.0.state"), state);
}

STORY(leaving_without_a_constitution)
{
    admit("bob cy dan");
    REFUSED("chair_last", leave("ada"));
    REFUSED("departure_unbound", record("ada", "bob"));
    leave("cy");
    REFUSED("leave_again", leave("cy"));
    act("ada", "member.update", "{'id':'dan','status':'suspended'}");
    leave("dan");
    expect_member("dan", "status", "'revoked'");
    act("ada", "member.update", "{'id':'bob','add_roles':['chair']}");
    leave("ada");
    expect_member("ada", "status", "'retired'");
    REFUSED("chair_last", leave("bob"));
    act("bob", "member.update", "{'id':'cy','status':'active'}");
}

STORY(leaving_keeps_open_polls_and_a_way_back)
{
    found("m1 m2", "");
    propose("ada", "P", TEXT_ONLY);
    vote("ada", "yes", "P");
    leave("ada m2");
    expect_holders("board", "bob cy m1");
    settle("P", "m2", "bob");
    expect_result("P", "passed 2/3");
    expect_status("P", "accepted");
    vote_status("ada", "active");
    expect_holders("board", "bob cy m1");
}

STORY(leaving_escapes_no_expulsion_and_gains_nothing)
{
    found("m1..m3", "");
    propose("bob", "OUT", TRACK("expel") ABOUT("m2"));
    leave("m2");
    settle("OUT", "bob cy", "");
    expect_member("m2", "status", "'revoked'");

    vote_status("m1", "suspended");
    leave("m1");
    expect_member("m1", "status", "'revoked'");
    expect_holders("board", "ada bob cy");

    register_applicant("ada", "eve");
    propose("eve", "IN", TRACK("admit"));
    leave("eve");
    settle("IN", "bob cy", "");
    expect_member("eve", "status", "'revoked'");
}

STORY(leaving_ends_with_one_member_who_can_run_the_group)
{
    found("m1 m2", "");
    leave("ada bob cy m1");
    REFUSED("leave_last", leave("m2"));
    expect_answer("cluster.restorers", "{}", "items.0.id", "'m2'");
    propose("m2", "BACK", EFFECTS("{'member.update':{'id':'cy','status':'active'}}"));
    settle("BACK", "m2", "");
    leave("m2");
}

STORY(departure_needs_its_own_power)
{
    admit("bob cy m1");
    REFUSED("file_may_unknown", act("ada", "constitution.apply", RULES, "", "depart"));
    REFUSED("file_recovery_applicants",
            act("ada", "constitution.apply", RULES, ",'depart':['applicants']", "membership"));
    act("ada", "constitution.apply", RULES,
        ",'rules':['board'],'membership':['board'],'recover':['board']", "membership");
    REFUSED("power_only_by_effect", record("ada", "m1"));
}

STORY(departure_takes_two_officers_and_fourteen_days)
{
    found("m1 m2", DEPART);
    REFUSED("power_missing", record("m2", "m1"));
    REFUSED("departure_member", record("m1", "m1"));
    record("bob", "m1");
    wait_for(7 * DAY + MOMENT);
    expect_departure("m1", "");
    record("ada", "m1");
    REFUSED("departure_recorded", record("ada", "m1"));
    expect_todo("m1", "departure", "m1");
    expect_todo("bob", "depart", "m1");
    expect_todo("ada", "depart", "");
    expect_todo("m2", "depart", "");
    wait_for(6 * DAY);
    record("bob", "m1");
    REFUSED("departure_recorded", record("cy", "m1"));
    expect_todo("m2", "departure", "m1");
    wait_for(14 * DAY - MINUTE);
    expect_member("m1", "status", "'active'");
    wait_for(2 * MINUTE);
    expect_member("m1", "status", "'retired'");
    expect_holders("board", "ada bob cy");
    expect_todo("m2", "departure", "");
    REFUSED("departure_none", object("m2", "m1"));
    REFUSED("departure_member", record("cy", "m1"));
}

STORY(departure_is_left_to_a_vote_by_any_objection)
{
    found("m1..m3", DEPART);
    record("ada bob", "m2");
    record("ada", "m3");
    object("m3", "m3");
    wait_for(14 * DAY - MINUTE);
    object("m3", "m2");
    REFUSED("departure_none", object("m2", "m2"));
    wait_for(360 * DAY);
    expect_member("m2", "status", "'active'");
    REFUSED("departure_objected", record("cy", "m2"));
    record("cy", "m3");
    vote_status("m2", "retired");
}

STORY(departure_ends_with_the_members_own_ballot_proposal_or_comment)
{
    found("m1..m22", DEPART);
    propose("ada", "P", TEXT_ONLY);
    record_all("ada bob", "m2..m5");
    vote("m2", "no", "P");
    propose("m3", "Q", TEXT_ONLY);
    comment("m4", "comment", "Q");
    wait_for(15 * DAY);
    answer_foreach (member, stage_names("m2..m4"), "") {
        expect_member(answer_text(member, ""), "status", "'active'");
        REFUSED("departure_objected", record("cy", answer_text(member, "")));
    }
    expect_member("m5", "status", "'retired'");
}

STORY(departure_from_version_6_ends_with_a_ballot_after_the_upgrade)
{
    stage_restart_at(6);
    found("m1..m3", DEPART);
    record("ada bob", "m2");
    act("ada", "cluster.upgrade", "{'rules':7}");
    propose("ada", "P", TEXT_ONLY);
    vote("m2", "no", "P");
    wait_for(15 * DAY);
    expect_member("m2", "status", "'active'");
}

STORY(departure_strikes_no_candidate_out)
{
    static const char election[] = "election.board.1";
    admit("bob cy m1..m9");
    seat("board", "ada bob cy");
    adopt("club");
    wait_for((730 - 41) * DAY);
    record("ada bob", "m1");
    nominate_by("m2", "m1", election);
    wait_for(15 * DAY);
    expect_member("m1", "status", "'active'");
}

STORY(officer_retires_no_candidate)
{
    admit("bob cy m1..m9");
    seat("board", "ada bob cy");
    write_in("powers", "membership", "['board']");
    write_in("powers", "rules", "['board']");
    adopt("club");
    wait_for((730 - 41) * DAY);
    stand("m1", "election.board.1");
    REFUSED("candidate_stays", act("ada", "member.update", RETIREMENT, "m1"));
    REFUSED("candidate_stays", act("ada", "member.update", "{'id':'m1','status':'applicant'}"));
    act("ada", "member.update", RETIREMENT, "m2");
    act("m1", "proposal.withdraw", "{'id':'m1.election.board.1'}");
    act("ada", "member.update", RETIREMENT, "m1");
    expect_member("m1", "status", "'retired'");
}

STORY(officer_retires_no_candidate_who_has_become_an_applicant)
{
    stage_restart_at(6);
    admit("bob cy m1");
    act("ada", "constitution.apply",
        "{'file':{'title':'Club','groups':{'board':{'seats':3,'term':%llu,"
        "'initial':['ada','bob','cy']}},"
        "'powers':{'rules':['board'],'membership':['board'],'nodes':['board']},"
        "'policies':{'p':{'title':'Majority','method':'yesno','pass':[1,2,'>']},"
        "'e':{'title':'Election','method':'approval','pass':[1,2,'>']}},"
        "'tracks':{'amend':{'may':['rules']," VOTE "},"
        "'election':{'elects':{'group':'board','before':%llu},'steps':["
        "{'name':'nominations','kind':'discussion','at_least':%llu,'at_most':%llu,'late':'next',"
        "'takes':['nominate']},{'name':'vote','kind':'vote','policy':'e','open_for':86400000}]},"
        "'nominate':{'effects':[{'option.add':{'member':'$member'}}],'steps':[]}}}}",
        (unsigned long long)(365 * DAY), (unsigned long long)(30 * DAY),
        (unsigned long long)(14 * DAY), (unsigned long long)(14 * DAY));
    wait_for((365 - 29) * DAY);
    stand("m1", "election.board.1");
    act("ada", "member.update", "{'id':'m1','status':'applicant'}"); /* version 6 allows that */
    act("ada", "cluster.upgrade", "{'rules':7}");
    REFUSED("candidate_stays", act("ada", "member.update", RETIREMENT, "m1"));
}

STORY(leaving_a_club_ends_reading_at_once)
{
    act("ada", "cluster.set", "{'reads':'members'}");
    admit("bob cy m1");
    seat("board", "ada bob cy");
    adopt("club");
    propose("m1", "recall", TRACK("recall") ABOUT("bob"));
    vote("m1", "yes", "recall");
    leave("m1");
    expect_member("m1", "reading_ended", "true");
    settle("recall", "ada", "bob");
    expect_result("recall", "passed 2/3"); /* the ballot stays */
}

STORY(departure_lapses_with_an_officer_or_a_new_status)
{
    found("m1..m5", DEPART);
    record("ada bob", "m2");
    record("ada", "m3");
    record("bob cy", "m4");
    record("bob cy", "m5");
    resign("ada", "board");
    record("cy", "m3");
    expect_departure("m3", "confirming");
    vote_status("m4", "suspended");
    vote_status("m4", "active");
    leave("m5");
    vote_status("m5", "active");
    wait_for(15 * DAY);
    answer_foreach (member, stage_names("m2..m5"), "") {
        expect_member(answer_text(member, ""), "status", "'active'");
        expect_departure(answer_text(member, ""), "");
    }
}

STORY(departure_has_a_quota_of_a_fifth)
{
    found("m1..m57", DEPART);
    record_all("ada bob", "m2..m13");
    object("m2", "m2");
    REFUSED("departures_full", record("ada", "m14"));
    wait_for(59 * DAY);
    REFUSED("departures_full", record("ada", "m14"));
    wait_for(DAY + MINUTE);
    record_all("ada", "m14..m22"); /* 49 members remain */
    REFUSED("departures_full", record("ada", "m23"));
}

STORY(departure_of_400_at_the_end_of_a_year)
{
    found("m1..m2010", DEPART);
    record_all("ada bob", "m2..m401");
    REFUSED("departures_full", record("ada", "m402"));
    wait_for(15 * DAY);
    answer_foreach (member, stage_names("m2..m401"), "") {
        expect_member(answer_text(member, ""), "status", "'retired'");
    }
}
