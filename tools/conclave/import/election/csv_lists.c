/* Recognises a column with several candidates in a cell. Microsoft Forms writes a ranking or ticked
 * checkboxes as "Ann;Bob;", and Google Forms writes checkboxes as "Ann;Bob" or "Ann, Bob". A list
 * differs from free text in that its items recur. */
#include <stdio.h>

#include "import/election/csv_table.h"
#include "import/election/scan.h"

/* Statistics of the items (names) in a column's distinct cells, when split at one separator. */
struct items {
    json_t *all;            /* maps an item's csv_key to {ballots, cells, next} */
    uint64_t uses, repeats; /* uses of all items, and of the items that are on several ballots */
    size_t fewest, most;    /* smallest and largest number of items in a cell */
    bool is_shared;         /* some item occurs in more than one distinct cell */
    bool is_closed;         /* every cell ends with the separator */
    bool has_number;        /* an item begins with a digit, as in a date */
};

static json_int_t add_to(json_t *item, const char *key, uint64_t more)
{
    json_int_t sum = json_integer_value(json_object_get(item, key)) + (json_int_t)more;
    (void)json_object_set_new(item, key, json_integer(sum));
    return sum;
}

/* Records that `key` follows `item` in a cell. Records "" if another item followed it before. */
static void set_next(json_t *item, const char *key)
{
    const char *next = json_string_value(json_object_get(item, "next"));
    (void)json_object_set_new(item, "next",
                              json_string(next == NULL || strcmp(next, key) == 0 ? key : ""));
}

static void add_cell(struct items *items, struct slice cell, uint64_t ballots,
                     const char *separator)
{
    /* Also split at "=" and "|", which join candidates of equal rank: "Ann=Bob". */
    const char separators[] = {separator[0], '=', '|', '\0'};
    json_t *previous = NULL;
    size_t count = 0;
    items->is_closed = items->is_closed && cell.data[cell.size - 1] == (uint8_t)separator[0];
    if (memchr(cell.data, separator[0], cell.size) != NULL) {
        items->most = items->most == 0 ? 1 : items->most;
    }
    while (cell.size > 0 && json_object_size(items->all) <= ELECTION_CANDIDATES_MAX) {
        char key[CSV_NAME_BYTES];
        csv_key(key, csv_split(&cell, separators));
        if (key[0] == '\0') {
            continue;
        }
        if (json_object_get(items->all, key) == NULL) {
            (void)json_object_set_new(items->all, key, json_object());
        }
        json_t *item = json_object_get(items->all, key);
        (void)add_to(item, "ballots", ballots);
        items->is_shared = add_to(item, "cells", 1) > 1 || items->is_shared;
        items->has_number = items->has_number || (key[0] >= '0' && key[0] <= '9');
        set_next(previous, key);
        previous = item;
        count++;
    }
    set_next(previous, "");
    items->fewest = count < items->fewest ? count : items->fewest;
    items->most = count > items->most && items->most > 0 ? count : items->most;
}

static uint64_t ballots_of(const json_t *item)
{
    return (uint64_t)json_integer_value(json_object_get(item, "ballots"));
}

static void collect(struct items *items, const struct csv_column *column, const char *separator)
{
    const char *key;
    const json_t *item;
    *items = (struct items){.all = json_object(), .fewest = SIZE_MAX, .is_closed = true};
    for (size_t i = 0; i < bag_count(&column->values); i++) {
        add_cell(items, csv_column_value(column, i), bag_at(&column->values, i)->weight, separator);
    }
    json_object_foreach(items->all, key, item)
    {
        items->uses += ballots_of(item);
        items->repeats += ballots_of(item) > 1 ? ballots_of(item) : 0;
    }
}

/* Finds two items that only occur together and in this order, such as "Smith, Ann". */
static void find_pair(struct csv_list *list, const struct items *items)
{
    const char *key;
    const json_t *item;
    json_object_foreach(items->all, key, item)
    {
        const char *next = json_string_value(json_object_get(item, "next"));
        if (next != NULL && ballots_of(item) > 1 &&
            ballots_of(json_object_get(items->all, next)) == ballots_of(item)) {
            snprintf(list->pair[0], sizeof list->pair[0], "%s", key);
            snprintf(list->pair[1], sizeof list->pair[1], "%s", next);
            return;
        }
    }
}

static bool is_list(const struct items *items, const struct csv_column *column, char separator)
{
    bool recurs = items->most > 1 && 4 * items->repeats >= 3 * items->uses;
    if (separator == ';' || separator == '>') {
        return recurs || items->is_closed;
    }
    /* A comma alone proves no list, because names, places and dates have commas too. */
    return recurs && items->is_shared && !items->has_number &&
           (column->hints & CSV_HINT_DETAIL) == 0;
}

/* Removes a number such as "2." or "2)" from the start of an item. Returns it, or 0. */
static uint32_t consume_position(struct slice *item)
{
    uint32_t number;
    return scan_number(item, ELECTION_RANKS_MAX, &number) &&
                   (scan_consume(item, ".") || scan_consume(item, ")") || scan_consume(item, ":"))
               ? number
               : 0;
}

static bool is_numbered(const struct csv_column *column, const char *separator)
{
    for (size_t i = 0; i < bag_count(&column->values); i++) {
        struct slice rest = csv_column_value(column, i);
        for (uint32_t position = 1; rest.size > 0; position++) {
            struct slice item = csv_split(&rest, separator);
            if (consume_position(&item) != position) {
                return false;
            }
        }
    }
    return true;
}

struct slice csv_list_name(const struct csv_list *list, struct slice item)
{
    struct slice name = item;
    if (!list->is_numbered || consume_position(&name) == 0) {
        name = item;
    }
    if (list->separator[0] == '>' && name.size > 0 && name.data[name.size - 1] == '-') {
        name.size--;
    }
    return name;
}

bool csv_list_find(struct csv_list *list, const struct csv_column *column, bool is_named)
{
    static const char *const separators[] = {">", ";", "\n", "|", ","};
    ASSERT(list != NULL && column != NULL);
    *list = (struct csv_list){0};
    for (size_t i = 0; i < sizeof separators / sizeof separators[0]; i++) {
        struct items items;
        collect(&items, column, separators[i]);
        if (items.most > 0 && (is_named || is_list(&items, column, separators[i][0]))) {
            list->separator[0] = separators[i][0];
            list->is_complete = items.fewest >= json_object_size(items.all);
            list->is_numbered = is_numbered(column, separators[i]);
        }
        if (list->separator[0] == ',') {
            find_pair(list, &items);
        }
        json_decref(items.all);
        if (list->separator[0] != '\0') {
            return true;
        }
    }
    return false;
}
