/* Who manages a proposal, and the commands by which managers and authors move one. See
 * constitution.h. */
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"
#include "proof/audit/route.h"

/* --- Managers --- */

static bool is_named(const struct audit_constitution *constitution, const msgpack_object *track,
                     const struct audit_person *person, const struct audit_authorship *proposal,
                     uint64_t now_ms)
{
    const msgpack_object *managers = value_get(track, "managers");
    return (audit_is_owner(proposal, person) && value_lists_text(managers, "author")) ||
           audit_groups_include_any(&constitution->groups, managers, person, now_ms);
}

bool audit_effect_names(const struct audit_groups *groups, const msgpack_object *effect,
                        const struct audit_person *person, const char *except, uint64_t now_ms)
{
    static const char *const fields[] = {"group", "classes",   "add_classes", "remove_classes",
                                         "roles", "add_roles", "remove_roles"};
    const msgpack_object *body = value_at(effect, 0);
    bool named = value_lists_text(value_get(body, "members"), person->id) ||
                 value_is(value_get(body, "owner"), person->id) ||
                 value_is(value_get(body, "member"), person->id) ||
                 (audit_kind_begins(value_key(effect, 0), "member.") &&
                  value_is(value_get(body, "id"), person->id));
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        const msgpack_object *names = value_get(body, fields[i]);
        for (uint32_t j = 0; !named && j < value_names(names); j++) {
            const struct audit_group *group = audit_groups_find(groups, value_name(names, j));
            named = group != NULL && strcmp(group->name, except) != 0 &&
                    (audit_group_has(group, person)
                         ? audit_groups_include(groups, value_name(names, j), person, now_ms)
                         : audit_group_has_place(group, person));
        }
    }
    return named;
}

bool audit_manages(const struct audit_constitution *constitution, const struct audit_person *person,
                   const struct audit_authorship *proposal, uint64_t now_ms)
{
    if (proposal == NULL) {
        return false;
    }
    /* Both the proposal's version of the track and that in force must name the manager. */
    const msgpack_object *own = audit_steps_track(proposal);
    const msgpack_object *current =
        audit_file_track(constitution->file, slice_of_text(proposal->run.track));
    bool manages = (own != NULL || current != NULL) &&
                   (own == NULL || is_named(constitution, own, person, proposal, now_ms)) &&
                   (current == NULL || is_named(constitution, current, person, proposal, now_ms));
    const struct audit_authorship *rival = audit_slate_rival(proposal);
    const msgpack_object *effects = rival != NULL ? rival->effects : proposal->effects;
    for (uint32_t i = 0; manages && i < value_count(effects); i++) {
        manages =
            !audit_effect_names(&constitution->groups, value_item(effects, i), person, "", now_ms);
    }
    return manages;
}

/* --- Commands --- */

static enum conclave_code wrong(const struct audit_case *command,
                                const struct audit_authorship *proposal,
                                enum audit_invariant invariant, const char *reason)
{
    return audit_break(command->audit, invariant, "a %.*s of \"%s\" by \"%s\" was accepted, but %s",
                       SHOWN(command->envelope->kind), proposal->id, command->author->id, reason);
}

enum conclave_code audit_managers_cancel(struct audit_case *command,
                                         struct audit_authorship *proposal)
{
    struct audit *audit = command->audit;
    struct audit_poll *poll = proposal->run.poll;
    if (!audit_is_undecided(&audit->rights, proposal) ||
        (poll != NULL && audit->times.now_ms > poll->closes_ms)) {
        return wrong(command, proposal, AUDIT_INVARIANT_CAUSE, "it came too late");
    }
    if (poll == NULL) {
        return CONCLAVE_OK;
    }
    const struct audit_moment moment = {command->index, audit->times.now_ms, audit->links.rules};
    if (poll->hidden != NULL) {
        TRY(audit_hidden_cancel(audit, poll, &command->error));
    }
    TRY(audit_polls_cancel(&audit->polls, poll, moment, command->author));
    return audit_settle(audit, poll);
}

/* Returns true if the step waits for somebody to repeat it. The auditor knows that of a vote. For
 * other steps it believes the event, because repeating one cannot shorten it. It has no events from
 * before the constitution. */
static bool is_stuck(const struct audit_workflow_run *run)
{
    return run->state == AUDIT_RUN_ACTIVE && (run->stuck || run->file == NULL) &&
           run->poll == NULL && run->step.kind != AUDIT_STEP_ENACT;
}

static bool author_repeats(const struct audit_workflow_run *run)
{
    return run->file != NULL && run->step.kind == AUDIT_STEP_VOTE &&
           (run->lack == AUDIT_LACK_POLL || run->lack == AUDIT_LACK_VOTERS ||
            (run->lack == AUDIT_LACK_QUORUM &&
             run->begun[run->place] < audit_route_attempts(&run->step)));
}

/* Gives a postponed proposal its turn to start again. */
static enum conclave_code resume(struct audit *audit, struct audit_authorship *proposal)
{
    const struct audit_event *event = audit_part_find(audit, AUDIT_EVENT_STEP, proposal->id);
    struct slice track = slice_of_text(event != NULL ? event->track : "");
    audit_steps_turn(audit, proposal, AUDIT_TURN_START);
    return audit_place_announce(audit, proposal, audit_file_track(audit->constitution.file, track));
}

enum conclave_code audit_managers_apply(struct audit_case *command,
                                        struct audit_authorship *proposal)
{
    struct audit *audit = command->audit;
    const struct audit_workflow_run *run = &proposal->run;
    const struct envelope *envelope = command->envelope;
    bool repeats = slice_is_text(envelope->kind, "proposal.repeat");
    bool resumes = repeats && run->state == AUDIT_RUN_POSTPONED;
    if (resumes && audit_is_owner(proposal, command->author)) {
        return resume(audit, proposal);
    }
    if (repeats && audit_is_owner(proposal, command->author) && is_stuck(run) &&
        author_repeats(run)) {
        audit_steps_turn(audit, proposal, AUDIT_TURN_VOTE_AGAIN);
        return CONCLAVE_OK;
    }
    if (!audit_manages(&audit->constitution, command->author, proposal, audit->times.now_ms)) {
        return wrong(command, proposal, AUDIT_INVARIANT_CAUSE, "this member did not manage it");
    }
    audit->rights.managed = proposal;
    if (slice_is_text(envelope->kind, "proposal.reject")) {
        audit_steps_turn(audit, proposal, AUDIT_TURN_REJECT);
        return audit_managers_cancel(command, proposal);
    }
    if (resumes) {
        return resume(audit, proposal);
    }
    repeats = repeats || value_is(value_get(envelope->body, "to"), run->step.name);
    if (repeats ? !is_stuck(run)
                : run->state != AUDIT_RUN_ACTIVE || run->step.kind != AUDIT_STEP_WORK) {
        return wrong(command, proposal, AUDIT_INVARIANT_STEPS,
                     "a manager can only repeat a stuck step, or end a work step");
    }
    audit_steps_turn(audit, proposal, repeats ? AUDIT_TURN_REPEAT : AUDIT_TURN_GO_ON);
    return CONCLAVE_OK;
}
