/* conclave todo: shows what waits for a member. */
#include "voting/todo.h"

#include <inttypes.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "frame/commands.h"
#include "frame/member_id.h"
#include "frame/own_clock.h"
#include "frame/session.h"
#include "terminal/text.h"
#include "arguments/until.h"
#include "common/json/convert.h"
#include "notify/delegate.h"
#include "voting/todo_item.h"

#define TELL_MS 1000u /* how long todo_tell may take */

int todo_own_id(struct cli *cli, char id[LIMIT_ID_BYTES + 1])
{
    ASSERT(cli != NULL && id != NULL);
    struct key_file file = {.locked = false};
    if (cli->key_loaded) {
        (void)snprintf(id, LIMIT_ID_BYTES + 1, "%s", cli->author);
        return 0;
    }
    if (access(cli->key_path, F_OK) != 0) {
        return cli_error(cli, CONCLAVE_NOT_FOUND,
                         "name a member (`conclave todo ID`), or your key file with --key FILE or "
                         "CONCLAVE_KEY",
                         "whose list? There is no key file %s", cli->key_path);
    }
    int status = session_read_key(cli, cli->key_path, &file);
    if (status == 0) {
        (void)snprintf(id, LIMIT_ID_BYTES + 1, "%s", file.member_id);
    }
    key_file_wipe(&file);
    return status;
}

json_t *todo_ask(struct cli *cli, const char *member, enum conclave_code *code)
{
    ASSERT(cli != NULL && cli->client != NULL && member != NULL && code != NULL);
    struct body params;
    body_init(&params);
    body_text(&params, "member", member);
    body_u64(&params, "limit", LIMIT_PAGE_ITEMS);
    if (cli->stale) {
        body_bool(&params, "stale", true);
    }
    json_t *answer = session_try(cli, "todo", &params, code);
    if (answer != NULL && !json_is_array(json_object_get(answer, "items"))) {
        json_decref(answer);
        answer = NULL;
        *code = CONCLAVE_INTERNAL;
    }
    return answer;
}

/* Prints the columns' names. The first has the time zone of the deadlines. */
static void print_header(const struct output *output, uint64_t now_ms, size_t due_width,
                         size_t what_width, bool own)
{
    time_t seconds = (time_t)(now_ms / 1000u);
    struct tm now;
    char zone[32] = "";
    if (localtime_r(&seconds, &now) != NULL && strftime(zone, sizeof zone, "%Z", &now) == 0) {
        zone[0] = '\0';
    }
    if (until_unknown_zone() != NULL) { /* the C library then uses UTC under the wrong name */
        (void)snprintf(zone, sizeof zone, "UTC");
    }
    int size = (int)strlen(zone) + (int)strlen("UNTIL ()");
    output_print(output, OUTPUT_BOLD, "UNTIL (%s)%*s%-*s  %s", zone,
                 2 + ((int)due_width > size ? (int)due_width - size : 0), "", (int)what_width,
                 "WHAT", own ? "TITLE AND COMMAND" : "TITLE");
    output_print(output, OUTPUT_PLAIN, "\n");
}

void todo_print_list(const struct cli *cli, const char *member, const json_t *answer, bool own,
                     uint64_t now_ms)
{
    const struct output *output = &cli->output;
    const json_t *items = json_object_get(answer, "items");
    size_t due_width = strlen("UNTIL (CEST)");
    size_t what_width = strlen("WHAT");
    size_t i;
    const json_t *item;
    if (json_array_size(items) == 0) {
        output_print(output, OUTPUT_PLAIN, "nothing waits for ");
        output_safe(output, OUTPUT_PLAIN, own ? "you" : member);
        output_print(output, OUTPUT_PLAIN, "\n");
        return;
    }
    json_array_foreach(items, i, item)
    {
        char due[TODO_DUE_BYTES];
        todo_due_text(convert_u64(item, "due"), now_ms, due);
        size_t width = text_width(todo_what(item));
        due_width = strlen(due) > due_width ? strlen(due) : due_width;
        what_width = width > what_width ? width : what_width;
    }
    print_header(output, now_ms, due_width, what_width, own);
    json_array_foreach(items, i, item)
    {
        todo_print(cli, item, own, now_ms, 0, due_width, what_width);
    }
    if (convert_bool(answer, "more")) {
        output_print(output, OUTPUT_NOTICE, "(there is more, but every vote is shown)\n");
    }
}

/* Finds the member whose key is used, without printing anything. Returns false if there is no
 * readable key file. `prompts` is set if using the key needs a passphrase. */
static bool find_own(const struct cli *cli, char id[LIMIT_ID_BYTES + 1], bool *prompts)
{
    struct key_file file = {.locked = false};
    bool found = cli->key_loaded || key_file_read(cli->key_path, &file) == CONCLAVE_OK;
    (void)snprintf(id, LIMIT_ID_BYTES + 1, "%s", cli->key_loaded ? cli->author : file.member_id);
    *prompts = !cli->key_loaded && file.locked;
    key_file_wipe(&file);
    return found;
}

static int run_todo(struct cli *cli)
{
    char own_id[LIMIT_ID_BYTES + 1] = "";
    const char *member = args_word(&cli->args, 0);
    bool prompts;
    enum conclave_code code;
    int status = member == NULL ? todo_own_id(cli, own_id) : member_id_resolve(cli, &member);
    if (status == 0) {
        status = session_connect(cli);
    }
    if (status != 0) {
        return status;
    }
    bool own = member == NULL || (find_own(cli, own_id, &prompts) && strcmp(member, own_id) == 0);
    member = member == NULL ? own_id : member;
    json_t *answer = todo_ask(cli, member, &code);
    if (answer == NULL) {
        return code == conclave_last_failure(cli->client)->code
                   ? cli_failure(cli, NULL)
                   : cli_error(cli, code, "", "the node's answer to todo is not valid");
    }
    if (own) {
        delegate_add(cli, own_id, answer_at(answer_borrow(&cli->scope, answer), "items"));
    }
    if (cli->output.json) {
        size_t i;
        json_t *item;
        json_array_foreach(json_object_get(answer, "items"), i, item)
        {
            todo_set_command(cli, item);
        }
        (void)json_object_set_new(answer, "member", json_string(member));
        output_json(&cli->output, "todo", answer);
        return 0;
    }
    todo_print_list(cli, member, answer, own, own_clock_cluster_ms(cli));
    json_decref(answer);
    return 0;
}

/* Prints "2 things wait for you, the first until Friday 17:00: conclave todo". */
static void print_summary(struct cli *cli, const json_t *answer)
{
    const struct output *output = &cli->output;
    const json_t *items = json_object_get(answer, "items");
    size_t count = json_array_size(items);
    uint64_t due_ms = convert_u64(json_array_get(items, 0), "due");
    char due[TODO_DUE_BYTES];
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    buffer_append(&command, "conclave todo", strlen("conclave todo"));
    todo_add_options(cli, &command);
    buffer_append(&command, "", 1);
    todo_due_text(due_ms, own_clock_cluster_ms(cli), due);
    output_print(output, OUTPUT_NOTICE, "%zu%s thing%s for you", count,
                 convert_bool(answer, "more") ? " and more" : "", count == 1 ? " waits" : "s wait");
    output_print(output, OUTPUT_PLAIN, "%s%s: ",
                 due_ms == 0  ? ""
                 : count == 1 ? ", due "
                              : ", the first due ",
                 due_ms == 0 ? "" : due);
    output_safe(output, OUTPUT_ACCENT,
                command.status == CONCLAVE_OK ? (const char *)command.data : "conclave todo");
    output_print(output, OUTPUT_PLAIN, "\n");
    buffer_close(&command);
}

void todo_tell(struct cli *cli, bool says_nothing)
{
    const struct output *output = &cli->output;
    char member[LIMIT_ID_BYTES + 1];
    bool prompts;
    enum conclave_code code;
    if (!output->terminal || output->json || output->quiet || !find_own(cli, member, &prompts) ||
        prompts || session_connect(cli) != 0) {
        return;
    }
    conclave_set_timeout(cli->client, TELL_MS);
    json_t *answer = todo_ask(cli, member, &code);
    if (json_array_size(json_object_get(answer, "items")) > 0) {
        print_summary(cli, answer);
    } else if (answer != NULL && says_nothing) {
        output_print(output, OUTPUT_DIM, "nothing else waits for you\n");
    }
    json_decref(answer);
    conclave_set_timeout(cli->client, cli->timeout_ms);
}

static const struct command todo_commands[] = {
    {.summary = "Show what waits for you, the soonest deadline first",
     .usage = "[MEMBER]",
     .details =
         "Each item has its deadline, and the command that settles it. Without MEMBER, shows "
         "the list of the member whose key is used. `conclave watch --mine` follows the list "
         "live.",
     .examples = "conclave todo\nconclave todo bob\nconclave todo --json | jq -r "
                 "'.items[].command'\n",
     .words_max = 1,
     .run = run_todo},
};

const struct command_group cli_group_todo = {"todo", "Show what waits for you", todo_commands, 1};
