/* See hidden_scene.h. */
#include "unit/support/hidden_scene.h"

#include <stdio.h>

#include "unit/support/machine_audit.h"

#define PARAMS_BYTES 128u

struct machine_fixture scene;

int scene_set_up(void **state)
{
    static const char *const members[] = {"ada", "bob", "cy", "dee"};
    (void)state;
    machine_audit_open(&scene, NULL, 5);
    for (size_t i = 0; i < sizeof members / sizeof members[0]; i++) {
        machine_ok(&scene, "chair", "member.admit", "{'id':'%s','key':'%s'}", members[i],
                   machine_real_key(members[i]));
        machine_sign_with(&scene, members[i], members[i]);
    }
    machine_play_name_trustees(&scene);
    machine_ok(&scene, "chair", "policy.put",
               "{'id':'score','policy':{'method':'score','min':1,'max':11,'pass':[1,2,'>']}}");
    return 0;
}

int scene_tear_down(void **state)
{
    (void)state;
    if (scene.auditor != NULL) {
        machine_audit_finish(&scene);
    }
    machine_close(&scene);
    return 0;
}

void scene_stop_auditing(void)
{
    audit_close(scene.auditor);
    scene.auditor = NULL;
}

const char *scene_body(const char *id, const char *fields, const char *questions)
{
    static char body[8192];
    int size = snprintf(body, sizeof body,
                        "{'id':'%s','title':'P','open_for_ms':3600000,'questions':[%s]%s%s}", id,
                        questions, fields[0] == '\0' ? "" : ",", fields);
    assert_true(size > 0 && (size_t)size < sizeof body);
    return body;
}

void scene_open(const char *fields, const char *questions)
{
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("p", fields, questions));
}

void scene_start(const char *fields, const char *questions)
{
    scene_open(fields, questions);
    scene_pass(0, MACHINE_PLAY_TRUSTEES);
}

void scene_refused(const char *reason, const char *author, const char *kind, const char *body)
{
    enum refusal_reason known = refusal_from_name(slice_of_text(reason));
    assert_int_not_equal(known, REFUSAL_NONE);
    machine_refused(&scene, conclave_code_name(refusal_code(known)), author, kind, "%s", body);
    tracks_expect_reason(&scene, reason);
}

void scene_vote(const char *member, const char *answers)
{
    machine_play_vote(&scene, "p", member, answers);
}

const char *scene_cast(const char *member, uint64_t number, enum hidden_flaw flaw,
                       const char *answers)
{
    const struct hidden_vote vote = {.member = member, .number = number, .flaw = flaw};
    return machine_play_cast(&scene, "p", vote, answers);
}

void scene_pass(uint64_t ms, const char *trustees)
{
    scene.time_ms += ms;
    machine_play_on(&scene, "p", trustees);
}

void scene_admit(unsigned count)
{
    scene_stop_auditing();
    for (unsigned i = 0; i < count; i++) {
        char id[16];
        (void)snprintf(id, sizeof id, "m%u", i);
        machine_add(&scene, "chair", "member.admit", "{'id':'%s','key':'%s'}", id, machine_key(id));
        if (i % 1000 == 999 || i + 1 == count) {
            machine_apply_batch(&scene, NULL);
        }
    }
}

void scene_compare_methods(const char *fields, const char *questions)
{
    static const struct {
        const char *member, *yesno, *one, *each, *some, *rank;
    } ballots[] = {
        {"chair", "'yes'", "11", "{'a':11,'b':1,'c':5}", "['a','b']", "['a','b','c']"},
        {"ada", "'yes'", "9", "{'a':9,'b':2,'c':8}", "['a']", "['a','c']"},
        {"bob", "'no'", "1", "{'a':4,'b':10,'c':1}", "[]", "['b','a']"},
        {"cy", "'yes'", "'abstain'", "'abstain'", "['a','c']", "['a','b']"},
        {"dee", "'abstain'", "6", "{'a':7,'b':7,'c':7}", "'abstain'", "'abstain'"},
    };
    scene_start(fields, questions);
    machine_ok(&scene, "chair", "poll.open", "%s", scene_body("plain", "", questions));
    for (size_t i = 0; i < sizeof ballots / sizeof ballots[0]; i++) {
        char answers[256];
        (void)snprintf(answers, sizeof answers,
                       "[{'q':'q','a':%s},{'q':'one','a':%s},{'q':'each','a':%s},"
                       "{'q':'some','a':%s},{'q':'rank','a':%s}]",
                       ballots[i].yesno, ballots[i].one, ballots[i].each, ballots[i].some,
                       ballots[i].rank);
        scene_vote(ballots[i].member, answers);
        machine_ok(&scene, ballots[i].member, "ballot.cast", "{'poll':'plain','answers':%s}",
                   answers);
    }
    scene_pass(HOUR + 1, "tr1 tr3");
    json_t *hidden = machine_play_ask(&scene, "tally", "{'poll':'p'}");
    json_t *plain = machine_play_ask(&scene, "tally", "{'poll':'plain'}");
    machine_expect_at(hidden, "state", "'closed'");
    assert_true(json_equal(machine_at(hidden, "questions"), machine_at(plain, "questions")));
    json_decref(hidden);
    json_decref(plain);
}

void scene_restore(void)
{
    machine_audit_restore(&scene, "chair");
    machine_expect_at(scene.replies, "0.code", "'ok'");
}

void scene_expect_poll(const char *expected)
{
    machine_play_expect(&scene, "poll.get", "{'id':'p'}", expected);
}

void scene_expect_decision(const char *question, const char *expected)
{
    char params[PARAMS_BYTES];
    (void)snprintf(params, sizeof params, "{'poll':'p','question':'%s'}", question);
    machine_play_expect(&scene, "decision.get", params, expected);
}

void scene_expect_ballot(const char *member, const char *expected)
{
    char params[PARAMS_BYTES];
    (void)snprintf(params, sizeof params, "{'poll':'p','member':'%s'}", member);
    machine_play_expect(&scene, "ballot.get", params, expected);
}

void scene_expect_voter(const char *member, const char *expected)
{
    char params[PARAMS_BYTES];
    (void)snprintf(params, sizeof params, "{'id':'p','member':'%s'}", member);
    machine_play_expect(&scene, "poll.roll", params, expected);
}
