/* See recover_amend.h. */
#include "node/daemon/recover_amend.h"

enum conclave_code recover_amend(const struct warrants *warrants, struct kv *state, uint64_t index,
                                 struct slice data, struct buffer *amended)
{
    struct kv_transaction *transaction;
    uint64_t warrant_index = warrants_last_for(warrants, index);
    if (warrant_index == 0) {
        return CONCLAVE_OK;
    }
    TRY(kv_begin(state, true, &transaction));
    enum conclave_code code = warrants_amend(warrants, transaction, index, data, amended);
    if (code == CONCLAVE_OK && amended->size > 0) {
        code = amended_save(transaction, index, warrant_index, buffer_slice(amended));
    }
    if (code != CONCLAVE_OK) {
        kv_abort(transaction);
        return code;
    }
    return kv_commit(transaction);
}
