/* Decides the command ballot.cast. Begin at cast_open, which has the rule for an ordinary ballot.
 *
 * The poll's count is updated with each ballot, so most polls close without reading their ballots.
 * A later ballot of the same member replaces the earlier one, in the store and in the count
 * (revote.h).
 * Nothing is written until all checks have passed, because a refusal does not abort the
 * transaction. */
#include <sodium.h>

#include "common/base/mutant.h"
#include "common/base/numbers.h"
#include "common/base/state_version.h"
#include "governance/hidden/hidden.h"
#include "governance/meeting/attendance.h"
#include "governance/poll/ballot_by.h"
#include "governance/poll/ballot_check.h"
#include "governance/poll/ballot_count.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/query.h"
#include "governance/voting/revote.h"

#define TIMESTAMP_BYTES 64u

struct cast_body {
    struct slice poll;
    const msgpack_object *answers;
    uint64_t claimed_at_ms;
    const msgpack_object *imported;
    const msgpack_object *by; /* from STATE_VERSION_4 on */
    uint64_t replaces;        /* from STATE_VERSION_8 on; SCHEMA_ABSENT: whichever ballot counts */
};

struct imported_body {
    struct slice file;
    struct slice sha256;
    struct slice bytes;
    struct slice timestamp;
};

/* Checks the file from which a ballot of another system was imported. */
static enum conclave_code check_imported(struct machine_context *context,
                                         const msgpack_object *imported)
{
    static const struct codec_field fields[] = {
        {"file", CODEC_STRING, true, offsetof(struct imported_body, file), 0, 0},
        {"sha256", CODEC_BYTES, true, offsetof(struct imported_body, sha256), 0, 0},
        {"bytes", CODEC_BYTES, true, offsetof(struct imported_body, bytes), 0, 0},
        {"timestamp", CODEC_STRING, false, offsetof(struct imported_body, timestamp), 0, 0},
    };
    struct imported_body body = {0};
    TRY(codec_decode_map(imported, fields, COUNT_OF(fields), true, &body, &context->error));
    TRY(check_text(context, "imported.file", body.file, 1, LIMIT_TITLE_BYTES));
    TRY(check_text(context, "imported.timestamp", body.timestamp, 0, TIMESTAMP_BYTES));
    uint8_t sha256[crypto_hash_sha256_BYTES];
    crypto_hash_sha256(sha256, body.bytes.data, body.bytes.size);
    if (!slice_equal(body.sha256, slice_of(sha256, sizeof sha256))) {
        return refuse(context, REFUSAL_IMPORTED_SHA256_WRONG);
    }
    return CONCLAVE_OK;
}

/* Refuses a ballot if the poll is closed at this log time. Also refuses an imported ballot in an
 * ordinary poll, and an ordinary ballot in an imported poll. */
static enum conclave_code check_poll(struct machine_context *context, const struct poll *poll,
                                     const struct cast_body *body)
{
    if (poll->state != POLL_STATE_OPEN) {
        return refuse(context, REFUSAL_POLL_NOT_OPEN, .poll = poll->id,
                      .state = slice_of_text(poll_state_name(poll->state)));
    }
    /* The deadline decides, not the closing, which a leader may propose late. */
    uint64_t time_ms = context->head.time_ms + MUTANT(last_instant_refused);
    if (MUTANT(deadline_by_client_clock)) {
        time_ms = body->claimed_at_ms;
    }
    if (time_ms > poll->closes_at_ms) {
        return refuse(context, REFUSAL_POLL_PAST_CLOSING, .poll = poll->id,
                      .time = poll->closes_at_ms, .now = context->head.time_ms);
    }
    if (body->imported == NULL) {
        if (poll->imported) {
            return refuse(context, REFUSAL_POLL_IMPORTED, .poll = poll->id);
        }
        return CONCLAVE_OK;
    }
    if (!poll->imported) {
        return refuse(context, REFUSAL_POLL_NOT_IMPORTED, .poll = poll->id);
    }
    if (has_constitution(context)) {
        return refuse(context, REFUSAL_POLL_IMPORT_BOUND); /* an import could fake a vote */
    }
    return check_imported(context, body->imported);
}

/* Refuses a second ballot if either ballot answers or reviews a question that does not allow
 * revotes. */
static enum conclave_code check_revote(struct machine_context *context, const struct poll *poll,
                                       const struct ballot *earlier, const struct ballot *later)
{
    if (earlier->answer_count != poll->question_count) {
        return CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        bool answered = ballot_answers(&earlier->answers[i]) || ballot_answers(&later->answers[i]);
        if (!MUTANT(final_ballot_replaced) && answered &&
            !poll->questions[i].policy.revote_allowed) {
            return refuse(context, REFUSAL_BALLOT_FINAL, .question = poll->questions[i].id,
                          .entry = earlier->index);
        }
    }
    return CONCLAVE_OK;
}

/* Writes the result, sends the event, and lists the voter as present at the poll's meeting.
 * `number` counts the member's ballots in the poll. */
static enum conclave_code announce(struct machine_context *context, const struct command *command,
                                   struct poll *poll, uint32_t number, uint32_t answered)
{
    context->head.ballots++;
    struct codec_map map = codec_map_begin(&context->result);
    codec_write_text(&context->result, "ballot");
    codec_write_u64(&context->result, number);
    codec_write_text(&context->result, "answered");
    codec_write_u64(&context->result, answered);
    codec_map_end(map);
    const struct event_ballot event = {.poll = poll->id,
                                       .member = command->envelope->author,
                                       .member_number = command->author,
                                       .ballot = number,
                                       .ballots = poll->voters};
    TRY(event_ballot_in(context, &event));
    return attendance_note_ballot(context, command, poll);
}

/* Counts and stores a ballot. `earlier` is the one that it replaces, or NULL. */
static enum conclave_code accept_ballot(struct machine_context *context,
                                        const struct command *command, struct poll *poll,
                                        const struct roll_voter *voter,
                                        const struct ballot *earlier, const struct ballot *ballot)
{
    ASSERT(poll->state == POLL_STATE_OPEN && !poll_is_hidden(poll));
    ASSERT(voter->member == command->author);
    poll->dirty = true;
    if (earlier == NULL) {
        TRY(ballot_count_voter(context, poll, voter, true));
    } else {
        const bool adds = MUTANT(revote_counted_twice); /* false: take the earlier answers out */
        TRY(ballot_count_answers(context, poll, voter, earlier, adds));
    }
    TRY(ballot_count_answers(context, poll, voter, ballot, true));
    TRY(ballot_save(context, poll->number, voter->member, ballot));
    uint32_t answered = 0;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        if (ballot_answers(&ballot->answers[i])) {
            answered++;
        }
    }
    return announce(context, command, poll, ballot->number, answered);
}

static enum conclave_code parse_cast(struct machine_context *context, const struct command *command,
                                     struct cast_body *body)
{
    static const struct codec_field fields[] = {
        {"poll", CODEC_STRING, true, offsetof(struct cast_body, poll), 0, 0},
        {"answers", CODEC_ARRAY, true, offsetof(struct cast_body, answers), 0, 0},
        {"claimed_at", CODEC_U64, false, offsetof(struct cast_body, claimed_at_ms), 0, 0},
        {"imported", CODEC_MAP, false, offsetof(struct cast_body, imported), 0, 0},
        {"by", CODEC_MAP, false, offsetof(struct cast_body, by), 0, 0},
        {"replaces", CODEC_U64, false, offsetof(struct cast_body, replaces), 0, 0},
    };
    size_t field_count = COUNT_OF(fields); /* earlier versions refuse the last ones as unknown */
    if (context->head.state_version < STATE_VERSION_8) {
        field_count--;
    }
    if (context->head.state_version < STATE_VERSION_4) {
        field_count--;
    }
    *body = (struct cast_body){.claimed_at_ms = UINT64_MAX, .replaces = SCHEMA_ABSENT};
    return codec_decode_map(command->envelope->body, fields, field_count, true, body,
                            &context->error);
}

static role_set roles_on_roll(const struct roll_voter *voter)
{
    role_set roles = 0;
    if (voter->elector) {
        roles |= ROLE_SET(ROLE_VOTER);
    }
    if (voter->expert_mask != 0) {
        roles |= ROLE_SET(ROLE_EXPERT);
    }
    return roles;
}

/* The frozen roll decides who may vote, even if the member has changed since. */
static enum conclave_code find_voter(struct machine_context *context, const struct command *command,
                                     const struct poll *poll, struct roll_voter *voter)
{
    enum conclave_code code = roll_find(context->transaction, poll->roll, command->author, voter);
    bool allowed = code == CONCLAVE_OK &&
                   role_allows(command->rule, roles_on_roll(voter) | command->author_roles, false);
    if (code == CONCLAVE_NOT_FOUND || (code == CONCLAVE_OK && !allowed)) {
        return refuse(context, REFUSAL_MEMBER_NOT_ON_ROLL, .member = command->envelope->author,
                      .poll = poll->id);
    }
    return code;
}

/* Decides an encrypted ballot. Nobody can read its answers yet, so only its voter is counted. */
static enum conclave_code cast_hidden(struct machine_context *context,
                                      const struct command *command)
{
    struct ballot_cast_body body = {0};
    struct poll *poll = NULL;
    struct roll_voter voter;
    uint32_t number = 0;
    context->error.refusal.reason = REFUSAL_NONE;
    struct schema_field fields[SCHEMA_FIELDS_MAX];
    body_fields_until(command, "replaces", fields); /* a hidden ballot has `number` instead */
    TRY(schema_decode(fields, command->envelope->body, true, &body, &context->error));
    TRY(poll_hold(context, body.poll, &poll));
    TRY(hidden_check_cast(context, poll, &body));
    const struct cast_body plain = {.poll = body.poll, .claimed_at_ms = body.claimed_at};
    TRY(check_poll(context, poll, &plain));
    TRY(find_voter(context, command, poll, &voter));
    TRY(hidden_cast(context, command, poll, &voter, &body, &number));
    return announce(context, command, poll, number, 0);
}

static enum conclave_code cast_open(struct machine_context *context, const struct command *command,
                                    const struct cast_body *body)
{
    struct poll *poll;
    struct roll_voter voter;
    TRY(poll_hold(context, body->poll, &poll));
    if (poll_is_hidden(poll)) {
        return refuse(context, REFUSAL_BALLOT_NOT_HIDDEN, .poll = poll->id,
                      .field = slice_of_text("answers"),
                      .state = slice_of_text(hiding_name(poll->hidden.hiding.mode)));
    }
    TRY(check_poll(context, poll, body));
    TRY(find_voter(context, command, poll, &voter));
    struct ballot ballot; /* 6 KB; ballot_check_answers sets only the part that is used */
    ballot.index = context->index;
    ballot.position = context->position;
    ballot.time_ms = context->head.time_ms;
    ballot.number = 1;
    ballot.has_claimed = body->claimed_at_ms != UINT64_MAX;
    ballot.claimed_at_ms = 0;
    if (ballot.has_claimed) {
        ballot.claimed_at_ms = body->claimed_at_ms;
    }
    TRY(ballot_check_answers(context, poll, &voter, body->answers, &ballot));
    TRY(ballot_check_by(context, poll, command->author, body->by, &ballot));
    struct ballot earlier;
    enum conclave_code code =
        ballot_load(context->transaction, poll->number, voter.member, &earlier);
    const bool names_earlier = body->replaces != SCHEMA_ABSENT;
    if (code == CONCLAVE_NOT_FOUND) {
        if (names_earlier) {
            TRY(revote_check_current(context, poll, body->replaces, nullptr));
        }
        return accept_ballot(context, command, poll, &voter, NULL, &ballot);
    }
    TRY(code);
    TRY(check_revote(context, poll, &earlier, &ballot));
    if (names_earlier) {
        TRY(revote_check_current(context, poll, body->replaces, &earlier));
        TRY(revote_check_kept(context, poll, &earlier, &ballot, body->answers));
    }
    ballot.number = earlier.number + 1;
    return accept_ballot(context, command, poll, &voter, &earlier, &ballot);
}

enum conclave_code ballot_apply_cast(struct machine_context *context, const struct command *command)
{
    struct cast_body body;
    if (command->envelope->bytes.size > LIMIT_BALLOT_BYTES) {
        return refuse(context, REFUSAL_BALLOT_TOO_LARGE, .got = command->envelope->bytes.size,
                      .limit = LIMIT_BALLOT_BYTES);
    }
    enum conclave_code code = parse_cast(context, command, &body);
    if (code == CONCLAVE_OK) {
        return cast_open(context, command, &body);
    }
    /* An encrypted ballot gets here too, because parse_cast refuses its field `hidden`. Looking for
     * that field only now keeps ordinary ballots fast. */
    bool is_hidden = context->head.state_version >= STATE_VERSION_5 &&
                     query_map_value(command->envelope->body, "hidden") != NULL;
    if (is_hidden) {
        return cast_hidden(context, command);
    }
    return code;
}
