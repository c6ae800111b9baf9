/* Numbers the different answers to a question, so that answers can be compared and counted.
 *
 * Answers to a question with several options are numbered in the order in which they are found. Two
 * such answers are the same if they choose the same options, rank them in the same order, or give
 * them the same scores. */
#ifndef REPORT_INSIGHT_ANSWER_CODES_H
#define REPORT_INSIGHT_ANSWER_CODES_H

#include "client/report/facts/poll_ballots.h"
#include "client/report/tables/tables.h"

enum answer_code {
    ANSWER_NONE, /* not answered */
    ANSWER_ABSTAIN,
    ANSWER_NO,
    ANSWER_YES,
    ANSWER_SCORE /* the score 0; the code of the score n is ANSWER_SCORE + n */
};

/* The code of the first answer that chooses between options. It is greater than that of any score.
 */
#define ANSWER_OPTIONS 1008u

struct answer_codes {
    struct scope *scope;
    const char *question; /* id of the question */
    json_t *options;      /* ids of its options in the listed order; NULL: it has none */
    struct names *texts;  /* the texts of the answers with options, in the order of their codes */
    bool ranks;           /* the answers are rankings */
    bool drops_last; /* unranked options count as last, so a ranking's last place can be left out */
};

/* Begins to number the answers to a question. `tally` is its tally (docs/reference/PROTOCOL.md).
 * The scope owns the codes. */
struct answer_codes answer_codes_open(struct scope *scope, const json_t *tally);

/* Returns the code of the ballot's answer, or ANSWER_NONE. */
uint32_t answer_codes_find(const struct answer_codes *codes, const struct poll_ballots *ballots,
                           const struct ballot *ballot);

/* Adds `change` to the number of voters with this answer. `voters` has a uint32_t for each code.
 * ANSWER_NONE is not counted. */
void answer_codes_count(struct spill *voters, uint32_t code, int change);

/* Returns a number that is greater than all codes that were counted in `voters`. */
uint32_t answer_codes_end(const struct spill *voters);

/* Returns the most frequent answer in `voters`, or ANSWER_NONE if two are equally frequent. Sets
 * `total` to the number of answers. */
uint32_t answer_codes_leader(const struct spill *voters, uint64_t *total);

/* Returns the text of an answer, such as "yes", "7" or "fox,owl". The scope owns it. */
const char *answer_codes_text(const struct answer_codes *codes, uint32_t code, struct scope *scope);

#endif
