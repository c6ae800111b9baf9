/* Verifies receipts from files, and prints what they prove. */
#include "commands/proof/verify_receipt.h"

#include "shared/session/session.h"
#include "shared/keys/key.h"
#include "shared/receipts/anchor_file.h"
#include "shared/receipts/receipt_print.h"
#include "shared/receipts/present.h"
#include "shared/session/target.h"
#include "client/library/identity.h"

#define REACH_MS 3000u

/* The hint for an invalid receipt. */
#define NOT_PROVEN_HINT                                                                        \
    "the file was changed, or is not a receipt; if the cluster sent it like this, keep it as " \
    "evidence"

static int check_author(struct cli *cli, const char *path, const struct audit_receipt *proven,
                        const uint8_t *public_key)
{
    if (public_key == NULL || audit_receipt_signed_by(proven, public_key)) {
        return 0;
    }
    const char *text = key_public_text(&cli->scope, public_key);
    return cli_error(cli, CONCLAVE_NOT_PROVEN, "the author may have had another key at that time",
                     proven->has_command ? "%s: the command's signature does not match the key %s"
                                         : "%s: the receipt does not include the command, so the "
                                           "signature of %s cannot be checked",
                     path, text);
}

static bool is_present(const struct cli *cli, const char *why_not, const uint8_t *cluster_id)
{
    return why_not == NULL && cluster_id != NULL &&
           memcmp(cluster_id, client_identity(cli->client)->id, AUTH_CLUSTER_ID_BYTES) == 0;
}

/* Holds a receipt against the trust anchor: that of --anchor, or else the remembered one. */
static int check_anchor(struct cli *cli, const char *path, const struct audit_receipt *proven,
                        const char *why_not, struct known *anchor, bool *is_earlier)
{
    const uint8_t *cluster_id = proven->signers.nodes.cluster_id;
    struct codec_error error = {.text = "out of memory"};
    TRY(anchor_file_named(cli, NULL, anchor));
    const uint8_t *anchored = anchor->signers.nodes.cluster_id;
    if (anchor->size > 0 && memcmp(anchored, cluster_id, AUTH_CLUSTER_ID_BYTES) != 0) {
        /* If the receipt is from before a restore, the anchored log must prove it. */
        return is_present(cli, why_not, anchored) && present_is_related(cli, proven)
                   ? 0
                   : cli_error(cli, CONCLAVE_NOT_PROVEN, "a restored cluster needs a new anchor",
                               "%s: --anchor names a receipt of another cluster", path);
    }
    if (anchor->size == 0) {
        *anchor = anchor_file_kept(cli, cluster_id, known_read_remembered, NULL);
    }
    enum conclave_code code = known_admit(anchor, proven, &error);
    *is_earlier = code == CONCLAVE_NOT_FINAL;
    return code == CONCLAVE_OK || *is_earlier
               ? 0
               : cli_error(cli, code, "former signers prove nothing newer than the trust anchor",
                           "%s: %s", path, error.text);
}

/* Asks the user's cluster, if there is one. Returns why its log is not at hand, or NULL. */
static const char *reach(struct cli *cli)
{
    uint8_t id[AUTH_CLUSTER_ID_BYTES];
    cli->may_be_anonymous = true;
    if (args_given(&cli->args, "offline") ||
        (cli->context == NULL && !cli->uses_host && !target_names_endpoints(cli)) ||
        session_connect(cli) != 0) {
        return "no cluster was asked";
    }
    /* Try each endpoint only once, because a cluster that is gone must not delay the check. */
    bool answers = false;
    for (size_t i = 0; i < cli->endpoint_count && !answers; i++) {
        struct conclave_bytes hello;
        answers = conclave_ask(cli->client, i, "hello", NULL, 0, REACH_MS, &hello) == CONCLAVE_OK;
    }
    answers = answers &&
              (cli_ask(cli, "cluster.get", .is_fresh = true, .is_quiet = true).json != NULL ||
               cli->cluster.code == CONCLAVE_NOT_ACTIVE) &&
              conclave_cluster_id(cli->client, id) == CONCLAVE_OK;
    return answers ? NULL
                   : scope_format(&cli->scope, "%s", conclave_last_failure(cli->client)->message);
}

/* Holds a receipt against the present log, unless `why_not` is set or gets set. */
static int check_present(struct cli *cli, const char *path, const struct audit_receipt *proven,
                         const struct known *anchor, const char **why_not)
{
    const struct client_identity *other = cli->client == NULL ? NULL : client_stranger(cli->client);
    if (other != NULL && client_identity_continues(other, proven->signers.nodes.cluster_id) &&
        proven->leaf.index >= other->index) {
        return cli_failure(cli, NULL); /* lost in a restore that the user has not accepted yet */
    }
    if (*why_not == NULL && !present_is_related(cli, proven)) {
        *why_not = "your nodes belong to another cluster";
    }
    return *why_not == NULL ? present_prove(cli, proven, anchor, path, why_not) : 0;
}

static int verify_one(struct cli *cli, const char *path, const char *why_not,
                      const uint8_t *cluster_id, const uint8_t *public_key)
{
    struct buffer text;
    struct audit_receipt proven;
    struct codec_error error = {.text = "out of memory"};
    buffer_init(&text, RECEIPT_BYTES_MAX);
    int status = input_file_read_text(cli, path, RECEIPT_BYTES_MAX, &text);
    if (status != 0) {
        buffer_close(&text);
        return status;
    }
    enum conclave_code code = is_present(cli, why_not, cluster_id)
                                  ? present_open(cli, &proven, buffer_slice(&text), &error)
                                  : audit_receipt_open_with(&proven, buffer_slice(&text),
                                                            cluster_id, cli->chair_key, &error);
    if (code != CONCLAVE_OK) {
        status = cli_error(cli, code, code == CONCLAVE_NOT_PROVEN ? NOT_PROVEN_HINT : NULL,
                           "%s: %s", path,
                           code == CONCLAVE_NOT_PROVEN ? error.text : conclave_code_text(code));
        buffer_close(&text);
        return status;
    }
    struct known anchor;
    bool is_earlier = false;
    status = check_author(cli, path, &proven, public_key);
    status = status == 0 ? check_anchor(cli, path, &proven, why_not, &anchor, &is_earlier) : status;
    status = status == 0 ? check_present(cli, path, &proven, &anchor, &why_not) : status;
    if (status == 0 && (!cli->output.quiet || cli->output.json)) {
        const char *signed_by = public_key == NULL ? NULL
                                                   : key_public_text(&cli->scope, public_key);
        /* The first host can restore a false log, and the anchor says nothing about a new id. */
        bool is_confirmed = is_present(cli, why_not, proven.signers.nodes.cluster_id);
        const struct receipt_shown shown = {.path = path,
                                            .before_anchor = is_earlier && !is_confirmed,
                                            .not_compared = why_not,
                                            .pinned = cluster_id != NULL,
                                            .signed_by = signed_by};
        receipt_print(cli, &proven, &shown);
    }
    audit_receipt_close(&proven);
    buffer_close(&text);
    return status;
}

int verify_receipts(struct cli *cli, const uint8_t *cluster_id)
{
    ASSERT(cli != NULL && cli->args.word_count > 0);
    uint8_t public_key[AUTH_PUBLIC_KEY_BYTES];
    const char *key_text = args_text(&cli->args, "public-key");
    const char *chair_text = args_text(&cli->args, "chair-key");
    int first = key_text == NULL ? 0 : key_read_public(cli, key_text, public_key);
    if (first == 0 && chair_text != NULL) {
        first = key_read_public(cli, chair_text, cli->chair_key_bytes);
        cli->chair_key = cli->chair_key_bytes;
    }
    if (first != 0) {
        return first;
    }
    const char *why_not = reach(cli);
    for (size_t i = 0; i < cli->args.word_count; i++) {
        if (i > 0 && !cli->output.json && !cli->output.quiet) {
            output_print(&cli->output, OUTPUT_PLAIN, "\n");
        }
        int status = verify_one(cli, args_word(&cli->args, i), why_not, cluster_id,
                                key_text == NULL ? NULL : public_key);
        first = first == 0 ? status : first;
    }
    return first;
}
