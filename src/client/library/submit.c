/* Signs commands, and sends the same signed bytes until a node answers or the timeout ends. */
#include "client/library/client.h"

#include <conclave/limits.h>
#include <sodium.h>

#include "client/library/old_cluster.h"
#include "common/auth/auth.h"
#include "common/codec/envelope.h"
#include "common/codec/reply.h"
#include "common/codec/writer.h"

#define NOT_AFTER_AHEAD_MS (3600u * 1000u)

/* Creates a nonce as docs/reference/PROTOCOL.md recommends: 8 bytes of big-endian time, then 8
 * random bytes. If log time was set back, the last 8 bytes are instead a counter of 2 bytes and the
 * epoch that `hello` reported. */
static void make_nonce(struct conclave_client *client, uint8_t nonce[CONCLAVE_NONCE_BYTES],
                       uint64_t now_ms)
{
    ASSERT(client != NULL && nonce != NULL);
    for (unsigned i = 0; i < 8; i++) {
        nonce[i] = (uint8_t)(now_ms >> (56u - 8u * i));
    }
    randombytes_buf(nonce + 8, CONCLAVE_NONCE_BYTES - 8);
    if (client->has_epoch) {
        client->nonce_count++;
        nonce[8] = (uint8_t)(client->nonce_count >> 8);
        nonce[9] = (uint8_t)client->nonce_count;
        memcpy(nonce + CONCLAVE_NONCE_BYTES - CLIENT_EPOCH_BYTES, client->epoch,
               CLIENT_EPOCH_BYTES);
    }
}

/* Signs the envelope `head` with `body`, and writes the command to client->command. */
static enum conclave_code sign_command(struct conclave_client *client, const struct envelope *head,
                                       const uint8_t *secret_key, struct slice body)
{
    struct buffer envelope;
    buffer_init(&envelope, LIMIT_COMMAND_BYTES);
    envelope_write_head(&envelope, head);
    codec_write_raw(&envelope, body);
    enum conclave_code rv = envelope.status;
    if (rv == CONCLAVE_OK) {
        struct auth_key key;
        uint8_t signature[AUTH_SIGNATURE_BYTES];
        memcpy(key.secret_key, secret_key, AUTH_SECRET_KEY_BYTES);
        memcpy(key.public_key, secret_key + AUTH_SECRET_KEY_BYTES - AUTH_PUBLIC_KEY_BYTES,
               AUTH_PUBLIC_KEY_BYTES);
        auth_sign(&key, buffer_slice(&envelope), signature);
        auth_key_wipe(&key);
        envelope_write_command(&client->command, buffer_slice(&envelope),
                               slice_of(signature, sizeof signature));
        rv = client->command.status;
    }
    buffer_close(&envelope);
    if (rv != CONCLAVE_OK) {
        client->command.size = 0;
        return client_fail(client, rv, NULL,
                           rv == CONCLAVE_TOO_LARGE ? "the command is larger than 96 KiB"
                                                    : conclave_code_text(rv));
    }
    return CONCLAVE_OK;
}

enum conclave_code client_read_reply(struct conclave_client *client, struct slice reply)
{
    struct reply_head {
        struct slice code;
    } head = {0};
    static const struct codec_field fields[] = {
        {"code", CODEC_STRING, true, offsetof(struct reply_head, code), 1, 64},
    };
    const char *endpoint = client->endpoints[client->current].address.text;
    struct codec_tree tree;
    struct codec_error error;
    enum conclave_code rv = codec_parse(&tree, reply);
    if (rv != CONCLAVE_OK) {
        return client_fail(client, CONCLAVE_UNKNOWN_OUTCOME, endpoint,
                           "the node's reply is not valid");
    }
    if (codec_decode_map(&tree.root, fields, 1, false, &head, &error) != CONCLAVE_OK) {
        rv = client_fail(client, CONCLAVE_UNKNOWN_OUTCOME, endpoint,
                         "the node's reply is not valid");
        goto done;
    }
    rv = conclave_code_from_name((const char *)head.code.data, head.code.size);
    if (rv == CONCLAVE_CODE_COUNT) {
        rv = CONCLAVE_INTERNAL;
    }
    if (rv != CONCLAVE_OK) {
        char message[REFUSAL_SENTENCE_BYTES];
        reply_sentence(&tree.root, message);
        (void)client_fail(client, rv, endpoint,
                          message[0] != '\0' ? message : conclave_code_text(rv));
    }
done:
    codec_tree_close(&tree);
    return rv;
}

static bool is_guarded(const struct conclave_client *client, struct slice command)
{
    return client->guard.check != NULL &&
           !slice_is_text(envelope_kind(command), "cluster.set-aside");
}

/* Sends a signed command until a node answers or the deadline passes. */
static enum conclave_code submit_until(struct conclave_client *client, struct slice command,
                                       uint64_t deadline_ms, struct conclave_bytes *reply)
{
    struct buffer params;
    buffer_init(&params, LIMIT_FRAME_BYTES);
    struct codec_map map = codec_map_begin(&params);
    codec_write_text(&params, "command");
    codec_write_bytes(&params, command);
    codec_map_end(map);
    enum conclave_code rv = params.status;
    if (rv != CONCLAVE_OK) {
        rv = client_fail(client, rv, NULL, conclave_code_text(rv));
        goto done;
    }
    const struct client_call call = {.method = "submit",
                                     .params = buffer_slice(&params),
                                     .command = true,
                                     .guarded = is_guarded(client, command),
                                     .deadline_ms = deadline_ms};
    struct slice packed;
    rv = client_run(client, &call, &packed);
    if (rv == CONCLAVE_OK) {
        rv = client_read_reply(client, packed);
        if (rv != CONCLAVE_UNKNOWN_OUTCOME) {
            *reply = (struct conclave_bytes){packed.data, packed.size};
        }
    }
    if (rv == CONCLAVE_EXPIRED) {
        /* Log time was probably set back, so ask for the time before the next command. */
        client->time.asked = false;
    }
done:
    buffer_close(&params);
    return rv;
}

/* Creates the envelope of a command with a new nonce, signs it, and writes the command to
 * client->command. Asks the nodes for the cluster's id and time until the deadline. */
static enum conclave_code sign_until(struct conclave_client *client, const char *author,
                                     const uint8_t *secret_key, const char *kind, struct slice body,
                                     uint8_t nonce[CONCLAVE_NONCE_BYTES], uint64_t deadline_ms)
{
    client_clear_failure(client);
    memset(nonce, 0, CONCLAVE_NONCE_BYTES);
    buffer_clear(&client->command);
    TRY(client_need_time(client, deadline_ms));
    TRY(old_cluster_check(client, deadline_ms));
    uint64_t now_ms = client_time_now(&client->time, client->clock);
    uint64_t ahead_ms = client->timeout_ms > NOT_AFTER_AHEAD_MS ? client->timeout_ms
                                                                : NOT_AFTER_AHEAD_MS;
    make_nonce(client, nonce, now_ms);
    const struct envelope head = {
        .cluster = slice_of(client->cluster.id, sizeof client->cluster.id),
        .author = slice_of_text(author),
        .nonce = slice_of(nonce, CONCLAVE_NONCE_BYTES),
        .not_after_ms = now_ms + ahead_ms,
        .kind = slice_of_text(kind)};
    return sign_command(client, &head, secret_key, body);
}

enum conclave_code conclave_sign(struct conclave_client *client, const char *author,
                                 const uint8_t secret_key[CONCLAVE_SECRET_KEY_BYTES],
                                 const char *kind, const void *body, size_t body_size,
                                 uint8_t nonce[CONCLAVE_NONCE_BYTES],
                                 struct conclave_bytes *command)
{
    ASSERT(client != NULL && author != NULL && secret_key != NULL && kind != NULL);
    ASSERT(body != NULL && body_size > 0 && nonce != NULL && command != NULL);
    enum conclave_code rv = sign_until(client, author, secret_key, kind, slice_of(body, body_size),
                                       nonce, client_now_ms() + client->timeout_ms);
    *command = conclave_last_command(client);
    return rv;
}

enum conclave_code conclave_submit(struct conclave_client *client, const char *author,
                                   const uint8_t secret_key[CONCLAVE_SECRET_KEY_BYTES],
                                   const char *kind, const void *body, size_t body_size,
                                   uint8_t nonce[CONCLAVE_NONCE_BYTES],
                                   struct conclave_bytes *reply)
{
    ASSERT(client != NULL && author != NULL && secret_key != NULL && kind != NULL);
    ASSERT(body != NULL && body_size > 0 && nonce != NULL && reply != NULL);
    *reply = (struct conclave_bytes){0};
    uint64_t deadline_ms = client_now_ms() + client->timeout_ms;
    TRY(sign_until(client, author, secret_key, kind, slice_of(body, body_size), nonce,
                   deadline_ms));
    return submit_until(client, buffer_slice(&client->command), deadline_ms, reply);
}

enum conclave_code conclave_submit_signed(struct conclave_client *client, const void *command,
                                          size_t command_size, struct conclave_bytes *reply)
{
    ASSERT(client != NULL && command != NULL && command_size > 0 && reply != NULL);
    client_clear_failure(client);
    *reply = (struct conclave_bytes){0};
    return submit_until(client, slice_of(command, command_size),
                        client_now_ms() + client->timeout_ms, reply);
}

struct conclave_bytes conclave_last_command(const struct conclave_client *client)
{
    ASSERT(client != NULL);
    return (struct conclave_bytes){client->command.data, client->command.size};
}
