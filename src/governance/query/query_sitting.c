/* The queries about one occurrence of a meeting: meeting.sitting, meeting.attendance,
 * meeting.business and meeting.revisions. Also meeting.sittings, which lists past occurrences. */
#include <inttypes.h>
#include <stdio.h>

#include "common/base/state_version.h"
#include "common/schema/sitting.h"
#include "governance/group/group.h"
#include "governance/meeting/meeting_notice.h"
#include "governance/meeting/minutes.h"
#include "governance/proposal/proposal.h"
#include "governance/query/proposal/query_meeting_steps.h"
#include "governance/query/query_member.h"
#include "governance/state/head.h"

#define DIGITS_BYTES sizeof "18446744073709551615"

/* The occurrence that a query names. The slices point into the store. */
struct named {
    struct meeting meeting;
    struct sitting_id id;
    struct sitting sitting;
    uint64_t now_ms;
    bool is_current; /* it is running or comes next */
};

/* Finds the latest sitting of a meeting that began before `before_ms`, or returns NOT_FOUND. */
static enum conclave_code find_before(struct kv_transaction *transaction, struct slice meeting,
                                      uint64_t before_ms, uint64_t *at_ms, struct sitting *sitting)
{
    struct key prefix;
    struct slice found;
    struct slice value;
    sitting_prefix(&prefix, SITTING_HEAD, meeting);
    struct key before = prefix;
    key_u64(&before, before_ms);
    TRY(kv_seek_last(transaction, key_slice(&before), &found, &value));
    if (!key_starts(found, &prefix)) {
        return CONCLAVE_NOT_FOUND;
    }
    if (found.size != before.size) {
        return CONCLAVE_CORRUPT;
    }
    *at_ms = load_be64(found.data + prefix.size);
    return sitting_read(value, sitting);
}

/* Loads the occurrence that begins at `at_ms`. If `at_ms` is 0, loads the current occurrence, or
 * else the last one that has a record, or else the first. */
static enum conclave_code load_occurrence(const struct query *query, uint64_t at_ms,
                                          struct named *named)
{
    const struct meeting *meeting = &named->meeting;
    uint64_t next_ms = 0;
    bool comes = meeting_next(&meeting->times, named->now_ms, &next_ms);
    comes = comes && meeting->status == MEETING_CALLED;
    uint64_t last_ms = 0;
    uint64_t end_ms = 0;
    enum conclave_code code =
        meeting_find_overtime(query->transaction, meeting, named->now_ms, &last_ms, &end_ms);
    if (store_failed(code)) {
        return code;
    }
    if (code == CONCLAVE_OK && (at_ms == 0 || at_ms == last_ms)) {
        comes = true;
        next_ms = last_ms;
    }
    named->is_current = comes && (at_ms == 0 || at_ms == next_ms);
    named->id = sitting_id_of(meeting->id, at_ms == 0 ? next_ms : at_ms);
    code = CONCLAVE_NOT_FOUND;
    if (!named->is_current && at_ms == 0) {
        code = find_before(query->transaction, meeting->id, UINT64_MAX, &named->id.at_ms,
                           &named->sitting);
    } else if (!named->is_current) {
        code = minutes_load_sitting(query->transaction, meeting, at_ms, named->now_ms,
                                    &named->sitting);
    }
    if (code == CONCLAVE_NOT_FOUND && named->id.at_ms == next_ms) {
        return sitting_load_current(query->transaction, meeting, next_ms, named->now_ms,
                                    &named->sitting);
    }
    return code == CONCLAVE_NOT_FOUND
               ? query_refuse(query, code, "meeting \"%.*s\" has no record of an occurrence then",
                              TEXT_ARGUMENTS(meeting->id))
               : code;
}

static enum conclave_code load_named(const struct query *query, struct slice id, uint64_t at_ms,
                                     struct named *named)
{
    TRY(meeting_load_named(query, id, &named->meeting));
    TRY(query_now(query, &named->now_ms));
    return load_occurrence(query, at_ms == SCHEMA_ABSENT ? 0 : at_ms, named);
}

/* --- meeting.sitting --- */

static void write_sitting(struct buffer *buffer, const struct named *named, bool is_bound)
{
    const struct sitting *sitting = &named->sitting;
    uint64_t at_ms = named->id.at_ms;
    uint64_t arrival_ms = at_ms > LIMIT_ARRIVAL_EARLY_MS ? at_ms - LIMIT_ARRIVAL_EARLY_MS : 1;
    pair_string(buffer, "meeting", named->meeting.id);
    pair_string(buffer, "title", sitting->title);
    pair_u64(buffer, "at", at_ms);
    pair_u64(buffer, "until", sitting->until_ms);
    pair_text(buffer, "state",
              !named->is_current       ? "over"
              : at_ms <= named->now_ms ? "running"
                                       : "coming");
    pair_time_or_nil(buffer, "arrival", named->is_current && is_bound ? arrival_ms : 0);
    pair_string_or_nil(buffer, "place", sitting->place);
    pair_string_or_nil(buffer, "group", sitting->group);
    codec_write_text(buffer, "agenda");
    codec_write_raw(buffer, sitting->agenda);
    pair_u64(buffer, "invited", sitting->invited);
    pair_u64(buffer, "attended", sitting->attended);
    pair_u64(buffer, "present", sitting->present);
    pair_u64(buffer, "business", sitting->items);
}

static enum conclave_code write_minutes_by(const struct query *query, struct slice group,
                                           bool is_bound)
{
    uint32_t version = 0;
    enum power power;
    TRY(head_state_version(query->transaction, &version));
    if (is_bound && version >= STATE_VERSION_6) {
        TRY(minutes_power(query->transaction, group, &power));
        pair_text(query->answer, "minutes_by", power == POWER_MINUTES ? "minutes" : "meetings");
    }
    return CONCLAVE_OK;
}

enum conclave_code query_meeting_sitting(const struct query *query)
{
    struct meeting_sitting_params params;
    struct named named = {0};
    struct room room;
    struct member member;
    struct meeting_steps_asked asked = {.room = &room};
    bool is_bound = false;
    TRY(query_decode(query, &params));
    TRY(load_named(query, params.id, params.at, &named));
    TRY(groups_in_force(query->transaction, &is_bound));
    enum conclave_code code =
        meeting_notice_of(query->transaction, &named.meeting, named.id.at_ms, &asked.notice_ms);
    if (store_failed(code)) {
        return code;
    }
    asked.has_notice = code == CONCLAVE_OK;
    TRY(room_load(query->transaction, &named.id, named.now_ms, &room));
    TRY(room_find_presiders(&room));
    if (params.member.size > 0) {
        TRY(query_member_number(query, params.member, &member.number));
        TRY(member_load(query->transaction, member.number, &member));
        asked.member = member.status == MEMBER_ACTIVE ? &member : NULL;
    }
    named.is_current = named.is_current && named.sitting.closed_ms == 0;
    asked.sitting = named.is_current && is_bound ? &named.sitting : NULL;
    asked.now_ms = named.now_ms;
    query_begin(query);
    write_sitting(query->answer, &named, is_bound);
    TRY(meeting_floor_write(query, &asked));
    TRY(write_minutes_by(query, named.meeting.group, is_bound));
    return meeting_steps_write(query, &asked);
}

/* --- meeting.attendance --- */

static enum conclave_code write_member(const struct query *query, void *context, struct slice rest,
                                       struct slice value, struct buffer *item)
{
    const uint32_t *only = context;
    struct sitting_member attendance;
    struct member member;
    if (rest.size != (*only == 0 ? 4u : 0u)) {
        return CONCLAVE_CORRUPT;
    }
    TRY(sitting_read_member(value, &attendance));
    TRY(member_load(query->transaction, *only == 0 ? load_be32(rest.data) : *only, &member));
    const struct meeting_attendance_item written = {.id = member.id,
                                                    .name = member.name,
                                                    .arrived = attendance.arrived_ms,
                                                    .left = attendance.left_ms};
    query_put_item(query, &written, item);
    return CONCLAVE_OK;
}

enum conclave_code query_meeting_attendance(const struct query *query)
{
    struct meeting_attendance_params params;
    struct named named = {0};
    struct key key;
    struct scan scan;
    uint32_t only = 0;
    uint32_t after = 0;
    TRY(query_decode(query, &params));
    TRY(load_named(query, params.id, params.at, &named));
    if (params.member.size > 0) {
        TRY(query_member_number(query, params.member, &only));
    }
    if (params.after.size > 0) {
        TRY(query_member_number(query, params.after, &after));
    }
    sitting_key(&key, SITTING_MEMBER, &named.id);
    struct key first = key;
    key_u32(&first, only != 0 ? only : after);
    scan_begin(&scan, only != 0 ? &first : &key);
    if (after >= only) {
        scan_after(&scan, &first);
    }
    return query_list(query, params.limit, &scan, write_member, &only);
}

/* --- meeting.business --- */

static enum conclave_code write_item(const struct query *query, void *context, struct slice rest,
                                     struct slice value, struct buffer *item)
{
    struct sitting_item stored;
    struct proposal proposal;
    struct proposal_revision revision;
    char id[DIGITS_BYTES];
    (void)context;
    if (rest.size != 4) {
        return CONCLAVE_CORRUPT;
    }
    TRY(sitting_read_item(value, &stored));
    TRY(proposal_load(query->transaction, stored.proposal, &proposal));
    TRY(proposal_revision_load(query->transaction, proposal.number, stored.revision, &revision));
    (void)snprintf(id, sizeof id, "%u", load_be32(rest.data));
    const struct meeting_business_item written = {.id = slice_of_text(id),
                                                  .time = stored.time_ms,
                                                  .proposal = stored.proposal,
                                                  .revision = stored.revision,
                                                  .step = stored.step,
                                                  .poll = stored.poll,
                                                  .title = revision.title};
    query_put_item(query, &written, item);
    return CONCLAVE_OK;
}

enum conclave_code query_meeting_business(const struct query *query)
{
    struct meeting_business_params params;
    struct named named = {0};
    struct key key;
    struct scan scan;
    uint64_t after = 0;
    TRY(query_decode(query, &params));
    TRY(query_read_after(query, params.after, UINT32_MAX, &after));
    TRY(load_named(query, params.id, params.at, &named));
    sitting_key(&key, SITTING_ITEM, &named.id);
    scan_begin(&scan, &key);
    key_u32(&key, (uint32_t)after);
    scan_after(&scan, &key);
    return query_list(query, params.limit, &scan, write_item, NULL);
}

/* --- meeting.revisions --- */

static enum conclave_code write_revision(const struct query *query, void *context,
                                         struct slice rest, struct slice value, struct buffer *item)
{
    struct minutes_revision revision;
    char id[DIGITS_BYTES];
    (void)context;
    TRY(rest.size == 4 ? minutes_read(value, &revision) : CONCLAVE_CORRUPT);
    (void)snprintf(id, sizeof id, "%u", ~load_be32(rest.data));
    pair_text(item, "id", id);
    pair_string(item, "author", revision.author);
    pair_u64(item, "time", revision.time_ms);
    return query_pair_logged(query, item, "text", "text", revision.index, revision.position);
}

enum conclave_code query_meeting_revisions(const struct query *query)
{
    struct meeting_revisions_params params;
    struct named named = {0};
    struct key key;
    struct scan scan;
    uint64_t after = UINT32_MAX;
    TRY(query_decode(query, &params));
    TRY(query_read_after(query, params.after, UINT32_MAX, &after));
    TRY(load_named(query, params.id, params.at, &named));
    sitting_key(&key, SITTING_MINUTES, &named.id);
    scan_begin(&scan, &key);
    key_u32(&key, ~(uint32_t)after);
    scan_after(&scan, &key);
    return query_list(query, params.limit, &scan, write_revision, NULL);
}

/* --- meeting.sittings --- */

/* Moves `at_ms` to the occurrence before it that has a record, or that had begun at `held_ms`
 * unless that is 0. Returns NOT_FOUND if there is none. */
static enum conclave_code step_back(const struct query *query, const struct meeting *meeting,
                                    uint64_t held_ms, uint64_t *at_ms, struct sitting *sitting)
{
    uint64_t begun_ms = held_ms == 0 ? 0 : minutes_held_before(meeting, *at_ms, held_ms);
    enum conclave_code code = find_before(query->transaction, meeting->id, *at_ms, at_ms, sitting);
    if (store_failed(code) || begun_ms <= (code == CONCLAVE_OK ? *at_ms : 0)) {
        return code;
    }
    *at_ms = begun_ms;
    *sitting = (struct sitting){0};
    return CONCLAVE_OK;
}

static enum conclave_code fill_sittings(const struct query *query, const struct meeting *meeting,
                                        uint64_t held_ms, uint64_t at_ms, struct page *page)
{
    struct sitting sitting;
    char id[DIGITS_BYTES];
    enum conclave_code code;
    while ((code = step_back(query, meeting, held_ms, &at_ms, &sitting)) == CONCLAVE_OK &&
           !page_full(page)) {
        (void)snprintf(id, sizeof id, "%" PRIu64, at_ms);
        const struct meeting_sittings_item item = {.id = slice_of_text(id),
                                                   .at = at_ms,
                                                   .attended = sitting.attended,
                                                   .business = sitting.items};
        query_put_item(query, &item, &page->item);
        if (!page_claim_item(page)) {
            break;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code query_meeting_sittings(const struct query *query)
{
    struct meeting_sittings_params params;
    struct meeting meeting = {0};
    struct page page;
    uint64_t before_ms = UINT64_MAX;
    uint64_t held_ms = 0;
    TRY(query_decode(query, &params));
    TRY(query_read_after(query, params.after, UINT64_MAX, &before_ms));
    TRY(meeting_load_named(query, params.id, &meeting));
    if (params.held) {
        TRY(query_now(query, &held_ms));
        before_ms = before_ms <= held_ms ? before_ms : held_ms + 1u;
    }
    page_open(&page, params.limit);
    enum conclave_code code = fill_sittings(query, &meeting, held_ms, before_ms, &page);
    if (code == CONCLAVE_OK) {
        code = page_finish(&page, query);
    }
    page_close(&page);
    return code;
}
