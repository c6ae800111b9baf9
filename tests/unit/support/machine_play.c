/* See machine_play.h. */
#include "unit/support/machine_play.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "support/shape_check.h"

static const char *const trustees[] = {"tr1", "tr2", "tr3"};
#define TRUSTEES 3u

void machine_play_name_trustees(struct machine_fixture *fixture)
{
    for (unsigned i = 0; i < TRUSTEES; i++) {
        machine_ok(fixture, "chair", "trustee.add", "{'id': '%s', 'key': '%s'}", trustees[i],
                   fixture->auditor != NULL ? machine_real_key(trustees[i])
                                            : machine_key(trustees[i]));
        if (fixture->auditor != NULL) {
            machine_sign_with(fixture, trustees[i], trustees[i]);
        }
    }
    machine_ok(fixture, "chair", "cluster.set", "{'trustees': ['tr1', 'tr2', 'tr3']}");
}

/* --- Queries --- */

static bool ask(void *context, const char *method, struct slice params, struct buffer *answer)
{
    struct codec_tree tree;
    if (machine_ask_packed(context, slice_of_text(method), params, answer) != CONCLAVE_OK) {
        return false;
    }
    assert_int_equal(codec_parse(&tree, buffer_slice(answer)), CONCLAVE_OK);
    const char *difference = shape_check_answer(slice_of_text(method), &tree.root);
    codec_tree_close(&tree);
    if (difference != NULL) {
        fail_msg("%s: %s", method, difference);
    }
    return true;
}

static void pack(struct buffer *buffer, const char *text)
{
    buffer_init(buffer, LIMIT_FRAME_BYTES);
    if (text != NULL) {
        json_t *value = machine_json("%s", text);
        machine_pack(buffer, value);
        json_decref(value);
    }
}

json_t *machine_play_ask(struct machine_fixture *fixture, const char *method, const char *params)
{
    struct buffer packed;
    struct buffer answer;
    pack(&packed, params);
    pack(&answer, NULL);
    if (!ask(fixture, method, buffer_slice(&packed), &answer)) {
        fail_msg("%s: %s", method, fixture->query_error);
    }
    json_t *value = machine_unpack(buffer_slice(&answer));
    buffer_close(&answer);
    buffer_close(&packed);
    return value;
}

void machine_play_expect(struct machine_fixture *fixture, const char *method, const char *params,
                         const char *expected)
{
    json_t *answer = machine_play_ask(fixture, method, params);
    json_t *values = machine_json("%s", expected);
    const char *path;
    json_t *value;
    json_object_foreach(values, path, value)
    {
        const json_t *found = machine_at(answer, path);
        if (!json_equal(found, value)) {
            fail_msg("%s %s: %s is %s, and not as in %s", method, params, path,
                     json_dumps(found, JSON_ENCODE_ANY), expected);
        }
    }
    json_decref(values);
    json_decref(answer);
}

struct hidden_play machine_play(struct machine_fixture *fixture, const char *poll)
{
    return (struct hidden_play){.context = fixture, .ask = ask, .poll = poll};
}

/* --- Commands --- */

void machine_play_command(struct machine_fixture *fixture, struct buffer *command,
                          const char *author, const char *kind, struct slice body)
{
    json_t *json = machine_unpack(body);
    buffer_clear(command);
    machine_command(fixture, command, author, NULL, 0, kind, json);
    json_decref(json);
}

void machine_play_add(struct machine_fixture *fixture, const char *author, const char *kind,
                      struct slice body)
{
    struct buffer command;
    pack(&command, NULL);
    machine_play_command(fixture, &command, author, kind, body);
    machine_add_bytes(fixture, buffer_slice(&command));
    buffer_close(&command);
}

static const char *apply_one(struct machine_fixture *fixture)
{
    machine_apply_batch(fixture, NULL);
    const json_t *reply = json_array_get(fixture->replies, 0);
    bool accepted = strcmp(json_string_value(machine_at(reply, "code")), "ok") == 0;
    return accepted ? "" : json_string_value(machine_at(reply, "reason"));
}

const char *machine_play_step(struct machine_fixture *fixture, const char *poll,
                              const char *trustee, enum hidden_lie lie)
{
    const struct hidden_play play = machine_play(fixture, poll);
    struct hidden_step step;
    struct buffer body;
    pack(&body, NULL);
    bool is_due = hidden_play_trustee(&play, trustee, lie, &body, &step);
    if (is_due) {
        machine_play_add(fixture, trustee, step.kind, buffer_slice(&body));
    }
    buffer_close(&body);
    return is_due ? apply_one(fixture) : NULL;
}

void machine_play_trustees(struct machine_fixture *fixture, const char *poll, unsigned most)
{
    for (unsigned turn = 0, idle = 0; idle < TRUSTEES && most > 0; turn++) {
        const char *reason =
            machine_play_step(fixture, poll, trustees[turn % TRUSTEES], HIDDEN_HONEST);
        idle++;
        if (reason != NULL) {
            assert_string_equal(reason, "");
            idle = 0;
            most--;
        }
    }
}

bool machine_play_lead(struct machine_fixture *fixture)
{
    struct kv_transaction *transaction;
    struct slice poll;
    uint32_t polls;
    uint32_t timers;
    uint64_t now_ms = machine_now(fixture);
    assert_int_equal(kv_begin(fixture->stores[0], false, &transaction), CONCLAVE_OK);
    assert_int_equal(machine_due(transaction, now_ms, &poll, 1, &polls), CONCLAVE_OK);
    assert_int_equal(machine_timers_due(transaction, now_ms, 100, &timers), CONCLAVE_OK);
    kv_abort(transaction);
    if (polls == 0 && timers == 0) {
        return false;
    }
    if (polls == 0) {
        machine_add_internal_command(fixture, "[5, %u]", timers);
    }
    (void)machine_close_due(fixture);
    return true;
}

void machine_play_on(struct machine_fixture *fixture, const char *poll, const char *honest)
{
    for (bool busy = true; busy;) {
        char id[32];
        const char *rest = honest;
        busy = machine_play_lead(fixture);
        for (int size = 0; sscanf(rest, "%31s%n", id, &size) == 1; rest += size) {
            const char *reason = machine_play_step(fixture, poll, id, HIDDEN_HONEST);
            assert_string_equal(reason == NULL ? "" : reason, "");
            busy = busy || reason != NULL;
        }
    }
}

static void write_ballot(struct machine_fixture *fixture, const char *poll, struct hidden_vote vote,
                         const char *answers, const char *by, struct buffer *body)
{
    const struct hidden_play play = machine_play(fixture, poll);
    struct buffer packed_answers;
    struct buffer packed_by;
    pack(&packed_answers, answers);
    pack(&packed_by, by);
    vote.answers = buffer_slice(&packed_answers);
    vote.by = buffer_slice(&packed_by);
    assert_true(hidden_play_ballot(&play, &vote, body));
    buffer_close(&packed_by);
    buffer_close(&packed_answers);
}

void machine_play_ballot(struct machine_fixture *fixture, const char *poll, const char *member,
                         const char *answers, struct buffer *body)
{
    const struct hidden_vote vote = {.member = member, .number = 1};
    write_ballot(fixture, poll, vote, answers, NULL, body);
}

void machine_play_add_ballot(struct machine_fixture *fixture, const char *poll,
                             struct hidden_vote vote, const char *answers, const char *by)
{
    struct buffer body;
    pack(&body, NULL);
    write_ballot(fixture, poll, vote, answers, by, &body);
    machine_play_add(fixture, vote.member, "ballot.cast", buffer_slice(&body));
    buffer_close(&body);
}

const char *machine_play_cast(struct machine_fixture *fixture, const char *poll,
                              struct hidden_vote vote, const char *answers)
{
    machine_play_add_ballot(fixture, poll, vote, answers, NULL);
    return apply_one(fixture);
}

void machine_play_vote(struct machine_fixture *fixture, const char *poll, const char *member,
                       const char *answers)
{
    const struct hidden_vote vote = {.member = member, .number = 1};
    assert_string_equal(machine_play_cast(fixture, poll, vote, answers), "");
}
