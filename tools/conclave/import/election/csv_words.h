/* Interprets the words in a table of ballots: its cells, and the names of its columns. Pure
 * functions, which ignore the case of ASCII letters. */
#ifndef CONCLAVE_ELECTION_CSV_WORDS_H
#define CONCLAVE_ELECTION_CSV_WORDS_H

#include "import/election/election.h"

#define CSV_NAME_BYTES (LIMIT_TITLE_BYTES + 1u)

enum csv_cell_kind {
    CSV_EMPTY,    /* also "N/A", "No preference", "Abstain" */
    CSV_NUMBER,   /* a rank, a count or the number of a candidate */
    CSV_ORDINAL,  /* certainly a rank: "1st", "First choice" */
    CSV_YES,      /* also "x", "Approve" */
    CSV_NO,       /* also "Oppose" */
    CSV_OVERVOTE, /* several candidates, which the file does not name */
    CSV_TEXT,
    CSV_CELL_KINDS
};

struct csv_cell {
    enum csv_cell_kind kind;
    uint32_t number; /* NUMBER and ORDINAL; 1 for YES; otherwise 0 */
};

struct csv_cell csv_cell_read(struct slice text);

/* Parses a cell with any number, such as -1, 2.5 or 100000. Returns false for other cells. */
bool csv_score_read(struct slice text, double *score) MUST_USE;

/* Copies a name in the form in which names are compared. */
void csv_key(char key[CSV_NAME_BYTES], struct slice name);

/* Removes the text up to the first of `separators` from `rest`, and returns it. */
struct slice csv_split(struct slice *rest, const char *separators);

/* The rank in the name of a column. */
struct csv_rank_name {
    uint32_t rank; /* 0: none */
    bool is_sure;  /* "Mayor Choice 2" or "2nd", but not "Mayor 2" */
    /* The words that tell contests apart: "mayor" of "Who is your 2nd choice for Mayor?". */
    char stem[CSV_NAME_BYTES];
};

void csv_rank_name_read(struct csv_rank_name *found, struct slice name);

/* What the name of a column suggests, as bits. */
enum csv_hint {
    CSV_HINT_OWN = 1,    /* the exporting program added the column, so it is no vote: "Timestamp" */
    CSV_HINT_DETAIL = 2, /* probably describes the voter, but may be a candidate: "Ward" */
    CSV_HINT_COMMENT = 4,     /* asks for a comment: "Why?" */
    CSV_HINT_QUESTION = 8,    /* asks something other than a vote: "Have you paid?", "Dues" */
    CSV_HINT_COUNT = 16,      /* the number of equal ballots */
    CSV_HINT_WEIGHT = 32,     /* may be a weight: "Shares held" */
    CSV_HINT_OFFICE = 64,     /* asks for a vote: "Treasurer" */
    CSV_HINT_ORDER = 128,     /* asks for a ranking */
    CSV_HINT_SCORE = 256,     /* asks for numbers of which the highest is the best */
    CSV_HINT_TIMESTAMP = 512, /* the time of a response to a form */
    /* A number in the name identifies a candidate, not a rank: "Proposal 2". */
    CSV_HINT_OPTION = 1024,
    CSV_HINT_VOTER = 2048,  /* identifies or names the voter: "Email Address" */
    CSV_HINT_STATUS = 4096, /* may say that a ballot is void: "Notes" */
    CSV_HINT_AGAINST = 8192 /* asks which candidates the voter opposes */
};

unsigned csv_hints(const char *name);

/* Returns whether a cell labels a row of sums: "Total". */
bool csv_is_total(struct slice text);

#endif
