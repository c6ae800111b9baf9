/* conclave todo: shows a member's to-do list. */
#include "commands/voting/todo.h"

#include <string.h>
#include <time.h>
#include <unistd.h>

#include "client/library/client.h"
#include "client/words/todo.h"
#include "shared/session/health.h"
#include "shared/session/member_id.h"
#include "shared/session/own_clock.h"
#include "shared/session/session.h"
#include "shell/terminal/text.h"
#include "shell/arguments/until.h"
#include "shared/todo/delegate.h"
#include "shared/todo/meetings.h"
#include "shared/todo/notices.h"
#include "shared/todo/todo_item.h"
#include "shared/receipts/lost.h"

#define TELL_MS  1000u /* how long todo_tell may take */
#define STALE_MS 3000u /* for a query that needs no quorum */

struct answer todo_ask(struct cli *cli, struct scope *scope, const char *member,
                       enum conclave_code *code)
{
    ASSERT(cli != NULL && cli->client != NULL && member != NULL && code != NULL);
    struct source *source = cli_source(cli);
    struct answer answer =
        source_ask(source, "todo",
                   PARAMS(param_text("member", member), param_number("limit", LIMIT_PAGE_ITEMS)),
                   .scope = scope, .is_quiet = true);
    *code = source->code;
    if (answer.json != NULL && !json_is_array(answer_at(answer, "items").json)) {
        answer.json = NULL;
        *code = CONCLAVE_INTERNAL;
    }
    if (answer.json != NULL && (*code = lost_add_items(cli, member, answer)) != CONCLAVE_OK) {
        answer.json = NULL;
    }
    return answer;
}

/* Returns the abbreviation of the user's time zone. */
static const char *zone_name(uint64_t now_ms)
{
    time_t seconds = (time_t)(now_ms / 1000u);
    struct tm now;
    if (until_unknown_zone() != NULL) {
        return "UTC"; /* for an unknown TZ, the C library uses UTC but keeps the unknown name */
    }
    return localtime_r(&seconds, &now) == NULL || now.tm_zone == NULL ? "" : now.tm_zone;
}

static size_t widest(size_t width, const char *text)
{
    return text_width(text) > width ? text_width(text) : width;
}

void todo_print_list(const struct cli *cli, const char *member, struct answer answer, bool own,
                     uint64_t now_ms)
{
    const struct output *output = &cli->output;
    struct scope *scope = answer.scope;
    size_t due_width = strlen("UNTIL (CEST)");
    size_t what_width = strlen("WHAT");
    if (answer_count(answer, "items") == 0) {
        output_safe(output, OUTPUT_PLAIN,
                    words_say(scope, own ? "todo.nothing" : "todo.nothing_for", "member", member));
        output_print(output, OUTPUT_PLAIN, "\n");
        return;
    }
    answer_foreach (item, answer, "items") {
        due_width = widest(due_width, words_todo_deadline(item, now_ms));
        what_width = widest(what_width, words_todo_short(item));
    }
    output_print(output, OUTPUT_BOLD, "%-*s  %-*s  %s", (int)due_width,
                 scope_format(scope, "UNTIL (%s)", zone_name(now_ms)), (int)what_width, "WHAT",
                 own ? "TITLE AND COMMAND" : "TITLE");
    output_print(output, OUTPUT_PLAIN, "\n");
    answer_foreach (item, answer, "items") {
        todo_print(cli, item, own, now_ms, 0, due_width, what_width);
    }
    if (answer_has(answer, "more")) {
        output_print(output, OUTPUT_NOTICE, "%s\n", words_say(scope, "todo.more"));
    }
}

/* Finds the member whose key is used, without printing anything. Returns false if there is no
 * readable key file. `prompts` is set if using the key needs a passphrase. */
static bool find_own(struct cli *cli, const char **id, bool *prompts)
{
    struct key_file file = {.locked = false};
    bool found = cli->key_loaded || key_file_read(cli->key_path, &file) == CONCLAVE_OK;
    *id = cli->key_loaded ? cli->author : scope_copy(&cli->scope, slice_of_text(file.member_id));
    *prompts = !cli->key_loaded && file.locked;
    key_file_wipe(&file);
    return found;
}

/* Returns the troubles of the servers if the member holds the power `nodes`. That needs no quorum.
 * Keeps the client's last failure. */
static struct answer ask_troubles(struct cli *cli, const char *member, bool has_quorum)
{
    const struct conclave_failure failure = cli->client->failure;
    struct answer health = answer_borrow(&cli->scope, NULL);
    conclave_set_timeout(cli->client, has_quorum ? cli->timeout_ms : STALE_MS);
    if (trouble_concerns(cli_ask(cli, "member.get",
                                 PARAMS(param_text("id", member), param_flag("stale", true)),
                                 .is_quiet = true, .is_fresh = true))) {
        health = health_glance(cli);
    }
    if (has_quorum && answer_is(health, "health", "no quorum")) {
        health.json = NULL; /* the nodes were only too slow for a glance */
    }
    cli->client->failure = failure;
    return trouble_list_worded(health);
}

static void print_troubles(const struct output *output, struct answer troubles)
{
    answer_foreach (trouble, troubles, "") {
        health_print(output, trouble);
    }
}

static int report_failure(struct cli *cli, enum conclave_code code, const char *own_id)
{
    if (code != conclave_last_failure(cli->client)->code) {
        return cli_error(cli, code, "", "the node's answer to todo is not valid");
    }
    if (own_id != NULL && (code == CONCLAVE_NO_LEADER || code == CONCLAVE_HALTED)) {
        struct answer troubles = ask_troubles(cli, own_id, false);
        cli->troubles = answer_count(troubles, "") > 0 ? troubles.json : NULL;
        if (!cli->output.json) {
            print_troubles(&cli->output, troubles);
        }
    }
    return cli_failure(cli, NULL);
}

static int run_todo(struct cli *cli)
{
    const char *own_id = "";
    const char *member = args_word(&cli->args, 0);
    bool prompts;
    enum conclave_code code;
    TRY(member == NULL ? session_own_id(cli, &own_id) : member_id_resolve(cli, &member));
    TRY(session_connect(cli));
    bool own = member == NULL || (find_own(cli, &own_id, &prompts) && strcmp(member, own_id) == 0);
    member = member == NULL ? own_id : member;
    struct answer answer = todo_ask(cli, &cli->scope, member, &code);
    if (answer.json == NULL) {
        return report_failure(cli, code, own ? own_id : NULL);
    }
    struct answer troubles = answer_borrow(&cli->scope, NULL);
    if (own) {
        delegate_add(cli, own_id, answer_at(answer, "items"));
        notices_add(cli, own_id, answer_at(answer, "items"), 0);
        meetings_add_elections(cli, answer_at(answer, "items"));
        troubles = ask_troubles(cli, own_id, !cli->stale);
    }
    bool has_troubles = answer_count(troubles, "") > 0;
    if (!cli->output.json) {
        print_troubles(&cli->output, troubles);
        if (!has_troubles || answer_count(answer, "items") > 0) {
            todo_print_list(cli, member, answer, own, own_clock_cluster_ms(cli));
        }
        return 0;
    }
    if (has_troubles) {
        (void)json_object_set(answer.json, "troubles", troubles.json);
    }
    answer_foreach (item, answer, "items") {
        todo_set_command(cli, item);
    }
    (void)json_object_set_new(answer.json, "member", json_string(member));
    output_json(&cli->output, "todo", json_incref(answer.json));
    return 0;
}

/* Prints "2 things wait for you, the first due Friday 17:00: conclave todo". */
static void print_summary(struct cli *cli, struct answer answer)
{
    const struct output *output = &cli->output;
    struct scope *scope = answer.scope;
    size_t count = answer_count(answer, "items");
    struct answer first = answer_at(answer, "items.0");
    uint64_t due_ms = answer_u64(first, "due");
    const char *id = answer_has(answer, "more") ? "todo.waiting_more" : "todo.waiting";
    output_print(output, OUTPUT_NOTICE, "%s", words_count(scope, id, count));
    output_print(output, OUTPUT_PLAIN, "%s%s: ", due_ms == 0 ? "" : words_comma(),
                 due_ms == 0 ? ""
                             : words_count(scope, "todo.first_due", count, "time",
                                           words_todo_deadline(first, own_clock_cluster_ms(cli))));
    output_safe(output, OUTPUT_ACCENT, todo_with_options(cli, scope, "conclave todo"));
    output_print(output, OUTPUT_PLAIN, "\n");
}

void todo_tell(struct cli *cli, bool says_nothing)
{
    const struct output *output = &cli->output;
    const char *member;
    bool prompts;
    enum conclave_code code;
    if (!output->terminal || output->json || output->quiet || !find_own(cli, &member, &prompts) ||
        prompts || session_connect(cli) != 0) {
        return;
    }
    conclave_set_timeout(cli->client, TELL_MS);
    struct answer answer = todo_ask(cli, &cli->scope, member, &code);
    if (answer_count(answer, "items") > 0) {
        print_summary(cli, answer);
    } else if (answer.json != NULL && says_nothing) {
        output_print(output, OUTPUT_DIM, "%s\n", words_say(answer.scope, "todo.nothing_else"));
    }
    conclave_set_timeout(cli->client, cli->timeout_ms);
}

static const struct command todo_commands[] = {
    {.summary = "Show what waits for you, the soonest deadline first",
     .usage = "[MEMBER]",
     .details =
         "Each item has its deadline, and the command that settles it. Without MEMBER, shows "
         "the list of the member whose key is used. `conclave watch --mine` follows the list "
         "live. Holders of the power `nodes` first see what is wrong with the servers, also "
         "without a quorum. With --json that is `troubles`, which is missing if all is well.",
     .manual = "On a terminal, `conclave` without a command shows the same list. `vote` and "
               "`status` end with a line about your list. For another member, the table omits the "
               "commands.",
     .examples = "conclave todo\nconclave todo bob\nconclave todo --json | jq -r "
                 "'.items[].command'\n",
     .words_max = 1,
     .run = run_todo},
};

const struct command_group cli_group_todo = {"todo", "Show what waits for you", todo_commands, 1};
