/* Checks the conditions of policies, reviews and options against the rest of a constitution. */
#ifndef GOVERNANCE_FILE_CONDITIONS_H
#define GOVERNANCE_FILE_CONDITIONS_H

#include "governance/constitution/file.h"
#include "governance/policy/policy.h"

/* Reads the list of conditions of a review or an option. `file->place` must be at the list. */
enum conclave_code file_conditions_read(struct machine_context *context, struct file *file,
                                        const msgpack_object *array, enum condition_scope scope,
                                        struct slice texts[LIMIT_TRACK_CONDITIONS], uint32_t *count)
    MUST_USE;

/* Refuses a policy whose conditions name a group that the file lacks, or can never be met. */
enum conclave_code file_check_conditions(struct machine_context *context, const struct file *file,
                                         struct slice id, const struct policy *policy) MUST_USE;

/* Refuses a policy whose conditions fail even if all voters are in favour. `seats` is the largest
 * possible number of voters (file_seats). */
enum conclave_code file_check_conditions_pass(struct machine_context *context,
                                              const struct file *file, struct slice id,
                                              const struct policy *policy, uint64_t seats) MUST_USE;

#endif
