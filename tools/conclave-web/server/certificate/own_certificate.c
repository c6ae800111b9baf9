/* See own_certificate.h. */
#include "server/certificate/own_certificate.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "common/base/memory.h"
#include "common/tls/self_signed.h"
#include "server/certificate/certbot.h"
#include "server/certificate/challenges.h"

#define CHECK_EVERY_S 600

struct own_certificate {
    const struct gateway *gateway;
    struct http_options *options; /* of the pages' server */
    struct scope scope;           /* owns the paths and the names */
    const char *self_signed;      /* one file with certificate and key */
    const char *names[WEB_HOSTS_MAX + 1];
    struct event *timer;
    struct certbot *certbot;       /* NULL without `acme` */
    struct challenges *challenges; /* NULL without `acme` */
};

/* Chooses certbot's certificate if it exists, else the self-signed one. Prefers even an expired
 * certificate of certbot, so that the alert about its expiry keeps firing. */
static enum conclave_code choose(struct own_certificate *own, bool *made, struct tls_error *error)
{
    const struct certbot_paths *acme = own->certbot == NULL ? NULL : certbot_paths(own->certbot);
    *made = false;
    if (acme != NULL && access(acme->certificate, R_OK) == 0 && access(acme->key, R_OK) == 0) {
        own->options->certificate = acme->certificate;
        own->options->key = acme->key;
        return CONCLAVE_OK;
    }
    own->options->certificate = own->options->key = own->self_signed;
    enum conclave_code code = self_signed_provide(own->self_signed, own->names, made, error);
    if (*made) {
        LOG_INFO("made a self-signed certificate: browsers will warn about it",
                 FIELD_TEXT("file", own->self_signed));
    }
    return code;
}

/* Loads the best certificate into the running server, if it is new or `always` is set. */
static void update(struct own_certificate *own, bool always)
{
    struct scope scope = {0};
    struct builder problem = builder_begin(&scope);
    struct tls_error error;
    struct http_server *http = own->gateway->http;
    uint64_t ends_ms = http_certificate_ends_ms(http);
    bool made;
    if (choose(own, &made, &error) != CONCLAVE_OK) {
        LOG_ERROR("cannot renew the certificate", FIELD_TEXT("reason", error.text));
    } else if ((made || always) && http_reload(http, &problem) != CONCLAVE_OK) {
        LOG_ERROR("cannot load the new certificate: keeping the old one",
                  FIELD_TEXT("reason", problem.text));
    } else if (http_certificate_ends_ms(http) != ends_ms) {
        LOG_INFO("serving a new certificate", FIELD_TEXT("file", own->options->certificate));
    }
    scope_clear(&scope);
}

static void on_timer(evutil_socket_t none, short what, void *context)
{
    (void)none;
    (void)what;
    update(context, false);
}

static void on_certbot_succeeded(void *context)
{
    update(context, true);
}

static enum conclave_code open_acme(struct own_certificate *own, const struct web_config *config,
                                    struct builder *problem)
{
    const struct certbot_options options = {
        .directory =
            scope_format(&own->scope, "%s/acme", settings_text(&config->settings, WEB_STATE_DIR)),
        .name = config->hosts.words[0],
        .mail = config->acme_mail,
        .server = config->acme_server,
        .succeeded = on_certbot_succeeded,
        .context = own,
    };
    TRY(certbot_open(own->gateway->base, &options, &own->certbot));
    return challenges_open(own->gateway, own->options, certbot_paths(own->certbot)->webroot,
                           &own->challenges, problem);
}

/* Copies the host names, without the brackets of IPv6 addresses. */
static void copy_names(struct own_certificate *own, const struct web_list *hosts)
{
    for (size_t i = 0; i < hosts->count; i++) {
        const char *host = hosts->words[i];
        own->names[i] =
            host[0] == '[' ? scope_copy(&own->scope, slice_of(host + 1, strlen(host) - 2)) : host;
    }
}

enum conclave_code own_certificate_open(struct gateway *gateway, struct web_config *config,
                                        struct builder *problem)
{
    ASSERT(gateway != NULL && config != NULL && problem != NULL);
    const char *state_dir = settings_text(&config->settings, WEB_STATE_DIR);
    if (!config->has_own_certificate) {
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
    own->gateway = gateway;
    own->options = &config->http;
    own->self_signed = scope_format(&own->scope, "%s/self-signed.pem", state_dir);
    own->timer = event_new(gateway->base, -1, EV_PERSIST, on_timer, own);
    copy_names(own, &config->hosts);
    if (config->acme_mail != NULL) {
        TRY(open_acme(own, config, problem));
    }
    if (own->timer == NULL || own->scope.failed) {
        return CONCLAVE_NO_MEMORY;
    }
    (void)event_add(own->timer, &(const struct timeval){.tv_sec = CHECK_EVERY_S});
    struct tls_error error;
    bool made;
    enum conclave_code code = choose(own, &made, &error);
    if (code != CONCLAVE_OK) {
        builder_add(problem, error.text);
    }
    return code;
}

void own_certificate_retry(const struct gateway *gateway)
{
    if (gateway->own_certificate != NULL && gateway->own_certificate->certbot != NULL) {
        certbot_run_now(gateway->own_certificate->certbot);
    }
}

void own_certificate_close(struct gateway *gateway)
{
    struct own_certificate *own = gateway->own_certificate;
    if (own == NULL) {
        return;
    }
    challenges_close(own->challenges);
    certbot_close(own->certbot);
    if (own->timer != NULL) {
        event_free(own->timer);
    }
    scope_clear(&own->scope);
    memory_free(own);
    gateway->own_certificate = NULL;
}
