/* Helps a user to name the encoding of a file that is not UTF-8. */
#ifndef LIST_ENCODINGS_H
#define LIST_ENCODINGS_H

#include "client/answer/answer.h"

/* Returns a list of {encoding, sample}, which shows how some words of the file read in each common
 * encoding. Omits the encodings in which the file is invalid. */
struct answer encodings_offer(struct scope *scope, struct slice bytes);

bool encodings_is_offered(const char *name);

#endif
