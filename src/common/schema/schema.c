/* Builds the tables of descriptions, and decodes and writes values by them. See schema.h. */
#include "common/schema/schema.h"

#include <stddef.h>

#include "common/base/numbers.h"
#include "common/codec/writer.h"
#include "common/auth/node_author.h"
#include "common/schema/all.h"

/* --- Tables --- */

/* Defines a function for each description, which returns its fields. `target` is the description's
 * struct, in which FIELD finds the offsets. */
#define FIELD(name_, type_, needed_, min_, max_, help_) \
    {#name_, SCHEMA_##type_, SCHEMA_##needed_, offsetof(target, name_), (min_), (max_), (help_)},
#define END_OF_FIELDS \
    { \
        .name = NULL, .offset = sizeof(target) \
    }
#define FIELDS_OF(struct_, FIELDS_) \
    static const struct schema_field *fields_of_##struct_(void) \
    { \
        typedef struct struct_ target; \
        static const struct schema_field fields[] = {FIELDS_(FIELD) END_OF_FIELDS}; \
        return fields; \
    }
#define BODY_FIELDS(name_, FIELDS_, ...)   FIELDS_OF(name_##_body, FIELDS_)
#define PARAMS_FIELDS(name_, FIELDS_, ...) FIELDS_OF(name_##_params, FIELDS_)
#define EVENT_FIELDS(name_, FIELDS_, ...)  FIELDS_OF(name_##_event, FIELDS_)
#define ITEM_FIELDS(name_, FIELDS_)        FIELDS_OF(name_##_item, FIELDS_)

SCHEMA_COMMANDS(BODY_FIELDS)
SCHEMA_ITEMS(ITEM_FIELDS)
SCHEMA_QUERIES(PARAMS_FIELDS)
SESSION_METHODS(PARAMS_FIELDS)
SCHEMA_EVENTS(EVENT_FIELDS)

#define COMMAND(name_, FIELDS_, kind_, since_, roles_, ...) \
    {.rule = {(kind_), ROLES_##roles_, ROLES_##roles_}, \
     .since = (since_), \
     .fields = fields_of_##name_##_body, \
     __VA_ARGS__},
/* Public reads give to everybody what all readers may read, and no more. */
#define IF_PUBLIC(roles_) ((ROLE_SET(ROLE_APPLICANT) & (roles_)) != 0 ? ROLES_ALL : (roles_))
#define METHOD(name_, FIELDS_, method_, roles_, ...) \
    {.rule = {(method_), ROLES_##roles_, IF_PUBLIC(ROLES_##roles_)}, \
     .fields = fields_of_##name_##_params, \
     __VA_ARGS__},
#define QUERY(name_, FIELDS_, method_, ...) METHOD(name_, FIELDS_, method_, READERS, __VA_ARGS__)
#define EVENT(name_, FIELDS_, type_, when_) {(type_), fields_of_##name_##_event, (when_)},

static const struct schema_command commands[] = {SCHEMA_COMMANDS(COMMAND)};
static const struct schema_query queries[] = {SESSION_METHODS(METHOD) SCHEMA_QUERIES(QUERY)};
static const struct schema_event events[] = {SCHEMA_EVENTS(EVENT)};

const struct schema_command *schema_commands(size_t *count)
{
    *count = COUNT_OF(commands);
    return commands;
}

const struct schema_query *schema_queries(size_t *count)
{
    *count = COUNT_OF(queries);
    return queries;
}

const struct schema_event *schema_events(size_t *count)
{
    *count = COUNT_OF(events);
    return events;
}

const struct schema_command *schema_find_command(struct slice kind)
{
    for (size_t i = 0; i < COUNT_OF(commands); i++) {
        if (slice_is_text(kind, commands[i].rule.name)) {
            return &commands[i];
        }
    }
    return NULL;
}

const struct schema_query *schema_find_query(struct slice method)
{
    for (size_t i = 0; i < COUNT_OF(queries); i++) {
        if (slice_is_text(method, queries[i].rule.name)) {
            return &queries[i];
        }
    }
    return NULL;
}

const struct schema_event *schema_find_event(struct slice type)
{
    for (size_t i = 0; i < COUNT_OF(events); i++) {
        if (slice_is_text(type, events[i].type)) {
            return &events[i];
        }
    }
    return NULL;
}

const uint8_t *schema_named_key(const struct envelope *envelope)
{
    static const struct codec_field field = {"by", CODEC_BYTES, true, 0, 32, 32};
    const struct schema_command *schema = schema_find_command(envelope->kind);
    if (schema == NULL ||
        (schema->rule.allowed != ROLES_NAMED_KEY && schema->rule.allowed != ROLES_NODE_KEY)) {
        return NULL;
    }
    struct slice key;
    struct codec_error error;
    return codec_decode_map(envelope->body, &field, 1, false, &key, &error) == CONCLAVE_OK
               ? key.data
               : NULL;
}

bool schema_is_by_node(const struct envelope *envelope)
{
    return slice_is_text(envelope->author, NODE_AUTHOR) && schema_named_key(envelope) != NULL &&
           schema_find_command(envelope->kind)->rule.allowed == ROLES_NODE_KEY;
}

/* --- Types --- */

static const struct {
    enum codec_field_type codec;
    const char *notation;
    const char *argument;
} types[] = {
#define T(name_, type_, codec_, notation_, argument_) {(codec_), (notation_), (argument_)},
    SCHEMA_TYPES(T)
#undef T
};

const char *schema_type_notation(enum schema_type type)
{
    return types[type].notation;
}

const char *schema_type_argument(enum schema_type type)
{
    return types[type].argument;
}

bool schema_is_number(enum schema_type type)
{
    return types[type].codec == CODEC_U64;
}

bool schema_is_slice(enum schema_type type)
{
    return types[type].codec == CODEC_STRING || types[type].codec == CODEC_BYTES;
}

/* --- Reading and writing --- */

enum conclave_code schema_decode(const struct schema_field *fields, const msgpack_object *map,
                                 bool strict, void *target, struct codec_error *error)
{
    struct codec_field codec_fields[SCHEMA_FIELDS_MAX];
    const uint64_t absent = SCHEMA_ABSENT;
    size_t count = 0;
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        ASSERT(count < SCHEMA_FIELDS_MAX);
        /* The range of a NUMBER is not checked here (schema.h). But an optional number must differ
         * from SCHEMA_ABSENT. */
        bool number = schema_is_number(field->type);
        bool bounded = number && field->type != SCHEMA_NUMBER;
        uint64_t most = bounded ? field->max : 0;
        if (number && field->needed == SCHEMA_OPTIONAL && (most == 0 || most == SCHEMA_ABSENT)) {
            most = SCHEMA_ABSENT - 1;
        }
        codec_fields[count++] = (struct codec_field){.name = field->name,
                                                     .type = types[field->type].codec,
                                                     .required = field->needed == SCHEMA_REQUIRED,
                                                     .offset = field->offset,
                                                     .size_min = bounded ? field->min : 0,
                                                     .size_max = most};
        if (number) {
            memcpy((uint8_t *)target + field->offset, &absent, sizeof absent);
        }
    }
    return codec_decode_map(map, codec_fields, count, strict, target, error);
}

uint32_t schema_count(const struct schema_field *fields)
{
    uint32_t count = 0;
    while (fields[count].name != NULL) {
        count++;
    }
    return count;
}

void schema_write(const struct schema_field *fields, const void *source, struct buffer *buffer)
{
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        const uint8_t *place = (const uint8_t *)source + field->offset;
        struct slice bytes;
        uint64_t number;
        bool flag;
        codec_write_text(buffer, field->name);
        switch (types[field->type].codec) {
        case CODEC_U64:
            memcpy(&number, place, sizeof number);
            codec_write_u64(buffer, number);
            break;
        case CODEC_BOOL:
            memcpy(&flag, place, sizeof flag);
            codec_write_bool(buffer, flag);
            break;
        case CODEC_STRING:
            memcpy(&bytes, place, sizeof bytes);
            codec_write_string(buffer, bytes);
            break;
        case CODEC_BYTES:
            memcpy(&bytes, place, sizeof bytes);
            codec_write_bytes(buffer, bytes);
            break;
        case CODEC_I64:
        case CODEC_ANY:
        case CODEC_ARRAY:
        case CODEC_MAP:
            UNREACHABLE("a field that is packed by hand");
        }
    }
}

bool schema_next_word(const char **list, struct slice *word)
{
    const char *separator = strstr(*list, ", ") != NULL ? ", " : " or ";
    const char *end = strstr(*list, separator);
    *word = slice_of(*list, end != NULL ? (size_t)(end - *list) : strlen(*list));
    *list += word->size + (end != NULL ? strlen(separator) : 0);
    return word->size > 0;
}
