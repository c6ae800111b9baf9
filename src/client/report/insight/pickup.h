/* Forecasts the turnout of an open poll, and the time until a given number of further members has
 * voted, from the course of earlier polls.
 *
 * Forecast: the pickup method, which hotels use to forecast bookings (L. R. Weatherford and S. E.
 * Kimes, A comparison of forecasting methods for hotel revenue management, 2003). Look at an
 * earlier poll when the same share of its time had passed. Of the members who had not voted by
 * then, some share voted later. Assume the same share for the open poll:
 *
 *     turnout = voted + not voted * (voted later / not voted in the earlier poll)
 *
 * Each earlier poll gives one value. The forecast is the median of these values.
 *
 * Prediction interval: from the lowest to the highest value, or from 15 values on, from the second
 * lowest to the second highest. If the open poll is like the n earlier ones, each rank of its
 * outcome among their values has the same probability. So the interval contains the outcome with a
 * probability of at least (n - 1)/(n + 1), or (n - 3)/(n + 1) without the extremes. This is 2/3 for
 * 5 polls, and 3/4 or more from 7 polls on.
 *
 * Test: time series cross-validation with a rolling forecasting origin (R. J. Hyndman and G.
 * Athanasopoulos, Forecasting: Principles and Practice, section 5.10). The same forecast is made
 * for each earlier poll, only from the polls that had ended by then, and compared with the outcome.
 * Its errors must be clearly smaller than those of a simple guess, which is the median turnout of
 * the same polls.
 *
 * Only the time of a member's last ballot is known. So members who replaced a ballot after the
 * moment of the comparison are left out, because they may have voted before it. */
#ifndef REPORT_INSIGHT_PICKUP_H
#define REPORT_INSIGHT_PICKUP_H

#include <stddef.h>
#include <stdint.h>

#include "common/base/assert.h"

/* A moment is a time within a poll, as a share of its planned length: 0 is the opening, and
 * PICKUP_END the planned end. */
#define PICKUP_END 1000000u
/* The moment of something that does not happen before the end. */
#define PICKUP_NEVER (PICKUP_END + 1u)

#define PICKUP_POLLS_MAX 21u /* most polls: the open one and the earlier ones */
/* A forecast needs at least this many earlier polls, and as many tests. */
#define PICKUP_MIN     5u
#define PICKUP_TRIMMED 15u /* from this many values on, the interval omits the extremes */

struct pickup_vote {
    uint32_t moment;
    bool is_replacement; /* replaced an earlier ballot of the same member */
};

struct pickup_poll {
    struct pickup_vote *votes; /* the valid ballot of each voter, sorted by moment */
    size_t voted;              /* number of `votes` */
    uint64_t heads;            /* members of the electorate, at least `voted` */
    uint64_t opened_ms;
    uint64_t length_ms; /* planned length */
    uint64_t ended_ms;  /* actual end */
};

enum pickup_reason {
    PICKUP_SHOWN,
    PICKUP_TOO_FEW_POLLS,
    PICKUP_NO_BETTER_THAN_GUESS
};

struct pickup {
    enum pickup_reason reason;
    /* The prediction interval and its median: numbers of members, or moments. Valid only with
     * PICKUP_SHOWN. */
    uint64_t from, likely, to;
    uint32_t checked;     /* tests: earlier polls for which the same forecast was made */
    uint32_t right;       /* tests whose outcome was in the interval */
    uint64_t error;       /* sum of the absolute errors of the forecast in all tests */
    uint64_t guess_error; /* sum of the absolute errors of the simple guess */
};

/* Forecasts how many members will have voted at the end of polls[0], which is at the moment `now`.
 * The other polls are the earlier ones. */
struct pickup pickup_turnout(const struct pickup_poll *polls, size_t count, uint32_t now);

/* Forecasts the moment at which `more` further members will have voted in polls[0], or
 * PICKUP_NEVER. The other arguments are those of pickup_turnout. */
struct pickup pickup_moment(const struct pickup_poll *polls, size_t count, uint32_t now,
                            uint64_t more);

#endif
