/* See cluster_record.h. */
#include "governance/state/cluster_record.h"

#define CLUSTER_VERSION   2u
#define RESTORE_VERSION   1u
#define RECOVERED_VERSION 2u /* record version that adds the three numbers of a recovery */

enum conclave_code cluster_load(struct kv_transaction *transaction, struct cluster_record *cluster)
{
    struct key key;
    key_begin(&key, KEY_CLUSTER);
    struct slice value;
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    decode_bytes(&decoder, cluster->id, ENVELOPE_CLUSTER_BYTES);
    cluster->name = decode_slice(&decoder);
    cluster->chair = decode_slice(&decoder);
    cluster->nodes = decode_slice(&decoder);
    cluster->created_ms = decode_u64(&decoder);
    cluster->reads = decode_u8(&decoder);
    bool whole =
        decoder_done(&decoder) && version == CLUSTER_VERSION &&
        (cluster->reads == CLUSTER_READS_PUBLIC || cluster->reads == CLUSTER_READS_MEMBERS);
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code cluster_save(struct machine_context *context,
                                const struct cluster_record *cluster)
{
    struct buffer *record = record_begin(context, CLUSTER_VERSION);
    encode_bytes(record, cluster->id, ENVELOPE_CLUSTER_BYTES);
    encode_slice(record, cluster->name);
    encode_slice(record, cluster->chair);
    encode_slice(record, cluster->nodes);
    encode_u64(record, cluster->created_ms);
    encode_u8(record, (uint8_t)cluster->reads);
    struct key key;
    key_begin(&key, KEY_CLUSTER);
    return store_put(context->transaction, &key, record);
}

enum conclave_code restore_load(struct kv_transaction *transaction, struct restore_record *record)
{
    struct key key;
    struct slice value;
    key_begin(&key, KEY_RESTORE);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    record->index = decode_u64(&decoder);
    record->count = decode_u32(&decoder);
    record->recovered = version == RECOVERED_VERSION;
    if ((version != RESTORE_VERSION && !record->recovered) || record->count < 1 ||
        record->count > GENESIS_FORMER_MAX) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < record->count; i++) {
        decode_bytes(&decoder, record->clusters[i], ENVELOPE_CLUSTER_BYTES);
    }
    if (record->recovered) {
        record->recovered_node = decode_u64(&decoder);
        record->decided_index = decode_u64(&decoder);
        record->signed_leaves = decode_u64(&decoder);
    }
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code restore_save(struct machine_context *context,
                                const struct genesis_former *former)
{
    struct key key;
    struct buffer *record =
        record_begin(context, former->recovered ? RECOVERED_VERSION : RESTORE_VERSION);
    encode_u64(record, context->index);
    encode_u32(record, former->count);
    for (uint32_t i = 0; i < former->count; i++) {
        encode_bytes(record, former->clusters[i], ENVELOPE_CLUSTER_BYTES);
    }
    if (former->recovered) {
        encode_u64(record, former->recovered_node);
        encode_u64(record, former->decided_index);
        encode_u64(record, former->signed_leaves);
    }
    key_begin(&key, KEY_RESTORE);
    return store_put(context->transaction, &key, record);
}
