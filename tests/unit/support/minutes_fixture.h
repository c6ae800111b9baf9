/* A directory with minutes, for tests of the functions that read minutes. */
#ifndef TESTS_UNIT_SUPPORT_MINUTES_FIXTURE_H
#define TESTS_UNIT_SUPPORT_MINUTES_FIXTURE_H

#include "tools/conclave/import/minutes/minutes.h"

/* The ballot in votes/ada.json. */
#define MINUTES_FIXTURE_ADA                                                \
    "{'model': 'ada', 'weights': [{'proposal_id': 'P-021', 'weight': 8}, " \
    "{'proposal_id': 'P-022', 'weight': 7}, {'proposal_id': 'P-023', 'weight': 6}]}"

extern char minutes_fixture_directory[];

/* Create the directory with three proposals and ada's ballot, and remove it. */
int minutes_fixture_set_up(void **state);
int minutes_fixture_tear_down(void **state);

/* Writes a file to the directory. Replaces every ' in `text` by ". */
void minutes_fixture_put(const char *name, const char *text);

/* Reads the minutes, and expects exactly the problems with the names in `problems`. A space follows
 * each name. */
void minutes_fixture_read(struct minutes *minutes, struct minutes_option *options, size_t count,
                          const char *problems);

/* Expects the thresholds of the questions, such as "60/100 0/0 2/3 ". */
void minutes_fixture_expect_rules(const struct minutes *minutes, const char *expected);

#endif
