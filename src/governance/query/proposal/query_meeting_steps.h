/* Writes the parts of answers that concern steps which wait for a meeting (workflow_meeting.h). */
#ifndef GOVERNANCE_QUERY_MEETING_STEPS_H
#define GOVERNANCE_QUERY_MEETING_STEPS_H

#include "governance/meeting/sitting.h"
#include "governance/state/query.h"

struct track;

struct meeting_steps_asked {
    const struct sitting *sitting; /* NULL: the sitting is over, or there is no constitution */
    bool has_notice;
    uint64_t notice_ms;
    uint64_t now_ms;
};

/* Writes the pairs `waiting`, `more_waiting` and `quorum` of meeting.sitting. */
enum conclave_code meeting_steps_write(const struct query *query,
                                       const struct meeting_steps_asked *asked) MUST_USE;

/* Writes the pair `meeting` of a step that waits for a meeting. If `finds_time`, adds the next
 * suitable meeting. That reads all meetings, so lists of proposals do without it. */
enum conclave_code meeting_steps_write_awaited(const struct query *query, const struct track *track,
                                               uint32_t step, bool finds_time,
                                               struct buffer *buffer) MUST_USE;

#endif
