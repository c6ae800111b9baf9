/* cluster.archive allows old entries of the log to be archived. */
#include "common/schema/cluster.h"
#include "governance/cluster/cluster.h"
#include "governance/state/body.h"
#include "governance/state/events.h"

#define ARCHIVE_VERSION 1u

enum conclave_code cluster_archive_before(struct kv_transaction *transaction, uint64_t *before)
{
    struct key key;
    struct slice value;
    *before = 0;
    key_begin(&key, KEY_ARCHIVE);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    *before = decode_u64(&decoder);
    return decoder_done(&decoder) && version == ARCHIVE_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

static enum conclave_code save(struct machine_context *context, uint64_t before)
{
    struct key key;
    struct buffer *record = record_begin(context, ARCHIVE_VERSION);
    encode_u64(record, before);
    key_begin(&key, KEY_ARCHIVE);
    return store_put(context->transaction, &key, record);
}

enum conclave_code cluster_apply_archive(struct machine_context *context,
                                         const struct command *command)
{
    struct cluster_archive_body body = {0};
    uint64_t former;
    TRY(body_decode(context, command, &body));
    TRY(cluster_archive_before(context->transaction, &former));
    if (body.before > context->index) {
        return refuse(context, REFUSAL_ARCHIVE_AHEAD, .got = body.before, .entry = context->index);
    }
    if (body.before <= former) { /* an effect has reached its aim */
        return command->enactment != NULL
                   ? CONCLAVE_OK
                   : refuse(context, REFUSAL_ARCHIVE_BEHIND, .entry = former);
    }
    TRY(save(context, body.before));
    context_set_result(context, "before", body.before);
    return event_archive_allowed(context, body.before);
}
