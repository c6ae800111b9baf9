/* Finds the options that a typed answer names, by id, title or number. */
#ifndef CONCLAVE_OPTION_NAMES_H
#define CONCLAVE_OPTION_NAMES_H

#include <conclave/limits.h>

#include "shared/ballots/option_answer.h"

#define OPTION_NAMES (LIMIT_OPTIONS + 1u) /* most names: all options, and `none` */

/* The options that an answer may name. */
struct option_names {
    const char *ids[OPTION_NAMES];
    const char *titles[OPTION_NAMES];
    size_t count;
    const json_t *shown;  /* the options as numbered on the screen (option_order), or NULL */
    const char *separate; /* the separators that may follow an option's name */
    struct scope *scope;
    const char **problem; /* gets the error message */
};

/* Returns the options of a question of poll.get. */
struct option_names option_names_of(struct answer question, const char *separate,
                                    const char **problem);

/* Adds another option, such as `none`. The texts must outlive `names`. */
void option_names_add(struct option_names *names, const char *id, const char *title);

/* Returns the id of the option whose name is at `*at`. Moves `*at` to the text after the name and
 * the spaces that follow it. Returns NULL with `problem` set if there is none, or if several have
 * this title. */
const char *option_names_consume(const struct option_names *names, const char **at) MUST_USE;

#endif
