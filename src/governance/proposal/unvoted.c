/* See unvoted.h. */
#include "governance/proposal/unvoted.h"

#include "common/base/state_version.h"
#include "governance/proposal/proposal.h"
#include "governance/proposal/standing.h"
#include "governance/state/recent.h"

enum conclave_code unvoted_add(struct machine_context *context, struct slice id)
{
    struct proposal proposal;
    struct key key;
    if (context->head.state_version < STATE_VERSION_6) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = proposal_load(context->transaction, id, &proposal);
    TRY(code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code);
    key_begin(&key, KEY_PROPOSAL_STAGE);
    key_u8(&key, UNVOTED_STAGE);
    key_bytes(&key, id);
    /* Use the key's copy of the id, because `id` may point into the store. */
    const struct recent_item item = {.list = RECENT_UNVOTED,
                                     .ended = true,
                                     .time_ms = proposal.time_ms,
                                     .number = proposal.number,
                                     .id = slice_of(key.bytes + key.size - id.size, id.size)};
    TRY(store_put_empty(context->transaction, &key));
    return recent_put(context, NULL, &item);
}

enum conclave_code unvoted_begin(struct machine_context *context)
{
    struct key prefix;
    struct scan scan;
    struct slice id;
    key_begin(&prefix, KEY_STANDING);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, &id, NULL)) == CONCLAVE_OK) {
        struct standing standing;
        TRY(standing_load(context->transaction, id, &standing));
        if (!standing_has_decision(&standing)) {
            TRY(unvoted_add(context, id));
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
