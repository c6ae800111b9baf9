/* Finds the options that a typed answer names, by id, title or number. */
#ifndef CONCLAVE_OPTION_NAMES_H
#define CONCLAVE_OPTION_NAMES_H

#include "client/library/choice_word.h"
#include "shared/ballots/option_answer.h"

#define OPTION_NAMES (LIMIT_OPTIONS + 1u) /* most names: all options, and `none` */

/* The options that an answer may name. */
struct option_names {
    const char *ids[OPTION_NAMES];
    const char *titles[OPTION_NAMES];
    size_t count;
    struct choice_names words; /* the same, for choice_word_resolve */
    const json_t *shown;       /* the options as numbered on the screen (option_order), or NULL */
    const char *separate;      /* the separators that may follow an option's name */
    struct scope *scope;
    const char **problem; /* gets the error message */
};

/* Returns the options of a question of poll.get. */
struct option_names option_names_of(struct answer question, const char *separate,
                                    const char **problem);

/* Lets an answer also name `none`. Its title must outlive `names`. */
void option_names_add_none(struct option_names *names, const char *title);

/* Returns the id of the option whose name is at `*at`. Moves `*at` to the text after the name and
 * the spaces that follow it. Returns NULL with `problem` set if there is none, or if the name
 * is ambiguous. */
const char *option_names_consume(const struct option_names *names, const char **at) MUST_USE;

#endif
