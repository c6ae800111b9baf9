/* The log and the state of a node. The log is a ring in a file that is written once in advance,
 * because overwriting with O_DIRECT and O_DSYNC is the fastest way to make bytes durable. */
#include "floor.h"

#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define BLOCK_BYTES     4096u
#define CHUNK_BYTES     (1u << 20)
#define RING_BYTES      (256u << 20)
#define STATE_MAX_BYTES ((size_t)8 << 30)
#define POLLS           16

static void must(int lmdb_code)
{
    if (lmdb_code != MDB_SUCCESS) {
        (void)fprintf(stderr, "LMDB: %s\n", mdb_strerror(lmdb_code));
        _exit(1);
    }
}

static void write_at(const struct store *store, size_t size, size_t offset)
{
    if (pwrite(store->log, store->aligned, size, (off_t)offset) != (ssize_t)size) {
        fail("writing the log");
    }
}

static void open_log(struct store *store, const char *path)
{
    store->aligned = aligned_alloc(BLOCK_BYTES, BATCH_MAX_BYTES);
    store->log = open(path, O_CREAT | O_EXCL | O_RDWR, 0600);
    if (store->aligned == NULL || store->log < 0) {
        fail(path);
    }
    memset(store->aligned, 1, BATCH_MAX_BYTES);
    for (size_t offset = 0; offset < RING_BYTES; offset += CHUNK_BYTES) {
        write_at(store, CHUNK_BYTES, offset);
    }
    if (fsync(store->log) != 0 || close(store->log) != 0) {
        fail(path);
    }
    store->log = open(path, O_RDWR | O_DIRECT | O_DSYNC);
    if (store->log < 0) {
        fail("opening the log with O_DIRECT");
    }
}

static void open_state(struct store *store, const char *path)
{
    MDB_txn *transaction;
    if (mkdir(path, 0700) != 0) {
        fail(path);
    }
    must(mdb_env_create(&store->state));
    must(mdb_env_set_mapsize(store->state, STATE_MAX_BYTES));
    must(mdb_env_open(store->state, path, MDB_NOSYNC, 0600));
    must(mdb_txn_begin(store->state, NULL, 0, &transaction));
    must(mdb_dbi_open(transaction, NULL, 0, &store->ballots));
    must(mdb_txn_commit(transaction));
}

void store_open(struct store *store, const char *directory, unsigned node)
{
    char path[PATH_MAX];
    *store = (struct store){0};
    (void)snprintf(path, sizeof path, "%s/log%u", directory, node);
    open_log(store, path);
    (void)snprintf(path, sizeof path, "%s/state%u", directory, node);
    open_state(store, path);
}

void store_append(struct store *store, const struct ballot *ballots, size_t count)
{
    size_t size = count * sizeof *ballots;
    size_t padded = (size + BLOCK_BYTES - 1) / BLOCK_BYTES * BLOCK_BYTES;
    memcpy(store->aligned, ballots, size);
    if (store->log_offset + padded > RING_BYTES) {
        store->log_offset = 0;
    }
    write_at(store, padded, store->log_offset);
    store->log_offset += padded;
}

/* The output function of the generator SplitMix64. */
static uint64_t mix(uint64_t z)
{
    z += 0x9e3779b97f4a7c15u;
    z = (z ^ z >> 30) * 0xbf58476d1ce4e5b9u;
    z = (z ^ z >> 27) * 0x94d049bb133111ebu;
    return z ^ z >> 31;
}

void store_apply(struct store *store, const struct ballot *ballots, size_t count)
{
    MDB_txn *transaction;
    must(mdb_txn_begin(store->state, NULL, 0, &transaction));
    for (size_t i = 0; i < count; i++) {
        uint64_t number;
        memcpy(&number, ballots[i].number, sizeof number);
        /* The key has 16 bytes for the poll, and 32 random bytes for the voter. */
        uint64_t poll = mix(number % POLLS);
        uint64_t words[] = {poll,
                            mix(poll),
                            mix(4 * number),
                            mix(4 * number + 1),
                            mix(4 * number + 2),
                            mix(4 * number + 3)};
        MDB_val key = {sizeof words, words};
        MDB_val value = {sizeof ballots[i], (void *)&ballots[i]};
        must(mdb_put(transaction, store->ballots, &key, &value, MDB_NOOVERWRITE));
    }
    must(mdb_txn_commit(transaction));
}
