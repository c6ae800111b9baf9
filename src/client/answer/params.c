/* See params.h. */
#include "client/answer/params.h"

struct param param_text(const char *key, const char *text)
{
    return (struct param){.type = PARAM_TEXT, .key = key, .text = text};
}

struct param param_number(const char *key, uint64_t number)
{
    return (struct param){.type = PARAM_NUMBER, .key = key, .number = number};
}

struct param param_flag(const char *key, bool flag)
{
    return (struct param){.type = PARAM_FLAG, .key = key, .flag = flag};
}

struct param param_bytes(const char *key, struct slice bytes)
{
    return (struct param){.type = PARAM_BYTES, .key = key, .bytes = bytes};
}

struct param param_json(const char *key, const json_t *json)
{
    return (struct param){.type = PARAM_JSON, .key = key, .json = json};
}

struct param param_fields(const json_t *object)
{
    return (struct param){.type = PARAM_FIELDS, .json = object};
}

struct param param_body(const struct body *body)
{
    return (struct param){.type = PARAM_BODY, .body = body};
}

struct param param_if(bool is_given, struct param param)
{
    return is_given ? param : (struct param){.type = PARAM_OMITTED};
}

void params_write(const struct param *params, struct body *body)
{
    for (const struct param *param = params; param != NULL && param->type != PARAM_END; param++) {
        switch (param->type) {
        case PARAM_TEXT:
            body_text(body, param->key, param->text);
            break;
        case PARAM_NUMBER:
            body_u64(body, param->key, param->number);
            break;
        case PARAM_FLAG:
            body_bool(body, param->key, param->flag);
            break;
        case PARAM_BYTES:
            body_bytes(body, param->key, param->bytes);
            break;
        case PARAM_JSON:
            body_json(body, param->key, param->json);
            break;
        case PARAM_FIELDS:
            body_fields(body, param->json);
            break;
        case PARAM_BODY:
            body_append(body, param->body);
            break;
        case PARAM_OMITTED:
        case PARAM_END:
            break;
        }
    }
}
