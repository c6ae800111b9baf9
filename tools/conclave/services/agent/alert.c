/* See alert.h. */
#include "services/agent/alert.h"

#include <unistd.h>

#include "client/answer/fields.h"
#include "services/agent/ledger.h"
#include "shared/todo/todo_item.h"
#include "shell/frame/program.h"

#define COMMAND_MS 30000u
#define REPEAT_MS  86400000u
#define RETRY_MS   300000u
#define YEAR_MS    (UINT64_C(365) * 86400000u)

static void set_alert(struct answer alerts, struct answer item, uint64_t at_ms)
{
    if (json_object_set_new(alerts.json, ledger_key(item),
                            json_pack("{s:O, s:I}", "item", item.json, "at", (json_int_t)at_ms)) !=
        0) {
        scope_fail(alerts.scope);
    }
}

bool alert_watch(struct answer ledger, struct answer list, uint64_t now_ms)
{
    struct answer known = answer_at(ledger, "alerts");
    struct answer alerts = answer_own(list.scope, json_object());
    answer_foreach (item, list, "items") {
        uint64_t at_ms = answer_u64(answer_field(known, ledger_key(item)), "at");
        uint64_t due_ms = answer_u64(item, "due");
        if (answer_is(item, "demand", "owner")) {
            set_alert(alerts, item, at_ms);
        } else if (answer_is(item, "demand", "duty") && due_ms > now_ms) {
            uint64_t half_ms = (due_ms - now_ms) / 2;
            uint64_t first_ms = now_ms + (half_ms < ALERT_AFTER_MS ? half_ms : ALERT_AFTER_MS);
            set_alert(alerts, item, at_ms == 0 ? first_ms : at_ms);
        }
    }
    return json_equal(known.json, alerts.json) == 0 &&
           json_object_set(ledger.json, "alerts", alerts.json) == 0;
}

struct answer alert_due(struct answer ledger, uint64_t time_ms, uint64_t *wake_ms)
{
    struct answer items = answer_own(ledger.scope, json_array());
    answer_foreach_field (key, alert, ledger, "alerts") {
        uint64_t at_ms = answer_u64(alert, "at");
        if (answer_has(alert, "item.straw") && at_ms < answer_u64(ledger, "straw_alert")) {
            at_ms = answer_u64(ledger, "straw_alert");
        }
        if (at_ms > time_ms) {
            *wake_ms = at_ms < *wake_ms ? at_ms : *wake_ms;
        } else if (json_array_append(items.json, answer_at(alert, "item").json) != 0) {
            scope_fail(ledger.scope);
        }
    }
    return items;
}

void alert_postpone(struct answer ledger, struct answer items, uint64_t now_ms, uint64_t pause_ms)
{
    answer_foreach (item, items, "") {
        /* Outside authors and readers of reports stay applicants for good. */
        bool may_stay = answer_is(item, "kind", "applicant") && pause_ms == REPEAT_MS;
        uint64_t until_ms = now_ms + (may_stay ? YEAR_MS : pause_ms);
        set_alert(answer_at(ledger, "alerts"), item, until_ms);
        if (answer_has(item, "straw")) {
            (void)json_object_set_new(ledger.json, "straw_alert",
                                      json_integer((json_int_t)until_ms));
        }
    }
}

/* Returns why the command has failed, or NULL. */
static const char *run_hook(struct scope *scope, const char *command, const char *text)
{
    const struct program_options options = {
        .words = (const char *const[]){"/bin/sh", "-c", command, NULL},
        .variables = (const char *const[]){NULL},
        .input = slice_of_text(text),
        .files = {[STDOUT_FILENO] = STDERR_FILENO},
        .timeout_ms = COMMAND_MS};
    struct program program;
    const char *problem = program_start(scope, &options, &program);
    if (problem != NULL) {
        return problem;
    }
    program_wait(&program);
    return program_problem(scope, &program);
}

uint64_t alert_send(struct cli *cli, const char *member, const char *cause, struct answer items)
{
    struct scope *scope = items.scope;
    const char *command = args_text(&cli->args, "alert");
    struct builder text = builder_begin(scope);
    builder_format(&text, "the agent of %s needs you: %s\n", member, cause);
    answer_foreach (item, items, "") {
        const char *what = answer_format(
            item, answer_u64(item, "due") == 0 ? "{kind} {id}" : "{kind} {id}, due {due:time}");
        builder_format(&text, "  %s: %s\n", scope_safe(scope, what),
                       scope_safe(scope, todo_command(cli, item)));
    }
    /* Programs that use neither option expect only runs on standard output, and JSON errors. */
    if (!cli->output.json) {
        fprintf(cli->output.error, "conclave: %s", text.text);
    } else if (command != NULL || args_given(&cli->args, "lean")) {
        output_json_line(&cli->output, "agent.alert",
                         json_pack("{s:s, s:s, s:O*}", "member", member, "text", text.text, "items",
                                   items.json));
        (void)fflush(cli->output.file);
    }
    const char *problem = command == NULL ? NULL : run_hook(scope, command, text.text);
    if (problem != NULL) {
        fprintf(cli->output.error, "conclave: the command of --alert has failed: %s\n", problem);
    }
    return problem == NULL ? REPEAT_MS : RETRY_MS;
}
