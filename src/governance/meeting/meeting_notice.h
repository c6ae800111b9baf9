/* The notice of a meeting: how long before an occurrence its time was set. A step with `meeting`
 * begins only during an occurrence that has enough notice, so that nobody can pass a motion at a
 * sudden meeting.
 *
 * A meeting stores when its regular times were last set. An occurrence that is moved or restored
 * has a record of its own, so that the other occurrences keep their notice. */
#ifndef GOVERNANCE_MEETING_NOTICE_H
#define GOVERNANCE_MEETING_NOTICE_H

#include "governance/meeting/sitting.h"
#include "governance/track/track.h"

/* What a step requires of a meeting. */
struct meeting_need {
    struct slice group; /* empty: all members */
    uint64_t notice_ms;
    struct slice name; /* the meeting's id; empty: any */
};

/* Returns whether an occurrence that is described by `given` meets the need. */
static inline bool meeting_need_is_met(const struct meeting_need *need,
                                       const struct meeting_need *given)
{
    return slice_equal(need->group, given->group) && need->notice_ms <= given->notice_ms &&
           (need->name.size == 0 || slice_equal(need->name, given->name));
}

/* Returns `set_ms` for a meeting that is called or changed now. `was` is NULL for a new one. */
uint64_t meeting_notice_set_at(const struct meeting *was, const struct meeting *meeting);

/* Records that one occurrence has been moved to `at_ms`, or restored to it. */
enum conclave_code meeting_notice_reset(struct machine_context *context, struct slice meeting,
                                        uint64_t at_ms) MUST_USE;

/* Sets `notice_ms` to the notice of the occurrence that begins at `at_ms`. Returns NOT_FOUND if its
 * time was set after its beginning, if it has no end, or if it has been closed. */
enum conclave_code meeting_notice_of(struct kv_transaction *transaction,
                                     const struct meeting *meeting, uint64_t at_ms,
                                     uint64_t *notice_ms) MUST_USE;

/* Finds the occurrence that is in overtime: it has ended, but the file lets it finish the item on
 * its floor. Sets `at_ms` to its beginning and `end_ms` to the end of the overtime, or returns
 * NOT_FOUND. Overtime ends when members can arrive for the next occurrence, or another file
 * comes into force. */
enum conclave_code meeting_find_overtime(struct kv_transaction *transaction,
                                         const struct meeting *meeting, uint64_t now_ms,
                                         uint64_t *at_ms, uint64_t *end_ms) MUST_USE;

/* Returns the meeting that the step with this index needs. Unless the step names the body that
 * meets, that is a group which alone votes, or else all members. A discussion has the voters of the
 * next vote, or of the last one if none follows. The group points into the track. */
struct meeting_need meeting_need_of(const struct track *track, uint32_t step);

/* Raises `notice_ms` to the longest notice of the constitution's steps for this meeting's group.
 * Steps that name another meeting count too, because they can be carried over. */
enum conclave_code meeting_notice_needed(struct kv_transaction *transaction,
                                         const struct meeting *meeting, uint64_t *notice_ms)
    MUST_USE;

/* A scan of the occurrences that are running, and whose time was set before they began. */
struct meeting_running {
    struct meeting_scan scan;
    uint32_t read;      /* number of meetings that the scan has read */
    uint64_t change_ms; /* the next time that one of them begins or ends; UINT64_MAX: never */
    /* The current occurrence, with its group and its notice. The slices point into the store. */
    struct sitting_id id;
    struct meeting_need given;
};

/* Begin the scan, and advance it. meeting_running_next returns NOT_FOUND at the end. */
void meeting_running_begin(struct meeting_running *running, struct kv_transaction *transaction,
                           uint64_t now_ms);
enum conclave_code meeting_running_next(struct meeting_running *running) MUST_USE;

/* Finds the earliest occurrence that meets the need and has not ended. Of several that begin
 * together, it takes the meeting with the first id. Sets no id if there is none. If `only_running`
 * is set, the search is cheaper and ignores later occurrences. */
enum conclave_code meeting_find_noticed(struct meeting_running *running,
                                        const struct meeting_need *need, bool only_running,
                                        struct sitting_id *id) MUST_USE;

#endif
