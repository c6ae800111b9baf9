/* The command decision.state. A statement explains an outcome in a member's words. No rule reads
 * it, so it cannot change the result. A correction is a further statement. */
#include "common/schema/poll.h"
#include "governance/group/power.h"
#include "governance/poll/poll_note.h"
#include "governance/state/body.h"
#include "governance/state/events.h"

/* Finds the number of the next statement. Each author has a share, so that nobody can use up all
 * statements to keep the last word. */
static enum conclave_code find_number(struct machine_context *context, struct slice author,
                                      uint32_t poll, uint32_t question, uint32_t *number)
{
    uint32_t own = 0;
    TRY(poll_statement_count(context->transaction, poll, question, number));
    for (uint32_t i = 0; i < *number; i++) {
        struct poll_note note;
        TRY(poll_note_load(context->transaction, poll, NOTE_STATEMENT,
                           poll_statement_item(question, i), &note));
        own += slice_equal(note.member, author);
    }
    if (own == LIMIT_OWN_STATEMENTS || *number == LIMIT_STATEMENTS) {
        return refuse(context, REFUSAL_STATEMENTS_FULL, .member = author,
                      .limit = own == LIMIT_OWN_STATEMENTS ? own : *number);
    }
    return CONCLAVE_OK;
}

enum conclave_code decision_apply_state(struct machine_context *context,
                                        const struct command *command)
{
    struct decision_state_body body = {0};
    struct slice author = command->envelope->author;
    struct poll *poll = NULL;
    TRY(body_decode(context, command, &body));
    TRY(poll_hold(context, body.poll, &poll));
    if (has_constitution(context) && !(poll_is_straw(poll) && slice_equal(poll->author, author))) {
        TRY(power_require(context, command, POWER_MODERATE, slice_of("", 0)));
    }
    uint32_t question = poll_question_find(poll, body.question);
    if (question == UINT32_MAX || poll->state == POLL_STATE_OPEN) {
        return refuse(context, REFUSAL_STATEMENT_UNDECIDED, .poll = body.poll,
                      .question = body.question);
    }
    const struct poll_note note = {
        .member = author, .time_ms = context->head.time_ms, .text = body.text};
    const struct decision_stated_event event = {
        .poll = body.poll, .question = body.question, .by = author};
    uint32_t number;
    TRY(find_number(context, author, poll->number, question, &number));
    TRY(poll_note_save(context, poll->number, NOTE_STATEMENT, poll_statement_item(question, number),
                       &note));
    return event_emit(context, "decision.stated", &event);
}
