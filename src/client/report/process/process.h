/* The section of a report on the process: every act by hand, and every change of rules, members and
 * offices.
 *
 * Events say that something changed, but most do not say who changed it. So the events of the
 * period select log entries, and the signed commands in these entries are the acts. The other
 * entries, which hold nearly all ballots, are never read. Under a constitution, notices add what no
 * command shows, such as effects and ended terms. A command that has a notice is listed once. */
#ifndef REPORT_PROCESS_H
#define REPORT_PROCESS_H

#include "client/report/facts/facts.h"

/* Remembers an event of the reported period, if it may be the trace of an act. */
void process_note_event(struct facts *facts, struct answer event);

/* Returns the field `process` of a report, or a missing answer if a query failed. */
struct answer process_make(const struct facts *facts) MUST_USE;

#endif
