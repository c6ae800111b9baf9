/* Compares the votes in all polls of a report's period. Keeps only the answers, so that
 * the caller can read the ballots of one poll at a time. */
#ifndef REPORT_INSIGHT_PERIOD_VOTES_H
#define REPORT_INSIGHT_PERIOD_VOTES_H

#include "client/report/insight/votes.h"
#include "client/answer/answer.h"

struct period_votes {
    struct votes votes;
    struct answer polls; /* the polls that are compared, by id */
    uint64_t count;      /* number of closed polls in the period */
    struct answer last;  /* the poll that closed last */
};

/* Chooses the polls to compare: the same ones that `conclave insight` compares for the last poll of
 * the period. `polls` is a long list of the closed polls of the period whose ballots are public, in
 * the order in which they closed. Its scope owns the votes. */
void period_votes_open(struct period_votes *period, struct answer polls);

/* Adds the answers in the ballots of a poll. Ignores polls that were not chosen. `decisions` has
 * the decisions of the poll. */
void period_votes_add(struct period_votes *period, const char *poll, struct answer decisions,
                      const struct poll_ballots *ballots);

/* Returns the object `insight` of the report, or JSON null if nobody voted. `since_ms` is the
 * beginning of the period. */
struct answer period_votes_write(const struct period_votes *period, uint64_t since_ms) MUST_USE;

#endif
