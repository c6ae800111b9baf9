/* Sorts JSON arrays of objects. */
#ifndef REPORT_ORDER_H
#define REPORT_ORDER_H

#include <jansson.h>
#include <stdbool.h>

#include "common/base/assert.h"

/* Returns a new array with the same items, sorted by two of their fields: first by the one named
 * `number`, and then by the one named `text`. Items whose number is 0 come last. Returns NULL if
 * there is no memory. */
json_t *order_by(const json_t *array, const char *number, const char *text) MUST_USE;

/* Sorts `*array` like order_by. Returns false, with `*array` unchanged, if there is no memory. */
bool order_in_place(json_t **array, const char *number, const char *text) MUST_USE;

#endif
