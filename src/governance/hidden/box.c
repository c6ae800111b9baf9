/* See box.h. */
#include "governance/hidden/box.h"

#include "common/schema/schema.h"

#define BOX_VERSION 1u

/* The ciphertext is the rest of the record. */
#define BOX_BALLOT(FIELD)     \
    FIELD(U8, number)         \
    FIELD(U32, count)         \
    FIELD(U64, index)         \
    FIELD(U32, position)      \
    FIELD(U64, time_ms)       \
    FIELD(U64, claimed_at_ms) \
    FIELD(U8, kind)           \
    FIELD(SLICE, model)
RECORD_FUNCTIONS(box_ballot, BOX_BALLOT)

enum conclave_code box_decode(struct slice record, struct box_ballot *ballot)
{
    struct decoder decoder = decoder_of(record);
    uint8_t version = decode_u8(&decoder);
    box_ballot_decode(&decoder, ballot);
    if (decoder.failed || version != BOX_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    ballot->hidden = decode_view(&decoder, record.size - decoder.offset);
    return CONCLAVE_OK;
}

enum conclave_code box_load(struct kv_transaction *transaction, uint32_t poll, uint32_t member,
                            struct box_ballot *ballot)
{
    struct key key;
    struct slice value;
    key_of_u32_u32(&key, KEY_HIDDEN_BOX, poll, member);
    TRY(store_get(transaction, &key, &value));
    return box_decode(value, ballot);
}

enum conclave_code box_save(struct machine_context *context, uint32_t poll, uint32_t member,
                            const struct box_ballot *ballot)
{
    struct buffer *record = record_begin(context, BOX_VERSION);
    box_ballot_encode(record, ballot);
    encode_bytes(record, ballot->hidden.data, ballot->hidden.size);
    struct key key;
    key_of_u32_u32(&key, KEY_HIDDEN_BOX, poll, member);
    return store_put(context->transaction, &key, record);
}

enum conclave_code box_remove(struct kv_transaction *transaction, uint32_t poll, uint32_t member)
{
    struct key key;
    key_of_u32_u32(&key, KEY_HIDDEN_BOX, poll, member);
    return store_remove(transaction, &key);
}

void box_begin_ballot(const struct box_ballot *boxed, const struct poll *poll,
                      struct ballot *ballot)
{
    ballot->index = boxed->index;
    ballot->position = boxed->position;
    ballot->time_ms = boxed->time_ms;
    ballot->number = boxed->count;
    ballot->has_claimed = boxed->claimed_at_ms != SCHEMA_ABSENT;
    ballot->claimed_at_ms = ballot->has_claimed ? boxed->claimed_at_ms : 0;
    ballot->answer_count = poll->question_count;
    memset(ballot->answers, 0, poll->question_count * sizeof ballot->answers[0]);
    memset(ballot->options, 0, poll->question_count * sizeof ballot->options[0]);
}

void box_scan(struct scan *scan, uint32_t poll, uint32_t after)
{
    struct key key;
    key_of_u32(&key, KEY_HIDDEN_BOX, poll);
    scan_begin(scan, &key);
    key_u32(&key, after);
    scan_after(scan, &key);
}

enum conclave_code box_next(struct kv_transaction *transaction, struct scan *scan, uint32_t *member,
                            struct box_ballot *ballot)
{
    struct slice rest;
    struct slice value;
    TRY(scan_next(transaction, scan, &rest, &value));
    if (rest.size != sizeof *member) {
        return CONCLAVE_CORRUPT;
    }
    *member = load_be32(rest.data);
    return ballot == NULL ? CONCLAVE_OK : box_decode(value, ballot);
}

enum conclave_code box_is_empty(struct kv_transaction *transaction, uint32_t poll, bool *empty)
{
    struct scan scan;
    uint32_t member;
    box_scan(&scan, poll, 0);
    enum conclave_code code = box_next(transaction, &scan, &member, NULL);
    *empty = code == CONCLAVE_NOT_FOUND;
    return *empty ? CONCLAVE_OK : code;
}

enum conclave_code box_make_void(struct machine_context *context, struct poll *poll,
                                 const struct roll_voter *voter, enum refusal_reason reason)
{
    struct key key;
    poll->hidden.void_count++;
    poll->dirty = true;
    key_of_u32_u32(&key, KEY_HIDDEN_VOID, poll->number, voter->member);
    TRY(kv_put(context->transaction, key_slice(&key), slice_of_text(refusal_name(reason))));
    if (poll->hidden.round > 1) {
        return CONCLAVE_OK;
    }
    TRY(ballot_count_voter(context, poll, voter, false));
    key_of_u32_u32(&key, KEY_BALLOT, poll->number, voter->member);
    return store_remove(context->transaction, &key);
}

enum conclave_code box_load_void(struct kv_transaction *transaction, uint32_t poll, uint32_t member,
                                 struct slice *name)
{
    struct key key;
    key_of_u32_u32(&key, KEY_HIDDEN_VOID, poll, member);
    enum conclave_code code = store_get(transaction, &key, name);
    if (code == CONCLAVE_NOT_FOUND) {
        *name = slice_of("", 0);
        return CONCLAVE_OK;
    }
    return code;
}
