/* Shows a context, for `conclave context` and `conclave login`. */
#ifndef CONCLAVE_CONTEXT_DESCRIBE_H
#define CONCLAVE_CONTEXT_DESCRIBE_H

#include "shared/contexts/store.h"

/* Returns the member of the context's key file. If there is no such file, returns the member of the
 * last login, or NULL. */
const char *describe_member(struct scope *scope, const struct saved_context *context);

/* Returns a new JSON object. */
json_t *describe_json(struct cli *cli, const struct saved_context *context, bool is_current);

void describe_print(struct cli *cli, const struct saved_context *context, bool is_current);

/* Warns if variables keep later commands from using the context `current` as it is stored. Does
 * nothing if `current` is NULL. */
void describe_warn_of_variables(struct cli *cli, const char *current);

#endif
