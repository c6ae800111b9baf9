/* Looks for signs that a table was misread: ballots that do not look like rankings of one contest,
 * and columns that were left out although they could hold votes. See csv_table.h. A user who names
 * the columns turns off these checks, except those about weights and reversed ranks. */
#include <inttypes.h>
#include <stdio.h>

#include "import/election/csv_table.h"
#include "import/minutes_value.h"

/* --- The ballots --- */

/* Updates `spans` and `splits` of each column for one ballot. If a ballot has the rank 1 both to
 * the left of a column and from that column on, a second contest may begin at the column. */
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

/* Updates `shared` and `alone` of each column for one ballot. If no other column has the same rank,
 * the column belongs to the ranking, because the ballot would have a gap without it. */
static void look_for_need(struct csv_table *table, const struct election_marks *marks,
                          const uint32_t *ranks)
{
    uint16_t counts[ELECTION_RANKS_MAX + 1];
    uint32_t last = marks->items[marks->count - 1].rank;
    memset(counts, 0, (last + 1) * sizeof counts[0]);
    for (uint32_t i = 0; i < marks->count; i++) {
        counts[marks->items[i].rank]++;
    }
    table->top_heavy += counts[1] > counts[last];
    table->bottom_heavy += counts[last] > 1 && counts[last] > counts[1];
    for (size_t i = 0; i < table->count; i++) {
        if (ranks[i] > 0 && ranks[i] < last) {
            table->columns[i].shared += counts[ranks[i]] > 1;
            table->columns[i].alone += counts[ranks[i]] == 1;
        }
    }
}

void csv_doubts_collect(struct csv_table *table, const struct election_marks *marks,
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
        look_for_need(table, marks, ranks);
        for (size_t i = 0; i < table->count && ties == 1; i++) {
            table->columns[i].ties += ranks[i] == tied_rank;
        }
    }
}

/* Returns whether `have` is at least two, and at least 90 % of `of`. */
static bool is_usual(uint64_t have, uint64_t of)
{
    return have > 1 && 10 * have >= 9 * of;
}

/* Returns whether a column that was read as a candidate may be an unrelated question of the form.
 * `with_ranks` is the number of columns that have a number above 1. */
static bool doubt_candidate(struct csv_table *table, const struct csv_column *column,
                            size_t with_ranks)
{
    if (column->highest > 1 && with_ranks == 1 && table->tied_first > 0) {
        return true;
    }
    if (csv_column_is_aside(column)) {
        return column->shared > column->alone || (table->tied > 0 && column->ties == table->tied) ||
               (column->alone == 0 && (column->hints & (CSV_HINT_QUESTION | CSV_HINT_WEIGHT)) != 0);
    }
    /* The other columns form complete rankings, and this column often duplicates one of their
     * ranks. */
    return (is_usual(column->shared, column->shared + column->alone) &&
            2 * column->shared >= column->filled) ||
           (column->alone == 0 && column->shared > 0 && column->ties == table->tied &&
            2 * table->tied >= table->marked);
}

/* Checks that columns which are not in a grid belong to one question. */
static void doubt_candidates(struct csv_table *table)
{
    const struct csv_column *odd = NULL;
    const struct csv_column *split = NULL;
    size_t with_ranks = 0;
    size_t odd_count = 0;
    for (size_t i = 0; i < table->count; i++) {
        with_ranks += table->columns[i].role == CSV_CANDIDATE && table->columns[i].highest > 1;
    }
    for (size_t i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        if (column->role == CSV_CANDIDATE && doubt_candidate(table, column, with_ranks)) {
            odd = odd == NULL || column->hints != 0 || (odd->hints == 0 && column->ties > odd->ties)
                      ? column
                      : odd;
            odd_count++;
        }
        if (column->role == CSV_CANDIDATE && split == NULL &&
            is_usual(column->splits, column->spans)) {
            split = column;
        }
    }
    if (odd != NULL && (split == NULL || odd_count == 1 || odd->hints != 0)) {
        (void)csv_table_refuse(
            table,
            "the numbers in column \"%s\" do not fit the ranks in the other columns: leave it out "
            "with --without \"%s\", give --count \"%s\" if it is the number of equal ballots, or "
            "name the columns of the candidates with --candidates",
            odd->shown, odd->handle, odd->handle);
    } else if (split != NULL || is_usual(table->tied_first, table->marked)) {
        (void)csv_table_refuse(
            table,
            "%" PRIu64 " of %" PRIu64 " ballots have several first ranks, so the "
            "columns may be several contests%s%s%s: name the columns of one "
            "contest with --candidates",
            table->tied_first, table->marked, split == NULL ? "" : ", of which one begins at \"",
            split == NULL ? "" : split->shown, split == NULL ? "" : "\"");
    } else if (table->is_form && table->tied > 0) {
        (void)csv_table_refuse(table,
                               "%" PRIu64 " of %" PRIu64 " ballots have equal ranks, so some "
                               "columns may be other questions of the form: name the columns of "
                               "the candidates with --candidates",
                               table->tied, table->marked);
    }
}

static void doubt_ballots(struct csv_table *table)
{
    const struct csv_contest *contest = table->chosen;
    bool has_ranks = contest->role == CSV_CANDIDATE && contest->has_ranks;
    uint64_t values = 0;
    bool has_withdrawn = false;
    bool is_complete = true; /* every ballot has a number for every candidate */
    bool is_graded = 2 * table->tied > table->marked;
    for (size_t i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        values += column->role == CSV_RANK ? bag_count(&column->values) : 0;
        is_complete = is_complete && (column->role != CSV_CANDIDATE ||
                                      column->filled - column->cells[CSV_NO] >= table->marked);
        has_withdrawn = has_withdrawn || (column->is_without && column->lowest == 1);
    }
    if (table->note_line > 0) {
        problems_add(&table->election->problems, table->note_line,
                     "this row may be a note, or a ballot for a candidate whom nobody else names: "
                     "remove it if it is a note, or name the columns with --%s",
                     csv_option_of(contest->role));
    } else if (has_ranks && table->election->method == TALLY_APPROVAL &&
               (is_graded || is_complete)) {
        (void)csv_table_refuse(table,
                               "the table has ranks or grades, and no approvals: choose another "
                               "--method, or say what each number means, as in --map 2=no. If "
                               "every number approves, name the columns with --candidates");
    } else if (has_ranks && !has_withdrawn && !table->options->has_direction &&
               table->without_first > 1 &&
               (is_graded ? 5 : 2) * table->without_first > table->marked) {
        (void)csv_table_refuse(
            table,
            "%" PRIu64 " of %" PRIu64 " ballots have no 1, so the numbers may be "
            "scores: give --best highest, or each its rank, as in --map 5=1. If 1 "
            "is the best, give --best lowest",
            table->without_first, table->marked);
    } else if (has_ranks && !contest->is_sure && !table->has_scores) {
        doubt_candidates(table);
    } else if (contest->role == CSV_RANK && !contest->is_sure && contest->count > 1 &&
               (3 * table->repeating > table->marked ||
                (table->marked > 2 && values == table->election->candidate_count))) {
        (void)csv_table_refuse(table,
                               "the columns from \"%s\" on may be ranks or different questions: "
                               "name the ranks in their order with --ranks, or the candidates with "
                               "--candidates",
                               contest->first->shown);
    }
}

/* Voters tie the candidates whom they leave out, and rarely their favourites. So many ties at 1
 * suggest that it is the worst number, as in the proportional mode of CIVS. */
static void doubt_direction(struct csv_table *table)
{
    bool are_most = table->top_heavy > 1 && 2 * table->top_heavy > table->marked;
    bool are_many = table->top_heavy >= 5 && 5 * table->top_heavy >= table->marked &&
                    table->top_heavy > 4 * table->bottom_heavy;
    if ((are_most || are_many) && table->chosen->first->cells[CSV_ORDINAL] == 0 &&
        !table->options->has_direction && !table->options->has_best &&
        table->election->method != TALLY_APPROVAL) {
        (void)csv_table_refuse(table,
                               "%" PRIu64 " of %" PRIu64 " ballots give 1 to several candidates, "
                               "so the ranks may be reversed: give --best highest if the highest "
                               "number is the best, or --best lowest if 1 is",
                               table->top_heavy, table->marked);
    }
}

/* Adds remarks about possible misreadings that the table itself cannot reveal. */
static void remark_guesses(struct csv_table *table)
{
    const struct csv_contest *contest = table->chosen;
    if (contest->role != CSV_CANDIDATE || contest->is_sure) {
        return;
    }
    if (!contest->has_ranks) {
        election_remark(table->election,
                        "each column with approvals was read as a candidate: if one is "
                        "another question, leave it out with --without");
    }
    if (contest->count > table->rows) {
        election_remark(table->election,
                        "there are more candidates than rows: if the columns are the voters, "
                        "save the table with a row for each ballot");
    }
}

/* --- The other columns --- */

/* Returns whether a column has the name of a candidate, or only numbers of candidates. Candidates
 * vote too, so a column that describes the voter may have each name once. */
static bool names_candidates(struct csv_table *table, const struct csv_column *column)
{
    bool is_detail = (column->hints & CSV_HINT_DETAIL) != 0;
    size_t count = 0;
    for (size_t i = 0; i < bag_count(&column->values); i++) {
        struct slice value = csv_column_value(column, i);
        if (!csv_table_has_candidates(table, value)) {
            continue;
        }
        if (csv_table_cell(table, value, false).kind == CSV_TEXT &&
            (!is_detail || bag_at(&column->values, i)->weight > 1)) {
            return true;
        }
        count++;
    }
    return count == bag_count(&column->values) && !column->is_serial && !is_detail;
}

/* Returns whether most cells of the column are numbers that could be ranks. */
static bool has_low_numbers(struct csv_table *table, const struct csv_column *column)
{
    uint64_t count = 0;
    for (size_t i = 0; i < bag_count(&column->values); i++) {
        struct csv_cell cell = csv_table_cell(table, csv_column_value(column, i), false);
        bool is_low = cell.kind == CSV_NUMBER && cell.number <= table->chosen->count + 1;
        count += is_low ? bag_at(&column->values, i)->weight : 0;
    }
    return 2 * count > column->filled;
}

/* Returns whether a column could be one more candidate beside columns of candidates. */
static bool could_be_candidate(struct csv_table *table, const struct csv_column *column)
{
    const struct csv_contest *contest = table->chosen;
    bool is_aside = csv_column_is_aside(column);
    if (contest->role != CSV_CANDIDATE || column->is_serial) {
        return false;
    }
    if (column->question.size > 0 && column->highest > 0 &&
        (!contest->has_ranks || column->cells[CSV_YES] == 0)) {
        return true; /* probably a column of the same grid, with a reworded question */
    }
    if (table->has_scores && !contest->is_sure && column->cells[CSV_NUMBER] > 0) {
        return (column->hints & CSV_HINT_OWN) == 0; /* any number could be a score */
    }
    if (is_aside && contest->has_ranks && !contest->is_sure) {
        return contest->first->cells[CSV_NUMBER] > 0 && has_low_numbers(table, column);
    }
    if (contest->has_ranks || contest->is_sure) {
        return !is_aside &&
               ((column->cells[CSV_NUMBER] > 0 && column->lowest <= contest->count + 1) ||
                (!contest->is_sure && csv_column_has(column, "x")));
    }
    /* In a table of approvals, a column with few different words may have unknown words for yes and
     * no. */
    return column->highest == 1 || (!is_aside && column->cells[CSV_TEXT] > 0 &&
                                    bag_count(&column->values) < column->filled);
}

static bool could_be_count(const struct csv_table *table, const struct csv_column *column)
{
    size_t numbers = 0;
    /* Numbers such as "1.5", "1,200" and "40%" count too. */
    for (size_t i = 0; i < bag_count(&column->values); i++) {
        char text[CSV_SAMPLE_BYTES];
        election_copy_text(text, sizeof text, csv_column_value(column, i));
        numbers += text[strspn(text, "0123456789.,%/Ee+ ")] == '\0' && strlen(text) < 12 &&
                   strpbrk(text, "0123456789") != NULL;
    }
    if (2 * numbers <= bag_count(&column->values)) {
        return (column->hints & CSV_HINT_COUNT) != 0;
    }
    bool is_other =
        table->is_form || column->is_serial || column->highest == 0 ||
        csv_column_is_aside(column) ||
        (table->options->named != CSV_LEFT_OUT && !csv_column_has_texts(table->chosen->first));
    return ((column->hints & CSV_HINT_WEIGHT) != 0 &&
            !(column->is_serial && column->lowest <= 1 && column->filled > 3)) ||
           !is_other;
}

static void doubt_column(struct csv_table *table, const struct csv_column *column)
{
    char sample[CSV_SAMPLE_BYTES];
    bool is_comment = (column->hints & CSV_HINT_COMMENT) != 0;
    bool could_vote =
        names_candidates(table, column) || (column->rank_name.is_sure && !is_comment) ||
        (2 * column->cells[CSV_ORDINAL] > column->filled && !csv_column_is_aside(column)) ||
        could_be_candidate(table, column);
    csv_column_sample(column, sample);
    if (could_be_count(table, column)) {
        (void)csv_table_refuse(
            table,
            "column \"%s\", with cells such as \"%s\", could hold votes or their "
            "weights: give --count \"%s\" if it is the number of equal ballots, "
            "or leave it out with --without \"%s\"",
            column->shown, sample, column->handle, column->handle);
    } else if (table->options->named != CSV_LEFT_OUT) {
        return;
    } else if (table->chosen->role == CSV_CANDIDATE && !table->is_form &&
               minutes_key_is(column->name,
                              "candidate|candidates|nominee|nominees|option|options")) {
        (void)csv_table_refuse(
            table,
            "column \"%s\" suggests that the rows are candidates: save the table with a row for "
            "each ballot, or leave the column out with --without \"%s\"",
            column->shown, column->handle);
    } else if (could_vote) {
        (void)csv_table_refuse(
            table,
            "column \"%s\", with cells such as \"%s\", could hold votes: leave "
            "it out with --without \"%s\", or name all columns of the ballots "
            "with --%s",
            column->shown, sample, column->handle,
            csv_option_of(table->chosen->role == CSV_MARK ? CSV_CANDIDATE : table->chosen->role));
    }
}

/* Returns the reason for leaving out a column regardless of its cells, or NULL. */
static const char *certain_reason(const struct csv_column *column)
{
    return column->is_without                    ? "by --without"
           : column->filled == 0                 ? "empty"
           : (column->hints & CSV_HINT_OWN) != 0 ? "describes the ballot"
           : column->contest != NULL             ? "another contest"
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

void csv_doubts_report(struct csv_table *table)
{
    ASSERT(table != NULL && table->chosen != NULL);
    const struct csv_contest *contest = table->chosen;
    if (!csv_readings_check_header(table)) {
        return;
    }
    doubt_direction(table);
    if (table->options->named == CSV_LEFT_OUT) {
        doubt_ballots(table);
        if (contest->role == CSV_RANK || contest->role == CSV_LIST) {
            csv_names_check(table);
        }
        remark_guesses(table);
    }
    if (table->options->needs_ranks && contest->role == CSV_CANDIDATE && !contest->has_ranks &&
        table->tied > 0) {
        (void)csv_table_refuse(table,
                               "the table has approvals and no ranks: count it with --method "
                               "approval. If a voter had only one vote, give --overvotes stop");
    }
    for (size_t i = 0; i < table->count; i++) {
        const struct csv_column *column = &table->columns[i];
        const char *why = certain_reason(column);
        if (column->role != CSV_LEFT_OUT || (!column->is_named && column->filled == 0)) {
            continue;
        }
        if (column->filled == 0 && !column->is_without && (column->hints & CSV_HINT_COUNT) != 0) {
            (void)csv_table_refuse(table,
                                   "column \"%s\" is empty: fill it in, or count each row once "
                                   "with --without \"%s\"",
                                   column->shown, column->handle);
        } else if (why == NULL && !election_has_enough_problems(table->election)) {
            doubt_column(table, column);
        }
        list_column(table, i,
                    why != NULL                             ? why
                    : table->options->named != CSV_LEFT_OUT ? "not named"
                                                            : "no votes in this contest");
    }
}
