/* Formats the shares in a policy. A share is [numerator, denominator], and the share `pass` also
 * has ">" or ">=". The words are exact: a fraction without a short decimal stays a fraction. */
#ifndef WORDS_SHARE_H
#define WORDS_SHARE_H

#include "client/words/words.h"

/* Returns "half", "80 %" or "5/7". */
const char *words_share(struct answer share);

/* Returns "more than half" or "at least two thirds". */
const char *words_least(struct answer pass);

/* Returns the lowest average that passes a policy with scores: "6 or more". */
const char *words_least_score(struct answer policy);

/* Returns "5/7". */
const char *words_fraction(struct answer share);

#endif
