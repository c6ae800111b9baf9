/* See kv.h. */
#include "common/kv/kv.h"

enum conclave_code kv_clear(struct kv *kv)
{
    if (kv->operations->clear != NULL) {
        return kv->operations->clear(kv);
    }
    struct kv_transaction *transaction;
    struct slice key;
    TRY(kv_begin(kv, true, &transaction));
    enum conclave_code code = CONCLAVE_OK;
    while (code == CONCLAVE_OK &&
           (code = kv_seek(transaction, slice_of("", 0), &key, NULL)) == CONCLAVE_OK) {
        code = kv_remove(transaction, key);
        code = code == CONCLAVE_NOT_FOUND ? CONCLAVE_CORRUPT : code;
    }
    if (code != CONCLAVE_NOT_FOUND) {
        kv_abort(transaction);
        return code;
    }
    return kv_commit(transaction);
}
