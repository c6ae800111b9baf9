/* The proposals whose step waits for a meeting.
 *
 * The queue is sorted by the group that must meet, and then by the notice that the step needs. So
 * the proposals that a meeting can take up are the first ones of its group, and the others are
 * never read. One timer serves the whole queue. While the queue has proposals, the timer runs
 * whenever a meeting begins, ends or changes (governance/workflow/workflow_meeting.c).
 *
 * The key space MEETING_QUEUE has two kinds of keys:
 *
 *     1, group, 0, notice u64, proposal u32    empty
 *     2, proposal u32                          the proposal's key of the first kind
 */
#ifndef GOVERNANCE_MEETING_QUEUE_H
#define GOVERNANCE_MEETING_QUEUE_H

#include "governance/meeting/meeting_notice.h"

/* Add a proposal to the queue, or remove it. A proposal is in the queue at most once. */
enum conclave_code meeting_queue_enter(struct machine_context *context, uint32_t proposal,
                                       const struct meeting_need *need) MUST_USE;
enum conclave_code meeting_queue_leave(struct machine_context *context, uint32_t proposal) MUST_USE;

/* Start a scan of the proposals that wait for a meeting of a group, and read the next one.
 * meeting_queue_next returns NOT_FOUND at the end. */
void meeting_queue_scan(struct scan *scan, struct slice group);
enum conclave_code meeting_queue_next(struct kv_transaction *transaction, struct scan *scan,
                                      uint32_t *proposal, uint64_t *notice_ms) MUST_USE;

/* Sets the queue's timer to run at log time `at_ms`, or in the next entry if that is not later than
 * now. Does nothing if the queue is empty, or if `at_ms` is UINT64_MAX. */
enum conclave_code meeting_queue_look_at(struct machine_context *context, uint64_t at_ms) MUST_USE;

#endif
