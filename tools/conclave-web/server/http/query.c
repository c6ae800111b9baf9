/* See query.h. */
#include "server/http/query.h"

#include <event2/http.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/memory.h"

/* Returns the parameter in the first `size` bytes of `text`, or NULL if there is no memory. */
static struct query_parameter *make_parameter(const char *text, size_t size)
{
    struct query_parameter *parameter = memory_allocate_zeroed(1, sizeof *parameter + size + 1);
    if (parameter == NULL) {
        return NULL;
    }
    memcpy(parameter->name, text, size);
    char *value = parameter->name + strcspn(parameter->name, "=");
    if (*value == '=') {
        *value++ = '\0';
    }
    parameter->value = evhttp_uridecode(value, 1, NULL);
    if (parameter->value == NULL) {
        memory_free(parameter);
        return NULL;
    }
    return parameter;
}

bool query_parse(const char *query, struct query_parameter **first)
{
    struct query_parameter **end = first;
    *first = NULL;
    for (query += strspn(query, "&"); *query != '\0'; query += strspn(query, "&")) {
        size_t size = strcspn(query, "&");
        *end = make_parameter(query, size);
        if (*end == NULL) {
            return false;
        }
        end = &(*end)->next;
        query += size;
    }
    return true;
}

void query_free(struct query_parameter *first)
{
    while (first != NULL) {
        struct query_parameter *next = first->next;
        free(first->value);
        memory_free(first);
        first = next;
    }
}
