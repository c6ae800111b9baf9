/* The members who were the authors of a proposal on a track before it was transferred, and those
 * who are or were its second owner. Like the present author, they may not review it. */
#ifndef GOVERNANCE_AUTHORS_H
#define GOVERNANCE_AUTHORS_H

#include "governance/state/context.h"

/* Adds a former author. */
enum conclave_code former_author_add(struct machine_context *context, uint32_t proposal,
                                     uint32_t member) MUST_USE;

/* Sets `is` to whether the member is a former author of the proposal. */
enum conclave_code former_author_is(struct kv_transaction *transaction, uint32_t proposal,
                                    uint32_t member, bool *is) MUST_USE;

/* Start a scan of a proposal's former authors, and read the next one. former_author_next returns
 * NOT_FOUND at the end. */
void former_author_scan(struct scan *scan, uint32_t proposal);
enum conclave_code former_author_next(struct kv_transaction *transaction, struct scan *scan,
                                      uint32_t *member) MUST_USE;

#endif
