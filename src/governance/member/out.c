/* See out.h. */
#include "governance/member/out.h"

#include "common/base/state_version.h"
#include "governance/state/store.h"

enum conclave_code member_is_out(struct kv_transaction *transaction, uint32_t member, bool *is_out)
{
    struct key key;
    key_of_u32(&key, KEY_MEMBER_OUT, member);
    return store_has(transaction, &key, is_out);
}

enum conclave_code member_set_out(struct machine_context *context, uint32_t member, bool is_out)
{
    struct key key;
    if (context->head.state_version < STATE_VERSION_6) {
        return CONCLAVE_OK;
    }
    key_of_u32(&key, KEY_MEMBER_OUT, member);
    return is_out ? store_put_empty(context->transaction, &key)
                  : store_remove_if_present(context->transaction, &key);
}
