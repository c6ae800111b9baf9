/* Tests meetings under a constitution, quarterly and yearly meetings, and the to-do items for
 * meetings that do not take place. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>

#include <cmocka.h>

#include "support/constitution.h"
#include "unit/support/tracks.h"

static struct machine_fixture fixture;

#define TEST(name_) MACHINE_TEST(name_, &fixture, 5)

/* Day 3 of 1970. The fixture starts on day 1. */
#define SOON       "172800000"
#define LATER      "1728000000"
#define FIELDS(at) "'title':'T','at':" at ",'for_ms':3600000"

/* Adopts a file with these meetings. ann holds `meetings`, and the board `meetings:board`. */
static void adopt(const char *meetings)
{
    constitution_put(
        &fixture, "chair",
        constitution_file(
            "{'groups':{'root':{'initial':['chair']},'clerk':{'initial':['ann']},"
            "'board':{'initial':['bob']}},"
            "'powers':{'rules':['root'],'meetings':['clerk'],'meetings:board':['board']},"
            "'tracks':{'meet':{'may':['meetings'],'steps':[" CONSTITUTION_VOTE "]}},"
            "'meetings':{%s}}",
            meetings));
}

static void expect(const char *id, const char *field, const char *value)
{
    json_t *meeting = machine_ask(&fixture, "meeting.get", "{'id':'%s'}", id);
    machine_expect_at(meeting, field, "%s", value);
    json_decref(meeting);
}

/* Expects that ann can set the agenda of the weekly meeting `m`, and nothing else. */
static void expect_fixed(const char *reason)
{
    static const char *const changes[] = {"'place':'Moon'", "'at':1900000000", "'title':'U'",
                                          "'for_ms':1", "'repeat':'never'"};
    size_t first = strcmp(reason, "meeting_of_constitution") == 0; /* officers set its place */
    for (size_t i = first; i < sizeof changes / sizeof changes[0]; i++) {
        machine_refused(&fixture, "not_chair", "ann", "meeting.update", "{'id':'m',%s}",
                        changes[i]);
        tracks_expect_reason(&fixture, reason);
    }
    machine_ok(&fixture, "ann", "meeting.update", "{'id':'m','agenda':['Tea']}");
    machine_refused(&fixture, "not_chair", "bob", "meeting.update", "{'id':'m','agenda':[]}");
    machine_refused(&fixture, "not_chair", "ann", "meeting.cancel", "{'id':'m'}");
    tracks_expect_reason(&fixture, reason);
    machine_refused(&fixture, "not_chair", "ann", "meeting.set-occurrence",
                    "{'id':'m','day':'1970-01-21','status':'cancelled'}");
    tracks_expect_reason(&fixture, reason);
}

static void propose(const char *effect)
{
    machine_ok(&fixture, "cy", "proposal.submit",
               "{'id':'a','title':'A','body':'','track':'meet','effects':[%s]}", effect);
}

static void pass_vote(void)
{
    machine_ok(&fixture, "cy", "ballot.cast", "{'poll':'a-vote','answers':[{'q':'a','a':'yes'}]}");
    tracks_pass(&fixture, DAY + 1);
    tracks_expect(&fixture, "a", "accepted: enact 2 done");
}

static void the_file_calls_changes_and_cancels(void **state)
{
    (void)state;
    tracks_admit(&fixture, "ann bob cy");
    machine_ok(&fixture, "chair", "meeting.call", "{'id':'m'," FIELDS(SOON) "}");
    machine_ok(&fixture, "chair", "meeting.call", "{'id':'own'," FIELDS(SOON) "}");
    adopt("'m':{" FIELDS(LATER) ",'repeat':'weekly'},'old':{" FIELDS("1") ",'repeat':'yearly'}");
    expect("m", "origin", "'constitution'");
    expect("m", "next", LATER);
    expect("old", "next", "1"); /* it is running */
    expect_fixed("meeting_of_constitution");
    adopt("'m':{" FIELDS(LATER) ",'repeat':'weekly'}");
    expect("m", "sequence", "2");
    expect("m", "agenda", "['Tea']");
    expect("old", "status", "'cancelled'");
    expect("own", "status", "'called'");
    adopt("'old':{" FIELDS(SOON) "}");
    expect("old", "status", "'called'");
    machine_refused(&fixture, "not_chair", "cy", "proposal.submit",
                    "{'id':'a','title':'A','body':'','track':'meet',"
                    "'effects':[{'meeting.cancel':{'id':'old'}}]}");
}

/* The decoded body points to both. AddressSanitizer checks that they outlive the decoding. */
static void a_meeting_in_the_file_has_its_agenda_and_zone(void **state)
{
    (void)state;
    tracks_admit(&fixture, "ann bob");
    adopt("'m':{" FIELDS(SOON) ",'agenda':['Tea','Cake'],'zone':{'name':'UTC','offset':0}}");
    expect("m", "agenda", "['Tea','Cake']");
    expect("m", "zone.name", "'UTC'");
}

static void faults_in_the_file_are_refused(void **state)
{
    (void)state;
    static const char *const cases[][3] = {
        {"'m':{" FIELDS(SOON) ",'group':'nobody'}", "bad_value", "meeting_group"},
        {"'m':{" FIELDS(SOON) ",'repeat':'daily'}", "bad_value", "meeting_repetition"},
        {"'m':{" FIELDS(SOON) ",'colour':1}", "bad_request", "field_unknown"},
        {"'m':{'title':'T'}", "bad_request", "field_missing"},
    };
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(
            &fixture, cases[i][1], "chair", "constitution.apply", "%s",
            constitution_body(&fixture, constitution_file("{'meetings':{%s}}", cases[i][0])));
        tracks_expect_reason(&fixture, cases[i][2]);
    }
}

static void powers_are_for_all_or_for_one_group(void **state)
{
    (void)state;
    tracks_admit(&fixture, "ann bob cy");
    adopt("");
    machine_refused(&fixture, "not_chair", "chair", "meeting.call", "{'id':'m'," FIELDS(SOON) "}");
    machine_refused(&fixture, "not_chair", "bob", "meeting.call", "{'id':'m'," FIELDS(SOON) "}");
    machine_ok(&fixture, "bob", "meeting.call", "{'id':'b','group':'board'," FIELDS(SOON) "}");
    machine_ok(&fixture, "ann", "meeting.call", "{'id':'m','group':'members'," FIELDS(SOON) "}");
    tracks_expect_todo(&fixture, "bob", "meeting b, meeting m");
    tracks_expect_todo(&fixture, "cy", "meeting m");
    machine_refused(&fixture, "not_chair", "bob", "meeting.cancel", "{'id':'m'}");
    machine_refused(&fixture, "not_chair", "cy", "meeting.update", "{'id':'b','title':'U'}");
    machine_ok(&fixture, "bob", "meeting.update", "{'id':'b','title':'U'}");
    machine_ok(&fixture, "ann", "meeting.cancel", "{'id':'b'}");
    tracks_expect_todo(&fixture, "cy", "meeting m");
}

static void an_officer_cannot_stop_the_meeting_of_a_vote(void **state)
{
    (void)state;
    tracks_admit(&fixture, "ann bob cy");
    adopt("");
    machine_ok(&fixture, "ann", "meeting.call", "{'id':'old'," FIELDS(SOON) "}");
    machine_refused(&fixture, "duplicate_id", "cy", "proposal.submit",
                    "{'id':'a','title':'A','body':'','track':'meet',"
                    "'effects':[{'meeting.call':{'id':'old'," FIELDS(LATER) "}}]}");
    propose("{'meeting.call':{'id':'m','repeat':'weekly'," FIELDS(LATER) "}}");
    machine_ok(&fixture, "ann", "meeting.call", "{'id':'m'," FIELDS(SOON) "}");
    machine_ok(&fixture, "bob", "comment.add", "{'on':'meeting/m','kind':'concern','body':'No'}");
    machine_ok(&fixture, "ann", "meeting.cancel", "{'id':'m'}");
    pass_vote();
    machine_ok(&fixture, "bob", "comment.resolve", "{'comment':1}");
    expect("m", "origin", "'effect'");
    expect("m", "next", LATER);
    expect_fixed("meeting_of_effect");
}

static void an_officer_cannot_move_back_what_a_vote_has_moved(void **state)
{
    (void)state;
    tracks_admit(&fixture, "ann bob cy");
    adopt("");
    machine_ok(&fixture, "ann", "meeting.call", "{'id':'m','repeat':'weekly'," FIELDS(SOON) "}");
    machine_ok(&fixture, "ann", "meeting.call", "{'id':'n'," FIELDS(SOON) "}");
    propose("{'meeting.update':{'id':'m','at':" LATER "}},{'meeting.cancel':{'id':'n'}}");
    machine_ok(&fixture, "ann", "meeting.cancel", "{'id':'n'}"); /* the aim is reached */
    pass_vote();
    expect_fixed("meeting_of_effect");
}

/* The times are midnight of 31 January 1970, and of 29 February 1972. */
static void quarters_and_years_need_days_that_come_again(void **state)
{
    (void)state;
    machine_refused(&fixture, "bad_value", "chair", "meeting.call",
                    "{'id':'m','repeat':'quarterly'," FIELDS("2592000000") "}");
    tracks_expect_reason(&fixture, "meeting_day");
    machine_refused(&fixture, "bad_value", "chair", "meeting.call",
                    "{'id':'m','repeat':'yearly'," FIELDS("68169600000") "}");
    tracks_expect_reason(&fixture, "meeting_leap_day");
    machine_refused(&fixture, "bad_value", "chair", "meeting.call",
                    "{'id':'m','group':'board'," FIELDS(SOON) "}");
    machine_ok(&fixture, "chair", "meeting.call",
               "{'id':'y','repeat':'yearly'," FIELDS("2592000000") "}");
    machine_ok(&fixture, "chair", "meeting.call",
               "{'id':'q','repeat':'quarterly'," FIELDS(SOON) "}");
    tracks_pass(&fixture, 100 * DAY);
    expect("y", "next", "34128000000"); /* 31 January 1971 */
    expect("y", "previous", "2592000000");
    expect("q", "next", "15811200000");    /* 3 July 1970 */
    expect("q", "previous", "7948800000"); /* 3 April 1970 */
}

static void version_4_has_neither(void **state)
{
    (void)state;
    machine_refused(&fixture, "bad_value", "chair", "meeting.call",
                    "{'id':'m','repeat':'quarterly'," FIELDS(SOON) "}");
    tracks_expect_reason(&fixture, "meeting_repeat");
    machine_refused(&fixture, "bad_request", "chair", "meeting.call",
                    "{'id':'m','group':'board'," FIELDS(SOON) "}");
}

static void a_meeting_that_leaves_the_list_is_told(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "meeting.call", "{'id':'far'," FIELDS(LATER) "}");
    machine_ok(&fixture, "chair", "meeting.cancel", "{'id':'far'}");
    machine_ok(&fixture, "chair", "meeting.call", "{'id':'m'," FIELDS(SOON) "}");
    machine_ok(&fixture, "chair", "meeting.update", "{'id':'m','at':" LATER "}");
    machine_ok(&fixture, "chair", "meeting.update", "{'id':'m','title':'U'}");
    tracks_expect_todo(&fixture, "chair", "moved m");
    machine_ok(&fixture, "chair", "meeting.update", "{'id':'m','at':" SOON "}");
    tracks_expect_todo(&fixture, "chair", "meeting m");
    machine_ok(&fixture, "chair", "meeting.update", "{'id':'m','at':259200000}");
    json_t *todo = machine_ask(&fixture, "todo", "{'member':'chair'}");
    machine_expect_at(todo, "items.0.detail", "'has a new time'");
    json_decref(todo);
    machine_ok(&fixture, "chair", "meeting.cancel", "{'id':'m'}");
    tracks_expect_todo(&fixture, "chair", "cancelled m");
    tracks_pass(&fixture, 3 * DAY);
    tracks_expect_todo(&fixture, "chair", "");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_file_calls_changes_and_cancels),
        TEST(a_meeting_in_the_file_has_its_agenda_and_zone),
        TEST(faults_in_the_file_are_refused),
        TEST(powers_are_for_all_or_for_one_group),
        TEST(an_officer_cannot_stop_the_meeting_of_a_vote),
        TEST(an_officer_cannot_move_back_what_a_vote_has_moved),
        TEST(quarters_and_years_need_days_that_come_again),
        MACHINE_TEST(version_4_has_neither, &fixture, 4),
        TEST(a_meeting_that_leaves_the_list_is_told),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
