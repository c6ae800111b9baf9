/* See any_version.h. */
#include "shared/session/any_version.h"

#include <string.h>

static const struct {
    const char *group;
    const char *verb; /* nullptr: all commands of the group */
} commands[] = {
    /* Running the servers, and replacing a node or a trustee. */
    {"status", nullptr},
    {"top", nullptr},
    {"watch", nullptr},
    {"cluster", nullptr},
    {"host", nullptr},
    {"trustee", nullptr},
    /* Saving and checking what is stored. */
    {"backup", nullptr},
    {"restore", nullptr},
    {"export", nullptr},
    {"verify", nullptr},
    {"receipt", nullptr},
    {"witness", nullptr},
    {"log", nullptr},
    {"request", nullptr},
    /* Signing in as the operator. */
    {"login", nullptr},
    {"whoami", nullptr},
    {"context", nullptr},
    /* Taking away a role called `operator`, which holds the raise below version 5. */
    {"member", "list"},
    {"member", "show"},
    {"member", "update"},
};

static bool is_running(const struct cli *cli, const char *group, const char *verb)
{
    return strcmp(group, cli->group->name) == 0 &&
           (verb == nullptr || strcmp(verb, cli->command->verb) == 0);
}

bool any_version_suffices(const struct cli *cli)
{
    if (cli->command == nullptr) {
        return true; /* no command runs */
    }
    if (is_running(cli, "notify", nullptr)) {
        return args_given(&cli->args, "serve"); /* the mailer sends the alerts about the raise */
    }
    if (is_running(cli, "cluster", "describe") || is_running(cli, "host", "mail")) {
        return false; /* an old cluster lacks their settings */
    }
    for (size_t i = 0; i < sizeof commands / sizeof commands[0]; i++) {
        if (is_running(cli, commands[i].group, commands[i].verb)) {
            return true;
        }
    }
    return false;
}
