/* The summary of a report: five sentences for somebody who reads nothing else. */
#ifndef REPORT_SUMMARY_H
#define REPORT_SUMMARY_H

#include "client/report/facts.h"
#include "client/report/sentence.h"

/* Returns the sentences: what was decided, what was important, what is late, who took part, and
 * what comes next. `report` must already have its lists. Returns NULL if memory runs out. */
json_t *summary_make(const struct facts *facts, const json_t *report) MUST_USE;

/* Write the first two sentences (summary_votes.c). */
void summary_decided(const struct facts *facts, const json_t *report, struct sentence *sentence);
void summary_important(const struct facts *facts, const json_t *report, struct sentence *sentence);

#endif
