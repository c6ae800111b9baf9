/* Closes and cancels polls. */
#include "governance/voting/poll_close.h"

#include "common/base/mutant.h"
#include "common/schema/poll.h"
#include "governance/closing/decision_close.h"
#include "governance/closing/leavers.h"
#include "governance/hidden/hidden.h"
#include "governance/poll/straw.h"
#include "governance/state/body.h"

/* Returns why a poll that is due closes: its deadline has passed, or it is settled. */
static enum poll_closed_by due_by(const struct machine_context *context, const struct poll *poll)
{
    return context->head.time_ms > poll->closes_at_ms ? POLL_BY_DEADLINE : POLL_BY_SETTLED;
}

static enum conclave_code close_poll(struct machine_context *context, struct poll *poll,
                                     const struct decision_end *end, struct buffer *decisions)
{
    return (poll_is_hidden(poll) ? hidden_close : decision_close)(context, poll, end, decisions);
}

enum conclave_code poll_close_due(struct machine_context *context, struct slice id)
{
    struct poll *poll;
    enum conclave_code code = poll_hold(context, id, &poll);
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : CONCLAVE_OK;
    }
    if (poll->state != POLL_STATE_OPEN || context->head.time_ms < poll->due_ms) {
        return CONCLAVE_OK;
    }
    const struct decision_end end = {.by = due_by(context, poll)};
    if (end.by == POLL_BY_SETTLED && !poll_is_hidden(poll) && !poll->ends_with_room) {
        bool is_open_again; /* without a candidate who has left, the missing ballots may matter */
        TRY(leavers_withdraw(context, poll, &is_open_again));
        if (is_open_again) {
            return CONCLAVE_OK;
        }
    }
    struct buffer decisions;
    buffer_init(&decisions, KV_VALUE_BYTES);
    code = close_poll(context, poll, &end, &decisions);
    buffer_close(&decisions);
    return code;
}

static enum conclave_code check_open(struct machine_context *context, const struct poll *poll)
{
    return poll->state == POLL_STATE_OPEN
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_POLL_IS_OVER, .poll = poll->id,
                        .state = slice_of_text(poll_state_name(poll->state)));
}

/* Makes the poll that a command names the current one. Refuses it if the author may not end it, or
 * if it has ended. But an effect has then reached its aim, so `reached` is set instead. */
static enum conclave_code hold_open(struct machine_context *context, const struct command *command,
                                    struct slice id, struct poll **poll, bool *reached)
{
    TRY(poll_hold(context, id, poll));
    TRY(straw_check_end(context, command, *poll));
    *reached = command->enactment != NULL &&
               ((*poll)->state != POLL_STATE_OPEN ||
                context->head.time_ms > (*poll)->closes_at_ms || poll_awaits_trustees(*poll));
    return *reached ? CONCLAVE_OK : check_open(context, *poll);
}

static enum conclave_code cancel(struct machine_context *context, struct poll *poll,
                                 struct slice by, struct slice reason)
{
    struct buffer decisions;
    buffer_init(&decisions, KV_VALUE_BYTES);
    const struct decision_end end = {.by = POLL_BY_CANCEL, .reason = reason, .author = by};
    enum conclave_code code = decision_close(context, poll, &end, &decisions);
    buffer_close(&decisions);
    return code;
}

enum conclave_code poll_apply_close(struct machine_context *context, const struct command *command)
{
    struct poll_close_body body = {0};
    struct poll *poll;
    bool reached = false;
    TRY(body_decode(context, command, &body));
    TRY(hold_open(context, command, body.id, &poll, &reached));
    if (reached) {
        return CONCLAVE_OK;
    }
    if (poll_is_hidden(poll)) {
        TRY(hidden_check_close(context, poll));
    }
    /* After the deadline, the leader is about to close the poll anyway. So it counts as closed by
     * its deadline, not by the chair. */
    bool past = context->head.time_ms > poll->closes_at_ms;
    struct buffer decisions;
    buffer_init(&decisions, KV_VALUE_BYTES);
    const struct decision_end end = {.by = past ? POLL_BY_DEADLINE : POLL_BY_CHAIR,
                                     .author = past ? slice_of("", 0) : command->envelope->author};
    enum conclave_code code = close_poll(context, poll, &end, &decisions);
    if (code == CONCLAVE_OK) {
        struct codec_map map = codec_map_begin(&context->result);
        codec_write_text(&context->result, "decisions");
        codec_write_raw(&context->result, buffer_slice(&decisions));
        codec_map_end(map);
    }
    buffer_close(&decisions);
    return code;
}

enum conclave_code poll_apply_cancel(struct machine_context *context, const struct command *command)
{
    struct poll_cancel_body body = {0};
    struct poll *poll;
    bool reached = false;
    TRY(body_decode(context, command, &body));
    TRY(hold_open(context, command, body.id, &poll, &reached));
    if (reached) {
        return CONCLAVE_OK;
    }
    if ((poll_awaits_trustees(poll) || poll->hidden.round > 1) && !poll_waits(poll) &&
        !MUTANT(cancelled_after_close)) {
        return refuse(context,
                      poll->hidden.round > 1 ? REFUSAL_POLL_REVEALED : REFUSAL_POLL_OPENING,
                      .poll = body.id);
    }
    if (context->head.time_ms > poll->closes_at_ms && !poll_waits(poll)) {
        return refuse(context, REFUSAL_POLL_PAST_CANCEL, .poll = body.id,
                      .time = poll->closes_at_ms);
    }
    return cancel(context, poll, command->envelope->author, body.reason);
}

enum conclave_code poll_cancel_requested(struct machine_context *context, struct slice id,
                                         struct slice by, struct slice reason)
{
    struct poll *poll;
    TRY(poll_hold(context, id, &poll));
    TRY(check_open(context, poll));
    return cancel(context, poll, by, reason);
}
