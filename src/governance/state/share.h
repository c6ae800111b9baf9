/* Shares: how much of a common limit each author uses (docs/reference/QUOTAS.md). They
 * exist from state machine version 5 on. Under earlier versions these functions write nothing, so
 * all counts are 0.
 *
 * A share is a counter. Its key is SHARE, the kind u8, the author u32, and then the scope of the
 * kind. An item that can end, such as an unfinished task, has a key of its own whose value is the
 * key of its share: SHARE_ITEM, the kind u8, the item's number u64, and a member u32 or 0. So an
 * item is released correctly after it has changed hands, and items from before version 5 count for
 * nobody.
 */
#ifndef GOVERNANCE_SHARE_H
#define GOVERNANCE_SHARE_H

#include "governance/state/context.h"

enum share_kind {
    SHARE_PROPOSALS = 1, /* an author's proposals that are still on their tracks; no scope */
    SHARE_GIVEN_TASKS,   /* unfinished tasks that an author assigned; scope: their owner u32 */
    SHARE_SUBJECT_TASKS, /* tasks that an author added; scope: their subject */
    SHARE_TASK_CHANGES,  /* an author's changes to a task; scope: the task u32 */
    SHARE_MENTIONS,      /* comments that wait for a mentioned member; scope: this member u32 */
    SHARE_OPEN_COMMENTS, /* questions and concerns that wait for an owner; scope: this owner u32 */
    SHARE_TRACK_PROPOSALS, /* undecided proposals under a constitution; scope: their track's id */
    SHARE_STRAW_POLLS,     /* open straw polls; no scope */
    SHARE_TRUSTEES,        /* trustees that an author added; no scope */
    SHARE_NODE_TRUSTEES,   /* trustees that a node announced; author 0; scope: the node u64 */
    SHARE_AGED_COMMENTS,   /* comments that waiting_age has checked; author 0; no scope */
    SHARE_SPARED_COMMENT,  /* a comment's deadline; author 0; scope: time u64, comment u64 */
    SHARE_SPARED_UNTIL     /* no counter, but the deadline u64; author 0; scope: comment u64 */
};

struct share_item {
    enum share_kind kind;
    uint64_t number; /* of the proposal, task or comment */
    uint32_t member; /* the mentioned member for SHARE_MENTIONS, otherwise 0 */
};

/* Starts the key of a share, an author's quota of one kind. The caller appends the scope (see enum
 * share_kind). */
void share_key(struct key *share, enum share_kind kind, uint32_t author);

/* Reads the number of items in the share. */
enum conclave_code share_count(struct kv_transaction *transaction, const struct key *share,
                               uint32_t *count) MUST_USE;

/* Sets `full` to whether the share has at least `limit` items. */
enum conclave_code share_is_full(struct kv_transaction *transaction, const struct key *share,
                                 uint32_t limit, bool *full) MUST_USE;

/* Adds 1 to the share, for an item that is never released. */
enum conclave_code share_add(struct machine_context *context, const struct key *share) MUST_USE;

/* Adds 1 to the share, until share_release is called for `item`. The item must not be in any share
 * yet. */
enum conclave_code share_hold(struct machine_context *context, const struct key *share,
                              const struct share_item *item) MUST_USE;

/* Removes the item from its share. Does nothing if no share has it. */
enum conclave_code share_release(struct machine_context *context, const struct share_item *item)
    MUST_USE;

/* Returns whether shares limit the author of the command. They do not limit chairs and effects. */
bool share_limits(const struct machine_context *context, const struct command *command);

#endif
