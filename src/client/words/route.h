/* Says how the steps of a proposal ended, and where that led (docs/reference/STEPS.md). Each
 * `past` is an item of proposal.steps. */
#ifndef WORDS_ROUTE_H
#define WORDS_ROUTE_H

#include "client/words/words.h"

/* Describes one way in which a step can end, such as "the vote failed" for the end `failed`.
 * Returns
 * "" for an unknown end. */
const char *words_step_end(struct answer step, const char *end);

/* Returns "the vote failed, so it went to the step appeal". Returns "" for the present step, and if
 * the step took no route. */
const char *words_route(struct answer past);

/* Returns a line for each step in `items` that has ended: "vote: the vote failed, so it was
 * rejected". Returns an empty list if every step has simply succeeded. */
struct answer words_way(struct answer items);

#endif
