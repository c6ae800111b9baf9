/* See routes.h. */
#include "server/api/routes.h"

#include <event2/http.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/base/decimal.h"
#include "common/codec/writer.h"
#include "common/json/convert.h"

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

struct route routes_get(size_t i)
{
    size_t count;
    const struct schema_query *queries = schema_queries(&count);
    for (size_t query = 0; query < count; query++) {
        if (queries[query].path != NULL && i-- == 0) {
            return (struct route){queries[query].path, &queries[query]};
        }
    }
    return i < MORE_PATHS ? (struct route){more_paths[i].path,
                                           schema_find_query(slice_of_text(more_paths[i].method))}
                          : (struct route){NULL, NULL};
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

bool routes_in_path(const struct route *route, const struct schema_field *field)
{
    char part[64];
    (void)snprintf(part, sizeof part, "{%s}", field->name);
    return strstr(route->path, part) != NULL;
}

bool routes_find(const char *path, bool has_parameters, struct route *route)
{
    unsigned best_fit = 0;
    struct route second = {NULL, NULL}; /* a route that fits with fewer literal parts */
    struct route each;
    *route = second;
    for (size_t i = 0; (each = routes_get(i)).path != NULL; i++) {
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

/* Returns the decoded value of a field in the path, which the caller frees, or NULL. */
static char *value_in_path(const char *pattern, const char *path, const char *name)
{
    struct slice want;
    struct slice got;
    while (next_part(&pattern, &want) && next_part(&path, &got)) {
        if (is_field(want) && want.size == strlen(name) + 2 &&
            memcmp(want.data + 1, name, want.size - 2) == 0) {
            char *copy = strndup((const char *)got.data, got.size);
            char *decoded = copy == NULL ? NULL : evhttp_uridecode(copy, 0, NULL);
            free(copy);
            return decoded;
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

static bool is_words(void *context, const char *name, const char *value)
{
    (void)context;
    (void)value;
    return strcmp(name, WORDS_PARAMETER) == 0;
}

bool routes_has_parameters(const struct http_request *request)
{
    return !http_parameters(request, NULL, is_words);
}

/* Writes a value with the field's type. */
static bool write_value(const struct schema_field *field, const char *text, struct buffer *params,
                        char problem[ROUTES_PROBLEM_BYTES])
{
    if (schema_is_number(field->type)) {
        uint64_t number;
        uint64_t most = field->max == 0 ? SCHEMA_ABSENT - 1 : field->max;
        if (!decimal_parse_u64(text, &number) || number < field->min || number > most) {
            (void)snprintf(problem, ROUTES_PROBLEM_BYTES,
                           "%s is not a number from %" PRIu64 " to %" PRIu64, field->name,
                           field->min, most);
            return false;
        }
        codec_write_u64(params, number);
    } else if (field->type == SCHEMA_FLAG) {
        bool yes = is_true(text);
        if (!yes && strcmp(text, "false") != 0) {
            (void)snprintf(problem, ROUTES_PROBLEM_BYTES, "%s is neither true nor false",
                           field->name);
            return false;
        }
        codec_write_bool(params, yes);
    } else if (field->type == SCHEMA_BYTES) {
        uint8_t bytes[64];
        size_t size = strlen(text) / 2;
        if (size > sizeof bytes || !convert_hex_parse(text, bytes, size)) {
            (void)snprintf(problem, ROUTES_PROBLEM_BYTES, "%s is not hexadecimal", field->name);
            return false;
        }
        codec_write_bytes(params, slice_of(bytes, size));
    } else {
        codec_write_text(params, text);
    }
    return true;
}

struct given {
    const struct schema_field *fields;
    const struct schema_field *field; /* the field that count_given and write_given look for */
    uint32_t count;
    struct buffer *params;
    char *problem;
};

/* Returns false with a sentence in given->problem if the query has no parameter with this name. */
static bool is_known(void *context, const char *name, const char *value)
{
    const struct given *given = context;
    if (strcmp(name, WORDS_PARAMETER) == 0) {
        (void)snprintf(given->problem, ROUTES_PROBLEM_BYTES, "%s is neither true nor false", name);
        return is_true(value) || strcmp(value, "false") == 0;
    }
    for (const struct schema_field *field = given->fields; field->name != NULL; field++) {
        if (strcmp(field->name, name) == 0) {
            return true;
        }
    }
    (void)snprintf(given->problem, ROUTES_PROBLEM_BYTES,
                   "there is no parameter \"%.64s\" here; docs/reference/HTTP.md lists them", name);
    return http_parameter_is_ignorable(value);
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
    return strcmp(given->field->name, name) != 0 ||
           write_value(given->field, value, given->params, given->problem);
}

/* Writes one field, if the request has it. Returns false with a sentence in given->problem. */
static bool write_field(struct given *given, const struct http_request *request, char *in_path,
                        uint32_t *pairs)
{
    const struct schema_field *field = given->field;
    bool labels = field->type == SCHEMA_LABELS;
    given->count = 0;
    (void)http_parameters(request, given, count_given);
    if (given->count + (in_path != NULL) > 1 && !labels) {
        (void)snprintf(given->problem, ROUTES_PROBLEM_BYTES, "the parameter \"%s\" is given twice",
                       field->name);
        return false;
    }
    if (given->count == 0 && in_path == NULL) {
        (void)snprintf(given->problem, ROUTES_PROBLEM_BYTES, "the parameter \"%s\" is missing",
                       field->name);
        return field->needed == SCHEMA_OPTIONAL;
    }
    (*pairs)++;
    codec_write_text(given->params, field->name);
    if (labels) {
        codec_write_array(given->params, given->count);
    }
    return in_path != NULL ? write_value(field, in_path, given->params, given->problem)
                           : http_parameters(request, given, write_given);
}

bool routes_params(const struct route *route, const char *path, const struct http_request *request,
                   struct buffer *params, char problem[ROUTES_PROBLEM_BYTES])
{
    const struct schema_field *fields = route->query->fields();
    struct buffer pairs;
    struct given given = {.fields = fields, .params = &pairs, .problem = problem};
    uint32_t count = 0;
    buffer_init(&pairs, params->limit);
    bool valid = http_parameters(request, &given, is_known);
    for (size_t i = 0; fields[i].name != NULL && valid; i++) {
        char *in_path = value_in_path(route->path, path, fields[i].name);
        given.field = &fields[i];
        valid = write_field(&given, request, in_path, &count);
        free(in_path);
    }
    codec_write_map(params, count);
    buffer_append(params, pairs.data, pairs.size);
    if (valid && pairs.status != CONCLAVE_OK) {
        (void)snprintf(problem, ROUTES_PROBLEM_BYTES, "the parameters are too long");
        valid = false;
    }
    buffer_close(&pairs);
    return valid;
}
