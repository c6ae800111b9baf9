/* See meeting_notice.h. */
#include "governance/meeting/meeting_notice.h"

#include "common/base/mutant.h"
#include "common/base/slice_order.h"
#include "governance/group/group.h"
#include "governance/meeting/meeting_queue.h"
#include "governance/state/constitution.h"
#include "governance/state/in_file.h"
#include "governance/track/track_store.h"

/* The most occurrences of one meeting that a query searches for the one that a step waits for. */
#define OCCURRENCES_TRIED 8u

/* Returns whether a changed meeting keeps its notice. Shortening it does, but lengthening it does
 * not, because an officer could otherwise stretch a meeting into the night. */
static bool keeps_times(const struct meeting *was, const struct meeting *meeting)
{
    const struct meeting_times *before = &was->times;
    const struct meeting_times *after = &meeting->times;
    return was->status == MEETING_CALLED && slice_equal(was->group, meeting->group) &&
           before->at_ms == after->at_ms && before->local_ms == after->local_ms &&
           before->repeat == after->repeat &&
           slice_equal(before->zone.offsets, after->zone.offsets) &&
           slice_equal(before->zone.name, after->zone.name) &&
           slice_equal(before->exceptions, after->exceptions) &&
           (after->for_ms <= before->for_ms || MUTANT(longer_meeting_keeps_notice));
}

uint64_t meeting_notice_set_at(const struct meeting *was, const struct meeting *meeting)
{
    return was != NULL && keeps_times(was, meeting) ? was->set_ms : meeting->changed_ms;
}

enum conclave_code meeting_notice_reset(struct machine_context *context, struct slice meeting,
                                        uint64_t at_ms)
{
    const struct sitting_id id = sitting_id_of(meeting, at_ms);
    struct key key;
    if (!has_constitution(context) || MUTANT(moved_meeting_keeps_notice)) {
        return CONCLAVE_OK;
    }
    sitting_key(&key, SITTING_SET, &id);
    buffer_clear(&context->record);
    encode_u64(&context->record, context->head.time_ms);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code meeting_notice_of(struct kv_transaction *transaction,
                                     const struct meeting *meeting, uint64_t at_ms,
                                     uint64_t *notice_ms)
{
    const struct sitting_id id = sitting_id_of(meeting->id, at_ms);
    struct key key;
    struct slice value;
    uint64_t set_ms = meeting->set_ms;
    sitting_key(&key, SITTING_SET, &id);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (store_failed(code) || (code == CONCLAVE_OK && value.size != sizeof set_ms)) {
        return code == CONCLAVE_OK ? CONCLAVE_CORRUPT : code;
    }
    if (code == CONCLAVE_OK && load_be64(value.data) > set_ms) {
        set_ms = load_be64(value.data);
    }
    bool closed = false;
    TRY(sitting_is_closed(transaction, &id, &closed));
    if (closed || set_ms > at_ms || meeting->times.for_ms == MEETING_ENDLESS_MS) {
        return CONCLAVE_NOT_FOUND;
    }
    *notice_ms = at_ms - set_ms;
    return CONCLAVE_OK;
}

enum conclave_code meeting_find_overtime(struct kv_transaction *transaction,
                                         const struct meeting *meeting, uint64_t now_ms,
                                         uint64_t *at_ms, uint64_t *end_ms)
{
    struct constitution constitution;
    uint64_t next_ms = 0;
    uint64_t notice_ms = 0;
    bool has_business = false;
    TRY(constitution_load(transaction, 0, &constitution));
    const uint64_t overtime_ms = constitution.room.overtime_ms;
    if (overtime_ms == 0 || meeting->status != MEETING_CALLED || now_ms < overtime_ms ||
        !meeting_next(&meeting->times, now_ms - overtime_ms, at_ms) ||
        !meeting_has_ended(&meeting->times, *at_ms, now_ms) ||
        meeting_has_ended(&meeting->times, *at_ms, constitution.time_ms)) {
        return CONCLAVE_NOT_FOUND;
    }
    *end_ms = meeting_until(&meeting->times, *at_ms) + overtime_ms;
    if (meeting_next(&meeting->times, now_ms, &next_ms) &&
        next_ms < *end_ms + LIMIT_ARRIVAL_EARLY_MS) {
        *end_ms = next_ms > LIMIT_ARRIVAL_EARLY_MS ? next_ms - LIMIT_ARRIVAL_EARLY_MS : 0;
    }
    const struct sitting_id id = sitting_id_of(meeting->id, *at_ms);
    struct key key;
    meeting_queue_sitting_key(&key, &id);
    TRY(store_has(transaction, &key, &has_business));
    if (!has_business || now_ms >= *end_ms) {
        return CONCLAVE_NOT_FOUND;
    }
    return meeting_notice_of(transaction, meeting, *at_ms, &notice_ms);
}

struct meeting_need meeting_need_of(const struct track *track, uint32_t step)
{
    struct meeting_need need = {.notice_ms = track->steps[step].meeting_notice_ms,
                                .name = track->steps[step].meeting_name};
    const struct slice named = track->steps[step].meeting_group;
    if (named.size > 0) {
        if (!slice_is_text(named, GROUP_MEMBERS)) {
            need.group = named;
        }
        return need;
    }
    for (uint32_t i = 0; i < track->step_count; i++) {
        const struct labels *voters = &track->steps[i].classes;
        if (track->steps[i].kind != STEP_VOTE) {
            continue;
        }
        need.group = voters->count == 1 ? voters->items[0] : (struct slice){0};
        if (i >= step) {
            break;
        }
    }
    return need;
}

enum conclave_code meeting_notice_needed(struct kv_transaction *transaction,
                                         const struct meeting *meeting, uint64_t *notice_ms)
{
    struct scan scan;
    struct slice id;
    struct track_version version;
    enum conclave_code code;
    TRY(in_file_scan(transaction, KEY_TRACK_ID, &scan));
    while ((code = scan_next(transaction, &scan, &id, NULL)) == CONCLAVE_OK) {
        TRY(track_load(transaction, id, 0, NULL, &version));
        for (uint32_t i = 0; i < version.track.step_count; i++) {
            const struct meeting_need need = meeting_need_of(&version.track, i);
            if (need.notice_ms > *notice_ms && slice_equal(need.group, meeting->group)) {
                *notice_ms = need.notice_ms;
            }
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Searches --- */

void meeting_running_begin(struct meeting_running *running, struct kv_transaction *transaction,
                           uint64_t now_ms)
{
    *running = (struct meeting_running){.change_ms = UINT64_MAX};
    meeting_scan_begin(&running->scan, transaction, now_ms);
}

/* Loads the next meeting that is not over, or the next that is running. Sets `at_ms` to the
 * beginning of its current occurrence. */
static enum conclave_code load_next(struct meeting_running *running, bool only_running,
                                    struct meeting *meeting, uint64_t *at_ms)
{
    struct meeting_coming coming;
    enum conclave_code code;
    while ((code = meeting_scan_next(&running->scan, &coming)) == CONCLAVE_OK) {
        bool is_running = coming.next_ms <= running->scan.now_ms;
        bool is_wanted = is_running || !only_running;
        code = is_wanted ? meeting_load(running->scan.transaction, coming.id, meeting) : code;
        if (code != CONCLAVE_OK) {
            return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
        }
        uint64_t change_ms = is_running ? meeting_until(&meeting->times, coming.next_ms)
                                        : coming.next_ms;
        running->change_ms = change_ms < running->change_ms ? change_ms : running->change_ms;
        running->read++;
        if (is_wanted) {
            *at_ms = coming.next_ms;
            break;
        }
    }
    return code;
}

enum conclave_code meeting_running_next(struct meeting_running *running)
{
    struct meeting meeting;
    uint64_t at_ms = 0;
    enum conclave_code code;
    while ((code = load_next(running, true, &meeting, &at_ms)) == CONCLAVE_OK) {
        code = meeting_notice_of(running->scan.transaction, &meeting, at_ms,
                                 &running->given.notice_ms);
        if (code != CONCLAVE_NOT_FOUND) {
            running->id = sitting_id_of(meeting.id, at_ms);
            running->given.group = meeting.group;
            running->given.name = meeting.id;
            break;
        }
    }
    return code;
}

/* Advances `at_ms` to the first of at most `tries` occurrences that has this notice. Returns
 * NOT_FOUND if none has. */
static enum conclave_code find_occurrence(struct kv_transaction *transaction,
                                          const struct meeting *meeting, uint64_t needed_ms,
                                          uint32_t tries, uint64_t *at_ms)
{
    for (uint32_t i = 0; i < tries; i++) {
        uint64_t notice_ms = 0;
        enum conclave_code code = meeting_notice_of(transaction, meeting, *at_ms, &notice_ms);
        if (store_failed(code) || (code == CONCLAVE_OK && notice_ms >= needed_ms)) {
            return code;
        }
        uint64_t after_ms = meeting_until(&meeting->times, *at_ms);
        uint64_t noticed_ms = meeting->set_ms + needed_ms;
        if (after_ms == UINT64_MAX ||
            !meeting_next(&meeting->times, after_ms > noticed_ms ? after_ms : noticed_ms, at_ms)) {
            break;
        }
    }
    return CONCLAVE_NOT_FOUND;
}

static bool is_before(struct slice meeting, uint64_t at_ms, const struct sitting_id *id)
{
    return id->meeting_size == 0 || at_ms < id->at_ms ||
           (at_ms == id->at_ms && slice_compare(meeting, sitting_meeting(id)) < 0);
}

enum conclave_code meeting_find_noticed(struct meeting_running *running,
                                        const struct meeting_need *need, bool only_running,
                                        struct sitting_id *id)
{
    struct meeting meeting;
    uint64_t at_ms = 0;
    enum conclave_code code;
    *id = (struct sitting_id){0};
    while ((code = load_next(running, only_running, &meeting, &at_ms)) == CONCLAVE_OK) {
        if (!slice_equal(meeting.group, need->group) || !is_before(meeting.id, at_ms, id) ||
            (need->name.size > 0 && !slice_equal(need->name, meeting.id))) {
            continue;
        }
        code = find_occurrence(running->scan.transaction, &meeting, need->notice_ms,
                               only_running ? 1u : OCCURRENCES_TRIED, &at_ms);
        if (store_failed(code)) {
            return code;
        }
        if (code == CONCLAVE_OK && is_before(meeting.id, at_ms, id)) {
            *id = sitting_id_of(meeting.id, at_ms);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
