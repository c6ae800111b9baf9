/* The command ballot.cast in a sealed or secret poll. See hidden.h.
 *
 * Only the size of the ciphertext is checked here. A sealed ballot is checked when it is opened.
 * The proofs of a secret one would take too long for a log entry, so the receiving node checks them
 * before the log, and the trustees again. */
#include "common/base/mutant.h"
#include "common/hidden/sealed_ballot.h"
#include "governance/hidden/box.h"
#include "governance/hidden/hidden.h"
#include "governance/poll/ballot_count.h"

static enum conclave_code check_fields(struct machine_context *context, const struct poll *poll,
                                       const struct ballot_cast_body *body)
{
    if (!poll_is_hidden(poll)) {
        return refuse(context, REFUSAL_POLL_NOT_HIDDEN, .poll = poll->id,
                      .state = slice_of_text("sealed or secret"));
    }
    if (body->answers != NULL || body->by != NULL || body->imported != NULL) {
        const char *field = body->answers != NULL ? "answers"
                            : body->by != NULL    ? "by"
                                                  : "imported";
        return refuse(context, REFUSAL_BALLOT_NOT_HIDDEN, .poll = poll->id,
                      .field = slice_of_text(field),
                      .state = slice_of_text(hiding_name(poll->hidden.hiding.mode)));
    }
    if (body->number == SCHEMA_ABSENT || body->key.data == NULL) {
        return refuse(context, REFUSAL_FIELD_MISSING,
                      .field = slice_of_text(body->key.data == NULL ? "key" : "number"));
    }
    return CONCLAVE_OK;
}

enum conclave_code hidden_check_cast(struct machine_context *context, const struct poll *poll,
                                     const struct ballot_cast_body *body)
{
    const struct poll_hidden *hidden = &poll->hidden;
    TRY(check_fields(context, poll, body));
    if (hidden->phase == PHASE_ENDED) {
        return CONCLAVE_OK; /* the caller refuses a poll that has ended, as it does any other */
    }
    if (hidden->phase != PHASE_OPEN) {
        return refuse(context,
                      hidden->phase == PHASE_PREPARING ? REFUSAL_POLL_PREPARING
                                                       : REFUSAL_POLL_OPENING,
                      .poll = poll->id);
    }
    if (!slice_equal(body->key, slice_of(hidden->key, sizeof hidden->key)) &&
        !MUTANT(ballot_for_other_key)) {
        return refuse(context, REFUSAL_BALLOT_KEY, .poll = poll->id);
    }
    bool fits = hidden->hiding.mode == HIDING_SECRET ? body->hidden.size == hidden->ballot_bytes
                                                     : sealed_ballot_size_valid(body->hidden.size);
    return fits ? CONCLAVE_OK
                : refuse(context, REFUSAL_BALLOT_HIDDEN_SIZE, .poll = poll->id,
                         .got = body->hidden.size);
}

/* Nobody can see which questions a hidden ballot answers. So if any question takes one ballot from
 * each member, the whole poll does. */
static enum conclave_code check_final(struct machine_context *context, const struct poll *poll,
                                      const struct box_ballot *earlier)
{
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (!poll->questions[i].policy.revote_allowed) {
            return refuse(context, REFUSAL_BALLOT_FINAL, .question = poll->questions[i].id,
                          .entry = earlier->index);
        }
    }
    return CONCLAVE_OK;
}

/* The numbers must rise, so that a node cannot hold a ballot back and let it replace a later one.
 */
static enum conclave_code check_number(struct machine_context *context, uint64_t number,
                                       uint32_t last)
{
    if (number > LIMIT_HIDDEN_BALLOTS || last == LIMIT_HIDDEN_BALLOTS) {
        return refuse(context, REFUSAL_BALLOTS_TOO_MANY, .limit = LIMIT_HIDDEN_BALLOTS);
    }
    return number <= last && !MUTANT(earlier_ballot_replaces)
               ? refuse(context, REFUSAL_BALLOT_NUMBER, .got = number, .least = last + 1)
               : CONCLAVE_OK;
}

/* Sets `count` to the number of ballots that the voter cast in the first round. */
static enum conclave_code check_first(struct machine_context *context,
                                      const struct command *command, const struct poll *poll,
                                      uint32_t *count)
{
    struct ballot first;
    enum conclave_code code =
        ballot_load(context->transaction, poll->number, command->author, &first);
    *count = code == CONCLAVE_OK ? first.number : 0;
    return code == CONCLAVE_NOT_FOUND ? refuse(context, REFUSAL_BALLOT_NO_FIRST, .poll = poll->id,
                                               .member = command->envelope->author)
                                      : code;
}

static enum conclave_code save(struct machine_context *context, const struct poll *poll,
                               uint32_t voter, const struct ballot_cast_body *body, uint32_t count)
{
    struct member member;
    TRY(member_load(context->transaction, voter, &member));
    const struct box_ballot boxed = {.number = (uint8_t)body->number,
                                     .count = count,
                                     .index = context->index,
                                     .position = context->position,
                                     .time_ms = context->head.time_ms,
                                     .claimed_at_ms = body->claimed_at,
                                     .kind = (uint8_t)member.kind,
                                     .model = member.model,
                                     .hidden = body->hidden};
    TRY(box_save(context, poll->number, voter, &boxed));
    if (poll->hidden.round > 1) {
        return CONCLAVE_OK; /* the first ballot stays in place until its revision is opened */
    }
    struct ballot ballot;
    box_begin_ballot(&boxed, poll, &ballot);
    return ballot_save(context, poll->number, voter, &ballot);
}

enum conclave_code hidden_cast(struct machine_context *context, const struct command *command,
                               struct poll *poll, const struct roll_voter *voter,
                               const struct ballot_cast_body *body, uint32_t *count)
{
    struct box_ballot earlier = {0};
    enum conclave_code code = box_load(context->transaction, poll->number, voter->member, &earlier);
    bool is_first = code == CONCLAVE_NOT_FOUND;
    if (code == CONCLAVE_OK) {
        code = check_final(context, poll, &earlier);
    } else if (is_first) {
        code = poll->hidden.round > 1 ? check_first(context, command, poll, &earlier.count)
                                      : CONCLAVE_OK;
    }
    TRY(code);
    TRY(check_number(context, body->number, earlier.number));
    if (is_first && poll->hidden.round > 1) {
        poll->hidden.revisions++;
    } else if (is_first) {
        code = ballot_count_voter(context, poll, voter, true);
    }
    poll->dirty = true;
    *count = earlier.count + 1;
    return code == CONCLAVE_OK ? save(context, poll, voter->member, body, *count) : code;
}
