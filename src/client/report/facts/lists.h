/* The lists of a report: decisions, superseded decisions, open polls and proposals, and tasks. They
 * belong to the scope of the facts. */
#ifndef REPORT_LISTS_H
#define REPORT_LISTS_H

#include "client/report/facts/facts.h"

struct answer lists_polls(const struct facts *facts) MUST_USE;
struct answer lists_proposals(const struct facts *facts) MUST_USE;
struct answer lists_tasks(const struct facts *facts) MUST_USE;

/* Add the decisions that were made, or that were superseded, in the period to an array. Return
 * false if a query failed. */
bool lists_add_decided(const struct facts *facts, struct answer decided) MUST_USE;
bool lists_add_superseded(const struct facts *facts, struct answer superseded) MUST_USE;

/* Likewise adds the proposals that were enacted without a vote. */
bool lists_add_unvoted(const struct facts *facts, struct answer unvoted) MUST_USE;

/* Adds `roadmap` and `more_goals` to a report. Returns false if a query failed. */
bool lists_add_roadmap(const struct facts *facts, struct answer report) MUST_USE;

/* Returns the title of the proposal that was decided, or of the question if it has no proposal. */
const char *lists_title(const struct facts *facts, struct answer decision);

#endif
