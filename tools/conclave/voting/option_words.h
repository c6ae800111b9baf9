/* Describes answers about options in words, so that people can check them. */
#ifndef VOTING_OPTION_WORDS_H
#define VOTING_OPTION_WORDS_H

#include <jansson.h>

#include "common/base/buffer.h"
#include "terminal/output.h"

/* Appends the answer with the titles of the options, without a terminating zero:
 *
 *   ranked, stv   1. Fox, 2. Owl and Cat equal; not ranked: Dog, which counts as last
 *   approval      Fox and Owl            none: None of these
 *   score         Fox 7, Owl 3
 *
 * `question` is an item of `questions` in the answer of poll.get, as JSON, and `answer` is `a` of a
 * ballot. Titles are not escaped. */
void option_words(const json_t *question, const json_t *answer, struct buffer *text);

/* Appends how options that a ranking leaves out are counted, such as "count as last". The first
 * form is for a single option. */
void option_words_unranked(const json_t *question, bool single, struct buffer *text);

/* Prints the answer in words, as a paragraph that begins in this column, and ends the line. */
void option_words_print(const struct output *output, size_t column, const json_t *question,
                        const json_t *answer);

#endif
