/* Describes the state of a review that has `conditions` or `at_least`. Each `step` is the field
 * `step` of a proposal in an answer. */
#ifndef WORDS_REVIEW_H
#define WORDS_REVIEW_H

#include "client/words/words.h"

/* Returns a phrase for each condition: "needs 3 approvals, has 2". With `unmet`, leaves out those
 * that are met. */
struct answer words_review_conditions(struct answer step, bool unmet);

/* Returns whether only an objection can keep the review from passing at its time `earliest`. */
bool words_passes_by_silence(struct answer step);

/* Describes the time `earliest` of a review or a discussion: "passes Friday 17:00 unless somebody
 * objects", or "ends Friday 17:00 at the earliest". Returns "" unless that time is after `now_ms`.
 * If `now_ms` is 0, the text has the whole date. */
const char *words_step_earliest(struct answer step, uint64_t now_ms);

#endif
