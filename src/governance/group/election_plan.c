/* See election_plan.h. */
#include "governance/group/election_plan.h"

#include <stdio.h>

#include "common/base/mutant.h"
#include "governance/group/group.h"
#include "governance/group/mandate.h"
#include "governance/state/timer.h"

#define PLAN_VERSION 1u

/* From the start of one election to the start of the next, at least a day passes. Each election in
 * a row that seats nobody doubles this time, up to 32 days. */
#define PAUSE_MS      (UINT64_C(24) * 3600 * 1000)
#define DOUBLINGS_MAX 5u

#define ELECTION_PLAN(FIELD) \
    FIELD(BYTES, track)      \
    FIELD(U64, before_ms)    \
    FIELD(U32, count)        \
    FIELD(U32, running)      \
    FIELD(U8, refills)       \
    FIELD(U64, last_ms)      \
    FIELD(U32, fruitless)    \
    FIELD(U64, timer_ms)
RECORD_FUNCTIONS(election_plan, ELECTION_PLAN)

enum conclave_code election_plan_load(struct kv_transaction *transaction, uint32_t group,
                                      struct election_plan *plan)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_ELECTION_PLAN, group);
    *plan = (struct election_plan){.timer_ms = SEATS_NEVER};
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    election_plan_decode(&decoder, plan);
    if (!decoder_done(&decoder)) {
        plan->vacancy = decode_u8(&decoder);
        plan->called = decode_u8(&decoder);
        plan->called_index = decode_u64(&decoder);
    }
    bool is_valid = version == PLAN_VERSION && plan->track[LIMIT_ID_BYTES] == '\0';
    return decoder_done(&decoder) && is_valid ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code election_plan_save(struct machine_context *context, uint32_t group,
                                      const struct election_plan *plan)
{
    struct key key;
    key_of_u32(&key, KEY_ELECTION_PLAN, group);
    struct buffer *record = record_begin(context, PLAN_VERSION);
    election_plan_encode(record, plan);
    if (plan->vacancy != ELECTION_TERM_UNSET || plan->called != ELECTION_TERM_UNSET) {
        encode_u8(record, plan->vacancy);
        encode_u8(record, plan->called);
        encode_u64(record, plan->called_index);
    }
    return store_put(context->transaction, &key, record);
}

enum conclave_code election_term_parse(struct machine_context *context, const char *field,
                                       struct slice word, uint8_t *term)
{
    *term = slice_is_text(word, "rest") ? ELECTION_TERM_REST : ELECTION_TERM_WHOLE;
    return *term == ELECTION_TERM_REST || slice_is_text(word, "whole")
               ? CONCLAVE_OK
               : refuse(context, REFUSAL_ELECTION_TERM, .field = slice_of_text(field),
                        .value = word);
}

/* --- The next election --- */

/* Returns the time before which no election may begin. */
static uint64_t earliest_ms(const struct election_plan *plan)
{
    uint32_t doublings = plan->fruitless < DOUBLINGS_MAX ? plan->fruitless : DOUBLINGS_MAX;
    return plan->last_ms == 0 ? 0 : plan->last_ms + (PAUSE_MS << doublings);
}

/* Returns the first end of a term that needs a successor. If an amendment has lowered `seats`, the
 * terms that end first need none. */
static uint64_t first_end_ms(const struct group *group, const struct seats *seats)
{
    uint32_t surplus = seats->count > group->seats ? seats->count - group->seats : 0;
    for (uint32_t i = 0; group->term_ms > 0 && i < seats->count; i++) {
        if (seats->items[i].successor == 0 && surplus-- == 0) {
            return seats->items[i].until_ms;
        }
    }
    return SEATS_NEVER;
}

enum conclave_code election_count_seats(struct kv_transaction *transaction,
                                        const struct group *group, const struct seats *seats,
                                        const struct stake *stake, uint32_t *count)
{
    struct group_counts counts = {0};
    if (group->term_ms > 0) {
        *count = seats_count_at_stake(group, seats, stake);
        return CONCLAVE_OK;
    }
    enum conclave_code code = group_counts_load(transaction, group, &counts);
    uint32_t kept = counts.taken - stake->caretaker_count;
    uint32_t all = group->seats < stake->seats ? stake->seats : group->seats;
    *count = stake->vacant && kept < all ? all - kept : 0;
    return code;
}

enum conclave_code election_plan_due(struct kv_transaction *transaction,
                                     const struct election_plan *plan, const struct group *group,
                                     const struct seats *seats, uint64_t now_ms,
                                     struct election_due *due)
{
    struct group_size size = {0};
    uint32_t vacant = 0;
    *due = (struct election_due){.time_ms = SEATS_NEVER};
    if (plan->track[0] == '\0' || plan->running != 0) {
        return CONCLAVE_OK;
    }
    TRY(group_size(transaction, group_name(group), now_ms, &size));
    uint8_t term = plan->called != ELECTION_TERM_UNSET ? plan->called : plan->vacancy;
    due->stake = (struct stake){
        .vacant = true, .rest = term == ELECTION_TERM_REST, .called_index = plan->called_index};
    if (plan->called_index != 0) {
        TRY(mandate_find_caretakers(transaction, group, &due->stake));
    }
    if (!size.can_vote || plan->refills || plan->vacancy != ELECTION_TERM_UNSET) {
        TRY(election_count_seats(transaction, group, seats, &due->stake, &vacant));
    }
    uint64_t end_ms = first_end_ms(group, seats);
    if (vacant > 0 || end_ms <= plan->before_ms + earliest_ms(plan)) {
        due->time_ms = earliest_ms(plan);
    } else if (end_ms != SEATS_NEVER) {
        due->time_ms = end_ms - plan->before_ms * (MUTANT(election_too_early) ? 2u : 1u);
    }
    due->stake.vacant = vacant > 0;
    /* A term whose own election would begin while this one runs is at stake, too. */
    due->stake.until_ms = now_ms + 2 * plan->before_ms;
    return election_count_seats(transaction, group, seats, &due->stake, &due->seats);
}

static enum conclave_code move_timer(struct machine_context *context, const struct group *group,
                                     const struct seats *seats, struct election_plan *plan)
{
    const uint64_t now_ms = context->head.time_ms;
    struct election_due due;
    TRY(election_plan_due(context->transaction, plan, group, seats, now_ms, &due));
    if (due.time_ms < now_ms) { /* further changes must not put off a timer that is due */
        due.time_ms = plan->timer_ms < now_ms ? plan->timer_ms : now_ms;
    }
    if (plan->timer_ms != SEATS_NEVER) {
        TRY(timer_clear(context, plan->timer_ms, TIMER_ELECTION, group->number));
    }
    plan->timer_ms = due.time_ms;
    plan->refills = plan->refills && due.stake.vacant;
    if (!plan->refills) {
        plan->called = ELECTION_TERM_UNSET;
        plan->called_index = 0;
    }
    if (plan->timer_ms != SEATS_NEVER) {
        TRY(timer_set(context, plan->timer_ms, TIMER_ELECTION, group->number));
    }
    return election_plan_save(context, group->number, plan);
}

enum conclave_code election_plan_update(struct machine_context *context, const struct group *group,
                                        const struct seats *seats)
{
    struct election_plan plan;
    struct seats loaded;
    enum conclave_code code = election_plan_load(context->transaction, group->number, &plan);
    if (code != CONCLAVE_OK || plan.running != 0) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    if (seats == NULL) {
        TRY(seats_load(context->transaction, group, &loaded));
    }
    return move_timer(context, group, seats == NULL ? &loaded : seats, &plan);
}

enum conclave_code election_plan_call(struct machine_context *context, const struct group *group,
                                      bool all, uint8_t term)
{
    struct election_plan plan;
    enum conclave_code code = election_plan_load(context->transaction, group->number, &plan);
    if (code != CONCLAVE_OK || plan.track[0] == '\0') {
        return store_failed(code)
                   ? code
                   : refuse(context, REFUSAL_ELECTION_NO_TRACK, .group = group_name(group));
    }
    /* A call for vacant seats may be easier to pass, so it cannot change one for all seats. */
    if (all || plan.called_index == 0) {
        plan.called = term;
        plan.called_index = all ? context->index : 0;
    }
    plan.refills = true;
    plan.fruitless = 0;
    TRY(election_plan_save(context, group->number, &plan));
    return election_plan_update(context, group, NULL);
}

/* --- Adoption --- */

enum conclave_code election_plans_reset(struct machine_context *context)
{
    struct scan scan;
    struct group group;
    enum conclave_code code;
    group_scan(&scan);
    while ((code = group_next(context->transaction, &scan, &group)) == CONCLAVE_OK) {
        struct election_plan plan;
        code = election_plan_load(context->transaction, group.number, &plan);
        memset(plan.track, 0, sizeof plan.track);
        plan.fruitless = 0;
        if (code == CONCLAVE_OK) {
            code = election_plan_save(context, group.number, &plan);
        }
        if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
            return code;
        }
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}

enum conclave_code election_plan_adopt(struct machine_context *context, struct slice name,
                                       struct slice track, uint64_t before_ms, uint8_t vacancy)
{
    struct group group;
    struct election_plan plan;
    ASSERT(track.size > 0 && track.size < sizeof plan.track);
    TRY(group_named(context, name, &group));
    enum conclave_code code = election_plan_load(context->transaction, group.number, &plan);
    memcpy(plan.track, track.data, track.size);
    plan.track[track.size] = '\0';
    plan.before_ms = before_ms;
    plan.vacancy = vacancy;
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND) {
        code = election_plan_save(context, group.number, &plan);
    }
    return code == CONCLAVE_OK ? election_plan_update(context, &group, NULL) : code;
}

struct slice election_id(char id[LIMIT_ID_BYTES + 1], const char *group, uint32_t number)
{
    int size = snprintf(id, LIMIT_ID_BYTES + 1, ELECTION_ID_PREFIX "%s.%u", group, number);
    ASSERT(size > 0 && size <= (int)LIMIT_ID_BYTES);
    return slice_of(id, (size_t)size);
}
