/* Tests that the auditor agrees with the state machine about elections, caps and inactive holders.
 * Members stand, vote, pause, resign and change employers at random, while the file is amended and
 * the cluster has outages. At the end, members who work together must be able to fill all seats. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "support/constitution.h"
#include "unit/support/machine_audit.h"
#include "unit/support/random_rule.h"
#include "unit/support/tracks.h"

#define SEEDS   24u /* CONCLAVE_SEEDS=FIRST-LAST runs others */
#define ACTS    300u
#define MEMBERS 8u

#define PICK(...)           \
    ((const char *const[]){ \
        __VA_ARGS__})[random_in(0, sizeof((const char *[]){__VA_ARGS__}) / sizeof(char *) - 1)]

#define DAYS_2  "172800000"
#define DAYS_5  "432000000"
#define DAYS_24 "2073600000"
#define DAYS_40 "3456000000"

static struct machine_fixture fixture;
static const char *const members[MEMBERS] = {"chair", "ann", "bob", "cy",
                                             "dee",   "eve", "fay", "gus"};
static bool is_upgraded;      /* from version 5 to 6 */
static unsigned proposals;    /* numbers used so far */
static unsigned group_number; /* the elected group is `g<N>`, and some amendments replace it */

static const char *anybody(void)
{
    return members[random_in(0, MEMBERS - 1)];
}

static const char *anybody_but_chair(void)
{
    return members[random_in(1, MEMBERS - 1)];
}

static const char *text_at(const json_t *object, const char *key)
{
    return json_string_value(json_object_get(object, key));
}

/* --- Files --- */

/* clang-format off */
static json_t *random_election(void)
{
    const char *before = PICK("0", DAYS_2, DAYS_5);
    const char *check = PICK("", "", "{'name':'check','kind':'review','by':['root'],'approvals':1,"
                                     "'within':" DAYS_2 ",'late':'next'},");
    const char *routes = PICK("", "'tied':'lot'", "'tied':'lot','unopposed':'enact'",
                              "'tied':'vote','failed':'names'", "'tied':'reject'",
                              "'failed':'postpone'", "'failed':'author','no_quorum':'vote'");
    const char *after = PICK("0", "0", DAYS_2);
    const char *vacancy = is_upgraded ? PICK("", ",'vacancy':'rest'", ",'vacancy':'whole'") : "";
    return machine_json(
        "{'elects':{'group':'g%u','before':%s%s},'steps':[%s"
        "{'name':'names','kind':'discussion','at_least':" DAYS_2 ",'at_most':" DAYS_2 ","
        " 'late':'next','takes':['nominate']},"
        "{'name':'vote','kind':'vote','by':['core'],'policy':'count','open_for':" DAYS_2 ","
        " 'routes':{'passed':'enact'%s%s}},%s"
        "{'name':'enact','kind':'enact','after':%s}]}",
        group_number, before, vacancy, check, routes[0] == '\0' ? "" : ",", routes,
        strstr(routes, "lot") == NULL ? ""
            : "{'name':'lot','kind':'vote','by':['root'],'policy':'count','open_for':" DAYS_2 "},",
        after);
}
/* clang-format on */

static json_t *random_file(bool has_election)
{
    unsigned seats = random_in(2, 4);
    const char *term = PICK(",'term':" DAYS_24, ",'term':" DAYS_40 ",'holdover':" DAYS_5, "");
    const char *cap = PICK("", ",'cap':1", ",'cap':2", ",'cap':'1/2'");
    const char *absence = PICK(",'pause':true", ",'pause':true,'inactive_after':2", "");
    const char *core = PICK("'pause':true", "'inactive_after':2,'cap':'1/3'");
    const char *rule = PICK("'pass':[0,1,'>=']", "'pass':[1,3,'>'],'quorum':[1,4,'heads']");
    group_number += random_one_in(10);
    json_t *file = constitution_file(
        "{'groups':{'root':{'initial':['chair']},'g%u':{'seats':%u%s%s%s,'initial':['chair']},"
        "'core':{%s,'initial':['chair','ann','bob','cy','dee','eve','fay','gus']}},"
        "'powers':{'rules':['root'],'membership':['root'],'nodes':['root'],'group:core':['root'],"
        "'group:g%u':['root']},'policies':{'count':{'method':'approval',%s}},'tracks':{"
        "'business':{'categories':['c'],'may':['membership','group:g%u'],'steps':[{'name':'vote',"
        "'kind':'vote','by':['g%u','root'],'policy':'majority','open_for':" DAYS_5 "}]},"
        "'elect':{'effects':[{'group.elect':{'group':'g%u','members':['$member']}}],"
        "'steps':[" CONSTITUTION_VOTE "]}}}",
        group_number, seats, term, cap, absence, core, group_number, rule, group_number,
        group_number, group_number);
    if (is_upgraded) {
        json_object_set_new(
            json_object_get(file, "tracks"), "move",
            machine_json("{'categories':['m'],'may':['group.call-election','group.remove'],"
                         "'steps':[{'name':'ok','kind':'review','by':['root'],'approvals':1,"
                         "'within':" DAYS_2 "},{'name':'enact','kind':'enact','after':%s}]}",
                         PICK("0", DAYS_2)));
    }
    if (has_election) {
        json_t *tracks = json_object_get(file, "tracks");
        json_object_set_new(tracks, "election", random_election());
        json_object_set_new(
            tracks, "nominate",
            machine_json("{'effects':[{'option.add':{'member':'$member'}}],'steps':[]}"));
    }
    return file;
}

/* Amends the file with rules on who may hold a seat. They may contradict each other. */
static void restrict_seats(void)
{
    char name[16];
    json_t *answer = machine_ask(&fixture, "constitution.get", "{}");
    json_t *file = json_incref(json_object_get(answer, "file"));
    json_decref(answer);
    (void)snprintf(name, sizeof name, "g%u", group_number);
    json_t *group = json_object_get(json_object_get(file, "groups"), name);
    json_object_update_new(group,
                           machine_json("{%s}", PICK("'requires':['core']", "'excludes':['root']",
                                                     "'excludes':['core']", "'max_terms':1",
                                                     "'max_terms':2", "'member_for':" DAYS_24)));
    (void)machine_submit(&fixture, "chair", "constitution.apply", "%s",
                         constitution_body(&fixture, file));
}

/* --- Acts --- */

/* Copies the id of the running election. Returns false if there is none. */
static bool find_election(char id[LIMIT_ID_BYTES + 1])
{
    json_t *group = machine_ask(&fixture, "group.get", "{'group':'g%u'}", group_number);
    const char *found = text_at(json_object_get(group, "election"), "proposal");
    (void)snprintf(id, LIMIT_ID_BYTES + 1, "%s", found == NULL ? "" : found);
    json_decref(group);
    return id[0] != '\0';
}

static void nominate(const char *member)
{
    char election[LIMIT_ID_BYTES + 1];
    if (find_election(election)) {
        (void)machine_submit(&fixture, "chair", "proposal.review",
                             "{'id':'%s','verdict':'approve'}", election);
        (void)machine_submit(&fixture, member, "proposal.submit",
                             "{'id':'p%u','title':'T','body':'B','track':'nominate','main':'%s',"
                             "'member':'%s'}",
                             ++proposals, election, member);
    }
}

/* Lets the member approve the first `count` options of a question, or say yes. */
static void vote_in(const char *member, const json_t *poll, size_t count)
{
    const json_t *question = json_array_get(json_object_get(poll, "questions"), 0);
    const json_t *options = json_object_get(question, "options");
    json_t *chosen = json_array();
    for (size_t i = 0; i < json_array_size(options) && i < count; i++) {
        json_array_append(chosen, json_object_get(json_array_get(options, i), "id"));
    }
    char *list = json_dumps(chosen, JSON_COMPACT);
    (void)machine_submit(&fixture, member, "ballot.cast",
                         "{'poll':'%s','answers':[{'q':'%s','a':%s}]}", text_at(poll, "id"),
                         text_at(question, "question"),
                         json_array_size(options) == 0 ? "'yes'" : list);
    free(list);
    json_decref(chosen);
}

static void vote(const char *member, size_t count)
{
    json_t *list = machine_ask(&fixture, "poll.list", "{'state':'open'}");
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(list, "items"), i, item)
    {
        json_t *poll = machine_ask(&fixture, "poll.get", "{'id':'%s'}", text_at(item, "id"));
        vote_in(member, poll, count);
        json_decref(poll);
    }
    json_decref(list);
}

/* Lets a day pass without an outage, so that every timer runs on time. */
static void pass_a_day(void)
{
    tracks_pass(&fixture, DAY + 1);
    tracks_pass(&fixture, 1);
}

static void propose(void)
{
    const char *member = anybody();
    const char *format = PICK("'category':'c'", "'track':'elect','member':'%s'",
                              "'category':'c','effects':[{'member.affiliate':{'id':'%s',"
                              "'affiliation':'B'}}]");
    const char *hole = strstr(format, "%s");
    size_t size = hole == NULL ? strlen(format) : (size_t)(hole - format);
    (void)machine_submit(&fixture, anybody(), "proposal.submit",
                         "{'id':'p%u','title':'T','body':'B',%.*s%s%s}", ++proposals, (int)size,
                         format, hole == NULL ? "" : member, hole == NULL ? "" : hole + 2);
}

/* Lets the chair alone decide on a call or a dissolution, which takes effect at once or later. */
static void move_against_group(void)
{
    const char *seats = PICK("all", "vacant");
    const char *term = PICK("rest", "whole");
    char effect[128];
    if (random_one_in(4)) {
        (void)snprintf(effect, sizeof effect, "'group.remove':{'all':true");
    } else {
        (void)snprintf(effect, sizeof effect, "'group.call-election':{'seats':'%s','term':'%s'",
                       seats, term);
    }
    (void)machine_submit(
        &fixture, anybody_but_chair(), "proposal.submit",
        "{'id':'p%u','title':'T','body':'B','category':'m','effects':[{%s,'group':'g%u'}}]}",
        ++proposals, effect, group_number);
    (void)machine_submit(&fixture, "chair", "proposal.review", "{'id':'p%u','verdict':'approve'}",
                         proposals);
}

static void change_holders(void)
{
    char group[16] = "core";
    const char *member = anybody_but_chair();
    if (!random_one_in(4)) {
        (void)snprintf(group, sizeof group, "g%u", group_number);
    }
    const char *kind =
        PICK("group.add", "group.add", "group.remove", "group.pause", "group.return");
    if (strcmp(kind, "group.add") == 0 || strcmp(kind, "group.remove") == 0) {
        (void)machine_submit(&fixture, "chair", kind, "{'group':'%s','members':['%s']}", group,
                             member);
    } else {
        (void)machine_submit(&fixture, member, kind, "{'group':'%s'}", group);
    }
}

static void upset(void)
{
    const char *member = anybody_but_chair();
    switch (random_in(0, 7)) {
    case 0:
        constitution_put(&fixture, "chair", random_file(!random_one_in(6)));
        break;
    case 1:
        tracks_pass(&fixture, random_in(3, 50) * DAY);
        break;
    case 2:
        machine_audit_restore(&fixture, "chair");
        break;
    case 3:
        (void)machine_submit(&fixture, "chair", "group.remove", "{'group':'g%u','all':true}",
                             group_number);
        break;
    default:
        (void)machine_submit(&fixture, "chair", "member.update", "{'id':'%s','status':'%s'}",
                             member, PICK("active", "active", "active", "suspended", "retired"));
    }
}

static void act(void)
{
    const char *member = anybody();
    switch (random_in(0, 12)) {
    case 0:
    case 1:
    case 2:
        nominate(member);
        break;
    case 3:
    case 4:
        vote(member, random_in(1, 4));
        vote("chair", random_in(1, 4));
        break;
    case 5:
        (void)machine_submit(&fixture, member, "member.affiliate", "{'affiliation':'%s'}",
                             PICK("A", "a", "B", ""));
        break;
    case 6:
        change_holders();
        break;
    case 7:
        propose();
        if (is_upgraded && random_one_in(3)) {
            move_against_group();
        }
        break;
    case 8:
        upset();
        break;
    default:
        pass_a_day();
    }
}

/* --- Histories --- */

static size_t count_holders(void)
{
    json_t *holders = machine_ask(&fixture, "group.holders", "{'group':'g%u'}", group_number);
    size_t count = json_array_size(json_object_get(holders, "items"));
    json_decref(holders);
    return count;
}

/* Empties the group and removes its cap, and then expects an election with enough candidates to
 * fill all seats. */
static void fill_the_seats(void)
{
    json_t *file = random_file(true);
    char name[16];
    (void)snprintf(name, sizeof name, "g%u", group_number);
    json_object_del(json_object_get(json_object_get(file, "groups"), name), "cap");
    json_object_set_new(json_object_get(file, "groups"), "core", json_object());
    constitution_put(&fixture, "chair", file);
    (void)machine_submit(&fixture, "chair", "group.remove", "{'group':'%s','all':true}", name);
    for (unsigned i = 0; i < MEMBERS; i++) {
        machine_ok(&fixture, "chair", "member.update", "{'id':'%s','status':'active'}", members[i]);
        (void)machine_submit(&fixture, "chair", "group.add", "{'group':'core','members':['%s']}",
                             members[i]);
    }
    for (unsigned day = 0; count_holders() < 2; day++) {
        assert_true(day < 100);
        nominate("ann");
        nominate("bob");
        for (unsigned i = 0; i < 3; i++) {
            vote(members[i], i == 0 ? 1 : 2); /* no tie */
        }
        pass_a_day();
    }
}

static void the_auditor_accepts_random_histories(void **state)
{
    const char *range = getenv("CONCLAVE_SEEDS");
    char *rest = NULL;
    unsigned long first = range == NULL ? 1 : strtoul(range, &rest, 10);
    unsigned long last = range == NULL ? SEEDS : strtoul(rest + (*rest == '-'), NULL, 10);
    (void)state;
    for (unsigned long seed = first; seed <= last; seed++) {
        struct audit_summary summary;
        random_seed(seed);
        proposals = group_number = 0;
        is_upgraded = false;
        machine_audit_open_endorsing_at(&fixture, 5);
        for (unsigned i = 1; i < MEMBERS; i++) {
            machine_sign_with(&fixture, members[i], members[i]);
            machine_ok(&fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", members[i],
                       machine_real_key(members[i]));
        }
        constitution_put(&fixture, "chair", random_file(true));
        for (unsigned i = 0; i < ACTS; i++) {
            if (i == seed % 4 * ACTS / 3) { /* every fourth history stays at version 5 */
                machine_ok(&fixture, "chair", "cluster.upgrade", "{'rules':%u}",
                           seed / 4 % 2 == 0 ? STATE_VERSION_MAX : STATE_VERSION_6);
                is_upgraded = true;
            }
            if (seed % 3 == 0 && i % 40 == 0) {
                restrict_seats();
            }
            act();
        }
        fill_the_seats();
        machine_audit_finish(&fixture);
        audit_totals(fixture.auditor, &summary);
        print_message("seed %lu: %u enactments, %u notices\n", seed, (unsigned)summary.enacted,
                      (unsigned)summary.notices);
        machine_close(&fixture);
    }
}

/* Random histories rarely get here. Only the auditor judges whether the successor steps in. */
static void a_holder_with_a_successor_resigns(void **state)
{
    (void)state;
    machine_audit_open_endorsing_at(&fixture, 6);
    machine_ok(&fixture, "chair", "member.admit", "{'id':'ann','key':'%s'}",
               machine_real_key("ann"));
    json_t *file = constitution_file(
        "{'groups':{'head':{'seats':1,'term':" DAYS_40 ",'initial':['chair']}},'tracks':{'elect':"
        "{'effects':[{'group.elect':{'group':'head','members':['ann']}}],'steps':[{'name':'ok',"
        "'kind':'review','by':['head'],'approvals':1,'self_review':true,'within':" DAYS_2 "}]}}}");
    constitution_put(&fixture, "chair", file);
    tracks_pass(&fixture, 31 * DAY);
    machine_ok(&fixture, "chair", "proposal.submit",
               "{'id':'p','title':'T','body':'B','track':'elect'}");
    machine_ok(&fixture, "chair", "proposal.review", "{'id':'p','verdict':'approve'}");
    pass_a_day();
    machine_ok(&fixture, "chair", "group.remove", "{'group':'head','members':['chair']}");
    pass_a_day();
    machine_audit_finish(&fixture);
    machine_close(&fixture);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_auditor_accepts_random_histories),
                                       cmocka_unit_test(a_holder_with_a_successor_resigns)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
