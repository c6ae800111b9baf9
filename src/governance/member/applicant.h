/* The list of applicants: members who may submit proposals and comment, but not vote. They become
 * active members when their application passes its vote (workflow/application.c), or when a chair
 * changes their status.
 *
 * With this list, a chair's to-do list finds the applicants without a scan of all members
 * (query/todo/todo_applicants.c). */
#ifndef GOVERNANCE_APPLICANT_H
#define GOVERNANCE_APPLICANT_H

#include "governance/state/context.h"

struct applicant {
    uint32_t member;       /* member number */
    uint64_t since_ms;     /* when the member became an applicant */
    struct slice proposal; /* id of the latest proposal submitted as an applicant, or empty */
};

/* Add a member to the list, and remove a member from it. */
enum conclave_code applicant_add(struct machine_context *context, uint32_t member) MUST_USE;
enum conclave_code applicant_remove(struct machine_context *context, uint32_t member) MUST_USE;

/* Records that an applicant has submitted a proposal. */
enum conclave_code applicant_submitted(struct machine_context *context, uint32_t member,
                                       struct slice proposal) MUST_USE;

/* Loads an applicant who must be on the list. The slice points into the store. */
enum conclave_code applicant_load(struct kv_transaction *transaction, uint32_t member,
                                  struct applicant *applicant) MUST_USE;

/* Start a scan of the list, and read the next applicant. applicant_next returns NOT_FOUND at the
 * end. The slice points into the store. */
void applicant_scan(struct scan *scan);
enum conclave_code applicant_next(struct kv_transaction *transaction, struct scan *scan,
                                  struct applicant *applicant) MUST_USE;

#endif
