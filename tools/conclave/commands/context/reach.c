/* Finds the address of a login and its certificates, and checks which cluster answers. See
 * login.h. */
#include <ctype.h>
#include <string.h>
#include <sys/stat.h>

#include "client/answer/builder.h"
#include "client/library/address.h"
#include "common/json/convert.h"
#include "commands/context/login.h"
#include "shell/files/directory.h"
#include "shared/session/target.h"
#include "commands/people/enrol.h"
#include "client/library/identity.h"

#define BLANKS " \t\r\n"

/* Returns the endpoints as contexts store them: without blanks and final slashes, and with https://
 * before a host that has no port. */
static const char *normalized(struct scope *scope, const char *text)
{
    struct builder list = builder_begin(scope);
    for (text += strspn(text, BLANKS ","); *text != '\0'; text += strspn(text, BLANKS ",")) {
        size_t whole = strcspn(text, BLANKS ",");
        size_t size = whole;
        while (size > 1 && text[size - 1] == '/') {
            size--;
        }
        const char *item = scope_copy(scope, slice_of(text, size));
        bool is_bare = isalnum((unsigned char)item[0]) && strchr(item, ':') == NULL &&
                       strchr(item, '.') != NULL;
        builder_add_item(&list, ",", is_bare ? scope_format(scope, "https://%s", item) : item);
        text += whole;
    }
    return list.text;
}

/* Drops the variables' key and certificates if CONCLAVE_ENDPOINTS shows that they are meant for
 * another address. */
static void drop_foreign_variables(struct cli *cli, struct login *login)
{
    const char *theirs = target_variable(cli, "CONCLAVE_ENDPOINTS");
    const struct saved_context environment = {
        .endpoints = theirs == NULL ? NULL : normalized(&cli->scope, theirs)};
    if (theirs == NULL || contexts_has_endpoints(&environment, login->context.endpoints)) {
        return;
    }
    login->default_key = contexts_path(&cli->settings, "key");
    cli->ca = args_given(&cli->args, "ca") ? cli->ca : NULL;
    if (!args_given(&cli->args, "cert")) {
        cli->certificate = cli->certificate_key = NULL;
    }
}

int login_read_address(struct cli *cli, struct login *login)
{
    const struct link *link = &login->joining.link;
    const char *text = args_word(&cli->args, 0);
    bool has_option = args_given(&cli->args, "endpoint");
    struct stat file;
    /* A file's name such as aria.link is also a valid host name. */
    if (text != NULL && stat(text, &file) == 0 && S_ISREG(file.st_mode)) {
        return cli_usage(cli,
                         "%s is a file: give a link as `< FILE`, a key as --key FILE, and an "
                         "address with https://",
                         text);
    }
    if (text == NULL || strcmp(text, "-") == 0) {
        TRY(enrol_read_secret(cli, "your link, or the assembly's address", &text));
    }
    int status = 0;
    if (strchr(text, '#') != NULL) {
        if (login->way != LOGIN_ANY && login->way != LOGIN_REQUEST) {
            return cli_usage(cli, "a link needs none of --pair, --code and --read-only");
        }
        status = login_read_secret(cli, login, text);
        login->has_link_address = !has_option && link->nodes[0] != '\0';
        login->has_link_ca = !has_option && link->ca.size > 0 && !args_given(&cli->args, "ca");
        text = login->has_link_address ? link->nodes : target_endpoints(cli, &cli->scope);
    } else if (has_option) {
        return cli_usage(cli, "--endpoint goes only with a link. Separate several addresses with "
                              "commas");
    }
    login->context.endpoints = normalized(&cli->settings, text);
    if (status == 0 && login->context.endpoints[0] == '\0') {
        return cli_usage(cli, "write an address such as https://vote.example.org, or a link");
    }
    login->context.address = contexts_without_passwords(&cli->settings, login->context.endpoints);
    drop_foreign_variables(cli, login);
    TRY(status);
    if (login->has_link_ca) {
        TRY(contexts_keep_certificates(cli, link->ca, &cli->ca));
    }
    return cli_set_endpoints(cli, login->context.endpoints);
}

/* Returns the context that knows the certificates of this address: the one that the user has named,
 * or else any other at the address. Returns NULL if there is none. */
static const struct saved_context *find_trusting(const struct login *login,
                                                 const struct contexts *all)
{
    const struct saved_context *found = NULL;
    const char *endpoints = login->context.endpoints;
    for (size_t i = 0; i < all->count; i++) {
        const struct saved_context *context = &all->items[i];
        if (context->problem != NULL) {
            continue;
        }
        if (login->name != NULL && strcmp(context->name, login->name) == 0 &&
            client_endpoint_is_url(context->endpoints) == client_endpoint_is_url(endpoints)) {
            return context;
        }
        found = found == NULL && contexts_has_endpoints(context, endpoints) ? context : found;
    }
    return found;
}

/* Returns a context that expects another cluster than the one that has answered, or NULL. A new
 * name makes a new context, which expects nothing. */
static const struct saved_context *find_pinned(const struct login *login,
                                               const struct contexts *all)
{
    const struct saved_context *found = NULL;
    for (size_t i = 0; i < all->count; i++) {
        const struct saved_context *context = &all->items[i];
        if (context->problem != NULL ||
            (login->name != NULL ? strcmp(context->name, login->name) != 0
                                 : !contexts_has_endpoints(context, login->context.endpoints))) {
            continue;
        }
        if (memcmp(context->cluster, login->context.cluster, sizeof context->cluster) == 0) {
            return NULL;
        }
        found = context;
    }
    return found;
}

static int check_cluster(struct cli *cli, const struct login *login, const struct contexts *all)
{
    const struct saved_context *context = &login->context;
    const char *given = args_text(&cli->args, "cluster");
    const char *id = scope_hex(&cli->scope, slice_of(context->cluster, sizeof context->cluster));
    uint8_t expected[CONCLAVE_CLUSTER_ID_BYTES];
    if (given != NULL && !convert_hex_parse(given, expected, sizeof expected)) {
        return cli_usage(cli, "--cluster %s: a cluster id is 32 hexadecimal digits", given);
    }
    if (given != NULL) {
        return memcmp(expected, context->cluster, sizeof expected) == 0
                   ? 0
                   : cli_error(cli, CONCLAVE_WRONG_CLUSTER, "check the address and the id",
                               "%s has the cluster %s, not %s", context->address, id, given);
    }
    const struct saved_context *pinned = find_pinned(login, all);
    if (pinned == NULL) {
        return 0;
    }
    if (client_identity_continues(client_identity(cli->client), pinned->cluster)) {
        char text[CLIENT_IDENTITY_TEXT_BYTES];
        client_identity_explain(client_identity(cli->client), pinned->cluster, text);
        return cli_error(
            cli, CONCLAVE_WRONG_CLUSTER,
            scope_format(&cli->scope,
                         "if an officer confirms the new id, add --name %s --cluster %s",
                         pinned->name, id),
            "%s", text);
    }
    static const char other_name[] = "if this is another assembly, choose another name with --name";
    const char *hint =
        contexts_has_endpoints(pinned, context->endpoints)
            ? scope_format(&cli->scope, "%s. Otherwise: %s", other_name,
                           contexts_hint_for_other_cluster(&cli->scope, pinned, context->cluster))
            : scope_format(&cli->scope,
                           "%s. If it was restored from a backup, and an officer "
                           "confirms the new id, add --cluster %s",
                           other_name, id);
    return cli_error(cli, CONCLAVE_WRONG_CLUSTER, hint,
                     "%s has the cluster %s, which is not that of the context %s", context->address,
                     id, pinned->name);
}

/* Refuses a link that would give the named context another address. The cluster's id proves nothing
 * here, because any server can claim it. */
static int check_link_address(struct cli *cli, const struct login *login,
                              const struct contexts *all)
{
    const struct saved_context *named = login->name == NULL ? NULL
                                                            : login_find_earlier(cli, login, all);
    if (!login->has_link_address || named == NULL || named->problem != NULL ||
        contexts_has_endpoints(named, login->context.endpoints)) {
        return 0;
    }
    return cli_error(cli, CONCLAVE_UNAUTHORISED,
                     "add --endpoint with the address that you trust, or choose another --name",
                     "the link is for %s, but the context %s is at %s", login->context.address,
                     named->name, named->address);
}

int login_reach(struct cli *cli, struct login *login)
{
    struct saved_context *context = &login->context;
    struct contexts all;
    TRY(contexts_read_all(cli, &all));
    const struct saved_context *trusting = find_trusting(login, &all);
    if (cli->ca != NULL && args_given(&cli->args, "fingerprint")) {
        return cli_usage(cli, "--fingerprint does not go with the CA in %s", cli->ca);
    }
    bool has_own_ca = cli->ca != NULL;
    if (trusting != NULL) {
        contexts_complete_tls(cli, trusting);
    }
    if (!has_own_ca) {
        TRY(login_trust_gateways(cli));
    }
    TRY(session_cluster_id(cli, context->cluster));
    TRY(check_cluster(cli, login, &all));
    TRY(check_link_address(cli, login, &all));
    login->hello = cli_ask(cli, "hello");
    context->assembly = answer_text(login->hello, "name");
    context->ca = directory_absolute_path(&cli->settings, cli->ca);
    context->certificate = directory_absolute_path(&cli->settings, cli->certificate);
    context->certificate_key = directory_absolute_path(&cli->settings, cli->certificate_key);
    return login->hello.json == NULL ? cli->status : 0;
}
