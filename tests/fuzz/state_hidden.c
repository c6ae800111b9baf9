/* See state_hidden.h. */
#include "fuzz/state_hidden.h"

#include "common/codec/writer.h"
#include "unit/support/machine_play.h"

#define YESNO "'policy': 'simple-majority'"
#define RANKED \
    "'policy': 'ranked', 'options': [{'id': 'fox', 'title': 'F'}, {'id': 'owl', 'title': 'O'}]"
#define YES       "[{'q': 'q1', 'a': 'yes'}]"
#define FOX       "[{'q': 'q1', 'a': ['fox']}]"
#define KEY_STEPS 9u /* three of each trustee */

const char *const state_hidden_polls[STATE_HIDDEN_POLLS] = {
    "dealing", "confirming", "p", "s", "sharing", "mixing", "parting", "counting"};

/* How each poll is made. It has ballots if it gets its key. */
static const struct recipe {
    const char *hiding, *question, *answers;
    unsigned key_steps;
    int opening_steps; /* -1: it is not closed */
} recipes[STATE_HIDDEN_POLLS] = {{"'secret'", YESNO, YES, 5, -1},
                                 {"'sealed'", YESNO, YES, 8, -1},
                                 {"'sealed'", RANKED, FOX, KEY_STEPS, -1},
                                 {"'secret'", YESNO, YES, KEY_STEPS, -1},
                                 {"'sealed', 'second': {'for_ms': 1000}", YESNO, YES, KEY_STEPS, 1},
                                 {"'secret'", RANKED, FOX, KEY_STEPS, 1},
                                 {"'secret'", YESNO, YES, KEY_STEPS, 1},
                                 {"'secret'", RANKED, FOX, KEY_STEPS, 5}};

static void make_poll(struct machine_fixture *fixture, const char *id, const struct recipe *recipe)
{
    (void)machine_ok(fixture, "chair", "poll.open",
                     "{'id': '%s', 'title': 'T', 'open_for_ms': 100000, 'open_within_ms': 50000, "
                     "'hidden': %s, 'questions': [{'id': 'q1', 'title': 'Q', %s}]}",
                     id, recipe->hiding, recipe->question);
    machine_play_trustees(fixture, id, recipe->key_steps);
    if (recipe->key_steps == KEY_STEPS) {
        machine_play_vote(fixture, id, "chair", recipe->answers);
        machine_play_vote(fixture, id, "bob", recipe->answers);
    }
    if (recipe->opening_steps >= 0) {
        machine_play_vote(fixture, id, "ann", recipe->answers);
        (void)machine_ok(fixture, "chair", "poll.close", "{'id': '%s'}", id);
        machine_play_trustees(fixture, id, (unsigned)recipe->opening_steps);
    }
}

void state_hidden_make(struct machine_fixture *fixture)
{
    hidden_play_seed(1); /* so that a saved input fits the state of each later run */
    (void)machine_ok(fixture, "chair", "member.admit", "{'id': 'ann', 'key': '%s'}",
                     machine_key("ann"));
    (void)machine_ok(fixture, "chair", "member.admit", "{'id': 'bob', 'key': '%s'}",
                     machine_key("bob"));
    machine_play_name_trustees(fixture);
    for (unsigned i = 0; i < STATE_HIDDEN_POLLS; i++) {
        make_poll(fixture, state_hidden_polls[i], &recipes[i]);
    }
}

void state_hidden_write_next(struct machine_fixture *fixture, unsigned number, struct buffer *out)
{
    const struct hidden_play play = machine_play(fixture, state_hidden_polls[number]);
    struct hidden_step step = {.kind = "ballot.cast"};
    struct buffer body;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    /* A poll that waits for neither of these trustees takes ballots. */
    const char *author = hidden_play_trustee(&play, "tr3", HIDDEN_HONEST, &body, &step)   ? "tr3"
                         : hidden_play_trustee(&play, "tr1", HIDDEN_HONEST, &body, &step) ? "tr1"
                                                                                          : "ann";
    if (body.size == 0) {
        machine_play_ballot(fixture, play.poll, author, recipes[number].answers, &body);
    }
    codec_write_array(out, 3);
    codec_write_text(out, author);
    codec_write_text(out, step.kind);
    codec_write_raw(out, buffer_slice(&body));
    buffer_close(&body);
}
