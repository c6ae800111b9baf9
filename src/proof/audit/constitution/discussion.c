/* See discussion.h. */
#include "proof/audit/constitution/discussion.h"

#include "common/base/numbers.h"
#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/constitution.h"
#include "proof/audit/constitution/floor.h"
#include "proof/audit/core.h"
#include "proof/audit/run.h"

#define REWRITE_MS 600000u /* for the authors of amendments that another one has outdated */

enum conclave_code audit_concern_raise(const struct audit_action *action,
                                       struct audit_comment *concern)
{
    struct audit_rights *rights = action->rights;
    const struct audit_person *author = rights->people->all[concern->author];
    struct audit_labels *held = &concern->groups;
    if (rights->constitution == NULL) {
        return CONCLAVE_OK;
    }
    paged_free(rights->heap, held->items);
    *held = (struct audit_labels){
        .items = paged_allocate(rights->heap, author->groups.count + 1u, sizeof *held->items)};
    if (held->items == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    for (uint32_t i = 0; i <= author->groups.count; i++) {
        const char *name = i < author->groups.count ? author->groups.items[i] : AUDIT_MEMBERS;
        if (audit_groups_include(&rights->constitution->groups, slice_of_text(name), author,
                                 action->time_ms)) {
            memcpy(held->items[held->count++], name, strlen(name) + 1);
        }
    }
    return CONCLAVE_OK;
}

static const msgpack_object *groups_that_block(const struct audit_workflow_run *run)
{
    return run->file == NULL ? NULL : value_get(run->step.map, "concerns");
}

static bool belongs_to(const struct audit_comment *concern, const msgpack_object *groups)
{
    for (uint32_t i = 0; i < value_names(groups); i++) {
        if (audit_labels_have(&concern->groups, "", value_name(groups, i))) {
            return true;
        }
    }
    return false;
}

void audit_concern_resolve(const struct audit_action *action, const struct audit_comment *concern)
{
    const msgpack_object *groups = groups_that_block(&concern->concerned->run);
    if (value_names(groups) == 0 || belongs_to(concern, groups)) {
        (void)audit_discussion_stir(action->rights, concern->concerned, action->time_ms);
    }
}

bool audit_discussion_is_blocked(const struct audit_rights *rights,
                                 const struct audit_authorship *proposal)
{
    const msgpack_object *groups = groups_that_block(&proposal->run);
    if (value_names(groups) == 0 || proposal->concerns == 0) {
        return proposal->concerns > 0;
    }
    for (size_t number = proposal->last_concern; number > 0;) {
        const struct audit_comment *concern = &rights->comments[number - 1];
        if (audit_comment_is_open(concern) && belongs_to(concern, groups)) {
            return true;
        }
        number = concern->earlier_concern;
    }
    return false;
}

/* Keeps the discussion open for `for_ms`, but not past its deadline. Returns false if the deadline
 * has passed, or if `for_ms` is 0. */
static bool keep_open(struct audit_rights *rights, struct audit_workflow_run *run, uint64_t now_ms,
                      uint64_t for_ms)
{
    uint64_t deadline_ms = audit_step_due_ms(run);
    if (run->state != AUDIT_RUN_ACTIVE || run->awaits_meeting || for_ms == 0 ||
        now_ms > deadline_ms) {
        return false;
    }
    uint64_t until_ms = for_ms < deadline_ms - now_ms ? now_ms + for_ms : deadline_ms;
    if (until_ms > audit_step_least_ms(run)) {
        run->quiet_ms = until_ms;
        deadlines_set(&rights->deadlines, &run->timer, until_ms);
    }
    return true;
}

bool audit_discussion_stir(struct audit_rights *rights, struct audit_authorship *proposal,
                           uint64_t now_ms)
{
    struct audit_workflow_run *run = &proposal->run;
    return run->file != NULL &&
           keep_open(rights, run, now_ms, value_u64(value_get(run->step.map, "quiet"), 0));
}

void audit_discussion_amended(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_rights *rights = &audit->rights;
    const uint64_t now_ms = audit->times.now_ms;
    if (audit_floor_of(proposal) != NULL && audit_attached_has_queued_amendment(audit, proposal)) {
        (void)keep_open(rights, &proposal->run, now_ms, REWRITE_MS);
        proposal->debate.rewrite_ms = now_ms + REWRITE_MS;
    }
    proposal->debate.amended_ms = now_ms;
    if (!audit_discussion_stir(rights, proposal, now_ms)) {
        (void)keep_open(rights, &proposal->run, now_ms, proposal->run.step.at_least_ms);
    }
}

uint64_t audit_discussion_vote_ms(const struct audit *audit,
                                  const struct audit_authorship *proposal)
{
    const struct audit_workflow_run *run = &proposal->run;
    const uint64_t amended_ms = proposal->debate.amended_ms;
    const uint64_t least_ms = audit_step_least_ms(run);
    bool is_rewrite = least_ms == amended_ms + REWRITE_MS;
    if (audit->links.rules >= AUDIT_RULES_BALLOTS) { /* also an earlier one, or one that was cut */
        is_rewrite = least_ms == proposal->debate.rewrite_ms ||
                     (least_ms == audit_step_due_ms(run) && least_ms <= amended_ms + REWRITE_MS);
    }
    if (audit->links.rules < AUDIT_RULES_FAILURES || !is_rewrite ||
        audit_attached_has_returned_amendment(audit, proposal)) {
        return least_ms;
    }
    const uint64_t usual_ms = amended_ms +
                              value_u64(value_get(run->step.map, "quiet"), run->step.at_least_ms);
    return usual_ms < least_ms ? usual_ms : least_ms;
}

static void resume(struct audit *audit, struct audit_authorship *election, uint64_t from_ms)
{
    struct audit_workflow_run *run = &election->run;
    const uint64_t now_ms = audit->times.now_ms;
    if (run->state != AUDIT_RUN_ACTIVE || run->step.kind != AUDIT_STEP_DISCUSSION || run->late ||
        run->awaits_meeting || audit_step_due_ms(run) < from_ms) {
        return;
    }
    const bool has_moved = run->period.added_ms > 0 || run->least_period.added_ms > 0;
    const uint64_t lost_ms = now_ms - from_ms;
    uint64_t moved_ms = (has_moved ? audit_step_least_ms(run) : audit_step_wait_ms(run)) + lost_ms;
    uint64_t end_ms = moved_ms > now_ms + DAY_MS ? moved_ms : now_ms + DAY_MS;
    if (has_moved) { /* by an outage */
        uint64_t due_ms = audit_step_due_ms(run) + lost_ms;
        run->moved_due_ms = due_ms > end_ms ? due_ms : end_ms;
        run->held_ms = end_ms;
    } else {
        uint64_t since_ms = end_ms - run->step.at_least_ms;
        run->since_ms = since_ms < now_ms ? since_ms : now_ms;
        run->moved_due_ms = run->held_ms = 0;
    }
    (void)audit_discussion_stir(&audit->rights, election, now_ms);
    audit_run_set_timer(audit, election);
}

void audit_nominations_resume(struct audit *audit, uint64_t from_ms)
{
    for (struct audit_group *group = audit->constitution.groups.first; group != NULL;
         group = group->next) {
        if (group->election != NULL) {
            struct slice id = slice_of_text(group->election->id);
            resume(audit, audit_authorship_find(&audit->rights, id), from_ms);
        }
    }
}
