/* Reads BLT, the format of most programs that count single transferable votes: B. A. Wichmann, I.
 * D. Hill and D. R. Woodall, "Algorithm 123", The Computer Journal 30 (1987).
 *
 *     4 2            candidates, seats
 *     -2             candidates who have withdrawn
 *     3 1 3 4 0      three ballots: first candidate 1, then 3, then 4
 *     2 4 1=3 0      equal ranks
 *     0              the end of the ballots
 *     "Adam"         the names of the candidates (read_blt_names.c)
 *     ...
 *     "Title"
 *
 * Later programs (OpenSTV, OpaVote, Droop, OpenTally) add comments, `-` for an empty rank, ids of
 * ballots in brackets, options in square brackets, and leave out the 0 at the end of a line. Two of
 * these additions have two readings:
 *
 *                    OpenSTV (BltBallotLoader.py)       Droop (profile.py)
 *     (id) 1 2 0     a weight, always 1, then ranks     only ranks
 *     a line end     ends the ballot                    is a space
 *
 * So the ballots are first surveyed, to see whether only one reading fits all of them.
 */
#include "import/election/blt.h"
#include "import/election/formats.h"

#define NO_CANDIDATE UINT32_MAX

struct blt {
    struct blt_place place;
    bool line_ends;      /* the end of a line also ends a ballot */
    bool ids_weighted;   /* a weight follows the id of a ballot */
    uint32_t nick_count; /* number of short names for candidates, from Droop's option `nick` */
    struct slice nicks[ELECTION_CANDIDATES_MAX];
};

/* Evidence for each dialect, from a first pass over the ballots. A field that describes a line
 * holds the number of the first such line, or 0. */
struct survey {
    uint32_t with_zero, without_zero; /* a line that ends with 0, and a line that does not */
    uint32_t with_id;
    uint32_t shared;                     /* a line with several ballots */
    uint32_t beginning_lines, following; /* ballots that begin a line, and other ballots */
    bool all_begin_with_one;             /* the number after each id is 1 */
    uint32_t not_ranks; /* a line whose first number after the id is no first preference */
};

static const struct slice nothing = {0};

/* --- Words --- */

static bool next_line(struct blt_place *place)
{
    bool more = scan_line(&place->scan);
    place->rest = place->scan.line;
    while (place->is_padded && place->rest.size > 0 &&
           place->rest.data[place->rest.size - 1] == ',') {
        place->rest.size--;
    }
    return more;
}

/* Skips spaces and comments. Returns false at the end of the line, unless `any_line` is set. */
static bool skip(struct blt_place *place, bool any_line)
{
    struct slice *rest = &place->rest;
    for (;;) {
        uint8_t next = scan_peek(rest);
        if (next == '/' && scan_consume(rest, "/*")) {
            while (!scan_consume(rest, "*/")) {
                (void)scan_consume(rest, "*");
                (void)scan_until(rest, "*");
                if (rest->size == 0 && !next_line(place)) {
                    return false;
                }
            }
        } else if (rest->size > 0 && next != '#' && !(next == '/' && scan_consume(rest, "//"))) {
            return true;
        } else {
            *rest = nothing;
            if (!any_line || !next_line(place)) {
                return false;
            }
        }
    }
}

bool blt_skip(struct blt_place *place)
{
    return skip(place, true);
}

bool blt_is_form(const struct election *election, const char *form)
{
    return election->form != NULL && strcmp(election->form, form) == 0;
}

/* Returns the next word. It is empty at the end of the file, and without `any_line` also at the end
 * of the line. */
static struct slice next_word(struct blt_place *place, bool any_line)
{
    return skip(place, any_line) ? scan_until(&place->rest, " \t#") : nothing;
}

static bool refuse(const struct blt *blt, struct slice word, const char *what)
{
    return scan_refuse(&blt->place.scan, word, "%s%s", word.size == 0 ? "the file ends here: " : "",
                       what);
}

static struct blt_place first_place(struct election *election, struct slice text)
{
    struct blt_place place = {.scan = scan_open(election, text)};
    struct scan first = place.scan;
    place.is_padded = scan_line_of_data(&first) && first.line.data[first.line.size - 1] == ',';
    return place;
}

bool election_is_blt(struct slice start)
{
    struct blt_place place = first_place(NULL, start);
    uint32_t number;
    if (!scan_is_number(next_word(&place, true), 0, UINT32_MAX, &number) ||
        !scan_is_number(next_word(&place, true), 0, UINT32_MAX, &number)) {
        return false;
    }
    /* If more numbers follow after a tab, this is the first row of a table. */
    return place.rest.size == 0 || place.rest.data[0] != '\t' || !skip(&place, false);
}

/* --- Before the ballots --- */

static bool read_sizes(struct blt *blt)
{
    uint32_t count;
    struct slice word = next_word(&blt->place, true);
    if (!scan_is_number(word, 1, ELECTION_CANDIDATES_MAX, &count)) {
        return refuse(blt, word,
                      "write the number of candidates here, at most 1,000" ELECTION_OTHER_FORMAT);
    }
    word = next_word(&blt->place, true);
    if (!scan_is_number(word, 1, ELECTION_CANDIDATES_MAX, &blt->place.scan.election->seats)) {
        return refuse(blt, word, "write the number of seats here" ELECTION_OTHER_FORMAT);
    }
    return scan_candidates(&blt->place.scan, count);
}

/* Returns the candidate with this number or short name, counted from 0, or NO_CANDIDATE. */
static uint32_t candidate_of(const struct blt *blt, struct slice word)
{
    uint32_t number;
    if (scan_is_number(word, 1, blt->place.scan.election->candidate_count, &number)) {
        return number - 1;
    }
    for (uint32_t i = 0; i < blt->nick_count; i++) {
        if (slice_equal(blt->nicks[i], word)) {
            return i;
        }
    }
    return NO_CANDIDATE;
}

static bool withdraw(struct blt *blt, struct slice word)
{
    uint32_t candidate = candidate_of(blt, word);
    if (candidate == NO_CANDIDATE) {
        return scan_refuse(&blt->place.scan, word, "there is no such candidate to withdraw");
    }
    blt->place.scan.election->candidates[candidate].withdrawn = true;
    return true;
}

static bool add_nick(struct blt *blt, struct slice word)
{
    if (blt->nick_count == blt->place.scan.election->candidate_count ||
        scan_has_only(word, "0123456789") || candidate_of(blt, word) != NO_CANDIDATE) {
        return refuse(blt, word, "give each candidate one short name of its own, and no number");
    }
    blt->nicks[blt->nick_count++] = word;
    return true;
}

/* Reads an option of Droop after its bracket. Only `withdrawn` and `nick` matter here. */
static bool read_option(struct blt *blt)
{
    struct blt_place *place = &blt->place;
    struct slice name = scan_until(&place->rest, " \t]");
    while (blt_skip(place)) {
        if (scan_consume(&place->rest, "]")) {
            return true;
        }
        struct slice word = scan_until(&place->rest, " \t]");
        if ((slice_is_text(name, "withdrawn") && !withdraw(blt, word)) ||
            (slice_is_text(name, "nick") && !add_nick(blt, word))) {
            return false;
        }
    }
    return refuse(blt, nothing, "end the option with ]");
}

static bool read_options(struct blt *blt)
{
    bool good = true;
    while (good && blt_skip(&blt->place)) {
        if (scan_consume(&blt->place.rest, "-")) {
            good = withdraw(blt, scan_until(&blt->place.rest, " \t#"));
        } else if (scan_consume(&blt->place.rest, "[")) {
            good = read_option(blt);
        } else {
            break;
        }
    }
    return good;
}

/* --- The reading of the ballots --- */

/* Skips the id of a ballot. Returns false if there is none, or if its bracket is not closed. */
static bool skip_id(struct blt_place *place)
{
    if (!blt_skip(place) || scan_peek(&place->rest) != '(' || !scan_contains(place->rest, ")")) {
        return false;
    }
    (void)scan_until(&place->rest, ")");
    return scan_consume(&place->rest, ")");
}

static bool has_rank(struct slice ranks, struct slice candidate)
{
    do {
        if (slice_equal(scan_until(&ranks, "="), candidate)) {
            return true;
        }
    } while (scan_consume(&ranks, "="));
    return false;
}

static void note_line(uint32_t *first, const struct blt_place *place)
{
    *first = *first == 0 ? place->scan.number : *first;
}

static struct survey survey_ballots(const struct blt *blt, bool line_ends)
{
    struct survey survey = {.all_begin_with_one = true};
    struct blt_place place = blt->place;
    for (bool is_first = true;; is_first = false) {
        bool follows = !is_first && skip(&place, false);
        bool has_id = skip_id(&place);
        struct slice first = next_word(&place, !has_id || !line_ends);
        uint32_t count;
        if (!has_id && !scan_is_number(first, 1, UINT32_MAX, &count)) {
            return survey;
        }
        bool is_rank = candidate_of(blt, first) != NO_CANDIDATE ||
                       !scan_is_number(first, 1, UINT32_MAX, &count);
        struct slice word = first;
        while (word.size > 0 && !slice_is_text(word, "0")) {
            word = next_word(&place, !line_ends);
            is_rank = is_rank && !(has_id && first.data[0] != '-' && has_rank(word, first));
        }
        *(follows ? &survey.following : &survey.beginning_lines) += 1;
        if (follows) {
            note_line(&survey.shared, &place);
        }
        note_line(word.size > 0 ? &survey.with_zero : &survey.without_zero, &place);
        if (has_id) {
            note_line(&survey.with_id, &place);
            survey.all_begin_with_one = survey.all_begin_with_one && slice_is_text(first, "1");
        }
        if (has_id && !is_rank) {
            note_line(&survey.not_ranks, &place);
        }
    }
}

/* Sets line_ends and ids_weighted. Returns false after adding a problem. */
static bool choose_reading(struct blt *blt)
{
    struct election *election = blt->place.scan.election;
    bool openstv = blt_is_form(election, ELECTION_FORM_OPENSTV);
    bool droop = blt_is_form(election, ELECTION_FORM_DROOP);
    struct survey survey = survey_ballots(blt, !droop);
    blt->line_ends = !droop;
    blt->ids_weighted = openstv || (!droop && survey.all_begin_with_one);
    if (survey.with_id > 0) {
        election->format = blt->ids_weighted ? "BLT, with an id and a weight before each ballot"
                                             : "BLT, with an id and no weight before each ballot";
    }
    if (!droop && survey.shared > 0 && (openstv || 2 * survey.following < survey.beginning_lines)) {
        problems_add(&election->problems, survey.shared,
                     "this line goes on after a 0, and most lines have one ballot: write - for an "
                     "empty rank, or --format " ELECTION_FORM_DROOP
                     " if another ballot begins there");
        return false;
    }
    if (openstv || droop) {
        return true;
    }
    if (survey.with_zero > 0 && survey.without_zero > 0) {
        problems_add(&election->problems, survey.without_zero,
                     "this ballot has no 0 at its end, as line %u has: add the 0, or write "
                     "--format " ELECTION_FORM_OPENSTV " if each line is a ballot, or "
                     "--format " ELECTION_FORM_DROOP " if a ballot goes on in the next line",
                     survey.with_zero);
        return false;
    }
    /* OpenSTV requires the weight 1, and Droop forbids a candidate twice on a ballot. */
    if (survey.with_id > 0 && survey.all_begin_with_one == (survey.not_ranks == 0)) {
        problems_add(&election->problems, survey.not_ranks > 0 ? survey.not_ranks : survey.with_id,
                     "the number after the id of a ballot has two readings: write "
                     "--format " ELECTION_FORM_OPENSTV " if it is a weight (OpenSTV, OpaVote), or "
                     "--format " ELECTION_FORM_DROOP " if it is the first preference (Droop)");
        return false;
    }
    return true;
}

/* --- The ballots --- */

/* Reads one rank of a ballot: a candidate, such as "3", or several equal ones, such as "1=4". */
static bool read_rank(struct blt *blt, struct slice word, uint32_t rank,
                      struct election_marks *marks)
{
    struct slice rest = word;
    do {
        uint32_t candidate = candidate_of(blt, scan_until(&rest, "="));
        if (candidate == NO_CANDIDATE) {
            return refuse(blt, word, "not the number of a candidate");
        }
        if (!scan_mark(&blt->place.scan, marks, rank, candidate)) {
            return false;
        }
    } while (scan_consume(&rest, "="));
    return true;
}

/* Reads the ranks of a ballot, and extends `source` to its last word. */
static bool read_ranks(struct blt *blt, struct election_marks *marks, struct slice *source)
{
    marks->count = 0;
    for (uint32_t rank = 1;; rank++) {
        struct slice word = next_word(&blt->place, !blt->line_ends);
        if (word.size == 0) {
            return blt->line_ends ||
                   refuse(blt, word, "end the last ballot and the list of ballots with 0");
        }
        source->size = (size_t)(word.data + word.size - source->data);
        if (slice_is_text(word, "0")) {
            return true;
        }
        if (!slice_is_text(word, "-") && !read_rank(blt, word, rank, marks)) {
            return false;
        }
    }
}

/* Reads the number of equal ballots. The number 0 ends the list. */
static bool read_count(struct blt *blt, uint32_t *count)
{
    bool has_id = skip_id(&blt->place);
    if (has_id && !blt->ids_weighted) {
        *count = 1;
        return true;
    }
    struct slice word = next_word(&blt->place, !has_id);
    if (has_id) {
        return scan_is_number(word, 1, ELECTION_WEIGHT_MAX, count) ||
               refuse(blt, blt->place.scan.line, "write the weight of the ballot after its id");
    }
    if (scan_peek(&word) == '(') {
        return refuse(blt, word, "close the id of the ballot with )");
    }
    return scan_is_number(word, 0, ELECTION_WEIGHT_MAX, count) ||
           refuse(blt, word, "write here how many voters ranked so, or 0 after the last ballot");
}

/* Reads all ballots. Returns false if the 0 that ends the list is not reached. */
static bool read_ballots(struct blt *blt)
{
    struct election *election = blt->place.scan.election;
    struct election_marks marks;
    while (!election_has_enough_problems(election)) {
        if (!blt_skip(&blt->place)) {
            return refuse(blt, nothing, "write 0 after the last ballot, and then the names");
        }
        struct slice source = blt->place.rest;
        uint32_t count = 0;
        bool good = read_count(blt, &count);
        if (good && count == 0) {
            return true;
        }
        if (good && read_ranks(blt, &marks, &source)) {
            election_add_ballots(election, &marks, count, source);
        } else if (blt->place.scan.line.size == 0) {
            return false;
        } else {
            blt->place.rest = nothing;
        }
    }
    return false;
}

void election_read_blt(struct election *election, struct slice text)
{
    ASSERT(election != NULL);
    election->format = "BLT";
    election->own_method = TALLY_STV;
    struct blt blt = {.place = first_place(election, text)};
    if (read_sizes(&blt) && read_options(&blt) && choose_reading(&blt) && read_ballots(&blt)) {
        blt_read_names(blt.place, text);
    }
}
