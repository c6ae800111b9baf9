/* Freezes the totals of a poll's meters when it opens. See poll_meter.h. */
#include <stdlib.h>

#include "common/base/memory.h"
#include "governance/group/group.h"
#include "governance/member/affiliation.h"
#include "governance/poll/meter_store.h"
#include "governance/poll/poll_meter.h"

/* A voter, for counting affiliations. */
struct enrolled {
    uint32_t member;
    uint32_t affiliation;
    uint64_t mask;
};

/* The totals of each group in poll->veto_classes. All questions share them, so that the roll is
 * read only once. */
struct totals {
    uint64_t weights[LIMIT_QUESTIONS];
    uint64_t affiliations[LIMIT_QUESTIONS];
    uint64_t all_affiliations;
    struct enrolled *voters; /* NULL unless affiliations are counted */
    size_t voter_count;
};

static void add_to_groups(uint64_t totals[LIMIT_QUESTIONS], uint64_t mask, uint64_t amount)
{
    for (; mask != 0; mask &= mask - 1) {
        totals[__builtin_ctzll(mask)] += amount;
    }
}

static void add_voter(void *context, const struct roll_voter *voter)
{
    struct totals *totals = context;
    add_to_groups(totals->weights, voter->veto_mask, voter->weight);
    if (voter->elector && totals->voters != NULL) {
        totals->voters[totals->voter_count++] =
            (struct enrolled){.member = voter->member, .mask = voter->veto_mask};
    }
}

static int by_affiliation(const void *one, const void *other)
{
    uint32_t first = ((const struct enrolled *)one)->affiliation;
    uint32_t second = ((const struct enrolled *)other)->affiliation;
    return first < second ? -1 : first > second;
}

static enum conclave_code count_affiliations(struct machine_context *context, struct totals *totals)
{
    struct enrolled *voters = totals->voters;
    for (size_t i = 0; i < totals->voter_count; i++) {
        struct affiliation affiliation;
        TRY(affiliation_load(context->transaction, voters[i].member, affiliation_moment(context),
                             &affiliation));
        voters[i].affiliation = affiliation.number;
    }
    qsort(voters, totals->voter_count, sizeof *voters, by_affiliation);
    uint64_t mask = 0;
    for (size_t i = 0; i < totals->voter_count; i++) {
        mask |= voters[i].mask;
        if (i + 1 == totals->voter_count || voters[i + 1].affiliation != voters[i].affiliation) {
            add_to_groups(totals->affiliations, mask, 1);
            totals->all_affiliations++;
            mask = 0;
        }
    }
    return CONCLAVE_OK;
}

/* Reads the roll, if a condition names a group or counts affiliations. */
static enum conclave_code read_roll(struct machine_context *context, const struct poll *poll,
                                    struct totals *totals)
{
    bool has_groups = false;
    bool has_affiliations = false;
    for (uint32_t i = 0; i < poll->question_count; i++) {
        has_groups = has_groups || poll->meters[i].circle_count > 1;
        has_affiliations = has_affiliations || poll->meters[i].counts_affiliations;
    }
    if (!has_groups && !has_affiliations) {
        return CONCLAVE_OK;
    }
    if (has_affiliations) {
        totals->voters = memory_allocate(poll->roll_heads * sizeof *totals->voters);
        if (totals->voters == NULL) {
            return CONCLAVE_NO_MEMORY;
        }
    }
    context->timer_built_roll = context->timer_built_roll || context->in_timer;
    enum conclave_code code = roll_visit_all(context->transaction, poll->roll, add_voter, totals);
    if (code == CONCLAVE_OK && has_affiliations) {
        code = count_affiliations(context, totals);
    }
    memory_free(totals->voters);
    return code;
}

/* Sets the seats of a circle to the seats of its groups, but to at least the heads of its roll. */
static enum conclave_code count_seats(struct machine_context *context, const struct slice *groups,
                                      uint32_t group_count, struct meter_circle *circle)
{
    uint32_t seats;
    uint64_t heads = circle->roll[CONDITION_HEADS];
    enum conclave_code code =
        groups_sum_seats(context->transaction, groups, group_count, context->head.time_ms, &seats);
    circle->seats = seats > heads ? seats : heads;
    return code;
}

static enum conclave_code freeze(struct machine_context *context, const struct poll *poll,
                                 const struct totals *totals, struct meter *meter)
{
    struct meter_circle *whole = &meter->circles[0];
    meter->affiliation_moment = affiliation_moment(context);
    whole->roll[CONDITION_HEADS] = poll->roll_heads;
    whole->roll[CONDITION_WEIGHT] = poll->roll_weight;
    whole->roll[CONDITION_AFFILIATIONS] = totals->all_affiliations;
    TRY(count_seats(context, poll->electorate.items, poll->electorate.count, whole));
    for (uint32_t i = 1; i < meter->circle_count; i++) {
        struct meter_circle *circle = &meter->circles[i];
        ASSERT(circle->mask != 0);
        int label = __builtin_ctzll(circle->mask);
        circle->roll[CONDITION_HEADS] = poll->veto_heads[label];
        circle->roll[CONDITION_WEIGHT] = totals->weights[label];
        circle->roll[CONDITION_AFFILIATIONS] = totals->affiliations[label];
        TRY(count_seats(context, &circle->group, 1, circle));
    }
    return CONCLAVE_OK;
}

enum conclave_code poll_meter_open(struct machine_context *context, struct poll *poll)
{
    struct totals totals = {0};
    ASSERT(poll->metered && poll->roll_heads > 0);
    TRY(meters_clear(poll));
    TRY(read_roll(context, poll, &totals));
    for (uint32_t i = 0; i < poll->question_count; i++) {
        TRY(freeze(context, poll, &totals, &poll->meters[i]));
    }
    return CONCLAVE_OK;
}
