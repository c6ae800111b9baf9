/* The ways that a proposal can take through a track: a graph whose nodes are the steps, and whose
 * edges are the routes and the moves by attached proposals. A set of steps is a bitmap. */
#ifndef GOVERNANCE_WAYS_H
#define GOVERNANCE_WAYS_H

#include "governance/track/track.h"

#define WAYS_STEP(index_) (1u << (index_))

struct ways {
    const struct track *track;
    uint32_t enact;
    uint32_t routed[LIMIT_STEPS]; /* for each step, the set to which its routes lead */
    uint32_t moved[LIMIT_STEPS];  /* for each step, the set to which its motions lead */
    uint32_t optioned;            /* the set of discussions that take options */
};

/* Builds the graph of the routes. The caller adds `moved` and `optioned`. */
void ways_init(struct ways *ways, const struct track *track);

/* Returns whether a step can end in this way, judged by its kind and its own keys. */
bool ways_has_end(const struct track_step *step, enum route_end end);

/* Returns the step to which an end leads, or step_count if it leads to none. */
uint32_t ways_next(const struct track *track, uint32_t step, enum route_end end);

/* Returns the set `from`, and all steps that routes reach from there without entering a step of the
 * set `avoided`. */
uint32_t ways_reach(const struct ways *ways, uint32_t from, uint32_t avoided);

#endif
