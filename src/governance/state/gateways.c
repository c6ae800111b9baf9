/* See gateways.h. The record has the key PERIOD without further parts. */
#include "governance/state/gateways.h"

#include "governance/state/context.h"

constexpr uint8_t GATEWAYS_VERSION = 1;

#define GATEWAYS_RECORD(FIELD) \
    FIELD(U8, state)           \
    FIELD(U64, down_since_ms)  \
    FIELD(U8, has_moved)
RECORD_FUNCTIONS(gateways, GATEWAYS_RECORD)

enum conclave_code gateways_load(struct kv_transaction *transaction, struct gateways *gateways)
{
    struct key key;
    struct slice value;
    *gateways = (struct gateways){};
    key_begin(&key, KEY_PERIOD);
    enum conclave_code code = store_get(transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    return gateways_unpack(value, GATEWAYS_VERSION, gateways);
}

enum conclave_code gateways_save(struct machine_context *context, const struct gateways *gateways)
{
    struct key key;
    key_begin(&key, KEY_PERIOD);
    gateways_encode(record_begin(context, GATEWAYS_VERSION), gateways);
    return store_put(context->transaction, &key, &context->record);
}
