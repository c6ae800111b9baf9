/* Checks what a member's status and roles allow. See rights.h. */
#include "proof/audit/rights.h"

#include <stdarg.h>
#include <stdio.h>

#include "proof/audit/constitution/constitution.h"
#include "proof/audit/kinds.h"
#include "proof/audit/notes.h"
#include "proof/audit/poll_change.h"
#include "proof/audit/trustees.h"
#include "common/base/mutant.h"

void audit_rights_open(struct audit_rights *rights, const struct audit_people *people,
                       const struct audit_polls *polls, const struct audit_links *links)
{
    *rights = (struct audit_rights){
        .people = people, .polls = polls, .links = links, .heap = people->heap};
}

void audit_rights_close(struct audit_rights *rights)
{
    audit_index_close(&rights->proposals, rights->heap);
    while (rights->first_proposal != NULL) {
        struct audit_authorship *next = rights->first_proposal->next;
        paged_free(rights->heap, rights->first_proposal->former);
        paged_free(rights->heap, rights->first_proposal->title);
        paged_free(rights->heap, rights->first_proposal->slate);
        paged_free(rights->heap, rights->first_proposal->effects);
        paged_free(rights->heap, rights->first_proposal);
        rights->first_proposal = next;
    }
    audit_sittings_close(&rights->sittings, rights->heap);
    audit_index_close(&rights->meetings, rights->heap);
    while (rights->first_meeting != NULL) {
        struct audit_meeting *next = rights->first_meeting->next;
        paged_free(rights->heap, rights->first_meeting);
        rights->first_meeting = next;
    }
    deadlines_close(&rights->deadlines, rights->heap);
    for (size_t i = 0; i < rights->comment_count; i++) {
        paged_free(rights->heap, rights->comments[i].groups.items);
    }
    paged_free(rights->heap, rights->comments);
    paged_free(rights->heap, rights->tasks);
    paged_free(rights->heap, rights->withholdings);
    *rights = (struct audit_rights){0};
}

/* --- Shared by the checks --- */

enum conclave_code audit_action_wrong(const struct audit_action *action, const char *format, ...)
{
    char reason[sizeof action->error->text];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(reason, sizeof reason, format, arguments);
    va_end(arguments);
    codec_error_set(action->error, "a %.*s by \"%s\" was accepted: %s", (int)action->kind.size,
                    (const char *)action->kind.data, action->author->id, reason);
    return CONCLAVE_BAD_REQUEST;
}

bool audit_action_is(const struct audit_action *action, const char *kind)
{
    return slice_is_text(action->kind, kind);
}

static bool is_chair(const struct audit_person *person)
{
    return audit_labels_have(&person->roles, "", slice_of_text("chair"));
}

bool audit_action_by_chair(const struct audit_action *action)
{
    return action->rights->constitution == NULL && is_chair(action->author);
}

bool audit_action_by_manager(const struct audit_action *action,
                             const struct audit_authorship *proposal)
{
    const struct audit_constitution *constitution = action->rights->constitution;
    return constitution != NULL && action->origin == AUDIT_BY_HAND &&
           audit_manages(constitution, action->author, proposal, action->time_ms);
}

bool audit_contributes(const struct audit_person *person)
{
    return person->active || person->applies;
}

/* --- Roles --- */

/* Returns true if the command removes a key of another member than its author. */
static bool removes_foreign_key(const struct audit_action *action)
{
    const msgpack_object *id = value_get(action->body, "id");
    return audit_action_is(action, "member.remove-key") && id != NULL &&
           !slice_is_text(value_bytes(id), action->author->id);
}

/* Returns true if the power `nodes` is enough for a command for chairs. */
static bool is_operation(const struct audit_action *action)
{
    if (audit_action_is(action, "poll.close") || audit_action_is(action, "poll.cancel")) {
        const struct audit_poll *poll =
            audit_polls_find(action->rights->polls, value_bytes(value_get(action->body, "id")));
        return poll != NULL && poll->waits && poll->state == AUDIT_POLL_OPEN;
    }
    return (audit_kind_begins(action->kind, "node.") ||
            audit_kind_begins(action->kind, "cluster.")) &&
           value_get(action->body, "reads") == NULL &&
           value_get(action->body, "trustees") == NULL &&
           value_get(action->body, "confirm_joins") == NULL;
}

/* Returns who may send the command. If it needs a power of a constitution, powers.c checks that. */
static enum audit_senders senders_of(const struct audit_action *action)
{
    enum audit_senders senders = removes_foreign_key(action) ? AUDIT_SENDERS_CHAIRS
                                                             : audit_senders_of(action->kind);
    bool needs_power = senders == AUDIT_SENDERS_CHAIRS || audit_action_is(action, "group.add");
    if (action->rights->constitution == NULL || !needs_power) {
        bool operates = senders == AUDIT_SENDERS_CHAIRS &&
                        audit_people_is_operator(action->author, action->rights->links->rules) &&
                        is_operation(action);
        return operates ? AUDIT_SENDERS_CONTRIBUTORS : senders;
    }
    return audit_action_is(action, "member.revoke") ? AUDIT_SENDERS_KEY_HOLDERS
                                                    : AUDIT_SENDERS_CONTRIBUTORS;
}

enum conclave_code audit_action_apply(const struct audit_action *action)
{
    if (audit_kind_begins(action->kind, "comment.")) {
        return audit_comment_apply(action);
    }
    if (audit_kind_begins(action->kind, "task.")) {
        return audit_task_apply(action);
    }
    if (audit_kind_begins(action->kind, "text.")) {
        return audit_text_apply(action);
    }
    if (audit_kind_begins(action->kind, "meeting.")) {
        return audit_meeting_apply(action);
    }
    if (audit_action_is(action, "poll.withdraw")) {
        return audit_withdrawal_check(action);
    }
    if (audit_action_is(action, "delegation.set")) {
        return audit_delegation_apply(action);
    }
    return audit_kind_begins(action->kind, "proposal.") || audit_action_is(action, "poll.open")
               ? audit_proposal_apply(action)
               : CONCLAVE_OK;
}

enum conclave_code audit_rights_apply(struct audit_rights *rights,
                                      const struct audit_person *author, uint64_t time_ms,
                                      const struct envelope *envelope, struct codec_error *error)
{
    ASSERT(rights != NULL && author != NULL && envelope != NULL && error != NULL);
    const struct audit_action action = {.rights = rights,
                                        .author = author,
                                        .time_ms = time_ms,
                                        .kind = envelope->kind,
                                        .body = envelope->body,
                                        .error = error};
    enum audit_senders senders = senders_of(&action);
    if (senders == AUDIT_SENDERS_UNKNOWN) {
        return audit_action_wrong(&action, "the auditor does not know this kind of command");
    }
    if (senders == AUDIT_SENDERS_ROLL) {
        return CONCLAVE_OK; /* audit_polls_cast checks the roll */
    }
    TRY(audit_trustees_guard(&action));
    if (senders == AUDIT_SENDERS_TRUSTEES) {
        return CONCLAVE_OK; /* audit_hidden_trustee checks the poll's trustees */
    }
    if (senders == AUDIT_SENDERS_NAMED_KEY) {
        return CONCLAVE_OK; /* joining.c checks the key */
    }
    if (senders == AUDIT_SENDERS_KEY_HOLDERS) {
        return author->historic
                   ? audit_action_wrong(&action, "the author was a historic member, who cannot "
                                                 "change keys")
                   : CONCLAVE_OK;
    }
    if (!author->active && !(author->applies && senders == AUDIT_SENDERS_CONTRIBUTORS)) {
        return audit_action_wrong(&action, "the author was not an active member");
    }
    if (senders == AUDIT_SENDERS_CHAIRS && !is_chair(author)) {
        return audit_action_wrong(&action, "the author was no chair");
    }
    return audit_action_apply(&action);
}

/* Returns true if `code` says that the author was not allowed to send the command, and the auditor
 * can check that refusal for this kind of command. */
static bool blames_author(struct slice kind, enum conclave_code code)
{
    static const char *const kinds[] = {"proposal.submit",   "proposal.revise", "proposal.withdraw",
                                        "proposal.transfer", "task.add",        "task.update"};
    bool known = audit_kind_begins(kind, "comment.");
    if (audit_kind_begins(kind, "group.")) {
        return false; /* without a constitution, nobody may send these */
    }
    if (slice_is_text(kind, "member.replace-keys")) {
        return false; /* only an effect */
    }
    if (slice_is_text(kind, "member.confirm")) {
        return false; /* also refused to the chair who has invited the member */
    }
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        known = known || slice_is_text(kind, kinds[i]);
    }
    return code == CONCLAVE_NOT_CHAIR ||
           (known && (code == CONCLAVE_NOT_AUTHOR || code == CONCLAVE_NOT_ACTIVE));
}

/* Returns true if the command gives a category to a proposal that has left the first step of its
 * track. Only a chair may change the category then (docs/reference/PROCEDURE.md). */
static bool sets_late_category(const struct audit_rights *rights, const struct envelope *envelope)
{
    const struct audit_authorship *proposal =
        audit_authorship_find(rights, value_bytes(value_get(envelope->body, "id")));
    return slice_is_text(envelope->kind, "proposal.revise") && proposal != NULL &&
           proposal->run.place > 0 && value_get(envelope->body, "category") != NULL &&
           !MUTANT(audit_allows_late_category);
}

enum conclave_code audit_rights_refuse(struct audit_rights *rights,
                                       const struct audit_person *author, uint64_t time_ms,
                                       const struct envelope *envelope, enum conclave_code code,
                                       struct codec_error *error)
{
    ASSERT(rights != NULL && author != NULL && envelope != NULL && error != NULL);
    bool again;
    if (rights->constitution != NULL || !blames_author(envelope->kind, code)) {
        return CONCLAVE_OK;
    }
    /* A repeated command gets its first reply again, even if its author has gained rights since. So
     * only the first copy is checked. */
    enum conclave_code noted = audit_note_command(rights->polls->store, AUDIT_SPACE_REFUSED,
                                                  author->number, envelope, &again);
    if (noted != CONCLAVE_OK || again) {
        return noted;
    }
    if (code == CONCLAVE_NOT_CHAIR && !is_chair(author) && sets_late_category(rights, envelope)) {
        return CONCLAVE_OK;
    }
    noted = audit_rights_apply(rights, author, time_ms, envelope, error);
    if (noted != CONCLAVE_OK) {
        return noted == CONCLAVE_BAD_REQUEST ? CONCLAVE_OK : noted;
    }
    codec_error_set(error, "a %.*s by \"%s\" was refused (%s), but its author was allowed to do it",
                    (int)envelope->kind.size, (const char *)envelope->kind.data, author->id,
                    conclave_code_name(code));
    return CONCLAVE_BAD_REQUEST;
}
