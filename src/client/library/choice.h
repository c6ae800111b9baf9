/* Converts the answers and reviews that people type to the form that a ballot needs. */
#ifndef CLIENT_CHOICE_H
#define CLIENT_CHOICE_H

#include "client/library/choice_word.h"
#include "client/library/peek.h"

/* Returns whether a choice is "yes", "no", "abstain" or a number. */
bool choice_is_plain(const char *choice);

/* Returns whether a question of the poll, an answer of poll.get, has options. */
bool choice_has_options(const msgpack_object *poll);

/* Appends an answer as users type it ("yes", "7", "fox,owl") as MessagePack. `id` is that of the
 * question. `poll` may be NULL if it has no options. Writes to `problem` if a word is ambiguous. */
void choice_write(const msgpack_object *poll, const char *id, const char *choice,
                  struct buffer *body, char problem[CHOICE_PROBLEM_BYTES]);

/* Likewise for an expert's review: "approve", or one for each option: "fox:approve,owl:object". */
void choice_write_review(const msgpack_object *poll, const char *id, const char *review,
                         struct buffer *body, char problem[CHOICE_PROBLEM_BYTES]);

#endif
