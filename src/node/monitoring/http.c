/* Runs the HTTP thread: its connections, their limits, and the answers for each path. */
#include "node/monitoring/http.h"

#include <errno.h>
#include <fcntl.h>
#include <microhttpd.h>
#include <poll.h>
#include <pthread.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/eventfd.h>
#include <sys/resource.h>
#include <time.h>
#include <unistd.h>

#include "common/base/guard.h"
#include "common/base/log_repeat.h"
#include "common/base/memory.h"
#include "common/base/tree_walk.h"
#include "node/monitoring/metrics.h"

#define LISTEN_BACKLOG 64
#define LOOK_MS        250 /* interval between checks of the connections' age */
#define NICENESS       10

/* If all connections are in use, those open for this long are closed. */
#define CROWDED_MS 1000u

/* The thread rests this many times as long as it has worked, so it uses at most a fifth of a
 * CPU. */
#define REST_TIMES  4u
#define REST_MS_MAX 200u

struct monitoring_connection {
    const struct MHD_Connection *connection; /* NULL: free */
    int file;
    uint64_t opened_ms;
};

struct monitoring_server {
    struct monitoring_config config;
    struct MHD_Daemon *daemon;
    int epoll_file, wake_file;
    pthread_t thread;

    /* Used by the HTTP thread only. */
    struct monitoring_connection connections[MONITORING_CONNECTIONS];
    struct buffer answer;
    bool overview_known;
    uint64_t overview_ms;
    struct machine_overview overview;
    struct guard_failure overview_failure;

    /* Held while a request is answered, so that the stores, the replica and the RPC server stay
     * open. Also guards the stores in `config`. Lock it before `lock`. */
    pthread_mutex_t answering;
    const struct replica_metrics *replica;
    const struct rpc_metrics *rpc;

    pthread_mutex_t lock; /* guards the fields below */
    struct monitoring_view view;
};

static void lock(pthread_mutex_t *mutex)
{
    int rv = pthread_mutex_lock(mutex);
    ASSERT(rv == 0);
}

static void unlock(pthread_mutex_t *mutex)
{
    int rv = pthread_mutex_unlock(mutex);
    ASSERT(rv == 0);
}

static uint64_t now_ms_of(const struct monitoring_server *http)
{
    return clock_monotonic_ms(http->config.clock);
}

/* --- Pages --- */

struct overview_reading {
    struct monitoring_server *http;
    struct kv_transaction *transaction;
};

static enum conclave_code run_overview(void *context)
{
    const struct overview_reading *reading = context;
    struct monitoring_server *http = reading->http;
    return machine_overview(reading->transaction, clock_wall_ms(http->config.clock),
                            &http->overview);
}

/* Reads the overview from the state. Caches it for a short time, because many clients may poll. */
static const struct machine_overview *read_overview(struct monitoring_server *http)
{
    uint64_t now_ms = now_ms_of(http);
    if (http->overview_known && now_ms - http->overview_ms < MONITORING_OVERVIEW_AGE_MS) {
        return &http->overview;
    }
    struct overview_reading reading = {.http = http};
    /* After a failed assertion the overview is not read again, because each failure leaks
     * memory. */
    enum conclave_code code = http->overview_failure.file != NULL
                                  ? CONCLAVE_INTERNAL
                                  : kv_begin(http->config.kv, false, &reading.transaction);
    if (code == CONCLAVE_OK) {
        code = guard_run(run_overview, &reading, &http->overview_failure);
        kv_abort(reading.transaction);
    }
    http->overview_known = code == CONCLAVE_OK;
    http->overview_ms = now_ms;
    if (code != CONCLAVE_OK) {
        LOG_REPEATING(LOGGER_WARN, 0, "cannot read the state for /metrics",
                      FIELD_TEXT("code", conclave_code_name(code)));
    }
    return http->overview_known ? &http->overview : NULL;
}

static void read_view(struct monitoring_server *http, struct monitoring_view *view,
                      struct metrics_source *source)
{
    lock(&http->lock);
    *view = http->view;
    unlock(&http->lock);
    view->walked_percent = tree_walk_percent();
    *source = (struct metrics_source){
        .config = &http->config, .view = view, .replica = http->replica, .rpc = http->rpc};
    source->now_ms = now_ms_of(http);
}

static void answer_metrics(struct monitoring_server *http, bool openmetrics)
{
    struct monitoring_view view;
    struct metrics_source source;
    struct process_usage process;
    read_view(http, &view, &source);
    process_read(http->config.data_dir, &process);
    source.process = &process;
    source.overview = source.rpc == NULL ? NULL : read_overview(http);
    struct exposition exposition = {.text = &http->answer, .openmetrics = openmetrics};
    metrics_write(&exposition, &source);
}

static unsigned answer_ready(struct monitoring_server *http, bool verbose)
{
    struct monitoring_view view;
    struct metrics_source source;
    struct health_report report;
    read_view(http, &view, &source);
    health_evaluate(&view, source.now_ms, &report);
    health_write(&http->answer, &report, verbose);
    return report.health == HEALTH_NOT_READY ? MHD_HTTP_SERVICE_UNAVAILABLE : MHD_HTTP_OK;
}

static void write_text(struct monitoring_server *http, const char *text)
{
    buffer_append(&http->answer, text, strlen(text));
}

static unsigned answer_alive(struct monitoring_server *http)
{
    struct monitoring_view view;
    struct metrics_source source;
    char why[HEALTH_TEXT_BYTES];
    read_view(http, &view, &source);
    if (health_alive(&view, source.now_ms, why)) {
        write_text(http, "ok\n");
        return MHD_HTTP_OK;
    }
    write_text(http, "not alive: ");
    write_text(http, why);
    write_text(http, "\n");
    return MHD_HTTP_SERVICE_UNAVAILABLE;
}

/* --- Requests --- */

static enum MHD_Result send_answer(struct monitoring_server *http,
                                   struct MHD_Connection *connection, unsigned status,
                                   const char *content_type)
{
    static const char no_memory[] = "out of memory\n";
    struct slice text = buffer_slice(&http->answer);
    if (http->answer.status != CONCLAVE_OK) {
        status = MHD_HTTP_INTERNAL_SERVER_ERROR;
        content_type = "text/plain";
        text = slice_of_text(no_memory);
    }
    struct MHD_Response *response = MHD_create_response_from_buffer(
        text.size, (void *)(uintptr_t)text.data, MHD_RESPMEM_MUST_COPY);
    if (response == NULL) {
        return MHD_NO;
    }
    /* Close the connection after each request, so that the limit on its age also limits the
     * request. */
    enum MHD_Result rv =
        MHD_add_response_header(response, MHD_HTTP_HEADER_CONNECTION, "close") == MHD_YES &&
                MHD_add_response_header(response, MHD_HTTP_HEADER_CONTENT_TYPE, content_type) ==
                    MHD_YES &&
                MHD_add_response_header(response, MHD_HTTP_HEADER_CACHE_CONTROL, "no-store") ==
                    MHD_YES &&
                (status != MHD_HTTP_METHOD_NOT_ALLOWED ||
                 MHD_add_response_header(response, MHD_HTTP_HEADER_ALLOW, "GET, HEAD") == MHD_YES)
            ? MHD_queue_response(connection, status, response)
            : MHD_NO;
    MHD_destroy_response(response);
    return rv;
}

static bool has_argument(struct MHD_Connection *connection, const char *name)
{
    const char *value;
    size_t size;
    return MHD_lookup_connection_value_n(connection, MHD_GET_ARGUMENT_KIND, name, strlen(name),
                                         &value, &size) == MHD_YES;
}

static enum MHD_Result answer_request(struct monitoring_server *http,
                                      struct MHD_Connection *connection, const char *path)
{
    unsigned status = MHD_HTTP_OK;
    const char *content_type = "text/plain; charset=utf-8";
    buffer_clear(&http->answer);
    if (strcmp(path, "/metrics") == 0) {
        bool openmetrics = exposition_wants_openmetrics(
            MHD_lookup_connection_value(connection, MHD_HEADER_KIND, MHD_HTTP_HEADER_ACCEPT));
        content_type = exposition_content_type(openmetrics);
        answer_metrics(http, openmetrics);
    } else if (strcmp(path, "/readyz") == 0) {
        status = answer_ready(http, has_argument(connection, "verbose"));
    } else if (strcmp(path, "/livez") == 0) {
        status = answer_alive(http);
    } else {
        status = MHD_HTTP_NOT_FOUND;
        write_text(http, "there are /metrics, /livez, /readyz and /readyz?verbose\n");
    }
    return send_answer(http, connection, status, content_type);
}

/* Handles a request. MHD calls this after the headers, then for each part of a body, then at the
 * end. */
static enum MHD_Result on_request(void *context, struct MHD_Connection *connection,
                                  const char *path, const char *method, const char *version,
                                  const char *body, size_t *body_size, void **request)
{
    struct monitoring_server *http = context;
    (void)version;
    (void)body;
    if (strcmp(method, MHD_HTTP_METHOD_GET) != 0 && strcmp(method, MHD_HTTP_METHOD_HEAD) != 0) {
        buffer_clear(&http->answer);
        write_text(http, "read only: GET or HEAD\n");
        return send_answer(http, connection, MHD_HTTP_METHOD_NOT_ALLOWED, "text/plain");
    }
    if (*request == NULL) {
        *request = http; /* any value but NULL shows later calls that the headers were handled */
        return MHD_YES;
    }
    if (*body_size > 0) {
        *body_size = 0; /* ignore the body */
        return MHD_YES;
    }
    lock(&http->answering);
    enum MHD_Result rv = answer_request(http, connection, path);
    unlock(&http->answering);
    return rv;
}

/* --- Connections --- */

static struct monitoring_connection *find_connection(struct monitoring_server *http,
                                                     const struct MHD_Connection *connection)
{
    for (size_t i = 0; i < MONITORING_CONNECTIONS; i++) {
        if (http->connections[i].connection == connection) {
            return &http->connections[i];
        }
    }
    return NULL;
}

static void on_connection(void *context, struct MHD_Connection *connection, void **place,
                          enum MHD_ConnectionNotificationCode code)
{
    struct monitoring_server *http = context;
    (void)place;
    bool opened = code == MHD_CONNECTION_NOTIFY_STARTED;
    struct monitoring_connection *slot = find_connection(http, opened ? NULL : connection);
    ASSERT(slot != NULL); /* MHD accepts at most MONITORING_CONNECTIONS */
    *slot = (struct monitoring_connection){0};
    if (opened) {
        const union MHD_ConnectionInfo *info =
            MHD_get_connection_info(connection, MHD_CONNECTION_INFO_CONNECTION_FD);
        ASSERT(info != NULL);
        *slot = (struct monitoring_connection){
            .connection = connection, .file = info->connect_fd, .opened_ms = now_ms_of(http)};
    }
}

/* Closes old connections. Their age counts and not their last byte, so that a slow sender cannot
 * keep one open. */
static void end_old_connections(struct monitoring_server *http)
{
    uint64_t now_ms = now_ms_of(http);
    unsigned count = 0;
    for (size_t i = 0; i < MONITORING_CONNECTIONS; i++) {
        count += http->connections[i].connection != NULL;
    }
    uint64_t most_ms = count == MONITORING_CONNECTIONS ? CROWDED_MS : MONITORING_CONNECTION_MS;
    for (size_t i = 0; i < MONITORING_CONNECTIONS; i++) {
        const struct monitoring_connection *slot = &http->connections[i];
        if (slot->connection != NULL && now_ms - slot->opened_ms >= most_ms) {
            (void)shutdown(slot->file, SHUT_RDWR); /* MHD notices that, and closes the connection */
        }
    }
}

/* --- The thread --- */

static uint64_t thread_us(void)
{
    struct timespec used;
    int rv = clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    ASSERT(rv == 0);
    return (uint64_t)used.tv_sec * 1000000u + (uint64_t)used.tv_nsec / 1000u;
}

static bool should_end(const struct monitoring_server *http, int timeout_ms)
{
    struct pollfd wake = {.fd = http->wake_file, .events = POLLIN};
    return poll(&wake, 1, timeout_ms) > 0;
}

static void rest(const struct monitoring_server *http, uint64_t worked_us)
{
    uint64_t rest_ms = worked_us * REST_TIMES / 1000;
    if (rest_ms > 0) {
        (void)should_end(http, (int)(rest_ms < REST_MS_MAX ? rest_ms : REST_MS_MAX));
    }
}

static void *run(void *argument)
{
    struct monitoring_server *http = argument;
    struct pollfd files[] = {{.fd = http->epoll_file, .events = POLLIN},
                             {.fd = http->wake_file, .events = POLLIN}};
    /* On Linux, this changes only the calling thread. */
    if (setpriority(PRIO_PROCESS, 0, NICENESS) != 0) {
        LOG_DEBUG("cannot lower the priority of the HTTP thread");
    }
    while (!should_end(http, 0)) {
        MHD_UNSIGNED_LONG_LONG timeout_ms;
        bool timed = MHD_get_timeout(http->daemon, &timeout_ms) == MHD_YES && timeout_ms < LOOK_MS;
        (void)poll(files, 2, timed ? (int)timeout_ms : LOOK_MS);
        uint64_t before_us = thread_us();
        enum MHD_Result rv = MHD_run(http->daemon);
        ASSERT(rv == MHD_YES);
        end_old_connections(http);
        rest(http, thread_us() - before_us);
    }
    return NULL;
}

/* --- Opening and closing --- */

static enum conclave_code open_listener(const struct monitoring_config *config, int *listener)
{
    const int on = 1;
    int file = socket(config->address->sa_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (file < 0) {
        return CONCLAVE_IO;
    }
    if (setsockopt(file, SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) != 0 ||
        bind(file, config->address, config->address_bytes) != 0 ||
        listen(file, LISTEN_BACKLOG) != 0) {
        int error = errno;
        (void)close(file);
        errno = error;
        return error == EADDRINUSE      ? CONCLAVE_BUSY
               : error == EADDRNOTAVAIL ? CONCLAVE_BAD_VALUE
               : error == EACCES        ? CONCLAVE_UNAUTHORISED
                                        : CONCLAVE_IO;
    }
    *listener = file;
    return CONCLAVE_OK;
}

static enum conclave_code start_daemon(struct monitoring_server *http, int listener)
{
    http->daemon =
        MHD_start_daemon(MHD_USE_EPOLL, 0, NULL, NULL, on_request, http, MHD_OPTION_LISTEN_SOCKET,
                         listener, MHD_OPTION_CONNECTION_LIMIT, MONITORING_CONNECTIONS,
                         MHD_OPTION_CONNECTION_TIMEOUT, MONITORING_CONNECTION_MS / 1000,
                         MHD_OPTION_CONNECTION_MEMORY_LIMIT, (size_t)MONITORING_CONNECTION_BYTES,
                         MHD_OPTION_NOTIFY_CONNECTION, on_connection, http, MHD_OPTION_END);
    if (http->daemon == NULL) {
        (void)close(listener);
        return CONCLAVE_IO;
    }
    const union MHD_DaemonInfo *info = MHD_get_daemon_info(http->daemon, MHD_DAEMON_INFO_EPOLL_FD);
    ASSERT(info != NULL);
    http->epoll_file = info->epoll_fd;
    return CONCLAVE_OK;
}

/* Starts the thread with all signals blocked, because the event loop handles them. */
static enum conclave_code start_thread(struct monitoring_server *http)
{
    sigset_t all;
    sigset_t before;
    (void)sigfillset(&all);
    int rv = pthread_sigmask(SIG_SETMASK, &all, &before);
    ASSERT(rv == 0);
    int created = pthread_create(&http->thread, NULL, run, http);
    rv = pthread_sigmask(SIG_SETMASK, &before, NULL);
    ASSERT(rv == 0);
    return created == 0 ? CONCLAVE_OK : CONCLAVE_IO;
}

static void destroy_locks(struct monitoring_server *http)
{
    int rv = pthread_mutex_destroy(&http->answering);
    ASSERT(rv == 0);
    rv = pthread_mutex_destroy(&http->lock);
    ASSERT(rv == 0);
}

enum conclave_code monitoring_server_open(const struct monitoring_config *config,
                                          struct monitoring_server **http)
{
    ASSERT(config != NULL && http != NULL);
    struct monitoring_server *opened = memory_allocate_zeroed(1, sizeof *opened);
    if (opened == NULL) {
        return CONCLAVE_NO_MEMORY;
    }
    opened->config = *config;
    opened->view.taken_ms = now_ms_of(opened);
    buffer_init(&opened->answer, MONITORING_ANSWER_BYTES);
    int why;
    int rv = pthread_mutex_init(&opened->lock, NULL);
    ASSERT(rv == 0);
    rv = pthread_mutex_init(&opened->answering, NULL);
    ASSERT(rv == 0);
    int listener;
    enum conclave_code code = CONCLAVE_IO;
    opened->wake_file = eventfd(0, EFD_CLOEXEC);
    if (opened->wake_file < 0) {
        goto err_after_allocate;
    }
    code = open_listener(config, &listener);
    if (code != CONCLAVE_OK) {
        goto err_after_eventfd;
    }
    code = start_daemon(opened, listener);
    if (code != CONCLAVE_OK) {
        goto err_after_eventfd;
    }
    code = start_thread(opened);
    if (code != CONCLAVE_OK) {
        goto err_after_daemon;
    }
    *http = opened;
    return CONCLAVE_OK;

err_after_daemon:
    MHD_stop_daemon(opened->daemon);
err_after_eventfd:
    why = errno;
    (void)close(opened->wake_file);
    errno = why;
err_after_allocate:
    ASSERT(code != CONCLAVE_OK);
    why = errno;
    destroy_locks(opened);
    memory_free(opened);
    errno = why;
    return code;
}

void monitoring_server_show_stores(struct monitoring_server *http, struct log *log, struct kv *kv)
{
    ASSERT(http != NULL && log != NULL && kv != NULL);
    lock(&http->answering);
    http->config.log = log;
    http->config.kv = kv;
    unlock(&http->answering);
}

void monitoring_server_serve(struct monitoring_server *http, const struct replica_metrics *replica,
                             const struct rpc_metrics *rpc)
{
    ASSERT(http != NULL && replica != NULL && rpc != NULL);
    lock(&http->answering);
    http->replica = replica;
    http->rpc = rpc;
    unlock(&http->answering);
}

void monitoring_server_withdraw(struct monitoring_server *http)
{
    ASSERT(http != NULL);
    lock(&http->answering);
    http->config.log = NULL;
    http->config.kv = NULL;
    http->replica = NULL;
    http->rpc = NULL;
    http->overview_known = false;
    unlock(&http->answering);
}

void monitoring_server_publish(struct monitoring_server *http, const struct monitoring_view *view)
{
    ASSERT(http != NULL && view != NULL);
    lock(&http->lock);
    http->view = *view;
    http->view.taken_ms = now_ms_of(http);
    unlock(&http->lock);
}

void monitoring_server_close(struct monitoring_server *http)
{
    if (http == NULL) {
        return;
    }
    ssize_t written = write(http->wake_file, &(const uint64_t){1}, sizeof(uint64_t));
    ASSERT(written == (ssize_t)sizeof(uint64_t));
    int rv = pthread_join(http->thread, NULL);
    ASSERT(rv == 0);
    MHD_stop_daemon(http->daemon);
    (void)close(http->wake_file);
    destroy_locks(http);
    buffer_close(&http->answer);
    memory_free(http);
}
