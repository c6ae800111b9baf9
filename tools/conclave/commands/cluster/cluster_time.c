/* conclave cluster time: compares log time with the nodes' clocks, and sets it back.
 *
 * Every node reports log time (the time that a new entry would get) and the median of the voters'
 * clocks. The leader lets log time be set back only to the current median, so the command reads the
 * median again after the user has confirmed. */
#include "commands/cluster/cluster_time.h"

#include <inttypes.h>
#include <stdio.h>
#include <unistd.h>

#include "common/base/duration.h"
#include "shared/session/session.h"
#include "client/answer/phrase.h"

/* A smaller lead of log time over the clocks is normal. Log time then stands still until the clocks
 * catch up. */
#define AHEAD_MIN_MS 1000u

const struct args_option cluster_time_options[] = {
    {.name = "yes",
     .letter = 'y',
     .help = "Set log time back without asking (chair, or power nodes)"},
    ARGS_END};

struct times {
    uint64_t log_ms, clock_ms, ahead_ms;
};

static int read_times(struct cli *cli, struct times *times)
{
    struct answer node = cli_ask(cli, "status");
    if (node.json == NULL) {
        return cli->status;
    }
    bool compared = answer_has(node, "clock_offset_ms") && answer_has(node, "clock");
    *times =
        (struct times){.log_ms = answer_u64(node, "time"), .clock_ms = answer_u64(node, "clock")};
    times->ahead_ms = times->log_ms > times->clock_ms ? times->log_ms - times->clock_ms : 0;
    return compared ? 0
                    : cli_error(cli, CONCLAVE_NOT_SUPPORTED,
                                "`conclave status` shows which nodes are down; try again when a "
                                "majority is up",
                                "the node does not know the clocks of a majority of the nodes");
}

static void show(struct cli *cli, const struct times *times)
{
    const struct output *output = &cli->output;
    output_field(output, "clocks", scope_time(&cli->scope, times->clock_ms));
    output_field(output, "log time", scope_time(&cli->scope, times->log_ms));
    if (times->ahead_ms < AHEAD_MIN_MS) {
        output_print(output, OUTPUT_GOOD, "Log time agrees with the nodes' clocks.\n");
        return;
    }
    output_print(output, OUTPUT_NOTICE, "Log time is %s ahead of the nodes' clocks.\n",
                 phrase_duration(&cli->scope, times->ahead_ms));
}

static void show_json(struct cli *cli, const struct times *times)
{
    output_json(&cli->output, "time",
                json_pack("{s:o, s:o, s:o}", "clock", json_sprintf("%" PRIu64, times->clock_ms),
                          "log_time", json_sprintf("%" PRIu64, times->log_ms), "ahead_ms",
                          json_sprintf("%" PRIu64, times->ahead_ms)));
}

/* Returns whether the user confirms the change. */
static bool is_confirmed(const struct cli *cli)
{
    char line[16];
    if (args_given(&cli->args, "yes")) {
        return true;
    }
    if (isatty(STDIN_FILENO) != 1 || !cli->output.terminal || cli->output.json) {
        output_print(&cli->output, OUTPUT_DIM,
                     "A chair, or a holder of the power nodes, can set it back with: conclave "
                     "cluster time --yes\n");
        return false;
    }
    output_print(&cli->output, OUTPUT_PLAIN,
                 "Polls keep their deadlines, except for time that the wrong date has added. "
                 "Set log time back? [y/N]: ");
    fflush(stdout);
    return fgets(line, sizeof line, stdin) != NULL && (line[0] == 'y' || line[0] == 'Y');
}

int cluster_run_time(struct cli *cli)
{
    struct times times = {.log_ms = 0};
    TRY(read_times(cli, &times));
    bool ahead = times.ahead_ms >= AHEAD_MIN_MS;
    if (cli->output.json && (!ahead || !args_given(&cli->args, "yes"))) {
        show_json(cli, &times);
        return 0;
    }
    if (!cli->output.json) {
        show(cli, &times);
    }
    if (ahead && !args_given(&cli->args, "yes") && cli->output.terminal &&
        isatty(STDIN_FILENO) == 1) {
        TRY(cli_check(cli, "cluster.time", PARAMS(param_number("time", times.clock_ms))));
    }
    if (!ahead || !is_confirmed(cli)) {
        return 0;
    }
    TRY(read_times(cli, &times));
    struct answer reply =
        cli_submit(cli, "cluster.time", PARAMS(param_number("time", times.clock_ms)));
    return cli_done(cli, reply,
                    scope_format(&cli->scope, "log time was set back to %s",
                                 scope_time(&cli->scope, times.clock_ms)));
}
