/* Reads the ballots of the polls that closed in a period. */
#ifndef REPORT_BALLOTS_H
#define REPORT_BALLOTS_H

#include "client/report/facts/facts.h"

/* Counts the ballots of the polls that closed in the period, and those with a reason. Adds both
 * numbers to `counts`. Returns false if a query failed. */
bool ballots_count(struct facts *facts, struct counts *counts) MUST_USE;

/* Counts ballots and reasons like ballots_count. Also counts for how many polls each person was on
 * the roll, measures the reasons, and compares the votes. Sets `rationales` and `insight` to these
 * objects of the report. */
bool ballots_measure(struct facts *facts, struct counts *counts, struct answer *rationales,
                     struct answer *insight) MUST_USE;

#endif
