/* Tests which files can be a constitution. Each refusal must name its place in the file, be the
 * same from constitution.check and constitution.apply, and leave the state as it was. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

#include "common/base/state_version.h"
#include "support/file_cases.h"

static struct machine_fixture fixture;

#define GROUPS           "'groups':{'board':{},'clerk':{'seats':1},'jury':{'seats':3}}"
#define VOTE             CONSTITUTION_VOTE
#define VOTE_WITH(more_) "{'name':'vote','kind':'vote','policy':'majority','open_for':9," more_ "}"
#define REVIEW(more_)    "{'name':'r','kind':'review','approvals':1," more_ "}"
#define SPONSORS(more_)  REVIEW("'objections':'ignore'," more_)
#define WORK(name_)      "{'name':'" name_ "','kind':'work','within':9}"
#define ENACT(name_)     "{'name':'" name_ "','kind':'enact'}"
#define TALK(late_)                                             \
    "{'name':'d','kind':'discussion','at_least':1,'at_most':9," \
    "'late':'" late_ "'}"
#define TRACK(id_, keys_) "{" GROUPS ",'tracks':{'" id_ "':{" keys_ "}}}"
#define MOTION(keys_)     TRACK("motion", keys_)
#define STEPS(steps_)     MOTION("'steps':[" steps_ "]")
#define AMEND(keys_)      TRACK("amend", keys_)
#define POLICY(keys_)     "{" GROUPS ",'policies':{'majority':{" keys_ "}}}"
#define VETO(class_)           \
    "'veto':{'class':'" class_ \
    "','trigger':'explicit','share_of':'roll','reject':[1,2],'revise':[1,2]}"
#define EXPERTS(seats_)                                                                    \
    "{'groups':{'expert:law':{'seats':" seats_ "}},'policies':{'legal':{'method':'yesno'," \
    "'pass':[1,2,'>'],'experts':{'domain':'law','approvals':2,'objections':0}}}"
#define REMOVAL "'effects':[{'member.revoke':{'id':'$member'}}]"
/* The jury votes on amendments. */
#define POWERS(powers_)              \
    "{" GROUPS ",'powers':{" powers_ \
    "},'tracks':{'amend':{'steps':[" VOTE_WITH("'by':['jury']") "]}}}"

/* clang-format off */
static void the_outline(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, "{}"},
        {"field_missing", "", "{'title':null}"},
        {"field_not_text", "title", "{'title':7}"},
        {"field_unknown", "track", "{'track':{}}"},
        {"field_not_map", "groups", "{'groups':[]}"},
        {"field_not_map", "policies.majority", "{'policies':{'majority':7}}"},
        {"field_not_map", "tracks.motion", "{'tracks':{'motion':[]}}"},
        {"reads_unknown", "reads", "{'reads':'all'}"},
        {"file_second_call", "second_call", "{'second_call':2591999999}"},
        {NULL, NULL, "{'second_call':2592000000}"},
        {NULL, NULL, "{'second_call':31536000000}"},
        {"file_second_call", "second_call", "{'second_call':31536000001}"},
        {"file_default_category", "default_category", "{'default_category':'other'}"},
        {NULL, NULL, "{'default_category':'Motion'}"},
        {NULL, NULL, "{'default_category':null}"},
        {"field_missing", "meetings.m", "{'meetings':{'m':{'title':'M','at':1}}}"},
    };
    (void)state;
    EXPECT_CASES(cases);
}

#define HIDDEN_STEP(keys_) STEPS(VOTE_WITH(keys_))
#define WITH_POLICY(policy_, keys_) \
    "{" GROUPS ",'policies':{'majority':{" policy_ "}}," \
    "'tracks':{'motion':{'steps':[" VOTE_WITH(keys_) "]}}}"

static void hidden_votes_need_trustees(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, "{'trustees':[]}"},
        {"trustees_count", "trustees", "{'trustees':['chair']}"},
        {"trustee_unknown", "trustees", "{'trustees':['chair','tr1','tr2']}"},
        {"trustees_missing", "policies.majority.hidden", POLICY("'hidden':'secret'")},
        {"trustees_missing", "tracks.motion.steps.0", HIDDEN_STEP("'hidden':'sealed'")},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void every_hidden_vote_can_open(void **state)
{
    static const struct file_case cases[] = {
        {NULL, NULL, POLICY("'hidden':'secret'")},
        {NULL, NULL, POLICY("'hidden':'sealed','by':'required'," VETO("board"))},
        {NULL, NULL,
         HIDDEN_STEP("'hidden':'sealed','second':9,'open_within':1000,'delegation':{}")},
        {NULL, NULL, HIDDEN_STEP("'hidden':'secret','by':['jury']")},
        {NULL, NULL, WITH_POLICY("'hidden':'secret'", "'hidden':'sealed','least':5")},
        {"trustees_missing", "policies.majority.hidden",
         "{'trustees':[],'policies':{'majority':{'hidden':'sealed'}}}"},
        {"hidden_mode", "policies.majority.hidden", POLICY("'hidden':'yes'")},
        {"policy_hidden", "policies.majority.veto", POLICY("'hidden':'secret'," VETO("board"))},
        {"policy_hidden", "policies.majority.by", POLICY("'hidden':'secret','by':'required'")},
        {"policy_hidden", "policies.majority.rationale",
         POLICY("'hidden':'secret','rationale':{'mode':'required'}")},
        {"policy_hidden", "policies.majority.early_close",
         POLICY("'hidden':'sealed','revote':'final','early_close':{'min_open_ms':1}")},
        {"hidden_mode", "tracks.motion.steps.0.hidden", HIDDEN_STEP("'hidden':'no'")},
        {"step_hidden_policy", "tracks.motion.steps.0.policy",
         WITH_POLICY(VETO("board"), "'hidden':'secret'")},
        {"step_hidden_field", "tracks.motion.steps.0.open_within",
         HIDDEN_STEP("'open_within':1000")},
        {"step_hidden_field", "tracks.motion.steps.0.least",
         HIDDEN_STEP("'hidden':'sealed','least':3")},
        {"step_hidden_field", "tracks.motion.steps.0.second",
         WITH_POLICY("'hidden':'secret'", "'hidden':'sealed','second':9")},
        {"step_number", "tracks.motion.steps.0.least", HIDDEN_STEP("'hidden':'secret','least':2")},
        {"step_number", "tracks.motion.steps.0.second",
         HIDDEN_STEP("'hidden':'sealed','second':0")},
        {"step_number", "tracks.motion.steps.0.open_within",
         HIDDEN_STEP("'hidden':'sealed','open_within':999")},
        {"step_secret_delegation", "tracks.motion.steps.0.delegation",
         WITH_POLICY("'hidden':'secret'", "'delegation':{}")},
        {"step_secret_seats", "tracks.motion.steps.0",
         HIDDEN_STEP("'hidden':'secret','by':['jury'],'least':4")},
        {"step_secret_seats", "tracks.motion.steps.0",
         MOTION(REMOVAL ",'recuse':true,"
                "'steps':[" VOTE_WITH("'hidden':'secret','by':['jury']") "]")},
    };
    (void)state;
    for (const char *const *id = (const char *const[]){"tr1", "tr2", "tr3", NULL}; *id; id++) {
        machine_ok(&fixture, "chair", "trustee.add", "{'id':'%s','key':'%s'}", *id,
                   machine_key(*id));
    }
    machine_ok(&fixture, "chair", "cluster.set", "{'trustees':['tr1','tr2','tr3']}");
    EXPECT_CASES(cases);
}

static void every_name_exists(void **state)
{
    static const struct file_case cases[] = {
        {"file_group_unknown", "tracks.motion.from.1", MOTION("'from':['board','bord']")},
        {"file_group_unknown", "tracks.motion.from.0", MOTION("'from':['author']")},
        {"file_group_unknown", "tracks.motion.managers.0", MOTION("'managers':['chair']")},
        {"file_group_unknown", "tracks.motion.may.1", MOTION("'may':['polls','polls:bord']")},
        {"file_group_unknown", "tracks.motion.steps.0.by.1",
         STEPS(VOTE_WITH("'by':['members','bord']"))},
        {"file_group_unknown", "tracks.motion.steps.0.classes.0",
         STEPS(VOTE_WITH("'classes':['bord']"))},
        {"file_group_unknown", "tracks.motion.steps.0.by",
         STEPS(REVIEW("'by':'chair','within':9") "," VOTE)},
        {"file_group_unknown", "policies.majority.veto.class", POLICY(VETO("bord"))},
        {"file_group_unknown", "policies.majority.experts",
         POLICY("'experts':{'domain':'law','approvals':1,'objections':0}")},
        {"file_track_unknown", "tracks.motion.repeal.0", MOTION("'repeal':['direct']")},
        {"file_may_unknown", "tracks.motion.may.0", MOTION("'may':['everything']")},
        {"file_may_unknown", "tracks.motion.may.0", MOTION("'may':['ballot.cast']")},
        {"file_may_unknown", "tracks.motion.may.0", MOTION("'may':['group.elect']")},
        {NULL, NULL, MOTION("'may':['meeting.call','group:board','membership']")},
        {"file_policy_unknown", "tracks.amend.steps.0.policy", "{'policies':null}"},
        /* The cluster has this preset, but the file does not. */
        {"file_policy_unknown", "tracks.motion.steps.0.policies.motion",
         STEPS(VOTE_WITH("'policies':{'motion':'unanimous'}"))},
        {"file_policy_category", "tracks.motion.steps.0.policies.moton",
         STEPS(VOTE_WITH("'policies':{'moton':'majority'}"))},
        {"file_name_twice", "tracks.motion.steps.0.policies.Motion",
         STEPS(VOTE_WITH("'policies':{'motion':'majority','Motion':'majority'}"))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void every_policy_and_review_can_pass(void **state)
{
    static const struct file_case cases[] = {
        {"policy_never_passes", "policies.majority", POLICY("'pass':[1,1,'>']")},
        {"file_expert_seats", "policies.legal.experts", EXPERTS("1") "}"},
        {NULL, NULL, EXPERTS("2") "}"},
        {"file_policy_options", "tracks.amend.steps.0.policy", POLICY("'method':'approval'")},
        {"file_review_seats", "tracks.motion.steps.0.approvals",
         STEPS("{'name':'r','kind':'review','by':['clerk','jury'],'approvals':5,'within':9},"
               VOTE)},
        {NULL, NULL,
         STEPS("{'name':'r','kind':'review','by':['clerk','jury'],'approvals':4,'within':9},"
               VOTE)},
        {"file_recuse_seats", "tracks.motion.steps.0.by",
         MOTION(REMOVAL ",'recuse':true,'steps':[" VOTE_WITH("'by':['clerk']") "]")},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void the_keys_of_a_track(void **state)
{
    static const struct file_case cases[] = {
        {"track_direct", "tracks.direct", TRACK("direct", "'may':['polls'],'steps':[" VOTE "]")},
        {"field_unknown", "tracks.motion.manager", MOTION("'manager':['board']")},
        {"field_missing", "tracks.motion", MOTION("'steps':null")},
        {"track_category_taken", "tracks.other.categories.1",
         TRACK("other", "'categories':['a','MOTION'],'steps':[" VOTE "]")},
        {"file_track_unused", "tracks.other", TRACK("other", "'steps':[" VOTE "]")},
        {NULL, NULL, "{'tracks':{'motion':{'repeal':['other']},'other':{'steps':[" VOTE "]}}}"},
        {"file_nobody", "tracks.motion.from", MOTION("'from':[]")},
        {"file_applicants", "tracks.motion.managers", MOTION("'managers':['applicants']")},
        {"label_twice", "tracks.motion.may.1", MOTION("'may':['polls','polls']")},
        {"field_not_texts", "tracks.motion.repeal.0", MOTION("'repeal':[7]")},
        {"field_low", "tracks.motion.max_open", MOTION("'max_open':0")},
        {"field_high", "tracks.motion.max_open", MOTION("'max_open':201")},
        {"file_effects_and_may", "tracks.motion.may", MOTION(REMOVAL ",'may':['polls']")},
        {"file_effects_and_may", "tracks.amend.may", AMEND("'admits':true")},
        {"field_few", "tracks.motion.effects", MOTION("'effects':[]")},
        {"file_recuse", "tracks.motion.recuse", MOTION("'admits':true,'recuse':true")},
        {NULL, NULL, MOTION(REMOVAL ",'recuse':true")},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void nothing_is_enacted_without_a_vote(void **state)
{
    static const struct file_case cases[] = {
        {"file_no_vote", "tracks.motion.steps", STEPS(WORK("w") "," ENACT("e"))},
        {"file_enact_place", "tracks.motion.steps.0", STEPS(ENACT("e") "," VOTE)},
        {"file_enact_place", "tracks.motion.steps.2", STEPS(VOTE "," ENACT("e") "," ENACT("f"))},
        {"file_enact_name", "tracks.motion.steps.1.name", STEPS(VOTE "," WORK("enact"))},
        {NULL, NULL,
         STEPS(VOTE ",{'name':'again','kind':'vote','policy':'majority','open_for':9}")},
        {"file_reject_enacted", "tracks.motion.steps.1.late", STEPS(VOTE "," TALK("reject"))},
        {NULL, NULL, STEPS(VOTE "," TALK("reject") "," ENACT("e"))},
    };
    (void)state;
    EXPECT_CASES(cases);
}

#define TEN_STEPS WORK("0") "," WORK("1") "," WORK("2") "," WORK("3") "," WORK("4") "," \
                  WORK("5") "," WORK("6") "," WORK("7") "," WORK("8") "," WORK("9") ","

static void the_keys_of_a_step(void **state)
{
    static const struct file_case cases[] = {
        {"file_step_kind", "tracks.motion.steps.0.kind", STEPS("{'name':'s','kind':'poll'}")},
        {"file_step_late", "tracks.motion.steps.0.late", STEPS(TALK("never") "," VOTE)},
        {"file_objections", "tracks.motion.steps.0.objections",
         STEPS(REVIEW("'by':['board'],'within':9,'objections':'none'") "," VOTE)},
        {"file_nobody", "tracks.motion.steps.0.by", STEPS(VOTE_WITH("'by':[]"))},
        {"file_applicants", "tracks.motion.steps.0.by", STEPS(VOTE_WITH("'by':['applicants']"))},
        {"file_voters_twice", "tracks.motion.steps.0.classes",
         STEPS(VOTE_WITH("'by':['board'],'classes':['jury']"))},
        {"step_time", "tracks.motion.steps.1.after",
         STEPS(VOTE ",{'name':'e','kind':'enact','after':31622400001}")},
        {"field_not_number", "tracks.motion.steps.0.within",
         STEPS(REVIEW("'by':['board'],'within':'3d'") "," VOTE)},
        {NULL, NULL, STEPS(TEN_STEPS VOTE)},
        {"file_steps_many", "tracks.motion.steps", STEPS(TEN_STEPS WORK("10") "," VOTE)},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void only_its_voters_can_stop_an_amendment(void **state)
{
    static const struct file_case cases[] = {
        {"amending_missing", "tracks", "{'tracks':{'amend':null}}"},
        {"amending_missing", "", "{'tracks':null}"},
        {"amending_twice", "tracks.motion.may", MOTION("'may':['polls','rules']")},
        {"file_may_apply", "tracks.motion.may.0", MOTION("'may':['constitution.apply']")},
        {"amending_managers", "tracks.amend.managers", AMEND("'managers':['board']")},
        {"amending_from", "tracks.amend.from", AMEND("'from':['board']")},
        {"amending_from", "tracks.amend.from",
         AMEND("'from':['board'],'steps':[" VOTE_WITH("'by':['board','jury']") "]")},
        {NULL, NULL, AMEND("'from':['board','jury'],'steps':[" VOTE_WITH("'by':['jury']") "]")},
        {"amending_applicants", "tracks.amend.from", AMEND("'from':['members','applicants']")},
        {"amending_objections", "tracks.amend.steps.0",
         AMEND("'steps':[" REVIEW("'by':['members'],'within':9") "," VOTE "]")},
        {"amending_sponsors", "tracks.amend.steps.0.by",
         AMEND("'steps':[" SPONSORS("'by':['clerk'],'within':9") "," VOTE "]")},
        {"amending_sponsors", "tracks.amend.steps.0.by",
         AMEND("'steps':[" SPONSORS("'by':['members'],'within':9") ","
               VOTE_WITH("'by':['jury']") "]")},
        {"amending_review_short", "tracks.amend.steps.0.within",
         AMEND("'steps':[" SPONSORS("'by':['members'],'within':3599999,'late':'reject'") ","
               VOTE "]")},
        {NULL, NULL,
         AMEND("'steps':[" SPONSORS("'by':['members'],'within':3600000,'late':'reject'") ","
               TALK("next") "," VOTE "," WORK("w") "]")},
        {"amending_discussion", "tracks.amend.steps.0.late",
         AMEND("'steps':[" TALK("escalate") "," VOTE "]")},
        {"amending_work", "tracks.amend.steps.0", AMEND("'steps':[" WORK("w") "," VOTE "]")},
        /* An officer's assent after the vote would be a veto, too. */
        {"amending_objections", "tracks.amend.steps.1",
         AMEND("'steps':[" VOTE "," REVIEW("'by':['clerk'],'within':9") "," ENACT("e") "]")},
        {"amending_experts", "policies.legal.experts",
         EXPERTS("2") ",'tracks':{'amend':{'categories':['law'],'steps':["
         VOTE_WITH("'policies':{'law':'legal'}") "]}}}"},
    };
    (void)state;
    EXPECT_CASES(cases);
}

static void no_officer_chooses_who_amends(void **state)
{
    static const struct file_case cases[] = {
        {"amending_power_voters", "powers.membership.0", POWERS("'membership':['clerk']")},
        {"amending_power_voters", "powers.membership.1",
         POWERS("'rules':['board'],'membership':['board','members']")},
        {"amending_power_voters", "powers.group:jury.0", POWERS("'group:jury':['jury']")},
        {NULL, NULL, POWERS("'rules':['board'],'membership':['board'],'group:jury':['board']")},
        {NULL, NULL, POWERS("'rules':['members'],'membership':['clerk']")},
        {NULL, NULL, POWERS("'group:board':['clerk'],'register':['clerk']")},
        /* The clerk could join the board, and then replace the file. */
        {"amending_power_rulers", "powers.group:board.0",
         POWERS("'rules':['board'],'group:board':['clerk']")},
        /* The clerk could hand out vetoes. */
        {"amending_power_voters", "powers.group:board.0",
         "{" GROUPS ",'powers':{'group:board':['clerk']},'policies':{'majority':{"
         VETO("board") "}}}"},
        {"amending_rules_applicants", "powers.rules", POWERS("'rules':['applicants']")},
    };
    (void)state;
    EXPECT_CASES(cases);
}
/* clang-format on */

/* Returns the small file with copies of an entry in a section, until that has `count` entries. */
static json_t *filled(const char *section, const char *entry, size_t count)
{
    json_t *file = constitution_file("{'groups':{},'meetings':{}}");
    json_t *entries = json_object_get(file, section);
    while (json_object_size(entries) < count) {
        char name[24];
        (void)snprintf(name, sizeof name, "n%zu", json_object_size(entries));
        assert_int_equal(json_object_set_new(entries, name, machine_json("%s", entry)), 0);
    }
    return file;
}

static void a_section_has_256_entries(void **state)
{
    static const char *const sections[][2] = {
        {"groups", "{}"},
        {"policies", "{'method':'yesno','pass':[1,2,'>']}"},
        {"tracks", "{'may':['polls'],'steps':[" VOTE "]}"},
        {"meetings", "{'title':'M','at':1,'for_ms':1}"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
        assert_true(
            file_is_refused_as(&fixture, filled(sections[i][0], sections[i][1], 256), NULL, NULL));
        assert_true(file_is_refused_as(&fixture, filled(sections[i][0], sections[i][1], 257),
                                       "file_section_large", sections[i][0]));
    }
}

static void a_file_has_64_kib(void **state)
{
    (void)state;
    struct buffer packed;
    json_t *file = constitution_file("{'text':'%01000d'}", 0);
    buffer_init(&packed, LIMIT_CONSTITUTION_BYTES);
    machine_pack(&packed, file);
    int longest = 1000 + 65536 - (int)packed.size;
    assert_true(file_is_refused_as(&fixture, constitution_file("{'text':'%0*d'}", longest + 1, 0),
                                   "file_large", ""));
    constitution_put(&fixture, "chair", constitution_file("{'text':'%0*d'}", longest, 0));
    json_decref(file);
    buffer_close(&packed);
}

/* JSON cannot express these maps. */
static void names_are_distinct_texts(void **state)
{
    static const struct {
        const char *tracks, *reason, *place;
    } cases[] = {
        {"\x82\xa1t\x80\xa1t\x80", "'file_name_twice'", "['tracks','t']"},
        {"\x81\x07\x80", "'field_name_form'", "['tracks']"},
    };
    (void)state;
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        char params[64];
        struct buffer packed;
        (void)snprintf(params, sizeof params, "\x81\xa4%s\x82\xa5title\xa1T\xa6tracks%s", "file",
                       cases[i].tracks);
        buffer_init(&packed, LIMIT_QUERY_BYTES);
        assert_int_equal(machine_ask_packed(&fixture, slice_of_text("constitution.check"),
                                            slice_of_text(params), &packed),
                         CONCLAVE_OK);
        json_t *answer = machine_unpack(buffer_slice(&packed));
        machine_expect_at(answer, "refusal.reason", "%s", cases[i].reason);
        machine_expect_at(answer, "refusal.place", "%s", cases[i].place);
        json_decref(answer);
        buffer_close(&packed);
    }
}

/* Replaces each value within `value` in turn by values of all types, and checks the file. */
static void check_each_replacement(json_t *file, json_t *value, const json_t *others)
{
    void *pair = json_object_iter(value);
    for (size_t i = 0; pair != NULL || i < json_array_size(value); i++) {
        json_t *old =
            json_incref(pair != NULL ? json_object_iter_value(pair) : json_array_get(value, i));
        for (size_t j = 0; j <= json_array_size(others); j++) {
            json_t *other = j < json_array_size(others) ? json_array_get(others, j) : old;
            assert_int_equal(pair != NULL ? json_object_iter_set(value, pair, other)
                                          : json_array_set(value, i, other),
                             0);
            char *text = json_dumps(file, JSON_COMPACT);
            json_t *answer = machine_ask(&fixture, "constitution.check", "{'file':%s}", text);
            const json_t *refusal = json_object_get(answer, "refusal");
            assert_true(json_is_null(refusal) ||
                        (other != old && json_array_size(machine_at(refusal, "place")) > 0));
            json_decref(answer);
            free(text);
        }
        check_each_replacement(file, old, others);
        json_decref(old);
        pair = pair != NULL ? json_object_iter_next(value, pair) : NULL;
    }
}

static void a_wrong_value_anywhere_has_a_place(void **state)
{
    static const char *const members[] = {"ada", "bob", "cy", "dee"};
    (void)state;
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        machine_ok(&fixture, "chair", "member.admit", "{'id':'%s','key':'%s'}", members[i],
                   machine_key(members[i]));
    }
    json_t *others = machine_json("[null,0,'','%0300d',[[]],{'':{}}]", 0);
    json_t *file = constitution_team("{}");
    check_each_replacement(file, file, others);
    json_decref(file);
    json_decref(others);
}

#define TEST(name_) MACHINE_TEST(name_, &fixture, STATE_VERSION_5)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(the_outline),
        TEST(hidden_votes_need_trustees),
        TEST(every_hidden_vote_can_open),
        TEST(every_name_exists),
        TEST(every_policy_and_review_can_pass),
        TEST(the_keys_of_a_track),
        TEST(nothing_is_enacted_without_a_vote),
        TEST(the_keys_of_a_step),
        TEST(only_its_voters_can_stop_an_amendment),
        TEST(no_officer_chooses_who_amends),
        TEST(a_section_has_256_entries),
        TEST(a_file_has_64_kib),
        TEST(names_are_distinct_texts),
        TEST(a_wrong_value_anywhere_has_a_place),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
