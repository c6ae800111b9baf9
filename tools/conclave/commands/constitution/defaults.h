/* Handles the answers of a template that its user has left unchanged. `before` is the file in
 * force, and may be missing. */
#ifndef CONCLAVE_DEFAULTS_H
#define CONCLAVE_DEFAULTS_H

#include "shared/constitutions/rules_file.h"

/* Decides whether the votes with `secret-if-possible` are secret, and parses the draft again. Warns
 * if they are public. Returns 0 or the exit status. */
int defaults_settle_secrecy(struct cli *cli, struct rules_file *draft, struct answer before)
    MUST_USE;

/* Adds a warning to the plan if a new meeting has a template's sample date. */
void defaults_warn_of_dates(struct answer plan, struct answer before, struct answer file);

#endif
