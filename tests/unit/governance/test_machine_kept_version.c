/* Tests the corrections that wait for the next adoption after a raise to version 8
 * (governance/state/kept_version.h). The auditor checks each log. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "unit/support/key_steps.h"
#include "unit/support/tracks.h"

#define KEPT_TEST(name_) cmocka_unit_test_teardown(name_, keys_finish)

static void found_at(unsigned version, const char *file)
{
    audited_set_up_at(version);
    audited_adopt(file);
}

/* Lets time pass, and then a few milliseconds more for the timers that follow. */
static void pass(uint64_t ms)
{
    tracks_run_until(&audited, audited.time_ms + ms + 10);
}

static void raise_by_leader(void)
{
    machine_add_internal_command(&audited, "[8, 8]");
    machine_apply_batch(&audited, nullptr);
    keys_expect("cluster.get", "{}", "rules", "8");
    pass(0);
}

static void adopt_again(const char *file)
{
    json_t *changed = audited_file_with(file);
    assert_int_equal(json_object_set_new(changed, "title", json_string("New rules")), 0);
    constitution_put(&audited, "chair", changed);
    pass(0);
}

/* --- Vetoes --- */

#define VETO_FILE                                                                                \
    "'second_call':2592000000,'policies':{'guarded':{'method':'yesno','pass':[1,2,'>'],'veto':{" \
    "'class':'clerk','trigger':'explicit','share_of':'roll','revise':[1,2],'reject':[1,1]}}},"   \
    "'tracks':{'amend':{'steps':[{'name':'vote','kind':'vote','policy':'guarded',"               \
    "'open_for':86400000}]}}"

static void propose_amendment(const char *id)
{
    json_t *file = audited_file_with(VETO_FILE);
    assert_int_equal(json_object_set_new(file, "title", json_string(id)), 0);
    machine_ok(&audited, "ann", "proposal.submit",
               "{'id':'%s','title':'T','body':'B','track':'amend',"
               "'effects':[{'constitution.apply':%s}]}",
               id, constitution_body(&audited, file));
    pass(0);
}

/* The clerk vetoes, and all others vote yes. */
static void veto(const char *id, uint64_t open_ms)
{
    tracks_cast(&audited, id, "ann bob cy dee", "'a':'yes'");
    tracks_cast(&audited, id, "chair", "'a':'no','veto':true,'why':'I would rather not.'");
    pass(open_ms);
}

static void a_veto_on_amendments_stays_final(void **)
{
    found_at(5, VETO_FILE);
    propose_amendment("open");
    raise_by_leader();
    veto("open", DAY);
    keys_expect("proposal.get", "{'id':'open'}", "stage", "'rejected'");
    propose_amendment("later");
    veto("later", DAY);
    keys_expect("proposal.get", "{'id':'later'}", "stage", "'rejected'");

    adopt_again(VETO_FILE);
    propose_amendment("last");
    veto("last", DAY);
    keys_expect("proposal.get", "{'id':'last'}", "step.reason", "'vote_blocked'");
}

static void a_veto_stays_final_in_a_further_call(void **)
{
    found_at(5, VETO_FILE);
    EXPECT("ok", "chair", "cluster.upgrade", "{'rules':8}");
    propose_amendment("twice");
    pass(DAY); /* nobody votes */
    EXPECT("ok", "ann", "proposal.repeat", "{'id':'twice'}");
    pass(0);
    veto("twice", 30 * DAY);
    keys_expect("proposal.get", "{'id':'twice'}", "stage", "'rejected'");
}

static void a_correction_that_was_in_force_stays(void **)
{
    found_at(5, VETO_FILE);
    EXPECT("ok", "chair", "cluster.upgrade", "{'rules':6}");
    raise_by_leader();
    propose_amendment("a");
    veto("a", DAY);
    keys_expect("proposal.get", "{'id':'a'}", "step.reason", "'vote_blocked'");
}

/* --- Powers --- */

static void recover_does_not_come_to_admit_invitees(void **)
{
    static const char file[] = "'powers':{'recover':['clerk','board']}";
    audited_set_up_at(5);
    EXPECT("ok", "chair", "member.invite", "{'people':[{'id':'mira','name':'M','link':'%s'}]}",
           machine_real_key("link"));
    audited_adopt(file);
    pass(31 * DAY);
    raise_by_leader();
    keys_expect_whose("link", "joins_late", "false");
    JOIN("link_expired", "mira", "link", "phone");

    adopt_again(file);
    JOIN("ok", "mira", "link", "phone");
    EXPECT("ok", "bob", "member.confirm", "{'id':'mira','key':'%s'}", machine_real_key("phone"));
}

/* The meeting `m` is on 11 January of each year, at midnight. */
#define MEETING_FILE                   \
    "'powers':{'meetings':['clerk']}," \
    "'meetings':{'m':{'title':'Annual','at':864000000,'for_ms':3600000,'repeat':'yearly'}}"
#define MINUTES "meeting.write-minutes", "{'id':'m','at':864000000,'base':0,'text':'Held.'}"
#define PLACE   "meeting.update", "{'id':'m','place':'Hall'}"
#define MAKE_UP(id_)                                                                      \
    "meeting.set-occurrence", "{'id':'" id_ "','day':'1970-01-11','status':'moved','at':" \
                              "4320000000}"

static void meetings_does_not_come_to_cover_minutes_and_places(void **)
{
    found_at(5, MEETING_FILE);
    pass(11 * DAY);
    raise_by_leader();
    EXPECT("power_only_by_effect", "chair", MINUTES);
    EXPECT("meeting_of_constitution", "chair", PLACE);

    adopt_again(MEETING_FILE);
    EXPECT("ok", "chair", MINUTES);
    EXPECT("ok", "chair", PLACE);
}

static void officers_make_up_only_their_own_meetings(void **)
{
    found_at(6, MEETING_FILE);
    EXPECT("ok", "chair", "meeting.call",
           "{'id':'own','title':'Own','at':864000000,'for_ms':3600000,'repeat':'yearly'}");
    raise_by_leader();
    EXPECT("ok", "chair", PLACE); /* as under version 6 */
    pass(11 * DAY);
    EXPECT("meeting_of_constitution", "chair", MAKE_UP("m"));
    EXPECT("ok", "chair", MAKE_UP("own"));

    adopt_again(MEETING_FILE);
    EXPECT("ok", "chair", MAKE_UP("m"));
}

static void a_raise_from_version_7_defers_nothing(void **)
{
    found_at(7, MEETING_FILE);
    raise_by_leader();
    pass(11 * DAY);
    EXPECT("ok", "chair", MAKE_UP("m"));
}

/* --- Rolls --- */

static void a_group_with_too_few_holders_gets_no_vote(void **)
{
    /* The board has two of three seats filled, and the panel one of two. */
    static const char file[] =
        "'groups':{'panel':{'seats':2,'initial':['cy']}},'tracks':{'motion':{'steps':[{'name':"
        "'vote','kind':'vote','by':['board','panel'],'policy':'majority','open_for':86400000}]}}";
    found_at(5, file);
    raise_by_leader();
    EXPECT("ok", "ann", "proposal.submit", SUBMIT("a", ""));
    keys_expect("poll.get", "{'id':'a-vote'}", "roll.heads", "2");

    adopt_again(file);
    EXPECT("ok", "ann", "proposal.submit", SUBMIT("b", ""));
    keys_expect("poll.get", "{'id':'b-vote'}", "roll.heads", "3");
}

static void a_suspended_member_still_counts_in_a_review(void **)
{
    static const char file[] =
        "'tracks':{'office':{'may':['membership']},'motion':{'steps':[{'name':'check','kind':"
        "'review','by':['members'],'approvals':2,'objections':1,'within':864000000}"
        "," CONSTITUTION_VOTE "]}}";
    found_at(5, file);
    EXPECT("ok", "ann", "proposal.submit", SUBMIT("a", ""));
    EXPECT("ok", "cy", "proposal.review", "{'id':'a','verdict':'object','reason':'No.'}");
    raise_by_leader();
    EXPECT(
        "ok", "ann", "proposal.submit",
        SUBMIT("out",
               ",'track':'office','effects':[{'member.update':{'id':'cy','status':'suspended'}}]"));
    tracks_cast(&audited, "out", "chair ann bob dee", "'a':'yes'");
    pass(DAY);
    keys_expect("member.get", "{'id':'cy'}", "status", "'suspended'");
    keys_expect("proposal.get", "{'id':'a'}", "step.objections", "1");

    adopt_again(file);
    keys_expect("proposal.get", "{'id':'a'}", "step.objections", "0");
}

/* --- Elections --- */

/* The panel has two vacant seats, so its election begins at once. */
#define ELECTION_FILE                                                                           \
    "'groups':{'panel':{'seats':2,'term':8640000000}},"                                         \
    "'policies':{'count':{'method':'approval','pass':[0,1,'>=']}},'tracks':{"                   \
    "'nominate':{'effects':[{'option.add':{'member':'$member'}}],'steps':[]},"                  \
    "'election':{'elects':{'group':'panel','before':864000000},'steps':["                       \
    "{'name':'names','kind':'discussion','at_least':86400000,'at_most':86400000,'late':'next'," \
    "'takes':['nominate']},"                                                                    \
    "{'name':'vote','kind':'vote','policy':'count','open_for':86400000},"                       \
    "{'name':'enact','kind':'enact','after':0}]}}"

/* Opens the vote, in which ann leads, and bob and cy tie for the second seat. */
static void vote_for_a_tie(const char *election)
{
    static const char *const candidates[] = {"ann", "bob", "cy"};
    for (size_t i = 0; i < COUNT_OF(candidates); i++) {
        EXPECT("ok", candidates[i], "proposal.submit",
               SUBMIT("%s.%s", ",'track':'nominate','main':'%s','member':'%s'"), candidates[i],
               election, election, candidates[i]);
    }
    pass(DAY);
    tracks_cast(&audited, election, "ann", "'a':['ann','bob']");
    tracks_cast(&audited, election, "dee", "'a':['ann','cy']");
}

static void a_tie_voids_only_the_election_that_was_running(void **)
{
    found_at(5, ELECTION_FILE);
    pass(0);
    vote_for_a_tie("election.panel.1");
    raise_by_leader();
    pass(DAY);
    keys_expect("proposal.get", "{'id':'election.panel.1'}", "stage", "'rejected'");

    vote_for_a_tie("election.panel.2");
    pass(DAY);
    keys_expect("proposal.get", "{'id':'election.panel.2'}", "election.seated", "['ann']");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        KEPT_TEST(a_veto_on_amendments_stays_final),
        KEPT_TEST(a_veto_stays_final_in_a_further_call),
        KEPT_TEST(a_correction_that_was_in_force_stays),
        KEPT_TEST(recover_does_not_come_to_admit_invitees),
        KEPT_TEST(meetings_does_not_come_to_cover_minutes_and_places),
        KEPT_TEST(officers_make_up_only_their_own_meetings),
        KEPT_TEST(a_raise_from_version_7_defers_nothing),
        KEPT_TEST(a_group_with_too_few_holders_gets_no_vote),
        KEPT_TEST(a_suspended_member_still_counts_in_a_review),
        KEPT_TEST(a_tie_voids_only_the_election_that_was_running),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
