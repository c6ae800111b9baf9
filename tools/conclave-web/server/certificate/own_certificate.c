/* See own_certificate.h. */
#include "server/certificate/own_certificate.h"

#include <errno.h>
#include <string.h>
#include <strings.h>
#include <sys/stat.h>

#include "common/base/memory.h"
#include "common/tls/endorsement.h"
#include "server/certificate/challenges.h"
#include "server/certificate/provider.h"

struct own_certificate {
    const struct web_list *hosts;
    struct scope scope; /* owns the path of certbot's directory */
    struct provider *provider;
    struct challenges *challenges; /* NULL without `acme` */
};

/* `host` may end with a port, and may be NULL. */
static const struct certificate_set_item *find_item(const struct own_certificate *own,
                                                    const char *host)
{
    size_t item = host == NULL ? own->hosts->count : 0;
    for (; item < own->hosts->count; item++) {
        size_t size = strlen(own->hosts->words[item]);
        if (strncasecmp(host, own->hosts->words[item], size) == 0 &&
            (host[size] == '\0' || host[size] == ':')) {
            break;
        }
    }
    return &provider_certificates(own->provider)->items[item];
}

static SSL_CTX *choose_tls(void *context, const char *name)
{
    const struct gateway *gateway = context;
    return find_item(gateway->own_certificate, name)->tls;
}

bool own_certificate_answer(const struct gateway *gateway, struct http_request *request)
{
    if (gateway->own_certificate == NULL || strcmp(http_path(request), ENDORSEMENT_PATH) != 0) {
        return false;
    }
    const struct certificate_set_item *item =
        find_item(gateway->own_certificate, http_header(request, "Host"));
    http_answer(request, 200, "text/plain; charset=utf-8", buffer_slice(&item->endorsements));
    return true;
}

const char *own_certificate_trouble(const struct gateway *gateway)
{
    const struct own_certificate *own = gateway->own_certificate;
    return own == NULL ? "" : provider_certificates(own->provider)->problem;
}

/* The assembly's setting must not stop a gateway whose port 80 is taken. It can still show the
 * certificates that the others order. */
static enum conclave_code open_challenges(const struct gateway *gateway,
                                          const struct web_config *config, const char *webroot,
                                          struct builder *problem)
{
    enum conclave_code code = challenges_open(gateway, &config->http, webroot,
                                              &gateway->own_certificate->challenges, problem);
    if (code == CONCLAVE_OK || !config->follows_settings) {
        return code;
    }
    LOG_ERROR("cannot answer the challenges of ACME", FIELD_TEXT("reason", problem->text));
    builder_cut(problem, 0);
    return CONCLAVE_OK;
}

enum conclave_code own_certificate_open(struct gateway *gateway, struct web_config *config,
                                        struct builder *problem)
{
    ASSERT(gateway != NULL && config != NULL && problem != NULL);
    const char *state_dir = settings_text(&config->settings, WEB_STATE_DIR);
    bool shares_files = config->follows_settings && config->http.certificate != NULL &&
                        config->site_names.count > 0 && state_dir[0] != '\0';
    if (!config->has_own_certificate && !shares_files) {
        return CONCLAVE_OK;
    }
    if (mkdir(state_dir, 0700) != 0 && errno != EEXIST) {
        builder_format(problem, "%s cannot be created: %s", state_dir, strerror(errno));
        return CONCLAVE_CONFIG;
    }
    struct own_certificate *own = memory_allocate_zeroed(1, sizeof *own);
    if (own == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    gateway->own_certificate = own;
    own->hosts = &config->hosts;
    config->http.choose_tls = choose_tls;
    const char *acme_directory = scope_format(&own->scope, "%s/acme", state_dir);
    if (own->scope.failed) {
        return CONCLAVE_NO_MEMORY;
    }
    if (config->acme_mail != NULL) {
        TRY(open_challenges(gateway, config, acme_directory, problem));
    }
    return provider_open(config, acme_directory, &own->provider, problem);
}

void own_certificate_retry(const struct gateway *gateway)
{
    if (gateway->own_certificate != NULL) {
        provider_reload(gateway->own_certificate->provider);
    }
}

void own_certificate_close(struct gateway *gateway)
{
    struct own_certificate *own = gateway->own_certificate;
    if (own == NULL) {
        return;
    }
    provider_close(own->provider);
    challenges_close(own->challenges);
    scope_clear(&own->scope);
    memory_free(own);
    gateway->own_certificate = NULL;
}
