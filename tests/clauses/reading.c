/* Whose reading of a private group ends (governance/member/reading.h). */
#include "clauses/scenario.h"

#define VOTE "'steps':[{'name':'vote','kind':'vote','policy':'p','open_for':86400000}]"
#define RULES                                                                                     \
    "{'file':{'title':'Club','default_category':'text'%s,"                                        \
    "'groups':{'board':{'initial':['bob','cy']}},"                                                \
    "'powers':{'nodes':['board'],'rules':['board'],'register':['board'],'membership':['board'],'" \
    "depart':['board']},"                                                                         \
    "'policies':{'p':{'title':'Majority','method':'yesno','pass':[1,2,'>']}},'tracks':{"          \
    "'text':{'categories':['text'],'from':['members','applicants']," VOTE "},"                    \
    "'admit':{'admits':true," VOTE "},'status':{'may':['membership']," VOTE "},"                  \
    "'remove':{'effects':[{'member.update':{'id':'$member','status':'retired'}}]," VOTE "},"      \
    "'amend':{'may':['rules']," VOTE "}}}}"
#define HANDOVER "{'reason':'The group is set up'}"

static void begin(void)
{
    act("ada", "cluster.set", "{'reads':'members'}");
    admit("bob cy m1..m3");
}

static void found(const char *keys)
{
    begin();
    act("ada", "constitution.apply", RULES, keys);
}

static void set_status(const char *officer, const char *member, const char *status)
{
    act(officer, "member.update", "{'id':'%s','status':'%s'}", member, status);
}

static void expect_reading(const char *reads, const char *ended)
{
    for (int i = 0; i < 2; i++) {
        answer_foreach (id, stage_names(i == 0 ? reads : ended), "") {
            stage_note("does %s read?", answer_text(id, ""));
            struct answer member = stage_ask("member.get", "{'id':'%s'}", answer_text(id, ""));
            assert_int_equal(answer_has(member, "reading_ended"), i);
        }
    }
}

static void expect_may_read(const char *member, const char *subject, const char *expected)
{
    expect_answer("member.get", TEXT("{'id':'%s','votes_on':'%s'}", member, subject), "has_vote",
                  "%s", expected);
}

static void refuse_application(const char *applicant, const char *id)
{
    propose(applicant, id, TRACK("admit"));
    settle(id, "", "bob cy");
    expect_status(id, "rejected");
}

/* Leaves a reader, a contributor and a service, and the former members m1, m2, zoe and ron. */
static void make_history(void)
{
    act("m1", "member.leave", "{}");
    answer_foreach (id, stage_names("auditor contributor job zoe ron m4"), "") {
        register_applicant("bob", answer_text(id, ""));
    }
    set_status("bob", "auditor", "retired");
    act("bob", "member.update", "{'id':'job','kind':'service'}");
    refuse_application("job", "job-in");
    propose("contributor", "idea", TEXT_ONLY);
    settle("idea", "", "bob cy");
    refuse_application("zoe", "zoe-in");
    refuse_application("ron", "ron-in");
    set_status("bob", "ron", "retired");
    set_status("bob", "m2", "retired");
    set_status("bob", "m4", "active");
    set_status("bob", "m4", "retired");
}

STORY(reading_ends_with_membership)
{
    found("");
    act("ada", "member.leave", HANDOVER);
    make_history();
    expect_reading("ada auditor contributor job m3", "m1 m2 m4 zoe ron");
    act("bob cy", "departure.record", "{'id':'m3','reason':'Moved away'}");
    wait_for(14 * DAY + MINUTE);
    expect_reading("bob", "m3");
    struct answer notices = answer_at(stage_ask("notice.list", "{}"), "items");
    struct answer latest = answer_item(notices, answer_count(notices, "") - 1);
    assert_string_equal(answer_format(latest, "{kind} {by}"), "departure m3");
    set_status("bob", "m1", "active");
    expect_reading("m1", "m2");
}

STORY(reading_ends_at_the_raise_for_those_who_had_left)
{
    stage_restart_at(7);
    found("");
    act("ada", "member.leave", HANDOVER);
    make_history();
    expect_reading("m1 m2 m4 zoe ron", "");
    wait_for(MINUTE);
    act("bob", "cluster.upgrade", "{'rules':8}");
    expect_reading("ada auditor contributor job m3", "m1 m2 m4 zoe ron");
    expect_member("zoe", "ended_by", "'zoe-in'");
}

STORY(reading_at_the_raise_follows_the_whole_history)
{
    stage_restart_at(7);
    found(",'leavers_read':true");
    register_applicant("bob", "zoe");
    refuse_application("zoe", "first");
    propose("zoe", "second", TRACK("admit"));
    settle("second", "bob cy", "");
    act("zoe", "member.leave", "{}");
    set_status("bob", "m1", "applicant");
    wait_for(MINUTE);
    act("bob", "cluster.upgrade", "{'rules':8}");
    expect_reading("zoe m1", "");
    set_status("bob", "m1", "retired");
    act("bob", "constitution.apply", "%s", amended("", "leavers_read", "false"));
    expect_reading("", "zoe m1");
    expect_may_read("zoe", "proposal/first", "false");
}

STORY(reading_goes_on_if_the_constitution_says_so)
{
    found(",'leavers_read':true");
    make_history();
    expect_reading("m1 m2 m4", "zoe ron");
    propose("bob", "end", AMENDMENT, amended("", "leavers_read", "false"));
    settle("end", "ada bob cy m3", "");
    act("m3", "member.leave", "{}");
    expect_member("m3", "status", "'retired'");
    expect_reading("auditor", "m1 m2 m3 m4");
}

STORY(reading_ends_when_the_group_becomes_private)
{
    admit("m1");
    act("m1", "member.leave", "{}");
    expect_reading("m1", "");
    act("ada", "cluster.set", "{'reads':'members'}");
    expect_reading("ada", "m1");
}

STORY(reading_of_a_former_member_is_limited_to_own_matters)
{
    found("");
    propose("bob", "out", EFFECTS("{'member.update':{'id':'m1','status':'retired'}}"));
    wait_for(HOUR);
    propose("bob", "open", TEXT_ONLY);
    settle("out", "bob cy", "m1");
    propose("bob", "later", TEXT_ONLY);
    expect_member("m1", "ended_by", "'out'");
    expect_todo("m1", "vote", "open-vote");
    expect_may_read("m1", "proposal/open", "true");
    expect_may_read("m1", "poll/later-vote", "false");
    settle("open", "m1", "");
    expect_may_read("m1", "proposal/open", "false");
    expect_may_read("m1", "any", "false");
    expect_may_read("m1", "own", "true");
    expect_may_read("m1", "proposal/out", "true");
    expect_may_read("m1", "poll/out-vote", "true");
}

STORY(reading_is_not_regained_by_applying_again_or_by_the_founders_reason)
{
    found("");
    register_applicant("bob", "zoe");
    refuse_application("zoe", "first");
    refuse_application("zoe", "second");
    propose("zoe", "third", TRACK("admit"));
    expect_may_read("zoe", "proposal/first", "true");
    expect_may_read("zoe", "proposal/second", "false");
    expect_may_read("zoe", "proposal/third", "false");
    act("ada m1", "member.leave", HANDOVER);
    expect_reading("bob", "ada m1 zoe");
    settle("third", "bob cy", "");
    expect_reading("zoe", "ada");
}

STORY(reading_ends_for_a_reader_whom_a_vote_removes)
{
    found("");
    make_history();
    propose("bob", "no-auditor", TRACK("remove") ABOUT("auditor"));
    settle("no-auditor", "bob cy", "");
    propose("bob", "no-job", TRACK("remove") ABOUT("job"));
    settle("no-job", "bob cy", "");
    expect_reading("contributor", "auditor job");
    expect_may_read("auditor", "proposal/no-auditor", "true");
}
