/* The commands that access keys sign, member.join, member.sign-in and member.dispute, and the
 * confirmation of a join. command.c has checked that the key `by` signed, and is the author's. */
#include "common/base/mutant.h"
#include "common/schema/invitation.h"
#include "governance/group/group.h"
#include "governance/group/power.h"
#include "governance/member/invitation.h"
#include "governance/member/member_key.h"
#include "governance/membership/member_key_apply.h"
#include "governance/membership/member_power.h"
#include "governance/notice/notice.h"
#include "governance/poll/roll_change.h"
#include "governance/recovery/recovery_keys.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/query.h"

/* A command with the access key that signed it, and its author. */
struct entrance {
    const struct command *command;
    struct access_key by;
    struct member member;
    struct buffer record; /* owns the slices of `member` */
};

static enum conclave_code refuse_purpose(struct machine_context *context,
                                         const struct command *command)
{
    return refuse(context, REFUSAL_SIGNER_PURPOSE, .kind = command->envelope->kind);
}

/* Loads the signer, which must be a link if `by_link`, and a passkey or a code otherwise. The
 * caller closes `record`, also after an error. */
static enum conclave_code entrance_open(struct machine_context *context,
                                        const struct command *command, struct slice by,
                                        bool by_link, struct entrance *entrance)
{
    *entrance = (struct entrance){.command = command};
    buffer_init(&entrance->record, KV_VALUE_BYTES);
    enum conclave_code code = access_key_load(context->transaction, by.data, &entrance->by);
    if (store_failed(code)) {
        return code;
    }
    /* Another member's access key is the author's device key, if member.replace-keys took it. */
    bool is_own = entrance->by.member == command->author || MUTANT(foreign_access_key_accepted);
    if (code != CONCLAVE_OK || !is_own || entrance->by.purpose == PURPOSE_DEVICE ||
        (entrance->by.purpose == PURPOSE_LINK) != by_link) {
        return refuse_purpose(context, command);
    }
    return member_load_copy(context->transaction, command->author, &entrance->record,
                            &entrance->member);
}

static enum conclave_code refuse_status(struct machine_context *context,
                                        const struct member *member)
{
    return refuse(context, REFUSAL_INVITEE_GONE, .member = member->id,
                  .state = slice_of_text(member_status_name(member->status)));
}

/* Checks that the signer may add this device key. Spare keys work for the same statuses as
 * member.add-key. */
static enum conclave_code check_entrance(struct machine_context *context,
                                         const struct entrance *entrance, struct slice key,
                                         struct slice proof)
{
    const struct member *member = &entrance->member;
    bool may_be_late = false;
    if (entrance->by.inviter != 0 && !entrance->by.disputed &&
        entrance->by.ended == MEMBER_KEY_IN_FORCE) {
        TRY(invitation_left_to_recover(context->transaction, context->head.state_version, member,
                                       &may_be_late));
    }
    if (!may_be_late && !MUTANT(ended_access_key_accepted)) {
        TRY(access_key_check_valid(context, &entrance->by));
    }
    role_set allowed = entrance->by.inviter != 0 ? ROLES_CONTRIBUTORS : ROLES_KEY_HOLDERS;
    return (member_roles(member, true) & allowed) == 0
               ? refuse_status(context, member)
               : member_key_check_new(context, entrance->command, member, key, proof);
}

/* --- member.sign-in --- */

/* Finds the device key that the signer hands over. Sets `key->number` to 0 if the signer hands over
 * no key, or if that key has ended already. */
static enum conclave_code find_handed_over(struct machine_context *context,
                                           const struct entrance *entrance, struct member_key *key)
{
    struct member member;
    struct member_keys keys;
    key->number = 0;
    if (entrance->by.replaces == 0) {
        return CONCLAVE_OK;
    }
    TRY(member_load(context->transaction, entrance->member.number, &member));
    TRY(member_keys_load(context->transaction, &member, &keys));
    for (uint32_t i = 0; i < keys.count; i++) {
        if (keys.items[i].number == entrance->by.replaces) {
            *key = keys.items[i];
        }
    }
    return CONCLAVE_OK;
}

/* Adds the device key, and ends the key that the signer hands over. */
static enum conclave_code add_device(struct machine_context *context,
                                     const struct entrance *entrance, struct slice key,
                                     struct slice device)
{
    struct member_key old;
    TRY(find_handed_over(context, entrance, &old));
    if (old.number != 0) {
        TRY(recovery_guard(context, &entrance->member, old.from_index));
    }
    TRY(member_device_add(context, entrance->member.number, key, device));
    /* The old key may just have ended, to make room for the new key. */
    TRY(find_handed_over(context, entrance, &old));
    return old.number != 0 ? member_key_remove(context, entrance->member.number,
                                               slice_of(old.public_key, MEMBER_KEY_BYTES),
                                               MEMBER_KEY_REPLACED, slice_of_text(""))
                           : CONCLAVE_OK;
}

static enum conclave_code sign_in(struct machine_context *context, struct entrance *entrance,
                                  struct slice key, struct slice device)
{
    const struct member_signed_in_event event = {
        .member = entrance->member.id,
        .key = key,
        .purpose = slice_of_text(key_purpose_name(entrance->by.purpose))};
    TRY(add_device(context, entrance, key, device));
    if (entrance->by.purpose == PURPOSE_LINK && entrance->by.ended == MEMBER_KEY_IN_FORCE) {
        TRY(access_key_end(context, &entrance->by, MEMBER_KEY_USED));
    }
    TRY(member_key_count(context, entrance->command));
    return event_emit(context, "member.signed-in", &event);
}

enum conclave_code member_apply_sign_in(struct machine_context *context,
                                        const struct command *command)
{
    struct member_sign_in_body body = {0};
    struct entrance entrance;
    TRY(body_decode(context, command, &body));
    enum conclave_code code = entrance_open(context, command, body.by, false, &entrance);
    if (code == CONCLAVE_OK) {
        code = check_entrance(context, &entrance, body.key, body.proof);
    }
    if (code == CONCLAVE_OK) {
        code = sign_in(context, &entrance, body.key, body.device);
    }
    buffer_close(&entrance.record);
    return code;
}

/* --- member.join --- */

static enum conclave_code emit_joined(struct machine_context *context, const struct member *member,
                                      struct slice key, bool waits)
{
    const struct member_joined_event event = {.member = member->id, .key = key, .waits = waits};
    return event_emit(context, "member.joined", &event);
}

/* Gives an invited member the first device key, and the corrected name unless that is empty. */
static enum conclave_code complete(struct machine_context *context, const struct member *before,
                                   struct slice key, struct slice device, struct slice name)
{
    struct member after = *before;
    after.name = name;
    if (name.size > 0) {
        TRY(member_save(context, &after));
    }
    TRY(member_device_add(context, before->number, key, device));
    return emit_joined(context, before, key, false);
}

static enum conclave_code holds_office(struct kv_transaction *transaction,
                                       const struct labels *labels, bool *holds)
{
    for (uint32_t i = 0; !*holds && i < labels->count; i++) {
        TRY(group_is_office(transaction, labels->items[i], holds));
    }
    return CONCLAVE_OK;
}

/* member/invitation.h gives the reasons. */
static enum conclave_code must_wait(struct machine_context *context, const struct member *member,
                                    const struct invitation *invitation, bool *waits)
{
    struct joining joining;
    enum conclave_code code = joining_load(context->transaction, &joining);
    *waits = joining.confirm || context->head.time_ms > invitation->until_ms ||
             (joining_needs_second_chair(&joining, &context->head) &&
              member->number <= joining.off_members) ||
             (invitation->by_register && member->status != MEMBER_APPLICANT);
    if (code != CONCLAVE_OK || MUTANT(office_joins_at_once)) {
        return code;
    }
    /* An applicant may have labels from before the constitution, but they give no office. */
    if (member_may_hold(member)) {
        TRY(holds_office(context->transaction, &member->classes, waits));
        TRY(holds_office(context->transaction, &member->roles, waits));
    }
    return !*waits ? groups_await(context->transaction, member->number, waits) : CONCLAVE_OK;
}

static enum conclave_code begin_wait(struct machine_context *context, const struct member *member,
                                     struct invitation *invitation,
                                     const struct member_join_body *body)
{
    struct access_key device = {
        .member = member->number, .inviter = invitation->inviter, .purpose = PURPOSE_DEVICE};
    memcpy(device.public_key, body->key.data, MEMBER_KEY_BYTES);
    access_key_set_name(&device, body->device);
    invitation->waits = 1;
    memcpy(invitation->device, body->key.data, MEMBER_KEY_BYTES);
    invitation->name_size = body->name.size;
    if (body->name.size > 0) {
        memcpy(invitation->name, body->name.data, body->name.size);
    }
    TRY(access_key_add(context, &device));
    TRY(invitation_save(context, invitation));
    return emit_joined(context, member, body->key, true);
}

static enum conclave_code join(struct machine_context *context, struct entrance *entrance,
                               const struct member_join_body *body, bool *waits)
{
    const struct member *member = &entrance->member;
    struct invitation invitation;
    enum conclave_code code = invitation_load(context->transaction, member->number, &invitation);
    if (code == CONCLAVE_OK) {
        code = must_wait(context, member, &invitation, waits);
    }
    if (code == CONCLAVE_OK) {
        code = access_key_end(context, &entrance->by, MEMBER_KEY_USED);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    return *waits ? begin_wait(context, member, &invitation, body)
                  : complete(context, member, body->key, body->device, body->name);
}

enum conclave_code member_apply_join(struct machine_context *context, const struct command *command)
{
    struct member_join_body body = {0};
    struct entrance entrance;
    bool waits = false;
    TRY(body_decode(context, command, &body));
    enum conclave_code code = entrance_open(context, command, body.by, true, &entrance);
    if (code == CONCLAVE_OK) {
        code = check_entrance(context, &entrance, body.key, body.proof);
    }
    if (code == CONCLAVE_OK) {
        code = member_has_joined(&entrance.member)
                   ? sign_in(context, &entrance, body.key, body.device)
                   : join(context, &entrance, &body, &waits);
    }
    if (code == CONCLAVE_OK) {
        struct codec_map map = codec_map_begin(&context->result);
        pair_bool(&context->result, "waits", waits);
        codec_map_end(map);
    }
    buffer_close(&entrance.record);
    return code;
}

/* --- member.confirm --- */

static enum conclave_code check_confirmer(struct machine_context *context,
                                          const struct command *command,
                                          const struct member *member, struct slice key,
                                          struct invitation *invitation)
{
    bool registers = member->status == MEMBER_APPLICANT;
    bool recovers;
    TRY(invitation_left_to_recover(context->transaction, context->head.state_version, member,
                                   &recovers));
    TRY(recovers ? power_require(context, command, POWER_RECOVER, slice_of("", 0))
                 : invitation_require_power(context, command, &registers));
    enum conclave_code code = invitation_load(context->transaction, member->number, invitation);
    if (store_failed(code)) {
        return code;
    }
    if (code != CONCLAVE_OK || !invitation->waits ||
        memcmp(invitation->device, key.data, MEMBER_KEY_BYTES) != 0) {
        return refuse(context, REFUSAL_JOIN_NOT_WAITING, .member = member->id);
    }
    if (invitation->inviter == command->author && !MUTANT(inviter_confirms)) {
        return refuse(context, REFUSAL_JOIN_OWN_INVITATION, .member = member->id);
    }
    return member_contributes(member) ? CONCLAVE_OK : refuse_status(context, member);
}

static enum conclave_code confirm(struct machine_context *context, const struct command *command,
                                  const struct member *member, struct slice key)
{
    struct invitation invitation = {0};
    struct access_key device;
    struct key place;
    TRY(check_confirmer(context, command, member, key, &invitation));
    enum conclave_code code = access_key_load(context->transaction, key.data, &device);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    key_of_id(&place, KEY_ACCESS_KEY, key); /* it becomes an ordinary device key */
    TRY(store_remove(context->transaction, &place));
    return complete(context, member, key, slice_of(device.name, device.name_size),
                    slice_of(invitation.name, invitation.name_size));
}

enum conclave_code member_apply_confirm(struct machine_context *context,
                                        const struct command *command)
{
    struct member_confirm_body body = {0};
    struct buffer record;
    struct member member;
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = body_decode(context, command, &body);
    if (code == CONCLAVE_OK) {
        code = member_named(context, body.id, &record, &member);
    }
    if (code == CONCLAVE_OK) {
        code = confirm(context, command, &member, body.key);
    }
    buffer_close(&record);
    return code;
}

/* --- member.dispute --- */

static enum conclave_code check_dispute(struct machine_context *context,
                                        const struct entrance *entrance)
{
    const struct access_key *link = &entrance->by;
    if (link->inviter == 0) {
        return refuse_purpose(context, entrance->command); /* its owner removes the key instead */
    }
    if (entrance->member.status == MEMBER_REVOKED) {
        return refuse_status(context, &entrance->member);
    }
    if (link->ended == MEMBER_KEY_IN_FORCE &&
        !access_key_has_expired(link, context->head.time_ms)) {
        return refuse(context, REFUSAL_LINK_UNUSED);
    }
    return link->disputed ? refuse(context, REFUSAL_LINK_DISPUTED_ALREADY) : CONCLAVE_OK;
}

/* Tells all members, once before the join and once after it. An inviter can make any number of
 * links, and `register` any number of applicants, so more notices could bury all others. */
static enum conclave_code mark_disputed(struct machine_context *context, struct member *member)
{
    const struct notice notice = {.kind = NOTICE_DISPUTE, .by = member->id};
    member->disputed = true;
    TRY(member_save(context, member));
    if (member->status == MEMBER_APPLICANT) {
        return CONCLAVE_OK;
    }
    TRY(roll_change_tell(context, member->number, ROLL_CHANGE_DISPUTED));
    return notice_add(context, &notice);
}

static enum conclave_code dispute(struct machine_context *context, struct entrance *entrance)
{
    TRY(check_dispute(context, entrance));
    entrance->by.disputed = 1;
    TRY(access_key_save(context, &entrance->by));
    if (!entrance->member.disputed) {
        TRY(mark_disputed(context, &entrance->member));
    }
    return CONCLAVE_OK;
}

enum conclave_code member_apply_dispute(struct machine_context *context,
                                        const struct command *command)
{
    const struct member_disputed_event event = {.member = command->envelope->author};
    struct member_dispute_body body = {0};
    struct entrance entrance;
    TRY(body_decode(context, command, &body));
    enum conclave_code code = entrance_open(context, command, body.by, true, &entrance);
    if (code == CONCLAVE_OK) {
        code = dispute(context, &entrance);
    }
    buffer_close(&entrance.record);
    return code == CONCLAVE_OK ? event_emit(context, "member.disputed", &event) : code;
}
