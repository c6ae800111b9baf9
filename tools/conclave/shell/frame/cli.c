/* Finds the command, parses its options, and reports errors with hints. */
#include "shell/frame/cli.h"

#include <sodium.h>
#include <stdarg.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/words/catalogue.h"
#include "client/answer/format.h"
#include "shell/files/map_file.h"
#include "shell/frame/message_times.h"
#include "shared/session/target.h"
#include "shell/arguments/nearest.h"
#include "shell/frame/endpoint_kind.h"
#include "common/json/convert.h"
#include "shared/receipts/receipts.h"

#define DEFAULT_TIMEOUT_MS    10000u
#define FIRST_PAGE_TIMEOUT_MS 3000u
#define TABLES_MAX            256u
#define MESSAGE_BYTES         2048u /* longer messages are cut, because they can quote any input */

const struct command_group *cli_find_group(const char *name)
{
    ASSERT(name != NULL);
    for (const struct command_group *const *group = cli_groups(); *group != NULL; group++) {
        if (strcmp((*group)->name, name) == 0) {
            return *group;
        }
    }
    return NULL;
}

const struct command *cli_find_command(const struct command_group *group, const char *verb)
{
    ASSERT(group != NULL && verb != NULL);
    for (size_t i = 0; i < group->command_count; i++) {
        if (group->commands[i].verb != NULL && strcmp(group->commands[i].verb, verb) == 0) {
            return &group->commands[i];
        }
    }
    return NULL;
}

/* Returns a hint for a key that the cluster does not accept. An interrupted change of keys may have
 * left the valid key beside this file (member_key.c). */
static const char *hint_for_old_key(const struct cli *cli, struct scope *scope)
{
    const char *path = scope_format(scope, "%s.new", cli->key_path);
    if (access(path, F_OK) != 0) {
        return "sign with the member's current key: --key FILE or CONCLAVE_KEY";
    }
    return scope_format(
        scope,
        "an interrupted change of keys left the new key in %s: run `conclave member "
        "rotate-key` again to finish the change",
        path);
}

/* Returns the hint for a missing right. A constitution has reasons of its own, and no chairs. */
static const char *hint_for_right(struct answer reply)
{
    static const char *const of_chairs[] = {"", "author_not_chair", "category_by_other",
                                            "key_of_other", "restore_not_chair"};
    for (size_t i = 0; i < sizeof of_chairs / sizeof of_chairs[0]; i++) {
        if (answer_is(reply, "reason", of_chairs[i])) {
            return "sign with a chair's key: --key FILE";
        }
    }
    return "`conclave group list` shows who holds each power, and `conclave track list` the ways "
           "to a vote";
}

static const char *hint_for_value(struct answer reply)
{
    return answer_is(reply, "reason", "category_missing") ||
                   answer_is(reply, "reason", "category_unknown")
               ? "`conclave track list` shows the categories; choose one with --category"
               : "";
}

/* Returns the default hint for an error code, used if the command gives no hint. */
static const char *hint_for(const struct cli *cli, struct scope *scope, enum conclave_code code,
                            const json_t *reply)
{
    const char *hint = target_hint(cli, scope, code);
    if (hint != NULL) {
        return hint;
    }
    switch (code) {
    case CONCLAVE_UNREACHABLE:
        if (endpoint_kind_has_gateway(cli)) {
            return "check that the URL opens in a browser. If this machine needs a proxy, set "
                   "https_proxy";
        }
        return "check that the cluster runs, and that --endpoint or CONCLAVE_ENDPOINTS has its "
               "client addresses. `conclave login URL` stores an address";
    case CONCLAVE_NO_LEADER:
        return "`conclave status` shows which nodes are up; a majority of them is needed. With "
               "--stale you can read what a single node has";
    case CONCLAVE_BUSY:
    case CONCLAVE_RATE_LIMITED:
    case CONCLAVE_SHUTTING_DOWN:
        return "try again in a moment";
    case CONCLAVE_UNKNOWN_POLL:
        return "`conclave poll list --all` shows all polls; ids are case-sensitive";
    case CONCLAVE_UNKNOWN_QUESTION:
        return "`conclave poll show POLL` shows the poll's questions; ids are case-sensitive";
    case CONCLAVE_UNKNOWN_PROPOSAL:
        return "`conclave proposal list --all` shows all proposals; ids are case-sensitive";
    case CONCLAVE_UNKNOWN_TRACK:
        return "`conclave track list` shows all tracks";
    case CONCLAVE_UNKNOWN_POLICY:
        return "`conclave policy list` shows all policies";
    case CONCLAVE_UNKNOWN_MEMBER:
        return "`conclave member list` shows all members";
    case CONCLAVE_EMPTY_ROLL:
        return "`conclave member list` shows the active members and their groups";
    case CONCLAVE_UNKNOWN_NODE:
        return "`conclave cluster status` shows all nodes";
    case CONCLAVE_LAST_VOTER:
        return "first add a voter (`conclave cluster add`), or replace the node (`conclave cluster "
               "replace`)";
    case CONCLAVE_HALTED:
        return "`conclave status` shows how to end the halt. With --stale you can read "
               "the state before it";
    case CONCLAVE_DISK_FULL:
        return "`conclave status` shows which node's disk is full: free some space there";
    case CONCLAVE_UNKNOWN_AUTHOR:
        return "a chair, or a holder of the power register or membership, must admit you first "
               "with `conclave member admit`; `conclave key show` "
               "shows your id, whose letter case must be that in `conclave member list`";
    case CONCLAVE_BAD_SIGNATURE:
        return "the signature does not match the member's key: check --key and CONCLAVE_KEY";
    case CONCLAVE_KEY_REVOKED:
        return hint_for_old_key(cli, scope);
    case CONCLAVE_PROOF_NEEDED:
        return "name your key file with --key FILE or CONCLAVE_KEY";
    case CONCLAVE_FORK:
        return "keep your receipts, and tell the other members. `conclave audit` shows which of "
               "your "
               "ballots are affected; \"Forks\" in docs/reference/RECORD.md says how to go on";
    case CONCLAVE_NOT_CHAIR:
        return hint_for_right(answer_borrow(scope, reply));
    case CONCLAVE_BAD_VALUE:
        return hint_for_value(answer_borrow(scope, reply));
    case CONCLAVE_NOT_ON_ROLL:
        return "`conclave poll roll POLL` shows who may vote";
    case CONCLAVE_RATIONALE_MISSING:
        return "add a rationale: --why QUESTION=TEXT";
    case CONCLAVE_BY_MISSING:
        return "add --prompt FILE, a file with all that the model was given";
    default:
        return "";
    }
}

/* Returns a text as JSON. Escapes a text that is not UTF-8, as on a terminal. */
static json_t *text_json(struct scope *scope, const char *text)
{
    json_t *json = json_string(text);
    return json != NULL ? json : json_string(scope_safe(scope, text));
}

static void report_json(struct cli *cli, struct scope *scope, enum conclave_code code,
                        const char *message, const char *hint, const json_t *reply)
{
    json_t *object = json_object();
    (void)json_object_set_new(object, "code", json_string(conclave_code_name(code)));
    (void)json_object_set_new(object, "message", text_json(scope, message));
    (void)json_object_set_new(object, "exit_status",
                              json_sprintf("%d", conclave_code_exit_status(code)));
    if (hint[0] != '\0') {
        (void)json_object_set_new(object, "hint", text_json(scope, hint));
    }
    if (cli->request[0] != '\0') {
        (void)json_object_set_new(object, "request", json_string(cli->request));
    }
    if (cli->problems != NULL) {
        (void)json_object_set(object, "problems", cli->problems);
    }
    if (cli->effects != NULL) {
        (void)json_object_set(object, "effects", cli->effects);
    }
    if (reply != NULL) {
        (void)json_object_set_new(object, "reply", json_deep_copy(reply));
    }
    struct output on_error = cli->output;
    on_error.file = cli->output.error;
    on_error.terminal = cli->output.error_terminal;
    output_json(&on_error, "error", object);
}

static void report_text(struct cli *cli, struct scope *scope, enum conclave_code code,
                        const char *message, const char *hint)
{
    bool color = cli->output.error_color;
    message = scope_safe(scope, message);
    hint = scope_safe(scope, hint);
    fprintf(cli->output.error, "%sconclave:%s %s (%s)\n", color ? "\033[1;31m" : "",
            color ? "\033[0m" : "", scope->failed && message[0] == '\0' ? "out of memory" : message,
            conclave_code_name(code));
    if (code == CONCLAVE_UNKNOWN_OUTCOME && cli->request[0] != '\0') {
        fprintf(cli->output.error,
                "request: %s\n"
                "hint: `conclave request %s` shows whether the command was decided\n",
                cli->request, cli->request);
    }
    if (hint[0] != '\0') {
        fprintf(cli->output.error, "%shint:%s %s\n", color ? "\033[33m" : "",
                color ? "\033[0m" : "", hint);
    }
}

/* Prints an error. Uses a scope of its own, so that memory does not grow in long-running commands
 * that continue after errors. */
static int report(struct cli *cli, enum conclave_code code, const char *message, const char *hint,
                  const json_t *reply)
{
    ASSERT(code != CONCLAVE_OK && message != NULL);
    struct scope scope = {0};
    unsigned line = cli->source == NULL ? 0 : map_file_line(cli->source, code, message, reply);
    if (line > 0) {
        message =
            scope_format(&scope, "%s:%u: %s", scope_safe(&scope, cli->source->path), line, message);
    }
    hint = hint == NULL ? hint_for(cli, &scope, code, reply) : hint;
    cli->status = conclave_code_exit_status(code);
    (void)fflush(cli->output.file);
    if (cli->output.json) {
        report_json(cli, &scope, code, message, hint, reply);
    } else {
        report_text(cli, &scope, code, message, hint);
    }
    scope_clear(&scope);
    return cli->status;
}

int cli_error(struct cli *cli, enum conclave_code code, const char *hint, const char *format, ...)
{
    ASSERT(cli != NULL && format != NULL);
    char message[MESSAGE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    return report(cli, code, message, hint, NULL);
}

int cli_failure(struct cli *cli, const json_t *reply)
{
    return cli_failure_hinted(cli, NULL, reply);
}

int cli_failure_hinted(struct cli *cli, const char *hint, const json_t *reply)
{
    ASSERT(cli != NULL && cli->client != NULL);
    const struct conclave_failure *failure = conclave_last_failure(cli->client);
    ASSERT(failure->code != CONCLAVE_OK);
    if (failure->code == CONCLAVE_PROOF_NEEDED && cli->identify_status != 0) {
        return cli->identify_status;
    }
    struct scope scope = {0};
    const char *message = cli->output.json ? failure->message
                                           : message_times(&scope, failure->message);
    int status = report(cli, failure->code, message, hint, reply);
    scope_clear(&scope);
    return status;
}

int cli_no_memory(struct cli *cli)
{
    return cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "%s", conclave_code_text(CONCLAVE_NO_MEMORY));
}

int cli_usage(struct cli *cli, const char *format, ...)
{
    ASSERT(cli != NULL && format != NULL);
    char message[MESSAGE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    const char *group = cli->group == NULL ? NULL : cli->group->name;
    const char *verb = cli->command == NULL ? NULL : cli->command->verb;
    const char *command = scope_join(&cli->scope, " ", "conclave", group, verb);
    return report(cli, CONCLAVE_USAGE, message,
                  scope_format(&cli->scope, "see `%s --help`", command), NULL);
}

/* Collects the options of all commands, to tell command names from arguments of options. */
static size_t gather_tables(const struct args_option *tables[TABLES_MAX])
{
    size_t count = 0;
    tables[count++] = cli_global_options;
    for (const struct command_group *const *group = cli_groups(); *group != NULL; group++) {
        for (size_t j = 0; j < (*group)->command_count; j++) {
            if ((*group)->commands[j].options != NULL) {
                ASSERT(count < TABLES_MAX);
                tables[count++] = (*group)->commands[j].options;
            }
        }
    }
    return count;
}

int cli_unknown_group(struct cli *cli, const char *word)
{
    const char *names[TABLES_MAX];
    size_t count = 0;
    for (const struct command_group *const *group = cli_groups(); *group != NULL; group++) {
        ASSERT(count < TABLES_MAX);
        names[count++] = (*group)->name;
    }
    const char *near = nearest_word(word, names, count);
    const char *hint = near == NULL
                           ? "`conclave help` lists the commands"
                           : scope_format(&cli->scope, "did you mean `conclave %s`?", near);
    return cli_error(cli, CONCLAVE_USAGE, hint, "there is no command \"%s\"", word);
}

int cli_unknown_command(struct cli *cli, const char *word)
{
    const char *names[TABLES_MAX];
    size_t count = 0;
    for (size_t i = 0; i < cli->group->command_count && count < TABLES_MAX; i++) {
        if (cli->group->commands[i].verb != NULL) {
            names[count++] = cli->group->commands[i].verb;
        }
    }
    const char *near = nearest_word(word, names, count);
    const char *group = cli->group->name;
    const char *hint =
        near == NULL ? scope_format(&cli->scope, "`conclave help %s` lists its commands", group)
                     : scope_format(&cli->scope, "did you mean `conclave %s %s`?", group, near);
    return cli_error(cli, CONCLAVE_USAGE, hint, "there is no command %s %s", cli->group->name,
                     word);
}

/* Finds the command's names in argv. Returns 0 or the exit status. With --help, `command` stays
 * NULL if there is no command or only a group's name. */
static int find_command(struct cli *cli, int argc, char **argv, size_t places[2])
{
    const struct args_option *tables[TABLES_MAX];
    size_t table_count = gather_tables(tables);
    char *const *words = argv + 1;
    size_t count = (size_t)argc - 1;
    places[0] = args_find_word(words, count, 0, tables, table_count);
    places[1] = SIZE_MAX;
    if (places[0] == SIZE_MAX) {
        return 0;
    }
    cli->group = cli_find_group(words[places[0]]);
    if (cli->group == NULL) {
        return cli_unknown_group(cli, words[places[0]]);
    }
    if (cli->group->commands[0].verb == NULL) {
        cli->command = &cli->group->commands[0];
        return 0;
    }
    places[1] = args_find_word(words, count, 1, tables, table_count);
    if (places[1] == SIZE_MAX) {
        return 0;
    }
    cli->command = cli_find_command(cli->group, words[places[1]]);
    return cli->command == NULL ? cli_unknown_command(cli, words[places[1]]) : 0;
}

/* Parses all arguments except the command's names. */
static int parse_options(struct cli *cli, int argc, char **argv, const size_t places[2])
{
    const struct args_option *tables[2] = {cli_global_options,
                                           cli->command == NULL ? NULL : cli->command->options};
    char **rest = scope_allocate(&cli->settings, (size_t)argc + 1, sizeof *rest);
    if (rest == NULL) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, "", "out of memory");
    }
    size_t count = 0;
    for (size_t i = 0; i + 1 < (size_t)argc; i++) {
        if (i != places[0] && i != places[1]) {
            rest[count++] = argv[i + 1];
        }
    }
    int status = 0;
    if (!args_parse(&cli->args, rest, count, tables, 2)) {
        status = cli->args.hint[0] != '\0'
                     ? cli_error(cli, CONCLAVE_USAGE, cli->args.hint, "%s", cli->args.problem)
                     : cli_usage(cli, "%s", cli->args.problem);
    }
    return status;
}

/* Reads the chair's public key from CONCLAVE_CHAIR_KEY, for commands that verify signatures of
 * nodes: receipts, audits, witnesses and backups. */
static int read_chair_key(struct cli *cli)
{
    const char *text = getenv("CONCLAVE_CHAIR_KEY");
    if (text == NULL || text[0] == '\0') {
        return 0;
    }
    if (auth_public_key_parse(text, cli->chair_key_bytes) != CONCLAVE_OK &&
        !convert_hex_parse(text, cli->chair_key_bytes, sizeof cli->chair_key_bytes)) {
        return cli_usage(
            cli, "CONCLAVE_CHAIR_KEY %s: not a public key as printed by `conclave key show`", text);
    }
    cli->chair_key = cli->chair_key_bytes;
    return 0;
}

static int read_globals(struct cli *cli, uint64_t timeout_ms)
{
    cli->stale = args_given(&cli->args, "stale");
    cli->output.quiet = args_given(&cli->args, "quiet");
    if (args_given(&cli->args, "no-color")) {
        cli->output.color = false;
        cli->output.error_color = false;
    }
    const char *timeout = args_text(&cli->args, "timeout");
    cli->timeout_ms = timeout_ms;
    if (timeout != NULL &&
        (!format_parse_duration(timeout, &cli->timeout_ms) || cli->timeout_ms == 0)) {
        return cli_usage(cli, "--timeout %s: not a duration such as 500ms, 10s or 2m", timeout);
    }
    TRY(read_chair_key(cli));
    return target_read(cli);
}

/* Runs cli->command. `timeout_ms` is the default for --timeout. */
static int run_command(struct cli *cli, uint64_t timeout_ms)
{
    const struct command *command = cli->command;
    if (cli->args.word_count < command->words_min) {
        return cli_usage(cli, "conclave %s%s%s needs %s", cli->group->name,
                         command->verb == NULL ? "" : " ",
                         command->verb == NULL ? "" : command->verb,
                         command->usage == NULL ? "more words" : command->usage);
    }
    if (cli->args.word_count > command->words_max) {
        return cli_usage(cli, "%s is one word too many", args_word(&cli->args, command->words_max));
    }
    TRY(read_globals(cli, timeout_ms));
    int status = command->run(cli);
    if (status == 0 && cli->scope.failed) {
        status = cli_no_memory(cli);
    }
    if (status == 0) {
        receipts_after_command(cli);
    }
    if (fflush(cli->output.file) != 0 || ferror(cli->output.file)) {
        return cli_error(cli, CONCLAVE_IO, "", "the output could not be written");
    }
    return status;
}

/* Answers `conclave` without a command: on a terminal with the user's to-do list, if there is a key
 * file. Programs and new users get a usage error. */
static int run_nothing(struct cli *cli)
{
    bool is_person = cli->output.terminal && isatty(STDIN_FILENO) == 1 && !cli->output.json;
    if (is_person) {
        TRY(target_read_key_path(cli));
    }
    if (!is_person || access(cli->key_path, F_OK) != 0) {
        return cli_usage(cli, "no command is given");
    }
    cli->group = cli_find_group("todo");
    cli->command = &cli->group->commands[0];
    int status = run_command(cli, FIRST_PAGE_TIMEOUT_MS);
    output_print(&cli->output, OUTPUT_DIM, "`conclave help` lists all commands\n");
    return status;
}

static int dispatch(struct cli *cli, int argc, char **argv)
{
    size_t places[2];
    TRY(find_command(cli, argc, argv, places));
    TRY(parse_options(cli, argc, argv, places));
    bool help = args_given(&cli->args, "help");
    if (args_given(&cli->args, "version")) {
        cli->group = cli_find_group("version");
        cli->command = &cli->group->commands[0];
        return run_command(cli, DEFAULT_TIMEOUT_MS);
    }
    if (cli->group == NULL) {
        if (!help) {
            return run_nothing(cli);
        }
        cli_help(&cli->output, NULL, NULL);
        return 0;
    }
    if (cli->command == NULL) {
        if (!help) {
            return cli_usage(cli, "%s needs a command after it", cli->group->name);
        }
        cli_help(&cli->output, cli->group, NULL);
        return 0;
    }
    if (help) {
        cli_help(&cli->output, cli->group, cli->command);
        return 0;
    }
    return run_command(cli, DEFAULT_TIMEOUT_MS);
}

void cli_release(struct cli *cli)
{
    scope_clear(&cli->scope);
    scope_clear(&cli->settings);
}

int cli_main(int argc, char **argv)
{
    struct cli cli = {.program = argv[0]};
    /* Lock the key in memory if the system allows it, so that it is never swapped out. */
    (void)sodium_mlock(&cli.key, sizeof cli.key);
    output_start(&cli.output);
    /* look for --json first, because it also applies to errors in the options */
    for (int i = 1; i < argc; i++) {
        cli.output.json = cli.output.json || strcmp(argv[i], "--json") == 0;
    }
    struct scope translation = {0};
    const char *problem = catalogue_load(&translation, getenv(CATALOGUE_VARIABLE));
    int status;
    if (argc < 1 || auth_init() != CONCLAVE_OK) {
        status = cli_error(&cli, CONCLAVE_INTERNAL, "", "libsodium does not start");
    } else if (problem != NULL) {
        status = cli_error(&cli, CONCLAVE_CONFIG, "correct the file, or unset " CATALOGUE_VARIABLE,
                           CATALOGUE_VARIABLE ": %s", problem);
    } else {
        status = dispatch(&cli, argc, argv);
    }
    conclave_close(cli.client);
    (void)sodium_munlock(&cli.key, sizeof cli.key); /* wipes the key */
    key_file_wipe(&cli.reader);
    cli_release(&cli);
    scope_clear(&translation);
    json_decref(cli.output.warnings);
    args_close(&cli.args);
    (void)fflush(cli.output.error);
    return status;
}
