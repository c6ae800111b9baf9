/* Describes the steps of tracks (workflows), and a proposal's progress through them
 * (docs/guides/TRACKS.md). */
#ifndef WORDS_STEP_H
#define WORDS_STEP_H

#include "client/words/words.h"

/* --- The step of a proposal (docs/reference/PROTOCOL.md, "step") --- */

/* Returns the step's name as words: "technical review" for `technical-review`. */
const char *words_step_name(struct answer step);

/* Returns the state for a table: "in technical review since Monday, 1 of 2 approvals, due Friday".
 * Leaves out the days if `now_ms` is 0. Returns "" if the step is missing. */
const char *words_step(struct answer step, uint64_t now_ms);

/* Returns whether the step is on a track of a constitution. */
bool words_step_is_bound(struct answer step);

/* Returns whether the author can repeat a stuck step of a constitution. */
bool words_author_repeats(struct answer step);

/* Names who can move a stuck proposal on: "a chair", "a manager" or "its author". */
const char *words_helper(struct answer step);

/* Says why the proposal is stuck: "its poll had no quorum". */
const char *words_stuck(struct answer step);

/* Says why the cluster has returned, withdrawn or rejected the proposal, or refused its poll: "the
 * vote chose P-2 instead". Returns "" if it has not. A reason without a message, such as the
 * refusal of an effect, is quoted in English and may contain a member's text. */
const char *words_step_why(struct answer step);

/* Returns whether a proposal can still be enacted. */
bool words_is_undecided(struct answer proposal);

/* Returns a sentence that names what a proposal waits for: "1 more approval by a chair." Returns ""
 * if the proposal has ended. */
const char *words_waits_for(struct answer proposal);

/* --- A step of a track map --- */

/* Returns sentences that describe the step. `is_bound`: its track belongs to a constitution. */
const char *words_track_step(struct answer step, bool is_bound);

/* Return parts of words_track_step, for a step of a constitution. words_step_rule says what the
 * step does, and words_step_terms has its further settings, such as `meeting`. Both leave out the
 * routes. */
const char *words_step_rule(struct answer step);
const char *words_step_terms(struct answer step);

/* Returns the condition that ends the step, for a table: "2 approvals by expert:technical, no
 * objection". */
const char *words_track_step_short(struct answer step);

#endif
