/* See enrolment.h. */
#include "services/trustee/enrolment.h"

#include <inttypes.h>
#include <sodium.h>
#include <unistd.h>

#include "common/base/logger.h"
#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "shell/files/kept_file.h"
#include "shared/keys/key.h"
#include "proof/audit/value.h"

#define SUBMIT_MS 2000u

_Static_assert(LIMIT_NODES <= LIMIT_TRUSTEES, "every node has a trustee");

/* --- Writing --- */

size_t enrolment_count(const struct init *init)
{
    return init->node_count < LIMIT_TRUSTEES_LEAST ? LIMIT_TRUSTEES_LEAST : init->node_count;
}

const char *enrolment_id(struct scope *scope, const struct init *init, size_t i)
{
    uint64_t highest = 0;
    for (size_t n = 0; n < init->node_count; n++) {
        highest = init->nodes[n].id > highest ? init->nodes[n].id : highest;
    }
    return scope_format(scope, "trustee%" PRIu64,
                        i < init->node_count ? init->nodes[i].id
                                             : highest + 1 + (i - init->node_count));
}

/* Signs a command as the chair, and appends its line. A failure is noted in the scope. */
static void add_command(struct cli *cli, const struct init *init, const char *kind,
                        const struct param *fields, struct builder *lines)
{
    uint8_t nonce[ENVELOPE_NONCE_BYTES];
    uint8_t signature[ENVELOPE_SIGNATURE_BYTES];
    struct body *body = body_new(&cli->scope);
    struct buffer *envelope = scope_buffer(&cli->scope, LIMIT_COMMAND_BYTES);
    struct buffer *command = scope_buffer(&cli->scope, LIMIT_COMMAND_BYTES);
    if (cli->scope.failed) {
        return;
    }
    randombytes_buf(nonce, sizeof nonce);
    for (unsigned i = 0; i < 8; i++) { /* a nonce begins with its time */
        nonce[i] = (uint8_t)(init->created_ms >> (56u - 8u * i));
    }
    /* Log time never falls below the time of genesis, so this is never too far ahead. */
    const struct envelope head = {.cluster = slice_of(init->cluster_id, sizeof init->cluster_id),
                                  .author = slice_of_text(init->chair),
                                  .nonce = slice_of(nonce, sizeof nonce),
                                  .not_after_ms = init->created_ms + LIMIT_NOT_AFTER_AHEAD_MS,
                                  .kind = slice_of_text(kind)};
    params_write(fields, body);
    envelope_write_head(envelope, &head);
    if (body_finish(body, envelope) == CONCLAVE_OK) {
        auth_sign(&cli->key, buffer_slice(envelope), signature);
        envelope_write_command(command, buffer_slice(envelope),
                               slice_of(signature, sizeof signature));
    }
    bool made = command->size > 0 && command->status == CONCLAVE_OK;
    const char *line =
        scope_own(&cli->scope, made ? convert_base64(buffer_slice(command)) : NULL, memory_free);
    builder_format(lines, "%s\n", line == NULL ? "" : line);
}

static const char *directory_of(struct cli *cli, const struct init *init, size_t i)
{
    return scope_format(&cli->scope, "%s/%s", init->directory, enrolment_id(&cli->scope, init, i));
}

int enrolment_write(struct cli *cli, const struct init *init)
{
    ASSERT(cli->key_loaded && init->former == NULL);
    const char *endpoints[LIMIT_NODES];
    struct builder lines = builder_begin(&cli->scope);
    json_t *ids = scope_json(&cli->scope, json_array());
    int status = 0;
    for (size_t i = 0; i < init->node_count; i++) {
        endpoints[i] = init->nodes[i].client;
    }
    for (size_t i = 0; status == 0 && i < enrolment_count(init); i++) {
        uint8_t key[AUTH_PUBLIC_KEY_BYTES];
        const char *id = enrolment_id(&cli->scope, init, i);
        status = json_array_append_new(ids, json_string(id)) != 0
                     ? cli_no_memory(cli)
                     : home_make(cli, directory_of(cli, init, i), id, key);
        if (status == 0) {
            add_command(cli, init, "trustee.add",
                        PARAMS(param_text("id", id), param_bytes("key", slice_of(key, sizeof key))),
                        &lines);
        }
    }
    add_command(cli, init, "cluster.set", PARAMS(param_json("trustees", ids)), &lines);
    for (size_t i = 0; status == 0 && i < enrolment_count(init); i++) {
        const char *directory = directory_of(cli, init, i);
        const char *path = scope_format(&cli->scope, "%s/enrolment", directory);
        const struct home_target target = {
            .cluster = init->cluster_id,
            .endpoints = endpoints,
            .endpoint_count = init->node_count,
            .first = i % init->node_count,
            .ca = init->tls ? scope_format(&cli->scope, "%s/ca.pem", init->certs) : NULL};
        status = home_point(cli, directory, &target); /* fails if memory has run out */
        enum conclave_code code = status == 0 ? kept_file_write(path, slice_of_text(lines.text))
                                              : CONCLAVE_OK;
        if (code != CONCLAVE_OK) {
            status = cli_error(cli, code, "", "%s cannot be written", path);
        }
    }
    return status;
}

/* --- Submitting --- */

/* Returns whether the cluster has named trustees. The chair may have named others since `init`, and
 * a trustee that starts late must not undo that. If only members may read, a trustee that is not in
 * service cannot tell. */
static bool has_trustees(struct conclave_client *client)
{
    struct conclave_bytes bytes = {.size = 0};
    struct codec_tree list = {.zone = NULL};
    bool has = conclave_query(client, "trustee.list", NULL, 0, &bytes) == CONCLAVE_OK &&
               codec_parse(&list, slice_of(bytes.data, bytes.size)) == CONCLAVE_OK &&
               value_u64(value_get(&list.root, "need"), 0) > 0;
    codec_tree_close(&list);
    return has;
}

static enum conclave_code submit_lines(struct scope *scope, struct conclave_client *client,
                                       const char *lines)
{
    struct buffer *command = scope_buffer(scope, LIMIT_COMMAND_BYTES);
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK && *lines != '\0' && !scope->failed) {
        struct conclave_bytes reply;
        size_t size = strcspn(lines, "\n");
        buffer_clear(command);
        code = convert_base64_parse(scope_copy(scope, slice_of(lines, size)), command) &&
                       command->size > 0
                   ? conclave_submit_signed(client, command->data, command->size, &reply)
                   : CONCLAVE_CORRUPT;
        lines += size + strspn(lines + size, "\n");
    }
    return scope->failed ? CONCLAVE_NO_MEMORY : code;
}

static void say_what_to_run(struct scope *scope, const struct home *home, const char *why)
{
    const uint8_t *key = home->secrets->key.secret_key + crypto_sign_SEEDBYTES;
    LOG_WARN("the commands from `conclave init` have not added and named this trustee",
             FIELD_TEXT("why", why),
             FIELD_TEXT("add", scope_format(scope, "conclave trustee add %s --public-key %s",
                                            home->id, key_public_text(scope, key))),
             FIELD_TEXT("then", "conclave trustee name ID ID ID..."));
}

bool enrolment_submit(const struct home *home, const char *endpoint)
{
    struct scope scope = {0};
    struct conclave_client *client = NULL;
    struct conclave_failure failure;
    const char *path = scope_format(&scope, "%s/enrolment", home->directory);
    struct buffer *text = scope_buffer(&scope, BOUNDED_FILE_SETTINGS_BYTES);
    enum conclave_code code = scope.failed ? CONCLAVE_NO_MEMORY : kept_file_read(path, text);
    bool done = code == CONCLAVE_NOT_FOUND;
    if (code == CONCLAVE_OK) {
        code = home_open_client(home, endpoint, &client, &failure);
    }
    bool is_silent = false; /* the follower reports why */
    if (code == CONCLAVE_OK) {
        uint8_t cluster[AUTH_CLUSTER_ID_BYTES];
        conclave_set_timeout(client, SUBMIT_MS);
        code = conclave_cluster_id(client, cluster);
        is_silent = code != CONCLAVE_OK;
    }
    if (code == CONCLAVE_OK && !has_trustees(client)) {
        code = submit_lines(&scope, client, scope_copy(&scope, buffer_slice(text)));
    }
    bool is_temporary =
        is_silent || code == CONCLAVE_UNKNOWN_OUTCOME || code == CONCLAVE_NO_MEMORY ||
        conclave_code_exit_status(code) == conclave_code_exit_status(CONCLAVE_UNREACHABLE);
    if (code == CONCLAVE_OK) {
        (void)unlink(path); /* if it stays, the next start finds the trustees named */
    } else if (!done && !is_temporary) {
        const char *why = client == NULL ? "" : conclave_last_failure(client)->message;
        say_what_to_run(&scope, home, why[0] != '\0' ? why : conclave_code_text(code));
    }
    conclave_close(client);
    scope_clear(&scope);
    return !is_temporary;
}
