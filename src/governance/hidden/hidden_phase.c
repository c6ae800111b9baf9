/* Moves a sealed or secret poll from one phase to the next. See hidden.h. */
#include "common/base/mutant.h"
#include "common/hidden/secret_election.h"
#include "common/schema/hidden.h"
#include "governance/closing/closing_lines.h"
#include "governance/closing/decision_close.h"
#include "governance/closing/first_count.h"
#include "governance/hidden/box.h"
#include "governance/hidden/hidden.h"
#include "governance/hidden/unseal.h"
#include "governance/poll/poll_conditions.h"
#include "governance/state/events.h"
#include "governance/trustee/ceremony.h"

static bool is_secret(const struct poll *poll)
{
    return poll->hidden.hiding.mode == HIDING_SECRET;
}

/* Gives the trustees their time, from now on. */
static enum conclave_code await_trustees(struct machine_context *context, struct poll *poll)
{
    poll->hidden.open_by_ms = context->head.time_ms + poll->hidden.hiding.open_within_ms;
    return poll_move_due(context->transaction, poll, poll->hidden.open_by_ms + 1);
}

/* --- Preparing --- */

static enum conclave_code begin_ceremony(struct machine_context *context, const struct poll *poll)
{
    struct terms terms = {.poll = poll->id,
                          .round = poll->hidden.round,
                          .secret = is_secret(poll),
                          .least = poll->hidden.hiding.least};
    memcpy(terms.asked, poll->asked, sizeof terms.asked);
    if (terms.secret) {
        hidden_add_questions(poll, &terms);
    }
    return ceremony_begin(context, poll->number, &poll->hidden.trustees, &terms);
}

enum conclave_code hidden_begin(struct machine_context *context, struct poll *poll)
{
    TRY(trustees_hold(context, &poll->hidden.trustees));
    TRY(poll_hidden_save(context, poll));
    return begin_ceremony(context, poll);
}

static uint32_t measure_ballots(const struct poll *poll, struct point key)
{
    struct terms terms = {.poll = poll->id, .secret = true, .key = key};
    struct secret_election election;
    hidden_add_questions(poll, &terms);
    secret_election_init(&election, &terms);
    return (uint32_t)election.ballot_bytes;
}

enum conclave_code hidden_load_ceremony(struct kv_transaction *transaction, uint32_t poll,
                                        struct ceremony *ceremony)
{
    enum conclave_code code = ceremony_load(transaction, poll, 0, ceremony);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
}

/* The time of the second round runs from the moment at which ballots can be cast. */
static enum conclave_code start_second_round(struct machine_context *context, struct poll *poll)
{
    struct poll_hidden *hidden = &poll->hidden;
    hidden->closed_at_ms = 0;
    hidden->open_by_ms = 0;
    hidden->closer_size = 0;
    poll->closes_at_ms = context->head.time_ms + hidden->hiding.second_for_ms;
    return poll_save_changed(context, poll);
}

enum conclave_code hidden_key_ready(struct machine_context *context, uint32_t number)
{
    struct poll *poll = NULL;
    struct ceremony ceremony;
    TRY(poll_hold_number(context, number, &poll));
    TRY(hidden_load_ceremony(context->transaction, number, &ceremony));
    struct poll_hidden *hidden = &poll->hidden;
    ASSERT(hidden->phase == PHASE_PREPARING && hidden->round == ceremony.round);
    hidden->phase = PHASE_OPEN;
    hidden->ready_at_ms = context->head.time_ms;
    memcpy(hidden->key, ceremony.key.bytes, sizeof hidden->key);
    poll->dirty = true;
    if (is_secret(poll)) {
        hidden->ballot_bytes = measure_ballots(poll, ceremony.key);
    }
    if (hidden->round > 1) {
        TRY(start_second_round(context, poll));
    } else if (!poll_waits(poll)) {
        TRY(poll_move_due(context->transaction, poll, poll_regular_due(poll)));
    }
    const struct poll_ready_event event = {
        .poll = poll->id, .round = hidden->round, .closes_at = poll->closes_at_ms};
    return event_emit(context, "poll.ready", &event);
}

/* --- Closing --- */

enum conclave_code hidden_decide(struct machine_context *context, struct poll *poll,
                                 const struct decision_end *count, struct buffer *decisions)
{
    const struct poll_hidden *hidden = &poll->hidden;
    struct decision_end end = *count;
    ASSERT(hidden->closed_at_ms != 0);
    end.by = hidden->closer_size > 0 ? POLL_BY_CHAIR : POLL_BY_DEADLINE;
    end.author = slice_of(hidden->closer, hidden->closer_size);
    end.reason = slice_of("", 0);
    return decision_close(context, poll, &end, decisions);
}

/* Decides by the ballots that are public, or ends as `not_opened` if none are. */
static enum conclave_code decide(struct machine_context *context, struct poll *poll,
                                 struct buffer *decisions)
{
    const struct decision_end count = {.uncounted = poll->hidden.counted ? 0 : TALLY_NOT_OPENED};
    return hidden_decide(context, poll, &count, decisions);
}

static void note_close(const struct machine_context *context, struct poll *poll,
                       struct slice closer)
{
    ASSERT(closer.size <= sizeof poll->hidden.closer);
    poll->hidden.closed_at_ms = context->head.time_ms;
    poll->hidden.closer_size = (uint8_t)closer.size;
    if (closer.size > 0) {
        memcpy(poll->hidden.closer, closer.data, closer.size);
    }
}

/* Returns whether a secret poll has enough ballots, and some question its quorum. Otherwise a count
 * could decide nothing, and would only tell how the few have voted. */
static bool is_worth_counting(const struct poll *poll)
{
    bool has_quorum = false;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        has_quorum = has_quorum || (poll_quorum_missing(poll, i) == 0 &&
                                    !poll_conditions_lack_quorum(poll, i, NULL));
    }
    return has_quorum && poll->voters >= poll->hidden.hiding.least;
}

/* Saves a poll that has no decision yet. */
static enum conclave_code go_on(struct machine_context *context, struct buffer *decisions)
{
    codec_write_array(decisions, 0);
    return decisions->status == CONCLAVE_OK ? poll_flush(context) : decisions->status;
}

static enum conclave_code close_round(struct machine_context *context, struct poll *poll,
                                      struct buffer *decisions)
{
    bool empty = false;
    if (is_secret(poll) && !is_worth_counting(poll)) {
        const struct decision_end count = {.uncounted = TALLY_NO_QUORUM};
        return hidden_decide(context, poll, &count, decisions);
    }
    TRY(box_is_empty(context->transaction, poll->number, &empty));
    if (poll->delegation_steps > 0) {
        TRY(closing_freeze_lines(context, poll));
    }
    if (empty) {
        poll->hidden.counted = true;
        return decide(context, poll, decisions);
    }
    poll->hidden.phase = PHASE_OPENING;
    const struct poll_opening_event event = {.poll = poll->id, .round = poll->hidden.round};
    TRY(await_trustees(context, poll));
    TRY(event_emit(context, "poll.opening", &event));
    return go_on(context, decisions);
}

static enum conclave_code prepare_second_round(struct machine_context *context, struct poll *poll)
{
    struct poll_hidden *hidden = &poll->hidden;
    const struct poll_revealed_event event = {.poll = poll->id};
    TRY(first_count_save(context, poll));
    hidden->round++;
    hidden->phase = PHASE_PREPARING;
    hidden->ready_at_ms = 0;
    hidden->answered = 0;
    memset(hidden->key, 0, sizeof hidden->key);
    TRY(await_trustees(context, poll));
    TRY(event_emit(context, "poll.revealed", &event));
    return begin_ceremony(context, poll);
}

/* Ends a sealed round whose secret key is known. The timers have opened all ballots, unless one of
 * them was set aside or the cluster was down. */
static enum conclave_code finish_round(struct machine_context *context, struct poll *poll,
                                       struct buffer *decisions)
{
    bool empty = false;
    TRY(box_is_empty(context->transaction, poll->number, &empty));
    if (!empty) {
        TRY(unseal_resume(context, poll));
        return go_on(context, decisions);
    }
    poll->hidden.counted = true;
    if (poll->hidden.round > 1 || poll->hidden.hiding.second_for_ms == 0 || poll->voters == 0) {
        return decide(context, poll, decisions);
    }
    TRY(prepare_second_round(context, poll));
    return go_on(context, decisions);
}

enum conclave_code hidden_close(struct machine_context *context, struct poll *poll,
                                const struct decision_end *end, struct buffer *decisions)
{
    ASSERT(poll->state == POLL_STATE_OPEN && end->by != POLL_BY_CANCEL);
    if (!poll_awaits_trustees(poll)) {
        note_close(context, poll, end->author);
    }
    if (poll->hidden.phase == PHASE_OPEN) {
        return close_round(context, poll, decisions);
    }
    return poll_hidden_has_secret(&poll->hidden) ? finish_round(context, poll, decisions)
                                                 : decide(context, poll, decisions);
}

enum conclave_code hidden_check_close(struct machine_context *context, const struct poll *poll)
{
    if (poll_waits(poll)) {
        return CONCLAVE_OK; /* only a chair can take the step that was set aside */
    }
    if (poll->hidden.phase == PHASE_OPENING && !poll_hidden_has_secret(&poll->hidden)) {
        return refuse(context, REFUSAL_POLL_OPENING, .poll = poll->id);
    }
    /* The decision would not show that a chair has left out the second round. */
    if (poll->hidden.phase == PHASE_PREPARING && poll->hidden.round > 1) {
        return refuse(context, REFUSAL_POLL_PREPARING, .poll = poll->id);
    }
    /* An early close would isolate the first voters. */
    bool early = context->head.time_ms <= poll->closes_at_ms && !MUTANT(secret_closed_early);
    return is_secret(poll) && early && poll->cast_heads < poll->roll_heads
               ? refuse(context, REFUSAL_SECRET_CLOSE_EARLY, .poll = poll->id,
                        .got = poll->cast_heads, .total = poll->roll_heads)
               : CONCLAVE_OK;
}

/* --- Restoring --- */

/* The former cluster may have counted the poll. A second count of other ballots would show the
 * difference. */
static enum conclave_code abandon(struct machine_context *context, struct poll *poll)
{
    struct buffer decisions;
    buffer_init(&decisions, KV_VALUE_BYTES);
    if (!poll_awaits_trustees(poll)) {
        note_close(context, poll, slice_of("", 0));
    }
    enum conclave_code code = decide(context, poll, &decisions);
    buffer_close(&decisions);
    return code;
}

enum conclave_code hidden_await_again(struct machine_context *context, struct poll *poll)
{
    return poll_awaits_trustees(poll) && !poll_hidden_has_secret(&poll->hidden)
               ? await_trustees(context, poll)
               : CONCLAVE_OK;
}

/* The trustees must first be pointed to the new cluster, so their time starts again. So does an
 * unfinished ceremony, whose terms name the former cluster. */
static enum conclave_code carry_over(struct machine_context *context, struct poll *poll)
{
    TRY(hidden_await_again(context, poll));
    return poll->hidden.phase == PHASE_PREPARING ? begin_ceremony(context, poll) : CONCLAVE_OK;
}

enum conclave_code hidden_restored(struct machine_context *context)
{
    const uint32_t last = context->head.polls; /* a track may repeat a vote that ends here */
    struct key prefix;
    struct scan scan;
    struct slice id;
    struct slice value;
    key_begin(&prefix, KEY_POLL_STATE);
    key_u8(&prefix, POLL_STATE_OPEN);
    scan_begin(&scan, &prefix);
    enum conclave_code code;
    while ((code = scan_next(context->transaction, &scan, &id, &value)) == CONCLAVE_OK) {
        struct poll_hidden hidden;
        struct poll *poll = NULL;
        if (value.size != sizeof last) {
            return CONCLAVE_CORRUPT;
        }
        uint32_t number = load_be32(value.data);
        code = poll_hidden_load(context->transaction, id, &hidden);
        if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && number > last)) {
            continue;
        }
        TRY(code);
        TRY(poll_hold_number(context, number, &poll));
        TRY(is_secret(poll) ? abandon(context, poll) : carry_over(context, poll));
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
