/* Verifies receipts from files, and prints what they prove. */
#include "commands/proof/verify_receipt.h"

#include "shared/session/session.h"
#include "shared/keys/key.h"
#include "shared/receipts/receipt_print.h"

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

static int verify_one(struct cli *cli, const char *path, const uint8_t *cluster_id,
                      const uint8_t *public_key, const uint8_t *chair_key)
{
    struct buffer text;
    struct audit_receipt proven;
    struct codec_error error = {.text = "out of memory"};
    buffer_init(&text, RECEIPT_BYTES_MAX);
    int status = input_file_read(cli, path, RECEIPT_BYTES_MAX, &text);
    if (status != 0) {
        buffer_close(&text);
        return status;
    }
    enum conclave_code code =
        audit_receipt_open_with(&proven, buffer_slice(&text), cluster_id, chair_key, &error);
    if (code != CONCLAVE_OK) {
        status = cli_error(cli, code, code == CONCLAVE_NOT_PROVEN ? NOT_PROVEN_HINT : NULL,
                           "%s: %s", path,
                           code == CONCLAVE_NOT_PROVEN ? error.text : conclave_code_text(code));
        buffer_close(&text);
        return status;
    }
    status = check_author(cli, path, &proven, public_key);
    if (status == 0 && (!cli->output.quiet || cli->output.json)) {
        const char *signed_by = public_key == NULL ? NULL
                                                   : key_public_text(&cli->scope, public_key);
        const struct receipt_shown shown = {
            .path = path, .pinned = cluster_id != NULL, .signed_by = signed_by};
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
    uint8_t chair_key[AUTH_PUBLIC_KEY_BYTES];
    const char *key_text = args_text(&cli->args, "public-key");
    const char *chair_text = args_text(&cli->args, "chair-key");
    int first = key_text == NULL ? 0 : key_read_public(cli, key_text, public_key);
    if (first == 0 && chair_text != NULL) {
        first = key_read_public(cli, chair_text, chair_key);
    }
    if (first != 0) {
        return first;
    }
    for (size_t i = 0; i < cli->args.word_count; i++) {
        if (i > 0 && !cli->output.json && !cli->output.quiet) {
            output_print(&cli->output, OUTPUT_PLAIN, "\n");
        }
        int status = verify_one(cli, args_word(&cli->args, i), cluster_id,
                                key_text == NULL ? NULL : public_key,
                                chair_text == NULL ? cli->chair_key : chair_key);
        first = first == 0 ? status : first;
    }
    return first;
}
