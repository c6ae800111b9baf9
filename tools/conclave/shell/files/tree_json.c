/* Builds the tree of a JSON file, and tells JSON from YAML.
 *
 * Jansson parses the whole file first and reports syntax errors. It does not give the lines of
 * values, so this second pass over the valid text finds them. Jansson decodes the strings with
 * escapes in this pass too. */
#include <string.h>

#include "common/json/saved_json.h"
#include "shell/files/directory.h"
#include "shell/files/tree.h"

static const char WHITE[] = " \t\r\n,:";

/* Returns the size of the string, number, true, false or null at the start of `text`. */
static size_t scalar_size(struct slice text)
{
    bool quoted = text.data[0] == '"';
    size_t i = 1;
    while (i < text.size) {
        uint8_t c = text.data[i];
        if (quoted && c == '"') {
            return i + 1;
        }
        if (!quoted && (c == ']' || c == '}' || memchr(WHITE, c, sizeof WHITE - 1) != NULL)) {
            return i;
        }
        i += quoted && c == '\\' ? 2 : 1;
    }
    return text.size;
}

/* Adds the key or scalar at the start of `text` to the tree. Returns its size. */
static size_t add_scalar(struct tree *tree, struct slice text, uint32_t line)
{
    struct slice raw = slice_of(text.data, scalar_size(text));
    if (raw.data[0] != '"') { /* numbers keep their digits as typed */
        (void)tree_add_scalar(tree, slice_is_text(raw, "null") ? TREE_EMPTY : TREE_TEXT,
                              TREE_STRING, line, raw);
        return raw.size;
    }
    struct slice value = slice_of(raw.data + 1, raw.size - 2);
    json_t *string = NULL;
    if (memchr(raw.data, '\\', raw.size) != NULL) {
        string = json_loadb((const char *)raw.data, raw.size, JSON_DECODE_ANY, NULL);
        value = slice_of(json_string_value(string), json_string_length(string));
        tree->text.status = string == NULL ? CONCLAVE_NO_MEMORY : tree->text.status;
    }
    if (tree_wants_key(tree)) {
        tree_add_key(tree, line, value, false);
    } else {
        (void)tree_add_scalar(tree, TREE_TEXT, TREE_STRING, line, value);
    }
    json_decref(string);
    return raw.size;
}

void tree_read_json(struct tree *tree, struct slice text)
{
    uint32_t line = 1;
    for (size_t i = 0; i < text.size && !tree_is_out_of_memory(tree);) {
        uint8_t c = text.data[i];
        if (memchr(WHITE, c, sizeof WHITE - 1) != NULL) {
            line += c == '\n';
            i++;
        } else if (c == '[' || c == '{') {
            (void)tree_begin(tree, c == '[' ? TREE_LIST : TREE_MAP, line);
            i++;
        } else if (c == ']' || c == '}') {
            tree_end(tree);
            i++;
        } else {
            i += add_scalar(tree, slice_of(text.data + i, text.size - i), line);
        }
    }
}

/* --- JSON or YAML --- */

bool tree_is_named_yaml(const char *file)
{
    return directory_has_extension(file, ".yaml") || directory_has_extension(file, ".yml");
}

/* Returns the first byte that is not in `skipped`, or a quote if there is none. */
static uint8_t first_other(struct slice text, const char *skipped)
{
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] == '\0' || strchr(skipped, text.data[i]) == NULL) {
            return text.data[i];
        }
    }
    return '"';
}

enum tree_syntax tree_syntax_of(const char *file, struct slice start)
{
    uint8_t first = first_other(start, " \t\r\n");
    if (first != '[' && first != '{') {
        return TREE_NO_BRACKET;
    }
    uint8_t value = first_other(start, " \t\r\n[{}],");
    if (directory_has_extension(file, ".json")) {
        return TREE_JSON;
    }
    if (tree_is_named_yaml(file)) {
        return value == '"' ? TREE_JSON_OR_YAML : TREE_YAML;
    }
    return value == '"' || value == '/' ? TREE_JSON : TREE_YAML; /* "/" begins a comment in JSONC */
}

bool tree_read(struct tree *tree, enum tree_syntax syntax, struct buffer *text,
               const struct tree_limits *limits, bool *is_json, struct problems *problems)
{
    struct saved_text_problem problem = {};
    json_t *json = syntax == TREE_JSON || syntax == TREE_JSON_OR_YAML
                       ? saved_text_json_within(text, &limits->bounds, &problem)
                       : nullptr;
    *is_json = json != nullptr;
    json_decref(json);
    if (*is_json) {
        tree_read_json(tree, buffer_slice(text));
    } else if (syntax == TREE_JSON) {
        problems_add(problems, (unsigned)problem.line, "%s", problem.text);
        return false;
    } else if (!tree_read_yaml(tree, buffer_slice(text), limits, problems)) {
        return false;
    }
    if (tree_is_out_of_memory(tree)) {
        problems_add(problems, 0, "out of memory");
    }
    return !tree_is_out_of_memory(tree);
}
