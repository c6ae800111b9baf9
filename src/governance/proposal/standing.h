/* The standing of accepted proposals: in force, or replaced by another one
 * (docs/reference/SEMANTICS.md, "Replacing a proposal"). These records exist from state machine
 * version 4 on. */
#ifndef GOVERNANCE_STANDING_H
#define GOVERNANCE_STANDING_H

#include "governance/state/context.h"

#define STANDING_ID_BYTES (2u * LIMIT_ID_BYTES + 1u) /* the longest "poll/question" */

/* The standing of one accepted proposal. The texts are copies, so they stay valid after writes. */
struct standing {
    char decision[STANDING_ID_BYTES + 1]; /* "poll/question" that accepted it; "": none */
    char replaced_by[LIMIT_ID_BYTES + 1]; /* the proposal that replaced it; "": in force */
    /* The latest failed attempt to overturn the proposal: the id of a proposal that was to replace
     * it, or "poll/question" of a new vote on the proposal itself; "": none. */
    char upheld_by[STANDING_ID_BYTES + 1];
    uint32_t upheld;        /* number of such attempts */
    uint64_t enacted_index; /* the log entry that enacted it under a constitution, or 0 */
    uint64_t enacted_ms;
};

/* Returns false if the proposal was enacted without having passed a vote. */
static inline bool standing_has_decision(const struct standing *standing)
{
    return standing->decision[0] != '\0';
}

/* Loads the standing of a proposal. Returns NOT_FOUND if it is not accepted. */
enum conclave_code standing_load(struct kv_transaction *transaction, struct slice proposal,
                                 struct standing *standing) MUST_USE;
enum conclave_code standing_save(struct machine_context *context, struct slice proposal,
                                 const struct standing *standing) MUST_USE;

/* Copies an id to a text of the record, which has room for `size_max` bytes and NUL. */
void standing_set_text(char *text, size_t size_max, struct slice id);

/* Records a failed attempt to overturn the proposal: counts it, and sets `upheld_by`. */
void standing_uphold(struct standing *standing, struct slice by);

/* Refuses a proposal that is not accepted, or that another one has replaced. */
enum conclave_code standing_check_in_force(struct machine_context *context, struct slice proposal)
    MUST_USE;

#endif
