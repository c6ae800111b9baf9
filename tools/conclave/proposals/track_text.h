/* Describes tracks and the steps of proposals in words. */
#ifndef CONCLAVE_TRACK_TEXT_H
#define CONCLAVE_TRACK_TEXT_H

#include "client/answer/answer.h"

/* Formats a duration like format_duration, but without a second unit that is 0: "3d". */
const char *track_duration_text(struct scope *scope, uint64_t duration_ms);

/* Returns where a proposal is on its track, as one sentence without a full stop: "in technical
 * review since Monday, 1 of 2 approvals, due Friday". `step` is the field `step` of the proposal's
 * answer. Returns "" if it is null, which means that the proposal's track has no steps. */
const char *track_step_sentence(struct answer step, uint64_t now_ms);

/* Returns the condition that ends a step of a track: "2 approvals by expert:technical". */
const char *track_step_condition(struct answer step);

/* Returns the names of all steps in a row: "check > vote > work". */
const char *track_steps_text(struct answer track);

#endif
