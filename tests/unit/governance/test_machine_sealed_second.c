/* Sealed polls with a second round: blind first, then one revision. All counts are by hand. */
#include "unit/support/hidden_scene.h"

#define TWO_ROUNDS "'hidden':'sealed','open_within_ms':50000,'second':{'for_ms':600000}"
#define ALL        MACHINE_PLAY_TRUSTEES

/* The first round fails with 1 to 3. `dee` does not vote. */
static void vote_first(const char *fields)
{
    scene_start(fields, SCENE_YESNO);
    scene_vote("chair", SCENE_YES);
    scene_vote("ada", "[{'q':'q','a':'no','why':'First thought'}]");
    scene_vote("bob", SCENE_NO);
    scene_vote("cy", SCENE_NO);
}

/* Opens the first round with two trustees, so that the second one waits for its key. */
static void reveal(void)
{
    scene_pass(HOUR + 1, "tr1");
    assert_string_equal(machine_play_step(&scene, "p", "tr2", HIDDEN_HONEST), "");
    scene_pass(0, "");
}

static void revisions_decide_and_both_counts_are_shown(void **state)
{
    (void)state;
    vote_first(TWO_ROUNDS);
    reveal();
    machine_expect_at(scene.events, "0.type", "'poll.revealed'");
    scene_expect_poll("{'state':'open','hidden.phase':'preparing','hidden.round':2,"
                      "'hidden.attempt':2,'hidden.key':null,'questions.0.no':[3,3],"
                      "'questions.0.verdict.text':'1/4 > 1/2: no'}");
    scene_expect_ballot("ada", "{'hidden':false,'next_number':1,'answers.0.why':'First thought'}");
    tracks_expect_todo(&scene, "ada", "");

    scene_pass(999, ALL);
    machine_expect_at(scene.events, "1.closes_at", "5201000");
    scene_expect_poll("{'hidden.phase':'open','closes_at':5201000,'hidden.open_by':null}");
    tracks_expect_todo(&scene, "ada", "reconsider p");
    tracks_expect_todo(&scene, "dee", "");
    machine_play_expect(&scene, "poll.waiting", "{'member':'ada'}", "{'items.0.id':'p'}");
    assert_string_equal(scene_cast("dee", 1, HIDDEN_FLAWLESS, SCENE_YES), "ballot_no_first");
    scene_vote("ada", "[{'q':'q','a':'yes','why':'Second thought'}]");
    machine_expect_at(scene.replies, "0.result.ballot", "2");
    scene_vote("bob", SCENE_NO);
    assert_string_equal(scene_cast("bob", 2, HIDDEN_FLAWLESS, SCENE_YES), "");
    scene_vote("cy", "[{'q':'q','a':'no','why':'Still'}]");
    tracks_expect_todo(&scene, "ada", "");
    scene_expect_poll("{'ballots':4,'hidden.revisions':3,'questions.0.yes':[1,1]}");
    scene_expect_ballot("bob", "{'answers.0.a':'no','next_number':3,'revision.time':4601000}");

    scene_pass(600001, ALL);
    scene_expect_decision("q", "{'outcome':'passed','tally.yes':[3,3],'tally.no':[1,1],"
                               "'hidden.changed':2,'hidden.first.yes':[1,1],"
                               "'hidden.first.no':[3,3],'hidden.first.verdict.outcome':'failed'}");
    scene_expect_ballot("ada", "{'ballot':2,'changed':true,'answers.0.why':'Second thought',"
                               "'first.0.a':'no','first.0.why':'First thought'}");
    scene_expect_ballot("cy", "{'changed':false,'answers.0.why':'Still'}");
    scene_expect_ballot("chair", "{'ballot':1,'changed':false,'first.0.a':'yes'}");
    machine_play_expect(&scene, "ballot.list", "{'poll':'p'}", "{'items.2.changed':true}");
    machine_play_expect(&scene, "decision.list", "{}", "{'items.0.hidden.changed':2}");
    json_t *poll = machine_play_ask(&scene, "poll.get", "{'id':'p'}");
    assert_false(json_equal(machine_at(poll, "hidden.secret_keys.0"),
                            machine_at(poll, "hidden.secret_keys.1")));
    json_decref(poll);
}

static void a_void_revision_leaves_the_first_ballot(void **state)
{
    (void)state;
    vote_first(TWO_ROUNDS);
    assert_string_equal(scene_cast("dee", 1, HIDDEN_FLAW_GARBLED, SCENE_YES), "");
    scene_pass(HOUR + 1, ALL);
    assert_string_equal(scene_cast("dee", 1, HIDDEN_FLAWLESS, SCENE_YES), "ballot_no_first");
    assert_string_equal(scene_cast("ada", 1, HIDDEN_FLAW_FOREIGN, SCENE_YES), "");
    scene_pass(600001, ALL);
    scene_expect_decision("q", "{'tally.no':[3,3],'tally.ballots':4,'hidden.void':2,"
                               "'hidden.changed':0}");
    scene_expect_ballot("ada", "{'void_revision':'ballot_unreadable','changed':false,"
                               "'answers.0.why':'First thought'}");
}

static void the_first_ballots_decide_without_a_second_key(void **state)
{
    (void)state;
    vote_first(TWO_ROUNDS);
    reveal();
    scene_pass(50000, "");
    scene_expect_poll("{'state':'open'}");
    scene_pass(1, "");
    scene_expect_decision("q", "{'outcome':'failed','tally.no':[3,3],'hidden.first.no':[3,3]}");
}

/* A chair who likes the first count could otherwise end the poll, and it would show as closed by
 * its deadline. */
static void a_chair_cannot_skip_the_second_round_unseen(void **state)
{
    (void)state;
    vote_first(TWO_ROUNDS);
    reveal();
    scene_refused("poll_preparing", "chair", "poll.close", "{'id':'p'}");
    scene_pass(0, ALL);
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    scene_expect_poll("{'closed_by':'chair','closed_early':{'by':'chair','before_end':600000}}");
}

static void the_first_ballots_decide_if_the_revisions_stay_sealed(void **state)
{
    (void)state;
    vote_first(TWO_ROUNDS);
    scene_pass(HOUR + 1, ALL);
    scene_vote("ada", SCENE_YES);
    scene_vote("bob", SCENE_YES);
    scene_pass(600001, "tr3");
    scene_pass(50001, "tr3");
    scene_expect_decision("q", "{'outcome':'failed','tally.no':[3,3],'hidden.changed':0}");
    scene_expect_ballot("ada", "{'answers.0.a':'no','changed':false}");
}

static void a_round_without_revisions_needs_no_trustees(void **state)
{
    (void)state;
    vote_first(TWO_ROUNDS);
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    scene_pass(0, ALL);
    scene_refused("poll_revealed", "chair", "poll.cancel", "{'id':'p','reason':'R'}");
    machine_ok(&scene, "chair", "poll.extend", "{'id':'p','closes_at':1700000}");
    scene_pass(700000, "");
    scene_expect_poll("{'state':'open'}");
    scene_pass(1, "");
    scene_expect_poll("{'closed_by':'deadline','closed_early':null,'questions.0.no':[3,3]}");
}

static void without_a_valid_first_ballot_there_is_no_second_round(void **state)
{
    (void)state;
    scene_start(TWO_ROUNDS, SCENE_YESNO);
    assert_string_equal(scene_cast("ada", 1, HIDDEN_FLAW_GARBLED, SCENE_YES), "");
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'outcome':'no_quorum','hidden.first':null}");
}

/* First: a has ada's ballot with dee's vote, and b has bob's and cy's, so the listed order decides.
 * Then ada changes to c, and dee delegates to bob instead: b has three votes. */
static void each_count_has_its_own_delegations_and_stages(void **state)
{
    (void)state;
    machine_ok(&scene, "dee", "delegation.set", "{'to':'ada'}");
    scene_start(TWO_ROUNDS ",'delegation':{}",
                SCENE_YESNO ",{'id':'s','title':'S','policy':'seats'," SCENE_ABC "}");
    scene_vote("ada", "[{'q':'q','a':'yes'},{'q':'s','a':['a']}]");
    scene_vote("bob", "[{'q':'s','a':['b']}]");
    scene_vote("cy", "[{'q':'s','a':['b']}]");
    scene_pass(HOUR + 1, ALL);
    scene_expect_poll("{'questions.1.result.first':{'a':2,'b':2,'c':0},"
                      "'questions.1.carried.votes':{'a':1,'b':0,'c':0}}");
    machine_ok(&scene, "dee", "delegation.set", "{'to':'bob'}");
    scene_vote("ada", "[{'q':'q','a':'yes'},{'q':'s','a':['c']}]");
    scene_pass(600001, ALL);
    scene_expect_decision("s", "{'tally.result.first':{'a':0,'b':3,'c':1},'hidden.changed':1,"
                               "'tally.result.winners':['b'],'hidden.first.result.valid':4,"
                               "'hidden.first.result.first':{'a':2,'b':2,'c':0}}");
    scene_expect_decision("q", "{'hidden.changed':0,'hidden.first.carried.yes':[1,1],"
                               "'tally.carried.yes':[0,0]}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        SCENE_TEST(revisions_decide_and_both_counts_are_shown),
        SCENE_TEST(a_void_revision_leaves_the_first_ballot),
        SCENE_TEST(the_first_ballots_decide_without_a_second_key),
        SCENE_TEST(a_chair_cannot_skip_the_second_round_unseen),
        SCENE_TEST(the_first_ballots_decide_if_the_revisions_stay_sealed),
        SCENE_TEST(a_round_without_revisions_needs_no_trustees),
        SCENE_TEST(without_a_valid_first_ballot_there_is_no_second_round),
        SCENE_TEST(each_count_has_its_own_delegations_and_stages),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
