/* The error of commands that need the signed bytes of withheld texts (the query `log.original`). */
#ifndef CONCLAVE_ORIGINAL_H
#define CONCLAVE_ORIGINAL_H

#include "frame/cli.h"

/* Reports the failure of a quiet `log.original`. Prints `refusal` if the caller is not an active
 * member. Returns the exit status. */
int original_failure(struct cli *cli, enum conclave_code code, const char *refusal);

#endif
