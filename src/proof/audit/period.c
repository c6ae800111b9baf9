/* See period.h. */
#include "proof/audit/period.h"

#include "common/base/numbers.h"

static uint64_t at_most(uint64_t value, uint64_t most)
{
    return value > most ? most : value;
}

/* Returns from when an outage of the gateways that began at `down_ms` is still to be made up for.
 */
static uint64_t owed_from(const struct audit_period *period, uint64_t down_ms)
{
    return max_u64(max_u64(down_ms, period->since_ms), period->counted_ms);
}

bool audit_gap_is_material(const struct audit_gap *gap, const struct audit_period *period,
                           uint64_t end_ms)
{
    const uint64_t from_ms = gap->of_gateways ? owed_from(period, gap->from_ms) : gap->from_ms;
    if (end_ms <= from_ms || end_ms <= gap->previous_ms || gap->now_ms <= from_ms ||
        gap->now_ms - gap->from_ms < 30000) {
        return false;
    }
    return gap->any_part || gap->now_ms - from_ms >= (end_ms - from_ms + 9) / 10;
}

bool audit_gap_is_new(const struct audit_gap *gap, const struct audit_period *period,
                      uint64_t end_ms)
{
    return audit_gap_is_material(gap, period, end_ms) &&
           (!gap->of_gateways || period->counted_ms <= gap->from_ms);
}

static uint64_t correct(struct audit_period *period, uint64_t now_ms, uint64_t end_ms)
{
    if (period->moved_ms <= now_ms || end_ms <= now_ms || period->added_ms == 0) {
        return end_ms;
    }
    uint64_t most_ms = at_most(period->added_ms, end_ms - now_ms);
    uint64_t early_ms = at_most(period->moved_ms - now_ms, most_ms);
    period->added_ms -= early_ms;
    period->gateways_ms = at_most(period->gateways_ms, period->added_ms);
    period->counted_ms = at_most(period->counted_ms, now_ms);
    period->moved_ms = now_ms;
    return end_ms - early_ms;
}

static uint64_t move_for_gateways(struct audit_period *period, const struct audit_gap *gap,
                                  uint64_t end_ms, uint64_t notice_ms)
{
    const uint64_t left_ms = end_ms - owed_from(period, gap->from_ms);
    uint64_t new_ms = gap->now_ms +
                      max_u64(left_ms, at_most(gap->now_ms - gap->from_ms, notice_ms));
    period->counted_ms = gap->now_ms;
    /* The period's own length is what remains of it without all that was added. */
    const uint64_t spent_ms = period->since_ms + period->added_ms + period->gateways_ms;
    if (end_ms <= spent_ms) {
        return end_ms;
    }
    new_ms = at_most(new_ms, 2 * end_ms - spent_ms);
    new_ms = at_most(new_ms, end_ms + 366 * DAY_MS - period->added_ms);
    if (new_ms <= gap->now_ms || new_ms == end_ms) {
        return end_ms;
    }
    period->gateways_ms += new_ms - end_ms;
    period->added_ms += new_ms - end_ms;
    period->moved_ms = gap->now_ms;
    return new_ms;
}

uint64_t audit_period_move(struct audit_period *period, const struct audit_gap *gap,
                           uint64_t end_ms, uint64_t notice_ms)
{
    if (gap->corrects) {
        return correct(period, gap->now_ms, end_ms);
    }
    if (!audit_gap_is_material(gap, period, end_ms)) {
        return end_ms;
    }
    if (gap->of_gateways) {
        return move_for_gateways(period, gap, end_ms, notice_ms);
    }
    const uint64_t left_ms = end_ms - gap->from_ms;
    uint64_t length_ms = at_most(gap->now_ms - gap->from_ms, notice_ms);
    length_ms = at_most(length_ms, left_ms + 2 * DAY_MS - period->beyond_ms);
    if (length_ms < left_ms) {
        length_ms = left_ms;
    }
    uint64_t new_ms = at_most(gap->now_ms + length_ms, end_ms + 366 * DAY_MS - period->added_ms);
    if (new_ms <= gap->now_ms || new_ms == end_ms) {
        return end_ms;
    }
    if (gap->gateways_down_ms != 0) {
        period->counted_ms = owed_from(period, gap->gateways_down_ms) + gap->now_ms - gap->from_ms;
    }
    period->beyond_ms += length_ms - left_ms;
    period->added_ms += new_ms - end_ms;
    period->moved_ms = gap->now_ms;
    return new_ms;
}
