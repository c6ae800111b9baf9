/* A table of the answers that the voters of several polls gave to each question. */
#ifndef REPORT_INSIGHT_VOTES_H
#define REPORT_INSIGHT_VOTES_H

#include <jansson.h>
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "client/report/insight/answer_codes.h"

#define VOTES_NO_SCALE UINT32_MAX

struct votes_question {
    const char *poll;     /* id of the poll; `texts` of struct votes owns the ids */
    const char *question; /* id of the question */
    uint32_t scale; /* 0 for yes and no; questions with the same range of scores share a number;
                       VOTES_NO_SCALE if the question has several options */
    struct answer_codes codes;
    uint32_t *answers; /* the code of each member's answer, indexed by the number of the member */
    size_t count;      /* size of `answers`; members with higher numbers did not answer */
    uint64_t voters;   /* members who answered */
    uint64_t same;     /* pairs of voters with the same answer */
    uint64_t most;     /* voters who gave the most frequent answer */
    uint32_t top;      /* the most frequent answer, or ANSWER_NONE if two are equally frequent */
};

struct votes {
    json_t *texts;  /* array that owns the ids to which `questions` point */
    json_t *places; /* maps a member's id to its number; numbered in order of first ballots */
    struct votes_question *questions;
    size_t count;
    size_t capacity;
};

bool votes_open(struct votes *votes) MUST_USE;
void votes_close(struct votes *votes);

/* Adds a question with the answers in `ballots`, which are the ballots of its poll. `tally` is the
 * tally of the question (docs/reference/PROTOCOL.md). Returns false if memory runs out. */
bool votes_add(struct votes *votes, const char *poll, const json_t *tally, const json_t *ballots)
    MUST_USE;

/* Returns the answer of a member, or ANSWER_NONE. */
static inline uint32_t votes_get(const struct votes_question *question, size_t member)
{
    return member < question->count ? question->answers[member] : ANSWER_NONE;
}

/* Returns the number of pairs among `count` members. */
static inline uint64_t votes_pairs(uint64_t count)
{
    return count == 0 ? 0 : count * (count - 1) / 2;
}

/* Returns an array of the members' ids, indexed by their numbers. The caller must free the array by
 * memory_free, but not the ids. Returns NULL if there is no memory. */
const char **votes_members(const struct votes *votes) MUST_USE;

/* Returns how many members gave each answer, indexed by the codes of the answers. Returns NULL if
 * memory runs out. The caller must free it by memory_free. */
uint32_t *votes_count(const struct votes_question *question) MUST_USE;

#endif
