/* See meeting.h. */
#include "governance/meeting/meeting.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/state/query.h"
#include "governance/state/recent.h"

/* Versions of the stored records. The _LOCAL ones are written only for meetings that have a time
 * zone or exceptions, and _FULL only for those with an origin, a group, `missed_ms` or `set_ms`. */
#define MEETING_VERSION              1u
#define MEETING_VERSION_LOCAL        2u
#define MEETING_VERSION_FULL         3u
#define MEETING_VERSION_LEEWAY       4u /* _FULL, and then `skippable` and `movable_ms` */
#define MEETING_COMING_VERSION       1u
#define MEETING_COMING_VERSION_LOCAL 2u

#define MEETING_FIELDS(FIELD) \
    FIELD(SLICE, title)       \
    FIELD(U64, times.at_ms)   \
    FIELD(U64, times.for_ms)  \
    FIELD(U8, times.repeat)   \
    FIELD(SLICE, place)       \
    FIELD(SLICE, agenda)      \
    FIELD(SLICE, author)      \
    FIELD(U8, status)         \
    FIELD(SLICE, reason)      \
    FIELD(U32, sequence)      \
    FIELD(U64, index)         \
    FIELD(U64, time_ms)       \
    FIELD(U64, changed_ms)
RECORD_FUNCTIONS(meeting, MEETING_FIELDS)

/* The additional fields in a record of MEETING_VERSION_LOCAL. MEETING_VERSION_FULL has them too,
 * and then the origin, the group, `missed_ms` and `set_ms`. */
struct local_times {
    struct meeting_zone zone;
    uint64_t local_ms;
    struct slice exceptions;
};
#define LOCAL_FIELDS(FIELD)    \
    FIELD(SLICE, zone.name)    \
    FIELD(SLICE, zone.offsets) \
    FIELD(U64, local_ms)       \
    FIELD(SLICE, exceptions)
RECORD_FUNCTIONS(local_times, LOCAL_FIELDS)

/* The value in the index MEETING_COMING: the times of the meeting, so that a scan need not read the
 * whole record. MEETING_COMING_VERSION_LOCAL omits the times, because zones and exceptions are
 * large. */
#define TIMES_FIELDS(FIELD) \
    FIELD(U64, at_ms)       \
    FIELD(U64, for_ms)      \
    FIELD(U8, repeat)
RECORD_FUNCTIONS(meeting_times, TIMES_FIELDS)

static const char *const repeat_names[] = {[MEETING_ONCE] = "never",
                                           [MEETING_WEEKLY] = "weekly",
                                           [MEETING_MONTHLY] = "monthly",
                                           [MEETING_QUARTERLY] = "quarterly",
                                           [MEETING_YEARLY] = "yearly",
                                           [MEETING_FORTNIGHTLY] = "fortnightly",
                                           [MEETING_WEEKDAY] = "monthly-weekday",
                                           [MEETING_LAST_WEEKDAY] = "monthly-last-weekday"};

const char *meeting_repeat_name(uint8_t repeat)
{
    ASSERT(repeat >= MEETING_ONCE && repeat < MEETING_REPEAT_END);
    return repeat_names[repeat];
}

uint8_t meeting_repeat_from_name(struct slice name)
{
    for (unsigned repeat = MEETING_ONCE; repeat < MEETING_REPEAT_END; repeat++) {
        if (slice_is_text(name, repeat_names[repeat])) {
            return (uint8_t)repeat;
        }
    }
    return 0;
}

const char *meeting_occurrence_status_name(uint8_t status)
{
    static const char *const names[] = {[OCCURRENCE_REGULAR] = "regular",
                                        [OCCURRENCE_CANCELLED] = "cancelled",
                                        [OCCURRENCE_MOVED] = "moved"};
    ASSERT(status <= OCCURRENCE_MOVED);
    return names[status];
}

/* --- Records --- */

static bool times_valid(const struct meeting_times *times)
{
    return meeting_times_valid(times) &&
           !(times->for_ms == MEETING_ENDLESS_MS && MUTANT(endless_meeting_stored));
}

static bool is_local(const struct meeting_times *times)
{
    return meeting_zone_given(&times->zone) || times->exceptions.size > 0;
}

static uint8_t version_of(const struct meeting *meeting)
{
    if (meeting->origin != MEETING_BY_HAND || meeting->group.size > 0 || meeting->missed_ms != 0 ||
        meeting->set_ms != meeting->changed_ms) {
        return meeting->skippable || meeting->movable_ms > 0 ? MEETING_VERSION_LEEWAY
                                                             : MEETING_VERSION_FULL;
    }
    return is_local(&meeting->times) ? MEETING_VERSION_LOCAL : MEETING_VERSION;
}

static enum conclave_code decode(struct slice value, struct slice id, struct meeting *meeting)
{
    struct decoder decoder = decoder_of(value);
    struct local_times local = {0};
    uint8_t version = decode_u8(&decoder);
    meeting_decode(&decoder, meeting);
    if (version >= MEETING_VERSION_LOCAL) {
        local_times_decode(&decoder, &local);
    }
    meeting->origin = version >= MEETING_VERSION_FULL ? decode_u8(&decoder) : MEETING_BY_HAND;
    meeting->group = version >= MEETING_VERSION_FULL ? decode_slice(&decoder) : (struct slice){0};
    meeting->missed_ms = version >= MEETING_VERSION_FULL ? decode_u64(&decoder) : 0;
    meeting->set_ms = version >= MEETING_VERSION_FULL ? decode_u64(&decoder) : meeting->changed_ms;
    meeting->skippable = version >= MEETING_VERSION_LEEWAY && decode_u8(&decoder) != 0;
    meeting->movable_ms = version >= MEETING_VERSION_LEEWAY ? decode_u64(&decoder) : 0;
    meeting->id = id;
    meeting->times.zone = local.zone;
    meeting->times.local_ms = local.local_ms;
    meeting->times.exceptions = local.exceptions;
    bool valid = decoder_done(&decoder) && times_valid(&meeting->times) &&
                 version == version_of(meeting) && meeting->origin <= MEETING_BY_CONSTITUTION &&
                 (meeting->status == MEETING_CALLED || meeting->status == MEETING_CANCELLED);
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

static struct buffer *encode(struct machine_context *context, const struct meeting *meeting)
{
    const struct meeting_times *times = &meeting->times;
    const struct local_times local = {times->zone, times->local_ms, times->exceptions};
    uint8_t version = version_of(meeting);
    struct buffer *record = record_begin(context, version);
    meeting_encode(record, meeting);
    if (version >= MEETING_VERSION_LOCAL) {
        local_times_encode(record, &local);
    }
    if (version >= MEETING_VERSION_FULL) {
        encode_u8(record, meeting->origin);
        encode_slice(record, meeting->group);
        encode_u64(record, meeting->missed_ms);
        encode_u64(record, meeting->set_ms);
    }
    if (version >= MEETING_VERSION_LEEWAY) {
        encode_u8(record, meeting->skippable);
        encode_u64(record, meeting->movable_ms);
    }
    return record;
}

/* Finds the record of a meeting. Returns NOT_FOUND for an id above the limit, because no meeting
 * has one, and it would not fit into a key. */
static enum conclave_code find(struct kv_transaction *transaction, struct slice id,
                               struct slice *value)
{
    struct key key;
    if (id.size == 0 || id.size > LIMIT_ID_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    key_of_id(&key, KEY_MEETING, id);
    return store_get(transaction, &key, value);
}

enum conclave_code meeting_load(struct kv_transaction *transaction, struct slice id,
                                struct meeting *meeting)
{
    struct slice value;
    TRY(find(transaction, id, &value));
    return decode(value, id, meeting);
}

enum conclave_code meeting_load_copy(struct kv_transaction *transaction, struct slice id,
                                     struct buffer *copy, struct meeting *meeting)
{
    struct slice value;
    TRY(find(transaction, id, &value));
    buffer_clear(copy);
    buffer_append(copy, value.data, value.size);
    return copy->status == CONCLAVE_OK ? decode(buffer_slice(copy), id, meeting) : copy->status;
}

static void coming_key(struct key *key, const struct meeting *meeting)
{
    key_begin(key, KEY_MEETING_COMING);
    key_u64(key, meeting_end(&meeting->times));
    key_bytes(key, meeting->id);
}

static enum conclave_code put_coming(struct machine_context *context, const struct meeting *meeting)
{
    struct key key;
    bool local = is_local(&meeting->times);
    struct buffer *record =
        record_begin(context, local ? MEETING_COMING_VERSION_LOCAL : MEETING_COMING_VERSION);
    if (!local) {
        meeting_times_encode(record, &meeting->times);
    }
    coming_key(&key, meeting);
    return store_put(context->transaction, &key, record);
}

/* Returns the meeting's item in the index RECENT, sorted by its end or by the time of its
 * cancellation. The flag `ended` is never set, because no command marks the end of a meeting. */
static struct recent_item recent_item_of(const struct meeting *meeting)
{
    bool is_called = meeting->status == MEETING_CALLED;
    return (struct recent_item){.list = RECENT_MEETINGS,
                                .time_ms = is_called ? meeting_end(&meeting->times)
                                                     : meeting->changed_ms,
                                .id = meeting->id};
}

/* Returns `missed_ms` for a meeting that changes now. */
static uint64_t find_missed(const struct machine_context *context, const struct meeting *was,
                            const struct meeting *meeting)
{
    uint64_t now_ms = context->head.time_ms;
    uint64_t told_ms = 0;
    uint64_t next_ms = 0;
    if (was == NULL || context->head.state_version < STATE_VERSION_5) {
        return 0;
    }
    bool was_told =
        was->status == MEETING_CALLED && meeting_next(&was->times, now_ms, &told_ms) &&
        told_ms > now_ms &&
        (told_ms - now_ms <= MEETING_NOTICE_MS || context->head.state_version >= STATE_VERSION_6);
    if (meeting->status == MEETING_CALLED) {
        (void)meeting_next(&meeting->times, now_ms, &next_ms);
    }
    uint64_t missed_ms = was_told && told_ms != next_ms ? told_ms : was->missed_ms;
    return missed_ms == next_ms ? 0 : missed_ms;
}

static void missed_key(struct key *key, const struct meeting *meeting)
{
    key_of_u64(key, KEY_MEETING_MISSED, meeting->missed_ms);
    key_bytes(key, meeting->id);
}

static enum conclave_code move_missed(struct kv_transaction *transaction, const struct meeting *was,
                                      const struct meeting *meeting)
{
    struct key key;
    if (was != NULL && was->missed_ms != 0) {
        missed_key(&key, was);
        TRY(store_remove(transaction, &key));
    }
    missed_key(&key, meeting);
    return meeting->missed_ms != 0 ? store_put_empty(transaction, &key) : CONCLAVE_OK;
}

enum conclave_code meeting_load_named(const struct query *query, struct slice id,
                                      struct meeting *meeting)
{
    enum conclave_code code = envelope_id_valid(id) ? meeting_load(query->transaction, id, meeting)
                                                    : CONCLAVE_NOT_FOUND;
    return code == CONCLAVE_NOT_FOUND
               ? query_refuse(query, code, "there is no meeting \"%.*s\"", TEXT_ARGUMENTS(id))
               : code;
}

enum conclave_code meeting_save(struct machine_context *context, const struct meeting *was,
                                struct meeting *meeting)
{
    struct key key;
    ASSERT(was == NULL || slice_equal(was->id, meeting->id));
    meeting->missed_ms = find_missed(context, was, meeting);
    meeting->set_ms = has_constitution(context) ? meeting->set_ms : meeting->changed_ms;
    const struct buffer *record = encode(context, meeting);
    key_of_id(&key, KEY_MEETING, meeting->id);
    TRY(store_put(context->transaction, &key, record));
    if (was != NULL && was->status == MEETING_CALLED) {
        coming_key(&key, was);
        TRY(store_remove(context->transaction, &key));
    }
    TRY(move_missed(context->transaction, was, meeting));
    const struct recent_item before = recent_item_of(was == NULL ? meeting : was);
    const struct recent_item item = recent_item_of(meeting);
    TRY(recent_put(context, was == NULL ? NULL : &before, &item));
    if (has_constitution(context)) {
        if (was != NULL) {
            TRY(sitting_follow(context, was, meeting));
        }
        TRY(meeting_queue_look_at(context, context->head.time_ms));
    }
    return meeting->status == MEETING_CALLED ? put_coming(context, meeting) : CONCLAVE_OK;
}

void meeting_missed_scan(struct scan *scan, uint64_t now_ms)
{
    struct key key;
    key_begin(&key, KEY_MEETING_MISSED);
    scan_begin(scan, &key);
    key_u64(&key, now_ms < UINT64_MAX ? now_ms + 1 : now_ms);
    scan_after(scan, &key);
}

enum conclave_code meeting_missed_next(struct kv_transaction *transaction, struct scan *scan,
                                       struct slice *id)
{
    struct slice rest;
    TRY(scan_next(transaction, scan, &rest, NULL));
    if (rest.size <= 8) {
        return CONCLAVE_CORRUPT;
    }
    *id = slice_of(rest.data + 8, rest.size - 8);
    return CONCLAVE_OK;
}

/* --- Coming meetings --- */

void meeting_scan_begin(struct meeting_scan *scan, struct kv_transaction *transaction,
                        uint64_t now_ms)
{
    struct key key;
    now_ms = now_ms < UINT64_MAX ? now_ms : UINT64_MAX - 1;
    *scan = (struct meeting_scan){.transaction = transaction, .now_ms = now_ms};
    key_begin(&key, KEY_MEETING_COMING);
    scan_begin(&scan->scan, &key);
    key_u64(&key, now_ms + 1); /* without an id, so it sorts before all meetings with this end */
    scan_after(&scan->scan, &key);
}

/* Reads the times of a meeting from its value in the index, or from its record. */
static enum conclave_code load_times(struct kv_transaction *transaction, struct slice id,
                                     struct slice value, struct meeting_times *times)
{
    struct decoder decoder = decoder_of(value);
    struct meeting meeting = {0};
    uint8_t version = decode_u8(&decoder);
    enum conclave_code code = CONCLAVE_CORRUPT;
    if (version == MEETING_COMING_VERSION_LOCAL) {
        code = meeting_load(transaction, id, &meeting);
    } else if (version == MEETING_COMING_VERSION) {
        meeting_times_decode(&decoder, &meeting.times);
        code = times_valid(&meeting.times) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
    }
    *times = meeting.times;
    return code == CONCLAVE_NOT_FOUND || !decoder_done(&decoder) ? CONCLAVE_CORRUPT : code;
}

enum conclave_code meeting_scan_next(struct meeting_scan *scan, struct meeting_coming *coming)
{
    struct slice rest;
    struct slice value;
    struct meeting_times times;
    TRY(scan_next(scan->transaction, &scan->scan, &rest, &value));
    if (rest.size <= 8) {
        return CONCLAVE_CORRUPT;
    }
    coming->id = slice_of(rest.data + 8, rest.size - 8);
    TRY(load_times(scan->transaction, coming->id, value, &times));
    return meeting_next(&times, scan->now_ms, &coming->next_ms) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code meeting_count_coming(struct kv_transaction *transaction, uint64_t now_ms,
                                        uint32_t *count)
{
    struct meeting_scan scan;
    struct slice rest;
    struct slice value;
    enum conclave_code code;
    *count = 0;
    meeting_scan_begin(&scan, transaction, now_ms);
    while ((code = scan_next(transaction, &scan.scan, &rest, &value)) == CONCLAVE_OK) {
        ++*count;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
