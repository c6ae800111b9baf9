/* Checks and changes a member's keys, for the handlers of other commands. */
#ifndef GOVERNANCE_MEMBER_KEY_APPLY_H
#define GOVERNANCE_MEMBER_KEY_APPLY_H

#include "governance/member/member_key.h"

/* Refuses a new key of the member `id` whose proof is wrong. */
enum conclave_code member_key_check_holder(struct machine_context *context, struct slice id,
                                           struct slice key, struct slice proof) MUST_USE;

/* Refuses a new key of the member `id` that is not free, or whose proof is wrong. */
enum conclave_code member_key_check_proof(struct machine_context *context, struct slice id,
                                          struct slice key, struct slice proof) MUST_USE;

/* Does the same for the author of the command, and also checks the limits of keys ever and of keys
 * a day. The caller counts the key with member_key_count. */
enum conclave_code member_key_check_new(struct machine_context *context,
                                        const struct command *command, const struct member *author,
                                        struct slice key, struct slice proof) MUST_USE;
enum conclave_code member_key_count(struct machine_context *context, const struct command *command)
    MUST_USE;

/* Adds a device key that the caller has checked, and sends its event. If LIMIT_KEYS_IN_FORCE are in
 * force, the oldest ends. An invited member thereby joins. No argument may point into the store. */
enum conclave_code member_device_add(struct machine_context *context, uint32_t member,
                                     struct slice key, struct slice name) MUST_USE;

/* Ends a device key or a spare key of the member, and sends its event. Refuses a key that is not in
 * force, and the last device key. */
enum conclave_code member_key_remove(struct machine_context *context, uint32_t member,
                                     struct slice key, enum member_key_end how, struct slice reason)
    MUST_USE;

/* Ends all keys and the membership for good. `before` must not point into the store. */
enum conclave_code member_revoke(struct machine_context *context, const struct member *before,
                                 struct slice reason) MUST_USE;

#endif
