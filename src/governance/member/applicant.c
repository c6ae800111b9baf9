/* See applicant.h. */
#include "governance/member/applicant.h"

#define APPLICANT_VERSION 1u

static enum conclave_code save(struct machine_context *context, const struct applicant *applicant)
{
    struct key key;
    struct buffer *record = record_begin(context, APPLICANT_VERSION);
    encode_u64(record, applicant->since_ms);
    encode_slice(record, applicant->proposal);
    key_of_u32(&key, KEY_APPLICANT, applicant->member);
    return store_put(context->transaction, &key, record);
}

static enum conclave_code read(struct slice value, struct applicant *applicant)
{
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    applicant->since_ms = decode_u64(&decoder);
    applicant->proposal = decode_slice(&decoder);
    return decoder_done(&decoder) && version == APPLICANT_VERSION ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code applicant_add(struct machine_context *context, uint32_t member)
{
    return save(context, &(struct applicant){.member = member,
                                             .since_ms = context->head.time_ms,
                                             .proposal = slice_of("", 0)});
}

enum conclave_code applicant_remove(struct machine_context *context, uint32_t member)
{
    struct key key;
    key_of_u32(&key, KEY_APPLICANT, member);
    return store_remove(context->transaction, &key);
}

enum conclave_code applicant_load(struct kv_transaction *transaction, uint32_t member,
                                  struct applicant *applicant)
{
    struct key key;
    struct slice value;
    key_of_u32(&key, KEY_APPLICANT, member);
    applicant->member = member;
    TRY(store_get_known(transaction, &key, &value));
    return read(value, applicant);
}

enum conclave_code applicant_submitted(struct machine_context *context, uint32_t member,
                                       struct slice proposal)
{
    struct applicant applicant;
    TRY(applicant_load(context->transaction, member, &applicant));
    applicant.proposal = proposal;
    return save(context, &applicant);
}

void applicant_scan(struct scan *scan)
{
    struct key prefix;
    key_begin(&prefix, KEY_APPLICANT);
    scan_begin(scan, &prefix);
}

enum conclave_code applicant_next(struct kv_transaction *transaction, struct scan *scan,
                                  struct applicant *applicant)
{
    struct slice rest;
    struct slice value;
    TRY(scan_next(transaction, scan, &rest, &value));
    if (rest.size != sizeof applicant->member) {
        return CONCLAVE_CORRUPT;
    }
    applicant->member = load_be32(rest.data);
    return read(value, applicant);
}
