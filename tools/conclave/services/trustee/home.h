/* A trustee's directory:
 *
 *   secret       a key file with the trustee's id and key. Its seeds for sealed polls follow from
 *                it, so a copy of this one file brings a lost trustee back.
 *   cluster      the id of the only cluster that it serves
 *   endpoints    the nodes' addresses, one a line, the preferred one first
 *   ca.pem       the cluster's CA, if it uses TLS
 *   anchor-ID    its trust anchor for the cluster ID, and the nodes in that log (trust.h)
 *   enrolment    until the first start: the chair's commands that add and name it (enrolment.h)
 *   polls/ID.poll   its notes on a poll that has not ended, with the seed of a secret one
 *   shares       after a restore: former trustees' key shares of sealed polls (shares.h)
 *   replay/      its replay of the log, which may be removed while it is stopped (replay_cache.h)
 *   fork         evidence of a fork. The trustee does not start while this file exists.
 *   LOCK         locked by the running trustee
 *
 * Notes are overwritten in place, within one sector, because a replaced file would leave the seed
 * in a free block. Functions that return `int` return 0, or the exit status of a reported error. */
#ifndef CONCLAVE_TRUSTEE_HOME_H
#define CONCLAVE_TRUSTEE_HOME_H

#include "shared/session/session.h"
#include "proof/tlog/merkle.h"
#include "proof/trustee/turn.h"

/* The notes on a poll, and the verified state of the log in which they were last changed. */
struct home_notes {
    uint8_t cluster[AUTH_CLUSTER_ID_BYTES];
    uint64_t leaves;
    struct merkle_hash root;
    struct trustee_notes notes;
};

/* Locked in memory, and wiped at the end. */
struct home_secrets {
    struct conclave_key key;
    uint8_t for_seeds[PEDERSEN_SEED_BYTES];
    uint8_t random[PEDERSEN_SEED_BYTES];
    struct home_notes poll; /* of the poll that is being worked on */
};

#define HOME_NEEDS_NODES "a trustee compares the answers of all nodes"

struct home {
    const char *directory;
    const char *id;
    int lock; /* -1: none */
    struct home_secrets *secrets;
    uint8_t cluster[AUTH_CLUSTER_ID_BYTES];
    const char *endpoints[LIMIT_ENDPOINTS];
    size_t endpoint_count;
    const char *ca, *certificate, *certificate_key; /* files for TLS; NULL: none */
    uint64_t timeout_ms;
};

/* Where a trustee finds its cluster. */
struct home_target {
    const uint8_t *cluster;
    const char *const *endpoints;
    size_t endpoint_count;
    size_t first;   /* the preferred endpoint */
    const char *ca; /* the file to copy; NULL: no TLS */
};

/* Creates the directory and its secret, unless it has one for this id. Gets the public key. */
int home_make(struct cli *cli, const char *directory, const char *id,
              uint8_t public_key[AUTH_PUBLIC_KEY_BYTES]) MUST_USE;

/* Writes `cluster`, `endpoints` and `ca.pem`. */
int home_point(struct cli *cli, const char *directory, const struct home_target *target) MUST_USE;

/* Locks the directory and reads the secret. Call home_close in any case. */
int home_open(struct cli *cli, const char *directory, struct home *home) MUST_USE;
void home_close(struct home *home);

/* Reads the cluster, the endpoints and the CA. Options and variables replace the last two. */
int home_read_target(struct cli *cli, struct home *home) MUST_USE;

/* Reads the secret and the stored target of a trustee that may be running. It takes no lock, so
 * the caller must write nothing. Call home_close in any case. */
int home_look(struct cli *cli, const char *directory, struct home *home) MUST_USE;

/* Opens a client of one node, which proves the trustee's identity if the node asks. */
enum conclave_code home_open_client(const struct home *home, const char *endpoint,
                                    struct conclave_client **client,
                                    struct conclave_failure *failure) MUST_USE;

/* Reads the notes on a poll into secrets->poll. They are zeros if there are none for this cluster.
 * Errors: CORRUPT, IO. */
enum conclave_code home_read_notes(const struct home *home, const char *poll) MUST_USE;

/* Writes and syncs secrets->poll. Errors: IO. */
enum conclave_code home_write_notes(const struct home *home, const char *poll) MUST_USE;

/* Overwrites and removes the notes on a poll. Errors: NOT_FOUND, IO. */
enum conclave_code home_erase_notes(const struct home *home, const char *poll) MUST_USE;

/* Calls `each` for every poll with notes, until it returns false. */
enum conclave_code home_each_poll(const struct home *home,
                                  bool (*each)(const char *poll, void *context), void *context)
    MUST_USE;

#endif
