/* Adopts the groups of a constitution. */
#ifndef GOVERNANCE_GROUP_ADOPT_H
#define GOVERNANCE_GROUP_ADOPT_H

#include "governance/state/context.h"

/* Makes the groups of a file the groups in force: creates, changes and removes groups. `groups` is
 * the file's map, or NULL. head.constitution is already the new version. May refuse after it has
 * written (trial/trial.h), and then sets `refused` to the name of the group. */
enum conclave_code groups_adopt(struct machine_context *context, const msgpack_object *groups,
                                struct slice *refused) MUST_USE;

#endif
