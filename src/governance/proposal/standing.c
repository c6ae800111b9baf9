/* See standing.h. */
#include "governance/proposal/standing.h"

#include "governance/proposal/proposal.h"

#define STANDING_VERSION         1u
#define STANDING_VERSION_ENACTED 2u /* ends with `enacted_index` and `enacted_ms` */

/* Copies a text of the record. Fails the decoder if it is too long. */
static void decode_text(struct decoder *decoder, char *text, size_t size_max)
{
    struct slice from = decode_slice(decoder);
    if (from.size > size_max) {
        decoder->failed = true;
        from.size = 0;
    }
    if (from.size > 0) {
        memcpy(text, from.data, from.size);
    }
    text[from.size] = '\0';
}

void standing_set_text(char *text, size_t size_max, struct slice from)
{
    ASSERT(from.size <= size_max);
    memcpy(text, from.data, from.size);
    text[from.size] = '\0';
}

enum conclave_code standing_load(struct kv_transaction *transaction, struct slice proposal,
                                 struct standing *standing)
{
    struct key key;
    struct slice value;
    if (proposal.size == 0 || proposal.size > LIMIT_ID_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    key_of_id(&key, KEY_STANDING, proposal);
    TRY(store_get(transaction, &key, &value));
    struct decoder decoder = decoder_of(value);
    uint8_t version = decode_u8(&decoder);
    decode_text(&decoder, standing->decision, STANDING_ID_BYTES);
    decode_text(&decoder, standing->replaced_by, LIMIT_ID_BYTES);
    decode_text(&decoder, standing->upheld_by, STANDING_ID_BYTES);
    standing->upheld = decode_u32(&decoder);
    bool is_enacted = version == STANDING_VERSION_ENACTED;
    standing->enacted_index = is_enacted ? decode_u64(&decoder) : 0;
    standing->enacted_ms = is_enacted ? decode_u64(&decoder) : 0;
    return decoder_done(&decoder) && (is_enacted || version == STANDING_VERSION) ? CONCLAVE_OK
                                                                                 : CONCLAVE_CORRUPT;
}

enum conclave_code standing_save(struct machine_context *context, struct slice proposal,
                                 const struct standing *standing)
{
    struct key key;
    bool is_enacted = standing->enacted_index != 0;
    struct buffer *record =
        record_begin(context, is_enacted ? STANDING_VERSION_ENACTED : STANDING_VERSION);
    encode_slice(record, slice_of_text(standing->decision));
    encode_slice(record, slice_of_text(standing->replaced_by));
    encode_slice(record, slice_of_text(standing->upheld_by));
    encode_u32(record, standing->upheld);
    if (is_enacted) {
        encode_u64(record, standing->enacted_index);
        encode_u64(record, standing->enacted_ms);
    }
    key_of_id(&key, KEY_STANDING, proposal);
    return store_put(context->transaction, &key, record);
}

void standing_uphold(struct standing *standing, struct slice by)
{
    standing_set_text(standing->upheld_by, STANDING_ID_BYTES, by);
    standing->upheld++;
}

enum conclave_code standing_check_in_force(struct machine_context *context, struct slice id)
{
    struct standing standing;
    struct proposal proposal;
    enum conclave_code code = standing_load(context->transaction, id, &standing);
    if (code == CONCLAVE_OK) {
        return standing.replaced_by[0] == '\0'
                   ? code
                   : refuse(context, REFUSAL_REPLACES_REPLACED, .proposal = id,
                            .other = slice_of_text(standing.replaced_by));
    }
    if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    code = proposal_load(context->transaction, id, &proposal);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND
                   ? refuse(context, REFUSAL_REPLACES_UNKNOWN, .proposal = id)
                   : code;
    }
    return refuse(context, REFUSAL_REPLACES_NOT_ACCEPTED, .proposal = id,
                  .state = slice_of_text(proposal_stage_name(proposal.stage)));
}
