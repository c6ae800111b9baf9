/* Finds the query that a path of the HTTP API stands for. The paths are in src/common/schema. */
#ifndef WEB_API_ROUTES_H
#define WEB_API_ROUTES_H

#include "client/answer/body.h"
#include "server/http/http.h"
#include "common/schema/schema.h"

/* The parameter that asks the gateway for sentences (words.h). Every route accepts it. */
#define WORDS_PARAMETER "words"

/* The parameter that chooses the language of sentences. Every route and document accepts it. */
#define LANGUAGE_PARAMETER "language"

/* The parameter that selects fields of a list's items (fields.h). */
#define FIELDS_PARAMETER "fields"

struct route {
    const char *path; /* "polls/{poll}/tally", below /api/v1/ */
    const struct schema_query *query;
};

/* Sets `route` to the next route, or returns false after the last one. `cursor` starts at 0. */
bool routes_next(size_t *cursor, struct route *route);

/* Returns whether a field of the route's query is part of its path. */
bool routes_in_path(const struct route *route, const struct schema_field *field);

bool routes_wants_words(const struct http_request *request);

/* Returns the names of the fields that the request selects, or "" for all. */
const char *routes_fields(const struct http_request *request);

/* Returns the built-in language that the request asks for, "en" for any other, or NULL. */
const char *routes_language(const struct http_request *request);

/* Returns whether the request has a parameter besides those for words and their language. */
bool routes_has_parameters(const struct http_request *request);

/* Finds the route of a path such as "polls/lunch/tally". Returns false if none fits.
 *
 * If several fit, the one with more literal parts wins, unless it needs a parameter and the request
 * has none. So polls/waiting?member=ada is a list, and polls/waiting is the poll "waiting". */
bool routes_find(const char *path, bool has_parameters, struct route *route) MUST_USE;

/* Adds the params of the query, from the path and the query string. A list of labels is a repeated
 * parameter. Returns NULL, or a sentence if a parameter is unknown, missing, invalid or wrongly
 * repeated. */
const char *routes_params(const struct route *route, const char *path, struct http_request *request,
                          struct body *params) MUST_USE;

#endif
