/* Discussions: the functions that other areas may call about the comments on a subject. */
#ifndef GOVERNANCE_DISCUSSION_H
#define GOVERNANCE_DISCUSSION_H

#include "governance/state/subject.h"

/* The numbers of comments on a subject. Hidden comments count only in `hidden`. */
struct discussion_counts {
    uint64_t comments;
    uint64_t hidden;
    uint64_t questions; /* questions that are still open */
    uint64_t concerns;  /* concerns that are still open */
};

/* Reads the counts, without a scan. All are 0 if nobody has commented. */
enum conclave_code discussion_count(struct kv_transaction *transaction,
                                    const struct subject *subject, struct discussion_counts *counts)
    MUST_USE;

/* Moves the open questions and concerns on a proposal from the to-do list of its former author to
 * that of the new one. Both are ids of members, or empty for nobody. */
enum conclave_code discussion_transfer(struct machine_context *context, struct slice proposal,
                                       struct slice from, struct slice to) MUST_USE;

#endif
