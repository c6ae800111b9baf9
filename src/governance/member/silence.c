/* See silence.h. */
#include "governance/member/silence.h"

#include "common/base/state_version.h"

#define SILENCE_VERSION 1u

#define SILENCE_FIELDS(FIELD) \
    FIELD(U32, missed)        \
    FIELD(U64, until_ms)      \
    FIELD(U64, found_ms)
RECORD_FUNCTIONS(silence, SILENCE_FIELDS)

enum conclave_code silence_read(struct slice value, struct silence *silence)
{
    return silence_unpack(value, SILENCE_VERSION, silence);
}

enum conclave_code silence_note(struct machine_context *context, uint32_t member, uint64_t since_ms)
{
    ASSERT(context->head.state_version >= STATE_VERSION_7);
    struct silence silence = {.until_ms = context->head.time_ms};
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_SILENCE, member);
    enum conclave_code code = store_get(context->transaction, &key, &value);
    if (code == CONCLAVE_NOT_FOUND) {
        context->head.silences++;
    } else {
        TRY(code);
        TRY(silence_read(value, &silence));
    }
    bool follows_first = silence.missed > 0 && since_ms >= silence.until_ms;
    silence.missed++;
    if (silence.found_ms == 0 && follows_first) {
        silence.found_ms = context->head.time_ms;
    }
    silence_encode(record_begin(context, SILENCE_VERSION), &silence);
    return store_put(context->transaction, &key, &context->record);
}

enum conclave_code silence_end(struct machine_context *context, uint32_t member)
{
    struct key key;
    bool exists = false;
    if (context->head.silences == 0) {
        return CONCLAVE_OK; /* every command comes here, so the usual case reads nothing */
    }
    key_of_u32(&key, KEY_SILENCE, member);
    TRY(store_has(context->transaction, &key, &exists));
    if (!exists) {
        return CONCLAVE_OK;
    }
    context->head.silences--;
    return store_remove(context->transaction, &key);
}

void silence_scan(struct scan *scan)
{
    struct key prefix;
    key_begin(&prefix, KEY_SILENCE);
    scan_begin(scan, &prefix);
}

enum conclave_code silence_next(struct kv_transaction *transaction, struct scan *scan,
                                uint32_t *member, struct silence *silence)
{
    struct slice rest;
    struct slice value;
    TRY(scan_next(transaction, scan, &rest, &value));
    if (rest.size != sizeof *member) {
        return CONCLAVE_CORRUPT;
    }
    *member = load_be32(rest.data);
    return silence_read(value, silence);
}
