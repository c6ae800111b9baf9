/* conclave cluster status, add, replace, promote, demote, remove and ticket.
 *
 * Each change is one signed command with the wanted configuration. The leader then changes the
 * actual configuration step by step, and `cluster status` shows the progress. Before sending the
 * command, this file checks that a majority of the remaining voters is up. The leader checks this
 * again. */
#include "commands/cluster/cluster_nodes.h"

#include <errno.h>
#include <inttypes.h>
#include <sodium.h>
#include <string.h>
#include <unistd.h>

#include "client/words/words.h"
#include "common/auth/join.h"
#include "common/auth/node_trustee.h"
#include "common/json/convert.h"
#include "common/base/decimal.h"
#include "common/base/memory.h"
#include "client/library/connection.h"
#include "commands/cluster/cluster_start.h"
#include "commands/cluster/cluster_upgrade.h"
#include "commands/cluster/cluster_view.h"
#include "shell/files/kept_file.h"
#include "shared/hosts/settings.h"
#include "shared/session/node_address.h"
#include "shell/frame/endpoint_kind.h"
#include "shell/frame/warnings.h"
#include "shared/session/session.h"

#define OPTION_PEER                                                                           \
    {                                                                                         \
        .name = "peer", .argument = "HOST:PORT", .help = "The node's address for other nodes" \
    }
#define OPTION_CLIENT                                                                       \
    {                                                                                       \
        .name = "client", .argument = "HOST:PORT", .help = "The node's address for clients" \
    }
#define OPTION_OUT                                                                              \
    {                                                                                           \
        .name = "out", .argument = "FILE", .help = "The ticket's file (default: nodeID.ticket)" \
    }

const struct args_option cluster_add_options[] = {
    OPTION_PEER,
    OPTION_CLIENT,
    {.name = "standby", .help = "Keep the node a standby, without a vote"},
    OPTION_OUT,
    ARGS_END};

const struct args_option cluster_replace_options[] = {OPTION_PEER, OPTION_CLIENT, OPTION_OUT,
                                                      ARGS_END};

const struct args_option cluster_force_options[] = {
    {.name = "force", .help = "Proceed even if the cluster stops until more nodes are up"},
    ARGS_END};

const struct args_option cluster_demote_options[] = {
    {.name = "force", .help = "Proceed even if the cluster stops until more nodes are up"},
    {.name = "spare",
     .help = "Let the standby replace a failed voting node automatically (`cluster set "
             "--auto-replace`)"},
    ARGS_END};

const struct args_option cluster_ticket_options[] = {OPTION_OUT, ARGS_END};

/* --- Status --- */

bool cluster_open_view(struct cli *cli, struct cluster_view *view, int *status)
{
    *view =
        (struct cluster_view){.leader = SIZE_MAX, .deadline_ms = client_now_ms() + cli->timeout_ms};
    *status = cluster_view_find(cli, view);
    if (*status == 0 && view->named) {
        *status = cluster_view_ask(cli, view, true);
    } else if (*status == 0) {
        cluster_view_judge(view);
    }
    return *status == 0;
}

static size_t majority(size_t voters)
{
    return voters / 2 + 1;
}

/* Returns a node's item in the answer to node.list. */
static struct answer find_wanted(struct answer list, const struct cluster_node *node)
{
    answer_foreach (item, list, "items") {
        if (answer_is(item, "id", node->node)) {
            return item;
        }
    }
    return answer_borrow(list.scope, NULL);
}

const char *cluster_auto_replace_text(struct answer answer)
{
    uint64_t seconds = answer_u64(answer, "auto_replace_s");
    return seconds == 0 ? "off"
                        : scope_format(answer.scope, "after %s",
                                       scope_duration(answer.scope, seconds * 1000u));
}

const char *cluster_archive_text(struct answer answer)
{
    return answer_u64(answer, "archive_before") == 0
               ? "nothing may be archived yet"
               : answer_format(answer, "entries before {archive_before} may be archived");
}

/* Prints how many standbys can replace a failed voter, and after what time. Prints nothing if
 * automatic replacement is off. */
static void print_replacement(const struct output *output, const struct cluster_view *view,
                              struct answer list)
{
    size_t spares = 0;
    if (answer_u64(list, "auto_replace_s") == 0) {
        return;
    }
    for (size_t i = 0; i < view->node_count; i++) {
        spares += cluster_view_runs(&view->nodes[i]) &&
                  answer_has(find_wanted(list, &view->nodes[i]), "spare");
    }
    output_print(output, OUTPUT_PLAIN,
                 "eligible standbys: %zu; a failed voting node is replaced %s\n", spares,
                 cluster_auto_replace_text(list));
}

static void print_view(const struct output *output, const struct cluster_view *view,
                       struct answer list)
{
    struct output_table table;
    output_table_init(&table);
    output_table_column(&table, "NODE", OUTPUT_LEFT);
    output_table_column(&table, "CLIENTS", OUTPUT_LEFT);
    output_table_column(&table, "WANTED", OUTPUT_LEFT);
    output_table_column(&table, "IS", OUTPUT_LEFT);
    output_table_column(&table, "STATE", OUTPUT_LEFT);
    output_table_column(&table, "BEHIND", OUTPUT_RIGHT);
    output_table_column(&table, "WHY", OUTPUT_LEFT | OUTPUT_SHRINK);
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        const char *wanted = answer_text(find_wanted(list, node), "role");
        const char *membership = cluster_view_membership(view, i);
        bool is_ineligible = strcmp(wanted, "standby") == 0 &&
                             !answer_has(find_wanted(list, node), "spare");
        output_table_cell(&table, node->node);
        output_table_cell(&table, node->address);
        output_table_cell(&table, is_ineligible ? "standby, not eligible" : wanted);
        output_table_styled(&table,
                            membership != NULL && strcmp(membership, wanted) != 0 ? OUTPUT_NOTICE
                                                                                  : OUTPUT_PLAIN,
                            membership == NULL ? "?" : membership);
        output_table_styled(&table,
                            cluster_view_runs(node) ? OUTPUT_PLAIN
                            : node->repairs         ? OUTPUT_NOTICE
                                                    : OUTPUT_BAD,
                            cluster_view_state(node));
        output_table_cell(&table, cluster_view_lag_text(list.scope, view, i));
        output_table_cell(&table, node->why);
    }
    size_t width = output_table_last_width(&table, output);
    output_table_finish(&table, output, "no nodes\n");
    cluster_view_print_reasons(output, view, width);
    cluster_view_print_leaving(output, view);
    cluster_view_print_unasked(output, view);
    output_print(output, OUTPUT_PLAIN,
                 "%zu of %zu voting nodes are up, a majority is %zu: ", view->voters_up,
                 view->voters, majority(view->voters));
    if (view->voters_up < majority(view->voters)) {
        output_print(output, OUTPUT_BAD, "no quorum\n");
    } else {
        output_print(output, OUTPUT_PLAIN, "%zu more may fail\n", cluster_view_may_fail(view));
    }
    cluster_rules_print(output, view);
    print_replacement(output, view, list);
    if (answer_u64(list, "archive_before") > 0) {
        output_print(output, OUTPUT_DIM, "%s\n", cluster_archive_text(list));
    }
}

static void print_json(const struct output *output, const struct cluster_view *view,
                       struct answer list)
{
    json_t *nodes = json_array();
    for (size_t i = 0; i < view->node_count; i++) {
        const struct cluster_node *node = &view->nodes[i];
        const char *membership = cluster_view_membership(view, i);
        uint64_t lag;
        bool lag_known = cluster_view_lag(view, i, &lag);
        (void)json_array_append_new(
            nodes,
            json_pack("{s:s, s:s, s:s, s:b, s:o, s:s, s:o, s:s, s:s?}", "node", node->node,
                      "client", node->address, "wanted",
                      answer_text(find_wanted(list, node), "role"), "spare",
                      answer_has(find_wanted(list, node), "spare"), "seat",
                      membership == NULL ? json_null() : json_string(membership), "state",
                      cluster_view_state(node), "behind",
                      lag_known ? json_sprintf("%" PRIu64, lag) : json_null(), "why", node->why,
                      "reported_by", node->reporter == NULL ? NULL : node->reporter->node));
    }
    output_json(
        output, "cluster_status",
        json_pack("{s:s, s:o, s:o, s:o, s:o, s:o, s:o, s:o, s:o}", "health", view->health, "voters",
                  json_sprintf("%zu", view->voters), "up", json_sprintf("%zu", view->voters_up),
                  "needed", json_sprintf("%zu", majority(view->voters)), "may_fail",
                  json_sprintf("%zu", cluster_view_may_fail(view)), "auto_replace_s",
                  json_sprintf("%" PRIu64, answer_u64(list, "auto_replace_s")), "archive_before",
                  json_sprintf("%" PRIu64, answer_u64(list, "archive_before")), "rules",
                  cluster_rules_json(view), "nodes", nodes));
}

int cluster_run_status(struct cli *cli)
{
    struct cluster_view view;
    int status;
    struct answer list = {.json = NULL};
    if (cluster_open_view(cli, &view, &status)) {
        list = cluster_view_ask_leader(&view, &cli->scope, "node.list");
        if (list.json == NULL) { /* show the wanted configuration even without a leader */
            cli->stale = true;
            list = cli_ask(cli, "node.list");
            status = cli->status;
        }
    }
    if (list.json != NULL) {
        if (cli->output.json) {
            print_json(&cli->output, &view, list);
        } else {
            print_view(&cli->output, &view, list);
        }
        status = cluster_view_no_quorum(&view) ? conclave_code_exit_status(CONCLAVE_NO_LEADER) : 0;
    }
    cluster_view_close(&view);
    return status;
}

/* --- Changes --- */

int cluster_parse_id(struct cli *cli, size_t word, uint64_t *id)
{
    const char *text = args_word(&cli->args, word);
    if (!decimal_parse_u64(text, id) || *id == 0 || *id > UINT32_MAX) {
        return cli_usage(cli, "%s: not a node's id, a number from 1", text);
    }
    return 0;
}

/* Checks that a majority of the voters would be up without this node. On entry, `force` says
 * whether the user gave --force. On return it says whether the command must be sent with `force`. A
 * node that is not a voter now always needs `force`, because the wanted configuration may still
 * list it as a voter. Removing one of only two voters is always refused. */
static int check_quorum(struct cli *cli, uint64_t id, const char *what, bool *force)
{
    struct cluster_view view;
    int status;
    /* Without a leader, the command itself reports the error. */
    if (cluster_open_view(cli, &view, &status) && cluster_view_informant(&view) != SIZE_MAX) {
        size_t voters = view.voters;
        size_t up = view.voters_up;
        bool votes = false;
        for (size_t i = 0; i < view.node_count; i++) {
            uint64_t node;
            const char *membership = cluster_view_membership(&view, i);
            if (decimal_parse_u64(view.nodes[i].node, &node) && node == id && membership != NULL &&
                strcmp(membership, "voter") == 0) {
                voters--;
                up -= cluster_view_runs(&view.nodes[i]);
                votes = true;
            }
        }
        if (!votes) {
            *force = true;
        } else if (voters == 1) {
            status = cli_error(cli, CONCLAVE_LAST_VOTER, NULL,
                               "without node %" PRIu64
                               " the cluster would have 1 voting node, and it needs at least 2",
                               id);
        } else if (!*force && voters > 0 && up < majority(voters)) {
            status = cli_error(cli, CONCLAVE_NO_QUORUM_LEFT,
                               "start the other voting nodes first, or replace them. With --force "
                               "the cluster stops until enough voting nodes are up",
                               "node %" PRIu64 " was not %s: %zu voting nodes would remain, "
                               "%zu of them are up, and a majority is %zu",
                               id, what, voters, up, majority(voters));
        }
    }
    cluster_view_close(&view);
    return status;
}

static int submit(struct cli *cli, const char *kind, const struct param *fields, const char *done,
                  uint64_t id)
{
    struct answer reply = cli_submit(cli, kind, fields);
    return cli_done(cli, reply,
                    scope_format(&cli->scope,
                                 "node %" PRIu64
                                 " %s; `conclave cluster status` shows the progress",
                                 id, done));
}

static int change(struct cli *cli, const char *kind, const char *role, const char *done, bool force)
{
    uint64_t id;
    TRY(cluster_parse_id(cli, 0, &id));
    return submit(cli, kind,
                  PARAMS(param_number("id", id), param_text("role", role),
                         param_if(force, param_flag("force", true)),
                         param_if(args_given(&cli->args, "spare"), param_flag("spare", true))),
                  done, id);
}

int cluster_run_promote(struct cli *cli)
{
    return change(cli, "node.update", "voter", "becomes a voting node when it has caught up",
                  false);
}

int cluster_run_demote(struct cli *cli)
{
    uint64_t id;
    bool force = args_given(&cli->args, "force");
    TRY(cluster_parse_id(cli, 0, &id));
    TRY(check_quorum(cli, id, "demoted", &force));
    return change(cli, "node.update", "standby", "becomes a standby",
                  args_given(&cli->args, "force"));
}

/* Returns the ids of the undecided polls that have the trustee of this node's host. A failure gives
 * an empty list, because nothing may hold up the removal of a stolen host. */
static struct answer polls_of_trustee(struct cli *cli, const char *node_id)
{
    struct answer polls = words_list(&cli->scope);
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    char trustee[LIMIT_ID_BYTES + 1] = "";
    answer_foreach (node, cli_ask(cli, "node.list", NULL, .is_quiet = true), "items") {
        if (answer_is(node, "id", node_id) &&
            convert_hex_parse(answer_text(node, "trustee"), key, sizeof key)) {
            trustee_id_of_key(key, trustee);
        }
    }
    if (trustee[0] != '\0') {
        struct pager work = pager_open(cli_source(cli), "poll", "trustee.work",
                                       PARAMS(param_text("trustee", trustee)), .is_quiet = true);
        pager_foreach (item, &work) {
            words_add(polls, answer_text(item, "poll"));
        }
    }
    return polls;
}

/* Warns if members reach the pages by this node's own address, as after a founding without --site.
 */
static void warn_of_site(struct cli *cli, const char *node_id)
{
    const char *site = answer_text(cli_ask(cli, "cluster.get", NULL, .is_quiet = true), "site");
    if (site[0] == '\0') {
        return;
    }
    const char *prefix = scope_format(&cli->scope, "%s:", host_site_split(cli, site).name);
    size_t nodes_there = 0;
    bool is_there = false;
    answer_foreach (node, cli_ask(cli, "node.list", NULL, .is_quiet = true), "items") {
        if (!answer_is(node, "role", "removed") &&
            strncmp(answer_text(node, "client"), prefix, strlen(prefix)) == 0) {
            nodes_there++;
            is_there = is_there || answer_is(node, "id", node_id);
        }
    }
    if (is_there && nodes_there == 1) {
        warnings_now(cli,
                     "the site %s is this host's own address, so members lose the pages there, and "
                     "their votes get no time back. Give that address to another host, or run "
                     "`conclave cluster describe --site URL`",
                     scope_safe(&cli->scope, site));
    }
}

int cluster_run_remove(struct cli *cli)
{
    uint64_t id;
    bool force = args_given(&cli->args, "force");
    TRY(cluster_parse_id(cli, 0, &id));
    TRY(check_quorum(cli, id, "removed", &force));
    struct answer polls = polls_of_trustee(cli, scope_number(&cli->scope, id));
    if (answer_count(polls, "") > 0) {
        warnings_now(cli,
                     "the trustee on the host of node %" PRIu64 " is needed to count %s. Keep that "
                     "machine on until then: `conclave host leave` lets its trustee run on",
                     id, words_and(polls));
    }
    warn_of_site(cli, scope_number(&cli->scope, id));
    TRY(change(cli, "node.remove", NULL, "will be removed", force));
    if (!cli->output.json && !cli->output.quiet) {
        output_words(
            &cli->output, 0,
            "A removed host keeps the key of the CA, and can pose as a node to members. Unless you "
            "erase its disk and snapshots, run `conclave certs rotate` and `conclave certs "
            "retire`, as \"Replace the CA\" in docs/operating/NODES.md describes.");
    }
    return 0;
}

/* --- Tickets --- */

struct joining {
    struct join_ticket ticket;
    const char *path;
};

int cluster_parse_address(struct cli *cli, const char *option, const char **address)
{
    const char *given = args_text(&cli->args, option);
    if (given == NULL) {
        return cli_usage(cli, "--%s ADDRESS is needed: an address of the node", option);
    }
    bool loopback;
    const char *what = scope_format(&cli->scope, "--%s", option);
    TRY(endpoint_kind_require_nodes(cli, "it needs to know the nodes' certificates"));
    int status = node_address_check(cli, what, given, &loopback);
    if (status == 0 && !loopback && cli->ca == NULL) {
        status = cli_usage(cli,
                           "%s %s: the cluster has no certificates, so its nodes can only use "
                           "loopback addresses (127.0.0.0/8 and ::1)",
                           what, given);
    }
    *address = given;
    return status;
}

static void set_addresses(struct join_ticket *ticket, const char *peer, const char *client)
{
    snprintf(ticket->peer_address, sizeof ticket->peer_address, "%s", peer);
    snprintf(ticket->client_address, sizeof ticket->client_address, "%s", client);
}

/* Writes the current nodes into the ticket, except the ticket's own node. Sets `found` if that node
 * exists. */
static int read_nodes(struct cli *cli, struct join_ticket *ticket, bool *found)
{
    struct answer cluster = cli_ask(cli, "cluster.get");
    struct answer nodes = answer_at(cluster, "nodes");
    int status = cluster.json == NULL ? cli->status : 0;
    *found = false;
    for (size_t i = 0; i < answer_count(nodes, "") && ticket->node_count < LIMIT_NODES; i++) {
        struct answer item = answer_item(nodes, i);
        struct join_node *node = &ticket->nodes[ticket->node_count];
        node->node_id = answer_u64(item, "0");
        snprintf(node->address, sizeof node->address, "%s", answer_text(item, "1"));
        if (node->node_id != ticket->node_id) {
            ticket->node_count++;
            continue;
        }
        *found = true;
        set_addresses(ticket, answer_text(item, "1"), answer_text(item, "2"));
    }
    if (status == 0 && conclave_cluster_id(cli->client, ticket->cluster_id) != CONCLAVE_OK) {
        status = cli_failure(cli, NULL);
    }
    return status;
}

static int write_ticket(struct cli *cli, struct joining *joining)
{
    const char *out = args_text(&cli->args, "out");
    struct buffer text;
    joining->path =
        out != NULL ? out
                    : scope_format(&cli->scope, "node%" PRIu64 ".ticket", joining->ticket.node_id);
    if (cli->scope.failed) {
        return cli_no_memory(cli);
    }
    if (access(joining->path, F_OK) == 0) {
        return cli_error(cli, CONCLAVE_USAGE, "remove the file, or choose another one with --out",
                         "%s already exists", joining->path);
    }
    buffer_init(&text, JOIN_TICKET_BYTES);
    join_ticket_write(&text, &joining->ticket);
    enum conclave_code code = text.status;
    if (code == CONCLAVE_OK) {
        code = kept_file_write(joining->path, buffer_slice(&text));
    }
    int why = errno;
    if (text.size > 0) {
        sodium_memzero(text.data, text.size);
    }
    buffer_close(&text);
    return code == CONCLAVE_OK
               ? 0
               : cli_error(cli, code, "", "%s cannot be written: %s", joining->path,
                           code == CONCLAVE_IO ? strerror(why) : conclave_code_text(code));
}

/* Writes the ticket before the command is sent, so that no node is added without a token. */
static int add(struct cli *cli, struct joining *joining, const char *role, uint64_t replaces)
{
    struct join_ticket *ticket = &joining->ticket;
    uint8_t hash[AUTH_SHA256_BYTES];
    const char *peer = "", *client = "";
    bool found;
    TRY(read_nodes(cli, ticket, &found));
    TRY(cluster_parse_address(cli, "peer", &peer));
    TRY(cluster_parse_address(cli, "client", &client));
    if (strcmp(peer, client) == 0) {
        return cli_usage(cli, "--peer and --client have the same address: %s", peer);
    }
    set_addresses(ticket, peer, client);
    ticket->has_token = true;
    randombytes_buf(ticket->token, sizeof ticket->token);
    join_token_hash(slice_of(ticket->token, sizeof ticket->token), hash);
    TRY(write_ticket(cli, joining));
    int status =
        submit(cli, "node.add",
               PARAMS(param_number("id", ticket->node_id), param_text("peer", ticket->peer_address),
                      param_text("client", ticket->client_address),
                      param_bytes("token", slice_of(hash, sizeof hash)), param_text("role", role),
                      param_if(replaces != 0, param_number("replaces", replaces))),
               "may join", ticket->node_id);
    if (status == 0) {
        cluster_start_print(cli, ticket, joining->path);
    } else if (status != conclave_code_exit_status(CONCLAVE_UNKNOWN_OUTCOME)) {
        /* The command was refused, so delete the ticket. After an unknown outcome it is kept,
         * because the node may have been added. */
        (void)unlink(joining->path);
    }
    return status;
}

static int run_ticket(struct cli *cli, int (*run)(struct cli *cli, struct joining *joining))
{
    struct joining *joining = memory_allocate_zeroed(1, sizeof *joining);
    if (joining == NULL) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, "", "out of memory");
    }
    int status = run(cli, joining);
    sodium_memzero(joining, sizeof *joining);
    memory_free(joining);
    return status;
}

static int add_new(struct cli *cli, struct joining *joining)
{
    TRY(cluster_parse_id(cli, 0, &joining->ticket.node_id));
    return add(cli, joining, args_given(&cli->args, "standby") ? "standby" : "voter", 0);
}

int cluster_run_add(struct cli *cli)
{
    return run_ticket(cli, add_new);
}

static int add_replacement(struct cli *cli, struct joining *joining)
{
    uint64_t old;
    TRY(cluster_parse_id(cli, 0, &old));
    TRY(cluster_parse_id(cli, 1, &joining->ticket.node_id));
    return add(cli, joining, "voter", old);
}

int cluster_run_replace(struct cli *cli)
{
    return run_ticket(cli, add_replacement);
}

static int write_address_ticket(struct cli *cli, struct joining *joining)
{
    bool found;
    TRY(cluster_parse_id(cli, 0, &joining->ticket.node_id));
    TRY(read_nodes(cli, &joining->ticket, &found));
    if (!found) {
        return cli_error(cli, CONCLAVE_UNKNOWN_NODE, NULL, "the cluster has no node %" PRIu64,
                         joining->ticket.node_id);
    }
    TRY(write_ticket(cli, joining));
    if (!cli->output.quiet && !cli->output.json) {
        output_print(&cli->output, OUTPUT_PLAIN, "The ticket is ");
        output_safe(&cli->output, OUTPUT_PLAIN, joining->path);
        output_print(&cli->output, OUTPUT_PLAIN,
                     ". Copy it to the node's machine, and start the node there once with --join "
                     "and this file, in addition to its usual options.\n");
    }
    return 0;
}

int cluster_run_ticket(struct cli *cli)
{
    return run_ticket(cli, write_address_ticket);
}
