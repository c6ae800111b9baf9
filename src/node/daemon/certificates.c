/* See certificates.h. */
#include "node/daemon/certificates.h"

#include <inttypes.h>
#include <sodium.h>
#include <string.h>
#include <sys/stat.h>

#include "common/base/duration.h"
#include "common/base/log_repeat.h"
#include "common/base/numbers.h"
#include "node/daemon/signing_store.h"

static enum conclave_code open_context(const struct config *config, enum certificates_time time,
                                       struct tls_context **context, struct settings_error *error)
{
    const struct tls_files files = {
        .ca = settings_text(&config->settings, SETTING_TLS_CA),
        .certificate = settings_text(&config->settings, SETTING_TLS_CERTIFICATE),
        .key = settings_text(&config->settings, SETTING_TLS_KEY),
        .any_time = time == CERTIFICATES_ANY_TIME,
    };
    struct tls_error why;
    enum conclave_code code = tls_context_open(&files, context, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s", why.text);
        return code;
    }
    const struct certificate *own = tls_context_certificate(*context);
    ASSERT(own != NULL);
    if (own->kind != CERTIFICATE_NODE || own->node_id != config->node_id) {
        char whose[CERTIFICATE_TEXT_BYTES];
        certificate_describe_owner(own, whose);
        settings_error_set(error, "%s: the certificate %s is that of %s, not of node %" PRIu64,
                           settings_where(&config->settings, SETTING_TLS_CERTIFICATE),
                           files.certificate, own->kind == CERTIFICATE_OTHER ? "no node" : whose,
                           config->node_id);
        tls_context_release(*context);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

static enum conclave_code open_for_key(const struct config *config, const uint8_t *cluster_id,
                                       const struct auth_key *key, enum certificates_time time,
                                       struct tls_context **context, struct settings_error *error)
{
    struct tls_issuer issuer = {
        .ca = settings_text(&config->settings, SETTING_TLS_CA),
        .ca_key = settings_text(&config->settings, SETTING_TLS_CA_KEY),
        .node_id = config->node_id,
        .seed = key->secret_key,
        .now_ms = clock_wall_ms(&clock_system),
        .any_time = time == CERTIFICATES_ANY_TIME,
    };
    if (cluster_id != NULL) {
        memcpy(issuer.cluster_id, cluster_id, sizeof issuer.cluster_id);
    }
    struct tls_error why;
    enum conclave_code code = tls_context_open_issuer(&issuer, context, &why);
    if (code != CONCLAVE_OK) {
        settings_error_set(error, "%s", why.text);
    }
    return code;
}

/* Makes the certificate of a node that has the CA's key. With `key_optional`, a missing node key is
 * replaced by an arbitrary one. */
static enum conclave_code open_issuer(const struct config *config, const uint8_t *cluster_id,
                                      enum certificates_time time, bool key_optional,
                                      struct tls_context **context, struct settings_error *error)
{
    struct auth_key key;
    enum conclave_code code = signing_store_read_key(config, &key, error);
    if (code == CONCLAVE_NOT_FOUND && key_optional) {
        auth_key_generate(&key);
        code = CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK) {
        code = open_for_key(config, cluster_id, &key, time, context, error);
    }
    auth_key_wipe(&key);
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_CONFIG : code;
}

enum conclave_code certificates_open(const struct config *config, const uint8_t *cluster_id,
                                     enum certificates_time time, struct tls_context **context,
                                     struct settings_error *error)
{
    ASSERT(config != NULL && config->tls && context != NULL && error != NULL);
    if (config->has_ca_key) {
        return open_issuer(config, cluster_id, time, false, context, error);
    }
    TRY(open_context(config, time, context, error));
    if (cluster_id == NULL) {
        return CONCLAVE_OK;
    }
    const struct certificate *own = tls_context_certificate(*context);
    if (memcmp(own->cluster_id, cluster_id, CERTIFICATE_CLUSTER_BYTES) != 0) {
        char shows[33], wants[33];
        sodium_bin2hex(shows, sizeof shows, own->cluster_id, sizeof own->cluster_id);
        sodium_bin2hex(wants, sizeof wants, cluster_id, CERTIFICATE_CLUSTER_BYTES);
        settings_error_set(error, "%s: the certificate %s is of the cluster %s, not of %s",
                           settings_where(&config->settings, SETTING_TLS_CERTIFICATE),
                           settings_text(&config->settings, SETTING_TLS_CERTIFICATE), shows, wants);
        tls_context_release(*context);
        return CONCLAVE_CONFIG;
    }
    return CONCLAVE_OK;
}

enum conclave_code certificates_check(const struct config *config, const uint8_t *cluster_id,
                                      struct settings_error *error)
{
    struct tls_context *context;
    TRY(config->has_ca_key
            ? open_issuer(config, cluster_id, CERTIFICATES_ANY_TIME, config->join != NULL, &context,
                          error)
            : certificates_open(config, cluster_id, CERTIFICATES_ANY_TIME, &context, error));
    tls_context_release(context);
    return CONCLAVE_OK;
}

uint64_t certificates_stamp(const struct config *config)
{
    static const enum setting files[] = {SETTING_TLS_CA, SETTING_TLS_CERTIFICATE, SETTING_TLS_KEY,
                                         SETTING_TLS_CA_KEY};
    uint64_t stamp = 0;
    ASSERT(config != NULL);
    for (size_t i = 0; i < sizeof files / sizeof *files; i++) {
        struct stat info;
        if (stat(settings_text(&config->settings, files[i]), &info) == 0) {
            const uint64_t parts[] = {(uint64_t)info.st_ino, (uint64_t)info.st_size,
                                      (uint64_t)info.st_mtim.tv_sec,
                                      (uint64_t)info.st_mtim.tv_nsec};
            for (size_t at = 0; at < sizeof parts / sizeof *parts; at++) {
                stamp = log_repeat_subject(stamp ^ parts[at], "");
            }
        }
    }
    return stamp;
}

bool certificates_replaced(const struct config *config, uint64_t read, uint64_t *seen)
{
    ASSERT(config != NULL && seen != NULL);
    uint64_t stamp = certificates_stamp(config);
    bool replaced = stamp != read && stamp == *seen;
    *seen = stamp;
    return replaced;
}

bool certificates_need_renewal(const struct tls_context *context, uint64_t wall_ms)
{
    if (context == NULL || tls_context_authority(context) == NULL) {
        return false;
    }
    const struct certificate *own = tls_context_certificate(context);
    bool ends_soon = own->ends_ms < wall_ms + CERTIFICATES_RENEW_DAYS * DAY_MS &&
                     own->ends_ms < tls_context_ca_expires_ms(context);
    bool clock_went_back = own->begins_ms <= wall_ms &&
                           own->ends_ms > wall_ms + (TLS_ISSUER_DAYS + 1) * DAY_MS;
    return ends_soon || clock_went_back;
}

/* Returns the interval between warnings for a certificate with this time left; 0: no warning
 * yet. */
static uint64_t repeat_ms(uint64_t left_ms)
{
    if (left_ms == 0) {
        return 10 * MINUTE_MS;
    }
    if (left_ms < DAY_MS) {
        return HOUR_MS;
    }
    if (left_ms < 7 * DAY_MS) {
        return 6 * HOUR_MS;
    }
    return left_ms < 30 * DAY_MS ? DAY_MS : 0;
}

bool certificates_due(struct certificates_warning *warning, uint64_t ends_ms, uint64_t wall_ms,
                      uint64_t monotonic_ms)
{
    ASSERT(warning != NULL);
    uint64_t every_ms = repeat_ms(ends_ms > wall_ms ? ends_ms - wall_ms : 0);
    bool due = every_ms != 0 &&
               (every_ms != warning->every_ms || monotonic_ms - warning->warned_ms >= every_ms);
    warning->every_ms = every_ms;
    if (due) {
        warning->warned_ms = monotonic_ms;
    }
    return due;
}

static void watch_one(struct certificates_warning *warning, const char *whose, const char *soon,
                      uint64_t ends_ms, const struct clock *clock)
{
    uint64_t now_ms = clock_wall_ms(clock);
    char left[DURATION_BYTES];
    if (!certificates_due(warning, ends_ms, now_ms, clock_monotonic_ms(clock))) {
        return;
    }
    if (ends_ms <= now_ms) {
        LOG_ERROR("a certificate has expired: connections are refused", FIELD_TEXT("whose", whose),
                  FIELD_U64("days_ago", (now_ms - ends_ms) / DAY_MS));
        return;
    }
    duration_words(ends_ms - now_ms, left);
    LOG_WARN(soon, FIELD_TEXT("whose", whose), FIELD_U64("days_left", (ends_ms - now_ms) / DAY_MS),
             FIELD_TEXT("left", left));
}

void certificates_watch(struct certificates_warnings *warnings, const struct tls_context *context,
                        const struct clock *clock)
{
    ASSERT(warnings != NULL && context != NULL && clock != NULL);
    if (tls_context_authority(context) == NULL) {
        watch_one(&warnings->node, "this node",
                  "a certificate expires soon: `conclave certs renew`, then SIGHUP",
                  tls_context_certificate(context)->ends_ms, clock);
    }
    watch_one(&warnings->ca, "the CA",
              "a certificate expires soon: `conclave certs rotate`, `renew`, `retire`, SIGHUP "
              "after each",
              tls_context_ca_expires_ms(context), clock);
}

void certificates_log_reloaded(const struct config *config)
{
    LOG_INFO(
        "the certificates were reloaded",
        FIELD_TEXT("ca", settings_text(&config->settings, SETTING_TLS_CA)),
        FIELD_TEXT("certificate", config->has_ca_key
                                      ? "made by the node"
                                      : settings_text(&config->settings, SETTING_TLS_CERTIFICATE)));
}
