/* Stores the state of a witness in its own directory:
 *
 *   genesis        the genesis command of the cluster that the witness follows
 *   witness.key    its key, unless the user names another file; the key's id is the witness's name
 *   checkpoint     the last consistent checkpoint, with the witness's cosignature
 *   cosigned/N     every cosigned checkpoint; N is its size in 20 digits
 *   signers/N      the links from genesis to the signers of checkpoint N, one a line in base64url;
 *                  missing if the nodes in genesis signed it
 *   evidence/...   two checkpoints that contradict each other, and the cluster's proof
 *   ID/            the same files but the key, for a cluster that was restored from this one
 *   LOCK           locked by the running witness, because one key must not sign two histories
 *
 * `checkpoint` is synced before the cosignature is written to `cosigned`. So a witness that was
 * killed never signs a checkpoint that contradicts an earlier one.
 */
#ifndef CONCLAVE_WITNESS_STATE_H
#define CONCLAVE_WITNESS_STATE_H

#include "shared/receipts/tlog_ask.h"

struct witness_state {
    const char *directory;
    struct scope paths; /* owns the paths of files until the next cosignature */
    int lock;           /* descriptor of the locked file; -1: none */
    struct auth_key key;
    struct note_key name;         /* the witness's name and public key, as signed notes have them */
    struct audit_signers signers; /* the signers in genesis */
    bool has_last;
    struct tlog_checkpoint last;
};

/* Opens the directory, or creates it with a key. At the first start the nodes determine the
 * cluster, later the directory does. Returns 0, or the exit status. Call witness_state_close in any
 * case. */
int witness_state_open(struct cli *cli, const char *directory, struct witness_state *state)
    MUST_USE;
void witness_state_close(struct witness_state *state);

/* Cosigns and stores a checkpoint. `path` gets the name of the file in cosigned/. Returns 0, or the
 * exit status. */
int witness_state_cosign(struct cli *cli, struct witness_state *state,
                         const struct tlog_checkpoint *checkpoint, const char **path) MUST_USE;

/* Appends the note with a cosignature by `key` at `time_s`. */
void witness_write_cosigned(struct buffer *buffer, struct slice note, const struct note_key *name,
                            const struct auth_key *key, uint64_t time_s);

/* Stores both checkpoints, the description of the fork, and the cluster's proof (NULL: none).
 * `path` gets the name of the file. Returns 0, or the exit status. */
int witness_state_keep_evidence(struct cli *cli, struct witness_state *state,
                                const struct tlog_checkpoint *now, const struct tlog_proof *proof,
                                const char *sentence, const char **path) MUST_USE;

/* How a new checkpoint relates to the last one that the witness accepted. */
enum witness_verdict {
    WITNESS_NEWER, /* consistent and larger */
    WITNESS_SAME,
    WITNESS_OLDER, /* consistent and smaller: the node lags */
    WITNESS_FORK
};

/* Compares two checkpoints by the consistency proof from the smaller to the larger one. The proof
 * is ignored if the sizes are equal, and is NULL if the cluster has none. For WITNESS_FORK, sets
 * `sentence` to a description with both sizes and roots. Uses `scope` only then. */
enum witness_verdict witness_compare(struct scope *scope, const struct checkpoint *last,
                                     const struct checkpoint *now, const struct merkle_proof *proof,
                                     const char **sentence);

#endif
