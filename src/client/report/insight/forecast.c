/* See forecast.h. */
#include "client/report/insight/forecast.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/memory.h"
#include "common/json/convert.h"
#include "client/report/insight/pickup.h"
#include "client/report/sentence.h"

static_assert(PICKUP_POLLS_MAX == PAST_POLLS_MAX + 1, "pickup.h takes all polls of past.h");

/* The comparable polls. The first one is the open poll. */
struct polls {
    struct pickup_poll items[PICKUP_POLLS_MAX];
    size_t count;
};

/* --- Reading --- */

/* Returns the time for which the poll was planned to be open, in ms. */
static uint64_t length_of(const json_t *poll)
{
    uint64_t opened_ms = convert_u64(poll, "opened_at");
    uint64_t closes_ms = convert_u64(poll, "closes_at");
    return closes_ms > opened_ms ? closes_ms - opened_ms : 1;
}

/* Returns whether an earlier poll can be used for the forecast. The times of imported ballots are
 * unknown, and archived ballots may be missing. */
static bool is_comparable(const json_t *open, const struct past_poll *earlier)
{
    const json_t *poll = earlier->poll;
    uint64_t length_ms = length_of(poll);
    return convert_is_null(poll, "imported") &&
           json_array_size(earlier->ballots) == convert_u64(poll, "ballots") &&
           json_equal(json_object_get(poll, "electorate"), json_object_get(open, "electorate")) &&
           length_ms >= length_of(open) / 2 && length_ms / 2 <= length_of(open);
}

/* Returns whether the ballot answers a question. The ballots of experts outside the electorate have
 * only reviews. */
static bool has_answer(const json_t *ballot)
{
    const json_t *answers = json_object_get(ballot, "answers");
    for (size_t i = 0; i < json_array_size(answers); i++) {
        if (!convert_is_null(json_array_get(answers, i), "a")) {
            return true;
        }
    }
    return false;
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
    size_t ballots = json_array_size(past->ballots);
    *poll = (struct pickup_poll){.votes = memory_allocate_zeroed(ballots + 1, sizeof *poll->votes),
                                 .heads = convert_u64(json_object_get(past->poll, "roll"), "heads"),
                                 .opened_ms = convert_u64(past->poll, "opened_at"),
                                 .length_ms = length_of(past->poll),
                                 .ended_ms = convert_u64(past->poll, "closed_at")};
    if (poll->votes == NULL) {
        return false;
    }
    polls->count++;
    for (size_t i = 0; i < ballots && poll->voted < poll->heads; i++) {
        const json_t *ballot = json_array_get(past->ballots, i);
        if (has_answer(ballot)) {
            poll->votes[poll->voted++] = (struct pickup_vote){
                moment_at(poll, convert_u64(ballot, "time")), convert_u64(ballot, "ballot") > 1};
        }
    }
    qsort(poll->votes, poll->voted, sizeof *poll->votes, compare_votes);
    return true;
}

/* Reads the open poll and the earlier polls that are comparable with it. Returns false if memory
 * runs out. */
static bool polls_open(struct polls *polls, const struct past *past)
{
    bool good = add_poll(polls, &past->polls[0]);
    for (size_t i = 1; good && i < past->count; i++) {
        if (is_comparable(past->polls[0].poll, &past->polls[i])) {
            good = add_poll(polls, &past->polls[i]);
        }
    }
    return good;
}

static void polls_close(struct polls *polls)
{
    for (size_t i = 0; i < polls->count; i++) {
        memory_free(polls->items[i].votes);
    }
}

/* --- The object --- */

/* Converts a moment of the poll to a log time. Returns JSON null for PICKUP_NEVER. */
static json_t *time_of(const struct pickup_poll *poll, uint64_t moment)
{
    uint64_t since_ms = (uint64_t)((unsigned __int128)moment * poll->length_ms / PICKUP_END);
    uint64_t time_ms = poll->opened_ms + since_ms;
    return moment == PICKUP_NEVER ? json_null() : json_integer((json_int_t)time_ms);
}

/* Returns the object of a forecast, with the results of its tests on earlier polls. `expected` is
 * JSON null if the forecast is not shown. */
static json_t *pack(const struct pickup *pickup, json_t *expected, uint64_t error,
                    uint64_t guess_error)
{
    static const char *const reasons[] = {[PICKUP_TOO_FEW_POLLS] = "too_few_polls",
                                          [PICKUP_NO_BETTER_THAN_GUESS] = "no_better_than_guess"};
    return json_pack("{s:o, s:s?, s:i, s:i, s:I, s:I}", "expected", expected, "reason",
                     reasons[pickup->reason], "checked", (int)pickup->checked, "right",
                     (int)pickup->right, "error", (json_int_t)error, "guess_error",
                     (json_int_t)guess_error);
}

static json_t *make_turnout(const struct polls *polls, uint32_t now)
{
    struct pickup pickup = pickup_turnout(polls->items, polls->count, now);
    json_t *expected = pickup.reason != PICKUP_SHOWN
                           ? json_null()
                           : json_pack("{s:I, s:I, s:I}", "from", (json_int_t)pickup.from, "likely",
                                       (json_int_t)pickup.likely, "to", (json_int_t)pickup.to);
    return pack(&pickup, expected, pickup.error, pickup.guess_error);
}

/* Returns whether a question of the poll has a quorum by weight, and the weights of the members
 * differ. */
static bool has_weighted_quorum(const json_t *poll)
{
    const json_t *roll = json_object_get(poll, "roll");
    const json_t *questions = json_object_get(poll, "questions");
    bool found = false;
    for (size_t i = 0; i < json_array_size(questions); i++) {
        const json_t *rule = json_object_get(json_array_get(questions, i), "rule");
        const char *unit = convert_item_text(json_object_get(rule, "quorum"), 2);
        found = found || strcmp(unit, "weight") == 0;
    }
    return found && convert_u64(roll, "heads") != convert_u64(roll, "weight");
}

/* Returns whether the votes that delegates carry count for the quorum. They are known only when the
 * poll closes. */
static bool has_carried_quorum(const json_t *poll)
{
    return convert_bool(json_object_get(poll, "delegation"), "quorum");
}

/* Returns the forecast for the quorum. Returns JSON null if the quorum is reached already, or if it
 * depends on delegations or on the weights of the members who vote next. */
static json_t *make_quorum(const struct polls *polls, uint32_t now, const json_t *poll)
{
    const struct pickup_poll *open = &polls->items[0];
    uint64_t missing = convert_u64(poll, "quorum_missing");
    if (missing == 0 || has_weighted_quorum(poll) || has_carried_quorum(poll)) {
        return json_null();
    }
    struct pickup pickup = pickup_moment(polls->items, polls->count, now, missing);
    json_t *expected = pickup.reason != PICKUP_SHOWN
                           ? json_null()
                           : json_pack("{s:o, s:o, s:o}", "from", time_of(open, pickup.from),
                                       "likely", time_of(open, pickup.likely), "to",
                                       time_of(open, pickup.to));
    json_t *quorum = pack(&pickup, expected, pickup.error * open->length_ms / PICKUP_END,
                          pickup.guess_error * open->length_ms / PICKUP_END);
    if (json_object_set_new(quorum, "missing", json_integer((json_int_t)missing)) != 0) {
        json_decref(quorum);
        return NULL;
    }
    return quorum;
}

json_t *forecast_make(const struct past *past, const struct report_source *source)
{
    ASSERT(past != NULL && past->count > 0 && source != NULL);
    const json_t *poll = past->polls[0].poll;
    struct polls polls = {.count = 0};
    json_t *forecast = NULL;
    if (strcmp(convert_text(poll, "state"), "open") != 0 || !convert_is_null(poll, "imported")) {
        return json_null();
    }
    json_t *cluster = source->ask(source->context, "cluster.get", NULL);
    bool good = cluster != NULL && polls_open(&polls, past);
    if (good && polls.items[0].voted == polls.items[0].heads) {
        forecast = json_null();
    } else if (good) {
        uint64_t time_ms = convert_u64(cluster, "time");
        uint32_t now = moment_at(&polls.items[0], time_ms);
        forecast = json_pack("{s:I, s:I, s:I, s:I, s:o, s:o}", "time", (json_int_t)time_ms, "voted",
                             (json_int_t)polls.items[0].voted, "of",
                             (json_int_t)polls.items[0].heads, "earlier_polls",
                             (json_int_t)polls.count - 1, "turnout", make_turnout(&polls, now),
                             "quorum", make_quorum(&polls, now, poll));
    }
    polls_close(&polls);
    json_decref(cluster);
    return forecast;
}

bool forecast_add(json_t *polls, const struct report_source *source)
{
    ASSERT(source != NULL);
    struct past past = {.count = 0};
    bool good = true;
    for (size_t i = 0; good && i < json_array_size(polls) && i < FORECAST_OPEN_MAX; i++) {
        json_t *poll = json_array_get(polls, i);
        const char *id = convert_text(poll, "id");
        good = i == 0 ? past_read(&past, source, id) : past_replace_open(&past, source, id);
        json_t *forecast = good ? forecast_make(&past, source) : NULL;
        json_t *expected = json_object_get(json_object_get(forecast, "turnout"), "expected");
        good = forecast != NULL &&
               json_object_set_new(poll, "expected",
                                   expected == NULL ? json_null() : json_incref(expected)) == 0;
        json_decref(forecast);
    }
    past_close(&past);
    return good;
}
