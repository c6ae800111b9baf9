/* See outage.h. */
#include "governance/state/outage.h"

#include "governance/state/cluster_record.h"

#define OUTAGE_VERSION 1u

#define OUTAGE_RECORD(FIELD) \
    FIELD(U64, index)        \
    FIELD(U32, notice)       \
    FIELD(U64, from_ms)      \
    FIELD(U64, until_ms)     \
    FIELD(U32, trustees)
RECORD_FUNCTIONS(outage, OUTAGE_RECORD)

enum conclave_code outage_save(struct machine_context *context, const struct outage *outage)
{
    struct key key;
    key_of_u64(&key, KEY_RESTORE, outage->index);
    outage_encode(record_begin(context, OUTAGE_VERSION), outage);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code outage_after(struct kv_transaction *transaction, uint64_t index,
                                struct outage *outage)
{
    struct key key;
    struct scan scan;
    struct slice value;
    *outage = (struct outage){0};
    key_begin(&key, KEY_RESTORE);
    scan_begin(&scan, &key);
    key_u64(&key, index);
    scan_after(&scan, &key);
    enum conclave_code code = scan_next(transaction, &scan, NULL, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return outage_unpack(value, OUTAGE_VERSION, outage);
}

enum conclave_code outage_latest(struct kv_transaction *transaction, struct outage *outage)
{
    struct restore_record restore;
    *outage = (struct outage){0};
    enum conclave_code code = restore_load(transaction, &restore);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return outage_after(transaction, restore.index - 1, outage);
}

enum conclave_code outage_write(const struct query *query, const struct outage *outage,
                                struct buffer *buffer)
{
    uint64_t until_ms = outage->until_ms;
    if (until_ms == 0) {
        TRY(query_now(query, &until_ms));
    }
    pair_u64(buffer, "lost_from", outage->from_ms);
    pair_u64(buffer, "lost_until", until_ms);
    return CONCLAVE_OK;
}
