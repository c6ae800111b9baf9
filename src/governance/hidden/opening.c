/* See opening.h. */
#include "governance/hidden/opening.h"

#include "common/base/mutant.h"
#include "common/schema/hidden.h"
#include "governance/hidden/hidden.h"
#include "governance/state/events.h"

enum conclave_code opening_refuse(struct machine_context *context, const struct opening *opening,
                                  enum refusal_reason reason, size_t size)
{
    const struct envelope *envelope = opening->command->envelope;
    return refuse(context, reason, .kind = envelope->kind, .member = envelope->author,
                  .poll = opening->poll->id, .got = size);
}

enum conclave_code opening_load(struct machine_context *context, const struct command *command,
                                struct slice poll, enum hiding_mode mode, uint64_t round,
                                struct opening *opening)
{
    *opening = (struct opening){.command = command};
    TRY(poll_hold(context, poll, &opening->poll));
    const struct poll_hidden *hidden = &opening->poll->hidden;
    if (hidden->hiding.mode != mode) {
        return refuse(context, REFUSAL_POLL_NOT_HIDDEN, .poll = poll,
                      .state = slice_of_text(hiding_name(mode)));
    }
    if (hidden->phase == PHASE_ENDED || round <= hidden->secret_count) {
        return opening_refuse(context, opening, REFUSAL_OPENING_LATE, 0);
    }
    if ((hidden->phase != PHASE_OPENING && !MUTANT(share_before_close)) || round != hidden->round) {
        return opening_refuse(context, opening, REFUSAL_OPENING_EARLY, 0);
    }
    opening->need = trustees_need(hidden->trustees.count);
    return hidden_load_ceremony(context->transaction, opening->poll->number, &opening->ceremony);
}

enum conclave_code opening_find_author(struct machine_context *context, struct opening *opening)
{
    return ceremony_find_seated(&opening->ceremony, opening->command->author, &opening->place)
               ? CONCLAVE_OK
               : opening_refuse(context, opening, REFUSAL_OPENING_NO_SEAT, 0);
}

enum conclave_code opening_begin(struct machine_context *context, const struct command *command,
                                 struct slice poll, enum hiding_mode mode, uint64_t round,
                                 struct opening *opening)
{
    TRY(opening_load(context, command, poll, mode, round, opening));
    return opening_find_author(context, opening);
}

enum conclave_code opening_check_once(struct machine_context *context,
                                      const struct opening *opening, uint8_t set)
{
    return (set >> opening->place & 1) != 0
               ? opening_refuse(context, opening, REFUSAL_OPENING_TWICE, 0)
               : CONCLAVE_OK;
}

enum conclave_code opening_accept(struct machine_context *context, const struct opening *opening,
                                  uint8_t *set, const char *kind)
{
    const struct trustee_step_event event = {.poll = opening->poll->id,
                                             .trustee = opening->command->envelope->author,
                                             .kind = slice_of_text(kind)};
    *set = (uint8_t)(*set | 1u << opening->place);
    opening->poll->dirty = true;
    return event_emit(context, "trustee.step", &event);
}
