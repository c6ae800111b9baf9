/* See forecast.h. */
#include "client/report/insight/forecast.h"

#include <stdlib.h>

#include "client/report/facts/poll_ballots.h"
#include "client/report/insight/pickup.h"
#include "client/report/compose.h"

static_assert(PICKUP_POLLS_MAX == PAST_POLLS_MAX + 1, "pickup.h takes all polls of past.h");

/* The comparable polls. The first one is the open poll. */
struct polls {
    struct scope *scope;
    struct pickup_poll items[PICKUP_POLLS_MAX];
    size_t count;
};

/* --- Reading --- */

/* Returns the time for which the poll was planned to be open, in ms. */
static uint64_t length_of(struct answer poll)
{
    uint64_t opened_ms = answer_u64(poll, "opened_at");
    uint64_t closes_ms = answer_u64(poll, "closes_at");
    return closes_ms > opened_ms ? closes_ms - opened_ms : 1;
}

/* Returns whether an earlier poll can be used for the forecast. The times of imported ballots are
 * unknown, archived ballots may be missing, and a second round has moved the deadline. */
static bool is_comparable(struct answer open, const struct past_poll *earlier)
{
    struct answer poll = earlier->poll;
    uint64_t length_ms = length_of(poll);
    return !answer_has(poll, "imported") && answer_u64(poll, "hidden.round") < 2 &&
           poll_ballots_count(&earlier->ballots) == answer_u64(poll, "ballots") &&
           json_equal(answer_at(poll, "electorate").json, answer_at(open, "electorate").json) &&
           length_ms >= length_of(open) / 2 && length_ms / 2 <= length_of(open);
}

/* Converts a log time to a moment of the poll (pickup.h). */
static uint32_t moment_at(const struct pickup_poll *poll, uint64_t time_ms)
{
    uint64_t since_ms = time_ms > poll->opened_ms ? time_ms - poll->opened_ms : 0;
    return since_ms >= poll->length_ms
               ? PICKUP_END
               : (uint32_t)((unsigned __int128)since_ms * PICKUP_END / poll->length_ms);
}

static int compare_votes(const void *first, const void *second)
{
    const struct pickup_vote *a = first;
    const struct pickup_vote *b = second;
    return a->moment < b->moment ? -1 : a->moment > b->moment;
}

static bool add_poll(struct polls *polls, const struct past_poll *past)
{
    struct pickup_poll *poll = &polls->items[polls->count];
    size_t ballots = poll_ballots_count(&past->ballots);
    *poll =
        (struct pickup_poll){.votes = scope_allocate(polls->scope, ballots, sizeof *poll->votes),
                             .heads = answer_u64(past->poll, "roll.heads"),
                             .opened_ms = answer_u64(past->poll, "opened_at"),
                             .length_ms = length_of(past->poll),
                             .ended_ms = answer_u64(past->poll, "closed_at")};
    if (poll->votes == NULL) {
        return false;
    }
    polls->count++;
    for (size_t i = 0; i < ballots && poll->voted < poll->heads; i++) {
        struct ballot ballot = poll_ballots_at(&past->ballots, i);
        /* Experts outside the electorate give only reviews. A sealed ballot is assumed to answer.
         */
        if (ballot.has_choice || ballot.is_hidden) {
            poll->votes[poll->voted++] =
                (struct pickup_vote){moment_at(poll, ballot.time_ms), ballot.number > 1};
        }
    }
    qsort(poll->votes, poll->voted, sizeof *poll->votes, compare_votes);
    return true;
}

/* Reads the open poll and the earlier polls that are comparable with it. Returns false if memory
 * runs out. */
static bool add_polls(struct polls *polls, const struct past *past)
{
    bool good = add_poll(polls, &past->polls[0]);
    for (size_t i = 1; good && i < past->count; i++) {
        if (is_comparable(past->polls[0].poll, &past->polls[i])) {
            good = add_poll(polls, &past->polls[i]);
        }
    }
    return good;
}

/* --- The object --- */

/* Returns a field with the log time of a moment of the poll. It is null for PICKUP_NEVER. */
static struct param time_field(const char *key, const struct pickup_poll *poll, uint64_t moment)
{
    uint64_t since_ms = (uint64_t)((unsigned __int128)moment * poll->length_ms / PICKUP_END);
    return compose_number_or_null(key, moment != PICKUP_NEVER, poll->opened_ms + since_ms);
}

/* Returns the object of a forecast, with the results of its tests on earlier polls. Its `expected`
 * is null if the forecast is not shown. */
static struct answer make_part(struct scope *scope, const struct pickup *pickup,
                               const struct param *expected, uint64_t error, uint64_t guess_error)
{
    static const char *const reasons[] = {[PICKUP_TOO_FEW_POLLS] = "too_few_polls",
                                          [PICKUP_NO_BETTER_THAN_GUESS] = "no_better_than_guess"};
    struct answer shown = pickup->reason == PICKUP_SHOWN ? compose_object(scope, expected)
                                                         : answer_borrow(scope, NULL);
    return compose_object(scope,
                          PARAMS(compose_value("expected", shown),
                                 compose_text_or_null("reason", reasons[pickup->reason]),
                                 param_number("checked", pickup->checked),
                                 param_number("right", pickup->right), param_number("error", error),
                                 param_number("guess_error", guess_error)));
}

static struct answer make_turnout(const struct polls *polls, uint32_t now)
{
    struct pickup pickup = pickup_turnout(polls->items, polls->count, now);
    return make_part(polls->scope, &pickup,
                     PARAMS(param_number("from", pickup.from),
                            param_number("likely", pickup.likely), param_number("to", pickup.to)),
                     pickup.error, pickup.guess_error);
}

/* Returns whether a question of the poll has a quorum by weight, and the weights of the members
 * differ. */
static bool has_weighted_quorum(struct answer poll)
{
    bool found = false;
    answer_foreach (tally, poll, "questions") {
        found = found || answer_is(tally, "rule.quorum.2", "weight");
    }
    return found && answer_u64(poll, "roll.heads") != answer_u64(poll, "roll.weight");
}

/* Returns the forecast for the quorum. It is missing if the quorum is reached already, or if it
 * depends on the weights of the members who vote next. It is also missing if the votes of delegates
 * count for the quorum, because they are known only when the poll closes. */
static struct answer make_quorum(const struct polls *polls, uint32_t now, struct answer poll)
{
    const struct pickup_poll *open = &polls->items[0];
    uint64_t missing = answer_u64(poll, "quorum_missing");
    if (missing == 0 || has_weighted_quorum(poll) || answer_has(poll, "delegation.quorum")) {
        return answer_borrow(polls->scope, NULL);
    }
    struct pickup pickup = pickup_moment(polls->items, polls->count, now, missing);
    struct answer quorum = make_part(polls->scope, &pickup,
                                     PARAMS(time_field("from", open, pickup.from),
                                            time_field("likely", open, pickup.likely),
                                            time_field("to", open, pickup.to)),
                                     pickup.error * open->length_ms / PICKUP_END,
                                     pickup.guess_error * open->length_ms / PICKUP_END);
    compose_set(quorum, PARAMS(param_number("missing", missing)));
    return quorum;
}

struct answer forecast_make(const struct past *past, struct source *source)
{
    ASSERT(past != NULL && past->count > 0 && source != NULL);
    struct answer poll = past->polls[0].poll;
    struct polls polls = {.scope = poll.scope};
    const struct pickup_poll *open = &polls.items[0];
    if (!poll_ballots_can_grow(poll) || answer_has(poll, "imported") ||
        answer_is(poll, "hidden.mode", "secret")) {
        return answer_borrow(poll.scope, json_null());
    }
    struct answer cluster = source_ask(source, "cluster.get", .scope = poll.scope);
    if (cluster.json == NULL || !add_polls(&polls, past)) {
        return answer_borrow(poll.scope, NULL);
    }
    if (open->voted == open->heads) {
        return answer_borrow(poll.scope, json_null());
    }
    uint32_t now = moment_at(open, answer_u64(cluster, "time"));
    return compose_object(
        poll.scope,
        PARAMS(compose_number_at("time", cluster, "time"), param_number("voted", open->voted),
               param_number("of", open->heads), param_number("earlier_polls", polls.count - 1),
               compose_value("turnout", make_turnout(&polls, now)),
               compose_value("quorum", make_quorum(&polls, now, poll))));
}

bool forecast_add(struct answer polls, struct source *source)
{
    ASSERT(source != NULL);
    /* Owns the earlier polls, which are read once for all open polls. */
    struct scope earlier = {.parent = polls.scope};
    struct past past;
    bool good = true;
    for (size_t i = 0; good && i < answer_count(polls, "") && i < FORECAST_OPEN_MAX; i++) {
        struct scope round = {.parent = polls.scope};
        struct answer poll = answer_item(polls, i);
        good = past_read_poll(&past.polls[0], source, &round, answer_text(poll, "id")) &&
               (i > 0 || past_read_earlier(&past, source, &earlier, 0));
        if (good) {
            struct answer forecast = forecast_make(&past, source);
            compose_set(poll,
                        PARAMS(compose_value("expected", answer_at(forecast, "turnout.expected"))));
            good = forecast.json != NULL;
        }
        scope_clear(&round);
    }
    scope_clear(&earlier);
    return good;
}
