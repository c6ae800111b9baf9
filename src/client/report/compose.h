/* Builds the JSON of reports and insights in a scope. Unlike in the cluster's answers, numbers are
 * JSON integers. If memory runs out, these functions set `failed` in the scope, and the values that
 * they could not make are missing. */
#ifndef REPORT_COMPOSE_H
#define REPORT_COMPOSE_H

#include "client/answer/answer.h"
#include "client/answer/params.h"
#include "client/answer/long_list.h"
#include "client/library/peek.h"

/* Returns an object with these fields (NULL: none), which are texts, numbers, flags or JSON. */
struct answer compose_object(struct scope *scope, const struct param *fields) MUST_USE;
struct answer compose_array(struct scope *scope) MUST_USE;

/* Adds fields to an object. A field that exists is replaced, and keeps its position. */
void compose_set(struct answer object, const struct param *fields);

/* Append an object with these fields, a text, or an existing value to an array. */
void compose_add(struct answer array, const struct param *fields);
void compose_add_text(struct answer array, const char *text);
void compose_add_value(struct answer array, struct answer value);

/* Like compose_add, for a long list (long_list.h). */
void compose_add_long(struct answer array, const struct param *fields);

/* Appends all items of another array. */
void compose_extend(struct answer array, struct answer items);

/* Sorts an array of objects by the number at one path ("": none), and then by the text at another.
 * Items whose number is 0 come last. The array may be a long list. */
void compose_sort(struct answer array, const char *number, const char *text);

/* Return a field that is JSON null if its value is missing, NULL or not known. */
struct param compose_value(const char *key, struct answer value);
struct param compose_text_or_null(const char *key, const char *text);
struct param compose_number_or_null(const char *key, bool is_known, uint64_t number);

/* Return a field with the text or the number at a path of an answer. */
struct param compose_text_at(const char *key, struct answer from, const char *path);
struct param compose_number_at(const char *key, struct answer from, const char *path);

/* Returns what answer_text would return if the packed item were converted to JSON. */
const char *compose_packed_text(struct scope *scope, const msgpack_object *item, const char *path);

#endif
