/* Lists the params of a query or the fields of a command in one expression:
 *
 *     PARAMS(param_text("poll", id), param_if(is_short, param_number("limit", 20)))
 *
 * The list refers to its values, and is valid until the end of the enclosing block. body.h is for
 * fields that are collected in a loop or by several functions. */
#ifndef ANSWER_PARAMS_H
#define ANSWER_PARAMS_H

#include "client/answer/body.h"

enum param_type {
    PARAM_END,
    PARAM_OMITTED,
    PARAM_TEXT,
    PARAM_NUMBER,
    PARAM_FLAG,
    PARAM_BYTES,
    PARAM_JSON,
    PARAM_FIELDS,
    PARAM_BODY
};

struct param {
    enum param_type type;
    const char *key;
    union {
        const char *text;
        uint64_t number;
        bool flag;
        struct slice bytes;
        const json_t *json;
        const struct body *body;
    };
};

#define PARAMS(...) ((const struct param[]){__VA_ARGS__, {.type = PARAM_END}})

struct param param_text(const char *key, const char *text); /* NULL: omitted */
struct param param_number(const char *key, uint64_t number);
struct param param_flag(const char *key, bool flag);
struct param param_bytes(const char *key, struct slice bytes);
struct param param_json(const char *key, const json_t *json); /* NULL: omitted */

/* Return a param that expands to all fields of a JSON object or of a body (NULL: none). The caller
 * still owns the object or body. */
struct param param_fields(const json_t *object);
struct param param_body(const struct body *body);

/* Omits `param` unless `is_given`. */
struct param param_if(bool is_given, struct param param);

/* Adds the params (NULL: none) to a body. */
void params_write(const struct param *params, struct body *body);

#endif
