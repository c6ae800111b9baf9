/* A backend of kv.h that keeps the newest commits in memory, in front of a durable store.
 *
 * A commit does not wait for the disk. Another thread *flushes* the commits of a short period, in
 * one transaction of the durable store. So after a crash of the process or the machine, that store
 * is as some recent commit left it.
 *
 * A transaction sees three layers: the recent commits, those that are being flushed, and the
 * durable store. The middle layer never changes, so both threads may read it. It is dropped only
 * after the durable store has it, and while no transaction is open.
 *
 * The failure modes are: a full disk (the flush is repeated, and no space counts as reserved
 * meanwhile), a slow disk (beyond a limit of memory, kv_begin of a write waits for the flush, and
 * returns its error), and other errors of a flush (they are final: no write begins any more).
 *
 * The store is for one thread. Others may read the durable store. */
#ifndef KV_KV_BUFFERED_H
#define KV_KV_BUFFERED_H

#include "common/kv/kv.h"

#define KV_BUFFERED_PAUSE_MS  100u                  /* between two flushes */
#define KV_BUFFERED_BYTES_MAX (16u * 1024u * 1024u) /* of recent commits, plus one transaction */

/* `durable` is not owned, and nobody else may write to it. kv_sync flushes all commits, and
 * kv_close drops those that were not flushed. Errors: NO_MEMORY, IO. */
enum conclave_code kv_buffered_open(struct kv *durable, struct kv **kv) MUST_USE;

/* Collects a flush that has ended, and starts one that is due. Never waits. Call it often, outside
 * a transaction, with a monotonic time. Returns the final error of a flush, or OK. */
enum conclave_code kv_buffered_run(struct kv *kv, uint64_t now_ms) MUST_USE;

#endif
