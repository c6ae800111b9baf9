/* See anchor_file.h. */
#include "shared/receipts/anchor_file.h"

#include "shared/receipts/receipts.h"
#include "shared/session/session.h"

int anchor_file_named(struct cli *cli, const uint8_t *cluster_id, struct known *anchor)
{
    const char *path = args_text(&cli->args, "anchor");
    struct buffer *text = scope_buffer(&cli->scope, RECEIPT_BYTES_MAX);
    struct codec_error error = {.text = "out of memory"};
    struct audit_receipt proven;
    known_init(anchor);
    if (path == NULL) {
        return 0;
    }
    TRY(text == NULL ? cli_no_memory(cli)
                     : input_file_read_text(cli, path, RECEIPT_BYTES_MAX, text));
    enum conclave_code code =
        audit_receipt_open_with(&proven, buffer_slice(text), cluster_id, cli->chair_key, &error);
    if (code != CONCLAVE_OK) {
        return cli_error(
            cli, code,
            "`conclave receipt --index 2 --out FILE` saves an anchor. A restored cluster "
            "needs a new one",
            "--anchor %s: %s", path, error.text);
    }
    anchor->size = proven.verdict.checkpoint.size;
    anchor->root = proven.verdict.checkpoint.root;
    anchor->signers =
        anchor_of(proven.signers.nodes.cluster_id, &proven.signers.set, cli->chair_key);
    audit_receipt_close(&proven);
    return 0;
}

struct known anchor_file_kept(const struct cli *cli,
                              const uint8_t cluster_id[AUTH_CLUSTER_ID_BYTES],
                              void (*read)(struct known *, const struct known_cluster *),
                              const struct known *anchor)
{
    struct scope scope = {0};
    const char *why;
    const char *directory = receipts_directory(&scope, cluster_id, &why);
    struct known_cluster cluster = {.chair_key = cli->chair_key,
                                    .directory = directory == NULL ? "" : directory,
                                    .scope = &scope,
                                    .anchor = anchor};
    struct known known;
    memcpy(cluster.id, cluster_id, sizeof cluster.id);
    known_init(&known);
    read(&known, &cluster);
    known_close(&known);
    scope_clear(&scope);
    return known;
}
