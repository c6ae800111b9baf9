/* See ballots.h. Only the ballots of one poll are stored at a time. */
#include "client/report/facts/ballots.h"

#include "client/report/insight/period_votes.h"
#include "client/report/facts/poll_ballots.h"
#include "client/report/rationales/rationales.h"
#include "client/answer/pager.h"
#include "client/report/compose.h"

/* Returns a long list of the polls that closed in the period, oldest first, without imported and
 * cancelled ones. It has only the fields that this file and period_votes.c read. */
static struct answer closed_polls(const struct facts *facts, const struct counts *counts)
{
    struct answer polls = compose_array(facts->scope);
    shelf_foreach (poll, &facts->polls) {
        if (answer_is(poll, "state", "closed") && counts_has_end_of(counts, poll) &&
            !facts_is_imported(poll)) {
            compose_add_long(polls, PARAMS(compose_text_at("id", poll, "id"),
                                           compose_text_at("number", poll, "number"),
                                           compose_text_at("state", poll, "state"),
                                           compose_text_at("closed_at", poll, "closed_at"),
                                           compose_text_at("ballots", poll, "ballots"),
                                           compose_text_at("roll_number", poll, "roll_number"),
                                           compose_value("hidden", answer_at(poll, "hidden"))));
        }
    }
    compose_sort(polls, "closed_at", "id");
    return polls;
}

static void count_ballots(struct counts *counts, const struct poll_ballots *ballots)
{
    for (size_t i = 0; i < poll_ballots_count(ballots); i++) {
        struct ballot ballot = poll_ballots_at(ballots, i);
        struct person *person = people_get(&counts->people, ballot.member);
        person->ballots++;
        person->reasons += ballot.has_reason;
        counts->ballots += !ballot.is_hidden;
        counts->reasons += ballot.has_reason;
    }
}

static struct pager open_roll(const struct facts *facts, struct scope *scope, struct answer poll,
                              struct source_packed *page)
{
    return pager_open(facts->source, "member", "poll.roll",
                      PARAMS(param_text("id", answer_text(poll, "id"))), .scope = scope,
                      .packed = page);
}

/* Counts the voters of a poll by its roll, because its ballots are archived. */
static bool count_archived(const struct facts *facts, struct counts *counts, struct scope *scope,
                           struct answer poll)
{
    struct pager roll = open_roll(facts, scope, poll, NULL);
    pager_foreach (voter, &roll) {
        if (answer_has(voter, "voted")) {
            people_get(&counts->people, answer_text(voter, "member"))->ballots++;
            counts->archived++;
        }
    }
    return roll.code == CONCLAVE_OK;
}

/* The measures of a period that need the contents of its ballots. */
struct measured {
    struct rationales rationales;
    struct period_votes votes;
};

/* Reads and counts the ballots of one poll. Adds them to `measured`, unless it is NULL. */
static bool read_poll(const struct facts *facts, struct counts *counts, struct answer poll,
                      struct measured *measured)
{
    struct scope round = {.parent = facts->scope};
    const char *id = answer_text(poll, "id");
    struct poll_ballots ballots = {0};
    bool good = answer_u64(poll, "ballots") == 0 ||
                poll_ballots_read(&ballots, facts->source, &round, id);
    count_ballots(counts, &ballots);
    if (good && measured != NULL) {
        struct answer decisions = shelf_all(&facts->decided, id, &round);
        good = rationales_add(&measured->rationales, facts->source, decisions, &ballots);
        period_votes_add(&measured->votes, id, decisions, &ballots);
    } else if (!good && facts->source->code == CONCLAVE_ARCHIVED) {
        good = count_archived(facts, counts, &round, poll);
    }
    scope_clear(&round);
    return good;
}

static bool read_polls(const struct facts *facts, struct counts *counts, struct answer polls,
                       struct measured *measured)
{
    long_list_foreach (poll, polls, "") {
        if (facts->scope->failed || !read_poll(facts, counts, poll, measured)) {
            return false;
        }
    }
    return true;
}

bool ballots_count(struct facts *facts, struct counts *counts)
{
    return read_polls(facts, counts, closed_polls(facts, counts), NULL);
}

/* --- Rolls --- */

/* Adds `polls` to the poll count of each person on the roll of `poll`. */
static bool count_roll(const struct facts *facts, struct counts *counts, struct answer poll,
                       uint32_t polls)
{
    struct scope pages = {.parent = facts->scope};
    struct source_packed page = {.count = 0};
    struct pager roll = open_roll(facts, &pages, poll, &page);
    while (pager_next(&roll)) {
        for (uint32_t i = 0; i < page.count; i++) {
            const char *id = compose_packed_text(roll.page.scope, &page.items[i], "member");
            struct person *person = people_find(&counts->people, id);
            if (person == NULL) {
                person = people_get(&counts->silent, id);
            }
            person->of += polls;
        }
    }
    scope_clear(&pages);
    return roll.code == CONCLAVE_OK;
}

/* Counts for how many polls each person was on the roll. A roll that several polls use is read only
 * once. */
static bool read_rolls(const struct facts *facts, struct counts *counts, struct answer polls)
{
    struct names *rolls = names_new(facts->scope);
    struct spill *uses = spill_new(facts->scope); /* for each roll, the number of its polls */
    long_list_foreach (poll, polls, "") {
        size_t roll = names_add(rolls, answer_text(poll, "roll_number"));
        spill_set_u32(uses, roll, spill_u32(uses, roll) + 1);
    }
    long_list_foreach (poll, polls, "") {
        size_t roll = names_add(rolls, answer_text(poll, "roll_number"));
        uint32_t count = spill_u32(uses, roll);
        if (facts->scope->failed || (count > 0 && !count_roll(facts, counts, poll, count))) {
            return false;
        }
        spill_set_u32(uses, roll, 0);
    }
    return true;
}

bool ballots_measure(struct facts *facts, struct counts *counts, struct answer *rationales,
                     struct answer *insight)
{
    struct answer polls = closed_polls(facts, counts);
    struct measured measured = {.rationales = {.copies = compose_array(facts->scope)}};
    struct answer readable = compose_array(facts->scope);
    long_list_foreach (poll, polls, "") {
        if (poll_ballots_are_public(poll)) {
            long_list_add(readable, poll.json);
        }
    }
    period_votes_open(&measured.votes, readable);
    bool good = read_polls(facts, counts, polls, &measured) && read_rolls(facts, counts, polls);
    if (good) {
        *insight = period_votes_write(&measured.votes, counts->since_ms);
        *rationales = rationales_write(&measured.rationales, counts);
    }
    return good;
}
