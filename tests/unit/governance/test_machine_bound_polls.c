/* Tests polls under a constitution: straw polls, rolls by group, pools and further calls. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "governance/voting/poll_close.h"
#include "unit/support/bound_votes.h"
#include "unit/support/machine_direct.h"

static struct machine_fixture fixture;

#define STEPS "'steps':[" CONSTITUTION_VOTE "]"
#define VOTE_BY(by_, policy_)                                                 \
    "'steps':[{'name':'vote','kind':'vote','by':[" by_ "],'policy':'" policy_ \
    "','open_for':86400000}]"
#define STRAW                                                                                     \
    "{'id':'%s','title':'S','open_for_ms':86400000,'questions':[{'id':'q','title':'Q','policy':'" \
    "majority'%s}]%s}"
#define RENAME    ",'effects':[{'member.update':{'id':'ann','name':'Ann'}}]"
#define UNANIMOUS "{'method':'yesno','base':'eligible','pass':[1,1,'>=']}"

static void prepare(const char *changes)
{
    bound_admit(&fixture);
    constitution_put(&fixture, "chair", constitution_file("%s", changes));
}

static void straw(const char *author, const char *id, const char *more)
{
    machine_ok(&fixture, author, "poll.open", STRAW, id, "", more);
}

static void straw_refused(const char *code, const char *reason, const char *author,
                          const char *in_question, const char *more)
{
    machine_refused(&fixture, code, author, "poll.open", STRAW, "refused", in_question, more);
    bound_expect_reason(&fixture, reason);
}

static void ending_refused(const char *reason, const char *author, const char *id)
{
    machine_refused(&fixture, "not_chair", author, "poll.close", "{'id':'%s'}", id);
    bound_expect_reason(&fixture, reason);
    machine_refused(&fixture, "not_chair", author, "poll.cancel", "{'id':'%s','reason':'No'}", id);
    bound_expect_reason(&fixture, reason);
}

static void expect_poll(const char *id, const char *path, const char *expected)
{
    char params[100];
    snprintf(params, sizeof params, "{'id':'%s'}", id);
    bound_expect(&fixture, "poll.get", params, path, expected);
}

static void expect_in_force(size_t count)
{
    json_t *list = machine_ask(&fixture, "decision.list", "{'in_force':true}");
    assert_int_equal(json_array_size(machine_at(list, "items")), count);
    json_decref(list);
}

/* --- Straw polls --- */

static void quick_questions_begin_with_version_6(void **state)
{
    (void)state;
    const char *body = "{'id':'s','title':'S','open_for_ms':1000,"
                       "'questions':[{'id':'q','title':'Q','policy':'yes-or-no'}]}";
    prepare("{'powers':{'polls':['members'],'nodes':['members']}}");
    machine_refused(&fixture, "unknown_policy", "ann", "poll.open", "%s", body);
    machine_ok(&fixture, "ann", "cluster.upgrade", "{'rules':6}");
    machine_ok(&fixture, "ann", "poll.open", "%s", body);
    expect_poll("s", "straw", "true");
}

static void a_straw_poll_decides_nothing(void **state)
{
    (void)state;
    char imported[160];
    prepare("{'powers':{'polls':['members']},'policies':{'pick':{'method':'approval',"
            "'pass':[1,2,'>']}}}");
    bound_submit(&fixture, "ann", "P", "motion", "");
    straw_refused("not_chair", "straw_field", "chair", ",'proposal':'P'", "");
    straw_refused("not_chair", "straw_field", "chair", ",'supersedes':'P-vote/P'", "");
    machine_refused(&fixture, "not_chair", "chair", "poll.open",
                    "{'id':'o','title':'O','open_for_ms':1000,'questions':[{'id':'q','title':'Q',"
                    "'policy':'pick','options':[{'id':'a','proposal':'P'}]}]}");
    bound_expect_reason(&fixture, "straw_field");
    snprintf(imported, sizeof imported, ",'imported':{'source':'x','sha256':'%s'}",
             machine_key("x"));
    straw_refused("not_chair", "poll_import_bound", "chair", "", imported);
    straw("bob", "s", "");
    bound_vote(&fixture, "s", "q", "yes", "ann bob cy");
    machine_ok(&fixture, "bob", "poll.close", "{'id':'s'}");
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll':'s','question':'q'}");
    machine_expect_at(decision, "outcome", "'passed'");
    machine_expect_at(decision, "straw", "true");
    machine_expect_at(decision, "in_force", "false");
    machine_expect_at(decision, "constitution", "1");
    json_decref(decision);
    expect_in_force(0);
    expect_poll("P-vote", "questions.0.straw", "false");
}

static void straw_polls_need_their_power(void **state)
{
    (void)state;
    prepare("{'groups':{'a':{'initial':['ann']},'b':{'initial':['bob']},"
            "'c':{'initial':['cy']}},'powers':{'polls':['c'],'polls:a':['a','b']}}");
    straw_refused("not_chair", "power_missing", "chair", "", "");
    straw_refused("not_chair", "power_missing", "ann", "", "");
    straw_refused("not_chair", "power_missing", "ann", "", ",'classes':['a','b']");
    straw_refused("not_chair", "power_missing", "ann", "", ",'classes':['a','members']");
    straw_refused("bad_value", "straw_group_unknown", "cy", "", ",'classes':['chair']");
    straw("ann", "of-a", ",'classes':['a']");
    straw("cy", "of-b", ",'classes':['b']");
    straw("cy", "of-all", ",'classes':['members']");
    expect_poll("of-all", "roll.heads", "5");
    ending_refused("power_missing", "ann", "of-all");
    ending_refused("power_missing", "bob", "of-b");
    machine_ok(&fixture, "bob", "poll.close", "{'id':'of-a'}");
    machine_ok(&fixture, "cy", "group.remove", "{'group':'c','members':['cy']}");
    ending_refused("power_missing", "cy", "of-all");
}

static void a_member_has_eight_straw_polls_and_ends_no_other(void **state)
{
    (void)state;
    prepare("{'groups':{'clerk':{'initial':['cy']}},'powers':{'polls':['members',"
            "'clerk']}}");
    for (char id[] = "s0"; id[1] < '8'; id[1]++) {
        straw("ann", id, "");
    }
    straw_refused("limit_reached", "straw_too_many", "ann", "", "");
    straw("bob", "other", "");
    ending_refused("straw_of_other", "bob", "s0");
    machine_ok(&fixture, "cy", "poll.cancel", "{'id':'s0','reason':'Spam'}");
    straw("ann", "s8", "");
    straw_refused("limit_reached", "straw_too_many", "ann", "", "");
    tracks_pass(&fixture, DAY + 1);
    straw("ann", "s9", "");
}

static void nobody_ends_a_binding_poll(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'old','title':'O','open_for_ms':1000,'questions':[{'id':'q',"
               "'title':'Q','policy':'simple-majority'}]}");
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'minutes','title':'M','open_for_ms':1000,'imported':{'source':'x',"
               "'sha256':'%s'},'questions':[{'id':'q','title':'Q',"
               "'policy':'simple-majority'}]}",
               machine_key("x"));
    prepare("{'groups':{'root':{'initial':['chair']}},'powers':{'rules':['root'],"
            "'polls':['root'],'nodes':['root']}}");
    bound_submit(&fixture, "chair", "P", "motion", "");
    ending_refused("poll_binding", "chair", "P-vote");
    ending_refused("poll_binding", "chair", "old");
    bound_submit_refused(&fixture, "not_chair", "poll_binding", "amend",
                         ",'effects':[{'poll.close':{'id':'P-vote'}}]");
    machine_refused(&fixture, "not_chair", "chair", "ballot.cast",
                    "{'poll':'minutes','answers':[{'q':'q','a':'yes'}],'imported':{'source':'x'}}");
    bound_expect_reason(&fixture, "poll_import_bound");
    bound_vote(&fixture, "old", "q", "yes", "chair");
    tracks_pass(&fixture, 1001);
    expect_in_force(1);
}

/* Opens a straw poll that cannot share the roll of an earlier one, because a group has changed. */
static void straw_with_new_roll(const char *author, unsigned number)
{
    char id[16];
    snprintf(id, sizeof id, "s%u", number);
    machine_ok(&fixture, "ann", number % 2 == 0 ? "group.add" : "group.remove",
               "{'group':'club','members':['bob']}");
    straw(author, id, "");
}

/* Returns the body of a straw poll, which is valid until the next call. */
static const char *survey(const char *id, unsigned questions)
{
    static char body[4096];
    size_t size = (size_t)snprintf(body, sizeof body,
                                   "{'id':'%s','title':'S','open_for_ms':1000,'questions':[", id);
    for (unsigned i = 0; i < questions; i++) {
        size += (size_t)snprintf(body + size, sizeof body - size,
                                 "{'id':'q%u','title':'Q','policy':'majority'}%s", i,
                                 i + 1 < questions ? "," : "]}");
    }
    return body;
}

static void expect_no_survey_before(unsigned questions, json_int_t time_ms)
{
    machine_refused(&fixture, "limit_reached", "ann", "poll.open", "%s", survey("no", questions));
    bound_expect_reason(&fixture, "straw_day_full");
    assert_int_equal(json_integer_value(machine_at(fixture.replies, "0.details.time")), time_ms);
}

/* Opens a straw poll of ann. Returns the time at which its questions stop counting. */
static json_int_t open_survey(const char *id, unsigned questions)
{
    machine_ok(&fixture, "ann", "poll.open", "%s", survey(id, questions));
    json_t *poll = machine_ask(&fixture, "poll.get", "{'id':'%s'}", id);
    json_int_t opened_ms = json_integer_value(machine_at(poll, "opened_at"));
    json_decref(poll);
    return opened_ms + (json_int_t)DAY;
}

static void a_member_asks_128_questions_a_day(void **state)
{
    (void)state;
    prepare("{'powers':{'polls':['members']}}");
    json_int_t first_ms = open_survey("first", 2);
    tracks_pass(&fixture, DAY / 2);
    json_int_t second_ms = open_survey("second", 64);
    (void)open_survey("third", 61);
    expect_no_survey_before(3, first_ms);
    expect_no_survey_before(4, second_ms);
    (void)open_survey("last", 1);
    expect_no_survey_before(1, first_ms);
    straw("bob", "other", "");
    tracks_pass(&fixture, DAY / 2);
    expect_no_survey_before(3, second_ms);
    (void)open_survey("again", 2);
}

static void a_list_can_leave_out_straw_polls(void **state)
{
    (void)state;
    prepare("{'powers':{'polls':['members']}}");
    bound_submit(&fixture, "chair", "P", "motion", "");
    straw("ann", "A", "");
    bound_expect(&fixture, "poll.list", "{'newest':true}", "items.0.id", "'A'");
    bound_expect(&fixture, "poll.list", "{'newest':true,'binding':true}", "items.0.id", "'P-vote'");
    bound_expect(&fixture, "poll.list", "{'binding':true}", "items.0.id", "'P-vote'");
}

static size_t count_roll_changes(const char *id)
{
    machine_ok(&fixture, "chair", "poll.close", "{'id':'%s'}", id);
    json_t *decision = machine_ask(&fixture, "decision.get", "{'poll':'%s','question':'q'}", id);
    size_t count = json_array_size(machine_at(decision, "roll_changes"));
    json_decref(decision);
    return count;
}

/* 128 members join a group while 128 polls with rolls of their own are open. */
static void one_command_notes_a_limited_number_of_roll_changes(void **state)
{
    (void)state;
    char names[128][8];
    char list[128 * 8] = "";
    for (unsigned i = 0; i < 128; i++) {
        snprintf(names[i], sizeof names[i], "m%u", i);
        snprintf(list + strlen(list), sizeof list - strlen(list), "'m%u'%s", i, i < 127 ? "," : "");
        machine_ok(&fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", names[i],
                   machine_key(names[i]));
    }
    prepare("{'groups':{'club':{},'clerk':{'initial':['chair']}},"
            "'powers':{'polls':['members','clerk'],'group:club':['members']}}");
    for (unsigned i = 0; i < 128; i++) {
        straw_with_new_roll(names[i], i);
    }
    machine_ok(&fixture, "ann", "group.add", "{'group':'club','members':[%s]}", list);
    assert_int_equal(count_roll_changes("s127"), 64);
}

static enum conclave_code set_closing_aside(struct machine_context *context, void *id)
{
    return poll_let_wait(context, slice_of_text(id));
}

static void a_closing_that_was_set_aside_needs_nodes(void **state)
{
    (void)state;
    char id[] = "P-vote";
    prepare("{'groups':{'ops':{'initial':['cy']}},'powers':{'polls':['members'],'nodes':['ops']}}");
    bound_submit(&fixture, "ann", "P", "motion", "");
    bound_vote(&fixture, id, "P", "yes", "ann");
    fixture.time_ms += DAY + 1;
    assert_int_equal(machine_direct(&fixture, set_closing_aside, id), CONCLAVE_OK);
    ending_refused("power_missing", "ann", id);
    machine_ok(&fixture, "cy", "poll.close", "{'id':'P-vote'}");
    assert_int_equal(bound_count_events(&fixture, "notice.added"), 1);
    tracks_pass(&fixture, 0);
    expect_in_force(1);
}

static void straw_polls_cannot_take_the_id_of_a_vote(void **state)
{
    (void)state;
    prepare("{'powers':{'polls':['members']}}");
    for (unsigned i = 1; i <= 1000; i++) {
        char id[20] = "P-vote";
        if (i > 1) {
            snprintf(id, sizeof id, "P-vote-%u", i);
        }
        machine_add(&fixture, "bob", "poll.open", STRAW, id, "", "");
        machine_add(&fixture, "bob", "poll.close", "{'id':'%s'}", id);
        if (i % 125 == 0) {
            machine_apply_batch(&fixture, NULL);
            tracks_pass(&fixture, DAY);
        }
    }
    bound_submit(&fixture, "ann", "P", "amend", RENAME);
    expect_poll("P-vote-2001", "questions.0.proposal", "'P'");
}

/* --- Rolls --- */

static void a_roll_has_the_holders_at_its_opening(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit",
               "{'id':'eve','key':'%s','weight':3,'roles':['r'],'classes':['a','old']}",
               machine_key("eve"));
    machine_ok(&fixture, "chair", "member.admit",
               "{'id':'fay','key':'%s','classes':['a'],'status':'suspended'}", machine_key("fay"));
    prepare("{'groups':{'a':{'initial':['ann']},'r':{'initial':['bob']},"
            "'c':{'initial':['ann','cy']}},'powers':{'group:a':['c']},"
            "'tracks':{'motion':{" VOTE_BY("'a','r'", "majority") "}}}");
    bound_submit(&fixture, "ann", "P", "motion", "");
    machine_ok(&fixture, "cy", "group.add", "{'group':'a','members':['dee']}");
    machine_ok(&fixture, "cy", "group.remove", "{'group':'a','members':['ann']}");
    machine_refused(&fixture, "not_on_roll", "dee", "ballot.cast",
                    "{'poll':'P-vote','answers':[{'q':'P','a':'no'}]}");
    bound_vote(&fixture, "P-vote", "P", "yes", "ann bob eve");
    tracks_pass(&fixture, DAY + 1);
    expect_poll("P-vote", "roll", "{'heads':3,'weight':5}");
    bound_expect(&fixture, "decision.get", "{'poll':'P-vote','question':'P'}", "roll_groups",
                 "[{'group':'a','heads':2,'weight':4},{'group':'c','heads':1,'weight':1},"
                 "{'group':'r','heads':2,'weight':4}]");
    bound_submit(&fixture, "ann", "Q", "motion", "");
    bound_vote(&fixture, "Q-vote", "Q", "yes", "dee");
}

static void without_a_constitution_a_decision_counts_classes(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "member.admit",
               "{'id':'ann','key':'%s','weight':3,'classes':['b','a']}", machine_key("ann"));
    machine_ok(&fixture, "chair", "member.admit", "{'id':'bob','key':'%s','classes':['b']}",
               machine_key("bob"));
    machine_ok(&fixture, "chair", "poll.open",
               "{'id':'p','title':'P','open_for_ms':1000,'questions':[{'id':'q','title':'Q',"
               "'policy':'simple-majority'}]}");
    machine_ok(&fixture, "chair", "member.update", "{'id':'bob','classes':['c']}");
    machine_ok(&fixture, "chair", "poll.close", "{'id':'p'}");
    bound_expect(&fixture, "decision.get", "{'poll':'p','question':'q'}", "roll_groups",
                 "[{'group':'a','heads':1,'weight':3},{'group':'b','heads':2,'weight':4}]");
}

static void half_of_the_seats_cannot_vote(void **state)
{
    (void)state;
    /* clang-format off */
    prepare("{'groups':{'council':{'seats':4,'initial':['ann','bob','cy']},"
            "'staff':{'initial':['dee']}},'policies':{'vetoed':{'method':'yesno','pass':[1,2,'>'],"
            "'veto':{'class':'council','trigger':'explicit','share_of':'roll','reject':[1,2],"
            "'revise':[1,2]}}},'tracks':{'motion':{" VOTE_BY( "'council'", "majority") "},"
            "'amend':{" VOTE_BY("'council'", "majority") "},'both':{'categories':['both'],"
            VOTE_BY("'council','staff'", "majority") "},'veto':{'categories':['veto'],"
            VOTE_BY("'members'", "vetoed") "}}}");
    /* clang-format on */
    bound_submit(&fixture, "ann", "full", "veto", ",'category':'veto'");
    expect_poll("full-vote", "questions.0.roll.veto_class", "3");
    machine_ok(&fixture, "cy", "group.remove", "{'group':'council','members':['cy']}");
    bound_submit(&fixture, "ann", "M", "motion", "");
    tracks_expect(&fixture, "M", "submitted: vote 1 active no_poll");
    bound_submit(&fixture, "ann", "B", "both", ",'category':'both'");
    expect_poll("B-vote", "electorate", "['staff']");
    expect_poll("B-vote", "roll.heads", "1");
    bound_submit(&fixture, "ann", "V", "veto", ",'category':'veto'");
    expect_poll("V-vote", "questions.0.roll.veto_class", "0");
    bound_submit(&fixture, "ann", "A", "amend", RENAME);
    expect_poll("A-vote", "electorate", "[]");
    expect_poll("A-vote", "roll.heads", "5");
}

static void a_lapsed_holder_gets_on_no_roll(void **state)
{
    (void)state;
    prepare("{'groups':{'council':{'seats':3,'term':864000000,'initial':['ann','bob',"
            "{'id':'cy','until':87400000}]}},'powers':{'polls':['members']},"
            "'tracks':{'motion':{" VOTE_BY("'council'", "majority") "}}}");
    fixture.time_ms = 87400001;
    straw_refused("wrong_stage", "roll_lapsed", "ann", "", ",'classes':['council']");
    bound_submit(&fixture, "ann", "P", "motion", "");
    tracks_expect_field(&fixture, "P", "waits", "true");
    straw_refused("limit_reached", "straw_no_place", "ann", "", "");
    tracks_pass(&fixture, 1);
    tracks_pass(&fixture, 1);
    expect_poll("P-vote", "roll.heads", "2");
}

static void only_one_member_is_recused_and_two_remain(void **state)
{
    (void)state;
    prepare("{'groups':{'pair':{'initial':['ann','bob']}},'tracks':{'out':{'recuse':true,"
            "'effects':[{'member.revoke':{'id':'$member'}}]," STEPS
            "},'duel':{'recuse':true,'effects':[{'member.revoke':{'id':'$member'}}]," VOTE_BY(
                "'pair'", "majority") "}}}");
    bound_submit(&fixture, "ann", "all", "motion", "");
    bound_submit(&fixture, "ann", "P", "out", ",'member':'bob'");
    bound_submit(&fixture, "ann", "Q", "out", ",'member':'cy'");
    expect_poll("P-vote", "recused", "'bob'");
    expect_poll("P-vote", "roll.heads", "4");
    machine_refused(&fixture, "not_on_roll", "bob", "ballot.cast",
                    "{'poll':'P-vote','answers':[{'q':'P','a':'no'}]}");
    bound_vote(&fixture, "Q-vote", "Q", "no", "bob");
    bound_submit(&fixture, "ann", "D", "duel", ",'member':'bob'");
    tracks_expect(&fixture, "D", "submitted: vote 1 active no_poll");
}

static void timers_build_one_roll_in_an_entry(void **state)
{
    (void)state;
    prepare("{'tracks':{'out':{'recuse':true,"
            "'effects':[{'member.revoke':{'id':'$member'}}],'steps':[{'name':'talk',"
            "'kind':'discussion','at_least':1000,'at_most':2000}," CONSTITUTION_VOTE "]}}}");
    bound_submit(&fixture, "ann", "P", "out", ",'member':'bob'");
    bound_submit(&fixture, "ann", "Q", "out", ",'member':'cy'");
    tracks_pass(&fixture, 1001);
    assert_int_equal(bound_count_events(&fixture, "poll.opened"), 1);
    tracks_pass(&fixture, 0);
    assert_int_equal(bound_count_events(&fixture, "poll.opened"), 1);
}

/* --- Pools --- */

/* Submits proposals PREFIX0 and so on by the five members in turn, and counts the new polls. */
static size_t flood(const char *prefix, unsigned count, const char *track, const char *more)
{
    static const char *const authors[] = {"ann", "bob", "cy", "dee", "chair"};
    for (unsigned i = 0; i < count; i++) {
        machine_add(&fixture, authors[i % 5], "proposal.submit",
                    "{'id':'%s%u','title':'T','body':'B','track':'%s'%s}", prefix, i, track, more);
    }
    machine_apply_batch(&fixture, NULL);
    return bound_count_events(&fixture, "poll.opened");
}

static void places_are_kept_for_amendments_and_elections(void **state)
{
    (void)state;
    prepare("{'groups':{'g':{'seats':1,'term':8640000000}},"
            "'powers':{'polls':['members']},'tracks':{'motion':{'max_open':200},"
            "'amend':{'max_open':20},'elect':{'max_open':20,"
            "'effects':[{'group.elect':{'group':'g','members':['$author']}}]," STEPS "}}}");
    straw("ann", "s", "");
    assert_int_equal(flood("m", 896, "motion", ""), 895);
    straw_refused("limit_reached", "straw_no_place", "ann", "", "");
    assert_int_equal(flood("a", 65, "amend", RENAME), 64);
    assert_int_equal(flood("e", 65, "elect", ""), 64);
    tracks_pass(&fixture, 1);
    assert_int_equal(bound_count_events(&fixture, "poll.opened"), 0);
    machine_ok(&fixture, "ann", "poll.close", "{'id':'s'}");
    straw_refused("limit_reached", "straw_no_place", "ann", "", "");
    tracks_pass(&fixture, 0);
    assert_int_equal(bound_count_events(&fixture, "poll.opened"), 1);
    expect_poll("a64-vote", "state", "'open'");
}

/* --- Decisions in force --- */

static void a_decision_is_in_force_only_from_its_enactment(void **state)
{
    (void)state;
    prepare("{'tracks':{'motion':{'steps':[" CONSTITUTION_VOTE
            ",{'name':'enact','kind':'enact','after':1000}]}}}");
    bound_submit(&fixture, "ann", "old", "motion", "");
    bound_vote(&fixture, "old-vote", "old", "yes", "ann");
    tracks_pass(&fixture, DAY + 1);
    expect_in_force(0);
    tracks_pass(&fixture, 1001);
    expect_in_force(1);

    /* Neither rival blocks the other's vote, and the later one returns to its author. */
    bound_submit(&fixture, "ann", "new", "motion", ",'replaces':['old']");
    bound_submit(&fixture, "bob", "rival", "motion", ",'replaces':['old']");
    bound_vote(&fixture, "new-vote", "new", "yes", "ann");
    bound_vote(&fixture, "rival-vote", "rival", "yes", "ann");
    tracks_pass(&fixture, DAY + 1);
    bound_expect(&fixture, "decision.get", "{'poll':'old-vote','question':'old'}", "in_force",
                 "true");
    tracks_pass(&fixture, 1001);
    bound_expect(&fixture, "decision.get", "{'poll':'old-vote','question':'old'}", "superseded_by",
                 "'new-vote/new'");
    bound_expect(&fixture, "decision.list", "{'in_force':true}", "items.0.id", "'new-vote/new'");
    bound_expect(&fixture, "proposal.get", "{'id':'rival'}", "stage", "'revision'");
    expect_in_force(1);
}

/* --- Further calls --- */

static void prepare_amendment(const char *policy, const char *step)
{
    bound_admit(&fixture);
    machine_ok(&fixture, "chair", "member.update", "{'id':'dee','weight':5}");
    constitution_put(
        &fixture, "chair",
        constitution_file("{'second_call':2592000000,'policies':{'p':%s},"
                          "'tracks':{'amend':{'steps':[{'name':'vote','kind':'vote','policy':'p',"
                          "'open_for':86400000%s}]}}}",
                          policy, step));
    bound_submit(&fixture, "ann", "A", "amend", RENAME);
}

/* Lets the members say yes, and expects a figure of the verdict at the deadline. */
static void hold_call(unsigned call, const char *members, const char *figure, const char *expected)
{
    char poll[20] = "A-vote";
    char path[60];
    if (call > 1) {
        snprintf(poll, sizeof poll, "A-vote-%u", call);
        machine_ok(&fixture, "ann", "proposal.repeat", "{'id':'A'}");
    }
    bound_vote(&fixture, poll, "A", "yes", members);
    tracks_pass(&fixture, 1);
    expect_poll(poll, "state", "'open'");
    tracks_pass(&fixture, 30 * DAY);
    snprintf(path, sizeof path, "questions.0.verdict.%s", figure);
    expect_poll(poll, path, expected);
}

static void each_call_halves_the_absent_weight(void **state)
{
    (void)state;
    prepare_amendment(UNANIMOUS, "");
    hold_call(1, "ann bob cy chair", "support", "[4,9]");
    hold_call(2, "ann bob cy chair", "support", "[4,6]");
    hold_call(3, "ann bob cy chair", "support", "[4,5]");
    hold_call(4, "ann bob cy chair", "support", "[4,4]");
    expect_poll("A-vote-4", "call", "4");
    bound_expect(&fixture, "proposal.get", "{'id':'A'}", "stage", "'accepted'");
}

/* The third call is settled once all have voted, and still stays open. */
static void a_call_halves_the_absent_heads_and_never_closes_early(void **state)
{
    (void)state;
    prepare_amendment("{'method':'yesno','pass':[1,2,'>'],'quorum':[4,5,'heads'],"
                      "'early_close':{'min_open_ms':0},'revote':'final'}",
                      "");
    hold_call(1, "ann", "quorum", "[1,5]");
    hold_call(2, "ann bob", "quorum", "[2,3]");
    hold_call(3, "ann bob cy dee chair", "quorum", "[5,5]");
}

static void an_abstention_is_not_an_absence(void **state)
{
    (void)state;
    prepare_amendment(UNANIMOUS, "");
    bound_vote(&fixture, "A-vote", "A", "abstain", "bob");
    hold_call(1, "ann cy chair", "outcome", "'failed'");
    bound_expect(&fixture, "proposal.get", "{'id':'A'}", "stage", "'rejected'");
}

/* dee has lost all keys after delegating, and carried votes do not count for this quorum. */
static void a_delegation_cannot_block_the_quorum(void **state)
{
    (void)state;
    prepare_amendment("{'method':'yesno','base':'eligible','pass':[1,1,'>='],'quorum':[1,1,"
                      "'heads']}",
                      ",'delegation':{}");
    machine_ok(&fixture, "dee", "delegation.set", "{'to':'ann'}");
    hold_call(1, "ann bob cy chair", "quorum", "[4,5]");
    hold_call(2, "ann bob cy chair", "support", "[9,9]");
    bound_expect(&fixture, "proposal.get", "{'id':'A'}", "stage", "'accepted'");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        MACHINE_TEST(a_straw_poll_decides_nothing, &fixture, 5),
        MACHINE_TEST(quick_questions_begin_with_version_6, &fixture, 5),
        MACHINE_TEST(straw_polls_need_their_power, &fixture, 5),
        MACHINE_TEST(a_member_has_eight_straw_polls_and_ends_no_other, &fixture, 5),
        MACHINE_TEST(nobody_ends_a_binding_poll, &fixture, 5),
        MACHINE_TEST(a_member_asks_128_questions_a_day, &fixture, 5),
        MACHINE_TEST(a_list_can_leave_out_straw_polls, &fixture, 5),
        MACHINE_TEST(one_command_notes_a_limited_number_of_roll_changes, &fixture, 5),
        MACHINE_TEST(a_closing_that_was_set_aside_needs_nodes, &fixture, 5),
        MACHINE_TEST(straw_polls_cannot_take_the_id_of_a_vote, &fixture, 5),
        MACHINE_TEST(a_roll_has_the_holders_at_its_opening, &fixture, 5),
        MACHINE_TEST(without_a_constitution_a_decision_counts_classes, &fixture, 5),
        MACHINE_TEST(half_of_the_seats_cannot_vote, &fixture, 5),
        MACHINE_TEST(a_lapsed_holder_gets_on_no_roll, &fixture, 5),
        MACHINE_TEST(only_one_member_is_recused_and_two_remain, &fixture, 5),
        MACHINE_TEST(timers_build_one_roll_in_an_entry, &fixture, 5),
        MACHINE_TEST(places_are_kept_for_amendments_and_elections, &fixture, 5),
        MACHINE_TEST(a_decision_is_in_force_only_from_its_enactment, &fixture, 5),
        MACHINE_TEST(each_call_halves_the_absent_weight, &fixture, 5),
        MACHINE_TEST(a_call_halves_the_absent_heads_and_never_closes_early, &fixture, 5),
        MACHINE_TEST(an_abstention_is_not_an_absence, &fixture, 5),
        MACHINE_TEST(a_delegation_cannot_block_the_quorum, &fixture, 5),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
