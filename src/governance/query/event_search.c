/* See event_search.h.
 *
 * Finds entries by binary search, although log time decreases when a chair sets it back. The search
 * compares `since_ms` with the log time of an entry plus the current offset. This sum is at least
 * the timestamp of the entry, because the offset never decreases. Timestamps never decrease either,
 * so the sum is at least the log time of every earlier entry. If it is before `since_ms`, the
 * search skips all entries up to this one. */
#include "governance/query/event_search.h"

#include "governance/state/head.h"
#include "governance/state/replies.h"

/* Finds the first entry with commands at or after `*index`. Sets `*index` to its index, and
 * `time_ms` to its log time. Returns NOT_FOUND if there is no such entry. */
static enum conclave_code read_time(struct kv_transaction *transaction, uint64_t *index,
                                    uint64_t *time_ms)
{
    struct key prefix;
    struct key before;
    struct scan scan;
    struct slice rest;
    struct slice record;
    struct event_reader reader;
    key_begin(&prefix, KEY_BATCH);
    key_of_u64(&before, KEY_BATCH, *index - 1);
    key_u32(&before, UINT32_MAX);
    scan_begin(&scan, &prefix);
    scan_after(&scan, &before);
    TRY(scan_next(transaction, &scan, &rest, &record));
    if (rest.size != sizeof(uint64_t)) {
        return CONCLAVE_CORRUPT;
    }
    *index = load_be64(rest.data);
    TRY(batch_events(record, 0, &reader));
    *time_ms = reader.time_ms;
    return CONCLAVE_OK;
}

enum conclave_code event_search(const struct query *query, uint64_t first, uint64_t since_ms,
                                uint64_t *index)
{
    struct machine_head head;
    uint64_t end = query->applied_index + 1;
    ASSERT(first > 0);
    enum conclave_code code = head_load(query->transaction, &head);
    while (code == CONCLAVE_OK && first < end) {
        uint64_t middle = first + (end - first) / 2;
        uint64_t found = middle;
        uint64_t time_ms;
        code = read_time(query->transaction, &found, &time_ms);
        if (code == CONCLAVE_OK && time_ms + head.offset_ms < since_ms) {
            first = found + 1;
        } else {
            end = middle;
        }
        code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    *index = first;
    return code;
}

/* Searches for an entry whose log time is at least `until_ms` plus the offset, which is how far log
 * time was set back in total. A later entry can be older than that entry by at most the offset, so
 * it is not before `until_ms`. */
enum conclave_code event_search_end(const struct query *query, uint64_t first, uint64_t until_ms,
                                    uint64_t *index)
{
    struct machine_head head;
    TRY(head_load(query->transaction, &head));
    uint64_t margin_ms = 2 * head.offset_ms;
    return event_search(
        query, first, until_ms > UINT64_MAX - margin_ms ? UINT64_MAX : until_ms + margin_ms, index);
}

enum conclave_code event_search_stored(const struct query *query, uint64_t first, uint64_t *time_ms)
{
    *time_ms = 0;
    if (first == 1) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = read_time(query->transaction, &first, time_ms);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}
