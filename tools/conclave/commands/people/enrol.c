/* See enrol.h. */
#include "commands/people/enrol.h"

#include <sodium.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "common/auth/derived_key.h"
#include "common/auth/statement.h"
#include "commands/people/link.h"
#include "shell/files/input_file.h"

#define BLANK_LINES_MAX 100u
#define WHOSE_MS        (5u * 60u * 1000u)

static void wipe_line(void *owned)
{
    struct buffer *line = owned;
    if (line->capacity > 0) {
        sodium_memzero(line->data, line->capacity);
    }
    buffer_close(line);
}

int enrol_read_secret(struct cli *cli, const char *what, const char **line)
{
    struct buffer *text = scope_allocate(&cli->scope, 1, sizeof *text);
    if (scope_own(&cli->scope, text, wipe_line) == NULL) {
        return cli_no_memory(cli);
    }
    buffer_init(text, LINK_TEXT_BYTES);
    if (buffer_reserve(text, LINK_TEXT_BYTES) == NULL) { /* growing would leave copies */
        return cli_no_memory(cli);
    }
    if (isatty(STDIN_FILENO) == 1) {
        (void)fprintf(cli->output.error, "Paste %s: ", what);
    }
    for (size_t i = 0; i < BLANK_LINES_MAX && bounded_file_read_line(stdin, text) == CONCLAVE_OK;
         i++) {
        TRY(input_file_decode(cli, "standard input", text));
        buffer_append(text, "", 1);
        *line = (const char *)text->data;
        if (text->status == CONCLAVE_OK && (*line)[strspn(*line, " \t\r\n")] != '\0') {
            return 0;
        }
    }
    return cli_usage(cli, "give %s on standard input", what);
}

int enrol_read_code(struct cli *cli, struct auth_key *key)
{
    uint8_t secret[LETTERS_SECRET_BYTES];
    const char *line = "";
    TRY(enrol_read_secret(cli, "the recovery code", &line));
    const char *fault = letters_read_code(line, secret);
    if (fault == NULL) {
        auth_key_derive(key, "code", slice_of(secret, sizeof secret));
    }
    sodium_memzero(secret, sizeof secret);
    return fault == NULL ? 0 : cli_usage(cli, "this is not a recovery code: %s", fault);
}

struct answer enrol_whose(struct cli *cli, const struct auth_key *key)
{
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    uint8_t signature[AUTH_SIGNATURE_BYTES];
    struct answer missing = answer_borrow(&cli->scope, NULL);
    cli->status = session_cluster_id(cli, cluster);
    struct answer hello = cli->status == 0 ? cli_ask(cli, "hello") : missing;
    if (hello.json == NULL) {
        return missing;
    }
    struct buffer *statement = scope_buffer(&cli->scope, KEY_REQUEST_BYTES);
    if (statement == NULL) {
        cli->status = cli_no_memory(cli);
        return missing;
    }
    uint64_t clock_ms = answer_u64(hello, "clock");
    uint64_t log_ms = answer_u64(hello, "time"); /* which may be ahead of the clock */
    uint64_t not_after_ms = (clock_ms > log_ms ? clock_ms : log_ms) + WHOSE_MS;
    statement_whose(statement, cluster, not_after_ms, key->public_key);
    auth_sign(key, buffer_slice(statement), signature);
    return cli_ask(cli, "key.whose",
                   PARAMS(param_bytes("key", slice_of(key->public_key, sizeof key->public_key)),
                          param_number("not_after", not_after_ms),
                          param_bytes("signature", slice_of(signature, sizeof signature))),
                   .may_be_missing = true);
}

int enrol_prove(struct cli *cli, const char *member, const struct auth_key *key,
                struct key_request *request)
{
    uint8_t cluster[CONCLAVE_CLUSTER_ID_BYTES];
    int status = session_cluster_id(cli, cluster);
    *request = (struct key_request){.name = ""};
    (void)snprintf(request->member, sizeof request->member, "%s", member);
    return status == 0 && key_request_sign(request, key, cluster) != CONCLAVE_OK
               ? cli_no_memory(cli)
               : status;
}

struct answer enrol_submit(struct cli *cli, const char *kind, const char *author,
                           const struct auth_key *signer, const struct key_request *request,
                           const struct body *more)
{
    (void)snprintf(cli->author, sizeof cli->author, "%s", author);
    cli->key = *signer;
    cli->key_loaded = true;
    static const struct key_request none;
    const struct key_request *added = request != NULL ? request : &none;
    struct answer reply = cli_submit(
        cli, kind,
        PARAMS(
            param_bytes("by", slice_of(signer->public_key, sizeof signer->public_key)),
            param_if(request != NULL, param_bytes("key", slice_of(added->key, sizeof added->key))),
            param_if(request != NULL,
                     param_bytes("proof", slice_of(added->proof, sizeof added->proof))),
            param_if(more != NULL, param_body(more))));
    auth_key_wipe(&cli->key);
    cli->key_loaded = false;
    return reply;
}
