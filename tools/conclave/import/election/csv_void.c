/* Looks for rows that may not count: a second response of one voter, and a ballot that a teller has
 * marked as spoiled. The rules of the election decide about them, so the user must. See
 * csv_table.h. */
#include <inttypes.h>

#include "import/election/csv_table.h"

#define VOTER_HINTS ((unsigned)CSV_HINT_VOTER_ID | (unsigned)CSV_HINT_VOTER_NAME)

/* Returns the line of an earlier row of this voter, or 0. */
static uint32_t find_earlier(struct csv_column *column, struct slice cell, uint32_t line)
{
    char key[CSV_NAME_BYTES];
    csv_key(key, cell);
    const struct bag_item *earlier = bag_find(&column->seen, slice_of_text(key));
    if (earlier == NULL) {
        bag_add(&column->seen, slice_of_text(key), &(struct bag_item){.weight = line});
        return 0;
    }
    /* Placeholders such as "anonymous" and "N/A" do not identify a voter. */
    bool is_voter = (column->hints & CSV_HINT_VOTER_ID) != 0
                        ? strpbrk(key, "@0123456789") != NULL
                        : csv_cell_read(cell).kind == CSV_TEXT && strncmp(key, "anon", 4) != 0;
    return is_voter ? (uint32_t)earlier->weight : 0;
}

void csv_void_collect(struct csv_table *table, const struct csv_row *row)
{
    ASSERT(table != NULL && row != NULL);
    for (size_t i = 0; i < table->count && i < row->count; i++) {
        struct csv_column *column = &table->columns[i];
        if ((column->hints & (VOTER_HINTS | CSV_HINT_STATUS)) == 0 ||
            column->role != CSV_LEFT_OUT || column->is_without) {
            continue;
        }
        struct slice cell = csv_field(row, i);
        bool has_voters = (column->hints & VOTER_HINTS) != 0;
        uint32_t earlier = has_voters ? find_earlier(column, cell, row->line) : 0;
        if ((has_voters ? earlier > 0 : csv_is_void(cell)) && column->void_rows++ == 0) {
            column->void_line = row->line;
            column->earlier_line = earlier;
            election_copy_text(column->void_cell, sizeof column->void_cell, cell);
        }
    }
}

static void tell_column(struct csv_table *table, const struct csv_column *column)
{
    struct problems *problems = &table->election->problems;
    const char *rows = column->void_rows == 1 ? "row" : "rows";
    if ((column->hints & CSV_HINT_VOTER_NAME) != 0) {
        election_remark(
            table->election,
            "\"%s\" is the voter in lines %u and %u, and both count (%" PRIu64 " such %s)",
            column->void_cell, column->earlier_line, column->void_line, column->void_rows, rows);
    } else if ((column->hints & CSV_HINT_VOTER_ID) != 0) {
        problems_add(problems, column->void_line,
                     "\"%s\" has voted in line %u already (%" PRIu64 " such %s): remove the rows "
                     "that do not count, or count all with --without \"%s\"",
                     column->void_cell, column->earlier_line, column->void_rows, rows,
                     column->handle);
    } else {
        problems_add(problems, column->void_line,
                     "this ballot is marked as \"%s\" (%" PRIu64 " such %s): remove the rows that "
                     "do not count, or count all with --without \"%s\"",
                     column->void_cell, column->void_rows, rows, column->handle);
    }
}

void csv_void_report(struct csv_table *table)
{
    ASSERT(table != NULL);
    for (size_t i = 0; i < table->count && !election_has_enough_problems(table->election); i++) {
        if (table->columns[i].seen.failed) {
            (void)csv_table_refuse(table, "out of memory");
        } else if (table->columns[i].void_rows > 0) {
            tell_column(table, &table->columns[i]);
        }
    }
}
