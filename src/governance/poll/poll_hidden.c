/* See poll_hidden.h. */
#include "governance/poll/poll_hidden.h"

#include "governance/poll/poll.h"

#define HIDDEN_VERSION 1u

#define COMMON(FIELD)                 \
    FIELD(ENUM, hiding.mode)          \
    FIELD(U32, hiding.least)          \
    FIELD(U64, hiding.open_within_ms) \
    FIELD(U64, hiding.second_for_ms)  \
    FIELD(U32, trustees.count)        \
    FIELD(ENUM, phase)                \
    FIELD(U32, round)                 \
    FIELD(U64, ready_at_ms)           \
    FIELD(BYTES, key)                 \
    FIELD(U32, void_count)            \
    FIELD(U8, answered)               \
    FIELD(U8, counted)                \
    FIELD(U64, closed_at_ms)          \
    FIELD(U64, open_by_ms)            \
    FIELD(U8, closer_size)            \
    FIELD(U32, secret_count)          \
    FIELD(U32, revisions)             \
    FIELD(U32, ballot_bytes)          \
    FIELD(BYTES, mixed)               \
    FIELD(U8, decrypted)              \
    FIELD(U32, step_count)            \
    FIELD(U32, result_step)           \
    FIELD(U32, illegal)
RECORD_FUNCTIONS(poll_hidden, COMMON)

const char *poll_phase_name(enum poll_phase phase)
{
    static const char *const names[] = {"preparing", "open", "opening", "ended"};
    ASSERT(phase >= PHASE_PREPARING && phase <= PHASE_ENDED);
    return names[phase - PHASE_PREPARING];
}

uint32_t poll_hidden_place(const struct poll_hidden *hidden, uint32_t member)
{
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        if (hidden->trustees.members[i] == member) {
            return i;
        }
    }
    return UINT32_MAX;
}

static bool stores_share(const struct poll_hidden *hidden, uint32_t place)
{
    return hidden->hiding.mode == HIDING_SEALED && !poll_hidden_has_secret(hidden) &&
           (hidden->answered >> place & 1u) != 0;
}

enum conclave_code poll_hidden_save(struct machine_context *context, const struct poll *poll)
{
    const struct poll_hidden *hidden = &poll->hidden;
    struct buffer *record = record_begin(context, HIDDEN_VERSION);
    poll_hidden_encode(record, hidden);
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        encode_u32(record, hidden->trustees.members[i]);
        if (stores_share(hidden, i)) {
            encode_bytes(record, hidden->shares[i], HIDDEN_WORD_BYTES);
        }
    }
    encode_bytes(record, hidden->closer, hidden->closer_size);
    encode_bytes(record, hidden->secrets, (size_t)hidden->secret_count * HIDDEN_WORD_BYTES);
    encode_bytes(record, hidden->box_keys, hidden->secret_count * sizeof hidden->box_keys[0]);
    uint32_t questions = hidden->round > 1 ? poll->question_count : 0;
    encode_u8(record, (uint8_t)questions);
    for (uint32_t i = 0; i < questions; i++) {
        encode_u32(record, hidden->changed[i]);
    }
    struct key key;
    key_of_id(&key, KEY_HIDDEN, poll->id);
    return store_put(context->transaction, &key, record);
}

static bool in_range(const struct poll_hidden *hidden)
{
    return (hidden->hiding.mode == HIDING_SEALED || hidden->hiding.mode == HIDING_SECRET) &&
           hidden->trustees.count <= LIMIT_TRUSTEES && hidden->phase >= PHASE_PREPARING &&
           hidden->phase <= PHASE_ENDED && hidden->round >= 1 && hidden->round <= HIDDEN_ROUNDS &&
           hidden->closer_size <= LIMIT_ID_BYTES && hidden->secret_count <= hidden->round;
}

static bool decode(struct slice record, struct poll_hidden *hidden)
{
    struct decoder decoder = decoder_of(record);
    uint8_t version = decode_u8(&decoder);
    *hidden = (struct poll_hidden){0};
    poll_hidden_decode(&decoder, hidden);
    if (version != HIDDEN_VERSION || !in_range(hidden)) {
        return false;
    }
    for (uint32_t i = 0; i < hidden->trustees.count; i++) {
        hidden->trustees.members[i] = decode_u32(&decoder);
        if (stores_share(hidden, i)) {
            decode_bytes(&decoder, hidden->shares[i], HIDDEN_WORD_BYTES);
        }
    }
    decode_bytes(&decoder, hidden->closer, hidden->closer_size);
    decode_bytes(&decoder, hidden->secrets, (size_t)hidden->secret_count * HIDDEN_WORD_BYTES);
    decode_bytes(&decoder, hidden->box_keys, hidden->secret_count * sizeof hidden->box_keys[0]);
    uint32_t questions = decode_u8(&decoder);
    for (uint32_t i = 0; i < questions && i < LIMIT_QUESTIONS; i++) {
        hidden->changed[i] = decode_u32(&decoder);
    }
    return decoder_done(&decoder);
}

enum conclave_code poll_hidden_load(struct kv_transaction *transaction, struct slice id,
                                    struct poll_hidden *hidden)
{
    struct key key;
    struct slice value;
    if (id.size == 0 || id.size > LIMIT_ID_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    key_of_id(&key, KEY_HIDDEN, id);
    TRY(store_get(transaction, &key, &value));
    return decode(value, hidden) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}
