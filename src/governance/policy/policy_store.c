/* See policy_store.h. */
#include "governance/policy/policy_store.h"

#include "common/base/state_version.h"
#include "governance/policy/policy_feasibility.h"
#include "governance/state/events.h"
#include "governance/state/in_file.h"

#define POLICY_VERSION 1u

/* Decodes what a record has before the policy. */
static void decode_origin(struct decoder *decoder, struct policy_version *out)
{
    uint8_t record_version = decode_u8(decoder);
    out->author = decode_slice(decoder);
    out->index = decode_u64(decoder);
    out->time_ms = decode_u64(decoder);
    decoder->failed |= record_version != POLICY_VERSION;
}

enum conclave_code policy_load(struct kv_transaction *transaction, struct slice id,
                               uint32_t version, struct policy_version *out)
{
    struct slice value;
    out->version = version;
    if (version == 0) {
        TRY(in_file_find(transaction, KEY_POLICY_ID, id));
    }
    TRY(store_get_version(transaction, KEY_POLICY_ID, KEY_POLICY, id, &out->version, &value));
    struct decoder decoder = decoder_of(value);
    decode_origin(&decoder, out);
    policy_decode(&decoder, &out->policy);
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code policy_load_or_quick(struct kv_transaction *transaction, uint32_t state_version,
                                        struct slice id, struct policy_version *out)
{
    enum conclave_code code = policy_load(transaction, id, 0, out);
    const struct policy *quick = state_version >= STATE_VERSION_6 ? policy_quick(id) : NULL;
    if (code != CONCLAVE_NOT_FOUND || quick == NULL) {
        return code;
    }
    *out = (struct policy_version){.author = slice_of("", 0), .policy = *quick};
    return CONCLAVE_OK;
}

enum conclave_code policy_insert(struct machine_context *context, struct slice id,
                                 struct slice author, const struct policy *policy,
                                 uint32_t *version)
{
    struct key key;
    key_of_id(&key, KEY_POLICY_ID, id);
    uint32_t newest = 0;
    enum conclave_code code = store_get_u32(context->transaction, &key, &newest);
    if (code != CONCLAVE_OK && code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    if (newest == UINT32_MAX) {
        return refuse(context, REFUSAL_POLICY_VERSIONS_FULL, .policy = id);
    }
    *version = newest + 1;
    TRY(store_put_u32(context->transaction, &key, *version));
    struct buffer *record = record_begin(context, POLICY_VERSION);
    encode_slice(record, author);
    encode_u64(record, context->index);
    encode_u64(record, context->head.time_ms);
    policy_encode(record, policy);
    key_of_version(&key, KEY_POLICY, id, *version);
    TRY(store_put(context->transaction, &key, record));
    return event_policy_changed(context, id, *version);
}

enum conclave_code policies_begin_file(struct machine_context *context)
{
    return in_file_begin(context->transaction, KEY_POLICY_ID);
}

/* Sets `same` to whether the policy is equal to the newest version with this id. */
static enum conclave_code is_stored(struct machine_context *context, struct slice id,
                                    const struct policy *policy, bool *same)
{
    struct policy_version newest = {0};
    struct slice value;
    *same = false;
    enum conclave_code code = store_get_version(context->transaction, KEY_POLICY_ID, KEY_POLICY, id,
                                                &newest.version, &value);
    if (code != CONCLAVE_OK) {
        return code == CONCLAVE_NOT_FOUND ? CONCLAVE_OK : code;
    }
    struct decoder decoder = decoder_of(value);
    decode_origin(&decoder, &newest);
    buffer_clear(&context->record);
    policy_encode(&context->record, policy);
    if (decoder.failed || context->record.status != CONCLAVE_OK) {
        return decoder.failed ? CONCLAVE_CORRUPT : store_buffer_failure(&context->record);
    }
    *same = slice_equal(slice_of(value.data + decoder.offset, value.size - decoder.offset),
                        buffer_slice(&context->record));
    return CONCLAVE_OK;
}

enum conclave_code policy_adopt(struct machine_context *context, struct slice id,
                                struct slice author, const struct policy *policy)
{
    bool same;
    uint32_t version;
    TRY(is_stored(context, id, policy, &same));
    if (!same) {
        TRY(policy_insert(context, id, author, policy, &version));
    }
    return in_file_add(context->transaction, KEY_POLICY_ID, id);
}

enum conclave_code policy_begin_presets(struct machine_context *context, struct slice author)
{
    size_t count;
    const struct policy_preset *presets = policy_presets_4(&count);
    for (size_t i = 0; i < count; i++) {
        struct key key;
        bool taken;
        uint32_t version;
        struct slice id = slice_of_text(presets[i].id);
        key_of_id(&key, KEY_POLICY_ID, id);
        TRY(store_has(context->transaction, &key, &taken));
        struct policy policy = presets[i].policy;
        if (context->head.state_version >= STATE_VERSION_8) {
            policy.rule.tie = TALLY_TIE_SAID;
        }
        if (!taken) {
            TRY(policy_insert(context, id, author, &policy, &version));
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code policy_correct_presets(struct machine_context *context, struct slice author)
{
    size_t count;
    const struct policy_preset *presets = policy_presets_4(&count);
    for (size_t i = 0; !has_constitution(context) && i < count; i++) {
        struct slice id = slice_of_text(presets[i].id);
        struct policy_version stored;
        TRY(policy_load(context->transaction, id, 0, &stored));
        /* A chair cannot have written a rule for ties before the presets came. */
        if (stored.version == 1 && stored.policy.rule.tie == TALLY_TIE_LISTED) {
            struct policy policy = presets[i].policy;
            policy.rule.tie = TALLY_TIE_SAID;
            TRY(policy_insert(context, id, author, &policy, &stored.version));
        }
    }
    return CONCLAVE_OK;
}

struct policy_body {
    struct slice id;
    const msgpack_object *policy;
};

enum conclave_code policy_apply_put(struct machine_context *context, const struct command *command)
{
    static const struct codec_field fields[] = {
        {"id", CODEC_STRING, true, offsetof(struct policy_body, id), 0, 0},
        {"policy", CODEC_MAP, true, offsetof(struct policy_body, policy), 0, 0},
    };
    struct policy_body body = {0};
    struct policy policy;
    uint32_t version;
    TRY(codec_decode_map(command->envelope->body, fields, sizeof fields / sizeof fields[0], true,
                         &body, &context->error));
    TRY(check_id(context, "id", body.id));
    TRY(policy_parse(context, body.policy, &policy));
    TRY(policy_check_feasibility(context, body.id, &policy));
    TRY(policy_insert(context, body.id, command->envelope->author, &policy, &version));
    context_set_result(context, "version", version);
    return CONCLAVE_OK;
}
