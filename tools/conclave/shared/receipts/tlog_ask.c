/* Queries the transparency log and verifies the answers. See tlog_ask.h. */
#include "shared/receipts/tlog_ask.h"

#include <inttypes.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/clock.h"
#include "common/json/convert.h"
#include "shared/contexts/store.h"
#include "shared/session/target.h"
#include "shared/session/restored.h"

#define GENESIS_ENTRIES 8u /* entries read to find genesis, the first entry with commands */
#define BEHIND_WAIT_MS  50
/* The longest wait for a node to catch up. A node can lag only if reads are stale. */
#define BEHIND_MAX_MS 1000u

int tlog_named_cluster(struct cli *cli, uint8_t id[AUTH_CLUSTER_ID_BYTES], bool *named)
{
    ASSERT(cli != NULL && id != NULL && named != NULL);
    const char *text = args_text(&cli->args, "cluster");
    const char *where = text == NULL ? "CONCLAVE_CLUSTER" : "--cluster";
    text = text == NULL ? target_variable(cli, "CONCLAVE_CLUSTER") : text;
    if (text == NULL && target_names_context(cli)) {
        text = scope_hex(&cli->scope, slice_of(cli->context->cluster, AUTH_CLUSTER_ID_BYTES));
    }
    *named = text != NULL && text[0] != '\0';
    if (*named && !convert_hex_parse(text, id, AUTH_CLUSTER_ID_BYTES)) {
        return cli_usage(cli, "%s %s: a cluster id is %u hexadecimal digits", where, text,
                         2 * AUTH_CLUSTER_ID_BYTES);
    }
    return 0;
}

int tlog_cluster(struct cli *cli, uint8_t id[AUTH_CLUSTER_ID_BYTES])
{
    ASSERT(cli != NULL && id != NULL);
    uint8_t reported[AUTH_CLUSTER_ID_BYTES];
    bool named;
    TRY(tlog_named_cluster(cli, id, &named));
    TRY(session_connect(cli));
    if (conclave_cluster_id(cli->client, reported) != CONCLAVE_OK) {
        return cli_failure(cli, NULL);
    }
    if (named && memcmp(id, reported, sizeof reported) != 0) {
        return restored_refuse(cli, id, "connect to the nodes of that cluster with --endpoint");
    }
    memcpy(id, reported, sizeof reported);
    return 0;
}

/* --- Genesis --- */

/* Returns the first command in the entries, in base64url. */
static const char *first_command(struct answer page)
{
    answer_foreach (entry, page, "items") {
        if (answer_count(entry, "commands") > 0) {
            return answer_text(entry, "commands.0.command");
        }
    }
    return "";
}

/* Reads the command that founds the cluster, from the first entry with commands from `index` on. */
static int read_genesis_at(struct cli *cli, uint64_t index, struct audit_signers *signers,
                           struct buffer *command)
{
    struct codec_error error = {.text = "it is not base64url"};
    struct answer page =
        cli_ask(cli, "log.read",
                PARAMS(param_number("from", index), param_number("limit", GENESIS_ENTRIES)));
    if (page.json == NULL) {
        return cli->status;
    }
    enum conclave_code code = CONCLAVE_BAD_REQUEST;
    buffer_clear(command);
    if (convert_base64_parse(first_command(page), command)) {
        code = audit_signers_begin(signers, buffer_slice(command), cli->chair_key, &error);
    }
    return code == CONCLAVE_OK
               ? 0
               : cli_error(cli, CONCLAVE_NOT_PROVEN, "",
                           "the first command in the nodes' log is not a genesis: %s", error.text);
}

/* Finds the log entry at which the cluster was restored from a backup; 0: it was not restored. The
 * nodes' answer need not be trusted, because the genesis at that entry is checked against the
 * cluster's id. */
static int restored_at(struct cli *cli, uint64_t *index)
{
    struct answer cluster = cli_ask(cli, "cluster.get");
    if (cluster.json == NULL) {
        return cli->status;
    }
    *index = answer_u64(cluster, "restored.index");
    return 0;
}

/* Reads the genesis of the cluster `id`: the first entry, or that of the last restore. */
static int find_genesis(struct cli *cli, const uint8_t id[AUTH_CLUSTER_ID_BYTES],
                        struct audit_signers *signers, struct buffer *command)
{
    TRY(read_genesis_at(cli, 1, signers, command));
    if (memcmp(signers->nodes.cluster_id, id, AUTH_CLUSTER_ID_BYTES) == 0) {
        return 0;
    }
    uint64_t index = 0;
    TRY(restored_at(cli, &index));
    if (index > 0) {
        TRY(read_genesis_at(cli, index, signers, command));
    }
    if (memcmp(signers->nodes.cluster_id, id, AUTH_CLUSTER_ID_BYTES) != 0) {
        return cli_error(cli, CONCLAVE_NOT_PROVEN, "",
                         "the genesis in the nodes' log does not match the id of this cluster");
    }
    return 0;
}

int tlog_nodes(struct cli *cli, const uint8_t id[AUTH_CLUSTER_ID_BYTES],
               struct audit_signers *signers, struct buffer *genesis)
{
    ASSERT(cli != NULL && id != NULL && signers != NULL);
    struct buffer command;
    buffer_init(&command, LIMIT_FRAME_BYTES);
    int status = find_genesis(cli, id, signers, &command);
    if (status == 0 && genesis != NULL) {
        buffer_append(genesis, command.data, command.size);
    }
    buffer_close(&command);
    return status;
}

/* --- Checkpoints --- */

void tlog_checkpoint_init(struct tlog_checkpoint *checkpoint)
{
    ASSERT(checkpoint != NULL);
    *checkpoint = (struct tlog_checkpoint){.verdict = {.final = false}};
    buffer_init(&checkpoint->note, NOTE_BYTES_MAX);
}

void tlog_checkpoint_close(struct tlog_checkpoint *checkpoint)
{
    ASSERT(checkpoint != NULL);
    buffer_close(&checkpoint->note);
    json_decref(checkpoint->links);
    checkpoint->links = NULL;
}

/* Follows the links from the signers in genesis to the present ones. */
static enum conclave_code follow_links(struct audit_signers *signers, const json_t *links,
                                       struct codec_error *error)
{
    struct buffer link;
    enum conclave_code code = CONCLAVE_OK;
    buffer_init(&link, SIGNERS_LINK_BYTES);
    for (size_t i = 0; code == CONCLAVE_OK && i < json_array_size(links); i++) {
        buffer_clear(&link);
        if (convert_base64_parse(convert_item_text(links, i), &link)) {
            code = anchor_follow(signers, buffer_slice(&link), error);
        } else {
            codec_error_set(error, "a link to the signers is not base64url");
            code = CONCLAVE_NOT_PROVEN;
        }
    }
    buffer_close(&link);
    return code;
}

enum conclave_code tlog_checkpoint_verify(struct tlog_checkpoint *checkpoint, struct slice note,
                                          json_t *links, const struct audit_signers *genesis,
                                          struct codec_error *error)
{
    ASSERT(checkpoint != NULL && genesis != NULL && error != NULL);
    struct audit_signers signers = *genesis;
    checkpoint->set.count = 0;
    buffer_clear(&checkpoint->note);
    buffer_append(&checkpoint->note, note.data, note.size);
    if (checkpoint->note.status != CONCLAVE_OK) {
        codec_error_set(error, "the note is too large");
        return checkpoint->note.status == CONCLAVE_NO_MEMORY ? CONCLAVE_NO_MEMORY
                                                             : CONCLAVE_NOT_PROVEN;
    }
    json_t *former = checkpoint->links;
    checkpoint->links = json_array_size(links) > 0 ? json_incref(links) : NULL;
    json_decref(former);
    TRY(follow_links(&signers, links, error));
    checkpoint->set = signers.set;
    return audit_checkpoint(buffer_slice(&checkpoint->note), &signers.nodes, &checkpoint->verdict,
                            error);
}

enum conclave_code tlog_checkpoint_admit(const struct tlog_checkpoint *checkpoint,
                                         struct audit_signers anchor, struct codec_error *error)
{
    TRY(follow_links(&anchor, checkpoint->links, error));
    return anchor_reached(&anchor, &checkpoint->set, error);
}

enum conclave_code tlog_newest(struct cli *cli, const struct audit_signers *genesis,
                               struct tlog_checkpoint *checkpoint, struct codec_error *error)
{
    ASSERT(cli != NULL && genesis != NULL && checkpoint != NULL && error != NULL);
    struct scope scope = {.parent = &cli->scope};
    struct answer answer = cli_ask(cli, "record.checkpoint", .scope = &scope, .is_quiet = true);
    enum conclave_code code = cli->cluster.code;
    if (answer.json == NULL) {
        const struct conclave_failure *failure = conclave_last_failure(cli->client);
        codec_error_set(error, "%s",
                        failure->code == code ? failure->message : conclave_code_text(code));
        scope_clear(&scope);
        return code;
    }
    const json_t *note = answer_at(answer, "note").json;
    if (json_is_string(note)) {
        struct codec_error inner = {.text = "out of memory"};
        code = tlog_checkpoint_verify(checkpoint,
                                      slice_of(json_string_value(note), json_string_length(note)),
                                      answer_at(answer, "links").json, genesis, &inner);
        if (code == CONCLAVE_NOT_PROVEN && genesis->set.number > 0 && checkpoint->set.count > 0) {
            codec_error_set(error, "the endpoint's checkpoint " ANCHOR_NOT_FOLLOWED);
        } else if (code != CONCLAVE_OK) {
            codec_error_set(error, "the cluster's newest checkpoint is not valid: %.130s",
                            inner.text);
        }
    } else {
        codec_error_set(error, "the cluster has no final checkpoint yet");
        code = CONCLAVE_NOT_FINAL;
    }
    scope_clear(&scope);
    return code;
}

const char *tlog_signers(struct scope *scope, const struct checkpoint_verdict *verdict)
{
    ASSERT(verdict != NULL);
    struct builder text = builder_begin(scope);
    for (unsigned i = 0; i < verdict->cosigner_count; i++) {
        const char *between = i == 0 ? "" : i + 1 == verdict->cosigner_count ? " and " : ", ";
        builder_format(&text, "%s%" PRIu64, between, verdict->cosigners[i]);
    }
    return text.text;
}

const char *tlog_root(struct scope *scope, const struct merkle_hash *root)
{
    ASSERT(root != NULL);
    return scope_hex(scope, slice_of(root->bytes, 8));
}

/* --- Proofs --- */

static bool parse_hash(const char *hex, struct merkle_hash *hash)
{
    return convert_hex_parse(hex, hash->bytes, MERKLE_HASH_BYTES);
}

static bool parse_proof(struct answer answer, bool inclusion, struct tlog_proof *proof)
{
    struct answer hashes = answer_at(answer, "hashes");
    *proof = (struct tlog_proof){.proof = {.count = (unsigned)answer_count(hashes, "")}};
    if (!json_is_array(hashes.json) || answer_count(hashes, "") > MERKLE_PROOF_HASHES ||
        !parse_hash(answer_text(answer, "root"), &proof->root) ||
        (!inclusion && !parse_hash(answer_text(answer, "from_root"), &proof->from_root))) {
        return false;
    }
    for (unsigned i = 0; i < proof->proof.count; i++) {
        if (!parse_hash(answer_text(answer_item(hashes, i), ""), &proof->proof.hashes[i])) {
            return false;
        }
    }
    return true;
}

enum conclave_code tlog_prove(struct cli *cli, uint64_t leaf, uint64_t from, uint64_t to,
                              struct tlog_proof *proof)
{
    ASSERT(cli != NULL && proof != NULL);
    bool inclusion = leaf != UINT64_MAX;
    uint64_t give_up_ms = monotonic_now_ms() + BEHIND_MAX_MS;
    for (;;) {
        struct scope scope = {.parent = &cli->scope};
        struct answer answer =
            cli_ask(cli, "record.proof",
                    PARAMS(param_number(inclusion ? "leaf" : "from", inclusion ? leaf : from),
                           param_number("to", to)),
                    .scope = &scope, .is_quiet = true);
        enum conclave_code code = cli->cluster.code;
        if (answer.json != NULL && !parse_proof(answer, inclusion, proof)) {
            code = CONCLAVE_INTERNAL;
        }
        scope_clear(&scope);
        /* Retry after NOT_FOUND: the tree size may be from a node with a longer log than this
         * one. */
        if (code != CONCLAVE_NOT_FOUND || monotonic_now_ms() >= give_up_ms) {
            return code;
        }
        (void)poll(NULL, 0, BEHIND_WAIT_MS);
    }
}
