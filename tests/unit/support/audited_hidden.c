/* See audited_hidden.h. */
#include "unit/support/audited_hidden.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "unit/support/machine_play.h"
#include "unit/support/tracks.h"

static const char *const trustees[] = {"tr1", "tr2", "tr3", "tr4"};

static struct hidden_play play;

void audited_trustees(void)
{
    for (size_t i = 0; i < sizeof trustees / sizeof trustees[0]; i++) {
        machine_sign_with(&audited, trustees[i], trustees[i]);
        machine_ok(&audited, "chair", "trustee.add", "{'id':'%s','key':'%s'}", trustees[i],
                   machine_real_key(trustees[i]));
    }
    machine_ok(&audited, "chair", "cluster.set", "{'trustees':['tr1','tr2','tr3']}");
}

void audited_choose(const char *poll)
{
    play = machine_play(&audited, poll);
}

void audited_open(const char *more)
{
    json_t *body =
        machine_json("{'id':'p','title':'P','open_for_ms':86400000,'questions':[{'id':'q',"
                     "'title':'Q','policy':'simple-majority'}]}");
    assert_int_equal(json_object_update_new(body, machine_json("{%s}", more)), 0);
    audited_trustees();
    assert_string_equal(audited_send("chair", "poll.open", body), "ok");
    audited_choose("p");
}

static json_t *unpack(struct buffer *packed)
{
    json_t *body = machine_unpack(buffer_slice(packed));
    buffer_close(packed);
    return body;
}

json_t *audited_step_body(const char *trustee, enum hidden_lie lie, const char **kind)
{
    struct buffer body;
    struct hidden_step step = {.kind = NULL};
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    if (!hidden_play_trustee(&play, trustee, lie, &body, &step)) {
        buffer_close(&body);
        return NULL;
    }
    *kind = step.kind;
    return unpack(&body);
}

const char *audited_send(const char *author, const char *kind, json_t *body)
{
    char *text = json_dumps(body, 0);
    assert_non_null(text);
    const json_t *reply = machine_submit(&audited, author, kind, "%s", text);
    free(text);
    json_decref(body);
    return json_string_value(json_object_get(reply, "code"));
}

const char *audited_step(const char *trustee, enum hidden_lie lie)
{
    const char *kind = "";
    json_t *body = audited_step_body(trustee, lie, &kind);
    assert_non_null(body);
    return audited_send(trustee, kind, body);
}

void audited_work(const char *numbers)
{
    for (bool busy = true; busy;) {
        busy = false;
        for (const char *at = numbers; *at != '\0'; at++) {
            const char *kind = "";
            json_t *body = audited_step_body(trustees[*at - '1'], HIDDEN_HONEST, &kind);
            if (body != NULL) {
                assert_string_equal(audited_send(trustees[*at - '1'], kind, body), "ok");
                busy = true;
            }
        }
    }
}

json_t *audited_ballot(const char *member, uint64_t number, const char *answers,
                       enum hidden_flaw flaw)
{
    json_t *json = machine_json("%s", answers);
    struct buffer packed;
    struct buffer body;
    buffer_init(&packed, LIMIT_COMMAND_BYTES);
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    machine_pack(&packed, json);
    struct hidden_vote vote = {
        .member = member, .number = number, .answers = buffer_slice(&packed), .flaw = flaw};
    assert_true(hidden_play_ballot(&play, &vote, &body));
    buffer_close(&packed);
    json_decref(json);
    return unpack(&body);
}

void audited_cast(const char *member, const char *answers, enum hidden_flaw flaw)
{
    assert_string_equal(
        audited_send(member, "ballot.cast", audited_ballot(member, 1, answers, flaw)), "ok");
}

void audited_say(const char *member, const char *answer)
{
    char answers[64];
    (void)snprintf(answers, sizeof answers, "[{'q':'q','a':'%s'}]", answer);
    audited_cast(member, answers, HIDDEN_FLAWLESS);
}

void audited_pass(uint64_t ms)
{
    tracks_pass(&audited, ms);
    tracks_pass(&audited, 1);
    tracks_pass(&audited, 1);
}

void audited_expect_decision(const char *question, const char *path, const char *expected)
{
    json_t *decision =
        machine_ask(&audited, "decision.get", "{'poll':'%s','question':'%s'}", play.poll, question);
    machine_expect_at(decision, path, "%s", expected);
    json_decref(decision);
}
