/* Reads ballots in CSV: exports of spreadsheets, forms, voting machines and RCTab. */
#include "proposals/election/csv_columns.h"

struct table {
    struct election *election;
    struct csv_columns columns;
    struct election_marks marks;
};

static void complain(struct table *table, const struct csv_row *row, struct slice cell,
                     const char *what)
{
    problems_add(&table->election->problems, row->line, "\"%.*s\": %s",
                 (int)(cell.size > 60 ? 60 : cell.size), (const char *)cell.data, what);
}

/* Marks the candidates in the cell of a rank. RCTab writes several on separate lines. */
static bool take_names(struct table *table, const struct csv_row *row, struct slice cell,
                       uint32_t rank)
{
    while (cell.size > 0) {
        const uint8_t *end = memchr(cell.data, '\n', cell.size);
        size_t size = end == NULL ? cell.size : (size_t)(end - cell.data);
        struct slice name = slice_of(cell.data, size);
        size += end == NULL ? 0 : 1;
        cell = slice_of(cell.data + size, cell.size - size);
        int kind = csv_cell_read(name);
        if (kind == CSV_CELL_EMPTY) {
            continue;
        }
        uint32_t candidate = kind == CSV_CELL_OVERVOTE
                                 ? ELECTION_OVERVOTE
                                 : election_candidate(table->election, name, true);
        if (candidate == ELECTION_CANDIDATES_MAX) {
            complain(table, row, name, "more than 1,000 different names: is this column a rank?");
            return false;
        }
        if (!election_mark(&table->marks, rank, candidate)) {
            complain(table, row, name, "the ballot ranks too many");
            return false;
        }
    }
    return true;
}

/* Marks a candidate whose rank is in the cell. */
static bool take_rank(struct table *table, const struct csv_row *row, struct slice cell,
                      uint32_t candidate)
{
    int rank = csv_cell_read(cell);
    if (rank == CSV_CELL_EMPTY || rank == CSV_CELL_NO || (rank == 0 && table->columns.approvals)) {
        return true;
    }
    if (rank < 1 || rank > (int)ELECTION_RANKS_MAX) {
        problems_add(&table->election->problems, row->line,
                     "\"%.*s\" is no rank of %s: write 1 for the best, 2 for the next, or leave "
                     "out the column with --without",
                     (int)(cell.size > 60 ? 60 : cell.size), (const char *)cell.data,
                     table->election->candidates[candidate].name);
        return false;
    }
    return election_mark(&table->marks, (uint32_t)rank, candidate);
}

static bool take_cell(struct table *table, const struct csv_row *row, size_t i, uint64_t *weight)
{
    const struct csv_column *column = &table->columns.items[i];
    struct slice cell = csv_field(row, i);
    int number;
    switch ((enum csv_column_kind)column->kind) {
    case CSV_COLUMN_RANK:
        return take_names(table, row, cell, column->rank);
    case CSV_COLUMN_CANDIDATE:
        return take_rank(table, row, cell, column->candidate);
    case CSV_COLUMN_MARK:
        return csv_cell_read(cell) != 1 ||
               election_mark(&table->marks, column->rank, column->candidate);
    case CSV_COLUMN_COUNT:
        number = csv_cell_read(cell);
        if (number < 0) {
            complain(table, row, cell, "write here how many ballots are equal");
            return false;
        }
        *weight = (uint64_t)number;
        return true;
    case CSV_COLUMN_OTHER:
        return true;
    }
    UNREACHABLE("csv_column_kind");
}

/* Returns whether the row has a value behind the columns with names. */
static bool has_more(const struct csv_row *row, size_t columns)
{
    for (size_t i = columns; i < row->count && i < CSV_COLUMNS_MAX; i++) {
        if (csv_cell_read(csv_field(row, i)) != CSV_CELL_EMPTY) {
            return true;
        }
    }
    return false;
}

static bool take_ballot(const struct csv_row *row, void *context)
{
    struct table *table = context;
    if (row->line <= table->columns.header_line) {
        return true;
    }
    uint64_t weight = 1;
    table->marks.count = 0;
    for (size_t i = 0; i < row->count && i < table->columns.count; i++) {
        if (!take_cell(table, row, i, &weight)) {
            return !election_is_hopeless(table->election);
        }
    }
    if (has_more(row, table->columns.count)) {
        problems_add(&table->election->problems, row->line,
                     "%zu fields, but only %zu columns have names: put quotes around a value that "
                     "contains the separator",
                     row->count, table->columns.count);
        return !election_is_hopeless(table->election);
    }
    election_add_ballots(table->election, &table->marks, weight, row->source);
    return !election_is_hopeless(table->election);
}

void election_read_csv(struct election *election, struct slice text)
{
    ASSERT(election != NULL);
    election->format = "CSV";
    election->has_contests = true;
    struct table table = {.election = election};
    uint32_t line;
    if (csv_columns_find(&table.columns, election, text) &&
        csv_read_rows(text, table.columns.separator, take_ballot, &table, &line) != CONCLAVE_OK) {
        problems_add(&election->problems, 0, "out of memory");
    }
}
