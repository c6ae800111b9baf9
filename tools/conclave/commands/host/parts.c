/* See parts.h. */
#include "commands/host/parts.h"

#include <inttypes.h>
#include <string.h>
#include <unistd.h>

#include "commands/cluster/init.h"
#include "common/auth/node_author.h"
#include "common/net/endpoint.h"
#include "commands/host/reach.h"
#include "commands/host/trustee_secret.h"
#include "common/codec/ini_file.h"
#include "shared/hosts/settings.h"
#include "shared/keys/key.h"
#include "shared/session/session.h"

#define GENERATED \
    "Written by `conclave host`, which overwrites changes. Its options set the values."

/* Adds "key = value", unless the value is NULL or "". */
static void add_line(struct builder *text, const char *key, const char *value)
{
    if (value != NULL && value[0] != '\0') {
        const char *quote = ini_file_quote(value);
        builder_format(text, "%s = %s%s%s\n", key, quote, value, quote);
    }
}

/* Returns the host's own node and then the others, as many as fit into a line of settings. */
static const char *list_endpoints(struct cli *cli, const struct host *host)
{
    struct builder list = builder_begin(&cli->scope);
    const char *own = host_public_endpoint(cli, host, HOST_CLIENT);
    builder_add(&list, host_local_endpoint(cli, host));
    const char *rest = host->endpoints;
    for (const char *next; (next = host_next_word(cli, &rest, ",")) != NULL;) {
        if (strcmp(next, own) != 0 &&
            strlen("endpoints = ,") + list.size + strlen(next) <= INIT_LINE_BYTES) {
            builder_add_item(&list, ",", next);
        }
    }
    return list.text;
}

/* --- The node --- */

static void add_port(struct cli *cli, const struct host *host, enum host_setting port,
                     struct builder *text)
{
    const char *name = port == HOST_PEER ? "peer" : "client";
    const char *given = host->settings[HOST_ADDRESS];
    const char *public = host_public_endpoint(cli, host, port);
    struct net_endpoint endpoint;
    struct codec_error why;
    bool is_loopback = host_is_loopback(public);
    builder_format(
        text, "advertise_%s = %s\n", name,
        given != NULL || is_loopback ? public : host_endpoint(cli, "auto", host_port(host, port)));
    /* With an IP address the node would listen only there. But the host's services connect through
     * loopback, and behind NAT the address does not belong to this machine. */
    if (given != NULL && !is_loopback &&
        net_endpoint_parse(public, &endpoint, &why) == CONCLAVE_OK &&
        endpoint.kind == NET_HOST_IP) {
        builder_format(text, "listen_%s = %s:%s\n", name, public[0] == '[' ? "[::]" : "0.0.0.0",
                       host_port(host, port));
    }
}

static const char *node_text(struct cli *cli, const struct host *host, const char *reader,
                             const char *trustee)
{
    struct builder text = builder_begin(&cli->scope);
    builder_format(&text, "; " GENERATED "\n[node]\nid = %" PRIu64 "\n", host->node_id);
    add_line(&text, "data_dir", host->places.data);
    add_line(&text, "node_key", host_path(cli, host->places.node, "node.key"));
    add_port(cli, host, HOST_PEER, &text);
    add_port(cli, host, HOST_CLIENT, &text);
    add_line(&text, "reader_key", reader);
    add_line(&text, "trustee_key", trustee);
    builder_add(&text, "\n[tls]\n");
    add_line(&text, "ca", host_path(cli, host->places.node, "ca.pem"));
    add_line(&text, "ca_key", host_path(cli, host->places.node, "ca.key"));
    if (host->settings[HOST_HTTP_ADDRESS] != NULL) {
        builder_add(&text, "\n[http]\n");
        add_line(&text, "address", host->settings[HOST_HTTP_ADDRESS]);
    }
    return text.text;
}

/* --- The gateway --- */

/* A gateway with a user of its own cannot read the operator's files, so it gets copies. */
static bool copies_certificate(const struct host *host)
{
    return host->settings[HOST_CERTIFICATE] != NULL && host->layout->set_owners != NULL;
}

static void add_encryption(struct cli *cli, const struct host *host, struct builder *text)
{
    const char *const *settings = host->settings;
    bool copies = copies_certificate(host);
    add_line(text, "certificate",
             copies ? host_path(cli, host->places.web, "web.pem") : settings[HOST_CERTIFICATE]);
    add_line(text, "certificate_key",
             copies ? host_path(cli, host->places.web, "web.key") : settings[HOST_CERTIFICATE_KEY]);
    add_line(text, "acme", settings[HOST_ACME]);
    add_line(text, "acme_server", settings[HOST_ACME_SERVER]);
    add_line(text, "proxies", settings[HOST_PROXIES]);
}

/* Has only the host's own settings, because the gateway follows the assembly's. The gateway also
 * answers under the host's own address, for the day when the site's host is lost. */
static const char *web_text(struct cli *cli, const struct host *host)
{
    const char *listen = host->settings[HOST_WEB_LISTEN];
    struct builder text = builder_begin(&cli->scope);
    builder_add(&text, "; " GENERATED "\n[web]\n");
    add_line(&text, "listen", listen != NULL ? listen : host_web_ip(cli, host));
    add_line(&text, "hosts", host->address);
    add_line(&text, "site", host->settings[HOST_SITE]);
    add_line(&text, "mailer", host_mail_listen(cli, host));
    add_encryption(cli, host, &text);
    builder_add(&text, "\n[cluster]\n");
    add_line(&text, "endpoints", list_endpoints(cli, host));
    add_line(&text, "follow_nodes", "yes");
    add_line(&text, "follow_settings", "yes");
    add_line(&text, "first_settings", host_path(cli, host->places.web, "settings.json"));
    add_line(&text, "ca", host_path(cli, host->places.web, "ca.pem"));
    add_line(&text, "key", host_path(cli, host->places.web, "reader.key"));
    add_line(&text, "state_dir", host->places.web_state);
    if (host->settings[HOST_WEB_HTTP_ADDRESS] != NULL) {
        builder_add(&text, "\n[metrics]\n");
        add_line(&text, "address", host->settings[HOST_WEB_HTTP_ADDRESS]);
    }
    return text.text;
}

/* --- The backup and the mailer --- */

/* Both a shell and systemd's EnvironmentFile read this form. Values have quotes only if they need
 * them, because `docker run --env-file` would keep the quotes. */
static void add_variable(struct builder *text, const char *name, const char *value)
{
    const char *quote = strpbrk(value, " \t\"$&()<>|`\\#") != NULL ? "'" : "";
    builder_format(text, "%s=%s%s%s\n", name, quote, value, quote);
}

/* Returns the variables with which the service in `place` reads the cluster. */
static struct builder reader_variables(struct cli *cli, const struct host *host, const char *place)
{
    struct builder text = builder_begin(&cli->scope);
    builder_add(&text, "# " GENERATED "\n");
    add_variable(&text, "CONCLAVE_ENDPOINTS", list_endpoints(cli, host));
    add_variable(&text, "CONCLAVE_CA", host_path(cli, place, "ca.pem"));
    add_variable(&text, "CONCLAVE_KEY", host_path(cli, place, "reader.key"));
    add_variable(&text, "CONCLAVE_CLUSTER",
                 scope_hex(&cli->scope, slice_of(host->cluster, sizeof host->cluster)));
    return text;
}

/* --- Checking --- */

static int check_lines(struct cli *cli, const char *text)
{
    for (const char *line; (line = host_next_word(cli, &text, "\n")) != NULL;) {
        if (strlen(line) > INIT_LINE_BYTES) {
            return cli_usage(cli,
                             "a line of settings has at most %d bytes, and this one is longer: %s",
                             INIT_LINE_BYTES, line);
        }
    }
    return 0;
}

static bool is_dns_name(struct cli *cli, const char *name)
{
    struct net_endpoint endpoint;
    struct codec_error why;
    return name[0] != '[' &&
           (net_endpoint_parse(host_endpoint(cli, name, "1"), &endpoint, &why) != CONCLAVE_OK ||
            endpoint.kind == NET_HOST_NAME);
}

int host_parts_check(struct cli *cli, const struct host *host)
{
    const char *site = host_site(cli, host);
    const struct host_site_parts parts = host_site_split(cli, site);
    if (strpbrk(host->places.node, "\r\n;'") != NULL) {
        return cli_usage(cli, "--dir: the path has a line feed, a semicolon or an apostrophe");
    }
    if (host->settings[HOST_ACME] != NULL && !is_dns_name(cli, parts.name)) {
        return cli_usage(cli, "--acme needs a --site with a public name, and the site is %s", site);
    }
    /* A later site of the assembly must not keep a host from healing. */
    bool is_choice = host->settings[HOST_SITE] != NULL || !host->finished;
    if (is_choice && !parts.is_https && host_setting(host, HOST_PROXIES) == NULL &&
        !host_is_loopback(host_endpoint(cli, parts.name, "1"))) {
        return cli_usage(cli, "the site %s needs https://, because other machines connect to it",
                         site);
    }
    TRY(check_lines(cli, node_text(cli, host, "", "")));
    return check_lines(cli, web_text(cli, host));
}

int host_parts_check_early(struct cli *cli, const struct host *host)
{
    struct host early = *host;
    early.settings[HOST_ACME] = NULL;
    return host_parts_check(cli, &early);
}

/* --- Writing --- */

static int write_text(struct cli *cli, struct host *host, const char *place, const char *name,
                      const char *text)
{
    return host_write(cli, host, host_path(cli, place, name), slice_of_text(text), 0644);
}

static int copy(struct cli *cli, struct host *host, const char *from, const char *to, unsigned mode)
{
    struct buffer *text = scope_buffer(&cli->scope, BOUNDED_FILE_SETTINGS_BYTES);
    if (text == NULL) {
        return cli_no_memory(cli);
    }
    TRY(input_file_read(cli, from, BOUNDED_FILE_SETTINGS_BYTES, text));
    return host_write(cli, host, to, buffer_slice(text), mode);
}

/* Gives the gateway, the backup and the mailer the same reader key. If one of the first two has
 * lost it, it gets the other's. */
static int write_reader(struct cli *cli, struct host *host, const char **public_key)
{
    const char *web = host_path(cli, host->places.web, "reader.key");
    const char *backup = host_path(cli, host->places.backup, "reader.key");
    bool is_from_backup = access(web, F_OK) != 0 && access(backup, F_OK) == 0;
    struct auth_key key = {.public_key = {0}};
    int status = host_key(cli, host, is_from_backup ? backup : web, READER_AUTHOR, &key);
    *public_key = key_public_text(&cli->scope, key.public_key);
    auth_key_wipe(&key);
    TRY(status);
    TRY(is_from_backup ? copy(cli, host, backup, web, 0600) : copy(cli, host, web, backup, 0600));
    return copy(cli, host, web, host_path(cli, host->places.mail, "reader.key"), 0600);
}

/* Keeps the earlier copy if the operator has deleted the original. */
static int copy_certificate(struct cli *cli, struct host *host, enum host_setting setting,
                            const char *name)
{
    const char *to = host_path(cli, host->places.web, name);
    return !copies_certificate(host) ||
                   (access(host->settings[setting], F_OK) != 0 && access(to, F_OK) == 0)
               ? 0
               : copy(cli, host, host->settings[setting], to, 0600);
}

/* Runs as the trustee's user, who cannot read the other parts. */
static int write_trustee(struct cli *cli, void *context)
{
    struct host *host = context;
    const char *place = host->places.trustee;
    struct builder endpoints = builder_begin(&cli->scope);
    const char *list = list_endpoints(cli, host);
    for (const char *next; (next = host_next_word(cli, &list, ",")) != NULL;) {
        builder_format(&endpoints, "%s\n", next);
    }
    const char *cluster = scope_hex(&cli->scope, slice_of(host->cluster, sizeof host->cluster));
    TRY(trustee_secret_write(cli, host));
    TRY(write_text(cli, host, place, "ca.pem", host->ca));
    TRY(write_text(cli, host, place, "endpoints", endpoints.text));
    return write_text(cli, host, place, "cluster", scope_format(&cli->scope, "%s\n", cluster));
}

/* The gateway serves these settings until a node has answered it. */
static int write_first_settings(struct cli *cli, struct host *host)
{
    json_t *settings = scope_json(&cli->scope, json_pack("{s:s}", "site", host_site(cli, host)));
    (void)json_object_update(settings, host->assembly.json);
    return host_write_json(cli, host, host_path(cli, host->places.web, "settings.json"), settings,
                           0644);
}

static int write_web(struct cli *cli, struct host *host)
{
    TRY(write_first_settings(cli, host));
    TRY(write_text(cli, host, host->places.web, "ca.pem", host->ca));
    TRY(copy_certificate(cli, host, HOST_CERTIFICATE, "web.pem"));
    TRY(copy_certificate(cli, host, HOST_CERTIFICATE_KEY, "web.key"));
    return write_text(cli, host, host->places.web, "web.ini", web_text(cli, host));
}

static int write_backup(struct cli *cli, struct host *host)
{
    const char *place = host->places.backup;
    TRY(write_text(cli, host, place, "ca.pem", host->ca));
    return write_text(cli, host, place, "backup.env", reader_variables(cli, host, place).text);
}

static int write_mailer(struct cli *cli, struct host *host)
{
    const char *place = host->places.mail;
    struct builder variables = reader_variables(cli, host, place);
    add_variable(&variables, "MAIL_LISTEN", host_mail_listen(cli, host));
    TRY(write_text(cli, host, place, "ca.pem", host->ca));
    return write_text(cli, host, place, "mail.env", variables.text);
}

int host_parts_write(struct cli *cli, struct host *host)
{
    const char *reader = "";
    const char *ca = host_path(cli, host->places.node, "ca.pem");
    host->ca = host_read(cli, ca);
    if (host->ca == NULL) {
        return cli_error(cli, CONCLAVE_IO, "copy it from another host", "%s cannot be read", ca);
    }
    TRY(host_save(cli, host));
    TRY(write_reader(cli, host, &reader));
    TRY(write_web(cli, host));
    TRY(write_backup(cli, host));
    TRY(write_mailer(cli, host));
    TRY(host_act_as(cli, host, HOST_TRUSTEE_USER, write_trustee, host));
    TRY(write_text(cli, host, host->places.node, "conclaved.ini",
                   node_text(cli, host, reader, host->trustee_key)));
    return host_call(cli, host, host->layout->set_owners);
}
