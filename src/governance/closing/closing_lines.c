/* See closing_lines.h. */
#include "governance/closing/closing_lines.h"

#include "common/base/memory.h"
#include "common/base/mutant.h"
#include "governance/closing/closing_voters.h"
#include "governance/delegation/delegation.h"
#include "governance/member/member.h"
#include "governance/member/out.h"

#define LINES_VERSION 1u

/* Returns the index of the voter with this member number, or UINT32_MAX. */
static uint32_t find_voter(const struct closing *closing, uint32_t member)
{
    uint32_t voter = closing_voter_from(closing, member);
    bool found = voter < closing->voter_count && closing->voters[voter].member == member;
    return found ? voter : UINT32_MAX;
}

static enum conclave_code note_voted(void *context, uint32_t voter, struct slice record)
{
    struct carry_voter *lines = context;
    (void)record;
    lines[voter].voted = true;
    return CONCLAVE_OK;
}

/* Sets `revoked` if the keys of the member were revoked. */
static enum conclave_code is_revoked(struct machine_context *context, uint32_t number,
                                     bool *revoked)
{
    struct member member;
    enum conclave_code code = member_load(context->transaction, number, &member);
    *revoked = code == CONCLAVE_OK && member.status == MEMBER_REVOKED;
    return code;
}

/* Sets `to` of a line. A delegate who is out counts as one outside the electorate, unless the
 * delegate is revoked, which is a reason of its own. */
static enum conclave_code find_delegate(struct machine_context *context,
                                        const struct closing *closing, uint32_t member,
                                        uint32_t *to)
{
    bool is_out = false;
    bool revoked = false;
    TRY(member_is_out(context->transaction, member, &is_out));
    if (is_out) {
        TRY(is_revoked(context, member, &revoked));
    }
    uint32_t voter = is_out && !revoked ? UINT32_MAX : find_voter(closing, member);
    *to = voter == UINT32_MAX ? CARRY_TO_OUTSIDE : voter;
    return CONCLAVE_OK;
}

/* Reads the delegations of one scope that are in force at `at_ms`. They override those of a wider
 * scope. Delegations and voters are both sorted by member number. So each step can skip all
 * delegations of members who are not on the roll, and all voters without a delegation. */
static enum conclave_code read_scope(struct machine_context *context, const struct closing *closing,
                                     const struct delegation_scope *scope, uint64_t at_ms,
                                     struct carry_voter *lines)
{
    uint32_t voter = 0;
    enum conclave_code code = CONCLAVE_OK;
    while (voter < closing->voter_count) {
        struct delegation delegation;
        code = delegation_find_from(context->transaction, scope, closing->voters[voter].member,
                                    &delegation);
        if (code != CONCLAVE_OK) {
            break;
        }
        voter = closing_voter_from(closing, delegation.member);
        if (voter == closing->voter_count || closing->voters[voter].member != delegation.member) {
            continue;
        }
        if (delegation_holds(&delegation, at_ms)) {
            lines[voter].to = CARRY_TO_NOBODY;
            if (delegation.to != 0) {
                TRY(find_delegate(context, closing, delegation.to, &lines[voter].to));
            }
        }
        voter++;
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

static enum conclave_code read_lines(struct machine_context *context, const struct poll *poll,
                                     const struct closing *closing, struct carry_voter *lines)
{
    const struct delegation_scope scopes[] = {{DELEGATION_ALL, slice_of("", 0)},
                                              {DELEGATION_CATEGORY, poll->category},
                                              {DELEGATION_POLL, poll->id}};
    /* Delegations count if they are in force when the poll ends: now, or at its deadline if that is
     * earlier. The entry that closes the poll can come long after the deadline. */
    uint64_t now_ms = context->head.time_ms;
    uint64_t at_ms = now_ms < poll->closes_at_ms || MUTANT(delegation_expires_at_close)
                         ? now_ms
                         : poll->closes_at_ms;
    for (size_t i = 0; i < sizeof scopes / sizeof scopes[0]; i++) {
        bool applies = scopes[i].kind == DELEGATION_ALL ||
                       (scopes[i].id.size > 0 && !MUTANT(scoped_delegation_ignored));
        if (applies) {
            TRY(read_scope(context, closing, &scopes[i], at_ms, lines));
        }
    }
    return CONCLAVE_OK;
}

/* Returns a line without a delegate for each voter, or NULL. */
static struct carry_voter *new_lines(const struct closing *closing)
{
    struct carry_voter *lines = memory_allocate(closing->voter_count * sizeof *lines);
    for (uint32_t i = 0; lines != NULL && i < closing->voter_count; i++) {
        lines[i] = (struct carry_voter){.to = CARRY_TO_NOBODY};
    }
    return lines;
}

/* --- The record HIDDEN_LINES: each voter who has a delegate, the delegate, and whether the
 * delegate is revoked. Both are indexes into the voters. --- */

static enum conclave_code save_lines(struct machine_context *context, const struct poll *poll,
                                     const struct closing *closing, const struct carry_voter *lines)
{
    struct buffer *record = record_begin(context, LINES_VERSION);
    for (uint32_t i = 0; i < closing->voter_count; i++) {
        bool revoked = false;
        if (lines[i].to < closing->voter_count) {
            TRY(is_revoked(context, closing->voters[lines[i].to].member, &revoked));
        }
        if (lines[i].to != CARRY_TO_NOBODY) {
            encode_u32(record, i);
            encode_u32(record, lines[i].to);
            encode_u8(record, revoked ? 1 : 0);
        }
    }
    struct key key;
    key_of_u32(&key, KEY_HIDDEN_LINES, poll->number);
    return store_put(context->transaction, &key, record);
}

enum conclave_code closing_freeze_lines(struct machine_context *context, const struct poll *poll)
{
    struct closing closing = {0};
    struct carry_voter *lines = NULL;
    enum conclave_code code = closing_load_voters(context, poll, &closing);
    if (code == CONCLAVE_OK) {
        lines = new_lines(&closing);
        code = lines == NULL ? CONCLAVE_NO_MEMORY : read_lines(context, poll, &closing, lines);
    }
    if (code == CONCLAVE_OK) {
        code = save_lines(context, poll, &closing, lines);
    }
    memory_free(lines);
    closing_close(&closing, poll);
    return code;
}

static enum conclave_code load_lines(struct machine_context *context, const struct poll *poll,
                                     struct closing *closing, struct carry_voter *lines)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_HIDDEN_LINES, poll->number);
    TRY(store_get_known(context->transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    bool valid = decode_u8(&decoder) == LINES_VERSION;
    while (valid && !decoder_done(&decoder)) {
        uint32_t voter = decode_u32(&decoder);
        uint32_t to = decode_u32(&decoder);
        bool revoked = decode_u8(&decoder) != 0;
        valid = !decoder.failed && voter < closing->voter_count &&
                (to < closing->voter_count || to == CARRY_TO_OUTSIDE);
        if (valid) {
            lines[voter].to = to;
        }
        if (valid && revoked && to < closing->voter_count) {
            closing->lines[to].revoked = true;
        }
    }
    return valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

/* --- Following --- */

/* Finds the delegate whose ballot counts for an absent voter. */
static enum conclave_code follow_line(struct machine_context *context, const struct poll *poll,
                                      struct closing *closing, const struct carry_voter *lines,
                                      uint32_t voter)
{
    struct closing_line *line = &closing->lines[voter];
    line->result = (uint8_t)carry_follow(lines, voter, poll->delegation_steps, &line->delegate);
    if (line->result != CARRY_DONE) {
        return CONCLAVE_OK;
    }
    bool revoked = closing->lines[line->delegate].revoked;
    enum conclave_code code =
        poll_is_hidden(poll)
            ? CONCLAVE_OK
            : is_revoked(context, closing->voters[line->delegate].member, &revoked);
    line->result = revoked && !MUTANT(revoked_delegate_carries) ? CARRY_REVOKED : CARRY_DONE;
    return code;
}

static enum conclave_code follow_lines(struct machine_context *context, struct poll *poll,
                                       struct closing *closing, const struct carry_voter *lines)
{
    struct poll_carried *carried = &poll->carried;
    enum conclave_code code = CONCLAVE_OK;
    for (uint32_t i = 0; code == CONCLAVE_OK && i < closing->voter_count; i++) {
        struct closing_line *line = &closing->lines[i];
        line->result = CARRY_NOT_ASKED;
        if (lines[i].voted || lines[i].to == CARRY_TO_NOBODY) {
            continue;
        }
        code = follow_line(context, poll, closing, lines, i);
        /* The voters are in the order of their admission, so the oldest members come first. */
        if (line->result == CARRY_DONE && poll->delegation_most > 0 &&
            closing->lines[line->delegate].heads == poll->delegation_most) {
            line->result = CARRY_TOO_MANY;
        }
        if (line->result != CARRY_DONE) {
            carried->lost[line->result]++;
            continue;
        }
        carried->heads++;
        carried->weight += closing->voters[i].weight;
        line->next = closing->lines[line->delegate].next;
        closing->lines[line->delegate].next = i;
        closing->lines[line->delegate].heads++;
        uint32_t counted = MUTANT(carried_weight_of_delegate) ? line->delegate : i;
        closing->lines[line->delegate].carries += closing->voters[counted].weight;
    }
    return code;
}

enum conclave_code closing_follow_lines(struct machine_context *context, struct poll *poll,
                                        struct closing *closing)
{
    struct carry_voter *lines = new_lines(closing);
    closing->lines = memory_allocate_zeroed(closing->voter_count, sizeof *closing->lines);
    if (lines == NULL || closing->lines == NULL) {
        memory_free(lines);
        return CONCLAVE_NO_MEMORY;
    }
    enum conclave_code code = poll_is_hidden(poll) ? load_lines(context, poll, closing, lines)
                                                   : read_lines(context, poll, closing, lines);
    if (code == CONCLAVE_OK) {
        code = closing_visit_ballots(context->transaction, poll, closing, note_voted, lines);
    }
    if (code == CONCLAVE_OK) {
        code = follow_lines(context, poll, closing, lines);
    }
    memory_free(lines);
    return code;
}
