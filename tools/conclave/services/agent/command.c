/* The options of `conclave agent`. See wake.h. */
#include <string.h>
#include <sys/stat.h>

#include "services/mcp/agent.h"
#include "shell/arguments/until.h"
#include "common/base/decimal.h"
#include "shell/files/directory.h"
#include "shared/session/session.h"
#include "services/agent/server.h"
#include "services/agent/wake.h"

#define RUNS_MAX        10000u
#define ATTEMPTS_MAX    100u
#define DURATION_MAX_MS (UINT64_C(366) * 24 * 3600 * 1000)

static bool parse_duration(const char *text, uint64_t *duration_ms)
{
    return until_parse_duration(text, duration_ms) && *duration_ms > 0 &&
           *duration_ms <= DURATION_MAX_MS;
}

static int read_duration(struct cli *cli, const char *option, const char *otherwise,
                         uint64_t *duration_ms)
{
    const char *text = args_text(&cli->args, option);
    return parse_duration(text == NULL ? otherwise : text, duration_ms)
               ? 0
               : cli_usage(cli, "--%s %s: not a duration of at most a year, such as 30s or 10m",
                           option, text);
}

static int read_budget(struct cli *cli, struct wake_settings *settings)
{
    struct ledger_rules *rules = &settings->rules;
    const char *text = args_text(&cli->args, "budget");
    text = text == NULL ? "50/1d" : text;
    settings->budget = text;
    size_t size = strcspn(text, "/");
    bool is_valid =
        text[size] == '/' &&
        decimal_parse_u64(scope_copy(&cli->scope, slice_of(text, size)), &rules->runs) &&
        rules->runs >= 1 && rules->runs <= RUNS_MAX &&
        parse_duration(text + size + 1, &rules->period_ms);
    return is_valid ? 0
                    : cli_usage(cli,
                                "--budget %s: write 1 to %u runs and a duration of at most a year, "
                                "such as 20/1d",
                                text, RUNS_MAX);
}

static int read_limits(struct cli *cli, struct wake_settings *settings)
{
    uint64_t rate;
    const char *version = args_text(&cli->args, "model-version");
    const char *kind = settings->kinds == NULL ? NULL
                                               : items_unknown_kind(&cli->scope, settings->kinds);
    if (kind != NULL) {
        return cli_usage(cli, "--kinds: \"%s\" is no kind of to-do item, such as vote or review",
                         kind);
    }
    if (version != NULL && (version[0] == '\0' || strlen(version) > LIMIT_MODEL_BYTES)) {
        return cli_usage(cli, "--model-version has 1 to %u bytes", LIMIT_MODEL_BYTES);
    }
    struct ledger_rules *rules = &settings->rules;
    TRY(read_budget(cli, settings));
    TRY(read_duration(cli, "time-limit", "15m", &settings->time_limit_ms));
    TRY(read_duration(cli, "retry-after", "2m", &rules->retry_ms));
    TRY(cli_number(cli, "attempts", 1, ATTEMPTS_MAX, 0, &rules->attempts));
    return cli_number(cli, "rate", 1, AGENT_SIGNS_MAX, 1, &rate);
}

/* Checks the command now, so that a wrong name does not use up the attempts of the first poll. */
static int read_command(struct cli *cli, struct wake_settings *settings)
{
    const char **words = scope_allocate(&cli->scope, cli->args.word_count + 1, sizeof *words);
    if (words == NULL) {
        return cli_no_memory(cli);
    }
    memcpy(words, cli->args.words, cli->args.word_count * sizeof *words);
    settings->words = words;
    return server_find_program(&cli->scope, words[0]) != NULL
               ? 0
               : cli_error(cli, CONCLAVE_USAGE,
                           "give the program and its arguments as separate words after --; for a "
                           "shell, write -- sh -c '...'",
                           "there is no program %s that can be run", words[0]);
}

/* Finds the member, and checks that `conclave mcp` will be able to read the key by itself. */
static int read_member(struct cli *cli, struct wake_settings *settings)
{
    struct key_file file = {.locked = false};
    struct stat info;
    int status = key_read(cli, cli->key_path, &file);
    if (status == 0 && (file.locked || stat(cli->key_path, &info) != 0 || !S_ISREG(info.st_mode))) {
        status = cli_error(cli, CONCLAVE_CONFIG, "give the agent a key file without a passphrase",
                           "the key %s %s, so an unattended agent cannot use it", cli->key_path,
                           file.locked ? "has a passphrase" : "is not a regular file");
    }
    settings->member = status == 0 ? scope_copy(&cli->scope, slice_of_text(file.member_id)) : "";
    key_file_wipe(&file);
    return status;
}

static int run_agent(struct cli *cli)
{
    struct state state;
    struct wake_settings settings = {.polls = args_text(&cli->args, "polls"),
                                     .kinds = args_text(&cli->args, "kinds"),
                                     .rules = {.is_lean = args_given(&cli->args, "lean")},
                                     .once = args_given(&cli->args, "once")};
    cli->output.json = args_given(&cli->args, "json"); /* a --json after -- is the command's */
    cli->stale = false; /* a node that lags would show settled items as new */
    TRY(read_limits(cli, &settings));
    TRY(read_command(cli, &settings));
    TRY(read_member(cli, &settings));
    TRY(state_find(cli, &state));
    TRY(session_connect(cli));
    settings.directory = directory_absolute_path(&cli->scope, state.directory);
    settings.server = server_describe(cli);
    int status = settings.server == NULL ? cli->status : wake_serve(cli, &settings);
    json_decref(settings.server);
    return status;
}

static const struct args_option agent_options[] = {
    {.name = "lean",
     .help = "Save tokens: start no run for news, quote the texts in the task, and list only the "
             "tools that the run needs"},
    {.name = "alert",
     .argument = "COMMAND",
     .help =
         "Pipe a message to this shell command if the agent needs you, as when it may miss a vote"},
    {.name = "time-limit",
     .argument = "DURATION",
     .help = "End a run and all its processes after this time (default 15m)"},
    {.name = "budget",
     .argument = "N/DURATION",
     .help = "Start at most N runs in any period of this length (default 50/1d)"},
    {.name = "attempts",
     .argument = "N",
     .help = "Give an item up after N failed runs, or one with status 0 (default: never give a "
             "duty up)"},
    {.name = "retry-after",
     .argument = "DURATION",
     .help = "Wait this long before an item's second run, and longer before each further one "
             "(default 2m)"},
    {.name = "kinds",
     .argument = "LIST",
     .help = "Run only for these kinds of items, such as vote,review, and at once even if they are "
             "news"},
    {.name = "once", .help = "Run once if something is due now, and end"},
    {.name = "state",
     .argument = "DIR",
     .help = "Remember the runs here (default ~/.local/state/conclave/agent)"},
    {.name = "polls",
     .argument = "PATTERN",
     .help = "Run only for polls whose id matches, and let the agent see only these"},
    {.name = "rate", .argument = "N", .help = "Let the agent sign at most N commands a minute"},
    {.name = "read-only", .help = "Give the agent only tools that read"},
    {.name = "office", .help = "Let the agent use its member's powers, as `conclave mcp --office`"},
    {.name = "model-version",
     .argument = "VERSION",
     .help = "The version of the agent's AI model, which its ballots name"},
    ARGS_END};

static const struct command agent_commands[] = {
    {.summary = "Start an AI agent whenever something waits for its member",
     .usage = "[--lean] [--alert COMMAND] [--budget N/DURATION] [--once] -- COMMAND [ARGUMENT...]",
     .details =
         "Runs until it is stopped, and starts COMMAND for the new items of the member's "
         "to-do list, and again while a duty stays there. Items that wait together share a run. "
         "COMMAND gets its task on standard "
         "input, and the variables CONCLAVE_MEMBER, CONCLAVE_ITEMS and CONCLAVE_MCP_CONFIG. The "
         "last names a file for the agent's client that starts `conclave mcp --confirm never` as "
         "this member. docs/reference/AUTOMATION.md says what is guaranteed.",
     .manual = "CONCLAVE_ITEMS is a JSON array, or the path of a file with it. The output of "
               "COMMAND goes to standard error, and standard output has a line for each run. At "
               "--time-limit, the run's process group gets SIGTERM, and 5 s later SIGKILL. With "
               "--once, the exit status is 1 if the run fails, or with --lean leaves a duty. "
               "Several members can share --state, "
               "but only one process can serve a member. SIGTERM and Ctrl-C end the current run, "
               "which the next start repeats.",
     .examples = "conclave agent --lean -- claude -p --tools '' --allowedTools mcp__conclave\n"
                 "conclave agent --lean --alert 'mail -s Conclave root' -- ./my-agent\n"
                 "conclave agent --lean --once --kinds vote,reconsider -- ./my-agent\n",
     .options = agent_options,
     .words_min = 1,
     .words_max = CLI_WORDS_ANY,
     .run = run_agent},
};

const struct command_group cli_group_agent = {"agent", "Start an AI agent when something waits",
                                              agent_commands, 1};
