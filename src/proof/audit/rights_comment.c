/* Checks commands about comments. */
#include "proof/audit/rights.h"
#include "proof/audit/constitution/discussion.h"
#include "proof/audit/hidden/hidden.h"
#include "proof/audit/roll.h"

static struct audit_comment *find(const struct audit_rights *rights, const msgpack_object *number)
{
    uint64_t at = value_u64(number, 0);
    return at == 0 || at > rights->comment_count ? NULL : &rights->comments[at - 1];
}

static enum conclave_code append(struct audit_rights *rights, const struct audit_comment *comment)
{
    if (rights->comment_count == rights->comment_capacity) {
        size_t capacity = rights->comment_capacity == 0 ? 64 : 2 * rights->comment_capacity;
        struct audit_comment *comments =
            paged_resize(rights->heap, rights->comments, capacity * sizeof *comments);
        if (comments == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
        rights->comments = comments;
        rights->comment_capacity = capacity;
    }
    rights->comments[rights->comment_count++] = *comment;
    return CONCLAVE_OK;
}

/* If the comment is a concern about a proposal, adds `by` (1 or -1) to that proposal's number of
 * open concerns. */
static void count_concern(const struct audit_comment *comment, int by)
{
    if (comment->concerned != NULL && audit_comment_is_open(comment)) {
        comment->concerned->concerns += (uint64_t)by;
    }
}

/* Checks that the member whom a comment answers has a ballot in the poll. */
static enum conclave_code check_voted(const struct audit_action *action,
                                      const struct audit_poll *poll, struct slice id)
{
    struct audit_ballot ballot;
    const struct audit_person *member = audit_people_find(action->rights->people, id);
    enum conclave_code code =
        poll == NULL || member == NULL
            ? CONCLAVE_NOT_FOUND
            : audit_roll_ballot(action->rights->polls, poll, member->number, &ballot);
    if (code == CONCLAVE_NOT_FOUND && poll != NULL && member != NULL && poll->hidden != NULL) {
        code = audit_note_read(action->rights->polls->store, audit_hidden_key(poll, member->number),
                               NULL);
    }
    return code == CONCLAVE_NOT_FOUND
               ? audit_action_wrong(action, "it answers a voter who had no ballot in this poll")
               : code;
}

static enum conclave_code add(const struct audit_action *action)
{
    struct audit_rights *rights = action->rights;
    const msgpack_object *reply_to = value_get(action->body, "reply_to");
    const msgpack_object *voter = value_get(action->body, "voter");
    const msgpack_object *kind = value_get(action->body, "kind");
    struct audit_subject subject =
        audit_subject_find(rights, value_bytes(value_get(action->body, "on")));
    if (subject.identity == NULL) {
        return audit_action_wrong(action, "there was no such subject");
    }
    if (reply_to != NULL) {
        const struct audit_comment *answered = find(rights, reply_to);
        if (answered == NULL) {
            return audit_action_wrong(action, "it answers a comment that did not exist");
        }
        if (answered->subject != subject.identity) {
            return audit_action_wrong(action, "it answers a comment on another subject");
        }
    }
    if (voter != NULL) {
        TRY(check_voted(action, subject.poll, value_bytes(voter)));
    }
    bool concerns = value_is(kind, "concern") && subject.identity == subject.proposal;
    const struct audit_comment comment = {
        .subject = subject.identity,
        .concerned = concerns ? subject.proposal : NULL,
        .author = action->author->number,
        .state = value_is(kind, "question") || value_is(kind, "concern") ? AUDIT_COMMENT_OPEN
                                                                         : AUDIT_COMMENT_PLAIN,
        .texts = 1,
        .earlier_concern = concerns ? subject.proposal->last_concern : 0,
    };
    count_concern(&comment, 1);
    TRY(append(rights, &comment));
    if (!concerns) {
        return CONCLAVE_OK;
    }
    subject.proposal->last_concern = rights->comment_count;
    return audit_concern_raise(action, &rights->comments[rights->comment_count - 1]);
}

static enum conclave_code edit(const struct audit_action *action, struct audit_comment *comment)
{
    if (comment->author != action->author->number) {
        return audit_action_wrong(action, "the comment was somebody else's");
    }
    if (comment->texts == LIMIT_COMMENT_VERSIONS) {
        return audit_action_wrong(action, "the comment had %u texts already",
                                  LIMIT_COMMENT_VERSIONS);
    }
    comment->texts++;
    return CONCLAVE_OK;
}

static enum conclave_code hide(const struct audit_action *action, struct audit_comment *comment,
                               bool hidden)
{
    if (comment->hidden == hidden) {
        return action->origin == AUDIT_BY_EFFECT
                   ? CONCLAVE_OK
                   : audit_action_wrong(action, "the comment was %s",
                                        hidden ? "hidden" : "not hidden");
    }
    comment->hidden = hidden;
    comment->stays_open = action->rights->constitution != NULL;
    return CONCLAVE_OK;
}

/* Resolves a question or concern, or opens it again. */
static enum conclave_code settle(const struct audit_action *action, struct audit_comment *comment,
                                 enum audit_comment_state state)
{
    bool own = comment->author == action->author->number;
    bool is_orphaned = state == AUDIT_COMMENT_RESOLVED && comment->concerned != NULL &&
                       action->rights->constitution != NULL && action->author->active &&
                       action->rights->people->all[comment->author]->out;
    if (!own && state == AUDIT_COMMENT_RESOLVED &&
        audit_action_by_manager(action, comment->concerned)) {
        action->rights->managed = comment->concerned;
    } else if (!own && !is_orphaned && !audit_action_by_chair(action)) {
        return audit_action_wrong(action, "the comment was somebody else's");
    }
    if (comment->state == AUDIT_COMMENT_PLAIN) {
        return audit_action_wrong(action, "the comment was neither a question nor a concern");
    }
    if (comment->state == state) {
        return audit_action_wrong(action, "the comment was %s already",
                                  state == AUDIT_COMMENT_OPEN ? "open" : "resolved");
    }
    comment->state = (uint8_t)state;
    return CONCLAVE_OK;
}

static enum conclave_code change(const struct audit_action *action, struct audit_comment *comment)
{
    if (audit_action_is(action, "comment.edit")) {
        return edit(action, comment);
    }
    if (audit_action_is(action, "comment.resolve")) {
        return settle(action, comment, AUDIT_COMMENT_RESOLVED);
    }
    if (audit_action_is(action, "comment.reopen")) {
        return settle(action, comment, AUDIT_COMMENT_OPEN);
    }
    bool hides = audit_action_is(action, "comment.hide");
    return hides || audit_action_is(action, "comment.unhide") ? hide(action, comment, hides)
                                                              : CONCLAVE_OK;
}

enum conclave_code audit_comment_apply(const struct audit_action *action)
{
    if (audit_action_is(action, "comment.add")) {
        return add(action);
    }
    struct audit_comment *comment = find(action->rights, value_get(action->body, "comment"));
    if (comment == NULL) {
        return audit_action_wrong(action, "there was no such comment");
    }
    struct audit_authorship *concerned = comment->concerned;
    uint64_t before = concerned == NULL ? 0 : concerned->concerns;
    count_concern(comment, -1);
    enum conclave_code code = change(action, comment);
    count_concern(comment, 1);
    if (concerned != NULL && concerned->concerns < before) {
        action->rights->relieved = concerned;
        audit_concern_resolve(action, comment);
    }
    return code == CONCLAVE_OK && concerned != NULL && concerned->concerns > before
               ? audit_concern_raise(action, comment)
               : code;
}
