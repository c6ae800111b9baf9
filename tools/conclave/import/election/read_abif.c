/* Reads ABIF, the Aggregated Ballot Information Format, by the grammar abif-v0.31.ebnf and the test
 * files of https://github.com/electorama/abif.
 *
 *     {title: "Chair"}              metadata
 *     =A:[Ann Lee]                  a token for a candidate, and the name
 *     5: A > B = [Cem Ay]           five ballots with a ranking   # a comment
 *     2: A/1, B/5, "Cem Ay"/3       two ballots with ratings, which rank B, Cem Ay, A
 *
 * Lines may have any order, so a first pass reads everything except the ballots.
 */
#include <inttypes.h>

#include "import/election/formats.h"
#include "import/election/scan.h"

#define UNRATED         UINT32_MAX
#define UNDECLARED      UINT32_MAX
#define SIGNATURE_LINES 8u

struct abif {
    struct scan scan;
    json_t *tokens;                   /* maps a token or a name to its candidate's index */
    uint32_t declared, declared_line; /* the number of ballots in the metadata */
    uint64_t counted;
    bool has_order, has_equals; /* some ballot has a ranking; some ballot approves several */
};

/* The candidates of a ballot as it lists them. */
struct choices {
    uint32_t count;
    struct {
        uint32_t candidate, rating;
        uint8_t sign; /* the separator before the candidate: >, = or a comma; 0 for the first */
    } items[ELECTION_MARKS_MAX];
};

static const struct slice nothing = {0};

/* Returns whether only a comment is left of the line. */
static bool at_end(struct slice *rest)
{
    return scan_peek(rest) == '#' || rest->size == 0;
}

/* --- The signature --- */

static bool is_line_of_abif(struct slice line)
{
    uint32_t count;
    if (scan_consume(&line, "{")) {
        return scan_contains(line, ":") && scan_contains(line, "}") && !scan_contains(line, "[{");
    }
    if (scan_consume(&line, "=") || scan_consume(&line, "[")) {
        return scan_contains(line, ":");
    }
    if (!scan_number(&line, UINT32_MAX, &count) ||
        !(scan_consume(&line, ":") || scan_consume(&line, "*"))) {
        return false;
    }
    uint8_t next = scan_peek(&line); /* a digit after the colon suggests a time such as 10:30 */
    return next < '0' || next > '9' || scan_contains(line, ">");
}

/* Checks several lines, because a single line could also be JSON or a title such as "2027:
 * Board". */
bool election_is_abif(struct slice start)
{
    struct scan scan = scan_open(NULL, start);
    uint32_t lines = 0;
    uint32_t fitting = 0;
    bool may_be_json = false;
    for (; lines < SIGNATURE_LINES && scan_line_of_data(&scan); lines++) {
        bool fits = is_line_of_abif(scan.line);
        may_be_json = may_be_json || (lines == 0 && scan.line.data[0] == '{');
        if (may_be_json && lines < 2 && !fits) {
            return false;
        }
        fitting += fits ? 1 : 0;
    }
    return 2 * fitting > lines && !(may_be_json && lines == 1);
}

/* --- Tokens and candidates --- */

static bool is_bare(uint8_t byte)
{
    uint8_t letter = slice_lower_case(byte);
    return (letter >= 'a' && letter <= 'z') || (byte >= '0' && byte <= '9') || byte == '_' ||
           byte == '-' || byte >= 0x80;
}

/* Reads a string with the escapes of JSON. */
static bool read_string(struct slice *rest, char token[LIMIT_TITLE_BYTES + 1])
{
    json_error_t error;
    json_t *string = json_loadb((const char *)rest->data, rest->size,
                                JSON_DECODE_ANY | JSON_DISABLE_EOF_CHECK, &error);
    if (string == NULL) {
        return false;
    }
    election_copy_text(token, LIMIT_TITLE_BYTES + 1, slice_of_text(json_string_value(string)));
    json_decref(string);
    *rest = slice_of(rest->data + error.position, rest->size - (size_t)error.position);
    return true;
}

/* Reads a word, a text in square brackets or a string. Returns false if there is none. */
static bool read_token(struct slice *rest, char token[LIMIT_TITLE_BYTES + 1])
{
    if (scan_peek(rest) == '"') {
        return read_string(rest, token) && token[0] != '\0';
    }
    if (scan_consume(rest, "[")) {
        election_copy_text(token, LIMIT_TITLE_BYTES + 1, scan_until(rest, "]"));
        return scan_consume(rest, "]") && token[0] != '\0';
    }
    size_t size = 0;
    while (size < rest->size && is_bare(rest->data[size])) {
        size++;
    }
    election_copy_text(token, LIMIT_TITLE_BYTES + 1, slice_of(rest->data, size));
    *rest = slice_of(rest->data + size, rest->size - size);
    return token[0] != '\0';
}

/* Maps the token to the candidate with this name. Adds the candidate if necessary. */
static bool add_token(struct abif *abif, const char *token, const char *name, uint32_t *candidate)
{
    struct election *election = abif->scan.election;
    if (strlen(token) > ELECTION_UNCUT_BYTES || strlen(name) > ELECTION_UNCUT_BYTES) {
        return scan_refuse(&abif->scan, slice_of_text(name), "a name can have at most %u bytes",
                           ELECTION_UNCUT_BYTES);
    }
    *candidate = election_candidate(election, slice_of_text(name), true);
    if (*candidate == ELECTION_CANDIDATES_MAX) {
        return scan_refuse(&abif->scan, slice_of_text(name),
                           "a file can have at most %u candidates", ELECTION_CANDIDATES_MAX);
    }
    if (strcmp(election->candidates[*candidate].name, name) != 0) {
        return scan_refuse(&abif->scan, slice_of_text(name),
                           "this differs from %s only by case: spell one candidate in one way, and "
                           "give two candidates different names",
                           election->candidates[*candidate].name);
    }
    return json_object_set_new(abif->tokens, token, json_integer(*candidate)) == 0 ||
           scan_refuse(&abif->scan, nothing, "out of memory");
}

static bool is_declared(const struct abif *abif, const char *name)
{
    const char *token;
    const json_t *candidate;
    json_object_foreach(abif->tokens, token, candidate)
    {
        if (strcmp(abif->scan.election->candidates[json_integer_value(candidate)].name, name) ==
            0) {
            return true;
        }
    }
    return false;
}

static bool read_candidate(struct abif *abif, struct slice rest)
{
    const struct scan *scan = &abif->scan;
    char token[LIMIT_TITLE_BYTES + 1];
    char name[LIMIT_TITLE_BYTES + 1];
    uint32_t candidate;
    if (!read_token(&rest, token) || !scan_consume(&rest, ":") || !read_token(&rest, name) ||
        !at_end(&rest)) {
        return scan_refuse(scan, scan->line, "declare a candidate as =TOKEN:[NAME]");
    }
    if (json_object_get(abif->tokens, token) != NULL || is_declared(abif, name)) {
        return scan_refuse(scan, scan->line, "an earlier line declares this token or this name");
    }
    return add_token(abif, token, name, &candidate);
}

/* Reads the title and the number of ballots. Other metadata does not change the count. */
static bool read_metadata(struct abif *abif, struct slice rest)
{
    const struct scan *scan = &abif->scan;
    char key[LIMIT_TITLE_BYTES + 1] = "";
    if (!scan_consume(&rest, "}") &&
        (!read_token(&rest, key) || !scan_consume(&rest, ":") || !scan_contains(rest, "}"))) {
        return scan_refuse(scan, scan->line,
                           "write metadata as {KEY: VALUE}" ELECTION_OTHER_FORMAT);
    }
    if (strcmp(key, "title") == 0 && !read_token(&rest, scan->election->title)) {
        scan->election->title[0] = '\0';
    }
    if (strcmp(key, "ballotcount") == 0) {
        abif->declared_line = scan->number;
        return (read_token(&rest, key) &&
                scan_is_number(slice_of_text(key), 0, UNDECLARED - 1, &abif->declared)) ||
               scan_refuse(scan, scan->line, "write the number of ballots here");
    }
    return true;
}

/* --- Ballots --- */

static bool read_choices(struct abif *abif, struct slice rest, struct choices *choices)
{
    const struct scan *scan = &abif->scan;
    for (choices->count = 0; !at_end(&rest); choices->count++) {
        char token[LIMIT_TITLE_BYTES + 1];
        struct slice here = rest;
        uint8_t sign = choices->count == 0 ? 0 : scan_peek(&rest);
        uint32_t rating = UNRATED;
        if (choices->count > 0 && !scan_consume(&rest, ">") && !scan_consume(&rest, "=") &&
            !scan_consume(&rest, ",")) {
            return scan_refuse(scan, here,
                               "write >, = or a comma between candidates, and a name with other "
                               "signs or spaces in [square brackets]");
        }
        if (!read_token(&rest, token)) {
            return scan_refuse(scan, here, "a candidate is missing, or its bracket or quote");
        }
        if (scan_consume(&rest, "/") &&
            (!scan_number(&rest, UNRATED - 1, &rating) || scan_peek(&rest) == '.')) {
            return scan_refuse(scan, here, "write the rating after / as a whole number");
        }
        if (choices->count == ELECTION_MARKS_MAX) {
            return scan_refuse(scan, scan->line, "a ballot can have at most %u marks",
                               ELECTION_MARKS_MAX);
        }
        const json_t *known = json_object_get(abif->tokens, token);
        uint32_t candidate = (uint32_t)json_integer_value(known);
        if (known == NULL && !add_token(abif, token, token, &candidate)) {
            return false;
        }
        choices->items[choices->count].candidate = candidate;
        choices->items[choices->count].rating = rating;
        choices->items[choices->count].sign = sign;
    }
    return true;
}

/* Ranks by the signs > and =. Ratings must agree with them. */
static bool rank_by_signs(const struct scan *scan, const struct choices *choices,
                          struct election_marks *marks)
{
    uint32_t rank = 1;
    uint32_t last = UNRATED; /* the last rating so far, and its rank */
    uint32_t last_rank = 0;
    for (uint32_t i = 0; i < choices->count; i++) {
        uint32_t rating = choices->items[i].rating;
        rank += choices->items[i].sign == '>' ? 1 : 0;
        if (rating != UNRATED && (rank == last_rank ? rating != last : rating > last)) {
            return scan_refuse(scan, scan->line, "the ratings contradict the signs > and =");
        }
        last = rating == UNRATED ? last : rating;
        last_rank = rating == UNRATED ? last_rank : rank;
        if (!scan_mark(scan, marks, rank, choices->items[i].candidate)) {
            return false;
        }
    }
    return true;
}

/* Ranks a list with commas by its ratings. A candidate without a rating is not ranked. */
static bool rank_by_ratings(const struct scan *scan, const struct choices *choices,
                            struct election_marks *marks)
{
    uint32_t above = UNRATED;
    for (uint32_t rank = 1;; rank++) {
        uint32_t best = UNRATED;
        for (uint32_t i = 0; i < choices->count; i++) {
            uint32_t rating = choices->items[i].rating;
            best = rating < above && (best == UNRATED || rating > best) ? rating : best;
        }
        if (best == UNRATED) {
            return rank > 1 || scan_refuse(scan, scan->line,
                                           "commas without ratings give no order: write > between "
                                           "ranks, and = between equals");
        }
        for (uint32_t i = 0; i < choices->count; i++) {
            if (choices->items[i].rating == best &&
                !scan_mark(scan, marks, rank, choices->items[i].candidate)) {
                return false;
            }
        }
        above = best;
    }
}

/* Removes the marks of candidates with the rating 0. */
static void keep_approved(const struct choices *choices, struct election_marks *marks)
{
    bool is_zero[ELECTION_CANDIDATES_MAX] = {false};
    uint32_t count = 0;
    for (uint32_t i = 0; i < choices->count; i++) {
        is_zero[choices->items[i].candidate] = choices->items[i].rating == 0;
    }
    for (uint32_t i = 0; i < marks->count; i++) {
        if (!is_zero[marks->items[i].candidate]) {
            marks->items[count++] = marks->items[i];
        }
    }
    marks->count = count;
}

static bool add_ballot(struct abif *abif, const struct choices *choices, uint32_t weight)
{
    const struct scan *scan = &abif->scan;
    struct election_marks marks;
    uint32_t commas = 0;
    uint32_t approved = 0;
    bool has_scores = false;
    marks.count = 0;
    for (uint32_t i = 0; i < choices->count; i++) {
        uint32_t rating = choices->items[i].rating;
        commas += choices->items[i].sign == ',' ? 1 : 0;
        approved += rating != 0 ? 1 : 0;
        has_scores = has_scores || (rating != UNRATED && rating > 1);
        abif->has_order = abif->has_order || (choices->items[i].sign == '>' && rating != 0);
    }
    abif->has_order = abif->has_order || has_scores;
    abif->has_equals = abif->has_equals || approved > 1;
    if (commas > 0 && commas < choices->count - 1) {
        return scan_refuse(scan, scan->line, "write either commas or the signs > and =");
    }
    if (!(commas > 0 ? rank_by_ratings : rank_by_signs)(scan, choices, &marks)) {
        return false;
    }
    if (scan->election->method == TALLY_APPROVAL) {
        if (has_scores) {
            return scan_refuse(scan, scan->line,
                               "only the ratings 0 and 1 say whom a ballot approves: count these "
                               "as ranks with --method ranked");
        }
        keep_approved(choices, &marks);
    }
    abif->counted += weight;
    return scan_ballots(scan, &marks, weight);
}

static bool read_ballot(struct abif *abif)
{
    const struct scan *scan = &abif->scan;
    struct slice rest = scan->line;
    struct choices choices;
    uint32_t weight;
    if (scan_peek(&rest) == '[') {
        return scan_refuse(scan, rest, "declare a candidate as =TOKEN:[NAME]");
    }
    if (!scan_number(&rest, ELECTION_WEIGHT_MAX, &weight) || !scan_consume(&rest, ":")) {
        return scan_refuse(scan, scan->line,
                           "write how many voters voted so, a colon and the candidates, such as "
                           "5:A>B, or # before a comment");
    }
    return read_choices(abif, rest, &choices) && add_ballot(abif, &choices, weight);
}

/* --- The file --- */

/* Reads the lines with ballots if `ballots` is set, else all other lines. Returns false after
 * adding a problem. */
static bool read_lines(struct abif *abif, struct scan start, bool ballots)
{
    bool good = true;
    abif->scan = start;
    while (!election_has_enough_problems(start.election) && scan_line_of_data(&abif->scan)) {
        struct slice rest = abif->scan.line;
        if (scan_consume(&rest, "{")) {
            good = (ballots || read_metadata(abif, rest)) && good;
        } else if (scan_consume(&rest, "=")) {
            good = (ballots || read_candidate(abif, rest)) && good;
        } else {
            good = (!ballots || read_ballot(abif)) && good;
        }
    }
    return good && !election_has_enough_problems(start.election);
}

static void check_ballots(const struct abif *abif)
{
    struct election *election = abif->scan.election;
    if (abif->declared != UNDECLARED && abif->declared != abif->counted) {
        problems_add(&election->problems, abif->declared_line,
                     "the file declares %u ballots, but has %" PRIu64
                     ": is it complete? If so, correct this number",
                     abif->declared, abif->counted);
    } else if (election->method == TALLY_STV && abif->has_equals && !abif->has_order) {
        problems_add(&election->problems, 0,
                     "the ballots approve candidates and rank none: count them with --method "
                     "approval");
    }
}

void election_read_abif(struct election *election, struct slice text)
{
    ASSERT(election != NULL);
    struct abif abif = {.tokens = json_object(), .declared = UNDECLARED};
    election->format = "ABIF";
    if (read_lines(&abif, scan_open(election, text), false)) {
        uint32_t declared = election->candidate_count;
        if (read_lines(&abif, scan_open(election, text), true)) {
            check_ballots(&abif);
        }
        election->is_unlisted = election->is_unlisted || election->candidate_count > declared;
    }
    json_decref(abif.tokens);
}
