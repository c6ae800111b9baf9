/* Tests concerns, tasks and to-do lists from state machine version 5 on: what authors, managers and
 * moderators may do, and who is told what. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "support/constitution.h"
#include "support/kv_faulty.h"
#include "unit/support/tracks.h"

static struct machine_fixture fixture;

#define TEST(name_) MACHINE_TEST(name_, &fixture, 5)

#define TALK "{'name':'talk','kind':'discussion','at_least':3600000,'at_most':86400000}"
#define WORK "{'name':'work','kind':'work','within':86400000}"

/* Adopts a file in which max manages the track `motion`, and mod holds `moderate` and `register`.
 * Then ann submits the proposal `a`. */
static void adopt(const char *first_step)
{
    tracks_admit(&fixture, "ann bob max mod");
    constitution_put(
        &fixture, "chair",
        constitution_file(
            "{'groups':{'clerks':{'initial':['max']},'moderators':{'initial':['mod']}},"
            "'powers':{'moderate':['moderators'],'register':['moderators']},"
            "'policies':{'majority':{'quorum':[1,2,'heads']}},'tracks':{"
            "'tidy':{'may':['moderate'],'steps':[" CONSTITUTION_VOTE "]},"
            "'join':{'admits':true,'managers':['clerks'],'steps':[" WORK "," CONSTITUTION_VOTE "]},"
            "'motion':{'managers':['clerks'],'steps':[%s" CONSTITUTION_VOTE "]}}}",
            first_step));
    machine_ok(&fixture, "ann", "proposal.submit", "{'id':'a','title':'A','body':''}");
}

/* Does the same without a constitution. */
static void put_track(const char *first_step)
{
    tracks_admit(&fixture, "ann bob");
    machine_ok(&fixture, "chair", "track.put",
               "{'id':'motion','track':{'steps':[%s,{'name':'vote','kind':'vote',"
               "'policy':'simple-majority','open_for':3600000}]}}",
               first_step);
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id':'a','title':'A','body':'','track':'motion'}");
}

static void comment(const char *author, const char *kind, const char *body)
{
    machine_ok(&fixture, author, "comment.add", "{'on':'proposal/a','kind':'%s','body':'%s'}", kind,
               body);
}

static void add_task(const char *author, const char *owner)
{
    machine_ok(&fixture, author, "task.add", "{'on':'proposal/a','title':'T','owner':'%s'}", owner);
}

static void finish_task(const char *author, unsigned task)
{
    machine_ok(&fixture, author, "task.update", "{'task':%u,'status':'done'}", task);
}

/* --- Concerns --- */

static void hiding_resolves_no_concern(void **state)
{
    (void)state;
    adopt(TALK ",");
    comment("bob", "concern", "No, @max");
    machine_refused(&fixture, "not_chair", "chair", "comment.hide", "{'comment':1,'reason':'R'}");
    machine_refused(&fixture, "not_chair", "max", "comment.hide", "{'comment':1,'reason':'R'}");
    tracks_pass(&fixture, 2 * HOUR);
    machine_ok(&fixture, "mod", "comment.hide", "{'comment':1,'reason':'Rude'}");
    tracks_expect(&fixture, "a", "submitted: talk 1 active");
    tracks_expect_field(&fixture, "a", "concerns", "1");
    tracks_expect_todo(&fixture, "ann", "concern 1");
    tracks_expect_todo(&fixture, "max", "discuss a");
    machine_ok(&fixture, "mod", "comment.unhide", "{'comment':1}");
    tracks_expect_field(&fixture, "a", "concerns", "1");
    machine_ok(&fixture, "mod", "comment.hide", "{'comment':1,'reason':'Rude'}");
    machine_ok(&fixture, "bob", "comment.resolve", "{'comment':1}");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
    tracks_expect_notices(&fixture, "");
}

static void without_a_constitution_hiding_ends_it(void **state)
{
    (void)state;
    put_track(TALK);
    comment("bob", "concern", "No");
    tracks_pass(&fixture, 2 * HOUR);
    machine_ok(&fixture, "chair", "comment.hide", "{'comment':1,'reason':'Rude'}");
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void managers_resolve_only_concerns(void **state)
{
    (void)state;
    static const char *const others[] = {"chair", "mod", "ann"};
    adopt(TALK ",");
    comment("bob", "concern", "No");
    comment("bob", "question", "Why?");
    for (size_t i = 0; i < 3; i++) {
        machine_refused(&fixture, "not_author", others[i], "comment.resolve", "{'comment':1}");
        tracks_expect_reason(&fixture, "comment_not_managed");
    }
    machine_refused(&fixture, "not_author", "max", "comment.resolve", "{'comment':2}");
    machine_ok(&fixture, "max", "comment.resolve", "{'comment':1}");
    machine_refused(&fixture, "bad_value", "max", "comment.resolve", "{'comment':1}");
    machine_refused(&fixture, "not_author", "max", "comment.reopen", "{'comment':1}");
    tracks_expect_notices(&fixture, "manager comment.resolve");
}

/* --- Tasks --- */

static void a_bystander_neither_ends_nor_blocks_work(void **state)
{
    (void)state;
    put_track(WORK);
    add_task("bob", "bob");
    finish_task("bob", 1);
    tracks_expect(&fixture, "a", "submitted: work 1 active");
    tracks_expect_todo(&fixture, "ann", "plan a");
    add_task("bob", "bob");
    add_task("ann", "bob");
    add_task("chair", "ann");
    tracks_expect_field(&fixture, "a", "tasks", "2");
    finish_task("bob", 3);
    finish_task("ann", 4);
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void under_version_4_any_task_counts(void **state)
{
    (void)state;
    put_track(WORK);
    add_task("bob", "bob");
    finish_task("bob", 1);
    tracks_expect(&fixture, "a", "voting: vote 2 active");
}

static void managers_give_tasks_and_moderators_change_them(void **state)
{
    (void)state;
    adopt(WORK ",");
    machine_refused(&fixture, "not_author", "chair", "task.add",
                    "{'on':'proposal/a','title':'T','owner':'bob'}");
    tracks_expect_reason(&fixture, "task_not_giver");
    add_task("mod", "bob");
    finish_task("mod", 1);
    tracks_expect(&fixture, "a", "submitted: work 1 active");
    tracks_expect_notices(&fixture, "");
    add_task("max", "bob");
    machine_refused(&fixture, "not_author", "chair", "task.update", "{'task':2,'status':'done'}");
    tracks_expect_reason(&fixture, "task_not_managed");
    machine_ok(&fixture, "max", "task.update", "{'task':2,'owner':'max'}");
    finish_task("max", 2);
    tracks_expect(&fixture, "a", "voting: vote 2 active");
    tracks_expect_notices(&fixture, "manager task.add, manager task.update");
}

static void effects_whose_aim_is_reached_succeed(void **state)
{
    (void)state;
    static const char *const voters[] = {"ann", "bob", "max"};
    adopt(WORK ",");
    comment("bob", "comment", "Rude");
    add_task("bob", "bob");
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id':'t','title':'T','body':'','track':'tidy','effects':["
               "{'comment.hide':{'comment':1,'reason':'R'}},"
               "{'task.update':{'task':1,'status':'dropped'}}]}");
    machine_ok(&fixture, "mod", "comment.hide", "{'comment':1,'reason':'Rude'}");
    finish_task("bob", 1);
    for (size_t i = 0; i < 3; i++) {
        machine_ok(&fixture, voters[i], "ballot.cast",
                   "{'poll':'t-vote','answers':[{'q':'t','a':'yes'}]}");
    }
    tracks_pass(&fixture, DAY + 1);
    tracks_expect(&fixture, "t", "accepted: enact 2 done");
    json_t *counts = machine_ask(&fixture, "comment.count", "{'on':'proposal/a'}");
    machine_expect_at(counts, "hidden", "1");
    json_decref(counts);
}

/* --- To-do lists --- */

static void a_discussion_is_listed_until_the_member_comments(void **state)
{
    (void)state;
    put_track(TALK);
    json_t *todo = machine_ask(&fixture, "todo", "{'member':'bob'}");
    machine_expect_at(todo, "items.0.kind", "'discuss'");
    machine_expect_at(todo, "items.0.due", "%llu", (unsigned long long)(fixture.time_ms + HOUR));
    json_decref(todo);
    tracks_expect_todo(&fixture, "ann", "");
    comment("bob", "comment", "Fine");
    tracks_expect_todo(&fixture, "bob", "");
    tracks_expect_todo(&fixture, "chair", "discuss a");
    machine_ok(&fixture, "ann", "proposal.revise", "{'id':'a','body':'Other'}");
    tracks_expect_todo(&fixture, "bob", "discuss a");
    tracks_pass(&fixture, HOUR + 1);
    tracks_expect_todo(&fixture, "bob", "vote a-vote");
}

static void a_missing_quorum_goes_to_the_author_and_the_managers(void **state)
{
    (void)state;
    adopt("");
    tracks_pass(&fixture, DAY - HOUR);
    tracks_expect_todo(&fixture, "ann", "vote a-vote, quorum a-vote");
    tracks_expect_todo(&fixture, "max", "vote a-vote, quorum a-vote");
    tracks_expect_todo(&fixture, "chair", "vote a-vote");
    for (unsigned repeats = 0; repeats < 2; repeats++) {
        tracks_pass(&fixture, DAY + 1);
        tracks_expect_todo(&fixture, "ann", "repeat a");
        tracks_expect_todo(&fixture, "max", "stuck a");
        tracks_expect_todo(&fixture, "chair", "");
        machine_ok(&fixture, "ann", "proposal.repeat", "{'id':'a'}");
    }
    tracks_pass(&fixture, DAY + 1);
    tracks_expect_todo(&fixture, "ann", "stuck a");
}

static void the_author_of_an_amendment_is_asked_for_the_next_call(void **state)
{
    (void)state;
    adopt(WORK ",");
    machine_ok(&fixture, "bob", "proposal.submit",
               "{'id':'b','title':'B','body':'','effects':[{'constitution.apply':%s}]}",
               constitution_body(&fixture, constitution_file("{}")));
    machine_ok(&fixture, "bob", "ballot.cast", "{'poll':'b-vote','answers':[{'q':'b','a':'yes'}]}");
    tracks_pass(&fixture, DAY + 1);
    tracks_expect_field(&fixture, "b", "stuck", "'absent'");
    tracks_expect_todo(&fixture, "bob", "repeat b");
}

static void applicants_wait_for_registrars_and_managers(void **state)
{
    (void)state;
    adopt(WORK ",");
    machine_ok(&fixture, "mod", "member.admit", "{'id':'new','key':'%s','status':'applicant'}",
               machine_key("new"));
    json_t *todo = machine_ask(&fixture, "todo", "{'member':'new'}");
    machine_expect_at(todo, "items.0.on", "'track/join'");
    json_decref(todo);
    tracks_pass(&fixture, 8 * DAY);
    tracks_expect_todo(&fixture, "mod", "applicant new");
    tracks_expect_todo(&fixture, "chair", "");
    machine_ok(&fixture, "new", "proposal.submit",
               "{'id':'j','title':'J','body':'','track':'join'}");
    tracks_expect_todo(&fixture, "mod", "");
    tracks_expect_todo(&fixture, "max", "plan j");
}

static void managers_of_a_removed_track_still_see_its_proposals(void **state)
{
    (void)state;
    static const char file[] = "{'groups':{'clerks':{'initial':['max']}},"
                               "'powers':{'rules':['members']},'tracks':{%s}}";
    tracks_admit(&fixture, "ann max");
    constitution_put(&fixture, "chair",
                     constitution_file(file, "'old':{'categories':['old'],'managers':['clerks'],"
                                             "'steps':[" CONSTITUTION_VOTE ",{'name':'work',"
                                             "'kind':'work','within':1000,'late':'escalate'}]}"));
    machine_ok(&fixture, "ann", "proposal.submit",
               "{'id':'a','title':'A','body':'','category':'old'}");
    machine_ok(&fixture, "ann", "ballot.cast", "{'poll':'a-vote','answers':[{'q':'a','a':'yes'}]}");
    tracks_pass(&fixture, DAY + 1);
    constitution_put(&fixture, "chair", constitution_file(file, ""));
    tracks_pass(&fixture, DAY);
    tracks_expect_todo(&fixture, "max", "stuck a");
}

/* Registers 50 applicants, who apply. Then their first step gets late. */
static void add_applications(unsigned first)
{
    for (unsigned i = first; i < first + 50; i++) {
        char id[16];
        snprintf(id, sizeof id, "new%u", i);
        machine_ok(&fixture, "mod", "member.admit", "{'id':'%s','key':'%s','status':'applicant'}",
                   id, machine_key(id));
        machine_ok(&fixture, id, "proposal.submit",
                   "{'id':'%s','title':'J','body':'','track':'join'}", id);
    }
    tracks_pass(&fixture, 2 * DAY);
}

/* Returns how many values the first five items of a to-do list need. */
static uint64_t count_todo_gets(const char *member)
{
    uint64_t before = kv_faulty_gets(fixture.stores[0]);
    json_decref(machine_ask(&fixture, "todo", "{'member':'%s','limit':5}", member));
    return kv_faulty_gets(fixture.stores[0]) - before;
}

static void applications_cost_only_their_managers_and_little(void **state)
{
    (void)state;
    adopt(WORK ",");
    add_applications(0);
    uint64_t of_member = count_todo_gets("bob");
    uint64_t of_manager = count_todo_gets("max");
    add_applications(50);
    assert_int_equal(count_todo_gets("bob"), of_member);
    /* An application is in at most two lists: those of stuck and of undecided proposals. */
    assert_in_range(count_todo_gets("max"), of_manager, of_manager + 2 * UINT64_C(50));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(hiding_resolves_no_concern),
        TEST(without_a_constitution_hiding_ends_it),
        TEST(managers_resolve_only_concerns),
        TEST(a_bystander_neither_ends_nor_blocks_work),
        MACHINE_TEST(under_version_4_any_task_counts, &fixture, 4),
        TEST(managers_give_tasks_and_moderators_change_them),
        TEST(effects_whose_aim_is_reached_succeed),
        TEST(a_discussion_is_listed_until_the_member_comments),
        TEST(a_missing_quorum_goes_to_the_author_and_the_managers),
        TEST(the_author_of_an_amendment_is_asked_for_the_next_call),
        TEST(applicants_wait_for_registrars_and_managers),
        TEST(managers_of_a_removed_track_still_see_its_proposals),
        TEST(applications_cost_only_their_managers_and_little),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
