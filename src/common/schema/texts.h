/* Finds the members' texts in an answer, an event or a command, by its description.
 *
 * A value is a text if it is described as TEXT or PROSE, or as bytes that can be long, such as a
 * picture. Ids, words and numbers are not. Neither are the references, labels and sentences that
 * texts.c lists. So a new field counts as a text until somebody decides otherwise. */
#ifndef SCHEMA_TEXTS_H
#define SCHEMA_TEXTS_H

#include "common/codec/reader.h"

/* A map around a text. */
struct texts_place {
    const struct texts_place *outer; /* the next map around this one, or NULL */
    const msgpack_object *map;
    const char *shape; /* the method, type of event, kind of command or shape; "" if it has none */
    const char *field; /* the field that has the text, or leads to it */
};

/* Receives a str or a bin, which it may replace. A code other than OK ends the search. */
typedef enum conclave_code texts_visitor(void *context, msgpack_object *text,
                                         const struct texts_place *place);

/* Call `visit` for each text. They skip values that do not match the description, and return the
 * first code other than OK. */
enum conclave_code texts_of_answer(const char *method, const msgpack_object *answer,
                                   texts_visitor *visit, void *context) MUST_USE;
enum conclave_code texts_of_event(const msgpack_object *event, texts_visitor *visit, void *context)
    MUST_USE;
enum conclave_code texts_of_command(struct slice kind, const msgpack_object *body,
                                    texts_visitor *visit, void *context) MUST_USE;

/* Returns the bytes of a str or a bin. Returns an empty slice for NULL and other values. */
struct slice texts_bytes(const msgpack_object *value);

/* Returns the value of a field, or NULL if `map` is no map or lacks it. */
const msgpack_object *texts_field(const msgpack_object *map, const char *name);

/* Answers have "[withheld #N]" in the place of a withheld text. N is the withholding's number. */
#define TEXTS_WITHHELD_PREFIX "[withheld #"
bool texts_is_withheld(struct slice text);

#endif
