/* Secret polls: their ballots, the trustees' steps, and the decision. All counts are by hand. */
#include <sodium.h>
#include <stdio.h>

#include "unit/support/hidden_scene.h"
#include "unit/support/tracks.h"

#define SECRET  "'hidden':'secret'"
#define ALL     MACHINE_PLAY_TRUSTEES
#define RANKING "{'id':'q','title':'Q','policy':'ranked'," SCENE_ABC "}"

/* Sizes from docs/reference/HIDDEN.md. */
#define DECRYPTION_BYTES   160u
#define SHUFFLE_HEAD_BYTES 288u
#define SHUFFLE_ROW_BYTES  224u

/* Returns the body of a step whose words are zeros. */
static const char *zeros(const char *fields, unsigned size)
{
    static char body[4096];
    assert_true(2 * size + 64 < sizeof body);
    (void)snprintf(body, sizeof body, "{'poll':'p',%s'words':'hex:%0*d'}", fields, 2 * (int)size,
                   0);
    return body;
}

/* Returns the body of a result for three valid ballots of a yesno question. */
static const char *result_with(const char *counts)
{
    static char body[512];
    char hex[256];
    struct buffer packed;
    json_t *result = machine_json("['hex:%064d','hex:00',[%s],[]]", 0, counts);
    buffer_init(&packed, sizeof hex / 2 - 1);
    machine_pack(&packed, result);
    assert_non_null(sodium_bin2hex(hex, sizeof hex, packed.data, packed.size));
    (void)snprintf(body, sizeof body, "{'poll':'p','result':'hex:%s'}", hex);
    buffer_close(&packed);
    json_decref(result);
    return body;
}

static void vote_two_to_one(void)
{
    scene_start(SECRET, SCENE_YESNO);
    scene_vote("ada", SCENE_YES);
    scene_vote("bob", SCENE_NO);
    scene_vote("cy", SCENE_YES);
}

static void the_missing_votes_respect_the_least_ballots(void **state)
{
    (void)state;
    scene_start(SECRET ",'least':4", SCENE_YESNO);
    scene_expect_poll("{'quorum_missing':4}");
    scene_vote("ada", SCENE_YES);
    scene_vote("bob", SCENE_NO);
    scene_vote("cy", SCENE_YES);
    scene_expect_poll("{'quorum_missing':1}");
    scene_pass(2700000, ALL); /* three quarters of its time */
    tracks_expect_todo(&scene, "chair", "vote p, quorum p");
    scene_vote("dee", SCENE_YES);
    scene_expect_poll("{'quorum_missing':0}");
    tracks_expect_todo(&scene, "chair", "vote p");
}

static void only_the_count_is_published(void **state)
{
    (void)state;
    vote_two_to_one();
    assert_string_equal(scene_cast("dee", 1, HIDDEN_FLAW_SIZE, SCENE_NO), "ballot_hidden_size");
    assert_string_equal(scene_cast("cy", 2, HIDDEN_FLAWLESS, SCENE_NO), "");
    scene_expect_poll("{'hidden.mode':'secret','hidden.least':3,'ballots':3,"
                      "'questions.0.verdict.outcome':'hidden'}");
    scene_pass(HOUR + 1, "tr1");
    machine_play_expect(&scene, "trustee.work", "{'trustee':'tr2'}", "{'items.0.due':'count'}");
    machine_play_expect(&scene, "poll.steps", "{'id':'p'}",
                        "{'items.0.kind':'part','items.0.trustee':'tr1','result':null}");
    scene_pass(0, "tr1 tr2");
    scene_expect_decision("q", "{'outcome':'failed','text':'1/3 > 1/2: no','tally.yes':[1,1],"
                               "'tally.no':[2,2],'hidden.mode':'secret'}");
    scene_expect_poll("{'closed_by':'deadline','hidden.secret_keys':[]}");
    scene_expect_ballot("cy", "{'hidden':true,'answers':[],'ballot':2}");
    machine_play_expect(&scene, "poll.box", "{'id':'p','after':'ada','limit':1}",
                        "{'items.0.member':'bob','more':true}");
    machine_play_expect(&scene, "poll.rankings", "{'id':'p'}", "{'items':[]}");
    json_t *steps = machine_play_ask(&scene, "poll.steps", "{'id':'p','after':'3'}");
    machine_expect_at(steps, "items.0.id", "'4'");
    assert_true(json_equal(machine_at(steps, "items.0.data"), machine_at(steps, "result")));
    json_decref(steps);
    machine_ask_refused(&scene, CONCLAVE_BAD_REQUEST, "poll.steps", "{'id':'p','after':'x'}");
}

static void sums_and_stv_count_as_with_open_ballots(void **state)
{
    (void)state;
    scene_compare_methods(SECRET, SCENE_METHODS("seats", 2));
    scene_expect_decision("q", "{'tally.yes':[3,3],'tally.no':[1,1],'tally.abstain':[1,1]}");
    scene_expect_decision("one", "{'tally.score_sum':27,'tally.scored':[4,4]}");
    scene_expect_decision("each", "{'tally.result.sums':{'a':31,'b':20,'c':21}}");
    scene_expect_decision("some", "{'tally.result.approvals':{'a':3,'b':1,'c':1}}");
    scene_expect_decision("rank", "{'tally.result.winners':['a','b']}");
}

static void equal_weights_multiply_the_count(void **state)
{
    static const char *const members[] = {"chair", "ada", "bob", "cy", "dee"};
    (void)state;
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        machine_ok(&scene, "chair", "member.update", "{'id':'%s','weight':3}", members[i]);
    }
    scene_compare_methods(SECRET, SCENE_METHODS("ranked", 1));
    scene_expect_decision("one", "{'tally.score_sum':81,'tally.scored':[4,12]}");
    scene_expect_decision("rank", "{'tally.result.pairs.a.b':9,'tally.result.pairs.b.a':3}");
    machine_play_expect(&scene, "poll.rankings", "{'id':'p'}", "{'items.4.weight':3}");
}

static void rankings_are_published_and_illegal_ones_abstain(void **state)
{
    const struct hidden_vote cheat = {.member = "dee", .number = 1, .ranks_at_random = true};
    unsigned equal = 0;
    unsigned abstaining = 0;
    unsigned illegal = 0;
    (void)state;
    hidden_play_seed(1); /* random bytes can be a legal ranking */
    scene_start(SECRET, RANKING);
    scene_vote("ada", "[{'q':'q','a':[['a','b'],'none']}]");
    scene_vote("bob", "[{'q':'q','a':[['a','b'],'none']}]");
    scene_vote("cy", "[{'q':'q','a':['b']}]");
    scene_vote("chair", "[{'q':'q','a':'abstain'}]");
    assert_string_equal(machine_play_cast(&scene, "p", cheat, "[{'q':'q','a':['c']}]"), "");
    machine_play_expect(&scene, "poll.rankings", "{'id':'p'}", "{'items':[]}");
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'tally.result.winners':['b'],'tally.abstain':[2,2],"
                               "'hidden.illegal':1,'hidden.void':0}");
    json_t *page = machine_play_ask(&scene, "poll.rankings", "{'id':'p'}");
    json_t *tied = machine_json("[['a','b'],'none']");
    size_t i;
    json_t *item;
    json_array_foreach(json_object_get(page, "items"), i, item)
    {
        equal += json_equal(machine_at(item, "a"), tied) ? 1 : 0;
        abstaining += json_is_string(machine_at(item, "a")) ? 1 : 0;
        illegal += json_is_true(machine_at(item, "illegal")) ? 1 : 0;
    }
    assert_true(i == 5 && equal == 2 && abstaining == 2 && illegal == 1);
    json_decref(tied);
    json_decref(page);
    machine_play_expect(&scene, "poll.rankings", "{'id':'p','after':'3','limit':1}",
                        "{'items.0.id':'4','more':true}");
}

static void a_ballot_with_a_false_proof_is_void(void **state)
{
    (void)state;
    vote_two_to_one();
    assert_string_equal(scene_cast("chair", 1, HIDDEN_FLAW_FOREIGN, SCENE_NO), "");
    assert_string_equal(scene_cast("dee", 1, HIDDEN_FLAW_COPIED, SCENE_NO), "");
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'text':'2/3 > 1/2: yes','tally.ballots':3,'hidden.void':2}");
    scene_expect_voter("dee", "{'items.0.voted':false,'items.0.void':'ballot_proof'}");
    scene_expect_voter("ada", "{'items.0.voted':true}");
    machine_play_expect(&scene, "poll.box", "{'id':'p'}", "{'items.4.member':'dee'}");
}

static void too_few_valid_ballots_are_not_decrypted(void **state)
{
    (void)state;
    vote_two_to_one();
    assert_string_equal(scene_cast("cy", 2, HIDDEN_FLAW_GARBLED, SCENE_NO), "");
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'outcome':'no_quorum','tally.yes':[0,0],'tally.ballots':2,"
                               "'text':'quorum 2/5 >= 1/2 of heads: no'}");
    machine_play_expect(&scene, "poll.steps", "{'id':'p'}", "{'items.0.kind':'result'}");
}

static void fewer_than_least_end_the_poll_at_its_close(void **state)
{
    (void)state;
    scene_start(SECRET ",'least':4", RANKING);
    scene_vote("ada", "[{'q':'q','a':['a']}]");
    scene_vote("bob", "[{'q':'q','a':['a']}]");
    scene_vote("cy", "[{'q':'q','a':['a']}]");
    scene_pass(HOUR + 1, "");
    scene_expect_decision("q", "{'outcome':'no_quorum','tally.verdict.quorum':[3,5],"
                               "'text':'too few ballots for a secret count'}");
    scene_refused("opening_late", "tr1", "trustee.mix", zeros("'step':0,", 32));
}

static void it_is_counted_if_any_question_has_its_quorum(void **state)
{
    static const char *const members[] = {"ada", "bob", "cy"};
    (void)state;
    scene_start(SECRET, SCENE_YESNO ",{'id':'all','title':'T','policy':'unanimous'}");
    machine_ok(&scene, "chair", "poll.open", "%s",
               scene_body("short", SECRET, "{'id':'q','title':'T','policy':'unanimous'}"));
    machine_play_on(&scene, "short", ALL);
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        scene_vote(members[i], "[{'q':'q','a':'yes'},{'q':'all','a':'yes'}]");
        machine_play_vote(&scene, "short", members[i], SCENE_YES);
    }
    scene_pass(HOUR + 1, ALL);
    scene_expect_decision("q", "{'outcome':'passed'}");
    scene_expect_decision("all", "{'outcome':'no_quorum'}");
    machine_play_expect(&scene, "decision.get", "{'poll':'short','question':'q'}",
                        "{'text':'quorum 3/5 >= 1/1 of heads: no','tally.yes':[0,0]}");
}

static void a_chair_closes_it_only_when_all_have_voted(void **state)
{
    (void)state;
    vote_two_to_one();
    scene_vote("dee", SCENE_YES);
    scene_refused("secret_close_early", "chair", "poll.close", "{'id':'p'}");
    scene_vote("chair", SCENE_YES);
    machine_ok(&scene, "chair", "poll.close", "{'id':'p'}");
    scene_pass(0, ALL);
    scene_expect_poll("{'closed_by':'chair','closed_early.by':'chair','questions.0.yes':[4,4]}");
}

static void parts_and_results_have_their_order_and_size(void **state)
{
    (void)state;
    vote_two_to_one();
    scene_refused("opening_early", "tr1", "trustee.part", zeros("", 3 * DECRYPTION_BYTES));
    scene_refused("opening_early", "tr1", "trustee.result", result_with("[0,3,0]"));
    scene_pass(HOUR + 1, "");
    scene_refused("opening_order", "tr1", "trustee.mix", zeros("'step':0,", 32));
    scene_refused("opening_size", "tr1", "trustee.part", zeros("", 2 * DECRYPTION_BYTES));
    machine_ok(&scene, "tr1", "trustee.part", "%s", zeros("", 3 * DECRYPTION_BYTES));
    scene_refused("opening_twice", "tr1", "trustee.part", zeros("", 3 * DECRYPTION_BYTES));
    scene_refused("opening_order", "tr1", "trustee.result", result_with("[0,3,0]"));
    assert_string_equal(machine_play_step(&scene, "p", "tr2", HIDDEN_HONEST), "");
    scene_refused("opening_result", "tr1", "trustee.result", result_with("[0,4,0]"));
    scene_refused("opening_result", "tr1", "trustee.result", result_with("[0,1,1]"));
    scene_refused("opening_result", "tr1", "trustee.result", "{'poll':'p','result':'hex:c1'}");
    machine_ok(&scene, "tr1", "trustee.result", "%s", result_with("[0,0,3]"));
    scene_refused("opening_twice", "tr1", "trustee.result", result_with("[0,0,3]"));

    /* The liar's part and result change nothing. */
    assert_string_equal(machine_play_step(&scene, "p", "tr3", HIDDEN_HONEST), "");
    scene_pass(0, "tr3");
    scene_expect_poll("{'state':'open','hidden.trustees.2.answered':true}");
    scene_pass(0, "tr2");
    scene_expect_decision("q", "{'tally.yes':[2,2],'tally.no':[1,1]}");
}

static void mixes_have_their_order_and_size(void **state)
{
    const unsigned size = SHUFFLE_HEAD_BYTES + 3 * SHUFFLE_ROW_BYTES;
    (void)state;
    scene_start(SECRET, RANKING);
    scene_vote("ada", "[{'q':'q','a':['a']}]");
    scene_vote("bob", "[{'q':'q','a':['a']}]");
    scene_vote("cy", "[{'q':'q','a':['b']}]");
    scene_pass(HOUR + 1, "");
    scene_refused("opening_order", "tr1", "trustee.mix", zeros("'step':1,", size));
    scene_refused("opening_size", "tr1", "trustee.mix", zeros("'step':0,", size + 32));
    scene_refused("opening_size", "tr1", "trustee.mix",
                  zeros("'step':0,", size + SHUFFLE_ROW_BYTES));
    scene_refused("opening_size", "tr1", "trustee.mix",
                  zeros("'step':0,", size - SHUFFLE_ROW_BYTES));
    machine_ok(&scene, "tr1", "trustee.mix", "%s", zeros("'step':0,", size));
    scene_refused("opening_twice", "tr1", "trustee.mix", zeros("'step':0,", size));
    scene_refused("opening_order", "tr1", "trustee.part", zeros("", 3 * DECRYPTION_BYTES));
    machine_ok(&scene, "tr1", "trustee.mix", "%s", zeros("'step':1,", size));
    scene_refused("opening_order", "tr1", "trustee.mix", zeros("'step':2,", size));
    scene_pass(0, "tr2 tr3");
    scene_expect_decision("q", "{'tally.result.winners':['a']}");
}

static void a_restore_ends_it_unopened(void **state)
{
    (void)state;
    vote_two_to_one();
    scene_pass(HOUR + 1, "tr1");
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("young", SECRET, SCENE_YESNO));
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("plain", "", SCENE_YESNO));
    scene_restore();
    scene_expect_decision("q", "{'outcome':'not_opened'}");
    machine_play_expect(&scene, "poll.list", "{}",
                        "{'items.1.state':'open','items.2.id':'young','items.2.state':'closed'}");
    machine_play_expect(&scene, "trustee.work", "{'trustee':'tr2'}", "{'items':[]}");
    scene_refused("opening_late", "tr2", "trustee.part", zeros("", 3 * DECRYPTION_BYTES));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        SCENE_TEST(only_the_count_is_published),
        SCENE_TEST(the_missing_votes_respect_the_least_ballots),
        SCENE_TEST(sums_and_stv_count_as_with_open_ballots),
        SCENE_TEST(equal_weights_multiply_the_count),
        SCENE_TEST(rankings_are_published_and_illegal_ones_abstain),
        SCENE_TEST(a_ballot_with_a_false_proof_is_void),
        SCENE_TEST(too_few_valid_ballots_are_not_decrypted),
        SCENE_TEST(fewer_than_least_end_the_poll_at_its_close),
        SCENE_TEST(it_is_counted_if_any_question_has_its_quorum),
        SCENE_TEST(a_chair_closes_it_only_when_all_have_voted),
        SCENE_TEST(parts_and_results_have_their_order_and_size),
        SCENE_TEST(mixes_have_their_order_and_size),
        SCENE_TEST(a_restore_ends_it_unopened),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
