/* See ballots.h. Only the ballots of one poll are in memory at a time. */
#include "client/report/ballots.h"

#include <string.h>

#include "common/json/convert.h"
#include "client/report/insight/period_votes.h"
#include "client/report/order.h"
#include "client/report/poll_ballots.h"
#include "client/report/rationales.h"
#include "client/report/source.h"

/* Returns the polls that closed in the period, oldest first, without imported and cancelled ones.
 * Returns NULL if memory runs out. */
static json_t *closed_polls(const struct facts *facts, const struct counts *counts)
{
    json_t *polls = json_array();
    const char *id;
    json_t *poll;
    bool good = polls != NULL;
    json_object_foreach(facts->polls, id, poll)
    {
        if (strcmp(convert_text(poll, "state"), "closed") == 0 && counts_has_end_of(counts, poll) &&
            !facts_is_imported(poll)) {
            good = good && json_array_append(polls, poll) == 0;
        }
    }
    if (!good || !order_in_place(&polls, "closed_at", "id")) {
        json_decref(polls);
        return NULL;
    }
    return polls;
}

/* Returns whether any answer has a reason. */
static bool has_reason(const json_t *ballot)
{
    const json_t *answers = json_object_get(ballot, "answers");
    for (size_t i = 0; i < json_array_size(answers); i++) {
        if (convert_text(json_array_get(answers, i), "why")[0] != '\0') {
            return true;
        }
    }
    return false;
}

static void count_ballots(struct counts *counts, const json_t *ballots)
{
    for (size_t i = 0; i < json_array_size(ballots); i++) {
        const json_t *ballot = json_array_get(ballots, i);
        struct person *person = people_get(&counts->people, convert_text(ballot, "member"));
        bool reason = has_reason(ballot);
        person->ballots++;
        person->reasons += reason;
        counts->ballots++;
        counts->reasons += reason;
    }
}

static bool take_voted(void *context, json_t *voter)
{
    struct counts *counts = context;
    if (convert_bool(voter, "voted")) {
        people_get(&counts->people, convert_text(voter, "member"))->ballots++;
        counts->archived++;
    }
    return true;
}

/* The measures of a period that need the contents of its ballots. */
struct measured {
    struct rationales rationales;
    struct period_votes votes;
};

/* Reads and counts the ballots of one poll. If the node cannot read them because they were
 * archived, counts the voters by the roll. Adds the ballots to `measured`, unless it is NULL. */
static bool read_poll(struct facts *facts, struct counts *counts, const json_t *poll,
                      struct measured *measured)
{
    json_t *ballots = convert_u64(poll, "ballots") == 0
                          ? json_array()
                          : poll_ballots_read(facts->source, convert_text(poll, "id"));
    bool good = ballots != NULL;
    if (!good && source_is_archived(facts->source)) {
        return source_list(facts->source, "poll.roll",
                           json_pack("{s:s}", "id", convert_text(poll, "id")), "member", take_voted,
                           counts) &&
               !counts_failed(counts);
    }
    if (good) {
        count_ballots(counts, ballots);
        const json_t *decisions = json_object_get(facts->decided, convert_text(poll, "id"));
        good = measured == NULL || (rationales_add(&measured->rationales, facts, poll, ballots) &&
                                    period_votes_add(&measured->votes, poll, decisions, ballots));
    }
    json_decref(ballots);
    return good && !counts_failed(counts);
}

bool ballots_count(struct facts *facts, struct counts *counts)
{
    json_t *polls = closed_polls(facts, counts);
    bool good = polls != NULL;
    for (size_t i = 0; good && i < json_array_size(polls); i++) {
        good = read_poll(facts, counts, json_array_get(polls, i), NULL);
    }
    json_decref(polls);
    return good;
}

/* --- Rolls --- */

/* A roll, and the number of polls that use it. */
struct shared_roll {
    struct people *people;
    uint32_t polls;
};

static bool take_voter(void *context, json_t *voter)
{
    const struct shared_roll *roll = context;
    struct person *person = people_find(roll->people, convert_text(voter, "member"));
    if (person != NULL) {
        person->of += roll->polls;
    }
    return true;
}

/* Returns a key for the roll of a poll. It is the number of the roll, so polls with the same roll
 * have the same key. Nodes of earlier releases do not report this number. Then the key is the id of
 * the poll. */
static const char *roll_of(const json_t *poll, char text[24])
{
    uint64_t number = convert_u64(poll, "roll_number");
    (void)snprintf(text, 24, "%llu", (unsigned long long)number);
    return number == 0 ? convert_text(poll, "id") : text;
}

/* Counts for how many polls each person was on the roll. A roll that several polls use is read only
 * once. */
static bool read_rolls(struct facts *facts, struct counts *counts, const json_t *polls)
{
    json_t *rolls = json_object();
    bool good = rolls != NULL;
    char text[24];
    for (size_t i = 0; good && i < json_array_size(polls); i++) {
        const char *number = roll_of(json_array_get(polls, i), text);
        json_int_t count = json_integer_value(json_object_get(rolls, number));
        good = json_object_set_new(rolls, number, json_integer(count + 1)) == 0;
    }
    for (size_t i = 0; good && i < json_array_size(polls); i++) {
        const json_t *poll = json_array_get(polls, i);
        const char *number = roll_of(poll, text);
        struct shared_roll roll = {
            .people = &counts->people,
            .polls = (uint32_t)json_integer_value(json_object_get(rolls, number))};
        if (roll.polls > 0) {
            good = source_list(facts->source, "poll.roll",
                               json_pack("{s:s}", "id", convert_text(poll, "id")), "member",
                               take_voter, &roll) &&
                   json_object_set_new(rolls, number, json_integer(0)) == 0;
        }
    }
    json_decref(rolls);
    return good;
}

json_t *ballots_measure(struct facts *facts, struct counts *counts, json_t **insight)
{
    ASSERT(insight != NULL);
    struct measured measured = {.rationales = {.copies = NULL}};
    json_t *polls = closed_polls(facts, counts);
    json_t *rationales = NULL;
    bool good = rationales_open(&measured.rationales) && polls != NULL &&
                period_votes_open(&measured.votes, polls);
    for (size_t i = 0; good && i < json_array_size(polls); i++) {
        good = read_poll(facts, counts, json_array_get(polls, i), &measured);
    }
    good = good && read_rolls(facts, counts, polls);
    *insight = good ? period_votes_write(&measured.votes, counts->since_ms) : NULL;
    if (*insight != NULL) {
        rationales = rationales_write(&measured.rationales, counts);
    }
    json_decref(polls);
    rationales_close(&measured.rationales);
    period_votes_close(&measured.votes);
    return rationales;
}
