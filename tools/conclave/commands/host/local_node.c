/* See local_node.h. */
#include "commands/host/local_node.h"

#include <poll.h>
#include <string.h>

#include "client/library/connection.h"
#include "commands/host/units.h"

#define LOOK_MS         4000u
#define PAUSE_MS        200
#define PATIENCE_MS     (5u * 60u * 1000u)
#define EXPLAIN_WAIT_MS 10000u /* a longer wait is explained on standard error */

static size_t find_place(const struct cluster_view *view, const char *id)
{
    for (size_t i = 0; i < view->node_count; i++) {
        if (strcmp(view->nodes[i].node, id) == 0) {
            return i;
        }
    }
    return SIZE_MAX;
}

static bool is_voter(const struct cluster_view *view, size_t place)
{
    const char *membership = place == SIZE_MAX ? NULL : cluster_view_membership(view, place);
    return membership != NULL && strcmp(membership, "voter") == 0;
}

static bool is_ready(const struct cluster_node *node)
{
    return node->up && answer_has(node->status, "ready") && !answer_has(node->status, "catch_up");
}

const char *local_node_why_not_ready(struct scope *scope, struct cluster_view *view, const char *id)
{
    size_t place = find_place(view, id);
    if (place == SIZE_MAX) {
        return view->named ? "the cluster does not list the node"
                           : scope_format(scope, "no node answers: %s", view->nodes[0].why);
    }
    const struct cluster_node *node = &view->nodes[place];
    return is_ready(node) ? NULL : scope_format(scope, "node %s: %s", id, node->why);
}

const char *local_node_why_not_in_service(struct scope *scope, struct cluster_view *view,
                                          const char *id)
{
    const char *why = local_node_why_not_ready(scope, view, id);
    if (why != NULL || is_voter(view, find_place(view, id))) {
        return why;
    }
    answer_foreach (node, cluster_view_ask_leader(view, scope, "node.list"), "items") {
        if (answer_is(node, "id", id) && answer_is(node, "role", "standby")) {
            return NULL;
        }
    }
    return scope_format(scope, "node %s does not vote yet", id);
}

static size_t count_ready_voters(const struct cluster_view *view, const char *except)
{
    size_t count = 0;
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        count += is_voter(view, i) && is_ready(node) && strcmp(node->node, except) != 0;
    }
    return count;
}

bool local_node_is_spare(const struct cluster_view *view, const char *id)
{
    size_t place = find_place(view, id);
    size_t first_peer = 0;
    /* A node that was removed is not listed, but votes until the leader has changed the voters. */
    bool may_vote = place == SIZE_MAX ? cluster_view_leaving(view, &first_peer).json != NULL
                                      : is_voter(view, place);
    return !may_vote || count_ready_voters(view, id) * 2 > view->voters;
}

const char *local_node_why_needed(struct scope *scope, struct cluster_view *view, const char *id)
{
    if (view->leader == SIZE_MAX) {
        return "this machine reaches no leader";
    }
    size_t others_ready = count_ready_voters(view, id);
    if (local_node_is_spare(view, id) || others_ready + 1 == view->voters) {
        return NULL;
    }
    return scope_format(
        scope, "the cluster needs node %s, because only %zu of its other %zu voting nodes %s ready",
        id, others_ready, view->voters - 1, others_ready == 1 ? "is" : "are");
}

int local_node_look(struct cli *cli, struct cluster_view *view)
{
    *view = (struct cluster_view){.leader = SIZE_MAX, .deadline_ms = client_now_ms() + LOOK_MS};
    cli->may_be_anonymous = true;
    TRY(cluster_view_find(cli, view));
    if (view->named) {
        return cluster_view_ask(cli, view, true);
    }
    cluster_view_judge(view);
    return 0;
}

bool local_node_is_removed(const struct cluster_view *view, const char *id)
{
    return view->named && view->leader != SIZE_MAX && find_place(view, id) == SIZE_MAX;
}

bool local_node_has_copies(const struct cluster_view *view, const char *id)
{
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        if (strcmp(node->node, id) != 0 && node->up && answer_is(node->status, "seat", "voter") &&
            answer_is(node->status, "refusal", "") && !answer_has(node->status, "catch_up")) {
            return true;
        }
    }
    return false;
}

/* Returns true if the other nodes refuse this one, which no waiting changes. */
static bool is_refused(const struct cluster_view *view, const char *id)
{
    size_t place = find_place(view, id);
    return place != SIZE_MAX && answer_text(view->nodes[place].status, "refusal")[0] != '\0';
}

uint64_t local_node_patience_ms(const struct cli *cli)
{
    return args_given(&cli->args, "timeout") ? cli->timeout_ms : PATIENCE_MS;
}

int local_node_await(struct cli *cli, const struct local_node *node,
                     local_node_condition *condition, const char **why)
{
    uint64_t begun_ms = client_now_ms();
    bool has_explained = cli->output.quiet || cli->output.json;
    for (;;) {
        struct cluster_view view;
        struct scope round = {.parent = &cli->scope};
        int status = local_node_look(cli, &view);
        const char *reason = status == 0 ? condition(&round, &view, node->id) : NULL;
        uint64_t waited_ms = client_now_ms() - begun_ms;
        bool is_over = reason == NULL || is_refused(&view, node->id) ||
                       waited_ms >= local_node_patience_ms(cli);
        *why = reason != NULL && is_over ? scope_copy(&cli->scope, slice_of_text(reason)) : NULL;
        if (!is_over && !has_explained && waited_ms >= EXPLAIN_WAIT_MS) {
            has_explained = true;
            fprintf(cli->output.error, "%s: waiting: %s\n", node->unit, scope_safe(&round, reason));
        }
        cluster_view_close(&view);
        scope_clear(&round);
        if (is_over) {
            return status;
        }
        (void)poll(NULL, 0, PAUSE_MS);
    }
}

int local_node_require(struct cli *cli, const struct local_node *node,
                       local_node_condition *condition)
{
    const char *why;
    uint64_t begun_ms = client_now_ms();
    TRY(local_node_await(cli, node, condition, &why));
    if (why == NULL) {
        return 0;
    }
    return cli_error(cli, CONCLAVE_UNREACHABLE, units_journal_hint(cli, node->unit),
                     "%s is not ready after %s: %s", node->unit,
                     scope_duration(&cli->scope, (client_now_ms() - begun_ms) / 1000 * 1000), why);
}
