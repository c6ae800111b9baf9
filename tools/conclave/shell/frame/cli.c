/* Reports errors with hints, and sets up the state of a run. See cli.h. */
#include "shell/frame/cli.h"

#include <stdarg.h>
#include <string.h>
#include <unistd.h>

#include "common/base/commas.h"
#include "shell/frame/message_times.h"
#include "shell/frame/endpoint_kind.h"
#include "common/base/decimal.h"

#define U64_DIGITS    20u
#define MESSAGE_BYTES 2048u /* longer messages are cut, because they can quote any input */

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
static const char *hint_for_right(const struct cli *cli, struct answer reply)
{
    if (cli->group != NULL && strcmp(cli->group->name, "invite") == 0 &&
        answer_is(reply, "details.power", "membership")) {
        return args_given(&cli->args, "again")
                   ? "officers let a voter without a link in by `conclave recovery`"
                   : "an officer with the power register adds --status applicant instead, and the "
                     "newcomer then applies";
    }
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
    const char *hint = cli->hint == NULL ? NULL : cli->hint(cli, scope, code);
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
        return "first add a voting node (`conclave cluster token` or `add`), or replace the node. "
               "To go from two hosts to one, restore a backup there. To move the only host, see "
               "\"Move one server\" in docs/operating/NODES.md";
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
        return hint_for_right(cli, answer_borrow(scope, reply));
    case CONCLAVE_BAD_VALUE:
        return hint_for_value(answer_borrow(scope, reply));
    case CONCLAVE_NOT_ON_ROLL:
        return "`conclave poll roll POLL` shows who may vote";
    case CONCLAVE_RATIONALE_MISSING:
        return "add a rationale: --why QUESTION=TEXT";
    case CONCLAVE_BY_MISSING:
        return "add --prompt FILE, a file with all that the AI model was given";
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
    if (cli->troubles != NULL) {
        (void)json_object_set(object, "troubles", cli->troubles);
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
    if (cli->source != NULL) {
        message = cli->locate(cli->source, &scope, code, message, reply);
    }
    hint = hint == NULL ? hint_for(cli, &scope, code, reply) : hint;
    cli_suggest *suggest = cli->suggest;
    if (suggest != NULL) {
        cli->suggest = NULL;
        const char *suggestion = suggest(cli, &scope, code, message);
        hint = scope_join(&scope, strchr(suggestion, '?') == NULL ? ". " : " ", suggestion, hint);
    }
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

int cli_refusal(struct cli *cli, struct answer refusal)
{
    const char *name = answer_text(refusal, "code");
    const char *message = answer_text(refusal, "message");
    enum conclave_code code = conclave_code_from_name(name, strlen(name));
    return report(
        cli, code == CONCLAVE_OK || code == CONCLAVE_CODE_COUNT ? CONCLAVE_INTERNAL : code,
        cli->output.json ? message : message_times(refusal.scope, message), NULL, refusal.json);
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

void cli_release(struct cli *cli)
{
    scope_clear(&cli->scope);
    scope_clear(&cli->settings);
}

int cli_set_endpoints(struct cli *cli, const char *text)
{
    conclave_close(cli->client);
    cli->client = NULL;
    cli->endpoint_count = 0;
    for (struct slice endpoint; commas_next(&text, &endpoint);) {
        if (cli->endpoint_count == LIMIT_ENDPOINTS) {
            return cli_usage(cli, "more than %u endpoints", LIMIT_ENDPOINTS);
        }
        cli->endpoints[cli->endpoint_count++] = scope_copy(&cli->settings, endpoint);
    }
    return cli->settings.failed ? cli_no_memory(cli) : 0;
}

int cli_number(struct cli *cli, const char *option, uint64_t least, uint64_t most,
               uint64_t otherwise, uint64_t *value)
{
    ASSERT(cli != NULL && option != NULL && value != NULL);
    const char *text = args_text(&cli->args, option);
    *value = otherwise;
    if (text == NULL) {
        return 0;
    }
    if (decimal_parse_u64(text, value) && *value >= least && *value <= most) {
        return 0;
    }
    bool can_be_too_large = most < UINT64_MAX - 1 || strlen(text) >= U64_DIGITS;
    if (!can_be_too_large) {
        return cli_usage(cli, "--%s %s: not a whole number from %llu up", option, text,
                         (unsigned long long)least);
    }
    return cli_usage(cli, "--%s %s: not a whole number from %llu to %llu", option, text,
                     (unsigned long long)least, (unsigned long long)most);
}
