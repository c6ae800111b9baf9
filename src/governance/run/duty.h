/* Counts missed duties towards the silence of members (member/silence.h).
 *
 * A duty is a binding vote or a review. Those of AI models and services always count, because they
 * should never miss one. People often do, so theirs count only if amendments need every member. */
#ifndef GOVERNANCE_DUTY_H
#define GOVERNANCE_DUTY_H

#include "governance/member/member.h"

/* A larger roll, or a larger group of reviewers, is not counted, so that the work of a log entry is
 * bounded. */
#define DUTY_MEMBERS_MAX 1000u

struct duty {
    struct machine_context *context;
    uint64_t since_ms;
    bool counts_people;
};

/* Describes a duty that began at `since_ms`, and is over now. Needs a constitution. */
enum conclave_code duty_end(struct machine_context *context, uint64_t since_ms, struct duty *duty)
    MUST_USE;

/* Records that an active member has missed the duty. Ignores people unless `counts_people`. */
enum conclave_code duty_missed(const struct duty *duty, uint32_t member) MUST_USE;

#endif
