/* The command trustee.add. See trustee/trustee.h. */
#include "common/schema/trustee.h"
#include "governance/roster/member_change.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/share.h"
#include "governance/trustee/trustee.h"

/* Returns whether the id begins with "trustee", or is "tr" and a number. */
static bool has_trustee_form(struct slice id)
{
    const struct slice word = slice_of_text("trustee");
    if (id.size >= word.size && memcmp(id.data, word.data, word.size) == 0) {
        return true;
    }
    bool is_short = id.size > 2 && memcmp(id.data, word.data, 2) == 0;
    for (size_t i = 2; is_short && i < id.size; i++) {
        is_short = id.data[i] >= '0' && id.data[i] <= '9';
    }
    return is_short;
}

static enum conclave_code check_new(struct machine_context *context, const struct command *command,
                                    const struct trustee_add_body *body, const struct key *share)
{
    struct member member = {.id = body->id};
    bool full;
    if (!has_trustee_form(body->id)) {
        return refuse(context, REFUSAL_TRUSTEE_ID_FORM, .member = body->id);
    }
    memcpy(member.public_key, body->key.data, MEMBER_KEY_BYTES);
    TRY(member_check_free(context, &member));
    TRY(share_is_full(context->transaction, share, LIMIT_TRUSTEES_ADDED, &full));
    return full ? refuse(context, REFUSAL_TRUSTEES_ADDED, .member = command->envelope->author,
                         .limit = LIMIT_TRUSTEES_ADDED)
                : CONCLAVE_OK;
}

enum conclave_code trustee_insert(struct machine_context *context, struct slice id,
                                  const uint8_t key[MEMBER_KEY_BYTES], uint32_t operator_member)
{
    struct member member = {
        .id = id, .name = id, .kind = MEMBER_SERVICE, .status = MEMBER_TRUSTEE, .weight = 1};
    struct member runs_it;
    memcpy(member.public_key, key, MEMBER_KEY_BYTES);
    TRY(member_insert(context, &member));
    TRY(trustee_add(context, member.number, operator_member));
    TRY(member_load(context->transaction, operator_member, &runs_it));
    const struct trustee_added_event event = {id, runs_it.id};
    return event_emit(context, "trustee.added", &event);
}

enum conclave_code trustee_apply_add(struct machine_context *context, const struct command *command)
{
    struct trustee_add_body body;
    struct key share;
    share_key(&share, SHARE_TRUSTEES, command->author);
    TRY(body_decode(context, command, &body));
    TRY(check_new(context, command, &body, &share));
    TRY(trustee_insert(context, body.id, body.key.data, command->author));
    return share_add(context, &share);
}
