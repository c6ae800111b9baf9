/* meeting.get, meeting.list and meeting.occurrences. */
#include <stdlib.h>

#include "common/base/memory.h"
#include "common/base/slice_order.h"
#include "common/schema/meeting.h"
#include "governance/meeting/make_up.h"
#include "governance/state/head.h"
#include "governance/state/query.h"
#include "governance/state/recent.h"

static const char *const origin_names[] = {[MEETING_BY_HAND] = "hand",
                                           [MEETING_BY_EFFECT] = "effect",
                                           [MEETING_BY_CONSTITUTION] = "constitution"};

static void write_occurrence(struct buffer *buffer, const struct meeting_times *times,
                             const struct meeting_occurrence *occurrence)
{
    char day[MEETING_DATE_BYTES];
    pair_string(buffer, "day", meeting_date_text(occurrence->day, day));
    pair_text(buffer, "status", meeting_occurrence_status_name(occurrence->status));
    pair_u64(buffer, "at", occurrence->at_ms);
    pair_u64(buffer, "regular", meeting_regular(times, occurrence->day));
    pair_string_or_nil(buffer, "reason", occurrence->reason);
}

static void write_exceptions(struct buffer *buffer, const struct meeting_times *times)
{
    struct decoder decoder = decoder_of(times->exceptions);
    struct meeting_occurrence exception;
    uint32_t count = 0;
    while (meeting_exception_read(times, &decoder, &exception)) {
        count++;
    }
    codec_write_array(buffer, count);
    decoder = decoder_of(times->exceptions);
    while (meeting_exception_read(times, &decoder, &exception)) {
        struct codec_map map = codec_map_begin(buffer);
        write_occurrence(buffer, times, &exception);
        codec_map_end(map);
    }
}

static void write_meeting(struct buffer *buffer, const struct meeting *meeting, uint64_t now_ms)
{
    const struct meeting_times *times = &meeting->times;
    uint64_t next_ms = 0;
    bool comes = meeting->status == MEETING_CALLED && meeting_next(times, now_ms, &next_ms);
    pair_string(buffer, "id", meeting->id);
    pair_string(buffer, "title", meeting->title);
    pair_u64(buffer, "at", times->at_ms);
    pair_u64(buffer, "for_ms", times->for_ms);
    pair_string_or_nil(
        buffer, "repeat",
        slice_of_text(times->repeat == MEETING_ONCE ? "" : meeting_repeat_name(times->repeat)));
    pair_string_or_nil(buffer, "place", meeting->place);
    codec_write_text(buffer, "agenda");
    codec_write_raw(buffer, meeting->agenda);
    pair_string(buffer, "author", meeting->author);
    pair_text(buffer, "status", meeting->status == MEETING_CALLED ? "called" : "cancelled");
    pair_string_or_nil(buffer, "reason", meeting->reason);
    pair_time_or_nil(buffer, "next", comes ? next_ms : 0);
    pair_u64(buffer, "sequence", meeting->sequence);
    pair_u64(buffer, "index", meeting->index);
    pair_u64(buffer, "time", meeting->time_ms);
    pair_u64(buffer, "changed", meeting->changed_ms);
    pair_time_or_nil(buffer, "previous", comes ? meeting_before(times, next_ms) : 0);
    codec_write_text(buffer, "zone");
    meeting_zone_write(&times->zone, buffer);
    pair_u64(buffer, "local", meeting_local(times));
    codec_write_text(buffer, "exceptions");
    write_exceptions(buffer, times);
    pair_string_or_nil(buffer, "group", meeting->group);
    pair_text(buffer, "origin", origin_names[meeting->origin]);
    if (meeting->movable_ms > 0) {
        pair_u64(buffer, "movable", meeting->movable_ms);
    }
    if (meeting->skippable) {
        pair_bool(buffer, "skippable", true);
    }
}

/* Writes the pair `make_up`, if the meeting has an occurrence that can be made up. */
static enum conclave_code write_make_up(const struct query *query, const struct meeting *meeting,
                                        uint64_t now_ms)
{
    struct machine_head head;
    struct meeting_occurrence occurrence;
    TRY(head_load(query->transaction, &head));
    enum conclave_code code = make_up_find(query->transaction, &head, meeting, now_ms, &occurrence);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    codec_write_text(query->answer, "make_up");
    struct codec_map map = codec_map_begin(query->answer);
    write_occurrence(query->answer, &meeting->times, &occurrence);
    pair_u64(query->answer, "movable", meeting_leeway_days(&meeting->times) * DAY_MS);
    codec_map_end(map);
    return CONCLAVE_OK;
}

enum conclave_code query_meeting_get(const struct query *query)
{
    struct meeting_get_params params;
    struct meeting meeting = {0};
    uint64_t now_ms;
    TRY(query_decode(query, &params));
    TRY(meeting_load_named(query, params.id, &meeting));
    TRY(query_now(query, &now_ms));
    query_begin_shape(query);
    write_meeting(query->answer, &meeting, now_ms);
    return write_make_up(query, &meeting, now_ms);
}

/* --- The occurrences of one meeting --- */

static void fill_occurrences(const struct meeting_times *times, uint64_t day, uint64_t now_ms,
                             struct page *page)
{
    struct meeting_occurrence occurrence = meeting_coming_from(times, day, now_ms);
    uint64_t last_day = (now_ms / DAY_MS) + (LIMIT_MEETING_AHEAD_MS / DAY_MS);
    while (occurrence.day <= last_day && !page_full(page)) {
        write_occurrence(&page->item, times, &occurrence);
        if (!page_claim_item(page)) {
            break;
        }
        occurrence = meeting_coming_from(times, occurrence.day + 1u, now_ms);
    }
}

enum conclave_code query_meeting_occurrences(const struct query *query)
{
    struct meeting_occurrences_params params;
    struct meeting meeting = {0};
    struct page page;
    uint64_t now_ms = 0;
    uint64_t after = 0;
    TRY(query_decode(query, &params));
    if (params.after.size > 0 && !meeting_date_parse(params.after, &after)) {
        TRY(query_refuse(query, CONCLAVE_BAD_REQUEST, "after is not a date such as 2027-01-14"));
    }
    TRY(meeting_load_named(query, params.id, &meeting));
    TRY(query_now(query, &now_ms));
    page_open(&page, params.limit);
    if (meeting.status == MEETING_CALLED && meeting.times.repeat != MEETING_ONCE) {
        fill_occurrences(&meeting.times, params.after.size > 0 ? after + 1u : 0, now_ms, &page);
    }
    enum conclave_code code = page_finish(&page, query);
    page_close(&page);
    return code;
}

/* --- All meetings --- */

static enum conclave_code write_item(const struct query *query, void *context, struct slice rest,
                                     struct slice value, struct buffer *item)
{
    struct meeting meeting;
    (void)value;
    TRY(meeting_load(query->transaction, rest, &meeting));
    write_meeting(item, &meeting, *(const uint64_t *)context);
    return CONCLAVE_OK;
}

struct listing {
    uint64_t now_ms, from_ms;
    struct buffer seen;
};

static enum conclave_code write_listed(const struct query *query, void *context, struct slice rest,
                                       struct slice value, struct buffer *item)
{
    struct listing *listing = context;
    struct meeting meeting;
    (void)value;
    TRY(meeting_load(query->transaction, rest, &meeting));
    buffer_clear(&listing->seen);
    buffer_append(&listing->seen, rest.data, rest.size);
    if (meeting_end(&meeting.times) >= listing->from_ms) {
        write_meeting(item, &meeting, listing->now_ms);
    }
    return CONCLAVE_OK;
}

static enum conclave_code list_all(const struct query *query,
                                   const struct meeting_list_params *params, uint64_t now_ms)
{
    struct key prefix;
    struct scan scan;
    key_begin(&prefix, KEY_MEETING);
    scan_begin(&scan, &prefix);
    TRY(query_scan_after(query, &scan, params->after));
    if (params->from == SCHEMA_ABSENT) {
        return query_list(query, params->limit, &scan, write_item, &now_ms);
    }
    struct listing listing = {.now_ms = now_ms, .from_ms = params->from};
    buffer_init(&listing.seen, LIMIT_ID_BYTES);
    enum conclave_code code =
        query_list_matching(query, params->limit, &scan, write_listed, &listing, &listing.seen);
    buffer_close(&listing.seen);
    return code;
}

/* --- Coming meetings --- */

/* Orders meetings by their next occurrence, then by id. */
static int compare(const void *left, const void *right)
{
    const struct meeting_coming *a = left;
    const struct meeting_coming *b = right;
    if (a->next_ms != b->next_ms) {
        return a->next_ms < b->next_ms ? -1 : 1;
    }
    return slice_compare(a->id, b->id);
}

/* Finds the place in the list after which the page starts: that of the meeting `id`. A meeting that
 * has ended or was cancelled since the page before still has a place. */
static enum conclave_code find_after(const struct query *query, struct slice id, uint64_t now_ms,
                                     struct meeting_coming *after)
{
    struct meeting meeting;
    *after = (struct meeting_coming){.id = id};
    if (id.size == 0) {
        return CONCLAVE_OK;
    }
    TRY(meeting_load_named(query, id, &meeting));
    (void)meeting_next(&meeting.times, now_ms, &after->next_ms);
    return CONCLAVE_OK;
}

static enum conclave_code fill(const struct query *query, const struct meeting_coming *items,
                               size_t count, const struct meeting_coming *after, uint64_t now_ms,
                               struct page *page)
{
    for (size_t i = 0; i < count; i++) {
        struct meeting meeting;
        if (after->id.size > 0 && compare(&items[i], after) <= 0) {
            continue;
        }
        if (page_full(page)) {
            break;
        }
        enum conclave_code code = meeting_load(query->transaction, items[i].id, &meeting);
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        write_meeting(&page->item, &meeting, now_ms);
        if (!page_claim_item(page)) {
            break;
        }
    }
    return CONCLAVE_OK;
}

/* Fills `items` with the meetings that are not over, sorted by their next occurrence. There are at
 * most a few times LIMIT_MEETINGS, unless log time was set back. */
static enum conclave_code sort(const struct query *query, uint64_t now_ms,
                               struct meeting_coming *items, uint32_t count)
{
    struct meeting_scan scan;
    enum conclave_code code = CONCLAVE_OK;
    meeting_scan_begin(&scan, query->transaction, now_ms);
    for (uint32_t i = 0; i < count && code == CONCLAVE_OK; i++) {
        code = meeting_scan_next(&scan, &items[i]);
    }
    if (code == CONCLAVE_OK && count > 0) {
        qsort(items, count, sizeof *items, compare);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static enum conclave_code list_coming(const struct query *query,
                                      const struct meeting_list_params *params, uint64_t now_ms)
{
    struct meeting_coming after;
    struct page page;
    uint32_t count;
    TRY(find_after(query, params->after, now_ms, &after));
    TRY(meeting_count_coming(query->transaction, now_ms, &count));
    struct meeting_coming *items = memory_allocate((count + 1u) * sizeof *items);
    if (items == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    page_open(&page, params->limit);
    enum conclave_code code = sort(query, now_ms, items, count);
    if (code == CONCLAVE_OK) {
        code = fill(query, items, count, &after, now_ms, &page);
    }
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    memory_free(items);
    return code;
}

enum conclave_code query_meeting_list(const struct query *query)
{
    struct meeting_list_params params;
    uint64_t now_ms;
    TRY(query_decode(query, &params));
    TRY(query_now(query, &now_ms));
    if (!params.coming && (params.recent || params.since != SCHEMA_ABSENT)) {
        const struct recent_range range = {RECENT_MEETINGS,
                                           0,
                                           params.since == SCHEMA_ABSENT ? 0 : params.since,
                                           UINT64_MAX,
                                           params.after,
                                           params.limit};
        return recent_answer(query, &range, write_item, &now_ms);
    }
    return params.coming ? list_coming(query, &params, now_ms) : list_all(query, &params, now_ms);
}
