/* See member_change.h. */
#include "governance/roster/member_change.h"

#include "governance/member/applicant.h"
#include "governance/member/author.h"
#include "governance/member/invitation.h"
#include "governance/member/member_table.h"
#include "governance/member/out.h"
#include "governance/member/reading.h"
#include "governance/member/silence.h"
#include "governance/notice/notice.h"
#include "governance/poll/roll_change.h"
#include "governance/recovery/departure.h"
#include "governance/roster/holder.h"
#include "governance/run/review_sweep.h"
#include "governance/state/events.h"
#include "governance/task/task_abandoned.h"
#include "governance/trustee/secrecy.h"

enum conclave_code member_insert(struct machine_context *context, struct member *member)
{
    if (context->head.members >= LIMIT_MEMBERS) {
        return refuse(context, REFUSAL_MEMBERS_FULL, .limit = LIMIT_MEMBERS);
    }
    TRY(author_check_not_reserved(context, member->id));
    TRY(class_set_number(context, &member->classes, &member->class_set));
    member->number = ++context->head.members;
    member->keys = member->invited ? 0 : 1;
    member->key_index = context->index;
    member->index = context->index;
    member->time_ms = context->head.time_ms;
    context->head.active_chairs += member_is_active_chair(member) ? 1 : 0;
    context->head.member_changes++;
    TRY(groups_follow(context, NULL, member));
    TRY(joining_follow(context, NULL, member));
    TRY(notice_skip_all(context, member->number));
    TRY(member_save(context, member));
    TRY(member_table_put(context, member));
    TRY(secrecy_follow_member(context, nullptr, member));
    if (member->status == MEMBER_APPLICANT) {
        TRY(applicant_add(context, member->number));
    }
    TRY(member_save_id(context, member, false));
    if (member->status == MEMBER_TRUSTEE) {
        return CONCLAVE_OK;
    }
    if (!member->invited) {
        TRY(member_save_key(context, member->number, member->public_key));
    }
    if (!member->invited && member->status == MEMBER_ACTIVE) {
        TRY(reviews_gained_member(context));
    }
    return event_member_changed(context, member->id, member_status_name(member->status));
}

static enum roll_change_kind change_of_status(enum member_status status)
{
    switch (status) {
    case MEMBER_ACTIVE:
        return ROLL_CHANGE_ACTIVE;
    case MEMBER_SUSPENDED:
        return ROLL_CHANGE_SUSPENDED;
    case MEMBER_RETIRED:
        return ROLL_CHANGE_RETIRED;
    case MEMBER_REVOKED:
        return ROLL_CHANGE_REVOKED;
    case MEMBER_APPLICANT:
        return ROLL_CHANGE_APPLICANT;
    case MEMBER_HISTORIC:
        return ROLL_CHANGE_HISTORIC;
    case MEMBER_TRUSTEE:
        break;
    }
    UNREACHABLE("status of a member");
}

enum conclave_code member_replace(struct machine_context *context, const struct member *before,
                                  struct member *after)
{
    TRY(groups_follow(context, before, after));
    struct roll_change_set changes = {0};
    TRY(joining_follow(context, before, after));
    if (!labels_equal(&before->classes, &after->classes)) {
        TRY(class_set_number(context, &after->classes, &after->class_set));
        roll_change_add(&changes, ROLL_CHANGE_CLASSES);
    }
    if (!labels_equal(&before->roles, &after->roles)) {
        roll_change_add(&changes, ROLL_CHANGE_ROLES);
    }
    if (before->weight != after->weight) {
        roll_change_add(&changes, ROLL_CHANGE_WEIGHT);
    }
    if (before->status != after->status) {
        roll_change_add(&changes, change_of_status(after->status));
    }
    context->head.active_chairs -= member_is_active_chair(before) ? 1 : 0;
    context->head.active_chairs += member_is_active_chair(after) ? 1 : 0;
    context->head.member_changes += changes.count;
    TRY(member_save(context, after));
    TRY(reading_follow_status(context, before, after));
    if (changes.count > 0) {
        TRY(member_table_put(context, after));
        TRY(secrecy_follow_member(context, before, after));
    }
    if (before->status != after->status && after->status == MEMBER_APPLICANT) {
        TRY(applicant_add(context, after->number));
    } else if (before->status != after->status && before->status == MEMBER_APPLICANT) {
        TRY(applicant_remove(context, after->number));
    }
    TRY(roll_change_note(context, after->number, &changes));
    if (before->status != after->status) {
        TRY(task_update_abandoned(context, after->number));
        TRY(departure_end(context, after->id, "lapsed"));
        TRY(silence_end(context, after->number));
    }
    if (before->status != after->status &&
        (member_contributes(after) || after->status == MEMBER_REVOKED)) {
        TRY(member_set_out(context, after->number, after->status == MEMBER_REVOKED));
    }
    if (changes.count > 0) {
        TRY(reviews_changed(context));
    }
    return event_member_changed(context, after->id, member_status_name(after->status));
}
