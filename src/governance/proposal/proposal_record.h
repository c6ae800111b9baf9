/* The records of proposals. */
#ifndef GOVERNANCE_PROPOSAL_RECORD_H
#define GOVERNANCE_PROPOSAL_RECORD_H

#include "governance/proposal/proposal.h"

enum conclave_code proposal_decode(struct slice record, struct proposal *proposal) MUST_USE;

/* Writes the proposal and its key in PROPOSAL_STAGE, and sends the event. `stage_was` is the
 * earlier stage, or 0 for a new proposal. */
enum conclave_code proposal_save(struct machine_context *context, const struct proposal *proposal,
                                 enum proposal_stage stage_was) MUST_USE;
enum conclave_code proposal_revision_save(struct machine_context *context, uint32_t number,
                                          uint32_t revision, const struct proposal_revision *from)
    MUST_USE;

/* Moves a loaded proposal to another stage, and writes it. */
enum conclave_code proposal_save_stage(struct machine_context *context, struct proposal *proposal,
                                       enum proposal_stage stage) MUST_USE;

/* Returns whether a proposal may move from one stage to the other. */
bool proposal_may_move(enum proposal_stage from, enum proposal_stage to);

/* Like proposal_save, for a change of neither stage nor revision. Sends no event. */
enum conclave_code proposal_store(struct machine_context *context, const struct proposal *proposal)
    MUST_USE;

#endif
