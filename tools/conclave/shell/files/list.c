/* Code shared by the readers of lists in CSV, YAML and JSON. */
#include "shell/files/list.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "shell/arguments/nearest.h"
#include "common/codec/saved_text.h"
#include "shell/files/tree.h"

/* Shorter column names are not checked for typos: they resemble too many others. */
#define NEAR_MIN_BYTES 4u

/* Returns whether a text is a number in a spreadsheet's scientific notation: "1.2E+5",
 * "1,23457E+19", "3E+00". */
static bool is_scientific(const char *text)
{
    size_t at = strspn(text, "+-");
    size_t digits = strspn(text + at, "0123456789");
    at += digits;
    if (text[at] == '.' || text[at] == ',') {
        at++;
        at += strspn(text + at, "0123456789");
    }
    if (digits == 0 || (text[at] != 'e' && text[at] != 'E') || text[at + 1] != '+') {
        return false;
    }
    size_t exponent = strspn(text + at + 2, "0123456789");
    return exponent > 0 && text[at + 2 + exponent] == '\0';
}

const char *list_spreadsheet_damage(const char *text)
{
    static const char *const errors[] = {"#NAME?", "#REF!",   "#VALUE!", "#N/A",
                                         "#NUM!",  "#DIV/0!", "#NULL!"};
    if (is_scientific(text)) {
        return "a spreadsheet changed this to a number: format the column as text, enter the value "
               "again and save";
    }
    for (size_t i = 0; i < sizeof errors / sizeof errors[0]; i++) {
        if (strcasecmp(text, errors[i]) == 0) {
            return "a spreadsheet read this as a formula: format the column as text, enter the "
                   "value again and save";
        }
    }
    return strncmp(text, "###", 3) == 0 && text[strspn(text, "#")] == '\0'
               ? "the spreadsheet's column was too narrow: widen it and save again"
               : NULL;
}

void list_add_unused(struct list *list, struct slice name)
{
    size_t used = strlen(list->unused);
    if (name.size > 0 && used + name.size + 3 < sizeof list->unused) {
        (void)snprintf(list->unused + used, sizeof list->unused - used, "%s%.*s",
                       used == 0 ? "" : ", ", (int)name.size, (const char *)name.data);
    }
}

void list_note_unused(struct list *list, struct slice name, uint32_t line,
                      struct problems *problems)
{
    char simple[LIST_NAME_BYTES];
    list_simplify(name, simple);
    for (size_t i = 0; i < list->field_count && strlen(simple) >= NEAR_MIN_BYTES; i++) {
        char own[LIST_NAME_BYTES];
        const char *names = list->fields[i].names;
        (void)snprintf(own, sizeof own, "%.*s", (int)strcspn(names, " "), names);
        const char *const words[] = {own};
        if (strlen(own) >= NEAR_MIN_BYTES && nearest_word(simple, words, 1) != NULL) {
            problems_add(problems, line,
                         "column \"%.*s\": did you mean %s? Correct the name, or remove the column",
                         (int)(name.size > 100 ? 100 : name.size), (const char *)name.data, own);
            return;
        }
    }
    if (simple[0] != '\0') {
        list_add_unused(list, name);
    }
}

/* --- Formats --- */

static bool name_ends(const char *file, const char *end)
{
    size_t size = strlen(file);
    size_t end_size = strlen(end);
    return size >= end_size && strcasecmp(file + size - end_size, end) == 0;
}

static bool begins_with(struct slice text, const char *start)
{
    return text.size >= strlen(start) && memcmp(text.data, start, strlen(start)) == 0;
}

/* Returns whether a file without a known extension is YAML. Its first line is then a comment, a
 * directive, a document mark, a list item, or a key with no text behind it. */
static bool looks_like_yaml(struct slice text)
{
    const uint8_t *end = text.size == 0 ? NULL : memchr(text.data, '\n', text.size);
    struct slice line = slice_of(text.data, end == NULL ? text.size : (size_t)(end - text.data));
    line = list_trim(line);
    if (line.size == 0) {
        return false;
    }
    size_t key = 0;
    while (key < line.size && memchr(" ,;\t|:", line.data[key], 6) == NULL) {
        key++;
    }
    struct slice value = slice_of(line.data + key, line.size - key);
    return line.data[line.size - 1] == ':' || begins_with(line, "#") || begins_with(line, "- ") ||
           begins_with(line, "---") || begins_with(line, "%YAML ") || begins_with(line, "%TAG ") ||
           begins_with(value, ": [") || begins_with(value, ": {") || begins_with(value, ": &");
}

enum list_format list_format_of(const char *file, struct slice start)
{
    struct slice visible = list_trim(start);
    bool table = name_ends(file, ".csv") || name_ends(file, ".tsv") || name_ends(file, ".txt");
    switch (tree_syntax_of(file, visible)) {
    case TREE_JSON:
        return LIST_JSON;
    case TREE_YAML:
        return table ? LIST_CSV : LIST_YAML; /* a CSV file may begin with a title in brackets */
    case TREE_JSON_OR_YAML:
        return LIST_JSON_OR_YAML;
    case TREE_NO_BRACKET:
        break;
    }
    if (name_ends(file, ".json")) {
        return LIST_JSON;
    }
    return tree_is_named_yaml(file) || (!table && looks_like_yaml(visible)) ? LIST_YAML : LIST_CSV;
}

static void read_format(struct list *list, struct buffer *contents, struct problems *problems)
{
    struct slice text = buffer_slice(contents);
    enum list_format format = list_format_of(problems->file, text);
    if (list_trim(text).size == 0) {
        problems_add(problems, 0, "the file is empty");
    } else if (format == LIST_CSV) {
        list_read_csv(list, text, problems);
    } else {
        list_read_tree(list, format, contents, problems);
    }
}

static void read_contents(struct list *list, struct buffer *contents, struct problems *problems)
{
    struct saved_text_problem problem;
    if (!saved_text_decode(contents, NULL, &problem)) {
        problems_add(problems, (unsigned)problem.line, "%s", problem.text);
    } else {
        read_format(list, contents, problems);
    }
    if (list_is_out_of_memory(list)) {
        problems_add(problems, 0, "out of memory");
    }
}

void list_read(struct list *list, const struct list_field *fields, size_t field_count,
               struct buffer *contents, struct problems *problems)
{
    ASSERT(list != NULL && fields != NULL && contents != NULL && problems != NULL);
    list_open(list, fields, field_count);
    read_contents(list, contents, problems);
}
