/* See carried_by.h. */
#include "governance/closing/carried_by.h"

#include "governance/state/store.h"

#define CARRIED_BY_VERSION 1u
#define CARRIERS_VERSION   1u
#define CHUNK_VOTERS       1024u
#define VOTER_BYTES        8u /* two u32: the member, and its delegate or the reason for none */

/* The field for the delegate's number can hold a reason instead: a value above this encodes why the
 * vote was lost (enum carry_result). */
#define FIRST_REASON (UINT32_MAX - 7u)
static_assert(CARRY_RESULTS <= 8u, "each reason has a stored value");
static_assert(LIMIT_MEMBERS < FIRST_REASON, "reasons and member numbers differ");

/* Makes the key of the poll's list of delegates with the most votes. It has the member number 0,
 * which no member has. The poll's other CARRIED_BY records have the number of their first voter. */
static void carriers_key(struct key *key, uint32_t poll)
{
    key_of_u32_u32(key, KEY_CARRIED_BY, poll, 0);
}

/* --- Carriers --- */

static bool carries_more(const struct carrier *one, const struct carrier *other)
{
    if (one->weight != other->weight) {
        return one->weight > other->weight;
    }
    return one->heads != other->heads ? one->heads > other->heads : one->member < other->member;
}

/* Inserts a delegate into the list, which is sorted by carried weight. Drops the last one if the
 * list is full. */
static void insert(struct carrier *carriers, uint32_t *count, const struct carrier *carrier)
{
    if (*count == CARRIERS_MAX && !carries_more(carrier, &carriers[CARRIERS_MAX - 1])) {
        return;
    }
    uint32_t at = *count < CARRIERS_MAX ? (*count)++ : CARRIERS_MAX - 1;
    for (; at > 0 && carries_more(carrier, &carriers[at - 1]); at--) {
        carriers[at] = carriers[at - 1];
    }
    carriers[at] = *carrier;
}

static enum conclave_code save_carriers(struct machine_context *context, const struct poll *poll,
                                        const struct closing *closing)
{
    struct carrier carriers[CARRIERS_MAX];
    uint32_t count = 0;
    for (uint32_t i = 0; i < closing->voter_count; i++) {
        const struct closing_line *line = &closing->lines[i];
        if (line->heads > 0) {
            insert(carriers, &count,
                   &(const struct carrier){.member = closing->voters[i].member,
                                           .heads = line->heads,
                                           .weight = line->carries});
        }
    }
    struct buffer *record = record_begin(context, CARRIERS_VERSION);
    encode_u8(record, (uint8_t)count);
    for (uint32_t i = 0; i < count; i++) {
        encode_u32(record, carriers[i].member);
        encode_u32(record, carriers[i].heads);
        encode_u64(record, carriers[i].weight);
    }
    struct key key;
    carriers_key(&key, poll->number);
    return store_put(context->transaction, &key, record);
}

enum conclave_code carriers_load(struct kv_transaction *transaction, uint32_t poll,
                                 struct carrier carriers[CARRIERS_MAX], uint32_t *count)
{
    struct key key;
    struct slice value;
    carriers_key(&key, poll);
    TRY(store_get_known(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    *count = decode_u8(&decoder);
    if (*count > CARRIERS_MAX) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < *count; i++) {
        carriers[i].member = decode_u32(&decoder);
        carriers[i].heads = decode_u32(&decoder);
        carriers[i].weight = decode_u64(&decoder);
    }
    return decoder_done(&decoder) && version == CARRIERS_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

/* --- Voters --- */

static enum conclave_code save_chunk(struct machine_context *context, const struct poll *poll,
                                     uint32_t first_member)
{
    struct key key;
    key_of_u32_u32(&key, KEY_CARRIED_BY, poll->number, first_member);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code carried_by_save(struct machine_context *context, const struct poll *poll,
                                   const struct closing *closing)
{
    TRY(save_carriers(context, poll, closing));
    uint32_t in_chunk = 0;
    uint32_t first_member = 0;
    struct buffer *record = NULL;
    for (uint32_t i = 0; i < closing->voter_count; i++) {
        const struct closing_line *line = &closing->lines[i];
        uint32_t member = closing->voters[i].member;
        if (line->result == CARRY_NOT_ASKED) {
            continue;
        }
        if (in_chunk == 0) {
            record = record_begin(context, CARRIED_BY_VERSION);
            first_member = member;
        }
        encode_u32(record, member);
        encode_u32(record, line->result == CARRY_DONE ? closing->voters[line->delegate].member
                                                      : FIRST_REASON + line->result);
        if (++in_chunk == CHUNK_VOTERS) {
            TRY(save_chunk(context, poll, first_member));
            in_chunk = 0;
        }
    }
    return in_chunk > 0 ? save_chunk(context, poll, first_member) : CONCLAVE_OK;
}

/* Finds the last chunk that begins at or before the member. */
static enum conclave_code find_chunk(struct kv_transaction *transaction, uint32_t poll,
                                     uint32_t member, struct slice *value)
{
    struct key before;
    struct key prefix;
    struct slice key;
    key_of_u32_u32(&before, KEY_CARRIED_BY, poll, member);
    key_u8(&before, 0);
    key_of_u32(&prefix, KEY_CARRIED_BY, poll);
    TRY(kv_seek_last(transaction, key_slice(&before), &key, value));
    bool is_voters = key_starts(key, &prefix) && key.size == prefix.size + sizeof(uint32_t) &&
                     load_be32(key.data + prefix.size) != 0;
    return is_voters ? CONCLAVE_OK : CONCLAVE_NOT_FOUND;
}

enum conclave_code carried_by_find(struct kv_transaction *transaction, uint32_t poll,
                                   uint32_t member, struct carried_by *carried)
{
    struct slice value;
    TRY(find_chunk(transaction, poll, member, &value));
    if (value.size < 1 || value.data[0] != CARRIED_BY_VERSION ||
        (value.size - 1) % VOTER_BYTES != 0) {
        return CONCLAVE_CORRUPT;
    }
    for (size_t offset = 1; offset < value.size; offset += VOTER_BYTES) {
        uint32_t by = load_be32(value.data + offset + 4);
        if (load_be32(value.data + offset) != member) {
            continue;
        }
        *carried = (struct carried_by){
            .member = member,
            .delegate = by < FIRST_REASON ? by : 0,
            .result = by < FIRST_REASON ? CARRY_DONE : (enum carry_result)(by - FIRST_REASON)};
        return carried->result < CARRY_RESULTS ? CONCLAVE_OK : CONCLAVE_CORRUPT;
    }
    return CONCLAVE_NOT_FOUND;
}
