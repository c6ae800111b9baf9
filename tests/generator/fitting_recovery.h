/* Chooses the values of commands about recoveries and open links. See fitting.h. */
#ifndef TESTS_GENERATOR_FITTING_RECOVERY_H
#define TESTS_GENERATOR_FITTING_RECOVERY_H

#include "generator/draft.h"

/* Appends an id, a key or a proof, or returns false if the field is left to other rules. The field
 * `by` also sets the draft's signer and author. */
bool recovery_slice(struct draft *draft, const struct schema_field *field, struct buffer *text);

#endif
