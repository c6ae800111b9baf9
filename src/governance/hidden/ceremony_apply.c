/* The commands trustee.join, trustee.deal, trustee.confirm and trustee.complain. See ceremony.h.
 *
 * A command that comes after the deadline of its stage, but before the timer has run, is accepted.
 * Refusing it would only cost another attempt. */
#include "common/base/mutant.h"
#include "common/schema/hidden.h"
#include "governance/hidden/hidden.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/trustee/ceremony.h"

/* A command for which the attempt waits. */
struct turn {
    const struct command *command;
    struct slice poll;
    struct ceremony ceremony;
    uint32_t place;
    struct pedersen words;
};

/* Refuses the command unless the attempt is in `stage`, and waits for the author. */
static enum conclave_code begin_turn(struct machine_context *context, const struct command *command,
                                     struct slice poll, uint64_t attempt, enum ceremony_stage stage,
                                     struct turn *turn)
{
    const struct envelope *envelope = command->envelope;
    struct ceremony *ceremony = &turn->ceremony;
    uint32_t number;
    turn->command = command;
    turn->poll = poll;
    enum conclave_code code = poll_find(context->transaction, poll, &number);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_POLL_UNKNOWN, .poll = poll);
    }
    code = code == CONCLAVE_OK ? ceremony_load(context->transaction, number, 0, ceremony) : code;
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? refuse(context, REFUSAL_POLL_NOT_HIDDEN, .poll = poll,
                                                   .state = slice_of_text("sealed or secret"))
                                          : code;
    }
    if (attempt != ceremony->attempt || ceremony->stage != stage) {
        return refuse(context, REFUSAL_CEREMONY_STAGE, .kind = envelope->kind, .poll = poll,
                      .got = ceremony->attempt,
                      .state = slice_of_text(ceremony_stage_name(ceremony->stage)));
    }
    if (!ceremony_find_seated(ceremony, command->author, &turn->place)) {
        return refuse(context, REFUSAL_CEREMONY_NO_SEAT, .member = envelope->author, .poll = poll);
    }
    if (!ceremony_due(ceremony, turn->place)) {
        return refuse(context, REFUSAL_CEREMONY_TWICE, .member = envelope->author, .poll = poll,
                      .state = slice_of_text(ceremony_stage_name(stage)));
    }
    return ceremony_load_words(context->transaction, ceremony, &turn->words);
}

static enum conclave_code send_event(struct machine_context *context, const struct turn *turn,
                                     const char *kind)
{
    const struct trustee_step_event event = {.poll = turn->poll,
                                             .trustee = turn->command->envelope->author,
                                             .kind = slice_of_text(kind)};
    return event_emit(context, "trustee.step", &event);
}

/* Verifies and stores the words of the present stage. `salt` is used only for a join. */
static enum conclave_code take_words(struct machine_context *context, struct turn *turn,
                                     struct slice words, struct slice salt)
{
    struct ceremony *ceremony = &turn->ceremony;
    const enum ceremony_stage stage = ceremony->stage;
    if (!pedersen_accept(&turn->words, ceremony_seat_of(ceremony, turn->place),
                         (enum pedersen_stage)stage, words)) {
        return refuse(context, REFUSAL_CEREMONY_WORDS, .kind = turn->command->envelope->kind,
                      .poll = turn->poll);
    }
    struct ceremony_seat seat;
    TRY(send_event(context, turn, ceremony_stage_name(stage)));
    TRY(ceremony_load_seat(context->transaction, ceremony, turn->place, &seat));
    struct buffer confirm;
    buffer_init(&confirm, UINT16_MAX); /* far more than the largest terms and words */
    seat.words[stage] = words;
    if (stage == CEREMONY_JOIN) {
        seat.salt = salt;
    } else if (stage == CEREMONY_CONFIRM) {
        const struct envelope *envelope = turn->command->envelope;
        envelope_write_command(&confirm, envelope->bytes, envelope->signature);
        seat.confirm = buffer_slice(&confirm);
        seat.confirm_index = context->index;
        seat.confirm_position = context->position;
    }
    enum conclave_code code =
        confirm.status == CONCLAVE_OK
            ? ceremony_answer(context, ceremony, turn->place, &seat, &turn->words)
            : store_buffer_failure(&confirm);
    buffer_close(&confirm);
    return code == CONCLAVE_OK && ceremony->stage == CEREMONY_DONE
               ? hidden_key_ready(context, ceremony->poll)
               : code;
}

enum conclave_code ceremony_apply_join(struct machine_context *context,
                                       const struct command *command)
{
    struct trustee_join_body body = {0};
    struct turn turn = {0};
    TRY(body_decode(context, command, &body));
    TRY(begin_turn(context, command, body.poll, body.attempt, CEREMONY_JOIN, &turn));
    if (turn.ceremony.secret && body.salt.size > 0) {
        return refuse(context, REFUSAL_HIDDEN_FIELD, .field = slice_of_text("salt"),
                      .state = slice_of_text("sealed"));
    }
    return take_words(context, &turn, body.words, body.salt);
}

enum conclave_code ceremony_apply_deal(struct machine_context *context,
                                       const struct command *command)
{
    struct trustee_deal_body body = {0};
    struct turn turn = {0};
    TRY(body_decode(context, command, &body));
    TRY(begin_turn(context, command, body.poll, body.attempt, CEREMONY_DEAL, &turn));
    return take_words(context, &turn, body.words, slice_of("", 0));
}

enum conclave_code ceremony_apply_confirm(struct machine_context *context,
                                          const struct command *command)
{
    struct trustee_confirm_body body = {0};
    struct turn turn = {0};
    struct slice terms = {0};
    TRY(body_decode(context, command, &body));
    TRY(begin_turn(context, command, body.poll, body.attempt, CEREMONY_CONFIRM, &turn));
    TRY(ceremony_terms(context->transaction, &turn.ceremony, &terms));
    if (!slice_equal(terms, body.terms) && !MUTANT(other_terms_confirmed)) {
        return refuse(context, REFUSAL_CEREMONY_TERMS, .poll = body.poll);
    }
    return take_words(context, &turn, body.words, slice_of("", 0));
}

/* Only a seat that has not confirmed can complain. So a key is never used whose attempt has had a
 * share published. */
enum conclave_code ceremony_apply_complain(struct machine_context *context,
                                           const struct command *command)
{
    struct trustee_complain_body body = {0};
    struct turn turn = {0};
    TRY(body_decode(context, command, &body));
    TRY(begin_turn(context, command, body.poll, body.attempt, CEREMONY_CONFIRM, &turn));
    struct ceremony *ceremony = &turn.ceremony;
    uint32_t blamed =
        pedersen_blame(&turn.words, ceremony_seat_of(ceremony, turn.place), body.seed.data);
    uint32_t liar = 0;
    while ((ceremony->seated >> liar & 1u) == 0 || ceremony_seat_of(ceremony, liar) != blamed) {
        liar++;
        ASSERT(liar < ceremony->trustees.count);
    }
    liar = MUTANT(complainer_blamed) ? turn.place : liar;
    TRY(send_event(context, &turn, "complain"));
    return ceremony_expel(context, ceremony, liar);
}
