/* Looks for signs that a table was misread: ballots that do not look like rankings of one contest,
 * and columns that were left out although they could hold votes. See csv_table.h. A user who names
 * the columns has settled these doubts. */
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

#include "proposals/election/csv_table.h"

/* --- The ballots --- */

/* Counts for each column whether the ballot is two rankings, one before and one from there on. */
static void look_for_split(struct csv_table *table, const uint32_t *ranks)
{
    size_t first = SIZE_MAX;
    size_t first_one = SIZE_MAX;
    size_t last = 0;
    size_t last_one = 0;
    for (size_t i = 0; i < table->count; i++) {
        first = ranks[i] > 0 && first == SIZE_MAX ? i : first;
        last = ranks[i] > 0 ? i : last;
        first_one = ranks[i] == 1 && first_one == SIZE_MAX ? i : first_one;
        last_one = ranks[i] == 1 ? i : last_one;
    }
    for (size_t i = 0; i <= last; i++) {
        table->columns[i].spans += i > first;
        table->columns[i].splits += i > first_one && i <= last_one;
    }
}

void csv_doubts_look(struct csv_table *table, const struct election_marks *marks,
                     const uint32_t *ranks)
{
    ASSERT(table != NULL && marks != NULL && ranks != NULL);
    uint32_t ties = 0;
    uint32_t tied_rank = 0;
    bool repeats = false;
    bool is_marked[ELECTION_CANDIDATES_MAX] = {0};
    if (marks->count == 0) {
        return;
    }
    for (uint32_t i = 0; i < marks->count; i++) {
        uint32_t candidate = marks->items[i].candidate;
        if (i > 0 && marks->items[i].rank == marks->items[i - 1].rank) {
            ties++;
            tied_rank = marks->items[i].rank;
        }
        if (candidate != ELECTION_OVERVOTE) {
            repeats = repeats || is_marked[candidate];
            is_marked[candidate] = true;
        }
    }
    table->marked++;
    table->tied += ties > 0;
    table->tied_first += marks->count > 1 && marks->items[1].rank == 1;
    table->without_first += marks->items[0].rank > 1;
    table->repeating += repeats;
    if (table->chosen->role == CSV_CANDIDATE) {
        look_for_split(table, ranks);
        for (size_t i = 0; i < table->count && ties == 1; i++) {
            table->columns[i].ties += ranks[i] == tied_rank;
        }
    }
}

/* Returns whether nine tenths of the ballots, and at least two, have a property. */
static bool is_usual(uint64_t have, uint64_t of)
{
    return have > 1 && 10 * have >= 9 * of;
}

static bool doubt_candidate(struct csv_table *table, const struct csv_column *column,
                            size_t with_ranks)
{
    bool is_aside = (column->hints & (CSV_HINT_QUESTION | CSV_HINT_DETAIL)) != 0;
    /* Without this column, no ballot would have equal ranks. */
    bool is_odd = column->ties == table->tied && table->tied > (is_aside ? 0 : 1) &&
                  (is_aside || 2 * table->tied >= column->filled);
    bool is_alone = column->highest > 1 && with_ranks == 1 && table->tied_first > 0;
    return is_odd || is_alone;
}

/* Columns outside a grid may belong to different questions. */
static void doubt_candidates(struct csv_table *table)
{
    const struct csv_column *odd = NULL;
    const struct csv_column *split = NULL;
    size_t with_ranks = 0;
    for (size_t i = 0; i < table->count; i++) {
        with_ranks += table->columns[i].role == CSV_CANDIDATE && table->columns[i].highest > 1;
    }
    for (size_t i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        if (column->role == CSV_CANDIDATE && doubt_candidate(table, column, with_ranks) &&
            (odd == NULL || column->hints != 0)) {
            odd = column;
        }
        if (column->role == CSV_CANDIDATE && split == NULL &&
            is_usual(column->splits, column->spans)) {
            split = column;
        }
    }
    if (odd != NULL) {
        (void)csv_table_refuse(table,
                               "the numbers in column \"%s\" do not fit the ranks in the other "
                               "columns: leave it out with --without \"%s\", or name the columns "
                               "of the candidates with --candidates",
                               odd->name, odd->name);
    } else if (split != NULL || is_usual(table->tied_first, table->marked)) {
        (void)csv_table_refuse(
            table,
            "%" PRIu64 " of %" PRIu64 " ballots have several first ranks, so the "
            "columns may be several contests%s%s%s: name the columns of one "
            "contest with --candidates",
            table->tied_first, table->marked, split == NULL ? "" : ", of which one begins at \"",
            split == NULL ? "" : split->name, split == NULL ? "" : "\"");
    }
}

static void doubt_ballots(struct csv_table *table)
{
    const struct csv_contest *contest = table->chosen;
    bool has_ranks = contest->role == CSV_CANDIDATE && contest->has_ranks;
    uint64_t values = 0;
    bool has_withdrawn = false;
    for (size_t i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        values += column->role == CSV_RANK ? bag_count(&column->values) : 0;
        has_withdrawn = has_withdrawn || (column->is_without && column->lowest == 1);
    }
    if (has_ranks && !has_withdrawn && table->without_first > 1 &&
        2 * table->without_first > table->marked) {
        (void)csv_table_refuse(table,
                               "%" PRIu64 " of %" PRIu64
                               " ballots have no 1, so the numbers may be "
                               "scores: give each its rank, as in --map 5=1. If 1 is the best, "
                               "name the columns with --candidates",
                               table->without_first, table->marked);
    } else if (has_ranks && !contest->is_sure) {
        doubt_candidates(table);
    } else if (contest->role == CSV_RANK && !contest->is_sure && contest->count > 1 &&
               (3 * table->repeating > table->marked ||
                (table->marked > 2 && values == table->election->candidate_count))) {
        (void)csv_table_refuse(table,
                               "the columns from \"%s\" on may be ranks or different questions: "
                               "name the ranks in their order with --ranks, or the candidates with "
                               "--candidates",
                               contest->first->name);
    }
}

/* --- The other columns --- */

static bool is_candidate(struct csv_table *table, struct slice name)
{
    return election_candidate(table->election, name, false) != ELECTION_CANDIDATES_MAX;
}

/* Returns whether a cell is a candidate, or a list of candidates. */
static bool has_candidates(struct csv_table *table, struct slice cell)
{
    bool has_one = false;
    if (is_candidate(table, cell)) {
        return true;
    }
    while (cell.size > 0) {
        struct slice item = csv_split(&cell, ";,|>=\n");
        if (is_candidate(table, item)) {
            has_one = true;
        } else if (csv_cell_read(item).kind != CSV_EMPTY) {
            return false;
        }
    }
    return has_one;
}

/* Returns whether a text of the column names candidates, or all of its numbers do. */
static bool names_candidates(struct csv_table *table, const struct csv_column *column)
{
    size_t count = 0;
    for (size_t i = 0; i < bag_count(&column->values); i++) {
        struct slice value = csv_column_value(column, i);
        if (has_candidates(table, value)) {
            if (csv_table_cell(table, value, false).kind == CSV_TEXT) {
                return true;
            }
            count++;
        }
    }
    return count == bag_count(&column->values) && !column->is_serial;
}

static bool has_cross(const struct csv_column *column)
{
    for (size_t i = 0; i < bag_count(&column->values); i++) {
        struct slice value = csv_column_value(column, i);
        if (value.size == 1 && slice_lower_case(value.data[0]) == 'x') {
            return true;
        }
    }
    return false;
}

/* Returns whether a column could be one more candidate beside columns of candidates. */
static bool could_be_candidate(const struct csv_table *table, const struct csv_column *column)
{
    const struct csv_contest *contest = table->chosen;
    bool is_aside = (column->hints & (CSV_HINT_QUESTION | CSV_HINT_DETAIL | CSV_HINT_COMMENT)) != 0;
    if (contest->role != CSV_CANDIDATE || column->is_serial) {
        return false;
    }
    if (contest->has_ranks || contest->is_sure) {
        return !is_aside &&
               ((column->cells[CSV_NUMBER] > 0 && column->lowest <= contest->count + 1) ||
                (!contest->is_sure && has_cross(column)));
    }
    /* Beside approvals, a few different words may be answers that we do not know. */
    return column->highest == 1 || (!is_aside && column->cells[CSV_TEXT] > 0 &&
                                    bag_count(&column->values) < column->filled);
}

static bool could_be_count(const struct csv_table *table, const struct csv_column *column)
{
    size_t numbers = 0;
    for (size_t i = 0; i < bag_count(&column->values); i++) { /* also "1.5" and "1,200" */
        char text[CSV_SAMPLE_BYTES];
        election_copy_text(text, sizeof text, csv_column_value(column, i));
        numbers += text[strspn(text, "0123456789., ")] == '\0' && strlen(text) < 10;
    }
    if (2 * numbers <= bag_count(&column->values)) {
        return false;
    }
    bool is_other = table->is_form || column->is_serial || column->highest == 0 ||
                    (column->hints & (CSV_HINT_QUESTION | CSV_HINT_DETAIL)) != 0;
    return (column->hints & CSV_HINT_WEIGHT) != 0 || !is_other;
}

static void doubt_column(struct csv_table *table, const struct csv_column *column)
{
    char sample[CSV_SAMPLE_BYTES];
    bool is_comment = (column->hints & CSV_HINT_COMMENT) != 0;
    bool could_vote = ((column->hints & CSV_HINT_DETAIL) == 0 && names_candidates(table, column)) ||
                      (column->rank_name.is_sure && !is_comment) ||
                      2 * column->cells[CSV_ORDINAL] > column->filled ||
                      could_be_candidate(table, column);
    csv_column_sample(column, sample);
    if (could_be_count(table, column)) {
        (void)csv_table_refuse(
            table,
            "column \"%s\", with cells such as \"%s\", could hold votes or their "
            "weights: give --count \"%s\" if it is the number of equal ballots, "
            "or leave it out with --without \"%s\"",
            column->name, sample, column->name, column->name);
    } else if (could_vote) {
        (void)csv_table_refuse(
            table,
            "column \"%s\", with cells such as \"%s\", could hold votes: leave "
            "it out with --without \"%s\", or name all columns of the ballots "
            "with --%s",
            column->name, sample, column->name,
            csv_option_of(table->chosen->role == CSV_MARK ? CSV_CANDIDATE : table->chosen->role));
    }
}

/* Returns why a column was left out without a look at its cells, or NULL. */
static const char *certain_reason(const struct csv_table *table, const struct csv_column *column)
{
    return column->is_without                      ? "by --without"
           : column->filled == 0                   ? "empty"
           : (column->hints & CSV_HINT_OWN) != 0   ? "describes the ballot"
           : table->options->named != CSV_LEFT_OUT ? "not named"
           : column->contest != NULL               ? "another contest"
                                                   : NULL;
}

static void list_column(struct csv_table *table, size_t i, const char *why)
{
    struct election *election = table->election;
    const struct csv_column *column = &table->columns[i];
    char sample[CSV_SAMPLE_BYTES];
    size_t used = strlen(election->unused);
    if (column->is_named && used + strlen(column->name) + 3 < sizeof election->unused) {
        (void)snprintf(election->unused + used, sizeof election->unused - used, "%s%s",
                       used == 0 ? "" : ", ", column->name);
    }
    if (election->left_out == NULL) {
        election->left_out = json_array();
    }
    csv_column_sample(column, sample);
    (void)json_array_append_new(
        election->left_out,
        json_pack("{s:o?, s:o, s:s, s:s, s:s}", "file", json_string(election->problems.file),
                  "column", json_sprintf("%zu", i + 1), "name",
                  column->is_named ? column->name : "", "sample", sample, "why", why));
}

void csv_doubts_tell(struct csv_table *table)
{
    ASSERT(table != NULL && table->chosen != NULL);
    const struct csv_contest *contest = table->chosen;
    if (table->options->named == CSV_LEFT_OUT) {
        doubt_ballots(table);
    }
    if (table->options->needs_ranks && contest->role == CSV_CANDIDATE && !contest->has_ranks &&
        table->tied > 0) {
        (void)csv_table_refuse(table,
                               "the table has approvals and no ranks: count it with --method "
                               "approval. If a voter had only one vote, give --overvotes stop");
    }
    for (size_t i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        const char *why = certain_reason(table, column);
        if (column->role != CSV_LEFT_OUT || (!column->is_named && column->filled == 0)) {
            continue;
        }
        if (why == NULL && !election_is_hopeless(table->election)) {
            doubt_column(table, column);
        }
        list_column(table, i, why != NULL ? why : "no votes in this contest");
    }
}
