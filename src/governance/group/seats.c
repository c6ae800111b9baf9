/* See seats.h. */
#include "governance/group/seats.h"

#include "common/base/mutant.h"
#include <stdlib.h>

#include "common/base/state_version.h"
#include "governance/state/timer.h"

#define SEATS_VERSION 1u

/* The start of the record. The seats follow it. */
struct seats_head {
    uint64_t timer_ms;
    uint32_t successors;
    uint32_t count;
    struct slice group;
};

#define SEATS_HEAD(FIELD)  \
    FIELD(U64, timer_ms)   \
    FIELD(U32, successors) \
    FIELD(U32, count)      \
    FIELD(SLICE, group)
RECORD_FUNCTIONS(seats_head, SEATS_HEAD)

#define SEAT(FIELD)       \
    FIELD(U32, holder)    \
    FIELD(U32, successor) \
    FIELD(U64, until_ms)  \
    FIELD(U64, term_ms)
RECORD_FUNCTIONS(seat, SEAT)

/* Reads the start of the record, or that of no seats if there is no record. */
static enum conclave_code load_head(struct kv_transaction *transaction, uint32_t group,
                                    struct seats_head *head, struct decoder *decoder)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_SEATS, group);
    *head = (struct seats_head){.timer_ms = SEATS_NEVER};
    *decoder = decoder_of(slice_of("", 0));
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    *decoder = decoder_of(value);
    uint8_t version = decode_u8(decoder);
    seats_head_decode(decoder, head);
    return !decoder->failed && version == SEATS_VERSION && head->count <= LIMIT_SEATS
               ? CONCLAVE_OK
               : CONCLAVE_CORRUPT;
}

enum conclave_code seats_load(struct kv_transaction *transaction, const struct group *group,
                              struct seats *seats)
{
    struct seats_head head;
    struct decoder decoder;
    enum conclave_code code = load_head(transaction, group->number, &head, &decoder);
    seats->timer_ms = head.timer_ms;
    seats->offered = false;
    seats->count = code == CONCLAVE_OK ? head.count : 0;
    for (uint32_t i = 0; i < seats->count; i++) {
        seat_decode(&decoder, &seats->items[i]);
    }
    return code == CONCLAVE_OK && !decoder_done(&decoder) ? CONCLAVE_CORRUPT : code;
}

enum conclave_code seats_group(struct kv_transaction *transaction, uint32_t number,
                               struct group *group)
{
    struct seats_head head;
    struct decoder decoder;
    TRY(load_head(transaction, number, &head, &decoder));
    return group_load(transaction, head.group, group);
}

enum conclave_code seats_overdue(struct kv_transaction *transaction, const struct group *group,
                                 uint64_t now_ms, bool *overdue)
{
    struct seats_head head;
    struct decoder decoder;
    enum conclave_code code = load_head(transaction, group->number, &head, &decoder);
    *overdue = now_ms > head.timer_ms;
    return code;
}

enum conclave_code seats_have_successor(struct kv_transaction *transaction,
                                        const struct group *group, bool *waiting)
{
    struct seats_head head;
    struct decoder decoder;
    enum conclave_code code = load_head(transaction, group->number, &head, &decoder);
    *waiting = head.successors > 0;
    return code;
}

static bool is_unused(const struct seat *seat)
{
    return seat->holder == 0 && seat->successor == 0;
}

/* Orders seats by the end of their term. Seats that compare as equal are identical, so the order
 * does not depend on the C library. */
static int compare_seats(const void *left, const void *right)
{
    const struct seat *a = left;
    const struct seat *b = right;
    const uint64_t fields[][2] = {{a->until_ms, b->until_ms},
                                  {a->holder, b->holder},
                                  {a->successor, b->successor},
                                  {a->term_ms, b->term_ms}};
    for (size_t i = 0; i < sizeof fields / sizeof fields[0]; i++) {
        if (fields[i][0] != fields[i][1]) {
            return fields[i][0] < fields[i][1] ? -1 : 1;
        }
    }
    return 0;
}

/* Sorts the seats, and drops the surplus of unused ones, those with the earliest end first. */
static void drop_surplus(const struct group *group, struct seats *seats)
{
    uint32_t wanted = group->term_ms > 0 ? group->seats : 0;
    uint32_t surplus = seats->count > wanted ? seats->count - wanted : 0;
    uint32_t kept = 0;
    qsort(seats->items, seats->count, sizeof seats->items[0], compare_seats);
    for (uint32_t i = 0; i < seats->count; i++) {
        if (surplus > 0 && is_unused(&seats->items[i])) {
            surplus--;
        } else {
            seats->items[kept++] = seats->items[i];
        }
    }
    seats->count = kept;
}

static enum conclave_code move_timer(struct machine_context *context, const struct group *group,
                                     struct seats *seats, uint64_t timer_ms)
{
    enum conclave_code code = CONCLAVE_OK;
    if (seats->timer_ms != SEATS_NEVER && seats->timer_ms != timer_ms) {
        code = timer_clear(context, seats->timer_ms, TIMER_TERM, group->number);
    }
    seats->timer_ms = timer_ms;
    /* Set it even if the time is the same, because a timer that is running has been removed. */
    return code == CONCLAVE_OK && timer_ms != SEATS_NEVER
               ? timer_set(context, timer_ms, TIMER_TERM, group->number)
               : code;
}

enum conclave_code seats_save(struct machine_context *context, const struct group *group,
                              struct seats *seats)
{
    bool is_awaited = false; /* a successor waits for a seat that is vacant */
    drop_surplus(group, seats);
    struct seats_head head = {
        .timer_ms = SEATS_NEVER, .count = seats->count, .group = group_name(group)};
    for (uint32_t i = 0; i < seats->count; i++) {
        uint64_t due_ms = seat_due_ms(group, &seats->items[i]);
        head.timer_ms = due_ms < head.timer_ms ? due_ms : head.timer_ms;
        head.successors += seats->items[i].successor != 0;
        is_awaited |= seats->items[i].successor != 0 && seats->items[i].holder == 0;
    }
    TRY(move_timer(context, group, seats, head.timer_ms));
    if (is_awaited && !MUTANT(successor_kept_waiting) && !seats->offered &&
        context->head.state_version >= STATE_VERSION_6) {
        TRY(timer_set(context, context->head.time_ms, TIMER_TERM, group->number));
    }
    struct key key;
    key_of_u32(&key, KEY_SEATS, group->number);
    if (seats->count == 0) {
        return store_remove_if_present(context->transaction, &key);
    }
    struct buffer *record = record_begin(context, SEATS_VERSION);
    seats_head_encode(record, &head);
    for (uint32_t i = 0; i < seats->count; i++) {
        seat_encode(record, &seats->items[i]);
    }
    return store_put(context->transaction, &key, record);
}

struct seat *seats_held_by(struct seats *seats, uint32_t member)
{
    for (uint32_t i = 0; i < seats->count; i++) {
        if (seats->items[i].holder == member) {
            return &seats->items[i];
        }
    }
    return NULL;
}

struct seat *seats_promised_to(struct seats *seats, uint32_t member)
{
    for (uint32_t i = 0; i < seats->count; i++) {
        if (seats->items[i].successor == member) {
            return &seats->items[i];
        }
    }
    return NULL;
}

static int compare_members(const void *left, const void *right)
{
    const uint32_t *a = left;
    const uint32_t *b = right;
    return *a < *b ? -1 : *a > *b;
}

bool stake_has_caretaker(const struct stake *stake, uint32_t member)
{
    return bsearch(&member, stake->caretakers, stake->caretaker_count, sizeof member,
                   compare_members) != NULL;
}

void stake_drop_caretaker(struct stake *stake, uint32_t member)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < stake->caretaker_count; i++) {
        if (stake->caretakers[i] != member) {
            stake->caretakers[kept++] = stake->caretakers[i];
        }
    }
    stake->caretaker_count = kept;
}

bool seat_at_stake(const struct seat *seat, const struct stake *stake)
{
    uint64_t until_ms = stake->until_ms + (stake->last_quarter ? seat->term_ms / 4 : 0);
    return seat->successor == 0 &&
           ((stake->vacant && seat->holder == 0) || seat->until_ms <= until_ms ||
            stake_has_caretaker(stake, seat->holder));
}

bool seat_is_called_early(const struct seat *seat, const struct stake *stake)
{
    return stake->called_index != 0 && seat != NULL && seat->successor == 0 &&
           seat->until_ms > stake->until_ms;
}

uint64_t seat_due_ms(const struct group *group, const struct seat *seat)
{
    if (is_unused(seat)) {
        return SEATS_NEVER;
    }
    uint64_t holdover_ms = group->holdover_ms * (MUTANT(holdover_counted_twice) ? 2u : 1u);
    return seat->successor != 0 ? seat->until_ms : seat->until_ms + holdover_ms;
}

bool seat_lapsed(const struct group *group, const struct seat *seat, uint64_t now_ms)
{
    if (seat->holder == 0) {
        return false;
    }
    if (seat->successor == seat->holder) {
        return group->term_ms > 0 && now_ms > seat->until_ms + group->term_ms + group->holdover_ms;
    }
    return now_ms > seat_due_ms(group, seat);
}

void seat_begin_term(const struct group *group, struct seat *seat, uint32_t holder,
                     uint64_t from_ms)
{
    *seat = (struct seat){.holder = group->term_ms > 0 ? holder : 0,
                          .until_ms = from_ms + group->term_ms,
                          .term_ms = group->term_ms};
}

uint32_t seats_count_at_stake(const struct group *group, const struct seats *seats,
                              const struct stake *stake)
{
    uint32_t closed = 0;
    for (uint32_t i = 0; i < seats->count; i++) {
        closed += !seat_at_stake(&seats->items[i], stake);
    }
    uint32_t all = seats->count < group->seats ? seats->count : group->seats;
    all = all < stake->seats ? stake->seats : all;
    return closed < all ? all - closed : 0;
}
