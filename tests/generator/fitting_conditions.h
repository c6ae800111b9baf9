/* Chooses the conditions of the policies in a constitution. See fitting.h. Each function returns
 * false if the choice is left to other rules. */
#ifndef TESTS_GENERATOR_FITTING_CONDITIONS_H
#define TESTS_GENERATOR_FITTING_CONDITIONS_H

#include "generator/draft.h"

bool conditions_presence(struct draft *draft, const struct schema_field *field, unsigned *percent);
bool conditions_slice(struct draft *draft, const struct schema_field *field, struct buffer *text);

#endif
