/* Adds the meetings that are running or begin within a week to a member's to-do list. A meeting
 * that leaves the list because it is put off or cancelled gets another item until its old time. */
#include <stdio.h>

#include "governance/group/group.h"
#include "governance/meeting/sitting.h"
#include "governance/query/todo/todo.h"
#include "governance/state/subject.h"

/* Completes the item and adds it, if the member is invited to the meeting. */
static enum conclave_code add(const struct todo *todo, const struct meeting *meeting,
                              struct todo_waiting item)
{
    struct kv_transaction *transaction = todo->query->transaction;
    const struct labels groups = {.count = 1, .items = {meeting->group}};
    char on[SUBJECT_BYTES + 1];
    bool invited = true;
    bool key_ended;
    enum conclave_code code =
        meeting->group.size == 0
            ? CONCLAVE_OK
            : groups_include(transaction, &groups, todo->member, todo->now_ms, &invited);
    /* Any member may have the power, so each one's meetings displace only their own. */
    if (code == CONCLAVE_OK && todo->has_constitution && meeting->origin == MEETING_BY_HAND) {
        code = member_find(transaction, meeting->author, &item.from, &key_ended);
    }
    if (code != CONCLAVE_OK || !invited) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    (void)snprintf(on, sizeof on, "%s%.*s", subject_prefix(SUBJECT_MEETING), (int)meeting->id.size,
                   (const char *)meeting->id.data);
    item.id = meeting->id;
    item.on = slice_of_text(on);
    item.title = meeting->title;
    return todo_add(todo, &item);
}

static enum conclave_code load(const struct todo *todo, struct slice id, struct meeting *meeting)
{
    enum conclave_code code = meeting_load(todo->query->transaction, id, meeting);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

static bool is_near(const struct todo *todo, uint64_t begin_ms)
{
    return begin_ms <= todo->now_ms || begin_ms - todo->now_ms <= MEETING_NOTICE_MS;
}

/* Returns whether somebody has prepared this occurrence: it is the first since the meeting's last
 * change, and has an agenda or is none of the constitution's regular meetings. */
static bool is_prepared(const struct meeting *meeting, uint64_t at_ms)
{
    uint64_t first_ms;
    bool has_agenda = meeting->agenda.size > 1; /* an empty array takes one byte */
    return (has_agenda || meeting->origin != MEETING_BY_CONSTITUTION) &&
           meeting_next(&meeting->times, meeting->changed_ms, &first_ms) && first_ms == at_ms;
}

/* Sets the state of a running meeting, which expects the member if it is prepared or has motions.
 */
static enum conclave_code find_state(const struct todo *todo, const struct meeting *meeting,
                                     uint64_t at_ms, const char **state)
{
    const struct sitting_id id = sitting_id_of(meeting->id, at_ms);
    struct sitting sitting = {0};
    struct sitting_member member;
    enum conclave_code code = sitting_load(todo->query->transaction, &id, &sitting);
    if (code == CONCLAVE_OK) {
        code = sitting_load_member(todo->query->transaction, &id, todo->member->number, &member);
    }
    bool has_business = sitting.items > 0 || is_prepared(meeting, at_ms);
    *state = code == CONCLAVE_OK ? "attended" : has_business ? "expected" : NULL;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code add_coming(const struct todo *todo, const struct meeting_coming *coming)
{
    struct meeting meeting;
    const char *state = NULL;
    TRY(load(todo, coming->id, &meeting));
    if (todo->has_constitution && coming->next_ms <= todo->now_ms) {
        TRY(find_state(todo, &meeting, coming->next_ms, &state));
    }
    uint64_t listed_ms = coming->next_ms < MEETING_NOTICE_MS ? 0
                                                             : coming->next_ms - MEETING_NOTICE_MS;
    const char *detail = coming->next_ms <= todo->now_ms    ? "has begun"
                         : meeting.missed_ms > todo->now_ms ? "has a new time"
                                                            : NULL;
    return add(
        todo, &meeting,
        (struct todo_waiting){.kind = "meeting",
                              .detail = detail,
                              .state = state,
                              .since_ms = meeting.time_ms > listed_ms ? meeting.time_ms : listed_ms,
                              .due_ms = coming->next_ms});
}

/* Returns whether the meeting is cancelled, or its occurrence at `missed_ms`. */
static bool is_cancelled(const struct meeting *meeting)
{
    struct decoder decoder = decoder_of(meeting->times.exceptions);
    struct meeting_occurrence exception;
    while (meeting_exception_read(&meeting->times, &decoder, &exception)) {
        if (exception.status == OCCURRENCE_CANCELLED && exception.at_ms == meeting->missed_ms) {
            return true;
        }
    }
    return meeting->status == MEETING_CANCELLED;
}

/* Adds a meeting that does not begin at its old time, unless add_coming gives its new one. */
static enum conclave_code add_missed(const struct todo *todo, struct slice id)
{
    struct meeting meeting;
    uint64_t next_ms;
    TRY(load(todo, id, &meeting));
    if (meeting.status == MEETING_CALLED && meeting_next(&meeting.times, todo->now_ms, &next_ms) &&
        is_near(todo, next_ms)) {
        return CONCLAVE_OK;
    }
    return add(todo, &meeting,
               (struct todo_waiting){.kind = is_cancelled(&meeting) ? "cancelled" : "moved",
                                     .since_ms = meeting.changed_ms,
                                     .due_ms = meeting.missed_ms});
}

/* Stops after one more than fits into an answer. */
static enum conclave_code add_all_missed(const struct todo *todo)
{
    struct scan scan;
    struct slice id;
    enum conclave_code code = CONCLAVE_OK;
    meeting_missed_scan(&scan, todo->now_ms);
    for (uint32_t count = 0; code == CONCLAVE_OK && count <= LIMIT_PAGE_ITEMS; count++) {
        code = meeting_missed_next(todo->query->transaction, &scan, &id);
        if (code == CONCLAVE_OK) {
            code = add_missed(todo, id);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code todo_meetings(const struct todo *todo)
{
    struct meeting_scan scan;
    struct meeting_coming coming;
    enum conclave_code code = CONCLAVE_OK;
    if (todo->member->status != MEMBER_ACTIVE) {
        return CONCLAVE_OK;
    }
    meeting_scan_begin(&scan, todo->query->transaction, todo->now_ms);
    while (code == CONCLAVE_OK) {
        code = meeting_scan_next(&scan, &coming);
        if (code == CONCLAVE_OK && is_near(todo, coming.next_ms)) {
            code = add_coming(todo, &coming);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? add_all_missed(todo) : code;
}
