/* See woken.h. */
#include "services/mcp/woken.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "shared/session/session.h"

#define DESCRIPTION_BYTES_MAX (64u * 1024u)

/* Reads the server of the file at `path` (server.h). Returns 0 or the exit status. */
static int read_server(struct cli *cli, const char *path, struct answer *server)
{
    struct buffer text;
    buffer_init(&text, DESCRIPTION_BYTES_MAX + 1);
    int status = input_file_read_text(cli, path, DESCRIPTION_BYTES_MAX, &text);
    json_t *description = status == 0 ? json_loadb((const char *)text.data, text.size, 0, NULL)
                                      : NULL;
    buffer_close(&text);
    TRY(status);
    *server = answer_at(answer_own(&cli->scope, description), "mcpServers.conclave");
    /* A server without options would replace itself for ever. */
    if (!answer_has(*server, "command") || answer_count(*server, "args") < 2) {
        return cli_error(cli, CONCLAVE_CONFIG, "unset CONCLAVE_MCP_CONFIG",
                         "%s does not describe a server `conclave` with options", path);
    }
    return 0;
}

static int check_limits(struct cli *cli, struct answer server)
{
    static const char *const limits[] = {"--polls", "--rate", "--read-only"};
    struct answer words = answer_at(server, "args");
    if (args_given(&cli->args, "office") && !answer_contains(words, "", "--office")) {
        return cli_usage(cli, "this server has --office, which `conclave agent` was not given");
    }
    for (size_t i = 0; i < answer_count(words, ""); i++) {
        const char *word = answer_text(answer_item(words, i), "");
        for (size_t k = 0; k < sizeof limits / sizeof limits[0]; k++) {
            const char *name = limits[k] + strlen("--");
            const char *own = args_text(&cli->args, name);
            if (strcmp(word, limits[k]) == 0 &&
                (!args_given(&cli->args, name) ||
                 (own != NULL && !answer_is(answer_item(words, i + 1), "", own)))) {
                return cli_error(cli, CONCLAVE_USAGE,
                                 "register `conclave mcp` without options, so that it takes those "
                                 "of `conclave agent`",
                                 "this server lacks the limit %s of `conclave agent`", word);
            }
        }
    }
    return 0;
}

/* Returns only after a failure. */
static int become(struct cli *cli, struct answer server)
{
    size_t count = answer_count(server, "args");
    char **words = scope_allocate(&cli->scope, count + 2, sizeof *words);
    if (words == NULL) {
        return cli_error(cli, CONCLAVE_NO_MEMORY, NULL, "cannot start");
    }
    words[0] = (char *)answer_text(server, "command");
    for (size_t i = 0; i < count; i++) {
        words[i + 1] = (char *)answer_text(answer_item(answer_at(server, "args"), i), "");
    }
    words[count + 1] = NULL;
    const char *name;
    json_t *value;
    bool ready = true;
    json_object_foreach(answer_at(server, "env").json, name, value)
    {
        ready = ready && (!json_is_string(value) || setenv(name, json_string_value(value), 1) == 0);
    }
    if (ready) {
        execv(words[0], words);
    }
    return cli_error(cli, CONCLAVE_IO, "", "%s cannot be started: %s", words[0], strerror(errno));
}

int woken_apply(struct cli *cli)
{
    const char *path = getenv("CONCLAVE_MCP_CONFIG");
    if (path == NULL || path[0] == '\0') {
        return 0;
    }
    struct answer server;
    TRY(read_server(cli, path, &server));
    return cli->args.value_count == 0 ? become(cli, server) : check_limits(cli, server);
}
