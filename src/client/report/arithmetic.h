/* Explains the numbers of a decision in words, such as "16 of 18 in favour, 10 needed", for people
 * who do not know its policy. conditions.h writes the same conditions as formulas. */
#ifndef REPORT_ARITHMETIC_H
#define REPORT_ARITHMETIC_H

#include <jansson.h>

#include "client/report/sentence.h"

/* Returns one text for each condition of a question, or NULL if memory runs out. The first text is
 * always the turnout. docs/reference/PROTOCOL.md, "tally", describes `tally`. */
json_t *arithmetic_make(const json_t *tally) MUST_USE;

/* Returns the smallest whole number that reaches the share n/d of `of`, or that exceeds it if
 * `above` is true. `fraction` is the JSON array [n, d, ...]. */
uint64_t arithmetic_needed(const json_t *fraction, uint64_t of, bool above);

/* Appends how much support a question had, and how much it needed. */
void arithmetic_add_support(struct sentence *sentence, const json_t *tally);

/* Returns how many members of the electorate answered the question. Experts outside the electorate
 * do not count, because they only review. */
uint64_t arithmetic_voted(const json_t *tally);

#endif
