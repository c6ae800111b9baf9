/* conclave-web: the web gateway of a Conclave cluster. docs/man/conclave-web.8 is its manual. */
#include <errno.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "client/words/catalogue.h"
#include "common/auth/auth.h"
#include "common/auth/fast_verify.h"
#include "common/auth/process.h"
#include "common/base/bundle.h"
#include "common/base/file_owner.h"
#include "common/base/logger.h"
#include "common/base/version.h"
#include "client/report/timezone.h"
#include "common/service/settings_file.h"
#include "server/api/mail.h"
#include "server/api/openapi.h"
#include "server/certificate/own_certificate.h"
#include "server/config.h"
#include "server/follower.h"
#include "server/forks.h"
#include "server/gateway.h"
#include "server/live/feed.h"
#include "server/live/stream.h"
#include "server/monitoring.h"
#include "server/pages.h"
#include "server/pipeline.h"
#include "server/removal.h"
#include "server/watchdog.h"
#include "common/service/notify.h"

enum exit_status {
    EXIT_STOPPED = 0,
    EXIT_FAILED = 1, /* a temporary fault: the service manager restarts the program */
    EXIT_CONFIG = 2
};

static enum exit_status exit_status_of(enum conclave_code code)
{
    return code == CONCLAVE_OK                                 ? EXIT_STOPPED
           : code == CONCLAVE_IO || code == CONCLAVE_NO_MEMORY ? EXIT_FAILED
                                                               : EXIT_CONFIG;
}

static void handle(void *context, struct http_request *request)
{
    struct gateway *gateway = context;
    const char *path = http_path(request);
    if (strncmp(path, "/api/v1", 7) == 0 && (path[7] == '/' || path[7] == '\0')) {
        api_handle(gateway, request);
    } else if (http_method(request) != HTTP_GET) {
        http_add_header(request, "Allow", "GET, HEAD");
        http_answer(request, 405, "text/plain; charset=utf-8",
                    slice_of_text("Pages can only be read.\n"));
    } else if (monitoring_is_check(path)) {
        monitoring_answer_check(gateway->monitoring, request, false);
    } else if (!own_certificate_answer(gateway, request)) {
        pages_answer(gateway->moves, request);
    }
}

static void publish(void *context, uint64_t index, struct slice message)
{
    api_event(context, index, message);
    stream_publish(context, index, message);
}

/* --- Signals --- */

/* Reopening waits only briefly for the last answers, because nothing listens meanwhile. Clients
 * repeat a request that is cut off. */
#define REOPEN_WAIT_S 2

static bool stopping; /* a signal has asked the program to stop */

static void stopped(void *context)
{
    (void)event_base_loopbreak(context);
}

/* Stops the program when its last answer is sent. A second signal stops it at once. */
static void stop(evutil_socket_t signal_number, short what, void *context)
{
    const struct gateway *gateway = context;
    (void)signal_number;
    (void)what;
    if (stopping) {
        stopped(gateway->base);
        return;
    }
    stopping = true;
    notify_stopping();
    LOG_INFO("stopping");
    http_stop(gateway->http, stopped, gateway->base);
}

static void reopen(struct gateway *gateway)
{
    if (!stopping) {
        http_stop(gateway->http, stopped, gateway->base);
        (void)event_base_loopexit(gateway->base, &(const struct timeval){.tv_sec = REOPEN_WAIT_S});
    }
}

struct reloading {
    const struct gateway *gateway;
    const struct settings *settings;
};

static void reload(evutil_socket_t signal_number, short what, void *context)
{
    const struct reloading *reloading = context;
    const struct gateway *gateway = reloading->gateway;
    struct scope scope = {0};
    struct builder problem = builder_begin(&scope);
    (void)signal_number;
    (void)what;
    notify_reloading();
    if (logger_reopen() != CONCLAVE_OK) {
        LOG_WARN("cannot reopen the log file: keeping the old one",
                 FIELD_TEXT("reason", strerror(errno)));
    }
    settings_log_changes(reloading->settings);
    if (http_reload(gateway->http, &problem) == CONCLAVE_OK) {
        LOG_INFO("reloaded");
    } else {
        LOG_ERROR("cannot reload the certificate: keeping the old one",
                  FIELD_TEXT("reason", problem.text));
    }
    own_certificate_retry(gateway);
    scope_clear(&scope);
    notify_ready();
}

/* --- Running --- */

static void serve(struct gateway *gateway, const struct web_config *config)
{
    struct reloading reloading = {.gateway = gateway, .settings = &config->settings};
    struct event *signals[] = {evsignal_new(gateway->base, SIGTERM, stop, gateway),
                               evsignal_new(gateway->base, SIGINT, stop, gateway),
                               evsignal_new(gateway->base, SIGHUP, reload, &reloading)};
    for (size_t i = 0; i < sizeof signals / sizeof *signals; i++) {
        ASSERT(signals[i] != NULL && event_add(signals[i], NULL) == 0);
    }
    for (size_t i = 0; i < config->listen.count; i++) {
        LOG_INFO("serving", FIELD_TEXT("address", config->listen.words[i]),
                 FIELD_TEXT("tls", config->http.certificate == NULL ? "no" : "yes"));
    }
    struct watchdog watchdog = {.timeout_ms = settings_number(&config->settings, WEB_WATCHDOG_MS),
                                .nodes = gateway->nodes};
    notify_ready();
    watchdog_start(&watchdog, gateway->base);
    (void)event_base_dispatch(gateway->base);
    watchdog_stop(&watchdog);
    for (size_t i = 0; i < sizeof signals / sizeof *signals; i++) {
        event_free(signals[i]);
    }
}

/* evhttp turns a socket's events on and off several times for each request. With the change list,
 * only the result costs a system call. It is safe because no socket is duplicated. */
static struct event_base *open_base(void)
{
    struct event_config *config = event_config_new();
    int rv = event_config_set_flag(config, EVENT_BASE_FLAG_EPOLL_USE_CHANGELIST);
    struct event_base *base = event_base_new_with_config(config);
    ASSERT(rv == 0 && base != NULL);
    event_config_free(config);
    return base;
}

/* The caller closes all parts, also after an error. */
static enum conclave_code open_parts(struct gateway *gateway, struct web_config *config,
                                     struct builder *problem)
{
    TRY(api_open(gateway));
    TRY(mail_open(gateway, config));
    TRY(own_certificate_open(gateway, config, problem));
    TRY(http_open(gateway->base, &config->http, &gateway->http, problem));
    TRY(forks_open(gateway, settings_text(&config->settings, WEB_STATE_DIR)));
    TRY(upstream_open(gateway->base, &config->cluster, gateway->nodes,
                      forks_history(gateway->forks), &gateway->upstream));
    TRY(pipeline_open(gateway));
    TRY(feed_open(gateway->base, &config->cluster, gateway->nodes, publish, stream_resume, gateway,
                  &gateway->feed));
    return monitoring_open(gateway, config, &gateway->monitoring, problem);
}

/* Opens the gateway, and serves until a signal or the follower ends that. `follower` may be NULL.
 * Sets `error` if the gateway cannot be opened. */
static enum conclave_code run(struct web_config *config, struct known_nodes *nodes,
                              struct follower *follower, struct settings_error *error)
{
    struct gateway gateway = {.cluster = &config->cluster,
                              .nodes = nodes,
                              .site = config->site,
                              .moves = &config->moves,
                              .base = open_base()};
    struct scope scope = {0};
    struct builder problem = builder_begin(&scope);
    struct conclave_failure failure = {0};
    config->http.handler = handle;
    config->http.is_probe = monitoring_is_check;
    config->http.is_asset = pages_is_asset;
    config->http.context = &gateway;
    config->cluster.failure = &failure;
    enum conclave_code code = open_parts(&gateway, config, &problem);
    if (code == CONCLAVE_OK && follower != NULL) {
        follower_start(follower, &gateway, reopen);
        serve(&gateway, config);
        follower_stop(follower);
    } else if (code == CONCLAVE_OK) {
        serve(&gateway, config);
    } else {
        const char *reason = problem.size > 0             ? problem.text
                             : failure.message[0] != '\0' ? failure.message
                                                          : conclave_code_text(code);
        settings_error_set(error, "%s", reason);
    }
    pipeline_stop(gateway.pipeline);
    upstream_close(gateway.upstream);
    pipeline_close(gateway.pipeline);
    mail_close(&gateway);
    forks_close(gateway.forks);
    monitoring_close(gateway.monitoring);
    http_close(gateway.http);
    own_certificate_close(&gateway);
    stream_resume(&gateway);
    feed_close(gateway.feed); /* after http_close, because streams use it */
    api_close(&gateway);
    event_base_free(gateway.base);
    scope_clear(&scope);
    return code;
}

/* Runs the gateway anew for each change of the assembly's settings. */
static enum conclave_code follow(const struct web_config *own, struct known_nodes *nodes,
                                 struct settings_error *error)
{
    known_nodes_keep_in(nodes, settings_text(&own->settings, WEB_STATE_DIR),
                        settings_text(&own->settings, WEB_ENDPOINTS));
    struct follower *follower = follower_open(own);
    struct web_config *config;
    enum conclave_code code;
    do {
        code = follower_configure(follower, &config, error);
        if (code == CONCLAVE_OK) {
            code = run(config, nodes, follower, error);
        }
        if (code == CONCLAVE_OK && !stopping && follower_is_removed(follower)) {
            stopping = !removal_await_end(&config->cluster, nodes);
        }
    } while (code == CONCLAVE_OK ? !stopping : follower_recover(follower, error->text));
    follower_close(follower);
    return code;
}

static enum exit_status start(struct web_config *config, struct settings_error *error)
{
    const struct settings *settings = &config->settings;
    const char *log_file = settings_text(settings, WEB_LOG_FILE);
    logger_configure((enum logger_level)settings_choice(settings, WEB_LOG_LEVEL),
                     (enum logger_format)settings_choice(settings, WEB_LOG_FORMAT), 0);
    if (log_file[0] != '\0' && logger_open(log_file) != CONCLAVE_OK) {
        char why[FILE_OWNER_TEXT_BYTES];
        int cause = errno;
        (void)fprintf(stderr, "conclave-web: %s: \"%s\" cannot be opened: %s\n",
                      settings_where(settings, WEB_LOG_FILE), log_file,
                      file_owner_why(log_file, cause, why));
        return exit_status_of(file_owner_code(cause));
    }
    struct known_nodes nodes;
    known_nodes_open(&nodes, config->follows_nodes, &config->key);
    enum conclave_code code = config->follows_settings ? follow(config, &nodes, error)
                                                       : run(config, &nodes, NULL, error);
    if (code != CONCLAVE_OK) {
        (void)fprintf(stderr, "conclave-web: %s\n", error->text);
    }
    known_nodes_close(&nodes);
    conclave_wipe_key(&config->key);
    logger_close();
    return exit_status_of(code);
}

int main(int argc, char **argv)
{
    static struct web_config config;
    static struct settings_error error;
    /* SIGHUP must not end the program before its handler is installed. */
    if (signal(SIGPIPE, SIG_IGN) == SIG_ERR || signal(SIGHUP, SIG_IGN) == SIG_ERR ||
        auth_init() != CONCLAVE_OK || auth_process_protect() != CONCLAVE_OK ||
        !timezone_prepare()) {
        (void)fputs("conclave-web: the process could not be set up\n", stderr);
        return EXIT_FAILED;
    }
    bundle_start();
    if (argc == 2 && strcmp(argv[1], "--openapi") == 0) {
        return openapi_print(stdout) ? EXIT_STOPPED : EXIT_FAILED;
    }
    enum conclave_code code = web_config_load(&config, argc, argv, environ, &error);
    if (code == CONCLAVE_OK && config.action == SETTINGS_HELP) {
        web_config_help();
        return EXIT_STOPPED;
    }
    if (code == CONCLAVE_OK && config.action == SETTINGS_VERSION) {
        (void)printf("conclave-web %s (commit %s)\n", version_number, version_commit);
        return EXIT_STOPPED;
    }
    if (code == CONCLAVE_OK) {
        code = web_config_check(&config, &error);
    }
    if (code != CONCLAVE_OK) {
        (void)fprintf(stderr, "conclave-web: %s\n", error.text);
        return (int)exit_status_of(code);
    }
    struct scope translation = {0};
    const char *problem = catalogue_load(&translation, getenv(CATALOGUE_VARIABLE));
    enum exit_status status = problem == NULL ? EXIT_STOPPED : EXIT_CONFIG;
    if (problem != NULL) {
        (void)fprintf(stderr, "conclave-web: " CATALOGUE_VARIABLE ": %s\n", problem);
    } else if (!fast_verify_choose(getenv("CONCLAVE_LIB25519"))) {
        (void)fputs("conclave-web: CONCLAVE_LIB25519 must be auto or off\n", stderr);
        status = EXIT_CONFIG;
    } else if (config.action != SETTINGS_CHECK) {
        status = start(&config, &error);
    }
    scope_clear(&translation);
    return (int)status;
}
