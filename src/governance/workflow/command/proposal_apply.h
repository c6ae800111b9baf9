/* What the commands about proposals share. */
#ifndef GOVERNANCE_PROPOSAL_APPLY_H
#define GOVERNANCE_PROPOSAL_APPLY_H

#include "governance/proposal/proposal.h"

/* Loads the proposal that a command changes, with the slices in `copy`. Refuses the command if the
 * proposal's stage or the sender's role does not allow it. */
enum conclave_code proposal_load_editable(struct machine_context *context,
                                          const struct command *command, struct slice id,
                                          struct buffer *copy, struct proposal *proposal) MUST_USE;

#endif
