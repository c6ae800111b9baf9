/* The parameters of a query string, parsed as browsers do (application/x-www-form-urlencoded).
 *
 * evhttp_parse_query_str is not usable, because it drops all parameters if one has no "=". */
#ifndef WEB_HTTP_QUERY_H
#define WEB_HTTP_QUERY_H

#include <stdbool.h>

#include "common/base/assert.h"

struct query_parameter {
    struct query_parameter *next;
    char *value; /* decoded; "" if the parameter has no value */
    char name[]; /* as it was sent */
};

/* Parses "state=open&newest" into a list in the same order. Empty parts, as in "a=1&&b=2", are
 * skipped. Returns false if there is no memory. Free the list in both cases. */
bool query_parse(const char *query, struct query_parameter **first) MUST_USE;

void query_free(struct query_parameter *first);

#endif
