/* Checks the conditions of votes against the rest of a constitution's file. */
#ifndef GOVERNANCE_FILE_CONDITIONS_H
#define GOVERNANCE_FILE_CONDITIONS_H

#include "governance/constitution/file.h"
#include "governance/policy/policy.h"

/* Refuses a policy whose conditions name a group that the file lacks, or can never be met. */
enum conclave_code file_check_conditions(struct machine_context *context, const struct file *file,
                                         struct slice id, const struct policy *policy) MUST_USE;

/* Refuses conditions that are not met even if all voters are in favour, under the policy `id`.
 * `seats` is the result of file_seats for the voters. */
enum conclave_code file_check_conditions_pass(struct machine_context *context,
                                              const struct file *file, struct slice id,
                                              const struct tally_rule *rule,
                                              const struct condition_list *conditions,
                                              uint64_t seats) MUST_USE;

#endif
