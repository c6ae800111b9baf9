/* The officers' commands member.recover and recovery.withdraw, and the timer that ends the wait.
 * See recovery/recovery.h. */
#include "common/base/mutant.h"
#include "common/schema/recovery.h"
#include "governance/member/member_key.h"
#include "governance/member/subscription.h"
#include "governance/membership/member_key_apply.h"
#include "governance/poll/roll_change.h"
#include "governance/recovery/recovery.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/timer.h"

static const struct slice NOBODY = {(const uint8_t *)"", 0};

static enum conclave_code count_now(struct machine_context *context, const struct member *member,
                                    const struct recovery *recovery, struct recovery_count *count)
{
    return recovery_count(context->transaction, &context->head, member, recovery,
                          context->head.time_ms, count);
}

/* Begins the wait for the leading key, or begins it again. */
static enum conclave_code begin_wait(struct machine_context *context, const struct member *member,
                                     struct recovery *recovery, const struct recovery_count *count,
                                     struct slice by)
{
    recovery_keep_key(recovery, count->leading);
    TRY(recovery_enter(context, member, recovery, RECOVERY_WAITING,
                       MUTANT(recovery_without_wait) ? 1 : count->rule.wait_ms));
    TRY(recovery_save(context, member, recovery));
    return recovery_emit(context, member, "waiting", recovery->confirmations[0].key, by,
                         recovery->until_ms);
}

static enum conclave_code lapse(struct machine_context *context, const struct member *member,
                                const struct recovery *recovery, const uint8_t *key)
{
    TRY(recovery_remove(context, member, recovery));
    return recovery_emit(context, member, "lapsed", key, NOBODY, 0);
}

/* Saves a recovery whose confirmations have changed, and tells of the change. */
static enum conclave_code save_change(struct machine_context *context, const struct member *member,
                                      struct recovery *recovery, const char *change,
                                      const uint8_t *key, struct slice by)
{
    if (recovery->state == RECOVERY_CONFIRMING) {
        recovery->until_ms = recovery->confirmations[recovery->count - 1].time_ms +
                             RECOVERY_CONFIRMATION_MS;
    }
    TRY(recovery_save(context, member, recovery));
    return recovery_emit(context, member, change, key, by, recovery->until_ms);
}

/* --- member.recover --- */

static enum conclave_code check_people(struct machine_context *context,
                                       const struct command *command, const struct member *member)
{
    if (member->number == command->author) {
        return refuse(context, REFUSAL_RECOVERY_OWN);
    }
    if (!recovery_is_possible(member)) {
        return refuse(context, REFUSAL_RECOVERY_STATUS, .member = member->id,
                      .state = slice_of_text(member_status_name(member->status)));
    }
    return recovery_check_officer(context, command->author);
}

/* Makes room for the officer's confirmation, in place of an earlier one of another key. Writes
 * nothing. */
static enum conclave_code make_room(struct machine_context *context, uint32_t officer,
                                    const struct member *member, struct slice key,
                                    struct recovery *recovery)
{
    if (recovery->state > RECOVERY_WAITING) {
        return refuse(context, REFUSAL_RECOVERY_RECENT, .member = member->id,
                      .state = slice_of_text(recovery_state_name(recovery->state)),
                      .time = recovery->until_ms);
    }
    if (recovery->state == RECOVERY_WAITING && recovery_find_key(recovery, key.data) != 0) {
        return refuse(context, REFUSAL_RECOVERY_OTHER_KEY, .member = member->id,
                      .time = recovery->until_ms);
    }
    uint32_t own = recovery_find_officer(recovery, officer);
    if (own < recovery->count) {
        if (memcmp(recovery->confirmations[own].key, key.data, MEMBER_KEY_BYTES) == 0) {
            return refuse(context, REFUSAL_RECOVERY_CONFIRMED, .member = member->id);
        }
        recovery_drop(recovery, own);
    }
    return recovery->count == LIMIT_CONFIRMATIONS
               ? refuse(context, REFUSAL_RECOVERY_FULL, .member = member->id,
                        .limit = LIMIT_CONFIRMATIONS)
               : CONCLAVE_OK;
}

/* The key must be free, or reserved for this member and never used. */
static enum conclave_code check_key(struct machine_context *context, const struct member *member,
                                    const struct member_recover_body *body)
{
    struct access_key facts;
    uint32_t reserved_for = 0;
    TRY(member_key_check_holder(context, member->id, body->key, body->proof));
    enum conclave_code code =
        recovery_key_member(context->transaction, body->key.data, &reserved_for);
    if (code == CONCLAVE_OK && reserved_for == member->number) {
        code = member_key_facts(context->transaction, body->key.data, &facts);
        if (code == CONCLAVE_NOT_FOUND) {
            return CONCLAVE_OK;
        }
    }
    return store_failed(code) ? code : member_check_key_free(context, body->key.data);
}

/* Otherwise whoever may register an applicant could claim the key, and so block the recovery. */
static enum conclave_code reserve_key(struct machine_context *context, uint32_t member,
                                      struct slice public_key)
{
    struct key key;
    key_of_id(&key, KEY_RECOVERY_KEY, public_key);
    TRY(store_put_u32(context->transaction, &key, member));
    return member_save_key(context, member, public_key.data);
}

static enum conclave_code confirm(struct machine_context *context, const struct command *command,
                                  const struct member *member,
                                  const struct member_recover_body *body)
{
    const struct slice by = command->envelope->author;
    const uint64_t now_ms = context->head.time_ms;
    struct recovery recovery;
    struct recovery_count count;
    enum conclave_code code = recovery_load(context->transaction, member, now_ms, &recovery);
    if (code == CONCLAVE_NOT_FOUND) {
        recovery = (struct recovery){
            .state = RECOVERY_CONFIRMING, .index = context->index, .since_ms = now_ms};
        code = CONCLAVE_OK;
    }
    TRY(code);
    TRY(check_key(context, member, body));
    TRY(make_room(context, command->author, member, body->key, &recovery));
    TRY(daily_take(context, command, DAILY_CONFIRMED, 1));
    struct recovery_confirmation *added = &recovery.confirmations[recovery.count++];
    *added = (struct recovery_confirmation){.officer = command->author, .time_ms = now_ms};
    memcpy(added->key, body->key.data, sizeof added->key);
    memcpy(added->proof, body->proof.data, sizeof added->proof);
    TRY(reserve_key(context, member->number, body->key));
    TRY(save_change(context, member, &recovery, "confirmed", body->key.data, by));
    TRY(count_now(context, member, &recovery, &count));
    return recovery.state == RECOVERY_CONFIRMING && count.confirmed >= count.rule.officers
               ? begin_wait(context, member, &recovery, &count, by)
               : CONCLAVE_OK;
}

enum conclave_code member_apply_recover(struct machine_context *context,
                                        const struct command *command)
{
    struct member_recover_body body = {0};
    struct buffer record;
    struct member member;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = body_decode(context, command, &body);
    code = code == CONCLAVE_OK ? member_named(context, body.id, &record, &member) : code;
    code = code == CONCLAVE_OK ? check_people(context, command, &member) : code;
    code = code == CONCLAVE_OK ? confirm(context, command, &member, &body) : code;
    buffer_close(&record);
    return code;
}

/* --- recovery.withdraw --- */

static enum conclave_code withdraw(struct machine_context *context, const struct command *command,
                                   const struct member *member)
{
    const struct slice by = command->envelope->author;
    struct recovery recovery = {0};
    struct recovery_count count;
    enum conclave_code code =
        recovery_load(context->transaction, member, context->head.time_ms, &recovery);
    if (store_failed(code)) {
        return code;
    }
    uint32_t own = recovery_find_officer(&recovery, command->author);
    if (code != CONCLAVE_OK || recovery.state > RECOVERY_WAITING || own == recovery.count) {
        return refuse(context, REFUSAL_RECOVERY_NOT_CONFIRMED, .member = member->id);
    }
    const struct recovery_confirmation withdrawn = recovery.confirmations[own];
    recovery_drop(&recovery, own);
    TRY(count_now(context, member, &recovery, &count));
    if (recovery.state == RECOVERY_WAITING ? count.confirmed >= count.rule.officers
                                           : recovery.count > 0) {
        return save_change(context, member, &recovery, "withdrawn", withdrawn.key, by);
    }
    TRY(recovery_emit(context, member, "withdrawn", withdrawn.key, by, 0));
    return lapse(context, member, &recovery, withdrawn.key);
}

enum conclave_code recovery_apply_withdraw(struct machine_context *context,
                                           const struct command *command)
{
    struct recovery_withdraw_body body = {0};
    struct buffer record;
    struct member member;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = body_decode(context, command, &body);
    code = code == CONCLAVE_OK ? member_named(context, body.id, &record, &member) : code;
    code = code == CONCLAVE_OK ? withdraw(context, command, &member) : code;
    buffer_close(&record);
    return code;
}

/* --- The end of the wait --- */

/* Adds the key. The record follows, because recovery_guard would keep the oldest of 16 keys from
 * making room. That key can still stop the recovery. */
static enum conclave_code grant(struct machine_context *context, const struct member *member,
                                const struct member_keys *keys, struct recovery *recovery)
{
    const uint8_t *key = recovery->confirmations[0].key;
    TRY(recovery_enter(context, member, recovery, RECOVERY_GRANTED, RECOVERY_AFTERWARDS_MS));
    if (keys->count == LIMIT_KEYS_IN_FORCE) {
        TRY(recovery_keep_stopper(context, member->number,
                                  slice_of(keys->items[0].public_key, MEMBER_KEY_BYTES),
                                  recovery->until_ms));
    }
    TRY(member_device_add(context, member->number, slice_of(key, MEMBER_KEY_BYTES), NOBODY));
    if (context->head.state_version >= STATE_VERSION_8) {
        TRY(subscription_end(context, member->number));
    }
    TRY(recovery_save(context, member, recovery));
    TRY(roll_change_tell(context, member->number, ROLL_CHANGE_RECOVERED));
    return recovery_emit(context, member, "granted", key, NOBODY, recovery->until_ms);
}

static enum conclave_code end_wait(struct machine_context *context, const struct member *member,
                                   struct recovery *recovery)
{
    const uint8_t *key = recovery->confirmations[0].key;
    struct recovery_count count;
    struct member_keys keys;
    bool is_void = false;
    TRY(recovery_wait_is_void(context, recovery->index, recovery->until_ms, &is_void));
    TRY(count_now(context, member, recovery, &count));
    TRY(member_keys_load(context->transaction, member, &keys));
    bool too_few = count.confirmed < count.rule.officers && !MUTANT(recalled_officers_count);
    if (too_few || !recovery_is_possible(member)) {
        return lapse(context, member, recovery, key);
    }
    return is_void ? begin_wait(context, member, recovery, &count, NOBODY)
                   : grant(context, member, &keys, recovery);
}

enum conclave_code recovery_timer(struct machine_context *context, uint32_t number)
{
    struct buffer record;
    struct member member;
    struct recovery recovery;
    if (number == 0 || number > context->head.members) {
        return CONCLAVE_OK;
    }
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = member_load_copy(context->transaction, number, &record, &member);
    if (code == CONCLAVE_OK) {
        code = recovery_load(context->transaction, &member, context->head.time_ms, &recovery);
    }
    /* cppcheck-suppress uninitvar ; loaded if the code is OK */
    if (code == CONCLAVE_OK && recovery.state == RECOVERY_WAITING &&
        context->head.time_ms > recovery.until_ms) {
        timer_add_load(context, 1);
        code = end_wait(context, &member, &recovery);
    }
    buffer_close(&record);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
