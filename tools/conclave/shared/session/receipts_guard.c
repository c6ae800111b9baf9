/* See receipts_guard.h. */
#include "shared/session/receipts_guard.h"

#include <stdlib.h>
#include <string.h>

#include "client/history/history.h"
#include "shell/files/kept_file.h"

const char *receipts_root(struct scope *scope, const char **why)
{
    const char *given = getenv("CONCLAVE_RECEIPTS");
    char root[CLI_PATH_BYTES];
    *why = "";
    if (given != NULL && (strcmp(given, "off") == 0 || strcmp(given, "no") == 0)) {
        return NULL;
    }
    *why = RECEIPTS_TOO_LONG;
    if (given != NULL && given[0] != '\0') {
        return strlen(given) < CLI_PATH_BYTES ? given : NULL;
    }
    enum conclave_code code = kept_path("receipts", root, sizeof root);
    if (code == CONCLAVE_NOT_FOUND) {
        *why = "HOME and CONCLAVE_RECEIPTS are not set";
    }
    return code == CONCLAVE_OK ? scope_copy(scope, slice_of_text(root)) : NULL;
}

static void warn(void *context, const char *message)
{
    const struct cli *cli = context;
    if (!cli->output.json) { /* programs parse standard error as one object */
        fprintf(cli->output.error, "conclave: %s\n", message);
    }
}

enum conclave_code receipts_guard(struct cli *cli, struct conclave_client *client)
{
    ASSERT(cli != NULL && client != NULL);
    struct scope scope = {0}; /* not cli->scope, because several threads may call this function */
    const char *why;
    const struct history_options options = {.root = receipts_root(&scope, &why),
                                            .chair_key = cli->chair_key,
                                            .warn = warn,
                                            .context = cli};
    enum conclave_code code = scope.failed           ? CONCLAVE_NO_MEMORY
                              : options.root == NULL ? CONCLAVE_OK
                                                     : history_guard_own(&options, client);
    scope_clear(&scope);
    return code;
}
