/* The parameter `fields`, which names the fields that the items of a list keep: "id,title". */
#ifndef WEB_API_FIELDS_H
#define WEB_API_FIELDS_H

#include "client/answer/answer.h"

/* Returns whether the answer of a query is a list of objects, and therefore takes the parameter. */
bool fields_apply_to(const char *method);

/* Returns an error message if the comma-separated `names` contain an unknown or repeated field.
 * Otherwise returns NULL. */
const char *fields_check(struct scope *scope, const char *method, const char *names) MUST_USE;

/* Removes all other fields from the items of an answer. */
void fields_keep(struct answer answer, const char *names);

#endif
