/* See roll_share.h. */
#include "governance/poll/roll_share.h"

#include "common/auth/auth.h"
#include "common/base/mutant.h"
#include "common/base/state_version.h"

#define SHARED_VERSION 1u

static void encode_texts(struct buffer *buffer, const struct slice *texts, uint32_t count)
{
    encode_u8(buffer, (uint8_t)count);
    for (uint32_t i = 0; i < count; i++) {
        encode_slice(buffer, texts[i]);
    }
}

bool roll_ignores_status(const struct poll *poll)
{
    return poll->imported && poll->electorate.count > 0;
}

/* Makes the key of a roll from the electorate, veto classes and domains, and under a constitution
 * from its version and the recused member. Apart from the members, the roll depends only on these.
 */
static enum conclave_code shared_key(struct machine_context *context, const struct poll *poll,
                                     struct key *key)
{
    uint8_t hash[REPLY_HASH_BYTES];
    struct buffer *record = record_begin(context, SHARED_VERSION);
    labels_encode(record, &poll->electorate);
    encode_texts(record, poll->veto_classes, poll->veto_class_count);
    encode_texts(record, poll->domains, poll->domain_count);
    if (roll_ignores_status(poll)) {
        encode_u8(record, 1);
    }
    if (poll->constitution > 0) {
        encode_u32(record, poll->constitution);
        encode_u32(record, MUTANT(roll_shared_despite_recusal) ? 0 : poll->recused);
    }
    if (poll->constitution > 0 && context->head.state_version >= STATE_VERSION_6) {
        encode_u8(record, STATE_VERSION_6); /* earlier rolls judged each group on its own */
    }
    if (record->status == CONCLAVE_OK) {
        auth_sha256(buffer_slice(record), hash);
        key_of_id(key, KEY_ROLL_SHARED, slice_of(hash, sizeof hash));
    }
    return record->status;
}

/* The first fields of a ROLL_SHARED record. The member counts of each veto class and domain
 * follow. */
struct shared_roll {
    uint64_t member_changes; /* head.member_changes when the roll was frozen */
    uint32_t roll;
    uint64_t heads;
    uint64_t weight;
};

#define SHARED_ROLL(FIELD)     \
    FIELD(U64, member_changes) \
    FIELD(U32, roll)           \
    FIELD(U64, heads)          \
    FIELD(U64, weight)
RECORD_FUNCTIONS(shared_roll, SHARED_ROLL)

static void encode_heads(struct buffer *buffer, const uint64_t *heads, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        encode_u64(buffer, heads[i]);
    }
}

static void decode_heads(struct decoder *decoder, uint64_t *heads, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        heads[i] = decode_u64(decoder);
    }
}

enum conclave_code roll_share_find(struct machine_context *context, struct poll *poll)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_NOT_FOUND;
    }
    struct key key;
    struct slice value;
    TRY(shared_key(context, poll, &key));
    TRY(store_get(context->transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    struct shared_roll shared;
    shared_roll_decode(&decoder, &shared);
    if (shared.member_changes != context->head.member_changes) {
        return version == SHARED_VERSION ? CONCLAVE_NOT_FOUND : CONCLAVE_CORRUPT;
    }
    poll->roll = shared.roll;
    poll->roll_heads = shared.heads;
    poll->roll_weight = shared.weight;
    decode_heads(&decoder, poll->veto_heads, poll->veto_class_count);
    decode_heads(&decoder, poll->expert_heads, poll->domain_count);
    bool whole = decoder_done(&decoder) && version == SHARED_VERSION && poll->roll > 0;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code roll_share_put(struct machine_context *context, const struct poll *poll)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    struct key key;
    TRY(shared_key(context, poll, &key));
    struct buffer *record = record_begin(context, SHARED_VERSION);
    shared_roll_encode(record,
                       &(const struct shared_roll){.member_changes = context->head.member_changes,
                                                   .roll = poll->roll,
                                                   .heads = poll->roll_heads,
                                                   .weight = poll->roll_weight});
    encode_heads(record, poll->veto_heads, poll->veto_class_count);
    encode_heads(record, poll->expert_heads, poll->domain_count);
    return store_put(context->transaction, &key, record);
}
