/* See server.h. */
#include "services/agent/server.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "client/words/catalogue.h"
#include "shared/contexts/store.h"
#include "shell/files/directory.h"
#include "shared/session/target.h"

/* The variables that `conclave mcp`, libcurl and OpenSSL read. */
static const struct {
    const char *name;
    bool is_path;
} variables[] = {
    {"https_proxy", false},        {"HTTPS_PROXY", false},
    {"http_proxy", false},         {"all_proxy", false},
    {"ALL_PROXY", false},          {"no_proxy", false},
    {"NO_PROXY", false},           {"SSL_CERT_FILE", true},
    {"SSL_CERT_DIR", false},       {"HOME", false},
    {"XDG_CONFIG_HOME", false},    {"XDG_DATA_HOME", false},
    {"CONCLAVE_RECEIPTS", true},   {"CONCLAVE_CLUSTER", false},
    {"CONCLAVE_CHAIR_KEY", false}, {CATALOGUE_VARIABLE, false},
};

static bool is_program(const char *path)
{
    struct stat status;
    return stat(path, &status) == 0 && S_ISREG(status.st_mode) && access(path, X_OK) == 0;
}

const char *server_find_program(struct scope *scope, const char *name)
{
    if (strchr(name, '/') != NULL) {
        return is_program(name) ? directory_absolute_path(scope, name) : NULL;
    }
    const char *rest = getenv("PATH");
    for (rest = rest == NULL ? "/usr/local/bin:/usr/bin:/bin" : rest;; rest++) {
        size_t size = strcspn(rest, ":");
        const char *path = scope_join(scope, "/", scope_copy(scope, slice_of(rest, size)), name);
        if (is_program(path)) {
            return directory_absolute_path(scope, path);
        }
        rest += size;
        if (*rest == '\0') {
            return NULL;
        }
    }
}

/* Appends an option, unless `value` is NULL. Returns false if it is not UTF-8. */
static bool add_option(struct answer words, const char *name, const char *value)
{
    return value == NULL || (json_array_append_new(words.json, json_sprintf("--%s", name)) == 0 &&
                             json_array_append_new(words.json, json_string(value)) == 0);
}

static bool add_file(struct answer words, const char *name, const char *path)
{
    return path == NULL || add_option(words, name, directory_absolute_path(words.scope, path));
}

static bool add_flag(const struct cli *cli, struct answer words, const char *name)
{
    return !args_given(&cli->args, name) ||
           json_array_append_new(words.json, json_sprintf("--%s", name)) == 0;
}

static bool add_options(const struct cli *cli, struct answer words)
{
    static const char *const passed[] = {"timeout", "polls", "rate", "model-version"};
    bool done = add_option(words, "confirm", "never") &&
                add_option(words, "context", cli->context == NULL ? NULL : cli->context->name) &&
                add_option(words, "endpoint", target_endpoints(cli, words.scope)) &&
                add_file(words, "key", cli->key_path) && add_file(words, "ca", cli->ca) &&
                add_file(words, "cert", cli->certificate) &&
                add_file(words, "cert-key", cli->certificate_key);
    for (size_t i = 0; i < sizeof passed / sizeof passed[0]; i++) {
        done = done && add_option(words, passed[i], args_text(&cli->args, passed[i]));
    }
    return done && add_flag(cli, words, "read-only") && add_flag(cli, words, "office");
}

static bool add_variables(struct answer environment)
{
    bool done = true;
    for (size_t i = 0; i < sizeof variables / sizeof variables[0] && done; i++) {
        const char *value = getenv(variables[i].name);
        if (value == NULL) {
            continue;
        }
        /* CONCLAVE_RECEIPTS is a directory, or "off". */
        if (variables[i].is_path && value[0] != '\0' && strcmp(value, "off") != 0) {
            value = directory_absolute_path(environment.scope, value);
        }
        done = json_object_set_new(environment.json, variables[i].name, json_string(value)) == 0;
    }
    return done;
}

json_t *server_describe(struct cli *cli)
{
    struct answer words = answer_own(&cli->scope, json_pack("[s]", "mcp"));
    struct answer environment = answer_own(&cli->scope, json_object());
    const char *program = server_find_program(&cli->scope, cli->program);
    if (program == NULL) {
        (void)cli_error(cli, CONCLAVE_CONFIG, "start it by its full path",
                        "this program cannot find itself as %s", cli->program);
        return NULL;
    }
    json_t *server = add_options(cli, words) && add_variables(environment)
                         ? json_pack("{s:{s:{s:s, s:O, s:O}}}", "mcpServers", "conclave", "command",
                                     program, "args", words.json, "env", environment.json)
                         : NULL;
    if (server == NULL) {
        (void)cli_error(cli, CONCLAVE_CONFIG, "",
                        "a path, an option or a variable for `conclave mcp` is not UTF-8");
    }
    return server;
}

json_t *server_with_tools(struct scope *scope, const json_t *server, const char *tools)
{
    struct answer copy = answer_own(scope, json_deep_copy(server));
    return add_option(answer_at(copy, "mcpServers.conclave.args"), "tools", tools)
               ? json_incref(copy.json)
               : NULL;
}
