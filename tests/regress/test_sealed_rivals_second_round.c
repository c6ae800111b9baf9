/* The tally of the first round of a sealed vote on rival texts looked for the final decision, to
 * show the winning text. During the second round the query therefore failed as `corrupt`, and
 * afterwards it named the winner of the second round as that of the first. */
#include "unit/support/bound_votes.h"
#include "unit/support/hidden_scene.h"

#define POLL "a-vote"

static void pass(uint64_t ms)
{
    scene.time_ms += ms;
    machine_play_on(&scene, POLL, MACHINE_PLAY_TRUSTEES);
}

static void the_first_round_shows_its_own_result(void **state)
{
    (void)state;
    constitution_put(
        &scene, "chair",
        constitution_file(
            "{'trustees':['tr1','tr2','tr3'],'policies':{'pick':{'method':'approval','pass':[0,1,"
            "'>=']}},'tracks':{'rival':{'effects':[{'option.add':{}}],'steps':[]},'motion':{"
            "'steps':[{'name':'talk','kind':'discussion','at_least':86400000,'at_most':86400000,"
            "'late':'next','takes':['rival']},"
            "{'name':'vote','kind':'vote','policy':'pick','open_for':86400000,'hidden':'sealed',"
            "'second':86400000}]}}}"));
    machine_ok(&scene, "ada", "proposal.submit",
               "{'id':'a','title':'A','body':'A','category':'motion'}");
    bound_submit(&scene, "bob", "b", "rival", ",'main':'a'");
    tracks_pass(&scene, DAY + 1);
    pass(0);
    machine_play_vote(&scene, POLL, "cy", "[{'q':'a','a':['a']}]");
    pass(DAY + 1);
    machine_play_expect(&scene, "tally", "{'poll':'" POLL "'}",
                        "{'state':'open','questions.0.result.winners':['a']}");
    machine_play_vote(&scene, POLL, "cy", "[{'q':'a','a':['b']}]");
    pass(DAY + 1);
    machine_play_expect(&scene, "decision.get", "{'poll':'" POLL "','question':'a'}",
                        "{'tally.proposal':'b','tally.chosen':true,'hidden.first.proposal':'a',"
                        "'hidden.first.result.winners':['a']}");
}

int main(void)
{
    const struct CMUnitTest tests[] = {SCENE_TEST(the_first_round_shows_its_own_result)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
