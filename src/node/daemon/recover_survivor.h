/* Reads the data of a stopped node without changing its disk: copies the log and the state, and
 * opens the copies. */
#ifndef DAEMON_RECOVER_SURVIVOR_H
#define DAEMON_RECOVER_SURVIVOR_H

#include "node/consensus/checkpoint/checkpoint_saved.h"
#include "node/consensus/replica.h"
#include "node/daemon/data_dir.h"
#include "common/kv/kv_digest.h"

struct recover_survivor {
    char path[SETTINGS_VALUE_BYTES]; /* its data directory */
    char copy[DATA_DIR_PATH_BYTES];  /* the copy's temporary directory; "": none yet */
    int folder, lock; /* descriptors of the locked directory and its file LOCK; -1: not open */
    struct log *log;  /* the copy of the log */
    struct replica_identity identity;
    uint64_t last_index, last_term;
    uint64_t decided_index; /* the last entry that is known to be committed */
    uint64_t applied_index; /* of the state on disk, which lags after a crash; 0: none is trusted */
    uint8_t digest[KV_DIGEST_BYTES];
    struct replica_position last_applied; /* from applied_file.h; zeros: unknown */
    struct checkpoint_facts saved; /* checkpoints that this node has signed, and the final one */
};

/* Locks the directory so that no node can start in it, and opens a copy in a new directory below
 * `work`, which needs as much disk space. A closed `survivor` is all zeros, with -1 as `folder` and
 * `lock`. Sets `error` on failure. CONFIG: not a data directory, or its log is empty; BUSY: in use;
 * CORRUPT: the log is damaged; IO; DISK_FULL; NO_MEMORY. */
enum conclave_code recover_survivor_open(struct recover_survivor *survivor, const char *path,
                                         const char *work, struct settings_error *error) MUST_USE;

/* Removes the copy and unlocks the directory. */
void recover_survivor_close(struct recover_survivor *survivor);

/* Returns true if this survivor's log is more up-to-date than the other's, by Raft's rule (last
 * term, then length). It then has every decided entry of the other log. */
bool recover_survivor_longer(const struct recover_survivor *survivor,
                             const struct recover_survivor *other);

#endif
