/* Follows paths in answers. See answer.h. */
#include "client/answer/answer.h"

#include <stdlib.h>
#include <string.h>

#include "client/answer/path.h"
#include "common/base/decimal.h"
#include "common/json/convert.h"

struct answer answer_own(struct scope *scope, json_t *json)
{
    return (struct answer){scope, scope_json(scope, json)};
}

struct answer answer_keep(struct scope *scope, struct answer answer)
{
    return answer.json == NULL ? answer_borrow(scope, NULL)
                               : answer_own(scope, json_incref(answer.json));
}

struct answer path_follow(struct answer answer, const char **path)
{
    const char *key = *path;
    for (;;) {
        const char *end = key;
        while (*end != '\0' && *end != '.' && *end != ':' && *end != '|' && *end != '}') {
            end++;
        }
        if (end > key) {
            bool is_index = *key >= '0' && *key <= '9' && json_is_array(answer.json);
            answer.json = is_index ? json_array_get(answer.json, strtoul(key, NULL, 10))
                                   : json_object_getn(answer.json, key, (size_t)(end - key));
        }
        if (*end != '.') {
            *path = end;
            return answer;
        }
        key = end + 1;
    }
}

struct answer answer_at(struct answer answer, const char *path)
{
    ASSERT(path != NULL);
    return path_follow(answer, &path);
}

struct answer answer_field(struct answer object, const char *key)
{
    return (struct answer){object.scope, json_object_get(object.json, key)};
}

struct answer answer_item(struct answer array, size_t index)
{
    return (struct answer){array.scope, json_array_get(array.json, index)};
}

const char *answer_text(struct answer answer, const char *path)
{
    const char *text = json_string_value(answer_at(answer, path).json);
    return text == NULL ? "" : text;
}

uint64_t answer_u64(struct answer answer, const char *path)
{
    const json_t *value = answer_at(answer, path).json;
    uint64_t number = 0;
    if (json_is_string(value)) {
        return decimal_parse_u64(json_string_value(value), &number) ? number : 0;
    }
    return json_integer_value(value) > 0 ? (uint64_t)json_integer_value(value) : 0;
}

int64_t answer_i64(struct answer answer, const char *path)
{
    struct answer value = answer_at(answer, path);
    const char *text = answer_text(value, "");
    bool is_negative = text[0] == '-';
    uint64_t size = 0;
    if (!decimal_parse_u64(text + is_negative, &size) || size > INT64_MAX) {
        return json_integer_value(value.json);
    }
    return is_negative ? -(int64_t)size : (int64_t)size;
}

size_t answer_count(struct answer answer, const char *path)
{
    const json_t *value = answer_at(answer, path).json;
    return json_is_object(value) ? json_object_size(value) : json_array_size(value);
}

bool answer_has(struct answer answer, const char *path)
{
    const json_t *value = answer_at(answer, path).json;
    return value != NULL && !json_is_null(value) && !json_is_false(value);
}

bool answer_is(struct answer answer, const char *path, const char *text)
{
    return strcmp(answer_text(answer, path), text) == 0;
}

bool answer_contains(struct answer answer, const char *path, const char *text)
{
    return convert_has_text(answer_at(answer, path).json, text);
}
