/* See period_votes.h. */
#include "client/report/insight/period_votes.h"

#include "client/report/insight/findings.h"
#include "client/report/insight/insight.h"
#include "client/report/insight/past.h"
#include "client/report/compose.h"

static void choose(struct period_votes *period, struct answer poll)
{
    compose_set(period->polls, PARAMS(compose_value(answer_text(poll, "id"), poll)));
}

void period_votes_open(struct period_votes *period, struct answer polls)
{
    size_t count = long_list_count(polls, "");
    *period = (struct period_votes){.votes = votes_open(polls.scope),
                                    .polls = compose_object(polls.scope, NULL),
                                    .count = count};
    if (count == 0) {
        return;
    }
    period->last = long_list_item(polls, count - 1, polls.scope);
    choose(period, period->last);
    struct scope work = {.parent = polls.scope};
    struct answer by_number = compose_array(&work);
    long_list_foreach (poll, polls, "") {
        long_list_add(by_number, poll.json);
    }
    compose_sort(by_number, "number", "id");
    uint64_t ballots = 0;
    for (size_t i = count;
         i > 0 && ballots < PAST_BALLOTS_MAX && answer_count(period->polls, "") <= PAST_POLLS_MAX;
         i--) {
        struct answer poll = long_list_item(by_number, i - 1, &work);
        if (!answer_is(poll, "id", answer_text(period->last, "id"))) {
            ballots += answer_u64(poll, "ballots");
            choose(period, poll);
        }
    }
    scope_clear(&work);
}

void period_votes_add(struct period_votes *period, const char *poll, struct answer decisions,
                      const struct poll_ballots *ballots)
{
    if (answer_field(period->polls, poll).json == NULL) {
        return;
    }
    struct answer tallies = compose_array(decisions.scope);
    answer_foreach (decision, decisions, "") {
        compose_add_value(tallies, answer_at(decision, "tally"));
    }
    votes_add(&period->votes, poll, tallies.json, ballots);
}

struct answer period_votes_write(const struct period_votes *period, uint64_t since_ms)
{
    size_t members = names_count(period->votes.members);
    if (members == 0) {
        return answer_borrow(period->polls.scope, json_null());
    }
    struct answer insight = compose_object(
        period->polls.scope,
        PARAMS(compose_text_at("poll", period->last, "id"), param_number("since", since_ms),
               param_number("polls", answer_count(period->polls, "")),
               param_number("of", period->count)));
    insight_add_votes(insight, &period->votes, members);
    findings_add(insight, answer_borrow(insight.scope, NULL));
    return insight;
}
