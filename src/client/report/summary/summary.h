/* The summary of a report: five sentences for somebody who reads nothing else. */
#ifndef REPORT_SUMMARY_H
#define REPORT_SUMMARY_H

#include "client/report/facts/facts.h"

/* Returns an array of five sentences about the decisions, the most important decision, late items,
 * participation and the next deadline. `report` must already have its lists. */
struct answer summary_make(const struct facts *facts, struct answer report) MUST_USE;

/* Return the first two sentences (summary_votes.c). */
const char *summary_decided(const struct facts *facts, struct answer report) MUST_USE;
const char *summary_important(const struct facts *facts, struct answer report) MUST_USE;

#endif
