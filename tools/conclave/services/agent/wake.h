/* `conclave agent`: starts a member's AI agent when something waits.
 *
 * services/notify/service.c follows the log and reads the member's to-do list. items.c turns the
 * list into items, ledger.c decides whether to run, and run.c runs the command. server.c describes
 * the MCP server for it. lean_task.c writes the task for --lean, and alert.c calls the owner.
 * command.c has the options. */
#ifndef CONCLAVE_AGENT_WAKE_H
#define CONCLAVE_AGENT_WAKE_H

#include "services/notify/state.h"
#include "services/agent/items.h"
#include "services/agent/ledger.h"

struct wake_settings {
    const char *member;
    const char *const *words;  /* the command; ends with NULL */
    const char *directory;     /* absolute; has a folder for each cluster and member */
    json_t *server;            /* from server_describe */
    const char *polls, *kinds; /* as in struct items_source */
    struct ledger_rules rules;
    const char *budget; /* as the user wrote it */
    uint64_t time_limit_ms;
    bool once;
};

/* Serves the member until SIGTERM or SIGINT, or with `once` for at most one run. cli->client must
 * be open. Returns the exit status. */
int wake_serve(struct cli *cli, const struct wake_settings *settings);

#endif
