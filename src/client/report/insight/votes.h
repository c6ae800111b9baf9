/* A table of the answers that the voters of several polls gave to each question. */
#ifndef REPORT_INSIGHT_VOTES_H
#define REPORT_INSIGHT_VOTES_H

#include "client/report/insight/answer_codes.h"

#define VOTES_NO_SCALE UINT32_MAX

struct votes_question {
    const char *poll; /* id of the poll */
    uint32_t scale;   /* 0 for yes and no; questions with the same range of scores share a number;
                         VOTES_NO_SCALE if the question has several options */
    struct answer_codes codes;
    struct spill *answers; /* uint32_t: the code of each member's answer, by the member's number */
    struct spill *counts;  /* how many members gave each answer (answer_codes_count) */
    uint64_t voters;       /* members who answered */
    uint64_t same;         /* pairs of voters with the same answer */
    uint64_t most;         /* voters who gave the most frequent answer */
    uint32_t top; /* the most frequent answer, or ANSWER_NONE if two are equally frequent */
};

struct votes {
    struct scope *scope;   /* owns the table, and has `failed` if memory ran out */
    struct names *members; /* their ids, numbered in the order of their first ballots */
    struct buffer *memory; /* holds `questions` */
    struct votes_question *questions;
    size_t count;
};

struct votes votes_open(struct scope *scope);

/* Adds the questions of a poll with the answers in its ballots. `tallies` is an array with the
 * tally of each question (docs/reference/PROTOCOL.md). */
void votes_add(struct votes *votes, const char *poll, const json_t *tallies,
               const struct poll_ballots *ballots);

/* Returns the answer of a member, or ANSWER_NONE. */
static inline uint32_t votes_get(const struct votes_question *question, size_t member)
{
    return spill_u32(question->answers, member);
}

/* Returns the number of pairs among `count` members. */
static inline uint64_t votes_pairs(uint64_t count)
{
    return count == 0 ? 0 : count * (count - 1) / 2;
}

#endif
