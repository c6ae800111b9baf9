/* Checks that no undecided proposal is forgotten under a constitution. The auditor checks this from
 * the log. This check uses the answers that members get, including their to-do lists. */
#ifndef TESTS_GENERATOR_PROGRESS_H
#define TESTS_GENERATOR_PROGRESS_H

#include "generator/history.h"

/* Reports a fault unless each undecided proposal has a deadline ahead, is postponed, waits for a
 * poll, a meeting or another undecided proposal, or is on a to-do list. Checks nothing while a
 * timer or a poll is due, because the next entry may still move the proposal. */
void progress_check(struct history *history);

#endif
