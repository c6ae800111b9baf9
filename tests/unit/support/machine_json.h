/* Converts between JSON in the notation of the tests and MessagePack. Texts are printf formats in
 * which ' stands for ", and a text "hex:..." stands for bytes, in both directions. So does
 * "u64:..." for a number from 2^63 on, which Jansson cannot hold. Invalid data fails the test. */
#ifndef TESTS_UNIT_SUPPORT_MACHINE_JSON_H
#define TESTS_UNIT_SUPPORT_MACHINE_JSON_H

#include <jansson.h>
#include <stdarg.h>

#include "common/base/buffer.h"

/* Parses a JSON text (' for "). The caller owns the value. */
json_t *machine_json(const char *format, ...) __attribute__((format(printf, 1, 2)));
json_t *machine_json_of(const char *format, va_list arguments)
    __attribute__((format(printf, 1, 0)));

void machine_pack(struct buffer *buffer, json_t *value);
json_t *machine_unpack(struct slice packed);

/* Expects a value to be equal to this JSON text (a printf format). */
void machine_expect(const json_t *value, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Expects a value at a path of keys and positions, such as "questions.0.yes". */
void machine_expect_at(const json_t *value, const char *path, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
const json_t *machine_at(const json_t *value, const char *path);

#endif
