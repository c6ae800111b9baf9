/* See track_store.h. */
#include "governance/track/track_store.h"

#include "common/schema/track.h"
#include "governance/state/body.h"
#include "governance/state/events.h"
#include "governance/state/in_file.h"

#define TRACK_VERSION              1u
#define TRACK_VERSION_CONSTITUTION 2u

/* Makes the key of a category, in lower case because categories are case-insensitive. */
static void category_key(struct key *key, struct slice category)
{
    key_begin(key, KEY_TRACK_CATEGORY);
    for (size_t i = 0; i < category.size; i++) {
        key_u8(key, slice_lower_case(category.data[i]));
    }
}

/* Decodes what a record has before the track. Returns the record's version. */
static uint8_t decode_origin(struct decoder *decoder, struct track_version *out)
{
    uint8_t record_version = decode_u8(decoder);
    out->author = decode_slice(decoder);
    out->index = decode_u64(decoder);
    out->time_ms = decode_u64(decoder);
    decoder->failed |= record_version != TRACK_VERSION &&
                       record_version != TRACK_VERSION_CONSTITUTION;
    return record_version;
}

enum conclave_code track_load(struct kv_transaction *transaction, struct slice id, uint32_t version,
                              struct buffer *copy, struct track_version *out)
{
    struct slice value;
    out->version = version;
    if (version == 0) {
        TRY(in_file_find(transaction, KEY_TRACK_ID, id));
    }
    TRY(store_get_version(transaction, KEY_TRACK_ID, KEY_TRACK, id, &out->version, &value));
    if (copy != NULL) {
        buffer_clear(copy);
        buffer_append(copy, value.data, value.size);
        value = buffer_slice(copy);
        TRY(copy->status);
    }
    struct decoder decoder = decoder_of(value);
    uint8_t record_version = decode_origin(&decoder, out);
    track_decode(&decoder, record_version == TRACK_VERSION_CONSTITUTION, &out->track);
    return decoder_done(&decoder) ? CONCLAVE_OK : CONCLAVE_CORRUPT;
}

enum conclave_code track_of_category(struct kv_transaction *transaction, struct slice category,
                                     struct slice *id)
{
    if (category.size == 0 || category.size > LIMIT_NAME_BYTES) {
        return CONCLAVE_NOT_FOUND;
    }
    struct key key;
    category_key(&key, category);
    return store_get(transaction, &key, id);
}

/* Refuses a category that another track lists. */
static enum conclave_code check_categories(struct machine_context *context, struct slice id,
                                           const struct track *track)
{
    for (uint32_t i = 0; i < track->category_count; i++) {
        struct slice other;
        enum conclave_code code =
            track_of_category(context->transaction, track->categories[i], &other);
        if (code == CONCLAVE_OK && !slice_equal(other, id)) {
            return refuse(context, REFUSAL_TRACK_CATEGORY_TAKEN, .value = track->categories[i],
                          .track = other);
        }
        if (store_failed(code)) {
            return code;
        }
    }
    return CONCLAVE_OK;
}

static enum conclave_code add_categories(struct machine_context *context, struct slice id,
                                         const struct track *track)
{
    struct key key;
    for (uint32_t i = 0; i < track->category_count; i++) {
        category_key(&key, track->categories[i]);
        buffer_clear(&context->record);
        encode_bytes(&context->record, id.data, id.size);
        TRY(store_put(context->transaction, &key, &context->record));
    }
    return CONCLAVE_OK;
}

/* Updates the index of categories: removes those of the track's previous version, and adds those of
 * the new one. */
static enum conclave_code write_categories(struct machine_context *context, struct slice id,
                                           const struct track *before, const struct track *track)
{
    struct key key;
    for (uint32_t i = 0; i < before->category_count; i++) {
        category_key(&key, before->categories[i]);
        TRY(store_remove(context->transaction, &key));
    }
    return add_categories(context, id, track);
}

/* Writes a version of a track that has passed all checks, and sends the event. */
static enum conclave_code write_version(struct machine_context *context, struct slice id,
                                        const struct track_version *version)
{
    struct key key;
    key_of_id(&key, KEY_TRACK_ID, id);
    TRY(store_put_u32(context->transaction, &key, version->version));
    struct buffer *record = record_begin(
        context, version->track.of_constitution ? TRACK_VERSION_CONSTITUTION : TRACK_VERSION);
    encode_slice(record, version->author);
    encode_u64(record, version->index);
    encode_u64(record, version->time_ms);
    track_encode(record, &version->track);
    key_of_version(&key, KEY_TRACK, id, version->version);
    TRY(store_put(context->transaction, &key, record));
    const struct track_changed_event event = {.track = id, .version = version->version};
    return event_emit(context, "track.changed", &event);
}

/* Stores `version` as the successor of `before`, which is zeroed for a new track. */
static enum conclave_code store_successor(struct machine_context *context, struct slice id,
                                          const struct track_version *before,
                                          struct track_version *version)
{
    if (before->version == UINT32_MAX) {
        return refuse(context, REFUSAL_TRACK_VERSIONS_FULL, .track = id);
    }
    TRY(check_categories(context, id, &version->track));
    TRY(write_categories(context, id, &before->track, &version->track));
    version->version = before->version + 1;
    version->index = context->index;
    version->time_ms = context->head.time_ms;
    return write_version(context, id, version);
}

/* Stores the next version of a track. */
static enum conclave_code insert(struct machine_context *context, struct slice id,
                                 struct track_version *version)
{
    struct track_version before = {0};
    struct buffer copy;
    buffer_init(&copy, KV_VALUE_BYTES);
    enum conclave_code code = track_load(context->transaction, id, 0, &copy, &before);
    if (code == CONCLAVE_OK || code == CONCLAVE_NOT_FOUND) {
        code = store_successor(context, id, &before, version);
    }
    buffer_close(&copy);
    return code;
}

enum conclave_code track_apply_put(struct machine_context *context, const struct command *command)
{
    struct track_put_body body = {0};
    struct track_version version = {.author = command->envelope->author};
    TRY(body_decode(context, command, &body));
    if (slice_is_text(body.id, TRACK_DIRECT)) {
        return refuse(context, REFUSAL_TRACK_DIRECT);
    }
    TRY(track_parse(context, body.track, &version.track));
    TRY(insert(context, body.id, &version));
    context_set_result(context, "version", version.version);
    return CONCLAVE_OK;
}

enum conclave_code tracks_begin_file(struct machine_context *context)
{
    struct key categories;
    key_begin(&categories, KEY_TRACK_CATEGORY);
    TRY(in_file_begin(context->transaction, KEY_TRACK_ID));
    return store_remove_prefix(context->transaction, &categories);
}

/* Stores the track as its next version, unless it is equal to the newest one. */
static enum conclave_code write_if_changed(struct machine_context *context, struct slice id,
                                           struct slice author, const struct track *track)
{
    struct track_version version = {0};
    struct slice value;
    enum conclave_code code = store_get_version(context->transaction, KEY_TRACK_ID, KEY_TRACK, id,
                                                &version.version, &value);
    if (code == CONCLAVE_OK) {
        struct decoder decoder = decoder_of(value);
        (void)decode_origin(&decoder, &version);
        buffer_clear(&context->record);
        track_encode(&context->record, track);
        if (decoder.failed || context->record.status != CONCLAVE_OK) {
            return decoder.failed ? CONCLAVE_CORRUPT : store_buffer_failure(&context->record);
        }
        struct slice stored = slice_of(value.data + decoder.offset, value.size - decoder.offset);
        if (slice_equal(stored, buffer_slice(&context->record))) {
            return CONCLAVE_OK;
        }
    } else if (code != CONCLAVE_NOT_FOUND) {
        return code;
    }
    if (version.version == UINT32_MAX) {
        return refuse(context, REFUSAL_TRACK_VERSIONS_FULL, .track = id);
    }
    version.version++;
    version.author = author;
    version.index = context->index;
    version.time_ms = context->head.time_ms;
    version.track = *track;
    return write_version(context, id, &version);
}

enum conclave_code track_adopt(struct machine_context *context, struct slice id,
                               struct slice author, const struct track *track)
{
    ASSERT(track->of_constitution);
    TRY(check_categories(context, id, track));
    TRY(add_categories(context, id, track));
    TRY(in_file_add(context->transaction, KEY_TRACK_ID, id));
    return write_if_changed(context, id, author, track);
}

enum conclave_code track_begin_presets(struct machine_context *context, struct slice author)
{
    size_t count;
    const struct track_preset *presets = track_presets(&count);
    for (size_t i = 0; i < count; i++) {
        struct track_version version = {.author = author, .track = presets[i].track};
        TRY(insert(context, slice_of_text(presets[i].id), &version));
    }
    return CONCLAVE_OK;
}
