/* See invitation.h. */
#include "governance/member/invitation.h"

#include "common/schema/invitation.h"
#include "governance/state/events.h"

#define INVITATION_VERSION 1u
#define JOINING_VERSION    1u

/* The name follows these fields. */
#define INVITATION(FIELD)  \
    FIELD(U32, inviter)    \
    FIELD(BYTES, link)     \
    FIELD(U64, until_ms)   \
    FIELD(U8, by_register) \
    FIELD(U8, waits)       \
    FIELD(BYTES, device)
RECORD_FUNCTIONS(invitation, INVITATION)

#define JOINING(FIELD)     \
    FIELD(U8, confirm)     \
    FIELD(U32, invited)    \
    FIELD(U32, active)     \
    FIELD(U32, applicants) \
    FIELD(U32, off_by)     \
    FIELD(U32, off_members)
RECORD_FUNCTIONS(joining, JOINING)

/* --- The cluster's record --- */

enum conclave_code joining_load(struct kv_transaction *transaction, struct joining *joining)
{
    struct key key;
    struct slice value;
    *joining = (struct joining){0};
    key_begin(&key, KEY_JOINING);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return joining_unpack(value, JOINING_VERSION, joining);
}

static enum conclave_code joining_save(struct machine_context *context,
                                       const struct joining *joining)
{
    struct key key;
    struct buffer *record = record_begin(context, JOINING_VERSION);
    joining_encode(record, joining);
    key_begin(&key, KEY_JOINING);
    return store_put(context->transaction, &key, record);
}

enum conclave_code joining_set_confirm(struct machine_context *context, bool confirm,
                                       uint32_t chair)
{
    const struct joining_changed_event event = {.confirm_joins = confirm};
    struct joining joining;
    TRY(joining_load(context->transaction, &joining));
    bool is_second_chair = joining.off_by != 0 && joining.off_by != chair;
    if ((joining.confirm != 0) == confirm && !is_second_chair) {
        return CONCLAVE_OK;
    }
    joining.off_by = joining.confirm && context->head.active_chairs > 1 ? chair : 0;
    joining.off_members = context->head.members;
    joining.confirm = confirm ? 1 : 0;
    TRY(joining_save(context, &joining));
    return event_emit(context, "joining.changed", &event);
}

/* Returns whether the member has this status, and was invited but has not joined. */
static bool is_invitee(const struct member *member, enum member_status status)
{
    return member != NULL && member->invited && !member_has_joined(member) &&
           member->status == status;
}

enum conclave_code joining_follow(struct machine_context *context, const struct member *before,
                                  const struct member *after)
{
    int active = is_invitee(after, MEMBER_ACTIVE) - is_invitee(before, MEMBER_ACTIVE);
    int applicants = is_invitee(after, MEMBER_APPLICANT) - is_invitee(before, MEMBER_APPLICANT);
    if (active == 0 && applicants == 0) {
        return CONCLAVE_OK;
    }
    struct joining joining;
    TRY(joining_load(context->transaction, &joining));
    joining.active += (uint32_t)active;
    joining.applicants += (uint32_t)applicants;
    return joining_save(context, &joining);
}

static enum conclave_code count_invited(struct machine_context *context, bool one_more)
{
    struct joining joining;
    TRY(joining_load(context->transaction, &joining));
    joining.invited = one_more ? joining.invited + 1 : joining.invited - 1;
    return joining_save(context, &joining);
}

/* --- Invitations --- */

enum conclave_code invitation_load(struct kv_transaction *transaction, uint32_t member,
                                   struct invitation *invitation)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_INVITATION, member);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    invitation_decode(&decoder, invitation);
    struct slice name = decode_slice(&decoder);
    if (!decoder_done(&decoder) || version != INVITATION_VERSION ||
        name.size > sizeof invitation->name) {
        return CONCLAVE_CORRUPT;
    }
    invitation->member = member;
    invitation->name_size = name.size;
    memcpy(invitation->name, name.data, name.size);
    return CONCLAVE_OK;
}

enum conclave_code invitation_save(struct machine_context *context,
                                   const struct invitation *invitation)
{
    struct key key;
    struct key waiting;
    bool known;
    key_of_u32(&key, KEY_INVITATION, invitation->member);
    key_of_u32(&waiting, KEY_JOIN_WAITING, invitation->member);
    TRY(store_has(context->transaction, &key, &known));
    if (!known) {
        TRY(count_invited(context, true));
    }
    if (invitation->waits) {
        TRY(store_put_empty(context->transaction, &waiting));
    }
    struct buffer *record = record_begin(context, INVITATION_VERSION);
    invitation_encode(record, invitation);
    encode_slice(record, slice_of(invitation->name, invitation->name_size));
    return store_put(context->transaction, &key, record);
}

static enum conclave_code end_key(struct machine_context *context,
                                  const uint8_t public_key[MEMBER_KEY_BYTES],
                                  enum member_key_end how)
{
    struct access_key key;
    enum conclave_code code = access_key_load(context->transaction, public_key, &key);
    if (code == CONCLAVE_OK && key.ended == MEMBER_KEY_IN_FORCE) {
        return access_key_end(context, &key, how);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code; /* member.confirm took the record */
}

enum conclave_code invitation_end(struct machine_context *context, uint32_t member,
                                  enum member_key_end how)
{
    struct invitation invitation;
    struct key key;
    enum conclave_code code = invitation_load(context->transaction, member, &invitation);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    TRY(end_key(context, invitation.waits ? invitation.device : invitation.link, how));
    if (invitation.waits) {
        key_of_u32(&key, KEY_JOIN_WAITING, member);
        TRY(store_remove(context->transaction, &key));
    }
    key_of_u32(&key, KEY_INVITATION, member);
    TRY(store_remove(context->transaction, &key));
    return count_invited(context, false);
}
