/* See reach.h. */
#include "commands/host/reach.h"

#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "client/library/fetch_ca.h"
#include "common/auth/node_author.h"
#include "common/base/clock.h"
#include "common/base/portable.h"
#include "common/json/convert.h"
#include "common/net/endpoint.h"
#include "shell/frame/endpoint_kind.h"
#include "shared/session/session.h"

#define TIMEOUT_MS   (5u * 60u * 1000u) /* long enough for a first host that is still starting */
#define HANDSHAKE_MS 5000u
#define PROBE_MS     1000u
#define PROBES_MS    2000u /* after this time, no further node is probed */
#define PAUSE_MS     500

/* --- Waiting --- */

uint64_t host_deadline(struct cli *cli)
{
    if (!args_given(&cli->args, "timeout")) {
        cli->timeout_ms = TIMEOUT_MS;
    }
    return monotonic_now_ms() + cli->timeout_ms;
}

bool host_wait(struct cli *cli, uint64_t deadline_ms, const char *reason, bool *said)
{
    if (monotonic_now_ms() >= deadline_ms) {
        return false;
    }
    if (reason != NULL && !*said && !cli->output.json && !cli->output.quiet) {
        (void)fprintf(cli->output.error, "conclave: waiting up to %s: %s\n",
                      scope_duration(&cli->scope, cli->timeout_ms),
                      scope_safe(&cli->scope, reason));
        *said = true;
    }
    (void)poll(NULL, 0, PAUSE_MS);
    return true;
}

/* --- The CA --- */

static void close_file(void *file)
{
    (void)fclose(file);
}

/* The client reads its CA from a file. That file is in memory, because the host's directories may
 * depend on the cluster's name, which is not known yet. */
static int trust(struct cli *cli, struct slice pem)
{
    int descriptor = portable_open_anonymous();
    FILE *file = descriptor < 0 ? NULL : fdopen(descriptor, "w");
    if (file == NULL || scope_own(&cli->scope, file, close_file) == NULL ||
        fwrite(pem.data, 1, pem.size, file) != pem.size || fflush(file) != 0) {
        return cli_error(cli, CONCLAVE_IO, "", "the CA's certificate cannot be kept: %s",
                         strerror(errno));
    }
    cli->ca = scope_format(&cli->scope, "/proc/self/fd/%d", descriptor);
    return 0;
}

int host_fetch_ca(struct cli *cli, const struct token *token, uint64_t deadline_ms)
{
    struct buffer *pem = scope_buffer(&cli->scope, BOUNDED_FILE_SETTINGS_BYTES);
    uint64_t handshake_ms = cli->timeout_ms < HANDSHAKE_MS ? cli->timeout_ms : HANDSHAKE_MS;
    struct builder reasons = builder_begin(&cli->scope);
    enum conclave_code worst = CONCLAVE_UNREACHABLE;
    bool said = false;
    if (pem == NULL) {
        return cli_no_memory(cli);
    }
    if (endpoint_kind_has_gateway(cli)) {
        return endpoint_kind_refuse_gateway(cli, "a host joins the nodes themselves");
    }
    do {
        builder_cut(&reasons, 0);
        worst = CONCLAVE_OK;
        for (size_t i = 0; i < cli->endpoint_count; i++) {
            char why[CLIENT_WHY_BYTES];
            buffer_clear(pem);
            enum conclave_code code =
                client_fetch_ca(cli->endpoints[i], token->ca_hash, handshake_ms, pem, why);
            if (code == CONCLAVE_OK) {
                return trust(cli, buffer_slice(pem));
            }
            builder_format(&reasons, "%s%s: %s", i == 0 ? "" : "; ", cli->endpoints[i], why);
            worst = worst == CONCLAVE_UNREACHABLE ? worst : code;
        }
    } while (worst == CONCLAVE_UNREACHABLE && host_wait(cli, deadline_ms, reasons.text, &said));
    return cli_error(cli, worst,
                     worst == CONCLAVE_UNREACHABLE
                         ? "check that a node runs and that firewalls let this machine reach it, "
                           "or name another address with --endpoint HOST:PORT"
                         : "use a token of the cluster at this address, or name a node of the "
                           "token's cluster with --endpoint HOST:PORT",
                     "no node of the token's cluster answers: %s", reasons.text);
}

/* --- Sessions --- */

int host_connect(struct cli *cli, const char *author, const struct auth_key *key)
{
    conclave_close(cli->client);
    cli->client = NULL;
    cli->key_path[0] = '\0';
    cli->key_loaded = key != NULL;
    if (key != NULL) {
        (void)snprintf(cli->author, sizeof cli->author, "%s", author);
        cli->key = *key;
    }
    return session_connect(cli);
}

enum conclave_code host_submit(struct cli *cli, const struct auth_key *signer, const char *kind,
                               const struct param *fields, struct answer *reply)
{
    uint8_t nonce[CONCLAVE_NONCE_BYTES];
    struct conclave_bytes bytes = {.size = 0};
    struct body *body = body_new(&cli->scope);
    struct buffer *packed = scope_buffer(&cli->scope, LIMIT_COMMAND_BYTES);
    *reply = answer_borrow(&cli->scope, NULL);
    if (cli->scope.failed) {
        return CONCLAVE_NO_MEMORY;
    }
    body_bytes(body, "by", slice_of(signer->public_key, sizeof signer->public_key));
    params_write(fields, body);
    enum conclave_code code = body_finish(body, packed);
    if (code == CONCLAVE_OK) {
        code = conclave_submit(cli->client, NODE_AUTHOR, signer->secret_key, kind, packed->data,
                               packed->size, nonce, &bytes);
    }
    if (bytes.size > 0) {
        *reply = answer_own(&cli->scope, convert_packed_to_json(slice_of(bytes.data, bytes.size)));
    }
    return code;
}

static enum conclave_code probe_node(const struct cli *cli, size_t i, struct conclave_key *key)
{
    struct conclave_client *client = NULL;
    const struct conclave_options options = {.endpoints = &cli->endpoints[i],
                                             .endpoint_count = 1,
                                             .timeout_ms = PROBE_MS,
                                             .ca_file = cli->ca,
                                             .identify = conclave_identify_key,
                                             .identify_context = key};
    enum conclave_code code = conclave_open(&options, &client);
    code = code == CONCLAVE_OK ? conclave_prove(client) : code;
    conclave_close(client);
    return code;
}

/* Each node gets its own client, because conclave_prove reports only the last node's failure. */
enum conclave_code host_probe(struct cli *cli, const char *path, const char *author)
{
    struct conclave_key key;
    uint64_t deadline_ms = monotonic_now_ms() + PROBES_MS;
    TRY(conclave_read_key(path, NULL, &key, NULL));
    if (author != NULL) {
        (void)snprintf(key.member, sizeof key.member, "%s", author);
    }
    enum conclave_code code = CONCLAVE_OK;
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        code = probe_node(cli, i, &key);
        if (code == CONCLAVE_OK || code == CONCLAVE_KEY_REVOKED || code == CONCLAVE_BAD_SIGNATURE ||
            monotonic_now_ms() >= deadline_ms) {
            break;
        }
    }
    conclave_wipe_key(&key);
    return code;
}

struct answer host_ask_cluster(struct cli *cli, const struct host *host, uint64_t timeout_ms)
{
    struct conclave_key key;
    struct conclave_client *client = NULL;
    struct conclave_bytes bytes;
    struct answer answer = answer_borrow(&cli->scope, NULL);
    const char *path = host_path(cli, host->places.web, "reader.key");
    bool has_key = conclave_read_key(path, NULL, &key, NULL) == CONCLAVE_OK;
    host_find_others(cli, host, NULL);
    host_use_own_node(cli, host);
    /* The host's own node comes first, because it cannot be silent. */
    const char *endpoints[LIMIT_ENDPOINTS];
    for (size_t i = 0; i < cli->endpoint_count; i++) {
        endpoints[i] = cli->endpoints[cli->endpoint_count - 1 - i];
    }
    const struct conclave_options options = {.endpoints = endpoints,
                                             .endpoint_count = cli->endpoint_count,
                                             .timeout_ms = timeout_ms,
                                             .ca_file = cli->ca,
                                             .identify = has_key ? conclave_identify_key : NULL,
                                             .identify_context = &key};
    if (conclave_open(&options, &client) == CONCLAVE_OK &&
        conclave_query(client, "cluster.get", NULL, 0, &bytes) == CONCLAVE_OK) {
        answer = answer_own(&cli->scope, convert_packed_to_json(slice_of(bytes.data, bytes.size)));
    }
    conclave_close(client);
    conclave_wipe_key(&key);
    return answer;
}
