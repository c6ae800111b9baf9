/* See replacement.h. */
#include "governance/cluster/replacement.h"

#include "governance/cluster/node.h"
#include "governance/state/events.h"

#define REPLACEMENT_VERSION 1u

enum conclave_code replacement_load(struct kv_transaction *transaction,
                                    struct replacement_record *record)
{
    struct key key;
    struct slice value;
    *record = (struct replacement_record){.auto_replace_s = 0};
    key_begin(&key, KEY_REPLACEMENT);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    record->auto_replace_s = decode_u32(&decoder);
    record->taken = decode_u64(&decoder);
    return decoder_done(&decoder) && version == REPLACEMENT_VERSION ? CONCLAVE_OK
                                                                    : CONCLAVE_CORRUPT;
}

static enum conclave_code save(struct machine_context *context,
                               const struct replacement_record *saved)
{
    struct key key;
    struct buffer *record = record_begin(context, REPLACEMENT_VERSION);
    encode_u32(record, saved->auto_replace_s);
    encode_u64(record, saved->taken);
    key_begin(&key, KEY_REPLACEMENT);
    return store_put(context->transaction, &key, record);
}

enum conclave_code replacement_set(struct machine_context *context, uint32_t auto_replace_s)
{
    struct replacement_record record;
    TRY(replacement_load(context->transaction, &record));
    record.auto_replace_s = auto_replace_s;
    return save(context, &record);
}

enum conclave_code replacement_check(struct machine_context *context, uint64_t auto_replace_s)
{
    if (auto_replace_s == 0 || (auto_replace_s >= LIMIT_AUTO_REPLACE_LEAST_S &&
                                auto_replace_s <= LIMIT_AUTO_REPLACE_MOST_S)) {
        return CONCLAVE_OK;
    }
    return refuse(context, REFUSAL_AUTO_REPLACE_RANGE, .got = auto_replace_s,
                  .least = LIMIT_AUTO_REPLACE_LEAST_S, .limit = LIMIT_AUTO_REPLACE_MOST_S);
}

/* Refuses a replacement that is no longer possible. Returns only a code, because an internal
 * command has no reply. */
static enum conclave_code check_taken(struct machine_context *context, const struct node_list *list,
                                      uint64_t voter_id, uint64_t standby_id)
{
    struct replacement_record record;
    TRY(replacement_load(context->transaction, &record));
    const struct node_record *voter = node_list_find(list, voter_id);
    const struct node_record *standby = node_list_find(list, standby_id);
    bool replaceable = voter != NULL && voter->role == NODE_VOTER;
    bool eligible = standby != NULL && standby->role == NODE_STANDBY && !standby->held_back;
    return record.auto_replace_s > 0 && replaceable && eligible ? CONCLAVE_OK : CONCLAVE_BAD_VALUE;
}

/* Changes the role of one node. Loads the nodes again each time, because a write invalidates slices
 * into the store. */
static enum conclave_code change_role(struct machine_context *context, uint64_t id,
                                      enum node_role role, uint64_t replaces)
{
    struct node_list list;
    TRY(node_list_load(context->transaction, &list));
    const struct node_record *found = node_list_find(&list, id);
    ASSERT(found != NULL); /* checked before */
    struct node_record node = *found;
    node.role = role;
    node.replaces = replaces;
    node.forced = false;
    node.held_back = false;
    return node_change(context, &node);
}

static enum conclave_code count_taken(struct machine_context *context)
{
    struct replacement_record record;
    TRY(replacement_load(context->transaction, &record));
    record.taken++;
    return save(context, &record);
}

enum conclave_code replacement_apply_internal_command(
    struct machine_context *context, const struct internal_command *internal_command)
{
    uint64_t voter_id;
    uint64_t standby_id;
    struct node_list list;
    if (internal_command->item_count != 2 ||
        codec_get_u64(&internal_command->items[0], &voter_id) != CONCLAVE_OK ||
        codec_get_u64(&internal_command->items[1], &standby_id) != CONCLAVE_OK) {
        return CONCLAVE_BAD_VALUE;
    }
    TRY(node_list_load(context->transaction, &list));
    TRY(check_taken(context, &list, voter_id, standby_id));
    TRY(change_role(context, voter_id, NODE_STANDBY, 0));
    TRY(change_role(context, standby_id, NODE_VOTER, voter_id));
    TRY(count_taken(context));
    return event_seat_taken(context, voter_id, standby_id);
}

void replacement_write_internal_command(struct buffer *buffer, uint64_t voter_id,
                                        uint64_t standby_id)
{
    codec_write_array(buffer, 3);
    codec_write_u64(buffer, REPLACEMENT_INTERNAL_TYPE);
    codec_write_u64(buffer, voter_id);
    codec_write_u64(buffer, standby_id);
}
