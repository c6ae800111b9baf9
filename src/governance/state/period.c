/* See period.h. */
#include "governance/state/period.h"

#include "common/base/numbers.h"

#define PERIOD_VERSION 1u

/* Whoever can stop the servers can prolong a period. So in all, it gets at most BEYOND_MAX_MS more
 * than it had left, and ends at most ADDED_MAX_MS later. The number of outages has no limit,
 * because the first outage past such a limit would decide the vote. */
#define BEYOND_MAX_MS (2 * PERIOD_NOTICE_MS)
#define ADDED_MAX_MS  (366 * PERIOD_NOTICE_MS)

#define PERIOD_RECORD(FIELD) \
    FIELD(U32, outages)      \
    FIELD(U32, moves)        \
    FIELD(U64, lost_ms)      \
    FIELD(U64, added_ms)     \
    FIELD(U64, beyond_ms)    \
    FIELD(U64, moved_ms)     \
    FIELD(U64, index)
RECORD_FUNCTIONS(period_record, PERIOD_RECORD)

/* --- The record --- */

static void period_key(struct key *key, const struct period *period)
{
    key_begin(key, KEY_PERIOD);
    key_u8(key, (uint8_t)period->kind);
    key_u32(key, period->number);
    key_u64(key, period->instance);
}

enum conclave_code period_load(struct kv_transaction *transaction, const struct period *period,
                               struct period_record *record)
{
    struct key key;
    struct slice value;
    *record = (struct period_record){0};
    period_key(&key, period);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return period_record_unpack(value, PERIOD_VERSION, record);
}

enum conclave_code period_save(struct machine_context *context, const struct period *period,
                               const struct period_record *record)
{
    struct key key;
    period_key(&key, period);
    period_record_encode(record_begin(context, PERIOD_VERSION), record);
    return store_put(context->transaction, &key, &context->record);
}

void period_write(struct buffer *buffer, const struct period_record *record)
{
    if (record->outages == 0) {
        return;
    }
    codec_write_text(buffer, "outages");
    struct codec_map map = codec_map_begin(buffer);
    pair_u64(buffer, "count", record->outages);
    pair_u64(buffer, "lost_ms", record->lost_ms);
    pair_u64(buffer, "added_ms", record->added_ms);
    codec_map_end(map);
}

/* --- The rule --- */

bool gap_reaches(const struct gap *gap, uint64_t end_ms)
{
    if (gap->is_correction) {
        return true;
    }
    ASSERT(gap->from_ms <= gap->until_ms);
    uint64_t length_ms = gap->until_ms - gap->from_ms;
    /* Dividing cannot overflow. The test is `left <= GAP_PART * length`. */
    return length_ms >= GAP_LEAST_MS &&
           (end_ms <= gap->from_ms || (end_ms - gap->from_ms - 1) / GAP_PART < length_ms);
}

/* Records an outage, and returns the period's new end. */
static uint64_t give_back(const struct gap *gap, const struct period *period, uint64_t end_ms,
                          struct period_record *record)
{
    ASSERT(end_ms > gap->from_ms && record->added_ms <= ADDED_MAX_MS);
    uint64_t length_ms = gap->until_ms - gap->from_ms;
    uint64_t left_ms = end_ms - gap->from_ms;
    record->outages++;
    record->lost_ms += min_u64(length_ms, left_ms);
    if (period->stays) {
        return end_ms;
    }
    /* If little time was left, members first need time to learn that the cluster is back. */
    uint64_t notice_ms = min_u64(length_ms, period->notice_ms);
    uint64_t beyond_ms = 0;
    if (notice_ms > left_ms) {
        beyond_ms = min_u64(notice_ms - left_ms, BEYOND_MAX_MS - record->beyond_ms);
    }
    uint64_t added_ms = min_u64(length_ms + beyond_ms, ADDED_MAX_MS - record->added_ms);
    if (end_ms + added_ms <= gap->until_ms) {
        return end_ms; /* even the latest end that it may get has passed */
    }
    record->beyond_ms += beyond_ms;
    record->added_ms += added_ms;
    return end_ms + added_ms;
}

/* Takes away what the period got because log time was ahead, and returns its new end. */
static uint64_t take_back(const struct gap *gap, uint64_t end_ms, struct period_record *record)
{
    ASSERT(record->moved_ms > gap->until_ms);
    uint64_t ahead_ms = min_u64(record->moved_ms - gap->until_ms, record->added_ms);
    ahead_ms = min_u64(ahead_ms, end_ms - gap->until_ms);
    record->added_ms -= ahead_ms;
    record->lost_ms = min_u64(record->lost_ms, record->added_ms);
    return end_ms - ahead_ms;
}

enum conclave_code period_follow(struct machine_context *context, const struct gap *gap,
                                 const struct period *period, uint64_t *end_ms, bool *is_hit)
{
    struct period_record record;
    if (*end_ms <= gap->from_ms || !gap_reaches(gap, *end_ms)) {
        return CONCLAVE_OK;
    }
    TRY(period_load(context->transaction, period, &record));
    /* After a timer was set aside, a period can have two timers, and so be found twice. */
    if (record.index == context->index ||
        (gap->is_correction && record.moved_ms <= gap->until_ms)) {
        return CONCLAVE_OK;
    }
    uint64_t new_end_ms = gap->is_correction ? take_back(gap, *end_ms, &record)
                                             : give_back(gap, period, *end_ms, &record);
    if (new_end_ms != *end_ms) {
        record.moves++;
        record.moved_ms = gap->until_ms;
    }
    record.index = context->index;
    *end_ms = new_end_ms;
    *is_hit = true;
    return period_save(context, period, &record);
}
