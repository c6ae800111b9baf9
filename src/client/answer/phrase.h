/* Formats numbers, durations and titles for use in sentences. The scope owns the texts. */
#ifndef ANSWER_PHRASE_H
#define ANSWER_PHRASE_H

#include "client/answer/scope.h"

/* Returns "12,345". In a template this is {path:number}. */
const char *phrase_number(struct scope *scope, uint64_t number) MUST_USE;

/* Returns a number and the words that agree with it: "1 task is", "1,200 tasks are". */
const char *phrase_count(struct scope *scope, uint64_t count, const char *one, const char *many)
    MUST_USE;

/* Formats a number of votes that is given in units of 1/100,000 vote, as in a count by single
 * transferable vote (stv): "5.33331", or "12" for whole votes. */
#define PHRASE_VOTE_UNITS UINT64_C(100000)
const char *phrase_units(struct scope *scope, uint64_t units) MUST_USE;

/* Returns the share have/of in percent, rounded down: "84 %". Returns "-" if `of` is 0. */
const char *phrase_share(struct scope *scope, uint64_t have, uint64_t of) MUST_USE;

/* Returns a duration by its two largest units, rounded: "2 h", "1 min 30 s". */
const char *phrase_duration(struct scope *scope, uint64_t duration_ms) MUST_USE;

/* Returns a title in quotes. A long title is cut between two characters, and ends with "...". */
const char *phrase_title(struct scope *scope, const char *title) MUST_USE;

#endif
