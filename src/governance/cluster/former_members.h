/* Finds the members who had left or were refused before STATE_VERSION_8 (member/reading.h). */
#ifndef GOVERNANCE_FORMER_MEMBERS_H
#define GOVERNANCE_FORMER_MEMBERS_H

#include "governance/state/context.h"

/* Gives these members their marks. Call it when the cluster reaches that version. It reads all
 * members and workflow runs. Only the stored events tell whether a retired member or an applicant
 * was ever active, so it may also read all events since the admission of the oldest one. */
[[nodiscard]] enum conclave_code former_members_begin(struct machine_context *context);

#endif
