/* Verifies a receipt or a checkpoint, given only the cluster's id. docs/reference/RECORD.md,
 * "Receipts", is the contract; proof/tlog/receipt.h has the calculations. This code uses neither
 * files nor the network. */
#ifndef AUDIT_RECEIPT_H
#define AUDIT_RECEIPT_H

#include "common/auth/signers.h"
#include "common/codec/envelope.h"
#include "proof/tlog/receipt.h"

/* Reads the nodes and the cluster id from a genesis command. Errors: BAD_REQUEST, TOO_LARGE,
 * BAD_VERSION or BAD_SIGNATURE, with `error` set; NO_MEMORY. */
enum conclave_code audit_genesis(struct slice command, struct checkpoint_nodes *nodes,
                                 struct codec_error *error) MUST_USE;

/* The signer set whose checkpoints are valid. It starts with the nodes of genesis, and changes by
 * links (common/auth/signers.h). The struct may be copied. */
struct audit_signers {
    struct checkpoint_nodes nodes;     /* current signers */
    struct signer_set set;             /* the same nodes, with the number of the set */
    char by_chair[LIMIT_ID_BYTES + 1]; /* the last chair who signed a change of the set; "": none */
    char first_chair[LIMIT_ID_BYTES + 1];
    /* The keys of the chairs who are trusted to change the set: the first chair, whose key the
     * cluster id proves, and optionally one that the user names. */
    struct signers_chair chairs[2];
    unsigned chair_count;
};

/* Starts with the nodes of genesis. `chair_key` is the key of another trusted chair, or NULL.
 * Errors are those of audit_genesis. */
enum conclave_code audit_signers_begin(struct audit_signers *signers, struct slice genesis,
                                       const uint8_t *chair_key, struct codec_error *error)
    MUST_USE;

/* Applies a link. Errors: NOT_PROVEN with `error` set; NO_MEMORY. */
enum conclave_code audit_signers_follow(struct audit_signers *signers, struct slice link,
                                        struct codec_error *error) MUST_USE;

/* Copies the nodes of `signers->set` to `signers->nodes`. */
void audit_signers_list_nodes(struct audit_signers *signers);

/* Checks that the note is a final checkpoint of these nodes. `verdict->checkpoint` points into the
 * note. Errors: NOT_PROVEN with `error` set; NO_MEMORY. */
enum conclave_code audit_checkpoint(struct slice note, const struct checkpoint_nodes *nodes,
                                    struct checkpoint_verdict *verdict, struct codec_error *error)
    MUST_USE;

/* The contents of a verified receipt. Slices point into its text, or into memory that the struct
 * owns. */
struct audit_receipt {
    struct receipt receipt;
    struct audit_signers signers;
    struct checkpoint_verdict verdict;
    struct leaf leaf;
    bool has_command; /* the receipt has the command, decoded in `envelope` */
    struct envelope envelope;
};

/* Verifies everything that needs no server: the form, genesis, signatures and inclusion, and that
 * command and reply belong to the leaf. `cluster_id` (16 bytes) is the expected cluster, or NULL to
 * accept the one in genesis. `chair_key` is as in audit_signers_begin. Errors: NOT_PROVEN with
 * `error` set; NO_MEMORY. After success, free the struct with audit_receipt_close; `text` must
 * outlive the struct. */
enum conclave_code audit_receipt_open_with(struct audit_receipt *proven, struct slice text,
                                           const uint8_t *cluster_id, const uint8_t *chair_key,
                                           struct codec_error *error) MUST_USE;
void audit_receipt_close(struct audit_receipt *proven);

/* Returns true if the command is signed with this key. Returns false also if the receipt does not
 * have the command. */
bool audit_receipt_signed_by(const struct audit_receipt *proven,
                             const uint8_t public_key[NOTE_PUBLIC_KEY_BYTES]) MUST_USE;

#endif
