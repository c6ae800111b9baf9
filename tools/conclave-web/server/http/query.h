/* The parameters of a query string, parsed as browsers do (application/x-www-form-urlencoded).
 *
 * evhttp_parse_query_str is not usable, because it drops all parameters if one has no "=". */
#ifndef WEB_HTTP_QUERY_H
#define WEB_HTTP_QUERY_H

#include "client/answer/scope.h"

struct query_parameter {
    struct query_parameter *next;
    const char *value; /* decoded; "" if the parameter has no value */
    char name[];       /* as it was sent */
};

/* Parses "state=open&newest" into a list in the same order. Empty parts, as in "a=1&&b=2", are
 * skipped. The scope owns the list. Returns false if there is no memory. */
bool query_parse(struct scope *scope, const char *query, struct query_parameter **first) MUST_USE;

#endif
