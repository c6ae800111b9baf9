/* See routes.h. */
#include "server/api/routes.h"

#include <event2/http.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "client/words/catalogue.h"
#include "common/base/decimal.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"
#include "server/api/fields.h"

/* Sets `part` to the text up to the next slash, and advances `path` past it. Returns false at the
 * end. */
static bool next_part(const char **path, struct slice *part)
{
    if (*path == NULL) {
        return false;
    }
    size_t size = strcspn(*path, "/");
    *part = slice_of(*path, size);
    *path = (*path)[size] == '/' ? *path + size + 1 : NULL;
    return true;
}

static bool is_field(struct slice part)
{
    return part.size > 2 && part.data[0] == '{';
}

/* Returns the number of literal parts plus 1 if the path fits the pattern, or else 0. */
static unsigned fit(const char *pattern, const char *path)
{
    struct slice want;
    struct slice got;
    unsigned literal = 1;
    if (pattern[0] == '\0' || path[0] == '\0') { /* the path of the API itself, /api/v1/ */
        return pattern[0] == path[0];
    }
    while (next_part(&pattern, &want)) {
        if (!next_part(&path, &got) || got.size == 0 ||
            (!is_field(want) && !slice_equal(want, got))) {
            return 0;
        }
        literal += !is_field(want);
    }
    return path == NULL ? literal : 0;
}

/* Additional paths, for queries that already have a path in src/common/schema. */
static const struct {
    const char *path, *method;
} more_paths[] = {
    {"commands/{author}/{nonce}/receipt", "record.receipt"},
    {"polls/{poll}/ballots/{member}/receipt", "record.receipt"},
};

#define MORE_PATHS (sizeof more_paths / sizeof more_paths[0])

bool routes_next(size_t *cursor, struct route *route)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    while (*cursor < count) {
        const struct schema_query *query = &queries[(*cursor)++];
        if (query->path != NULL) {
            *route = (struct route){query->path, query};
            return true;
        }
    }
    if (*cursor - count == MORE_PATHS) {
        return false;
    }
    size_t more = (*cursor)++ - count;
    *route = (struct route){more_paths[more].path,
                            schema_find_query(slice_of_text(more_paths[more].method))};
    return true;
}

/* Returns whether the route has a field that must be given as a parameter. */
static bool needs_parameter(const struct route *route)
{
    for (const struct schema_field *field = route->query->fields(); field->name != NULL; field++) {
        if (field->needed == SCHEMA_REQUIRED && !routes_in_path(route, field)) {
            return true;
        }
    }
    return false;
}

/* Returns whether the route's path names its objects by ids, which can be any word. */
static bool takes_words(const struct route *route)
{
    for (const struct schema_field *field = route->query->fields(); field->name != NULL; field++) {
        if (field->type != SCHEMA_ID && routes_in_path(route, field)) {
            return false;
        }
    }
    return true;
}

/* Returns whether a part of a pattern is "{NAME}". */
static bool is_field_named(struct slice part, const char *name)
{
    return is_field(part) && slice_is_text(slice_of(part.data + 1, part.size - 2), name);
}

bool routes_in_path(const struct route *route, const struct schema_field *field)
{
    struct slice part;
    for (const char *pattern = route->path; next_part(&pattern, &part);) {
        if (is_field_named(part, field->name)) {
            return true;
        }
    }
    return false;
}

bool routes_find(const char *path, bool has_parameters, struct route *route)
{
    unsigned best_fit = 0;
    struct route second = {NULL, NULL}; /* a route that fits with fewer literal parts */
    struct route each;
    *route = second;
    for (size_t cursor = 0; routes_next(&cursor, &each);) {
        unsigned this_fit = fit(each.path, path);
        if (this_fit > best_fit) {
            second = *route;
            *route = each;
            best_fit = this_fit;
        } else if (this_fit > 0) {
            second = each;
        }
    }
    if (second.path != NULL && !has_parameters && needs_parameter(route) && takes_words(&second)) {
        *route = second;
    }
    return best_fit > 0;
}

/* Returns the decoded value of a field in the path, or NULL. */
static const char *value_in_path(struct scope *scope, const char *pattern, const char *path,
                                 const char *name)
{
    struct slice want;
    struct slice got;
    while (next_part(&pattern, &want) && next_part(&path, &got)) {
        if (is_field_named(want, name)) {
            return scope_own(scope, evhttp_uridecode(scope_copy(scope, got), 0, NULL), free);
        }
    }
    return NULL;
}

static bool is_true(const char *flag)
{
    return strcmp(flag, "true") == 0 || flag[0] == '\0';
}

bool routes_wants_words(const struct http_request *request)
{
    const char *value = http_parameter(request, WORDS_PARAMETER);
    return value != NULL && is_true(value);
}

const char *routes_fields(const struct http_request *request)
{
    const char *names = http_parameter(request, FIELDS_PARAMETER);
    return names == NULL ? "" : names;
}

const char *routes_language(const struct http_request *request)
{
    const char *tag = http_parameter(request, LANGUAGE_PARAMETER);
    if (tag == NULL || tag[0] == '\0') {
        return NULL;
    }
    const struct catalogue *catalogue = catalogue_of(tag);
    return catalogue == NULL ? "en" : catalogue->language;
}

static bool is_words(void *context, const char *name, const char *value)
{
    (void)context;
    (void)value;
    return strcmp(name, WORDS_PARAMETER) == 0 || strcmp(name, LANGUAGE_PARAMETER) == 0;
}

bool routes_has_parameters(const struct http_request *request)
{
    return !http_parameters(request, NULL, is_words);
}

/* Writes a value with the field's type. Returns NULL, or the problem. */
static const char *write_value(struct scope *scope, const struct schema_field *field,
                               const char *text, struct buffer *params)
{
    if (schema_is_number(field->type)) {
        uint64_t number;
        uint64_t most = field->max == 0 ? SCHEMA_ABSENT - 1 : field->max;
        if (!decimal_parse_u64(text, &number) || number < field->min || number > most) {
            return scope_format(scope, "%s is not a number from %" PRIu64 " to %" PRIu64,
                                field->name, field->min, most);
        }
        codec_write_u64(params, number);
    } else if (field->type == SCHEMA_FLAG) {
        bool yes = is_true(text);
        if (!yes && strcmp(text, "false") != 0) {
            return scope_format(scope, "%s is neither true nor false", field->name);
        }
        codec_write_bool(params, yes);
    } else if (field->type == SCHEMA_BYTES) {
        uint8_t bytes[64];
        size_t size = strlen(text) / 2;
        if (size > sizeof bytes || !convert_hex_parse(text, bytes, size)) {
            return scope_format(scope, "%s is not hexadecimal", field->name);
        }
        codec_write_bytes(params, slice_of(bytes, size));
    } else {
        codec_write_text(params, text);
    }
    return NULL;
}

/* The state of the callbacks of http_parameters. Each returns false after setting `problem`. */
struct given {
    struct scope *scope;
    const char *method;
    bool has_selected; /* the parameter `fields` was seen */
    const struct schema_field *fields;
    const struct schema_field *field; /* the field that count_given and write_given look for */
    uint32_t count;
    struct body *params;
    const char *problem;
};

static bool is_known(void *context, const char *name, const char *value)
{
    struct given *given = context;
    if (strcmp(name, WORDS_PARAMETER) == 0) {
        if (!is_true(value) && strcmp(value, "false") != 0) {
            given->problem = WORDS_PARAMETER " is neither true nor false";
        }
        return given->problem == NULL;
    }
    if (strcmp(name, FIELDS_PARAMETER) == 0) {
        if (given->has_selected) {
            given->problem = "the parameter \"" FIELDS_PARAMETER "\" is given twice";
        } else if (value[0] != '\0') {
            given->problem = fields_check(given->scope, given->method, value);
        }
        given->has_selected = true;
        return given->problem == NULL;
    }
    for (const struct schema_field *field = given->fields; field->name != NULL; field++) {
        if (strcmp(field->name, name) == 0) {
            return true;
        }
    }
    if (strcmp(name, LANGUAGE_PARAMETER) != 0 && !http_parameter_is_ignorable(value)) {
        given->problem = scope_format(
            given->scope, "there is no parameter \"%.64s\" here; docs/reference/HTTP.md lists them",
            name);
    }
    return given->problem == NULL;
}

static bool count_given(void *context, const char *name, const char *value)
{
    struct given *given = context;
    (void)value;
    given->count += strcmp(given->field->name, name) == 0;
    return true;
}

static bool write_given(void *context, const char *name, const char *value)
{
    struct given *given = context;
    if (strcmp(given->field->name, name) == 0) {
        given->problem = write_value(given->scope, given->field, value, &given->params->pairs);
    }
    return given->problem == NULL;
}

/* Writes one field, if the request has it. Returns NULL, or the problem. */
static const char *write_field(struct given *given, const struct http_request *request,
                               const char *in_path)
{
    const struct schema_field *field = given->field;
    bool labels = field->type == SCHEMA_LABELS;
    given->count = 0;
    (void)http_parameters(request, given, count_given);
    if (given->count + (in_path != NULL) > 1 && !labels) {
        return scope_format(given->scope, "the parameter \"%s\" is given twice", field->name);
    }
    if (given->count == 0 && in_path == NULL) {
        return field->needed == SCHEMA_OPTIONAL
                   ? NULL
                   : scope_format(given->scope, "the parameter \"%s\" is missing", field->name);
    }
    body_key(given->params, field->name);
    if (labels) {
        codec_write_array(&given->params->pairs, given->count);
    }
    if (in_path != NULL) {
        return write_value(given->scope, field, in_path, &given->params->pairs);
    }
    return http_parameters(request, given, write_given) ? NULL : given->problem;
}

const char *routes_params(const struct route *route, const char *path, struct http_request *request,
                          struct body *params)
{
    struct given given = {.scope = http_scope(request),
                          .method = route->query->rule.name,
                          .fields = route->query->fields(),
                          .params = params};
    const char *problem = http_parameters(request, &given, is_known) ? NULL : given.problem;
    for (given.field = given.fields; given.field->name != NULL && problem == NULL; given.field++) {
        problem = write_field(&given, request,
                              value_in_path(given.scope, route->path, path, given.field->name));
    }
    return problem == NULL && params->pairs.status != CONCLAVE_OK ? "the parameters are too long"
                                                                  : problem;
}
