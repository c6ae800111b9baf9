/* The limits of the power `register`, which admits and retires applicants. */
#ifndef GOVERNANCE_REGISTER_H
#define GOVERNANCE_REGISTER_H

#include "governance/member/member.h"

/* Refuses the command if its author has registered LIMIT_REGISTERED_A_DAY applicants in the last 24
 * hours of log time. */
enum conclave_code register_check_day(struct machine_context *context,
                                      const struct command *command) MUST_USE;

/* Records that the member has registered an applicant now. */
enum conclave_code register_count(struct machine_context *context, uint32_t member) MUST_USE;

/* Refuses to retire an applicant whose application is undecided. */
enum conclave_code register_check_retire(struct machine_context *context,
                                         const struct member *applicant) MUST_USE;

#endif
