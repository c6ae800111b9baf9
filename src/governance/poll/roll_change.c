/* See roll_change.h. */
#include "governance/poll/roll_change.h"

#include "common/base/state_version.h"
#include "governance/poll/roll.h"
#include "governance/poll/roll_open.h"

#define ROLL_CHANGE_VERSION 1u

void roll_change_add(struct roll_change_set *set, enum roll_change_kind kind)
{
    ASSERT(set->count < sizeof set->kinds / sizeof set->kinds[0]);
    set->kinds[set->count++] = kind;
}

const char *roll_change_name(enum roll_change_kind kind)
{
    static const char *const names[] = {"suspended", "retired",  "active",    "weight",   "classes",
                                        "roles",     "revoked",  "applicant", "historic", "joined",
                                        "reinvited", "disputed", "recovered"};
    ASSERT(kind >= ROLL_CHANGE_SUSPENDED && kind <= ROLL_CHANGE_RECOVERED);
    return names[kind - ROLL_CHANGE_SUSPENDED];
}

/* Counts the changes of the roll. Their sequence numbers start at 0. */
static enum conclave_code count_changes(struct kv_transaction *transaction, uint32_t roll,
                                        uint32_t *count)
{
    struct key prefix;
    key_of_u32(&prefix, KEY_ROLL_CHANGE, roll);
    struct key before = prefix;
    key_past_prefix(&before);
    struct slice key;
    struct slice value;
    enum conclave_code code = kv_seek_last(transaction, key_slice(&before), &key, &value);
    *count = 0;
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && !key_starts(key, &prefix))) {
        return CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK) {
        ASSERT(key.size == prefix.size + 4);
        *count = load_be32(key.data + prefix.size) + 1;
    }
    return code;
}

/* Sets `listed` if the roll has a new link of this member already, and marks that it has now. */
static enum conclave_code mark_renewed(struct machine_context *context, uint32_t roll,
                                       uint32_t member, bool *listed)
{
    struct key key;
    key_of_u32_u32(&key, KEY_ROLL_RENEWED, roll, member);
    TRY(store_has(context->transaction, &key, listed));
    return !*listed ? store_put_empty(context->transaction, &key) : CONCLAVE_OK;
}

/* Sets `room` to how many more changes of this kind a roll with `count` changes may get. Counts a
 * change that takes one of the ROLL_JOINS_MAX places. */
static enum conclave_code take_room(struct machine_context *context, uint32_t roll, uint32_t count,
                                    enum roll_change_kind kind, uint32_t *room)
{
    struct key key;
    uint32_t joins = 0;
    key_of_u32(&key, KEY_ROLL_JOINS, roll);
    enum conclave_code code = count == 0 ? CONCLAVE_OK
                                         : store_get_u32(context->transaction, &key, &joins);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    *room = ROLL_CHANGES_MAX - (count - joins);
    bool is_join = kind == ROLL_CHANGE_JOINED || kind == ROLL_CHANGE_REINVITED;
    bool overflows = *room == 0 && (kind == ROLL_CHANGE_DISPUTED || kind == ROLL_CHANGE_RECOVERED);
    if (!is_join && !overflows) {
        return CONCLAVE_OK;
    }
    *room = ROLL_JOINS_MAX - joins;
    return *room > 0 ? store_put_u32(context->transaction, &key, joins + 1) : CONCLAVE_OK;
}

static enum conclave_code note_at_roll(struct machine_context *context, uint32_t roll,
                                       uint32_t member, const struct roll_change_set *set)
{
    struct roll_voter voter;
    enum conclave_code code = roll_find(context->transaction, roll, member, &voter);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    bool listed = false;
    if (set->kinds[0] == ROLL_CHANGE_REINVITED) {
        TRY(mark_renewed(context, roll, member, &listed));
    }
    if (listed) {
        return CONCLAVE_OK;
    }
    uint32_t count;
    TRY(count_changes(context->transaction, roll, &count));
    uint32_t room = 0;
    TRY(take_room(context, roll, count, set->kinds[0], &room)); /* a join comes alone */
    for (uint32_t i = 0; i < set->count && i < room; i++) {
        struct buffer *record = record_begin(context, ROLL_CHANGE_VERSION);
        encode_u32(record, member);
        encode_u8(record, (uint8_t)set->kinds[i]);
        encode_u64(record, context->index);
        struct key key;
        key_of_u32_u32(&key, KEY_ROLL_CHANGE, roll, count++);
        TRY(store_put(context->transaction, &key, record));
    }
    return CONCLAVE_OK;
}

enum conclave_code roll_change_note(struct machine_context *context, uint32_t member,
                                    const struct roll_change_set *set)
{
    if (set->count == 0) {
        return CONCLAVE_OK;
    }
    struct scan scan;
    roll_open_scan(context, &scan);
    uint32_t roll;
    enum conclave_code code;
    while ((code = roll_open_next(context, &scan, &roll)) == CONCLAVE_OK) {
        if (has_constitution(context) && ++context->roll_lookups > ROLL_LOOKUPS_MAX) {
            return CONCLAVE_OK;
        }
        TRY(note_at_roll(context, roll, member, set));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code roll_change_tell(struct machine_context *context, uint32_t member,
                                    enum roll_change_kind kind)
{
    const struct roll_change_set set = {.count = 1, .kinds = {kind}};
    context->head.member_changes++; /* a later poll must not share a roll that lists this change */
    return roll_change_note(context, member, &set);
}

enum conclave_code roll_change_end(struct machine_context *context, struct poll *poll)
{
    if (context->head.state_version < STATE_VERSION_4) {
        return CONCLAVE_OK;
    }
    TRY(count_changes(context->transaction, poll->roll, &poll->roll_changes));
    return roll_open_remove(context, poll->roll);
}

enum conclave_code roll_change_next(struct kv_transaction *transaction, uint32_t roll,
                                    uint32_t *sequence, struct roll_change *change)
{
    struct key key;
    key_of_u32_u32(&key, KEY_ROLL_CHANGE, roll, *sequence);
    struct slice value;
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    change->member = decode_u32(&decoder);
    change->kind = decode_u8(&decoder);
    change->index = decode_u64(&decoder);
    (*sequence)++;
    bool whole = decoder_done(&decoder) && version == ROLL_CHANGE_VERSION &&
                 change->kind >= ROLL_CHANGE_SUSPENDED && change->kind <= ROLL_CHANGE_RECOVERED;
    return whole ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}
