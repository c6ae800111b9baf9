/* See config.h. */
#include "server/config.h"

#include <stdio.h>
#include <string.h>

#include "common/base/rate.h"
#include "common/net/address.h"
#include "server/http/check.h"
#include "server/http/tls.h"
#include "server/limits.h"
#include "server/watchdog.h"

#define SEPARATORS      ", \t"
#define NAME_CHARACTERS "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789.-"

/* --- Single values --- */

/* Splits a list at commas and blanks. Returns false if there are too many words. */
static bool split(struct web_list *list, const char *text, size_t words_max)
{
    ASSERT(strlen(text) < sizeof list->text && words_max <= WEB_HOSTS_MAX);
    memcpy(list->text, text, strlen(text) + 1);
    list->count = 0;
    char *at = list->text + strspn(list->text, SEPARATORS);
    while (*at != '\0') {
        if (list->count == words_max) {
            return false;
        }
        list->words[list->count++] = at;
        at += strcspn(at, SEPARATORS);
        if (*at != '\0') {
            *at++ = '\0';
            at += strspn(at, SEPARATORS);
        }
    }
    list->words[list->count] = NULL;
    return true;
}

static enum conclave_code refuse_count(const char *where, size_t words_max,
                                       struct settings_error *error)
{
    settings_error_set(error, "%s: the list has more than %zu words", where, words_max);
    return CONCLAVE_CONFIG;
}

bool web_config_lacks_port(const char *address)
{
    struct http_address ip;
    size_t size = strlen(address);
    return (address[0] == '[' ? address[size - 1] == ']' : strchr(address, ':') == NULL) &&
           http_address_parse(address, size, &ip);
}

static enum conclave_code check_list_of_addresses(const char *text, bool needs_ports,
                                                  const char *where, struct settings_error *error)
{
    struct web_list list;
    if (!split(&list, text, HTTP_ADDRESSES_MAX)) {
        return refuse_count(where, HTTP_ADDRESSES_MAX, error);
    }
    for (size_t i = 0; i < list.count; i++) {
        union net_address address;
        struct codec_error why;
        if ((needs_ports || !web_config_lacks_port(list.words[i])) &&
            net_address_parse(list.words[i], false, &address, &why) != CONCLAVE_OK) {
            settings_error_set(error, "%s: %s", where, why.text);
            return CONCLAVE_CONFIG;
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_addresses(const char *text, const char *where,
                                          struct settings_error *error)
{
    return check_list_of_addresses(text, true, where, error);
}

/* Only `follow_settings` adds missing ports. Without it, check_listen refuses them. */
static enum conclave_code check_listen_addresses(const char *text, const char *where,
                                                 struct settings_error *error)
{
    return check_list_of_addresses(text, false, where, error);
}

static enum conclave_code check_hosts(const char *text, const char *where,
                                      struct settings_error *error)
{
    struct web_list list;
    if (!split(&list, text, WEB_HOSTS_MAX)) {
        return refuse_count(where, WEB_HOSTS_MAX, error);
    }
    for (size_t i = 0; i < list.count; i++) {
        const char *name = list.words[i];
        struct http_address address;
        bool ipv6 = name[0] == '[' && name[strlen(name) - 1] == ']' &&
                    http_address_parse(name, strlen(name), &address);
        if (!ipv6 && name[strspn(name, NAME_CHARACTERS)] != '\0') {
            settings_error_set(error,
                               "%s: \"%s\" is no host name: write it without https:// and port, "
                               "such as vote.example.org",
                               where, name);
            return CONCLAVE_CONFIG;
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_path(const char *text, const char *where,
                                     struct settings_error *error)
{
    /* The gateway's own top-level paths. With one of them as the root, a request would be
     * ambiguous, because a proxy may or may not have removed the root. */
    static const char *const own[] = {"api",    "assets",   "livez",
                                      "readyz", "icon.svg", "licenses.txt"};
    if (text[0] == '\0') {
        return CONCLAVE_OK;
    }
    if (strlen(text) >= HTTP_ROOT_BYTES || text[strspn(text, NAME_CHARACTERS "/_~")] != '\0' ||
        check_target(text) != NULL) {
        settings_error_set(error,
                           "%s: \"%s\" is no path such as /vote: a slash, then up to %u letters, "
                           "digits and / . - _ ~",
                           where, text, HTTP_ROOT_BYTES - 2);
        return CONCLAVE_CONFIG;
    }
    for (size_t i = 0; i < sizeof own / sizeof *own; i++) {
        if (slice_is_text(slice_of(text + 1, strcspn(text + 1, "/")), own[i])) {
            settings_error_set(error, "%s: the gateway uses /%s itself: choose another path", where,
                               own[i]);
            return CONCLAVE_CONFIG;
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_proxies(const char *text, const char *where,
                                        struct settings_error *error)
{
    struct web_list list;
    if (!split(&list, text, WEB_PROXIES_MAX)) {
        return refuse_count(where, WEB_PROXIES_MAX, error);
    }
    for (size_t i = 0; i < list.count; i++) {
        struct http_network network;
        if (!http_network_parse(list.words[i], strlen(list.words[i]), &network)) {
            settings_error_set(error,
                               "%s: \"%s\" is no address of a proxy, such as 10.0.0.5 or "
                               "10.0.0.0/24",
                               where, list.words[i]);
            return CONCLAVE_CONFIG;
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_endpoints(const char *text, const char *where,
                                          struct settings_error *error)
{
    struct web_list list;
    return split(&list, text, LIMIT_ENDPOINTS) ? CONCLAVE_OK
                                               : refuse_count(where, LIMIT_ENDPOINTS, error);
}

static enum conclave_code check_site(const char *text, const char *where,
                                     struct settings_error *error)
{
    struct scope scope = {0};
    bool is_valid = text[0] == '\0' || page_site(&scope, text) != NULL;
    scope_clear(&scope);
    if (!is_valid) {
        settings_error_set(error, "%s: \"%s\" is no URL such as https://vote.example.org", where,
                           text);
    }
    return is_valid ? CONCLAVE_OK : CONCLAVE_CONFIG;
}

static enum conclave_code check_mailer(const char *text, const char *where,
                                       struct settings_error *error)
{
    union net_address address;
    struct codec_error why;
    if (text[0] == '\0') {
        return CONCLAVE_OK;
    }
    if (net_address_parse(text, false, &address, &why) != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", where, why.text);
        return CONCLAVE_CONFIG;
    }
    if (!net_address_is_loopback(&address)) {
        settings_error_set(error,
                           "%s: requests to the mailer are not encrypted: run it on this machine, "
                           "or reach it through a tunnel",
                           where);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_mail(const char *text, const char *where,
                                     struct settings_error *error)
{
    if (text[0] != '\0' && (text[0] == '-' || text[0] == '@' || strchr(text, '@') == NULL)) {
        settings_error_set(error, "%s: \"%s\" is no mail address", where, text);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

static enum conclave_code check_acme_server(const char *text, const char *where,
                                            struct settings_error *error)
{
    if (text[0] != '\0' && strncmp(text, "https://", strlen("https://")) != 0) {
        settings_error_set(error, "%s: \"%s\" does not begin with https://", where, text);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

/* --- The table --- */

static const struct setting_info settings[WEB_SETTINGS] = {
    [WEB_LISTEN] = {"web", "listen", "CONCLAVE_WEB_LISTEN", "listen", SETTING_TEXT,
                    .check = check_listen_addresses, .default_value = "127.0.0.1:8080",
                    .value_name = "IP:PORT...",
                    .help =
                        "listen here for browsers; several addresses are separated by commas; with "
                        "follow_settings, an address without a port gets those of the sites"},
    [WEB_HOSTS] = {"web", "hosts", "CONCLAVE_WEB_HOSTS", "hosts", SETTING_TEXT,
                   .check = check_hosts, .default_value = "", .value_name = "NAME...",
                   .help = "names under which browsers reach the pages; other names are refused"},
    [WEB_PATH] = {"web", "path", "CONCLAVE_WEB_PATH", "path", SETTING_TEXT, .check = check_path,
                  .default_value = "", .value_name = "PATH",
                  .help = "path below which browsers reach the pages, such as /vote; a proxy may "
                          "remove it or not"},
    [WEB_SITE] = {"web", "site", "CONCLAVE_WEB_SITE", "site", SETTING_TEXT, .check = check_site,
                  .default_value = "", .value_name = "URL",
                  .help = "address of the pages in calendars; by default https:// and the first "
                          "of the hosts"},
    [WEB_MAILER] = {"web", "mailer", "CONCLAVE_WEB_MAILER", "mailer", SETTING_TEXT,
                    .check = check_mailer, .default_value = "", .value_name = "IP:PORT",
                    .help = "address of `conclave notify --serve`; without it, nobody gets mail"},
    [WEB_CERTIFICATE] = {"web", "certificate", "CONCLAVE_WEB_CERTIFICATE", "certificate",
                         SETTING_TEXT, .default_value = "", .value_name = "FILE",
                         .help = "certificate for browsers, with its chain (PEM); SIGHUP reloads "
                                 "it; without it, connections are not encrypted"},
    [WEB_CERTIFICATE_KEY] = {"web", "certificate_key", "CONCLAVE_WEB_CERTIFICATE_KEY",
                             "certificate-key", SETTING_TEXT, .default_value = "",
                             .value_name = "FILE", .help = "the certificate's key (PEM)"},
    [WEB_SELF_SIGNED] =
        {"web", "self_signed", "CONCLAVE_WEB_SELF_SIGNED", "self-signed", SETTING_CHOICE,
         .choices = (const char *const[]){"no", "yes", NULL}, .default_value = "no",
         .value_name = "WHETHER",
         .help = "yes or no: make a certificate for the hosts, and keep it in state_dir; browsers "
                 "warn about it"},
    [WEB_ACME] =
        {"web", "acme", "CONCLAVE_WEB_ACME", "acme", SETTING_TEXT, .check = check_mail,
         .default_value = "", .value_name = "MAIL",
         .help = "get a certificate for the first host with certbot, at port 80; this accepts the "
                 "terms of the ACME server"},
    [WEB_ACME_SERVER] = {"web", "acme_server", "CONCLAVE_WEB_ACME_SERVER", "acme-server",
                         SETTING_TEXT, .check = check_acme_server, .default_value = "",
                         .value_name = "URL",
                         .help = "directory of the ACME server; by default that of Let's Encrypt"},
    [WEB_PROXIES] = {"web", "proxies", "CONCLAVE_WEB_PROXIES", "proxies", SETTING_TEXT,
                     .check = check_proxies, .default_value = "", .value_name = "IP...",
                     .help = "addresses or networks of proxies whose X-Forwarded-For is trusted"},
    [WEB_WATCHDOG_MS] = {"web", "watchdog_ms", "CONCLAVE_WEB_WATCHDOG_MS", "watchdog-ms",
                         SETTING_NUMBER, .max = 3600000, .default_value = "0", .value_name = "MS",
                         .help = "kill the gateway if it hangs for this long, so that browsers go "
                                 "to another host; 0: never"},
    [WEB_ENDPOINTS] = {"cluster", "endpoints", "CONCLAVE_ENDPOINTS", "endpoints", SETTING_TEXT,
                       .check = check_endpoints, .required = true, .value_name = "HOST:PORT...",
                       .help = "client addresses of the nodes (required)"},
    [WEB_FOLLOW_NODES] =
        {"cluster", "follow_nodes", "CONCLAVE_WEB_FOLLOW_NODES", "follow-nodes", SETTING_CHOICE,
         .choices = (const char *const[]){"no", "yes", NULL}, .default_value = "no",
         .value_name = "WHETHER",
         .help =
             "yes or no: also use the addresses of all present nodes, as the cluster lists them"},
    [WEB_FOLLOW_SETTINGS] =
        {"cluster", "follow_settings", "CONCLAVE_WEB_FOLLOW_SETTINGS", "follow-settings",
         SETTING_CHOICE, .choices = (const char *const[]){"no", "yes", NULL}, .default_value = "no",
         .value_name = "WHETHER",
         .help = "yes or no: take site, acme and proxies from the assembly, unless they are set "
                 "here, and also serve its former sites"},
    [WEB_FIRST_SETTINGS] = {"cluster", "first_settings", "CONCLAVE_WEB_FIRST_SETTINGS",
                            "first-settings", SETTING_TEXT, .default_value = "",
                            .value_name = "FILE",
                            .help = "the assembly's settings as JSON, for follow_settings until a "
                                    "node has answered"},
    [WEB_CA] = {"cluster", "ca", "CONCLAVE_CA", "ca", SETTING_TEXT, .default_value = "",
                .value_name = "FILE",
                .help = "certificates of the cluster's CA; required unless all nodes are on this "
                        "machine"},
    [WEB_KEY] = {"cluster", "key", "CONCLAVE_WEB_KEY", "key", SETTING_TEXT, .default_value = "",
                 .value_name = "FILE",
                 .help = "key file of the gateway's own member, for clusters that answer only "
                         "members"},
    [WEB_CLIENT_CERTIFICATE] = {"cluster", "certificate", "CONCLAVE_WEB_CLIENT_CERTIFICATE",
                                "client-certificate", SETTING_TEXT, .default_value = "",
                                .value_name = "FILE",
                                .help = "client certificate, for clusters that require one"},
    [WEB_CLIENT_KEY] = {"cluster", "certificate_key", "CONCLAVE_WEB_CLIENT_KEY", "client-key",
                        SETTING_TEXT, .default_value = "", .value_name = "FILE",
                        .help = "the client certificate's key"},
    [WEB_STATE_DIR] = {"cluster", "state_dir", "CONCLAVE_WEB_STATE_DIR", "state-dir", SETTING_TEXT,
                       .default_value = "", .value_name = "DIR",
                       .help = "keep the cluster's newest checkpoint here, to notice a fork also "
                               "after a restart"},
    [WEB_CONNECTIONS] = {"limits", "connections", "CONCLAVE_WEB_CONNECTIONS", "connections",
                         SETTING_NUMBER, .min = 16, .max = 100000, .default_value = "6000",
                         .value_name = "N", .help = "connections at once, without event streams"},
    [WEB_STREAMS] = {"limits", "streams", "CONCLAVE_WEB_STREAMS", "streams", SETTING_NUMBER,
                     .max = 100000, .default_value = "6000", .value_name = "N",
                     .help = "event streams at once: one for each open page"},
    [WEB_ADDRESS_CONNECTIONS] =
        {"limits", "address_connections", "CONCLAVE_WEB_ADDRESS_CONNECTIONS", "address-connections",
         SETTING_NUMBER, .max = 100000, .default_value = "3000", .value_name = "N",
         .help = "connections at once from one address, with event streams; 0: no limit"},
    [WEB_ADDRESS_REQUESTS] = {"limits", "address_requests", "CONCLAVE_WEB_ADDRESS_REQUESTS",
                              "address-requests", SETTING_NUMBER, .max = 100000,
                              .default_value = "200", .value_name = "N",
                              .help = "requests a second from one address; 0: no limit"},
    [WEB_LOG_LEVEL] = {"log", "level", "CONCLAVE_WEB_LOG_LEVEL", "log-level", SETTING_CHOICE,
                       .choices = settings_log_levels, .default_value = "info",
                       .value_name = "LEVEL",
                       .help = "debug (with each request), info, warn, error or off"},
    [WEB_LOG_FORMAT] = {"log", "format", "CONCLAVE_WEB_LOG_FORMAT", "log-format", SETTING_CHOICE,
                        .choices = settings_log_formats, .default_value = "logfmt",
                        .value_name = "FORMAT", .help = "logfmt or json"},
    [WEB_LOG_FILE] = {"log", "file", "CONCLAVE_WEB_LOG_FILE", "log-file", SETTING_TEXT,
                      .default_value = "", .value_name = "FILE",
                      .help = "log to this file instead of standard error; SIGHUP reopens it"},
    [WEB_METRICS_ADDRESS] =
        {"metrics", "address", "CONCLAVE_WEB_METRICS_ADDRESS", "metrics-address", SETTING_TEXT,
         .check = check_addresses, .default_value = "", .value_name = "IP:PORT",
         .help = "serve /metrics, /livez and /readyz here, unencrypted; off by default"},
    [WEB_BACKUP] = {"metrics", "backup", "CONCLAVE_WEB_BACKUP", "backup-metrics", SETTING_TEXT,
                    .default_value = "", .value_name = "FILE",
                    .help = "report the nightly backup to the host's node, by its metrics"},
};

const struct setting_table web_settings = {
    .program = "conclave-web",
    .settings = settings,
    .count = WEB_SETTINGS,
    .prefix = "CONCLAVE_WEB_",
    .file_variable = "CONCLAVE_WEB_CONFIG",
};

/* --- Settings that depend on each other --- */

static const char *text_of(const struct web_config *config, enum web_setting setting)
{
    const char *text = settings_text(&config->settings, setting);
    return text[0] == '\0' ? NULL : text;
}

/* Checks that a certificate and its key are either both set or both missing. */
static enum conclave_code check_pair(const struct web_config *config, enum web_setting certificate,
                                     enum web_setting key, struct settings_error *error)
{
    bool given = text_of(config, certificate) != NULL;
    if (given == (text_of(config, key) != NULL)) {
        return CONCLAVE_OK;
    }
    enum web_setting there = given ? certificate : key;
    enum web_setting missing = given ? key : certificate;
    settings_error_set(error, "%s: %s is set, but %s is not: both are needed",
                       settings_where(&config->settings, there),
                       settings_info(&config->settings, there)->key,
                       settings_info(&config->settings, missing)->key);
    return CONCLAVE_CONFIG;
}

static enum conclave_code check_watchdog(const struct web_config *config,
                                         struct settings_error *error)
{
    uint64_t timeout_ms = settings_number(&config->settings, WEB_WATCHDOG_MS);
    if (timeout_ms == 0 || timeout_ms >= WATCHDOG_TIMEOUT_MIN_MS) {
        return CONCLAVE_OK;
    }
    settings_error_set(error,
                       "%s: this would kill a healthy gateway: give at least %u milliseconds, or 0",
                       settings_where(&config->settings, WEB_WATCHDOG_MS), WATCHDOG_TIMEOUT_MIN_MS);
    return CONCLAVE_CONFIG;
}

/* Returns the reason why `self_signed` or `acme` cannot work, or NULL. */
static const char *own_certificate_problem(const struct web_config *config)
{
    struct http_address address;
    const char *first = config->hosts.words[0];
    if (config->http.certificate != NULL) {
        return "the gateway provides its own certificate: remove certificate and certificate_key";
    }
    if (first == NULL) {
        return "the certificate needs a name: set hosts, such as vote.example.org";
    }
    if (text_of(config, WEB_STATE_DIR) == NULL) {
        return "the certificate needs a directory: set state_dir in section [cluster]";
    }
    if (config->acme_mail != NULL &&
        (first[0] == '-' || http_address_parse(first, strlen(first), &address))) {
        return "the first of the hosts must be a DNS name, such as vote.example.org";
    }
    return NULL;
}

static enum conclave_code check_own_certificate(const struct web_config *config,
                                                struct settings_error *error)
{
    const char *problem = config->has_own_certificate ? own_certificate_problem(config) : NULL;
    if (problem == NULL) {
        return CONCLAVE_OK;
    }
    enum web_setting setting = config->acme_mail != NULL ? WEB_ACME : WEB_SELF_SIGNED;
    settings_error_set(error, "%s: %s", settings_where(&config->settings, setting), problem);
    return CONCLAVE_CONFIG;
}

/* If other machines can connect, checks that connections are encrypted and that host names are
 * set. */
static enum conclave_code check_listen(const struct web_config *config,
                                       struct settings_error *error)
{
    const char *where = settings_where(&config->settings, WEB_LISTEN);
    for (size_t i = 0; i < config->listen.count; i++) {
        union net_address address;
        struct codec_error why;
        if (net_address_parse(config->listen.words[i], false, &address, &why) != CONCLAVE_OK) {
            settings_error_set(error, "%s: %s", where, why.text);
            return CONCLAVE_CONFIG;
        }
        if (net_address_is_loopback(&address)) {
            continue;
        }
        if (config->http.certificate == NULL && !config->has_own_certificate &&
            config->http.proxy_count == 0) {
            settings_error_set(error,
                               "%s: %s can be reached from other machines: set certificate and "
                               "certificate_key, or proxies if a proxy encrypts the connections",
                               where, config->listen.words[i]);
            return CONCLAVE_CONFIG;
        }
        if (config->hosts.count == 0) {
            settings_error_set(error,
                               "%s: %s can be reached from other machines: set hosts to the names "
                               "that browsers use, such as vote.example.org",
                               where, config->listen.words[i]);
            return CONCLAVE_CONFIG;
        }
    }
    if (config->listen.count == 0) {
        settings_error_set(error, "%s: listen is empty", where);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

enum conclave_code web_config_check_serving(const struct web_config *config,
                                            struct settings_error *error)
{
    TRY(check_own_certificate(config, error));
    return check_listen(config, error);
}

void web_config_set_proxies(struct web_config *config, const char *text)
{
    struct web_list proxies;
    bool fits = split(&proxies, text, WEB_PROXIES_MAX);
    for (size_t i = 0; fits && i < proxies.count; i++) {
        fits = http_network_parse(proxies.words[i], strlen(proxies.words[i]), &config->proxies[i]);
    }
    ASSERT(fits);
    config->http.proxies = config->proxies;
    config->http.proxy_count = proxies.count;
}

static void fill_site(struct web_config *config)
{
    struct scope scope = {0};
    const char *site = text_of(config, WEB_SITE);
    if (site == NULL && config->hosts.count > 0) {
        site = scope_format(&scope, "https://%s%s", config->hosts.words[0], config->root);
    } else if (site == NULL && config->listen.count > 0) {
        site = scope_format(&scope, "%s://%s%s",
                            config->http.certificate == NULL ? "http" : "https",
                            config->listen.words[0], config->root);
    }
    site = site == NULL ? NULL : page_site(&scope, site);
    (void)snprintf(config->site, sizeof config->site, "%s", site == NULL ? "" : site);
    scope_clear(&scope);
}

static void fill_options(struct web_config *config)
{
    const struct settings *from = &config->settings;
    bool fits =
        split(&config->listen, settings_text(from, WEB_LISTEN), HTTP_ADDRESSES_MAX) &&
        split(&config->hosts, settings_text(from, WEB_HOSTS), WEB_HOSTS_MAX) &&
        split(&config->site_names, config->hosts.count > 0 ? config->hosts.words[0] : "", 1) &&
        split(&config->endpoints, settings_text(from, WEB_ENDPOINTS), LIMIT_ENDPOINTS);
    ASSERT(fits); /* the value was validated when it was set */
    const char *path = settings_text(from, WEB_PATH);
    size_t size = strlen(path);
    memcpy(config->root, path, size > 0 && path[size - 1] == '/' ? size - 1 : size);
    config->http = (struct http_options){
        .addresses = config->listen.words,
        .hosts = config->hosts.words,
        .root = config->root,
        .certificate = text_of(config, WEB_CERTIFICATE),
        .key = text_of(config, WEB_CERTIFICATE_KEY),
        .limits = {
            .connections = (unsigned)settings_number(from, WEB_CONNECTIONS),
            .streams = (unsigned)settings_number(from, WEB_STREAMS),
            .address_connections = (unsigned)settings_number(from, WEB_ADDRESS_CONNECTIONS),
            .address_yields = strcmp(settings_where(from, WEB_ADDRESS_CONNECTIONS), "default") == 0,
            .address_requests = (unsigned)settings_number(from, WEB_ADDRESS_REQUESTS),
        }};
    web_config_set_proxies(config, settings_text(from, WEB_PROXIES));
    config->cluster = (struct conclave_options){
        .endpoints = config->endpoints.words,
        .endpoint_count = config->endpoints.count,
        .timeout_ms = LIMIT_WEB_CLUSTER_MS,
        .ca_file = text_of(config, WEB_CA),
        .certificate_file = text_of(config, WEB_CLIENT_CERTIFICATE),
        .certificate_key_file = text_of(config, WEB_CLIENT_KEY),
    };
    config->follows_nodes = settings_choice(from, WEB_FOLLOW_NODES) != 0;
    config->follows_settings = settings_choice(from, WEB_FOLLOW_SETTINGS) != 0;
    config->metrics_address = text_of(config, WEB_METRICS_ADDRESS);
    config->acme_mail = text_of(config, WEB_ACME);
    config->acme_server = text_of(config, WEB_ACME_SERVER);
    config->has_own_certificate = config->acme_mail != NULL ||
                                  settings_choice(from, WEB_SELF_SIGNED) != 0;
    config->mailer = text_of(config, WEB_MAILER);
    fill_site(config);
}

enum conclave_code web_config_load(struct web_config *config, int argc, char **argv,
                                   char *const *environment, struct settings_error *error)
{
    ASSERT(config != NULL && error != NULL);
    struct settings_request request = {0};
    memset(config, 0, sizeof *config);
    settings_begin(&config->settings, &web_settings);
    enum conclave_code code =
        settings_load(&config->settings, &request, argc, argv, environment, error);
    config->action = request.action;
    if (code != CONCLAVE_OK || config->action >= SETTINGS_HELP) {
        return code;
    }
    fill_options(config);
    TRY(check_watchdog(config, error));
    TRY(check_pair(config, WEB_CERTIFICATE, WEB_CERTIFICATE_KEY, error));
    TRY(check_pair(config, WEB_CLIENT_CERTIFICATE, WEB_CLIENT_KEY, error));
    return config->follows_settings ? CONCLAVE_OK : web_config_check_serving(config, error);
}

/* --- Checks that need files --- */

static enum conclave_code check_certificate(const struct web_config *config,
                                            struct settings_error *error)
{
    struct scope scope = {0};
    struct builder problem = builder_begin(&scope);
    SSL_CTX *tls = NULL;
    if (config->http.certificate == NULL) {
        return CONCLAVE_OK;
    }
    enum conclave_code code =
        http_tls_load(config->http.certificate, config->http.key, &tls, &problem);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", settings_where(&config->settings, WEB_CERTIFICATE),
                           problem.text);
    }
    SSL_CTX_free(tls);
    scope_clear(&scope);
    return code;
}

static enum conclave_code check_cluster(struct web_config *config, struct settings_error *error)
{
    struct conclave_failure failure = {0};
    struct conclave_client *client = NULL;
    struct conclave_options options = config->cluster;
    options.failure = &failure;
    enum conclave_code code = conclave_open(&options, &client);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s: %s", settings_where(&config->settings, WEB_ENDPOINTS),
                           failure.message);
    }
    conclave_close(client);
    return code;
}

enum conclave_code web_config_check(struct web_config *config, struct settings_error *error)
{
    struct conclave_failure failure = {0};
    const char *key = text_of(config, WEB_KEY);
    if (key != NULL) {
        enum conclave_code code = conclave_read_key(key, NULL, &config->key, &failure);
        if (code != CONCLAVE_OK) {
            settings_error_set(error, "%s: %s", settings_where(&config->settings, WEB_KEY),
                               failure.message);
            return code;
        }
        config->cluster.identify = conclave_identify_key;
        config->cluster.identify_context = &config->key;
    }
    TRY(check_certificate(config, error));
    return check_cluster(config, error);
}

void web_config_help(void)
{
    (void)fputs(
        "usage: conclave-web [--config FILE] [FLAG...]\n"
        "Serves the web pages and the HTTP API of a Conclave cluster.\n\n"
        "  --config FILE           read settings from an INI file (or CONCLAVE_WEB_CONFIG)\n"
        "  --check-config          check the configuration, and exit\n"
        "  --openapi               print the description of the HTTP API (OpenAPI 3.1)\n"
        "  --help, --version\n\n",
        stdout);
    settings_print_help(&web_settings);
    (void)fputs("\nexamples:\n"
                "  conclave-web --endpoints 127.0.0.1:7201,127.0.0.1:7202\n"
                "  conclave-web --config /etc/conclave/web.ini --check-config\n\n"
                "exit status: 0 stopped on request, 1 failure that may pass, 2 wrong "
                "configuration\n",
                stdout);
}
