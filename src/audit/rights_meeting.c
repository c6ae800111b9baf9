/* Checks commands about meetings. Calculates dates with the C library, so that it shares no code
 * with the state machine. */
#include <time.h>

#include "audit/rights.h"
#include "base/mutant.h"

#define WEEK_MS       UINT64_C(604800000)
#define YEAR_10000_MS UINT64_C(253402300800000)
#define ENDLESS_MS    UINT64_MAX /* state machine version 4 accepts a meeting of this duration */

struct audit_meeting *audit_meeting_find(const struct audit_rights *rights, struct slice id)
{
    return audit_index_find(&rights->meetings, id);
}

/* --- Dates --- */

static struct tm date_of(uint64_t time_ms)
{
    time_t seconds = (time_t)(time_ms / 1000);
    struct tm date = {0};
    (void)gmtime_r(&seconds, &date);
    return date;
}

static int64_t month_of(uint64_t time_ms)
{
    struct tm date = date_of(time_ms);
    return (int64_t)date.tm_year * 12 + date.tm_mon;
}

/* Returns the beginning of the occurrence `number`, counted from 0. timegm accepts months after
 * December. */
static uint64_t occurrence(const struct audit_meeting *meeting, int64_t number)
{
    struct tm date = date_of(meeting->at_ms);
    if (meeting->repeat == AUDIT_MEETING_WEEKLY) {
        return meeting->at_ms + (uint64_t)number * WEEK_MS;
    }
    date.tm_mon += (int)number;
    return (uint64_t)timegm(&date) * 1000 + meeting->at_ms % 1000;
}

/* Returns the beginning of the first occurrence that has not ended, or 0 if the meeting is over. */
static uint64_t next_of(const struct audit_meeting *meeting, uint64_t now_ms)
{
    bool endless = meeting->for_ms == ENDLESS_MS && !MUTANT(203);
    if (endless || now_ms < meeting->at_ms + meeting->for_ms || now_ms > YEAR_10000_MS) {
        return meeting->at_ms;
    }
    if (meeting->repeat == AUDIT_MEETING_ONCE) {
        return 0;
    }
    /* An occurrence lasts at most a week, so only the last two that began can still be running. */
    int64_t number = meeting->repeat == AUDIT_MEETING_WEEKLY
                         ? (int64_t)((now_ms - meeting->at_ms) / WEEK_MS)
                         : month_of(now_ms) - month_of(meeting->at_ms);
    number = number > 0 ? number - 1 : 0;
    while (occurrence(meeting, number) + meeting->for_ms <= now_ms) {
        number++;
    }
    return occurrence(meeting, number);
}

/* --- Commands --- */

/* Checks that all references on the agenda name something that existed. */
static enum conclave_code check_agenda(const struct audit_action *action)
{
    static const char *const kinds[] = {"proposal/", "poll/", "decision/", "meeting/"};
    const msgpack_object *agenda = value_get(action->body, "agenda");
    for (uint32_t i = 0; i < value_count(agenda); i++) {
        struct slice topic = value_bytes(value_item(agenda, i));
        bool refers = false;
        for (size_t j = 0; j < sizeof kinds / sizeof kinds[0]; j++) {
            size_t size = strlen(kinds[j]);
            refers = refers || (topic.size >= size && memcmp(topic.data, kinds[j], size) == 0);
        }
        if (refers && audit_subject_find(action->rights, topic).identity == NULL) {
            return audit_action_wrong(action, "a topic of its agenda did not exist");
        }
    }
    return CONCLAVE_OK;
}

/* Changes the times of the meeting as the command says. `next_ms` is its next occurrence. */
static enum conclave_code take_times(const struct audit_action *action, uint64_t next_ms,
                                     struct audit_meeting *meeting)
{
    const msgpack_object *repeat = value_get(action->body, "repeat");
    uint64_t at_ms = value_u64(value_get(action->body, "at"), 0);
    enum audit_meeting_repeat before = meeting->repeat;
    if (repeat != NULL) {
        meeting->repeat = value_is(repeat, "weekly")    ? AUDIT_MEETING_WEEKLY
                          : value_is(repeat, "monthly") ? AUDIT_MEETING_MONTHLY
                                                        : AUDIT_MEETING_ONCE;
    }
    meeting->for_ms = value_u64(value_get(action->body, "for_ms"), meeting->for_ms);
    if (at_ms != 0) {
        meeting->at_ms = at_ms;
    } else if (meeting->repeat != before) {
        meeting->at_ms = next_ms;
    }
    if (at_ms != 0 && at_ms <= action->time_ms) {
        return audit_action_wrong(action, "it would have begun in the past");
    }
    if (meeting->repeat == AUDIT_MEETING_MONTHLY && date_of(meeting->at_ms).tm_mday > 28) {
        return audit_action_wrong(action, "some months do not have its day");
    }
    return CONCLAVE_OK;
}

static enum conclave_code call(const struct audit_action *action)
{
    struct audit_rights *rights = action->rights;
    struct slice id = value_bytes(value_get(action->body, "id"));
    struct audit_meeting draft = {.for_ms = ENDLESS_MS, .repeat = AUDIT_MEETING_ONCE};
    if (audit_meeting_find(rights, id) != NULL) {
        return audit_action_wrong(action, "there was such a meeting already");
    }
    if (id.size == 0 || id.size > LIMIT_ID_BYTES) {
        return audit_action_wrong(action, "the meeting has no valid id");
    }
    memcpy(draft.id, id.data, id.size);
    enum conclave_code code = take_times(action, 0, &draft);
    if (code == CONCLAVE_OK) {
        code = check_agenda(action);
    }
    if (code != CONCLAVE_OK) {
        return code;
    }
    struct audit_meeting *meeting = paged_allocate(rights->heap, 1, sizeof *meeting);
    if (meeting == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    *meeting = draft;
    if (audit_index_put(&rights->meetings, rights->heap, meeting, slice_of_text(meeting->id)) !=
        CONCLAVE_OK) {
        paged_free(rights->heap, meeting);
        return CONCLAVE_NO_MEMORY;
    }
    meeting->next = rights->first_meeting;
    rights->first_meeting = meeting;
    return CONCLAVE_OK;
}

enum conclave_code audit_meeting_take(const struct audit_action *action)
{
    if (audit_action_is(action, "meeting.call")) {
        return call(action);
    }
    struct audit_meeting *meeting =
        audit_meeting_find(action->rights, value_bytes(value_get(action->body, "id")));
    if (meeting == NULL) {
        return audit_action_wrong(action, "there was no such meeting");
    }
    uint64_t next_ms = next_of(meeting, action->time_ms);
    if (meeting->cancelled || next_ms == 0) {
        return audit_action_wrong(action, "the meeting was over or cancelled");
    }
    if (audit_action_is(action, "meeting.cancel")) {
        meeting->cancelled = true;
        return CONCLAVE_OK;
    }
    struct audit_meeting changed = *meeting;
    enum conclave_code code = take_times(action, next_ms, &changed);
    if (code == CONCLAVE_OK) {
        code = check_agenda(action);
    }
    if (code == CONCLAVE_OK) {
        *meeting = changed;
    }
    return code;
}
