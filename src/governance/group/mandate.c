/* See mandate.h. */
#include "governance/group/mandate.h"

#include "common/base/state_version.h"

#define MANDATE_VERSION 1u

#define MANDATE(FIELD)        \
    FIELD(U64, joined_index)  \
    FIELD(U64, elected_index) \
    FIELD(U64, quit_until_ms)
RECORD_FUNCTIONS(mandate, MANDATE)

enum conclave_code mandate_load(struct kv_transaction *transaction, const struct group *group,
                                uint32_t member, struct mandate *mandate)
{
    struct key key;
    struct slice value;
    key_of_u32_u32(&key, KEY_MANDATE, group->number, member);
    *mandate = (struct mandate){0};
    enum conclave_code code = store_get(transaction, &key, &value);
    code = code == CONCLAVE_OK ? mandate_unpack(value, MANDATE_VERSION, mandate) : code;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code mandate_note(struct machine_context *context, const struct group *group,
                                uint32_t member, enum mandate_change change, uint64_t until_ms)
{
    struct mandate mandate;
    struct key key;
    if (context->head.state_version < STATE_VERSION_6 || group->seats == 0) {
        return CONCLAVE_OK;
    }
    TRY(mandate_load(context->transaction, group, member, &mandate));
    if (change == MANDATE_JOINED) {
        mandate.joined_index = context->index;
    } else if (change == MANDATE_QUIT && until_ms > mandate.quit_until_ms) {
        mandate.quit_until_ms = until_ms;
    }
    mandate.elected_index = change == MANDATE_ELECTED ? context->index : 0;
    key_of_u32_u32(&key, KEY_MANDATE, group->number, member);
    mandate_encode(record_begin(context, MANDATE_VERSION), &mandate);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code mandate_find_caretakers(struct kv_transaction *transaction,
                                           const struct group *group, struct stake *stake)
{
    uint32_t member = 0;
    enum conclave_code code = CONCLAVE_OK;
    stake->caretaker_count = 0;
    while (stake->vacant && group->seats > 0 && stake->caretaker_count < LIMIT_SEATS &&
           (code = group_next_member(transaction, group, &member)) == CONCLAVE_OK) {
        struct mandate mandate;
        TRY(mandate_load(transaction, group, member, &mandate));
        if (mandate.elected_index < stake->called_index ||
            (mandate.elected_index == 0 && mandate.joined_index > stake->after_index)) {
            stake->caretakers[stake->caretaker_count++] = member;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
