/* See pickup.h. */
#include "client/report/insight/pickup.h"

#include <stdlib.h>

#include "common/base/numbers.h"

/* The arguments of a forecast. All polls are compared at the same moment. */
struct aim {
    const struct pickup_poll *polls;
    size_t count;
    uint32_t now;
    uint64_t more; /* further voters to wait for in polls[0]; 0: forecast the turnout */
};

/* The numbers of members in a poll at a moment. */
struct view {
    uint64_t voted; /* members who had voted by then */
    uint64_t later; /* members who voted later */
    uint64_t left;  /* members who had not voted yet, including `later` */
};

/* Returns a * b / c, rounded to the nearest number. */
static uint64_t scale(uint64_t a, uint64_t b, uint64_t c)
{
    ASSERT(c > 0);
    return (uint64_t)(((unsigned __int128)a * b + c / 2) / c);
}

/* Returns a * b / c, rounded up. */
static uint64_t scale_up(uint64_t a, uint64_t b, uint64_t c)
{
    ASSERT(c > 0);
    return (uint64_t)(((unsigned __int128)a * b + c - 1) / c);
}

/* Counts the members who cast their valid ballot up to the moment `now`, and after it. */
static struct view view_then(const struct pickup_poll *poll, uint32_t now)
{
    struct view view = {0};
    while (view.voted < poll->voted && poll->votes[view.voted].moment <= now) {
        view.voted++;
    }
    view.later = poll->voted - view.voted;
    view.left = poll->heads - view.voted;
    return view;
}

/* Counts members like view_then, but leaves out those who replaced a ballot after `now`. */
static struct view view_known(const struct pickup_poll *poll, uint32_t now)
{
    struct view view = view_then(poll, now);
    for (size_t i = view.voted; i < poll->voted; i++) {
        view.later -= poll->votes[i].is_replacement ? 1u : 0u;
        view.left -= poll->votes[i].is_replacement ? 1u : 0u;
    }
    return view;
}

/* Returns the moment of the n-th vote, counted from the index `first`. Skips replacements if
 * `is_known` is true. Returns PICKUP_NEVER if there are fewer votes. */
static uint32_t moment_of(const struct pickup_poll *poll, size_t first, uint64_t n, bool is_known)
{
    ASSERT(n > 0);
    for (size_t i = first; i < poll->voted; i++) {
        if ((!is_known || !poll->votes[i].is_replacement) && --n == 0) {
            return poll->votes[i].moment;
        }
    }
    return PICKUP_NEVER;
}

/* Scales aim->more from polls[0] to the poll of `view`, in proportion to the members who had not
 * voted yet. */
static uint64_t more_of(const struct aim *aim, const struct view *view)
{
    struct view first = view_then(&aim->polls[0], aim->now);
    return first.left == 0 ? aim->more : scale_up(aim->more, view->left, first.left);
}

/* Returns the outcome of a poll that has ended: its turnout, or the moment at which the scaled
 * number of further members (more_of) had voted. */
static uint64_t outcome_of(const struct aim *aim, const struct pickup_poll *poll)
{
    struct view view = view_then(poll, aim->now);
    return aim->more == 0 ? poll->voted : moment_of(poll, view.voted, more_of(aim, &view), false);
}

/* Returns the value that one earlier poll gives for `poll` by the pickup method. */
static uint64_t continue_as(const struct aim *aim, const struct pickup_poll *poll,
                            const struct pickup_poll *earlier)
{
    struct view view = view_then(poll, aim->now);
    struct view known = view_known(earlier, aim->now);
    if (aim->more == 0) {
        return view.voted + scale(view.left, known.later, known.left);
    }
    uint64_t more = scale_up(more_of(aim, &view), known.left, view.left);
    return moment_of(earlier, view_then(earlier, aim->now).voted, more, true);
}

/* Returns the value that one earlier poll gives for the simple guess: `poll` has the same turnout
 * as the earlier one, at the same moments. The result is never below what has already happened. */
static uint64_t repeat(const struct aim *aim, const struct pickup_poll *poll,
                       const struct pickup_poll *earlier)
{
    struct view view = view_then(poll, aim->now);
    if (aim->more == 0) {
        uint64_t voted = scale(earlier->voted, poll->heads, earlier->heads);
        return voted < view.voted ? view.voted : voted;
    }
    uint64_t voted = scale_up(view.voted + more_of(aim, &view), earlier->heads, poll->heads);
    uint32_t moment = moment_of(earlier, 0, voted, false);
    return moment < aim->now ? aim->now : moment;
}

/* Converts the moment `now` to a log time of the poll. */
static uint64_t time_of(const struct aim *aim, const struct pickup_poll *poll)
{
    return poll->opened_ms + scale(poll->length_ms, aim->now, PICKUP_END);
}

/* Returns whether `earlier` can be used to forecast `poll`. It must have ended before the moment
 * `now` of `poll`. At its own moment `now`, it must have been open, with members who had not voted
 * yet. */
static bool is_usable(const struct aim *aim, const struct pickup_poll *poll,
                      const struct pickup_poll *earlier)
{
    return earlier->ended_ms <= time_of(aim, poll) && earlier->ended_ms > time_of(aim, earlier) &&
           view_known(earlier, aim->now).left > 0;
}

/* Forecasts one poll. Sets the interval and the median in `range`, and the simple guess in `guess`.
 * Returns false if there are too few earlier polls. */
static bool forecast(const struct aim *aim, const struct pickup_poll *poll, struct pickup *range,
                     uint64_t *guess)
{
    uint64_t values[PICKUP_POLLS_MAX];
    uint64_t guesses[PICKUP_POLLS_MAX];
    size_t count = 0;
    if (view_then(poll, aim->now).left == 0) {
        return false;
    }
    for (size_t i = 1; i < aim->count; i++) {
        if (is_usable(aim, poll, &aim->polls[i])) {
            values[count] = continue_as(aim, poll, &aim->polls[i]);
            guesses[count++] = repeat(aim, poll, &aim->polls[i]);
        }
    }
    if (count < PICKUP_MIN) {
        return false;
    }
    qsort(values, count, sizeof values[0], compare_u64);
    qsort(guesses, count, sizeof guesses[0], compare_u64);
    /* How many values the interval leaves out on each side. */
    size_t outside = count < PICKUP_TRIMMED ? 0 : 1;
    range->from = values[outside];
    range->likely = values[(count - 1) / 2];
    range->to = values[count - 1 - outside];
    *guess = guesses[(count - 1) / 2];
    return true;
}

static uint64_t difference(uint64_t a, uint64_t b)
{
    return a < b ? b - a : a - b;
}

/* Tests the forecast on all earlier polls, and then forecasts the first poll. */
static struct pickup make(const struct aim *aim)
{
    struct pickup made = {.reason = PICKUP_TOO_FEW_POLLS};
    uint64_t guess;
    ASSERT(aim->count > 0 && aim->count <= PICKUP_POLLS_MAX && aim->now <= PICKUP_END);
    for (size_t i = 1; i < aim->count; i++) {
        const struct pickup_poll *poll = &aim->polls[i];
        struct pickup then;
        if (poll->ended_ms > time_of(aim, poll) && forecast(aim, poll, &then, &guess)) {
            uint64_t outcome = outcome_of(aim, poll);
            made.checked++;
            made.right += then.from <= outcome && outcome <= then.to ? 1u : 0u;
            made.error += difference(then.likely, outcome);
            made.guess_error += difference(guess, outcome);
        }
    }
    if (forecast(aim, &aim->polls[0], &made, &guess) && made.checked >= PICKUP_MIN) {
        /* The errors must be smaller by a quarter, because a smaller advantage is often luck. */
        bool is_better = made.guess_error > 0 && made.error * 4 <= made.guess_error * 3;
        made.reason = is_better ? PICKUP_SHOWN : PICKUP_NO_BETTER_THAN_GUESS;
    }
    return made;
}

struct pickup pickup_turnout(const struct pickup_poll *polls, size_t count, uint32_t now)
{
    return make(&(struct aim){.polls = polls, .count = count, .now = now});
}

struct pickup pickup_moment(const struct pickup_poll *polls, size_t count, uint32_t now,
                            uint64_t more)
{
    ASSERT(more > 0);
    return make(&(struct aim){.polls = polls, .count = count, .now = now, .more = more});
}
