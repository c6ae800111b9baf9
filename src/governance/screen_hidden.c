/* Finds commands that must stay out of the log, because their bytes alone would harm a sealed or
 * secret poll. See machine_screen_hidden. Nothing is written. */
#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/codec/object.h"
#include "governance/machine.h"
#include "governance/poll/poll.h"
#include "governance/screen.h"
#include "governance/state/head.h"
#include "governance/trustee/ceremony.h"

struct screen {
    struct kv_transaction *transaction;
    uint64_t now_ms;
    struct slice command;
    struct envelope envelope;
    struct machine_screening *screening;
};

/* Returns the first value of a field, or NULL. The body need not be valid otherwise. */
static const msgpack_object *field_of(const struct envelope *envelope, const char *name)
{
    const msgpack_object_map *body = &envelope->body->via.map;
    for (uint32_t i = 0; i < body->size; i++) {
        if (codec_is_text(&body->ptr[i].key, slice_of_text(name))) {
            return &body->ptr[i].val;
        }
    }
    return NULL;
}

struct slice machine_named_poll(const struct envelope *envelope)
{
    const msgpack_object *id = field_of(envelope, "poll");
    bool is_text = id != NULL && id->type == MSGPACK_OBJECT_STR;
    return is_text ? slice_of(id->via.str.ptr, id->via.str.size) : slice_of("", 0);
}

bool machine_helps_to_open(struct slice kind)
{
    return slice_is_text(kind, "trustee.share") || slice_is_text(kind, "trustee.mix") ||
           slice_is_text(kind, "trustee.part") || slice_is_text(kind, "trustee.result");
}

/* A trial runs at the earliest time at which its command is valid, so that a fast clock on this
 * node closes no poll. */
static uint64_t trial_time_ms(const struct screen *screen)
{
    uint64_t not_after_ms = screen->envelope.not_after_ms;
    uint64_t earliest_ms =
        not_after_ms > LIMIT_NOT_AFTER_AHEAD_MS ? not_after_ms - LIMIT_NOT_AFTER_AHEAD_MS : 0;
    return earliest_ms < screen->now_ms ? earliest_ms : screen->now_ms;
}

/* Answers the command if the present state would refuse it, or has decided it. */
static enum conclave_code try_command(struct screen *screen)
{
    struct machine_screening *screening = screen->screening;
    enum conclave_code code = screen_in_full(screen->transaction, trial_time_ms(screen),
                                             screen->command, &screening->bytes);
    if (screening->bytes.size > 0) {
        screening->verdict = MACHINE_ANSWERED;
        screening->may_change = true;
    }
    return code;
}

/* --- Ballots --- */

static bool has_only_hidden_fields(const struct envelope *envelope)
{
    static const char *const names[] = {"poll", "number", "key", "hidden", "claimed_at"};
    uint32_t known = 0;
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        known += field_of(envelope, names[i]) != NULL;
    }
    return known == envelope->body->via.map.size;
}

static enum conclave_code ask_for_proofs(struct screen *screen, const struct poll *poll)
{
    struct machine_screening *screening = screen->screening;
    struct ceremony ceremony;
    struct slice terms;
    enum conclave_code code = ceremony_load(screen->transaction, poll->number, 0, &ceremony);
    if (code == CONCLAVE_OK) {
        code = ceremony_terms(screen->transaction, &ceremony, &terms);
    }
    if (code == CONCLAVE_OK) {
        code = codec_get_bytes(field_of(&screen->envelope, "hidden"), &screening->ballot);
    }
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : CONCLAVE_CORRUPT; /* the trial has found all three */
    }
    buffer_append(&screening->bytes, terms.data, terms.size);
    screening->verdict = MACHINE_NEEDS_PROOFS;
    return screening->bytes.status;
}

static enum conclave_code screen_ballot(struct screen *screen, const struct poll *poll)
{
    struct machine_screening *screening = screen->screening;
    if (poll == NULL) { /* the voter may have mistyped the id of a hidden poll */
        return try_command(screen);
    }
    if (!poll_is_hidden(poll)) {
        screening->verdict = MACHINE_ORDINARY_POLL;
        return CONCLAVE_OK;
    }
    if (!has_only_hidden_fields(&screen->envelope)) {
        screening->verdict = MUTANT(open_ballot_enters_log) ? MACHINE_PASSES : MACHINE_REFUSED;
        screening->code = CONCLAVE_BAD_REQUEST;
        codec_error_set(
            &screening->error,
            "this poll is %s, but the ballot is not encrypted, so it was neither counted "
            "nor stored: vote with a newer version of this program, or on the web pages",
            hiding_name(poll->hidden.hiding.mode));
        return CONCLAVE_OK;
    }
    /* No entry has followed the deadline, so an outage may be about to move it. */
    struct machine_head head;
    TRY(head_load(screen->transaction, &head));
    if (head.state_version >= STATE_VERSION_7 && poll->state == POLL_STATE_OPEN &&
        !poll_awaits_trustees(poll) && head.time_ms <= poll->closes_at_ms &&
        trial_time_ms(screen) > poll->closes_at_ms) {
        screening->verdict = MACHINE_REFUSED;
        screening->code = CONCLAVE_BUSY;
        screening->may_change = true;
        codec_error_set(&screening->error, "the cluster has yet to close or extend this poll");
        return CONCLAVE_OK;
    }
    TRY(try_command(screen));
    bool has_proofs = poll->hidden.hiding.mode == HIDING_SECRET;
    return screening->verdict == MACHINE_PASSES && has_proofs ? ask_for_proofs(screen, poll)
                                                              : CONCLAVE_OK;
}

/* --- Shares, mixes, parts and results --- */

static bool is_opening(const struct envelope *envelope, const struct poll *poll)
{
    if (poll == NULL || !poll_is_hidden(poll) || poll->hidden.phase != PHASE_OPENING) {
        return false;
    }
    const msgpack_object *round = field_of(envelope, "round");
    return round == NULL ||
           (round->type == MSGPACK_OBJECT_POSITIVE_INTEGER && round->via.u64 == poll->hidden.round);
}

static enum conclave_code screen_opening(struct screen *screen, const struct poll *poll)
{
    const struct envelope *envelope = &screen->envelope;
    struct machine_screening *screening = screen->screening;
    screening->may_change = true;
    if (is_opening(envelope, poll) || MUTANT(early_share_enters_log)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = machine_reply(screen->transaction, envelope->author, envelope->nonce,
                                            envelope->bytes, &screening->bytes);
    screening->verdict = code == CONCLAVE_OK ? MACHINE_ANSWERED : MACHINE_REFUSED;
    screening->code = CONCLAVE_WRONG_STAGE;
    codec_error_set(&screening->error,
                    "the poll has not closed, or no longer waits for its trustees, so this %.*s is "
                    "not in the log",
                    (int)envelope->kind.size, (const char *)envelope->kind.data);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

/* --- Both --- */

/* `poll` is NULL if the command names no poll that this node knows. */
static enum conclave_code screen_for(struct screen *screen, const struct poll *poll)
{
    uint32_t trustees;
    enum conclave_code code = trustees_added(screen->transaction, &trustees);
    bool is_ballot = !machine_helps_to_open(screen->envelope.kind);
    screen->screening->may_change = poll == NULL;
    if (code != CONCLAVE_OK || (trustees == 0 && (poll == NULL || !is_ballot))) {
        return code; /* a cluster without trustees has no hidden polls */
    }
    return is_ballot ? screen_ballot(screen, poll) : screen_opening(screen, poll);
}

static enum conclave_code screen_envelope(struct screen *screen)
{
    const struct slice id = machine_named_poll(&screen->envelope);
    uint32_t number;
    enum conclave_code code = envelope_id_valid(id) ? poll_find(screen->transaction, id, &number)
                                                    : CONCLAVE_NOT_FOUND;
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? screen_for(screen, NULL) : code;
    }
    struct poll *poll = poll_new();
    code = poll == NULL ? CONCLAVE_NO_MEMORY : poll_load(screen->transaction, number, poll);
    if (code == CONCLAVE_OK) {
        code = screen_for(screen, poll);
    }
    poll_free(poll);
    return code;
}

enum conclave_code machine_screen_hidden(struct kv_transaction *transaction, uint64_t now_ms,
                                         struct slice command, struct machine_screening *screening)
{
    ASSERT(screening != NULL && screening->bytes.size == 0);
    struct screen screen = {
        .transaction = transaction, .now_ms = now_ms, .command = command, .screening = screening};
    screening->verdict = MACHINE_PASSES;
    screening->may_change = false;
    TRY(envelope_decode(&screen.envelope, command, &screening->error));
    enum conclave_code code = CONCLAVE_OK;
    /* An empty body withdraws a pending command, and must enter the log to use up its nonce. */
    if (screen.envelope.body->via.map.size > 0) {
        code = screen_envelope(&screen);
    }
    envelope_close(&screen.envelope);
    return code;
}
