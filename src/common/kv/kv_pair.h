/* Pairs as the backends on LMDB store them. LMDB has no checksums, so each value ends with one. */
#ifndef KV_KV_PAIR_H
#define KV_KV_PAIR_H

#include <lmdb.h>
#include <xxhash.h>

#include "common/kv/kv.h"

#define KV_PAIR_CHECKSUM_BYTES sizeof(uint64_t)

static inline MDB_val kv_val(struct slice slice)
{
    return (MDB_val){.mv_size = slice.size, .mv_data = (void *)(uintptr_t)slice.data};
}

/* Returns the checksum, with its bytes in the stored order: big-endian. */
static inline uint64_t kv_pair_checksum(MDB_val key, MDB_val value)
{
    XXH64_hash_t seed = XXH3_64bits(key.mv_data, key.mv_size);
    return __builtin_bswap64(XXH3_64bits_withSeed(value.mv_data, value.mv_size, seed));
}

/* Checks and removes the checksum of a stored value. Returns 0 or MDB_CORRUPTED. */
static inline MUST_USE int kv_pair_strip(MDB_val key, MDB_val *value)
{
    uint64_t stored;
    if (key.mv_size > KV_KEY_BYTES || value->mv_size < sizeof stored ||
        value->mv_size > KV_VALUE_BYTES + sizeof stored) {
        return MDB_CORRUPTED;
    }
    value->mv_size -= sizeof stored;
    memcpy(&stored, (const uint8_t *)value->mv_data + value->mv_size, sizeof stored);
    return stored == kv_pair_checksum(key, *value) ? 0 : MDB_CORRUPTED;
}

#endif
