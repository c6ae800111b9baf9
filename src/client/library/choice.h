/* Converts the answers and reviews that people type to the form that a ballot needs. */
#ifndef CLIENT_CHOICE_H
#define CLIENT_CHOICE_H

#include "client/library/peek.h"

/* Returns whether a choice is "yes", "no", "abstain" or a number. */
bool choice_is_plain(const char *choice);

/* Appends an answer as users type it ("yes", "7", "fox,owl") as MessagePack. Unless the choice is
 * plain, its encoding depends on the question's voting method in `poll`, the answer of poll.get. */
void choice_write(const msgpack_object *poll, const char *question, const char *choice,
                  struct buffer *body);

/* Appends an expert's review: "approve", or one for each option: "fox:approve,owl:object". */
void choice_write_review(const char *review, struct buffer *body);

#endif
