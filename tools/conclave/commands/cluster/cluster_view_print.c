/* Prints the cluster's status as text. */
#include <inttypes.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/base/duration.h"
#include "commands/cluster/cluster_view.h"
#include "shell/terminal/text.h"
#include "client/answer/phrase.h"

const char *cluster_view_lag_text(struct scope *scope, const struct cluster_view *view,
                                  size_t place)
{
    uint64_t lag;
    return cluster_view_lag(view, place, &lag) ? scope_number(scope, lag) : "-";
}

void cluster_view_print_reasons(const struct output *output, const struct cluster_view *view,
                                size_t width)
{
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        if (text_width(node->why) > width) {
            output_print(output, OUTPUT_PLAIN, "node ");
            output_safe(output, OUTPUT_PLAIN, node->node);
            output_print(output, OUTPUT_PLAIN, ": ");
            output_safe(output, OUTPUT_NOTICE, node->why);
            output_print(output, OUTPUT_PLAIN, "\n");
        }
    }
}

void cluster_view_print_leaving(const struct output *output, const struct cluster_view *view)
{
    size_t place = 0;
    struct answer node;
    while ((node = cluster_view_leaving(view, &place)).json != NULL) {
        output_print(output, OUTPUT_PLAIN, "node ");
        output_safe(output, OUTPUT_PLAIN, answer_text(node, "node"));
        output_print(output, OUTPUT_PLAIN, ": ");
        output_print(output, OUTPUT_NOTICE,
                     "was removed but still votes: keep it running until this line disappears\n");
    }
}

void cluster_view_print_unasked(const struct output *output, const struct cluster_view *view)
{
    size_t count = 0;
    for (size_t i = 0; i < view->node_count && view->is_forwarded; i++) {
        if (!view->nodes[i].up) {
            output_print(output, OUTPUT_PLAIN, "%s",
                         count++ == 0 ? "not asked directly: node " : ", node ");
            output_safe(output, OUTPUT_PLAIN, view->nodes[i].node);
        }
    }
    if (count > 0) {
        output_print(output, OUTPUT_PLAIN,
                     view->is_gateway
                         ? " (a gateway asks one node)\n"
                         : " (no node answers here at the address that the cluster lists)\n");
    }
}

void cluster_view_print_tolerance(const struct output *output, const struct cluster_view *view)
{
    struct answer leader = cluster_view_leader_status(view);
    if (leader.json == NULL || view->voters == 0 || view->voters > 2) {
        return;
    }
    output_print(
        output, OUTPUT_NOTICE, "%s",
        view->voters == 1
            ? "\none voting node: while it is down nobody can vote, and if its disk is lost, only "
              "backups remain\n"
            : "\ntwo voting nodes: both have all data, but while either is down nobody can vote\n");
    output_print(
        output, OUTPUT_PLAIN, "three survive the loss of one: %s\n",
        view->node_count > view->voters ? "promote a standby with conclave cluster promote"
        : answer_text(leader, "tls.ca_hash")[0] != '\0'
            ? "run conclave host join on more machines, with a token from conclave cluster token"
            : "add nodes with conclave cluster add");
}

static void print_table(const struct output *output, struct scope *scope,
                        const struct cluster_view *view)
{
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "NODE", OUTPUT_RIGHT);
    output_table_column(&table, "ADDRESS", OUTPUT_LEFT);
    output_table_column(&table, "ROLE", OUTPUT_LEFT);
    output_table_column(&table, "TERM", OUTPUT_RIGHT);
    output_table_column(&table, "APPLIED", OUTPUT_RIGHT);
    output_table_column(&table, "LAG", OUTPUT_RIGHT);
    output_table_column(&table, "UP SINCE", OUTPUT_RIGHT);
    output_table_column(&table, "WHY", OUTPUT_SHRINK);
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        output_table_cell(&table, node->node);
        output_table_cell(&table, node->address);
        output_table_styled(&table,
                            node->repairs              ? OUTPUT_NOTICE
                            : !cluster_view_runs(node) ? OUTPUT_BAD
                            : i == view->leader        ? OUTPUT_GOOD
                                                       : OUTPUT_PLAIN,
                            cluster_view_state(node));
        output_table_cell(&table, node->up ? answer_text(node->status, "term") : "-");
        output_table_cell(&table, node->up ? answer_text(node->status, "applied") : "-");
        output_table_cell(&table, cluster_view_lag_text(scope, view, i));
        output_table_cell(
            &table, node->up ? scope_duration(scope, answer_u64(node->status, "uptime_ms")) : "-");
        output_table_styled(&table, OUTPUT_NOTICE, node->why);
    }
    size_t width = output_table_last_width(&table, output);
    output_table_finish(&table, output, "no nodes");
    cluster_view_print_reasons(output, view, width);
    cluster_view_print_leaving(output, view);
    cluster_view_print_unasked(output, view);
}

/* Tells the user what to do without a quorum. */
static void print_next(const struct output *output, const struct cluster_view *view)
{
    if (!view->named) {
        output_print(output, OUTPUT_PLAIN,
                     "\n"
                     "no node answers: check that the nodes run, and that --endpoint has their "
                     "client addresses\n");
    } else if (view->is_forwarded && view->voters_up * 2 <= view->voters) {
        output_print(output, OUTPUT_PLAIN,
                     "\nthe nodes that answer here decide nothing until they reach %zu of %zu "
                     "voting nodes: start the others, or ask them\n",
                     view->voters / 2 + 1, view->voters);
    } else if (view->voters_up * 2 <= view->voters) {
        output_print(output, OUTPUT_PLAIN,
                     "\nnothing is decided until %zu of %zu voting nodes are up: start the ones "
                     "that are down\n",
                     view->voters / 2 + 1, view->voters);
    }
}

void cluster_view_print(const struct output *output, struct scope *scope,
                        const struct cluster_view *view)
{
    if (view->named) {
        output_print(output, OUTPUT_PLAIN, "cluster ");
        output_safe(output, OUTPUT_BOLD, view->name);
        output_print(output, OUTPUT_DIM, " (%s)", view->cluster);
        output_print(output, OUTPUT_PLAIN, ": ");
    }
    struct answer halt = cluster_view_halted(view);
    bool degraded = strcmp(view->health, "degraded") == 0;
    output_print(output,
                 cluster_view_no_quorum(view) || halt.json != NULL ? OUTPUT_BAD
                 : degraded                                        ? OUTPUT_NOTICE
                                                                   : OUTPUT_GOOD,
                 "%s", view->health);
    if (degraded || (cluster_view_no_quorum(view) && view->named)) {
        output_print(output, OUTPUT_PLAIN, ", %zu of %zu", view->up, view->node_count);
    }
    output_print(output, OUTPUT_PLAIN, "\n\n");
    print_table(output, scope, view);
    if (cluster_view_no_quorum(view)) {
        print_next(output, view);
    } else if (halt.json != NULL) {
        output_print(output, OUTPUT_PLAIN,
                     "\nnobody can vote until a chair, or a holder of the power nodes, sets the "
                     "faulty part aside: conclave cluster "
                     "set-aside %" PRIu64 " --part ",
                     answer_u64(halt, "entry"));
        output_safe(output, OUTPUT_PLAIN, answer_text(halt, "part"));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

uint64_t cluster_view_log_time(const struct cluster_view *view)
{
    return client_time_now(&view->time, &clock_system) + cluster_view_log_ahead(view);
}

/* Returns true if all nodes that have answered make their own certificates. */
static bool all_renew(const struct cluster_view *view)
{
    for (size_t i = 0; i < view->node_count; i++) {
        struct answer tls = answer_at(view->nodes[i].status, "tls");
        if (json_is_object(tls.json) && answer_text(tls, "ca_hash")[0] == '\0') {
            return false;
        }
    }
    return true;
}

void cluster_view_print_security(const struct output *output, struct scope *scope,
                                 const struct cluster_view *view)
{
    uint64_t left_ms;
    const char *whose;
    if (!cluster_view_certificate(view, &left_ms, &whose)) {
        return;
    }
    if (left_ms >= CLUSTER_VIEW_CERTIFICATE_SOON_MS && all_renew(view)) {
        output_print(output, OUTPUT_DIM,
                     "\nencrypted (TLS 1.3); the nodes renew their certificates\n");
        return;
    }
    const char *left = scope_duration(scope, left_ms);
    output_print(output, left_ms < CLUSTER_VIEW_CERTIFICATE_SOON_MS ? OUTPUT_NOTICE : OUTPUT_DIM,
                 "\n"
                 "encrypted (TLS 1.3); the first certificate to expire is %s%s, in %s\n",
                 whose[0] == '\0' ? "the CA's" : "that of node ", whose, left);
}
