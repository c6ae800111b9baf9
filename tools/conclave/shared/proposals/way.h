/* Reads the steps that a proposal has taken so far. */
#ifndef CONCLAVE_WAY_H
#define CONCLAVE_WAY_H

#include "client/answer/answer.h"

struct source;

/* Returns the lines of words_way for the last steps of a proposal. The list is empty without a
 * constitution, or if the steps cannot be read. */
struct answer way_of(struct source *source, struct answer proposal);

#endif
