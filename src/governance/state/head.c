/* See head.h. */
#include "governance/state/head.h"

#include "common/base/state_version.h"

/* Fields of later state machine versions are appended only from that version on. So under version 2
 * the record has the same bytes as in releases that know only version 2. */
#define HEAD_VERSION 1u

enum conclave_code head_load(struct kv_transaction *transaction, struct machine_head *head)
{
    struct key key;
    key_begin(&key, KEY_HEAD);
    struct slice value;
    *head = (struct machine_head){.state_version = STATE_VERSION_2};
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    head->state_version = decode_u32(&decoder);
    if (version != HEAD_VERSION || head->state_version < STATE_VERSION_2) {
        return CONCLAVE_CORRUPT;
    }
    if (head->state_version > STATE_VERSION_MAX) {
        return CONCLAVE_BAD_VERSION;
    }
    head->time_ms = decode_u64(&decoder);
    head->members = decode_u32(&decoder);
    head->proposals = decode_u32(&decoder);
    head->polls = decode_u32(&decoder);
    head->class_sets = decode_u32(&decoder);
    head->open_polls = decode_u32(&decoder);
    head->active_chairs = decode_u32(&decoder);
    head->ballots = decode_u64(&decoder);
    head->commands = decode_u64(&decoder);
    head->refused = decode_u64(&decoder);
    head->replies_dropped = decode_u64(&decoder);
    if (head->state_version >= STATE_VERSION_3) {
        head->internal_commands = decode_u64(&decoder);
        head->internal_commands_ignored = decode_u64(&decoder);
    }
    head->stamp_ms = head->time_ms;
    if (head->state_version >= STATE_VERSION_4) {
        head->offset_ms = decode_u64(&decoder);
        head->epoch_until_ms = decode_u64(&decoder);
        decode_bytes(&decoder, head->epoch, sizeof head->epoch);
        head->member_changes = decode_u64(&decoder);
        head->stamp_ms += head->offset_ms;
    }
    if (head->state_version >= STATE_VERSION_5) {
        head->checks_ballots = decode_u8(&decoder) != 0;
        head->constitution = decode_u32(&decoder);
    }
    if (head->state_version >= STATE_VERSION_7) {
        head->awaits_pulse = decode_u8(&decoder) != 0;
        head->silences = decode_u32(&decoder);
        head->may_have_departures = decode_u8(&decoder) != 0;
    }
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code head_save(struct machine_context *context)
{
    const struct machine_head *head = &context->head;
    struct buffer *record = record_begin(context, HEAD_VERSION);
    encode_u32(record, head->state_version);
    encode_u64(record, head->time_ms);
    encode_u32(record, head->members);
    encode_u32(record, head->proposals);
    encode_u32(record, head->polls);
    encode_u32(record, head->class_sets);
    encode_u32(record, head->open_polls);
    encode_u32(record, head->active_chairs);
    encode_u64(record, head->ballots);
    encode_u64(record, head->commands);
    encode_u64(record, head->refused);
    encode_u64(record, head->replies_dropped);
    if (head->state_version >= STATE_VERSION_3) {
        encode_u64(record, head->internal_commands);
        encode_u64(record, head->internal_commands_ignored);
    }
    if (head->state_version >= STATE_VERSION_4) {
        encode_u64(record, head->offset_ms);
        encode_u64(record, head->epoch_until_ms);
        encode_bytes(record, head->epoch, sizeof head->epoch);
        encode_u64(record, head->member_changes);
    }
    if (head->state_version >= STATE_VERSION_5) {
        encode_u8(record, head->checks_ballots ? 1 : 0);
        encode_u32(record, head->constitution);
    }
    if (head->state_version >= STATE_VERSION_7) {
        encode_u8(record, head->awaits_pulse ? 1 : 0);
        encode_u32(record, head->silences);
        encode_u8(record, head->may_have_departures ? 1 : 0);
    }
    struct key key;
    key_begin(&key, KEY_HEAD);
    return store_put(context->transaction, &key, record);
}

enum conclave_code head_state_version(struct kv_transaction *transaction, uint32_t *version)
{
    ASSERT(version != NULL);
    struct machine_head head;
    enum conclave_code code = head_load(transaction, &head);
    *version = head.state_version;
    return code;
}
