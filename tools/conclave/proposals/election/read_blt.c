/* Reads BLT, the format of most programs that count single transferable votes: B. A. Wichmann, I.
 * D. Hill and D. R. Woodall, "Algorithm 123", The Computer Journal 30 (1987).
 *
 *     4 2            candidates, seats
 *     -2             candidates who have withdrawn
 *     3 1 3 4 0      three ballots: first candidate 1, then 3, then 4
 *     2 4 1=3 0      equal ranks
 *     0              the end of the ballots
 *     "Adam"         the names of the candidates
 *     ...
 *     "Title"
 *
 * Later programs (OpenSTV, OpaVote, Droop, OpenTally) add comments, `-` for an empty rank, ids of
 * ballots in brackets, options in square brackets, and leave out the 0 at the end of a line.
 */
#include <string.h>

#include "proposals/election/election.h"

struct blt {
    struct election *election;
    struct slice text;
    size_t at;
    uint32_t line;
    bool line_ends; /* the end of a line also ends a ballot */
};

/* A word: text without white space. */
struct word {
    struct slice text; /* empty: the file has ended */
    uint32_t line;
    size_t begin;
};

static bool is_white(uint8_t byte)
{
    return byte == ' ' || byte == '\t' || byte == '\r' || byte == '\n';
}

static bool starts_with(const struct blt *blt, const char *text)
{
    size_t size = strlen(text);
    return blt->text.size - blt->at >= size && memcmp(blt->text.data + blt->at, text, size) == 0;
}

static void step(struct blt *blt)
{
    blt->line += blt->text.data[blt->at] == '\n';
    blt->at++;
}

static void skip_until(struct blt *blt, const char *end)
{
    while (blt->at < blt->text.size && !starts_with(blt, end)) {
        step(blt);
    }
}

/* Skips white space and comments. */
static void skip_space(struct blt *blt)
{
    while (blt->at < blt->text.size) {
        if (is_white(blt->text.data[blt->at])) {
            step(blt);
        } else if (starts_with(blt, "#") || starts_with(blt, "//")) {
            skip_until(blt, "\n");
        } else if (starts_with(blt, "/*")) {
            skip_until(blt, "*/");
            blt->at += blt->at < blt->text.size ? 2 : 0;
        } else {
            return;
        }
    }
}

static struct word next_word(struct blt *blt)
{
    skip_space(blt);
    struct word word = {.line = blt->line, .begin = blt->at};
    while (blt->at < blt->text.size && !is_white(blt->text.data[blt->at]) &&
           !starts_with(blt, "#")) {
        blt->at++;
    }
    word.text = slice_of(blt->text.data + word.begin, blt->at - word.begin);
    return word;
}

static void go_back(struct blt *blt, const struct word *word)
{
    blt->at = word->begin;
    blt->line = word->line;
}

/* Reads digits. Returns UINT32_MAX for other text, and for a number above the limit. */
static uint32_t number_of(struct slice text, uint32_t most)
{
    uint64_t number = 0;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] < '0' || text.data[i] > '9' || number > most) {
            return UINT32_MAX;
        }
        number = number * 10 + (text.data[i] - '0');
    }
    return text.size == 0 || number > most ? UINT32_MAX : (uint32_t)number;
}

static void complain(struct blt *blt, const struct word *word, const char *what)
{
    int size = word->text.size > 40 ? 40 : (int)word->text.size;
    if (size == 0) {
        problems_add(&blt->election->problems, blt->line, "the file ends here: %s", what);
    } else {
        problems_add(&blt->election->problems, word->line, "\"%.*s\": %s", size,
                     (const char *)word->text.data, what);
    }
}

/* --- Before the ballots --- */

static bool read_sizes(struct blt *blt)
{
    struct election *election = blt->election;
    struct word word = next_word(blt);
    uint32_t count = number_of(word.text, ELECTION_CANDIDATES_MAX);
    if (count == 0 || count == UINT32_MAX) {
        complain(blt, &word, "write the number of candidates here, at most 1,000");
        return false;
    }
    word = next_word(blt);
    uint32_t seats = number_of(word.text, ELECTION_CANDIDATES_MAX);
    if (seats == 0 || seats == UINT32_MAX) {
        complain(blt, &word, "write the number of seats here");
        return false;
    }
    if (election->candidate_count > 0 && election->candidate_count != count) {
        complain(blt, &word, "the files before this one have another number of candidates");
        return false;
    }
    election->seats = seats;
    while (election->candidate_count < count) {
        (void)election_add_candidate(election, slice_of("", 0));
    }
    return true;
}

static bool withdraw(struct blt *blt, const struct word *word, struct slice number)
{
    uint32_t candidate = number_of(number, blt->election->candidate_count);
    if (candidate == 0 || candidate == UINT32_MAX) {
        complain(blt, word, "there is no such candidate to withdraw");
        return false;
    }
    blt->election->candidates[candidate - 1].withdrawn = true;
    return true;
}

/* Reads an option of Droop, such as [withdrawn 2 3]. Only this one changes the count here. */
static bool read_option(struct blt *blt, const struct word *first)
{
    bool withdrawn = slice_is_text(first->text, "[withdrawn");
    if (slice_is_text(first->text, "[nick")) {
        complain(blt, first, "number the candidates: short names for them are not read");
        return false;
    }
    struct word word = *first;
    while (word.text.size > 0 && word.text.data[word.text.size - 1] != ']') {
        word = next_word(blt);
        struct slice number = word.text;
        number.size -= number.size > 0 && number.data[number.size - 1] == ']' ? 1 : 0;
        if (withdrawn && number.size > 0 && !withdraw(blt, &word, number)) {
            return false;
        }
    }
    return true;
}

static bool read_options(struct blt *blt)
{
    for (;;) {
        struct word word = next_word(blt);
        bool good = true;
        if (word.text.size > 1 && word.text.data[0] == '-') {
            good = withdraw(blt, &word, slice_of(word.text.data + 1, word.text.size - 1));
        } else if (word.text.size > 0 && word.text.data[0] == '[') {
            good = read_option(blt, &word);
        } else {
            go_back(blt, &word);
            return true;
        }
        if (!good) {
            return false;
        }
    }
}

/* --- The ballots --- */

/* Returns whether the first ballot has no 0 at its end. Then line ends separate the ballots. */
static bool lacks_zeros(struct blt blt)
{
    struct word word = next_word(&blt);
    struct word last = word;
    uint32_t line = word.line;
    while (word.text.size > 0 && word.line == line) {
        last = word;
        word = next_word(&blt);
    }
    return !slice_is_text(last.text, "0");
}

/* Reads one rank of a ballot: a candidate, such as "3", or several equal ones, such as "1=4". */
static bool read_rank(struct blt *blt, const struct word *word, uint32_t rank,
                      struct election_marks *marks)
{
    struct slice rest = word->text;
    while (rest.size > 0) {
        const uint8_t *equals = memchr(rest.data, '=', rest.size);
        size_t size = equals == NULL ? rest.size : (size_t)(equals - rest.data);
        uint32_t number = number_of(slice_of(rest.data, size), blt->election->candidate_count);
        if (number == 0 || number == UINT32_MAX) {
            complain(blt, word, "not the number of a candidate");
            return false;
        }
        if (rank > ELECTION_RANKS_MAX || !election_mark(marks, rank, number - 1)) {
            complain(blt, word, "the ballot ranks too many");
            return false;
        }
        size += equals == NULL ? 0 : 1;
        rest = slice_of(rest.data + size, rest.size - size);
    }
    return true;
}

static void skip_line(struct blt *blt)
{
    skip_until(blt, "\n");
}

/* Reads the ranks of a ballot. Returns false if it has an error, which was reported. */
static bool read_ranks(struct blt *blt, uint32_t line, struct election_marks *marks)
{
    marks->count = 0;
    for (uint32_t rank = 1;; rank++) {
        struct word word = next_word(blt);
        if (blt->line_ends && (word.line != line || word.text.size == 0)) {
            go_back(blt, &word);
            return true;
        }
        if (slice_is_text(word.text, "0")) {
            return true;
        }
        if (word.text.size == 0) {
            complain(blt, &word, "end the last ballot and the list of ballots with 0");
            return false;
        }
        if (!slice_is_text(word.text, "-") && !read_rank(blt, &word, rank, marks)) {
            return false;
        }
    }
}

/* Reads how many ballots are equal, or the id of a single ballot in brackets. Returns UINT32_MAX
 * after an error. */
static uint32_t read_count(struct blt *blt, struct word *word)
{
    if (word->text.size > 0 && word->text.data[0] == '(') {
        go_back(blt, word);
        skip_until(blt, ")");
        blt->at += blt->at < blt->text.size ? 1 : 0;
        return 1;
    }
    uint32_t count = number_of(word->text, ELECTION_WEIGHT_MAX);
    if (count == UINT32_MAX) {
        complain(blt, word, "write here how many voters ranked so, or 0 after the last ballot");
    }
    return count;
}

/* Returns false if the list of ballots does not end. */
static bool read_ballots(struct blt *blt)
{
    struct election_marks marks;
    blt->line_ends = lacks_zeros(*blt);
    while (!election_is_hopeless(blt->election)) {
        struct word word = next_word(blt);
        uint32_t count = read_count(blt, &word);
        if (count == 0) {
            return true;
        }
        if (word.text.size == 0) {
            return false;
        }
        if (count == UINT32_MAX || !read_ranks(blt, word.line, &marks)) {
            skip_line(blt);
            continue;
        }
        struct slice source = slice_of(blt->text.data + word.begin, blt->at - word.begin);
        election_add_ballots(blt->election, &marks, count, source);
    }
    return false;
}

/* --- The names --- */

/* Reads a name: a text in quotes, or else the rest of the line. A quote inside the text is doubled,
 * or has no white space after it. */
static void read_name(struct blt *blt, char name[LIMIT_TITLE_BYTES + 1])
{
    skip_space(blt);
    const uint8_t *data = blt->text.data;
    size_t size = blt->text.size;
    struct buffer text;
    buffer_init(&text, size + 1);
    if (blt->at < size && data[blt->at] == '"') {
        for (blt->at++; blt->at < size; step(blt)) {
            bool quote = data[blt->at] == '"';
            bool doubled = quote && blt->at + 1 < size && data[blt->at + 1] == '"';
            if (quote && !doubled && (blt->at + 1 == size || is_white(data[blt->at + 1]))) {
                blt->at++;
                break;
            }
            blt->at += doubled ? 1 : 0;
            buffer_append(&text, &data[blt->at], 1);
        }
    } else {
        size_t begin = blt->at;
        skip_until(blt, "\n");
        buffer_append(&text, data + begin, blt->at - begin);
    }
    election_copy_text(name, LIMIT_TITLE_BYTES + 1, buffer_slice(&text));
    buffer_close(&text);
}

static void read_names(struct blt *blt)
{
    struct election *election = blt->election;
    for (uint32_t i = 0; i < election->candidate_count; i++) {
        char name[LIMIT_TITLE_BYTES + 1];
        char *known = election->candidates[i].name;
        read_name(blt, name);
        if (known[0] != '\0' && strcmp(known, name) != 0) {
            problems_add(&election->problems, blt->line,
                         "candidate %u is %s here, and %s in the files before this one", i + 1,
                         name, known);
            return;
        }
        memcpy(known, name, sizeof name);
        if (name[0] == '\0') {
            problems_add(&election->problems, blt->line,
                         "the name of candidate %u is missing: write the names after the ballots",
                         i + 1);
            return;
        }
    }
    read_name(blt, election->title);
}

void election_read_blt(struct election *election, struct slice text)
{
    ASSERT(election != NULL);
    election->format = "BLT";
    struct blt blt = {.election = election, .text = text, .line = 1};
    if (read_sizes(&blt) && read_options(&blt) && read_ballots(&blt)) {
        read_names(&blt);
    }
}
