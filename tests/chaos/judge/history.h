/* The part of the clients' history that the judge uses: ballots cast, ballots and tallies read, and
 * weights. Log indexes and nonces are left out, because the first checker relies on them. */
#ifndef CHAOS_HISTORY_H
#define CHAOS_HISTORY_H

#include <stddef.h>
#include <stdint.h>

enum history_answer {
    HISTORY_YES,
    HISTORY_NO,
    HISTORY_ABSTAIN,
    HISTORY_ANSWERS
};

/* An operation on one member's ballot in one poll. */
struct history_operation {
    const char *poll;
    const char *member;
    bool write;
    /* a write without an answer: it may have taken effect at any time, or never */
    bool pending;
    int64_t invoked;   /* in microseconds */
    int64_t returned;  /* INT64_MAX if pending */
    const char *value; /* the ballot's text, which is unique; NULL: the read found no ballot */
    enum history_answer answer;
    /* the ballot's number among the member's ballots in the poll, as reported by the node; 0 if
     * pending */
    int64_t number;
};

struct history_tally {
    const char *poll;
    int64_t invoked, returned; /* both INT64_MAX: read at the end */
    int64_t heads[HISTORY_ANSWERS], weight[HISTORY_ANSWERS];
    int64_t ballots;
    const char *where; /* the client or node that read it */
};

struct history_weight {
    const char *member;
    int64_t weight;
};

struct history {
    struct history_operation *operations; /* ordered by poll, member and time of invocation */
    size_t operation_count;
    struct history_tally *tallies;
    size_t tally_count;
    struct history_weight *weights; /* ordered by member */
    size_t weight_count;
};

/* Reads the files. Prints the first error and returns false if a file is invalid. */
bool history_read(struct history *history, const char *history_path, const char *finals_path);

/* Returns a member's weight, by default 1 as in the protocol. */
int64_t history_weight_of(const struct history *history, const char *member);

#endif
