/* The auditor must dispute forged acts of a presiding member, and agree with random honest
 * meetings. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#include "unit/support/sittings.h"

#define FIRST     (20 * DAY)
#define MEETING   "{'id':'m'}"
#define ITEM(id_) "{'id':'m','proposal':'" id_ "'}"
/* clang-format off */
#define FILE_WITH(presiders_) \
    "'powers':{'meetings':['clerk'],'rules':['clerk'],'preside':[" presiders_ "]}," \
    "'policies':{'floor':{'method':'yesno'," \
    "'conditions':['present >= 3 else no_quorum','yes > no']}},'tracks':{" \
    "'motion':{'managers':['author'],'steps':[" DEBATE(",'takes':['change','enough','later']") \
    "," MEETING_VOTE(",'routes':{'failed':'debate'}") "]}," \
    "'oust':{'effects':[{'member.update':{'id':'chair','weight':2}}]," VOTE_ONLY "," \
    "'call':{'may':['meeting.call'],'steps':[{'name':'sign','kind':'review','by':['members']," \
    "'approvals':1,'within':864000000}]}," \
    "'change':{'effects':[{'proposal.amend':{}}]," VOTE_ONLY "," \
    "'enough':{'effects':[{'proposal.move':{'to':'vote'}}]," VOTE_ONLY "," \
    "'later':{'effects':[{'proposal.move':{'to':'postpone'}}]," VOTE_ONLY "}"
#define VOTE_ONLY "'steps':[" MEETING_VOTE("") "]}"
/* clang-format on */

static void meet(void)
{
    audited_adopt(FILE_WITH("'clerk'"));
    sittings_call("m", FIRST, ",'repeat':'weekly'");
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    machine_ok(&audited, "cy", "proposal.submit",
               "{'id':'b','title':'T','body':'','track':'oust'}");
    sittings_run_until(FIRST);
    sittings_arrive("chair cy", "m");
}

static void forged_acts_are_disputed(void **state)
{
    static const struct {
        const char *called, *author, *kind, *body, *objection;
    } rows[] = {
        {NULL, "cy", "meeting.take-up", ITEM("a"), "did not preside over the item"},
        {NULL, "chair", "meeting.take-up", ITEM("b"), "did not preside over the item"},
        {NULL, "bob", "meeting.take-up", ITEM("b"), "at no running, presided meeting"},
        {NULL, "chair", "meeting.open-vote", ITEM("a"), "did not have the floor"},
        {NULL, "cy", "meeting.close", MEETING, "did not preside"},
        {NULL, "chair", "meeting.close", "{'id':'m','resume_at':1800000000}", "too little notice"},
        {"a", "cy", "meeting.take-up", ITEM("b"), "another item had the floor"},
        {"a", "chair", "meeting.open-vote", ITEM("a"), "could not end yet"},
        {"b", "chair", "meeting.close", MEETING, "put to the vote first"},
        {"a", "chair", "meeting.cancel", MEETING, "an item had the floor"},
        {"a", "chair", "meeting.set-occurrence",
         "{'id':'m','day':'1970-01-21','status':'cancelled'}", "an item had the floor"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof rows / sizeof rows[0]; i++) {
        meet();
        if (rows[i].called != NULL) {
            machine_ok(&audited, rows[i].called[0] == 'a' ? "chair" : "cy", "meeting.take-up",
                       ITEM("%s"), rows[i].called);
        }
        FORGE(rows[i].objection,
              machine_submit(&audited, rows[i].author, rows[i].kind, "%s", rows[i].body));
    }
    meet();
    machine_ok(&audited, "cy", "proposal.withdraw", "{'id':'b'}");
    machine_ok(&audited, "chair", "meeting.close", MEETING);
    FORGE("had been closed", machine_submit(&audited, "bob", "meeting.attend", MEETING));
}

static void park_an_item(void)
{
    audited_adopt(FILE_WITH("'clerk'"));
    sittings_call("m", FIRST, "");
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    machine_ok(&audited, "cy", "proposal.submit",
               "{'id':'p','title':'T','body':'','track':'call','effects':[{'meeting.call':"
               "{'id':'own','title':'T','at':1728000000,'for_ms':3600000}}]}");
    machine_ok(&audited, "bob", "proposal.review", "{'id':'p','verdict':'approve'}");
    sittings_run_until(FIRST);
    sittings_arrive("chair", "m");
    sittings_arrive("chair", "own");
    machine_ok(&audited, "chair", "meeting.take-up", ITEM("a"));
}

static void closing_the_members_meeting_over_a_parked_item_is_disputed(void **state)
{
    (void)state;
    park_an_item();
    FORGE("put to the vote first",
          machine_submit(&audited, "chair", "meeting.close", "{'id':'own'}"));
    park_an_item();
    sittings_run_until(FIRST + 30 * MINUTE);
    machine_ok(&audited, "chair", "meeting.open-vote", ITEM("a"));
    FORGE("put to the vote first",
          machine_submit(&audited, "chair", "meeting.close", "{'id':'own'}"));
}

static void a_debate_that_nobody_called_is_disputed(void **state)
{
    (void)state;
    audited_adopt(FILE_WITH("'clerk'"));
    audited_amend_secretly(FILE_WITH(""));
    sittings_call("m", FIRST, "");
    sittings_run_until(FIRST);
    audited_hold_back();
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    audited_expect_broken(NULL, "steps", "began without a meeting");
}

static void an_early_amendment_is_disputed_unless_somebody_presides(void **state)
{
    (void)state;
    audited_adopt(FILE_WITH(""));
    audited_amend_secretly(FILE_WITH("'clerk'"));
    machine_ok(&audited, "cy", "proposal.submit", SUBMIT("a", ""));
    audited_hold_back();
    machine_ok(&audited, "bob", "proposal.submit",
               "{'id':'c','title':'T','body':'New','track':'change','main':'a'}");
    audited_expect_broken(NULL, "steps", "not in a discussion that takes it");
}

/* --- Random meetings --- */

static uint64_t seed = 1;

static unsigned draw(unsigned limit)
{
    seed = seed * 6364136223846793005u + 1442695040888963407u;
    return (unsigned)(seed >> 33) % limit;
}

/* Lets some members vote on one of the open proposals, or act on it. */
static void act_on(const char *meeting, const char *who, unsigned serial)
{
    static const char *const motions[] = {"change", "enough", "later"};
    char id[64];
    char poll[80];
    json_t *page = machine_ask(&audited, "proposal.list", "{'underway':true}");
    unsigned count = (unsigned)json_array_size(json_object_get(page, "items"));
    json_t *item = json_array_get(json_object_get(page, "items"), draw(count + 1));
    const char *open = json_string_value(json_object_get(json_object_get(item, "step"), "poll"));
    (void)snprintf(id, sizeof id, "%s",
                   item == NULL ? "none" : json_string_value(json_object_get(item, "id")));
    (void)snprintf(poll, sizeof poll, "%s", open == NULL ? "" : open);
    json_decref(page);
    unsigned choice = draw(20);
    if (item == NULL && count < 4) {
        machine_submit(&audited, who, "proposal.submit",
                       "{'id':'p%u','title':'T','body':'','track':'%s'}", serial,
                       choice < 4 ? "oust" : "motion");
    } else if (poll[0] != '\0' && choice < 19) {
        machine_submit(&audited, who, "ballot.cast",
                       "{'poll':'%s','answers':[{'q':'%s','a':'%s'}]}", poll, id,
                       choice < 14 ? "yes" : "no");
    } else if (choice < 14) {
        machine_submit(&audited, who, choice < 7 ? "meeting.take-up" : "meeting.open-vote",
                       "{'id':'%s','proposal':'%s'}", meeting, id);
    } else if (choice < 17) {
        machine_submit(&audited, who, "proposal.submit",
                       "{'id':'p%u','title':'T','body':'%u','track':'%s','main':'%s'}", serial,
                       serial, motions[choice - 14], id);
    } else if (choice == 17) {
        machine_submit(&audited, who, "proposal.revise", "{'id':'%s','body':'%u'}", id, serial);
    } else if (choice == 18) {
        machine_submit(&audited, who, "proposal.repeat", "{'id':'%s'}", id);
    } else if (serial % 2 == 0) {
        machine_submit(&audited, who, "proposal.withdraw", "{'id':'%s'}", id);
    } else {
        machine_submit(&audited, who, "proposal.reject", "{'id':'%s','reason':'No'}", id);
    }
}

/* Two weekly meetings overlap, and timers often run late. */
static void random_meetings_pass_the_audit(void **state)
{
    static const char *const members[] = {"chair", "chair", "ann", "bob", "cy", "dee"};
    (void)state;
    meet();
    sittings_call("n", FIRST + HOUR, ",'repeat':'weekly'");
    for (unsigned serial = 0; serial < 6000; serial++) {
        const char *who = members[draw(6)];
        const char *meeting = draw(4) == 0 ? "n" : "m";
        unsigned choice = draw(400);
        uint64_t in_week_ms = (audited.time_ms - FIRST) % (7 * DAY);
        if (in_week_ms > 4 * HOUR) {
            sittings_run_until(audited.time_ms - in_week_ms + 7 * DAY);
        } else if (choice < 20) {
            sittings_run_until(audited.time_ms + draw(12) * MINUTE + 10);
        } else if (choice < 24) {
            audited.time_ms += draw(choice == 20 ? 150 : 10) * MINUTE;
        } else if (choice < 60) {
            machine_submit(&audited, who, "meeting.attend", "{'id':'%s','leave':%s}", meeting,
                           choice < 28 ? "true" : "false");
        } else if (choice < 63) {
            machine_submit(&audited, who, "meeting.close", "{'id':'%s'}", meeting);
        } else if (choice < 120) {
            sittings_run_until(audited.time_ms + draw(4));
        } else {
            act_on(meeting, who, serial);
        }
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        AUDITED_TEST(forged_acts_are_disputed),
        AUDITED_TEST(closing_the_members_meeting_over_a_parked_item_is_disputed),
        AUDITED_TEST(a_debate_that_nobody_called_is_disputed),
        AUDITED_TEST(an_early_amendment_is_disputed_unless_somebody_presides),
        AUDITED_TEST(random_meetings_pass_the_audit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
