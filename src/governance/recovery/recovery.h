/* Recovery gives a new device key to a member who has lost all keys (docs/reference/MEMBERSHIP.md).
 *
 * Officers confirm the key one by one. Once there are enough, a public wait begins, and a timer
 * then adds the key. The member's older keys can stop all this, also for 30 days after the wait.
 *
 *     confirming --enough officers--> waiting --timer--> granted
 *          \                             |                  /
 *           +------- member.stop ----> stopped <-----------+
 *
 * A member has one record. Only the wait has a timer: in the other states the record simply stops
 * counting after `until_ms`.
 *
 * recovery.c                   the record, and which confirmations count
 * recovery_keys.c              the keys that can stop a recovery
 * membership/recovery_apply.c  member.recover, recovery.withdraw and the timer
 * membership/recovery_stop.c   member.stop and member.replace-keys
 */
#ifndef GOVERNANCE_RECOVERY_H
#define GOVERNANCE_RECOVERY_H

#include "common/auth/auth.h"
#include "common/base/numbers.h"
#include "governance/group/power.h"

/* How long a confirmation waits for the others. */
#define RECOVERY_CONFIRMATION_MS (7 * DAY_MS)
/* How long a granted recovery can be stopped, and how long a stopped one bars the next. */
#define RECOVERY_AFTERWARDS_MS (30 * DAY_MS)

enum recovery_state {
    RECOVERY_CONFIRMING = 1,
    RECOVERY_WAITING,
    RECOVERY_GRANTED,
    RECOVERY_STOPPED
};

struct recovery_confirmation {
    uint32_t officer; /* member number */
    uint64_t time_ms;
    uint8_t key[MEMBER_KEY_BYTES];
    uint8_t proof[AUTH_SIGNATURE_BYTES];
};

struct recovery {
    uint8_t state;  /* enum recovery_state */
    uint64_t index; /* of the log entry in which this state began */
    uint64_t since_ms;
    uint64_t until_ms;
    /* The oldest first, and at least one. After RECOVERY_CONFIRMING, all are of the same key. */
    uint32_t count;
    struct recovery_confirmation confirmations[LIMIT_CONFIRMATIONS];
};

/* What the cluster requires for the recovery of one member. */
struct recovery_rule {
    uint32_t officers;
    uint64_t wait_ms;
};

/* How the confirmations stand at one time. */
struct recovery_count {
    struct recovery_rule rule;
    bool counts[LIMIT_CONFIRMATIONS];
    uint32_t leading;   /* the first confirmation of the key with most that count */
    uint32_t confirmed; /* how many of that key count */
};

const char *recovery_state_name(enum recovery_state state);

/* Loads the member's recovery, without the confirmations that have lapsed. Returns NOT_FOUND if
 * there is none at `now_ms`. */
enum conclave_code recovery_load(struct kv_transaction *transaction, const struct member *member,
                                 uint64_t now_ms, struct recovery *recovery) MUST_USE;

/* Decodes a value of the key space RECOVERY as recovery_load does, but for any member's status. */
enum conclave_code recovery_read(struct slice value, uint64_t now_ms, struct recovery *recovery)
    MUST_USE;

/* Begins a state now, for `length_ms`, and moves the timer. The caller saves the record. */
enum conclave_code recovery_enter(struct machine_context *context, const struct member *member,
                                  struct recovery *recovery, enum recovery_state state,
                                  uint64_t length_ms) MUST_USE;

enum conclave_code recovery_save(struct machine_context *context, const struct member *member,
                                 const struct recovery *recovery) MUST_USE;

/* Removes the record and its timer. */
enum conclave_code recovery_remove(struct machine_context *context, const struct member *member,
                                   const struct recovery *recovery) MUST_USE;

/* Sends the event recovery.changed. `by` may be empty. */
enum conclave_code recovery_emit(struct machine_context *context, const struct member *member,
                                 const char *change, const uint8_t key[MEMBER_KEY_BYTES],
                                 struct slice by, uint64_t until_ms) MUST_USE;

/* Finds the member for whom an officer has ever confirmed this key, or returns NOT_FOUND. */
enum conclave_code recovery_key_member(struct kv_transaction *transaction,
                                       const uint8_t key[MEMBER_KEY_BYTES], uint32_t *member)
    MUST_USE;

/* Returns whether the member's status allows a new key. */
static inline bool recovery_is_possible(const struct member *member)
{
    return (member_roles(member, true) & ROLES_KEY_HOLDERS) != 0;
}

/* Lets a key of the member that has ended stop recoveries until this time. */
enum conclave_code recovery_keep_stopper(struct machine_context *context, uint32_t member,
                                         struct slice key, uint64_t until_ms) MUST_USE;

/* Sets `is` to whether recovery_keep_stopper lets this key stop a recovery now. */
enum conclave_code recovery_is_stopper(struct machine_context *context, uint32_t member,
                                       struct slice key, bool *is) MUST_USE;

/* Returns the place of the first confirmation by this officer or of this key, or `count`. */
uint32_t recovery_find_officer(const struct recovery *recovery, uint32_t officer);
uint32_t recovery_find_key(const struct recovery *recovery, const uint8_t key[MEMBER_KEY_BYTES]);

/* Removes the confirmation at this place, or all confirmations of other keys. */
void recovery_drop(struct recovery *recovery, uint32_t place);
void recovery_keep_key(struct recovery *recovery, uint32_t place);

/* Sets `until_ms` to the time until which the member's granted recovery can be stopped, or to 0. */
enum conclave_code recovery_stoppable_until(struct kv_transaction *transaction,
                                            const struct member *member, uint64_t now_ms,
                                            uint64_t *until_ms) MUST_USE;

/* Sets `may` to whether the member's confirmations count now. They do not while the member's own
 * recovery can be stopped, or each stolen office would help to steal the next. */
enum conclave_code recovery_may_confirm(struct kv_transaction *transaction,
                                        const struct member *officer, enum power power,
                                        uint64_t now_ms, bool *may) MUST_USE;

/* Refuses a confirmation by an officer whose own recovery can be stopped. */
enum conclave_code recovery_check_officer(struct machine_context *context, uint32_t number)
    MUST_USE;

/* Sets `is_void` if a restore or an outage may have kept members from acting during a wait that
 * began in the entry `index`. It sees only an outage at the end of the wait. */
enum conclave_code recovery_wait_is_void(struct machine_context *context, uint64_t index,
                                         uint64_t until_ms, bool *is_void) MUST_USE;

enum conclave_code recovery_count(struct kv_transaction *transaction,
                                  const struct machine_head *head, const struct member *member,
                                  const struct recovery *recovery, uint64_t now_ms,
                                  struct recovery_count *count) MUST_USE;

#endif
