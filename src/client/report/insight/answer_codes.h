/* Numbers the different answers to a question, so that answers can be compared and counted.
 *
 * Answers to a question with several options are numbered in the order in which they are found. Two
 * such answers are the same if they choose the same options, rank them in the same order, or give
 * them the same scores. */
#ifndef REPORT_INSIGHT_ANSWER_CODES_H
#define REPORT_INSIGHT_ANSWER_CODES_H

#include <jansson.h>
#include <stdbool.h>
#include <stdint.h>

#include "client/answer/scope.h"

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
    json_t *question; /* id of the question */
    json_t *options;  /* ids of its options in the listed order; NULL: it has none */
    json_t *numbers;  /* maps the text of an answer with options to its code */
    json_t *texts;    /* these texts in the order of their codes */
    bool ranks;       /* the answers are rankings */
    bool drops_last; /* unranked options count as last, so a ranking's last place can be left out */
    bool failed;     /* memory ran out */
};

/* Begins to number the answers to a question. `tally` is its tally (docs/reference/PROTOCOL.md).
 * Returns false if memory runs out. Call answer_codes_close in any case. */
bool answer_codes_open(struct answer_codes *codes, const json_t *tally) MUST_USE;
void answer_codes_close(struct answer_codes *codes);

/* Returns the code of the ballot's answer, or ANSWER_NONE. If memory runs out, sets `failed`. */
uint32_t answer_codes_find(struct answer_codes *codes, const json_t *ballot);

/* Returns a number that is greater than all codes so far. */
uint32_t answer_codes_end(const struct answer_codes *codes);

/* Returns the most frequent answer, or ANSWER_NONE if two are equally frequent. `voters` has the
 * number of voters for each code. Sets `total` to the number of answers. */
uint32_t answer_codes_leader(const struct answer_codes *codes, const uint64_t *voters,
                             uint64_t *total);

/* Returns the text of an answer, such as "yes", "7" or "fox,owl". It is valid as long as
 * both `codes` and the scope are. */
const char *answer_codes_text(const struct answer_codes *codes, uint32_t code, struct scope *scope);

#endif
