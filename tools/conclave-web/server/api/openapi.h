/* The description of the HTTP API as OpenAPI 3.1 (https://spec.openapis.org/oas/v3.1.1), made from
 * src/common/schema. */
#ifndef WEB_API_OPENAPI_H
#define WEB_API_OPENAPI_H

#include <stdio.h>

#include "server/http/http.h"

/* Prints the description. Returns false if that failed. */
bool openapi_print(FILE *file) MUST_USE;

/* Answers GET openapi.json. */
void openapi_answer(struct http_request *request);

#endif
