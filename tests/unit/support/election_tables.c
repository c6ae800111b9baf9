/* Writes an election as a table, in the ways of forms, spreadsheets and voting machines: see
 * election_sample.h. A writer adds its columns, and `finish` disturbs and prints them. */
#include <stdarg.h>
#include <string.h>

#include "common/base/assert.h"
#include "unit/support/election_sample.h"

#define ROWS_MAX    (SAMPLE_BALLOTS_MAX * SAMPLE_WEIGHT_MAX)
#define COLUMNS_MAX 64u

struct column {
    bool has_votes;
    char header[SAMPLE_CELL_BYTES];
    char cells[ROWS_MAX][SAMPLE_CELL_BYTES];
};

static struct {
    struct sample_file *file;
    const struct sample *sample;
    const struct sample_ballot *rows[ROWS_MAX];
    struct column columns[COLUMNS_MAX];
    uint32_t row_count, column_count;
} table;

/* The words for a rank. */
typedef const char *const rank_words[SAMPLE_CANDIDATES_MAX];
static rank_words digits = {"1", "2", "3", "4", "5", "6", "7"};
static rank_words ordinals = {"1st", "2nd", "3rd", "4th", "5th", "6th", "7th"};
static rank_words words = {"First", "Second", "Third", "Fourth", "Fifth", "Sixth", "Seventh"};

struct wording {
    const char *before;
    const char *const *ranks;
    const char *after;
};

static const struct wording choice_wordings[] = {
    {"Choice ", digits, ""}, {"Rank ", digits, ""},         {"", ordinals, " choice"},
    {"", words, " choice"},  {"", ordinals, " Preference"}, {"", ordinals, ""}};
static const struct wording number_wording = {"", digits, ""};
static const char *const no_answers[] = {"", "", "No preference", "N/A", "No opinion"};

static void append(char *cell, const char *format, ...) __attribute__((format(printf, 2, 3)));

static void append(char *cell, const char *format, ...)
{
    size_t used = strlen(cell);
    va_list arguments;
    va_start(arguments, format);
    int size = vsnprintf(cell + used, SAMPLE_CELL_BYTES - used, format, arguments);
    va_end(arguments);
    ASSERT(size >= 0 && used + (size_t)size < SAMPLE_CELL_BYTES);
}

static void append_rank(char *cell, const struct wording *wording, uint32_t rank)
{
    append(cell, "%s%s%s", wording->before, wording->ranks[rank - 1], wording->after);
}

static struct column *add_column(const char *header)
{
    ASSERT(table.column_count < COLUMNS_MAX);
    struct column *column = &table.columns[table.column_count++];
    column->has_votes = false;
    column->header[0] = '\0';
    append(column->header, "%s", header);
    for (uint32_t row = 0; row < table.row_count; row++) {
        column->cells[row][0] = '\0';
    }
    return column;
}

/* Adds a column of the election. Google Forms names the rows of a grid "QUESTION [ROW]". */
static struct column *add_votes(const char *question, const char *name)
{
    struct column *column = add_column(question == NULL ? name : question);
    if (question != NULL) {
        append(column->header, " [%s]", name);
    }
    column->has_votes = true;
    return column;
}

/* --- Columns that are not part of the election --- */

/* A question whose answers are random: numbers up to `greatest`, or else some of `answers`. */
struct question {
    const char *header;
    uint32_t greatest;
    const char *answers[4];
};

static const struct question questions[] = {
    {"Have you paid your dues?", 0, {"Yes", "Yes", "Yes", "Yes"}},
    {"Will you come to the dinner?", 0, {"Yes", "No", "Yes", ""}},
    {"Newsletter", 0, {"Yes", "No", "Yes", "No"}},
    {"I have read the rules", 0, {"TRUE", "TRUE", "TRUE", "TRUE"}},
    {"Member number", 9000, {NULL}},
    {"Age", 80, {NULL}},
    {"How many guests will you bring?", 2, {NULL}},
    {"How did you like this year? (1-5)", 5, {NULL}},
    {"Year of study", 0, {"1st", "2nd", "3rd", "1st"}},
    {"Any comments?", 0, {"", "Good luck, all!", "My \"1st\" vote;\nthanks", ""}},
    {"Anything else?", 0, {"", "", "", ""}},
    {"Who invited you?", 0, {"Ida Voss", "Tom Ames", "Uma Roy", "Bo Lind"}},
    {"Which evenings suit you?", 0, {"Monday;Friday", "Friday", "Tuesday;Friday;Monday", ""}}};

static void add_question(const struct question *question)
{
    struct column *column = add_column(question->header);
    for (uint32_t row = 0; row < table.row_count; row++) {
        if (question->greatest > 1000) { /* identifies the voter, so each row has another one */
            uint32_t number = random_in(1, question->greatest);
            append(column->cells[row], "%u", number - number % ROWS_MAX + row + 1);
        } else if (question->greatest > 0) {
            append(column->cells[row], "%u", random_in(1, question->greatest));
        } else {
            append(column->cells[row], "%s", SAMPLE_PICK(question->answers));
        }
    }
}

/* Adds the names of the voters. The candidates vote too. */
static void add_voters(void)
{
    struct column *column = add_column("Voter");
    for (uint32_t row = 0; row < table.row_count; row++) {
        if (row < table.sample->candidate_count) {
            append(column->cells[row], "%s", table.sample->names[row]);
        } else {
            append(column->cells[row], "Kim %c. %s", (char)('A' + row % 26),
                   row < 26 ? "Holm" : "Dahl");
        }
    }
}

static void add_numbers(const char *header)
{
    struct column *column = add_column(header);
    for (uint32_t row = 0; row < table.row_count; row++) {
        append(column->cells[row], "%u", row + 1);
    }
}

static void add_times(const char *header, const char *day, const char *zone)
{
    struct column *column = add_column(header);
    for (uint32_t row = 0; row < table.row_count; row++) {
        append(column->cells[row], "%s 9:%02u:%02u%s", day, row, random_in(0, 59), zone);
    }
}

/* --- The table --- */

enum origin {
    SPREADSHEET,
    COUNTED,
    GOOGLE,
    MICROSOFT
};

/* Starts a table with the columns that its program adds. Only a COUNTED one has weights. */
static void start(struct sample_file *file, const struct sample *sample, enum origin origin)
{
    static const struct question anonymous = {
        "Email", 0, {"anonymous", "anonymous", "anonymous", "anonymous"}};
    table.file = file;
    table.sample = sample;
    table.row_count = table.column_count = 0;
    for (uint32_t i = 0; i < sample->ballot_count; i++) {
        for (uint32_t j = 0; j < (origin == COUNTED ? 1 : sample->ballots[i].weight); j++) {
            table.rows[table.row_count++] = &sample->ballots[i];
        }
    }
    if (origin == COUNTED) {
        struct column *column = add_column("Count");
        for (uint32_t row = 0; row < table.row_count; row++) {
            append(column->cells[row], "%u", table.rows[row]->weight);
        }
    } else if (origin == GOOGLE) {
        add_times("Timestamp", "2027/02/03", " AM GMT+1");
    } else if (origin == MICROSOFT) {
        add_numbers("ID");
        add_times("Start time", "2/3/27", "");
        add_times("Completion time", "2/3/27", "");
        add_question(&anonymous);
        (void)add_column("Name");
        (void)add_column("Last modified time");
    } else if (random_one_in(2)) {
        add_numbers("Ballot");
    }
}

static void print_cell(const char *cell, char separator, bool always_quotes)
{
    FILE *text = table.file->text;
    bool quotes = always_quotes || strchr(cell, separator) != NULL || strpbrk(cell, "\"\n") != NULL;
    fputs(quotes ? "\"" : "", text);
    for (; *cell != '\0'; cell++) {
        fprintf(text, *cell == '"' ? "\"%c" : "%c", *cell);
    }
    fputs(quotes ? "\"" : "", text);
}

/* Prints a title and an empty row. A spreadsheet fills both with empty cells. */
static void print_title(char separator)
{
    static const char *const titles[] = {"Election of 2027", "Results", "Ballots, as received"};
    bool fills = random_one_in(2);
    print_cell(SAMPLE_PICK(titles), separator, false);
    for (uint32_t rows = random_in(1, 2); rows > 0; rows--) {
        for (uint32_t i = 1; fills && i < table.column_count; i++) {
            fputc(separator, table.file->text);
        }
        fputc('\n', table.file->text);
    }
}

static void add_other_columns(void)
{
    const uint32_t question_count = sizeof questions / sizeof questions[0];
    uint32_t at = random_in(0, question_count - 1);
    for (uint32_t count = random_in(0, 3); count > 0; count--) {
        add_question(&questions[at]);
        at = (at + random_in(1, 4)) % question_count;
    }
    if (random_one_in(5)) {
        add_voters();
    }
}

/* Lists the columns of the election in their own order, by the numbers that they have in the file.
 */
static void list_columns(const uint32_t *order)
{
    char *list = table.file->columns;
    for (uint32_t i = 0; i < table.column_count; i++) {
        for (uint32_t place = 0; place < table.column_count; place++) {
            if (order[place] == i && table.columns[i].has_votes) {
                append(list, "%s%u", list[0] == '\0' ? "" : ",", place + 1);
            }
        }
    }
}

static void finish(void)
{
    static const char separators[] = {',', ';', '\t'};
    uint32_t order[COLUMNS_MAX] = {0};
    char separator = ',';
    bool shuffles = false;
    bool always_quotes = random_one_in(3);
    if (!table.file->is_plain) {
        add_other_columns();
        separator = SAMPLE_PICK(separators);
        shuffles = random_one_in(2);
        if (random_one_in(3)) {
            print_title(separator);
        }
    }
    for (uint32_t i = 0; i < table.column_count; i++) {
        uint32_t other = shuffles ? random_in(0, i) : i;
        order[i] = order[other];
        order[other] = i;
    }
    list_columns(order);
    for (uint32_t line = 0; line <= table.row_count; line++) {
        for (uint32_t i = 0; i < table.column_count; i++) {
            const struct column *column = &table.columns[order[i]];
            print_cell(line == 0 ? column->header : column->cells[line - 1], separator,
                       always_quotes);
            fputc(i + 1 < table.column_count ? separator : '\n', table.file->text);
        }
    }
}

/* --- Columns of the election --- */

/* Adds a column for each rank, with names. */
static void add_ranks(const char *question)
{
    const struct sample *sample = table.sample;
    const struct wording *wording = &SAMPLE_PICK(choice_wordings);
    const char *no_answer = SAMPLE_PICK(no_answers);
    bool mixes = !table.file->is_plain && random_one_in(4);
    table.file->option = "--ranks";
    for (uint32_t rank = 1; rank <= sample->candidate_count; rank++) {
        char header[SAMPLE_CELL_BYTES] = "";
        append_rank(header, mixes ? &SAMPLE_PICK(choice_wordings) : wording, rank);
        append(header, "%s", mixes && rank > 1 ? " (optional)" : "");
        struct column *column = add_votes(question, header);
        for (uint32_t row = 0; row < table.row_count; row++) {
            uint32_t at[SAMPLE_CANDIDATES_MAX];
            uint32_t count = sample_at(sample, table.rows[row], rank, at);
            append(column->cells[row], "%s", count == 0 ? no_answer : "");
            for (uint32_t i = 0; i < count; i++) {
                append(column->cells[row], "%s%s", i == 0 ? "" : "|", sample->names[at[i]]);
            }
        }
    }
}

/* Adds a column for each candidate, with ranks. */
static void add_grid(const char *question)
{
    const struct wording *wording = random_one_in(2) ? &number_wording
                                                     : &SAMPLE_PICK(choice_wordings);
    const char *no_answer = SAMPLE_PICK(no_answers);
    table.file->option = "--candidates";
    table.file->has_bare_numbers = wording == &number_wording;
    table.file->is_ambiguous = question == NULL &&
                               (table.sample->is_numbered || table.sample->has_equal_ranks);
    for (uint32_t i = 0; i < table.sample->candidate_count; i++) {
        struct column *column = add_votes(question, table.sample->names[i]);
        for (uint32_t row = 0; row < table.row_count; row++) {
            if (table.rows[row]->ranks[i] == 0) {
                append(column->cells[row], "%s", no_answer);
            } else {
                append_rank(column->cells[row], wording, table.rows[row]->ranks[i]);
            }
        }
    }
}

/* Adds a column for each candidate, with approvals. */
static void add_approvals(const char *question)
{
    static const char *const answers[][3] = {/* one answer that approves, and two that do not */
                                             {"Yes", "No", "No"},
                                             {"x", "", ""},
                                             {"1", "0", "0"},
                                             {"TRUE", "FALSE", "FALSE"},
                                             {"Approve", "Disapprove", "No opinion"},
                                             {"For", "Against", "Abstain"},
                                             {"Yes", "No", "N/A"}};
    const char *const *answer = SAMPLE_PICK(answers);
    table.file->is_ambiguous = question == NULL;
    table.file->option = "--candidates";
    for (uint32_t i = 0; i < table.sample->candidate_count; i++) {
        struct column *column = add_votes(question, table.sample->names[i]);
        for (uint32_t row = 0; row < table.row_count; row++) {
            bool approves = sample_approves(table.rows[row], i);
            append(column->cells[row], "%s", answer[approves ? 0 : random_in(1, 2)]);
        }
    }
}

/* Adds one column with the names of the first `ranks` ranks. `end` follows the last name. */
static void add_lists(const char *header, uint32_t ranks, const char *end)
{
    struct column *column = add_votes(NULL, header);
    table.file->option = "--ranking";
    for (uint32_t row = 0; row < table.row_count; row++) {
        char *cell = column->cells[row];
        for (uint32_t rank = 1; rank <= ranks; rank++) {
            uint32_t at[SAMPLE_CANDIDATES_MAX];
            uint32_t count = sample_at(table.sample, table.rows[row], rank, at);
            for (uint32_t i = 0; i < count; i++) {
                append(cell, "%s%s", cell[0] == '\0' ? "" : ";", table.sample->names[at[i]]);
            }
        }
        append(cell, "%s", end);
    }
}

/* Adds the election of another office, as a grid or as a column for each rank. */
static void add_other_office(void)
{
    static const char *const names[] = {"Yara", "Xeno"};
    bool is_grid = random_one_in(2);
    struct column *a =
        add_column(is_grid ? "Vice President [Yara]" : "Vice President [1st choice]");
    struct column *b =
        add_column(is_grid ? "Vice President [Xeno]" : "Vice President [2nd choice]");
    for (uint32_t row = 0; row < table.row_count; row++) {
        uint32_t first = random_in(0, 1);
        append(a->cells[row], "%s", is_grid ? digits[first] : names[first]);
        append(b->cells[row], "%s", is_grid ? digits[1 - first] : names[1 - first]);
    }
    table.file->contest = "President";
}

/* --- The forms --- */

static void write_ranks(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, random_one_in(3) ? COUNTED : SPREADSHEET);
    add_ranks(NULL);
    finish();
}

static void write_grid(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, random_one_in(3) ? COUNTED : SPREADSHEET);
    add_grid(NULL);
    finish();
}

static void write_approvals(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, random_one_in(3) ? COUNTED : SPREADSHEET);
    add_approvals(NULL);
    finish();
}

static void write_google_ranks(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, GOOGLE);
    add_ranks(random_one_in(2) ? NULL : "Who should be our chair in 2027?");
    finish();
}

static void write_google_grid(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, GOOGLE);
    add_grid(random_one_in(2) ? "Chair" : "Rank them (1 is your first choice)");
    finish();
}

static void write_google_approvals(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, GOOGLE);
    add_approvals("Whom do you support?");
    finish();
}

static void write_google_checkboxes(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, GOOGLE);
    add_lists("Whom do you support?", 2, "");
    finish();
}

static void write_google_offices(struct sample_file *file, const struct sample *sample)
{
    bool is_first = random_one_in(2);
    start(file, sample, GOOGLE);
    if (!is_first) {
        add_other_office();
    }
    (random_one_in(2) ? add_grid : add_ranks)("President");
    if (is_first) {
        add_other_office();
    }
    finish();
}

static void write_microsoft_ranking(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, MICROSOFT);
    add_lists("Put the candidates in order", sample->candidate_count, ";");
    finish();
}

static void write_microsoft_grid(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, MICROSOFT);
    (random_one_in(2) ? add_grid : add_ranks)(NULL);
    finish();
}

static void write_clear_ballot(struct sample_file *file, const struct sample *sample)
{
    start(file, sample, SPREADSHEET);
    for (uint32_t i = 0; i < sample->candidate_count; i++) {
        for (uint32_t rank = 1; rank <= sample->candidate_count; rank++) {
            char header[SAMPLE_CELL_BYTES] = "";
            append(header, "Choice_%u_1:Mayor:%u:Number of Winners 1:%s:NON", i + 1, rank,
                   sample->names[i]);
            struct column *column = add_votes(NULL, header);
            for (uint32_t row = 0; row < table.row_count; row++) {
                append(column->cells[row], "%d", table.rows[row]->ranks[i] == rank);
            }
        }
    }
    finish();
}

const struct sample_form sample_tables[] = {
    {"a column for each rank", "ballots.csv", .write = write_ranks},
    {"a column for each candidate", "ballots.csv", .write = write_grid},
    {"a table of approvals", "ballots.csv", .write = write_approvals, .is_approval = true},
    {"Google Forms, ranks", "form.csv", .write = write_google_ranks},
    {"Google Forms, a grid", "form.csv", .write = write_google_grid},
    {"Google Forms, approvals", "form.csv", .write = write_google_approvals, .is_approval = true},
    {"Google Forms, checkboxes", "form.csv", .write = write_google_checkboxes, .is_approval = true},
    {"Google Forms, two offices", "form.csv", .write = write_google_offices},
    {"Microsoft Forms, a ranking", "form.csv", .write = write_microsoft_ranking, .is_strict = true},
    {"Microsoft Forms, a grid", "form.csv", .write = write_microsoft_grid},
    {"Clear Ballot", "cvr.csv", .write = write_clear_ballot},
    {.name = NULL}};
