/* Superseding: a question may replace the decision in force on its matter
 * (docs/reference/SEMANTICS.md, "Superseding").
 *
 * The record SUPERSEDES of a decision has its links to later questions. In state machine versions 2
 * and 3 any decision can be superseded once, with any outcome of the later question.
 */
#ifndef GOVERNANCE_SUPERSEDE_H
#define GOVERNANCE_SUPERSEDE_H

#include "governance/poll/poll.h"

#define SUPERSEDE_UPHELD_MAX 100u
#define SUPERSEDE_ID_BYTES   (2u * LIMIT_ID_BYTES + 1u) /* "poll/question" */

/* The links of one decision. Each slice is "poll/question" and points into the store. */
struct supersede_links {
    struct slice superseded_by; /* the question that superseded the decision; empty: none */
    struct slice claimed_by; /* the question of an open poll that may supersede it; empty: none */
    uint32_t upheld_count;
    /* Questions that failed to supersede it, oldest first. */
    struct slice upheld_by[SUPERSEDE_UPHELD_MAX];
    /* The record was written under state machine version 2 or 3. These allowed `superseded_by` to
     * be a question about another proposal. Such a link does not count from version 4 on. */
    bool any_matter;
};

/* Returns "poll/question", written to `bytes`. */
struct slice supersede_id(struct slice poll, struct slice question,
                          uint8_t bytes[SUPERSEDE_ID_BYTES]);

/* Loads the links of a decision. They are empty if there is no record. */
enum conclave_code supersede_load(struct kv_transaction *transaction, struct slice id,
                                  struct supersede_links *links) MUST_USE;

/* Writes the links of a decision. Removes the record if there are none. */
enum conclave_code supersede_save(struct machine_context *context, struct slice id,
                                  const struct supersede_links *links) MUST_USE;

/* Adds a failed attempt to supersede the decision, up to SUPERSEDE_UPHELD_MAX. */
void supersede_uphold(struct supersede_links *links, struct slice by);

/* Refuses a question of a new poll if its `supersedes` is not a decision that the question may
 * supersede. */
enum conclave_code supersede_check(struct machine_context *context, const struct poll *poll,
                                   const struct poll_question *question) MUST_USE;

/* Refuses a decision that imported minutes may not supersede. */
enum conclave_code supersede_check_imported(struct machine_context *context, struct slice id)
    MUST_USE;

/* Sets `same` if the decision `id` is about this proposal. */
enum conclave_code supersede_is_about(struct kv_transaction *transaction, struct slice id,
                                      struct slice proposal, bool *same) MUST_USE;

/* Reserves the decision that a question of a new poll names in `supersedes`, so that no other open
 * poll can supersede it. */
enum conclave_code supersede_claim(struct machine_context *context, struct slice poll,
                                   const struct poll_question *question) MUST_USE;

/* Ends the reservation when the question is decided, and writes the link that follows from its
 * outcome. */
enum conclave_code supersede_settle(struct machine_context *context, const struct poll *poll,
                                    const struct poll_question *question,
                                    enum tally_outcome outcome) MUST_USE;

#endif
