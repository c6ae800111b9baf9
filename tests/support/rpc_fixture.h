/* A host for an api over a fake replica, and a client that uses only msgpack-c and libsodium.
 *
 * The fixture allocates with the C library, so that counted allocation failures hit only the code
 * under test.
 */
#ifndef TESTS_SUPPORT_RPC_FIXTURE_H
#define TESTS_SUPPORT_RPC_FIXTURE_H

#include <msgpack.h>

#include "node/rpc/rpc.h"
#include "support/fake_replica.h"

#define FIXTURE_CONNECTIONS 5000u /* connection ids begin at 1 */
#define FIXTURE_NOW_MS      1000000u

/* Returns a string literal's bytes as a slice. */
#define FIXTURE_BYTES(text) slice_of(text, sizeof(text) - 1)
#define FIXTURE_LITERAL(text)                     \
    {                                             \
        (const uint8_t *)(text), sizeof(text) - 1 \
    }
#define FIXTURE_NO_PARAMS ((struct slice){0})

/* Everything that the RPC server sent on a connection. */
struct fixture_connection {
    uint8_t *output;
    size_t size;
    size_t capacity;
    size_t taken; /* bytes that the test has read */
    bool open;
    bool close_asked; /* the RPC server called host->close */
    bool paused;      /* the RPC server called host->pause */
    size_t unsent;    /* returned by host->unsent */
};

struct rpc_fixture {
    struct rpc *rpc;
    struct fake_replica *replica; /* NULL when the RPC server uses a real replica */
    struct rpc_host host;
    struct clock clock;
    uint64_t now_ms;
    struct rpc_limits limits; /* used by fixture_start */
    struct fixture_connection *connections;
    struct auth_verification *verify_first, *verify_last; /* signatures that wait to be checked */
    unsigned verify_count;
    struct proof_check *proofs; /* that wait to be checked, or NULL */
    unsigned random_calls;
    struct rpc_peer peers[LIMIT_NODES];
    unsigned peer_count;
    uint8_t public_key[32]; /* key of the author "ada" */
    uint8_t secret_key[64];
    uint8_t cluster[16];
};

/* Opens an api over a fake replica with one author, "ada", and one connection, number 1. There are
 * no rate limits. Aborts on failure. */
struct rpc_fixture *fixture_open(void);
struct rpc_fixture *fixture_open_limited(const struct rpc_limits *limits);

/* Does the same in two steps, for tests with a real replica. The caller sets `operations` (NULL
 * after the first step) and `fixture->cluster`. */
struct rpc_fixture *fixture_prepare(void);
void fixture_start(struct rpc_fixture *fixture, struct replica *replica,
                   const struct rpc_replica_operations *operations);
void fixture_close(struct rpc_fixture *fixture);

void fixture_connect(struct rpc_fixture *fixture, uint64_t connection);
void fixture_disconnect(struct rpc_fixture *fixture, uint64_t connection);

/* Gives bytes to the RPC server without calling rpc_run. */
void fixture_feed(struct rpc_fixture *fixture, uint64_t connection, struct slice bytes);

/* Sends [0, msgid, method, [params]] and runs the RPC server. `params` is a packed map; NULL data
 * stands for an empty map. */
void fixture_request(struct rpc_fixture *fixture, uint64_t connection, uint32_t message_id,
                     const char *method, struct slice params);

/* Checks the waiting signatures and runs the RPC server. */
void fixture_verify(struct rpc_fixture *fixture);

/* Answers the fake replica's submit or read with this number, and runs the RPC server. */
void fixture_decide(struct rpc_fixture *fixture, unsigned number, enum conclave_code code,
                    struct slice reply);
void fixture_readable(struct rpc_fixture *fixture, unsigned number, enum conclave_code code);

/* Reads the next message that was sent on a connection. Returns false if there is none. The caller
 * destroys `message`. */
bool fixture_next(struct rpc_fixture *fixture, uint64_t connection, msgpack_unpacked *message);
bool fixture_silent(struct rpc_fixture *fixture, uint64_t connection);

/* Expects the next message to be an error of this request with this code and with `fragment` in its
 * sentence. If `detail` is not NULL, the error's details must have the unsigned number
 * `detail_value` under this key. */
void fixture_expect_error(struct rpc_fixture *fixture, uint64_t connection, uint32_t message_id,
                          const char *code, const char *fragment);
void fixture_expect_limit(struct rpc_fixture *fixture, uint64_t connection, uint32_t message_id,
                          const char *code, const char *detail, uint64_t detail_value);

/* Expects the next message to be a result of this request, and returns the result. The caller
 * destroys `message`. */
const msgpack_object *fixture_expect_result(struct rpc_fixture *fixture, uint64_t connection,
                                            uint32_t message_id, msgpack_unpacked *message);

/* Returns the value of a map's key. The test fails if the map lacks the key. */
const msgpack_object *fixture_get(const msgpack_object *map, const char *key);

/* Sends `hello`. The challenge is 32 bytes of value fixture->random_calls. */
void fixture_hello(struct rpc_fixture *fixture, uint64_t connection);

/* Sends `prove` on connection 1, signed as in PROTOCOL.md, "Sessions". `binding` is the TLS
 * channel's binding, or NULL. */
void fixture_send_proof(struct rpc_fixture *fixture, uint32_t message_id, const char *member,
                        uint8_t challenge, const uint8_t secret_key[64], const uint8_t *binding);

/* The parts of a command. Zeros and NULLs stand for valid defaults. */
struct fixture_command {
    const char *author;     /* default "ada" */
    const char *kind;       /* default "poll.close" */
    const uint8_t *cluster; /* default: the fixture's cluster */
    size_t body_bytes;      /* size of the default body's only text, "id" */
    struct slice body;      /* packed; replaces the default body */
    uint64_t nonce;
    bool bad_signature;
};

/* Packs the params {"command": bin, "timeout_ms": n}, without "timeout_ms" if it is 0. The caller
 * destroys `params`. */
void fixture_write_submit(struct rpc_fixture *fixture, const struct fixture_command *command,
                          uint64_t timeout_ms, msgpack_sbuffer *params);

/* Packs only the command. */
void fixture_write_command(struct rpc_fixture *fixture, const struct fixture_command *command,
                           msgpack_sbuffer *out);

static inline struct slice fixture_slice(const msgpack_sbuffer *buffer)
{
    return slice_of(buffer->data, buffer->size);
}

/* Appends a packed request. */
void fixture_pack_request(msgpack_sbuffer *out, uint32_t message_id, const char *method,
                          struct slice params);

#endif
