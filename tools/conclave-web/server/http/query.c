/* See query.h. */
#include "server/http/query.h"

#include <event2/http.h>
#include <stdlib.h>
#include <string.h>

/* Returns the parameter in the first `size` bytes of `text`, or NULL if there is no memory. */
static struct query_parameter *make_parameter(struct scope *scope, const char *text, size_t size)
{
    struct query_parameter *parameter = scope_allocate(scope, 1, sizeof *parameter + size + 1);
    if (parameter == NULL) {
        return NULL;
    }
    memcpy(parameter->name, text, size);
    char *value = parameter->name + strcspn(parameter->name, "=");
    if (*value == '=') {
        *value++ = '\0';
    }
    parameter->value = scope_own(scope, evhttp_uridecode(value, 1, NULL), free);
    return parameter->value == NULL ? NULL : parameter;
}

bool query_parse(struct scope *scope, const char *query, struct query_parameter **first)
{
    struct query_parameter **end = first;
    *first = NULL;
    for (query += strspn(query, "&"); *query != '\0'; query += strspn(query, "&")) {
        size_t size = strcspn(query, "&");
        *end = make_parameter(scope, query, size);
        if (*end == NULL) {
            return false;
        }
        end = &(*end)->next;
        query += size;
    }
    return true;
}
