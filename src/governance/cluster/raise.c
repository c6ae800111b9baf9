/* See raise.h. */
#include "governance/cluster/raise.h"

#include "common/base/state_version.h"
#include "governance/cluster/cluster.h"
#include "governance/cluster/pulse.h"
#include "governance/state/head.h"
#include "governance/trustee/trustee.h"

enum conclave_code raise_finds_operator(struct kv_transaction *transaction, bool *found)
{
    struct machine_head head;
    TRY(head_load(transaction, &head));
    *found = false;
    if (head.state_version >= STATE_VERSION_5) {
        return CONCLAVE_OK;
    }
    for (uint32_t number = 1; number <= head.members && !*found; number++) {
        struct member member;
        TRY(member_load(transaction, number, &member));
        *found = member.status != MEMBER_REVOKED &&
                 labels_have(&member.roles, slice_of_text("operator"));
    }
    return CONCLAVE_OK;
}

enum conclave_code raise_visit_trustees(struct kv_transaction *transaction,
                                        void (*visit)(void *context, const uint8_t *key),
                                        void *context)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    enum conclave_code code;
    key_begin(&prefix, KEY_TRUSTEE);
    scan_begin(&scan, &prefix);
    key_u32(&prefix, 0); /* members are numbered from 1 */
    scan_after(&scan, &prefix);
    while ((code = scan_next(transaction, &scan, &rest, nullptr)) == CONCLAVE_OK) {
        if (rest.size != sizeof(uint32_t)) {
            return CONCLAVE_CORRUPT;
        }
        struct trustee trustee;
        const uint32_t number = load_be32(rest.data);
        TRY(trustee_load(transaction, number, &trustee));
        if (trustee_in_service(&trustee)) {
            struct member member;
            TRY(member_load(transaction, number, &member));
            visit(context, member.public_key);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* The record has the former version. It exists while time is owed. */
static void owed_key(struct key *key)
{
    key_begin(key, KEY_CLUSTER);
    key_u8(key, 1);
}

enum conclave_code raise_note_by_hand(struct machine_context *context, uint32_t former)
{
    if (former >= STATE_VERSION_7 || context->head.state_version < STATE_VERSION_8) {
        return CONCLAVE_OK;
    }
    struct key key;
    owed_key(&key);
    return store_put_u32(context->transaction, &key, former);
}

enum conclave_code raise_owes_time(struct kv_transaction *transaction, bool *owes)
{
    struct key key;
    uint32_t former;
    owed_key(&key);
    const enum conclave_code code = store_get_u32(transaction, &key, &former);
    *owes = code == CONCLAVE_OK;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code give_time_back(struct machine_context *context,
                                         const struct internal_command *internal_command)
{
    uint64_t shut_out_ms = 0;
    const bool was_shut_out = internal_command->item_count == 2 &&
                              codec_get_u64(&internal_command->items[1], &shut_out_ms) ==
                                  CONCLAVE_OK &&
                              shut_out_ms < context->head.time_ms;
    return was_shut_out ? pulse_make_up(context, shut_out_ms) : CONCLAVE_OK;
}

enum conclave_code raise_apply(struct machine_context *context,
                               const struct internal_command *internal_command)
{
    uint64_t version = 0;
    if (internal_command->item_count == 0 ||
        codec_get_u64(&internal_command->items[0], &version) != CONCLAVE_OK ||
        version < STATE_VERSION_8 || version > UINT32_MAX) {
        return CONCLAVE_BAD_VALUE;
    }
    const uint32_t former = context->head.state_version;
    bool owes_time = false;
    TRY(raise_owes_time(context->transaction, &owes_time));
    if (owes_time && version == former) {
        struct key key;
        owed_key(&key);
        TRY(store_remove_if_present(context->transaction, &key));
        return give_time_back(context, internal_command);
    }
    bool has_operator = false;
    TRY(raise_finds_operator(context->transaction, &has_operator));
    if (!context->has_cluster || version <= former || has_operator) {
        return CONCLAVE_WRONG_STAGE;
    }
    TRY(cluster_raise_version(context, slice_of_text(""), (uint32_t)version));
    return former < STATE_VERSION_7 ? give_time_back(context, internal_command) : CONCLAVE_OK;
}

void raise_write_internal_command(struct buffer *buffer, uint32_t version, uint64_t shut_out_ms)
{
    codec_write_array(buffer, shut_out_ms == 0 ? 2 : 3);
    codec_write_u64(buffer, RAISE_INTERNAL_TYPE);
    codec_write_u64(buffer, version);
    if (shut_out_ms != 0) {
        codec_write_u64(buffer, shut_out_ms);
    }
}
