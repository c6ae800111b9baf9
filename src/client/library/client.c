/* The client object: open, close, failures, queries. The loop over endpoints is in retry.c. */
#include "client/library/client.h"

#include <errno.h>
#include <poll.h>
#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "client/library/gateway.h"
#include "common/base/bounded_file.h"
#include "common/base/memory.h"

#define DEFAULT_TIMEOUT_MS 10000u
#define PEM_BEGIN          "-----BEGIN "

static const uint8_t empty_map[] = {0x80};
const struct slice client_no_params = {empty_map, sizeof empty_map};

/* Reports a failure of conclave_open, which has no client object yet. */
static enum conclave_code refuse(const struct conclave_options *options, enum conclave_code code,
                                 const char *endpoint, const char *message)
{
    ASSERT(code != CONCLAVE_OK);
    if (options->failure != NULL) {
        struct conclave_failure *failure = options->failure;
        failure->code = code;
        snprintf(failure->message, sizeof failure->message, "%s", message);
        snprintf(failure->endpoint, sizeof failure->endpoint, "%s", endpoint);
    }
    return code;
}

/* Reads a TLS file for libcurl. `path` may be NULL. */
static enum conclave_code read_tls_file(const struct conclave_options *options, const char *path,
                                        struct buffer *contents)
{
    buffer_init(contents, BOUNDED_FILE_SETTINGS_BYTES);
    if (path == NULL) {
        return CONCLAVE_OK;
    }
    char why[FILE_OWNER_TEXT_BYTES];
    enum conclave_code rv;
    FILE *file = bounded_file_open(path, BOUNDED_FILE_SETTINGS_BYTES, NULL, &rv, why);
    if (file != NULL) {
        rv = bounded_file_read(file, BOUNDED_FILE_SETTINGS_BYTES, contents);
        (void)fclose(file);
        if (rv == CONCLAVE_OK &&
            (contents->size == 0 ||
             memmem(contents->data, contents->size, PEM_BEGIN, strlen(PEM_BEGIN)) == NULL)) {
            rv = CONCLAVE_CONFIG;
        }
        snprintf(why, sizeof why, "%s",
                 rv == CONCLAVE_CONFIG ? "it is not in the format PEM" : conclave_code_text(rv));
    }
    if (rv == CONCLAVE_OK) {
        return rv;
    }
    char message[sizeof options->failure->message];
    snprintf(message, sizeof message, "%.200s cannot be read: %.290s", path, why);
    return refuse(options, rv, "", message);
}

static enum conclave_code read_trust(const struct conclave_options *options,
                                     struct client_http_trust *trust)
{
    TRY(read_tls_file(options, options->ca_file, &trust->ca));
    TRY(read_tls_file(options, options->certificate_file, &trust->certificate));
    return read_tls_file(options, options->certificate_key_file, &trust->key);
}

/* Reads the TLS files. Nodes need a CA; gateways also accept a self-signed certificate. */
static enum conclave_code open_tls(const struct conclave_options *options,
                                   struct conclave_client *client)
{
    const struct tls_files files = {.ca = options->ca_file,
                                    .certificate = options->certificate_file,
                                    .key = options->certificate_key_file};
    struct tls_error error;
    size_t gateways = 0;
    for (size_t i = 0; i < client->endpoint_count; i++) {
        gateways += client->endpoints[i].gateway != NULL;
    }
    bool has_node = gateways < client->endpoint_count;
    if ((files.certificate == NULL) != (files.key == NULL) ||
        (has_node && files.certificate != NULL && files.ca == NULL)) {
        return refuse(options, CONCLAVE_USAGE, "", "a client certificate needs its key and the CA");
    }
    enum conclave_code rv = CONCLAVE_OK;
    if (has_node && files.ca != NULL) {
        rv = tls_context_open(&files, &client->tls, &error);
    } else if (files.certificate != NULL) {
        rv = tls_files_check_own(&files, &error);
    }
    if (rv != CONCLAVE_OK) {
        return refuse(options, rv, "", error.text);
    }
    return gateways > 0 ? read_trust(options, &client->trust) : CONCLAVE_OK;
}

static enum conclave_code add_endpoint(const struct conclave_options *options,
                                       struct conclave_client *client, const char *text)
{
    struct client_endpoint *endpoint = &client->endpoints[client->endpoint_count++];
    const char *problem = "the endpoint is not HOST:PORT or a URL";
    enum conclave_code rv;
    client_connection_init(&endpoint->connection);
    endpoint->connection.interrupt = client->interrupt.fd;
    if (!client_endpoint_is_url(text)) {
        endpoint->transport = &client_node_transport;
        rv = client_address_parse(&endpoint->address, text);
    } else if ((endpoint->gateway = memory_allocate_zeroed(1, sizeof *endpoint->gateway)) == NULL) {
        rv = CONCLAVE_NO_MEMORY;
        problem = conclave_code_text(rv);
    } else {
        endpoint->transport = &client_gateway_transport;
        endpoint->gateway->server.trust = &client->trust;
        rv = client_http_parse(&endpoint->gateway->server, text, &problem);
    }
    const char *shown = client_endpoint_shown(text, endpoint->address.text);
    return rv == CONCLAVE_OK ? rv : refuse(options, rv, shown, problem);
}

enum conclave_code conclave_open(const struct conclave_options *options,
                                 struct conclave_client **client)
{
    ASSERT(options != NULL && client != NULL);
    *client = NULL;
    if (options->endpoint_count == 0 || options->endpoint_count > LIMIT_ENDPOINTS) {
        return refuse(options, CONCLAVE_USAGE, "", "a client has 1 to 16 endpoints");
    }
    enum conclave_code rv = auth_init();
    if (rv != CONCLAVE_OK) {
        return refuse(options, rv, "", "libsodium does not start");
    }
    struct conclave_client *opened = memory_allocate_zeroed(1, sizeof *opened);
    if (opened == NULL) {
        return refuse(options, CONCLAVE_NO_MEMORY, "", conclave_code_text(CONCLAVE_NO_MEMORY));
    }
    if (!portable_wakeup_open(&opened->interrupt)) {
        rv = refuse(options, CONCLAVE_NO_MEMORY, "", strerror(errno));
        memory_free(opened);
        return rv;
    }
    opened->given_endpoint_count = options->endpoint_count;
    opened->clock = &clock_system;
    opened->nonce_count = (uint16_t)random_next(&random_system);
    opened->timeout_ms = options->timeout_ms == 0 ? DEFAULT_TIMEOUT_MS : options->timeout_ms;
    opened->identify = options->identify;
    opened->identify_context = options->identify_context;
    buffer_init(&opened->command, LIMIT_FRAME_BYTES);
    buffer_init(&opened->ballot, LIMIT_FRAME_BYTES);
    client_connection_init(&opened->watch);
    opened->watch.interrupt = opened->interrupt.fd;
    client_page_init(&opened->follow.page);
    for (size_t i = 0; i < options->endpoint_count && rv == CONCLAVE_OK; i++) {
        rv = add_endpoint(options, opened, options->endpoints[i]);
    }
    rv = rv == CONCLAVE_OK ? open_tls(options, opened) : rv;
    if (rv != CONCLAVE_OK) {
        conclave_close(opened);
        return rv;
    }
    *client = opened;
    return CONCLAVE_OK;
}

void conclave_close(struct conclave_client *client)
{
    if (client == NULL) {
        return;
    }
    for (size_t i = 0; i < client->endpoint_count; i++) {
        client_connection_close(&client->endpoints[i].connection);
        memory_free(client->endpoints[i].gateway);
    }
    if (client->guard.close != NULL) {
        client->guard.close(client->guard.context);
    }
    client_connection_close(&client->watch);
    buffer_close(&client->command);
    buffer_close(&client->ballot);
    buffer_close(&client->follow.page.events);
    if (client->trust.key.size > 0) {
        sodium_memzero(client->trust.key.data, client->trust.key.size);
    }
    buffer_close(&client->trust.key);
    buffer_close(&client->trust.certificate);
    buffer_close(&client->trust.ca);
    tls_context_release(client->tls);
    portable_wakeup_close(&client->interrupt);
    memory_free(client);
}

const struct client_http_trust *client_gateway_trust(const struct conclave_client *client)
{
    return &client->trust;
}

void conclave_interrupt(struct conclave_client *client)
{
    ASSERT(client != NULL);
    portable_wakeup_send(&client->interrupt);
}

bool client_is_interrupted(const struct conclave_client *client)
{
    struct pollfd wanted = {.fd = client->interrupt.fd, .events = POLLIN};
    return poll(&wanted, 1, 0) > 0;
}

void client_pause(const struct conclave_client *client, uint64_t wait_ms)
{
    struct pollfd wanted = {.fd = client->interrupt.fd, .events = POLLIN};
    (void)poll(&wanted, 1, wait_ms > INT32_MAX ? INT32_MAX : (int)wait_ms);
}

void conclave_set_timeout(struct conclave_client *client, uint64_t timeout_ms)
{
    ASSERT(client != NULL);
    client->timeout_ms = timeout_ms == 0 ? DEFAULT_TIMEOUT_MS : timeout_ms;
}

const struct conclave_failure *conclave_last_failure(const struct conclave_client *client)
{
    ASSERT(client != NULL);
    return &client->failure;
}

void client_clear_failure(struct conclave_client *client)
{
    ASSERT(client != NULL);
    client->failure = (struct conclave_failure){.code = CONCLAVE_OK};
    client->has_stranger = false;
}

enum conclave_code client_fail(struct conclave_client *client, enum conclave_code code,
                               const char *endpoint, const char *message)
{
    ASSERT(code != CONCLAVE_OK && message != NULL);
    client->failure.code = code;
    snprintf(client->failure.message, sizeof client->failure.message, "%s", message);
    snprintf(client->failure.endpoint, sizeof client->failure.endpoint, "%s",
             endpoint == NULL ? "" : endpoint);
    return code;
}

/* Sets `read` to the params, or to an empty map if there are none. Fails with BAD_REQUEST if the
 * params are not a map, because the client adds `timeout_ms` to them. */
static enum conclave_code read_params(struct conclave_client *client, const void *params,
                                      size_t params_size, struct slice *read)
{
    uint32_t count;
    size_t head_bytes;
    ASSERT((params == NULL) == (params_size == 0));
    *read = params == NULL ? client_no_params : slice_of(params, params_size);
    if (!client_read_map_head(*read, &count, &head_bytes)) {
        return client_fail(client, CONCLAVE_BAD_REQUEST, NULL,
                           "the params are not a map in MessagePack");
    }
    return CONCLAVE_OK;
}

enum conclave_code conclave_query(struct conclave_client *client, const char *method,
                                  const void *params, size_t params_size,
                                  struct conclave_bytes *result)
{
    ASSERT(client != NULL && method != NULL && result != NULL);
    client_clear_failure(client);
    *result = (struct conclave_bytes){0};
    struct client_call call = {.method = method,
                               .deadline_ms = client_now_ms() + client->timeout_ms};
    struct slice packed;
    TRY(read_params(client, params, params_size, &call.params));
    TRY(client_confirm_cluster(client, call.deadline_ms));
    TRY(client_run(client, &call, &packed));
    *result = (struct conclave_bytes){packed.data, packed.size};
    return CONCLAVE_OK;
}

enum conclave_code conclave_ask(struct conclave_client *client, size_t endpoint, const char *method,
                                const void *params, size_t params_size, uint64_t timeout_ms,
                                struct conclave_bytes *result)
{
    ASSERT(client != NULL && method != NULL && result != NULL);
    ASSERT(endpoint < client->endpoint_count);
    client_clear_failure(client);
    *result = (struct conclave_bytes){0};
    struct client_endpoint *asked = &client->endpoints[endpoint];
    struct client_call call = {.method = method, .is_pinned = true};
    struct client_rpc_outcome outcome;
    TRY(read_params(client, params, params_size, &call.params));
    client_try_addresses((struct client_route){client, asked, &asked->connection}, &call,
                         timeout_ms, &outcome);
    if (outcome.code != CONCLAVE_OK) {
        return client_fail(client, outcome.code, asked->address.text, outcome.message);
    }
    *result = (struct conclave_bytes){outcome.result.data, outcome.result.size};
    return CONCLAVE_OK;
}
