/* Delegations: a member names another member whose ballot counts for them too, in polls where they
 * do not vote themselves (docs/reference/SEMANTICS.md, "Delegation").
 *
 * A delegation has a scope: all polls, those of a category, or one poll. A member has at most one
 * for each scope. The votes are carried when a poll closes (closing/closing.h).
 */
#ifndef GOVERNANCE_DELEGATION_H
#define GOVERNANCE_DELEGATION_H

#include "governance/state/context.h"

enum delegation_kind {
    DELEGATION_ALL = 0,
    DELEGATION_CATEGORY = 1,
    DELEGATION_POLL = 2
};
#define DELEGATION_KINDS 3u

struct delegation_scope {
    enum delegation_kind kind;
    struct slice id; /* the category or the poll; empty for DELEGATION_ALL */
};

struct delegation {
    uint32_t member;
    uint32_t to;       /* the delegate's member number; 0: nobody */
    uint64_t until_ms; /* the last moment in force; 0: no end */
    uint64_t index;    /* index of the log entry that set the delegation */
    uint64_t time_ms;
};

/* A scope as text: "all", "category/NAME" or "poll/ID". */
#define DELEGATION_SCOPE_BYTES (sizeof "category/" + LIMIT_ID_BYTES)
void delegation_scope_text(const struct delegation_scope *scope, char text[DELEGATION_SCOPE_BYTES]);

/* Parses "all", "category/NAME" or "poll/ID". Returns false for any other text. The scope's id
 * points into the text. */
bool delegation_scope_parse(struct slice text, struct delegation_scope *scope) MUST_USE;

/* Returns whether the delegation is in force at this log time. */
static inline bool delegation_holds(const struct delegation *delegation, uint64_t now_ms)
{
    return delegation->until_ms == 0 || now_ms <= delegation->until_ms;
}

/* Sets `has_effect` to whether the delegation is in force. A delegation for one poll has an effect
 * only while that poll is open. */
enum conclave_code delegation_has_effect(struct kv_transaction *transaction,
                                         const struct delegation_scope *scope,
                                         const struct delegation *delegation, uint64_t now_ms,
                                         bool *has_effect) MUST_USE;

/* Loads the delegation of a member for exactly this scope, or returns NOT_FOUND. */
enum conclave_code delegation_load(struct kv_transaction *transaction,
                                   const struct delegation_scope *scope, uint32_t member,
                                   struct delegation *delegation) MUST_USE;

/* Finds the first delegation for this scope, in the order of member numbers, from `member` on.
 * Returns NOT_FOUND if there is none. */
enum conclave_code delegation_find_from(struct kv_transaction *transaction,
                                        const struct delegation_scope *scope, uint32_t member,
                                        struct delegation *delegation) MUST_USE;

/* Iterate over the delegations by one member (`space` is KEY_DELEGATION_OF), or over those to one
 * member (KEY_DELEGATION_TO). The scope's id points into the store. */
void delegation_list_begin(struct scan *scan, enum key_space space, uint32_t member);
enum conclave_code delegation_list_next(struct kv_transaction *transaction, struct scan *scan,
                                        enum key_space space, uint32_t member,
                                        struct delegation_scope *scope,
                                        struct delegation *delegation) MUST_USE;

/* Reads the delegation that a key found by delegation_list_begin's scan stands for. `rest` is the
 * key without the prefix of the scan. */
enum conclave_code delegation_read(struct kv_transaction *transaction, enum key_space space,
                                   uint32_t member, struct slice rest,
                                   struct delegation_scope *scope, struct delegation *delegation)
    MUST_USE;

/* Appends a scope to a key. In a key of KEY_DELEGATION_TO, the delegating member's number comes
 * before it. Categories are written in lower case, because they are case-insensitive. */
void delegation_key_scope(struct key *key, const struct delegation_scope *scope);

/* Writes a delegation, or replaces the member's earlier one for the same scope. */
enum conclave_code delegation_save(struct machine_context *context,
                                   const struct delegation_scope *scope,
                                   const struct delegation *delegation) MUST_USE;

/* Removes a delegation, which must exist. */
enum conclave_code delegation_remove(struct machine_context *context,
                                     const struct delegation_scope *scope, uint32_t member)
    MUST_USE;

/* Removes all delegations of a member whose keys were revoked. */
enum conclave_code delegation_end_all(struct machine_context *context, uint32_t member) MUST_USE;

#endif
