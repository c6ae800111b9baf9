/* Warns of effects that remove members or holders. */
#ifndef CONSTITUTION_REMOVAL_H
#define CONSTITUTION_REMOVAL_H

#include "client/answer/source.h"

/* Returns a list with a sentence for each review that these effects would leave with too few
 * reviewers. Asks nothing if they remove nobody. A query that fails only costs its warning, because
 * the command itself then meets the failure. */
struct answer removal_warnings(struct source *source, struct answer effects) MUST_USE;

/* Likewise for one command that is sent by hand. Takes the reference to `body`. */
struct answer removal_warnings_of(struct source *source, const char *kind, json_t *body) MUST_USE;

/* Returns advice for an author who has written effects that remove or suspend a member, although
 * the file has a track for removals on which that member has no vote. Otherwise returns "". */
const char *removal_advice(struct answer file, struct answer effects);

#endif
