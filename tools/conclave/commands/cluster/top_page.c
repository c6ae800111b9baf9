/* Prints the page of `conclave top` as text or JSON. */
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "commands/cluster/top.h"

#define BAR_COLUMNS 10u

static const char *rate_text(struct scope *scope, bool known, uint64_t x10)
{
    if (!known) {
        return "-";
    }
    return x10 < 1000 ? scope_format(scope, "%" PRIu64 ".%" PRIu64, x10 / 10, x10 % 10)
                      : scope_number(scope, x10 / 10);
}

/* Formats a latency as "<= 2.5 ms", because a histogram has only upper bounds. */
static const char *latency_text(struct scope *scope, bool known, uint64_t us)
{
    if (!known || us == UINT64_MAX) {
        return known ? "> 10 s" : "-";
    }
    uint64_t unit_us = us < 1000 ? 1 : us < 1000000 ? 1000 : 1000000;
    const char *unit = us < 1000 ? "us" : us < 1000000 ? "ms" : "s";
    return scope_format(scope, "<= %" PRIu64 "%s %s", us / unit_us, us % unit_us == 0 ? "" : ".5",
                        unit);
}

static void print_rates(const struct output *output, struct scope *scope, const struct top *top)
{
    const struct top_rates *rates = &top->rates;
    output_print(output, OUTPUT_PLAIN, "ballots/s ");
    output_print(output, OUTPUT_BOLD, "%s", rate_text(scope, rates->known, rates->ballots_x10));
    output_print(output, OUTPUT_PLAIN, "   commands/s ");
    output_print(output, OUTPUT_BOLD, "%s", rate_text(scope, rates->known, rates->commands_x10));
    output_print(output, OUTPUT_PLAIN, "   latency p50 ");
    output_print(output, OUTPUT_BOLD, "%s",
                 latency_text(scope, rates->latency_known, rates->p50_us));
    output_print(output, OUTPUT_PLAIN, "  p99 ");
    output_print(output, OUTPUT_BOLD, "%s",
                 latency_text(scope, rates->latency_known, rates->p99_us));
    output_print(output, OUTPUT_PLAIN, "\n");
    if (top->counts.known) {
        output_print(output, OUTPUT_DIM,
                     "ballots %" PRIu64 "   commands %" PRIu64 "   members %" PRIu64,
                     top->counts.ballots, top->counts.commands, top->members);
    } else {
        output_print(output, OUTPUT_DIM, "ballots -   commands -   members -");
    }
    output_print(output, OUTPUT_PLAIN, "\n");
}

/* Compares polls by closing time, then by id. */
static int compare_polls(const void *a, const void *b)
{
    struct answer first = *(const struct answer *)a;
    struct answer second = *(const struct answer *)b;
    uint64_t first_ms = answer_u64(first, "closes_at");
    uint64_t second_ms = answer_u64(second, "closes_at");
    return first_ms != second_ms ? (first_ms < second_ms ? -1 : 1)
                                 : strcmp(answer_text(first, "id"), answer_text(second, "id"));
}

/* Returns the open polls in the order in which they close. */
static struct answer *sorted_polls(struct scope *scope, const struct top *top, size_t *count)
{
    *count = answer_count(top->polls, "items");
    struct answer *polls = scope_allocate(scope, *count, sizeof *polls);
    if (polls == NULL) {
        *count = 0;
        return NULL;
    }
    answer_foreach (poll, top->polls, "items") {
        polls[poll_index] = answer_borrow(scope, poll.json);
    }
    qsort(polls, *count, sizeof *polls, compare_polls);
    return polls;
}

static uint64_t left_ms_of(struct answer poll, uint64_t now_ms)
{
    uint64_t closes_ms = answer_u64(poll, "closes_at");
    return closes_ms > now_ms ? closes_ms - now_ms : 0;
}

/* Formats the turnout: "12/30 ####......". */
static const char *turnout_text(const struct output *output, struct answer poll)
{
    uint64_t voted = answer_u64(poll, "ballots");
    uint64_t heads = answer_u64(poll, "roll.heads");
    size_t filled = heads == 0 ? 0 : (size_t)(voted * BAR_COLUMNS / heads);
    struct builder text = builder_begin(poll.scope);
    builder_format(&text, "%" PRIu64 "/%" PRIu64 " ", voted, heads);
    for (size_t i = 0; i < BAR_COLUMNS; i++) {
        builder_add(&text, i < filled ? (output->utf8 ? "█" : "#") : (output->utf8 ? "░" : "."));
    }
    return text.text;
}

static void print_polls(const struct output *output, struct scope *scope, const struct top *top,
                        uint64_t now_ms)
{
    struct output_table table;
    size_t count;
    struct answer *polls = sorted_polls(scope, top, &count);
    output_table_init(&table);
    output_table_column(&table, "POLL", OUTPUT_LEFT);
    output_table_column(&table, "TURNOUT", OUTPUT_LEFT);
    output_table_column(&table, "TIME LEFT", OUTPUT_RIGHT);
    output_table_column(&table, "TITLE", OUTPUT_SHRINK);
    for (size_t i = 0; i < count; i++) {
        uint64_t left_ms = left_ms_of(polls[i], now_ms);
        /* whole seconds, to avoid flicker */
        const char *left = scope_duration(scope, left_ms - left_ms % 1000);
        output_table_cell(&table, answer_text(polls[i], "id"));
        output_table_cell(&table, turnout_text(output, polls[i]));
        output_table_styled(&table, left_ms == 0 ? OUTPUT_BAD : OUTPUT_PLAIN,
                            left_ms == 0 ? "over" : left);
        output_table_cell(&table, answer_text(polls[i], "title"));
    }
    output_table_finish(&table, output,
                        top->polls.json == NULL ? "polls: no node answers" : "no open polls");
    if (answer_has(top->polls, "more")) {
        output_print(output, OUTPUT_DIM, "... and more\n");
    }
}

void top_print(const struct output *output, struct scope *scope, const struct top *top,
               uint64_t now_ms)
{
    cluster_view_print(output, scope, &top->view);
    output_print(output, OUTPUT_PLAIN, "\n");
    print_rates(output, scope, top);
    output_print(output, OUTPUT_PLAIN, "\n");
    print_polls(output, scope, top, now_ms);
}

static json_t *rate_json(bool known, uint64_t x10)
{
    return known ? json_sprintf("%" PRIu64 ".%" PRIu64, x10 / 10, x10 % 10) : json_null();
}

static json_t *latency_json(bool known, uint64_t us)
{
    return known && us != UINT64_MAX ? json_sprintf("%" PRIu64, us) : json_null();
}

static json_t *nodes_json(const struct cluster_view *view)
{
    json_t *nodes = json_array();
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        uint64_t lag;
        bool lag_known = cluster_view_lag(view, i, &lag);
        (void)json_array_append_new(
            nodes, json_pack("{s:s, s:s, s:b, s:s, s:o, s:s, s:s}", "node", node->node, "address",
                             node->address, "up", cluster_view_runs(node), "role",
                             cluster_view_state(node), "lag",
                             lag_known ? json_sprintf("%" PRIu64, lag) : json_null(), "why",
                             node->why, "http", answer_text(node->status, "http")));
    }
    return nodes;
}

void top_print_json(const struct output *output, struct scope *scope, const struct top *top,
                    uint64_t now_ms)
{
    const struct top_rates *rates = &top->rates;
    json_t *polls = json_array();
    size_t count;
    struct answer *sorted = sorted_polls(scope, top, &count);
    for (size_t i = 0; i < count; i++) {
        (void)json_array_append_new(
            polls,
            json_pack("{s:s, s:s, s:s, s:o, s:o}", "id", answer_text(sorted[i], "id"), "title",
                      answer_text(sorted[i], "title"), "ballots", answer_text(sorted[i], "ballots"),
                      "heads", json_sprintf("%" PRIu64, answer_u64(sorted[i], "roll.heads")),
                      "left_ms", json_sprintf("%" PRIu64, left_ms_of(sorted[i], now_ms))));
    }
    output_json(output, "top",
                json_pack("{s:s, s:s, s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "health",
                          top->view.health, "name", top->view.name, "cluster", top->view.cluster,
                          "ballots", json_sprintf("%" PRIu64, top->counts.ballots),
                          "ballots_per_second", rate_json(rates->known, rates->ballots_x10),
                          "commands_per_second", rate_json(rates->known, rates->commands_x10),
                          "p50_us", latency_json(rates->latency_known, rates->p50_us), "p99_us",
                          latency_json(rates->latency_known, rates->p99_us), "nodes",
                          nodes_json(&top->view), "polls", polls));
}
