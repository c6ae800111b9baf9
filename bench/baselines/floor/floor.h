/* conclave-floor: the replication skeleton of a voting cluster, and nothing else. It is the upper
 * bound for a design with Raft and LMDB on this machine.
 *
 * A leader, two followers and the clients are four processes on loopback TCP. The leader checks the
 * signatures of ballots, and writes them to its log while the followers do the same. When a
 * majority has them, it puts them into LMDB and acknowledges them. There are no elections, no
 * recovery, no encoding and no counting. Any error ends the process. */
#ifndef BENCH_FLOOR_H
#define BENCH_FLOOR_H

#include <lmdb.h>
#include <sodium.h>
#include <stddef.h>
#include <stdint.h>

#define FOLLOWERS       2
#define CONNECTIONS_MAX 4 /* which the clients share */
#define CLIENTS_MAX     4096
#define BATCH_MAX_BYTES (8u << 20)

/* The acknowledgement of a ballot is its number. The signature covers only the body, so that the
 * clients can send the same one with each ballot. */
struct ballot {
    unsigned char number[sizeof(uint64_t)];
    unsigned char signature[crypto_sign_BYTES];
    unsigned char body[228];
};

struct settings {
    unsigned clients; /* each has one pending ballot */
    unsigned connections;
    unsigned seconds;
    bool followers_check;
    const char *directory;
    unsigned char public_key[crypto_sign_PUBLICKEYBYTES];
    unsigned char secret_key[crypto_sign_SECRETKEYBYTES];
};

/* --- wire.c --- */

/* The bytes that have arrived on a connection, and are not used yet. */
struct inbox {
    int socket;
    unsigned char *bytes;
    size_t size;
    size_t capacity;
};

[[noreturn]] void fail(const char *what);
void *allocate(size_t count, size_t size);

/* Returns a socket that listens on a free port of the loopback address. */
int wire_listen(void);
int wire_accept(int listener);
/* Connects to the address of a socket from wire_listen. */
int wire_connect(int listener);
/* Returns false if the other side has ended. */
bool wire_send(int socket, const void *bytes, size_t size);

struct inbox inbox_make(int socket, size_t capacity);
/* Reads once. Returns false if the other side has ended. */
bool inbox_receive(struct inbox *inbox);
void inbox_consume(struct inbox *inbox, size_t size);
/* Returns the 64-bit number at this position. */
uint64_t inbox_number(const struct inbox *inbox, size_t position);

/* --- store.c --- */

struct store {
    int log;
    size_t log_offset;
    unsigned char *aligned; /* a batch, as O_DIRECT needs it */
    MDB_env *state;
    MDB_dbi ballots;
};

void store_open(struct store *store, const char *directory, unsigned node);
/* Returns when the ballots are durable. */
void store_append(struct store *store, const struct ballot *ballots, size_t count);
/* Puts the ballots into LMDB, without a sync, because the log has them. */
void store_apply(struct store *store, const struct ballot *ballots, size_t count);

/* --- nodes.c and clients.c --- */

/* These two run until a connection ends. */
void follower_run(const struct settings *settings, unsigned node, int listener);
void leader_run(const struct settings *settings, int listener, const int followers[FOLLOWERS]);

/* Votes, and prints the result as JSON, with the names of conclave-bench. */
void clients_run(const struct settings *settings, int leader);

#endif
