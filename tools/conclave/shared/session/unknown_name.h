/* Suggests existing names after an error about an unknown one.
 *
 * The cluster's refusals are stored in the log, so they cannot gain suggestions, and their wording
 * is stable enough to take the name from. The candidates come from ordinary list queries with the
 * user's own identity, so a suggestion reveals nothing that the user could not list. */
#ifndef CONCLAVE_UNKNOWN_NAME_H
#define CONCLAVE_UNKNOWN_NAME_H

#include "shell/frame/cli.h"

/* Returns a text such as "did you mean lunch?" or "the tracks are amend, charter", or "" if the
 * error is about something else, nothing fits, or a query fails. Reads at most 10,000 names of a
 * kind, and begins no query after two seconds. Leaves cli->client and its last failure alone. */
const char *unknown_name_hint(struct cli *cli, struct scope *scope, enum conclave_code code,
                              const char *message);

#endif
