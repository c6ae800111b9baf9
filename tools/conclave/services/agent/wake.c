/* See wake.h.
 *
 * The happy path is: read the list -> plan -> store the run in the ledger -> run the command ->
 * store the outcome -> read the list again. The run is stored first, so that no crash can exceed
 * the budget. During a run the process only probes the cluster, and events wait.
 *
 * The member's folder has these files:
 *
 *     LOCK          locked by the process
 *     RUN           see run.h
 *     ledger.json   see ledger.h
 *     mcp.json      for CONCLAVE_MCP_CONFIG
 *     items.json    for CONCLAVE_ITEMS, if the items are too many for a variable
 */
#include "services/agent/wake.h"

#include <stdlib.h>
#include <string.h>

#include "common/base/clock.h"
#include "shared/contexts/store.h"
#include "shell/files/directory.h"
#include "shell/files/kept_file.h"
#include "shared/session/session.h"
#include "shared/session/target.h"
#include "services/notify/service.h"
#include "services/notify/refresh.h"
#include "services/agent/alert.h"
#include "services/agent/codex.h"
#include "services/agent/lean_task.h"
#include "services/agent/run.h"
#include "services/agent/server.h"
#include "shared/receipts/lost.h"

/* Only a few items appear without an event, such as a meeting a week before it begins. */
#define REFRESH_MS     300000u
#define EVENTS_GAP_MS  2000u /* a hundred agents on one address stay within a gateway's rate */
#define PROBE_MAX_MS   3000u
#define QUERY_RETRY_MS 2000u
#define BLIND_MS       600000u /* without a list for this long, the owner gets an alert */
#define VARIABLE_BYTES 16384u
#define CLUSTER_DIGITS 16 /* of the cluster's id in the name of a folder */
#define UNDONE         "these items are not settled"

struct wake {
    struct cli *cli;
    const struct wake_settings *settings;
    struct recipient recipient;
    struct state state;
    struct state exclusion; /* only a lock; see lock_member */
    struct items_source source;
    json_t *ledger;
    uint64_t resumes_ms;    /* the user was told that the budget allows no run before this time */
    bool has_failed;        /* the last run has failed, or had an outage */
    bool has_outage;        /* a probe has failed during the present run */
    uint64_t probe_next_ms; /* the monotonic time of the next probe */
    uint64_t blind_ms;      /* the wall time of the next alert about an outage; 0: no outage */
    char cause[256];        /* what the last run says about an undone duty */
};

static const char *path_of(const struct wake *wake, struct scope *scope, const char *name)
{
    return scope_format(scope, "%s/%s", wake->state.directory, name);
}

static int save(struct wake *wake)
{
    return wake->cli->scope.failed
               ? cli_no_memory(wake->cli)
               : state_write(wake->cli, &wake->state, "", "ledger", json_incref(wake->ledger));
}

/* --- The log --- */

/* Prints a line: `text`, or with --json the object. Takes the reference to the object. */
static void say(const struct wake *wake, const char *schema, json_t *object, const char *text)
{
    const struct output *output = &wake->cli->output;
    if (output->json) {
        output_json_line(output, schema, object);
    } else {
        json_decref(object);
        if (!output->quiet) {
            output_print(output, OUTPUT_PLAIN, "%s: %s\n", wake->settings->member, text);
        }
    }
    (void)fflush(output->file);
}

/* Reports a run, which is a `running` of the ledger. `duration_ms` is NULL if it is unknown.
 * The run has `left` if the list was read afterwards. */
static void say_run(const struct wake *wake, struct answer run, enum ledger_outcome effect,
                    const char *outcome, const char *problem, const uint64_t *duration_ms)
{
    struct scope *scope = run.scope;
    size_t given_up = 0;
    answer_foreach (item, run, "items") {
        uint64_t most = wake->settings->rules.attempts;
        bool is_last = most > 0 && answer_u64(item, "attempt") >= most;
        given_up += effect == LEDGER_FAILED && is_last ? 1 : 0;
    }
    struct builder text = builder_begin(scope);
    builder_format(&text, "run %s at %s for %s: %s", answer_text(run, "run"),
                   scope_time(scope, answer_u64(run, "started")),
                   items_summary(answer_at(run, "items")), problem == NULL ? "done" : "failed");
    if (duration_ms != NULL) {
        builder_format(&text, " after %.1f s", (double)*duration_ms / 1000);
    }
    if (problem != NULL) {
        builder_format(&text, ": %s", problem);
    }
    if (answer_u64(run, "left") > 0) {
        builder_add(&text, answer_format(run, "; duties left on the list: {left}"));
    }
    if (given_up > 0) {
        builder_format(&text, "; %zu item%s no attempt left", given_up,
                       given_up == 1 ? " has" : "s have");
    }
    say(wake, "agent.run",
        json_pack("{s:s, s:s, s:s, s:s?, s:s, s:s?, s:s, s:O?, s:O?}", "member",
                  wake->settings->member, "run", answer_text(run, "run"), "started",
                  answer_text(run, "started"), "duration_ms",
                  duration_ms == NULL ? NULL : scope_number(scope, *duration_ms), "outcome",
                  outcome, "problem", problem, "given_up", scope_number(scope, given_up), "items",
                  answer_at(run, "items").json, "left", answer_at(run, "left").json),
        text.text);
}

static void say_budget(struct wake *wake, const struct ledger_plan *plan)
{
    struct scope *scope = plan->items.scope;
    if (wake->resumes_ms == plan->resumes_ms) {
        return;
    }
    wake->resumes_ms = plan->resumes_ms;
    say(wake, "agent.budget",
        json_pack("{s:s, s:s, s:b, s:s}", "member", wake->settings->member, "resumes",
                  scope_number(scope, plan->resumes_ms), "reserved", plan->is_reserved, "waiting",
                  scope_number(scope, answer_count(plan->items, ""))),
        scope_format(scope, "the budget of %s is used up%s; it resumes at %s for %s",
                     wake->settings->budget,
                     plan->is_reserved ? ", except for the runs reserved for decisions" : "",
                     scope_time(scope, plan->resumes_ms), items_summary(plan->items)));
}

/* Sends the alerts that are due now, or by `until_ms`. Lowers `wake_ms` to the time of the next
 * one. Returns whether the ledger has changed. */
static bool send_alerts(struct wake *wake, const char *cause, uint64_t until_ms, uint64_t *wake_ms)
{
    struct scope scope = {.parent = &wake->cli->scope};
    struct answer ledger = answer_borrow(&scope, wake->ledger);
    struct conclave_time time;
    conclave_time(wake->cli->client, &time);
    struct answer items =
        alert_due(ledger, until_ms > time.now_ms ? until_ms : time.now_ms, wake_ms);
    bool is_due = answer_count(items, "") > 0;
    if (is_due) {
        alert_postpone(ledger, items, time.now_ms,
                       alert_send(wake->cli, wake->settings->member, cause, items));
    }
    scope_clear(&scope);
    return is_due;
}

/* --- Outages ---
 *
 * A model whose tools cannot reach the cluster gives up, and its client still ends with status 0.
 * So the cluster is probed during a run. A tool fails only after it has tried for the whole
 * --timeout. A probe and the pause before it take at most a third of that time each, so every
 * outage that makes a tool fail also makes a probe fail. */

static uint64_t probe_ms(const struct cli *cli)
{
    uint64_t third_ms = (cli->timeout_ms + 2) / 3;
    return third_ms < PROBE_MAX_MS ? third_ms : PROBE_MAX_MS;
}

/* Sends a query that needs a quorum, if the pause since the last one is over. */
static void probe(void *context)
{
    struct wake *wake = context;
    struct cli *cli = wake->cli;
    (void)send_alerts(wake, "its run has not ended yet", 0, &(uint64_t){0}); /* end_run saves */
    if (wake->has_outage || monotonic_now_ms() < wake->probe_next_ms) {
        return;
    }
    struct scope scope = {.parent = &cli->scope};
    conclave_set_timeout(cli->client, probe_ms(cli));
    struct answer member = cli_ask(cli, "member.get",
                                   PARAMS(param_text("id", wake->settings->member)),
                                   .scope = &scope, .is_fresh = true, .is_quiet = true);
    conclave_set_timeout(cli->client, cli->timeout_ms);
    wake->has_outage = member.json == NULL && service_is_outage(cli_source(cli)->code);
    wake->probe_next_ms = monotonic_now_ms() + probe_ms(cli);
    scope_clear(&scope);
}

/* Is called whenever the list or the events cannot be read. Votes may open meanwhile. */
static void take_outage(void *context)
{
    static const char cause[] = "it cannot read its to-do list, and may miss votes";
    struct wake *wake = context;
    uint64_t now_ms = clock_wall_ms(&clock_system);
    (void)send_alerts(wake, cause, 0, &(uint64_t){0}); /* a restart may repeat them */
    if (wake->blind_ms == 0) {
        wake->blind_ms = now_ms + BLIND_MS;
    } else if (now_ms >= wake->blind_ms) {
        struct scope scope = {.parent = &wake->cli->scope};
        wake->blind_ms = now_ms + alert_send(wake->cli, wake->settings->member, cause,
                                             answer_borrow(&scope, NULL));
        scope_clear(&scope);
    }
}

/* --- Runs --- */

/* Writes the files for the command, and sets the value of CONCLAVE_ITEMS. `tools` is NULL for all.
 * Returns 0 or the exit status. */
static int prepare(struct wake *wake, struct answer items, const char *tools, const char **value)
{
    struct cli *cli = wake->cli;
    *value = scope_own(items.scope, json_dumps(items.json, JSON_COMPACT), free);
    if (*value == NULL) {
        return cli_no_memory(cli);
    }
    TRY(state_write(cli, &wake->state, "", "mcp",
                    server_with_tools(items.scope, wake->settings->server, tools)));
    if (strlen(*value) < VARIABLE_BYTES) {
        return 0;
    }
    *value = path_of(wake, items.scope, "items.json");
    return state_write(cli, &wake->state, "", "items", json_incref(items.json));
}

/* Returns "NAME=PATH" with an absolute path, or "NAME=" if `path` is NULL. */
static const char *file_variable(struct scope *scope, const char *name, const char *path)
{
    return scope_format(scope, "%s=%s", name,
                        path == NULL ? "" : directory_absolute_path(scope, path));
}

/* Reads the list again, and sets the run's `left` to the number of its duties that are still there.
 */
static void judge(struct wake *wake, struct answer run, uint64_t now_ms)
{
    struct answer todo = refresh_ask_list(wake->cli, run.scope, wake->settings->member);
    struct answer list = items_read(wake->cli, &wake->source, todo, now_ms, &(uint64_t){0});
    if (todo.json == NULL || list.json == NULL) {
        return;
    }
    size_t left = 0;
    answer_foreach (item, run, "items") {
        struct answer listed = items_find(list, item);
        left += answer_is(listed, "demand", "duty") &&
                        strcmp(ledger_key(listed), ledger_key(item)) == 0
                    ? 1
                    : 0;
    }
    (void)json_object_set_new(run.json, "left", json_string(scope_number(run.scope, left)));
    (void)alert_watch(answer_borrow(run.scope, wake->ledger), list, now_ms);
    wake->has_failed = wake->has_failed || (wake->settings->rules.is_lean && left > 0);
}

/* Stores and reports the outcome of the run that began at `start_ms`. Returns 0 or the exit status.
 */
static int end_run(struct wake *wake, struct scope *scope, struct run_result result,
                   uint64_t start_ms, uint64_t duration_ms)
{
    struct answer ledger = answer_borrow(scope, wake->ledger);
    struct answer run = answer_keep(scope, answer_at(ledger, "running"));
    enum ledger_outcome effect = LEDGER_DONE;
    const char *outcome = "done";
    if (result.was_stopped) {
        effect = LEDGER_STOPPED;
        outcome = "stopped";
    } else if (wake->has_outage) {
        effect = LEDGER_OUTAGE;
        outcome = "outage";
        result.problem = "the cluster did not answer during the run";
    } else if (result.problem != NULL) {
        effect = LEDGER_FAILED;
        outcome = result.was_late ? "time_limit" : "failed";
    }
    wake->has_failed = effect == LEDGER_FAILED || effect == LEDGER_OUTAGE;
    ledger_end(ledger, &wake->settings->rules, effect, start_ms + duration_ms);
    (void)snprintf(wake->cause, sizeof wake->cause, "%s",
                   result.problem == NULL
                       ? UNDONE
                       : scope_format(scope, "its last run has failed: %s", result.problem));
    items_forget(&wake->source);
    if (effect == LEDGER_DONE || effect == LEDGER_FAILED) {
        judge(wake, run, start_ms + duration_ms);
    }
    int status = save(wake);
    say_run(wake, run, effect, outcome, result.problem, &duration_ms);
    return status;
}

/* Runs the command for the planned items of the list. Returns 0 or the exit status. */
static int run_for(struct wake *wake, struct answer todo, const struct ledger_plan *plan,
                   uint64_t now_ms)
{
    struct answer items = plan->items;
    const struct wake_settings *settings = wake->settings;
    struct scope *scope = items.scope;
    const char *value = NULL;
    const char *tools = NULL;
    const char *task = settings->rules.is_lean
                           ? lean_task(wake->cli, settings, todo, items, &tools)
                           : items_task(items, settings->member, settings->time_limit_ms);
    TRY(prepare(wake, items, tools, &value));
    const struct cli *cli = wake->cli;
    const char *const variables[] = {
        scope_format(scope, "CONCLAVE_MEMBER=%s", settings->member),
        scope_format(scope, "CONCLAVE_ITEMS=%s", value),
        scope_format(scope, "CONCLAVE_MCP_CONFIG=%s", path_of(wake, scope, "mcp.json")),
        /* Without the rest, a `conclave` that the command runs would use the default key or
         * context, which may be the operator's. An empty variable counts as unset. */
        scope_format(scope, "CONCLAVE_CONTEXT=%s", cli->context == NULL ? "" : cli->context->name),
        scope_format(scope, "CONCLAVE_ENDPOINTS=%s",
                     cli->context == NULL ? target_endpoints(cli, scope) : ""),
        file_variable(scope, "CONCLAVE_KEY", cli->key_path),
        file_variable(scope, "CONCLAVE_CA", cli->ca),
        file_variable(scope, "CONCLAVE_CERT", cli->certificate),
        file_variable(scope, "CONCLAVE_CERT_KEY", cli->certificate_key),
        cli->context == NULL ? NULL : "CONCLAVE_CLUSTER=", NULL};
    struct program_options command = {.words = settings->words,
                                      .variables = variables,
                                      .input = slice_of_text(task),
                                      .timeout_ms = settings->time_limit_ms};
    wake->resumes_ms = 0;
    ledger_begin(answer_borrow(scope, wake->ledger), plan, now_ms);
    TRY(save(wake));
    uint64_t start_ms = monotonic_now_ms();
    wake->has_outage = false;
    wake->probe_next_ms = start_ms + probe_ms(cli);
    struct run_result result = {.problem = codex_confine(scope, &command.words)};
    if (result.problem == NULL) {
        result = run_command(scope, &command, path_of(wake, scope, "RUN"), probe, wake);
    }
    return end_run(wake, scope, result, now_ms, monotonic_now_ms() - start_ms);
}

/* --- The hooks of the service --- */

static int take_list(void *context, struct answer todo, uint64_t now_ms, uint64_t *wake_ms)
{
    struct wake *wake = context;
    *wake_ms = UINT64_MAX;
    enum conclave_code code = lost_add_items(wake->cli, wake->settings->member, todo);
    struct answer list = code == CONCLAVE_OK
                             ? items_read(wake->cli, &wake->source, todo, now_ms, wake_ms)
                             : answer_borrow(todo.scope, NULL);
    if (list.json == NULL) {
        code = code == CONCLAVE_OK ? cli_source(wake->cli)->code : code;
        *wake_ms = now_ms + QUERY_RETRY_MS;
        take_outage(wake);
        return code == CONCLAVE_OK ? cli_no_memory(wake->cli)
               : service_is_outage(code) && !wake->settings->once
                   ? 0
                   : cli_query_failure(wake->cli, code);
    }
    wake->blind_ms = 0;
    struct answer ledger = answer_borrow(todo.scope, wake->ledger);
    struct ledger_plan plan = ledger_plan(ledger, &wake->settings->rules, list, now_ms);
    bool has_changed = alert_watch(ledger, list, now_ms) || plan.has_changed;
    const char *cause = wake->cause;
    *wake_ms = plan.wake_ms < *wake_ms ? plan.wake_ms : *wake_ms;
    if (plan.is_allowed && !service_is_stopping()) {
        *wake_ms = 0; /* items may have appeared during the run */
        (void)send_alerts(wake, cause, 0, wake_ms);
        TRY(run_for(wake, todo, &plan, now_ms));
    } else if (!plan.is_allowed && answer_count(plan.items, "") > 0) {
        say_budget(wake, &plan);
        cause = scope_format(todo.scope, "its budget allows no run until %s",
                             scope_time(todo.scope, plan.resumes_ms));
    }
    /* With --once, no process may be there when the time of an alert comes. */
    uint64_t until_ms = wake->settings->once ? now_ms + ALERT_AFTER_MS : 0;
    return send_alerts(wake, cause, until_ms, wake_ms) || has_changed ? save(wake) : 0;
}

static int take_event(void *context, struct answer event, const struct conclave_place *after)
{
    struct wake *wake = context;
    (void)after;
    items_note_event(&wake->source, event);
    return 0;
}

/* Locks the member's folder. Also takes a lock in the user's data directory, so that a process with
 * another --state is excluded too. Returns 0 or the exit status. */
static int lock_member(struct wake *wake, const char *folder)
{
    struct cli *cli = wake->cli;
    char path[CLI_PATH_BYTES];
    const char *busy = scope_format(&cli->scope, "another `conclave agent` is running for %s",
                                    wake->settings->member);
    const char *hint = "stop it first, because two agents would act as one member";
    wake->state.directory = scope_format(&cli->scope, "%s/%s", wake->settings->directory, folder);
    TRY(state_lock(cli, &wake->state, busy, hint));
    if (kept_path(scope_format(&cli->scope, "agent-locks/%s", folder), path, sizeof path) !=
        CONCLAVE_OK) {
        return 0;
    }
    wake->exclusion.directory = scope_copy(&cli->scope, slice_of_text(path));
    return state_lock(cli, &wake->exclusion, busy, hint);
}

/* After a crash of `conclave agent`, the command that it started may still be running. Waits until
 * that command has exited. A watchdog process (the guard in run.c) kills it within seconds, unless
 * the watchdog was killed too. */
static void await_orphans(const struct wake *wake)
{
    const char *path = path_of(wake, &wake->cli->scope, "RUN");
    pid_t group = run_find_orphans(path);
    if (group != 0) {
        fprintf(wake->cli->output.error,
                "conclave: waiting for the end of an earlier run, the process group %ld; if these "
                "processes are not your agent's, delete %s\n",
                (long)group, path);
    }
    for (unsigned round = 0; group != 0 && !service_is_stopping(); round++) {
        program_pause(round);
        group = run_find_orphans(path);
    }
}

/* Reads the ledger, and reports a run that a crash has interrupted. Returns 0 or the exit status.
 */
static int recover(struct wake *wake)
{
    struct cli *cli = wake->cli;
    struct answer ledger = answer_borrow(&cli->scope, NULL);
    await_orphans(wake);
    int status = state_read(cli, &wake->state, "", "ledger", &ledger);
    wake->ledger = ledger.json == NULL ? json_object() : json_deep_copy(ledger.json);
    TRY(status);
    if (wake->ledger == NULL) {
        return cli_no_memory(cli);
    }
    if (json_object_del(wake->ledger, "running") == 0) {
        say_run(wake, answer_at(ledger, "running"), LEDGER_FAILED, "crashed",
                "`conclave agent` ended during the run", NULL);
        TRY(save(wake));
    }
    return 0;
}

static int begin(void *context, struct service *service, const char *cluster)
{
    struct wake *wake = context;
    const struct wake_settings *settings = wake->settings;
    struct scope *scope = &wake->cli->scope;
    /* A restored cluster gets a new ledger, because finished work may be lost. The budget stays. */
    json_t *former = wake->ledger == NULL ? NULL : scope_json(scope, wake->ledger);
    wake->ledger = NULL;
    items_forget(&wake->source);
    state_close(&wake->exclusion);
    state_close(&wake->state);
    TRY(lock_member(wake,
                    scope_format(scope, "%.*s-%s", CLUSTER_DIGITS, cluster, settings->member)));
    TRY(recover(wake));
    json_t *runs = json_object_get(former, "runs");
    if (runs != NULL && json_object_set(wake->ledger, "runs", runs) != 0) {
        return cli_no_memory(wake->cli);
    }
    if (!settings->once) {
        say(wake, "agent.ready", json_pack("{s:s}", "member", settings->member),
            scope_format(scope, "waiting for work, with a budget of %s", settings->budget));
    }
    return service_add(service, &wake->recipient, NULL);
}

/* Reports an exit with an error, unless that was done lately: cron or systemd will repeat it. */
static void alert_exit(struct cli *cli, const struct wake_settings *settings)
{
    const struct state state = {.directory = settings->directory};
    const char *name = scope_format(&cli->scope, "exit-%s", settings->member);
    struct answer last = answer_borrow(&cli->scope, NULL);
    uint64_t now_ms = clock_wall_ms(&clock_system);
    if (state_read(cli, &state, "", name, &last) == 0 &&
        now_ms - answer_u64(last, "at") < ALERT_AFTER_MS) {
        return;
    }
    (void)alert_send(cli, settings->member, "it has ended with an error, and may miss votes",
                     answer_borrow(&cli->scope, NULL));
    if (kept_directory_make(state.directory) == CONCLAVE_OK) {
        (void)!state_write(cli, &state, "", name, json_pack("{s:I}", "at", (json_int_t)now_ms));
    }
}

int wake_serve(struct cli *cli, const struct wake_settings *settings)
{
    struct wake wake = {.cli = cli,
                        .settings = settings,
                        .state = {.lock = -1},
                        .exclusion = {.lock = -1},
                        .cause = UNDONE,
                        .source = {.member = settings->member,
                                   .is_read_only = args_given(&cli->args, "read-only"),
                                   .has_office = args_given(&cli->args, "office"),
                                   .polls = settings->polls,
                                   .kinds = settings->kinds}};
    const struct service_hooks hooks = {.context = &wake,
                                        .begin = begin,
                                        .event = take_event,
                                        .outage = take_outage,
                                        .take_list = take_list,
                                        .refresh_ms = REFRESH_MS,
                                        .events_gap_ms = EVENTS_GAP_MS,
                                        .once = settings->once};
    recipient_init(&wake.recipient);
    (void)snprintf(wake.recipient.member, sizeof wake.recipient.member, "%s", settings->member);
    int status = service_run_hooked(cli, NULL, &hooks);
    /* If the lock was refused, another process serves the member. */
    if (status != 0 && args_given(&cli->args, "alert") &&
        (wake.state.directory == NULL || wake.ledger != NULL)) {
        alert_exit(cli, settings);
    }
    items_forget(&wake.source);
    json_decref(wake.ledger);
    state_close(&wake.exclusion);
    state_close(&wake.state);
    return status == 0 && settings->once && wake.has_failed ? EXIT_FAILURE : status;
}
