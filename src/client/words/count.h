/* Reads from a tally how the votes were counted (docs/reference/PROTOCOL.md, "tally").
 *
 * result.h explains the count in sentences, and the command line also draws it. Options are named
 * by their ids, and "none of these" by the id `none`. */
#ifndef WORDS_COUNT_H
#define WORDS_COUNT_H

#include "client/answer/answer.h"

#define RESULT_NONE    "none"
#define RESULT_IDS_MAX 513u /* the most options that a recount can have, plus `none` */

/* The ids of options. They belong to the tally. */
struct result_ids {
    size_t count;
    const char *ids[RESULT_IDS_MAX];
};

/* Returns whether the question has several options. */
bool result_has_options(struct answer tally);

/* Returns whether the method of the question has this name: approval, score, ranked or stv. */
bool result_is(struct answer tally, const char *method);

/* Returns the title of an option, or of `none`. */
const char *result_title(struct answer tally, const char *id);

/* Like result_title, but tells the option from another one with the same title. */
const char *result_name(struct answer tally, const char *id);

/* The votes for one answer, including those that delegates cast. */
struct result_votes {
    uint64_t heads, weight;
    uint64_t carried; /* the heads for whom a delegate voted */
};

/* `answer` is "yes", "no", "abstain" or "scored". */
struct result_votes result_answered(struct answer tally, const char *answer);

/* Returns whether the voters differ in weight. */
bool result_is_weighted(struct answer tally);

/* Sorts all options by the result, the best one first. Leaves out `none`. */
void result_order(struct answer tally, struct result_ids *ids);

/* Returns how many members of the electorate answered the question. Experts outside the electorate
 * do not count, because they only review. If the ballots were never counted, returns their number.
 */
uint64_t result_voted(struct answer tally);

/* Returns the figure by which options are compared: approvals, sum of scores, or first
 * preferences. */
uint64_t result_votes(struct answer tally, const char *id);

/* Returns the weight of the answers that approve no option, or 0 if the count does not reveal it.
 */
uint64_t result_none(struct answer tally);

/* Returns whether no option can win, because none has more votes than "none of these". */
bool result_none_wins(struct answer tally);

/* Returns the part of result_votes that delegates cast on behalf of other members. */
uint64_t result_carried(struct answer tally, const char *id);

/* Returns the smallest whole number that reaches a share of `of`. The share is [n, d], or
 * [n, d, ">"] if the number must exceed it. Returns 0 if the share is missing. */
uint64_t result_least(struct answer share, uint64_t of);

/* Returns the number of votes that an option needs to pass (approval and score). */
uint64_t result_needed(struct answer tally);

/* Returns the weight of the ballots that prefer the first option to the second (ranked). */
uint64_t result_pair(struct answer tally, const char *first, const char *second);

/* Returns the tie for seats that no rule resolved, if there is one. */
struct answer result_open_tie(struct answer tally);

/* Returns whether a failed question, or one of its options, reached the share needed to pass. This
 * happens only if the votes for and against are tied. */
bool result_fails_by_tie(struct answer tally);

/* Returns whether an option is among the leading ones of an stv count without having the quota. */
bool result_lacks_quota(struct answer tally, const char *id);

/* Returns the option whose votes a stage of an stv count transfers, or NULL if the stage is of
 * another kind. `kind` is "surplus" or "exclusion". */
const char *result_transferred(struct answer stage, const char *kind);

#endif
