/* Decodes maps with text keys into structs, by a table of fields. */
#include "common/codec/reader.h"

#include "common/codec/utf8.h"

#define MAP_FIELDS_MAX      64u /* a 64-bit mask records which fields were found */
#define MAP_KEY_SHOWN_BYTES 48u /* bytes of an unknown key that an error shows */

static enum conclave_code wrong_type(const struct codec_field *field, struct codec_error *error)
{
    static const enum refusal_reason reasons[] = {
        [CODEC_U64] = REFUSAL_FIELD_NOT_NUMBER,   [CODEC_I64] = REFUSAL_FIELD_NOT_INTEGER,
        [CODEC_BOOL] = REFUSAL_FIELD_NOT_BOOLEAN, [CODEC_STRING] = REFUSAL_FIELD_NOT_TEXT,
        [CODEC_BYTES] = REFUSAL_FIELD_NOT_BYTES,  [CODEC_ARRAY] = REFUSAL_FIELD_NOT_ARRAY,
        [CODEC_MAP] = REFUSAL_FIELD_NOT_MAP,
    };
    ASSERT(reasons[field->type] != REFUSAL_NONE); /* CODEC_ANY fits any value */
    return codec_refuse(error, reasons[field->type], .field = slice_of_text(field->name));
}

static enum conclave_code refuse_size(const struct codec_field *field, uint64_t size,
                                      struct codec_error *error)
{
    bool is_number = field->type == CODEC_U64;
    bool has_bytes = field->type == CODEC_STRING || field->type == CODEC_BYTES;
    struct slice name = slice_of_text(field->name);
    if (size < field->size_min) {
        return codec_refuse(error,
                            is_number   ? REFUSAL_FIELD_LOW
                            : has_bytes ? REFUSAL_FIELD_SHORT
                                        : REFUSAL_FIELD_FEW,
                            .field = name, .got = size, .least = field->size_min);
    }
    return codec_refuse(error,
                        is_number   ? REFUSAL_FIELD_HIGH
                        : has_bytes ? REFUSAL_FIELD_LONG
                                    : REFUSAL_FIELD_MANY,
                        .field = name, .got = size, .limit = field->size_max);
}

static inline enum conclave_code check_bounds(const struct codec_field *field, uint64_t size,
                                              struct codec_error *error)
{
    bool fits = size >= field->size_min && (field->size_max == 0 || size <= field->size_max);
    return fits ? CONCLAVE_OK : refuse_size(field, size, error);
}

static enum conclave_code store_integer(const struct codec_field *field,
                                        const msgpack_object *object, void *place,
                                        struct codec_error *error)
{
    uint64_t number;
    enum conclave_code rv = codec_get_u64(object, &number);
    if (rv != CONCLAVE_OK) {
        return wrong_type(field, error);
    }
    TRY(check_bounds(field, number, error));
    memcpy(place, &number, sizeof number);
    return CONCLAVE_OK;
}

static enum conclave_code store_bytes(const struct codec_field *field, const msgpack_object *object,
                                      void *place, struct codec_error *error)
{
    struct slice bytes;
    enum conclave_code rv = field->type == CODEC_STRING ? codec_get_string(object, &bytes)
                                                        : codec_get_bytes(object, &bytes);
    if (rv != CONCLAVE_OK) {
        return wrong_type(field, error);
    }
    TRY(check_bounds(field, bytes.size, error));
    memcpy(place, &bytes, sizeof bytes);
    return CONCLAVE_OK;
}

static enum conclave_code store_container(const struct codec_field *field,
                                          const msgpack_object *object, void *place,
                                          struct codec_error *error)
{
    msgpack_object_type wanted = field->type == CODEC_ARRAY ? MSGPACK_OBJECT_ARRAY
                                                            : MSGPACK_OBJECT_MAP;
    if (object->type != wanted) {
        return wrong_type(field, error);
    }
    uint32_t count = field->type == CODEC_ARRAY ? object->via.array.size : object->via.map.size;
    TRY(check_bounds(field, count, error));
    memcpy(place, &object, sizeof object);
    return CONCLAVE_OK;
}

static enum conclave_code store_simple(const struct codec_field *field,
                                       const msgpack_object *object, void *place,
                                       struct codec_error *error)
{
    int64_t number;
    bool truth;
    enum conclave_code rv = CONCLAVE_OK;
    if (field->type == CODEC_ANY) {
        memcpy(place, &object, sizeof object);
    } else if (field->type == CODEC_BOOL) {
        rv = codec_get_bool(object, &truth);
        if (rv == CONCLAVE_OK) {
            memcpy(place, &truth, sizeof truth);
        }
    } else {
        ASSERT(field->type == CODEC_I64);
        rv = codec_get_i64(object, &number);
        if (rv == CONCLAVE_OK) {
            memcpy(place, &number, sizeof number);
        }
    }
    return rv == CONCLAVE_OK ? rv : wrong_type(field, error);
}

static enum conclave_code store_field(const struct codec_field *field, const msgpack_object *object,
                                      void *target, struct codec_error *error)
{
    void *place = (uint8_t *)target + field->offset;
    switch (field->type) {
    case CODEC_U64:
        return store_integer(field, object, place, error);
    case CODEC_STRING:
    case CODEC_BYTES:
        return store_bytes(field, object, place, error);
    case CODEC_ARRAY:
    case CODEC_MAP:
        return store_container(field, object, place, error);
    case CODEC_I64:
    case CODEC_BOOL:
    case CODEC_ANY:
        return store_simple(field, object, place, error);
    }
    UNREACHABLE("field type");
}

/* Copies a key for an error message. Replaces every byte that is not printable ASCII with '?'. */
static void show_key(struct slice key, char shown[MAP_KEY_SHOWN_BYTES + 1])
{
    size_t size = key.size < MAP_KEY_SHOWN_BYTES ? key.size : MAP_KEY_SHOWN_BYTES;
    for (size_t i = 0; i < size; i++) {
        uint8_t byte = key.data[i];
        shown[i] = byte >= 0x20 && byte < 0x7f && byte != '"' ? (char)byte : '?';
    }
    shown[size] = '\0';
}

static size_t find_field(const struct codec_field *fields, size_t field_count, struct slice key)
{
    size_t i = 0;
    while (i < field_count && !slice_is_text(key, fields[i].name)) {
        i++;
    }
    return i;
}

static enum conclave_code decode_pair(const msgpack_object_kv *pair,
                                      const struct codec_field *fields, size_t field_count,
                                      bool strict, uint64_t *seen, void *target,
                                      struct codec_error *error)
{
    char shown[MAP_KEY_SHOWN_BYTES + 1];
    struct slice key;
    enum conclave_code rv = codec_get_string(&pair->key, &key);
    if (rv != CONCLAVE_OK) {
        return codec_refuse(error, REFUSAL_FIELD_NAME_FORM);
    }
    size_t i = find_field(fields, field_count, key);
    if (i == field_count) {
        if (!strict) {
            return CONCLAVE_OK;
        }
        show_key(key, shown);
        return codec_refuse(error, REFUSAL_FIELD_UNKNOWN, .field = slice_of_text(shown));
    }
    if ((*seen & UINT64_C(1) << i) != 0) {
        return codec_refuse(error, REFUSAL_FIELD_TWICE, .field = slice_of_text(fields[i].name));
    }
    *seen |= UINT64_C(1) << i;
    return store_field(&fields[i], &pair->val, target, error);
}

enum conclave_code codec_decode_map(const msgpack_object *object, const struct codec_field *fields,
                                    size_t field_count, bool strict, void *target,
                                    struct codec_error *error)
{
    ASSERT(object != NULL && target != NULL && error != NULL);
    ASSERT(fields != NULL || field_count == 0);
    ASSERT(field_count <= MAP_FIELDS_MAX);
    if (object->type != MSGPACK_OBJECT_MAP) {
        return codec_refuse(error, REFUSAL_NOT_A_MAP);
    }
    uint64_t seen = 0;
    for (uint32_t i = 0; i < object->via.map.size; i++) {
        TRY(decode_pair(&object->via.map.ptr[i], fields, field_count, strict, &seen, target,
                        error));
    }
    for (size_t i = 0; i < field_count; i++) {
        if (fields[i].required && (seen & UINT64_C(1) << i) == 0) {
            return codec_refuse(error, REFUSAL_FIELD_MISSING,
                                .field = slice_of_text(fields[i].name));
        }
    }
    return CONCLAVE_OK;
}
