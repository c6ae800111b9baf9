/* Code shared by the readers of lists in CSV, YAML and JSON. */
#include "shell/files/list.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "shell/arguments/nearest.h"
#include "shell/files/saved_text.h"
#include "shell/files/tree.h"

/* Shorter column names are not checked for typos: they resemble too many others. */
#define NEAR_MIN_BYTES 4u

void list_close(struct list *list)
{
    ASSERT(list != NULL);
    buffer_close(&list->text);
    buffer_close(&list->cells);
    buffer_close(&list->rows);
}

size_t list_row_count(const struct list *list)
{
    return list->rows.size / sizeof(struct list_row);
}

const struct list_row *list_row(const struct list *list, size_t i)
{
    ASSERT(i < list_row_count(list));
    return (const struct list_row *)(const void *)list->rows.data + i;
}

const struct list_cell *list_cells(const struct list *list, const struct list_row *row)
{
    return row->cell_count == 0
               ? NULL
               : (const struct list_cell *)(const void *)list->cells.data + row->cell;
}

const char *list_text(const struct list *list, const struct list_cell *cell)
{
    return (const char *)list->text.data + cell->text;
}

const struct list_cell *list_find(const struct list *list, const struct list_row *row,
                                  unsigned field)
{
    const struct list_cell *cells = list_cells(list, row);
    for (size_t i = 0; i < row->cell_count; i++) {
        if (cells[i].field == field) {
            return &cells[i];
        }
    }
    return NULL;
}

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

/* Normalises a column's name for comparison: lower case, no spaces or punctuation, and nothing from
 * a bracket on. */
static void simplify(struct slice name, char simple[LIST_NAME_BYTES])
{
    size_t size = 0;
    for (size_t i = 0; i < name.size && name.data[i] != '(' && size + 1 < LIST_NAME_BYTES; i++) {
        uint8_t c = name.data[i];
        if (c >= 'A' && c <= 'Z') {
            c = (uint8_t)(c - 'A' + 'a');
        }
        if ((c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c >= 0x80) {
            simple[size++] = (char)c;
        }
    }
    simple[size] = '\0';
}

static bool names_have(const char *names, const char *name)
{
    size_t size = strlen(name);
    while (*names != '\0') {
        size_t length = strcspn(names, " ");
        if (length == size && memcmp(names, name, size) == 0) {
            return true;
        }
        names += length + (names[length] == ' ');
    }
    return false;
}

unsigned list_field_named(const struct list *list, struct slice name)
{
    char simple[LIST_NAME_BYTES];
    simplify(name, simple);
    for (unsigned i = 0; i < list->field_count && simple[0] != '\0'; i++) {
        if (names_have(list->fields[i].names, simple)) {
            return i;
        }
    }
    return LIST_NO_FIELD;
}

bool list_is_first(const struct list *list, struct slice name)
{
    char simple[LIST_NAME_BYTES];
    const char *own = list->fields[0].names;
    simplify(name, simple);
    return slice_equal(slice_of_text(simple), slice_of(own, strcspn(own, " ")));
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
    simplify(name, simple);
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

void list_add_row(struct list *list, uint32_t line)
{
    const struct list_row row = {.cell = list->cells.size / sizeof(struct list_cell), .line = line};
    buffer_append(&list->rows, &row, sizeof row);
}

static bool is_white(uint8_t byte)
{
    return byte == ' ' || byte == '\t' || byte == '\r' || byte == '\n';
}

/* Returns the size of the white space character at the start of the text, or 0. A no-break space
 * counts, and so does a byte-order mark, which some programs write into the first cell. */
static size_t space_size(struct slice text)
{
    if (text.size >= 1 && is_white(text.data[0])) {
        return 1;
    }
    if (text.size >= 2 && memcmp(text.data, "\xc2\xa0", 2) == 0) {
        return 2;
    }
    return text.size >= 3 && memcmp(text.data, "\xef\xbb\xbf", 3) == 0 ? 3 : 0;
}

static struct slice trim(struct slice text)
{
    for (size_t space; (space = space_size(text)) > 0;) {
        text = slice_of(text.data + space, text.size - space);
    }
    for (;;) {
        size_t size = text.size;
        if (size >= 1 && is_white(text.data[size - 1])) {
            text.size--;
        } else if (size >= 2 && memcmp(text.data + size - 2, "\xc2\xa0", 2) == 0) {
            text.size -= 2;
        } else {
            return text;
        }
    }
}

void list_add_cell(struct list *list, unsigned field, uint32_t line, struct slice text, bool item)
{
    ASSERT(field < list->field_count);
    text = trim(text);
    if (text.size == 0 || list->rows.size == 0) {
        return;
    }
    const struct list_cell cell = {
        .text = list->text.size, .line = line, .field = (uint8_t)field, .item = item};
    buffer_append(&list->text, text.data, text.size);
    buffer_append(&list->text, "", 1);
    buffer_append(&list->cells, &cell, sizeof cell);
    struct list_row *rows = (void *)list->rows.data;
    rows[list_row_count(list) - 1].cell_count++;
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
    line = trim(line);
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
    struct slice visible = trim(start);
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
    if (trim(text).size == 0) {
        problems_add(problems, 0, "the file is empty");
    } else if (format == LIST_CSV) {
        list_read_csv(list, text, problems);
    } else {
        list_read_tree(list, format, contents, problems);
    }
}

/* Returns whether the file is that of a spreadsheet program: a ZIP file (.xlsx, .ods, .numbers), or
 * Microsoft's compound file (.xls). */
static bool is_workbook(const struct buffer *contents)
{
    return contents->size >= 4 && (memcmp(contents->data, "PK\x03\x04", 4) == 0 ||
                                   memcmp(contents->data, "\xd0\xcf\x11\xe0", 4) == 0);
}

static void read_contents(struct list *list, struct buffer *contents, struct problems *problems)
{
    buffer_init(&list->text, SIZE_MAX / 2);
    buffer_init(&list->cells, SIZE_MAX / 2);
    buffer_init(&list->rows, SIZE_MAX / 2);
    struct saved_text_problem problem;
    if (is_workbook(contents)) {
        problems_add(problems, 0, "this is a spreadsheet file: save it as CSV (UTF-8)");
    } else if (!saved_text_decode(contents, &problem)) {
        problems_add(problems, (unsigned)problem.line, "%s", problem.text);
    } else {
        read_format(list, contents, problems);
    }
    if (list->text.status != CONCLAVE_OK || list->cells.status != CONCLAVE_OK ||
        list->rows.status != CONCLAVE_OK) {
        problems_add(problems, 0, "out of memory");
    }
}

void list_read(struct list *list, const struct list_field *fields, size_t field_count,
               struct buffer *contents, struct problems *problems)
{
    ASSERT(list != NULL && fields != NULL && contents != NULL && problems != NULL);
    ASSERT(field_count > 0 && field_count <= LIST_FIELDS_MAX);
    *list = (struct list){.fields = fields, .field_count = field_count};
    read_contents(list, contents, problems);
}

void list_read_record(struct list *list, const struct list_field *fields, size_t field_count,
                      struct buffer *contents, struct problems *problems)
{
    ASSERT(list != NULL && fields != NULL && contents != NULL && problems != NULL);
    ASSERT(field_count > 0 && field_count <= LIST_FIELDS_MAX);
    *list = (struct list){.fields = fields, .field_count = field_count, .is_record = true};
    read_contents(list, contents, problems);
}
