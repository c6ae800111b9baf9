/* Occurrences that can be made up. A step may wait for one particular meeting, such as the annual
 * one. If the cluster is down on that day, the business must not wait for a year. So officers can
 * move an occurrence that has passed, if it did no business. */
#ifndef GOVERNANCE_MAKE_UP_H
#define GOVERNANCE_MAKE_UP_H

#include "governance/meeting/meeting.h"

/* Finds the occurrence that can be made up now. At most one can, because it must stay within
 * meeting_leeway_days of its regular day. Returns NOT_FOUND if there is none. */
enum conclave_code make_up_find(struct kv_transaction *transaction, const struct machine_head *head,
                                const struct meeting *meeting, uint64_t now_ms,
                                struct meeting_occurrence *occurrence) MUST_USE;

#endif
