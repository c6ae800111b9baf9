/* Describes how people write a constitution, and how that differs from the map in commands.
 *
 * People write durations and times as texts, and one name in place of a list. The form only gives
 * each key its type, so that a file can be converted in both directions. The node checks all
 * limits and rules (constitution.check). */
#ifndef CONCLAVE_FORM_H
#define CONCLAVE_FORM_H

#include "common/schema/schema.h"

enum form_type {
    FORM_TEXT,
    FORM_NUMBER,
    FORM_FLAG,
    FORM_BYTES,
    FORM_DURATION,
    FORM_TIME,
    FORM_ZONE,   /* the name of a time zone; in commands a map with its offsets */
    FORM_ANY,    /* the value has the type that YAML gives it */
    FORM_MAP,    /* a map with the keys in `inner` */
    FORM_NAMED,  /* a map from names to values of the form `inner` */
    FORM_LIST,   /* a list of values of the form `inner`, or one such value */
    FORM_HOLDER, /* a member's id, or a map with the keys in `inner` */
    FORM_EFFECT  /* a map from a kind of command to its body */
};

struct form {
    const char *key; /* NULL: the end of a table */
    enum form_type type;
    const struct form *inner;
    const char *wire_key; /* the key in commands; NULL: the same */
};

extern const struct form form_of_file;
extern const struct form form_of_effects; /* a list of effects, or one effect */

/* Returns the row of a table whose key in files or in commands is `key`, or NULL. */
const struct form *form_find(const struct form *table, const char *key);

/* Fills `table` with the fields of a kind of command. Returns false if the kind is unknown. */
bool form_of_command(const char *kind, struct form table[SCHEMA_FIELDS_MAX + 1]) MUST_USE;

#endif
