/* See compose.h. */
#include "client/report/compose.h"

#include <stdlib.h>
#include <string.h>

#include "common/json/convert.h"

/* Checks the result of a function of Jansson. */
static void check(struct scope *scope, int result)
{
    if (result != 0) {
        scope_fail(scope);
    }
}

static bool is_omitted(const struct param *field)
{
    return field->type == PARAM_OMITTED || (field->type == PARAM_TEXT && field->text == NULL) ||
           (field->type == PARAM_JSON && field->json == NULL);
}

static json_t *make_value(const struct param *field)
{
    if (field->type == PARAM_TEXT) {
        return json_string(field->text);
    }
    if (field->type == PARAM_NUMBER) {
        return json_integer((json_int_t)field->number);
    }
    if (field->type == PARAM_FLAG) {
        return json_boolean(field->flag);
    }
    ASSERT(field->type == PARAM_JSON);
    return json_incref((json_t *)(uintptr_t)field->json);
}

void compose_set(struct answer object, const struct param *fields)
{
    for (; fields != NULL && fields->type != PARAM_END; fields++) {
        if (!is_omitted(fields)) {
            check(object.scope, json_object_set_new(object.json, fields->key, make_value(fields)));
        }
    }
}

struct answer compose_object(struct scope *scope, const struct param *fields)
{
    struct answer object = answer_own(scope, json_object());
    compose_set(object, fields);
    return object;
}

struct answer compose_array(struct scope *scope)
{
    return answer_own(scope, json_array());
}

void compose_add(struct answer array, const struct param *fields)
{
    json_t *item = json_object();
    compose_set(answer_borrow(array.scope, item), fields);
    check(array.scope, json_array_append_new(array.json, item));
}

void compose_add_long(struct answer array, const struct param *fields)
{
    struct scope item = {.parent = array.scope};
    long_list_add(array, compose_object(&item, fields).json);
    scope_clear(&item);
}

void compose_add_text(struct answer array, const char *text)
{
    check(array.scope, json_array_append_new(array.json, json_string(text)));
}

void compose_add_value(struct answer array, struct answer value)
{
    check(array.scope, json_array_append(array.json, value.json));
}

void compose_extend(struct answer array, struct answer items)
{
    check(array.scope, json_array_extend(array.json, items.json));
}

/* --- Sorting --- */

struct entry {
    uint64_t number;
    const char *text;
    json_t *item;
};

static int compare_entries(const void *first, const void *second)
{
    const struct entry *a = first;
    const struct entry *b = second;
    if (a->number != b->number) {
        return a->number < b->number ? -1 : 1;
    }
    return strcmp(a->text, b->text);
}

void compose_sort(struct answer array, const char *number, const char *text)
{
    if (long_list_sort_moved(array, number, text)) {
        return;
    }
    struct scope work = {.parent = array.scope};
    size_t count = json_array_size(array.json);
    struct entry *entries = scope_allocate(&work, count, sizeof *entries);
    if (entries == NULL) {
        return;
    }
    answer_foreach (item, array, "") {
        uint64_t key = answer_u64(item, number);
        entries[item_index] = (struct entry){key == 0 ? UINT64_MAX : key, answer_text(item, text),
                                             json_incref(item.json)};
    }
    qsort(entries, count, sizeof *entries, compare_entries);
    for (size_t i = 0; i < count; i++) {
        check(array.scope, json_array_set_new(array.json, i, entries[i].item));
    }
    scope_clear(&work);
}

/* --- Fields --- */

struct param compose_value(const char *key, struct answer value)
{
    return param_json(key, value.json == NULL ? json_null() : value.json);
}

struct param compose_text_or_null(const char *key, const char *text)
{
    return text == NULL ? param_json(key, json_null()) : param_text(key, text);
}

struct param compose_number_or_null(const char *key, bool is_known, uint64_t number)
{
    return is_known ? param_number(key, number) : param_json(key, json_null());
}

struct param compose_text_at(const char *key, struct answer from, const char *path)
{
    return param_text(key, answer_text(from, path));
}

struct param compose_number_at(const char *key, struct answer from, const char *path)
{
    return param_number(key, answer_u64(from, path));
}

const char *compose_packed_text(struct scope *scope, const msgpack_object *item, const char *path)
{
    const msgpack_object *value = peek_at(item, path);
    return value == NULL ? "" : answer_text(answer_own(scope, convert_to_json(value)), "");
}
