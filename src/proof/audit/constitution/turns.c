/* Checks that amendments take turns (docs/reference/CONSTITUTION.md). See constitution.h. */
#include "proof/audit/core.h"

static bool carries_file(const struct audit_authorship *proposal)
{
    bool carries = false;
    for (uint32_t i = 0; proposal != NULL && i < value_count(proposal->effects); i++) {
        carries |= value_get(value_item(proposal->effects, i), "constitution.apply") != NULL;
    }
    return carries;
}

static bool has_turn(const struct audit_authorship *proposal)
{
    return carries_file(proposal) && proposal->accepted_by == NULL &&
           (proposal->run.poll != NULL || proposal->run.voted);
}

/* Returns an amendment that has waited for its vote since before the entry `index`, and whose
 * author has not been served since. Returns NULL if there is none. */
static const struct audit_authorship *find_passed_over(const struct audit *audit, uint64_t index)
{
    for (const struct audit_authorship *each = audit->rights.first_proposal; each != NULL;
         each = each->next) {
        const struct audit_workflow_run *run = &each->run;
        paged_enforce_limit(audit->people.heap);
        if (run->state == AUDIT_RUN_ACTIVE && run->step.kind == AUDIT_STEP_VOTE && !run->stuck &&
            each->attachment.main == NULL && each->attachment.step_index < index &&
            carries_file(each) && audit->people.all[each->author]->served_index < index) {
            return each;
        }
    }
    return NULL;
}

enum conclave_code audit_turns_vote(struct audit *audit, struct audit_authorship *proposal)
{
    struct audit_person *author = audit->people.all[proposal->author];
    const struct audit_authorship *last = audit->constitution.amendment;
    bool may_keep_turn = proposal->run.had_poll && proposal->run.call == 1;
    proposal->run.had_poll = true;
    author->served_index = audit->summary.last_index;
    if (audit->links.rules < AUDIT_RULES_LIFE || !carries_file(proposal)) {
        return CONCLAVE_OK;
    }
    audit->constitution.amendment = proposal;
    if (may_keep_turn) { /* votes from before the upgrade can share the turn */
        return CONCLAVE_OK;
    }
    bool is_taken = last != proposal && has_turn(last);
    const struct audit_authorship *due = is_taken ? last
                                                  : find_passed_over(audit, author->turn_index);
    author->turn_index = author->served_index;
    return due == NULL
               ? CONCLAVE_OK
               : audit_break(audit, AUDIT_INVARIANT_STEPS,
                             "the vote on \"%s\" opened during the turn of the amendment \"%s\"",
                             proposal->id, due->id);
}

void audit_turns_leave(struct audit *audit, const struct audit_authorship *proposal)
{
    if (proposal->run.step.kind == AUDIT_STEP_ENACT &&
        audit_file_amends(audit_steps_track(proposal))) {
        audit->people.all[proposal->author]->served_index = audit->summary.last_index;
    }
}

enum conclave_code audit_turns_by_hand(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct audit_authorship *last = audit->constitution.amendment;
    for (struct audit_authorship *each = audit->rights.first_proposal; each != NULL;
         each = each->next) {
        paged_enforce_limit(audit->people.heap);
        if (each->run.poll != NULL && each->run.passed == NULL &&
            audit_file_amends(audit_steps_track(each)) &&
            audit_part_find(audit, AUDIT_EVENT_STUCK, each->id) != NULL) {
            return audit_managers_cancel(command, each);
        }
    }
    return has_turn(last)
               ? audit_break(audit, AUDIT_INVARIANT_AMENDABLE,
                             "the file was replaced during the turn of the amendment \"%s\"",
                             last->id)
               : CONCLAVE_OK;
}
