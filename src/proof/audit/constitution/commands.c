/* Checks and records the accepted commands and the effects of a cluster with a constitution. See
 * constitution.h. */
#include "proof/audit/constitution/attached.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/constitution/floor.h"
#include "proof/audit/core.h"
#include "proof/audit/replaced.h"
#include "proof/audit/roll.h"
#include "proof/audit/trustees.h"
#include "proof/audit/recovery.h"

/* Turns an objection in command->error into the audit's fault. */
static enum conclave_code conclude(struct audit_case *command, enum conclave_code code,
                                   enum audit_invariant invariant)
{
    if (code == CONCLAVE_OK || audit_is_failure(code) || command->audit->fault.found) {
        return code;
    }
    return audit_break(command->audit,
                       command->enacted != NULL ? AUDIT_INVARIANT_EFFECTS : invariant, "%s",
                       command->error.text);
}

/* --- Ballots --- */

static enum conclave_code cast(struct audit_case *command)
{
    struct audit *audit = command->audit;
    struct audit_voter voter;
    enum conclave_code code = audit_record_command(command);
    if (code != CONCLAVE_BAD_REQUEST) {
        return code;
    }
    const struct audit_poll *poll = audit_polls_find(&audit->polls, case_bytes(command, "poll"));
    return poll != NULL && audit_roll_voter(&audit->polls, poll, command->author->number, &voter) ==
                               CONCLAVE_NOT_FOUND
               ? conclude(command, code, AUDIT_INVARIANT_ROLL)
               : audit_fault_of(command, command->error.text);
}

/* --- Proposals --- */

static enum conclave_code apply_to_proposal(struct audit_case *command)
{
    struct audit *audit = command->audit;
    struct audit_authorship *proposal =
        audit_authorship_find(&audit->rights, case_bytes(command, "id"));
    ASSERT(proposal != NULL); /* audit_rights_apply has found or added it */
    if (audit_enact_is_due(audit, proposal)) {
        return audit_break(audit, AUDIT_INVARIANT_CAUSE,
                           "a %.*s of \"%s\" was accepted, but it came too late",
                           SHOWN(command->envelope->kind), proposal->id);
    }
    if (case_is(command, "proposal.submit") || case_is(command, "proposal.revise")) {
        proposal->revised_index = audit->summary.last_index;
        TRY(audit_replaced_apply(&audit->links, command->envelope));
        return audit_place_revision(command, proposal);
    }
    if (case_is(command, "proposal.withdraw")) {
        if (proposal->run.state != AUDIT_RUN_NONE) {
            audit_steps_turn(audit, proposal, AUDIT_TURN_WITHDRAW);
        }
        return audit_attached_check_unlocked(audit, proposal, true);
    }
    if (case_is(command, "proposal.share") || case_is(command, "proposal.decline")) {
        return CONCLAVE_OK;
    }
    if (case_is(command, "proposal.join")) {
        TRY(audit_place_check_owner(audit, proposal, audit_steps_track(proposal), command->author));
        return conclude(command, audit_reviews_apply(command), AUDIT_INVARIANT_STEPS);
    }
    if (!case_is(command, "proposal.review") && !case_is(command, "proposal.transfer")) {
        return audit_managers_apply(command, proposal);
    }
    /* The review of a qualified option only sponsors it. */
    bool reviews = case_is(command, "proposal.review");
    if (reviews) {
        TRY(audit_option_review(command, proposal));
    }
    if (!reviews || !audit_attached_is_qualified(proposal)) {
        TRY(conclude(command, audit_reviews_apply(command), AUDIT_INVARIANT_STEPS));
    }
    return case_is(command, "proposal.transfer")
               ? audit_place_check_owner(audit, proposal, audit_steps_track(proposal),
                                         audit->people.all[proposal->author])
               : CONCLAVE_OK;
}

/* --- All commands --- */

/* Returns true for an effect that ends a straw poll or a key which has ended already. */
static bool has_reached_aim(const struct audit_case *command)
{
    const struct audit *audit = command->audit;
    if (command->enacted != NULL &&
        (case_is(command, "poll.close") || case_is(command, "poll.cancel"))) {
        const struct audit_poll *poll = audit_polls_find(&audit->polls, case_bytes(command, "id"));
        return poll != NULL &&
               (poll->state != AUDIT_POLL_OPEN || audit->times.now_ms > poll->closes_ms ||
                audit_poll_is_paused(poll));
    }
    if (command->enacted != NULL && case_is(command, "member.remove-key")) {
        const struct audit_person *owner =
            case_bytes(command, "id").size == 0
                ? command->author
                : audit_people_find(&audit->people, case_bytes(command, "id"));
        if (owner == NULL || case_bytes(command, "key").size != AUDIT_KEY_BYTES) {
            return false;
        }
        const struct audit_access *spare = audit_people_access(owner, case_bytes(command, "key"));
        return !audit_people_has_key(owner, case_bytes(command, "key").data) &&
               (spare == NULL || spare->ended);
    }
    return false;
}

static enum conclave_code record(struct audit_case *command)
{
    struct slice kind = command->envelope->kind;
    codec_error_set(&command->error, "an accepted %.*s does not fit what was before it",
                    SHOWN(kind));
    if (audit_kind_begins(kind, "proposal.")) {
        return apply_to_proposal(command);
    }
    if (audit_kind_begins(kind, "group.") || audit_changes_member(kind)) {
        return audit_holders_apply(command);
    }
    if (audit_floor_is_command(kind)) {
        return audit_floor_apply(command);
    }
    if (case_is(command, "member.affiliate")) {
        return audit_caps_affiliate(command);
    }
    if (case_is(command, "member.describe") &&
        value_get(command->envelope->body, "affiliation") != NULL) {
        TRY(audit_caps_affiliate(command));
    }
    if (case_is(command, "poll.open")) {
        return audit_votes_open_straw(command);
    }
    return has_reached_aim(command) ? CONCLAVE_OK : audit_record_command(command);
}

/* Checks what follows from the command: the end of a step, and the notice of a manager's act. */
static enum conclave_code follow_up(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct audit_authorship *managed = audit->rights.managed;
    TRY(audit_steps_relieve(audit, audit->rights.relieved, command->envelope->kind));
    if (managed == NULL) {
        return CONCLAVE_OK;
    }
    return audit_expect_notice(audit, (struct audit_notice){.kind = "manager",
                                                            .by = command->author->id,
                                                            .proposal = managed->id,
                                                            .command = command->envelope->kind});
}

static enum conclave_code check_and_apply(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct audit_action action = audit_case_action(command);
    audit->rights.relieved = NULL;
    audit->rights.managed = NULL;
    TRY(audit_powers_check(command));
    if (command->enacted != NULL) {
        TRY(audit_trustees_guard(&action));
    }
    if (audit_kind_begins(command->envelope->kind, "proposal.")) {
        TRY(audit_option_check_command(command));
    }
    if (case_is(command, "poll.extend")) {
        TRY(audit_floor_check_extension(command));
    }
    /* A straw poll names no proposal, which audit_votes_open_straw checks. */
    if (!case_is(command, "poll.open")) {
        TRY(command->enacted != NULL
                ? audit_action_apply(&action)
                : audit_rights_apply(&audit->rights, command->author, audit->times.now_ms,
                                     command->envelope, &command->error));
    }
    TRY(record(command));
    return follow_up(command);
}

enum conclave_code audit_bound_command(struct audit_case *command)
{
    if (command->enacted == NULL && case_is(command, "ballot.cast")) {
        TRY(cast(command));
    } else {
        TRY(conclude(command, check_and_apply(command), AUDIT_INVARIANT_CAUSE));
    }
    return command->enacted == NULL ? audit_departure_note_act(command) : CONCLAVE_OK;
}
