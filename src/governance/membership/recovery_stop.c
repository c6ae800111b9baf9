/* The command member.stop, and member.replace-keys, by which a vote overrules it. See
 * recovery/recovery.h. */
#include "common/base/mutant.h"
#include "common/schema/recovery.h"
#include "governance/group/power.h"
#include "governance/membership/member_key_apply.h"
#include "governance/notice/notice.h"
#include "governance/poll/roll_change.h"
#include "governance/recovery/recovery.h"
#include "governance/state/body.h"

/* --- Ending keys --- */

/* The keys in force of a member. */
struct all_keys {
    struct member_keys devices;
    struct spare_keys spares;
};

static enum conclave_code load_keys(struct kv_transaction *transaction, const struct member *member,
                                    struct all_keys *keys)
{
    TRY(member_keys_load(transaction, member, &keys->devices));
    return spare_keys_load(transaction, member->number, &keys->spares);
}

static enum conclave_code end_key(struct machine_context *context, uint32_t member,
                                  const uint8_t key[MEMBER_KEY_BYTES], struct slice reason)
{
    return member_key_remove(context, member, slice_of(key, MEMBER_KEY_BYTES), MEMBER_KEY_REMOVED,
                             reason);
}

static enum conclave_code end_spares(struct machine_context *context, uint32_t member,
                                     const struct spare_keys *spares, uint64_t from_index)
{
    for (uint32_t i = 0; i < spares->count; i++) {
        if (spares->items[i].from_index >= from_index) {
            TRY(end_key(context, member, spares->items[i].public_key, slice_of_text("")));
        }
    }
    return CONCLAVE_OK;
}

/* --- member.stop --- */

/* Sets `may` to whether the key is one that stops, and was added before the entry `before`. */
static enum conclave_code may_stop(struct machine_context *context, uint32_t member,
                                   const struct all_keys *keys, struct slice by, uint64_t before,
                                   bool *may)
{
    uint32_t device = member_keys_find(&keys->devices, by.data);
    if (device < keys->devices.count) {
        *may = keys->devices.items[device].from_index < before;
        return CONCLAVE_OK;
    }
    for (uint32_t i = 0; i < keys->spares.count; i++) {
        const struct access_key *spare = &keys->spares.items[i];
        if (memcmp(spare->public_key, by.data, MEMBER_KEY_BYTES) == 0) {
            *may = spare->purpose != PURPOSE_LINK && spare->from_index < before;
            return CONCLAVE_OK;
        }
    }
    *may = true;
    return MUTANT(any_ended_key_stops) ? CONCLAVE_OK
                                       : recovery_is_stopper(context, member, by, may);
}

static enum conclave_code end_newer(struct machine_context *context, uint32_t member,
                                    const struct all_keys *keys, uint64_t from_index)
{
    enum conclave_code code = end_spares(context, member, &keys->spares, from_index);
    for (uint32_t i = 0; code == CONCLAVE_OK && i < keys->devices.count; i++) {
        if (keys->devices.items[i].from_index >= from_index) {
            code = end_key(context, member, keys->devices.items[i].public_key,
                           slice_of_text("the recovery was stopped"));
        }
    }
    /* An older device key remains, so nothing here is refused. */
    return code == CONCLAVE_OK || store_failed(code) ? code : CONCLAVE_CORRUPT;
}

static enum conclave_code stop(struct machine_context *context, const struct command *command,
                               const struct member *member, struct slice by)
{
    struct recovery recovery = {0};
    struct all_keys keys;
    bool may = false;
    enum conclave_code code =
        recovery_load(context->transaction, member, context->head.time_ms, &recovery);
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && recovery.state == RECOVERY_STOPPED)) {
        return refuse(context, REFUSAL_RECOVERY_NONE, .member = member->id);
    }
    const uint64_t newer_from = recovery.state == RECOVERY_GRANTED ? recovery.index : UINT64_MAX;
    TRY(code);
    TRY(load_keys(context->transaction, member, &keys));
    /* The older device keys can all have ended after the 30 days, before cluster.time brought those
     * days back. A stop would then leave no key. */
    if (keys.devices.count > 0 && keys.devices.items[0].from_index >= newer_from) {
        return refuse(context, REFUSAL_RECOVERY_NONE, .member = member->id);
    }
    TRY(may_stop(context, member->number, &keys, by, newer_from, &may));
    if (!may) {
        return refuse(context, REFUSAL_RECOVERY_KEY_CANNOT_STOP, .member = member->id);
    }
    TRY(end_newer(context, member->number, &keys, newer_from));
    recovery_keep_key(&recovery, 0);
    TRY(recovery_enter(context, member, &recovery, RECOVERY_STOPPED, RECOVERY_AFTERWARDS_MS));
    TRY(recovery_save(context, member, &recovery));
    TRY(notice_add_act(context, command->envelope));
    return recovery_emit(context, member, "stopped", recovery.confirmations[0].key, member->id,
                         recovery.until_ms);
}

enum conclave_code member_apply_stop(struct machine_context *context, const struct command *command)
{
    struct member_stop_body body = {0};
    struct buffer record;
    struct member member;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = body_decode(context, command, &body);
    if (code == CONCLAVE_OK) {
        code = member_load_copy(context->transaction, command->author, &record, &member);
    }
    code = code == CONCLAVE_OK ? stop(context, command, &member, body.by) : code;
    buffer_close(&record);
    return code;
}

/* --- member.replace-keys --- */

static enum conclave_code forget_recovery(struct machine_context *context,
                                          const struct member *member)
{
    struct key stoppers;
    struct recovery recovery;
    enum conclave_code code =
        recovery_load(context->transaction, member, context->head.time_ms, &recovery);
    code = code == CONCLAVE_OK ? recovery_remove(context, member, &recovery) : code;
    key_of_u32(&stoppers, KEY_RECOVERY_STOP, member->number);
    return store_failed(code) ? code : store_remove_prefix(context->transaction, &stoppers);
}

/* Adds the new key before it ends the last old one, because a member cannot be without keys. */
static enum conclave_code replace_devices(struct machine_context *context, uint32_t member,
                                          const struct member_keys *devices,
                                          const struct member_replace_keys_body *body)
{
    const struct slice reason = body->reason.size > 0 ? body->reason : slice_of_text("");
    const uint32_t kept = member_keys_find(devices, body->key.data);
    const uint32_t last = kept < devices->count ? kept : 0;
    for (uint32_t i = 0; i < devices->count; i++) {
        if (i != last) {
            TRY(end_key(context, member, devices->items[i].public_key, reason));
        }
    }
    if (kept < devices->count) {
        return CONCLAVE_OK;
    }
    TRY(member_device_add(context, member, body->key, slice_of_text("")));
    return devices->count > 0 ? end_key(context, member, devices->items[last].public_key, reason)
                              : CONCLAVE_OK;
}

/* The key need not be free. It is public from the submission on, so a thief could otherwise make
 * the vote fail, by adding the key to the member and removing it again. */
static enum conclave_code replace(struct machine_context *context, const struct member *member,
                                  const struct member_replace_keys_body *body)
{
    struct all_keys keys;
    if (!recovery_is_possible(member)) {
        return refuse(context, REFUSAL_RECOVERY_STATUS, .member = member->id,
                      .state = slice_of_text(member_status_name(member->status)));
    }
    TRY(member_key_check_holder(context, member->id, body->key, body->proof));
    TRY(load_keys(context->transaction, member, &keys));
    TRY(forget_recovery(context, member));
    TRY(end_spares(context, member->number, &keys.spares, 0));
    TRY(replace_devices(context, member->number, &keys.devices, body));
    TRY(roll_change_tell(context, member->number, ROLL_CHANGE_RECOVERED));
    return recovery_emit(context, member, "replaced", body->key.data, slice_of_text(""), 0);
}

enum conclave_code member_apply_replace_keys(struct machine_context *context,
                                             const struct command *command)
{
    struct member_replace_keys_body body = {0};
    TRY(body_decode(context, command, &body));
    if (command->enactment == NULL) {
        return refuse(context, REFUSAL_RECOVERY_ONLY_BY_VOTE, .member = body.id);
    }
    struct buffer record;
    struct member member;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = power_require(context, command, POWER_RECOVER, slice_of("", 0));
    code = code == CONCLAVE_OK ? member_named(context, body.id, &record, &member) : code;
    code = code == CONCLAVE_OK ? replace(context, &member, &body) : code;
    buffer_close(&record);
    return code;
}
