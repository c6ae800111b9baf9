/* Converts answers about options between what people type and the JSON of a ballot.
 *
 *   approval      fox,owl            ["fox", "owl"]              none: []
 *   ranked, stv   fox=owl,cat,none   [["fox", "owl"], "cat", "none"], best first
 *   score         fox:7,owl:3        {"fox": 7, "owl": 3}
 *   all           abstain            "abstain"
 *
 * client/library/choice_word.h says what a single word means. `question` is an item of
 * `questions` in the answer of poll.get. The parse functions return JSON that belongs
 * to the question's scope, or NULL with `problem` set: a sentence without the question's id and
 * without a full stop. */
#ifndef CONCLAVE_OPTION_ANSWER_H
#define CONCLAVE_OPTION_ANSWER_H

#include "client/answer/answer.h"

/* Returns whether a question has options, so that its answers have these forms. */
bool option_question(struct answer question);

/* Returns whether voters can name the options by their numbers on the screen. They cannot if the id
 * or title of an option is itself a number, such as 2027. */
bool option_numbered(struct answer question);

/* Parses an answer. If it is typed at a terminal, `shown` has the options as numbered there
 * (option_order): then "3 1 2" names them by number, and spaces separate options as commas do.
 * Elsewhere `shown` is NULL. */
json_t *option_answer_parse(struct answer question, const json_t *shown, const char *text,
                            const char **problem) MUST_USE;

/* Parses the options to veto, "owl,cat" or "none", as an array of ids. */
json_t *option_vetoes_parse(struct answer question, const json_t *shown, const char *text,
                            const char **problem) MUST_USE;

/* Parses an expert's reviews, "fox:approve,owl:object", as an object. */
json_t *option_reviews_parse(struct answer question, const json_t *shown, const char *text,
                             const char **problem) MUST_USE;

/* Returns `a`, `veto` or `review` of an answer as it is typed. Answers to questions without options
 * stay as they are: "yes", "7". A missing value or nil becomes "". */
const char *option_answer_text(struct answer value) MUST_USE;

#endif
