/* A source (client/answer/source.h) whose queries a function of the test answers with JSON in the
 * notation of machine_json.h. */
#ifndef TESTS_UNIT_SUPPORT_JSON_SOURCE_H
#define TESTS_UNIT_SUPPORT_JSON_SOURCE_H

#include "client/answer/source.h"

/* Returns the answer as a new reference, or NULL if the query fails. May change `params`. */
typedef json_t *json_source_ask(void *context, const char *method, json_t *params);

struct json_source {
    struct source source;
    struct scope scope;
    json_source_ask *ask;
    void *context;
    enum conclave_code failure; /* of a query that fails; at first CONCLAVE_INTERNAL */
    struct buffer packed;
};

struct source *json_source_open(struct json_source *fake, json_source_ask *ask, void *context);

/* Closes the source, and returns a new reference to `result`, or NULL if that is missing. */
json_t *json_source_close(struct json_source *fake, struct answer result);

#endif
