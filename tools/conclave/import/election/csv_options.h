/* The command line options that say how to read a table of ballots. */
#ifndef CONCLAVE_ELECTION_CSV_OPTIONS_H
#define CONCLAVE_ELECTION_CSV_OPTIONS_H

#include "client/list/csv_rows.h"
#include "import/election/csv_words.h"
#include "import/election/recount.h"

#define CSV_ANSWERS_MAX 256u
#define CSV_NO_HEADER   UINT32_MAX

/* What a column contributes to a ballot. */
enum csv_role {
    CSV_LEFT_OUT,
    CSV_RANK,      /* the candidate at one rank: "Choice 1" */
    CSV_CANDIDATE, /* the rank of one candidate, or an approval */
    CSV_LIST,      /* a ranking, or the approved candidates, in one cell */
    CSV_MARK,      /* 1 if one candidate has one rank (Clear Ballot) */
    CSV_COUNT      /* the number of equal ballots */
};

/* The meaning of a cell, from --map. */
struct csv_answer {
    char key[CSV_NAME_BYTES];
    struct csv_cell meaning;
    bool is_found;
};

/* A struct of zeros has the defaults. */
struct csv_options {
    const struct args *args; /* the command line, for the column names in its options */
    enum csv_role named;     /* role of the columns that the user has named; CSV_LEFT_OUT: none */
    const char *count;       /* the column of --count, or NULL */
    uint32_t header_line;    /* line number from --header, or CSV_NO_HEADER; 0: detect the header */
    struct csv_answer answers[CSV_ANSWERS_MAX];
    size_t answer_count;
    bool has_best;      /* --map gives the first rank to a number other than 1 */
    uint32_t best;      /* that number, which is the best score */
    bool has_direction; /* --best is given */
    bool is_reversed;   /* it says that the highest number is the best */
    const char *none;   /* value of --none: a candidate, even if it is a word such as "Abstain" */
    bool needs_ranks;   /* the method is stv, and no option says how to count overvotes */
    bool is_used;       /* at least one file was read as CSV */
};

/* Returns the option that names columns of a role: "ranks", "candidates" or "ranking". */
const char *csv_option_of(enum csv_role role);

/* Parses the options of the command. Returns 0, or the exit status. */
int csv_options_parse(struct csv_options *options, struct cli *cli,
                      const struct recount_rules *rules) MUST_USE;

/* Refuses options that had no effect on the files. Returns 0, or the exit status. */
int csv_options_check(const struct csv_options *options, struct cli *cli) MUST_USE;

#endif
