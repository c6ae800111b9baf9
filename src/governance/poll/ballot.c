/* The records of ballots. voting/ballot_apply.c has the command. */
#include "governance/poll/ballot.h"

/* Record version 2 can hold answers to questions with options. */
#define BALLOT_VERSION      2u
#define BALLOT_HEADER_BYTES 34u
#define BALLOT_ANSWER_BYTES 4u
#define BALLOT_MASKS_BYTES  12u /* three 32-bit sets of options: vetoes, approvals, objections */

/* The size of the longest stored answer about the options of a question. */
#define BALLOT_OPTIONS_BYTES (2u * CONTEST_PLACES + BALLOT_MASKS_BYTES)

enum {
    BALLOT_HAS_CLAIMED = 1
};

/* How the values of the options are stored: in the smallest form that can hold all of them. */
enum value_form {
    FORM_NONE = 0, /* all are 0 */
    FORM_BITS = 1, /* one bit each, in 32 bits */
    FORM_U8 = 2,
    FORM_U16 = 3
};

/* A stored answer begins with 32 bits, from the lowest on: choice (3 bits), veto (1), review (2),
 * number of values (6), their form (2), whether there are masks (1), unused (1), score (16). Then
 * follow the values and the masks. */
#define COUNT_SHIFT 6u
#define FORM_SHIFT  12u
#define MASKS_SHIFT 14u

static uint32_t pack_answer(const struct tally_answer *answer)
{
    ASSERT(answer->score <= LIMIT_SCORE);
    return (uint32_t)answer->choice | (answer->veto ? 1u : 0u) << 3 |
           (uint32_t)answer->review << 4 | answer->score << 16;
}

static bool unpack_answer(uint32_t packed, struct tally_answer *answer)
{
    answer->choice = packed & 7u;
    answer->veto = (packed >> 3 & 1u) != 0;
    answer->review = packed >> 4 & 3u;
    answer->score = packed >> 16;
    return answer->choice <= TALLY_CHOSEN && answer->score <= LIMIT_SCORE;
}

/* --- Options --- */

static size_t values_bytes(enum value_form form, uint32_t count)
{
    return form == FORM_BITS ? 4u : form == FORM_U8 ? count : form == FORM_U16 ? 2u * count : 0;
}

/* Returns the smallest form that holds the options' values. Sets `count` to the number of values
 * without the trailing zeros. */
static enum value_form form_of(const struct contest_answer *options, uint32_t *count)
{
    uint16_t greatest = 0;
    *count = 0;
    for (uint32_t i = 0; i < CONTEST_PLACES; i++) {
        greatest = options->values[i] > greatest ? options->values[i] : greatest;
        *count = options->values[i] > 0 ? i + 1 : *count;
    }
    return greatest == 0                   ? FORM_NONE
           : greatest == 1 && *count <= 32 ? FORM_BITS
           : greatest <= UINT8_MAX         ? FORM_U8
                                           : FORM_U16;
}

static void store_values(uint8_t *bytes, const struct contest_answer *options, enum value_form form,
                         uint32_t count)
{
    uint32_t bits = 0;
    for (uint32_t i = 0; i < count; i++) {
        if (form == FORM_BITS) {
            bits |= (uint32_t)options->values[i] << i;
        } else if (form == FORM_U8) {
            bytes[i] = (uint8_t)options->values[i];
        } else {
            store_be16(bytes + (size_t)2 * i, options->values[i]);
        }
    }
    if (form == FORM_BITS) {
        store_be32(bytes, bits);
    }
}

static void load_values(const uint8_t *bytes, struct contest_answer *options, enum value_form form,
                        uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        uint32_t value = form == FORM_BITS ? load_be32(bytes) >> i & 1u
                         : form == FORM_U8 ? bytes[i]
                                           : load_be16(bytes + (size_t)2 * i);
        options->values[i] = (uint16_t)value;
    }
}

/* Writes an answer with its options. Returns the number of bytes. */
static size_t store_answer(uint8_t *bytes, const struct tally_answer *answer,
                           const struct contest_answer *options)
{
    uint32_t count = 0;
    enum value_form form = answer->choice == TALLY_CHOSEN ? form_of(options, &count) : FORM_NONE;
    bool has_masks = (options->vetoes | options->approvals | options->objections) != 0;
    store_be32(bytes, pack_answer(answer) | count << COUNT_SHIFT | (uint32_t)form << FORM_SHIFT |
                          (has_masks ? 1u : 0u) << MASKS_SHIFT);
    size_t size = BALLOT_ANSWER_BYTES;
    store_values(bytes + size, options, form, count);
    size += values_bytes(form, count);
    if (has_masks) {
        store_be32(bytes + size, options->vetoes);
        store_be32(bytes + size + 4, options->approvals);
        store_be32(bytes + size + 8, options->objections);
        size += BALLOT_MASKS_BYTES;
    }
    return size;
}

/* Reads an answer, and advances `offset`. Returns false if the record is invalid. */
static bool load_answer(struct slice record, size_t *offset, struct tally_answer *answer,
                        struct contest_answer *options)
{
    *options = (struct contest_answer){0};
    if (record.size - *offset < BALLOT_ANSWER_BYTES) {
        return false;
    }
    uint32_t packed = load_be32(record.data + *offset);
    *offset += BALLOT_ANSWER_BYTES;
    uint32_t count = packed >> COUNT_SHIFT & 0x3fu;
    enum value_form form = packed >> FORM_SHIFT & 3u;
    bool has_masks = (packed >> MASKS_SHIFT & 1u) != 0;
    size_t size = values_bytes(form, count) + (has_masks ? BALLOT_MASKS_BYTES : 0);
    if (!unpack_answer(packed, answer) || count > CONTEST_PLACES ||
        (form == FORM_BITS && count > 32) || record.size - *offset < size) {
        return false;
    }
    const uint8_t *bytes = record.data + *offset;
    load_values(bytes, options, form, form == FORM_NONE ? 0 : count);
    if (has_masks) {
        bytes += size - BALLOT_MASKS_BYTES;
        options->vetoes = load_be32(bytes);
        options->approvals = load_be32(bytes + 4);
        options->objections = load_be32(bytes + 8);
    }
    *offset += size;
    return true;
}

bool ballot_same_answer(const struct ballot *one, const struct ballot *other, uint32_t question)
{
    uint8_t bytes[2][BALLOT_ANSWER_BYTES + BALLOT_OPTIONS_BYTES];
    size_t size = store_answer(bytes[0], &one->answers[question], &one->options[question]);
    size_t other_size =
        store_answer(bytes[1], &other->answers[question], &other->options[question]);
    return slice_equal(slice_of(bytes[0], size), slice_of(bytes[1], other_size));
}

bool ballot_is_hidden(const struct ballot *ballot)
{
    for (uint32_t i = 0; i < ballot->answer_count; i++) {
        if (ballot_answers(&ballot->answers[i])) {
            return false;
        }
    }
    return true;
}

/* --- The record --- */

enum conclave_code ballot_decode(struct slice record, struct ballot *ballot)
{
    const uint8_t *bytes = record.data;
    if (record.size < BALLOT_HEADER_BYTES || bytes[0] < 1 || bytes[0] > BALLOT_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    ballot->has_claimed = (bytes[1] & BALLOT_HAS_CLAIMED) != 0;
    ballot->index = load_be64(bytes + 2);
    ballot->position = load_be32(bytes + 10);
    ballot->time_ms = load_be64(bytes + 14);
    ballot->number = load_be32(bytes + 22);
    ballot->claimed_at_ms = load_be64(bytes + 26);
    uint32_t count = 0;
    for (size_t offset = BALLOT_HEADER_BYTES; offset < record.size; count++) {
        if (count == LIMIT_QUESTIONS ||
            !load_answer(record, &offset, &ballot->answers[count], &ballot->options[count])) {
            return CONCLAVE_CORRUPT;
        }
    }
    ballot->answer_count = count;
    return count > 0 ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

static enum conclave_code load(struct kv_transaction *transaction, enum key_space space,
                               uint32_t poll, uint32_t member, struct ballot *ballot)
{
    struct key key;
    key_of_u32_u32(&key, space, poll, member);
    struct slice value;
    TRY(store_get(transaction, &key, &value));
    return ballot_decode(value, ballot);
}

static enum conclave_code save(struct machine_context *context, enum key_space space, uint32_t poll,
                               uint32_t member, const struct ballot *ballot)
{
    ASSERT(ballot->answer_count >= 1 && ballot->answer_count <= LIMIT_QUESTIONS);
    uint8_t
        bytes[BALLOT_HEADER_BYTES + LIMIT_QUESTIONS * (BALLOT_ANSWER_BYTES + BALLOT_OPTIONS_BYTES)];
    bytes[1] = ballot->has_claimed ? BALLOT_HAS_CLAIMED : 0;
    store_be64(bytes + 2, ballot->index);
    store_be32(bytes + 10, ballot->position);
    store_be64(bytes + 14, ballot->time_ms);
    store_be32(bytes + 22, ballot->number);
    store_be64(bytes + 26, ballot->claimed_at_ms);
    size_t size = BALLOT_HEADER_BYTES;
    for (uint32_t i = 0; i < ballot->answer_count; i++) {
        size += store_answer(bytes + size, &ballot->answers[i], &ballot->options[i]);
    }
    bool has_options = size > BALLOT_HEADER_BYTES + ballot->answer_count * BALLOT_ANSWER_BYTES;
    bytes[0] = has_options ? BALLOT_VERSION : 1;
    struct key key;
    key_of_u32_u32(&key, space, poll, member);
    return kv_put(context->transaction, key_slice(&key), slice_of(bytes, size));
}

enum conclave_code ballot_load(struct kv_transaction *transaction, uint32_t poll, uint32_t member,
                               struct ballot *ballot)
{
    return load(transaction, KEY_BALLOT, poll, member, ballot);
}

enum conclave_code ballot_save(struct machine_context *context, uint32_t poll, uint32_t member,
                               const struct ballot *ballot)
{
    return save(context, KEY_BALLOT, poll, member, ballot);
}

enum conclave_code ballot_load_first(struct kv_transaction *transaction, uint32_t poll,
                                     uint32_t member, struct ballot *ballot)
{
    return load(transaction, KEY_FIRST_BALLOT, poll, member, ballot);
}

enum conclave_code ballot_save_first(struct machine_context *context, uint32_t poll,
                                     uint32_t member, const struct ballot *ballot)
{
    return save(context, KEY_FIRST_BALLOT, poll, member, ballot);
}
