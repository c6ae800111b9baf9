/* See trustees_known.h. */
#include "shared/hidden/trustees_known.h"

#include <errno.h>
#include <string.h>

#include "client/library/identity.h"
#include "client/words/words.h"
#include "common/base/clock.h"
#include "common/base/sha256.h"
#include "shell/files/kept_file.h"
#include "shared/receipts/receipts.h"

#define TRUSTEES_PREFIX ".trustees."

int trustees_known_open(struct trustees_known *known, struct cli *cli)
{
    const char *why;
    *known = (struct trustees_known){.cli = cli};
    TRY(tlog_cluster(cli, known->cluster));
    known->directory = receipts_directory(&cli->scope, known->cluster, &why);
    return cli->scope.failed ? cli_no_memory(cli) : 0;
}

static const char *path_of(const struct trustees_known *known, const char *prefix, const char *name)
{
    return scope_format(&known->cli->scope, "%s/%s%s", known->directory, prefix, name);
}

/* Writes a file. A failure does not stop the vote, as with receipts. */
static void keep(const struct trustees_known *known, const char *prefix, const char *name,
                 const char *text)
{
    if (known->directory == NULL) {
        return;
    }
    const char *path = path_of(known, prefix, name);
    if (kept_directory_make(known->directory) != CONCLAVE_OK ||
        kept_file_write(path, slice_of_text(text)) != CONCLAVE_OK) {
        fprintf(known->cli->output.error, "conclave: warning: cannot write %s: %s\n", path,
                strerror(errno));
    }
}

/* --- Trustees --- */

struct search {
    const char *fingerprint;
    enum trustees_trust trust;
};

static bool compare_name(const char *name, void *context)
{
    struct search *search = context;
    size_t size = strlen(TRUSTEES_PREFIX);
    if (strncmp(name, TRUSTEES_PREFIX, size) == 0) {
        search->trust = strcmp(name + size, search->fingerprint) == 0 ? TRUSTEES_KNOWN
                                                                      : TRUSTEES_CHANGED;
    }
    return search->trust != TRUSTEES_KNOWN;
}

static enum trustees_trust find_in(const char *directory, const char *fingerprint)
{
    struct search search = {fingerprint, TRUSTEES_FIRST};
    enum conclave_code code = directory == NULL
                                  ? CONCLAVE_NOT_FOUND
                                  : kept_directory_each(directory, "", compare_name, &search);
    /* A directory that cannot be read may name other trustees. */
    return code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND ? search.trust : TRUSTEES_CHANGED;
}

enum trustees_trust trustees_known_find(const struct trustees_known *known, const char *fingerprint)
{
    const struct client_identity *cluster = client_identity(known->cli->client);
    const enum trustees_trust own = find_in(known->directory, fingerprint);
    enum trustees_trust latest = own;
    for (uint32_t i = cluster->former_count; i > 0 && latest == TRUSTEES_FIRST; i--) {
        const char *why;
        latest = find_in(receipts_directory(&known->cli->scope, cluster->former[i - 1], &why),
                         fingerprint);
    }
    /* Trustees that are known only from before a restore must still be stored under the new id. */
    return latest == TRUSTEES_CHANGED ? TRUSTEES_CHANGED : own;
}

const char *trustees_known_list(struct scope *scope, const struct terms *terms)
{
    struct answer list = words_list(scope);
    for (uint32_t i = 0; i < terms->trustee_count; i++) {
        words_add(list,
                  scope_format(scope, "%s (run by %s)",
                               words_label(scope_copy(scope, terms->trustees[i].id)),
                               words_label(scope_copy(scope, terms->trustees[i].operator_id))));
    }
    return words_and(list);
}

/* Checks that a valid receipt is for this confirmation, and that it was accepted. It compares
 * hashes, because a receipt leaves out a large command. */
static enum conclave_code check_receipt(const struct trustees_known *known, struct slice confirm,
                                        struct slice text, struct codec_error *error)
{
    struct envelope envelope;
    struct audit_receipt proven;
    uint8_t hash[SHA256_BYTES];
    TRY(envelope_decode(&envelope, confirm, error));
    sha256(envelope.bytes, hash);
    envelope_close(&envelope);
    TRY(audit_receipt_open_with(&proven, text, known->cluster, known->cli->chair_key, error));
    enum conclave_code code = CONCLAVE_OK;
    if (!slice_is_text(proven.leaf.code, "ok") ||
        !slice_equal(proven.leaf.envelope, slice_of(hash, sizeof hash))) {
        codec_error_set(error, "the receipt is not for an accepted confirmation of this key");
        code = CONCLAVE_NOT_PROVEN;
    }
    audit_receipt_close(&proven);
    return code;
}

int trustees_known_prove(const struct trustees_known *known, const struct hidden_vote *vote)
{
    struct cli *cli = known->cli;
    const msgpack_object *confirm = peek_item(&vote->key.tree.root, "confirms", 0);
    struct body *params = body_new(&cli->scope);
    struct buffer *text = scope_buffer(&cli->scope, RECEIPT_BYTES_MAX);
    struct codec_error error = {.text = ""};
    if (params == NULL || text == NULL) {
        return cli_no_memory(cli);
    }
    params_write(PARAMS(param_number("index", peek_number(confirm, "index")),
                        param_number("position", peek_number(confirm, "position"))),
                 params);
    enum conclave_code code = receipts_ask(cli, params, known->cluster,
                                           monotonic_now_ms() + cli->timeout_ms, text, &error);
    if (code == CONCLAVE_OK) {
        code = check_receipt(known, peek_bytes(confirm, "command"), buffer_slice(text), &error);
    }
    if (code != CONCLAVE_OK) {
        return cli_error(cli, code, code == CONCLAVE_NOT_PROVEN ? "" : NULL,
                         "no ballot was sent, because the node has not proven that these are the "
                         "trustees of the poll %s: %s",
                         vote->request.poll,
                         error.text[0] == '\0' ? conclave_code_text(code) : error.text);
    }
    return 0;
}

void trustees_known_add(const struct trustees_known *known, const struct hidden_vote *vote)
{
    struct scope *scope = &known->cli->scope;
    keep(known, TRUSTEES_PREFIX, vote->trustees,
         scope_format(scope, "%s\n", trustees_known_list(scope, &vote->terms)));
}

/* --- Polls --- */

static const char *text_of(struct scope *scope, struct poll_view view)
{
    return scope_format(scope, "%s, round %u\n", poll_mode_name(view.mode), view.round);
}

struct poll_view trustees_known_poll(const struct trustees_known *known, const char *poll)
{
    static const struct poll_view views[] = {
        {POLL_MODE_SEALED, 1}, {POLL_MODE_SEALED, 2}, {POLL_MODE_SECRET, 1}};
    struct poll_view view = {POLL_MODE_ORDINARY, 0};
    struct buffer text;
    buffer_init(&text, LIMIT_ID_BYTES);
    if (known->directory != NULL && envelope_id_valid(slice_of_text(poll)) &&
        kept_file_read(path_of(known, ".hidden.", poll), &text) == CONCLAVE_OK) {
        for (size_t i = 0; i < sizeof views / sizeof views[0]; i++) {
            if (slice_is_text(buffer_slice(&text), text_of(&known->cli->scope, views[i]))) {
                view = views[i];
            }
        }
    }
    buffer_close(&text);
    return view;
}

void trustees_known_add_poll(const struct trustees_known *known, const struct hidden_vote *vote)
{
    if (trustees_known_poll(known, vote->request.poll).round < vote->view.round) {
        keep(known, ".hidden.", vote->request.poll, text_of(&known->cli->scope, vote->view));
    }
}
