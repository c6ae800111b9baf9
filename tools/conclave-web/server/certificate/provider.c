/* See provider.h. */
#include "server/certificate/provider.h"

#include <errno.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/base/memory.h"
#include "common/base/portable.h"
#include "common/base/whole_file.h"
#include "common/tls/self_signed.h"
#include "server/certificate/orders.h"
#include "server/certificate/peers.h"

#define STEP_MS       1000
#define FIRST_STEP_MS 100
#define FIRST_WAIT_MS 8000u /* for the certificates of the other hosts */
#define CONTEND_MS    6000u /* the longest random wait before a gateway claims an order again */
/* How long a gateway that needs a certificate waits for hosts that it cannot hear, and for a host
 * that claims the order. */
#define UNHEARD_MS 60000u
#define CLAIMED_MS (CERTBOT_RUN_MAX_MS + 300000u)
/* What is left of an issued certificate when the operator is told that ACME fails. */
#define TROUBLE_PERCENT 25u
#define TROUBLE_DAYS    21u

struct provider {
    const struct web_config *config;
    struct scope scope; /* owns the paths and the names */
    const char *ring_path, *self_signed_path;
    struct certificate_sources sources;
    struct orders orders; /* used only with `acme` */
    struct peers *peers;  /* NULL without `follow_settings` */
    uint64_t blocked_ms;  /* since when certbot waits for other hosts; 0: it does not */
    uint64_t claim_ms;    /* the earliest time of the next claim */

    /* What the last certificate set was made from. */
    const struct credential *shown[CERTIFICATE_SET_ITEMS];
    uint64_t shown_changes;
    char problem[CERTIFICATE_SET_PROBLEM_BYTES];

    _Atomic(struct certificate_set *) fresh; /* NULL: the event loop has taken the last one */
    struct certificate_set *current;         /* the event loop's */
    atomic_bool stopping, reloading;
    struct portable_wakeup stop;
    pthread_t thread;
    bool has_thread;
};

/* --- Files --- */

static void store(const char *path, struct slice bytes)
{
    if (!whole_file_write(path, bytes, 0600, WHOLE_FILE_REPLACE)) {
        LOG_ERROR("cannot store the certificates", FIELD_TEXT("file", path),
                  FIELD_TEXT("reason", strerror(errno)));
    }
}

static void store_all(struct scope *scope, const struct provider *provider, uint64_t now_ms)
{
    json_t *items = scope_json(scope, keyring_to_json(&provider->sources.ring));
    const char *text = scope_own(scope, json_dumps(items, JSON_INDENT(2)), free);
    const struct credential *self_signed = certificate_self_signed(&provider->sources, 0, now_ms);
    if (text != NULL && self_signed != NULL) {
        store(provider->ring_path, slice_of_text(text));
        store(provider->self_signed_path, buffer_slice(&self_signed->pem));
    }
}

/* Keeps the last ones if the operator's files are invalid, as the server does. */
static void read_files(struct provider *provider)
{
    struct certificate_sources *sources = &provider->sources;
    const struct http_options *http = &provider->config->http;
    struct credential *files =
        sources->has_files ? credential_read(http->certificate, http->key, CREDENTIAL_FILES) : NULL;
    if (files != NULL) {
        keyring_offer(&sources->ring, files, true, clock_wall_ms(&clock_system));
        credential_free(sources->files);
        sources->files = files;
    }
}

static void read_all(struct scope *scope, struct provider *provider)
{
    struct keyring *ring = &provider->sources.ring;
    uint64_t now_ms = clock_wall_ms(&clock_system);
    keyring_merge(ring, scope_json(scope, json_load_file(provider->ring_path, 0, NULL)), true,
                  now_ms);
    /* Releases without a keyring have only this file. */
    struct credential *self_signed = credential_read(
        provider->self_signed_path, provider->self_signed_path, CREDENTIAL_SELF_SIGNED);
    keyring_offer(ring, self_signed, true, now_ms);
    credential_free(self_signed);
    read_files(provider);
    if (ring->source != NULL) {
        orders_open(scope, &provider->orders);
    }
}

/* --- The parts of a step --- */

/* Lists the names without a self-signed certificate, and returns their number. Every name needs
 * one, even while an issued certificate is shown. */
static size_t list_lacking(const struct provider *provider,
                           const char *lacking[CERTIFICATE_SET_ITEMS])
{
    size_t count = 0;
    for (size_t item = 0; provider->sources.names[item] != NULL; item++) {
        if (certificate_self_signed(&provider->sources, item, clock_wall_ms(&clock_system)) ==
            NULL) {
            lacking[count++] = provider->sources.names[item];
        }
    }
    lacking[count] = NULL;
    return count;
}

static enum conclave_code make_lacking(struct provider *provider, struct tls_error *error)
{
    const char *lacking[CERTIFICATE_SET_ITEMS];
    if (list_lacking(provider, lacking) == 0) {
        return CONCLAVE_OK;
    }
    struct buffer pem;
    buffer_init(&pem, CREDENTIAL_BYTES);
    enum conclave_code code = self_signed_make(lacking, &pem, error);
    if (code == CONCLAVE_OK) {
        struct credential *made = credential_parse(buffer_slice(&pem), CREDENTIAL_SELF_SIGNED);
        keyring_offer(&provider->sources.ring, made, true, clock_wall_ms(&clock_system));
        credential_free(made);
    }
    buffer_close(&pem);
    return code;
}

/* Returns true if no other gateway will order a certificate for the name now. */
static bool claim(struct provider *provider, size_t name)
{
    uint64_t now_ms = monotonic_now_ms();
    if (now_ms < provider->claim_ms) {
        return false;
    }
    enum peers_outcome outcome = peers_exchange(provider->peers, provider->sources.names[name]);
    provider->blocked_ms = provider->blocked_ms == 0 ? now_ms : provider->blocked_ms;
    provider->claim_ms = monotonic_now_ms() + random_next(&random_system) % CONTEND_MS;
    return outcome == PEERS_HEARD ||
           now_ms - provider->blocked_ms > (outcome == PEERS_CLAIMED ? CLAIMED_MS : UNHEARD_MS);
}

/* Runs certbot if that is due. Returns the name for which it runs, or NULL. */
static const char *order(struct scope *scope, struct provider *provider)
{
    struct orders *orders = &provider->orders;
    if (orders_poll(scope, orders)) {
        return provider->sources.names[orders->running];
    }
    size_t name = 0;
    while (name < orders->ring->name_count && !orders_is_due(orders, name)) {
        name++;
    }
    bool is_due = name < orders->ring->name_count;
    if (is_due && provider->peers != NULL && !claim(provider, name)) {
        return NULL;
    }
    provider->blocked_ms = 0;
    if (!is_due || !orders_is_due(orders, name)) { /* the claim may have brought a certificate */
        return NULL;
    }
    orders_start(scope, orders, name);
    return provider->sources.names[name];
}

/* Returns the failure of ACME if the operator must act on it, or "". The failures of former names
 * are only logged. */
static const char *find_problem(const struct provider *provider, uint64_t now_ms)
{
    const struct credential *shown = certificate_choose(&provider->sources, 0, now_ms);
    bool can_wait = shown != NULL && strcmp(shown->source, CREDENTIAL_SELF_SIGNED) != 0 &&
                    !credential_ends_soon(shown, now_ms, TROUBLE_PERCENT, TROUBLE_DAYS);
    return can_wait ? "" : provider->orders.of[0].reason;
}

/* Stores the keyring and hands over a new certificate set, if something has changed. */
static void publish(struct scope *scope, struct provider *provider)
{
    const struct certificate_sources *sources = &provider->sources;
    uint64_t now_ms = clock_wall_ms(&clock_system);
    const char *problem = find_problem(provider, now_ms);
    bool has_changed = provider->shown_changes != sources->ring.changes ||
                       strcmp(provider->problem, problem) != 0;
    for (size_t item = 0; sources->names[item] != NULL; item++) {
        const struct credential *shown = certificate_choose(sources, item, now_ms);
        if (shown != provider->shown[item] && shown != NULL && item < sources->ring.name_count) {
            bool is_self_signed = strcmp(shown->source, CREDENTIAL_SELF_SIGNED) == 0;
            LOG_INFO(is_self_signed ? "serving a self-signed certificate: browsers warn about it"
                                    : "serving a new certificate",
                     FIELD_TEXT("name", sources->names[item]),
                     FIELD_TEXT("ends", scope_time(scope, shown->ends_ms)));
        }
        has_changed = has_changed || shown != provider->shown[item];
        provider->shown[item] = shown;
    }
    struct certificate_set *set = has_changed ? certificate_set_make(sources, problem, now_ms)
                                              : NULL;
    if (set != NULL) {
        store_all(scope, provider, now_ms);
        provider->shown_changes = sources->ring.changes;
        memcpy(provider->problem, set->problem, sizeof provider->problem);
        certificate_set_free(atomic_exchange(&provider->fresh, set));
    }
}

/* --- The thread --- */

static void step(struct scope *scope, struct provider *provider)
{
    const char *lacking[CERTIFICATE_SET_ITEMS];
    struct tls_error error;
    if (atomic_exchange(&provider->reloading, false)) {
        read_files(provider);
        orders_hurry(&provider->orders);
    }
    const char *ordering = provider->sources.ring.source == NULL ? NULL : order(scope, provider);
    if (provider->peers != NULL &&
        (peers_is_due(provider->peers) || list_lacking(provider, lacking) > 0)) {
        (void)peers_exchange(provider->peers, ordering);
    }
    if (make_lacking(provider, &error) != CONCLAVE_OK) {
        LOG_ERROR("cannot renew the certificate", FIELD_TEXT("reason", error.text));
    }
    if (provider->peers != NULL) {
        peers_publish(provider->peers, ordering);
    }
    publish(scope, provider);
}

static void *run(void *context)
{
    struct provider *provider = context;
    while (!provider->stopping) {
        struct scope scope = {0};
        step(&scope, provider);
        scope_clear(&scope);
        (void)poll(&(struct pollfd){.fd = provider->stop.fd, .events = POLLIN}, 1, STEP_MS);
    }
    return NULL;
}

/* --- Opening and closing --- */

static void configure(struct provider *provider, const char *acme_directory)
{
    const struct web_config *config = provider->config;
    const char *state_dir = settings_text(&config->settings, WEB_STATE_DIR);
    struct certificate_sources *sources = &provider->sources;
    struct scope *scope = &provider->scope;
    for (size_t i = 0; i < config->hosts.count; i++) {
        const char *host = config->hosts.words[i];
        sources->names[i] = host[0] == '[' ? scope_copy(scope, slice_of(host + 1, strlen(host) - 2))
                                           : host;
    }
    provider->ring_path = scope_format(scope, "%s/certificates.json", state_dir);
    provider->self_signed_path = scope_format(scope, "%s/self-signed.pem", state_dir);
    provider->orders =
        (struct orders){.certbot = {acme_directory, config->acme_mail, config->acme_server},
                        .ring = &sources->ring};
    sources->has_files = !config->has_own_certificate;
    sources->takes_issued = config->acme_mail != NULL ||
                            settings_choice(&config->settings, WEB_SELF_SIGNED) == 0;
    sources->ring = (struct keyring){
        .names = sources->names,
        .name_count = config->site_names.count,
        .source = config->acme_mail == NULL ? NULL
                                            : certbot_source(scope, &provider->orders.certbot),
        .is_public = config->acme_server == NULL};
}

/* Waits for the other hosts, so that a new host never shows a certificate of its own. A host that
 * has served another name does not wait, because members would have no pages meanwhile. */
static void fetch_first(struct provider *provider)
{
    uint64_t end_ms = monotonic_now_ms() + FIRST_WAIT_MS;
    while (provider->sources.ring.self_signed_count == 0 &&
           peers_exchange(provider->peers, NULL) != PEERS_HEARD && monotonic_now_ms() < end_ms) {
        (void)poll(NULL, 0, FIRST_STEP_MS);
    }
}

static enum conclave_code begin(struct scope *scope, struct provider *provider,
                                struct builder *problem)
{
    struct tls_error error;
    read_all(scope, provider);
    if (provider->config->follows_settings) {
        TRY(peers_open(&provider->config->cluster, &provider->sources.ring, &provider->stopping,
                       &provider->peers));
        fetch_first(provider);
    }
    enum conclave_code code = make_lacking(provider, &error);
    if (code != CONCLAVE_OK) {
        builder_add(problem, error.text);
        return code;
    }
    publish(scope, provider);
    provider->has_thread = provider->fresh != NULL && portable_wakeup_open(&provider->stop) &&
                           pthread_create(&provider->thread, NULL, run, provider) == 0;
    return provider->has_thread ? CONCLAVE_OK : CONCLAVE_NO_MEMORY;
}

enum conclave_code provider_open(struct web_config *config, const char *acme_directory,
                                 struct provider **provider, struct builder *problem)
{
    ASSERT(config->site_names.count > 0 && config->site_names.count <= config->hosts.count);
    struct provider *made = memory_allocate_zeroed(1, sizeof *made);
    if (made == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    made->config = config;
    made->stop = (struct portable_wakeup){-1, -1};
    configure(made, acme_directory);
    if (config->has_own_certificate) {
        config->http.certificate = config->http.key = made->self_signed_path;
    }
    struct scope scope = {0};
    enum conclave_code code = made->scope.failed ? CONCLAVE_NO_MEMORY
                                                 : begin(&scope, made, problem);
    scope_clear(&scope);
    if (code != CONCLAVE_OK) {
        provider_close(made);
        return code;
    }
    *provider = made;
    return CONCLAVE_OK;
}

void provider_close(struct provider *provider)
{
    if (provider == NULL) {
        return;
    }
    if (provider->has_thread) {
        provider->stopping = true;
        portable_wakeup_send(&provider->stop);
        (void)pthread_join(provider->thread, NULL);
    }
    portable_wakeup_close(&provider->stop);
    orders_close(&provider->orders);
    peers_close(provider->peers);
    certificate_set_free(provider->fresh);
    certificate_set_free(provider->current);
    credential_free(provider->sources.files);
    keyring_close(&provider->sources.ring);
    scope_clear(&provider->scope);
    memory_free(provider);
}

const struct certificate_set *provider_certificates(struct provider *provider)
{
    struct certificate_set *fresh = atomic_exchange(&provider->fresh, NULL);
    if (fresh != NULL) {
        certificate_set_free(provider->current);
        provider->current = fresh;
    }
    return provider->current;
}

void provider_reload(struct provider *provider)
{
    provider->reloading = true;
}
