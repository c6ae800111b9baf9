/* Reads lists in JSON.
 *
 * Jansson parses the whole file first and reports syntax errors. It does not give the lines of
 * values, so a second pass over the valid text finds them. Jansson decodes the strings in that pass
 * too. */
#include <string.h>

#include "frame/list_tree.h"
#include "frame/saved_text.h"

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

/* Adds the scalar at the start of `text` to the tree. Returns its size. */
static size_t take_scalar(struct tree *tree, struct slice text, uint32_t line)
{
    struct slice raw = slice_of(text.data, scalar_size(text));
    if (raw.data[0] != '"') { /* numbers keep their digits as typed */
        tree_value(tree, slice_is_text(raw, "null") ? TREE_EMPTY : TREE_TEXT, line, raw);
        return raw.size;
    }
    json_t *string = json_loadb((const char *)raw.data, raw.size, JSON_DECODE_ANY, NULL);
    tree_value(tree, TREE_TEXT, line,
               slice_of(json_string_value(string), json_string_length(string)));
    json_decref(string);
    return raw.size;
}

static void take_value(struct tree *tree, struct slice text)
{
    uint32_t line = 1;
    for (size_t i = 0; i < text.size;) {
        uint8_t c = text.data[i];
        if (memchr(WHITE, c, sizeof WHITE - 1) != NULL) {
            line += c == '\n';
            i++;
        } else if (c == '[' || c == '{') {
            tree_begin(tree, c == '[' ? TREE_LIST : TREE_MAP, line);
            i++;
        } else if (c == ']' || c == '}') {
            tree_end(tree);
            i++;
        } else {
            i += take_scalar(tree, slice_of(text.data + i, text.size - i), line);
        }
    }
}

void list_read_json(struct list *list, struct buffer *contents, struct problems *problems)
{
    struct saved_text_problem problem;
    const struct bounds_limits limits = {SIZE_MAX, SIZE_MAX, SIZE_MAX};
    json_t *whole = saved_text_json_within(contents, &limits, &problem);
    if (whole == NULL) {
        problems_add(problems, (unsigned)problem.line, "%s", problem.text);
        return;
    }
    json_decref(whole);
    struct tree tree;
    tree_init(&tree);
    take_value(&tree, buffer_slice(contents));
    tree_to_list(&tree, list, problems);
    tree_close(&tree);
}
