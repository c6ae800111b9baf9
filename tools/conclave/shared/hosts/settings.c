/* See settings.h. */
#include "shared/hosts/settings.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/words/page.h"
#include "common/net/endpoint.h"
#include "common/net/own_address.h"
#include "common/schema/hosting_form.h"

#define PORT_MAX 65535u

/* --- The values in force --- */

bool host_has_own_encryption(const struct host *host)
{
    return host->settings[HOST_CERTIFICATE] != NULL || host->settings[HOST_ACME] != NULL ||
           host->settings[HOST_PROXIES] != NULL;
}

const char *host_assembly_setting(const struct host *host, enum host_setting setting)
{
    const char *name = setting == HOST_ACME_SERVER ? "acme_server" : host_setting_names[setting];
    return json_string_value(json_object_get(host->assembly.json, name));
}

const char *host_setting(const struct host *host, enum host_setting setting)
{
    bool is_own = setting == HOST_SITE ? host->settings[HOST_SITE] != NULL
                                       : host_has_own_encryption(host);
    return is_own ? host->settings[setting] : host_assembly_setting(host, setting);
}

/* --- Addresses --- */

const char *host_port(const struct host *host, enum host_setting port)
{
    ASSERT(port == HOST_PEER || port == HOST_CLIENT);
    static_assert(HOST_PEER_PORT == 7101 && HOST_CLIENT_PORT == 7201, "the texts below");
    return host->settings[port] != NULL ? host->settings[port]
           : port == HOST_PEER          ? "7101"
                                        : "7201";
}

const char *host_endpoint(struct cli *cli, const char *name, const char *port)
{
    bool needs_brackets = name[0] != '[' && strchr(name, ':') != NULL;
    return scope_format(&cli->scope, needs_brackets ? "[%s]:%s" : "%s:%s", name, port);
}

const char *host_public_endpoint(struct cli *cli, const struct host *host, enum host_setting port)
{
    return host_endpoint(cli, host->address, host_port(host, port));
}

bool host_is_loopback(const char *endpoint)
{
    struct net_endpoint parsed;
    struct codec_error why;
    return net_endpoint_parse(endpoint, &parsed, &why) == CONCLAVE_OK &&
           net_endpoint_is_loopback(&parsed);
}

const char *host_local_endpoint(struct cli *cli, const struct host *host)
{
    const char *public = host_public_endpoint(cli, host, HOST_CLIENT);
    return host_is_loopback(public)
               ? public
               : host_endpoint(cli, strchr(host->address, ':') != NULL ? "::1" : "127.0.0.1",
                               host_port(host, HOST_CLIENT));
}

/* Returns the host of "HOST:PORT". An IPv6 address keeps its brackets. */
static const char *without_port(struct cli *cli, const char *endpoint)
{
    const char *colon = strrchr(endpoint, ':');
    return scope_copy(&cli->scope,
                      slice_of(endpoint, colon == NULL ? 0 : (size_t)(colon - endpoint)));
}

int host_settings_find_address(struct cli *cli, struct host *host)
{
    if (host->settings[HOST_ADDRESS] != NULL) {
        host->address = without_port(cli, host_endpoint(cli, host->settings[HOST_ADDRESS], "1"));
        return 0;
    }
    char own[LIMIT_ADDRESS_BYTES + 1];
    struct codec_error why;
    if (net_own_address(cli->endpoints, cli->endpoint_count, 1, own, &why) == CONCLAVE_OK) {
        host->address = without_port(cli, own);
    } else if (host->address[0] == '\0') {
        return cli_error(cli, CONCLAVE_CONFIG, "name this host's address with --address HOST", "%s",
                         why.text);
    }
    return 0;
}

/* --- The gateway --- */

struct host_site_parts host_site_split(struct cli *cli, const char *site)
{
    struct host_site_parts parts = {.is_https = strncmp(site, "https://", 8) == 0};
    const char *name = site + strcspn(site, "/");
    name += strspn(name, "/");
    size_t size = strcspn(name, "/");
    size_t name_size = name[0] == '[' ? strcspn(name, "]/") : 0;
    name_size += strcspn(name + name_size, ":/");
    parts.name = scope_copy(&cli->scope, slice_of(name, name_size));
    parts.port = name_size < size
                     ? scope_copy(&cli->scope, slice_of(name + name_size + 1, size - name_size - 1))
                 : parts.is_https ? "443"
                                  : "80";
    parts.path = name + size;
    return parts;
}

const char *host_mail_listen(struct cli *cli, const struct host *host)
{
    return host->settings[HOST_MAIL_LISTEN] != NULL
               ? host->settings[HOST_MAIL_LISTEN]
               : scope_format(&cli->scope, "127.0.0.1:%u", HOST_MAIL_PORT);
}

const char *host_web_ip(struct cli *cli, const struct host *host)
{
    if (host_is_loopback(host_endpoint(cli, host->address, "1"))) {
        return strcmp(host->address, "localhost") == 0 ? "127.0.0.1" : host->address;
    }
    return host->address[0] == '[' ? "[::]" : "0.0.0.0";
}

const char *host_web_listen(struct cli *cli, const struct host *host)
{
    if (host->settings[HOST_WEB_LISTEN] != NULL) {
        return host->settings[HOST_WEB_LISTEN];
    }
    const char *site = host_setting(host, HOST_SITE);
    const struct host_site_parts parts = host_site_split(cli, site != NULL ? site : "https://");
    bool has_proxy = host_setting(host, HOST_PROXIES) != NULL;
    /* Without root, which --dir does not need, a program cannot listen on port 443. */
    const char *port = has_proxy ? "8080" : site == NULL ? "8443" : parts.port;
    const char *usual = host_endpoint(cli, host_web_ip(cli, host), port);
    return parts.is_https || has_proxy || host_is_loopback(usual)
               ? usual
               : host_endpoint(cli, "127.0.0.1", port);
}

const char *host_site(struct cli *cli, const struct host *host)
{
    if (host_setting(host, HOST_SITE) != NULL) {
        return host_setting(host, HOST_SITE);
    }
    const char *colon = strrchr(host_web_listen(cli, host), ':');
    bool is_default = colon == NULL || strcmp(colon, ":443") == 0 ||
                      host_setting(host, HOST_PROXIES) != NULL;
    return scope_format(&cli->scope, "https://%s%s", host->address, is_default ? "" : colon);
}

/* --- Options --- */

static int check_address(struct cli *cli, const char **name)
{
    struct net_endpoint endpoint;
    struct codec_error why;
    /* The longest port is tried, because an address with its port has a limit. */
    if (net_endpoint_parse(host_endpoint(cli, *name, "65535"), &endpoint, &why) != CONCLAVE_OK) {
        return cli_usage(cli,
                         "--address %s: not an IP address or a host name of at most %u bytes, "
                         "without a port",
                         *name, LIMIT_ADDRESS_BYTES - (unsigned)strlen(":65535"));
    }
    if (net_endpoint_is_wildcard(&endpoint)) {
        return cli_usage(cli, "--address %s: other hosts cannot connect to this address", *name);
    }
    *name = endpoint.kind == NET_HOST_AUTO ? NULL : *name;
    return 0;
}

static int check_listen(struct cli *cli, const char *option, const char *text)
{
    union net_address address;
    struct codec_error why;
    return net_address_parse(text, false, &address, &why) == CONCLAVE_OK
               ? 0
               : cli_usage(cli, "--%s: %s", option, why.text);
}

/* Makes the path absolute, but keeps its links, because a renewal may point them at new files. */
static int check_file(struct cli *cli, const char *option, const char **path)
{
    if (access(*path, R_OK) != 0) {
        return cli_usage(cli, "--%s %s: %s", option, *path, strerror(errno));
    }
    if ((*path)[0] != '/') {
        const char *current = scope_own(&cli->scope, realpath(".", NULL), free);
        *path = current == NULL ? "" : host_path(cli, current, *path);
    }
    return cli->scope.failed ? cli_no_memory(cli) : 0;
}

static int check_site(struct cli *cli, const char **site)
{
    const char *valid = page_site(&cli->scope, *site);
    if (valid == NULL || !hosting_is_site(slice_of_text(valid))) {
        return cli_usage(cli, "--site %s: not an address such as https://vote.example.org", *site);
    }
    *site = valid;
    return 0;
}

static int check_setting(struct cli *cli, enum host_setting setting, const char **value)
{
    const char *option = host_setting_names[setting];
    uint64_t port = 0;
    int status = 0;
    switch (setting) {
    case HOST_ADDRESS:
        return check_address(cli, value);
    case HOST_PEER:
    case HOST_CLIENT:
        status = cli_number(cli, option, 1, PORT_MAX, 0, &port);
        *value = scope_number(&cli->scope, port);
        return status;
    case HOST_HTTP_ADDRESS:
    case HOST_WEB_LISTEN:
    case HOST_WEB_HTTP_ADDRESS:
        return check_listen(cli, option, *value);
    case HOST_MAIL_LISTEN:
        TRY(check_listen(cli, option, *value));
        return host_is_loopback(*value)
                   ? 0
                   : cli_usage(cli, "--%s %s: not a loopback address", option, *value);
    case HOST_CERTIFICATE:
    case HOST_CERTIFICATE_KEY:
        return check_file(cli, option, value);
    case HOST_SITE:
        return check_site(cli, value);
    default:
        return strpbrk(*value, "\r\n;") == NULL
                   ? 0
                   : cli_usage(cli, "--%s: the value has a line feed or a semicolon", option);
    }
}

/* The gateway encrypts in one of three ways. An option for one way ends the stored way. */
static int choose_encryption(struct cli *cli, struct host *host)
{
    static const enum host_setting ways[] = {HOST_CERTIFICATE, HOST_ACME, HOST_PROXIES};
    size_t given = 0;
    for (size_t i = 0; i < sizeof ways / sizeof *ways; i++) {
        const char *value = args_text(&cli->args, host_setting_names[ways[i]]);
        given += value != NULL && value[0] != '\0';
    }
    if (given == 1) {
        host->settings[HOST_CERTIFICATE] = host->settings[HOST_CERTIFICATE_KEY] = NULL;
        host->settings[HOST_ACME] = host->settings[HOST_ACME_SERVER] = NULL;
        host->settings[HOST_PROXIES] = NULL;
    }
    if (given == 0 && !args_given(&cli->args, "acme") && args_given(&cli->args, "acme-server")) {
        host->settings[HOST_ACME] = host_setting(host, HOST_ACME);
    }
    return given <= 1 ? 0 : cli_usage(cli, "give only one of --certificate, --acme and --proxies");
}

static int check_together(struct cli *cli, const struct host *host)
{
    const char *const *settings = host->settings;
    if ((settings[HOST_CERTIFICATE] == NULL) != (settings[HOST_CERTIFICATE_KEY] == NULL)) {
        return cli_usage(cli, "--certificate and --certificate-key go together");
    }
    if (settings[HOST_ACME_SERVER] != NULL && settings[HOST_ACME] == NULL) {
        return cli_usage(cli, "--acme-server needs --acme MAIL");
    }
    if (strcmp(host_port(host, HOST_PEER), host_port(host, HOST_CLIENT)) == 0) {
        return cli_usage(cli, "--peer-port and --client-port are both %s",
                         host_port(host, HOST_PEER));
    }
    return 0;
}

int host_settings_read(struct cli *cli, struct host *host)
{
    TRY(choose_encryption(cli, host));
    for (enum host_setting setting = 0; setting < HOST_SETTINGS; setting++) {
        const char *value = args_text(&cli->args, host_setting_names[setting]);
        if (value != NULL) {
            host->settings[setting] = value[0] == '\0' ? NULL : value;
            if (value[0] != '\0') {
                TRY(check_setting(cli, setting, &host->settings[setting]));
            }
        }
    }
    return check_together(cli, host);
}
