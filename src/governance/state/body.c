/* See body.h. */
#include "governance/state/body.h"

#include "common/schema/schema.h"

static enum conclave_code check_prose(struct machine_context *context,
                                      const struct schema_field *field, struct slice text)
{
    if (text.size >= field->min && (field->max == 0 || text.size <= field->max)) {
        return CONCLAVE_OK;
    }
    if (field->min == 0) {
        return refuse(context, REFUSAL_TEXT_LONG, .field = slice_of_text(field->name),
                      .got = text.size, .limit = field->max);
    }
    return refuse(context, REFUSAL_TEXT_SIZE, .field = slice_of_text(field->name), .got = text.size,
                  .least = field->min, .limit = field->max);
}

static enum conclave_code check_slice(struct machine_context *context,
                                      const struct schema_field *field, struct slice value)
{
    switch (field->type) {
    case SCHEMA_NEW_ID:
        return check_id(context, field->name, value);
    case SCHEMA_TEXT:
        return check_text(context, field->name, value, field->min,
                          field->max == 0 ? SIZE_MAX : field->max);
    case SCHEMA_PROSE:
    case SCHEMA_BYTES:
        return check_prose(context, field, value);
    default:
        /* The handler checks enumerated values, and whether ids exist. */
        return CONCLAVE_OK;
    }
}

static enum conclave_code check_number(struct machine_context *context,
                                       const struct schema_field *field, uint64_t value)
{
    uint64_t most = field->max == 0 ? UINT64_MAX : field->max;
    if (value >= field->min && value <= most) {
        return CONCLAVE_OK;
    }
    return refuse(context, REFUSAL_NUMBER_RANGE, .field = slice_of_text(field->name), .got = value,
                  .least = field->min, .limit = most);
}

static enum conclave_code decode(struct machine_context *context, const struct command *command,
                                 const struct schema_field *fields, void *body)
{
    TRY(schema_decode(fields, command->envelope->body, true, body, &context->error));
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        const uint8_t *place = (const uint8_t *)body + field->offset;
        struct slice text;
        uint64_t number;
        if (field->type == SCHEMA_NUMBER) {
            memcpy(&number, place, sizeof number);
            if (number != SCHEMA_ABSENT) {
                TRY(check_number(context, field, number));
            }
        } else if (schema_is_slice(field->type)) {
            memcpy(&text, place, sizeof text);
            if (text.data != NULL) {
                TRY(check_slice(context, field, text));
            }
        }
    }
    return CONCLAVE_OK;
}

enum conclave_code body_decode(struct machine_context *context, const struct command *command,
                               void *body)
{
    return decode(context, command, command->schema->fields(), body);
}

void body_fields_until(const struct command *command, const char *first_unknown,
                       struct schema_field known[SCHEMA_FIELDS_MAX])
{
    const struct schema_field *all = command->schema->fields();
    memset(known, 0, SCHEMA_FIELDS_MAX * sizeof known[0]);
    for (size_t i = 0; strcmp(all[i].name, first_unknown) != 0; i++) {
        ASSERT(all[i + 1].name != NULL && i + 1 < SCHEMA_FIELDS_MAX);
        known[i] = all[i];
    }
}

enum conclave_code body_decode_until(struct machine_context *context, const struct command *command,
                                     const char *first_unknown, void *body)
{
    struct schema_field known[SCHEMA_FIELDS_MAX];
    body_fields_until(command, first_unknown, known);
    return decode(context, command, known, body);
}

/* Returns whether the value is or contains SCHEMA_ABSENT. Sets `key` to the innermost map key on
 * the path to that number. The recursion is bounded, because the decoder has limited the depth to
 * LIMIT_NESTING. */
static bool find_absent(const msgpack_object *value, const msgpack_object **key)
{
    if (value->type == MSGPACK_OBJECT_MAP) {
        for (uint32_t i = 0; i < value->via.map.size; i++) {
            if (find_absent(&value->via.map.ptr[i].val, key)) {
                *key = *key == NULL ? &value->via.map.ptr[i].key : *key;
                return true;
            }
        }
    } else if (value->type == MSGPACK_OBJECT_ARRAY) {
        for (uint32_t i = 0; i < value->via.array.size; i++) {
            if (find_absent(&value->via.array.ptr[i], key)) {
                return true;
            }
        }
    }
    return value->type == MSGPACK_OBJECT_POSITIVE_INTEGER && value->via.u64 == SCHEMA_ABSENT;
}

enum conclave_code body_check_numbers(struct machine_context *context, const msgpack_object *body)
{
    const msgpack_object *key = NULL;
    struct slice name;
    if (context->head.state_version < STATE_VERSION_5 || !find_absent(body, &key)) {
        return CONCLAVE_OK;
    }
    return key != NULL && codec_get_string(key, &name) == CONCLAVE_OK
               ? refuse(context, REFUSAL_FIELD_HIGH, .field = name, .got = SCHEMA_ABSENT,
                        .limit = SCHEMA_ABSENT - 1)
               : refuse(context, REFUSAL_FIELD_NAME_FORM);
}
