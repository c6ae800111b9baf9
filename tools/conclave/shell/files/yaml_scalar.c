/* See yaml_scalar.h. The texts of libyaml end with NUL. */
#include "shell/files/yaml_scalar.h"

#include <string.h>

#define CORE_PREFIX "tag:yaml.org,2002:"
#define DIGITS      "0123456789"

static bool is_one_of(const char *text, const char *const *words)
{
    while (*words != NULL && strcmp(text, *words) != 0) {
        words++;
    }
    return *words != NULL;
}

static bool is_null(const char *text)
{
    static const char *const words[] = {"", "~", "null", "Null", "NULL", NULL};
    return is_one_of(text, words);
}

static bool is_boolean(const char *text)
{
    static const char *const words[] = {"true", "True", "TRUE", "false", "False", "FALSE", NULL};
    return is_one_of(text, words);
}

static bool has_only(const char *text, const char *bytes)
{
    return text[0] != '\0' && text[strspn(text, bytes)] == '\0';
}

static const char *without_sign(const char *text)
{
    return text + (text[0] == '-' || text[0] == '+');
}

static bool is_integer(const char *text)
{
    return has_only(without_sign(text), DIGITS) ||
           (strncmp(text, "0o", 2) == 0 && has_only(text + 2, "01234567")) ||
           (strncmp(text, "0x", 2) == 0 && has_only(text + 2, DIGITS "abcdefABCDEF"));
}

static bool is_float(const char *text)
{
    static const char *const infinite[] = {".inf", ".Inf", ".INF", NULL};
    static const char *const undefined[] = {".nan", ".NaN", ".NAN", NULL};
    const char *at = without_sign(text);
    if (is_one_of(at, infinite) || is_one_of(text, undefined)) {
        return true;
    }
    size_t whole = strspn(at, DIGITS);
    size_t fraction = at[whole] == '.' ? strspn(at + whole + 1, DIGITS) : 0;
    at += whole + (at[whole] == '.') + fraction;
    return whole + fraction > 0 &&
           (*at == '\0' || ((*at == 'e' || *at == 'E') && has_only(without_sign(at + 1), DIGITS)));
}

static bool is_merge(const char *text)
{
    return strcmp(text, "<<") == 0;
}

static bool is_any(const char *text)
{
    (void)text;
    return true;
}

/* A plain scalar without a tag has the first of these types that it fits. The merge key and
 * timestamps are types of YAML 1.1 that most programs still write. */
static const struct type {
    const char *name;
    bool (*fits)(const char *text);
    enum tree_kind kind;
    enum tree_type type;
} types[] = {
    {"null", is_null, TREE_EMPTY, TREE_STRING},    {"bool", is_boolean, TREE_TEXT, TREE_BOOLEAN},
    {"int", is_integer, TREE_TEXT, TREE_INTEGER},  {"float", is_float, TREE_TEXT, TREE_FLOAT},
    {"merge", is_merge, TREE_TEXT, TREE_STRING},   {"str", is_any, TREE_TEXT, TREE_STRING},
    {"timestamp", is_any, TREE_TEXT, TREE_STRING},
};

/* Returns the type with this name, or for NULL the type of a plain scalar. Returns NULL if the name
 * is unknown. */
static const struct type *find_type(const char *name, const char *text)
{
    for (size_t i = 0; i < sizeof types / sizeof types[0]; i++) {
        if (name == NULL ? types[i].fits(text) : strcmp(name, types[i].name) == 0) {
            return &types[i];
        }
    }
    return NULL;
}

/* Returns the name of the type that the tag or the quotes demand, or NULL if there is none. */
static const char *demanded_type(const yaml_event_t *event)
{
    const char *tag = (const char *)event->data.scalar.tag;
    if (tag == NULL) {
        return event->data.scalar.style == YAML_PLAIN_SCALAR_STYLE ? NULL : "str";
    }
    if (strncmp(tag, CORE_PREFIX, sizeof CORE_PREFIX - 1) == 0) {
        return tag + sizeof CORE_PREFIX - 1;
    }
    return strcmp(tag, "!") == 0 ? "str" : "";
}

/* Returns whether the text follows its anchor without a space. libyaml reads `&a:b c` as the text
 * ":b c", where YAML 1.2 has the anchor "a:b" and the text "c". */
static bool touches_anchor(const yaml_event_t *event)
{
    const char *anchor = (const char *)event->data.scalar.anchor;
    if (anchor == NULL || event->data.scalar.length == 0 ||
        event->start_mark.line != event->end_mark.line) {
        return false;
    }
    size_t columns = 1 + strlen(anchor);
    for (size_t i = 0; i < event->data.scalar.length; i++) {
        /* Count characters, not UTF-8 continuation bytes. */
        columns += (event->data.scalar.value[i] & 0xc0) != 0x80;
    }
    return event->end_mark.column - event->start_mark.column == columns;
}

bool yaml_scalar_resolve(struct yaml_scalar *scalar, const yaml_event_t *event, uint32_t line,
                         struct problems *problems)
{
    ASSERT(scalar != NULL && event->type == YAML_SCALAR_EVENT);
    const char *text = (const char *)event->data.scalar.value;
    if (strlen(text) != event->data.scalar.length) {
        problems_add(problems, line,
                     "a text has the character \\0, which is not allowed: remove it");
        return false;
    }
    if (touches_anchor(event)) {
        problems_add(problems, line, "use only letters, digits, - and _ in the name of an anchor");
        return false;
    }
    const char *name = demanded_type(event);
    const struct type *type = find_type(name, text);
    if (type == NULL) {
        *scalar = (struct yaml_scalar){.kind = TREE_TEXT,
                                       .type = TREE_UNKNOWN_TAG,
                                       .text = slice_of_text((const char *)event->data.scalar.tag)};
        return true;
    }
    if (name != NULL && !type->fits(text)) {
        problems_add(problems, line, "\"%.100s\" does not fit its tag !!%s: remove the tag", text,
                     name);
        return false;
    }
    *scalar = (struct yaml_scalar){.kind = type->kind,
                                   .type = type->type,
                                   .text = slice_of(text, event->data.scalar.length),
                                   .merges = type->fits == is_merge};
    return true;
}
