/* Puts decisions in force under a constitution. There, a vote that passes changes nothing until its
 * proposal is enacted.
 *
 * Such a vote does not reserve the proposals that it replaces, because a reservation could block
 * all rivals. So the later of two rivals is refused when it is to be enacted. */
#ifndef GOVERNANCE_ENACT_H
#define GOVERNANCE_ENACT_H

#include "governance/proposal/standing.h"

/* Returns "poll/question", written to `bytes`. */
struct slice decision_id_of(struct slice poll, struct slice question,
                            uint8_t bytes[STANDING_ID_BYTES]);

/* Refuses a revision if one of the proposals that it replaces is no longer in force. */
enum conclave_code decision_check_enact(struct machine_context *context, struct slice proposal,
                                        uint32_t revision) MUST_USE;

/* Puts an accepted proposal in force, and repeals the proposals that it replaces. It must have
 * passed decision_check_enact. `poll` is the last poll that this revision has passed, or empty if
 * the proposal needed no vote. Never refuses, but can fail. */
enum conclave_code decision_enact(struct machine_context *context, struct slice poll,
                                  struct slice proposal, uint32_t revision) MUST_USE;

#endif
