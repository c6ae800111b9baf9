/* Random elections and their results, and writers for every form that `conclave import election`
 * reads. Shares no code with the importer. All draw their random numbers from random_rule.h.
 *
 * election_sample.c  draws the ballots, and counts them
 * election_tables.c  writes CSV files, as forms, spreadsheets and voting machines do
 * election_files.c   writes BLT, PrefLib, Debian's tally sheets, ABIF and cast vote records
 */
#ifndef TESTS_UNIT_SUPPORT_ELECTION_SAMPLE_H
#define TESTS_UNIT_SUPPORT_ELECTION_SAMPLE_H

#include <stdint.h>
#include <stdio.h>

#include "unit/support/random_rule.h"

#define SAMPLE_CANDIDATES_MAX 7u
#define SAMPLE_BALLOTS_MAX    16u
#define SAMPLE_WEIGHT_MAX     3u
#define SAMPLE_CELL_BYTES     192u

/* Returns a random item of an array. */
#define SAMPLE_PICK(items) ((items)[random_in(0, (uint32_t)(sizeof(items) / sizeof *(items)) - 1)])

/* The answer of `weight` voters. In an election by approval, they approve the first two ranks. */
struct sample_ballot {
    uint32_t weight;
    uint32_t ranks[SAMPLE_CANDIDATES_MAX]; /* of each candidate, from 1, without gaps; 0: none */
};

/* An election for one seat, in which no method meets a tie that matters. */
struct sample {
    uint32_t candidate_count, ballot_count;
    const char *names[SAMPLE_CANDIDATES_MAX];
    struct sample_ballot ballots[SAMPLE_BALLOTS_MAX];
    bool has_equal_ranks;
    bool is_complete; /* every ballot ranks every candidate */
    bool is_numbered; /* the names are such as "Option 2", which can also be the name of a rank */

    /* The results. */
    uint32_t voters;
    uint32_t first[SAMPLE_CANDIDATES_MAX]; /* first preferences */
    uint32_t approvals[SAMPLE_CANDIDATES_MAX];
    uint32_t pairs[SAMPLE_CANDIDATES_MAX][SAMPLE_CANDIDATES_MAX]; /* voters who prefer [a] to [b] */
    uint32_t runoff_winner, condorcet_winner, approval_winner;
};

void sample_draw(struct sample *sample);

/* Lists the candidates that a ballot has at this rank. Returns their number. */
uint32_t sample_at(const struct sample *sample, const struct sample_ballot *ballot, uint32_t rank,
                   uint32_t candidates[SAMPLE_CANDIDATES_MAX]);

bool sample_approves(const struct sample_ballot *ballot, uint32_t candidate);

/* A file to write. */
struct sample_file {
    FILE *text;
    /* A plain file is as its program writes it. People have changed the others: more questions,
     * another order of the columns, titles, comments, other separators. */
    bool is_plain;

    /* Set by the writer. */
    const char *contest; /* the sample's, if the file has several; otherwise NULL */
    /* The option that names the columns of the election, and their numbers. NULL: there is none. */
    const char *option;
    char columns[SAMPLE_CELL_BYTES];
    /* Even a plain file may be refused, because a candidate's column can be taken for a rank or for
     * another question. */
    bool is_ambiguous;
    bool has_bare_numbers; /* the ranks could be points, so the command needs --best */
};

struct sample_form {
    const char *name;
    const char *file_name;
    void (*write)(struct sample_file *file, const struct sample *sample);
    bool is_approval;
    bool is_strict; /* it has no equal ranks */
};

/* Each ends with a form without a name. */
extern const struct sample_form sample_tables[];
extern const struct sample_form sample_files[];

#endif
