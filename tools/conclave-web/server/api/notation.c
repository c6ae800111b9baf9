/* See notation.h. */
#include "server/api/notation.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "common/schema/schema.h"

#define REFERENCE "#/components/schemas/"
#define INTEGER   REFERENCE "integer"
#define WORD_SIZE 40u

/* What the parser has found out about a value so far. */
struct value {
    json_t *schema; /* NULL: unknown */
    json_t *words;  /* the possible values, if they are listed as quoted words; else NULL */
    bool nullable;
    bool is_word; /* the last token was a word, and `schema` is its schema */
    bool begun;   /* further words only describe the value */
};

static struct value parse_value(const char **at);

static json_t *type_schema(const char *type)
{
    return type[0] == '#' ? json_pack("{s:s}", "$ref", type) : json_pack("{s:s}", "type", type);
}

static bool is_one_of(const char *word, const char *words)
{
    char wanted[WORD_SIZE + 3];
    (void)snprintf(wanted, sizeof wanted, " %s ", word);
    return strstr(words, wanted) != NULL;
}

static json_t *shape_schema(const char *name)
{
    size_t count;
    const struct schema_shape *shapes = schema_shapes(&count);
    bool known = is_one_of(name, " event meeting reply ");
    for (size_t i = 0; i < count && !known; i++) {
        known = strcmp(shapes[i].name, name) == 0;
    }
    char path[sizeof REFERENCE + WORD_SIZE];
    (void)snprintf(path, sizeof path, REFERENCE "%s", name);
    return known ? type_schema(path) : NULL;
}

/* Returns the schema of the type that a word names, or NULL. */
static json_t *word_schema(const char *word)
{
    return is_one_of(word, " bool ")              ? type_schema("boolean")
           : is_one_of(word, " str id bin text ") ? type_schema("string")
           : is_one_of(word, " unsigned ms index n number time seconds heads weight node ")
               ? type_schema(INTEGER)
               : shape_schema(word);
}

/* Returns the schema of a field that is listed without a type, or NULL if its name does not
 * determine one. For example, a field `poll` contains a poll's id. */
static json_t *name_schema(const char *name)
{
    return is_one_of(name, " more ") ? type_schema("boolean")
           : is_one_of(name, " id title author member poll question policy method ")
               ? type_schema("string")
           : is_one_of(name, " index number time heads weight revision version size applied ")
               ? type_schema(INTEGER)
           : is_one_of(name, " tally verdict standing closed_early ") ? shape_schema(name)
                                                                      : NULL;
}

/* Takes a word of letters, digits and underscores. Returns false if there is none. */
static bool take_word(const char **at, char word[WORD_SIZE])
{
    size_t size = 0;
    while (isalnum((unsigned char)(*at)[size]) || (*at)[size] == '_') {
        size++;
    }
    (void)snprintf(word, WORD_SIZE, "%.*s", (int)size, *at);
    *at += size;
    return size > 0;
}

/* Returns the schema of a parsed value. Takes the references in `value`. */
static json_t *finish(struct value value)
{
    json_t *schema = value.schema;
    if (value.words != NULL) {
        json_decref(schema);
        schema = json_pack("{s:s, s:o}", "type", "string", "enum", value.words);
    }
    if (schema == NULL) {
        return json_object(); /* allows any value */
    }
    return value.nullable ? json_pack("{s:[o, {s:s}]}", "anyOf", schema, "type", "null") : schema;
}

/* Parses a list. `[index, position]` has exactly two items; `[decision]` and `[bin 16, ...]` have
 * any number of items of one type. */
static json_t *parse_list(const char **at)
{
    json_t *items = json_array();
    for ((*at)++; **at != ']' && **at != '\0'; *at += strspn(*at, ", ")) {
        bool dots = **at == '.';
        json_t *item = finish(parse_value(at));
        if (!dots) {
            (void)json_array_append(items, item);
        }
        json_decref(item);
    }
    *at += **at == ']';
    if (json_array_size(items) > 1) {
        return json_pack("{s:s, s:o, s:{}}", "type", "array", "prefixItems", items, "items");
    }
    json_t *item = json_array_size(items) == 0 ? json_object()
                                               : json_incref(json_array_get(items, 0));
    json_decref(items);
    return json_pack("{s:s, s:o}", "type", "array", "items", item);
}

/* Parses `{id, at: ms, closed_at or nil, next?}`. */
static json_t *parse_object(const char **at)
{
    json_t *properties = json_object();
    json_t *required = json_array();
    char name[WORD_SIZE];
    for ((*at)++; **at != '}' && **at != '\0'; *at += strspn(*at, ", `")) {
        bool named = take_word(at, name);
        bool optional = **at == '?';
        *at += optional;
        bool typed = **at == ':';
        *at += typed;
        struct value value = parse_value(at);
        if (!typed) {
            json_decref(value.schema);
            value.schema = name_schema(name);
        }
        json_t *schema = finish(value);
        if (named) {
            (void)json_object_set(properties, name, schema);
            if (!optional) {
                (void)json_array_append_new(required, json_string(name));
            }
        }
        json_decref(schema);
    }
    *at += **at == '}';
    return json_pack("{s:s, s:o, s:o}", "type", "object", "properties", properties, "required",
                     required);
}

/* Skips a remark in parentheses. */
static void skip_remark(const char **at)
{
    int open = 0;
    do {
        open += (**at == '(') - (**at == ')');
        (*at)++;
    } while (open > 0 && **at != '\0');
}

/* Takes a quoted word, which is a possible value. A word with a slash, such as "poll/question",
 * only shows the form of a text. */
static void take_quoted(const char **at, struct value *value)
{
    const char *word = ++*at;
    size_t size = strcspn(word, "\"");
    *at += size + (word[size] == '"');
    if (memchr(word, '/', size) != NULL) {
        value->schema = value->schema == NULL ? type_schema("string") : value->schema;
    } else if (value->schema == NULL) {
        value->words = value->words == NULL ? json_array() : value->words;
        (void)json_array_append_new(value->words, json_stringn(word, size));
    }
}

/* Takes a word. Only the first one that is not "nil" or "or" can be a type. */
static void take_type(const char **at, struct value *value)
{
    char word[WORD_SIZE];
    (void)take_word(at, word);
    value->is_word = false;
    if (strcmp(word, "nil") == 0) {
        value->nullable = true;
    } else if (strcmp(word, "or") != 0 && !value->begun) {
        char *end = NULL;
        unsigned long size = strcmp(word, "bin") == 0 ? strtoul(*at, &end, 10) : 0;
        json_decref(value->schema); /* from a quoted word before this one */
        value->begun = true;
        value->is_word = true;
        if (size > 0) {
            char pattern[40];
            bool may_be_empty = strncmp(end, " or empty", 9) == 0;
            (void)snprintf(pattern, sizeof pattern, "^([0-9a-f]{%lu})%s$", 2 * size,
                           may_be_empty ? "?" : "");
            value->schema = json_pack("{s:s, s:s}", "type", "string", "pattern", pattern);
        } else if (strncmp(*at, " id", 3) == 0 && strcmp(word, "node") != 0) {
            value->schema = type_schema("string"); /* "member id" */
        } else if (strncmp(*at, " map", 4) == 0 && strcmp(word, "reply") != 0) {
            value->schema = type_schema("object"); /* "policy map" */
        } else {
            value->schema = word_schema(word);
        }
    }
}

/* Takes a list or an object. Ignores it if the type of the value is already known. */
static void take_nested(const char **at, struct value *value)
{
    json_t *nested = **at == '{' ? parse_object(at) : parse_list(at);
    if (value->schema == NULL && value->words == NULL) {
        value->schema = nested;
        value->begun = true;
    } else {
        json_decref(nested);
    }
}

/* Parses a value up to the comma or bracket after it. */
static struct value parse_value(const char **at)
{
    struct value value = {0};
    while (**at != '\0' && **at != '}' && **at != ']') {
        const char *after = *at + 1 + strspn(*at + 1, " ");
        if (**at == ',' && after[0] != '"' && strncmp(after, "or ", 3) != 0) {
            break;
        }
        if (**at == '"') {
            take_quoted(at, &value);
        } else if (**at == '{' || **at == '[') {
            take_nested(at, &value);
        } else if (**at == '(') {
            skip_remark(at);
        } else if (isalnum((unsigned char)**at)) {
            take_type(at, &value);
        } else if (**at == ':' && value.is_word) { /* the word was a name: "leaf: bin" */
            json_decref(value.schema);
            value = (struct value){.nullable = value.nullable};
            (*at)++;
        } else {
            (*at)++;
        }
    }
    return value;
}

json_t *notation_schema(const char *text)
{
    return finish(parse_value(&text));
}
