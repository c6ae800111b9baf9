/* Reads lists in YAML and JSON: builds their tree, and converts it to rows.
 *
 * The file may have a list of maps, such a list under a key, maps with their ids as keys, or a
 * single map with an id. */
#include <string.h>
#include <strings.h>

#include "shell/files/list.h"
#include "common/codec/saved_text.h"
#include "shell/files/tree.h"

#define UNKNOWN_NAMES_MAX 1000u /* most unknown names remembered, to report each only once */

struct rows {
    const struct tree *tree;
    struct list *list;
    struct problems *problems;
    json_t *unknown; /* set of the unknown names that were already noted */
};

static void read_text(const struct rows *rows, unsigned field, const struct tree_node *value,
                      bool item, struct slice key)
{
    char digits[TREE_NUMBER_BYTES];
    if (tree_check_tag(rows->tree, value, rows->problems)) {
        list_add_titled_cell(rows->list, field, value->line,
                             rows->list->fields[field].is_number
                                 ? tree_decimal(rows->tree, value, digits)
                                 : tree_text(rows->tree, value),
                             item, key);
    }
}

static void note_unknown(const struct rows *rows, struct slice key, uint32_t line)
{
    if (json_object_getn(rows->unknown, (const char *)key.data, key.size) != NULL) {
        return;
    }
    if (json_object_size(rows->unknown) < UNKNOWN_NAMES_MAX) {
        (void)json_object_setn_new(rows->unknown, (const char *)key.data, key.size, json_true());
    }
    list_note_unused(rows->list, key, line, rows->problems);
}

static void read_items(const struct rows *rows, unsigned field, const struct tree_node *array)
{
    for (uint32_t i = array->first; i != TREE_NONE; i = tree_node(rows->tree, i)->next) {
        const struct tree_node *item = tree_node(rows->tree, i);
        if (item->kind == TREE_TEXT) {
            read_text(rows, field, item, true, tree_key(rows->tree, array));
        } else {
            problems_add(rows->problems, item->line, "%.*s: write a list of texts",
                         (int)array->key_size, (const char *)tree_key(rows->tree, array).data);
        }
    }
}

static void read_record(struct rows *rows, const struct tree_node *map, struct slice id)
{
    bool seen[LIST_FIELDS_MAX] = {false};
    list_add_row(rows->list, map->line, LIST_FLAWLESS);
    if (id.size > 0) {
        list_add_cell(rows->list, rows->list->key, map->line, id, false);
        seen[rows->list->key] = true;
    }
    for (uint32_t i = map->first; i != TREE_NONE; i = tree_node(rows->tree, i)->next) {
        const struct tree_node *value = tree_node(rows->tree, i);
        struct slice key = tree_key(rows->tree, value);
        unsigned field = list_field_named(rows->list, key);
        if (field == LIST_NO_FIELD && rows->list->guess_field != NULL && value->kind != TREE_MAP &&
            value->kind != TREE_LIST) {
            field = rows->list->guess_field(key, tree_text(rows->tree, value));
        }
        if (field == LIST_NO_FIELD) {
            note_unknown(rows, key, value->key_line);
            continue;
        }
        if (seen[field] && !rows->list->fields[field].several) {
            problems_add(
                rows->problems, value->line,
                "\"%.*s\" has the same meaning as another name in this entry: remove one of them",
                (int)key.size, (const char *)key.data);
        }
        seen[field] = true;
        if (value->kind == TREE_LIST) {
            read_items(rows, field, value);
        } else if (value->kind == TREE_TEXT) {
            read_text(rows, field, value, false, key);
        } else if (value->kind == TREE_MAP) {
            problems_add(rows->problems, value->line, "%.*s: write a text or a list of texts",
                         (int)key.size, (const char *)key.data);
        }
    }
}

static void read_records(struct rows *rows, const struct tree_node *array)
{
    for (uint32_t i = array->first; i != TREE_NONE; i = tree_node(rows->tree, i)->next) {
        const struct tree_node *item = tree_node(rows->tree, i);
        if (item->kind == TREE_MAP) {
            read_record(rows, item, slice_of("", 0));
        } else if (item->kind != TREE_EMPTY) {
            struct slice text = tree_text(rows->tree, item);
            problems_add(rows->problems, item->line,
                         "\"%.*s\": write an entry with names and values, such as id",
                         (int)(text.size > 100 ? 100 : text.size), (const char *)text.data);
        }
    }
}

static bool has_id(const struct rows *rows, const struct tree_node *map)
{
    for (uint32_t i = map->first; i != TREE_NONE; i = tree_node(rows->tree, i)->next) {
        const struct tree_node *value = tree_node(rows->tree, i);
        if (value->kind == TREE_TEXT &&
            list_field_named(rows->list, tree_key(rows->tree, value)) == rows->list->key) {
            return true;
        }
    }
    return false;
}

static bool is_one_of(struct slice key, const char *const *names)
{
    for (; *names != NULL; names++) {
        if (key.size == strlen(*names) &&
            strncasecmp((const char *)key.data, *names, key.size) == 0) {
            return true;
        }
    }
    return false;
}

/* Returns whether the key is a usual name for a list of entries, such as "members". */
static bool names_entries(struct slice key)
{
    static const char *const names[] = {"members", "people",  "persons", "users",
                                        "voters",  "models",  "items",   "proposals",
                                        "list",    "entries", NULL};
    return is_one_of(key, names);
}

/* Returns whether the key is a usual name for a map that exists only for its anchor. */
static bool names_template(struct slice key)
{
    static const char *const names[] = {"default",  "defaults", "base", "common",
                                        "template", "shared",   NULL};
    return is_one_of(key, names) || (key.size > 2 && memcmp(key.data, "x-", 2) == 0);
}

/* Returns whether the entries of a collection have ids. In a map of maps, the keys are the ids. */
static bool has_ids(const struct rows *rows, const struct tree_node *collection)
{
    return collection->kind == TREE_MAP || has_id(rows, tree_node(rows->tree, collection->first));
}

/* Returns the child with the entries: a list of maps, or a map of maps under a key such as
 * "members". Returns NULL if there is none, or more than one. Entries without ids, such as "teams":
 * [{"name": "A"}], count only if there are no others. */
static const struct tree_node *only_collection(const struct rows *rows, const struct tree_node *map)
{
    const struct tree_node *found = NULL;
    for (uint32_t i = map->first; i != TREE_NONE; i = tree_node(rows->tree, i)->next) {
        const struct tree_node *value = tree_node(rows->tree, i);
        bool collects = (value->kind == TREE_LIST ||
                         (value->kind == TREE_MAP && names_entries(tree_key(rows->tree, value)))) &&
                        value->first != TREE_NONE &&
                        tree_node(rows->tree, value->first)->kind == TREE_MAP;
        if (collects && found != NULL && has_ids(rows, value) == has_ids(rows, found)) {
            return NULL;
        }
        found = collects && (found == NULL || has_ids(rows, value)) ? value : found;
    }
    return found;
}

static bool has_known_name(const struct rows *rows, const struct tree_node *map)
{
    for (uint32_t i = map->first; i != TREE_NONE; i = tree_node(rows->tree, i)->next) {
        struct slice key = tree_key(rows->tree, tree_node(rows->tree, i));
        if (list_field_named(rows->list, key) != LIST_NO_FIELD) {
            return true;
        }
    }
    return false;
}

/* Adds the entries of a map such as "bob: {key: ...}". The key is the id, unless the entry has
 * one. */
static void read_named_records(struct rows *rows, const struct tree_node *map)
{
    for (uint32_t i = map->first; i != TREE_NONE; i = tree_node(rows->tree, i)->next) {
        const struct tree_node *entry = tree_node(rows->tree, i);
        struct slice key = tree_key(rows->tree, entry);
        if (entry->anchored && names_template(key) && !has_id(rows, entry)) {
            problems_add(rows->problems, entry->key_line,
                         "\"%.*s\" may be an entry or only an anchor: put the entries under "
                         "\"members\" or \"proposals\", or give this one an id",
                         (int)key.size, (const char *)key.data);
        } else if (entry->kind == TREE_MAP && has_known_name(rows, entry)) {
            read_record(rows, entry, has_id(rows, entry) ? slice_of("", 0) : key);
        } else if (entry->kind == TREE_LIST && entry->first != TREE_NONE &&
                   tree_node(rows->tree, entry->first)->kind == TREE_MAP) {
            problems_add(rows->problems, entry->line,
                         "the file has several lists, such as \"%.*s\": keep only one",
                         (int)key.size, (const char *)key.data);
        } else {
            problems_add(rows->problems, entry->line,
                         "\"%.*s\" is not an entry of a list: put the entries under \"members\" or "
                         "\"proposals\", each with names and values, such as id",
                         (int)key.size, (const char *)key.data);
        }
    }
}

/* Notes the other lists and maps beside the entries, because they may be about the entries:
 * "suspended": ["bob"]. */
static void note_others(struct rows *rows, const struct tree_node *map,
                        const struct tree_node *collection)
{
    for (uint32_t i = map->first; i != TREE_NONE; i = tree_node(rows->tree, i)->next) {
        const struct tree_node *value = tree_node(rows->tree, i);
        if (value != collection && value->first != TREE_NONE &&
            (value->kind == TREE_LIST || value->kind == TREE_MAP)) {
            list_add_unused(rows->list, tree_key(rows->tree, value));
        }
    }
}

static void read_root(struct rows *rows)
{
    if (rows->tree->nodes.size == 0) {
        problems_add(rows->problems, 0, "the file has no entries");
        return;
    }
    const struct tree_node *root = tree_node(rows->tree, 0);
    if (root->kind == TREE_MAP && !has_id(rows, root)) {
        const struct tree_node *collection = only_collection(rows, root);
        if (collection != NULL) {
            note_others(rows, root, collection);
            root = collection;
        }
    } else if (root->kind == TREE_MAP) {
        read_record(rows, root, slice_of("", 0));
        return;
    }
    if (root->kind == TREE_LIST) {
        read_records(rows, root);
    } else if (root->kind == TREE_MAP) {
        read_named_records(rows, root);
    } else {
        problems_add(rows->problems, root->line, "not a list: write \"- id: ...\" for each entry");
    }
}

bool list_read_tree(struct list *list, struct buffer *contents, struct problems *problems)
{
    enum tree_syntax syntax;
    struct saved_text_problem problem;
    if (!saved_text_decode(contents, NULL, &problem)) {
        problems_add(problems, (unsigned)problem.line, "%s", problem.text);
        return true;
    }
    if (list_trim(buffer_slice(contents)).size == 0) {
        problems_add(problems, 0, "the file is empty");
        return true;
    }
    if (!list_is_tree(problems->file, buffer_slice(contents), &syntax)) {
        return false;
    }
    struct tree tree;
    struct rows rows = {
        .tree = &tree, .list = list, .problems = problems, .unknown = json_object()};
    tree_init(&tree);
    list->is_tree = true;
    bool is_json;
    if (tree_read(&tree, syntax, contents, &list_limits, &is_json, problems)) {
        read_root(&rows);
    }
    json_decref(rows.unknown);
    tree_close(&tree);
    return true;
}
