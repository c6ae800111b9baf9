/* Reads the tally sheets of Debian's votes, as dvt-tally of the Debian Vote Engine (devotee) writes
 * them. After some sentences they have:
 *
 *          Option 1---->: Ann
 *        /  Option 2--->: Bob
 *        |/  Option 3-->: None Of The Above
 *        ||/
 *     V: 21-     VOTER
 *
 * A vote has one character for each option: its rank, or - for none. After 9 come A, B and so on.
 * The first sheets have no arrows. Voters may give equal ranks and skip ranks. VOTER is a login and
 * a name, or a hash.
 */
#include "common/base/portable.h"
#include "import/election/formats.h"
#include "import/election/scan.h"

#define OPTIONS_MAX 35u /* options are numbered 1 to 9, then A to Z */

/* For each pair of options, how many voters prefer the first. Unranked options count as last. */
struct pairs {
    uint32_t prefer[OPTIONS_MAX][OPTIONS_MAX];
};

static const struct slice nothing = {0};

/* Returns the number that a character stands for, or 0. */
static uint32_t number_of(uint8_t byte)
{
    uint8_t letter = slice_lower_case(byte);
    if (letter >= 'a' && letter <= 'z') {
        return (uint32_t)(letter - 'a') + 10;
    }
    return byte >= '1' && byte <= '9' ? (uint32_t)(byte - '0') : 0;
}

/* Reads the line of an option. Returns false for any other line. */
static bool is_option(struct slice line, uint32_t *number, struct slice *name)
{
    if (!scan_has_only(scan_until(&line, "O"), "|/ ") || !scan_consume(&line, "Option")) {
        return false;
    }
    struct slice label = scan_until(&line, "-:");
    if (!scan_is_number(label, 1, UINT32_MAX, number)) {
        *number = label.size == 1 ? number_of(label.data[0]) : 0;
    }
    if (*number == 0 || !scan_has_only(scan_until(&line, ":"), "->") || !scan_consume(&line, ":")) {
        return false;
    }
    /* In early sheets, the last line of the ASCII drawing follows the last name. */
    const uint8_t *space = line.size == 0 ? NULL : portable_find_last(line.data, ' ', line.size);
    size_t size = space == NULL ? 0 : (size_t)(space - line.data);
    bool has_drawing = size > 0 && scan_has_only(slice_of(space, line.size - size), " |/");
    *name = slice_of(line.data, has_drawing ? size : line.size);
    return true;
}

static bool is_vote(struct slice line)
{
    return scan_consume(&line, "V:");
}

bool election_is_debian(struct slice start)
{
    struct scan scan = scan_open(NULL, start);
    uint32_t number;
    struct slice name;
    bool has_option = false;
    while (scan_line(&scan)) {
        has_option = has_option || is_option(scan.line, &number, &name);
        if ((has_option && is_vote(scan.line)) ||
            slice_is_text(scan.line, "Tally Sheet for the votes cast.")) {
            return true;
        }
    }
    return false;
}

/* Reads the options, and stops at the first vote. */
static bool read_options(struct scan *scan)
{
    /* The line of each option, with `line` cut down to the option's name. */
    struct scan lines[OPTIONS_MAX];
    uint32_t count = 0;
    while (scan_line(scan) && !is_vote(scan->line)) {
        uint32_t number;
        struct slice name;
        if (scan_contains(scan->line, "DUMMY TALLY SHEET")) {
            return scan_refuse(scan, nothing,
                               "this is the dummy sheet of a vote that is still open, without the "
                               "real ballots: get the sheet again after the vote");
        }
        if (!is_option(scan->line, &number, &name)) {
            continue;
        }
        if (number != count + 1 || count == OPTIONS_MAX) {
            return scan_refuse(scan, scan->line,
                               "number the options in order, from 1 to at most %u", OPTIONS_MAX);
        }
        lines[count] = *scan;
        lines[count++].line = name;
    }
    if (count == 0) {
        return scan_refuse(scan, nothing,
                           "the options are missing before the votes, in lines such as "
                           "\"Option 1-->: Ann\"");
    }
    bool good = scan_candidates(scan, count);
    for (uint32_t i = 0; good && i < count; i++) {
        good = scan_name(&lines[i], i, lines[i].line);
    }
    return good;
}

static void count_pairs(struct pairs *pairs, struct slice ranks)
{
    for (size_t i = 0; i < ranks.size; i++) {
        uint32_t rank = number_of(ranks.data[i]);
        for (size_t j = 0; rank > 0 && j < ranks.size; j++) {
            uint32_t other = number_of(ranks.data[j]);
            pairs->prefer[i][j] += other == 0 || rank < other ? 1 : 0;
        }
    }
}

static bool read_vote(const struct scan *scan, struct election_marks *marks, struct pairs *pairs)
{
    uint32_t count = scan->election->candidate_count;
    struct slice rest = scan->line;
    marks->count = 0;
    if (!scan_consume(&rest, "V:")) {
        return scan_refuse(scan, scan->line,
                           "a vote begins with V: so remove or correct this line");
    }
    struct slice ranks = scan_until(&rest, " \t");
    if (ranks.size != count) {
        return scan_refuse(scan, ranks, "write a rank or - for each of the %u options", count);
    }
    for (uint32_t i = 0; i < count; i++) {
        uint32_t rank = number_of(ranks.data[i]);
        if (ranks.data[i] != '-' && (rank == 0 || (rank > 9 && rank > count))) {
            return scan_refuse(scan, ranks, "option %u has neither a rank nor -", i + 1);
        }
        if (rank > 0 && !scan_mark(scan, marks, rank, i)) {
            return false;
        }
    }
    count_pairs(pairs, ranks);
    return scan_ballots(scan, marks, 1);
}

/* Returns N if the name of an option says that it needs a majority of N:1, or else 0. */
static uint32_t majority_of(const char *name)
{
    const char *ratio = strstr(name, ":1");
    return ratio != NULL && ratio > name && ratio[-1] >= '2' && ratio[-1] <= '9' &&
                   (ratio[2] < '0' || ratio[2] > '9')
               ? (uint32_t)(ratio[-1] - '0')
               : 0;
}

/* Debian drops an option that lacks its majority against the default option, which is the last one
 * (constitution, appendix A). The count here has no such rule, so this function refuses the file,
 * unless another option beats all others and thus wins in any case. */
static void check_majorities(struct election *election, const struct pairs *pairs)
{
    uint32_t last = election->candidate_count - 1;
    bool is_out[OPTIONS_MAX];
    bool fails[OPTIONS_MAX];
    for (uint32_t i = 0; i <= last; i++) {
        uint64_t majority = majority_of(election->candidates[i].name);
        is_out[i] = election_is_without(election, election->candidates[i].name);
        fails[i] = !is_out[i] && i < last && majority > 0 &&
                   pairs->prefer[i][last] < majority * pairs->prefer[last][i];
    }
    for (uint32_t i = 0; i <= last; i++) {
        bool wins = !is_out[i] && !fails[i];
        for (uint32_t j = 0; wins && j <= last; j++) {
            wins = j == i || is_out[j] || pairs->prefer[i][j] > pairs->prefer[j][i];
        }
        if (wins) {
            return;
        }
    }
    for (uint32_t i = 0; i < last; i++) {
        if (fails[i]) {
            problems_add(&election->problems, 0,
                         "option %u lacks the majority that its name requires, with %u against %u "
                         "for the last option, so Debian drops it: write --without \"%s\"",
                         i + 1, pairs->prefer[i][last], pairs->prefer[last][i],
                         election->candidates[i].name);
        }
    }
}

void election_read_debian(struct election *election, struct slice text)
{
    ASSERT(election != NULL);
    struct scan scan = scan_open(election, text);
    struct election_marks marks;
    struct pairs pairs = {0};
    election->format = "tally sheet of Debian";
    election->own_method = TALLY_RANKED;
    election->seats = 1;
    election_remark(election,
                    "Debian also has a quorum and majorities of 3:1, which are not in the "
                    "file, and are not applied");
    bool more = read_options(&scan) && scan.line.size > 0;
    while (more) {
        (void)read_vote(&scan, &marks, &pairs);
        more = !election_has_enough_problems(election) && scan_line(&scan);
    }
    if (election->method == TALLY_RANKED && problems_count(&election->problems) == 0) {
        check_majorities(election, &pairs);
    }
}
