/* Makes and signs all requests before the measurement, in one block of memory. A request's msgid is
 * its index, so each answer can be assigned to its request. */
#ifndef BENCH_REQUESTS_H
#define BENCH_REQUESTS_H

#include <stdint.h>

#include "common/auth/auth.h"
#include "common/base/buffer.h"

struct request_set {
    struct buffer bytes;
    size_t *offsets; /* count + 1 offsets */
    uint32_t count;
    uint32_t capacity;
};

#define REQUESTS_MAX     4000000u
#define VOTER_ID_BYTES   16u
#define REQUESTS_SIGNERS 8u /* maximum number of signing threads */

/* The voters. Their keys are derived from their numbers, so that every run has the same keys. */
struct voters {
    struct auth_key *keys;
    uint32_t count;
};

/* Exits the process if memory runs out, because a load generator cannot continue then. */
void voters_open(struct voters *voters, uint32_t count);
void voters_close(struct voters *voters);
void voter_id(uint32_t number, char id[VOTER_ID_BYTES]);

void requests_close(struct request_set *set);
static inline struct slice requests_get(const struct request_set *set, uint32_t at)
{
    return slice_of(set->bytes.data + set->offsets[at], set->offsets[at + 1] - set->offsets[at]);
}

/* Returns the signed command in a `submit` request. */
struct slice requests_get_command(const struct request_set *set, uint32_t at);

/* Makes member.admit for the voters from `first` on, signed by the chair. */
void requests_make_admits(struct request_set *set, const uint8_t cluster[16], const char *chair,
                          const struct auth_key *chair_key, const struct voters *voters,
                          uint32_t first);

/* Describes the ballots. They go through the polls in turn, and in each poll through the voters; a
 * second round of a poll consists of revotes. Each ballot answers the questions "q1" to
 * "q<questions>". `reads_percent` of the requests are linearizable member.get instead. */
#define CLUSTER_POLLS_MAX  1000u
#define CLUSTER_POLL_BYTES 65u
struct ballot_plan {
    const uint8_t *cluster; /* the cluster's id, 16 bytes */
    const char (*polls)[CLUSTER_POLL_BYTES];
    unsigned poll_count;
    unsigned questions;
    unsigned options; /* the ballots rank this many options of each question; 0: yes or no */
    unsigned reads_percent;
    const struct voters *voters;
};

/* Makes `count` requests by the plan, signed by `threads` threads. */
void requests_make_ballots(struct request_set *set, const struct ballot_plan *plan, uint32_t count,
                           unsigned threads);

/* Makes a ballot.cast of each voter, and last of the chair. `write_body` appends its body. */
struct roll_plan {
    const uint8_t *cluster;
    const struct voters *voters;
    const char *chair;
    const struct auth_key *chair_key;
    void (*write_body)(void *context, const char *member, uint32_t number, struct buffer *body);
    void *context;
};
void requests_make_for_roll(struct request_set *set, const struct roll_plan *plan);

/* Appends the `answers` of the ballot with this number, which answers the question "q1". */
void requests_write_answers(struct buffer *answers, unsigned options, uint32_t number);

/* Makes `count` linearizable member.get requests, for one voter after the other. */
void requests_make_reads(struct request_set *set, const struct voters *voters, uint32_t count);

#endif
