/* Answers, described as data: rows of fields with types.
 *
 * The rows are in answers/, a file for each subject, and answers/rows.h has their notation. The
 * following are made from them: OpenAPI, the tables of docs/reference/PROTOCOL.md and the types of
 * the web pages. Tests check that real answers match the rows, and that the rows have every field
 * that a front end reads.
 *
 * The state machine does not use these rows, so a change here changes no answer. */
#ifndef SCHEMA_SHAPE_H
#define SCHEMA_SHAPE_H

#include <stddef.h>

enum shape_form {
    SHAPE_ID,
    SHAPE_TEXT,
    SHAPE_FLAG,
    SHAPE_NUMBER,      /* unsigned; in JSON a string of decimal digits */
    SHAPE_SIGNED,      /* like NUMBER, but it can be negative */
    SHAPE_TIME,        /* like NUMBER, in milliseconds since 1970 */
    SHAPE_JSON_NUMBER, /* an integer that is a number in JSON; only in the gateway's own answers */
    SHAPE_BYTES,       /* `size` bytes, or any number if it is 0; in JSON hexadecimal */
    SHAPE_BASE64,      /* bytes that JSON shows in base64url instead (entry_json.h) */
    SHAPE_WORD,        /* one of the words in `text`: "open, closed or cancelled" */
    SHAPE_NAMED,       /* a reference to the shape whose name is `text` */
    SHAPE_AS_SENT,     /* like NAMED, for a map that is answered without its defaults filled in */
    SHAPE_NULLABLE,    /* nil, or a value of the type of fields[0] */
    SHAPE_LIST,        /* an array of values of the type of fields[0] */
    SHAPE_BY_KEY,      /* a map from arbitrary texts to values of the type of fields[0] */
    SHAPE_TUPLE,       /* an array with one item for each field */
    SHAPE_ONE_OF,      /* a value of the type of any one of `fields` */
    SHAPE_OBJECT,      /* a map with these fields */
    SHAPE_PLAIN_ITEM,  /* a map with the fields in `items` of the query named `text` (schema.h) */
    SHAPE_BODY,        /* the body of a command of the kind `text`, as its author wrote it */
    SHAPE_ANY_EVENT,   /* one of the events (schema.h) */
    SHAPE_ANY_RESULT   /* the result of one of the commands */
};

enum shape_presence {
    SHAPE_ALWAYS,
    SHAPE_SOMETIMES,
    SHAPE_DEFAULTED, /* a command may omit it, and an answer always has it */
    SHAPE_INCLUDED   /* not a field itself: includes all fields of its type here */
};

struct shape_field {
    const char *name;
    const struct shape_type *type; /* NULL: the end of the fields */
    enum shape_presence presence;
    const char *help; /* Markdown, or "" if the name says enough */
};

struct shape_type {
    enum shape_form form;
    const char *text;
    size_t size;
    const struct shape_field *fields;
};

/* What a shape describes, and therefore what its name is. */
enum shape_kind {
    SHAPE_OF_VALUE,  /* a value that other shapes refer to: "tally" */
    SHAPE_OF_ANSWER, /* the answer to a method: "poll.get" */
    SHAPE_OF_RESULT, /* the result of a kind of command: "poll.open"; empty by default */
    SHAPE_OF_BODY,   /* the fields in a command's body whose type schema.h cannot express */
    SHAPE_OF_GATEWAY /* a named value that only the HTTP API has: "report" */
};

struct shape {
    enum shape_kind kind;
    const char *name; /* NULL: the end of a subject's shapes */
    const char *help; /* sentences in Markdown, or "" */
    const struct shape_type *type;
};

/* Returns the i-th shape, or NULL after the last one. */
const struct shape *shape_get(size_t i);

/* Returns the shape of this kind and name, or NULL. */
const struct shape *shape_find(enum shape_kind kind, const char *name);

/* Returns the shape that a type of the form SHAPE_NAMED refers to. It must exist. */
const struct shape *shape_named(const char *name);

/* Returns a field of a shape that is an object. Returns NULL if `shape` is NULL or lacks it. */
const struct shape_field *shape_find_field(const struct shape *shape, const char *name);

#endif
