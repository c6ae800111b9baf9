/* Makes ids from the names in minutes, and compares ids. Pure functions. */
#ifndef CONCLAVE_MINUTES_ID_H
#define CONCLAVE_MINUTES_ID_H

#include <stddef.h>

#include "common/base/assert.h"

/* The rule of minutes_id, for the help text. */
#define MINUTES_ID_RULE                                                                            \
    "a name that is an id stays as it is; in others letters lose their accents and capitals, and " \
    "what is no letter, digit or point becomes a hyphen"

/* Makes an id from `name` and writes it to `id`, which has `size` bytes including the NUL. Returns
 * false if a letter has no Latin form, if there is no letter or digit, or if the id is too long. */
bool minutes_id(const char *name, char *id, size_t size) MUST_USE;

/* Returns whether two ids differ only in letter case, in the signs between words, or in the order
 * of first name and surname. */
bool minutes_ids_alike(const char *left, const char *right);

/* Returns whether two ids of questions differ only in leading zeros, or in a prefix that one of
 * them lacks. P056, P-056, 056 and 56 are the same question; P-056 and Q-056 are not. */
bool minutes_same_question(const char *left, const char *right);

#endif
