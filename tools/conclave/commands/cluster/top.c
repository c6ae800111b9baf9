/* conclave top: shows the cluster live on the whole screen, or once. */
#include "commands/cluster/top.h"

#include <poll.h>

#include "client/library/connection.h"
#include "client/answer/format.h"
#include "shared/session/session.h"

#define LOOK_MS         1500u /* time limit for one round of requests to all nodes */
#define INTERVAL_MS     1000u
#define INTERVAL_MS_MIN 100u
#define INTERVAL_MS_MAX 3600000u
#define POLLS_MAX       200u

/* --- Requests --- */

/* The node that is asked for polls and counters. */
struct asked_node {
    const struct cluster_view *view;
    size_t place;
};

static enum conclave_code send_query(void *context, const char *method, struct slice params,
                                     struct slice *answer)
{
    const struct asked_node *node = context;
    struct cluster_route route = node->view->nodes[node->place].route;
    struct conclave_bytes result = {.size = 0};
    uint64_t now_ms = client_now_ms();
    uint64_t left_ms = node->view->deadline_ms > now_ms ? node->view->deadline_ms - now_ms : 1;
    enum conclave_code code = conclave_ask(route.client, route.endpoint, method, params.data,
                                           params.size, left_ms, &result);
    *answer = slice_of(result.data, result.size);
    return code;
}

static void add_latency(struct top_counts *counts, struct answer status)
{
    struct answer latency = answer_at(status, "latency");
    size_t count = answer_count(latency, "");
    if (count == 0 || count > TOP_BOUNDS) {
        return;
    }
    counts->bound_count = count;
    for (size_t i = 0; i < count; i++) {
        struct answer pair = answer_item(latency, i);
        counts->bounds_us[i] = i + 1 == count ? UINT64_MAX : answer_u64(pair, "0");
        counts->at_most[i] += answer_u64(pair, "1");
    }
}

static void count_nodes(struct top *top)
{
    for (size_t i = 0; i < top->view.node_count; i++) {
        const struct cluster_node *node = &top->view.nodes[i];
        if (node->up) {
            top->counts.uptime_ms += answer_u64(node->status, "uptime_ms");
            add_latency(&top->counts, node->status);
        }
    }
}

/* Returns the node for queries that all nodes can answer: the leader, or else any running node. */
static size_t choose_node(const struct cluster_view *view)
{
    size_t place = view->leader;
    for (size_t i = 0; i < view->node_count && place == SIZE_MAX; i++) {
        place = view->nodes[i].up ? i : place;
    }
    return place;
}

static void ask_state(struct top *top, size_t place)
{
    struct asked_node node = {&top->view, place};
    struct source source = {
        .context = &node, .send = send_query, .scope = &top->scope, .is_stale = true};
    scope_clear(&top->scope);
    struct answer cluster = source_ask(&source, "cluster.get", .is_quiet = true);
    if (answer_has(cluster, "counts")) {
        top->counts.known = true;
        top->counts.ballots = answer_u64(cluster, "counts.ballots");
        top->counts.commands = answer_u64(cluster, "counts.commands");
        top->members = answer_u64(cluster, "counts.members");
    }
    top->polls = source_ask(&source, "poll.list",
                            PARAMS(param_text("state", "open"), param_number("limit", POLLS_MAX)),
                            .is_quiet = true);
}

static uint64_t quantile(const struct top_counts *before, const struct top_counts *after,
                         uint64_t per_cent)
{
    size_t last = after->bound_count - 1;
    uint64_t all = after->at_most[last] - before->at_most[last];
    for (size_t i = 0; i < last; i++) {
        if ((after->at_most[i] - before->at_most[i]) * 100 >= all * per_cent) {
            return after->bounds_us[i];
        }
    }
    return UINT64_MAX;
}

struct top_rates top_rates_of(const struct top_counts *before, const struct top_counts *after)
{
    struct top_rates rates = {0};
    if (!before->known || !after->known || after->at_ms <= before->at_ms) {
        return rates;
    }
    uint64_t passed_ms = after->at_ms - before->at_ms;
    /* Skip the rates if a counter went down, which happens when a lagging node answers. */
    if (after->ballots >= before->ballots && after->commands >= before->commands) {
        rates.known = true;
        rates.ballots_x10 = (after->ballots - before->ballots) * 10000 / passed_ms;
        rates.commands_x10 = (after->commands - before->commands) * 10000 / passed_ms;
    }
    size_t count = after->bound_count;
    if (count > 0 && count == before->bound_count && after->uptime_ms >= before->uptime_ms &&
        after->at_most[count - 1] > before->at_most[count - 1]) {
        rates.latency_known = true;
        rates.p50_us = quantile(before, after, 50);
        rates.p99_us = quantile(before, after, 99);
    }
    return rates;
}

int top_look(struct cli *cli, struct top *top)
{
    struct top_counts before = top->counts;
    top->view.deadline_ms = client_now_ms() + LOOK_MS;
    if (!top->view.named) {
        top->view.node_count = 0;
        TRY(cluster_view_find(cli, &top->view));
    }
    top->counts = (struct top_counts){.at_ms = client_now_ms()};
    if (!top->view.named) {
        cluster_view_judge(&top->view);
        return 0;
    }
    TRY(cluster_view_ask(cli, &top->view, false));
    count_nodes(top);
    size_t place = choose_node(&top->view);
    if (place != SIZE_MAX) {
        ask_state(top, place);
    }
    top->rates = top_rates_of(&before, &top->counts);
    return 0;
}

void top_close(struct top *top)
{
    scope_clear(&top->scope);
    cluster_view_close(&top->view);
}

/* --- The command --- */

/* Asks the nodes twice, because rates need two samples. */
static int look_once(struct cli *cli, struct top *top, uint64_t interval_ms)
{
    TRY(top_look(cli, top));
    if (top->counts.known) {
        (void)poll(NULL, 0, (int)interval_ms);
        TRY(top_look(cli, top));
    }
    uint64_t now_ms = cluster_view_log_time(&top->view);
    if (cli->output.json) {
        top_print_json(&cli->output, &cli->scope, top, now_ms);
    } else {
        top_print(&cli->output, &cli->scope, top, now_ms);
    }
    return cluster_view_no_quorum(&top->view) ? conclave_code_exit_status(CONCLAVE_NO_LEADER) : 0;
}

static int run_top(struct cli *cli)
{
    uint64_t interval_ms = INTERVAL_MS;
    const char *interval = args_text(&cli->args, "interval");
    if (interval != NULL && (!format_parse_duration(interval, &interval_ms) ||
                             interval_ms < INTERVAL_MS_MIN || interval_ms > INTERVAL_MS_MAX)) {
        return cli_usage(cli, "--interval %s: not a duration from 100ms to 1h", interval);
    }
    struct top top = {.view = {.leader = SIZE_MAX}, .scope = {.parent = &cli->scope}};
    bool once = args_given(&cli->args, "once") || cli->output.json || !cli->output.terminal;
    int status = once ? look_once(cli, &top, interval_ms) : top_screen(cli, &top, interval_ms);
    top_close(&top);
    return status;
}

static const struct args_option top_options[] = {
    {.name = "interval",
     .argument = "DURATION",
     .help = "Time between updates, such as 500ms or 5s (default 1s)"},
    {.name = "once",
     .help = "Print the page once and exit (default if the output is not a terminal)"},
    ARGS_END};

static const struct command top_commands[] = {
    {.summary = "Show the cluster live on the whole screen: nodes, ballots a second, open polls",
     .usage = "[--once] [--interval DURATION]",
     .details = "Shows each node's role, lag and problem, the ballots and commands decided a "
                "second, the latency of commands (p50 and p99), and the open polls with their "
                "turnout and time left. Press q to end. Also works without a quorum, because the "
                "nodes answer from their own state. With --json, prints one object. Exit status "
                "with --once or --json: 5 without a quorum.",
     .manual = "The latencies are upper bounds.",
     .examples = "conclave top\nconclave top --interval 5s\nconclave top --once\n"
                 "conclave top --json | jq .ballots_per_second\n",
     .options = top_options,
     .run = run_top},
};

const struct command_group cli_group_top = {"top", "Show the cluster live on the whole screen",
                                            top_commands, 1};
