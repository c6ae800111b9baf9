/* The configuration of conclave-web. */
#ifndef WEB_CONFIG_H
#define WEB_CONFIG_H

#include <conclave/client.h>

#include "client/words/page.h"
#include "common/base/logger.h"
#include "server/http/http.h"
#include "server/pages.h"
#include "common/service/settings_load.h"

#define WEB_HOSTS_MAX   16u
#define WEB_PROXIES_MAX 16u
#define WEB_SITES_MAX   6u /* the own one, the assembly's, and its former ones */

enum web_setting {
    WEB_LISTEN,
    WEB_HOSTS,
    WEB_PATH,
    WEB_SITE,
    WEB_MAILER,
    WEB_CERTIFICATE,
    WEB_CERTIFICATE_KEY,
    WEB_SELF_SIGNED,
    WEB_ACME,
    WEB_ACME_SERVER,
    WEB_PROXIES,
    WEB_WATCHDOG_MS,
    WEB_ENDPOINTS,
    WEB_FOLLOW_NODES,
    WEB_FOLLOW_SETTINGS,
    WEB_FIRST_SETTINGS,
    WEB_CA,
    WEB_KEY,
    WEB_CLIENT_CERTIFICATE,
    WEB_CLIENT_KEY,
    WEB_STATE_DIR,
    WEB_CONNECTIONS,
    WEB_STREAMS,
    WEB_ADDRESS_CONNECTIONS,
    WEB_ADDRESS_REQUESTS,
    WEB_LOG_LEVEL,
    WEB_LOG_FORMAT,
    WEB_LOG_FILE,
    WEB_METRICS_ADDRESS,
    WEB_BACKUP,
    WEB_SETTINGS
};

extern const struct setting_table web_settings;

/* The words of a setting that is a list. */
struct web_list {
    char text[SETTINGS_VALUE_BYTES];
    const char *words[WEB_HOSTS_MAX + 1]; /* NULL after the last */
    size_t count;
};

struct web_config {
    enum settings_action action;
    struct settings settings;
    struct web_list listen, endpoints;
    struct web_list hosts; /* all names that the gateway answers to; `site_names` come first */
    /* The names that need a trusted certificate: that of the site, then those of former sites. */
    struct web_list site_names;
    char root[HTTP_ROOT_BYTES]; /* the setting `path` without a slash at its end */
    struct http_network proxies[WEB_PROXIES_MAX];
    struct http_options http; /* all options of the HTTP server, except the handler */
    struct conclave_options cluster;
    bool follows_nodes, follows_settings;
    bool has_own_certificate;            /* `self_signed` or `acme` is set */
    const char *acme_mail, *acme_server; /* NULL: not set */
    struct conclave_key key;             /* the gateway's member key; all zeros: none */
    const char *metrics_address;         /* NULL: none */
    const char *mailer;                  /* its address; NULL: none */
    char site[PAGE_SITE_BYTES];          /* the setting, or what follows from the others */

    /* Only sites_configure sets the rest. */
    struct scope scope; /* owns the texts that come from the assembly */
    struct http_site sites[WEB_SITES_MAX];
    struct pages_moves moves;
    const char *unserved; /* why a former site is not served; NULL: all are */
};

/* Reads the configuration, and checks everything that needs no other file. Returns CONFIG with
 * `error` set. `config` must not be moved afterwards. */
enum conclave_code web_config_load(struct web_config *config, int argc, char **argv,
                                   char *const *environment, struct settings_error *error) MUST_USE;

/* Reads the member key, and checks certificates and endpoints. */
enum conclave_code web_config_check(struct web_config *config, struct settings_error *error)
    MUST_USE;

/* Checks that addresses, names and encryption fit together. web_config_load does this itself,
 * except with `follow_settings`. */
enum conclave_code web_config_check_serving(const struct web_config *config,
                                            struct settings_error *error) MUST_USE;

/* Sets the trusted proxies to a list that has passed the check of the setting `proxies`. */
void web_config_set_proxies(struct web_config *config, const char *text);

/* Returns true for a word of `listen` that is only an IP address. */
bool web_config_lacks_port(const char *address);

/* Prints the text of --help. */
void web_config_help(void);

#endif
