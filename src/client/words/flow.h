/* Reads where the steps of a track lead, and describes these routes (docs/reference/ROUTES.md). A
 * `track` is a track map of a constitution, from track.get or from a file. */
#ifndef WORDS_FLOW_H
#define WORDS_FLOW_H

#include <conclave/limits.h>

#include "client/words/words.h"

/* The steps of a track, including the step `enact` that a file may leave out. */
struct flow {
    struct answer steps[LIMIT_STEPS + 1];
    size_t count;
    size_t enact;
};

#define FLOW_NO_STEP SIZE_MAX

void flow_read(struct answer track, struct flow *flow);

/* Returns the body of the track's fixed effect of this kind, or a missing value. */
struct answer flow_fixed_effect(struct answer track, const char *kind);

/* Returns the end with which a step succeeds: "passed" or "done". */
const char *flow_success(struct answer step);

/* Returns the step to which a step leads if it ends in this way, or FLOW_NO_STEP. */
size_t flow_next(const struct flow *flow, size_t index, const char *end);

/* Returns the key `routes` of a step as sentences. */
const char *words_routes_of(struct answer step);

/* Returns the steps with their exits, as the shape `flow_step` of the gateway describes them.
 * `tracks` are all tracks of the file. If that is missing, the moves by attached proposals are left
 * out. */
struct answer words_flow(struct answer track, struct answer tracks);

#endif
