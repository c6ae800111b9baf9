/* See task_abandoned.h.
 *
 * The index TASK_ABANDONED has one key for each member with abandoned tasks, not one for each task.
 * So a change of a member's status writes at most one key. */
#include "governance/task/task_abandoned.h"

#include "governance/member/member.h"
#include "governance/task/task_record.h"

/* Sets `has` to whether the member has an unfinished task. */
static enum conclave_code has_unfinished(struct kv_transaction *transaction, uint32_t owner,
                                         bool *has)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    task_order_key(&prefix, slice_of("", 0), owner);
    scan_begin(&scan, &prefix);
    enum conclave_code code = scan_next(transaction, &scan, &rest, NULL);
    *has = code == CONCLAVE_OK && !task_place_read(rest).finished;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code task_update_abandoned(struct machine_context *context, uint32_t owner)
{
    struct member member;
    struct key key;
    bool listed = false;
    bool abandoned = false;
    key_of_u32(&key, KEY_TASK_ABANDONED, owner);
    TRY(member_load(context->transaction, owner, &member));
    TRY(store_has(context->transaction, &key, &listed));
    if (!member_contributes(&member)) {
        TRY(has_unfinished(context->transaction, owner, &abandoned));
    }
    if (listed == abandoned) {
        return CONCLAVE_OK;
    }
    return abandoned ? store_put_empty(context->transaction, &key)
                     : store_remove(context->transaction, &key);
}
