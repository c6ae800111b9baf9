/* Reads the ballots of the polls that closed in a period. */
#ifndef REPORT_BALLOTS_H
#define REPORT_BALLOTS_H

#include "client/report/facts.h"

/* Counts the ballots of the polls that closed in the period, and those with a reason. Adds both
 * numbers to `counts`. Returns false after an error. */
bool ballots_count(struct facts *facts, struct counts *counts) MUST_USE;

/* Does the same as ballots_count. Also counts for how many polls each person was on the roll,
 * measures the reasons, and compares the votes. Returns the object `rationales` of the report, and
 * sets `*insight` to its object `insight`. Returns NULL after an error. */
json_t *ballots_measure(struct facts *facts, struct counts *counts, json_t **insight) MUST_USE;

#endif
