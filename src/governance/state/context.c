/* See context.h. */
#include "governance/state/context.h"

#include "common/ballot/form.h"
#include "common/base/state_version.h"
#include "common/codec/utf8.h"

#define TEXT_SHOWN_BYTES 64u

enum conclave_code refuse_with(struct machine_context *context, enum refusal_reason reason,
                               const struct refusal_details *details)
{
    enum conclave_code code = refusal_code(reason);
    ASSERT(code != CONCLAVE_OK && !store_failed(code));
    refusal_pack(&context->error.refusal, reason, details);
    return code;
}

const char *field_name(const struct machine_context *context, const char *name, const char *before)
{
    return context->head.state_version >= STATE_VERSION_4 ? name : before;
}

int text_shown_bytes(struct slice text)
{
    size_t size = text.size < TEXT_SHOWN_BYTES ? text.size : TEXT_SHOWN_BYTES;
    return (int)codec_utf8_whole(slice_of(text.data, size)).size;
}

struct slice text_whole(const char *text)
{
    return codec_utf8_whole(slice_of_text(text));
}

enum conclave_code check_id(struct machine_context *context, const char *field, struct slice id)
{
    if (envelope_id_valid(id)) {
        return CONCLAVE_OK;
    }
    return refuse(context, REFUSAL_ID_FORM, .field = slice_of_text(field), .value = id,
                  .limit = LIMIT_ID_BYTES);
}

enum conclave_code check_text(struct machine_context *context, const char *field, struct slice text,
                              size_t size_min, size_t size_max)
{
    return form_check_text(&context->error, field, text, size_min, size_max);
}

struct buffer *record_begin(struct machine_context *context, uint8_t version)
{
    buffer_clear(&context->record);
    encode_u8(&context->record, version);
    return &context->record;
}

void context_set_result(struct machine_context *context, const char *key, uint64_t value)
{
    struct codec_map map = codec_map_begin(&context->result);
    codec_write_text(&context->result, key);
    codec_write_u64(&context->result, value);
    codec_map_end(map);
}
