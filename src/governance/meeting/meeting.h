/* Meetings: their times and agendas (docs/guides/MEETINGS.md).
 *
 * A meeting that repeats is one record. Its next occurrence is calculated from the first one and
 * log time, so it needs no timer. An index lists the meetings that are not over, in the order of
 * their ends, so that no scan reads past meetings.
 *
 * meeting_date.c       the calendar
 * meeting_zone.c       time zones
 * meeting_times.c      occurrences
 * meeting.c            records and the index
 * meeting_apply.c      the commands about a whole meeting
 * meeting_adopt.c      the meetings of a constitution
 * meeting_rights.c     who may change a meeting under a constitution
 * occurrence_apply.c   the command about one occurrence
 * meeting_notice.c     how long before an occurrence its time was set
 * meeting_queue.c      the proposals that wait for a meeting
 * sitting.c            the record of one occurrence
 * minutes.c            the text that an officer writes about one occurrence
 * attendance.c         meeting.attend, and who is present in a vote
 */
#ifndef GOVERNANCE_MEETING_H
#define GOVERNANCE_MEETING_H

#include "governance/meeting/meeting_times.h"
#include "governance/state/context.h"

/* A meeting is on the to-do lists from this long before it begins. */
#define MEETING_NOTICE_MS (7u * DAY_MS)

enum meeting_status {
    MEETING_CALLED = 1,
    MEETING_CANCELLED
};

/* What has set the time of a meeting. */
enum meeting_origin {
    MEETING_BY_HAND,
    MEETING_BY_EFFECT,
    MEETING_BY_CONSTITUTION
};

/* A meeting, as stored. The slices point into the record. */
struct meeting {
    struct slice id;
    struct slice title;
    struct meeting_times times;
    struct slice place;  /* empty: none */
    struct slice agenda; /* a packed array of strings */
    struct slice author; /* the member who called it */
    uint8_t status;      /* enum meeting_status */
    struct slice reason; /* why it was cancelled; empty: none */
    uint32_t sequence;   /* number of changes to the meeting so far */
    uint64_t index;      /* log index of the command that called it */
    uint64_t time_ms;
    uint64_t changed_ms;
    /* From STATE_VERSION_5 on: the beginning that was on the to-do lists when the meeting was last
     * moved or cancelled; 0: none. meeting_save sets it. */
    uint64_t missed_ms;
    /* Only under a constitution: */
    uint8_t origin;      /* enum meeting_origin */
    struct slice group;  /* the group that meets; empty: all members */
    uint64_t set_ms;     /* when its regular times were last set; otherwise `changed_ms` */
    bool skippable;      /* the file lets officers cancel and restore single occurrences */
    uint64_t movable_ms; /* how far the file lets them move one */
};

static inline bool meeting_has_agenda(const struct meeting *meeting)
{
    return meeting->agenda.size > 1; /* an empty array takes one byte */
}

/* Convert between an enum meeting_repeat and its name, such as "weekly" or "never". An unknown name
 * gives 0. */
const char *meeting_repeat_name(uint8_t repeat);
uint8_t meeting_repeat_from_name(struct slice name);

/* Returns "regular", "cancelled" or "moved". */
const char *meeting_occurrence_status_name(uint8_t status);

/* Load a meeting, or return NOT_FOUND. The slices of meeting_load point into the store. Those of
 * meeting_load_copy point into `copy`, so they stay valid after writes. */
enum conclave_code meeting_load(struct kv_transaction *transaction, struct slice id,
                                struct meeting *meeting) MUST_USE;
enum conclave_code meeting_load_copy(struct kv_transaction *transaction, struct slice id,
                                     struct buffer *copy, struct meeting *meeting) MUST_USE;

/* Loads the meeting that a query names, and refuses an unknown id. */
struct query;
enum conclave_code meeting_load_named(const struct query *query, struct slice id,
                                      struct meeting *meeting) MUST_USE;

/* Writes a meeting and its place in the index. `was` is the meeting before the change, or NULL if
 * it is new. No slice may point into the store. */
enum conclave_code meeting_save(struct machine_context *context, const struct meeting *was,
                                struct meeting *meeting) MUST_USE;

/* Start a scan of the meetings whose `missed_ms` is after `now_ms`, and read the next id, which
 * points into the store. meeting_missed_next returns NOT_FOUND at the end. */
void meeting_missed_scan(struct scan *scan, uint64_t now_ms);
enum conclave_code meeting_missed_next(struct kv_transaction *transaction, struct scan *scan,
                                       struct slice *id) MUST_USE;

/* A scan of the meetings that are neither cancelled nor over, in the order of their ends. */
struct meeting_scan {
    struct kv_transaction *transaction;
    uint64_t now_ms;
    struct scan scan;
};

struct meeting_coming {
    struct slice id;  /* points into the store */
    uint64_t next_ms; /* the beginning of the occurrence that is running or comes next */
};

void meeting_scan_begin(struct meeting_scan *scan, struct kv_transaction *transaction,
                        uint64_t now_ms);

/* Finds the next meeting of the scan, or returns NOT_FOUND at its end. */
enum conclave_code meeting_scan_next(struct meeting_scan *scan, struct meeting_coming *coming)
    MUST_USE;

/* Counts the meetings that are neither cancelled nor over. */
enum conclave_code meeting_count_coming(struct kv_transaction *transaction, uint64_t now_ms,
                                        uint32_t *count) MUST_USE;

#endif
