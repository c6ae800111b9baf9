/* The description of the HTTP API as OpenAPI 3.1 (https://spec.openapis.org/oas/v3.1.1), made from
 * src/common/schema. */
#ifndef WEB_API_OPENAPI_H
#define WEB_API_OPENAPI_H

#include <jansson.h>
#include <stdio.h>

#include "common/schema/schema.h"
#include "server/http/http.h"

struct openapi_parameter {
    const char *name; /* NULL: the end of the parameters */
    const char *help;
    bool required;
};

/* A path that the gateway answers by itself, and not with a query. */
struct openapi_route {
    const char *path; /* below /api/v1/; NULL: the end of the table */
    const char *summary;
    const char *details;
    struct openapi_parameter parameters[5];
    const char *shape;    /* shape of the route's JSON answer (common/schema/shape.h), or NULL */
    const char *types[3]; /* the other media types of its answer, up to a NULL */
};

extern const struct openapi_route openapi_own_routes[];

/* Returns the JSON Schema of a query's answer as the gateway passes it on, like
 * shape_schema_answer. */
json_t *openapi_answer_schema(json_t *named, const struct schema_query *query) MUST_USE;

/* Prints the description. Returns false if that failed. */
bool openapi_print(FILE *file) MUST_USE;

/* Answers GET openapi.json. */
void openapi_answer(struct http_request *request);

#endif
