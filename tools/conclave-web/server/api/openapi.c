/* See openapi.h. */
#include "server/api/openapi.h"

#include <ctype.h>
#include <jansson.h>
#include <stdlib.h>

#include "common/json/field_schema.h"
#include "server/api/notation.h"
#include "server/api/routes.h"

#define REFERENCE "#/components/schemas/"

/* --- Parameters --- */

static json_t *parameters_of(const struct route *route)
{
    json_t *parameters = json_array();
    for (const struct schema_field *field = route->query->fields(); field->name != NULL; field++) {
        bool in_path = routes_in_path(route, field);
        (void)json_array_append_new(
            parameters, json_pack("{s:s, s:s, s:b, s:s, s:o}", "name", field->name, "in",
                                  in_path ? "path" : "query", "required",
                                  in_path || field->needed == SCHEMA_REQUIRED, "description",
                                  field->help, "schema", field_schema(field)));
    }
    return parameters;
}

/* --- Answers --- */

/* Returns the schema of an answer with a list, whose items have these fields. */
static json_t *list_schema(const struct schema_field *fields)
{
    json_t *properties = json_object();
    for (const struct schema_field *field = fields; field->name != NULL; field++) {
        json_t *schema = field->type == SCHEMA_WORD ? json_pack("{s:s}", "type", "string")
                         : schema_is_number(field->type)
                             ? json_pack("{s:s}", "$ref", REFERENCE "integer")
                         : field->type == SCHEMA_FLAG ? json_pack("{s:s}", "type", "boolean")
                                                      : json_pack("{s:s}", "type", "string");
        (void)json_object_set_new(schema, "description", json_string(field->help));
        (void)json_object_set_new(properties, field->name, schema);
    }
    return json_pack("{s:s, s:{s:{s:s, s:{s:s, s:o}}, s:{s:s}}, s:[s, s]}", "type", "object",
                     "properties", "items", "type", "array", "items", "type", "object",
                     "properties", properties, "more", "type", "boolean", "required", "items",
                     "more");
}

/* Returns the responses of an operation: the answer, and all errors. */
static json_t *responses(const char *description, const char *type, json_t *schema)
{
    return json_pack("{s:{s:s, s:{s:{s:o}}}, s:{s:s}, s:{s:s}}", "200", "description", description,
                     "content", type, "schema", schema, "4XX", "$ref",
                     "#/components/responses/Problem", "5XX", "$ref",
                     "#/components/responses/Problem");
}

/* Adds another media type in which clients can get the answer. Takes the references, and returns
 * `answers`. */
static json_t *or_as(json_t *answers, const char *type, json_t *schema)
{
    json_t *content = json_object_get(json_object_get(answers, "200"), "content");
    (void)json_object_set_new(content, type, json_pack("{s:o}", "schema", schema));
    return answers;
}

/* Returns an id made from the path: "polls-poll-tally". */
static json_t *operation_id(const char *method, const char *path)
{
    char id[128];
    int used = snprintf(id, sizeof id, "%s", method);
    for (const char *at = path; *at != '\0' && used < (int)sizeof id - 2; at++) {
        if (isalnum((unsigned char)*at) || *at == '_') {
            id[used++] = *at;
        } else if (id[used - 1] != '-') {
            id[used++] = '-';
        }
    }
    used -= id[used - 1] == '-';
    return json_stringn(id, (size_t)used);
}

/* Adds an operation to the OpenAPI document, with the first part of its path as its tag. Takes the
 * references to the JSON values. */
static void add(json_t *paths, const char *method, const char *path, const char *summary,
                const char *description, json_t *parameters, json_t *answers)
{
    char whole[128];
    char dashed[128];
    size_t tag = strcspn(path, "/");
    (void)snprintf(whole, sizeof whole, "/%s", path);
    (void)snprintf(dashed, sizeof dashed, "-%s", path);
    json_t *operation =
        json_pack("{s:o, s:s, s:s, s:[s#], s:o, s:o}", "operationId", operation_id(method, dashed),
                  "summary", summary, "description", description, "tags",
                  tag == 0 ? "cluster" : path, tag == 0 ? (size_t)7 : tag, "parameters",
                  parameters == NULL ? json_array() : parameters, "responses", answers);
    json_t *item = json_object();
    (void)json_object_set_new(item, method, operation);
    (void)json_object_set_new(paths, whole, item);
}

/* Removes a field that the gateway does not pass on. */
static void remove_field(json_t *schema, const char *name)
{
    json_t *required = json_object_get(schema, "required");
    (void)json_object_del(json_object_get(schema, "properties"), name);
    for (size_t i = json_array_size(required); i-- > 0;) {
        if (strcmp(json_string_value(json_array_get(required, i)), name) == 0) {
            (void)json_array_remove(required, i);
        }
    }
}

static void add_queries(json_t *paths)
{
    struct route route;
    for (size_t i = 0; (route = routes_get(i)).path != NULL; i++) {
        const struct schema_query *query = route.query;
        const char *summary = query->summary != NULL ? query->summary : query->rule.name;
        json_t *schema = query->items != NULL ? list_schema(query->items())
                                              : notation_schema(query->result);
        remove_field(schema, "challenge"); /* part of hello, but not of the HTTP API */
        add(paths, "get", route.path, summary,
            query->details != NULL ? query->details
                                   : "The answer of this query, see docs/reference/PROTOCOL.md.",
            parameters_of(&route),
            responses(query->result != NULL ? query->result : summary, "application/json", schema));
    }
}

static json_t *text_parameter(const char *name, const char *description)
{
    return json_pack("{s:s, s:s, s:s, s:{s:s}}", "name", name, "in", "query", "description",
                     description, "schema", "type", "string");
}

static void add_others(json_t *paths)
{
    json_t *text = json_pack("{s:s}", "type", "string");
    add(paths, "post", "commands", "Submit a signed command",
        "The body is a command as docs/reference/PROTOCOL.md defines it. The same bytes take "
        "effect only "
        "once, so send them again after 503 and 504. The problem of a refused command has its "
        "`reply`.",
        NULL, responses("The reply", "application/json", notation_schema("reply map")));
    (void)json_object_set_new(json_object_get(json_object_get(paths, "/commands"), "post"),
                              "requestBody",
                              json_pack("{s:b, s:{s:{s:{s:s}}}}", "required", 1, "content",
                                        "application/octet-stream", "schema", "type", "string"));
    add(paths, "get", "events", "Follow the events",
        "One message for each log entry with events. Its id is the log index. The stream goes on "
        "after the header `Last-Event-ID` or the parameter `after`.",
        json_pack("[o]", text_parameter("after", "The id of the last message")),
        responses("A stream of events", "text/event-stream", json_incref(text)));
    add(paths, "get", "reports", "Report on a period",
        "What was decided, who voted, and what is late. Integers are numbers here. "
        "docs/guides/REPORTS.md "
        "describes the fields.",
        json_pack("[o, o, o]",
                  text_parameter(
                      "period",
                      "day, week, month, quarter, all, one such as 2026-W52, or a range such as "
                      "2026-12-01..2026-12-15"),
                  text_parameter("format", "json, html or markdown"),
                  text_parameter("zone", "The time zone of days and times, such as Europe/Berlin "
                                         "or -03:30; by default UTC")),
        or_as(or_as(responses("The report", "application/json", notation_schema("{}")), "text/html",
                    json_incref(text)),
              "text/markdown", json_incref(text)));
    add(paths, "get", "insights", "Show how the votes of a poll came about",
        "Who answers like whom, similar reasons, changes to the leading answer, and the expected "
        "turnout. Integers are numbers here. docs/guides/INSIGHT.md describes the fields.",
        json_pack("[{s:s, s:s, s:b, s:s, s:{s:s}}]", "name", "poll", "in", "query", "required", 1,
                  "description", "The poll", "schema", "type", "string"),
        responses("The facts", "application/json", notation_schema("{}")));
    add(paths, "get", "calendar", "Get meetings and deadlines",
        "Calendar programs can subscribe to this address.",
        json_pack("[o, o]", text_parameter("member", "Only the deadlines of this member"),
                  text_parameter("format", "ics or json")),
        or_as(responses("The calendar", "text/calendar", json_incref(text)), "application/json",
              notation_schema("{items: [{uid, title, text, place: str, at, for_ms: ms, busy, "
                              "cancelled: bool}]}")));
    add(paths, "get", "health", "Get the state of all nodes",
        "Answers also without a quorum. `status` is the answer of each node's own query, and "
        "`warnings` name the command that helps.",
        NULL,
        responses("The nodes", "application/json",
                  notation_schema(
                      "{health: str, up, of: unsigned, cluster, name, leader: str or nil, nodes: "
                      "[{node, address: str, up: bool, why, lag, clock_offset_ms: str or nil, "
                      "status}], warnings: [{level, text, command, where: str, node: str or nil}], "
                      "counts}")));
    add(paths, "get", "openapi.json", "Get this description", "OpenAPI 3.1.", NULL,
        responses("The description", "application/json", notation_schema("{}")));
    json_decref(text);
}

/* --- The document --- */

static json_t *schemas(void)
{
    size_t count;
    const struct schema_shape *shapes = schema_shapes(&count);
    json_t *all = json_object();
    for (size_t i = 0; i < count; i++) {
        (void)json_object_set_new(all, shapes[i].name, notation_schema(shapes[i].text));
    }
    (void)json_object_set_new(
        all, "integer",
        json_pack("{s:s, s:s, s:s}", "type", "string", "pattern", "^-?[0-9]+$", "description",
                  "An integer, as decimal digits, because it can exceed 2^53"));
    (void)json_object_set_new(
        all, "meeting", notation_schema(schema_find_query(slice_of_text("meeting.get"))->result));
    (void)json_object_set_new(all, "event",
                              notation_schema("{type: str, index, time, position: unsigned}"));
    (void)json_object_set_new(all, "reply",
                              notation_schema("{code: str, message: str, index, position: "
                                              "unsigned, time, result, reason?: str, details?}"));
    (void)json_object_set_new(
        all, "problem",
        json_pack("{s:s, s:[s, s, s, s, s], s:{s:{s:s}, s:{s:s}, s:{s:s}, s:{s:s}, s:{s:s}, "
                  "s:{s:s}, s:{s:s}, s:{s:s}}}",
                  "type", "object", "required", "type", "title", "status", "code", "retryable",
                  "properties", "type", "type", "string", "title", "type", "string", "status",
                  "type", "integer", "detail", "type", "string", "code", "type", "string",
                  "retryable", "type", "boolean", "retry_after_ms", "type", "integer", "reply",
                  "$ref", REFERENCE "reply"));
    return all;
}

/* Returns the tags of all operations, each once. */
static json_t *tags_of(const json_t *paths)
{
    json_t *seen = json_object();
    json_t *tags = json_array();
    const char *path;
    json_t *item;
    json_object_foreach((json_t *)paths, path, item)
    {
        const json_t *operation = json_object_iter_value(json_object_iter(item));
        json_t *tag = json_array_get(json_object_get(operation, "tags"), 0);
        if (json_object_get(seen, json_string_value(tag)) == NULL) {
            (void)json_object_set(seen, json_string_value(tag), tag);
            (void)json_array_append_new(tags, json_pack("{s:O}", "name", tag));
        }
    }
    json_decref(seen);
    return tags;
}

static json_t *make(const char *root)
{
    json_t *paths = json_object();
    add_queries(paths);
    add_others(paths);
    return json_pack(
        "{s:s, s:{s:s, s:s, s:s}, s:[{s:s+}], s:[{}, {s:[]}], s:o, s:o, s:{s:o, "
        "s:{s:{s:s, s:{s:{s:{s:s}}}}}, s:{s:{s:s, s:s, s:s}}}}",
        "openapi", "3.1.0", "info", "title", "Conclave", "version", CONCLAVE_VERSION, "description",
        "The HTTP API of a Conclave cluster. Integers in answers are strings of decimal digits, "
        "and times are milliseconds since 1970.",
        "servers", "url", root, "/api/v1", "security", "token", "tags", tags_of(paths), "paths",
        paths, "components", "schemas", schemas(), "responses", "Problem", "description",
        "The reason (RFC 9457)", "content", "application/problem+json", "schema", "$ref",
        REFERENCE "problem", "securitySchemes", "token", "type", "http", "scheme", "bearer",
        "description",
        "Needed if reads are for members: a statement that the member's key has signed. "
        "docs/reference/HTTP.md shows how to make it, and how to send it through a proxy that uses "
        "the "
        "header Authorization itself.");
}

bool openapi_print(FILE *file)
{
    json_t *document = make("");
    bool printed = document != NULL && json_dumpf(document, file, JSON_INDENT(2)) == 0 &&
                   fputc('\n', file) != EOF && fflush(file) == 0;
    json_decref(document);
    return printed;
}

void openapi_answer(struct http_request *request)
{
    static char *text;
    if (text == NULL) {
        json_t *document = make(http_root(request));
        text = document == NULL ? NULL : json_dumps(document, JSON_COMPACT);
        json_decref(document);
        ASSERT(text != NULL);
    }
    http_add_header(request, "Cache-Control", "no-cache");
    http_answer_constant(request, 200, "application/json", slice_of_text(text));
}
