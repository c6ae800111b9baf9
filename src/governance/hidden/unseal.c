/* See unseal.h. */
#include "governance/hidden/unseal.h"

#include "common/base/mutant.h"
#include "common/base/state_version.h"
#include "common/schema/hidden.h"
#include "governance/hidden/box.h"
#include "governance/hidden/opening.h"
#include "governance/poll/ballot_by.h"
#include "governance/poll/ballot_check.h"
#include "governance/state/body.h"
#include "governance/state/cluster_record.h"
#include "governance/state/query.h"
#include "governance/state/timer.h"

#define AGAIN_AFTER_MS (UINT64_C(24) * 3600 * 1000)

/* The cost of decrypting one ballot. The timers of one log entry have a budget of TIMER_LOAD_MAX,
 * which is enough for 20 small ballots, or 6 of the largest. That takes a few milliseconds. Then
 * the node pauses, so that voters in other polls get their turn. */
#define BALLOT_LOAD 48u
#define BLOCK_LOAD  2u /* for each KiB */
#define PAUSE_MS    8u

enum conclave_code unseal_ballot(const struct poll_hidden *hidden,
                                 const struct sealed_ballot_owner *owner, struct slice box,
                                 struct sealed_ballot *ballot)
{
    static const struct sealed_box_key none;
    ASSERT(owner->round >= 1 && owner->round <= HIDDEN_ROUNDS);
    const struct sealed_box_key *key = &hidden->box_keys[owner->round - 1];
    *ballot = (struct sealed_ballot){0};
    return memcmp(key, &none, sizeof none) == 0 ? CONCLAVE_BAD_VALUE
                                                : sealed_ballot_open(ballot, box, key, owner);
}

enum conclave_code unseal_command(const struct poll_hidden *hidden, const struct envelope *envelope,
                                  uint32_t round, struct sealed_ballot *ballot)
{
    const msgpack_object *poll = query_map_value(envelope->body, "poll");
    const msgpack_object *bytes = query_map_value(envelope->body, "hidden");
    struct sealed_ballot_owner owner = {.member = envelope->author, .round = round};
    struct slice box;
    *ballot = (struct sealed_ballot){0};
    if (poll == NULL || bytes == NULL || codec_get_string(poll, &owner.poll) != CONCLAVE_OK ||
        codec_get_bytes(bytes, &box) != CONCLAVE_OK) {
        return CONCLAVE_BAD_VALUE;
    }
    return unseal_ballot(hidden, &owner, box, ballot);
}

static enum conclave_code resume_after(struct machine_context *context, struct poll *poll,
                                       uint64_t pause_ms)
{
    uint64_t now_ms = context->head.time_ms;
    TRY(poll_move_due(context->transaction, poll, now_ms + AGAIN_AFTER_MS));
    /* A timer is due when log time is past its deadline. */
    return timer_set(context, now_ms + pause_ms - 1, TIMER_UNSEAL, poll->number);
}

enum conclave_code unseal_resume(struct machine_context *context, struct poll *poll)
{
    return resume_after(context, poll, 0);
}

/* --- trustee.share --- */

static void combine_shares(const struct opening *opening, struct poll_hidden *hidden)
{
    struct scalar shares[LIMIT_TRUSTEES] = {0};
    uint32_t seats = 0;
    for (uint32_t place = 0; place < hidden->trustees.count; place++) {
        if ((hidden->answered >> place & 1) != 0) {
            uint32_t seat = ceremony_seat_of(&opening->ceremony, place);
            memcpy(shares[seat].bytes, hidden->shares[place], HIDDEN_WORD_BYTES);
            seats |= 1u << seat;
        }
    }
    struct scalar secret = pedersen_combine(seats, shares);
    struct sealed_box_key key;
    if (sealed_box_key_of(&key, &secret)) { /* otherwise, once in 2^126, all ballots are void */
        hidden->box_keys[hidden->secret_count] = key;
    }
    memcpy(hidden->secrets[hidden->secret_count++], secret.bytes, HIDDEN_WORD_BYTES);
}

/* Finds the trustee whose share this is. That is the author, unless a restore has come after the
 * key. The poll's trustees may then be lost, so from STATE_VERSION_8 on any trustee in service can
 * publish their shares from a backup. A share proves itself, whoever sends it. */
static enum conclave_code find_owner(struct machine_context *context, struct opening *opening,
                                     struct slice bytes)
{
    const struct ceremony *ceremony = &opening->ceremony;
    struct restore_record restored;
    /* Few clusters were ever restored, and reading the terms checks every point in them. */
    enum conclave_code code = restore_load(context->transaction, &restored);
    if (code == CONCLAVE_NOT_FOUND || context->head.state_version < STATE_VERSION_8) {
        return opening_find_author(context, opening);
    }
    TRY(code);
    struct slice packed;
    struct terms terms;
    TRY(ceremony_terms(context->transaction, ceremony, &packed));
    code = terms_read(&terms, packed);
    if (code != CONCLAVE_OK) {
        return store_failed(code) ? code : CONCLAVE_CORRUPT;
    }
    if (memcmp(terms.cluster, context->cluster_id, sizeof terms.cluster) == 0) {
        return opening_find_author(context, opening);
    }
    struct pedersen words;
    struct scalar share;
    memcpy(share.bytes, bytes.data, sizeof share.bytes);
    TRY(ceremony_load_words(context->transaction, ceremony, &words));
    for (uint32_t seat = 0; seat < terms.seat_count; seat++) {
        if (pedersen_share_valid(&words, seat, &share)) {
            opening->place = terms.seats[seat];
            return CONCLAVE_OK;
        }
    }
    return opening_find_author(context, opening);
}

static enum conclave_code check_share(struct machine_context *context,
                                      const struct opening *opening, struct slice bytes)
{
    struct pedersen words;
    struct scalar share;
    memcpy(share.bytes, bytes.data, sizeof share.bytes);
    TRY(opening_check_once(context, opening, opening->poll->hidden.answered));
    TRY(ceremony_load_words(context->transaction, &opening->ceremony, &words));
    uint32_t seat = ceremony_seat_of(&opening->ceremony, opening->place);
    if (!pedersen_share_valid(&words, seat, &share) && !MUTANT(false_share_accepted)) {
        return opening_refuse(context, opening, REFUSAL_OPENING_SHARE, 0);
    }
    return CONCLAVE_OK;
}

enum conclave_code unseal_apply_share(struct machine_context *context,
                                      const struct command *command)
{
    struct trustee_share_body body = {0};
    struct opening opening = {0};
    TRY(body_decode(context, command, &body));
    TRY(opening_load(context, command, body.poll, HIDING_SEALED, body.round, &opening));
    TRY(find_owner(context, &opening, body.share));
    TRY(check_share(context, &opening, body.share));
    struct poll_hidden *hidden = &opening.poll->hidden;
    memcpy(hidden->shares[opening.place], body.share.data, HIDDEN_WORD_BYTES);
    TRY(opening_accept(context, &opening, &hidden->answered, "share"));
    if (ceremony_count(hidden->answered) < opening.need) {
        return CONCLAVE_OK;
    }
    combine_shares(&opening, hidden);
    return unseal_resume(context, opening.poll);
}

/* --- The ballots --- */

/* Reads a ballot from the box, with the checks of an ordinary ballot.cast. A refusal voids it. */
static enum conclave_code read_ballot(struct machine_context *context, const struct poll *poll,
                                      const struct roll_voter *voter,
                                      const struct box_ballot *boxed, struct ballot *ballot)
{
    struct member member;
    struct sealed_ballot plain = {0};
    TRY(member_load(context->transaction, voter->member, &member));
    member.kind = (enum member_kind)boxed->kind;
    member.model = boxed->model;
    const struct sealed_ballot_owner owner = {
        .poll = poll->id, .member = member.id, .round = poll->hidden.round};
    enum conclave_code code = unseal_ballot(&poll->hidden, &owner, boxed->hidden, &plain);
    if (code == CONCLAVE_BAD_VALUE ||
        (code == CONCLAVE_OK && plain.answers->type != MSGPACK_OBJECT_ARRAY)) {
        code = refuse(context, REFUSAL_BALLOT_UNREADABLE);
    }
    box_begin_ballot(boxed, poll, ballot);
    if (code == CONCLAVE_OK) {
        code = ballot_check_answers(context, poll, voter, plain.answers, ballot);
    }
    if (code == CONCLAVE_OK) {
        code = ballot_check_by_member(context, poll, &member, plain.by, ballot);
    }
    sealed_ballot_close(&plain);
    return code;
}

/* Takes the voter's first ballot out of the count, and keeps it for queries. */
static enum conclave_code retire_first(struct machine_context *context, struct poll *poll,
                                       const struct roll_voter *voter, const struct ballot *revised)
{
    struct ballot first;
    enum conclave_code code =
        ballot_load(context->transaction, poll->number, voter->member, &first);
    if (code != CONCLAVE_OK || first.answer_count != poll->question_count) {
        return store_failed(code) ? code : CONCLAVE_CORRUPT;
    }
    for (uint32_t i = 0; i < poll->question_count; i++) {
        poll->hidden.changed[i] += ballot_same_answer(&first, revised, i) ? 0 : 1;
    }
    TRY(ballot_count_answers(context, poll, voter, &first, false));
    return ballot_save_first(context, poll->number, voter->member, &first);
}

static enum conclave_code open_ballot(struct machine_context *context, struct poll *poll,
                                      uint32_t member, const struct box_ballot *boxed)
{
    struct roll_voter voter;
    struct ballot ballot;
    enum conclave_code code = roll_find(context->transaction, poll->roll, member, &voter);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    code = read_ballot(context, poll, &voter, boxed, &ballot);
    if (code != CONCLAVE_OK) {
        return store_failed(code)
                   ? code
                   : box_make_void(context, poll, &voter, context->error.refusal.reason);
    }
    if (poll->hidden.round > 1 && !MUTANT(revision_counted_beside_first)) {
        TRY(retire_first(context, poll, &voter, &ballot));
    }
    TRY(ballot_count_answers(context, poll, &voter, &ballot, true));
    return ballot_save(context, poll->number, member, &ballot);
}

/* Opens ballots until the timers of this entry have done their share of work. Returns NOT_FOUND if
 * that has emptied the box. */
static enum conclave_code open_some(struct machine_context *context, struct poll *poll)
{
    struct scan scan;
    struct box_ballot boxed;
    uint32_t member;
    ASSERT(context->in_timer);
    box_scan(&scan, poll->number, 0);
    enum conclave_code code;
    while ((code = box_next(context->transaction, &scan, &member, &boxed)) == CONCLAVE_OK &&
           context->timer_load < TIMER_LOAD_MAX) {
        uint32_t blocks = (uint32_t)(boxed.hidden.size / SEALED_BALLOT_BLOCK_BYTES);
        timer_add_load(context, BALLOT_LOAD + blocks * BLOCK_LOAD);
        TRY(open_ballot(context, poll, member, &boxed));
        TRY(box_remove(context->transaction, poll->number, member));
    }
    return code;
}

enum conclave_code unseal_timer(struct machine_context *context, uint32_t number)
{
    struct poll *poll = NULL;
    TRY(poll_hold_number(context, number, &poll));
    if (poll->hidden.phase != PHASE_OPENING || !poll_hidden_has_secret(&poll->hidden)) {
        return CONCLAVE_OK;
    }
    enum conclave_code code = open_some(context, poll);
    if (code == CONCLAVE_NOT_FOUND) {
        code = poll_move_due(context->transaction, poll, context->head.time_ms);
    } else if (code == CONCLAVE_OK) {
        code = resume_after(context, poll, PAUSE_MS);
    }
    return code == CONCLAVE_OK ? poll_flush(context) : code;
}
