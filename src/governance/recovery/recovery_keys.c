/* The keys that can stop a recovery. See recovery.h and recovery_keys.h. */
#include "governance/recovery/recovery_keys.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "governance/member/member_key.h"
#include "governance/recovery/recovery.h"

#define STOPPER_VERSION 1u

static void stopper_key(struct key *key, uint32_t member, struct slice public_key)
{
    key_of_u32(key, KEY_RECOVERY_STOP, member);
    key_bytes(key, public_key);
}

enum conclave_code recovery_keep_stopper(struct machine_context *context, uint32_t member,
                                         struct slice public_key, uint64_t until_ms)
{
    struct key key;
    struct buffer *record = record_begin(context, STOPPER_VERSION);
    encode_u64(record, until_ms);
    stopper_key(&key, member, public_key);
    return store_put(context->transaction, &key, record);
}

enum conclave_code recovery_is_stopper(struct machine_context *context, uint32_t member,
                                       struct slice public_key, bool *is)
{
    struct key key;
    struct slice value;
    stopper_key(&key, member, public_key);
    enum conclave_code code = store_get(context->transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        *is = false;
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    *is = context->head.time_ms <= decode_u64(&decoder);
    return decoder_done(&decoder) && version == STOPPER_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

/* During a granted recovery a chair can remove only newer keys, and those never stop it. Nor does a
 * sign-in link, which could not while it was in force. */
enum conclave_code recovery_key_taken(struct machine_context *context, const struct member *member,
                                      struct slice key)
{
    uint64_t until_ms = 0;
    struct access_key spare;
    if (context->head.state_version < STATE_VERSION_5) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = access_key_load(context->transaction, key.data, &spare);
    if (store_failed(code) || (code == CONCLAVE_OK && spare.purpose == PURPOSE_LINK)) {
        return code;
    }
    TRY(recovery_stoppable_until(context->transaction, member, context->head.time_ms, &until_ms));
    return until_ms == 0 ? recovery_keep_stopper(context, member->number, key, UINT64_MAX)
                         : CONCLAVE_OK;
}

/* Loads the member's granted recovery. Its index is 0 if there is none. */
static enum conclave_code load_granted(struct machine_context *context, const struct member *member,
                                       struct recovery *recovery)
{
    enum conclave_code code =
        recovery_load(context->transaction, member, context->head.time_ms, recovery);
    if (code != CONCLAVE_OK || recovery->state != RECOVERY_GRANTED || MUTANT(older_key_removable)) {
        recovery->index = 0;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code recovery_guards_before(struct machine_context *context,
                                          const struct member *member, uint64_t *index)
{
    struct recovery recovery;
    enum conclave_code code = load_granted(context, member, &recovery);
    *index = recovery.index;
    return code;
}

enum conclave_code recovery_guard(struct machine_context *context, const struct member *member,
                                  uint64_t from_index)
{
    struct recovery recovery;
    TRY(load_granted(context, member, &recovery));
    return from_index < recovery.index ? refuse(context, REFUSAL_RECOVERY_KEEPS_KEY,
                                                .member = member->id, .time = recovery.until_ms)
                                       : CONCLAVE_OK;
}
