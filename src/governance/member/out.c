/* See out.h. */
#include "governance/member/out.h"

#include "common/base/state_version.h"
#include "governance/member/member.h"
#include "governance/state/kept_version.h"
#include "governance/state/store.h"

enum conclave_code member_is_out(struct kv_transaction *transaction, uint32_t member, bool *is_out)
{
    struct key key;
    struct member found;
    bool goes_by_status = false;
    key_of_u32(&key, KEY_MEMBER_OUT, MEMBER_ALL_INACTIVE);
    TRY(store_has(transaction, &key, &goes_by_status));
    if (!goes_by_status) {
        key_of_u32(&key, KEY_MEMBER_OUT, member);
        return store_has(transaction, &key, is_out);
    }
    TRY(member_load(transaction, member, &found));
    *is_out = found.status == MEMBER_SUSPENDED || found.status == MEMBER_RETIRED ||
              found.status == MEMBER_REVOKED;
    return CONCLAVE_OK;
}

enum conclave_code member_set_out(struct machine_context *context, uint32_t member, bool is_out)
{
    struct key key;
    bool defers = false; /* the mark changes how open polls and reviews are counted */
    TRY(kept_version_defers(context->transaction, STATE_VERSION_6, &defers));
    if (context->head.state_version < STATE_VERSION_6 || defers) {
        return CONCLAVE_OK;
    }
    key_of_u32(&key, KEY_MEMBER_OUT, member);
    return is_out ? store_put_empty(context->transaction, &key)
                  : store_remove_if_present(context->transaction, &key);
}

enum conclave_code member_note_left(struct machine_context *context, uint32_t member)
{
    if (context->head.state_version < STATE_VERSION_8) {
        return CONCLAVE_OK;
    }
    struct key key;
    key_of_u32(&key, KEY_MEMBER_LEFT, member);
    return store_put_u32(context->transaction, &key, context->head.polls);
}

enum conclave_code member_find_exit(struct kv_transaction *transaction, struct slice id,
                                    uint32_t poll, enum member_exit *exit)
{
    struct member member;
    uint32_t number;
    bool key_ended;
    TRY(member_find(transaction, id, &number, &key_ended));
    TRY(member_load(transaction, number, &member));
    struct key key;
    uint32_t last_poll = 0;
    key_of_u32(&key, KEY_MEMBER_LEFT, number);
    enum conclave_code code = store_get_u32(transaction, &key, &last_poll);
    if (code == CONCLAVE_OK && last_poll >= poll) {
        *exit = MEMBER_LEFT;
    } else if (member.status == MEMBER_RETIRED || member.status == MEMBER_REVOKED) {
        *exit = MEMBER_REMOVED;
    } else {
        *exit = MEMBER_STAYS;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
