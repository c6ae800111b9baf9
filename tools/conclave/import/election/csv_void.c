/* Looks for rows that may not count: a second response of one voter, and a ballot that a teller has
 * marked as spoiled. The rules of the election decide about them, so the user must. See
 * csv_table.h. */
#include <inttypes.h>
#include <strings.h>

#include "import/election/csv_table.h"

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
    enum csv_cell_kind kind = csv_cell_read(cell).kind;
    bool is_voter = (kind == CSV_TEXT || kind == CSV_NUMBER) && strncmp(key, "anon", 4) != 0;
    return is_voter ? (uint32_t)earlier->weight : 0;
}

/* Returns the line of the first ballot if its status differs from `cell`, or else 0. No word proves
 * that a ballot is valid, so any difference needs the user's decision. */
static uint32_t find_other_status(struct csv_column *column, struct slice cell, uint32_t line)
{
    char status[CSV_SAMPLE_BYTES];
    election_copy_text(status, sizeof status, cell);
    if (column->earlier_line == 0) {
        column->earlier_line = line;
        memcpy(column->earlier_cell, status, sizeof status);
    }
    return strcasecmp(status, column->earlier_cell) == 0 ? 0 : column->earlier_line;
}

void csv_void_collect(struct csv_table *table, const struct csv_row *row)
{
    ASSERT(table != NULL && row != NULL);
    for (size_t i = 0; i < table->count; i++) {
        struct csv_column *column = &table->columns[i];
        /* In a form, the voters write the comments, and not a teller. */
        bool has_status = (column->hints & CSV_HINT_STATUS) != 0 &&
                          !(table->is_form && (column->hints & CSV_HINT_COMMENT) != 0);
        bool has_voters = (column->hints & CSV_HINT_VOTER) != 0;
        if (!(has_status || has_voters) || column->role != CSV_LEFT_OUT || column->is_without) {
            continue;
        }
        struct slice cell = i < row->count ? csv_field(row, i) : slice_of("", 0);
        uint32_t earlier = has_voters ? find_earlier(column, cell, row->line)
                                      : find_other_status(column, cell, row->line);
        if (earlier > 0 && column->void_rows++ == 0) {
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
    if ((column->hints & CSV_HINT_VOTER) != 0) {
        problems_add(problems, column->void_line,
                     "\"%s\" has voted in line %u already (%" PRIu64 " such %s): remove the rows "
                     "that do not count, or count all with --without \"%s\"",
                     column->void_cell, column->earlier_line, column->void_rows, rows,
                     column->handle);
    } else {
        problems_add(problems, column->void_line,
                     "column \"%s\" has \"%s\" here and \"%s\" in line %u, so some ballots may "
                     "not count: remove them, and count the others with --without \"%s\"",
                     column->shown, column->void_cell, column->earlier_cell, column->earlier_line,
                     column->handle);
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
