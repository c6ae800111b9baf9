/* The query event.list. */
#include "common/schema/event.h"
#include "governance/member/member.h"
#include "governance/query/event_search.h"
#include "governance/state/events.h"
#include "governance/state/head.h"
#include "governance/state/query.h"
#include "governance/state/replies.h"

/* The most log entries that are read for one page. This limits the work if many entries have no
 * events. */
#define PAGE_ENTRIES 4096u

/* The place of the first event after the page. */
struct place {
    uint64_t index;
    uint64_t position;
};

/* Finds the first entry whose events are stored. Refuses the query if the cluster stores none. */
static enum conclave_code load_first(const struct query *query, uint64_t *first)
{
    enum conclave_code code = events_first(query->transaction, first);
    return code == CONCLAVE_NOT_FOUND
               ? query_refuse(query, CONCLAVE_NOT_FOUND,
                              "the cluster stores no events: this needs state machine version 4 "
                              "(conclave cluster upgrade)")
               : code;
}

static enum conclave_code check_from(const struct query *query, uint64_t from, uint64_t first)
{
    if (from < first) {
        return query_refuse(query, CONCLAVE_NOT_FOUND,
                            "the events of entry %llu are not stored: the first entry with stored "
                            "events is %llu",
                            (unsigned long long)from, (unsigned long long)first);
    }
    if (from > query->applied_index + 1) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST,
                            "entry %llu does not exist yet: the log ends at entry %llu",
                            (unsigned long long)from, (unsigned long long)query->applied_index);
    }
    return CONCLAVE_OK;
}

static enum conclave_code write_event(const struct query *query, uint64_t index, uint64_t time_ms,
                                      const struct stored_event *event, struct buffer *item)
{
    if (event->packed.size > 0) {
        codec_write_raw(item, event->packed);
        return CONCLAVE_OK;
    }
    struct event_ballot ballot = event->ballot;
    struct member member;
    enum conclave_code code = member_load(query->transaction, ballot.member_number, &member);
    if (code == CONCLAVE_OK) {
        ballot.member = member.id;
        event_write_ballot(item, index, time_ms, event->position, &ballot);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Adds the events of one record from next->position on. `position` is that of its first event. Sets
 * `next` to the first event that does not fit, or to the place after the last one. */
static enum conclave_code add_record(const struct query *query, struct slice record,
                                     uint32_t position, struct page *page, struct place *next)
{
    struct event_reader reader;
    struct stored_event event;
    enum conclave_code code = batch_events(record, position, &reader);
    while (code == CONCLAVE_OK) {
        code = event_reader_next(&reader, &event);
        if (code != CONCLAVE_OK || event.position < next->position) {
            continue;
        }
        if (page_full(page)) {
            return CONCLAVE_OK;
        }
        code = write_event(query, next->index, reader.time_ms, &event, &page->item);
        if (code == CONCLAVE_OK && !page_claim_map(page)) {
            return page->items.status;
        }
        next->position = event.position + 1;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* Adds the events from `next` on that come before the entry `end`. */
static enum conclave_code fill_page(const struct query *query, uint64_t end, struct page *page,
                                    struct place *next)
{
    struct key prefix;
    struct key before;
    struct scan scan;
    key_begin(&prefix, KEY_BATCH);
    key_of_u64(&before, KEY_BATCH, next->index - 1);
    key_u32(&before, UINT32_MAX);
    scan_begin(&scan, &prefix);
    scan_after(&scan, &before);
    for (uint32_t i = 0; i < PAGE_ENTRIES && !page->more; i++) {
        struct slice rest;
        struct slice record;
        enum conclave_code code = scan_next(query->transaction, &scan, &rest, &record);
        if (code == CONCLAVE_NOT_FOUND) {
            *next = (struct place){.index = query->applied_index + 1};
            return CONCLAVE_OK;
        }
        bool begins_entry = rest.size == sizeof(uint64_t);
        TRY(code);
        if (!begins_entry && rest.size != sizeof(uint64_t) + sizeof(uint32_t)) {
            return CONCLAVE_CORRUPT;
        }
        uint64_t index = load_be64(rest.data);
        if (index != next->index) { /* entries without commands have no record */
            *next = (struct place){.index = index};
        }
        if (index >= end) {
            return CONCLAVE_OK;
        }
        uint32_t position = begins_entry ? 0 : load_be32(rest.data + sizeof(uint64_t));
        TRY(add_record(query, record, position, page, next));
    }
    return CONCLAVE_OK;
}

/* Sets `next` to the first event of the page, by the parameter `from` or `since`. */
static enum conclave_code find_place(const struct query *query,
                                     const struct event_list_params *params, uint64_t first,
                                     struct place *next)
{
    bool by_time = params->since != SCHEMA_ABSENT;
    if (by_time == (params->from != SCHEMA_ABSENT)) {
        return query_refuse(query, CONCLAVE_BAD_REQUEST, "use either from or since");
    }
    *next = (struct place){.index = params->from, .position = params->position};
    if (!by_time) {
        return check_from(query, params->from, first);
    }
    next->position = 0;
    return event_search(query, first, params->since, &next->index);
}

static enum conclave_code write_repairs_since(const struct query *query)
{
    uint32_t version = 0;
    uint64_t time_ms = 0;
    enum conclave_code code = head_state_version(query->transaction, &version);
    if (code == CONCLAVE_OK) {
        code = events_first_repair(query->transaction, &time_ms);
    }
    codec_write_text(query->answer, "repairs_since");
    if (version >= STATE_VERSION_5) {
        codec_write_u64(query->answer, time_ms);
    } else {
        codec_write_nil(query->answer);
    }
    return code;
}

enum conclave_code query_event_list(const struct query *query)
{
    struct event_list_params params;
    struct place next = {0};
    uint64_t first;
    uint64_t stored_ms;
    uint64_t end = query->applied_index + 1;
    TRY(query_decode(query, &params));
    TRY(load_first(query, &first));
    TRY(find_place(query, &params, first, &next));
    if (params.until != SCHEMA_ABSENT) {
        TRY(event_search_end(query, first, params.until, &end));
    }
    if (params.to < end) {
        end = params.to + 1;
    }
    TRY(event_search_stored(query, first, &stored_ms));
    struct page page;
    page_open(&page, params.limit);
    enum conclave_code code = fill_page(query, end, &page, &next);
    page.more = next.index < end;
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    if (code == CONCLAVE_OK) {
        pair_two(query->answer, "next", next.index, next.position);
        pair_u64(query->answer, "stored_since", stored_ms);
        code = write_repairs_since(query);
    }
    page_close(&page);
    return code;
}
