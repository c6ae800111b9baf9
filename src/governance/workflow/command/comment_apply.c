/* comment.add and comment.edit. */
#include "common/base/mutant.h"
#include "common/schema/comment.h"
#include "governance/discussion/mentioned.h"
#include "governance/discussion/waiting.h"
#include "governance/member/member.h"
#include "governance/poll/ballot.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/workflow/command/comment_command.h"
#include "governance/workflow/workflow.h"

/* --- comment.add --- */

/* Refuses a comment on the rationale of `voter`, unless the subject is a poll in which that member
 * has voted. */
static enum conclave_code check_voter(struct machine_context *context,
                                      const struct subject *subject, struct slice voter)
{
    uint32_t poll;
    uint32_t member;
    bool key_ended;
    struct ballot ballot;
    if (subject->kind != SUBJECT_POLL) {
        return refuse(context, REFUSAL_COMMENT_VOTER_SUBJECT);
    }
    enum conclave_code code = member_find(context->transaction, voter, &member, &key_ended);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_MEMBER_UNKNOWN, .member = voter);
    }
    if (code == CONCLAVE_OK) {
        code = poll_find(context->transaction, subject->id, &poll);
    }
    if (code == CONCLAVE_OK) {
        code = ballot_load(context->transaction, poll, member, &ballot);
    }
    return code == CONCLAVE_NOT_FOUND
               ? refuse(context, REFUSAL_COMMENT_VOTER_ABSENT, .member = voter, .poll = subject->id)
               : code;
}

/* Refuses a reply to a comment that does not exist or has another subject. */
static enum conclave_code check_reply(struct machine_context *context, uint64_t reply_to,
                                      struct slice on)
{
    struct comment parent;
    enum conclave_code code = comment_load(context->transaction, reply_to, &parent);
    if (code == CONCLAVE_NOT_FOUND) {
        return refuse(context, REFUSAL_COMMENT_UNKNOWN, .comment = reply_to);
    }
    if (code == CONCLAVE_OK && !slice_equal(parent.on, on) && !MUTANT(reply_on_other_subject)) {
        return refuse(context, REFUSAL_COMMENT_REPLY_SUBJECT, .comment = reply_to,
                      .value = parent.on);
    }
    return code;
}

static enum conclave_code check_add(struct machine_context *context,
                                    const struct comment_add_body *body, struct subject *subject)
{
    TRY(subject_check(context, "on", body->on, subject));
    if (body->kind.data != NULL && comment_kind_from_name(body->kind) == 0) {
        return refuse(context, REFUSAL_COMMENT_KIND, .value = body->kind);
    }
    TRY(comment_check_text(context, "body", body->body));
    if (body->reply_to != SCHEMA_ABSENT) {
        TRY(check_reply(context, body->reply_to, body->on));
    }
    if (body->voter.data != NULL) {
        TRY(check_voter(context, subject, body->voter));
    }
    return CONCLAVE_OK;
}

static enum conclave_code send_added(struct machine_context *context, const struct comment *comment)
{
    struct buffer mentions;
    buffer_init(&mentions, LIMIT_FRAME_BYTES);
    enum conclave_code code = mentioned_pack(context, comment->mentions, &mentions);
    if (code == CONCLAVE_OK) {
        const struct comment_added_event event = {
            .comment = comment->number,
            .on = comment->on,
            .author = comment->author,
            .kind = slice_of_text(comment_kind_name(comment->kind)),
            .reply_to = comment->reply_to};
        code = event_emit_list(context, "comment.added", &event, buffer_slice(&mentions));
    }
    buffer_close(&mentions);
    return code;
}

/* Writes a new comment and all indexes. */
static enum conclave_code insert(struct machine_context *context, const struct command *command,
                                 const struct subject *subject, const struct comment *comment)
{
    struct discussion_counts counts;
    struct key key;
    TRY(discussion_count(context->transaction, subject, &counts));
    struct comment placed = *comment;
    placed.place = counts.comments + counts.hidden + 1;
    counts.comments++;
    thread_key(&key, KEY_THREAD_COMMENT, subject);
    thread_key_number(&key, placed.place);
    TRY(comment_save(context, &placed));
    uint8_t number[8];
    store_be64(number, comment->number);
    TRY(kv_put(context->transaction, key_slice(&key), slice_of(number, sizeof number)));
    TRY(waiting_age(context));
    TRY(waiting_answered(context, subject, command->author, comment->author, comment->reply_to));
    TRY(waiting_begin(context, comment, &counts));
    return thread_save(context, subject, &counts);
}

enum conclave_code comment_apply_add(struct machine_context *context, const struct command *command)
{
    struct comment_add_body body = {0};
    struct subject subject;
    struct mentioned mentioned;
    uint64_t last;
    TRY(body_decode(context, command, &body));
    TRY(check_add(context, &body, &subject));
    TRY(mentioned_find(context, body.body, body.voter, command->author, &mentioned));
    TRY(comment_last(context->transaction, &last));
    const struct comment comment = {
        .number = last + 1,
        .kind = body.kind.data == NULL ? COMMENT_PLAIN : comment_kind_from_name(body.kind),
        .on = body.on,
        .author = command->envelope->author,
        .reply_to = body.reply_to == SCHEMA_ABSENT ? 0 : body.reply_to,
        .voter = body.voter,
        .mentions = mentioned_slice(&mentioned),
        .index = context->index,
        .time_ms = context->head.time_ms,
        .versions = 1,
        .text_index = context->index,
        .text_position = context->position,
        .text_ms = context->head.time_ms};
    TRY(insert(context, command, &subject, &comment));
    if (subject.kind == SUBJECT_PROPOSAL) {
        TRY(workflow_commented(context, subject.id, command->author));
    }
    if (subject.kind == SUBJECT_PROPOSAL && comment.kind == COMMENT_CONCERN) {
        TRY(workflow_concern_raised(context, subject.id, comment.number, command->author));
    }
    context_set_result(context, "comment", comment.number);
    return send_added(context, &comment);
}

/* --- comment.edit --- */

static enum conclave_code edit(struct machine_context *context, const struct command *command,
                               struct slice text, const struct comment *comment)
{
    struct mentioned mentioned;
    struct comment edited = *comment;
    TRY(mentioned_find(context, text, comment->voter, command->author, &mentioned));
    const struct comment_text before = {.index = comment->text_index,
                                        .position = comment->text_position,
                                        .time_ms = comment->text_ms};
    TRY(comment_text_save(context, comment->number, comment->versions, &before));
    TRY(waiting_change(context, comment, mentioned_slice(&mentioned)));
    TRY(waiting_spare(context, comment->number));
    edited.mentions = mentioned_slice(&mentioned);
    edited.versions++;
    edited.text_index = context->index;
    edited.text_position = context->position;
    edited.text_ms = context->head.time_ms;
    TRY(comment_save(context, &edited));
    context_set_result(context, "version", edited.versions);
    return comment_send_changed(context, command, &edited, "edited");
}

static enum conclave_code check_and_edit(struct machine_context *context,
                                         const struct command *command,
                                         const struct comment_edit_body *body, struct buffer *copy)
{
    struct comment comment;
    TRY(comment_named(context, body->comment, copy, &comment));
    if (!slice_equal(comment.author, command->envelope->author) && !MUTANT(anybody_edits_comment)) {
        return refuse(context, REFUSAL_COMMENT_EDIT_BY_OTHER, .comment = comment.number,
                      .member = comment.author);
    }
    if (comment.versions >= LIMIT_COMMENT_VERSIONS) {
        return refuse(context, REFUSAL_COMMENT_VERSIONS_FULL, .comment = comment.number,
                      .limit = LIMIT_COMMENT_VERSIONS);
    }
    return edit(context, command, body->body, &comment);
}

enum conclave_code comment_apply_edit(struct machine_context *context,
                                      const struct command *command)
{
    struct comment_edit_body body = {0};
    struct buffer copy;
    TRY(body_decode(context, command, &body));
    TRY(comment_check_text(context, "body", body.body));
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = check_and_edit(context, command, &body, &copy);
    buffer_close(&copy);
    return code;
}
