/* See init_trustees.h. */
#include "commands/cluster/init_trustees.h"

#include <inttypes.h>
#include <sodium.h>

#include "common/base/memory.h"
#include "common/codec/envelope.h"
#include "common/json/convert.h"
#include "services/trustee/home.h"
#include "shared/session/session.h"
#include "shell/files/kept_file.h"

static_assert(LIMIT_NODES <= LIMIT_TRUSTEES, "every node has a trustee");

size_t init_trustees_count(const struct init *init)
{
    return init->node_count < LIMIT_TRUSTEES_LEAST ? LIMIT_TRUSTEES_LEAST : init->node_count;
}

const char *init_trustees_id(struct scope *scope, const struct init *init, size_t i)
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
    return scope_format(&cli->scope, "%s/%s", init->directory,
                        init_trustees_id(&cli->scope, init, i));
}

int init_trustees_write(struct cli *cli, const struct init *init)
{
    ASSERT(cli->key_loaded && init->former == NULL);
    const char *endpoints[LIMIT_NODES];
    struct builder lines = builder_begin(&cli->scope);
    json_t *ids = scope_json(&cli->scope, json_array());
    for (size_t i = 0; i < init->node_count; i++) {
        endpoints[i] = init->nodes[i].client;
    }
    for (size_t i = 0; i < init_trustees_count(init); i++) {
        uint8_t key[AUTH_PUBLIC_KEY_BYTES];
        const char *id = init_trustees_id(&cli->scope, init, i);
        if (json_array_append_new(ids, json_string(id)) != 0) {
            return cli_no_memory(cli);
        }
        TRY(home_make(cli, directory_of(cli, init, i), id, key));
        add_command(cli, init, "trustee.add",
                    PARAMS(param_text("id", id), param_bytes("key", slice_of(key, sizeof key))),
                    &lines);
    }
    add_command(cli, init, "cluster.set",
                PARAMS(param_json("trustees", ids), param_flag("if_no_trustees", true)), &lines);
    for (size_t i = 0; i < init_trustees_count(init); i++) {
        const char *directory = directory_of(cli, init, i);
        const char *path = scope_format(&cli->scope, "%s/enrolment", directory);
        const struct home_target target = {
            .cluster = init->cluster_id,
            .endpoints = endpoints,
            .endpoint_count = init->node_count,
            .first = i % init->node_count,
            .ca = init->tls ? scope_format(&cli->scope, "%s/ca.pem", init->certs) : NULL};
        TRY(home_point(cli, directory, &target)); /* fails if memory has run out */
        enum conclave_code code = kept_file_write(path, slice_of_text(lines.text));
        if (code != CONCLAVE_OK) {
            return cli_error(cli, code, "", "%s cannot be written", path);
        }
    }
    return 0;
}
