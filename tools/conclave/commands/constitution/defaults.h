/* Handles the answers of a template that its user has left unchanged. `before` is the file in
 * force, and may be missing. */
#ifndef CONCLAVE_DEFAULTS_H
#define CONCLAVE_DEFAULTS_H

#include "shared/constitutions/rules_file.h"

/* Adds a warning to the plan if a new meeting has a template's sample date. */
void defaults_warn_of_dates(struct answer plan, struct answer before, struct answer file);

#endif
