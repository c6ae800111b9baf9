/* The proposals whose step waits for a meeting.
 *
 * The queue is sorted by the group that must meet, and then by the notice that the step needs. So
 * the proposals that a meeting can take up are the first ones of its group, and the others are
 * never read. One timer serves the whole queue. While the queue has proposals, the timer runs
 * whenever a meeting begins, ends or changes (governance/workflow/workflow_meeting.c).
 *
 * The key space MEETING_QUEUE has these keys:
 *
 *     1, group, 0, notice u64, proposal u32    empty
 *     2, proposal u32                          the proposal's key of kind 1, 3 or 4
 *     3, group, 0, meeting, 0, notice u64, proposal u32    empty; only that meeting takes it
 *     4, group, 0, notice u64, time u64, proposal u32      empty; it was carried over at that time
 *     5, time u64, meeting                     a presided sitting with business: its notice u64
 */
#ifndef GOVERNANCE_MEETING_QUEUE_H
#define GOVERNANCE_MEETING_QUEUE_H

#include "governance/meeting/meeting_notice.h"

enum meeting_queue_part {
    QUEUE_ANY = 1,
    QUEUE_PLACE,
    QUEUE_NAMED,
    QUEUE_CARRIED,
    QUEUE_SITTING
};

/* Add a proposal to the queue, or remove it. A proposal is in the queue at most once. `carried_ms`
 * is 0 unless a meeting has left it to the next. */
enum conclave_code meeting_queue_enter(struct machine_context *context, uint32_t proposal,
                                       const struct meeting_need *need, uint64_t carried_ms)
    MUST_USE;
enum conclave_code meeting_queue_leave(struct machine_context *context, uint32_t proposal) MUST_USE;

/* A scan of the proposals that an occurrence can take: those that were carried over, then those
 * that name its meeting, and then the others. */
struct meeting_queue_scan {
    const struct meeting_need *given;
    enum meeting_queue_part part;
    struct scan scan;
    /* The proposal that was read last. */
    uint32_t proposal;
    uint64_t notice_ms, carried_ms;
};

/* Start a scan with the proposals of `part`, and read the next one. meeting_queue_next returns
 * NOT_FOUND at the end. `given` must outlive the scan. */
void meeting_queue_scan(struct meeting_queue_scan *scan, const struct meeting_need *given,
                        enum meeting_queue_part part);
enum conclave_code meeting_queue_next(struct kv_transaction *transaction,
                                      struct meeting_queue_scan *scan) MUST_USE;

/* What waits for an occurrence. A proposal number is 0 if there is no such proposal. */
struct meeting_backlog {
    uint32_t first;   /* the first of the scan */
    uint32_t fresh;   /* the first that was never carried over */
    uint32_t carried; /* the one that was carried over first */
    uint64_t carried_ms;
    uint64_t notice_ms; /* the longest notice that any of them needs */
};

/* Reads only the first proposal for each length of notice. */
enum conclave_code meeting_queue_backlog(struct kv_transaction *transaction,
                                         const struct meeting_need *given,
                                         struct meeting_backlog *backlog) MUST_USE;

/* Makes the key of a presided sitting with business, or the prefix of all if `id` is NULL. */
void meeting_queue_sitting_key(struct key *key, const struct sitting_id *id);

/* Sets the queue's timer to run at log time `at_ms`, or in the next entry if that is not later than
 * now. Does nothing if the queue is empty, or if `at_ms` is UINT64_MAX. */
enum conclave_code meeting_queue_look_at(struct machine_context *context, uint64_t at_ms) MUST_USE;

#endif
