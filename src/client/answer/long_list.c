/* See long_list.h. */
#include "client/answer/long_list.h"

#include <string.h>

#include "client/answer/spill.h"

/* The items of a list that were moved to spills. */
struct moved {
    /* The only item that stays in the JSON list. All nulls that Jansson makes have one address, so
     * a null at another address is a placeholder, and no input can forge one. It must be the first
     * field, because moved_of casts it. Jansson never frees a value whose `refcount` is SIZE_MAX.
     */
    json_t placeholder;
    json_t *list;
    struct spill *entries; /* a struct spill_entry for each item; `text` is the key of a field */
    struct spill *values;  /* the items, and the texts of the entries */
};

static struct moved *moved_of(json_t *list)
{
    json_t *first = json_is_object(list) ? json_object_iter_value(json_object_iter(list))
                                         : json_array_get(list, 0);
    return json_is_null(first) && first != json_null() ? (struct moved *)first : NULL;
}

static size_t count_moved(const struct moved *moved)
{
    return spill_size(moved->entries) / sizeof(struct spill_entry);
}

static void add_moved(struct moved *moved, const char *key, const json_t *value)
{
    struct spill_entry entry = {.item = spill_add_json(moved->values, value)};
    if (key != NULL) {
        entry.text = spill_add_text(moved->values, slice_of_text(key));
    }
    spill_append(moved->entries, &entry, sizeof entry);
}

static void empty_list(json_t *list)
{
    (void)(json_is_object(list) ? json_object_clear(list) : json_array_clear(list));
}

/* Removes the placeholder before it is freed, because the list can outlive its scope. */
static void release_moved(void *data)
{
    struct moved *moved = data;
    empty_list(moved->list);
    json_decref(moved->list);
}

/* Moves the items of a list to a spill. Returns NULL if memory runs out. */
static struct moved *move_items(struct answer list)
{
    struct moved *moved = scope_allocate(list.scope, 1, sizeof *moved);
    if (moved == NULL) {
        return NULL;
    }
    *moved = (struct moved){.placeholder = {.type = JSON_NULL, .refcount = SIZE_MAX},
                            .list = json_incref(list.json),
                            .entries = spill_new(list.scope),
                            .values = spill_new(list.scope)};
    if (scope_own(list.scope, moved, release_moved) == NULL) {
        return NULL;
    }
    long_list_foreach (item, list, "") {
        add_moved(moved, item_walk.key, item.json);
    }
    empty_list(list.json);
    if ((json_is_object(list.json) ? json_object_set(list.json, "", &moved->placeholder)
                                   : json_array_append(list.json, &moved->placeholder)) != 0) {
        scope_fail(list.scope);
    }
    return moved;
}

/* Adds a field, or an item of an array if `key` is NULL. */
static void add(struct answer list, const char *key, const json_t *value)
{
    struct moved *moved = answer_count(list, "") >= LONG_LIST_IN_MEMORY ? move_items(list)
                                                                        : moved_of(list.json);
    json_t *shared = answer_borrow(list.scope, value).json;
    if (moved != NULL) {
        add_moved(moved, key, value);
    } else if ((key != NULL ? json_object_set(list.json, key, shared)
                            : json_array_append(list.json, shared)) != 0) {
        scope_fail(list.scope);
    }
}

void long_list_add(struct answer array, const json_t *item)
{
    add(array, NULL, item);
}

void long_list_add_field(struct answer object, const char *key, const json_t *value)
{
    ASSERT(key != NULL);
    add(object, key, value);
}

size_t long_list_count(struct answer answer, const char *path)
{
    const struct moved *moved = moved_of(answer_at(answer, path).json);
    return moved == NULL ? answer_count(answer, path) : count_moved(moved);
}

struct answer long_list_item(struct answer array, size_t index, struct scope *scope)
{
    const struct moved *moved = moved_of(array.json);
    if (moved == NULL) {
        return answer_borrow(scope, json_array_get(array.json, index));
    }
    struct spill_entry entry;
    spill_get(moved->entries, index, &entry);
    return answer_borrow(
        scope, index < count_moved(moved) ? spill_json(moved->values, entry.item, scope) : NULL);
}

bool long_list_sort_moved(struct answer array, const char *number, const char *text)
{
    struct moved *moved = moved_of(array.json);
    if (moved == NULL) {
        return false;
    }
    long_list_foreach (item, array, "") {
        struct spill_entry entry;
        spill_get(moved->entries, item_walk.count - 1, &entry);
        entry.number = answer_u64(item, number);
        entry.text = spill_add_text(moved->values, slice_of_text(answer_text(item, text)));
        spill_set(moved->entries, item_walk.count - 1, &entry);
    }
    spill_sort(moved->entries, moved->values);
    return true;
}

struct long_list_walk long_list_begin(struct answer list)
{
    return (struct long_list_walk){.list = list,
                                   .round = list.json == NULL ? NULL : scope_child(list.scope)};
}

bool long_list_next(struct long_list_walk *walk, struct answer *item)
{
    json_t *list = walk->list.json;
    const struct moved *moved = moved_of(list);
    scope_clear(walk->round);
    if (moved == NULL && json_is_object(list)) {
        walk->field = walk->count == 0 ? json_object_iter(list)
                                       : json_object_iter_next(list, walk->field);
        walk->key = json_object_iter_key(walk->field);
        *item = answer_borrow(walk->round, json_object_iter_value(walk->field));
    } else {
        *item = long_list_item(walk->list, walk->count, walk->round);
    }
    if (moved != NULL && json_is_object(list) && item->json != NULL) {
        struct spill_entry entry;
        spill_get(moved->entries, walk->count, &entry);
        walk->key = spill_text(moved->values, entry.text, walk->round);
    }
    walk->count++;
    return item->json != NULL;
}

/* --- Writing --- */

/* Jansson writes all values and keys. This code writes only the brackets, commas and colons of the
 * long lists, and of the arrays and objects around them. */
struct dump {
    json_dump_callback_t write;
    void *context;
    size_t flags;
    size_t depth;
};

/* Writes bytes, with the indentation of the current depth after each newline. */
static int write_indented(const char *bytes, size_t size, void *context)
{
    static const char spaces[JSON_MAX_INDENT + 1] = "                               ";
    const struct dump *dump = context;
    int result = 0;
    for (size_t done = 0, part; done < size && result == 0; done += part) {
        const char *newline = memchr(bytes + done, '\n', size - done);
        part = newline == NULL ? size - done : (size_t)(newline - bytes) + 1 - done;
        result = dump->write(bytes + done, part, dump->context);
        for (size_t i = 0; newline != NULL && i < dump->depth && result == 0; i++) {
            result = dump->write(spaces, dump->flags & JSON_MAX_INDENT, dump->context);
        }
    }
    return result;
}

/* Writes `compact` with JSON_COMPACT, and otherwise `indented`. */
static bool put(struct dump *dump, const char *compact, const char *indented)
{
    const char *text = (dump->flags & JSON_COMPACT) != 0 ? compact : indented;
    return write_indented(text, strlen(text), dump) == 0;
}

static bool has_moved_list(json_t *json)
{
    bool found = moved_of(json) != NULL;
    for (size_t i = 0; !found && i < json_array_size(json); i++) {
        found = has_moved_list(json_array_get(json, i));
    }
    for (void *field = json_object_iter(json); !found && field != NULL;
         field = json_object_iter_next(json, field)) {
        found = has_moved_list(json_object_iter_value(field));
    }
    return found;
}

static bool dump_value(struct dump *dump, struct answer value)
{
    if (!has_moved_list(value.json)) {
        size_t flags = dump->flags | JSON_ENCODE_ANY;
        return dump->depth == 0
                   ? json_dump_callback(value.json, dump->write, dump->context, flags) == 0
                   : json_dump_callback(value.json, write_indented, dump, flags) == 0;
    }
    bool is_object = json_is_object(value.json);
    dump->depth++;
    bool good = is_object ? put(dump, "{", "{\n") : put(dump, "[", "[\n");
    long_list_foreach (item, value, "") {
        good = good && (item_walk.count == 1 || put(dump, ",", ",\n"));
        if (is_object) {
            good = good && dump_value(dump, answer_own(item.scope, json_string(item_walk.key))) &&
                   put(dump, ":", ": ");
        }
        if (!good || !dump_value(dump, item)) {
            return false;
        }
    }
    dump->depth--;
    return good && !value.scope->failed &&
           (is_object ? put(dump, "}", "\n}") : put(dump, "]", "\n]"));
}

int long_list_dump(const json_t *json, json_dump_callback_t write, void *context, size_t flags)
{
    ASSERT(((flags & JSON_COMPACT) != 0) != ((flags & JSON_MAX_INDENT) != 0));
    struct scope scope = {0};
    struct dump dump = {.write = write, .context = context, .flags = flags};
    bool good = dump_value(&dump, answer_borrow(&scope, json));
    scope_clear(&scope);
    return good ? 0 : -1;
}
