/* See present.h. */
#include "shared/receipts/present.h"

#include <poll.h>
#include <string.h>

#include "client/library/identity.h"
#include "common/base/clock.h"
#include "shared/receipts/receipts.h"

/* A node learns of a final checkpoint a moment after the one that made the receipt. */
#define BEHIND_TRIES 15u
#define BEHIND_MS    200

bool present_is_related(const struct cli *cli, const struct audit_receipt *proven)
{
    const struct client_identity *now = client_identity(cli->client);
    struct genesis then;
    struct codec_error error;
    if (memcmp(proven->signers.nodes.cluster_id, now->id, sizeof now->id) == 0) {
        return true;
    }
    return genesis_decode(&then, proven->receipt.genesis, &error) == CONCLAVE_OK &&
           memcmp(then.former.count > 0 ? then.former.clusters[0] : then.cluster_id,
                  client_identity_origin(now), sizeof now->id) == 0;
}

enum conclave_code present_open(const struct cli *cli, struct audit_receipt *proven,
                                struct slice text, struct codec_error *error)
{
    const struct client_identity *now = client_identity(cli->client);
    if (now->former_count > 0) {
        TRY(audit_receipt_open_with(proven, text, NULL, cli->chair_key, error));
        if (present_is_related(cli, proven)) {
            return CONCLAVE_OK;
        }
        audit_receipt_close(proven);
    }
    return audit_receipt_open_with(proven, text, now->id, cli->chair_key, error);
}

enum conclave_code present_lacks(struct cli *cli, const struct audit_receipt *proven, bool *lacks)
{
    struct scope scope = {.parent = &cli->scope};
    struct answer page =
        cli_ask(cli, "record.leaves",
                PARAMS(param_number("from", proven->receipt.number), param_number("limit", 1)),
                .scope = &scope, .is_fresh = true, .is_quiet = true);
    enum conclave_code code = cli->cluster.code;
    *lacks = code == CONCLAVE_NOT_FOUND ||
             (code == CONCLAVE_OK &&
              !answer_is(page, "items.0", scope_hex(&scope, proven->receipt.leaf)));
    scope_clear(&scope);
    return code == CONCLAVE_NOT_FOUND || code == CONCLAVE_ARCHIVED ? CONCLAVE_OK : code;
}

static int check_inclusion(struct cli *cli, const struct audit_receipt *proven,
                           const struct known *anchor, struct tlog_checkpoint *newest, bool *lacks)
{
    const struct checkpoint *now = &newest->verdict.checkpoint;
    uint64_t number = proven->receipt.number;
    const uint8_t *id = client_identity(cli->client)->id;
    struct audit_signers signers =
        anchor != NULL && memcmp(anchor->signers.nodes.cluster_id, id, AUTH_CLUSTER_ID_BYTES) == 0
            ? anchor->signers
            : anchor_file_kept(cli, id, known_read_remembered, NULL).signers;
    struct codec_error error = {.text = "out of memory"};
    if (signers.set.count == 0) {
        TRY(tlog_nodes(cli, id, &signers, NULL));
    }
    for (unsigned i = 0; i < BEHIND_TRIES && now->size <= number; i++) {
        (void)poll(NULL, 0, i == 0 ? 0 : BEHIND_MS);
        enum conclave_code code = tlog_newest(cli, &signers, newest, &error);
        if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FINAL) {
            return cli_error(cli, code, NULL, "%s", error.text);
        }
    }
    struct tlog_proof proof;
    struct merkle_hash hash;
    enum conclave_code code = now->size <= number ? CONCLAVE_NOT_FINAL
                                                  : tlog_prove(cli, number, 0, now->size, &proof);
    if (code != CONCLAVE_OK) {
        return cli_query_failure(cli, code);
    }
    merkle_hash_leaf(proven->receipt.leaf, &hash);
    *lacks = !merkle_verify_inclusion(&hash, number, now->size, &proof.proof, &now->root);
    return 0;
}

/* Returns whether the cluster proves the same leaf with a new receipt. Suspended and former members
 * cannot read the log, but they get the receipts of their own commands. */
static bool is_proven_again(struct cli *cli, const struct audit_receipt *proven)
{
    struct body *place = body_new(&cli->scope);
    struct buffer *text = scope_buffer(&cli->scope, LIMIT_FRAME_BYTES);
    if (place == nullptr || text == nullptr) {
        return false;
    }
    body_u64(place, "index", proven->leaf.index);
    body_u64(place, "position", proven->leaf.position);
    const uint8_t *id = client_identity(cli->client)->id;
    struct codec_error error;
    struct audit_receipt again;
    if (receipts_ask(cli, place, id, monotonic_now_ms() + cli->timeout_ms, text, &error) !=
            CONCLAVE_OK ||
        audit_receipt_open_with(&again, buffer_slice(text), id, cli->chair_key, &error) !=
            CONCLAVE_OK) {
        return false;
    }
    const bool is_same = slice_equal(again.receipt.leaf, proven->receipt.leaf);
    audit_receipt_close(&again);
    return is_same;
}

int present_prove(struct cli *cli, const struct audit_receipt *proven, const struct known *anchor,
                  const char *name, const char **why_not)
{
    bool lacks;
    enum conclave_code code = present_lacks(cli, proven, &lacks);
    if (code == CONCLAVE_NOT_ACTIVE && is_proven_again(cli, proven)) {
        return 0;
    }
    if (code == CONCLAVE_NOT_ACTIVE && why_not != nullptr) {
        *why_not = "you cannot read the log, and the cluster gives you no new receipt for it";
        return 0;
    }
    if (code != CONCLAVE_OK) {
        return cli_query_failure(cli, code);
    }
    struct tlog_checkpoint newest;
    tlog_checkpoint_init(&newest);
    int status = lacks ? 0 : check_inclusion(cli, proven, anchor, &newest, &lacks);
    tlog_checkpoint_close(&newest);
    if (status != 0 || !lacks) {
        return status;
    }
    const struct client_identity *now = client_identity(cli->client);
    const uint8_t *then = proven->signers.nodes.cluster_id;
    char why[CLIENT_IDENTITY_TEXT_BYTES] = "the cluster has lost or changed its history";
    if (memcmp(then, now->id, sizeof now->id) != 0) {
        client_identity_explain(now, then, why);
    }
    return cli_error(cli, CONCLAVE_NOT_PROVEN,
                     "keep the receipt, and cast a lost ballot again. `conclave verify --offline` "
                     "shows what was signed",
                     "the command in %s is missing from the present log: %s", name, why);
}
