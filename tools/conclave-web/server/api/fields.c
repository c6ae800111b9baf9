/* See fields.h. */
#include "server/api/fields.h"

#include "common/schema/schema.h"
#include "common/schema/shape.h"

/* Returns the first name of `*names`, and moves on to the next. After the last, that is NULL. */
static struct slice take_name(const char **names)
{
    *names += strspn(*names, " ");
    struct slice name = slice_of(*names, strcspn(*names, ","));
    *names = (*names)[name.size] == '\0' ? NULL : *names + name.size + 1;
    return name;
}

static bool has_name(const char *names, struct slice name)
{
    while (names != NULL) {
        if (slice_equal(take_name(&names), name)) {
            return true;
        }
    }
    return false;
}

static const struct shape_type *resolve(const struct shape_type *type)
{
    return type->form == SHAPE_NAMED ? shape_named(type->text)->type : type;
}

/* Returns the type of the items in the answer of a query, or NULL if they are no objects. */
static const struct shape_type *item_type(const char *method)
{
    const struct shape_field *items =
        shape_find_field(shape_find(SHAPE_OF_ANSWER, method), "items");
    if (items == NULL || items->type->form != SHAPE_LIST) {
        return NULL;
    }
    const struct shape_type *item = resolve(items->type->fields[0].type);
    return item->form == SHAPE_OBJECT || item->form == SHAPE_PLAIN_ITEM ? item : NULL;
}

/* Returns whether an object's type has this field, itself or through a type that it includes. */
static bool has_field(const struct shape_type *object, struct slice name)
{
    if (object->form == SHAPE_PLAIN_ITEM) {
        const struct schema_field *field = schema_find_query(slice_of_text(object->text))->items();
        while (field->name != NULL && !slice_is_text(name, field->name)) {
            field++;
        }
        return field->name != NULL;
    }
    ASSERT(object->form == SHAPE_OBJECT);
    for (const struct shape_field *field = object->fields; field->type != NULL; field++) {
        if (field->presence == SHAPE_INCLUDED ? has_field(resolve(field->type), name)
                                              : slice_is_text(name, field->name)) {
            return true;
        }
    }
    return false;
}

bool fields_apply_to(const char *method)
{
    return item_type(method) != NULL;
}

const char *fields_check(struct scope *scope, const char *method, const char *names)
{
    const struct shape_type *item = item_type(method);
    if (item == NULL) {
        return "only lists of objects take the parameter \"fields\"";
    }
    while (names != NULL) {
        struct slice name = take_name(&names);
        if (!has_field(item, name)) {
            return scope_format(
                scope, "the items of %s have no field \"%.64s\"; openapi.json lists their fields",
                method, scope_copy(scope, name));
        }
        if (has_name(names, name)) { /* thousands of copies would multiply the work */
            return scope_format(scope, "the field \"%s\" is named twice", scope_copy(scope, name));
        }
    }
    return NULL;
}

void fields_keep(struct answer answer, const char *names)
{
    json_t *items = answer_at(answer, "items").json;
    for (size_t i = 0; i < json_array_size(items); i++) {
        const json_t *item = json_array_get(items, i);
        json_t *kept = json_object();
        for (const char *rest = names; rest != NULL;) {
            struct slice name = take_name(&rest);
            json_t *value = json_object_getn(item, (const char *)name.data, name.size);
            if (value != NULL &&
                json_object_setn(kept, (const char *)name.data, name.size, value) != 0) {
                scope_fail(answer.scope);
            }
        }
        if (json_array_set_new(items, i, kept) != 0) {
            scope_fail(answer.scope);
        }
    }
}
