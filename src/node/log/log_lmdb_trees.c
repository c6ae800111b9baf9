/* Checks the B-trees of an open log by common/base/tree_walk.h, within a read transaction. */
#include "common/base/tree_file.h"
#include "node/log/log_lmdb_internal.h"

static enum conclave_code renew_snapshot(void *context, uint64_t *snapshot)
{
    MDB_txn *txn = context;
    mdb_txn_reset(txn);
    enum conclave_code code = log_environment_code(mdb_txn_renew(txn));
    *snapshot = mdb_txn_id(txn);
    return code;
}

enum conclave_code log_lmdb_check_trees(struct log *log, struct tree_place *place, uint64_t *bytes)
{
    ASSERT(log != NULL && log->operations == &log_lmdb_operations);
    struct log_lmdb *lmdb = (struct log_lmdb *)log;
    MDB_txn *txn;
    const char *directory;
    TRY(log_lmdb_begin_read(lmdb, &txn));
    struct tree_store store = {.renew = renew_snapshot, .context = txn};
    int rv = mdb_env_get_fd(lmdb->environment.env, &store.file);
    ASSERT(rv == 0);
    rv = mdb_env_get_path(lmdb->environment.env, &directory);
    ASSERT(rv == 0);
    enum conclave_code code = tree_file_check_part(directory, &store, place, bytes);
    log_lmdb_end_read(lmdb, txn, code);
    return code;
}
