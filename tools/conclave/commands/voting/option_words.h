/* Describes answers about options in words, so that people can check them. */
#ifndef VOTING_OPTION_WORDS_H
#define VOTING_OPTION_WORDS_H

#include "client/answer/answer.h"

/* Returns the answer with the titles of the options:
 *
 *   ranked, stv   1. Fox, 2. Owl and Cat equal; not ranked: Dog, which counts as last
 *   approval      Fox and Owl            none: None of these
 *   score         Fox 7, Owl 3
 *
 * `question` is an item of `questions` in the answer of poll.get, and `choice` is `a` of a ballot.
 * Titles are not escaped. */
const char *option_words(struct answer question, const json_t *choice) MUST_USE;

/* Returns how `count` options that a ranking leaves out are counted: "count as last". */
const char *option_words_unranked(struct answer question, size_t count);

#endif
