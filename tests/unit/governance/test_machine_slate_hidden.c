/* Tests elections with conditions and hidden ballots. The board has two seats, and every method
 * must seat ada alone, however many candidates stand. */
#include <stdio.h>

#include "support/constitution.h"
#include "unit/support/hidden_scene.h"

#define ELECTION "election.board.1"
#define POLL     ELECTION "-vote"
#define YES      "'conditions':['present >= 3 else no_quorum','yes >= 2']}"

static const char *const CANDIDATES[] = {"ada", "bob", "cy"};

/* The answers of voters who support only ada, for one, two and three candidates. */
static const struct method {
    const char *policy;
    const char *answers[3];
} METHODS[] = {
    {"{'method':'approval'," YES, {"['ada']", "['ada']", "['ada']"}},
    {"{'method':'ranked','unranked':'last'," YES, {"['ada']", "['ada']", "['ada']"}},
    {"{'method':'stv','tie':'listed'," YES, {"['ada']", "['ada']", "['ada']"}},
    {"{'method':'score','min':0,'max':5,'conditions':['score > 1/2 of max_score']}",
     {"{'ada':5}", "{'ada':5,'bob':2}", "{'ada':5,'bob':2,'cy':0}"}},
};

static void pass(uint64_t ms)
{
    scene.time_ms += ms;
    machine_play_on(&scene, POLL, MACHINE_PLAY_TRUSTEES);
}

static void open_election(const char *policy, const char *hiding, unsigned candidates)
{
    constitution_put(
        &scene, "chair",
        constitution_file(
            "{'trustees':['tr1','tr2','tr3'],'groups':{'board':{'seats':2,'term':31536000000}},"
            "'policies':{'choice':%s},'tracks':{'nominate':{'effects':[{'option.add':{'member':"
            "'$member'}}],'steps':[]},'election':{'elects':{'group':'board','before':864000000},"
            "'steps':[{'name':'talk','kind':'discussion','at_least':86400000,'at_most':86400000,"
            "'late':'next','takes':['nominate']},{'name':'vote','kind':'vote','policy':'choice',"
            "'open_for':86400000,%s}]}}}",
            policy, hiding));
    tracks_pass(&scene, 1);
    for (unsigned i = 0; i < candidates; i++) {
        machine_ok(&scene, CANDIDATES[i], "proposal.submit",
                   "{'id':'n%u','title':'N','body':'N','main':'" ELECTION "','member':'%s'}", i,
                   CANDIDATES[i]);
    }
    tracks_pass(&scene, DAY + 1);
    pass(0);
}

static void elect(const struct method *method, const char *hiding, unsigned rounds,
                  unsigned candidates)
{
    char answers[128];
    (void)snprintf(answers, sizeof answers, "[{'q':'" ELECTION "','a':%s}]",
                   method->answers[candidates - 1]);
    open_election(method->policy, hiding, candidates);
    for (unsigned round = 0; round < rounds; round++) {
        for (unsigned i = 0; i < 3; i++) {
            machine_play_vote(&scene, POLL, CANDIDATES[i], answers);
        }
        machine_play_expect(&scene, "tally", "{'poll':'" POLL "'}", "{'state':'open'}");
        pass(DAY + 1);
    }
    machine_play_expect(&scene, "decision.get", "{'poll':'" POLL "','question':'" ELECTION "'}",
                        "{'outcome':'passed','tally.result.winners':['ada']}");
    machine_play_expect(&scene, "member.get", "{'id':'ada'}", "{'groups':['board']}");
    machine_play_expect(&scene, "member.get", "{'id':'bob'}", "{'groups':[]}");
}

static void elect_in_every_way(void **state, const char *hiding, unsigned rounds)
{
    for (size_t i = 0; i < sizeof METHODS / sizeof METHODS[0]; i++) {
        for (unsigned candidates = 1; candidates <= 3; candidates++) {
            assert_int_equal(scene_set_up(state), 0);
            elect(&METHODS[i], hiding, rounds, candidates);
            assert_int_equal(scene_tear_down(state), 0);
        }
    }
}

static void a_secret_election_drops_the_candidates_who_fail(void **state)
{
    elect_in_every_way(state, "'hidden':'secret'", 1);
}

static void a_sealed_election_does_so_in_two_rounds(void **state)
{
    elect_in_every_way(state, "'hidden':'sealed','second':86400000", 2);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_secret_election_drops_the_candidates_who_fail),
        cmocka_unit_test(a_sealed_election_does_so_in_two_rounds),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
