/* See period_votes.h. */
#include "client/report/insight/period_votes.h"

#include "common/json/convert.h"
#include "client/report/insight/findings.h"
#include "client/report/insight/insight.h"
#include "client/report/insight/past.h"
#include "client/report/order.h"

bool period_votes_open(struct period_votes *period, const json_t *polls)
{
    ASSERT(period != NULL);
    size_t count = json_array_size(polls);
    *period = (struct period_votes){.polls = json_object(), .count = count};
    json_t *newest = order_by(polls, "number", "id");
    bool good = votes_open(&period->votes) && period->polls != NULL && newest != NULL;
    if (good && count > 0) {
        json_t *last = json_array_get(polls, count - 1);
        period->last = last;
        good = json_object_set(period->polls, convert_text(last, "id"), last) == 0;
    }
    uint64_t ballots = 0;
    for (size_t i = count; good && i > 0 && ballots < PAST_BALLOTS_MAX; i--) {
        json_t *poll = json_array_get(newest, i - 1);
        if (poll != period->last && json_object_size(period->polls) <= PAST_POLLS_MAX) {
            ballots += convert_u64(poll, "ballots");
            good = json_object_set(period->polls, convert_text(poll, "id"), poll) == 0;
        }
    }
    json_decref(newest);
    return good;
}

void period_votes_close(struct period_votes *period)
{
    votes_close(&period->votes);
    json_decref(period->polls);
}

bool period_votes_add(struct period_votes *period, const json_t *poll, const json_t *decisions,
                      const json_t *ballots)
{
    const char *id = convert_text(poll, "id");
    bool good = true;
    for (size_t i = 0;
         good && json_object_get(period->polls, id) != NULL && i < json_array_size(decisions);
         i++) {
        const json_t *tally = json_object_get(json_array_get(decisions, i), "tally");
        good = votes_add(&period->votes, id, tally, ballots);
    }
    return good;
}

json_t *period_votes_write(const struct period_votes *period, uint64_t since_ms)
{
    size_t members = json_object_size(period->votes.places);
    if (members == 0) {
        return json_null();
    }
    json_t *insight = json_pack("{s:s, s:I, s:I, s:I}", "poll", convert_text(period->last, "id"),
                                "since", (json_int_t)since_ms, "polls",
                                (json_int_t)json_object_size(period->polls), "of",
                                (json_int_t)period->count);
    if (insight == NULL || !insight_add_votes(insight, &period->votes, members) ||
        !findings_add(insight)) {
        json_decref(insight);
        return NULL;
    }
    return insight;
}
