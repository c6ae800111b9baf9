/* See target.h. */
#include "shared/session/target.h"

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/answer/builder.h"
#include "client/library/address.h"
#include "client/library/pin.h"
#include "shared/contexts/describe.h"
#include "shell/frame/endpoint_kind.h"
#include "shared/hosts/assembly.h"
#include "shell/terminal/shell_word.h"
#include "client/library/identity.h"

#define DEFAULT_ENDPOINTS "127.0.0.1:7201,127.0.0.1:7202,127.0.0.1:7203"

#define NEW_CA "if the cluster was restored from a backup, get its new CA from an officer, and "

static const char *not_empty(const char *text)
{
    return text == NULL || text[0] == '\0' ? NULL : text;
}

const char *target_variable(const struct cli *cli, const char *name)
{
    return args_given(&cli->args, "context") ? NULL : not_empty(getenv(name));
}

const char *target_setting(const struct cli *cli, const char *option, const char *variable)
{
    const char *given = args_text(&cli->args, option);
    return given == NULL ? target_variable(cli, variable) : not_empty(given);
}

bool target_names_context(const struct cli *cli)
{
    return cli->context != NULL && target_setting(cli, "context", "CONCLAVE_CONTEXT") != NULL;
}

bool target_names_endpoints(const struct cli *cli)
{
    return target_setting(cli, "endpoint", "CONCLAVE_ENDPOINTS") != NULL ||
           target_names_context(cli);
}

/* --- Endpoints --- */

const char *target_endpoints(const struct cli *cli, struct scope *scope)
{
    struct builder list = builder_begin(scope);
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        builder_add_item(&list, ",", cli->endpoints[i]);
    }
    return list.text;
}

/* Returns the endpoints of --endpoint or CONCLAVE_ENDPOINTS with commas, or NULL. */
static const char *named_endpoints(struct cli *cli)
{
    struct builder list = builder_begin(&cli->scope);
    for (size_t i = 0; i < args_count(&cli->args, "endpoint"); i++) {
        builder_add_item(&list, ",", args_nth(&cli->args, "endpoint", i));
    }
    return args_given(&cli->args, "endpoint") ? list.text
                                              : target_variable(cli, "CONCLAVE_ENDPOINTS");
}

static int read_endpoints(struct cli *cli)
{
    const char *named = named_endpoints(cli);
    TRY(cli_set_endpoints(cli, named != NULL          ? named
                               : cli->context != NULL ? cli->context->endpoints
                                                      : DEFAULT_ENDPOINTS));
    return cli->endpoint_count == 0 ? cli_usage(cli, "--endpoint has no address") : 0;
}

/* --- The context --- */

static bool is_group(const struct cli *cli, const char *const *names)
{
    for (; cli->group != NULL && *names != NULL; names++) {
        if (strcmp(cli->group->name, *names) == 0) {
            return true;
        }
    }
    return false;
}

/* Refuses to run an agent as whichever login is current, because each login becomes the current
 * one. A server that `conclave agent` has started takes its login from there. */
static int check_single_login(struct cli *cli)
{
    const bool is_server = is_group(cli, (const char *const[]){"mcp", NULL}) &&
                           target_variable(cli, "CONCLAVE_MCP_CONFIG") == NULL;
    if ((!is_server && !is_group(cli, (const char *const[]){"agent", NULL})) ||
        target_setting(cli, "key", "CONCLAVE_KEY") != NULL) {
        return 0;
    }
    struct contexts logins;
    struct builder names = builder_begin(&cli->scope);
    TRY(contexts_read_all(cli, &logins));
    for (size_t i = 0; i < logins.count; i++) {
        builder_add_item(&names, ", ", logins.items[i].name);
    }
    return logins.count < 2
               ? 0
               : cli_error(cli, CONCLAVE_USAGE, "name the agent's login with --context NAME",
                           "this machine has several logins (%s), and an agent must not vote as "
                           "somebody else",
                           names.text);
}

/* Finds the name of the command's context, and leaves it NULL if there is none. */
static int choose_context(struct cli *cli, const char **name)
{
    /* These commands must work, and can repair it, if a context is damaged. */
    static const char *const independent[] = {"login",   "context",    "help",
                                              "version", "completion", NULL};
    /* These make a new cluster, which must not get the key of another assembly. */
    static const char *const founding[] = {"host", "init", "certs", NULL};
    const char *option = args_text(&cli->args, "context");
    if (is_group(cli, founding) && option != NULL) {
        return cli_usage(cli, "conclave %s takes no --context", cli->group->name);
    }
    if (is_group(cli, independent) || is_group(cli, founding) ||
        (option == NULL && args_given(&cli->args, "endpoint"))) {
        return 0;
    }
    *name = option != NULL ? option : target_variable(cli, "CONCLAVE_CONTEXT");
    /* A link can be for any assembly, so `join` uses a context only if the user names it. */
    bool is_join = is_group(cli, (const char *const[]){"join", NULL});
    if (*name != NULL || is_join || named_endpoints(cli) != NULL) {
        return 0;
    }
    TRY(check_single_login(cli));
    return contexts_read_current(cli, name);
}

static int read_context(struct cli *cli)
{
    const char *name = NULL;
    TRY(choose_context(cli, &name));
    if (name == NULL) {
        return 0;
    }
    struct saved_context *context = scope_allocate(&cli->settings, 1, sizeof *context);
    if (context == NULL) {
        return cli_no_memory(cli);
    }
    int status = contexts_open(cli, name, context);
    const char *named = named_endpoints(cli);
    if (status == 0 && named != NULL && !contexts_has_endpoints(context, named)) {
        bool are_options = args_given(&cli->args, "context");
        return cli_error(cli, CONCLAVE_USAGE,
                         are_options
                             ? "leave one out. Without --context, name your key with --key FILE"
                             : "unset one of them, or use --context NAME, which overrules both",
                         "%s names the context %s at %s, but %s has another address",
                         are_options ? "--context" : "CONCLAVE_CONTEXT", name, context->address,
                         are_options ? "--endpoint" : "CONCLAVE_ENDPOINTS");
    }
    cli->context = status == 0 ? context : NULL;
    return status;
}

/* If the context cannot be written, the next command follows the endorsement again. With --json,
 * standard error has only JSON. */
static void keep_pins(const void *context, struct slice former, struct slice next)
{
    const struct cli *cli = context;
    struct scope scope = {0};
    if (contexts_replace_certificates(&scope, cli->context->name, former, next) &&
        !cli->output.json) {
        (void)fprintf(cli->output.error,
                      "conclave: %s has a new certificate, which its former one vouches for. The "
                      "context %s now trusts %s.\n",
                      scope_safe(&scope, cli->context->address), cli->context->name,
                      next.size > 0 ? "it too" : "the CAs of this machine");
    }
    scope_clear(&scope);
}

void target_pin(const struct cli *cli, struct conclave_client *client)
{
    if (cli->context != NULL) {
        client_pin_cluster(client, cli->context->cluster);
        client_listen_to_pins(client, keep_pins, cli);
    }
}

const char *target_state_suffix(struct cli *cli)
{
    const struct saved_context *context = cli->context;
    if (context == NULL) {
        return "";
    }
    struct scope *scope = &cli->scope;
    const char *cluster =
        context->first_cluster != NULL
            ? context->first_cluster
            : scope_hex(scope, slice_of(context->cluster, sizeof context->cluster));
    const char *member = describe_member(scope, &(struct saved_context){.key = cli->key_path});
    return scope_format(scope, "-%s", scope_join(scope, "-", cluster, member));
}

const char *target_hint_for_id(const struct cli *cli, struct scope *scope, const uint8_t *id)
{
    return scope_format(scope, "if an officer confirms the new id, run this again with %s%s",
                        args_given(&cli->args, "cluster") || args_given(&cli->args, "context")
                            ? "--cluster "
                            : "CONCLAVE_CLUSTER=",
                        scope_hex(scope, slice_of(id, CONCLAVE_CLUSTER_ID_BYTES)));
}

const char *target_hint(const struct cli *cli, struct scope *scope, enum conclave_code code)
{
    const struct saved_context *context = cli->context;
    const struct client_identity *other =
        cli->client == NULL || code != CONCLAVE_WRONG_CLUSTER ? NULL : client_stranger(cli->client);
    bool has_distrust = (code == CONCLAVE_UNAUTHORISED || code == CONCLAVE_UNREACHABLE) &&
                        cli->client != NULL && cli->ca != NULL && client_has_distrust(cli->client);
    if (context == NULL) {
        return other != NULL && other->former_count > 0 ? target_hint_for_id(cli, scope, other->id)
               : has_distrust                           ? NEW_CA "name it with --ca FILE"
                                                        : NULL;
    }
    const char *login = scope_format(scope, "conclave login %s --name %s",
                                     shell_word(scope, context->address), context->name);
    if (other != NULL) {
        return contexts_hint_for_other_cluster(scope, context, other->id);
    }
    if (has_distrust) {
        return scope_format(scope, NEW_CA "run `%s --ca FILE --cluster NEW-ID`", login);
    }
    if (code == CONCLAVE_UNREACHABLE) {
        return scope_format(scope,
                            "check that the assembly runs. If it has moved, run `conclave login "
                            "NEW-ADDRESS --name %s`",
                            context->name);
    }
    if (code == CONCLAVE_UNAUTHORISED && cli->client != NULL &&
        client_endpoint_is_url(context->endpoints) &&
        strstr(conclave_last_failure(cli->client)->message, "certificate") != NULL) {
        return scope_format(scope, "if the gateway has a new certificate, run `%s`", login);
    }
    bool has_no_key = code == CONCLAVE_PROOF_NEEDED && access(cli->key_path, F_OK) != 0;
    return has_no_key ? scope_format(scope, "sign in with `%s`", login) : NULL;
}

/* --- Files --- */

int target_read_key_path(struct cli *cli)
{
    TRY(read_context(cli));
    const char *path = target_setting(cli, "key", "CONCLAVE_KEY");
    if (path == NULL) {
        path = cli->context != NULL ? cli->context->key : contexts_path(&cli->scope, "key");
    }
    int written = snprintf(cli->key_path, sizeof cli->key_path, "%s", path);
    return written < 0 || (size_t)written >= sizeof cli->key_path
               ? cli_usage(cli, "the key file's path is too long")
               : 0;
}

static int read_tls(struct cli *cli)
{
    cli->ca = target_setting(cli, "ca", "CONCLAVE_CA");
    cli->certificate = target_setting(cli, "cert", "CONCLAVE_CERT");
    cli->certificate_key = target_setting(cli, "cert-key", "CONCLAVE_CERT_KEY");
    if ((cli->certificate == NULL) != (cli->certificate_key == NULL)) {
        return cli_usage(cli, "--cert and --cert-key go together");
    }
    if (cli->context != NULL) {
        contexts_complete_tls(cli, cli->context);
    }
    return 0;
}

int target_reread_context(struct cli *cli)
{
    struct saved_context *context = scope_allocate(&cli->settings, 1, sizeof *context);
    if (context == NULL) {
        return cli_no_memory(cli);
    }
    TRY(contexts_open(cli, cli->context->name, context));
    cli->context = context;
    TRY(read_tls(cli));
    return read_endpoints(cli);
}

static int check_certificate(struct cli *cli)
{
    /* A gateway may have a public CA. `login` may get the CA from a link or from a context. */
    if (cli->certificate != NULL && cli->ca == NULL && !endpoint_kind_has_gateway(cli) &&
        strcmp(cli->group->name, "login") != 0) {
        return cli_usage(cli,
                         "--cert needs --ca, because only encrypted connections use a certificate");
    }
    return 0;
}

int target_read(struct cli *cli)
{
    /* These commands choose their assembly themselves. */
    static const char *const choosing[] = {"host", "login", NULL};
    TRY(target_read_key_path(cli));
    TRY(read_tls(cli));
    TRY(read_endpoints(cli));
    TRY(check_certificate(cli));
    if (cli->context != NULL || is_group(cli, choosing)) {
        return 0;
    }
    return assembly_set_defaults(cli, target_names_endpoints(cli),
                                 target_setting(cli, "key", "CONCLAVE_KEY") != NULL);
}
