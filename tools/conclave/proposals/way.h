/* Reads how a proposal has come to its present step. */
#ifndef CONCLAVE_WAY_H
#define CONCLAVE_WAY_H

#include "client/answer/answer.h"

struct source;

/* Returns the lines of words_way for the last steps of a proposal. The list is empty if it is on no
 * track of a constitution, or if its steps cannot be read. */
struct answer way_of(struct source *source, struct answer proposal);

#endif
