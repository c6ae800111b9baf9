/* The commands that change an open poll: poll.extend and poll.withdraw
 * (docs/reference/SEMANTICS.md, "Changing an open poll").
 *
 * The count is public while a poll is open, so each rule here limits what an officer who has seen
 * it can do. */
#include "common/base/mutant.h"
#include "common/schema/poll.h"
#include "governance/poll/poll_note.h"
#include "governance/poll/straw.h"
#include "governance/run/manager.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/workflow/presiding.h"
#include "governance/workflow/workflow.h"

static enum conclave_code check_running(struct machine_context *context, const struct poll *poll)
{
    if (poll->state != POLL_STATE_OPEN) {
        return refuse(context, REFUSAL_POLL_IS_OVER, .poll = poll->id,
                      .state = slice_of_text(poll_state_name(poll->state)));
    }
    if (poll_awaits_trustees(poll)) {
        return refuse(context, REFUSAL_CHANGE_TOO_LATE, .poll = poll->id,
                      .time = poll->hidden.closed_at_ms);
    }
    /* The entry that closes a poll can come long after its deadline. */
    bool is_over = context->head.time_ms > poll->closes_at_ms || poll_waits(poll);
    return is_over ? refuse(context, REFUSAL_CHANGE_TOO_LATE, .poll = poll->id,
                            .time = poll->closes_at_ms)
                   : CONCLAVE_OK;
}

/* --- poll.extend --- */

/* Refuses the command unless its author presides over the vote. */
static enum conclave_code check_presider(struct machine_context *context,
                                         const struct command *command, const struct poll *poll)
{
    struct kv_transaction *transaction = context->transaction;
    struct proposal proposal;
    struct workflow_run item;
    struct member author;
    struct room room;
    enum refusal_reason obstacle;
    TRY(proposal_load(transaction, poll->questions[0].proposal, &proposal));
    TRY(workflow_run_load(transaction, proposal.number, NULL, &item));
    if (item.floor == FLOOR_NONE && item.main != 0) {
        TRY(workflow_run_load(transaction, item.main, NULL, &item));
    }
    if (item.floor == FLOOR_NONE) {
        return refuse(context, REFUSAL_EXTEND_NOT_ON_FLOOR, .poll = poll->id);
    }
    TRY(room_load(transaction, &item.sitting, context->head.time_ms, &room));
    if (!room_holds_floor(&room)) {
        return refuse(context, REFUSAL_EXTEND_NOT_ON_FLOOR, .poll = poll->id);
    }
    TRY(room_find_presiders(&room));
    TRY(member_load(transaction, command->author, &author));
    TRY(presiding_check_vote(&room, &author, item.number, &obstacle));
    if (obstacle != REFUSAL_NONE) {
        return refuse(context, obstacle, .meeting = sitting_meeting(&room.id), .proposal = item.id);
    }
    return CONCLAVE_OK;
}

/* Refuses the command unless its author may extend this poll. */
static enum conclave_code check_extender(struct machine_context *context,
                                         const struct command *command, const struct poll *poll)
{
    if (!has_constitution(context) || poll_is_straw(poll)) {
        return straw_check_end(context, command, poll);
    }
    if (poll->extend_ms == 0) {
        return refuse(context, REFUSAL_EXTEND_BINDING, .poll = poll->id);
    }
    if (poll->presider_extends) {
        return check_presider(context, command, poll);
    }
    struct slice proposal = poll->questions[0].proposal;
    struct member author;
    bool manages = false;
    TRY(member_load(context->transaction, command->author, &author));
    TRY(manager_is(context->transaction, proposal, &author, context->head.time_ms, &manages));
    return manages ? CONCLAVE_OK
                   : refuse(context, REFUSAL_EXTEND_NOT_MANAGER, .poll = poll->id,
                            .proposal = proposal);
}

static enum conclave_code check_deadline(struct machine_context *context, const struct poll *poll,
                                         uint64_t closes_at_ms)
{
    uint32_t most = poll_is_binding(poll) ? 1 : LIMIT_EXTENSIONS;
    if (poll->extensions >= most && !MUTANT(extended_without_end)) {
        return refuse(context, REFUSAL_EXTEND_TOO_OFTEN, .poll = poll->id, .limit = most);
    }
    if (closes_at_ms <= poll->closes_at_ms) {
        return refuse(context, REFUSAL_EXTEND_NOT_LATER, .poll = poll->id,
                      .time = poll->closes_at_ms);
    }
    /* Anybody present may have to stand in, and could use up the extension with a millisecond. */
    if (poll->presider_extends && closes_at_ms < poll_latest_deadline(poll)) {
        return refuse(context, REFUSAL_EXTEND_IN_PART, .poll = poll->id,
                      .time = poll_latest_deadline(poll));
    }
    return closes_at_ms > poll_latest_deadline(poll)
               ? refuse(context, REFUSAL_EXTEND_TOO_FAR, .poll = poll->id,
                        .time = poll_latest_deadline(poll))
               : CONCLAVE_OK;
}

static enum conclave_code extend(struct machine_context *context, const struct command *command,
                                 struct poll *poll, const struct poll_extend_body *body)
{
    const struct poll_note note = {.member = command->envelope->author,
                                   .time_ms = context->head.time_ms,
                                   .from_ms = poll->closes_at_ms,
                                   .to_ms = body->closes_at,
                                   .text = body->reason};
    const struct poll_extended_event event = {
        .poll = poll->id, .title = poll->title, .closes_at = body->closes_at, .by = note.member};
    struct slice proposal = poll->questions[0].proposal;
    enum conclave_code code =
        poll_note_save(context, poll->number, NOTE_EXTENSION, poll->extensions++, &note);
    poll->closes_at_ms = body->closes_at;
    TRY(code);
    TRY(poll_save_changed(context, poll));
    for (uint32_t i = 0; i < poll->question_count; i++) {
        TRY(workflow_vote_extended(context, poll->questions[i].proposal, poll->id,
                                   poll->closes_at_ms));
    }
    TRY(event_emit(context, "poll.extended", &event));
    /* A straw poll gets no notice, because every member may be allowed to hold many. Neither do
     * five more minutes in a room, which would be over before anybody read of them. */
    if (!poll_is_binding(poll) || poll->presider_extends) {
        return CONCLAVE_OK;
    }
    return manager_acted(context, command, proposal, note.text);
}

enum conclave_code poll_apply_extend(struct machine_context *context, const struct command *command)
{
    struct poll_extend_body body = {0};
    struct poll *poll = NULL;
    TRY(body_decode(context, command, &body));
    TRY(poll_hold(context, body.id, &poll));
    TRY(check_running(context, poll));
    TRY(check_extender(context, command, poll));
    TRY(check_deadline(context, poll, body.closes_at));
    return extend(context, command, poll, &body);
}

/* --- poll.withdraw --- */

/* Refuses the command unless its author is the candidate, or may end the poll and nobody has voted
 * yet. Later an officer could strike out whoever leads. */
static enum conclave_code check_withdrawer(struct machine_context *context,
                                           const struct command *command, const struct poll *poll,
                                           uint32_t item)
{
    struct poll_note note;
    TRY(poll_note_load(context->transaction, poll->number, NOTE_OPTION, item, &note));
    if (slice_equal(note.member, command->envelope->author)) {
        return CONCLAVE_OK;
    }
    if (has_constitution(context)) {
        TRY(straw_check_end(context, command, poll));
    } else if ((command->author_roles & ROLES_CHAIRS) == 0) {
        return refuse(context, REFUSAL_AUTHOR_NOT_CHAIR, .kind = command->envelope->kind,
                      .member = command->envelope->author);
    }
    return poll->voters > 0 && !MUTANT(officer_strikes_candidate)
               ? refuse(context, REFUSAL_WITHDRAW_NOT_CANDIDATE, .poll = poll->id,
                        .value = poll->options[item].id)
               : CONCLAVE_OK;
}

static enum conclave_code withdraw(struct machine_context *context, const struct command *command,
                                   struct poll *poll, const struct poll_withdraw_body *body)
{
    uint32_t asked = poll_question_find(poll, body->question);
    struct poll_question *question = asked == UINT32_MAX ? NULL : &poll->questions[asked];
    uint32_t option = question == NULL ? UINT32_MAX
                                       : poll_option_find(poll, question, body->option);
    if (option == UINT32_MAX) {
        return refuse(context, REFUSAL_WITHDRAW_UNKNOWN, .poll = poll->id,
                      .question = body->question, .value = body->option);
    }
    uint32_t item = question->first_option + option;
    TRY(check_withdrawer(context, command, poll, item));
    bool is_proposal = poll->options[item].proposal.size > 0;
    if (is_proposal || contest_set_has(&question->withdrawn, option)) {
        return refuse(context, is_proposal ? REFUSAL_CANDIDATE_PROPOSAL : REFUSAL_WITHDRAWN_ALREADY,
                      .question = body->question, .value = body->option);
    }
    const struct poll_note note = {.member = command->envelope->author,
                                   .time_ms = context->head.time_ms,
                                   .text = body->reason};
    const struct option_withdrawn_event event = {
        .poll = poll->id, .question = body->question, .option = body->option, .by = note.member};
    contest_set_add(&question->withdrawn, option);
    /* An outcome that was settled with this option may be open without it. */
    poll->early_close = false;
    TRY(poll_note_save(context, poll->number, NOTE_WITHDRAWAL, item, &note));
    TRY(poll_save_changed(context, poll));
    return event_emit(context, "option.withdrawn", &event);
}

enum conclave_code poll_apply_withdraw(struct machine_context *context,
                                       const struct command *command)
{
    struct poll_withdraw_body body = {0};
    struct poll *poll = NULL;
    TRY(body_decode(context, command, &body));
    TRY(poll_hold(context, body.id, &poll));
    TRY(check_running(context, poll));
    return withdraw(context, command, poll, &body);
}
