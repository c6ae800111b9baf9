/* Finds out, on a trustee's machine, which polls still need that trustee. */
#ifndef CONCLAVE_TRUSTEE_NEEDED_H
#define CONCLAVE_TRUSTEE_NEEDED_H

#include "shared/session/session.h"

/* Sets `polls` to the list of their ids. The trustee of `directory` may be running. The nodes are
 * asked with its own key, because they refuse the other keys of a removed host. If too few answer,
 * the list also has the polls on which it keeps notes. Returns 0 or the exit status. */
int trustee_needed_by(struct cli *cli, const char *directory, struct answer *polls) MUST_USE;

#endif
