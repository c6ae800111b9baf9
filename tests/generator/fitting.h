/* Chooses values that fit the state, so that histories get deep.
 *
 * Types and names of fields are enough for most values. `poll` is a poll, `id` is an object of the
 * command's topic, another id is a member, and a time lies a little ahead. A new command needs a
 * line here only if no such values are ever accepted. */
#ifndef TESTS_GENERATOR_FITTING_H
#define TESTS_GENERATOR_FITTING_H

#include "generator/draft.h"

/* Returns how often an optional field is given, in percent. 100 holds also in a long list. */
unsigned fitting_presence(struct draft *draft, const struct schema_field *field);

/* Returns the size of a list of the part that is being written. */
uint32_t fitting_list_size(struct draft *draft);

/* Chooses one of `count` alternatives of a part. */
size_t fitting_alternative(struct draft *draft, const struct schema_part *first, size_t count);

uint64_t fitting_number(struct draft *draft, const struct schema_field *field);

/* Appends an id, a text, a word or bytes. */
void fitting_slice(struct draft *draft, const struct schema_field *field, struct buffer *text);

/* Appends a short formatted text. */
void fitting_append(struct buffer *text, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Writes one of the labels for a field. They differ for different numbers. */
void fitting_label(const struct schema_field *field, uint32_t number,
                   char label[LIMIT_LABEL_BYTES + 1]);

/* Returns the largest value of a number, or the largest size of a text. If the description has
 * none, returns a limit that follows from the state or from limits.h. */
uint64_t fitting_limit(struct draft *draft, const struct schema_field *field);

/* Returns whether a text that is not at an edge is padded to its limit nevertheless. Some histories
 * have long ids throughout, and some drafts many long texts at once. */
bool fitting_is_full(const struct draft *draft, const struct schema_field *field);

/* Writes a whole list that must match the state, such as the answers of a ballot. Returns false if
 * the value is left to its description. */
bool fitting_whole(struct draft *draft, const struct schema_field *field, struct buffer *out);

#endif
