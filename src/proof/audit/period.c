/* See period.h. */
#include "proof/audit/period.h"

#include "common/base/numbers.h"

static uint64_t at_most(uint64_t value, uint64_t most)
{
    return value > most ? most : value;
}

bool audit_gap_is_material(const struct audit_gap *gap, uint64_t end_ms)
{
    uint64_t length_ms = gap->now_ms - gap->from_ms;
    return end_ms > gap->from_ms && length_ms >= 30000 &&
           length_ms >= (end_ms - gap->from_ms + 9) / 10;
}

static uint64_t correct(struct audit_period *period, uint64_t now_ms, uint64_t end_ms)
{
    if (period->moved_ms <= now_ms || end_ms <= now_ms || period->added_ms == 0) {
        return end_ms;
    }
    uint64_t most_ms = at_most(period->added_ms, end_ms - now_ms);
    uint64_t early_ms = at_most(period->moved_ms - now_ms, most_ms);
    period->added_ms -= early_ms;
    period->moved_ms = now_ms;
    return end_ms - early_ms;
}

uint64_t audit_period_move(struct audit_period *period, const struct audit_gap *gap,
                           uint64_t end_ms, uint64_t notice_ms)
{
    if (gap->corrects) {
        return correct(period, gap->now_ms, end_ms);
    }
    if (!audit_gap_is_material(gap, end_ms)) {
        return end_ms;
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
    period->beyond_ms += length_ms - left_ms;
    period->added_ms += new_ms - end_ms;
    period->moved_ms = gap->now_ms;
    return new_ms;
}
