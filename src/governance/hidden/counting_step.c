/* The commands trustee.mix, trustee.part and trustee.result. See counting_step.h. */
#include "governance/hidden/counting_step.h"

#include "common/base/mutant.h"
#include "common/hidden/decryption.h"
#include "common/hidden/shuffle.h"
#include "common/schema/hidden.h"
#include "governance/hidden/hidden.h"
#include "governance/hidden/opening.h"
#include "governance/hidden/secret_tally.h"
#include "governance/state/body.h"

#define STEP_VERSION 1u

/* The data is the rest of the record. */
#define COUNTING_STEP(FIELD) \
    FIELD(U32, trustee)      \
    FIELD(ENUM, kind)        \
    FIELD(U8, step)
RECORD_FUNCTIONS(counting_step, COUNTING_STEP)

const char *counting_kind_name(enum counting_kind kind)
{
    static const char *const names[] = {"mix", "part", "result"};
    ASSERT(kind <= COUNTING_RESULT);
    return names[kind];
}

enum conclave_code counting_step_load(struct kv_transaction *transaction, uint32_t poll,
                                      uint32_t number, struct counting_step *step)
{
    struct key key;
    struct slice value;
    key_of_u32_u32(&key, KEY_HIDDEN_STEP, poll, number);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    counting_step_decode(&decoder, step);
    if (decoder.failed || version != STEP_VERSION || step->kind > COUNTING_RESULT) {
        return CONCLAVE_CORRUPT;
    }
    step->data = decode_view(&decoder, value.size - decoder.offset);
    return CONCLAVE_OK;
}

/* Stores the step, and adds its author to `set`. */
static enum conclave_code accept_step(struct machine_context *context,
                                      const struct opening *opening, struct counting_step step,
                                      uint8_t *set)
{
    struct key key;
    struct buffer *record = record_begin(context, STEP_VERSION);
    step.trustee = opening->command->author;
    counting_step_encode(record, &step);
    encode_bytes(record, step.data.data, step.data.size);
    key_of_u32_u32(&key, KEY_HIDDEN_STEP, opening->poll->number,
                   ++opening->poll->hidden.step_count);
    TRY(store_put(context->transaction, &key, record));
    return opening_accept(context, opening, set, counting_kind_name(step.kind));
}

/* Returns whether `size` is that of a head and a row for each valid ballot. Only the trustees know
 * how many are valid. */
static bool has_rows(const struct poll *poll, size_t size, size_t head, size_t row)
{
    return size >= head + poll->hidden.hiding.least * row && size <= head + poll->voters * row &&
           (size - head) % row == 0;
}

enum conclave_code counting_apply_mix(struct machine_context *context,
                                      const struct command *command)
{
    struct trustee_mix_body body = {0};
    struct opening opening = {0};
    TRY(body_decode(context, command, &body));
    TRY(opening_begin(context, command, body.poll, HIDING_SECRET, 1, &opening));
    uint8_t *mixed = opening.poll->hidden.mixed;
    if (secret_tally_ranked(opening.poll) == UINT32_MAX || body.step >= opening.need ||
        (body.step > 0 && mixed[body.step - 1] == 0)) {
        return opening_refuse(context, &opening, REFUSAL_OPENING_ORDER, 0);
    }
    if (!has_rows(opening.poll, body.words.size, shuffle_size(0), sizeof(struct shuffle_row))) {
        return opening_refuse(context, &opening, REFUSAL_OPENING_SIZE, body.words.size);
    }
    const struct counting_step step = {
        .kind = COUNTING_MIX, .step = (uint8_t)body.step, .data = body.words};
    TRY(opening_check_once(context, &opening, mixed[body.step]));
    return accept_step(context, &opening, step, &mixed[body.step]);
}

static enum conclave_code check_part(struct machine_context *context, const struct opening *opening,
                                     size_t size)
{
    const struct poll *poll = opening->poll;
    struct terms terms = {.secret = true};
    size_t sums = 0;
    hidden_add_questions(poll, &terms);
    for (uint32_t i = 0; i < terms.question_count; i++) {
        sums += terms_cells(&terms.questions[i]) * sizeof(struct decryption);
    }
    bool ranked = terms_ranking(&terms) != NULL;
    if (ranked && poll->hidden.mixed[opening->need - 1] == 0) {
        return opening_refuse(context, opening, REFUSAL_OPENING_ORDER, 0);
    }
    bool fits = ranked ? has_rows(poll, size, sums, sizeof(struct decryption)) : size == sums;
    return fits ? opening_check_once(context, opening, poll->hidden.decrypted)
                : opening_refuse(context, opening, REFUSAL_OPENING_SIZE, size);
}

enum conclave_code counting_apply_part(struct machine_context *context,
                                       const struct command *command)
{
    struct trustee_part_body body = {0};
    struct opening opening = {0};
    TRY(body_decode(context, command, &body));
    TRY(opening_begin(context, command, body.poll, HIDING_SECRET, 1, &opening));
    TRY(check_part(context, &opening, body.words.size));
    const struct counting_step step = {.kind = COUNTING_PART, .data = body.words};
    return accept_step(context, &opening, step, &opening.poll->hidden.decrypted);
}

static enum conclave_code check_result(struct machine_context *context,
                                       const struct opening *opening, struct slice packed,
                                       struct secret_tally *tally)
{
    const struct poll *poll = opening->poll;
    TRY(opening_check_once(context, opening, poll->hidden.answered));
    enum conclave_code code = secret_tally_read(tally, poll, poll->voters, packed);
    if (code == CONCLAVE_BAD_VALUE) {
        return opening_refuse(context, opening, REFUSAL_OPENING_RESULT, 0);
    }
    return code == CONCLAVE_OK && tally->result.decrypted &&
                   ceremony_count(poll->hidden.decrypted) < opening->need
               ? opening_refuse(context, opening, REFUSAL_OPENING_ORDER, 0)
               : code;
}

/* Counts the stored results that equal `packed`. */
static enum conclave_code count_equal(struct kv_transaction *transaction, const struct poll *poll,
                                      struct slice packed, uint32_t *count)
{
    *count = 0;
    for (uint32_t number = 1; number <= poll->hidden.step_count; number++) {
        struct counting_step step;
        TRY(counting_step_load(transaction, poll->number, number, &step));
        *count += step.kind == COUNTING_RESULT && slice_equal(step.data, packed) ? 1 : 0;
    }
    return CONCLAVE_OK;
}

enum conclave_code counting_apply_result(struct machine_context *context,
                                         const struct command *command)
{
    struct trustee_result_body body = {0};
    struct opening opening = {0};
    struct secret_tally tally;
    uint32_t equal = 0;
    TRY(body_decode(context, command, &body));
    TRY(opening_begin(context, command, body.poll, HIDING_SECRET, 1, &opening));
    TRY(check_result(context, &opening, body.result, &tally));
    struct poll *poll = opening.poll;
    const struct counting_step step = {.kind = COUNTING_RESULT, .data = body.result};
    TRY(accept_step(context, &opening, step, &poll->hidden.answered));
    TRY(count_equal(context->transaction, poll, body.result, &equal));
    if (equal < opening.need && !MUTANT(one_result_decides)) {
        return CONCLAVE_OK;
    }
    poll->hidden.result_step = poll->hidden.step_count;
    return secret_tally_decide(context, poll, &tally);
}
