/* Adopts the rules on who may hold a seat (eligibility.h). Call each function for all groups of the
 * file before the next one. They may refuse after they have written (trial/trial.h). */
#ifndef GOVERNANCE_ELIGIBILITY_ADOPT_H
#define GOVERNANCE_ELIGIBILITY_ADOPT_H

#include "governance/state/context.h"

/* The keys of a group in the file. A missing one is NULL or 0. */
struct eligibility_keys {
    const msgpack_object *required, *excluded;
    uint64_t max_terms, member_for_ms;
    bool ends_with_required;
};

/* Stores the rules of a group. */
enum conclave_code eligibility_define(struct machine_context *context, struct slice name,
                                      const struct eligibility_keys *keys) MUST_USE;

/* Refuses rules that nobody can meet, makes the group's exclusions mutual, and tells the groups
 * with whose seats its own end. */
enum conclave_code eligibility_link(struct machine_context *context, struct slice name,
                                    const struct eligibility_keys *keys) MUST_USE;

#endif
