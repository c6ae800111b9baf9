/* The commands that hide, resolve and acknowledge comments. */
#include "common/schema/comment.h"
#include "governance/discussion/waiting.h"
#include "governance/member/out.h"
#include "governance/run/manager.h"
#include "governance/state/body.h"
#include "governance/workflow/command/comment_command.h"
#include "governance/workflow/workflow.h"

enum change {
    CHANGE_HIDE,
    CHANGE_UNHIDE,
    CHANGE_RESOLVE,
    CHANGE_REOPEN
};

static enum conclave_code find_author(const struct machine_context *context,
                                      const struct comment *comment, uint32_t *author)
{
    bool key_ended;
    enum conclave_code code =
        member_find(context->transaction, comment->author, author, &key_ended);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* Refuses to resolve or reopen a comment, unless the command comes from its author or a chair.
 * Under a constitution, the managers of a proposal may resolve its concerns instead. Then sets
 * `manages`. Any active member may resolve the concern of an author who is out. */
static enum conclave_code check_resolver(struct machine_context *context,
                                         const struct command *command,
                                         const struct comment *comment, enum change change,
                                         bool *manages)
{
    const struct subject subject = comment_subject(comment);
    struct member member;
    bool is_orphaned = false;
    bool author = slice_equal(comment->author, command->envelope->author);
    role_set roles = (role_set)(command->author_roles | (author ? ROLE_SET(ROLE_AUTHOR) : 0u));
    if (role_allows(command->rule, roles, false)) {
        return CONCLAVE_OK;
    }
    if (has_constitution(context) && change == CHANGE_RESOLVE && comment->kind == COMMENT_CONCERN &&
        subject.kind == SUBJECT_PROPOSAL) {
        TRY(member_load(context->transaction, command->author, &member));
        TRY(manager_is(context->transaction, subject.id, &member, context->head.time_ms, manages));
        if (member.status == MEMBER_ACTIVE) {
            uint32_t critic;
            TRY(find_author(context, comment, &critic));
            TRY(member_is_out(context->transaction, critic, &is_orphaned));
        }
    }
    if (*manages || is_orphaned) {
        return CONCLAVE_OK;
    }
    return refuse(
        context, has_constitution(context) ? REFUSAL_COMMENT_NOT_MANAGED : REFUSAL_COMMENT_BY_OTHER,
        .comment = comment->number, .member = comment->author);
}

static bool is_already(const struct comment *comment, enum change change)
{
    const bool was[] = {comment->hidden_by.size > 0, comment->hidden_by.size == 0,
                        comment->resolved_by.size > 0, comment->resolved_by.size == 0};
    return was[change];
}

/* Refuses a change that has no effect. Only questions and concerns can be resolved and reopened.
 * Sets `manages` as check_resolver does. */
static enum conclave_code check_change(struct machine_context *context,
                                       const struct command *command, const struct comment *comment,
                                       enum change change, bool *manages)
{
    static const char *const already[] = {"hidden", "visible", "resolved", "open"};
    if (change == CHANGE_RESOLVE || change == CHANGE_REOPEN) {
        TRY(check_resolver(context, command, comment, change, manages));
        if (!comment_can_be_open(comment)) {
            return refuse(context, REFUSAL_COMMENT_NEVER_OPEN, .comment = comment->number,
                          .state = slice_of_text(comment_kind_name(comment->kind)));
        }
    }
    return is_already(comment, change) && command->enactment == NULL
               ? refuse(context, REFUSAL_COMMENT_STATE, .comment = comment->number,
                        .state = slice_of_text(already[change]))
               : CONCLAVE_OK;
}

static void set_state(const struct machine_context *context, const struct command *command,
                      enum change change, struct comment *comment)
{
    switch (change) {
    case CHANGE_HIDE:
        comment->hidden_by = command->envelope->author;
        comment->hidden_ms = context->head.time_ms;
        comment->hidden_index = context->index;
        comment->hidden_position = context->position;
        comment->stays_open = has_constitution(context) && comment->kind == COMMENT_CONCERN;
        return;
    case CHANGE_UNHIDE:
        comment->hidden_by = slice_of("", 0);
        comment->stays_open = false;
        return;
    case CHANGE_RESOLVE:
        comment->resolved_by = command->envelope->author;
        comment->resolved_ms = context->head.time_ms;
        return;
    case CHANGE_REOPEN:
        comment->resolved_by = slice_of("", 0);
        return;
    }
    UNREACHABLE("change");
}

/* Tells the track of a proposal about a change of a concern. */
static enum conclave_code report_concern(struct machine_context *context,
                                         const struct comment *comment, bool was_open)
{
    struct slice proposal = comment_subject(comment).id;
    if (!comment_is_open(comment)) {
        if (was_open) {
            TRY(workflow_concern_resolved(context, proposal, comment->number));
        }
        return workflow_concern_ended(context, proposal);
    }
    if (was_open) {
        return CONCLAVE_OK;
    }
    uint32_t author;
    TRY(find_author(context, comment, &author));
    return workflow_concern_raised(context, proposal, comment->number, author);
}

static enum conclave_code save_change(struct machine_context *context,
                                      const struct command *command, enum change change,
                                      struct comment *comment)
{
    static const char *const names[] = {"hidden", "unhidden", "resolved", "reopened"};
    const struct subject subject = comment_subject(comment);
    const bool was_open = comment_is_open(comment);
    struct discussion_counts counts;
    TRY(discussion_count(context->transaction, &subject, &counts));
    TRY(waiting_end(context, comment, &counts));
    set_state(context, command, change, comment);
    if (change == CHANGE_HIDE || change == CHANGE_UNHIDE) {
        counts.comments = change == CHANGE_HIDE ? counts.comments - 1 : counts.comments + 1;
        counts.hidden = change == CHANGE_HIDE ? counts.hidden + 1 : counts.hidden - 1;
    }
    TRY(waiting_begin(context, comment, &counts));
    if (change != CHANGE_RESOLVE) {
        TRY(waiting_spare(context, comment->number));
    }
    TRY(comment_save(context, comment));
    TRY(thread_save(context, &subject, &counts));
    TRY(comment_send_changed(context, command, comment, names[change]));
    return comment->kind == COMMENT_CONCERN && subject.kind == SUBJECT_PROPOSAL
               ? report_concern(context, comment, was_open)
               : CONCLAVE_OK;
}

static enum conclave_code apply_change(struct machine_context *context,
                                       const struct command *command, uint64_t number,
                                       enum change change)
{
    struct comment comment;
    struct buffer copy;
    bool manages = false;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = comment_named(context, number, &copy, &comment);
    if (code == CONCLAVE_OK) {
        code = check_change(context, command, &comment, change, &manages);
    }
    if (code == CONCLAVE_OK && manages) {
        code = manager_acted(context, command, comment_subject(&comment).id, slice_of("", 0));
    }
    if (code == CONCLAVE_OK && !is_already(&comment, change)) {
        code = save_change(context, command, change, &comment);
    }
    buffer_close(&copy);
    return code;
}

enum conclave_code comment_apply_hide(struct machine_context *context,
                                      const struct command *command)
{
    struct comment_hide_body body = {0};
    TRY(body_decode(context, command, &body));
    TRY(comment_check_text(context, "reason", body.reason));
    return apply_change(context, command, body.comment, CHANGE_HIDE);
}

enum conclave_code comment_apply_unhide(struct machine_context *context,
                                        const struct command *command)
{
    struct comment_unhide_body body = {0};
    TRY(body_decode(context, command, &body));
    return apply_change(context, command, body.comment, CHANGE_UNHIDE);
}

enum conclave_code comment_apply_resolve(struct machine_context *context,
                                         const struct command *command)
{
    struct comment_resolve_body body = {0};
    TRY(body_decode(context, command, &body));
    return apply_change(context, command, body.comment, CHANGE_RESOLVE);
}

enum conclave_code comment_apply_reopen(struct machine_context *context,
                                        const struct command *command)
{
    struct comment_reopen_body body = {0};
    TRY(body_decode(context, command, &body));
    return apply_change(context, command, body.comment, CHANGE_REOPEN);
}

enum conclave_code comment_acknowledge(struct machine_context *context,
                                       const struct command *command)
{
    struct comment_acknowledge_body body = {0};
    struct comment comment;
    struct buffer copy;
    TRY(body_decode(context, command, &body));
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = comment_named(context, body.comment, &copy, &comment);
    if (code == CONCLAVE_OK) {
        code = waiting_acknowledged(context, &comment, command->author, command->envelope->author);
    }
    buffer_close(&copy);
    return code;
}
