/* conclave cluster: shows and changes the cluster's settings. The commands for nodes are in
 * cluster_nodes.c. */
#include <inttypes.h>
#include <string.h>

#include "commands/cluster/cluster_address.h"
#include "commands/cluster/cluster_describe.h"
#include "commands/cluster/cluster_nodes.h"
#include "commands/cluster/cluster_signers.h"
#include "commands/cluster/cluster_time.h"
#include "commands/cluster/cluster_tokens.h"
#include "commands/cluster/cluster_upgrade.h"
#include "client/answer/format.h"
#include "client/words/group.h"
#include "shared/proposals/consent.h"
#include "shared/session/session.h"

static int run_show(struct cli *cli)
{
    static const char *const counted[] = {"members", "proposals", "polls", "ballots", "commands"};
    const struct output *output = &cli->output;
    struct answer cluster = cli_ask(cli, "cluster.get");
    if (cli_printed(cli, "cluster", cluster)) {
        return cli->status;
    }
    output_field(output, "name", answer_text(cluster, "name"));
    output_field(output, "id", answer_text(cluster, "cluster"));
    output_field(output, "created", answer_format(cluster, "{created:time}"));
    output_field(output, "first chair", answer_text(cluster, "chair"));
    output_field(output, "constitution", words_constitution(answer_at(cluster, "constitution")));
    output_field(output, "nodes", answer_format(cluster, "{nodes:count}"));
    output_field(output, "reads",
                 answer_is(cluster, "reads", "members") ? "members only" : "public");
    output_field(output, "state machine", answer_format(cluster, "version {rules}"));
    output_field(output, "auto-replace", cluster_auto_replace_text(cluster));
    output_field(output, "ballot checks",
                 answer_is(cluster, "ballot_checks", "every_node") ? "every node"
                                                                   : "receiver only");
    output_field(output, "joins",
                 answer_has(cluster, "confirm_joins")
                     ? "a second officer confirms them"
                     : answer_format(cluster, "[a second officer confirms those invited before "
                                              "{confirm_joins_off_by} turned that off]"));
    cluster_show_hosting(cli, cluster);
    output_field(output, "archive", cluster_archive_text(cluster));
    for (size_t i = 0; i < sizeof counted / sizeof counted[0]; i++) {
        output_field(output, counted[i], answer_text(answer_at(cluster, "counts"), counted[i]));
    }
    return 0;
}

/* Parses "off", or a duration of whole seconds. */
static int parse_auto_replace(struct cli *cli, const char *text, uint64_t *seconds)
{
    uint64_t duration_ms = 0;
    if (strcmp(text, "off") != 0 && (!format_parse_duration(text, &duration_ms) ||
                                     duration_ms == 0 || duration_ms % 1000 != 0)) {
        return cli_usage(cli, "--auto-replace %s: not \"off\" or a time such as 30s or 5m", text);
    }
    *seconds = duration_ms / 1000;
    return 0;
}

static const char *describe_changes(struct scope *scope, const char *reads,
                                    const char *auto_replace, const char *ballot_checks,
                                    const char *confirm_joins)
{
    struct builder changes = builder_begin(scope);
    if (reads != NULL) {
        builder_format(&changes, "reads are %s now",
                       strcmp(reads, "members") == 0 ? "for members only" : "public");
    }
    if (auto_replace != NULL) {
        builder_add_item(
            &changes, "; ",
            strcmp(auto_replace, "off") == 0
                ? "failed voting nodes are not replaced automatically any more"
                : scope_format(
                      scope, "a standby replaces a voting node that has been unreachable for %.24s",
                      auto_replace));
    }
    if (ballot_checks != NULL) {
        builder_add_item(
            &changes, "; ",
            strcmp(ballot_checks, "receiver") == 0
                ? "only the node that receives a ballot checks its signature now, so a single "
                  "node can forge ballots"
                : "every node checks the signatures of ballots now");
    }
    if (confirm_joins != NULL) {
        builder_add_item(&changes, "; ",
                         strcmp(confirm_joins, "on") == 0
                             ? "a second officer must confirm each join now"
                             : "new invitees need no confirmation now; earlier ones do, unless a "
                               "second chair agrees or there is none");
    }
    return changes.text;
}

static int check_ballot_checks(struct cli *cli, const char *text)
{
    return strcmp(text, "every_node") == 0 || strcmp(text, "receiver") == 0
               ? 0
               : cli_usage(cli, "--ballot-checks %s: not every_node or receiver", text);
}

static int check_confirm_joins(struct cli *cli, const char *text)
{
    return strcmp(text, "on") == 0 || strcmp(text, "off") == 0
               ? 0
               : cli_usage(cli, "--confirm-joins %s: not on or off", text);
}

static int print_opening(struct cli *cli, const struct output *output, struct answer lines)
{
    (void)cli;
    output_styled_words(output, OUTPUT_NOTICE, 0, answer_text(lines, "0"));
    return 0;
}

/* Says what becomes public, and asks. Under a constitution the cluster refuses the command. */
static int confirm_opening(struct cli *cli)
{
    struct answer cluster = cli_ask(cli, "cluster.get");
    if (cluster.json == NULL) {
        return cli->status;
    }
    if (answer_is(cluster, "reads", "public") || answer_has(cluster, "constitution")) {
        return 0;
    }
    struct consent consent = {.subject = words_list(&cli->scope),
                              .print = print_opening,
                              .question = "Let anybody read?",
                              .flags = "--yes",
                              .why = "this opens a private group",
                              .what = "what becomes public"};
    words_add(consent.subject, words_say(&cli->scope, "plan.danger.opens"));
    return consent_obtain(cli, &consent);
}

static int run_set(struct cli *cli)
{
    const char *reads = args_text(&cli->args, "reads");
    const char *auto_replace = args_text(&cli->args, "auto-replace");
    const char *ballot_checks = args_text(&cli->args, "ballot-checks");
    const char *joins = args_text(&cli->args, "confirm-joins");
    uint64_t seconds = 0;
    if (reads == NULL && auto_replace == NULL && ballot_checks == NULL && joins == NULL) {
        return cli_usage(
            cli,
            "nothing to change: give --reads, --auto-replace, --ballot-checks or --confirm-joins");
    }
    if (auto_replace != NULL) {
        TRY(parse_auto_replace(cli, auto_replace, &seconds));
    }
    if (ballot_checks != NULL) {
        TRY(check_ballot_checks(cli, ballot_checks));
    }
    if (joins != NULL) {
        TRY(check_confirm_joins(cli, joins));
    }
    if (reads != NULL && strcmp(reads, "public") == 0) {
        TRY(confirm_opening(cli));
    }
    struct answer reply = cli_submit(
        cli, "cluster.set",
        PARAMS(param_text("reads", reads),
               param_if(auto_replace != NULL, param_number("auto_replace_s", seconds)),
               param_text("ballot_checks", ballot_checks),
               param_if(joins != NULL,
                        param_flag("confirm_joins", joins != NULL && strcmp(joins, "on") == 0))));
    return cli_done(cli, reply,
                    describe_changes(&cli->scope, reads, auto_replace, ballot_checks, joins));
}

static int run_archive(struct cli *cli)
{
    uint64_t before;
    if (!args_given(&cli->args, "before")) {
        return cli_usage(cli,
                         "--before INDEX is needed: `conclave log` shows the indexes of entries");
    }
    TRY(cli_number(cli, "before", 2, UINT64_MAX, 0, &before));
    struct answer reply =
        cli_submit(cli, "cluster.archive", PARAMS(param_number("before", before)));
    TRY(cli_done(
        cli, reply,
        scope_format(&cli->scope, "entries before %" PRIu64 " may be archived now", before)));
    if (!cli->output.quiet && !cli->output.json) {
        output_print(&cli->output, OUTPUT_DIM,
                     "No data was moved yet. On one node after the other: stop the node, run\n"
                     "  conclaved archive --before %" PRIu64 " DATA_DIR\n"
                     "on its machine, and start it again.\n",
                     before);
    }
    return 0;
}

static const struct args_option archive_options[] = {
    {.name = "before", .argument = "INDEX", .help = "The first entry that stays in the logs"},
    ARGS_END};

static const struct args_option set_options[] = {
    {.name = "reads",
     .argument = "WHO",
     .help = "Who may read: public (everybody who can connect) or members"},
    {.name = "auto-replace",
     .argument = "TIME",
     .help = "Replace a voting node automatically after it has been unreachable for this long (10s "
             "to 30d), or off"},
    {.name = "ballot-checks",
     .argument = "WHO",
     .help = "Which nodes check the signature of a ballot: every_node, or only its receiver"},
    {.name = "confirm-joins",
     .argument = "WHEN",
     .help = "on: a second officer must confirm each join of an invited member; or off"},
    {.name = "yes", .letter = 'y', .help = "Open a private group without being asked"},
    ARGS_END};

static const struct command cluster_commands[] = {
    {.verb = "show",
     .summary = "Show the cluster's name, settings and numbers of members, polls and ballots",
     .examples = "conclave cluster show\nconclave cluster show --json\n",
     .run = run_show},
    {.verb = "status",
     .summary = "Show the nodes: their roles, the leader, lag, and how many may fail",
     .manual = "The exit status is 5 without a quorum.",
     .examples = "conclave cluster status\nconclave cluster status --json\n",
     .run = cluster_run_status},
    {.verb = "token",
     .summary = "Make a token with which hosts join (chair, or power nodes)",
     .usage = "[--nodes N] [--for DURATION]",
     .details =
         "Whoever has the token can add nodes with `conclave host join`, and so can read the "
         "whole log. It is shown only once. It ends early if its maker loses the power "
         "nodes. If the output is not a terminal, it has only the token.",
     .manual = "A token is valid for at most 3650d.",
     .examples = "conclave cluster token --nodes 2 --for 1h\n"
                 "conclave cluster token | ssh host4 sudo conclave host join\n",
     .options = cluster_token_options,
     .run = cluster_run_token},
    {.verb = "tokens",
     .summary = "List the tokens with which hosts join",
     .examples = "conclave cluster tokens\n",
     .run = cluster_run_tokens},
    {.verb = "end-token",
     .summary = "End a token before it expires (chair, or power nodes)",
     .usage = "ID",
     .details =
         "`conclave cluster tokens` shows the id. Nodes that have joined with the token stay.",
     .examples = "conclave cluster end-token 3f9a61c07b2e\n",
     .words_min = 1,
     .words_max = 1,
     .run = cluster_run_end_token},
    {.verb = "add",
     .summary = "Add a node, with a ticket for its first start (chair, or power nodes)",
     .usage = "ID --peer ADDRESS --client ADDRESS [--standby] [--out FILE]",
     .details = "The new node joins as a standby and copies the log. It gets a vote when it has "
                "caught up, unless --standby is given. The command writes a ticket file. Copy it "
                "to the node's machine and start the node with conclaved --join FILE. The ticket's "
                "token admits one data directory only. Node ids are never reused. In a cluster "
                "from `conclave host found`, use `conclave cluster token` instead.",
     .manual = "With TLS it also makes the node's certificate, if the CA's key is beside the file "
               "of --ca.",
     .examples = "conclave cluster add 4 --peer 127.0.0.1:7104 --client 127.0.0.1:7204\n"
                 "conclaved --config node4.ini --join node4.ticket\n",
     .options = cluster_add_options,
     .words_min = 1,
     .words_max = 1,
     .run = cluster_run_add},
    {.verb = "replace",
     .summary = "Add a node that replaces an existing one (chair, or power nodes)",
     .usage = "OLD_ID ID --peer ADDRESS --client ADDRESS [--out FILE]",
     .details = "For a node whose machine or disk is lost. The new node joins with a ticket, as "
                "with `cluster add`. When it has caught up and votes, the old node is removed. "
                "Until then nothing changes.",
     .examples = "conclave cluster replace 2 4 --peer 127.0.0.1:7104 --client 127.0.0.1:7204\n",
     .options = cluster_replace_options,
     .words_min = 2,
     .words_max = 2,
     .run = cluster_run_replace},
    {.verb = "promote",
     .summary = "Give a standby a vote when it has caught up (chair, or power nodes)",
     .usage = "ID",
     .examples = "conclave cluster promote 4\n",
     .words_min = 1,
     .words_max = 1,
     .run = cluster_run_promote},
    {.verb = "demote",
     .summary = "Take a node's vote: it keeps the log as a standby (chair, or power nodes)",
     .usage = "ID [--force] [--spare]",
     .details = "Refused if the remaining voting nodes that are up would not be a majority, unless "
                "--force is given. A demoted node does not replace failed voting nodes "
                "automatically (`cluster set --auto-replace`), unless --spare is given. The "
                "command also accepts a node that is a standby already, to change that.",
     .examples = "conclave cluster demote 4\nconclave cluster demote 4 --spare\n",
     .options = cluster_demote_options,
     .words_min = 1,
     .words_max = 1,
     .run = cluster_run_demote},
    {.verb = "remove",
     .summary = "Remove a node permanently (chair, or power nodes)",
     .usage = "ID [--force]",
     .details = "If the node leads, it transfers leadership first. Refused if the remaining voting "
                "nodes that are up would not be a majority, unless --force is given.",
     .examples = "conclave cluster remove 4\n",
     .options = cluster_force_options,
     .words_min = 1,
     .words_max = 1,
     .run = cluster_run_remove},
    {.verb = "transfer",
     .summary = "Transfer leadership to a voting node (chair, or power nodes)",
     .usage = "ID",
     .details = "Waits until the node leads. Fails if the node is down, or after --timeout.",
     .examples = "conclave cluster transfer 2\n",
     .words_min = 1,
     .words_max = 1,
     .run = cluster_run_transfer},
    {.verb = "address",
     .summary = "Change a node's addresses after it has moved (chair, or power nodes)",
     .usage = "ID --peer ADDRESS --client ADDRESS [--force]",
     .details = "The node keeps its data, its id and its role. First start it with listen_peer and "
                "listen_client set to its new addresses. Then run this command, and the other "
                "nodes and the clients use the new addresses. Refused if the other voting nodes "
                "that are connected would not be a majority, unless --force is given. If all nodes "
                "have moved and no majority can connect, use conclaved readdress.",
     .manual = "Also refused if another node has one of the addresses. A node with the settings "
               "advertise_peer and advertise_client records its addresses itself, and undoes this "
               "command.",
     .examples = "conclave cluster address 3 --peer 127.0.0.1:7303 --client 127.0.0.1:7403\n",
     .options = cluster_address_options,
     .words_min = 1,
     .words_max = 1,
     .run = cluster_run_address},
    {.verb = "ticket",
     .summary = "Write a ticket with the current addresses, for a node that was away",
     .usage = "ID [--out FILE]",
     .details = "For a node that was down while all nodes that it knew were replaced or moved. "
                "Started with conclaved --join FILE, it finds the current nodes. The ticket has no "
                "token, so it does not admit a new node.",
     .examples = "conclave cluster ticket 3 --out node3.ticket\n",
     .options = cluster_ticket_options,
     .words_min = 1,
     .words_max = 1,
     .run = cluster_run_ticket},
    {.verb = "upgrade",
     .summary = "Raise the state machine version by hand (chair, or power nodes)",
     .usage = "[--to VERSION]",
     .details =
         "A cluster raises its version by itself, and `conclave status` shows what it waits for. "
         "This command does not wait for trustees, backups or a hold. A trustee that is too old "
         "then stops until it is upgraded. Refused if a node is down, or does not support the "
         "version. Afterwards the nodes cannot go back to an older conclaved.",
     .manual = "If a member already has a role named operator, version 5 needs --keep-operators.",
     .examples = "conclave cluster upgrade\n",
     .options = cluster_upgrade_options,
     .run = cluster_run_upgrade},
    {.verb = "signers",
     .summary = "Show which nodes must sign a checkpoint of the log to make it final",
     .usage = "[--renew]",
     .details =
         "The signers are the voting nodes. When they change, the signers endorse the new set "
         "automatically. If so many nodes were lost at once that no majority of the signers is "
         "left, no checkpoint becomes final and no receipt is issued. Then a chair, or under a "
         "constitution a holder of the power nodes, must make the current voting nodes the signers "
         "with --renew. Whoever verifies a receipt afterwards relies on this member's signature. "
         "The cluster's id proves only the key of the first chair. Verifiers name any other key in "
         "CONCLAVE_CHAIR_KEY, and that one too if they remember earlier signers.",
     .examples = "conclave cluster signers\nconclave cluster signers --renew\n",
     .options = cluster_signers_options,
     .run = cluster_run_signers},
    {.verb = "time",
     .summary = "Compare log time with the nodes' clocks, and set it back if it is ahead",
     .usage = "[--yes]",
     .details =
         "Polls close and commands expire by log time, which never decreases on its own. If "
         "it once followed wrong clocks, it may be ahead. Commands are then refused as "
         "expired until the real time has caught up. This command can set log time back to the "
         "time of the nodes' clocks. The deadlines of polls do not change. Commands that "
         "were signed earlier must be signed again.",
     .manual = "Without a terminal or --yes, the command only shows the times. It is refused "
               "if the node does not know the clocks of a majority.",
     .examples = "conclave cluster time\nconclave cluster time --yes\n",
     .options = cluster_time_options,
     .run = cluster_run_time},
    {.verb = "archive",
     .summary = "Allow the nodes to archive old log entries (chair, or power nodes)",
     .usage = "--before INDEX",
     .details = "The permission is recorded in the log. `conclaved archive`, run on a stopped "
                "node, then moves the data of these entries to an archive file, which the node "
                "still reads. Nothing is deleted. The permission cannot be revoked.",
     .manual = "Refused if the log has no such entry yet.",
     .examples = "conclave cluster archive --before 100000\n"
                 "conclaved archive --before 100000 /var/lib/conclave\n",
     .options = archive_options,
     .run = run_archive},
    {.verb = "describe",
     .summary = "Change the group's name, logo, site, certificate or mail (chair, or power nodes)",
     .usage = "[--name NAME] [--logo FILE | --no-logo] [--site URL] [OPTION...]",
     .details = "The hosts follow site, certificate and mail, unless they have options of their "
                "own, and members get a notice of each change. An empty value removes a setting. "
                "The cluster's id stays, and so do all receipts.",
     .manual = "A replaced site is still served until --forget-site names it, and there can be "
               "four of them. "
               "`conclave host mail` also gives the relay's login to the hosts, and sends a test "
               "mail. `conclave cluster show` prints the settings.",
     .examples = "conclave cluster describe --name 'Riverside Garden Club' --logo logo.png\n"
                 "conclave cluster describe --site https://vote.example.org --acme it@example.org\n"
                 "conclave cluster describe --acme '' --proxies 10.0.0.0/24\n",
     .options = cluster_describe_options,
     .run = cluster_run_describe},
    {.verb = "set",
     .summary = "Change the settings of the cluster (chair, or power nodes)",
     .usage = "[--reads WHO] [--auto-replace TIME] [--ballot-checks WHO] [--confirm-joins WHEN]",
     .details = "Commands need a signature in any case. If only members may read, the command line "
                "proves your identity with your key. With --auto-replace, a standby that has "
                "caught up replaces a voting node that the leader could not reach for that long. "
                "If the old voting node returns, it is a standby. A standby that was demoted does "
                "not replace voting nodes, unless it was demoted with --spare. With "
                "--ballot-checks receiver the cluster takes more ballots a second, but a single "
                "node can forge them. Every node checks all other commands in any case.",
     .examples = "conclave cluster set --reads members\n"
                 "conclave cluster set --auto-replace 5m\n"
                 "conclave cluster set --auto-replace off\n"
                 "conclave cluster set --ballot-checks every_node\n",
     .options = set_options,
     .run = run_set},
};

const struct command_group cli_group_cluster = {"cluster",
                                                "Show and change the cluster and its nodes",
                                                cluster_commands, COUNT_OF(cluster_commands)};
