/* See signed.h. */
#include "services/mailer/signed.h"

#include <sodium.h>
#include <stdlib.h>
#include <string.h>

#include "client/fetch/fetch.h"
#include "common/base/bounded_file.h"
#include "common/codec/envelope.h"
#include "shared/session/own_clock.h"
#include "shell/files/kept_file.h"

#define HEAD        "conclave mail v1\n"
#define LIFETIME_MS (5u * UINT64_C(60000))
#define TIMEOUT_MS  60000u
#define VARIANT     sodium_base64_VARIANT_URLSAFE_NO_PADDING

/* The signed bytes. They have no padding, because all fields are bytes. */
struct statement {
    uint8_t head[sizeof HEAD - 1];
    uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES];
    uint8_t not_after[8];
    uint8_t nonce[16];
    uint8_t hash[AUTH_SHA256_BYTES];
    uint8_t key[AUTH_PUBLIC_KEY_BYTES];
    uint8_t rest[LIMIT_ID_BYTES + AUTH_SIGNATURE_BYTES]; /* the member's id, and the signature */
};

#define FIXED_BYTES offsetof(struct statement, rest)

static void hash_request(const char *action, struct slice body, uint8_t hash[AUTH_SHA256_BYTES])
{
    crypto_hash_sha256_state state;
    (void)crypto_hash_sha256_init(&state);
    (void)crypto_hash_sha256_update(&state, (const uint8_t *)action, strlen(action));
    (void)crypto_hash_sha256_update(&state, (const uint8_t *)"\n", 1);
    (void)crypto_hash_sha256_update(&state, body.data, body.size);
    (void)crypto_hash_sha256_final(&state, hash);
}

enum conclave_code signed_read(struct scope *scope, const char *header,
                               const uint8_t cluster_id[CONCLAVE_CLUSTER_ID_BYTES],
                               const char *action, struct slice body,
                               struct signed_request *request)
{
    struct statement statement = {.head = {0}};
    uint8_t hash[AUTH_SHA256_BYTES];
    size_t size = 0;
    if (sodium_base642bin((uint8_t *)&statement, sizeof statement, header, strlen(header), NULL,
                          &size, NULL, VARIANT) != 0 ||
        size <= FIXED_BYTES + AUTH_SIGNATURE_BYTES ||
        memcmp(statement.head, HEAD, sizeof statement.head) != 0) {
        return CONCLAVE_BAD_REQUEST;
    }
    struct slice member = slice_of(statement.rest, size - FIXED_BYTES - AUTH_SIGNATURE_BYTES);
    if (!envelope_id_valid(member)) {
        return CONCLAVE_BAD_REQUEST;
    }
    if (memcmp(statement.cluster_id, cluster_id, sizeof statement.cluster_id) != 0) {
        return CONCLAVE_WRONG_CLUSTER;
    }
    hash_request(action, body, hash);
    if (memcmp(statement.hash, hash, sizeof hash) != 0 ||
        !auth_verify(statement.key, slice_of(&statement, FIXED_BYTES + member.size),
                     statement.rest + member.size)) {
        return CONCLAVE_BAD_SIGNATURE;
    }
    *request = (struct signed_request){
        .member = scope_copy(scope, member),
        .key = scope_hex(scope, slice_of(statement.key, sizeof statement.key)),
        .nonce = scope_hex(scope, slice_of(statement.nonce, sizeof statement.nonce))};
    for (size_t i = 0; i < sizeof statement.not_after; i++) {
        request->not_after_ms = request->not_after_ms << 8 | statement.not_after[i];
    }
    return CONCLAVE_OK;
}

/* Returns the whole header, or NULL if the cluster's id is not known. */
static const char *sign(struct cli *cli, const char *action, struct slice body)
{
    struct statement statement = {.head = {0}};
    char text[sodium_base64_ENCODED_LEN(sizeof statement, VARIANT)];
    if (conclave_cluster_id(cli->client, statement.cluster_id) != CONCLAVE_OK) {
        return NULL;
    }
    uint64_t not_after_ms = own_clock_cluster_ms(cli) + LIFETIME_MS;
    for (size_t i = 0; i < sizeof statement.not_after; i++) {
        statement.not_after[i] = (uint8_t)(not_after_ms >> (56 - 8 * i));
    }
    struct slice member = slice_of_text(cli->author);
    memcpy(statement.head, slice_of_text(HEAD).data, sizeof statement.head);
    randombytes_buf(statement.nonce, sizeof statement.nonce);
    hash_request(action, body, statement.hash);
    memcpy(statement.key, cli->key.public_key, sizeof statement.key);
    memcpy(statement.rest, member.data, member.size);
    auth_sign(&cli->key, slice_of(&statement, FIXED_BYTES + member.size),
              statement.rest + member.size);
    return scope_format(&cli->scope, SIGNED_HEADER ": %s",
                        sodium_bin2base64(text, sizeof text, (const uint8_t *)&statement,
                                          FIXED_BYTES + member.size + AUTH_SIGNATURE_BYTES,
                                          VARIANT));
}

/* Sends a request with the certificates of --ca, --cert and --cert-key. --ca may be meant only for
 * the nodes or for another address, so the site may also have a certificate of a public CA. */
static const char *fetch_from_site(struct cli *cli, struct fetch_request request,
                                   struct fetch_answer *fetched)
{
    struct client_http_trust trust = *client_gateway_trust(cli->client);
    struct buffer *ca = scope_buffer(&cli->scope, BOUNDED_FILE_SETTINGS_BYTES);
    if (trust.ca.size == 0 && cli->ca != NULL && ca != NULL &&
        kept_file_read(cli->ca, ca) == CONCLAVE_OK) {
        trust.ca = *ca;
    }
    request.trust = &trust;
    const char *problem = fetch(&cli->scope, &request, fetched);
    if (!fetched->is_untrusted || trust.ca.size == 0) {
        return problem;
    }
    trust.ca.size = 0;
    return fetch(&cli->scope, &request, fetched);
}

const char *signed_send(struct cli *cli, const char *site, const char *action, const json_t *body,
                        struct answer *reply)
{
    struct scope *scope = &cli->scope;
    const char *text = scope_own(scope, json_dumps(body, JSON_COMPACT), free);
    if (text == NULL) {
        return conclave_code_text(CONCLAVE_NO_MEMORY);
    }
    const char *headers[] = {"Content-Type: application/json",
                             sign(cli, action, slice_of_text(text)), NULL};
    if (headers[1] == NULL) {
        return conclave_last_failure(cli->client)->message;
    }
    const struct fetch_request request = {
        .url = scope_format(scope, "%s/api/v1/mail/%s", site, action),
        .headers = headers,
        .body = slice_of_text(text),
        .timeout_ms = TIMEOUT_MS};
    struct fetch_answer fetched;
    const char *problem = fetch_from_site(cli, request, &fetched);
    if (problem != NULL) {
        return scope_format(scope, "%s: %s", site, problem);
    }
    json_t *json = json_loadb((const char *)fetched.body.data, fetched.body.size, 0, NULL);
    *reply = json == NULL ? answer_borrow(scope, NULL) : answer_own(scope, json);
    bool is_done = fetched.status == 200 && json_is_object(json);
    fetch_close(&fetched);
    if (is_done) {
        return NULL;
    }
    return answer_has(*reply, "detail") ? scope_safe(scope, answer_text(*reply, "detail"))
                                        : scope_format(scope, "%s is no gateway", site);
}
