/* See closing_voters.h. */
#include "governance/closing/closing_voters.h"

#include "common/base/memory.h"
#include "governance/poll/roll.h"

static void add_voter(void *context, const struct roll_voter *voter)
{
    struct closing *closing = context;
    if (voter->elector) {
        closing->voters[closing->voter_count++] = (struct closing_voter){
            .member = voter->member, .weight = voter->weight, .veto_mask = voter->veto_mask};
    }
}

enum conclave_code closing_load_voters(struct machine_context *context, const struct poll *poll,
                                       struct closing *closing)
{
    ASSERT(poll->roll_heads > 0 && poll->roll_heads <= LIMIT_READ_ROLL);
    closing->voters = memory_allocate(poll->roll_heads * sizeof *closing->voters);
    if (closing->voters == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    return roll_visit_all(context->transaction, poll->roll, add_voter, closing);
}

uint32_t closing_voter_from(const struct closing *closing, uint32_t member)
{
    uint32_t low = 0;
    uint32_t high = closing->voter_count;
    while (low < high) {
        uint32_t middle = low + (high - low) / 2;
        if (closing->voters[middle].member < member) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low;
}

enum conclave_code closing_visit_ballots(struct kv_transaction *transaction,
                                         const struct poll *poll, const struct closing *closing,
                                         visit_ballot *visit, void *context)
{
    struct key prefix;
    struct scan scan;
    struct slice rest;
    struct slice value;
    uint32_t voter = 0;
    key_of_u32(&prefix, KEY_BALLOT, poll->number);
    scan_begin(&scan, &prefix);
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK) {
        code = scan_next(transaction, &scan, &rest, &value);
        if (code != CONCLAVE_OK) {
            break;
        }
        uint32_t member = rest.size == sizeof(uint32_t) ? load_be32(rest.data) : 0;
        while (voter < closing->voter_count && closing->voters[voter].member < member) {
            voter++;
        }
        /* Experts outside the electorate have ballots, too. */
        if (voter < closing->voter_count && closing->voters[voter].member == member) {
            code = visit(context, voter, value);
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
