/* conclave import election: counts the ballots of an election held elsewhere, and imports them. */
#include "import/election/command.h"

#include <inttypes.h>
#include <stdio.h>

#include "shared/session/session.h"
#include "import/election/csv_options.h"
#include "import/election/formats.h"
#include "import/election/open_rules.h"
#include "import/election/understood.h"
#include "shared/counts/count.h"

static constexpr char NOTHING_DONE[] = "nothing was counted or imported";

/* --- Options --- */

/* Sets `chosen` to the index of the option's value among the words, if the option is given. Returns
 * 0, or the exit status. */
static int choose(struct cli *cli, const char *option, const char *const *words, int *chosen)
{
    const char *value = args_text(&cli->args, option);
    if (value == NULL) {
        return 0;
    }
    for (int i = 0; words[i] != NULL; i++) {
        if (strcmp(value, words[i]) == 0) {
            *chosen = i;
            return 0;
        }
    }
    return cli_usage(cli, "--%s %s: not one of %s", option, value,
                     scope_join_array(&cli->scope, ", ", words));
}

static int parse_method(struct cli *cli, struct recount_rules *rules)
{
    static const char *const methods[] = {"stv", "ranked", "approval", NULL};
    static const char *const unranked[] = {"last", "skip", NULL};
    static const enum tally_method values[] = {TALLY_STV, TALLY_RANKED, TALLY_APPROVAL};
    int method = 0;
    int last = 2;
    TRY(choose(cli, "method", methods, &method));
    TRY(choose(cli, "unranked", unranked, &last));
    bool ranked = values[method] == TALLY_RANKED;
    if (ranked != (last < 2)) {
        return cli_usage(cli, ranked ? "--method ranked: say with --unranked last or --unranked "
                                       "skip how candidates count whom a ballot does not rank"
                                     : "--unranked is only for --method ranked");
    }
    rules->none = args_text(&cli->args, "none");
    if (rules->none != NULL && !ranked) {
        return cli_usage(cli, "--none is only for --method ranked");
    }
    rules->rule =
        (struct tally_rule){.method = values[method],
                            .base = TALLY_DECISIVE,
                            .unranked = last == 1 ? TALLY_UNRANKED_SKIP : TALLY_UNRANKED_LAST,
                            .pass = {ranked ? 1 : 0, ranked ? 2 : 1},
                            .comparison = ranked ? TALLY_GREATER : TALLY_AT_LEAST};
    return 0;
}

static int parse_rules(struct cli *cli, struct recount_rules *rules)
{
    static const char *const overvotes[] = {"equal", "skip", "stop", NULL};
    static const char *const repeats[] = {"skip", "stop", NULL};
    uint64_t seats = 0;
    uint64_t gaps = RECOUNT_GAPS_ANY;
    TRY(parse_method(cli, rules));
    bool stv = rules->rule.method == TALLY_STV;
    TRY(cli_number(cli, "seats", 1, CONTEST_OPTIONS_MAX, 0, &seats));
    TRY(cli_number(cli, "gaps", 0, ELECTION_RANKS_MAX, RECOUNT_GAPS_ANY, &gaps));
    int chosen = stv ? RECOUNT_STOP : RECOUNT_EQUAL;
    TRY(choose(cli, "overvotes", overvotes, &chosen));
    if (stv && chosen == RECOUNT_EQUAL) {
        return cli_usage(cli, "--overvotes equal: --method stv has no equal ranks");
    }
    if (rules->rule.method == TALLY_APPROVAL && gaps != RECOUNT_GAPS_ANY) {
        return cli_usage(cli, "--gaps has no effect, because --method approval has no ranks: leave "
                              "the option out");
    }
    rules->seats = (uint32_t)seats;
    int repeat = 0;
    TRY(choose(cli, "repeats", repeats, &repeat));
    if (rules->rule.method == TALLY_APPROVAL && args_given(&cli->args, "repeats")) {
        return cli_usage(
            cli, "--repeats has no effect, because --method approval has no ranks: leave it out");
    }
    rules->stops_at_repeat = repeat == 1;
    rules->gaps = (uint32_t)gaps;
    rules->overvotes = (enum recount_overvotes)chosen;
    return 0;
}

static int parse_file_options(struct cli *cli, struct election *election)
{
    int format;
    TRY(choose(cli, "format", election_forms, &format));
    election->form = args_text(&cli->args, "format");
    election->contest = args_text(&cli->args, "contest");
    for (size_t i = 0; i < args_count(&cli->args, "without"); i++) {
        if (election->without_count == ELECTION_WITHOUT_MAX) {
            return cli_usage(cli, "more than %u of --without", ELECTION_WITHOUT_MAX);
        }
        election->without[election->without_count++] = args_nth(&cli->args, "without", i);
    }
    return 0;
}

/* --- Files --- */

/* Appends to import->source, which names the imported files and the options. Leaves out a text that
 * does not fit. */
static void add_source(struct election_import *import, const char *separator, const char *text)
{
    size_t used = strlen(import->source);
    if (used + strlen(separator) + strlen(text) < sizeof import->source) {
        snprintf(import->source + used, sizeof import->source - used, "%s%s", separator, text);
    }
}

static void add_options(struct election_import *import)
{
    static const char *const names[] = {"overvotes", "gaps",  "repeats",    "contest", "without",
                                        "format",    "ranks", "candidates", "ranking", "count",
                                        "header",    "map",   "best",       "encoding"};
    for (size_t i = 0; i < sizeof names / sizeof names[0]; i++) {
        for (size_t j = 0; j < args_count(&import->cli->args, names[i]); j++) {
            const char *value = args_nth(&import->cli->args, names[i], j);
            /* --best lowest only confirms how numbers are read without it. */
            if (strcmp(names[i], "best") != 0 || strcmp(value, "lowest") != 0) {
                add_source(import, " --", names[i]);
                add_source(import, " ", value);
            }
        }
    }
}

static int read_contents(struct cli *cli, struct election *election, const char *path,
                         struct buffer *contents)
{
    TRY(input_file_decode(cli, path, contents));
    election_read(election, contents);
    return election->scope.failed ? cli_no_memory(cli) : 0;
}

/* Reads the files into `contents`, which has a buffer for each. Returns 0, or the exit status. */
static int read_files(struct election_import *import, struct election *election,
                      struct buffer *contents, size_t count)
{
    struct buffer hashes; /* SHA-256 of each file */
    buffer_init(&hashes, count * AUTH_SHA256_BYTES);
    int status = 0;
    for (size_t i = 0; i < count && status == 0; i++) {
        const char *path = args_word(&import->cli->args, i);
        const char *slash = strrchr(path, '/');
        size_t problems = problems_count(&election->problems);
        status = election_open(import->cli, election, path, &contents[i]);
        if (status == 0 && problems_count(&election->problems) == problems) {
            auth_sha256(buffer_slice(&contents[i]), import->sha256);
            buffer_append(&hashes, import->sha256, sizeof import->sha256);
            add_source(import, i == 0 ? "" : " ", slash == NULL ? path : slash + 1);
            status = read_contents(import->cli, election, path, &contents[i]);
        }
    }
    if (count > 1) { /* several files are identified by the hash of their hashes */
        auth_sha256(buffer_slice(&hashes), import->sha256);
    }
    if (election->title[0] == '\0') {
        snprintf(election->title, sizeof election->title, "%.*s", (int)strcspn(import->source, " "),
                 import->source);
    }
    buffer_close(&hashes);
    add_options(import);
    return status;
}

/* --- The report --- */

static int print_check(struct election_import *import, const struct election *election)
{
    const struct output *output = &import->cli->output;
    const struct recount *recount = &import->recount;
    if (output->json) {
        output_json(output, "election",
                    json_pack("{s:s, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:O, s:[O]}", "source",
                              import->source, "unused", election->unused, "ballots",
                              json_sprintf("%" PRIu64, recount->weight), "different",
                              json_sprintf("%zu", bag_count(&recount->papers)), "overvotes",
                              json_sprintf("%" PRIu64, recount->overvotes), "gaps",
                              json_sprintf("%" PRIu64, recount->gaps), "repeated",
                              json_sprintf("%" PRIu64, recount->repeated), "blank",
                              json_sprintf("%" PRIu64, recount->blank), "understood",
                              import->understood.json, "questions", import->question.json));
        return 0;
    }
    count_print(output, import->question, true);
    return 0;
}

/* --- The command --- */

/* Refuses options that do not apply to the files. */
static int check_options(struct cli *cli, const struct election *election)
{
    if (election->contest != NULL && !election->has_contests) {
        return cli_usage(cli,
                         "--contest %s has no effect, because the file (%s) has only one "
                         "contest: leave the option out",
                         election->contest, election->format);
    }
    for (uint32_t i = 0; i < election->without_count; i++) {
        if (!election->without_found[i]) {
            return cli_usage(cli, "--without %s: no candidate or column is called so",
                             election->without[i]);
        }
    }
    return csv_options_check(election->table, cli);
}

/* Counts the election, and imports it unless --check is given. The caller closes the recount. */
static int count_and_record(struct election_import *import, struct election *election,
                            const struct recount_rules *rules)
{
    struct cli *cli = import->cli;
    bool good = problems_count(&election->problems) == 0 &&
                recount_open(&import->recount, election, rules) &&
                understood_has_votes(election, &import->recount);
    TRY(good ? check_options(cli, election)
             : problems_report(cli, &election->problems, NOTHING_DONE));
    import->question = answer_own(&cli->scope, recount_count(&import->recount));
    open_rules_check(election, &import->recount, import->question, &cli->args);
    TRY(problems_report(cli, &election->problems, NOTHING_DONE));
    import->understood = understood_report(&cli->scope, election, &import->recount, &cli->args);
    if (import->question.json == NULL || import->understood.json == NULL ||
        election->scope.failed) {
        return cli_no_memory(cli);
    }
    if (!cli->output.json) {
        understood_print(&cli->output, import->understood);
    }
    return args_given(&cli->args, "check") ? print_check(import, election)
                                           : election_record(import);
}

int election_import_run(struct cli *cli)
{
    size_t count = cli->args.word_count;
    struct recount_rules rules = {0};
    struct election_import *import = scope_allocate(&cli->scope, 1, sizeof *import);
    struct election *election = scope_allocate(&cli->scope, 1, sizeof *election);
    struct buffer *contents = scope_allocate(&cli->scope, count, sizeof *contents);
    struct csv_options *table = scope_allocate(&cli->scope, 1, sizeof *table);
    if (import == NULL || election == NULL || table == NULL || contents == NULL) {
        return cli_no_memory(cli);
    }
    import->cli = cli;
    TRY(parse_rules(cli, &rules));
    election_init(election);
    election->method = rules.rule.method;
    int status = parse_file_options(cli, election);
    if (status == 0) {
        election->table = table;
        status = csv_options_parse(table, cli, &rules);
    }
    if (status == 0) {
        status = read_files(import, election, contents, count);
    }
    if (status == 0) {
        status = count_and_record(import, election, &rules);
    }
    recount_close(&import->recount);
    election_close(election);
    for (size_t i = 0; i < count; i++) {
        buffer_close(&contents[i]);
    }
    return status;
}

const struct args_option election_import_options[] = {
    {.name = "check",
     .help = "Count the ballots on this machine and show the result, without importing anything. "
             "Needs no key and no cluster"},
    {.name = "format",
     .argument = "FORMAT",
     .help = "The format of the files: blt, preflib, debian, abif, nist-json, nist-xml or csv. "
             "Without this option their contents say it. For a BLT file with two readings: "
             "blt-openstv or blt-droop"},
    {.name = "method",
     .argument = "METHOD",
     .help = "stv (single transferable vote; the default for BLT and with --check), ranked "
             "(Schulze) or approval"},
    {.name = "seats",
     .argument = "N",
     .help = "The number of seats. Without this option the file's, or 1 with --check"},
    {.name = "unranked",
     .argument = "last|skip",
     .help = "With ranked: whether candidates whom a ballot does not rank lose against the others "
             "(last) or are not compared (skip)"},
    {.name = "overvotes",
     .argument = "HOW",
     .help = "How to read a rank with several candidates: equal (they are equal; the default, "
             "except for stv), skip (go on with the next rank) or stop (the ballot ends there; the "
             "default for stv)"},
    {.name = "gaps",
     .argument = "N",
     .help = "End a ballot at more than N empty ranks in a row. Without this option empty ranks "
             "are skipped"},
    {.name = "repeats",
     .argument = "HOW",
     .help = "How to read a candidate whom the ballot has ranked already: skip (go on with the "
             "next rank; the default) or stop (the ballot ends there)"},
    {.name = "none",
     .argument = "NAME",
     .help = "With ranked: the candidate that stands for \"none of these\""},
    {.name = "without",
     .argument = "NAME",
     .help = "Leave out a candidate who has withdrawn, or a column that is no candidate",
     .repeatable = true},
    {.name = "contest",
     .argument = "NAME",
     .help = "The contest to count, by a part of its name, if the files have several"},
    {.name = "ranks",
     .argument = "COLUMNS",
     .help = "The columns of a table that have the first choice, the second, and so on, in this "
             "order. COLUMNS are names, numbers and ranges with commas between them, such as 2,4-6",
     .repeatable = true},
    {.name = "candidates",
     .argument = "COLUMNS",
     .help = "The columns of a table that are candidates, with ranks or approvals in their cells",
     .repeatable = true},
    {.name = "ranking",
     .argument = "COLUMN",
     .help = "The column of a table that has a whole ranking in each cell, or with --method "
             "approval the approved candidates"},
    {.name = "count",
     .argument = "COLUMN",
     .help = "The column of a table that says how many equal ballots a row stands for"},
    {.name = "header",
     .argument = "LINE|none",
     .help =
         "The line of a table that has the names of the columns. With none, every row is a ballot"},
    {.name = "best",
     .argument = "lowest|highest",
     .help = "Which number in the columns of candidates is the best, unless the table says so"},
    {.name = "map",
     .argument = "ANSWER=MEANING",
     .help =
         "What an answer in a table means: yes, no, blank, overvote or a rank, where 1 is the best",
     .repeatable = true},
    INPUT_FILE_ENCODING_OPTION,
    {.name = "id",
     .argument = "ID",
     .help = "The id of the imported poll. Without this option it is election- and the first "
             "file's name"},
    ARGS_END};
