/* Conditions (governance/tally/condition.h) in commands, records and answers. Commands and records
 * have their texts. Answers have maps with the parsed parts, so that clients never parse. */
#ifndef GOVERNANCE_CONDITION_MAP_H
#define GOVERNANCE_CONDITION_MAP_H

#include "governance/state/context.h"
#include "governance/tally/condition.h"

/* The texts of valid conditions. They point into the map or record from which they were read. */
struct condition_list {
    uint32_t count;
    struct slice texts[CONDITIONS_MAX];
};

/* Parses a text from a command. The refusal names `field`, the position and the cause. */
enum conclave_code condition_read(struct machine_context *context, const char *field,
                                  struct slice text, enum condition_scope scope,
                                  struct condition *condition) MUST_USE;

/* Reads the field `conditions`: an array of 1 to CONDITIONS_MAX texts. */
enum conclave_code condition_list_read(struct machine_context *context, const msgpack_object *array,
                                       enum condition_scope scope, struct condition_list *list)
    MUST_USE;

/* Parses a text that is known to be valid, because one of these functions has read or decoded it.
 */
struct condition condition_of(struct slice text, enum condition_scope scope);

/* Encode and decode a list in a record. Decoding fails if a text is not a valid condition. */
void condition_list_encode(struct buffer *buffer, const struct condition_list *list);
void condition_list_decode(struct decoder *decoder, enum condition_scope scope,
                           struct condition_list *list);

/* Writes the map "condition" of an answer. `figures` may be NULL. */
void condition_write(struct buffer *buffer, const struct condition *condition,
                     const struct condition_figures *figures);

/* Writes an array of maps "condition", without figures. */
void condition_list_write(struct buffer *buffer, const struct condition_list *list,
                          enum condition_scope scope);

#endif
