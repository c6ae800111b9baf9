/* Lengthens names in commands to their limits, so that random tests also reach the limits of keys
 * and buffers. */
#ifndef TESTS_UNIT_SUPPORT_LONG_NAMES_H
#define TESTS_UNIT_SUPPORT_LONG_NAMES_H

#include "common/base/buffer.h"

/* Appends a name with exactly `size` bytes: `name`, underscores, and `number`. */
void long_name(struct buffer *to, struct slice name, size_t size, struct slice number);

/* Copies the body of a command and a final zero byte. In the copy, the ids of proposals, polls and
 * meetings (P-1, b-1, m-1), the title 'T', the class 'few', and some ids of tracks and steps have
 * their maximum length. Ids that come from answers are long already and stay as they are. */
void long_names(struct buffer *to, const char *body);

#endif
