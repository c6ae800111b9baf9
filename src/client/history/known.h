/* The checkpoints that a client knows, and their files in the directory of a cluster:
 *
 *   .checkpoint                                  the trust anchor: the remembered checkpoint
 *   <poll>.<member>.<index>-<...>.tlog-proof     receipts, which the command line writes
 *   fork-<size>-<root>.txt                       evidence that this checkpoint was contradicted
 */
#ifndef HISTORY_KNOWN_H
#define HISTORY_KNOWN_H

#include "client/answer/scope.h"
#include "proof/audit/anchor.h"

#define KNOWN_RECEIPT_SUFFIX ".tlog-proof"

/* A verified final checkpoint. */
struct known {
    uint64_t size; /* the number of leaves in the tree; 0: there is no checkpoint */
    struct merkle_hash root;
    struct buffer receipt;        /* the receipt that contains and proves the checkpoint */
    struct audit_signers signers; /* of the checkpoint, as a trust anchor */
    bool is_ignored; /* there is no checkpoint, because the receipt was by former signers */
    bool lacks_key;  /* likewise, because it rests on a chair whose key was not named */
};

/* A cluster, and the directory of its files. */
struct known_cluster {
    uint8_t id[AUTH_CLUSTER_ID_BYTES];
    const uint8_t *chair_key;   /* as for audit_receipt_open_with */
    const char *directory;      /* "": there are no files */
    struct scope *scope;        /* owns the paths of the files */
    const struct known *anchor; /* receipts count only if they follow from it; may be NULL */
};

void known_init(struct known *known);
void known_close(struct known *known);

/* Copies a checkpoint. If memory runs out, `to` is left without a checkpoint. */
void known_copy(struct known *to, const struct known *from);

/* Checks that the signers of a verified receipt are those of `anchor`, or their successors. Passes
 * if `anchor` has no checkpoint. Errors, with `error` set:
 *
 *   NOT_FINAL    earlier signers have signed a smaller tree. Only the log shows whether it is true
 *   NOT_PROVEN   the receipt contradicts the anchor, or rests on a chair whose key was not named
 *   NO_MEMORY */
enum conclave_code known_admit(const struct known *anchor, const struct audit_receipt *proven,
                               struct codec_error *error) MUST_USE;

/* Verifies a receipt. Sets `known` to its checkpoint, or to none if it is not valid. */
void known_verify(struct known *known, const struct known_cluster *cluster, struct slice receipt);

/* Read the remembered checkpoint, or that of the receipt with the highest log index. A file that is
 * missing or not valid proves nothing, and `known` has no checkpoint then. */
void known_read_remembered(struct known *known, const struct known_cluster *cluster);
void known_read_newest_receipt(struct known *known, const struct known_cluster *cluster);

/* Returns the log index in the name of a receipt's file, or 0 for another name. */
uint64_t known_index_in_name(const char *name);

/* Stores the remembered checkpoint. Returns false on failure, with errno set. */
bool known_remember(const struct known *known, const struct known_cluster *cluster) MUST_USE;

/* Stores the evidence that `now` contradicts `before`, unless an evidence file for `before` exists
 * already. `now` may have no checkpoint. Returns the path of the file, or NULL with errno set. */
const char *known_keep_evidence(const struct known *before, const struct known *now,
                                const struct known_cluster *cluster, const char *sentence) MUST_USE;

#endif
