/* Receipts: C2SP tlog-proof files. The `extra` line is the base64 of a MessagePack array:
 *
 *   [1, leaf: bin, genesis: bin, command: bin or nil, reply: bin or nil]
 *   [2, leaf, genesis, command, reply, [link: bin, ...]]
 *
 * It has everything that a verifier with only the cluster's id needs. Each part can be verified:
 * the leaf by the inclusion proof, the genesis command by the cluster id, which is its hash, and
 * the command and the reply by the digests in the leaf. The links are the chain of signer sets from
 * the genesis command to the set that signed the checkpoint, and are verified by their signatures
 * (common/auth/signers.h). docs/reference/RECORD.md, "Receipts", is the contract.
 */
#ifndef TLOG_RECEIPT_H
#define TLOG_RECEIPT_H

#include "proof/tlog/checkpoint.h"
#include "proof/tlog/leaf.h"

#define RECEIPT_BYTES_MAX (1024u * 1024u)

/* Receipts omit larger commands. The leaf has their digest and signature. */
#define RECEIPT_COMMAND_BYTES_MAX 8192u

struct receipt {
    uint64_t number;      /* the leaf's position in the tree, from 0 */
    struct slice leaf;    /* encoded leaf */
    struct slice genesis; /* the genesis command */
    struct slice command; /* empty: omitted */
    struct slice reply;   /* empty: omitted */
    /* The number of links between signer sets. 0: the set in the genesis command signed the
     * checkpoint, and the receipt is written in format version 1. */
    uint32_t link_count;
    /* In a decoded receipt, an array of link_count binary values; otherwise NULL. */
    const msgpack_object *link_items;
    /* Used if link_items is NULL: the packed binary values, one after the other. */
    struct slice links;
    struct merkle_proof proof;
    struct slice checkpoint; /* the signed note, verbatim */

    struct buffer extra; /* in a decoded receipt, owns the bytes of the fields above */
    struct codec_tree tree;
};

/* Appends the receipt as a file's text. A failure sets the buffer's status. */
void receipt_write(struct buffer *buffer, const struct receipt *receipt);

/* Decodes a receipt. After success, receipt_close frees it, and `text` must outlive it. Errors:
 * BAD_REQUEST, BAD_VERSION or TOO_LARGE, with `error` set; NO_MEMORY. */
enum conclave_code receipt_decode(struct receipt *receipt, struct slice text,
                                  struct codec_error *error) MUST_USE;
void receipt_close(struct receipt *receipt);

/* Verifies a receipt: the checkpoint is signed and final, the leaf is included, and the command and
 * the reply belong to the leaf. The caller must already have determined `nodes` from the genesis
 * command and the links. On success sets `verdict` and `leaf`, which the caller frees by
 * leaf_close. Errors: BAD_SIGNATURE, BAD_REQUEST or NOT_FINAL, with `error` set; NO_MEMORY. */
enum conclave_code receipt_verify(const struct receipt *receipt,
                                  const struct checkpoint_nodes *nodes,
                                  struct checkpoint_verdict *verdict, struct leaf *leaf,
                                  struct codec_error *error) MUST_USE;

#endif
