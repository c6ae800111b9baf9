/* See machine_play.h. */
#include "unit/support/machine_play.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static const char *const trustees[] = {"tr1", "tr2", "tr3"};
#define TRUSTEES 3u

void machine_play_name_trustees(struct machine_fixture *fixture)
{
    for (unsigned i = 0; i < TRUSTEES; i++) {
        machine_ok(fixture, "chair", "trustee.add", "{'id': '%s', 'key': '%s'}", trustees[i],
                   machine_key(trustees[i]));
    }
    machine_ok(fixture, "chair", "cluster.set", "{'trustees': ['tr1', 'tr2', 'tr3']}");
}

static bool ask(void *fixture, const char *method, struct slice params, struct buffer *answer)
{
    return machine_ask_packed(fixture, slice_of_text(method), params, answer) == CONCLAVE_OK;
}

struct hidden_play machine_play(struct machine_fixture *fixture, const char *poll)
{
    return (struct hidden_play){.context = fixture, .ask = ask, .poll = poll};
}

void machine_play_command(struct machine_fixture *fixture, struct buffer *command,
                          const char *author, const char *kind, struct slice body)
{
    json_t *json = machine_unpack(body);
    buffer_clear(command);
    machine_command(fixture, command, author, NULL, 0, kind, json);
    json_decref(json);
}

static void send_body(struct machine_fixture *fixture, const char *author, const char *kind,
                      const struct buffer *body)
{
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    machine_play_command(fixture, &command, author, kind, buffer_slice(body));
    machine_add_bytes(fixture, buffer_slice(&command));
    buffer_close(&command);
    machine_apply_batch(fixture, NULL);
    machine_expect_at(json_array_get(fixture->replies, 0), "code", "'ok'");
}

void machine_play_trustees(struct machine_fixture *fixture, const char *poll, unsigned most)
{
    const struct hidden_play play = machine_play(fixture, poll);
    struct buffer body;
    struct hidden_step step;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    for (unsigned turn = 0, idle = 0; idle < TRUSTEES && most > 0; turn++) {
        const char *trustee = trustees[turn % TRUSTEES];
        idle++;
        if (hidden_play_trustee(&play, trustee, HIDDEN_HONEST, &body, &step)) {
            send_body(fixture, trustee, step.kind, &body);
            idle = 0;
            most--;
        }
    }
    buffer_close(&body);
}

void machine_play_ballot(struct machine_fixture *fixture, const char *poll, const char *member,
                         const char *answers, struct buffer *body)
{
    const struct hidden_play play = machine_play(fixture, poll);
    struct buffer packed;
    json_t *json = machine_json("%s", answers);
    buffer_init(&packed, LIMIT_COMMAND_BYTES);
    machine_pack(&packed, json);
    json_decref(json);
    struct hidden_vote vote = {
        .member = member, .number = 1, .answers = buffer_slice(&packed), .by = slice_of("", 0)};
    assert_true(hidden_play_ballot(&play, &vote, body));
    buffer_close(&packed);
}

void machine_play_vote(struct machine_fixture *fixture, const char *poll, const char *member,
                       const char *answers)
{
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    machine_play_ballot(fixture, poll, member, answers, &body);
    send_body(fixture, member, "ballot.cast", &body);
    buffer_close(&body);
}
