/* Finds near-duplicates among the reasons of the voters. quality.h has the comparison of texts. */
#ifndef REPORT_COPIES_H
#define REPORT_COPIES_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>

#include "common/base/assert.h"

/* Called for each reason that is similar to an earlier one. `ballot` and `earlier` are the
 * positions of their ballots, and `percent` is the similarity. Returns false after an error, which
 * ends the search. */
typedef bool copies_found(void *context, size_t ballot, size_t earlier, unsigned percent);

/* Compares the reasons for the answers to `question`, and calls `found` for each one that is
 * similar to an earlier one. `ballots` must be in the order in which they were cast. Returns false
 * if `found` failed or memory runs out. */
bool copies_find(const json_t *ballots, const char *question, copies_found *found, void *context)
    MUST_USE;

#endif
