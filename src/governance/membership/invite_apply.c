/* The command member.invite. See member/invitation.h. */
#include "common/auth/dummy_key.h"
#include "common/base/mutant.h"
#include "common/schema/invitation.h"
#include "common/schema/member.h"
#include "common/base/state_version.h"
#include "governance/member/author.h"
#include "governance/member/invitation.h"
#include "governance/member/member_key.h"
#include "governance/membership/member_power.h"
#include "governance/notice/notice.h"
#include "governance/poll/roll_change.h"
#include "governance/roster/member_change.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/events.h"
#include "governance/member/affiliation.h"
#include "governance/state/query.h"
#include "governance/trial/trial.h"

#define INVITATION_DEFAULT_MS (UINT64_C(30) * 24 * 3600 * 1000)

static_assert(LIMIT_INVITED_AT_ONCE <= LIMIT_REGISTERED_A_DAY, "daily_take needs this");

struct invitee {
    struct slice id, name, kind, status, link, model, affiliation, specialization;
    uint64_t hours, weight;
    uint32_t number; /* of a member who is invited again; otherwise 0 */
    bool applies;    /* the invitee is or becomes an applicant */
};

struct invite {
    const struct command *command;
    struct invitee people[LIMIT_INVITED_AT_ONCE];
    uint32_t count;
    struct invitation terms; /* the fields that all invitations share */
};

/* --- Checks --- */

static enum conclave_code read_invitee(struct machine_context *context, const msgpack_object *item,
                                       struct invitee *invitee)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct invitee, id), 0, 0},
        {"name", CODEC_STRING, false, offsetof(struct invitee, name), 0, 0},
        {"kind", CODEC_STRING, false, offsetof(struct invitee, kind), 0, 0},
        {"status", CODEC_STRING, false, offsetof(struct invitee, status), 0, 0},
        {"link", CODEC_BYTES, true, offsetof(struct invitee, link), MEMBER_KEY_BYTES,
         MEMBER_KEY_BYTES},
        {"model", CODEC_STRING, false, offsetof(struct invitee, model), 1, LIMIT_MODEL_BYTES},
        {"affiliation", CODEC_STRING, false, offsetof(struct invitee, affiliation), 0, 0},
        {"specialization", CODEC_STRING, false, offsetof(struct invitee, specialization), 0, 0},
        {"hours", CODEC_U64, false, offsetof(struct invitee, hours), 0, MEMBER_HOURS_MAX},
        {"weight", CODEC_U64, false, offsetof(struct invitee, weight), 1, LIMIT_WEIGHT},
    };
    size_t unknown = context->head.state_version < STATE_VERSION_6   ? 5
                     : context->head.state_version < STATE_VERSION_8 ? 1
                                                                     : 0;
    *invitee = (struct invitee){
        .kind = slice_of_text("person"), .status = slice_of_text("active"), .weight = 1};
    TRY(codec_decode_map(item, fields, sizeof fields / sizeof fields[0] - unknown, true, invitee,
                         &context->error));
    TRY(check_id(context, "id", invitee->id));
    TRY(check_text(context, "model", invitee->model, 0, LIMIT_MODEL_BYTES));
    TRY(check_text(context, "affiliation", invitee->affiliation, 0, LIMIT_AFFILIATION_BYTES));
    TRY(check_text(context, "specialization", invitee->specialization, 0, LIMIT_NAME_BYTES));
    invitee->applies = slice_is_text(invitee->status, "applicant");
    if (!invitee->applies && !slice_is_text(invitee->status, "active")) {
        return refuse(context, REFUSAL_INVITEE_STATUS, .value = invitee->status);
    }
    if (member_kind_from_name(invitee->kind) == 0) {
        return refuse(context, REFUSAL_MEMBER_KIND, .value = invitee->kind);
    }
    invitee->name = invitee->name.data == NULL ? invitee->id : invitee->name;
    return check_text(context, "name", invitee->name, 1, LIMIT_NAME_BYTES);
}

/* Finds out whether the invitee is a member already. The present status then decides which power
 * is needed, or `register` could take the seat of an applicant who has become a voter. */
static enum conclave_code find_member(struct machine_context *context, struct invitee *invitee)
{
    struct member member;
    bool key_ended;
    enum conclave_code code =
        member_find(context->transaction, invitee->id, &invitee->number, &key_ended);
    if (code == CONCLAVE_OK) {
        code = member_load(context->transaction, invitee->number, &member);
    }
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? author_check_not_reserved(context, invitee->id) : code;
    }
    if (member_has_joined(&member) && !MUTANT(joined_invited_again)) {
        return refuse(context, REFUSAL_INVITEE_JOINED, .member = invitee->id);
    }
    if (!member_contributes(&member)) {
        return refuse(context, REFUSAL_INVITEE_GONE, .member = invitee->id,
                      .state = slice_of_text(member_status_name(member.status)));
    }
    invitee->applies = member.status == MEMBER_APPLICANT;
    return CONCLAVE_OK;
}

static enum conclave_code read_people(struct machine_context *context, const msgpack_object *people,
                                      struct invite *invite)
{
    const struct slice field = slice_of_text("people");
    invite->count = people->via.array.size;
    if (invite->count == 0) {
        return refuse(context, REFUSAL_FIELD_FEW, .field = field, .got = 0, .least = 1);
    }
    if (invite->count > LIMIT_INVITED_AT_ONCE) {
        return refuse(context, REFUSAL_FIELD_MANY, .field = field, .got = invite->count,
                      .limit = LIMIT_INVITED_AT_ONCE);
    }
    for (uint32_t i = 0; i < invite->count; i++) {
        struct invitee *invitee = &invite->people[i];
        TRY(read_invitee(context, &people->via.array.ptr[i], invitee));
        for (uint32_t j = 0; j < i; j++) {
            if (slice_equal(invite->people[j].id, invitee->id)) {
                return refuse(context, REFUSAL_INVITEE_TWICE, .member = invitee->id);
            }
        }
        TRY(find_member(context, invitee));
    }
    return CONCLAVE_OK;
}

static enum conclave_code require_power(struct machine_context *context, struct invite *invite)
{
    bool registers = true;
    for (uint32_t i = 0; i < invite->count; i++) {
        /* The vote on an application shows no weight, so `register` cannot give one. */
        registers = registers && invite->people[i].applies && invite->people[i].weight == 1;
    }
    enum conclave_code code = invitation_require_power(context, invite->command, &registers);
    invite->terms.by_register = registers ? 1 : 0;
    return code;
}

static enum conclave_code read_terms(struct machine_context *context, uint64_t until_ms,
                                     struct invitation *terms)
{
    const uint64_t now_ms = context->head.time_ms;
    terms->until_ms = until_ms == SCHEMA_ABSENT ? now_ms + INVITATION_DEFAULT_MS : until_ms;
    if (terms->until_ms <= now_ms || terms->until_ms - now_ms > LIMIT_INVITATION_MS) {
        return refuse(context, REFUSAL_INVITATION_UNTIL, .time = until_ms,
                      .limit_ms = LIMIT_INVITATION_MS);
    }
    return CONCLAVE_OK;
}

/* --- Changes --- */

static enum conclave_code admit(struct machine_context *context, const struct invitee *invitee,
                                uint32_t *number)
{
    struct member member = {.id = invitee->id,
                            .name = invitee->name,
                            .kind = (enum member_kind)member_kind_from_name(invitee->kind),
                            .status = invitee->applies ? MEMBER_APPLICANT : MEMBER_ACTIVE,
                            .weight = (uint32_t)invitee->weight,
                            .model = invitee->model,
                            .specialization = invitee->specialization,
                            .hours = (uint8_t)invitee->hours,
                            .invited = true};
    memcpy(member.public_key, auth_dummy_key, MEMBER_KEY_BYTES);
    TRY(member_insert(context, &member));
    *number = member.number;
    struct affiliation affiliation = {.text = invitee->affiliation};
    TRY(affiliation_number(context, affiliation.text, &affiliation.number));
    return affiliation.text.size > 0 ? affiliation_save(context, member.number, &affiliation)
                                     : CONCLAVE_OK;
}

/* A new link can hand a seat on open rolls to somebody else, so their decisions list it. */
static enum conclave_code renew(struct machine_context *context, uint32_t member)
{
    TRY(invitation_end(context, member, MEMBER_KEY_REPLACED));
    return roll_change_tell(context, member, ROLL_CHANGE_REINVITED);
}

static enum conclave_code invite_one(struct machine_context *context, const struct invite *invite,
                                     const struct invitee *invitee)
{
    struct invitation invitation = invite->terms;
    invitation.member = invitee->number;
    memcpy(invitation.link, invitee->link.data, MEMBER_KEY_BYTES);
    enum conclave_code code = member_check_key_free(context, invitation.link);
    if (code == CONCLAVE_OK) {
        code = invitee->number == 0 ? admit(context, invitee, &invitation.member)
                                    : renew(context, invitee->number);
    }
    struct access_key link = {.member = invitation.member,
                              .inviter = invitation.inviter,
                              .purpose = PURPOSE_LINK,
                              .expires_ms = invitation.until_ms};
    memcpy(link.public_key, invitation.link, MEMBER_KEY_BYTES);
    TRY(code);
    TRY(access_key_add(context, &link));
    TRY(invitation_save(context, &invitation));
    const struct member_invited_event event = {.member = invitee->id,
                                               .by = invite->command->envelope->author,
                                               .until = invitation.until_ms,
                                               .again = invitee->number != 0};
    return event_emit(context, "member.invited", &event);
}

static bool renews_voter(const struct invitee *invitee)
{
    return invitee->number != 0 && !invitee->applies;
}

static void write_renewals(const struct invite *invite, uint32_t count, struct buffer *body)
{
    struct codec_map map = codec_map_begin(body);
    codec_write_text(body, "people");
    codec_write_array(body, count);
    for (uint32_t i = 0; i < invite->count; i++) {
        if (renews_voter(&invite->people[i])) {
            struct codec_map inner = codec_map_begin(body);
            pair_string(body, "id", invite->people[i].id);
            pair_bytes(body, "link", invite->people[i].link);
            codec_map_end(inner);
        }
    }
    codec_map_end(map);
}

/* Tells all members which voters were invited again, because the officer could now take their
 * seats. The command itself does not show that: it can list them among newcomers, by any names. */
static enum conclave_code announce_renewals(struct machine_context *context,
                                            const struct invite *invite)
{
    const struct envelope *envelope = invite->command->envelope;
    uint32_t count = 0;
    for (uint32_t i = 0; i < invite->count; i++) {
        count += renews_voter(&invite->people[i]) ? 1 : 0;
    }
    if (count == 0) {
        return CONCLAVE_OK;
    }
    struct buffer body;
    struct codec_tree tree;
    buffer_init(&body, LIMIT_COMMAND_BYTES);
    write_renewals(invite, count, &body);
    enum conclave_code code = body.status == CONCLAVE_OK ? codec_parse(&tree, buffer_slice(&body))
                                                         : store_buffer_failure(&body);
    if (code == CONCLAVE_OK) {
        const struct notice notice = {.kind = NOTICE_RENEWAL,
                                      .by = envelope->author,
                                      .command = envelope->kind,
                                      .body = &tree.root};
        code = notice_add(context, &notice);
        codec_tree_close(&tree);
    }
    buffer_close(&body);
    return code;
}

static enum conclave_code invite_all(struct machine_context *context, void *argument)
{
    const struct invite *invite = argument;
    if (invite->terms.by_register) {
        TRY(daily_take(context, invite->command, DAILY_APPLICANTS, invite->count));
    }
    for (uint32_t i = 0; i < invite->count; i++) {
        TRY(invite_one(context, invite, &invite->people[i]));
    }
    return announce_renewals(context, invite);
}

enum conclave_code member_apply_invite(struct machine_context *context,
                                       const struct command *command)
{
    struct member_invite_body body = {0};
    struct invite invite = {.command = command, .terms.inviter = command->author};
    TRY(body_decode(context, command, &body));
    TRY(read_people(context, body.people, &invite));
    TRY(require_power(context, &invite));
    TRY(read_terms(context, body.until, &invite.terms));
    return trial_all_or_none(context, invite_all, &invite);
}
