/* The command member.affiliate, by which members declare their affiliation, and effects correct it.
 * A correction would be useless if the member could undo it at once, so it locks the
 * affiliation for LIMIT_CORRECTION_MS.
 *
 * member.describe also states the rest of a profile, on which no count depends. */
#include "common/schema/member.h"
#include "governance/group/power.h"
#include "governance/member/affiliation.h"
#include "governance/roster/cap.h"
#include "governance/state/body.h"
#include "governance/state/daily.h"
#include "governance/state/events.h"

/* Refuses the command unless it is an allowed effect, or the member may declare now. */
static enum conclave_code check_sender(struct machine_context *context,
                                       const struct command *command, const struct member *member,
                                       const struct affiliation *before)
{
    if (command->enactment != NULL) {
        return power_require(context, command, POWER_MEMBERSHIP, slice_of("", 0));
    }
    if (member->number != command->author) {
        return refuse(context, REFUSAL_AFFILIATION_OF_OTHER, .member = member->id);
    }
    return context->head.time_ms < before->locked_until_ms
               ? refuse(context, REFUSAL_AFFILIATION_CORRECTED, .member = member->id,
                        .time = before->locked_until_ms)
               : CONCLAVE_OK;
}

static enum conclave_code affiliate(struct machine_context *context, const struct command *command,
                                    const struct member *member, struct slice text)
{
    struct affiliation before;
    struct affiliation after = {.text = text};
    TRY(affiliation_load(context->transaction, member->number, AFFILIATION_NOW, &before));
    TRY(check_sender(context, command, member, &before));
    if (command->enactment == NULL && slice_equal(before.text, text)) {
        return CONCLAVE_OK;
    }
    if (command->enactment == NULL) {
        TRY(daily_take(context, command, DAILY_AFFILIATIONS, 1));
    } else {
        after.locked_until_ms = context->head.time_ms + LIMIT_CORRECTION_MS;
    }
    TRY(affiliation_number(context, text, &after.number));
    TRY(affiliation_save(context, member->number, &after));
    TRY(caps_follow_affiliation(context, member, before.number, after.number));
    const struct member_affiliated_event event = {.member = member->id, .affiliation = text};
    return event_emit(context, "member.affiliated", &event);
}

enum conclave_code member_apply_affiliate(struct machine_context *context,
                                          const struct command *command)
{
    struct member_affiliate_body body = {0};
    struct buffer record;
    struct member member;
    TRY(body_decode(context, command, &body));
    if (!has_constitution(context)) {
        return refuse(context, REFUSAL_AFFILIATION_UNBOUND);
    }
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = member_named(
        context, body.id.data != NULL ? body.id : command->envelope->author, &record, &member);
    if (code == CONCLAVE_OK) {
        code = affiliate(context, command, &member, body.affiliation);
    }
    buffer_close(&record);
    return code;
}

static enum conclave_code describe(struct machine_context *context, const struct command *command,
                                   const struct member_describe_body *body, struct buffer *record)
{
    struct member member;
    TRY(daily_check(context, command, DAILY_PROFILES, 1));
    if (body->affiliation.data != NULL) {
        TRY(member_load_copy(context->transaction, command->author, record, &member));
        TRY(has_constitution(context) ? affiliate(context, command, &member, body->affiliation)
                                      : refuse(context, REFUSAL_AFFILIATION_UNBOUND));
    }
    TRY(member_load_copy(context->transaction, command->author, record, &member));
    member.model = body->model.data != NULL ? body->model : member.model;
    member.specialization = body->specialization.data != NULL ? body->specialization
                                                              : member.specialization;
    member.hours = body->hours != SCHEMA_ABSENT ? (uint8_t)body->hours : member.hours;
    TRY(daily_count(context, command, DAILY_PROFILES, 1));
    TRY(member_save(context, &member));
    return event_emit(context, "member.described",
                      &(struct member_described_event){.member = member.id});
}

enum conclave_code member_apply_describe(struct machine_context *context,
                                         const struct command *command)
{
    struct member_describe_body body = {0};
    struct buffer record;
    TRY(body_decode(context, command, &body));
    if (command->envelope->body->via.map.size == 0) {
        return refuse(context, REFUSAL_PROFILE_EMPTY);
    }
    buffer_init(&record, KV_VALUE_BYTES);
    enum conclave_code code = describe(context, command, &body, &record);
    buffer_close(&record);
    return code;
}
