/* Reads single values from policies and other maps with the rules of a vote, and refuses wrong
 * ones. `field` is the key's name in messages. */
#ifndef GOVERNANCE_POLICY_READ_H
#define GOVERNANCE_POLICY_READ_H

#include "common/base/numbers.h"
#include "governance/policy/policy.h"

/* A word in a policy map, and the value of an enum that it stands for. */
struct policy_name {
    const char *name;
    int value;
};

#define POLICY_FIELD(type_, name_, kind_, required_, member_)                \
    {                                                                        \
        (name_), (kind_), (required_), offsetof(struct type_, member_), 0, 0 \
    }

/* Sets `value` to the enum value of the name. Refuses an unknown name with BAD_VALUE. */
enum conclave_code policy_read_name(struct machine_context *context, const char *field,
                                    const struct policy_name *names, size_t count,
                                    struct slice name, int *value) MUST_USE;

/* Refuses a number above `most`. */
enum conclave_code policy_read_number(struct machine_context *context, const char *field,
                                      uint64_t number, uint32_t most, uint32_t *value) MUST_USE;

/* Reads a fraction, [numerator, denominator, ...], from an array of `count` elements. */
enum conclave_code policy_read_fraction(struct machine_context *context, const char *field,
                                        const msgpack_object *array, uint32_t count,
                                        struct tally_fraction *fraction,
                                        const msgpack_object **items) MUST_USE;

/* Reads [numerator, denominator, name]. */
enum conclave_code policy_read_named_fraction(struct machine_context *context, const char *field,
                                              const msgpack_object *array,
                                              const struct policy_name *names, size_t count,
                                              struct tally_fraction *fraction, int *value) MUST_USE;

/* Refuses a name that cannot be a label, such as a class. */
enum conclave_code policy_read_label(struct machine_context *context, const char *field,
                                     struct slice label) MUST_USE;

/* Reads a map {steps?, quorum?}, which says how delegated votes count. Unless `most` is NULL, the
 * map can have that key too. */
enum conclave_code policy_read_delegation(struct machine_context *context,
                                          const msgpack_object *map, uint32_t *steps, bool *quorum,
                                          uint32_t *most) MUST_USE;

#endif
