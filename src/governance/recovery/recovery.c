/* See recovery.h. */
#include "governance/recovery/recovery.h"

#include "common/base/mutant.h"
#include "common/schema/recovery.h"
#include "governance/state/cluster_record.h"
#include "governance/state/constitution.h"
#include "governance/state/events.h"
#include "governance/state/timer.h"

#define RECOVERY_VERSION 1u

/* A timer that is later than this suggests that the cluster was down. */
#define LATE_MS (UINT64_C(3600) * 1000)

#define RECOVERY_FIELDS(FIELD) \
    FIELD(U8, state)           \
    FIELD(U64, index)          \
    FIELD(U64, since_ms)       \
    FIELD(U64, until_ms)       \
    FIELD(U32, count)
#define CONFIRMATION_FIELDS(FIELD) \
    FIELD(U32, officer)            \
    FIELD(U64, time_ms)            \
    FIELD(BYTES, key)              \
    FIELD(BYTES, proof)
RECORD_FUNCTIONS(recovery, RECOVERY_FIELDS)
RECORD_FUNCTIONS(recovery_confirmation, CONFIRMATION_FIELDS)

const char *recovery_state_name(enum recovery_state state)
{
    static const char *const names[] = {"confirming", "waiting", "granted", "stopped"};
    ASSERT(state >= RECOVERY_CONFIRMING && state <= RECOVERY_STOPPED);
    return names[state - RECOVERY_CONFIRMING];
}

/* --- The record --- */

enum conclave_code recovery_read(struct slice value, uint64_t now_ms, struct recovery *recovery)
{
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    recovery_decode(&decoder, recovery);
    if (version != RECOVERY_VERSION || recovery->state < RECOVERY_CONFIRMING ||
        recovery->state > RECOVERY_STOPPED || recovery->count < 1 ||
        recovery->count > LIMIT_CONFIRMATIONS) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < recovery->count; i++) {
        recovery_confirmation_decode(&decoder, &recovery->confirmations[i]);
    }
    if (!decoder_done(&decoder)) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = recovery->count; recovery->state == RECOVERY_CONFIRMING && i-- > 0;) {
        if (now_ms > recovery->confirmations[i].time_ms + RECOVERY_CONFIRMATION_MS) {
            recovery_drop(recovery, i);
        }
    }
    bool is_over = recovery->count == 0 ||
                   (recovery->state > RECOVERY_WAITING && now_ms > recovery->until_ms);
    return is_over ? CONCLAVE_NOT_FOUND : CONCLAVE_OK;
}

enum conclave_code recovery_load(struct kv_transaction *transaction, const struct member *member,
                                 uint64_t now_ms, struct recovery *recovery)
{
    struct key key;
    struct slice value;
    if (member->status == MEMBER_REVOKED) {
        return CONCLAVE_NOT_FOUND;
    }
    key_of_id(&key, KEY_RECOVERY, member->id);
    TRY(store_get(transaction, &key, &value));
    return recovery_read(value, now_ms, recovery);
}

static enum conclave_code clear_timer(struct machine_context *context, const struct member *member,
                                      const struct recovery *recovery)
{
    return recovery->state == RECOVERY_WAITING
               ? timer_clear(context, recovery->until_ms, TIMER_RECOVERY, member->number)
               : CONCLAVE_OK;
}

enum conclave_code recovery_enter(struct machine_context *context, const struct member *member,
                                  struct recovery *recovery, enum recovery_state state,
                                  uint64_t length_ms)
{
    enum conclave_code code = clear_timer(context, member, recovery);
    recovery->state = (uint8_t)state;
    recovery->index = context->index;
    recovery->since_ms = context->head.time_ms;
    recovery->until_ms = context->head.time_ms + length_ms;
    return code == CONCLAVE_OK && state == RECOVERY_WAITING
               ? timer_set(context, recovery->until_ms, TIMER_RECOVERY, member->number)
               : code;
}

enum conclave_code recovery_save(struct machine_context *context, const struct member *member,
                                 const struct recovery *recovery)
{
    ASSERT(recovery->count >= 1 && recovery->count <= LIMIT_CONFIRMATIONS);
    struct key key;
    struct buffer *record = record_begin(context, RECOVERY_VERSION);
    recovery_encode(record, recovery);
    for (uint32_t i = 0; i < recovery->count; i++) {
        recovery_confirmation_encode(record, &recovery->confirmations[i]);
    }
    key_of_id(&key, KEY_RECOVERY, member->id);
    return store_put(context->transaction, &key, record);
}

enum conclave_code recovery_remove(struct machine_context *context, const struct member *member,
                                   const struct recovery *recovery)
{
    struct key key;
    key_of_id(&key, KEY_RECOVERY, member->id);
    TRY(clear_timer(context, member, recovery));
    return store_remove(context->transaction, &key);
}

enum conclave_code recovery_emit(struct machine_context *context, const struct member *member,
                                 const char *change, const uint8_t key[MEMBER_KEY_BYTES],
                                 struct slice by, uint64_t until_ms)
{
    const struct recovery_changed_event event = {.member = member->id,
                                                 .change = slice_of_text(change),
                                                 .key = slice_of(key, MEMBER_KEY_BYTES),
                                                 .by = by,
                                                 .until = until_ms};
    return event_emit(context, "recovery.changed", &event);
}

enum conclave_code recovery_key_member(struct kv_transaction *transaction,
                                       const uint8_t public_key[MEMBER_KEY_BYTES], uint32_t *member)
{
    struct key key;
    key_of_id(&key, KEY_RECOVERY_KEY, slice_of(public_key, MEMBER_KEY_BYTES));
    return store_get_u32(transaction, &key, member);
}

enum conclave_code recovery_wait_is_void(struct machine_context *context, uint64_t index,
                                         uint64_t until_ms, bool *is_void)
{
    struct restore_record restore = {0};
    enum conclave_code code = restore_load(context->transaction, &restore);
    *is_void = restore.index > index || context->head.time_ms > until_ms + LATE_MS;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Confirmations --- */

uint32_t recovery_find_officer(const struct recovery *recovery, uint32_t officer)
{
    uint32_t place = 0;
    while (place < recovery->count && recovery->confirmations[place].officer != officer) {
        place++;
    }
    return place;
}

uint32_t recovery_find_key(const struct recovery *recovery, const uint8_t key[MEMBER_KEY_BYTES])
{
    uint32_t place = 0;
    while (place < recovery->count &&
           memcmp(recovery->confirmations[place].key, key, MEMBER_KEY_BYTES) != 0) {
        place++;
    }
    return place;
}

void recovery_drop(struct recovery *recovery, uint32_t place)
{
    ASSERT(place < recovery->count);
    recovery->count--;
    memmove(&recovery->confirmations[place], &recovery->confirmations[place + 1],
            (recovery->count - place) * sizeof recovery->confirmations[0]);
}

void recovery_keep_key(struct recovery *recovery, uint32_t place)
{
    ASSERT(place < recovery->count);
    const struct recovery_confirmation kept = recovery->confirmations[place];
    for (uint32_t i = recovery->count; i-- > 0;) {
        if (memcmp(recovery->confirmations[i].key, kept.key, MEMBER_KEY_BYTES) != 0) {
            recovery_drop(recovery, i);
        }
    }
}

enum conclave_code recovery_stoppable_until(struct kv_transaction *transaction,
                                            const struct member *member, uint64_t now_ms,
                                            uint64_t *until_ms)
{
    struct recovery recovery;
    enum conclave_code code = recovery_load(transaction, member, now_ms, &recovery);
    *until_ms = code == CONCLAVE_OK && recovery.state == RECOVERY_GRANTED ? recovery.until_ms : 0;
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code recovery_may_confirm(struct kv_transaction *transaction,
                                        const struct member *officer, enum power power,
                                        uint64_t now_ms, bool *may)
{
    uint64_t until_ms = 0;
    enum conclave_code code =
        power_holds(transaction, officer, power, slice_of("", 0), now_ms, may);
    if (code == CONCLAVE_OK && *may) {
        code = recovery_stoppable_until(transaction, officer, now_ms, &until_ms);
    }
    *may = *may && until_ms == 0;
    return code;
}

enum conclave_code recovery_check_officer(struct machine_context *context, uint32_t number)
{
    struct member officer;
    uint64_t until_ms = 0;
    TRY(member_load(context->transaction, number, &officer));
    TRY(recovery_stoppable_until(context->transaction, &officer, context->head.time_ms, &until_ms));
    if (until_ms != 0) {
        return refuse(context, REFUSAL_RECOVERY_OFFICER_NEW, .member = officer.id,
                      .time = until_ms);
    }
    return CONCLAVE_OK;
}

static enum conclave_code load_rule(struct kv_transaction *transaction,
                                    const struct machine_head *head, const struct member *member,
                                    struct recovery_rule *rule)
{
    struct constitution constitution = {0};
    if (head->constitution == 0) {
        uint32_t others = head->active_chairs - (member_is_active_chair(member) ? 1 : 0);
        *rule = (struct recovery_rule){others < 2 ? 1 : DEFAULT_RECOVERY_OFFICERS,
                                       DEFAULT_RECOVERY_WAIT_MS};
        return CONCLAVE_OK;
    }
    enum conclave_code code = constitution_load(transaction, head->constitution, &constitution);
    *rule = (struct recovery_rule){constitution.recovery_officers, constitution.recovery_wait_ms};
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

enum conclave_code recovery_count(struct kv_transaction *transaction,
                                  const struct machine_head *head, const struct member *member,
                                  const struct recovery *recovery, uint64_t now_ms,
                                  struct recovery_count *count)
{
    uint32_t by_first[LIMIT_CONFIRMATIONS] = {0}; /* sums, at the first place of each key */
    *count = (struct recovery_count){0};
    TRY(load_rule(transaction, head, member, &count->rule));
    for (uint32_t i = 0; i < recovery->count; i++) {
        const struct recovery_confirmation *confirmation = &recovery->confirmations[i];
        struct member officer;
        TRY(member_load(transaction, confirmation->officer, &officer));
        TRY(recovery_may_confirm(transaction, &officer, POWER_RECOVER, now_ms, &count->counts[i]));
        uint32_t first = MUTANT(any_key_confirms) ? 0
                                                  : recovery_find_key(recovery, confirmation->key);
        by_first[first] += count->counts[i] ? 1 : 0;
        if (by_first[first] > count->confirmed) {
            count->leading = first;
            count->confirmed = by_first[first];
        }
    }
    return CONCLAVE_OK;
}
