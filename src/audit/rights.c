/* Checks what a member's status and roles allow. See rights.h. */
#include "audit/rights.h"

#include <stdarg.h>
#include <stdio.h>

#include "audit/notes.h"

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
        paged_free(rights->heap, rights->first_proposal->reviews);
        paged_free(rights->heap, rights->first_proposal->former);
        paged_free(rights->heap, rights->first_proposal->title);
        paged_free(rights->heap, rights->first_proposal);
        rights->first_proposal = next;
    }
    audit_index_close(&rights->meetings, rights->heap);
    while (rights->first_meeting != NULL) {
        struct audit_meeting *next = rights->first_meeting->next;
        paged_free(rights->heap, rights->first_meeting);
        rights->first_meeting = next;
    }
    paged_free(rights->heap, rights->comments);
    paged_free(rights->heap, rights->tasks);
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
    return is_chair(action->author);
}

bool audit_contributes(const struct audit_person *person)
{
    return person->active || person->applies;
}

/* --- Roles --- */

static bool begins(struct slice kind, const char *area)
{
    size_t size = strlen(area);
    return kind.size > size && memcmp(kind.data, area, size) == 0;
}

/* Returns true if all members but historic ones may send this command, because it is about their
 * own keys. */
static bool is_for_key_holders(struct slice kind)
{
    return slice_is_text(kind, "member.rotate-key") || slice_is_text(kind, "member.add-key") ||
           slice_is_text(kind, "member.remove-key");
}

/* Returns true if the command removes a key of another member than its author. */
static bool removes_foreign_key(const struct audit_action *action)
{
    const msgpack_object *id = value_get(action->body, "id");
    return audit_action_is(action, "member.remove-key") && id != NULL &&
           !slice_is_text(value_bytes(id), action->author->id);
}

/* Returns true if only chairs may send this command. */
static bool is_for_chairs(struct slice kind)
{
    static const char *const areas[] = {"cluster.", "meeting.", "member.", "node.",
                                        "policy.",  "poll.",    "track."};
    static const char *const kinds[] = {"comment.hide", "comment.unhide", "proposal.move"};
    for (size_t i = 0; i < sizeof areas / sizeof areas[0]; i++) {
        if (begins(kind, areas[i])) {
            return !is_for_key_holders(kind);
        }
    }
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        if (slice_is_text(kind, kinds[i])) {
            return true;
        }
    }
    return false;
}

/* Returns true if applicants may send this command. */
static bool is_for_applicants(struct slice kind)
{
    static const char *const kinds[] = {
        "comment.acknowledge", "comment.add",     "comment.edit",    "comment.reopen",
        "comment.resolve",     "proposal.revise", "proposal.submit", "proposal.transfer",
        "proposal.withdraw",   "task.update"};
    bool found = false;
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        found = found || slice_is_text(kind, kinds[i]);
    }
    return found;
}

enum conclave_code audit_rights_take(struct audit_rights *rights, const struct audit_person *author,
                                     uint64_t time_ms, const struct envelope *envelope,
                                     struct codec_error *error)
{
    ASSERT(rights != NULL && author != NULL && envelope != NULL && error != NULL);
    const struct audit_action action = {.rights = rights,
                                        .author = author,
                                        .time_ms = time_ms,
                                        .kind = envelope->kind,
                                        .body = envelope->body,
                                        .error = error};
    bool foreign = removes_foreign_key(&action);
    if (audit_action_is(&action, "ballot.cast")) {
        return CONCLAVE_OK; /* the poll's roll decides who may do this */
    }
    if (is_for_key_holders(action.kind) && !foreign) {
        return author->historic
                   ? audit_action_wrong(&action, "the author was a historic member, who cannot "
                                                 "change keys")
                   : CONCLAVE_OK;
    }
    if (!author->active && !(author->applies && is_for_applicants(action.kind))) {
        return audit_action_wrong(&action, "the author was not an active member");
    }
    if ((foreign || is_for_chairs(action.kind)) && !is_chair(author)) {
        return audit_action_wrong(&action, "the author was no chair");
    }
    if (begins(action.kind, "comment.")) {
        return audit_comment_take(&action);
    }
    if (begins(action.kind, "task.")) {
        return audit_task_take(&action);
    }
    if (begins(action.kind, "meeting.")) {
        return audit_meeting_take(&action);
    }
    if (audit_action_is(&action, "delegation.set")) {
        return audit_delegation_take(&action);
    }
    return begins(action.kind, "proposal.") || audit_action_is(&action, "poll.open")
               ? audit_proposal_take(&action)
               : CONCLAVE_OK;
}

/* Returns true if `code` says that the author was not allowed to send the command, and the auditor
 * knows every reason for that. */
static bool blames_author(struct slice kind, enum conclave_code code)
{
    static const char *const kinds[] = {"proposal.submit",   "proposal.revise", "proposal.withdraw",
                                        "proposal.transfer", "task.add",        "task.update"};
    bool known = begins(kind, "comment.");
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        known = known || slice_is_text(kind, kinds[i]);
    }
    return code == CONCLAVE_NOT_CHAIR ||
           (known && (code == CONCLAVE_NOT_AUTHOR || code == CONCLAVE_NOT_ACTIVE));
}

enum conclave_code audit_rights_refuse(struct audit_rights *rights,
                                       const struct audit_person *author, uint64_t time_ms,
                                       const struct envelope *envelope, enum conclave_code code,
                                       struct codec_error *error)
{
    ASSERT(rights != NULL && author != NULL && envelope != NULL && error != NULL);
    bool again;
    if (!blames_author(envelope->kind, code)) {
        return CONCLAVE_OK;
    }
    /* A repeated command gets its first reply again, even if its author has more rights since. So
     * only the first one is checked. */
    enum conclave_code noted = audit_note_command(rights->polls->store, AUDIT_SPACE_REFUSED,
                                                  author->number, envelope, &again);
    if (noted != CONCLAVE_OK || again) {
        return noted;
    }
    noted = audit_rights_take(rights, author, time_ms, envelope, error);
    if (noted != CONCLAVE_OK) {
        return noted == CONCLAVE_BAD_REQUEST ? CONCLAVE_OK : noted;
    }
    codec_error_set(error, "a %.*s by \"%s\" was refused (%s), but its author was allowed to do it",
                    (int)envelope->kind.size, (const char *)envelope->kind.data, author->id,
                    conclave_code_name(code));
    return CONCLAVE_BAD_REQUEST;
}
