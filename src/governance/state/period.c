/* See period.h. */
#include "governance/state/period.h"

#include "common/base/numbers.h"

#define PERIOD_VERSION 1u

/* A record that an outage of the gateways has touched, and which has the fields for that. */
constexpr uint8_t PERIOD_VERSION_GATEWAYS = 2;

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
    struct decoder decoder = decoder_of(value);
    const uint8_t version = decode_u8(&decoder);
    period_record_decode(&decoder, record);
    if (version == PERIOD_VERSION_GATEWAYS) {
        record->gateways_ms = decode_u64(&decoder);
        record->counted_ms = decode_u64(&decoder);
    } else if (version != PERIOD_VERSION) {
        return CONCLAVE_CORRUPT;
    }
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code period_save(struct machine_context *context, const struct period *period,
                               const struct period_record *record)
{
    struct key key;
    period_key(&key, period);
    const bool has_gateways = record->gateways_ms != 0 || record->counted_ms != 0;
    struct buffer *value =
        record_begin(context, has_gateways ? PERIOD_VERSION_GATEWAYS : PERIOD_VERSION);
    period_record_encode(value, record);
    if (has_gateways) {
        encode_u64(value, record->gateways_ms);
        encode_u64(value, record->counted_ms);
    }
    return store_put(context->transaction, &key, value);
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
    if (record->gateways_ms > 0) {
        pair_u64(buffer, "gateways_ms", record->gateways_ms);
    }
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

static uint64_t minus_or_zero(uint64_t value, uint64_t less)
{
    return value > less ? value - less : 0;
}

/* Returns the length that the period would have without outages. */
static uint64_t own_length_ms(const struct period *period, const struct period_record *record,
                              uint64_t end_ms)
{
    if (period->length_ms != 0) {
        return period->length_ms;
    }
    return minus_or_zero(end_ms, period->since_ms + record->added_ms);
}

/* Returns from when the period has lost time that it has not got back, if the gateways are down
 * since `down_ms`. */
static uint64_t uncounted_since_ms(uint64_t down_ms, const struct period *period,
                                   const struct period_record *record, uint64_t end_ms)
{
    uint64_t since_ms = period->since_ms;
    if (period->length_ms != 0) {
        since_ms = minus_or_zero(end_ms, period->length_ms + record->added_ms);
    }
    return max_u64(down_ms, max_u64(since_ms, record->counted_ms));
}

/* Returns whether the uncounted part of an outage of the gateways is material for the period. */
static bool gateways_reach(const struct gap *gap, const struct period *period,
                           const struct period_record *record, uint64_t end_ms)
{
    const uint64_t from_ms = uncounted_since_ms(gap->from_ms, period, record, end_ms);
    if (gap->until_ms - gap->from_ms < GAP_LEAST_MS || from_ms >= min_u64(gap->until_ms, end_ms)) {
        return false;
    }
    return period->must_follow || (end_ms - from_ms - 1) / GAP_PART < gap->until_ms - from_ms;
}

/* Records the uncounted part of an outage of the gateways, and returns the period's new end. */
static uint64_t make_up_for_gateways(const struct gap *gap, const struct period *period,
                                     uint64_t end_ms, struct period_record *record)
{
    const uint64_t from_ms = uncounted_since_ms(gap->from_ms, period, record, end_ms);
    ASSERT(from_ms < end_ms && from_ms < gap->until_ms && record->added_ms <= ADDED_MAX_MS);
    const uint64_t left_ms = end_ms - from_ms;
    if (record->counted_ms <= gap->from_ms) {
        record->outages++;
    }
    record->lost_ms += min_u64(gap->until_ms - from_ms, left_ms);
    record->counted_ms = gap->until_ms;

    /* The notice grows with the outage, so a deadline that was near moves only a few times. */
    const uint64_t notice_ms = min_u64(gap->until_ms - gap->from_ms, period->notice_ms);
    const uint64_t wanted_ms = gap->until_ms + max_u64(left_ms, notice_ms) - end_ms;
    /* One host is enough to stop the gateways, and the other members can still vote meanwhile. So
     * all such outages together may only double a period. */
    const uint64_t allowed_ms =
        min_u64(minus_or_zero(own_length_ms(period, record, end_ms), record->gateways_ms),
                ADDED_MAX_MS - record->added_ms);
    const uint64_t added_ms = min_u64(wanted_ms, allowed_ms);
    if (end_ms + added_ms <= gap->until_ms) {
        return end_ms; /* even the latest end that it may get has passed */
    }
    record->gateways_ms += added_ms;
    record->added_ms += added_ms;
    return end_ms + added_ms;
}

/* Records an outage of the nodes, and returns the period's new end. */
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
    if (gap->gateways_down_ms != 0) { /* or the gateways' outage would give this time again */
        record->counted_ms = length_ms +
                             uncounted_since_ms(gap->gateways_down_ms, period, record, end_ms);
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
    record->gateways_ms = min_u64(record->gateways_ms, record->added_ms);
    record->counted_ms = min_u64(record->counted_ms, gap->until_ms);
    return end_ms - ahead_ms;
}

enum conclave_code period_follow(struct machine_context *context, const struct gap *gap,
                                 const struct period *period, uint64_t *end_ms, bool *is_hit)
{
    struct period_record record;
    /* A period that an earlier entry has seen end stays over. */
    if (gap->of_gateways ? *end_ms <= context->gap_from_ms
                         : *end_ms <= gap->from_ms || !gap_reaches(gap, *end_ms)) {
        return CONCLAVE_OK;
    }
    TRY(period_load(context->transaction, period, &record));
    /* After a timer was set aside, a period can have two timers, and so be found twice. */
    if (record.index == context->index ||
        (gap->is_correction && record.moved_ms <= gap->until_ms) ||
        (gap->of_gateways && !gateways_reach(gap, period, &record, *end_ms))) {
        return CONCLAVE_OK;
    }
    uint64_t new_end_ms;
    if (gap->is_correction) {
        new_end_ms = take_back(gap, *end_ms, &record);
    } else if (gap->of_gateways) {
        new_end_ms = make_up_for_gateways(gap, period, *end_ms, &record);
    } else {
        new_end_ms = give_back(gap, period, *end_ms, &record);
    }
    if (new_end_ms != *end_ms) {
        record.moves++;
        record.moved_ms = gap->until_ms;
    }
    record.index = context->index;
    *end_ms = new_end_ms;
    *is_hit = true;
    return period_save(context, period, &record);
}
