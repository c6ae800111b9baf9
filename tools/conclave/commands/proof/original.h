/* The error of commands that need the signed bytes of withheld texts (the query `log.original`). */
#ifndef CONCLAVE_ORIGINAL_H
#define CONCLAVE_ORIGINAL_H

#include "shell/frame/cli.h"

/* Prints the error of a failed `log.original` query. Send the query with `is_quiet`, so that the
 * error is not printed twice. `refusal` is the message for a user who is not an active member.
 * Returns the exit status. */
int original_failure(struct cli *cli, enum conclave_code code, const char *refusal);

#endif
