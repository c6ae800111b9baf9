/* See constitution.h. */
#include "support/constitution.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static const char small_file[] =
    "{'title':'Rules','default_category':'motion',"
    "'policies':{'majority':{'method':'yesno','pass':[1,2,'>']}},"
    "'tracks':{'amend':{'may':['rules'],'steps':[" CONSTITUTION_VOTE "]},"
    "'motion':{'categories':['motion'],'steps':[" CONSTITUTION_VOTE "]}}}";

#define D3        "259200000"
#define D5        "432000000"
#define D7        "604800000"
#define D14       "1209600000"
#define D30       "2592000000"
#define D90       "7776000000"
#define OFFICERS  "['leader','reviewer']"
#define RATIONALE "'rationale':{'mode':'required'}"
#define QUORUM    "'quorum':[1,2,'heads']"
#define VOTE(policy_, open_for_) \
    "{'name':'vote','kind':'vote','by':['members'],'policy':'" policy_ "','open_for':" open_for_ "}"

/* The team's file is in two texts, because C limits the length of one. */
static const char team_file[] =
    "{'title':'Core infrastructure and governance team','reads':'public',"
    "'groups':{'leader':{'seats':1,'initial':['ada']},'reviewer':{'seats':1,'initial':['bob']},"
    "'expert:technical':{'initial':['bob','cy','dee']},'architects':{},"
    "'collaboration-engineers':{},'governance-specialists':{},'integration-engineers':{},"
    "'process-optimizers':{}},"
    "'powers':{'register':" OFFICERS ",'polls':['members'],'meetings':['leader'],"
    "'moderate':" OFFICERS ",'nodes':" OFFICERS ",'group:architects':['leader'],"
    "'group:collaboration-engineers':['leader'],'group:governance-specialists':['leader'],"
    "'group:integration-engineers':['leader'],'group:process-optimizers':['leader']},"
    "'policies':{'majority':{'method':'yesno','pass':[1,2,'>']," QUORUM "," RATIONALE "},"
    "'four-fifths':{'method':'yesno','pass':[4,5,'>=']," QUORUM "," RATIONALE "},"
    "'unanimous':{'method':'yesno','base':'eligible','pass':[1,1,'>=']," RATIONALE "},"
    "'expert-review':{'method':'yesno','pass':[1,2,'>']," QUORUM ","
    "'experts':{'domain':'technical','approvals':2,'objections':0}," RATIONALE "}},"
    "'second_call':" D30 ",'meetings':{"
    "'monday':{'title':'Architecture and planning','at':1799056800000,'for_ms':7200000,"
    "'repeat':'weekly'},"
    "'wednesday':{'title':'Integration and blockers','at':1799229600000,'for_ms':5400000,"
    "'repeat':'weekly'},"
    "'friday':{'title':'Governance process','at':1799402400000,'for_ms':3600000,"
    "'repeat':'weekly'},"
    "'audit':{'title':'Retrospective and audit','at':1801144800000,'for_ms':7200000,"
    "'repeat':'monthly'},"
    "'roadmap':{'title':'Strategy and roadmap','at':1800021600000,'for_ms':10800000,"
    "'repeat':'quarterly'}}}";

/* clang-format off */
static const char team_tracks[] =
    "{'charter':{'categories':['routine','architecture','breaking','security','technical'],"
    "'managers':" OFFICERS ",'steps':["
    "{'name':'initial-review','kind':'review','by':" OFFICERS ",'approvals':1,'within':" D3 ","
    "'late':'escalate'},"
    "{'name':'technical-review','kind':'review','by':['expert:technical'],'approvals':2,"
    "'within':" D5 ",'late':'escalate'},"
    "{'name':'discussion','kind':'discussion','at_least':" D3 ",'at_most':" D14 ",'late':'next'},"
    "{'name':'vote','kind':'vote','by':['members'],'open_for':" D7 ",'policy':'majority',"
    "'policies':{'architecture':'four-fifths','breaking':'unanimous','security':'unanimous',"
    "'technical':'expert-review'}},"
    "{'name':'planning','kind':'work','within':" D14 ",'late':'escalate'},"
    "{'name':'execution','kind':'work','within':" D90 ",'report_every':" D7 ",'late':'escalate'}]},"
    "'join':{'from':['applicants'],'managers':" OFFICERS ","
    "'effects':[{'member.update':{'id':'$author','status':'active'}}],'steps':["
    "{'name':'read-proposals','kind':'work','within':" D7 ",'late':'escalate'},"
    "{'name':'architecture','kind':'review','by':['expert:technical'],'approvals':1,"
    "'within':" D7 "},"
    "{'name':'experience','kind':'review','by':['members'],'approvals':1,'within':" D7 "},"
    "{'name':'interview','kind':'review','by':" OFFICERS ",'approvals':1,'within':" D14 "},"
    VOTE("majority", D7) ",{'name':'onboarding','kind':'work','within':" D14 ",'late':'next'}]},"
    "'offices':{'may':['group:leader','group:reviewer'],'steps':[" VOTE("majority", D7) "]},"
    "'experts':{'may':['group:expert:technical'],'steps':[" VOTE("four-fifths", D7) "]},"
    "'remove-member':{'effects':[{'member.revoke':{'id':'$member'}}],'recuse':true,"
    "'steps':[" VOTE("unanimous", D7) "]},"
    "'amend':{'may':['rules'],'steps':["
    "{'name':'discussion','kind':'discussion','at_least':" D7 ",'at_most':" D14 ",'late':'next'},"
    VOTE("unanimous", D14) "]}}";
/* clang-format on */

static void merge(json_t *target, json_t *patch)
{
    const char *key;
    json_t *value;
    json_object_foreach(patch, key, value)
    {
        json_t *old = json_object_get(target, key);
        if (json_is_null(value)) {
            (void)json_object_del(target, key);
        } else if (json_is_object(value) && json_is_object(old)) {
            merge(old, value);
        } else {
            assert_int_equal(json_object_set(target, key, value), 0);
        }
    }
}

/* Merges the patch into the file, frees the patch, and returns the file. */
static json_t *changed(json_t *file, json_t *patch)
{
    merge(file, patch);
    json_decref(patch);
    return file;
}

json_t *constitution_file(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    json_t *patch = machine_json_of(format, arguments);
    va_end(arguments);
    return changed(machine_json("%s", small_file), patch);
}

json_t *constitution_team(const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    json_t *patch = machine_json_of(format, arguments);
    va_end(arguments);
    json_t *file = machine_json("%s", team_file);
    assert_int_equal(json_object_set_new(file, "tracks", machine_json("%s", team_tracks)), 0);
    return changed(file, patch);
}

const char *constitution_body(struct machine_fixture *fixture, json_t *file)
{
    static char text[4 * LIMIT_CONSTITUTION_BYTES];
    json_t *body = json_pack("{s:o}", "file", file);
    json_t *versions = machine_ask(fixture, "constitution.list", "{'limit':%u}", LIMIT_PAGE_ITEMS);
    json_t *items = json_object_get(versions, "items");
    if (json_array_size(items) > 0) {
        json_t *newest = json_array_get(items, json_array_size(items) - 1);
        assert_int_equal(json_object_set(body, "replaces", json_object_get(newest, "sha256")), 0);
    }
    size_t size = json_dumpb(body, text, sizeof text - 1, JSON_COMPACT);
    assert_in_range(size, 1, sizeof text - 1);
    text[size] = '\0';
    json_decref(versions);
    json_decref(body);
    return text;
}

void constitution_put(struct machine_fixture *fixture, const char *author, json_t *file)
{
    (void)machine_ok(fixture, author, "constitution.apply", "%s", constitution_body(fixture, file));
}
