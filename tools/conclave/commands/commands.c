/* The table of all commands. Each group has a file of its own, and is declared and listed here. */
#include "commands/commands.h"

#include <string.h>

#include "commands/plain.h"

extern const struct command_group cli_group_login;
extern const struct command_group cli_group_whoami;
extern const struct command_group cli_group_context;
extern const struct command_group cli_group_invite;
extern const struct command_group cli_group_join;
extern const struct command_group cli_group_link;
extern const struct command_group cli_group_recovery;
extern const struct command_group cli_group_departure;
extern const struct command_group cli_group_key;
extern const struct command_group cli_group_host;
extern const struct command_group cli_group_init;
extern const struct command_group cli_group_certs;
extern const struct command_group cli_group_cluster;
extern const struct command_group cli_group_meeting;
extern const struct command_group cli_group_member;
extern const struct command_group cli_group_group;
extern const struct command_group cli_group_notice;
extern const struct command_group cli_group_text;
extern const struct command_group cli_group_policy;
extern const struct command_group cli_group_constitution;
extern const struct command_group cli_group_proposal;
extern const struct command_group cli_group_change;
extern const struct command_group cli_group_comment;
extern const struct command_group cli_group_calendar;
extern const struct command_group cli_group_task;
extern const struct command_group cli_group_track;
extern const struct command_group cli_group_poll;
extern const struct command_group cli_group_vote;
extern const struct command_group cli_group_delegate;
extern const struct command_group cli_group_tally;
extern const struct command_group cli_group_search;
extern const struct command_group cli_group_todo;
extern const struct command_group cli_group_notify;
extern const struct command_group cli_group_decision;
extern const struct command_group cli_group_ballot;
extern const struct command_group cli_group_mcp;
extern const struct command_group cli_group_agent;
extern const struct command_group cli_group_report;
extern const struct command_group cli_group_insight;
extern const struct command_group cli_group_request;
extern const struct command_group cli_group_log;
extern const struct command_group cli_group_watch;
extern const struct command_group cli_group_status;
extern const struct command_group cli_group_top;
extern const struct command_group cli_group_import;
extern const struct command_group cli_group_export;
extern const struct command_group cli_group_backup;
extern const struct command_group cli_group_restore;
extern const struct command_group cli_group_receipt;
extern const struct command_group cli_group_verify;
extern const struct command_group cli_group_audit;
extern const struct command_group cli_group_witness;
extern const struct command_group cli_group_trustee;
extern const struct command_group cli_group_completion;
extern const struct command_group cli_group_help;
extern const struct command_group cli_group_version;

/* The sections of the help. Each list ends with NULL. */
static const struct {
    const char *name;
    const struct command_group *groups[12];
} sections[] = {
    {"start", {&cli_group_login, &cli_group_whoami, &cli_group_context}},
    {"voting",
     {&cli_group_todo, &cli_group_poll, &cli_group_vote, &cli_group_delegate, &cli_group_tally,
      &cli_group_decision, &cli_group_ballot}},
    {"proposals",
     {&cli_group_proposal, &cli_group_change, &cli_group_track, &cli_group_task, &cli_group_policy,
      &cli_group_constitution, &cli_group_import}},
    {"discussion", {&cli_group_comment, &cli_group_meeting, &cli_group_text}},
    {"overview",
     {&cli_group_search, &cli_group_report, &cli_group_insight, &cli_group_notify,
      &cli_group_calendar, &cli_group_mcp, &cli_group_agent}},
    {"people",
     {&cli_group_invite, &cli_group_join, &cli_group_link, &cli_group_member, &cli_group_group,
      &cli_group_notice, &cli_group_key, &cli_group_recovery, &cli_group_departure}},
    {"cluster",
     {&cli_group_status, &cli_group_top, &cli_group_watch, &cli_group_cluster, &cli_group_host,
      &cli_group_init, &cli_group_certs, &cli_group_backup, &cli_group_restore,
      &cli_group_trustee}},
    {"proof",
     {&cli_group_receipt, &cli_group_verify, &cli_group_audit, &cli_group_witness,
      &cli_group_request, &cli_group_log, &cli_group_export}},
    {"help", {&cli_group_help, &cli_group_version, &cli_group_completion}},
};

#define GROUPS_MAX   64u
#define COMMANDS_MAX 256u

/* Copies of the groups, with the commands that are generated from src/common/schema (plain.h)
 * added. */
static struct command_group groups[GROUPS_MAX];
static const struct command_group *group_list[GROUPS_MAX + 1];
static const char *group_sections[GROUPS_MAX];
static struct command commands[COMMANDS_MAX];

/* Copies the commands of a group, and inserts the generated ones (plain.h) before "list", or else
 * at the end. */
static struct command_group join(const struct command_group *group, struct command *place,
                                 size_t room)
{
    size_t first = 0;
    while (first < group->command_count && (group->commands[first].verb == NULL ||
                                            strcmp(group->commands[first].verb, "list") != 0)) {
        first++;
    }
    size_t rest = group->command_count - first;
    ASSERT(group->command_count <= room);
    memcpy(place, group->commands, first * sizeof *place);
    size_t plain = plain_commands(group->name, place + first, room - group->command_count);
    memcpy(place + first + plain, group->commands + first, rest * sizeof *place);
    return (struct command_group){group->name, group->summary, place, group->command_count + plain};
}

const struct command_group *const *cli_groups(void)
{
    size_t count = 0;
    size_t used = 0;
    if (group_list[0] != NULL) {
        return group_list;
    }
    for (size_t i = 0; i < sizeof sections / sizeof sections[0]; i++) {
        for (const struct command_group *const *group = sections[i].groups; *group != NULL;
             group++) {
            ASSERT(count < GROUPS_MAX);
            groups[count] = join(*group, commands + used, COMMANDS_MAX - used);
            used += groups[count].command_count;
            group_list[count] = &groups[count];
            group_sections[count] = sections[i].name;
            count++;
        }
    }
    return group_list;
}

const char *cli_section(const struct command_group *group)
{
    ASSERT(group >= groups && group < groups + GROUPS_MAX);
    return group_sections[group - groups];
}

const struct args_option cli_global_options[] = {
    {.name = "context",
     .argument = "NAME",
     .help = "The assembly and key that `conclave login` has stored under this name "
             "(CONCLAVE_CONTEXT; default: the current context)"},
    {.name = "endpoint",
     .letter = 'e',
     .argument = "ADDRESS",
     .help = "A gateway's URL or a node's HOST:PORT; again, or with commas, for more "
             "(CONCLAVE_ENDPOINTS; default: "
             "the context's, or 127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203)",
     .repeatable = true},
    {.name = "key",
     .letter = 'k',
     .argument = "FILE",
     .help = "Your key file (CONCLAVE_KEY; default: the context's, or ~/.config/conclave/key)"},
    {.name = "passphrase-fd",
     .argument = "N",
     .help = "Read the key file's passphrase from this open file descriptor, a line, and not from "
             "the terminal"},
    {.name = "ca",
     .argument = "FILE",
     .help = "The certificates to trust: the CA of the nodes, or a gateway's if the system does "
             "not know it (CONCLAVE_CA)"},
    {.name = "cert",
     .argument = "FILE",
     .help = "A certificate to show, where the cluster asks for one (CONCLAVE_CERT)"},
    {.name = "cert-key", .argument = "FILE", .help = "Its key (CONCLAVE_CERT_KEY)"},
    {.name = "timeout",
     .argument = "DURATION",
     .help = "How long to try, with all retries, such as 500ms or 1m (default 10s)"},
    {.name = "json", .help = "Print JSON with a schema name in it; errors too, on standard error"},
    {.name = "stale", .help = "Read what the node has, without asking the leader"},
    {.name = "no-color", .help = "No colour (also NO_COLOR)"},
    {.name = "quiet", .letter = 'q', .help = "Print nothing when a change succeeded"},
    {.name = "help", .letter = 'h', .help = "Show help"},
    {.name = "version", .help = "Show the version"},
    ARGS_END};
