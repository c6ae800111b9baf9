/* The alerts of a report, about problems that somebody must solve. */
#ifndef REPORT_ALERTS_H
#define REPORT_ALERTS_H

#include "client/report/facts/facts.h"

/* Returns the alerts, the critical ones first. `report` must already have its lists. */
struct answer alerts_make(const struct facts *facts, struct answer report) MUST_USE;

/* Returns whether an open poll may miss its quorum: it is in the last quarter of its time, and a
 * question has no quorum yet. `poll` is an item of poll.list. */
bool alerts_misses_quorum(const struct facts *facts, struct answer poll);

#endif
