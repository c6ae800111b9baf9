/* Tests the adoption of a constitution: who may adopt one, what is stored, and what is in force. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>
#include <sodium.h>

#include "common/base/state_version.h"
#include "common/codec/reader.h"
#include "support/constitution.h"
#include "support/shape_check.h"

static struct machine_fixture fixture;

/* The chair keeps the power to replace the file by hand. */
#define RULER "'groups':{'board':{'initial':['chair']}},'powers':{'rules':['board']}"
#define VOTE  CONSTITUTION_VOTE

static void admit(const char *id)
{
    machine_ok(&fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", id, machine_key(id));
}

static void expect(const char *method, const char *params, const char *path, const char *expected)
{
    json_t *answer = machine_ask(&fixture, method, "%s", params);
    machine_expect_at(answer, path, "%s", expected);
    json_decref(answer);
}

/* Expects the ids and versions in a list, such as "amend 1, motion 2". */
static void expect_list(const char *method, const char *params, const char *expected)
{
    char text[256] = "";
    size_t i;
    json_t *item;
    json_t *answer = machine_ask(&fixture, method, "%s", params);
    json_array_foreach(json_object_get(answer, "items"), i, item)
    {
        (void)snprintf(text + strlen(text), sizeof text - strlen(text), "%s%s %lld",
                       i > 0 ? ", " : "", json_string_value(json_object_get(item, "id")),
                       json_integer_value(json_object_get(item, "version")));
    }
    assert_string_equal(text, expected);
    json_decref(answer);
}

/* Expects the answer to a query without parameters to be as the reference describes it. */
static void expect_described(const char *method)
{
    struct buffer packed;
    struct codec_tree tree;
    buffer_init(&packed, LIMIT_PAGE_BYTES);
    assert_int_equal(
        machine_ask_packed(&fixture, slice_of_text(method), slice_of_text("\x80"), &packed),
        CONCLAVE_OK);
    assert_int_equal(codec_parse(&tree, buffer_slice(&packed)), CONCLAVE_OK);
    const char *problem = shape_check_answer(slice_of_text(method), &tree.root);
    assert_string_equal(problem != NULL ? problem : "", "");
    codec_tree_close(&tree);
    buffer_close(&packed);
}

static size_t count_events(const char *type)
{
    size_t count = 0, i;
    json_t *event;
    json_array_foreach(fixture.events, i, event)
    {
        count += strcmp(json_string_value(json_object_get(event, "type")), type) == 0;
    }
    return count;
}

static const char *refused(const char *code, const char *author, json_t *file)
{
    return machine_refused(&fixture, code, author, "constitution.apply", "%s",
                           constitution_body(&fixture, file));
}

static void the_file_is_stored_as_it_was_sent(void **state)
{
    (void)state;
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "constitution.get", "{}");
    expect_list("constitution.list", "{}", "");
    json_t *file = constitution_file("{'text':'Line one.\\nLine two.'}");
    char *text = json_dumps(file, JSON_COMPACT);
    struct buffer packed;
    uint8_t hash[crypto_hash_sha256_BYTES];
    char hex[2 * sizeof hash + 1];
    buffer_init(&packed, LIMIT_CONSTITUTION_BYTES);
    machine_pack(&packed, file);
    crypto_hash_sha256(hash, packed.data, packed.size);
    sodium_bin2hex(hex, sizeof hex, hash, sizeof hash);

    json_t *answer = machine_ask(&fixture, "constitution.check", "{'file':%s}", text);
    machine_expect_at(answer, "sha256", "'hex:%s'", hex);
    json_decref(answer);
    machine_expect(machine_ok(&fixture, "chair", "constitution.apply",
                              "{'file':%s,'source':'# Ours\\n','reason':'Founding'}", text),
                   "{'version':1,'sha256':'hex:%s'}", hex);
    assert_int_equal(count_events("constitution.adopted"), 1);
    assert_int_equal(count_events("notice.added"), 1);
    answer = machine_ask(&fixture, "constitution.get", "{}");
    machine_expect(answer,
                   "{'applied':%llu,'id':'1','version':1,'title':'Rules','sha256':'hex:%s',"
                   "'replaces':null,'by':'chair','proposal':null,'decision':null,'index':%llu,"
                   "'time':%llu,'file':%s,'source':'# Ours\\n'}",
                   (unsigned long long)fixture.index, hex, (unsigned long long)fixture.index,
                   (unsigned long long)machine_now(&fixture), text);
    json_decref(answer);
    json_decref(file);
    buffer_close(&packed);
    free(text);
}

static void first_a_chair_adopts_and_then_only_rules(void **state)
{
    (void)state;
    admit("ann");
    refused("not_chair", "ann", constitution_file("{}"));
    constitution_put(
        &fixture, "chair",
        constitution_file("{'groups':{'board':{'initial':['ann']}},'powers':{'rules':['board']}}"));
    refused("not_chair", "chair", constitution_file("{}"));
    constitution_put(&fixture, "ann", constitution_file("{}"));
    refused("not_chair", "ann", constitution_file("{}"));
    expect("constitution.get", "{}", "by", "'ann'");
}

static void a_file_names_the_one_that_it_replaces(void **state)
{
    (void)state;
    json_t *file = constitution_file("{" RULER "}");
    char *text = json_dumps(file, JSON_COMPACT);
    assert_string_equal(machine_refused(&fixture, "wrong_stage", "chair", "constitution.apply",
                                        "{'file':%s,'replaces':'hex:%064d'}", text, 0),
                        "the cluster has no constitution yet: leave out `replaces`");
    constitution_put(&fixture, "chair", file);
    machine_refused(&fixture, "wrong_stage", "chair", "constitution.apply", "{'file':%s}", text);
    char *rival = strdup(constitution_body(&fixture, constitution_file("{'title':'Rival'}")));
    constitution_put(&fixture, "chair", constitution_file("{'title':'Second'," RULER "}"));
    assert_string_equal(
        machine_refused(&fixture, "wrong_stage", "chair", "constitution.apply", "%s", rival),
        "version 2 of the constitution is in force, and `replaces` is not its hash: compare your "
        "file with that version, and send it again");

    json_t *first = machine_ask(&fixture, "constitution.get", "{'version':1}");
    json_t *second = machine_ask(&fixture, "constitution.get", "{}");
    machine_expect_at(first, "file", "%s", text);
    machine_expect_at(first, "source", "null");
    machine_expect_at(second, "title", "'Second'");
    assert_true(json_equal(machine_at(second, "replaces"), machine_at(first, "sha256")));
    machine_ask_refused(&fixture, CONCLAVE_NOT_FOUND, "constitution.get", "{'version':3}");
    expect_list("constitution.list", "{'limit':1}", "1 1");
    expect("constitution.list", "{'limit':1}", "more", "true");
    expect_list("constitution.list", "{'after':'1','limit':1}", "2 2");
    expect("constitution.list", "{'after':'1','limit':1}", "more", "false");
    expect_list("constitution.list", "{'after':'9999999999'}", "");
    machine_ask_refused(&fixture, CONCLAVE_BAD_REQUEST, "constitution.list", "{'after':'x'}");
    json_decref(first);
    json_decref(second);
    free(rival);
    free(text);
}

static void an_amendment_names_its_decision(void **state)
{
    (void)state;
    constitution_put(&fixture, "chair", constitution_file("{}"));
    machine_ok(&fixture, "chair", "proposal.submit",
               "{'id':'a','title':'A','body':'','effects':[{'constitution.apply':%s}]}",
               constitution_body(&fixture, constitution_file("{'title':'Second'}")));
    machine_ok(&fixture, "chair", "ballot.cast",
               "{'poll':'a-vote','answers':[{'q':'a','a':'yes'}]}");
    expect("constitution.get", "{}", "version", "1");
    fixture.time_ms += 2 * DAY_MS;
    assert_int_equal(machine_close_due(&fixture), 1);
    expect("constitution.get", "{}", "title", "'Second'");
    expect("constitution.get", "{}", "by", "null");
    expect("constitution.get", "{}", "proposal", "'a'");
    expect("constitution.get", "{}", "decision", "'a-vote/a'");
}

static void only_what_the_file_lists_is_in_force(void **state)
{
    (void)state;
    machine_ok(&fixture, "chair", "track.put",
               "{'id':'easy','track':{'categories':['MOTION','other'],'steps':[{'name':'w','kind':"
               "'work','within':1000}]}}");
    constitution_put(&fixture, "chair",
                     constitution_file("{'groups':{'board':{'initial':['chair']}},'powers':{'rules'"
                                       ":['board'],'polls':['board']}}"));
    expect_list("policy.list", "{}", "majority 1");
    expect_list("track.list", "{}", "amend 1, motion 1");
    expect_list("track.list", "{'after':'amend'}", "motion 1");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_POLICY, "policy.get", "{'id':'unanimous'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_TRACK, "track.get", "{'id':'easy'}");
    machine_ask_refused(&fixture, CONCLAVE_UNKNOWN_TRACK, "track.get", "{'id':'direct'}");
    expect("policy.get", "{'id':'unanimous','version':1}", "version", "1");
    expect("track.get", "{'id':'easy','version':1}", "track.categories", "['MOTION','other']");
    refused("bad_value", "chair", constitution_file("{'default_category':'other'," RULER "}"));

    machine_refused(&fixture, "unknown_track", "chair", "proposal.submit",
                    "{'id':'p','title':'P','body':'','track':'easy'}");
    machine_refused(&fixture, "unknown_policy", "chair", "poll.open",
                    "{'id':'p','title':'P','open_for_ms':1000,'questions':[{'id':'q','title':'Q','"
                    "policy':'unanimous'}]}");

    /* Not even `rules` changes a single policy or track. */
    machine_refused(&fixture, "not_chair", "chair", "policy.put",
                    "{'id':'majority','policy':{'method':'yesno','pass':[0,1,'>']}}");
    machine_refused(&fixture, "not_chair", "chair", "track.put",
                    "{'id':'motion','track':{'steps':[" VOTE "]}}");
}

static void only_what_changes_gets_a_new_version(void **state)
{
    (void)state;
    constitution_put(&fixture, "chair",
                     constitution_file("{" RULER ",'policies':{'spare':{'method':'yesno','pass':"
                                       "[2,3,'>=']}}}"));
    /* Writing out a default changes nothing. */
    constitution_put(&fixture, "chair",
                     constitution_file("{" RULER ",'policies':{'majority':{'revote':'allowed'}},"
                                       "'tracks':{'amend':{'from':['members']},'motion':{"
                                       "'max_open':2}}}"));
    assert_int_equal(count_events("policy.changed"), 0);
    assert_int_equal(count_events("track.changed"), 1);
    expect_list("policy.list", "{}", "majority 1");
    expect_list("track.list", "{}", "amend 1, motion 2");
    expect("track.get", "{'id':'motion','version':1}", "track.max_open", "8");

    /* Two tracks swap their categories, and a policy comes back. */
    constitution_put(
        &fixture, "chair",
        constitution_file("{" RULER ",'policies':{'spare':{'method':'yesno','pass':[3,4,'>=']}},"
                          "'tracks':{'amend':{'categories':['motion']},'motion':{'categories':"
                          "['other']}}}"));
    expect_list("policy.list", "{}", "majority 1, spare 2");
    expect_list("track.list", "{}", "amend 2, motion 3");
}

static void a_track_is_answered_with_its_defaults(void **state)
{
    (void)state;
    constitution_put(
        &fixture, "chair",
        constitution_file(
            "{'groups':{'a':{},'b':{}},'tracks':{'join':{'admits':true,'managers':['a','author'],"
            "'effects':[{'group.add':{'group':'a','members':['$author']}}],'steps':["
            "{'name':'r','kind':'review','by':['a','b'],'approvals':2,'objections':'ignore',"
            "'within':5,'late':'reject'},"
            "{'name':'s','kind':'review','by':'members','approvals':1,'objections':3,'within':5},"
            "{'name':'v','kind':'vote','by':['b'],'policy':'majority','open_for':7},"
            "{'name':'w','kind':'work','within':9}]},"
            "'motion':{'repeal':['amend'],'steps':[" VOTE ",{'name':'wait','kind':'enact',"
            "'after':1000}]}}}"));
    expect("track.get", "{'id':'join'}", "track",
           "{'title':'','for':'','admits':true,'categories':[],'from':['applicants'],"
           "'managers':['a','author'],'may':[],'repeal':[],'recuse':false,'amends':false,"
           "'max_open':8,'effects':[{'member.update':{'id':'$author','status':'active'}},"
           "{'group.add':{'group':'a','members':['$author']}}],'steps':["
           "{'name':'r','kind':'review','by':'a,b','groups':['a','b'],'sponsors':true,"
           "'approvals':2,'objections':0,'within':5,'late':'reject','keep_reviews':false},"
           "{'name':'s','kind':'review','by':'members','groups':['members'],'sponsors':false,"
           "'approvals':1,'objections':3,'within':5,'late':'remind','keep_reviews':false},"
           "{'name':'v','kind':'vote','policy':'majority','policies':{},'open_for':7,"
           "'classes':['b']},{'name':'enact','kind':'enact','after':0},"
           "{'name':'w','kind':'work','within':9,'late':'remind'}]}");
    expect("track.get", "{'id':'motion'}", "track.steps.1",
           "{'name':'wait','kind':'enact','after':1000}");
    expect("track.get", "{'id':'motion'}", "track.repeal", "['amend']");
    expect("track.get", "{'id':'amend'}", "track.amends", "true");
    expect_described("constitution.get");
    expect_described("track.list");
}

static void track_put_lacks_the_keys_of_a_file(void **state)
{
    static const struct {
        const char *code, *track;
    } cases[] = {
        {"bad_request", "'from':['members'],'steps':[{'name':'w','kind':'work','within':1}]"},
        {"bad_value", "'steps':[{'name':'e','kind':'enact'}]"},
        {"bad_value", "'steps':[{'name':'w','kind':'work','within':1,'late':'reject'}]"},
        {"bad_request",
         "'steps':[{'name':'r','kind':'review','by':['a'],'approvals':1,'within':1}]"},
        {"bad_request",
         "'steps':[{'name':'v','kind':'vote','by':['a'],'policy':'unanimous','open_for':1}]"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        machine_refused(&fixture, cases[i].code, "chair", "track.put", "{'id':'t','track':{%s}}",
                        cases[i].track);
    }
}

static void the_file_sets_the_readers(void **state)
{
    (void)state;
    constitution_put(&fixture, "chair", constitution_file("{'reads':'members'," RULER "}"));
    assert_int_equal(count_events("cluster.changed"), 1);
    expect("cluster.get", "{}", "reads", "'members'");
    /* A file that says nothing does not make the cluster public. */
    constitution_put(&fixture, "chair", constitution_file("{" RULER "}"));
    assert_int_equal(count_events("cluster.changed"), 0);
    expect("cluster.get", "{}", "reads", "'members'");
    constitution_put(&fixture, "chair", constitution_file("{'reads':'public'," RULER "}"));
    expect("cluster.get", "{}", "reads", "'public'");
}

static void the_charter_of_the_team_is_adopted(void **state)
{
    (void)state;
    admit("ada");
    admit("bob");
    admit("cy");
    admit("dee");
    constitution_put(&fixture, "chair", constitution_team("{}"));
    /* Two of its policies replace presets. */
    expect_list("policy.list", "{}", "expert-review 2, four-fifths 1, majority 1, unanimous 2");
    expect_list("track.list", "{}",
                "amend 1, charter 2, experts 1, join 1, offices 1, remove-member 1");
    expect("track.get", "{'id':'join'}", "track.admits", "true");
    expect("track.get", "{'id':'charter'}", "track.steps.4.kind", "'enact'");
    expect_described("constitution.get");
    expect_described("constitution.list");
    expect_described("track.list");
}

static void earlier_versions_have_no_constitution(void **state)
{
    (void)state;
    refused("unknown_kind", "chair", constitution_file("{}"));
    expect("constitution.check", "{'file':{'title':'Rules'}}", "refusal.reason",
           "'file_needs_upgrade'");
}

#define TEST(name_) MACHINE_TEST(name_, &fixture, STATE_VERSION_5)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_file_is_stored_as_it_was_sent),
        TEST(first_a_chair_adopts_and_then_only_rules),
        TEST(a_file_names_the_one_that_it_replaces),
        TEST(an_amendment_names_its_decision),
        TEST(only_what_the_file_lists_is_in_force),
        TEST(only_what_changes_gets_a_new_version),
        TEST(a_track_is_answered_with_its_defaults),
        TEST(track_put_lacks_the_keys_of_a_file),
        TEST(the_file_sets_the_readers),
        TEST(the_charter_of_the_team_is_adopted),
        MACHINE_TEST(earlier_versions_have_no_constitution, &fixture, STATE_VERSION_4),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
