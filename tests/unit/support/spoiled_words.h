/* Changes one word of a proof at a time, and expects that its check refuses each change. */
#ifndef TESTS_UNIT_SUPPORT_SPOILED_WORDS_H
#define TESTS_UNIT_SUPPORT_SPOILED_WORDS_H

#include "common/hidden/curve.h"

/* (0, -1), whose order is 2. */
struct point spoiled_order_two(void);

/* Expects that `accepts` takes `words`, but none of these in place of any of its first `count`
 * words: the identity, 0, all ones, another point, another scalar, the point plus one of order 2,
 * the negated point, and the same scalar plus the order of the group. */
void spoiled_words_expect_refusal(struct slice words, size_t count,
                                  bool (*accepts)(struct slice words, void *context),
                                  void *context);

#endif
