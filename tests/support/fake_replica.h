/* A replica with prepared answers, for tests of the RPC server without consensus or state.
 *
 * Reads and commands are kept until the test answers them by rpc_readable and rpc_decided, as a
 * host does. The fake replica allocates with the C library, so that counted allocation failures hit
 * only the code under test.
 */
#ifndef TESTS_SUPPORT_FAKE_REPLICA_H
#define TESTS_SUPPORT_FAKE_REPLICA_H

#include "node/rpc/operations.h"
#include "governance/machine.h"

#define FAKE_AUTHORS 4u
#define FAKE_CALLS   9000u

struct fake_call {
    uint64_t token;
    uint64_t timeout_ms;
    uint8_t *command; /* NULL for a read */
    size_t command_size;
};

struct fake_replica {
    struct replica_status status;
    struct {
        const char *id;
        struct machine_author author;
    } authors[FAKE_AUTHORS];
    unsigned author_count;
    unsigned author_calls;
    struct slice reply;    /* stored reply to every command; empty: no stored replies */
    struct slice screened; /* the answer of `screen`; empty: commands pass */
    /* The answer of `screen_hidden`. Its `bytes` are `screening_bytes`. */
    struct machine_screening screening;
    struct slice screening_bytes;
    unsigned screening_count;
    bool reads_members; /* reads are for members only */

    /* Results of the functions; OK by default. */
    enum conclave_code author_code, submit_code, read_code, query_code;
    const char *query_error;

    struct fake_call submits[FAKE_CALLS];
    unsigned submit_count;
    struct fake_call reads[FAKE_CALLS];
    unsigned read_count;

    /* Answers to cluster.get and to all other queries, as packed maps. An empty cluster_answer
     * gives NOT_FOUND. */
    struct slice cluster_answer;
    struct slice query_answer;
    char query_method[64];      /* of the last query, without the RPC server's own cluster.get */
    uint32_t query_param_count; /* number of its params */
    unsigned query_count;

    unsigned gateway_reports;
};

extern const struct rpc_replica_operations fake_replica_operations;

/* Allocates a replica, which is too large for the stack. Aborts when memory runs out.
 * fake_replica_close frees it. */
struct fake_replica *fake_replica_open(void);
void fake_replica_close(struct fake_replica *fake);

static inline struct replica *fake_replica_handle(struct fake_replica *fake)
{
    return (struct replica *)fake;
}

#endif
