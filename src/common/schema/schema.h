/* Commands, queries and events, each described once.
 *
 * A description has the fields with their types and limits, who may use it, and texts for people.
 * The following are made from the descriptions: the decoders of bodies and params, the role table,
 * "plain" subcommands of the command line, which have no code of their own, with their help, the
 * tables of the documentation, and the fuzzers' seeds. docs/internals/HACKING.md, "Adding a
 * command", shows an example. Answers and the results of commands are described in the same spirit
 * by shape.h.
 *
 * Each subject has a file with its descriptions (member.h, poll.h, ...). They are X macros, like
 * CONCLAVE_CODES in conclave/codes.h:
 *
 *     F(name, type, needed, min, max, help)     a field; SCHEMA_TYPES says what min and max mean
 *     C(name, FIELDS, kind, since, roles, ...)  a command; `...` initializes struct schema_command
 *     Q(name, FIELDS, method, ...)              a query, likewise
 *     E(name, FIELDS, type, when)               an event
 *     I(name, FIELDS)                           an item in the answer of a plain query
 *
 * A command has the struct `NAME_body`, a query `NAME_params`, an event `NAME_event` and an item
 * `NAME_item`, with a member for each field.
 */
#ifndef SCHEMA_SCHEMA_H
#define SCHEMA_SCHEMA_H

#include <conclave/limits.h>

#include "common/auth/roles.h"
#include "common/base/buffer.h"
#include "common/base/state_version.h"
#include "common/codec/envelope.h"
#include "common/codec/reader.h"

/* T(TYPE, type in C, codec type, notation in PROTOCOL.md, name of a value in the help).
 *
 * `min` and `max` limit the bytes of a text, the value of a number, or the number of labels. If
 * `max` is 0, there is no upper limit. The help of a WORD lists the allowed words: "active,
 * suspended or retired". Fixed effects are checked against them, so a new word in a command that
 * can be one changes the state machine. shape.h describes the value of a LIST or MAP. */
#define SCHEMA_TYPES(T) \
    T(ID, struct slice, CODEC_STRING, "id", "ID")       /* of an existing object */ \
    T(NEW_ID, struct slice, CODEC_STRING, "id", "ID")   /* of a new object */ \
    T(TEXT, struct slice, CODEC_STRING, "str", "TEXT")  /* one line */ \
    T(PROSE, struct slice, CODEC_STRING, "str", "TEXT") /* any number of lines */ \
    T(WORD, struct slice, CODEC_STRING, "str", "WORD")  /* one of the words in its help */ \
    T(BYTES, struct slice, CODEC_BYTES, "bin", "HEX") \
    T(FLAG, bool, CODEC_BOOL, "bool", NULL) \
    T(NUMBER, uint64_t, CODEC_U64, "uint", "N") \
    T(NODE, uint64_t, CODEC_U64, "node", "NODE") \
    T(INDEX, uint64_t, CODEC_U64, "index", "INDEX") /* of a log entry */ \
    T(TIME, uint64_t, CODEC_U64, "ms", "TIME")      /* milliseconds since 1970 */ \
    T(LABELS, const msgpack_object *, CODEC_ARRAY, "[label]", "LABEL") \
    T(LIST, const msgpack_object *, CODEC_ARRAY, "array", NULL) /* has its own parser */ \
    T(MAP, const msgpack_object *, CODEC_MAP, "map", NULL)      /* has its own parser */

enum schema_type {
#define T(name_, ...) SCHEMA_##name_,
    SCHEMA_TYPES(T)
#undef T
};

enum schema_needed {
    SCHEMA_OPTIONAL,
    SCHEMA_REQUIRED
};

#define SCHEMA_FIELDS_MAX 16u

/* The value of an optional number that is missing. */
#define SCHEMA_ABSENT UINT64_MAX

struct schema_field {
    const char *name; /* NULL: the end of the table, where `offset` is the size of the struct */
    enum schema_type type;
    enum schema_needed needed;
    size_t offset; /* of the field's member in the generated struct (NAME_body etc.) */
    uint64_t min, max;
    const char *help;
};

/* Returns the fields of a description. */
typedef const struct schema_field *schema_fields(void);

struct schema_command {
    struct role_rule rule; /* its name is the kind: "proposal.withdraw" */
    uint32_t since;        /* the first state machine version that has it */
    schema_fields *fields;
    const char *summary; /* one line without a full stop */
    const char *details; /* sentences in Markdown, or NULL */
    const char *example; /* a body in JSON, with ' for " and "hex:..." for bytes */
    /* The text that the generated ("plain") subcommand prints after success: "withdrew {id}".
     * Braces enclose a field of the body or of the result. NULL: there is no plain command for this
     * kind (tools/conclave/commands/plain.h). */
    const char *done;
};

struct schema_query {
    struct role_rule rule; /* its name is the method: "poll.get" */
    schema_fields *fields; /* its params */
    const char *details;   /* sentences in Markdown, or NULL */
    const char *example;   /* sample params, in the notation of a command's `example` */
    /* The fields of the items in the answer, which the generated ("plain") subcommand prints as a
     * table. NULL: there is no plain command for this query. */
    schema_fields *items;
    const char *last_column; /* only --json shows the fields after this one; NULL: the last field */
    const char *summary;     /* one line for the help of the generated subcommand */
    /* The path in the HTTP API, below /api/v1/. Braces enclose a field of the params; the other
     * fields are in the query string. NULL: the HTTP API does not have this query. */
    const char *path;
};

struct schema_event {
    const char *type; /* "poll.opened" */
    schema_fields *fields;
    const char *when;
};

/* Return all descriptions and set `count`. */
const struct schema_command *schema_commands(size_t *count);
const struct schema_query *schema_queries(size_t *count);
const struct schema_event *schema_events(size_t *count);

/* Return the description of a kind of command, a method or a type of event, or NULL. */
const struct schema_command *schema_find_command(struct slice kind);
const struct schema_query *schema_find_query(struct slice method);
const struct schema_event *schema_find_event(struct slice type);

/* Returns the public key in the field `by` if that key signs commands of this kind
 * (ROLES_NAMED_KEY). Returns NULL for other kinds, and if the field is not 32 bytes. */
const uint8_t *schema_named_key(const struct envelope *envelope);

/* Returns whether a node or a token signs the command, and no member (ROLES_NODE_KEY). */
bool schema_is_by_node(const struct envelope *envelope);

/* Decodes a map into the description's struct. A missing text has NULL data, and a missing number
 * is SCHEMA_ABSENT. Returns BAD_REQUEST if a required field is missing, a field has the wrong type,
 * a node, index or time is out of range, or (if `strict`) a field is unknown. Does not check the
 * content of texts or the range of a NUMBER. For commands, governance/state/body.h checks these and
 * refuses them with BAD_VALUE. */
enum conclave_code schema_decode(const struct schema_field *fields, const msgpack_object *map,
                                 bool strict, void *target, struct codec_error *error) MUST_USE;

/* Writes the fields of a struct as pairs of a map. The caller has written the map's head, with
 * schema_count pairs. Does not support fields of the types LABELS, LIST and MAP. */
void schema_write(const struct schema_field *fields, const void *source, struct buffer *buffer);
uint32_t schema_count(const struct schema_field *fields);

/* Takes the first word from the help of a WORD, and moves `list` to the next. Returns false if no
 * word is left. */
bool schema_next_word(const char **list, struct slice *word);

/* Return whether a field of this type is stored as a uint64_t, or as a slice of text or bytes. */
bool schema_is_number(enum schema_type type);
bool schema_is_slice(enum schema_type type);

/* Return the type's notation in PROTOCOL.md, and the name of its values in the help of the command
 * line. The second is NULL for flags, and for types that options do not support. */
const char *schema_type_notation(enum schema_type type);
const char *schema_type_argument(enum schema_type type);

/* --- The structs of the descriptions --- */

#define T(name_, type_, ...) typedef type_ schema_c_##name_;
SCHEMA_TYPES(T)
#undef T

#define SCHEMA_MEMBER(name_, type_, ...) schema_c_##type_ name_;
#define SCHEMA_BODY(name_, FIELDS_, ...) \
    struct name_##_body { \
        FIELDS_(SCHEMA_MEMBER) \
    };
#define SCHEMA_PARAMS(name_, FIELDS_, ...) \
    struct name_##_params { \
        FIELDS_(SCHEMA_MEMBER) \
    };
#define SCHEMA_EVENT(name_, FIELDS_, ...) \
    struct name_##_event { \
        FIELDS_(SCHEMA_MEMBER) \
    };
#define SCHEMA_ITEM(name_, FIELDS_) \
    struct name_##_item { \
        FIELDS_(SCHEMA_MEMBER) \
    };

#endif
