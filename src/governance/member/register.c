/* See register.h. */
#include "governance/member/register.h"

#include "governance/track/workflow_run.h"

#define REGISTERED_VERSION 1u
#define DAY_MS             (UINT64_C(24) * 3600 * 1000)

/* The times at which one member has registered applicants in the last day, oldest first. */
struct registered {
    uint32_t count;
    uint64_t times_ms[LIMIT_REGISTERED_A_DAY];
};

static enum conclave_code load(struct machine_context *context, uint32_t member,
                               struct registered *registered)
{
    struct key key;
    struct slice value;
    registered->count = 0;
    key_of_u32(&key, KEY_REGISTERED, member);
    enum conclave_code code = store_get(context->transaction, &key, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    uint32_t stored = decode_u32(&decoder);
    for (uint32_t i = 0; i < stored && i < LIMIT_REGISTERED_A_DAY; i++) {
        uint64_t time_ms = decode_u64(&decoder);
        if (time_ms + DAY_MS > context->head.time_ms) {
            registered->times_ms[registered->count++] = time_ms;
        }
    }
    return decoder_done(&decoder) && version == REGISTERED_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code register_check_day(struct machine_context *context,
                                      const struct command *command)
{
    struct registered registered;
    enum conclave_code code = load(context, command->author, &registered);
    return code == CONCLAVE_OK && registered.count == LIMIT_REGISTERED_A_DAY
               ? refuse(context, REFUSAL_REGISTER_DAY_FULL, .member = command->envelope->author,
                        .limit = LIMIT_REGISTERED_A_DAY, .time = registered.times_ms[0] + DAY_MS)
               : code;
}

enum conclave_code register_count(struct machine_context *context, uint32_t member)
{
    struct registered registered;
    enum conclave_code code = load(context, member, &registered);
    if (code != CONCLAVE_OK) {
        return code;
    }
    ASSERT(registered.count < LIMIT_REGISTERED_A_DAY);
    registered.times_ms[registered.count++] = context->head.time_ms;
    struct buffer *record = record_begin(context, REGISTERED_VERSION);
    encode_u32(record, registered.count);
    for (uint32_t i = 0; i < registered.count; i++) {
        encode_u64(record, registered.times_ms[i]);
    }
    struct key key;
    key_of_u32(&key, KEY_REGISTERED, member);
    return store_put(context->transaction, &key, record);
}

enum conclave_code register_check_retire(struct machine_context *context,
                                         const struct member *applicant)
{
    struct scan scan;
    struct workflow_run run;
    if (applicant->status != MEMBER_APPLICANT) {
        return CONCLAVE_OK;
    }
    workflow_run_scan(&scan, LIST_APPLICATIONS, applicant->number);
    enum conclave_code code = workflow_run_next(context->transaction, &scan, &run);
    if (code == CONCLAVE_OK) {
        return refuse(context, REFUSAL_REGISTER_HAS_APPLIED, .member = applicant->id,
                      .proposal = run.id);
    }
    return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
}
