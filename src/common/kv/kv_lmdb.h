/* The LMDB backend of kv.h: one environment in a directory, with the unnamed database.
 *
 * A commit is durable when it returns. The map grows when a write begins while no other transaction
 * is open. On a full disk the result is DISK_FULL.
 */
#ifndef KV_KV_LMDB_H
#define KV_KV_LMDB_H

#include "common/kv/kv.h"

/* Opens or creates `directory` (mode 0750). `map_bytes` is the initial size of the map, or 0 for
 * the default. Removes stale readers. Errors: IO, NO_MEMORY, DISK_FULL, CORRUPT (not an LMDB
 * environment of this version, or the disk cannot read it). kv_close closes the store. */
enum conclave_code kv_lmdb_open(const char *directory, size_t map_bytes, struct kv **kv) MUST_USE;

#endif
