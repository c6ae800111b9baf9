/* Describes tracks and the steps of proposals in words. */
#ifndef CONCLAVE_TRACK_TEXT_H
#define CONCLAVE_TRACK_TEXT_H

#include <jansson.h>
#include <stddef.h>
#include <stdint.h>

#include "client/answer/format.h"
#include "client/report/step_text.h"

#define TRACK_TEXT_BYTES STEP_TEXT_BYTES

/* Formats a duration like format_duration, but without a second unit that is 0: "3d". */
void track_duration_text(uint64_t duration_ms, char text[FORMAT_DURATION_BYTES]);

/* Writes where a proposal is on its track, as one sentence without a full stop: "in technical
 * review since Monday, 1 of 2 approvals, due Friday". `step` is the field `step` of the proposal's
 * answer. Writes "" if it is null, which means that the proposal's track has no steps. */
void track_step_sentence(const json_t *step, uint64_t now_ms, char text[TRACK_TEXT_BYTES]);

/* Writes when a step of a track map ends: "2 approvals by expert:technical". */
void track_step_condition(const json_t *step, char text[TRACK_TEXT_BYTES]);

/* Writes the names of all steps in a row: "check > vote > work". */
void track_steps_text(const json_t *track, char text[TRACK_TEXT_BYTES]);

#endif
