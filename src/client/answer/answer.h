/* Reads the cluster's answers, and formats them as text. All front ends use this layer.
 *
 * An answer is JSON in which numbers are decimal texts (common/json/convert.h). It belongs to a
 * scope, and so do the texts that are made from it. source.h gets answers from the cluster.
 *
 * A path has keys and array indexes, separated by dots: "roll.heads", "pass.0". The path "" is the
 * value itself. A missing value is no error: it reads as "", 0 or false. A template has:
 *
 *     {path}            the value; "" if it is missing or null
 *     {path|text}       the value, or `text` if the value is ""
 *     {path:form}       the value in a form of template.c, such as `time`, `duration` or `list`
 *     [text {path}]     the text, or nothing if one of its values is ""
 *     \[                the character itself; likewise for ] { } and \
 *
 * Paths and templates come from the program, never from outside. Values are never expanded again.
 * The caller escapes the result, as output_field and output_table_cell do. */
#ifndef ANSWER_ANSWER_H
#define ANSWER_ANSWER_H

#include "client/answer/builder.h"
#include "client/answer/scope.h"

/* An answer, or a part of one. `json` is NULL if it is missing. */
struct answer {
    struct scope *scope;
    json_t *json;
};

/* Returns an answer for JSON that lives at least as long as the answer is used. */
static inline struct answer answer_borrow(struct scope *scope, const json_t *json)
{
    return (struct answer){scope, (json_t *)(uintptr_t)json};
}

/* Returns an answer for a new JSON value. The scope then owns the reference (scope_json). */
struct answer answer_own(struct scope *scope, json_t *json);

/* Returns the same value in another scope, for example to keep an item of a list after the pager
 * has released its page. */
struct answer answer_keep(struct scope *scope, struct answer answer) MUST_USE;

struct answer answer_at(struct answer answer, const char *path);

/* Return a field of an object or an item of an array. `key` is not a path, so it can be an id. */
struct answer answer_field(struct answer object, const char *key);
struct answer answer_item(struct answer array, size_t index);

const char *answer_text(struct answer answer, const char *path);
uint64_t answer_u64(struct answer answer, const char *path);
int64_t answer_i64(struct answer answer, const char *path);
size_t answer_count(struct answer answer, const char *path); /* of an array or an object */

/* Returns whether the value exists, and is neither null nor false. */
bool answer_has(struct answer answer, const char *path);
bool answer_is(struct answer answer, const char *path, const char *text);
/* Returns whether the array at `path` contains `text`. */
bool answer_contains(struct answer answer, const char *path, const char *text);

const char *answer_format(struct answer answer, const char *template) MUST_USE;

/* Runs the next statement for each item of the array at `path`. If `item_` is `poll`, the variable
 * `poll_index` has the item's index, from 0. */
#define answer_foreach(item_, answer_, path_)                                            \
    for (struct answer item_##_array = answer_at(answer_, path_), item_ = item_##_array; \
         item_##_array.json != NULL; item_##_array.json = NULL)                          \
        for (size_t item_##_index = 0;                                                   \
             (item_.json = json_array_get(item_##_array.json, item_##_index)) != NULL;   \
             item_##_index++)

#endif
