/* Reads where the steps of a track lead, and describes these routes (docs/reference/STEPS.md). A
 * `track` is a track map of a constitution, from track.get or from a file. */
#ifndef WORDS_FLOW_H
#define WORDS_FLOW_H

#include <conclave/limits.h>

#include "client/words/words.h"

/* The steps of a track, including the step `enact` that a file may leave out. */
struct flow {
    struct answer steps[LIMIT_STEPS + 1];
    size_t count;
    size_t enact; /* the index of the step `enact` */
};

#define FLOW_NO_STEP SIZE_MAX

void flow_read(struct answer track, struct flow *flow);

/* Returns the end with which a step succeeds: "passed" or "done". */
const char *flow_success(struct answer step);

/* Returns the index of the step that follows if the step `index` ends with `end`, or FLOW_NO_STEP.
 */
size_t flow_next(const struct flow *flow, size_t index, const char *end);

/* Returns the index of the step to which a motion on the track `attached` leads, or FLOW_NO_STEP.
 */
size_t flow_moved_to(const struct flow *flow, struct answer attached);

/* Returns a sentence for each of the step's `routes`. */
const char *words_routes_of(struct answer step);

/* Returns the steps with their exits, as the shape `flow_step` of the gateway describes them.
 * `tracks` is the file's map of tracks. If it is missing, exits by attached motions are left
 * out. */
struct answer words_flow(struct answer track, struct answer tracks);

/* Returns the first vote from a step on, or else the last vote, or else a missing value. */
struct answer flow_vote_of(const struct flow *flow, size_t index);

#endif
