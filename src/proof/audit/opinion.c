/* The second opinion: passes entries and commands to the auditor's own records of members, rights,
 * polls and steps, which report a fault if the state machine has decided otherwise. */
#include "proof/audit/constitution/convening.h"
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/constitution/slate.h"
#include "proof/audit/core.h"
#include "proof/audit/joining.h"
#include "proof/audit/poll_change.h"
#include "proof/audit/pulse.h"
#include "proof/audit/raise.h"
#include "proof/audit/recovery.h"
#include "proof/audit/replaced.h"
#include "proof/audit/trustees.h"

#define RULES_EARLY_END 4u /* first state machine version that records early closing */

#define AGAIN_AFTER_MS UINT64_C(86400000) /* until a timer that was set aside runs again */

/* --- Commands --- */

struct audit_action audit_case_action(struct audit_case *command)
{
    return (struct audit_action){.rights = &command->audit->rights,
                                 .author = command->author,
                                 .time_ms = command->audit->times.now_ms,
                                 .kind = command->envelope->kind,
                                 .body = command->envelope->body,
                                 .error = &command->error,
                                 .origin = command->enacted == NULL ? AUDIT_BY_HAND
                                                                    : AUDIT_BY_EFFECT};
}

enum conclave_code audit_record_poll(struct audit *audit, const msgpack_object *body,
                                     const struct audit_electorate *electorate,
                                     struct codec_error *error)
{
    struct audit_moment moment = {audit->summary.last_index, audit->times.now_ms,
                                  audit->links.rules};
    TRY(electorate == NULL
            ? audit_polls_begin(&audit->polls, &audit->policies, moment, body, error)
            : audit_polls_begin_bound(&audit->polls, electorate, moment, body, error));
    struct audit_poll *poll = audit_polls_find(&audit->polls, value_bytes(value_get(body, "id")));
    TRY(audit_rights_hash_asked(
        &audit->rights, slice_of(audit->cluster_id, sizeof audit->cluster_id), body, poll->asked));
    TRY(audit_hidden_begin(audit, poll, body, error));
    codec_error_set(error, "a question supersedes a decision that is not there");
    return audit_links_begin(&audit->links, body);
}

static enum conclave_code close_poll(struct audit_case *command, struct audit_moment moment,
                                     bool cancel)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    bool shown = audit->links.rules >= RULES_EARLY_END;
    struct audit_poll *poll = audit_polls_find(&audit->polls, value_bytes(value_get(body, "id")));
    bool is_hidden = poll != NULL && poll->hidden != NULL && poll->state == AUDIT_POLL_OPEN;
    if (is_hidden && cancel) {
        TRY(audit_hidden_cancel(audit, poll, &command->error));
    }
    TRY(audit_polls_end(&audit->polls, moment, body, cancel,
                        shown ? command->envelope->author : slice_of("", 0), &command->error));
    if (poll == NULL) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = CONCLAVE_OK;
    if (is_hidden && !cancel) {
        code = audit_hidden_close(audit, poll, true, &command->error);
        poll->waits = poll->waits && poll->state != AUDIT_POLL_OPEN;
    }
    return code != CONCLAVE_OK || poll->state == AUDIT_POLL_OPEN ? code : audit_settle(audit, poll);
}

static enum conclave_code cast(struct audit_case *command, struct audit_moment moment)
{
    struct audit *audit = command->audit;
    const msgpack_object *body = command->envelope->body;
    struct audit_poll *poll = audit_polls_find(&audit->polls, value_bytes(value_get(body, "poll")));
    audit->summary.ballots++;
    TRY(poll != NULL && poll->hidden != NULL
            ? audit_hidden_cast(command, poll)
            : audit_polls_cast(&audit->polls, command->author, moment, body, &command->error));
    if (poll == nullptr || poll->sitting == nullptr || poll->rules < AUDIT_RULES_BALLOTS) {
        return CONCLAVE_OK;
    }
    const struct audit_action action = audit_case_action(command);
    return audit_convening_ballot(&action, poll->sitting);
}

/* Handles trustee.* and cluster.set. */
static enum conclave_code record_trustees(struct audit_case *command)
{
    struct audit_people *people = &command->audit->people;
    const struct audit_action action = audit_case_action(command);
    if (audit_action_is(&action, "cluster.set")) {
        if (value_true(value_get(action.body, "if_no_trustees")) &&
            (people->trustees.count > 0 || people->trustees_follow_nodes)) {
            return audit_action_wrong(&action, "trustees were already named");
        }
        audit_joining_set(people, command->author, action.body);
        return audit_trustees_name(&action, command->audit, action.body);
    }
    return audit_action_is(&action, "trustee.add") ? audit_trustees_add(&action, people)
                                                   : audit_hidden_trustee(command);
}

enum conclave_code audit_record_member(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct envelope *envelope = command->envelope;
    struct audit_person *person =
        audit_people_find(&audit->people, value_bytes(value_get(envelope->body, "id")));
    if (slice_is_text(envelope->kind, "member.admit")) {
        return audit_people_admit(&audit->people, envelope->body, &person);
    }
    if (slice_is_text(envelope->kind, "member.update")) {
        TRY(audit_people_update(&audit->people, envelope->body));
        if (person != nullptr && person == command->author && command->enacted == nullptr &&
            value_is(value_get(envelope->body, "status"), "retired")) {
            person->left_after_polls = audit->polls.count;
        }
        return audit_joining_check_chair(command, person);
    }
    if (person == command->author && command->enacted == NULL &&
        audit_recovery_guards(person, audit->times.now_ms)) {
        const struct audit_action action = audit_case_action(command);
        return audit_action_wrong(&action, "older keys could still stop the author's recovery");
    }
    if (person != nullptr && person == command->author && command->enacted == nullptr) {
        person->left_after_polls = audit->polls.count;
    }
    if (person != NULL) {
        audit_delegations_revoke(&audit->polls.delegations, person->number);
        TRY(audit_option_revoke(audit, person->number));
    }
    return audit_people_revoke(&audit->people, envelope->body);
}

static enum conclave_code record_own(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct envelope *envelope = command->envelope;
    if (audit_joining_concerns(envelope)) {
        return audit_joining_apply(command);
    }
    if (slice_is_text(envelope->kind, "member.describe")) {
        return audit_person_set_model(audit->people.heap, command->author,
                                      value_get(envelope->body, "model"));
    }
    if (slice_is_text(envelope->kind, "member.rotate-key")) {
        return audit_people_rotate(&audit->people, command->author, command->signer,
                                   envelope->body);
    }
    if (slice_is_text(envelope->kind, "member.add-key")) {
        return audit_people_add_key(&audit->people, command->author, envelope->body);
    }
    if (slice_is_text(envelope->kind, "member.remove-key")) {
        return audit_people_remove_key(&audit->people, command->author, envelope->body);
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_record_command(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct envelope *envelope = command->envelope;
    struct audit_moment moment = {command->index, audit->times.now_ms, audit->links.rules};
    if (slice_is_text(envelope->kind, "ballot.cast")) {
        return cast(command, moment);
    }
    if (slice_is_text(envelope->kind, "poll.open")) {
        return audit_record_poll(audit, envelope->body, NULL, &command->error);
    }
    bool cancel = slice_is_text(envelope->kind, "poll.cancel");
    if (cancel || slice_is_text(envelope->kind, "poll.close")) {
        return close_poll(command, moment, cancel);
    }
    if (audit_changes_poll(envelope->kind)) {
        const struct audit_action action = audit_case_action(command);
        return audit_poll_change_apply(&action);
    }
    codec_error_set(&command->error, "an accepted %.*s does not fit what was before it",
                    SHOWN(envelope->kind));
    if (slice_is_text(envelope->kind, "policy.put")) {
        return audit_policies_put(&audit->policies, envelope->body);
    }
    if (slice_is_text(envelope->kind, "constitution.apply")) {
        return audit_constitution_apply(command);
    }
    if (audit_kind_begins(envelope->kind, "group.")) {
        return CONCLAVE_BAD_REQUEST; /* there is no constitution */
    }
    if (audit_changes_member(envelope->kind)) {
        return audit_record_member(command);
    }
    if (audit_kind_begins(envelope->kind, "node.")) {
        return audit_nodes_apply(command);
    }
    if (audit_open_link_concerns(envelope->kind)) {
        return audit_open_link_apply(command);
    }
    if (audit_kind_begins(envelope->kind, "departure.") ||
        slice_is_text(envelope->kind, "member.leave")) {
        return audit_departure_apply(command);
    }
    if (audit_recovery_concerns(envelope->kind)) {
        return audit_recovery_apply(command);
    }
    if (audit_kind_begins(envelope->kind, "member.")) {
        TRY(record_own(command));
        return audit_recovery_check_keys(command);
    }
    if (slice_is_text(envelope->kind, "delegation.set")) {
        return audit_delegations_set(&audit->polls.delegations, &audit->people,
                                     command->author->number, moment.time_ms, envelope->body);
    }
    if (slice_is_text(envelope->kind, "delegation.end")) {
        return audit_delegations_end(&audit->polls.delegations, command->author->number,
                                     envelope->body);
    }
    if (slice_is_text(envelope->kind, "cluster.set") ||
        audit_kind_begins(envelope->kind, "trustee.")) {
        return record_trustees(command);
    }
    audit_times_apply(&audit->times, envelope, audit->links.rules);
    if (slice_is_text(envelope->kind, "cluster.upgrade")) {
        return audit_raise_by_command(audit, command->author, envelope);
    }
    if (slice_is_text(envelope->kind, SIGNERS_KIND)) {
        return audit_record_link(audit, command->bytes, true);
    }
    TRY(audit_replaced_apply(&audit->links, envelope));
    return audit_tracks_apply(&audit->tracks, envelope);
}

/* Applies an accepted command in a cluster without a constitution. */
static enum conclave_code apply_unbound(struct audit_case *command)
{
    struct audit *audit = command->audit;
    const struct envelope *envelope = command->envelope;
    TRY(audit_rights_apply(&audit->rights, command->author, audit->times.now_ms, envelope,
                           &command->error));
    if (slice_is_text(envelope->kind, "proposal.submit")) {
        TRY(audit_record_submit(audit, command->author, envelope, &command->error));
    }
    TRY(audit_reviews_apply(command));
    TRY(audit_record_command(command));
    if (audit->links.rules >= AUDIT_RULES_CORRECTED &&
        slice_is_text(envelope->kind, "proposal.revise")) {
        struct slice id = value_bytes(value_get(envelope->body, "id"));
        TRY(audit_workflow_run_revise(audit, audit_authorship_find(&audit->rights, id),
                                      command->position));
    }
    return audit_workflow_run_command(audit, envelope->kind, command->position);
}

/* Handles an accepted command that is not a repeated copy. */
static enum conclave_code handle_accepted(struct audit_case *command)
{
    const char *objection = audit_times_object(&command->audit->times, command->envelope);
    if (objection != NULL) {
        return audit_fault_of(command, objection);
    }
    if (command->audit->constitution.file != NULL) {
        return audit_bound_command(command);
    }
    enum conclave_code code = apply_unbound(command);
    if (audit_is_failure(code) || code == CONCLAVE_OK || command->audit->fault.found) {
        return code;
    }
    return audit_fault_of(command, command->error.text);
}

static enum conclave_code handle_refused(struct audit_case *command)
{
    enum conclave_code code = audit_rights_refuse(&command->audit->rights, command->author,
                                                  command->audit->times.now_ms, command->envelope,
                                                  command->code, &command->error);
    return code == CONCLAVE_BAD_REQUEST ? audit_fault_of(command, command->error.text) : code;
}

enum conclave_code audit_opinion_command(struct audit_case *command)
{
    return command->code == CONCLAVE_OK ? handle_accepted(command) : handle_refused(command);
}

enum conclave_code audit_opinion_restore(const struct audit_case *command)
{
    struct audit *audit = command->audit;
    struct audit_people *people = &audit->people;
    const struct audit_person *by = audit_people_find(people, command->envelope->author);
    TRY(audit_raise_by_restore(audit, by, command->envelope));
    if (audit->links.rules >= AUDIT_RULES_OUTAGES) {
        audit->times.lost_from_ms = audit->times.before_ms;
        people->trustees_lost = people->trustees_follow_nodes;
    }
    people->founder = by->number;
    return audit_constitution_restored(audit, by);
}

/* Adds the polls that the cluster opened before this command. A command about a proposal can itself
 * cause a poll to open. That poll is added only before the next command, or at the end of the
 * entry. */
enum conclave_code audit_opinion_before(const struct audit_case *command)
{
    struct slice kind = command->envelope->kind;
    bool opens = kind.size > 9 && memcmp(kind.data, "proposal.", 9) == 0;
    return opens && command->position == 0
               ? CONCLAVE_OK
               : audit_record_requested(command->audit, command->index,
                                        command->position - (opens ? 1 : 0));
}

/* --- Entries --- */

static enum conclave_code close_due(struct audit *audit, struct audit_moment moment,
                                    uint32_t number, struct slice id)
{
    struct audit_poll *poll = audit_polls_find(&audit->polls, id);
    if (poll == NULL || poll->state != AUDIT_POLL_OPEN) {
        return CONCLAVE_OK;
    }
    poll->waits |= parts_is_aside(&audit->replay.parts, (struct part){PART_CLOSING, number});
    if (poll->waits) {
        return CONCLAVE_OK;
    }
    struct codec_error error = {.text = ""};
    TRY(poll->hidden != NULL ? audit_hidden_close(audit, poll, false, &error)
                             : audit_polls_close_due(&audit->polls, moment, id));
    return poll->state == AUDIT_POLL_OPEN ? CONCLAVE_OK : audit_settle(audit, poll);
}

static void note_lost_timers(struct audit_times *times, const struct parts *parts)
{
    uint64_t again_ms = times->now_ms + AGAIN_AFTER_MS;
    for (uint32_t i = 0; i < parts->aside_count; i++) {
        enum part_kind kind = parts->aside[i].kind;
        times->timers_lost |= kind == PART_TIMER || kind == PART_CLOSING;
        if (kind == PART_TIMER && again_ms > times->again_ms) {
            times->again_ms = again_ms;
        }
    }
}

enum conclave_code audit_opinion_begin(struct audit *audit, const struct audit_entry *entry)
{
    enum conclave_code code = CONCLAVE_OK;
    audit_times_enter(&audit->times, entry->time_ms);
    audit->people.now_ms = audit->times.now_ms;
    uint64_t gap_from_ms = audit->times.before_ms;
    if (audit->times.lost_from_ms != 0) {
        gap_from_ms = audit->times.now_ms; /* a restore has its own rule */
        audit_polls_resume(&audit->polls, audit->times.lost_from_ms, audit->times.now_ms);
        audit_nominations_resume(audit, audit->times.lost_from_ms);
        audit->times.lost_from_ms = 0;
    }
    TRY(audit_pulse_follow(audit, entry, gap_from_ms));
    TRY(audit_raise_follow(audit, entry));
    struct audit_moment moment = {entry->index, audit->times.now_ms, audit->links.rules};
    for (uint32_t i = 0; code == CONCLAVE_OK && i < entry->close_count; i++) {
        audit_part_begin(audit, PART_CLOSING, i);
        code = close_due(audit, moment, i, entry->closes[i]);
        code = code == CONCLAVE_OK ? audit_part_end(audit) : code;
    }
    note_lost_timers(&audit->times, &audit->replay.parts);
    TRY(code);
    if (audit->constitution.file == NULL) {
        TRY(audit_recovery_follow_all(audit));
    }
    if (audit->replay.follows_timers) {
        return audit->constitution.file != NULL ? audit_parts_of_timers(audit)
                                                : audit_workflow_run_follow_timers(audit);
    }
    uint32_t timers = 0;
    for (uint32_t i = 0; i < entry->internal_count; i++) {
        if (!parts_is_aside(&audit->replay.parts, (struct part){PART_INTERNAL, i})) {
            TRY(audit_workflow_run_timers(audit, entry->internal_commands[i], &timers));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code audit_opinion_end(struct audit *audit, const struct audit_entry *entry)
{
    TRY(audit_record_requested(audit, entry->index, entry->command_count));
    TRY(audit_workflow_run_finish(audit));
    TRY(audit_pulse_check(audit));
    if (audit->replay.events.bound) {
        TRY(audit_compare_touched(audit));
    }
    if (audit->replay.follows_timers) {
        TRY(audit_workflow_run_check_timers(audit));
        TRY(audit_hidden_check_timers(audit));
    }
    if (audit->times.next_ms != audit->replay.time_ms) {
        return audit_fault_at(audit, entry->index,
                              "log time by the entries' stamps is not the state's");
    }
    return CONCLAVE_OK;
}
