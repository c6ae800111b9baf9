/* Finds the meaning of each column in a table of ballots. */
#ifndef CONCLAVE_ELECTION_CSV_COLUMNS_H
#define CONCLAVE_ELECTION_CSV_COLUMNS_H

#include "frame/csv_rows.h"
#include "proposals/election/election.h"

enum csv_column_kind {
    CSV_COLUMN_OTHER = 0,     /* not part of a ballot, such as a precinct */
    CSV_COLUMN_RANK = 1,      /* has the candidate of one rank: "Choice 1" */
    CSV_COLUMN_CANDIDATE = 2, /* has the rank of one candidate */
    CSV_COLUMN_MARK = 3,      /* has 1 if one candidate has one rank (Clear Ballot) */
    CSV_COLUMN_COUNT = 4      /* how many ballots are equal */
};

struct csv_column {
    uint8_t kind;
    uint16_t rank;      /* RANK and MARK; from 1 */
    uint16_t candidate; /* CANDIDATE and MARK */
};

struct csv_columns {
    struct csv_column items[CSV_COLUMNS_MAX];
    size_t count;
    char separator;
    uint32_t header_line;
    bool approvals; /* CANDIDATE: no rank is above 1, so 0 means not approved */
};

/* Kinds of cells that are not a rank. */
enum csv_cell {
    CSV_CELL_TEXT = -1,     /* a name */
    CSV_CELL_OVERVOTE = -2, /* several candidates, which the file does not name */
    CSV_CELL_EMPTY = -3,    /* nothing */
    CSV_CELL_NO = -4        /* "no", which may also be a name */
};

/* Returns a rank, such as 1 for "1", "1.0", "1st" and "x", or one of enum csv_cell. */
int csv_cell_read(struct slice cell);

/* Finds the header and the columns of the election's contest, and adds the candidates that are in
 * the header. Returns false after adding a problem. */
bool csv_columns_find(struct csv_columns *columns, struct election *election, struct slice text)
    MUST_USE;

#endif
