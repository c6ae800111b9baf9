/* Writes new proposals and revisions, for commands, elections and attached amendments. */
#ifndef GOVERNANCE_REVISION_H
#define GOVERNANCE_REVISION_H

#include "governance/workflow/placement.h"

/* Returns a new proposal with the next number. */
struct proposal proposal_new(struct machine_context *context, struct slice id, struct slice title);

/* Writes the newest revision of a proposal, and sets the proposal's hash. The caller has set the
 * body and the author in `revision`. `placement` is empty without a constitution. */
enum conclave_code proposal_save_newest(struct machine_context *context,
                                        const struct replaces *replaces,
                                        const struct placement *placement,
                                        struct proposal *proposal,
                                        struct proposal_revision *revision) MUST_USE;

/* Stores an election, which has no author and an empty body. The caller has set an unused id and
 * the title in `proposal`. Sets all other fields. */
enum conclave_code proposal_insert_own(struct machine_context *context, struct proposal *proposal,
                                       const struct placement *placement) MUST_USE;

/* Makes the text of an attached amendment the next revision of the proposal, with the effects of
 * `placement`. No argument may point into the store. */
enum conclave_code proposal_amend(struct machine_context *context, struct proposal *proposal,
                                  const struct proposal *amendment,
                                  const struct placement *placement) MUST_USE;

#endif
