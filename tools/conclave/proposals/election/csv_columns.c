/* See csv_columns.h.
 *
 * The first pass over the file finds the separator and the header. The header is the first row with
 * at least three quarters as many filled fields as the fullest row. The second pass finds out
 * whether the cells of each column are numbers or names. Then three forms are tried in this order:
 *
 *     Choice_1_1:Mayor:1:Vote For 1:Ann:Party    a column for each candidate at each rank
 *     Mayor Choice 1, Mayor Choice 2, ...        a column for each rank, with names
 *     Ann, Bob, ...                              a column for each candidate, with ranks
 */
#include "proposals/election/csv_columns.h"

#include <stdio.h>
#include <strings.h>

#define HEADER_ROWS_MAX 20u
#define NAME_BYTES      (LIMIT_TITLE_BYTES + 1u)

/* --- Cells --- */

static bool is_one_of(const char *text, const char *const *words)
{
    while (*words != NULL && strcasecmp(text, *words) != 0) {
        words++;
    }
    return *words != NULL;
}

int csv_cell_read(struct slice cell)
{
    static const char *const empty[] = {
        "", "undervote", "skipped", "skipped ranking", "blank", "-", "null", "no opinion", NULL};
    static const char *const refused[] = {"no", "false", NULL};
    static const char *const marked[] = {"x", "yes", "true", NULL};
    char text[32];
    if (cell.size >= sizeof text) {
        return CSV_CELL_TEXT;
    }
    election_copy_text(text, sizeof text, cell);
    if (is_one_of(text, empty)) {
        return CSV_CELL_EMPTY;
    }
    if (is_one_of(text, refused)) {
        return CSV_CELL_NO;
    }
    if (is_one_of(text, marked)) {
        return 1;
    }
    int number = 0;
    int size = 0;
    while (text[size] >= '0' && text[size] <= '9' && size < 6) {
        number = number * 10 + (text[size++] - '0');
    }
    static const char *const ends[] = {
        "", ".0", "st", "nd", "rd", "th", "st choice", "nd choice", "rd choice", "th choice", NULL};
    if (size > 0 && is_one_of(text + size, ends)) {
        return number;
    }
    return strcasecmp(text, "overvote") == 0 ? CSV_CELL_OVERVOTE : CSV_CELL_TEXT;
}

/* --- The header --- */

struct header {
    size_t rows, most; /* rows that were read, and the most filled fields in one */
    size_t filled[HEADER_ROWS_MAX];
    uint32_t lines[HEADER_ROWS_MAX];
};

static bool measure_row(const struct csv_row *row, void *context)
{
    struct header *header = context;
    header->filled[header->rows] = row->filled;
    header->lines[header->rows++] = row->line;
    header->most = row->filled > header->most ? row->filled : header->most;
    return header->rows < HEADER_ROWS_MAX;
}

static bool find_header(struct csv_columns *columns, struct slice text)
{
    size_t best = 0;
    for (size_t i = 0; i < CSV_SEPARATOR_COUNT; i++) {
        struct header header = {0};
        uint32_t line;
        size_t at = 0;
        /* An error is reported when the ballots are read. */
        if (csv_read_rows(text, CSV_SEPARATORS[i], measure_row, &header, &line) ==
                CONCLAVE_NO_MEMORY ||
            header.most <= best) {
            continue;
        }
        while (4 * header.filled[at] < 3 * header.most) {
            at++; /* a row above the header, such as a title */
        }
        best = header.most;
        columns->separator = CSV_SEPARATORS[i];
        columns->header_line = header.lines[at];
    }
    return best > 0;
}

/* The kinds of cells in each column below the header. */
struct look {
    struct csv_columns *columns;
    char (*names)[NAME_BYTES];
    uint32_t texts[CSV_COLUMNS_MAX], ranks[CSV_COLUMNS_MAX]; /* number of cells */
    int highest[CSV_COLUMNS_MAX];
    bool too_many; /* more columns than CSV_COLUMNS_MAX */
};

static bool look_at_row(const struct csv_row *row, void *context)
{
    struct look *look = context;
    struct csv_columns *columns = look->columns;
    size_t count = row->count < CSV_COLUMNS_MAX ? row->count : CSV_COLUMNS_MAX;
    if (row->line == columns->header_line) {
        look->too_many = row->count > CSV_COLUMNS_MAX;
        columns->count = count;
        for (size_t i = 0; i < count; i++) {
            election_copy_text(look->names[i], NAME_BYTES, csv_field(row, i));
        }
    }
    for (size_t i = 0; row->line > columns->header_line && i < count; i++) {
        int cell = csv_cell_read(csv_field(row, i));
        look->texts[i] += cell == CSV_CELL_TEXT || cell == CSV_CELL_OVERVOTE;
        look->ranks[i] += cell >= 0;
        look->highest[i] = cell > look->highest[i] ? cell : look->highest[i];
    }
    return true;
}

/* --- Columns for ranks --- */

/* Finds the first number from `at` on. Returns the number, or -1 if there is none. Sets `at` to
 * where it begins, and `end` to where it ends. */
static int find_number(const char *name, size_t *at, size_t *end)
{
    *at += strcspn(name + *at, "0123456789");
    size_t size = strspn(name + *at, "0123456789");
    *end = *at + size;
    int number = 0;
    for (size_t i = *at; i < *end; i++) {
        number = number > 9999 ? number : number * 10 + (name[i] - '0');
    }
    return size == 0 ? -1 : number;
}

/* Returns how many columns from `first` on are the ranks of one contest: their names have the
 * numbers 1, 2, 3, ... after the same words. */
static size_t count_ranks(const struct look *look, size_t first)
{
    const char *name = look->names[first];
    for (size_t at = 0, end = 0; find_number(name, &at, &end) >= 0; at = end) {
        size_t count = 0;
        for (size_t i = first; i < look->columns->count; i++) {
            size_t begin = at;
            size_t behind;
            if (strncasecmp(look->names[i], name, at) != 0 || strlen(look->names[i]) < at ||
                find_number(look->names[i], &begin, &behind) != (int)count + 1 || begin != at) {
                break;
            }
            count++;
        }
        bool named = strcasestr(name, "choice") != NULL || strcasestr(name, "rank") != NULL;
        if (count > 1 || (count == 1 && named)) {
            return count;
        }
    }
    return 0;
}

/* Returns whether most cells of the columns are names. The others are reported as errors when the
 * ballots are read. */
static bool has_texts(const struct look *look, size_t first, size_t count)
{
    uint64_t texts = 0;
    uint64_t ranks = 0;
    for (size_t i = first; i < first + count; i++) {
        texts += look->texts[i];
        ranks += look->ranks[i];
    }
    return texts > ranks;
}

/* Reports that the user must choose a contest. */
static void ask_for_contest(struct election *election, uint32_t line, const char *names)
{
    problems_add(&election->problems, line,
                 election->contest == NULL
                     ? "several contests: choose one with --contest and a part of its name: %s"
                     : "no contest, or more than one, has --contest in its name: %s",
                 names);
}

static bool is_chosen(const struct election *election, const char *name)
{
    return election->contest == NULL || strcasestr(name, election->contest) != NULL;
}

/* Marks the columns of the chosen contest as ranks. Returns their number; 0: there are none, or a
 * problem was added. */
static size_t take_ranks(const struct look *look, struct election *election)
{
    char names[512] = "";
    size_t found = 0;
    size_t begin = 0;
    size_t size = 0;
    size_t all = 0;
    for (size_t i = 0; i < look->columns->count; i++) {
        size_t count = count_ranks(look, i);
        if (count == 0 || !has_texts(look, i, count)) {
            continue;
        }
        size_t used = strlen(names);
        (void)snprintf(names + used, sizeof names - used, "%s%s", used == 0 ? "" : ", ",
                       look->names[i]);
        all++;
        if (is_chosen(election, look->names[i])) {
            found++;
            begin = i;
            size = count;
        }
        i += count - 1;
    }
    if (all > 0 && found != 1) {
        ask_for_contest(election, look->columns->header_line, names);
        return 0;
    }
    election->is_unlisted = election->is_unlisted || size > 0;
    for (size_t i = 0; i < size; i++) {
        look->columns->items[begin + i] =
            (struct csv_column){.kind = CSV_COLUMN_RANK, .rank = (uint16_t)(i + 1)};
    }
    return size;
}

/* --- Columns for candidates --- */

/* Returns whether a column with this name describes the ballot, and so is not a candidate. */
static bool is_about_ballot(const char *name)
{
    static const char *const names[] = {"id",
                                        "ballot",
                                        "ballotid",
                                        "ballot id",
                                        "cvr",
                                        "cvr id",
                                        "row",
                                        "rownumber",
                                        "record",
                                        "record id",
                                        "cast vote record",
                                        "precinct",
                                        "precinctid",
                                        "precinct_id",
                                        "precinct id",
                                        "batch",
                                        "batchid",
                                        "batch_id",
                                        "batch id",
                                        "ballot style",
                                        "ballotstyleid",
                                        "boxid",
                                        "boxposition",
                                        "voter",
                                        "voterid",
                                        "voter id",
                                        "timestamp",
                                        "date",
                                        "#",
                                        "response id",
                                        NULL};
    return name[0] == '\0' || is_one_of(name, names);
}

static void find_count(const struct look *look)
{
    static const char *const names[] = {"count",     "weight",     "votes",
                                        "ballots",   "number",     "number of ballots",
                                        "frequency", "multiplier", NULL};
    for (size_t i = 0; i < look->columns->count; i++) {
        if (look->ranks[i] > 0 && !has_texts(look, i, 1) && is_one_of(look->names[i], names)) {
            look->columns->items[i].kind = CSV_COLUMN_COUNT;
            return;
        }
    }
}

static size_t take_candidates(const struct look *look, struct election *election)
{
    struct csv_columns *columns = look->columns;
    size_t count = 0;
    columns->approvals = true;
    for (size_t i = 0; i < columns->count; i++) {
        if (columns->items[i].kind != CSV_COLUMN_OTHER || has_texts(look, i, 1) ||
            is_about_ballot(look->names[i]) || election_is_without(election, look->names[i])) {
            continue;
        }
        uint32_t candidate = election_candidate(election, slice_of_text(look->names[i]), true);
        if (candidate == ELECTION_CANDIDATES_MAX) {
            break;
        }
        columns->items[i] =
            (struct csv_column){.kind = CSV_COLUMN_CANDIDATE, .candidate = (uint16_t)candidate};
        columns->approvals = columns->approvals && look->highest[i] <= 1;
        count++;
    }
    for (size_t i = 0; i < columns->count; i++) {
        if (columns->items[i].kind == CSV_COLUMN_CANDIDATE && look->highest[i] > (int)count) {
            problems_add(&election->problems, columns->header_line,
                         "column \"%s\" has the number %d, but there are only %zu candidates: if "
                         "it is no candidate, leave it out with --without \"%s\"",
                         look->names[i], look->highest[i], count, look->names[i]);
            return 0;
        }
    }
    return count;
}

/* --- Columns for marks --- */

#define MARK_PARTS 6u /* Choice_1_1, contest, rank, "Vote For 1", candidate, party */

/* Splits the name of a column of Clear Ballot at its colons. */
static bool split_mark(const char *name, struct slice parts[MARK_PARTS])
{
    size_t count = 0;
    if (strncmp(name, "Choice_", 7) != 0) {
        return false;
    }
    while (count < MARK_PARTS) {
        size_t size = strcspn(name, ":");
        parts[count++] = slice_of(name, size);
        if (name[size] == '\0') {
            break;
        }
        name += size + 1;
    }
    return count >= MARK_PARTS - 1;
}

static size_t take_marks(const struct look *look, struct election *election)
{
    char names[512] = "";
    char contest[NAME_BYTES] = "";
    size_t contests = 0;
    size_t count = 0;
    for (size_t i = 0; i < look->columns->count; i++) {
        struct slice parts[MARK_PARTS];
        char name[NAME_BYTES];
        if (!split_mark(look->names[i], parts)) {
            continue;
        }
        election_copy_text(name, sizeof name, parts[1]);
        if (strstr(names, name) == NULL) {
            size_t used = strlen(names);
            (void)snprintf(names + used, sizeof names - used, "%s%s", used == 0 ? "" : ", ", name);
        }
        int rank = csv_cell_read(parts[2]);
        if (!is_chosen(election, name) || rank < 1 || rank > (int)ELECTION_RANKS_MAX) {
            continue;
        }
        contests += strcmp(contest, name) != 0;
        memcpy(contest, name, sizeof contest);
        uint32_t candidate = election_candidate(election, parts[4], true);
        if (candidate < ELECTION_CANDIDATES_MAX) {
            look->columns->items[i] = (struct csv_column){
                .kind = CSV_COLUMN_MARK, .rank = (uint16_t)rank, .candidate = (uint16_t)candidate};
            count++;
        }
    }
    if (names[0] != '\0' && contests != 1) {
        ask_for_contest(election, look->columns->header_line, names);
        return 0;
    }
    election_copy_text(election->title, sizeof election->title, slice_of_text(contest));
    return count;
}

static void note_unused(const struct look *look, struct election *election)
{
    for (size_t i = 0; i < look->columns->count; i++) {
        size_t used = strlen(election->unused);
        size_t size = strlen(look->names[i]);
        if (look->columns->items[i].kind == CSV_COLUMN_OTHER && size > 0 &&
            used + size + 3 < sizeof election->unused) {
            (void)snprintf(election->unused + used, sizeof election->unused - used, "%s%s",
                           used == 0 ? "" : ", ", look->names[i]);
        }
    }
}

static size_t find_columns(struct look *look, struct election *election, struct slice text)
{
    struct csv_columns *columns = look->columns;
    uint32_t line;
    enum conclave_code code = csv_read_rows(text, columns->separator, look_at_row, look, &line);
    if (code != CONCLAVE_OK) {
        problems_add(&election->problems, code == CONCLAVE_BAD_VALUE ? line : 0, "%s",
                     code == CONCLAVE_BAD_VALUE
                         ? "a quote is not closed, or is inside a value: put quotes around the "
                           "whole value, and double each quote inside (\"\")"
                         : "out of memory");
        return 0;
    }
    if (look->too_many) {
        problems_add(&election->problems, columns->header_line,
                     "more than %u columns: remove those of other contests", CSV_COLUMNS_MAX);
        return 0;
    }
    find_count(look);
    size_t count = take_marks(look, election);
    if (count == 0 && problems_count(&election->problems) == 0) {
        count = take_ranks(look, election);
    }
    if (count == 0 && problems_count(&election->problems) == 0) {
        count = take_candidates(look, election);
    }
    note_unused(look, election);
    return count;
}

bool csv_columns_find(struct csv_columns *columns, struct election *election, struct slice text)
{
    ASSERT(columns != NULL && election != NULL);
    *columns = (struct csv_columns){0};
    char names[CSV_COLUMNS_MAX][NAME_BYTES];
    struct look look = {.columns = columns, .names = names};
    size_t before = problems_count(&election->problems);
    if (find_header(columns, text) && find_columns(&look, election, text) > 0) {
        return true;
    }
    if (problems_count(&election->problems) == before) {
        problems_add(
            &election->problems, columns->header_line,
            "no ballots: name the columns of the ranks \"Choice 1\", \"Choice 2\", ..., or "
            "write a column for each candidate, with ranks");
    }
    return false;
}
