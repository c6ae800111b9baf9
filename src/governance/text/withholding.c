/* Stores withholdings, and has the commands text.withhold and text.restore. See withholding.h. */
#include "governance/text/withholding.h"

#include "common/base/mutant.h"
#include "common/schema/withholding.h"
#include "governance/group/power.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/events.h"

#define WITHHOLDING_VERSION 1u

#define WITHHOLDING(FIELD)  \
    FIELD(U64, time_ms)     \
    FIELD(U64, restored_ms) \
    FIELD(SLICE, by)        \
    FIELD(SLICE, proposal)  \
    FIELD(SLICE, of)        \
    FIELD(SLICE, ground)    \
    FIELD(SLICE, reason)    \
    FIELD(SLICE, digests)
RECORD_FUNCTIONS(withholding, WITHHOLDING)

/* --- Records --- */

enum conclave_code withholding_counts(struct kv_transaction *transaction,
                                      struct withholding_counts *counts)
{
    struct key key;
    struct slice value;
    *counts = (struct withholding_counts){0};
    key_begin(&key, KEY_WITHHOLDING);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    counts->latest = decode_u32(&decoder);
    counts->in_force = decode_u32(&decoder);
    return decoder_done(&decoder) && version == WITHHOLDING_VERSION ? CONCLAVE_OK
                                                                    : CONCLAVE_CORRUPT;
}

static enum conclave_code decode(struct slice value, struct withholding *withholding)
{
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    withholding_decode(&decoder, withholding);
    return decoder_done(&decoder) && version == WITHHOLDING_VERSION &&
                   withholding->digests.size % SHA256_BYTES == 0
               ? CONCLAVE_OK
               : CONCLAVE_CORRUPT;
}

enum conclave_code withholding_load(struct kv_transaction *transaction, uint32_t number,
                                    struct withholding *withholding)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_WITHHOLDING, number);
    TRY(store_get_known(transaction, &key, &value));
    return decode(value, withholding);
}

static void key_of_digest(struct key *key, enum key_space space, const uint8_t *digest)
{
    key_begin(key, space);
    key_bytes(key, slice_of(digest, SHA256_BYTES));
}

static void key_of_scope(struct key *key, const uint8_t *digest, struct slice of)
{
    key_of_digest(key, KEY_WITHHELD, digest);
    key_bytes(key, of);
    key_u8(key, 0);
}

/* Finds the withholding with whose end a vote has restored the text. `number` is 0 if none has. */
static enum conclave_code find_restored(struct kv_transaction *transaction, const uint8_t *digest,
                                        uint32_t *number)
{
    struct key key;
    *number = 0;
    key_of_digest(&key, KEY_RESTORED, digest);
    enum conclave_code code = store_get_u32(transaction, &key, number);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code withholding_names(struct kv_transaction *transaction,
                                     const uint8_t digest[SHA256_BYTES], bool *any)
{
    struct key prefix;
    struct scan scan;
    key_of_digest(&prefix, KEY_WITHHELD, digest);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(transaction, &scan, NULL, NULL);
    *any = code == CONCLAVE_OK;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

void withholding_scan_begin(struct scan *scan, const uint8_t digest[SHA256_BYTES], struct slice of)
{
    struct key prefix;
    key_of_scope(&prefix, digest, of);
    scan_begin(scan, &prefix);
}

enum conclave_code withholding_scan_next(struct kv_transaction *transaction, struct scan *scan,
                                         const uint8_t digest[SHA256_BYTES],
                                         struct withholding_hit *hit)
{
    struct slice rest;
    struct slice by;
    uint32_t restored = 0;
    *hit = (struct withholding_hit){0};
    enum conclave_code code = scan_next(transaction, scan, &rest, &by);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (rest.size != 1 + sizeof(uint32_t)) {
        return CONCLAVE_CORRUPT;
    }
    code = by.size > 0 ? find_restored(transaction, digest, &restored) : CONCLAVE_OK;
    if (restored == 0) {
        *hit = (struct withholding_hit){.number = load_be32(rest.data + 1), .by = by};
    }
    return code;
}

/* Writes a withholding, and adds its digests to the index or, if it has ended, removes them. Its
 * slices must not point into the store. */
static enum conclave_code save(struct machine_context *context, uint32_t number,
                               const struct withholding *withholding,
                               const struct withholding_counts *counts)
{
    struct key key;
    struct buffer *record = record_begin(context, WITHHOLDING_VERSION);
    withholding_encode(record, withholding);
    key_of_u32(&key, KEY_WITHHOLDING, number);
    enum conclave_code code = store_put(context->transaction, &key, record);
    for (size_t at = 0; code == CONCLAVE_OK && at < withholding->digests.size; at += SHA256_BYTES) {
        key_of_scope(&key, withholding->digests.data + at, withholding->of);
        key_u8(&key, withholding->by.size > 0 ? 1 : 0);
        key_u32(&key, number);
        code = withholding->restored_ms == 0
                   ? kv_put(context->transaction, key_slice(&key), withholding->by)
                   : store_remove_if_present(context->transaction, &key);
    }
    record = record_begin(context, WITHHOLDING_VERSION);
    encode_u32(record, counts->latest);
    encode_u32(record, counts->in_force);
    key_begin(&key, KEY_WITHHOLDING);
    return code == CONCLAVE_OK ? store_put(context->transaction, &key, record) : code;
}

/* --- Commands --- */

static struct slice or_empty(struct slice text)
{
    return text.size > 0 ? text : slice_of("", 0);
}

/* Returns the member who acts by hand, or an empty slice for an effect. */
static struct slice by_hand(const struct command *command)
{
    return command->enactment == NULL ? command->envelope->author : slice_of("", 0);
}

/* Requires the power `moderate`. Unlike its other uses, these need a notice, because a withheld
 * text can be anywhere. */
static enum conclave_code check_power(struct machine_context *context,
                                      const struct command *command)
{
    static const char power[] = "moderate";
    if (MUTANT(anybody_withholds)) {
        return CONCLAVE_OK;
    }
    TRY(power_require(context, command, POWER_MODERATE, slice_of("", 0)));
    if (has_constitution(context) && command->enactment == NULL) {
        memcpy(context->power_used, power, sizeof power);
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_body(struct machine_context *context,
                                     const struct text_withhold_body *body)
{
    struct slice word;
    bool known = false;
    for (const char *list = WITHHOLDING_GROUNDS; !known && schema_next_word(&list, &word);) {
        known = slice_equal(word, body->ground);
    }
    if (body->digests.size % SHA256_BYTES != 0) {
        return refuse(context, REFUSAL_WITHHOLD_DIGESTS, .got = body->digests.size);
    }
    if (!known) {
        return refuse(context, REFUSAL_WITHHOLD_GROUND);
    }
    return body->of.data == NULL ? CONCLAVE_OK : check_id(context, "of", body->of);
}

/* Checks and counts a withholding by hand under a constitution. */
static enum conclave_code limit_officer(struct machine_context *context,
                                        const struct command *command, struct slice digests)
{
    enum conclave_code code = daily_check(context, command, DAILY_WITHHOLDINGS, 1);
    for (size_t at = 0; code == CONCLAVE_OK && at < digests.size; at += SHA256_BYTES) {
        uint32_t restored;
        code = find_restored(context->transaction, digests.data + at, &restored);
        if (restored != 0) {
            return refuse(context, REFUSAL_WITHHOLD_RESTORED, .got = restored);
        }
    }
    return code == CONCLAVE_OK ? daily_count(context, command, DAILY_WITHHOLDINGS, 1) : code;
}

enum conclave_code text_apply_withhold(struct machine_context *context,
                                       const struct command *command)
{
    struct text_withhold_body body = {0};
    struct withholding_counts counts = {0};
    TRY(check_power(context, command));
    TRY(body_decode(context, command, &body));
    TRY(check_body(context, &body));
    TRY(withholding_counts(context->transaction, &counts));
    if (has_constitution(context) && command->enactment == NULL) {
        TRY(limit_officer(context, command, body.digests));
    }
    const struct withholding withholding = {
        .time_ms = context->head.time_ms,
        .by = by_hand(command),
        .proposal = command->enactment == NULL ? slice_of("", 0) : command->enactment->proposal,
        .of = or_empty(body.of),
        .ground = body.ground,
        .reason = or_empty(body.reason),
        .digests = body.digests};
    counts.latest++;
    counts.in_force++;
    TRY(save(context, counts.latest, &withholding, &counts));
    context_set_result(context, "withholding", counts.latest);
    const struct text_withheld_event event = {
        .withholding = counts.latest, .ground = body.ground, .by = withholding.by};
    return event_emit(context, "text.withheld", &event);
}

/* Records that a vote wants these texts shown, whatever officers have withheld or will withhold. */
static enum conclave_code protect(struct machine_context *context, uint32_t number,
                                  struct slice digests)
{
    for (size_t at = 0; at < digests.size; at += SHA256_BYTES) {
        struct key key;
        key_of_digest(&key, KEY_RESTORED, digests.data + at);
        TRY(store_put_u32(context->transaction, &key, number));
    }
    return CONCLAVE_OK;
}

static enum conclave_code restore(struct machine_context *context, const struct command *command,
                                  uint32_t number, struct withholding *withholding,
                                  struct withholding_counts *counts)
{
    bool has_ended = withholding->restored_ms != 0;
    if (command->enactment != NULL) {
        TRY(protect(context, number, withholding->digests));
        if (has_ended) {
            return CONCLAVE_OK;
        }
    } else if (has_ended) {
        return refuse(context, REFUSAL_WITHHOLDING_ENDED, .got = number);
    } else if (withholding->proposal.size > 0) {
        return refuse(context, REFUSAL_WITHHOLDING_VOTED, .got = number,
                      .proposal = withholding->proposal);
    }
    withholding->restored_ms = context->head.time_ms > 0 ? context->head.time_ms : 1;
    counts->in_force--;
    const struct text_restored_event event = {.withholding = number, .by = by_hand(command)};
    TRY(save(context, number, withholding, counts));
    return event_emit(context, "text.restored", &event);
}

enum conclave_code text_apply_restore(struct machine_context *context,
                                      const struct command *command)
{
    struct text_restore_body body = {0};
    struct withholding_counts counts = {0};
    TRY(check_power(context, command));
    TRY(body_decode(context, command, &body));
    TRY(withholding_counts(context->transaction, &counts));
    if (body.withholding == 0 || body.withholding > counts.latest) {
        return refuse(context, REFUSAL_WITHHOLDING_UNKNOWN, .got = body.withholding,
                      .count = counts.latest);
    }
    struct key key;
    struct slice value = {0};
    struct buffer copy; /* of the record, because writes end the store's slices */
    struct withholding withholding;
    buffer_init(&copy, KV_VALUE_BYTES);
    key_of_u32(&key, KEY_WITHHOLDING, (uint32_t)body.withholding);
    enum conclave_code code = store_get_known(context->transaction, &key, &value);
    if (code == CONCLAVE_OK) {
        buffer_append(&copy, value.data, value.size);
        code = copy.status == CONCLAVE_OK ? decode(buffer_slice(&copy), &withholding)
                                          : store_buffer_failure(&copy);
    }
    if (code == CONCLAVE_OK) {
        code = restore(context, command, (uint32_t)body.withholding, &withholding, &counts);
    }
    buffer_close(&copy);
    return code;
}
