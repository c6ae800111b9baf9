/* The index of the decisions in force: those that passed and were not superseded
 * (docs/reference/SEMANTICS.md, "What holds today"). It exists from state machine version 4 on. */
#ifndef GOVERNANCE_IN_FORCE_H
#define GOVERNANCE_IN_FORCE_H

#include "governance/decision/supersede.h"

/* Updates the index, and the standing of the question's proposal, after the question was decided.
 * Call this after the decision's links and the proposal's stage were updated. */
enum conclave_code in_force_decided(struct machine_context *context, const struct poll *poll,
                                    const struct poll_question *question,
                                    enum tally_outcome outcome) MUST_USE;

/* Add a decision to the index, or remove it. in_force_drop does nothing if the decision is not in
 * the index. */
enum conclave_code in_force_add(struct machine_context *context, struct slice decision) MUST_USE;
enum conclave_code in_force_drop(struct machine_context *context, struct slice decision) MUST_USE;

/* Sets `others` if a winner of the decision other than `proposal` is still in force. A decision
 * with several winners holds until the last of them is replaced. */
enum conclave_code in_force_has_others(struct machine_context *context, struct slice decision,
                                       struct slice proposal, bool *others) MUST_USE;

/* Writes the records for all earlier decisions, when version 4 comes into force. */
enum conclave_code in_force_begin(struct machine_context *context) MUST_USE;

/* Sets `key` to the place of a decision in the index. Returns NOT_FOUND if there is no such
 * decision. */
enum conclave_code in_force_key(struct kv_transaction *transaction, struct slice decision,
                                struct key *key) MUST_USE;

/* Reads the poll's number and the question from a key of the index, without its first byte. Returns
 * false if it is malformed. */
bool in_force_decode(struct slice rest, uint32_t *poll, uint8_t *question);

#endif
