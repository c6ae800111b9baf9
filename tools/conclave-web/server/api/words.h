/* Adds sentences for people to the answer of a query, if the request has the parameter `words`. The
 * pages show these sentences, so they word rules and results as the other programs do.
 * src/common/schema/answers/gateway.c describes the fields. */
#ifndef WEB_API_WORDS_H
#define WEB_API_WORDS_H

#include "client/answer/answer.h"

/* Returns whether the answer of a query gets words. */
bool api_has_words(const char *method);

/* Gives the objects in an answer their field `words`. Leaves the answers of other queries as they
 * are. If memory runs out, the answer's scope fails. */
void api_add_words(const char *method, struct answer answer);

#endif
