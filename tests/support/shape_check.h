/* Holds MessagePack values against their descriptions (src/common/schema/answers).
 *
 * The check is strict: a missing field, a field that is not described, a wrong type or an unknown
 * word is a difference. Each function returns NULL, or a sentence about the first difference, which
 * is valid until the next call. */
#ifndef TESTS_SUPPORT_SHAPE_CHECK_H
#define TESTS_SUPPORT_SHAPE_CHECK_H

#include "common/codec/reader.h"

const char *shape_check_answer(struct slice method, const msgpack_object *answer);
const char *shape_check_event(const msgpack_object *event);
const char *shape_check_body(struct slice kind, const msgpack_object *body);

/* Checks the reply as the state stores it, and the result of an accepted command by its kind. */
const char *shape_check_reply(struct slice kind, const msgpack_object *reply);

#endif
