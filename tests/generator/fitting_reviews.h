/* Chooses the keys of reviews and discussions in a constitution. See fitting.h. Each function
 * returns false if the choice is left to other rules. */
#ifndef TESTS_GENERATOR_FITTING_REVIEWS_H
#define TESTS_GENERATOR_FITTING_REVIEWS_H

#include "generator/draft.h"

bool reviewing_presence(struct draft *draft, const struct schema_field *field, unsigned *percent);
bool reviewing_number(struct draft *draft, const struct schema_field *field, uint64_t *number);
bool reviewing_slice(struct draft *draft, const struct schema_field *field, struct buffer *text);

#endif
