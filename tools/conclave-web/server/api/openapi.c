/* See openapi.h. */
#include "server/api/openapi.h"

#include <ctype.h>
#include <jansson.h>
#include <stdlib.h>

#include "common/json/field_schema.h"
#include "common/json/shape_schema.h"
#include "server/api/fields.h"
#include "server/api/routes.h"
#include "server/api/rpc_caller.h"
#include "server/api/words.h"
#include "common/base/version.h"

const struct openapi_route openapi_own_routes[] = {
    {.path = "events",
     .summary = "Follow the events",
     .details = "One message for each log entry with events. Its id is the log index. The stream "
                "goes on after the header `Last-Event-ID` or the parameter `after`.",
     .parameters = {{"after", "The id of the last message", false},
                    {"types",
                     "Only messages with one of these types of events, separated by commas", false},
                    {"except", "Types to leave out of `types`, which by default has all", false}},
     .types = {"text/event-stream"}},
    {.path = "reports",
     .summary = "Report on a period",
     .details = "What was decided, who voted, and what is late. Integers are numbers here.",
     .parameters = {{"period",
                     "day, week, month, quarter, all, one such as 2026-W52, or a range such as "
                     "2026-12-01..2026-12-15",
                     false},
                    {"format", "json, html or markdown", false},
                    {"zone",
                     "The time zone of days and times, such as Europe/Berlin or -03:30; by default "
                     "UTC",
                     false},
                    {"brief",
                     "true: JSON without `process.acts` and `rationales.copies`, and with shorter "
                     "`people` and `open`",
                     false}},
     .shape = "report",
     .types = {"text/html", "text/markdown"}},
    {.path = "insights",
     .summary = "Show how the votes of a poll came about",
     .details = "Who answers like whom, similar reasons, changes to the leading answer, and the "
                "expected turnout. Integers are numbers here.",
     .parameters = {{"poll", "The poll", true}},
     .shape = "insight"},
    {.path = "minutes",
     .summary = "Get the minutes of one occurrence of a meeting",
     .details = "Attendance, agenda, motions, amendments and results. Integers are numbers here.",
     .parameters = {{"meeting", "The meeting", true},
                    {"at", "When the occurrence began; by default the latest with a record", false},
                    {"format", "json, html or markdown", false},
                    {"zone", "The time zone, if the meeting has none; by default UTC", false}},
     .shape = "minutes",
     .types = {"text/html", "text/markdown"}},
    {.path = "plan",
     .summary = "Show what an amendment of the constitution would change",
     .details = "Show it to members before they review the proposal or vote on it.",
     .parameters = {{"proposal", "The proposal", true},
                    {"revision", "By default the newest", false}},
     .shape = "plan"},
    {.path = "dangers",
     .summary = "Judge the constitution in force",
     .details = "What `conclave constitution plan` warns of.",
     .shape = "dangers"},
    {.path = "packed",
     .summary = "Get the rules as MessagePack, to edit and sign them",
     .details = "The node's answer to `constitution.get`, `policy.list` or `track.list`. In JSON, "
                "numbers and texts look alike.",
     .parameters = {{"of", "constitution, policies or tracks", true},
                    {"version", "An earlier constitution", false}},
     .types = {"application/msgpack"}},
    {.path = "calendar",
     .summary = "Get meetings and deadlines",
     .details = "Calendar programs can subscribe to this address.",
     .parameters = {{"member", "Only the deadlines of this member", false},
                    {"format", "ics or json", false},
                    {"secret", "That of the member's `member.subscribe`, in place of a token",
                     false}},
     .shape = "calendar",
     .types = {"text/calendar"}},
    {.path = "logo",
     .summary = "Get the group's logo",
     .details = "A PNG, JPEG or WebP picture. `cluster` has its hash as `logo`, if there is one.",
     .types = {"image/*"}},
    {.path = "health",
     .summary = "Get the state of all nodes",
     .details = "Answers also without a quorum. `status` is the answer of each node's own query, "
                "and `warnings` name the command that helps.",
     .shape = "health"},
    {.path = "troubles",
     .summary = "Get what an operator must mend",
     .details = "Answers also without a quorum. Needs an active member's token, even if reads "
                "are public.",
     .parameters = {{"member", "Also say whether this member should see them", false}},
     .shape = "troubles"},
    {.path = NULL},
};

/* --- Parameters --- */

static void add_parameter(json_t *parameters, const char *name, const char *type, bool is_required,
                          const char *help)
{
    (void)json_array_append_new(parameters, json_pack("{s:s, s:s, s:b, s:s, s:{s:s}}", "name", name,
                                                      "in", "query", "required", is_required,
                                                      "description", help, "schema", "type", type));
}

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
    if (api_has_words(route->query->rule.name)) {
        add_parameter(parameters, WORDS_PARAMETER, "boolean", false,
                      "Add sentences for people, in the fields `words`");
        add_parameter(parameters, LANGUAGE_PARAMETER, "string", false,
                      "The language of the sentences, which then have names for ids");
    }
    if (fields_apply_to(route->query->rule.name)) {
        add_parameter(parameters, FIELDS_PARAMETER, "string", false,
                      "Only these fields of each item, separated by commas");
    }
    return parameters;
}

static json_t *own_parameters_of(const struct openapi_route *route)
{
    json_t *parameters = json_array();
    for (const struct openapi_parameter *each = route->parameters; each->name != NULL; each++) {
        add_parameter(parameters, each->name, "string", each->required, each->help);
    }
    return parameters;
}

/* --- Operations --- */

/* Adds a media type to the `content` of an answer, and returns `content`. Takes ownership of
 * `schema`. */
static json_t *with_type(json_t *content, const char *type, json_t *schema)
{
    (void)json_object_set_new(content, type, json_pack("{s:o}", "schema", schema));
    return content;
}

static json_t *as_json(json_t *schema)
{
    return with_type(json_object(), "application/json", schema);
}

/* Returns the responses of an operation: the answer, and all errors. */
static json_t *responses(json_t *content)
{
    return json_pack("{s:{s:s, s:o}, s:{s:s}, s:{s:s}}", "200", "description", "The answer",
                     "content", content, "4XX", "$ref", "#/components/responses/Problem", "5XX",
                     "$ref", "#/components/responses/Problem");
}

/* Returns an id made from the method and the path: "get-polls-poll-tally". */
static const char *operation_id(struct scope *scope, const char *method, const char *path)
{
    struct builder id = builder_begin(scope);
    builder_add(&id, method);
    while (*path != '\0') {
        size_t size = 0;
        while (isalnum((unsigned char)path[size]) || path[size] == '_') {
            size++;
        }
        builder_add_item(&id, "-", scope_copy(scope, slice_of(path, size)));
        path += size == 0 ? 1 : size;
    }
    return id.text;
}

/* Adds an operation to the OpenAPI document, with the first part of its path as its tag. Takes
 * ownership of the JSON arguments except `paths`, and returns the operation. */
static json_t *add(json_t *paths, const char *method, const char *path, const char *summary,
                   const char *description, json_t *parameters, json_t *content)
{
    struct scope scope = {0};
    size_t tag = strcspn(path, "/");
    json_t *operation = json_pack(
        "{s:s, s:s, s:s, s:[s#], s:o, s:o}", "operationId", operation_id(&scope, method, path),
        "summary", summary, "description", description, "tags", tag == 0 ? "cluster" : path,
        tag == 0 ? (size_t)7 : tag, "parameters", parameters == NULL ? json_array() : parameters,
        "responses", responses(content));
    json_t *item = json_object();
    (void)json_object_set_new(item, method, operation);
    (void)json_object_set_new(paths, scope_format(&scope, "/%s", path), item);
    ASSERT(operation != NULL && !scope.failed);
    scope_clear(&scope);
    return operation;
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

json_t *openapi_answer_schema(json_t *named, const struct schema_query *query)
{
    json_t *schema = shape_schema_answer(named, query);
    remove_field(schema, "challenge"); /* part of hello, but not of the HTTP API */
    return schema;
}

static void add_queries(json_t *paths, json_t *named)
{
    struct route route;
    for (size_t cursor = 0; routes_next(&cursor, &route);) {
        const struct schema_query *query = route.query;
        (void)add(
            paths, "get", route.path, query->summary != NULL ? query->summary : query->rule.name,
            query->details != NULL ? query->details
                                   : "The answer of this query, see docs/reference/PROTOCOL.md.",
            parameters_of(&route), as_json(openapi_answer_schema(named, query)));
    }
}

/* Returns the schema of an answer that is text of this media type. For the event stream, the schema
 * also describes the data of the messages. */
static json_t *text_schema(json_t *named, const char *type)
{
    if (strcmp(type, "text/event-stream") != 0) {
        return json_pack("{s:s}", "type", "string");
    }
    return json_pack("{s:s, s:s, s:{s:[o, o]}}", "type", "string", "contentMediaType", type,
                     "contentSchema", "oneOf", shape_schema_named(named, "event_message"),
                     shape_schema_named(named, "reset_message"));
}

static void add_own_routes(json_t *paths, json_t *named)
{
    for (const struct openapi_route *route = openapi_own_routes; route->path != NULL; route++) {
        json_t *content = route->shape == NULL ? json_object()
                                               : as_json(shape_schema_named(named, route->shape));
        for (const char *const *type = route->types; *type != NULL; type++) {
            (void)with_type(content, *type, text_schema(named, *type));
        }
        (void)add(paths, "get", route->path, route->summary, route->details,
                  own_parameters_of(route), content);
    }
    (void)add(paths, "get", "openapi.json", "Get this description", "OpenAPI 3.1.", NULL,
              as_json(json_pack("{s:s}", "type", "object")));
}

/* Takes ownership of `schema`. */
static void set_request_body(json_t *operation, const char *type, json_t *schema)
{
    (void)json_object_set_new(
        operation, "requestBody",
        json_pack("{s:b, s:o}", "required", 1, "content", with_type(json_object(), type, schema)));
}

static void add_commands(json_t *paths, json_t *named)
{
    json_t *operation =
        add(paths, "post", "commands", "Submit a signed command",
            "The body is a command in MessagePack, as docs/reference/PROTOCOL.md defines it. The "
            "same bytes take effect only once, so send them again after 503 and 504. The problem "
            "of a refused command has its `reply`.",
            NULL, as_json(shape_schema_named(named, "reply")));
    json_t *bytes = json_pack("{s:s, s:s, s:o}", "type", "string", "contentMediaType",
                              "application/msgpack", "contentSchema", shape_schema_command(named));
    set_request_body(operation, "application/octet-stream", bytes);
}

/* Adds the POSTs that change nothing. Their `types` are those of the request's body. */
static void add_previews(json_t *paths, json_t *named)
{
    static const struct openapi_route routes[] = {
        {.path = "preview",
         .summary = "Describe the effects of a proposal before it is signed",
         .details = "The request's body is the body of the command, in MessagePack. The answer "
                    "includes the effects that the track fixes. Nothing is changed, and only a "
                    "constitution is checked.",
         .parameters = {{"author", "The member who will sign the command", true},
                        {"kind", "proposal.submit (default), proposal.revise or constitution.apply",
                         false}},
         .shape = "preview",
         .types = {"application/msgpack"}},
        {.path = "people/read",
         .summary = "Read a list of people",
         .details = "For those who may invite. The body is the file.",
         .parameters = {{"encoding", "One of `readings`", false},
                        {"columns", "Which column is which: 1=name,3=none", false}},
         .shape = "people_reading",
         .types = {"application/zlib"}},
        {.path = "people/match",
         .summary = "Compare a list of people with the members",
         .details = "For those who may invite. The body is the `items` of `people/read` in JSON, "
                    "each with the mailer's `owners` of its address.",
         .shape = "people_match",
         .types = {"application/zlib"}},
        {.path = NULL}};
    for (const struct openapi_route *route = routes; route->path != NULL; route++) {
        json_t *operation = add(paths, "post", route->path, route->summary, route->details,
                                own_parameters_of(route),
                                as_json(shape_schema_named(named, route->shape)));
        json_t *bytes =
            json_pack("{s:s, s:s}", "type", "string", "contentMediaType", route->types[0]);
        set_request_body(operation, "application/octet-stream", bytes);
    }
}

static void add_rpc(json_t *paths)
{
    json_t *bytes = json_pack("{s:s, s:s}", "type", "string", "contentMediaType", RPC_MEDIA_TYPE);
    json_t *operation = add(
        paths, "post", "rpc", "Send a request of the nodes' protocol",
        "The body is `[0, msgid, method, [params]]`, and the answer `[1, msgid, error, result]`, "
        "in MessagePack, as docs/reference/PROTOCOL.md defines them. It takes `submit`, and the "
        "queries that the caller may send. Only the gateway's own refusals are problems.",
        NULL, with_type(json_object(), RPC_MEDIA_TYPE, json_incref(bytes)));
    set_request_body(operation, RPC_MEDIA_TYPE, bytes);
}

/* --- The document --- */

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
    json_t *named = json_object();
    add_queries(paths, named);
    add_commands(paths, named);
    add_previews(paths, named);
    add_rpc(paths);
    add_own_routes(paths, named);
    return json_pack(
        "{s:s, s:{s:s, s:s, s:s}, s:[{s:s+}], s:[{}, {s:[]}], s:o, s:o, s:{s:o, "
        "s:{s:{s:s, s:{s:{s:o}}}}, s:{s:{s:s, s:s, s:s}}}}",
        "openapi", "3.1.0", "info", "title", "Conclave", "version", version_number, "description",
        "The HTTP API of a Conclave cluster. Integers in answers are strings of decimal digits, "
        "and times are milliseconds since 1970.",
        "servers", "url", root, "/api/v1", "security", "token", "tags", tags_of(paths), "paths",
        paths, "components", "schemas", named, "responses", "Problem", "description",
        "The reason (RFC 9457)", "content", "application/problem+json", "schema",
        shape_schema_named(named, "problem"), "securitySchemes", "token", "type", "http", "scheme",
        "bearer", "description",
        "Needed if reads are for members: a statement that the member's key has signed. "
        "docs/reference/HTTP.md shows how to make it, and how to send it through a proxy that uses "
        "the header Authorization itself.");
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
    static char root[HTTP_ROOT_BYTES]; /* for which `text` was made */
    if (text == NULL || strcmp(root, http_root(request)) != 0) {
        (void)snprintf(root, sizeof root, "%s", http_root(request));
        json_t *document = make(root);
        free(text);
        text = document == NULL ? NULL : json_dumps(document, JSON_COMPACT);
        json_decref(document);
        ASSERT(text != NULL);
    }
    http_add_header(request, "Cache-Control", "no-cache");
    http_answer(request, 200, "application/json", slice_of_text(text));
}
