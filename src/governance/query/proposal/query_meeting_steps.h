/* Writes the parts of answers that concern steps which wait for a meeting (workflow_meeting.h). */
#ifndef GOVERNANCE_QUERY_MEETING_STEPS_H
#define GOVERNANCE_QUERY_MEETING_STEPS_H

#include "governance/state/query.h"
#include "governance/workflow/presiding.h"

struct meeting_steps_asked {
    const struct sitting *sitting; /* NULL: the sitting is over, or there is no constitution */
    bool has_notice;
    uint64_t notice_ms;
    uint64_t now_ms;
    const struct room *room;
    const struct member *member; /* whose rights to tell; NULL: nobody's */
};

/* Writes the pairs `waiting`, `more_waiting`, `elections` and `quorum` of meeting.sitting. */
enum conclave_code meeting_steps_write(const struct query *query,
                                       const struct meeting_steps_asked *asked) MUST_USE;

/* Writes the pairs of meeting.sitting about presiding (query_floor.c). */
enum conclave_code meeting_floor_write(const struct query *query,
                                       const struct meeting_steps_asked *asked) MUST_USE;

/* Writes the pair `meeting` of a step that waits for a meeting. If `finds_time`, adds the next
 * suitable meeting. That reads all meetings, so lists of proposals do without it. */
enum conclave_code meeting_steps_write_awaited(const struct query *query, const struct track *track,
                                               const struct workflow_run *run, bool finds_time,
                                               struct buffer *buffer) MUST_USE;

#endif
