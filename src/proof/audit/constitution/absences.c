/* Follows holders who become inactive by pausing or by missing votes
 * (docs/reference/CONSTITUTION.md, "Inactive holders"). See constitution.h. */
#include "proof/audit/core.h"
#include "proof/audit/roll.h"

enum conclave_code audit_absences_apply(struct audit_case *command, struct audit_group *group)
{
    struct audit *audit = command->audit;
    struct audit_person *person = command->author;
    bool pauses = slice_is_text(command->envelope->kind, "group.pause");
    if (!group->pause || !audit_group_has_place(group, person) ||
        pauses != audit_group_has(group, person)) {
        return audit_break(audit, AUDIT_INVARIANT_CAUSE,
                           "\"%s\" %s the group \"%s\", which its rules did not allow", person->id,
                           pauses ? "paused in" : "returned to", group->name);
    }
    audit_touch(audit, person);
    return pauses ? audit_group_pause(&audit->constitution.groups, group, person)
                  : audit_group_join(&audit->constitution.groups, group, person);
}

static bool is_too_long(const struct audit_group *group, const struct audit_holder_absence *absence)
{
    return !absence->inactive && group->inactive_after > 0 &&
           absence->missed >= group->inactive_after &&
           absence->until_ms >= absence->from_ms + LIMIT_ABSENCE_LEAST_MS;
}

static enum conclave_code count_holder(struct audit *audit, const struct audit_poll *poll,
                                       struct audit_group *group, uint32_t member)
{
    struct audit_voter voter;
    struct audit_ballot ballot;
    enum conclave_code code = audit_roll_voter(&audit->polls, poll, member, &voter);
    if (code != CONCLAVE_OK || !audit_group_has(group, audit->people.all[member])) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    code = poll->hidden != NULL ? audit_hidden_find(audit, poll, member)
                                : audit_roll_ballot(&audit->polls, poll, member, &ballot);
    if (code == CONCLAVE_OK) {
        audit_absence_clear(group, member);
    }
    uint64_t closed_ms = poll->hidden != NULL ? poll->hidden->closed_ms : poll->closed_ms;
    bool ran_full_time = closed_ms > poll->closes_ms &&
                         closed_ms <= poll->closes_ms + AUDIT_OUTAGE_MS && poll->outages == 0;
    if (code != CONCLAVE_NOT_FOUND || !ran_full_time) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct audit_holder_absence *absence =
        audit_absence_make(&audit->constitution.groups, group, member);
    if (absence == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    if (absence->missed++ == 0 || poll->opened_ms < absence->from_ms) {
        absence->from_ms = poll->opened_ms;
    }
    absence->until_ms = poll->closes_ms > absence->until_ms ? poll->closes_ms : absence->until_ms;
    if (is_too_long(group, absence)) {
        group->absences_due = audit->constitution.file;
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_absences_count(struct audit *audit, const struct audit_poll *poll)
{
    struct audit_groups *groups = &audit->constitution.groups;
    enum conclave_code code = CONCLAVE_OK;
    if (poll->straw || poll->state != AUDIT_POLL_CLOSED ||
        strcmp(poll->questions[0].outcome, "not_opened") == 0) {
        return CONCLAVE_OK;
    }
    for (uint32_t i = 0; i < poll->groups.count; i++) {
        struct audit_group *group = audit_groups_find(groups, slice_of_text(poll->groups.items[i]));
        if (group == NULL || group->inactive_after == 0) {
            continue;
        }
        audit_group_tidy(groups, group);
        for (size_t j = 0; code == CONCLAVE_OK && j < group->joined_count; j++) {
            code = count_holder(audit, poll, group, group->joined[j]);
        }
    }
    return code;
}

enum conclave_code audit_absences_follow(struct audit *audit, const struct audit_event *event)
{
    struct audit_groups *groups = &audit->constitution.groups;
    struct audit_group *group = audit_groups_find(groups, slice_of_text(event->subject));
    struct audit_person *person = audit_people_find(&audit->people, slice_of_text(event->member));
    const struct audit_holder_absence *absence =
        group == NULL ? NULL : audit_absence_find(group, person->number);
    if (absence == NULL || !is_too_long(group, absence)) {
        return audit_break(audit, AUDIT_INVARIANT_CAUSE,
                           "\"%s\" was made inactive in the group \"%s\" without having missed "
                           "enough votes for long enough",
                           event->member, event->subject);
    }
    TRY(audit_group_pause(groups, group, person));
    const struct audit_notice notice = {.kind = "absence", .by = person->id};
    return audit_expect_notice(audit, notice);
}

enum conclave_code audit_absences_check(struct audit *audit)
{
    for (struct audit_group *group = audit->constitution.groups.first;
         group != NULL && audit_is_at_rest(audit); group = group->next) {
        /* If the file has changed since the vote, `inactive_after` may have changed too. */
        bool is_due = group->absences_due == audit->constitution.file;
        group->absences_due = NULL;
        for (size_t i = 0; is_due && i < group->absence_count; i++) {
            if (is_too_long(group, &group->absences[i])) {
                return audit_break(
                    audit, AUDIT_INVARIANT_CAUSE,
                    "\"%s\" has missed too many votes, and is still active in the group \"%s\"",
                    audit->people.all[group->absences[i].member]->id, group->name);
            }
        }
    }
    return CONCLAVE_OK;
}
