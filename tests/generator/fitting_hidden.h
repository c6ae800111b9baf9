/* Chooses the values that concern trustees and hidden polls. See fitting.h. Each function returns
 * false, or NULL, if the choice is left to other rules. */
#ifndef TESTS_GENERATOR_FITTING_HIDDEN_H
#define TESTS_GENERATOR_FITTING_HIDDEN_H

#include "generator/draft.h"

/* Returns the kind of command that a history with hidden polls needs now to get its trustees. */
const char *hiding_wanted_kind(struct history *history);

bool hiding_presence(struct draft *draft, const struct schema_field *field, unsigned *percent);
bool hiding_list_size(struct draft *draft, uint32_t *size);
bool hiding_number(struct draft *draft, const struct schema_field *field, uint64_t *number);
bool hiding_slice(struct draft *draft, const struct schema_field *field, struct buffer *text);

#endif
