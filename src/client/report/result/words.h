/* Explains the result of a question with several options to people who do not know its method:
 * "fox beats every other option one to one". The command line and reports use these texts. They
 * begin with a small letter unless a title does, and have no full stop. They may contain titles of
 * users, which the caller must escape.
 *
 * All functions return an array of texts, or NULL if memory runs out. */
#ifndef REPORT_RESULT_WORDS_H
#define REPORT_RESULT_WORDS_H

#include <jansson.h>
#include <stdbool.h>

#include "common/base/assert.h"

/* client/words has functions with these names, which take answers. */
#define words_result     json_words_result
#define words_figures    json_words_figures
#define words_stages     json_words_stages
#define words_delegation json_words_delegation

/* Says who won and why, which ties were met, and what to do about a tie that nothing resolved.
 * `final` means that the poll is closed. */
json_t *words_result(const json_t *tally, bool final) MUST_USE;

/* Gives the figures behind the result in one text: "apple 5, banana 4 of 8, 5 needed". */
json_t *words_figures(const json_t *tally) MUST_USE;

/* Describes each stage of an stv count. */
json_t *words_stages(const json_t *tally) MUST_USE;

/* Says how many votes delegates carried, and why others were not carried. `delegation` is that of a
 * poll or a decision. The array is empty if the poll has no delegations. */
json_t *words_delegation(const json_t *delegation, bool final) MUST_USE;

#endif
