/* Tests the conditions of votes, in polls among chair, ada, bob, cy and dee. The auditor counts
 * every poll too. */
#include <stdio.h>

#include "unit/support/bound_votes.h"
#include "unit/support/hidden_scene.h"

#define QUESTION         "{'id':'q','title':'Q','policy':'own'}"
#define CONTEST          "{'id':'q','title':'Q','policy':'own'," SCENE_ABC "}"
#define YESNO(list_)     "{'method':'yesno','conditions':[" list_ "]}"
#define COUNCIL_CAN_VETO "'veto':{'class':'council','trigger':'explicit'}"
#define OPEN_MS          (10 * 60 * 1000)

/* The council has ada, bob and cy in 5 seats. The chair can change the file and the members. */
static json_t *file_with(const char *policies)
{
    return constitution_file(
        "{'trustees':['tr1','tr2','tr3'],'groups':{'admin':{'initial':['chair']},'council':{'seats'"
        ":"
        "5,'initial':['ada','bob','cy']}},'powers':{'rules':['admin'],'membership':['admin'],"
        "'group:council':['admin'],'polls':['members']},'policies':{%s}}",
        policies);
}

static json_t *file_with_own(const char *policy)
{
    char policies[1024];
    (void)snprintf(policies, sizeof policies, "'own':%s", policy);
    return file_with(policies);
}

static void adopt(const char *policy)
{
    constitution_put(&scene, "chair", file_with_own(policy));
}

static void policy_refused(const char *reason, const char *policy)
{
    scene_refused(reason, "chair", "constitution.apply",
                  constitution_body(&scene, file_with_own(policy)));
}

/* Casts ballots with these fields beside the question. */
static void cast(const char *members, const char *fields)
{
    char id[16];
    int size;
    for (; sscanf(members, "%15s%n", id, &size) == 1; members += size) {
        machine_ok(&scene, id, "ballot.cast", "{'poll':'p','answers':[{'q':'q',%s}]}", fields);
    }
}

#define YES     "'a':'yes'"
#define NO      "'a':'no'"
#define ABSTAIN "'a':'abstain'"

/* Expects values in the tally, as machine_play_expect does. */
static void expect_tally(const char *expected)
{
    json_t *answer = machine_play_ask(&scene, "tally", "{'poll':'p'}");
    json_t *values = machine_json("%s", expected);
    const char *path;
    json_t *value;
    json_object_foreach(values, path, value)
    {
        const json_t *found = machine_at(machine_at(answer, "questions.0"), path);
        if (!json_equal(found, value)) {
            fail_msg("%s differs in %s", path, json_dumps(answer, 0));
        }
    }
    json_decref(values);
    json_decref(answer);
}

static void expect_outcome(const char *outcome)
{
    char expected[64];
    (void)snprintf(expected, sizeof expected, "{'verdict.outcome':'%s'}", outcome);
    expect_tally(expected);
}

static void close_as(const char *outcome)
{
    scene_pass(HOUR + 1, MACHINE_PLAY_TRUSTEES);
    scene_expect_poll("{'state':'closed'}");
    expect_outcome(outcome);
}

/* --- Measures --- */

static void all_conditions_must_be_met(void **state)
{
    (void)state;
    adopt(YESNO("'yes >= 3','yes > no'"));
    scene_open("", QUESTION);
    cast("ada bob", YES);
    expect_tally(
        "{'verdict.outcome':'failed','verdict.passes':false,'verdict.text':'yes >= 3: 2 >= "
        "3: no','conditions.0':{'text':'yes >= 3','left':[{'measure':'yes'}],'comparison':"
        "'>=','number':3,'by':'heads','else':'failed','have':2,'of':3,'needs':3,'met':"
        "false},'conditions.1.met':true}");
    cast("cy dee", NO);
    cast("chair", YES);
    expect_tally("{'verdict.outcome':'passed','verdict.text':'all conditions are met'}");
    cast("ada", ABSTAIN);
    close_as("failed");
    expect_tally("{'conditions.0.have':2,'conditions.1.needs':3,'conditions.1.met':false}");
}

static void quorum_comes_first_and_zero_support_never_passes(void **state)
{
    (void)state;
    adopt("{'method':'yesno'," COUNCIL_CAN_VETO
          ",'conditions':['no < 2 else to_revision','veto < 1 "
          "else rejected_by_veto','present >= 2/5 of roll else no_quorum']}");
    scene_open("", QUESTION);
    cast("ada", NO ",'veto':true");
    expect_tally("{'verdict.outcome':'no_quorum','verdict.quorum_met':false}");
    scene_expect_poll("{'quorum_missing':1}");
    cast("bob", NO);
    scene_expect_poll("{'quorum_missing':0}");
    expect_outcome("to_revision");
    cast("bob", ABSTAIN);
    expect_outcome("rejected_by_veto");
    cast("ada", NO);
    expect_tally("{'verdict.outcome':'failed','verdict.text':'nothing in favour'}");
    cast("bob", YES);
    close_as("passed");
}

static void missing_voters_are_counted_for_the_stricter_quorum(void **state)
{
    (void)state;
    adopt("{'method':'yesno','pass':[1,2,'>'],'quorum':[2,5,'heads'],"
          "'conditions':['present >= 4 else no_quorum']}");
    scene_open("", QUESTION);
    cast("ada", YES);
    scene_expect_poll("{'quorum_missing':3}");
    cast("bob", YES);
    scene_expect_poll("{'quorum_missing':2}");
}

static void the_short_forms_are_tested_too(void **state)
{
    (void)state;
    adopt("{'method':'yesno','pass':[1,2,'>'],'quorum':[2,5,'heads'],'veto':{'class':'council',"
          "'trigger':'explicit','share_of':'roll','revise':[1,3],'reject':[1,1]},"
          "'conditions':['missing <= 2']}");
    scene_open("", QUESTION);
    cast("dee", YES);
    expect_outcome("no_quorum");
    cast("ada", NO ",'veto':true");
    expect_outcome("to_revision");
    cast("ada", YES);
    expect_tally("{'verdict.outcome':'failed','conditions.0.have':3}");
    cast("bob cy", NO);
    close_as("failed");
    expect_tally("{'conditions.0.met':true,'verdict.text':'2/4 > 1/2: no'}");
}

static void groups_and_seats_are_frozen_with_the_roll(void **state)
{
    (void)state;
    machine_ok(&scene, "chair", "member.update", "{'id':'ada','weight':7}");
    adopt(YESNO("'yes in council > 1/2 of seats in council','yes in council >= 8/9 of roll in "
                "council by weight','yes >= 4/5 of seats'"));
    scene_open("", QUESTION);
    machine_ok(&scene, "chair", "group.add", "{'group':'council','members':['dee']}");
    cast("ada bob dee chair", YES);
    close_as("failed");
    expect_tally("{'conditions.0.have':2,'conditions.0.of':5,'conditions.1.have':8,"
                 "'conditions.1.of':9,'conditions.1.met':true,'conditions.2.of':5}");
}

static void vacant_seats_count(void **state)
{
    (void)state;
    adopt(YESNO("'yes > 1/2 of seats'"));
    scene_open("'classes':['council']", QUESTION);
    cast("ada bob", YES);
    expect_tally("{'verdict.outcome':'failed','conditions.0.needs':3}");
    cast("cy", YES);
    close_as("passed");
}

static void an_affiliation_counts_once(void **state)
{
    (void)state;
    adopt(YESNO("'yes >= 3 by affiliation','missing < 1/2 of roll by affiliation'"));
    machine_ok(&scene, "ada", "member.affiliate", "{'affiliation':'Acme'}");
    machine_ok(&scene, "bob", "member.affiliate", "{'affiliation':'ACME'}");
    machine_ok(&scene, "cy", "member.affiliate", "{'affiliation':'Zenith'}");
    scene_open("", QUESTION);
    machine_ok(&scene, "dee", "member.affiliate", "{'affiliation':'Too late'}");
    cast("ada bob dee chair", YES);
    expect_tally("{'verdict.outcome':'failed','conditions.0.have':2,'conditions.1.have':1,"
                 "'conditions.1.of':3}");
    cast("cy", YES);
    cast("ada", NO);
    expect_tally("{'verdict.outcome':'passed','conditions.0.have':3}");
    cast("bob", NO);
    close_as("failed");
}

static void scores_count_by_heads_or_by_weight(void **state)
{
    (void)state;
    machine_ok(&scene, "chair", "member.update", "{'id':'ada','weight':3}");
    adopt("{'method':'score','min':1,'max':10,'conditions':['score >= 40/100 of max_score',"
          "'score >= 60/100 of max_score by weight else to_revision']}");
    scene_open("", QUESTION);
    cast("ada", "'a':4");
    cast("bob", "'a':10");
    cast("cy", ABSTAIN);
    close_as("to_revision");
    expect_tally("{'conditions.0.have':14,'conditions.0.of':20,'conditions.1.have':22,"
                 "'conditions.1.of':40}");
}

/* A carried vote counts in the group of the absent voter, and not in that of the delegate. */
static void delegated_votes_count_except_for_the_quorum(void **state)
{
    (void)state;
    adopt(YESNO("'present >= 2 else no_quorum','yes in council >= 2','yes >= 2 by affiliation'"));
    machine_ok(&scene, "ada", "member.affiliate", "{'affiliation':'Acme'}");
    machine_ok(&scene, "ada", "delegation.set", "{'to':'dee'}");
    machine_ok(&scene, "bob", "delegation.set", "{'to':'dee'}");
    scene_open("'delegation':{}", QUESTION);
    machine_ok(&scene, "chair", "poll.open", "%s",
               scene_body("proxy", "'delegation':{'quorum':true}", QUESTION));
    cast("dee", YES);
    bound_vote(&scene, "proxy", "q", "yes", "dee");
    close_as("no_quorum");
    expect_tally("{'conditions.0.have':1,'conditions.1.have':2,'conditions.2.have':1}");
    machine_play_expect(&scene, "decision.get", "{'poll':'proxy','question':'q'}",
                        "{'outcome':'failed','tally.conditions.0.have':3}");
}

/* dee carries the votes of the chair (weight 1) and of bob (4), and cy carries that of ada (2). */
static void each_delegate_carries_the_weights_of_their_own_absent_voters(void **state)
{
    (void)state;
    adopt(YESNO("'yes > no by weight','no <= 3 by weight','yes in council > 0 by weight',"
                "'no in council <= 2','present in council >= 3'"));
    machine_ok(&scene, "chair", "member.update", "{'id':'ada','weight':2}");
    machine_ok(&scene, "chair", "member.update", "{'id':'bob','weight':4}");
    machine_ok(&scene, "chair", "delegation.set", "{'to':'dee'}");
    machine_ok(&scene, "ada", "delegation.set", "{'to':'cy'}");
    machine_ok(&scene, "bob", "delegation.set", "{'to':'dee'}");
    scene_open("'delegation':{}", QUESTION);
    cast("dee", YES);
    cast("cy", NO);
    close_as("passed");
    expect_tally("{'conditions.0.have':6,'conditions.1.have':3,'conditions.2.have':4,"
                 "'conditions.3.have':2,'conditions.4.have':3}");
}

/* --- Options --- */

static void an_option_that_fails_is_dropped_before_the_count(void **state)
{
    (void)state;
    adopt("{'method':'approval'," COUNCIL_CAN_VETO
          ",'conditions':['veto < 1 else rejected_by_veto','yes >= 2']}");
    scene_open("", CONTEST);
    cast("ada", "'a':[],'veto':['a','b','c']");
    expect_outcome("rejected_by_veto");
    cast("ada", "'a':['c'],'veto':['a']");
    expect_outcome("failed");
    cast("bob cy", "'a':['a','b']");
    cast("dee", "'a':['a']");
    close_as("passed");
    expect_tally("{'result.winners':['b'],'dropped.a.text':'veto < 1 else rejected_by_veto',"
                 "'dropped.c.have':1}");
}

/* a wins each pair, but only 3 of 5 rank it above `none`. */
static void in_a_ranking_yes_means_above_none(void **state)
{
    (void)state;
    adopt("{'method':'ranked','unranked':'last','conditions':['yes >= 3/4 of yes + no']}");
    scene_open("", CONTEST);
    cast("ada bob cy", "'a':['a','b','none']");
    cast("dee", "'a':['b','none']");
    cast("chair", "'a':['none']");
    close_as("passed");
    expect_tally("{'result.winners':['b'],'dropped.a.have':3,'dropped.a.of':5,'dropped.c.have':0}");
}

static void an_stv_count_skips_dropped_options(void **state)
{
    (void)state;
    adopt("{'method':'stv','tie':'listed','conditions':['yes in council >= 1']}");
    scene_open("", CONTEST);
    cast("dee chair", "'a':['a','c']");
    cast("ada", "'a':['b','c']");
    close_as("passed");
    expect_tally("{'result.winners':['c']}");
}

/* --- close_when --- */

static void expect_after(uint64_t ms, const char *expected)
{
    scene_pass(ms, "");
    scene_expect_poll(expected);
}

static void a_vote_passes_early_only_if_the_missing_cannot_defeat_it(void **state)
{
    (void)state;
    adopt("{'method':'yesno','pass':[1,2,'>'],'close_when':'yes >= 2','min_open_ms':600000}");
    scene_open("", QUESTION);
    cast("ada bob cy", YES);
    expect_after(OPEN_MS - 1, "{'state':'open'}");
    cast("cy", NO); /* 2 to 1 would pass, but 2 to 3 would not */
    expect_after(OPEN_MS, "{'state':'open'}");
    cast("dee", YES);
    expect_after(0, "{'state':'closed','closed_by':'settled'}");
    expect_outcome("passed");
}

static void a_vote_fails_early_after_its_least_time(void **state)
{
    (void)state;
    adopt("{'method':'yesno','conditions':['yes > no'],'close_when':'no >= 2',"
          "'min_open_ms':600000}");
    scene_open("", QUESTION);
    machine_ok(&scene, "chair", "poll.open", "%s",
               scene_body("proxy", "'delegation':{}", QUESTION));
    cast("ada bob", NO);
    bound_vote(&scene, "proxy", "q", "no", "ada bob");
    expect_after(OPEN_MS - 1, "{'state':'open'}");
    expect_after(1, "{'state':'closed'}");
    expect_outcome("failed");
    machine_play_expect(&scene, "poll.get", "{'id':'proxy'}", "{'state':'open'}");
}

/* --- Hidden polls --- */

#define EVERY_MEASURE "'present >= 5 else no_quorum','missing + abstain < 1/2 of seats',"
#define ON_YES        "'conditions':[" EVERY_MEASURE "'yes > no by weight','yes >= 3']}"

static void compare_with_an_open_poll(const char *fields)
{
    constitution_put(
        &scene, "chair",
        file_with("'simple-majority':{'method':'yesno'," ON_YES
                  ",'approval':{'method':'approval'," ON_YES
                  ",'ranked':{'method':'ranked','unranked':'last'," ON_YES
                  ",'score':{'method':'score','min':1,'max':11,'conditions':[" EVERY_MEASURE
                  "'score > 1/2 of max_score']}"));
    scene_compare_methods(fields, SCENE_METHODS("ranked", 1));
    scene_expect_decision("q", "{'outcome':'passed','tally.conditions.3.have':3}");
    scene_expect_decision("each", "{'tally.dropped.b.have':20,'tally.dropped.b.of':44}");
    scene_expect_decision("rank", "{'tally.dropped.c.have':2}");
}

static void a_sealed_poll_counts_like_an_open_one(void **state)
{
    (void)state;
    compare_with_an_open_poll("'hidden':'sealed'");
}

static void a_secret_poll_counts_like_an_open_one(void **state)
{
    (void)state;
    compare_with_an_open_poll("'hidden':'secret'");
}

static void a_sealed_poll_shows_its_turnout_and_then_its_first_round(void **state)
{
    (void)state;
    adopt(YESNO("'present >= 2 else no_quorum','yes in council >= 2'"));
    scene_start("'hidden':'sealed','second':{'for_ms':3600000}", QUESTION);
    scene_vote("ada", SCENE_YES);
    scene_vote("bob", SCENE_NO);
    expect_tally("{'conditions.0.have':2,'conditions.1':{'text':'yes in council >= 2','left':[{"
                 "'measure':'yes','group':'council'}],'comparison':'>=','number':2,'by':'heads',"
                 "'else':'failed'}}");
    scene_pass(HOUR + 1, MACHINE_PLAY_TRUSTEES);
    scene_vote("bob", SCENE_YES);
    expect_tally("{'verdict.outcome':'failed','conditions.1.have':1}");
    close_as("passed");
    scene_expect_decision("q", "{'tally.conditions.1.have':2}");
}

static void a_secret_poll_without_its_quorum_is_not_decrypted(void **state)
{
    (void)state;
    adopt(YESNO("'present >= 4 else no_quorum','yes > no'"));
    scene_start("'hidden':'secret'", QUESTION);
    scene_vote("ada", SCENE_YES);
    scene_vote("bob", SCENE_YES);
    scene_vote("cy", SCENE_YES);
    expect_tally("{'verdict.quorum_met':false}");
    close_as("no_quorum");
    expect_tally("{'uncounted':true,'yes':[0,0],'conditions.0.have':3,'verdict.quorum_met':false}");
}

static void hidden_polls_refuse_what_would_betray_voters(void **state)
{
    (void)state;
    constitution_put(&scene, "chair",
                     file_with("'own':" YESNO("'yes in council > 1'") ",'firms':" YESNO(
                         "'yes > 1 by affiliation'") ",'quick':{'method':'yesno','pass':[1,2,'>'],"
                                                     "'close_when':'no > 1'}"));
    scene_refused("hidden_policy", "ada", "poll.open",
                  scene_body("p", "'hidden':'secret'", QUESTION));
    scene_refused("hidden_policy", "ada", "poll.open",
                  scene_body("p", "'hidden':'secret'", "{'id':'q','title':'Q','policy':'firms'}"));
    scene_refused("hidden_policy", "ada", "poll.open",
                  scene_body("p", "'hidden':'sealed'", "{'id':'q','title':'Q','policy':'quick'}"));
    policy_refused("policy_hidden",
                   "{'method':'yesno','hidden':'secret','conditions':['yes in council > 1']}");
}

/* --- Further calls --- */

static void expect_call(const char *poll, const char *expected)
{
    char params[64];
    (void)snprintf(params, sizeof params, "{'poll':'%s','question':'A'}", poll);
    machine_play_expect(&scene, "decision.get", params, expected);
}

/* Of the 3 absent members, the second call counts 1, and the third none. */
static void no_condition_blocks_amendments_for_ever(void **state)
{
    (void)state;
    constitution_put(&scene, "chair",
                     file_with("'majority':{'pass':null,'conditions':['yes > 1/2 of roll','yes >= "
                               "3']}"));
    bound_submit(&scene, "ada", "A", "amend",
                 ",'effects':[{'member.update':{'id':'ada','name':'A'}}]");
    bound_vote(&scene, "A-vote", "A", "yes", "ada bob");
    tracks_pass(&scene, DAY + 1);
    expect_call("A-vote", "{'outcome':'failed','tally.conditions.0.of':5}");
    machine_ok(&scene, "ada", "proposal.repeat", "{'id':'A'}");
    bound_vote(&scene, "A-vote-2", "A", "yes", "ada bob");
    tracks_pass(&scene, 90 * DAY + 1);
    expect_call("A-vote-2", "{'outcome':'failed','tally.conditions.0.of':3,"
                            "'tally.conditions.0.met':true}");
    machine_ok(&scene, "ada", "proposal.repeat", "{'id':'A'}");
    bound_vote(&scene, "A-vote-3", "A", "yes", "ada bob");
    tracks_pass(&scene, 90 * DAY + 1);
    expect_call("A-vote-3", "{'outcome':'passed','tally.conditions.1.have':2,"
                            "'tally.conditions.1.met':true}");
}

/* --- Refusals --- */

static void a_policy_that_cannot_work_is_refused(void **state)
{
    (void)state;
    scene_refused("conditions_unbound", "chair", "policy.put",
                  "{'id':'own','policy':" YESNO("'yes > no'") "}");
    policy_refused("condition_form", YESNO("'yes > nay'"));
    policy_refused("conditions_form", YESNO(""));
    policy_refused("conditions_form", YESNO("3"));
    policy_refused("conditions_form", YESNO("'yes>1','yes>1','yes>1','yes>1','yes>1','yes>1',"
                                            "'yes>1','yes>1','yes>1'"));
    policy_refused("condition_measure", YESNO("'score > 3'"));
    policy_refused("condition_measure", YESNO("'veto < 1'"));
    policy_refused("condition_groups",
                   YESNO("'yes in a + yes in b + yes in c > yes in d + yes in e'"));
    policy_refused("file_group_unknown", YESNO("'yes in senate > 1'"));
    policy_refused("condition_never", YESNO("'yes > roll'"));
    policy_refused("condition_never", YESNO("'yes in council >= 6'"));
    policy_refused("policy_key_needs", YESNO("'present > 1 else no_quorum'"));
    policy_refused("policy_key_needs", "{'method':'yesno','pass':[1,2,'>']," COUNCIL_CAN_VETO "}");
    policy_refused("policy_key_needs", "{'method':'yesno','pass':[1,2,'>'],'min_open_ms':1}");
    policy_refused("policy_key_needs", "{'method':'stv','tie':'listed','close_when':'no > 1'}");
    policy_refused("field_missing", "{'method':'yesno','base':'cast','conditions':['yes > no']}");
    policy_refused("policy_key_excludes", "{'method':'yesno','conditions':['yes > no'],'revote':"
                                          "'final','early_close':{'min_open_ms':0}}");
    policy_refused(
        "policy_key_excludes",
        "{'method':'yesno','conditions':['yes > 1 by affiliation'],'close_when':'no>1'}");
    adopt(YESNO("'yes in council > 1/2 of roll'")); /* valid, because a small roll can meet it */
}

/* Each of 17 policies names 4 groups of its own. */
static void a_poll_names_at_most_64_groups(void **state)
{
    (void)state;
    json_t *file = file_with("");
    char questions[1024];
    size_t size = 0;
    size_t size_of_16 = 0;
    for (unsigned i = 0; i < 17; i++) {
        char name[16];
        for (unsigned j = 0; j < 4; j++) {
            (void)snprintf(name, sizeof name, "g%u-%u", i, j);
            json_object_set_new(json_object_get(file, "groups"), name, json_object());
        }
        (void)snprintf(name, sizeof name, "p%u", i);
        json_object_set_new(
            json_object_get(file, "policies"), name,
            machine_json(YESNO("'yes > no in g%u-0 + no in g%u-1 + no in g%u-2 + no in g%u-3'"), i,
                         i, i, i));
        size_of_16 = size;
        size += (size_t)snprintf(questions + size, sizeof questions - size,
                                 ",{'id':'q%u','title':'Q','policy':'p%u'}", i, i);
    }
    constitution_put(&scene, "chair", file);
    scene_refused("poll_groups_many", "chair", "poll.open", scene_body("p", "", questions + 1));
    questions[size_of_16] = '\0';
    scene_open("", questions + 1);
    bound_vote(&scene, "p", "q0", "yes", "ada");
    close_as("passed");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        SCENE_TEST(all_conditions_must_be_met),
        SCENE_TEST(quorum_comes_first_and_zero_support_never_passes),
        SCENE_TEST(missing_voters_are_counted_for_the_stricter_quorum),
        SCENE_TEST(the_short_forms_are_tested_too),
        SCENE_TEST(groups_and_seats_are_frozen_with_the_roll),
        SCENE_TEST(vacant_seats_count),
        SCENE_TEST(an_affiliation_counts_once),
        SCENE_TEST(scores_count_by_heads_or_by_weight),
        SCENE_TEST(delegated_votes_count_except_for_the_quorum),
        SCENE_TEST(each_delegate_carries_the_weights_of_their_own_absent_voters),
        SCENE_TEST(an_option_that_fails_is_dropped_before_the_count),
        SCENE_TEST(in_a_ranking_yes_means_above_none),
        SCENE_TEST(an_stv_count_skips_dropped_options),
        SCENE_TEST(a_vote_passes_early_only_if_the_missing_cannot_defeat_it),
        SCENE_TEST(a_vote_fails_early_after_its_least_time),
        SCENE_TEST(a_sealed_poll_counts_like_an_open_one),
        SCENE_TEST(a_secret_poll_counts_like_an_open_one),
        SCENE_TEST(a_sealed_poll_shows_its_turnout_and_then_its_first_round),
        SCENE_TEST(a_secret_poll_without_its_quorum_is_not_decrypted),
        SCENE_TEST(hidden_polls_refuse_what_would_betray_voters),
        SCENE_TEST(no_condition_blocks_amendments_for_ever),
        SCENE_TEST(a_policy_that_cannot_work_is_refused),
        SCENE_TEST(a_poll_names_at_most_64_groups),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
