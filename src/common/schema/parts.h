/* Describes the contents of command fields of the types LIST and MAP, which have parsers of their
 * own: their limits and valid combinations. Each description is called a part. The generator of
 * histories (tests/generator) makes bodies from these parts, and checks the accepted ones against
 * the published description (shape.h). No decoder uses them, so a change here changes no decision.
 *
 * A part is named after the field that it describes ("questions"). The name may begin with the
 * command or part that contains the field ("poll.open imported"). Several parts of one name are
 * alternatives, and the first is the simplest. */
#ifndef SCHEMA_PARTS_H
#define SCHEMA_PARTS_H

#include "common/schema/schema.h"

enum schema_form {
    SCHEMA_FORM_MAP,   /* a map with these fields */
    SCHEMA_FORM_ROW,   /* an array with one item for each field */
    SCHEMA_FORM_ITEMS, /* an array of `min` to `max` values of the only field */
    SCHEMA_FORM_PAIRS, /* a map of `min` to `max` pairs; the fields are key and value */
    SCHEMA_FORM_VALUE  /* the value of the only field */
};

struct schema_part {
    const char *name;
    enum schema_form form;
    uint32_t min, max;
    const struct schema_field *fields; /* `offset` is unused; `help` is set only for a WORD */
};

/* Returns all parts and sets `count`. */
const struct schema_part *schema_parts(size_t *count);

/* Returns the first of the alternatives for a field of `owner`, which is a kind of command or the
 * name of a part, and sets their number. Returns NULL if the field has no description. */
const struct schema_part *schema_find_parts(const char *owner, const char *field, size_t *count);

#endif
