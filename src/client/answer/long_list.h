/* JSON arrays and objects that can have an item for every member or ballot.
 *
 * A long list begins as an ordinary array or object. Beyond LONG_LIST_IN_MEMORY items, its items
 * move to a spill (spill.h), and it holds only a placeholder, which Jansson takes for null. So read
 * it only with the functions below, which also accept ordinary arrays and objects, and write a
 * document that contains one with long_list_dump. An item must not contain a long list, and must
 * not be changed once it is added. A list that has moved is empty after the end of its scope. */
#ifndef ANSWER_LONG_LIST_H
#define ANSWER_LONG_LIST_H

#include "client/answer/answer.h"

#define LONG_LIST_IN_MEMORY 256u

/* Add an item to an array, or a field with a new key to an object. The scope of the list owns the
 * spill, so it must live as long as the list is used. */
void long_list_add(struct answer array, const json_t *item);
void long_list_add_field(struct answer object, const char *key, const json_t *value);

size_t long_list_count(struct answer answer, const char *path);

/* Returns an item of an array in `scope`, or a missing answer after its end. */
struct answer long_list_item(struct answer array, size_t index, struct scope *scope);

/* Sorts a list that has moved, by the paths of a number and a text in its items (spill_sort).
 * Returns false, and does nothing, for an ordinary array. */
bool long_list_sort_moved(struct answer array, const char *number, const char *text);

struct long_list_walk {
    struct answer list;
    struct scope *round; /* owns the current item */
    size_t count;        /* items so far, with the current one */
    void *field;         /* Jansson's iterator of an ordinary object */
    const char *key;     /* the key of the current field of an object */
};

struct long_list_walk long_list_begin(struct answer list);
bool long_list_next(struct long_list_walk *walk, struct answer *item);

/* Runs the next statement for each item of the list at `path`. Each item has a scope of its own,
 * which is cleared before the next one: answer_keep keeps an item. If `item_` is `poll`, the
 * variable `poll_walk` is its struct long_list_walk. */
#define long_list_foreach(item_, answer_, path_)                                          \
    for (struct long_list_walk item_##_walk = long_list_begin(answer_at(answer_, path_)); \
         item_##_walk.round != NULL; item_##_walk.round = NULL)                           \
        for (struct answer item_; long_list_next(&item_##_walk, &item_);)

/* Writes the same bytes as json_dump_callback would if all items were in memory. `flags` must have
 * either JSON_COMPACT or an indentation. Returns 0, or -1 after a failure. */
int long_list_dump(const json_t *json, json_dump_callback_t write, void *context, size_t flags)
    MUST_USE;

#endif
