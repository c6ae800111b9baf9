/* Votes with `hidden: secret-if-possible`. The expected modes follow from "Hidden votes" in
 * docs/reference/CONSTITUTION.md. The auditor must agree with every poll. */
#include <stdio.h>

#include "support/constitution.h"
#include "unit/support/hidden_scene.h"
#include "unit/support/machine_audit.h"

#define IF_POSSIBLE "'hidden':'secret-if-possible'"
#define POLICY      "{'id':'maybe','policy':{'method':'yesno','pass':[1,2,'>']," IF_POSSIBLE "}}"
#define STEP                                                                          \
    "{'name':'vote','kind':'vote','policy':'majority','open_for':86400000,'least':3," \
    "'open_within':86400000," IF_POSSIBLE "}"
#define QUESTION "{'id':'q','title':'Q','policy':'maybe'}"
#define PUBLIC   "{'questions.0.rule.hidden':'secret-if-possible'}"
#define SECRET   "{'hidden.mode':'secret','questions.0.rule.hidden':'secret'}"

static void admit(const char *id, unsigned weight)
{
    machine_ok(&scene, "chair", "member.admit", "{'id':'%s','key':'%s','weight':%u}", id,
               machine_real_key(id), weight);
    machine_sign_with(&scene, id, id);
}

static void weigh(const char *id, unsigned weight)
{
    machine_ok(&scene, "chair", "member.update", "{'id':'%s','weight':%u}", id, weight);
}

/* The members are chair and ada. */
static void begin(unsigned version)
{
    machine_audit_open(&scene, nullptr, version);
    admit("ada", 1);
    if (version >= 8) {
        machine_ok(&scene, "chair", "policy.put", POLICY);
    }
}

static void expect_poll(const char *id, const char *expected)
{
    char params[64];
    (void)snprintf(params, sizeof params, "{'id':'%s'}", id);
    machine_play_expect(&scene, "poll.get", params, expected);
}

static void expect_next(const char *id, const char *expected)
{
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body(id, "", QUESTION));
    expect_poll(id, expected);
}

static void submit(const char *id)
{
    machine_ok(&scene, "ada", "proposal.submit", "{'id':'%s','title':'T','body':'B'}", id);
    tracks_pass(&scene, 1);
}

static void expect_refused(const char *reason)
{
    scene_refused(reason, "chair", "poll.open", scene_body("refused", "", QUESTION));
}

static void votes_are_public_until_trustees_meet_three_equal_voters(void **state)
{
    (void)state;
    begin(8);
    expect_next("no-trustees", PUBLIC);
    machine_play_name_trustees(&scene);
    expect_next("two", PUBLIC);
    admit("bob", 2);
    expect_next("unequal", PUBLIC);
    weigh("bob", 1);
    expect_next("equal", SECRET);
    machine_ok(&scene, "ada", "ballot.cast", "{'poll':'two','answers':" SCENE_YES "}");
}

/* No poll opens while the condition holds. */
static void nothing_makes_them_public_again(void **state)
{
    (void)state;
    begin(8);
    machine_play_name_trustees(&scene);
    admit("bob", 1);
    weigh("bob", 2);
    expect_refused("secret_weights");
    machine_ok(&scene, "chair", "member.update", "{'id':'bob','status':'suspended'}");
    expect_refused("secret_roll_small");
    machine_ok(&scene, "chair", "cluster.set", "{'trustees':[]}");
    admit("cy", 1);
    expect_refused("hidden_no_trustees");
    scene_restore();
    admit("dee", 1);
    expect_refused("hidden_no_trustees");
}

static void trustees_and_voters_must_be_there_together(void **state)
{
    (void)state;
    begin(8);
    machine_play_name_trustees(&scene);
    machine_ok(&scene, "chair", "cluster.set", "{'trustees':[]}");
    admit("bob", 1);
    expect_next("apart", PUBLIC);
    machine_ok(&scene, "chair", "cluster.set", "{'trustees':['tr1','tr2','tr3']}");
    machine_ok(&scene, "chair", "cluster.set", "{'trustees':[]}");
    expect_refused("hidden_no_trustees");
}

static void the_effects_of_one_vote_count_as_a_whole(void **state)
{
    (void)state;
    begin(8);
    machine_play_name_trustees(&scene);
    constitution_put(
        &scene, "chair",
        constitution_file("{'tracks':{'admit':{'may':['membership'],'steps':[" CONSTITUTION_VOTE
                          "]},"
                          "'motion':{'steps':[" STEP "]}}}"));
    char key[128];
    (void)snprintf(key, sizeof key, "%s", machine_real_key("bob"));
    machine_ok(&scene, "ada", "proposal.submit",
               "{'id':'two','title':'T','body':'B','effects':["
               "{'member.admit':{'id':'bob','key':'%s'}},{'member.admit':{'id':'cy','key':'%s','"
               "weight':5}}]}",
               key, machine_real_key("cy"));
    machine_ok(&scene, "ada", "ballot.cast",
               "{'poll':'two-vote','answers':[{'q':'two','a':'yes'}]}");
    tracks_pass(&scene, DAY + 1);
    tracks_pass(&scene, 1);
    machine_play_expect(&scene, "member.get", "{'id':'cy'}", "{'weight':5}");
    submit("motion");
    expect_poll("motion-vote", PUBLIC);
}

/* The squares of 19 of the greatest weights exceed 64 bits. */
static void the_greatest_weights_are_compared_exactly(void **state)
{
    (void)state;
    begin(8);
    weigh("ada", LIMIT_WEIGHT);
    weigh("chair", LIMIT_WEIGHT - 1);
    machine_play_name_trustees(&scene);
    for (unsigned i = 0; i < 20; i++) {
        char id[8];
        (void)snprintf(id, sizeof id, "m%u", i);
        machine_ok(&scene, "chair", "member.admit", "{'id':'%s','key':'%s','weight':%u}", id,
                   machine_real_key(id), LIMIT_WEIGHT);
    }
    expect_next("unequal", PUBLIC);
    weigh("chair", LIMIT_WEIGHT);
    expect_next("equal", SECRET);
}

static void the_raise_to_version_8_counts_the_members(void **state)
{
    (void)state;
    begin(7);
    machine_play_name_trustees(&scene);
    admit("bob", 1);
    scene_refused("hidden_mode", "chair", "policy.put", POLICY);
    machine_ok(&scene, "chair", "cluster.upgrade", "{'rules':8}");
    weigh("bob", 2);
    machine_ok(&scene, "chair", "policy.put", POLICY);
    expect_refused("secret_weights");
}

static void a_poll_can_be_stricter_but_cannot_use_the_value(void **state)
{
    (void)state;
    begin(8);
    machine_play_name_trustees(&scene);
    scene_refused("hidden_mode", "chair", "poll.open", scene_body("p", IF_POSSIBLE, SCENE_YESNO));
    scene_open("'hidden':'sealed'", QUESTION);
    scene_expect_poll("{'hidden.mode':'sealed','questions.0.rule.hidden':'sealed'}");
}

static json_t *file_with(const char *keys)
{
    return constitution_file(
        "{%s'groups':{'board':{'initial':['chair']}},'powers':{'rules':['board'],"
        "'membership':['board']},'tracks':{'motion':{'steps':[" STEP "]}}}",
        keys);
}

static void a_step_becomes_secret_and_stays_so_through_amendments(void **state)
{
    (void)state;
    begin(8);
    machine_play_name_trustees(&scene);
    constitution_put(&scene, "chair", file_with("'trustees':[],"));
    admit("bob", 1);
    submit("first");
    expect_poll("first-vote", PUBLIC);
    constitution_put(&scene, "chair", file_with("'trustees':['tr1','tr2','tr3'],"));
    submit("second");
    expect_poll("second-vote", SECRET);
    weigh("bob", 2);
    constitution_put(&scene, "chair", file_with("'title':'Another',"));
    submit("third");
    machine_play_expect(&scene, "proposal.get", "{'id':'third'}",
                        "{'step.reason':'secret_weights'}");
    scene_refused("trustees_missing", "chair", "constitution.apply",
                  constitution_body(&scene, file_with("'trustees':[],")));
}

#define TEST(name_) cmocka_unit_test_teardown(name_, scene_tear_down)

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(votes_are_public_until_trustees_meet_three_equal_voters),
        TEST(nothing_makes_them_public_again),
        TEST(trustees_and_voters_must_be_there_together),
        TEST(the_effects_of_one_vote_count_as_a_whole),
        TEST(the_greatest_weights_are_compared_exactly),
        TEST(the_raise_to_version_8_counts_the_members),
        TEST(a_poll_can_be_stricter_but_cannot_use_the_value),
        TEST(a_step_becomes_secret_and_stays_so_through_amendments),
    };
    return cmocka_run_group_tests(tests, nullptr, nullptr);
}
