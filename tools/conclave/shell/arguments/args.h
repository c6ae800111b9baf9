/* Parses command-line arguments into options and words.
 *
 * Options may stand anywhere. The forms are `--name value`, `--name=value`, `-n value` and
 * `-nvalue`. `--` ends the options, and a lone `-` is a word. */
#ifndef CONCLAVE_ARGS_H
#define CONCLAVE_ARGS_H

#include <stddef.h>
#include <stdint.h>

#include "client/answer/scope.h"

struct args_option {
    const char *name; /* without the dashes */
    char letter;      /* 0: no short form */
    /* the value's name in the help, such as "FILE"; NULL: the option takes no value */
    const char *argument;
    const char *help;
    bool repeatable;
};

/* Ends a table of options. */
#define ARGS_END     \
    {                \
        .name = NULL \
    }

struct args_value {
    const struct args_option *option;
    const char *value; /* NULL if the option takes no value */
};

struct args {
    const char **words;
    size_t word_count;
    struct args_value *values;
    size_t value_count;
    const char *problem; /* the error message */
    const char *hint;    /* a suggested correction for `problem`, or "" */
    struct scope scope;  /* owns the arrays and the texts */
};

/* Parses `count` arguments by `table_count` tables of options. Returns false with `problem` set for
 * an unknown option, a missing or an unexpected value, an option given twice that is not
 * repeatable, or if memory runs out. The arguments and the tables must outlive `args`. Call
 * args_close in any case. */
bool args_parse(struct args *args, char *const *words, size_t count,
                const struct args_option *const *tables, size_t table_count) MUST_USE;
void args_close(struct args *args);

/* Returns the value of an option, or NULL if the option was not given. */
const char *args_text(const struct args *args, const char *name);
bool args_given(const struct args *args, const char *name);

/* Return how often a repeatable option was given, and its i-th value. */
size_t args_count(const struct args *args, const char *name);
const char *args_nth(const struct args *args, const char *name, size_t i);

/* Returns the i-th argument that is not an option, or NULL. */
const char *args_word(const struct args *args, size_t i);

/* Returns the index in `words` of the i-th argument that is not an option, or SIZE_MAX if there are
 * fewer. Skips the options in `tables` and their values. Used to find the command's names before
 * the command's own options are known. */
size_t args_find_word(char *const *words, size_t count, size_t i,
                      const struct args_option *const *tables, size_t table_count);

/* Returns the index in `words` of the first option that is not in `tables`, or SIZE_MAX. */
size_t args_find_unknown(char *const *words, size_t count, const struct args_option *const *tables,
                         size_t table_count);

#endif
