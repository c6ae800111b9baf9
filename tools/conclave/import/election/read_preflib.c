/* Reads the orders (.soc, .soi, .toc, .toi) and categories (.cat) of PrefLib, as in
 * FORMAT_SPECIFICATION.md of https://github.com/PrefLib/PrefLib-Data, and as before 2022:
 *
 *     # DATA TYPE: toi                 3                 alternatives
 *     # NUMBER ALTERNATIVES: 3         1,Ann
 *     # NUMBER VOTERS: 7               2,Bob
 *     # ALTERNATIVE NAME 1: Ann        3,Cem
 *     ...                              7,7,2             voters, sum of the counts, lines
 *     5: 3,{1,2}                       5,3,{1,2}         five ballots: Cem, then Ann and Bob
 *     2: 1                             2,1
 *
 * Some published files number their alternatives from 0.
 */
#include <inttypes.h>

#include "import/election/csv_options.h"
#include "import/election/formats.h"
#include "import/election/scan.h"

#define UNDECLARED     UINT32_MAX
#define CATEGORIES_MAX 256u

struct preflib {
    struct scan scan;
    const char *separator;                     /* between the count and the order */
    uint32_t first;                            /* the number of the first alternative: 0 or 1 */
    uint32_t alternatives, voters, categories; /* as the header declares them */
    uint32_t voters_line;
    bool has_categories;
    uint64_t counted;
    /* The alternatives' names, indexed by their numbers. */
    struct slice names[ELECTION_CANDIDATES_MAX + 1];
    struct slice category_names[CATEGORIES_MAX];
    bool approves[CATEGORIES_MAX]; /* which categories count as approval */
};

static const struct slice nothing = {0};

/* --- The signature --- */

/* Returns whether the line begins the list of names in the old form: "1,Ann". */
static bool is_first_name(struct slice line)
{
    uint32_t number;
    return scan_number(&line, 1, &number) && scan_consume(&line, ",");
}

/* Returns whether the file begins like an old graph: "NODES,EDGES", then "1,NAME". */
static bool is_old_graph(struct scan scan)
{
    uint32_t number;
    struct slice rest = scan.line;
    return scan_number(&rest, UINT32_MAX, &number) && scan_consume(&rest, ",") &&
           scan_is_number(rest, 0, UINT32_MAX, &number) && scan_line(&scan) &&
           is_first_name(scan.line) && !scan_has_only(scan.line, "0123456789, ");
}

bool election_is_preflib(struct slice start)
{
    struct scan scan = scan_open(NULL, start);
    uint32_t number;
    while (scan_line(&scan) && scan.line.data[0] == '#') {
        struct slice rest = scan.line;
        if (scan_alternative(scan.line, &number, &rest) ||
            (scan_consume(&rest, "#") && scan_consume(&rest, "NUMBER ALTERNATIVES:"))) {
            return true;
        }
    }
    struct slice rest = scan.line;
    if (is_old_graph(scan)) {
        return true;
    }
    if (!scan_number(&rest, UINT32_MAX, &number)) {
        return false;
    }
    if (scan_consume(&rest, ":")) { /* an order without its header must not be read as CSV */
        return rest.size > 0 && scan_has_only(rest, "0123456789,{} ");
    }
    return scan_has_only(rest, ",") && scan_line(&scan) && is_first_name(scan.line);
}

/* --- The kind of data --- */

/* Refuses the kinds of PrefLib's files that have no ballots. Returns true for any other word. */
static bool check_kind(const struct scan *scan, struct slice kind)
{
    static const struct {
        const char *name, *contents;
    } kinds[] = {{"wmd", "a weighted matching graph"},
                 {"tog", "a tournament graph"},
                 {"mjg", "a majority graph"},
                 {"wmg", "a weighted majority graph"},
                 {"pwg", "a pairwise graph"}};
    for (size_t i = 0; i < sizeof kinds / sizeof kinds[0]; i++) {
        struct slice rest = kind;
        if (scan_consume(&rest, kinds[i].name) && rest.size == 0) {
            return scan_refuse(scan, nothing,
                               "PrefLib's kind %s is %s and has no ballots: use a file of the kind "
                               "soc, soi, toc, toi or cat",
                               kinds[i].name, kinds[i].contents);
        }
    }
    return true;
}

static bool read_data_type(struct preflib *preflib, struct slice kind)
{
    static const char *const names[] = {"soc", "soi", "toc", "toi", "cat"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        struct slice rest = kind;
        if (scan_consume(&rest, names[i]) && rest.size == 0) {
            preflib->has_categories = preflib->has_categories || strcmp(names[i], "cat") == 0;
            return true;
        }
    }
    return check_kind(&preflib->scan, kind) &&
           scan_refuse(&preflib->scan, kind,
                       "PrefLib's kinds with ballots are soc, soi, toc, toi and cat");
}

/* --- Categories --- */

/* Returns what a category means: by --map, or else by its name. */
static enum csv_cell_kind meaning_of(struct csv_options *options, struct slice name)
{
    char key[CSV_NAME_BYTES];
    csv_key(key, name);
    for (size_t i = 0; options != NULL && i < options->answer_count; i++) {
        if (strcmp(options->answers[i].key, key) == 0) {
            options->answers[i].is_found = true;
            return options->answers[i].meaning.kind;
        }
    }
    return csv_cell_read(name).kind;
}

/* Finds the categories that approve, and reports them. They are in order from the best to the
 * worst, so of two categories the first approves, unless its name says otherwise. */
static bool choose_approving(struct preflib *preflib)
{
    struct election *election = preflib->scan.election;
    for (uint32_t i = 0; i < preflib->categories; i++) {
        const char *name =
            preflib->category_names[i].size > 0
                ? election_text(election, LIMIT_TITLE_BYTES + 1, preflib->category_names[i])
                : scope_format(&election->scope, "category %u", i + 1);
        enum csv_cell_kind kind = meaning_of(election->table, slice_of_text(name));
        bool is_clear = kind == CSV_YES || kind == CSV_NO || kind == CSV_EMPTY;
        if (!is_clear && preflib->categories > 2) {
            return scan_refuse(&preflib->scan, nothing,
                               "say whether a category approves: --map \"%s=yes\" or --map "
                               "\"%s=no\". Or count the categories as ranks with --method ranked",
                               name, name);
        }
        preflib->approves[i] = is_clear ? kind == CSV_YES : i == 0;
        election_remark(election, "\"%s\" %s", name,
                        preflib->approves[i] ? "approves" : "does not approve");
    }
    return true;
}

/* Checks the categories against the method of counting, and decides how to read them. */
static bool check_categories(struct preflib *preflib)
{
    enum tally_method method = preflib->scan.election->method;
    if (preflib->categories == 0 || preflib->categories > CATEGORIES_MAX) {
        return scan_refuse(&preflib->scan, nothing,
                           "add a line \"# NUMBER CATEGORIES: N\", with N from 1 to %u",
                           CATEGORIES_MAX);
    }
    if (method == TALLY_STV) {
        return scan_refuse(&preflib->scan, nothing,
                           "the ballots sort the candidates into categories, which are no strict "
                           "ranking: choose --method approval or --method ranked");
    }
    return method != TALLY_APPROVAL || choose_approving(preflib);
}

/* --- The header --- */

static bool add_name(struct preflib *preflib, uint32_t number, struct slice name)
{
    if (number > ELECTION_CANDIDATES_MAX) {
        return scan_refuse(&preflib->scan, preflib->scan.line,
                           "a file can have at most %u candidates", ELECTION_CANDIDATES_MAX);
    }
    if (preflib->names[number].size > 0) {
        return scan_refuse(&preflib->scan, preflib->scan.line, "alternative %u has a name already",
                           number);
    }
    bool is_quoted = name.size > 2 && name.data[0] == '"' &&
                     memchr(name.data + 1, '"', name.size - 1) == name.data + name.size - 1;
    preflib->names[number] = is_quoted ? slice_of(name.data + 1, name.size - 2) : name;
    preflib->first = number == 0 ? 0 : preflib->first;
    return true;
}

static bool parse_declared(const struct scan *scan, struct slice text, uint32_t *number)
{
    return scan_is_number(text, 0, UNDECLARED - 1, number) ||
           scan_refuse(scan, scan->line, "write a whole number after the colon");
}

static bool read_comment(struct preflib *preflib)
{
    const struct scan *scan = &preflib->scan;
    struct slice rest = scan->line;
    uint32_t number;
    if (scan_alternative(scan->line, &number, &rest)) {
        return add_name(preflib, number, rest);
    }
    (void)scan_consume(&rest, "#");
    if (scan_consume(&rest, "TITLE:")) {
        election_copy_text(scan->election->title, sizeof scan->election->title, rest);
    } else if (scan_consume(&rest, "DATA TYPE:")) {
        return read_data_type(preflib, list_trim(rest));
    } else if (scan_consume(&rest, "NUMBER EDGES:")) {
        return check_kind(scan, slice_of_text("wmd"));
    } else if (scan_consume(&rest, "NUMBER ALTERNATIVES:")) {
        return parse_declared(scan, rest, &preflib->alternatives) &&
               scan_candidates(scan, preflib->alternatives);
    } else if (scan_consume(&rest, "NUMBER VOTERS:")) {
        preflib->voters_line = scan->number;
        return parse_declared(scan, rest, &preflib->voters);
    } else if (scan_consume(&rest, "NUMBER CATEGORIES:")) {
        preflib->has_categories = true;
        return parse_declared(scan, rest, &preflib->categories);
    } else if (scan_consume(&rest, "CATEGORY NAME") &&
               scan_number(&rest, CATEGORIES_MAX, &number) && number > 0 &&
               scan_consume(&rest, ":")) {
        preflib->category_names[number - 1] = list_trim(rest);
    }
    return true;
}

/* Reads the comments from the current line on, and stops at the last one. */
static bool read_header(struct preflib *preflib)
{
    struct scan next = preflib->scan;
    preflib->separator = ":";
    do {
        preflib->scan = next;
        if (!read_comment(preflib)) {
            return false;
        }
    } while (scan_line(&next) && next.line.data[0] == '#');
    return preflib->alternatives != UNDECLARED ||
           scan_refuse(&preflib->scan, nothing,
                       "the line \"# NUMBER ALTERNATIVES: N\" is missing" ELECTION_OTHER_FORMAT);
}

/* Removes the commas with which a spreadsheet fills a short line. */
static struct slice unpadded(struct slice line)
{
    while (line.size > 0 && line.data[line.size - 1] == ',') {
        line.size--;
    }
    return line;
}

static bool read_old_sizes(struct preflib *preflib)
{
    struct scan *scan = &preflib->scan;
    struct slice rest = scan_line(scan) ? unpadded(scan->line) : nothing;
    uint32_t sum;
    uint32_t lines;
    preflib->voters_line = scan->number;
    if (!scan_number(&rest, UNDECLARED - 1, &preflib->voters) || !scan_consume(&rest, ",") ||
        !scan_number(&rest, UINT32_MAX, &sum) || !scan_consume(&rest, ",") ||
        !scan_is_number(rest, 0, UINT32_MAX, &lines)) {
        return scan_refuse(scan, scan->line,
                           "after the names, write the numbers of voters, of ballots and of "
                           "different ballots, such as 7,7,2");
    }
    return sum == preflib->voters ||
           scan_refuse(scan, scan->line,
                       "%u voters, but counts that add up to %u: this is a graph of pairs (tog, "
                       "mjg, wmg or pwg), or one of the numbers is wrong",
                       preflib->voters, sum);
}

/* Reads the header of the old form from the current line on. */
static bool read_old_header(struct preflib *preflib)
{
    struct scan *scan = &preflib->scan;
    /* A graph in the old form looks like orders of two alternatives. Only the extension of the file
     * tells them apart. */
    const char *dot = strrchr(scan->election->problems.file, '.');
    preflib->separator = ",";
    if (!check_kind(scan, slice_of_text(is_old_graph(*scan) ? "wmd"
                                        : dot == NULL       ? ""
                                                            : dot + 1))) {
        return false;
    }
    if (!scan_is_number(unpadded(scan->line), 0, UNDECLARED - 1, &preflib->alternatives)) {
        return scan_refuse(scan, scan->line,
                           "PrefLib's header is missing, with \"# NUMBER ALTERNATIVES: N\" and the "
                           "names" ELECTION_OTHER_FORMAT);
    }
    if (!scan_candidates(scan, preflib->alternatives)) {
        return false;
    }
    for (uint32_t i = 0; i < preflib->alternatives; i++) {
        struct slice rest = scan_line(scan) ? unpadded(scan->line) : nothing;
        uint32_t number;
        if (!scan_number(&rest, UINT32_MAX, &number) || !scan_consume(&rest, ",")) {
            return scan_refuse(scan, scan->line,
                               "write the number and the name of an alternative here, such as "
                               "1,Ann" ELECTION_OTHER_FORMAT);
        }
        if (!add_name(preflib, number, list_trim(rest))) {
            return false;
        }
    }
    return read_old_sizes(preflib);
}

/* Names the candidates. In a file without any names, their numbers are the names. */
static bool name_candidates(const struct preflib *preflib)
{
    bool has_names = false;
    for (uint32_t i = 0; i <= ELECTION_CANDIDATES_MAX; i++) {
        has_names = has_names || preflib->names[i].size > 0;
        if (preflib->names[i].size > 0 && i >= preflib->first + preflib->alternatives) {
            return scan_refuse(&preflib->scan, preflib->names[i],
                               "this is alternative %u, but the file declares only %u", i,
                               preflib->alternatives);
        }
    }
    for (uint32_t i = 0; i < preflib->alternatives; i++) {
        struct slice name = has_names ? preflib->names[preflib->first + i]
                                      : slice_of_text(scope_format(&preflib->scan.election->scope,
                                                                   "Alternative %u", i + 1));
        if (!scan_name(&preflib->scan, i, name)) {
            return false;
        }
    }
    return true;
}

/* --- The ballots --- */

/* Reads one rank or category: "3", "{1,2}" or "{}". Marks nothing if `marks` is NULL. */
static bool read_rank(const struct preflib *preflib, struct slice *rest, uint32_t rank,
                      struct election_marks *marks)
{
    const struct scan *scan = &preflib->scan;
    uint32_t last = preflib->first + preflib->alternatives - 1;
    bool is_group = scan_consume(rest, "{");
    if (is_group && scan_consume(rest, "}")) {
        return true;
    }
    do {
        struct slice text = scan_until(rest, ",}");
        uint32_t number;
        if (!scan_is_number(text, preflib->first, last, &number)) {
            return scan_refuse(scan, text.size > 0 ? text : scan->line,
                               "write the number of an alternative, from %u to %u", preflib->first,
                               last);
        }
        if (marks != NULL && !scan_mark(scan, marks, rank, number - preflib->first)) {
            return false;
        }
    } while (is_group && scan_consume(rest, ","));
    return !is_group || scan_consume(rest, "}") || scan_refuse(scan, scan->line, "} is missing");
}

static bool read_ballot(struct preflib *preflib, struct election_marks *marks)
{
    const struct scan *scan = &preflib->scan;
    struct slice rest = unpadded(scan->line);
    uint32_t count;
    uint32_t rank = 0;
    bool approvals = preflib->has_categories && scan->election->method == TALLY_APPROVAL;
    marks->count = 0;
    if (!scan_number(&rest, ELECTION_WEIGHT_MAX, &count) ||
        (rest.size > 0 && !scan_consume(&rest, preflib->separator))) {
        return scan_refuse(scan, scan->line,
                           "write how many voters ranked so, and their order, such as 5%s3,1,2",
                           preflib->separator);
    }
    while (rest.size > 0) {
        if (rank > 0 && !scan_consume(&rest, ",")) {
            return scan_refuse(scan, rest, "a comma is missing before this");
        }
        bool counts = !approvals || (rank < CATEGORIES_MAX && preflib->approves[rank]);
        if (!read_rank(preflib, &rest, approvals ? 1 : rank + 1, counts ? marks : NULL)) {
            return false;
        }
        rank++;
    }
    if (preflib->has_categories && rank != preflib->categories) {
        return scan_refuse(scan, scan->line,
                           "the file declares %u categories, and this line has %u: write {} for an "
                           "empty one",
                           preflib->categories, rank);
    }
    preflib->counted += count;
    return scan_ballots(scan, marks, count);
}

static void read_ballots(struct preflib *preflib)
{
    struct election *election = preflib->scan.election;
    struct election_marks marks;
    bool good = true;
    while (!election_has_enough_problems(election) && scan_line_of_data(&preflib->scan)) {
        good = read_ballot(preflib, &marks) && good;
    }
    if (good && preflib->voters != UNDECLARED && preflib->voters != preflib->counted) {
        problems_add(&election->problems, preflib->voters_line,
                     "the file declares %u voters, but has %" PRIu64
                     " ballots: is it complete? If so, correct this number",
                     preflib->voters, preflib->counted);
    }
}

void election_read_preflib(struct election *election, struct slice text)
{
    ASSERT(election != NULL);
    struct preflib preflib = {.scan = scan_open(election, text),
                              .first = 1,
                              .alternatives = UNDECLARED,
                              .voters = UNDECLARED,
                              .categories = UNDECLARED};
    bool is_old = !scan_line(&preflib.scan) || preflib.scan.line.data[0] != '#';
    bool good = is_old ? read_old_header(&preflib) : read_header(&preflib);
    election->format = is_old                   ? "PrefLib, orders in the old form"
                       : preflib.has_categories ? "PrefLib, categories"
                                                : "PrefLib, orders";
    if (good && (!preflib.has_categories || check_categories(&preflib)) &&
        name_candidates(&preflib)) {
        read_ballots(&preflib);
    }
}
