/* The lists of a report: decisions, superseded decisions, open polls and proposals, and tasks. Each
 * function returns a new reference, or NULL after an error. */
#ifndef REPORT_LISTS_H
#define REPORT_LISTS_H

#include "client/report/facts.h"

json_t *lists_decided(const struct facts *facts) MUST_USE;
json_t *lists_superseded(const struct facts *facts) MUST_USE;
json_t *lists_polls(const struct facts *facts) MUST_USE;
json_t *lists_proposals(const struct facts *facts) MUST_USE;
json_t *lists_tasks(const struct facts *facts) MUST_USE;

/* Returns the title of the proposal that was decided, or of the question if it has no proposal. */
const char *lists_title(const struct facts *facts, const json_t *decision);

#endif
