/* Tests that nothing passes with fewer members than the plan says, and its dangers. */
#include "unit/client/constitution/planner_node.h"

/* Nine members vote by the policy `own`, and after the end `end_` by a majority. */
#define FALLBACK(own_, end_)                    \
    BOARD(",'own':{'method':'yesno'," own_ "}", \
          FIRST_VOTE("members", "'" end_ "':'vote'") VOTE("members", DAY))
#define ONE_VOTE(own_, step_) \
    BOARD(",'own':{" own_ "}", "{'name':'v','kind':'vote','policy':'own','open_for':1" step_ "}")

#define LIMITED(limits_)                                                             \
    "{'groups':{'g0':{" limits_ "}},'powers':{'polls':['g0']},'policies':{" MAJORITY \
    "},'tracks':{" AMEND "}}"

static void expect_passing(const char *file, const char *expected)
{
    assert_string_equal(
        answer_format(answer_at(first_plan(file), "tracks.0.words"), "{pass} {unopposed} {least}"),
        expected);
}

static void passing_takes_the_easiest_route(void **state)
{
    (void)state;
    expect_passing(FALLBACK("'conditions':['no < 1 else to_revision','yes >= 7']", "to_revision"),
                   "5 7 1");
    expect_passing(FALLBACK("'pass':[1,1,'>='],'base':'eligible'", "failed"), "5 1 1");
    expect_passing(
        FALLBACK("'pass':[1,1,'>='],'veto':{'class':'board','reject':[1,3]}", "rejected_by_veto"),
        "5 1 1");
    /* Seven stay away, so that the two others miss the quorum of three. */
    expect_passing(FALLBACK("'pass':[1,1,'>='],'quorum':[1,3,'heads']", "no_quorum"), "7 1 1");
    /* Opponents and abstainers fill a quorum. */
    expect_passing(ONE_VOTE("'method':'yesno','pass':[1,2,'>'],'quorum':[1,1,'heads']", ""),
                   "5 9 1");
}

static void what_the_plan_cannot_know_has_no_figure(void **state)
{
    (void)state;
    expect_passing(ONE_VOTE("'method':'yesno','conditions':['yes >= 5']", ",'delegation':{}"),
                   "5 5 ?");
    expect_passing(ONE_VOTE("'method':'stv'", ""), "? 1 1");
    expect_passing(ONE_VOTE("'method':'yesno','conditions':['yes > no by affiliation']", ""),
                   "? ? ?");
    assert_true(json_is_null(
        answer_at(first_plan(BOARD("", VOTE("members", DAY))), "tracks.1.least").json));
}

static void invitees_who_block_a_quorum_are_a_danger(void **state)
{
    (void)state;
    const char *file = ONE_VOTE("'method':'yesno','pass':[1,2,'>'],'quorum':[1,3,'heads']", "");
    node.invitees = 6;
    assert_false(says(planner_dangers(first_plan(file)), "", "Invitees"));
    expect_passing(file, "2 3 1"); /* invitees cannot vote no */
    node.invitees = 7;
    assert_says(planner_dangers(first_plan(file)), "", "the others are too few to decide on: t.");
}

static void only_a_danger_that_the_old_file_lacks_is_new(void **state)
{
    (void)state;
    struct answer before = file_of(ONE_VOTE("'method':'yesno','conditions':['yes > no']", ""));
    struct answer after = file_of(ONE_VOTE("'method':'yesno','conditions':['yes >= 3']", ""));
    struct answer added =
        planner_new_dangers(&node.source, before, planner_make(&node.source, before, after, ""));
    assert_int_equal(answer_count(added, ""), 1);
    assert_says(added, "", "more votes against than for: t. Require a majority");
}

static void an_unknown_figure_does_not_read_as_impossible(void **state)
{
    (void)state;
    struct answer plan = first_plan(ONE_VOTE("'method':'stv'", ""));
    assert_int_equal(answer_u64(plan, "tracks.0.pass"), 5);
    assert_true(json_is_false(answer_at(plan, "tracks.0.exact").json));
}

static void abstentions_that_count_fill_half_of_a_quorum(void **state)
{
    (void)state;
    node.member_count = 90; /* five yes and four abstentions */
    struct answer plan =
        first_plan("{'policies':{'majority':{'method':'yesno','base':'cast',"
                   "'pass':[1,2,'>'],'quorum':[1,10,'heads']}},'tracks':{" AMEND ","
                   "'t':{'categories':['t'],'steps':[" VOTE("members", DAY) "]}}}");
    assert_says(planner_dangers(plan), "", "amend (5 of 90)");
    assert_int_equal(answer_u64(plan, "tracks.1.least"), 5);
}

static void limits_on_terms_and_newcomers_leave_too_few(void **state)
{
    (void)state;
    assert_false(
        says(planner_dangers(first_plan(LIMITED("'seats':4,'max_terms':1"))), "", "qualify"));
    assert_says(planner_dangers(first_plan(LIMITED("'seats':5,'max_terms':1"))), "",
                "g0 (9 of 10)");
    node.in_force = "{'time':1}"; /* m0 and m1 are founders, and the others came in 1970 */
    struct answer brief = file_of(LIMITED("'seats':3,'member_for':" DAY));
    struct answer endless = file_of(LIMITED("'seats':3,'member_for':" DAY "000000"));
    assert_false(says(planner_judge(&node.source, brief), "dangers", "qualify"));
    assert_says(planner_judge(&node.source, endless), "dangers", "g0 (2 of 3)");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        TEST(passing_takes_the_easiest_route),
        TEST(what_the_plan_cannot_know_has_no_figure),
        TEST(invitees_who_block_a_quorum_are_a_danger),
        TEST(only_a_danger_that_the_old_file_lacks_is_new),
        TEST(an_unknown_figure_does_not_read_as_impossible),
        TEST(abstentions_that_count_fill_half_of_a_quorum),
        TEST(limits_on_terms_and_newcomers_leave_too_few),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
