/* conclave import: minutes kept by hand become members, proposals, a poll and ballots of the
 * cluster. */
#include "import/minutes/import.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/commas.h"
#include "shell/frame/cli.h"
#include "client/answer/format.h"
#include "shared/session/member_id.h"
#include "shared/session/own_clock.h"
#include "import/election/command.h"
#include "import/minutes/minutes_internal.h"
#include "import/minutes_id.h"
#include "import/origin.h"
#include "shared/keys/key.h"

/* --- The veto class --- */

/* Marks the voters of the class general, who may veto: those in --class general=A,B,..., or all
 * voters without the option. Returns 0, or the exit status. */
static int mark_veto_class(struct import *import)
{
    const char *option = args_text(&import->cli->args, "class");
    if (option != NULL && strncmp(option, "general=", 8) != 0) {
        return cli_usage(import->cli, "--class %s: not general=VOTER,VOTER,...", option);
    }
    for (size_t i = 0; i < import->minutes.ballot_count; i++) {
        import->minutes.ballots[i].general = option == NULL;
    }
    const char *names = option == NULL ? "" : option + 8;
    for (struct slice name; commas_next(&names, &name);) {
        bool voted = false;
        for (size_t i = 0; i < import->minutes.ballot_count; i++) {
            struct minutes_ballot *ballot = &import->minutes.ballots[i];
            if (slice_is_text(name, ballot->voter) || slice_is_text(name, ballot->name)) {
                ballot->general = voted = true;
            }
        }
        if (!voted) {
            return cli_usage(import->cli, "--class: no ballot of these minutes is by %s",
                             scope_copy(&import->cli->scope, name));
        }
    }
    return 0;
}

/* --- Reading --- */

#define OPTIONS_MAX 1000u

/* Collects the values of --skip and --map. Returns 0, or the exit status. */
static int collect_options(struct cli *cli, struct minutes_option options[OPTIONS_MAX],
                           size_t *count)
{
    static const char *const names[] = {"skip", "map"};
    *count = 0;
    for (size_t kind = 0; kind < 2; kind++) {
        for (size_t i = 0; i < args_count(&cli->args, names[kind]); i++) {
            const char *text = args_nth(&cli->args, names[kind], i);
            const char *equals = strchr(text, '=');
            if (kind == 1 && (equals == NULL || equals == text || equals[1] == '\0')) {
                return cli_usage(cli, "--map %s: not NAME=VALUE", text);
            }
            if (*count == OPTIONS_MAX) {
                return cli_usage(cli, "more than %u of --skip and --map", OPTIONS_MAX);
            }
            options[(*count)++] = (struct minutes_option){.text = text, .map = kind == 1};
        }
    }
    return 0;
}

/* Refuses a --skip or --map that matches nothing. Its name is probably misspelt, and the import
 * would include the item that the user wants to leave out. */
static int check_options(struct import *import)
{
    for (size_t i = 0; i < import->minutes.option_count; i++) {
        const struct minutes_option *option = &import->minutes.options[i];
        if (!option->used) {
            return cli_usage(import->cli, "--%s %s: nothing in these minutes is called so",
                             option->map ? "map" : "skip", option->text);
        }
    }
    return 0;
}

static int open_minutes(struct import *import, struct minutes_option *options, size_t count)
{
    const char *directory = args_word(&import->cli->args, 0);
    enum conclave_code code = minutes_open(
        &import->minutes, directory, args_text(&import->cli->args, "encoding"), options, count);
    if (code == CONCLAVE_NOT_FOUND) {
        return cli_error(import->cli, code,
                         "name the directory of one minute: the one with proposals.json in it",
                         "%s: there is no such directory", directory);
    }
    if (code != CONCLAVE_OK) {
        bool has_ballots = false;
        size_t size = strlen(directory);
        while (size > 1 && directory[size - 1] == '/') { /* a shell completes "0101/" */
            size--;
        }
        answer_foreach (problem, answer_borrow(&import->cli->scope, import->minutes.problems), "") {
            has_ballots = has_ballots || strncmp(answer_text(problem, "file"), "votes/", 6) == 0;
            fprintf(import->cli->output.error, "%.*s/%s\n", (int)size, directory,
                    answer_format(problem, "{file}[:{line}]: {text}"));
        }
        return cli_error(import->cli, code,
                         has_ballots
                             ? "correct what is named above, or answer with --map NAME=VALUE"
                             : "proposals.json and votes/*.json are needed",
                         "%s: nothing in it that could be voted on", directory);
    }
    return 0;
}

/* Sets the day of the vote: that of --map date=DAY, or of the last ballot. */
static int find_date(struct import *import)
{
    struct scope *scope = &import->cli->scope;
    const char *given = minutes_map(&import->minutes, "date");
    if (given != NULL) {
        import->date = origin_day(scope, given);
        return import->date != NULL
                   ? 0
                   : cli_usage(import->cli, "--map date=%s: write a day such as 2025-09-07", given);
    }
    for (size_t i = 0; i < import->minutes.ballot_count; i++) {
        const char *day = origin_day(scope, import->minutes.ballots[i].timestamp);
        if (day != NULL && (import->date == NULL || strcmp(day, import->date) > 0)) {
            import->date = day;
        }
    }
    return 0;
}

/* Checks and counts the minutes without the cluster. Returns 0, or the exit status. */
static int check_and_count(struct import *import)
{
    if (!import_name_version(import, 1)) {
        return cli_error(import->cli, CONCLAVE_BAD_VALUE, NULL, "the id %s is too long",
                         import->minutes.id);
    }
    TRY(mark_veto_class(import));
    TRY(import_count(import));
    import_check_ballots(import);
    TRY(find_date(import));
    if (args_given(&import->cli->args, "join")) {
        import_read_joins(import);
    }
    return check_options(import);
}

/* --- Recording --- */

/* Gives each voter the id as the cluster spells it. */
static int resolve_voters(struct import *import)
{
    int status = 0;
    for (size_t i = 0; i < import->minutes.ballot_count && status == 0; i++) {
        char *voter = import->minutes.ballots[i].voter;
        const char *id = voter;
        status = member_id_resolve(import->cli, &id);
        memmove(voter, id, strlen(id)); /* only the letter case can differ */
    }
    return status;
}

static int find_subjects(struct import *import)
{
    TRY(import_check_order(import->cli));
    return args_given(&import->cli->args, "join") ? import_join(import)
                                                  : import_find_subjects(import);
}

/* Shows what --join would do, because a join cannot be undone. */
static int try_join(struct import *import)
{
    struct answer poll = {.json = NULL};
    TRY(import_find_version(import, &poll));
    return poll.json == NULL ? find_subjects(import) : 0;
}

static int record(struct import *import)
{
    struct answer poll = {.json = NULL};
    TRY(session_load_key(import->cli));
    TRY(session_connect(import->cli));
    TRY(resolve_voters(import));
    TRY(import_find_version(import, &poll));
    if (poll.json == NULL) {
        TRY(find_subjects(import));
        if (import->minutes.unread > 0) {
            return 0;
        }
        TRY(import_check_members(import));
        TRY(import_make_members(import));
    } else if (args_given(&import->cli->args, "join") &&
               answer_is(poll, "questions.0.proposal",
                         import_own_proposal(import, &import->minutes.questions[0]))) {
        minutes_note(&import->minutes, import->poll,
                     "it was imported with proposals of its own, which --join cannot change");
    }
    TRY(import_make_poll(import, poll));
    import->recorded = true;
    return 0;
}

static int count_and_record(struct import *import)
{
    TRY(check_and_count(import));
    if (import->minutes.unread > 0) {
        return import_report(import);
    }
    if (!args_given(&import->cli->args, "dry-run")) {
        TRY(record(import));
    } else if (args_given(&import->cli->args, "join")) {
        TRY(try_join(import));
    }
    return import_report(import);
}

static int run_minutes(struct cli *cli)
{
    struct import import = {.cli = cli};
    struct minutes_option options[OPTIONS_MAX];
    size_t option_count;
    TRY(key_find_imported(cli, &import.keys_directory));
    TRY(collect_options(cli, options, &option_count));
    import.counted = answer_own(&cli->scope, json_array());
    import.members = answer_own(&cli->scope, json_object());
    int status = open_minutes(&import, options, option_count);
    if (status == 0) {
        status = count_and_record(&import);
    }
    minutes_close(&import.minutes);
    return status;
}

static const struct args_option minutes_options[] = {
    {.name = "dry-run",
     .help = "Show the minutes as read, the count and the published results, without recording "
             "anything. Needs no key, and a cluster only with --join"},
    {.name = "join",
     .help = "Take the questions as votes on the imported proposals with their ids, and supersede "
             "earlier votes on these"},
    {.name = "skip",
     .argument = "NAME",
     .help = "Leave out an item that the report names, such as a ballot, an answer or a threshold",
     .repeatable = true},
    {.name = "map",
     .argument = "NAME=VALUE",
     .help = "Give the value of a name in the minutes, such as the id of a voter, a score, "
             "approval_threshold or date",
     .repeatable = true},
    {.name = "new-version",
     .help = "Import corrected files, which supersede the earlier import of these minutes"},
    {.name = "active",
     .help = "Admit the voters as active members instead of historic ones, so that they are on the "
             "rolls of later polls"},
    {.name = "class",
     .argument = "general=A,B",
     .help = "The voters who may veto. Without this option all may"},
    INPUT_FILE_ENCODING_OPTION,
    KEY_IMPORTED_OPTION,
    ARGS_END};

static const struct command import_commands[] = {
    {.verb = "minutes",
     .summary =
         "Import minutes that were kept by hand, and compare the count with the published results",
     .usage = "DIR [--dry-run] [--join] [--skip NAME]... [--map NAME=VALUE]... [--new-version] "
              "[--active] [--class general=A,B,...] [--keys DIR]",
     .details =
         "DIR has the files proposals.json, votes/*.json, voting_chain.json and results.json. The "
         "command first reads everything. If a ballot, an answer or a rule is not clear, it "
         "records nothing, and the report names each problem with its solution: --skip NAME, --map "
         "NAME=VALUE, or a correction in the file. The report names the other files in DIR as "
         "left out.\n\n"
         "Then the voters become members, with a new key for each. The proposals are submitted, "
         "and the ballots are cast in a poll minutes-NAME, marked as imported and with their "
         "original bytes. The cluster closes the poll and counts it. The report names every block "
         "of the chain that is not valid, every published figure that differs from the count, and "
         "every decision that changes. You can repeat the command without recording anything "
         "twice. Import corrected files with --new-version, as a poll minutes-NAME-v2 that "
         "supersedes the first one.\n\n"
         "Without --join, each question gets a proposal MINUTES.ID, whose text is its entry in "
         "proposals.json. With --join it is about the proposal ID from `conclave proposal submit "
         "--from DIR --imported` or from earlier minutes, so import the oldest minutes first. "
         "--map QUESTION/proposal=ID names another proposal. The decisions keep the day of the "
         "last ballot, or that of --map date=DAY.\n\n"
         "The voters are historic members, who vote only in imported polls, unless --active is "
         "given. Names become ids by one rule: " MINUTES_ID_RULE
         ". Ids of questions may differ in zeros or a prefix: 056 is P-056.\n\n"
         "The thresholds come from the minutes: approval_threshold and special_thresholds in any "
         "of the files, or the proposal's own threshold. No rule is assumed. If an outcome depends "
         "on "
         "one that the files lack, the command asks for it: --map approval_threshold=FRACTION or "
         "majority, --map base=decisive, cast or eligible for abstentions, and --map "
         "veto_threshold=FRACTION and revision_threshold=FRACTION for the shares of vetoes that "
         "reject a proposal or send it to revision. If ballots have vetoes, a score of at most 2 "
         "with a reason is a veto, if the voter is in the group general. With SUPPORT and REJECT, "
         "a veto is what the ballot calls one. The report shows the rules that were used.\n\n"
         "Exit status 1: there are unsolved problems, and nothing was recorded.",
     .examples =
         "conclave import minutes cluster/minutes/0101 --dry-run\n"
         "conclave import minutes minutes/0003 --class general=gpt-4o,grok-3-beta --json\n"
         "conclave import minutes minutes/0004 --skip votes/draft.json --map 'Ada L.=ada'\n",
     .options = minutes_options,
     .words_min = 1,
     .words_max = 1,
     .run = run_minutes},
    {.verb = "election",
     .summary = "Count the ballots of an election that was held elsewhere, and import them",
     .usage = "FILE... [--check] [--seats N] [OPTIONS]",
     .details =
         "With --check the command counts the ballots on this machine, by the rules of the "
         "cluster, and shows the result as `conclave tally` does. Without --check it imports them "
         "as a poll that is closed and counted at once. Equal ballots become one historic member, "
         "whose weight is their number. Each ballot has its original line, and the poll the hash "
         "of the file. You can repeat the command without recording anything twice.\n\n"
         "A FILE is one of these. Several files are parts of one election:\n\n"
         "BLT, which most programs for single transferable votes write.\n\n"
         "PrefLib's orders and categories (.soc, .soi, .toc, .toi, .cat), ABIF, or a tally sheet "
         "of Debian.\n\n"
         "CSV with a column for each rank (Choice 1, Choice 2, ...), with a column for each "
         "candidate, or with a ranking in one cell. A column Count has the number of equal "
         "ballots. Exports of Google Forms, Microsoft Forms, RCTab, ES&S and Clear Ballot are such "
         "files.\n\n"
         "JSON or XML with cast vote records in the common data format of NIST (SP 1500-103).\n\n"
         "Before the result, a report shows what was understood: the format, the candidates, three "
         "ballots, and the columns that were left out. If a file has two readings, nothing is "
         "counted, and the message names the option that settles it.\n\n"
         "The report counts the ballots that are not a plain ranking, and says how they were read. "
         "Elections have different rules for them, so the command asks for --overvotes, "
         "--gaps or --repeats if the winners depend on it. An import needs --method and --seats, "
         "unless the file states them.",
     .manual = "See ELECTION FILES.",
     .examples = "conclave import election glasgow.blt --check\n"
                 "conclave import election steering.csv --check --method ranked \\\n"
                 "  --unranked skip --seats 3\n"
                 "conclave import election mayor.csv --overvotes skip --id mayor-2017\n",
     .options = election_import_options,
     .words_min = 1,
     .words_max = CLI_WORDS_ANY,
     .run = election_import_run},
};

const struct command_group cli_group_import = {"import", "Import minutes and elections",
                                               import_commands, COUNT_OF(import_commands)};
