/* Reads lists in CSV with libcsv, as spreadsheets save them and people type them.
 *
 * The happy path is: find the header and its separator -> pass one line at a time to libcsv, so
 * that each row has its line number -> turn the row's fields into cells. Titles above the header
 * and empty rows are skipped. The failure modes are: there is no header, a quote is not closed, or
 * a row has more fields than the header.
 */
#include <stdio.h>
#include <string.h>

#include "shell/files/csv_rows.h"
#include "shell/files/list.h"

#define HEADER_ROWS_MAX 20u /* the header must be within this many rows from the top */

_Static_assert(LIST_COLUMNS_MAX <= CSV_COLUMNS_MAX, "a row has all fields of a list");

struct reader {
    /* The list to fill, and its header. */
    struct list *list;
    struct problems *problems;
    uint32_t header_line; /* line number of the header; 0: not found */
    size_t column_count, known, rows_before;
    uint8_t fields[LIST_COLUMNS_MAX];
};

static bool is_blank(struct slice text)
{
    for (size_t i = 0; i < text.size; i++) {
        if (memchr(" \t\r\n", text.data[i], 4) == NULL) {
            return false;
        }
    }
    return true;
}

/* --- The header --- */

/* Returns whether this column says whose row it is. */
static bool names_row(const struct reader *reader, size_t column)
{
    uint8_t field = reader->fields[column];
    return field == 0 || (field != LIST_NO_FIELD && reader->list->fields[field].names_row);
}

/* Accepts the row as the header if it has the column "id". A synonym such as "user" may be a value,
 * so it counts only beside another known name, or if it is alone in the row. */
static bool look_for_names(const struct csv_row *row, void *context)
{
    struct reader *reader = context;
    size_t count = row->count < LIST_COLUMNS_MAX ? row->count : LIST_COLUMNS_MAX;
    bool has_id = false;
    bool is_sure = row->filled == 1;
    reader->known = 0;
    for (size_t i = 0; i < count; i++) {
        reader->fields[i] = (uint8_t)list_field_named(reader->list, csv_field(row, i));
        reader->known += reader->fields[i] != LIST_NO_FIELD;
        has_id = has_id || names_row(reader, i);
        is_sure = is_sure || list_is_first(reader->list, csv_field(row, i));
    }
    if (has_id && (reader->known > 1 || is_sure)) {
        reader->header_line = row->line;
        reader->column_count = count;
        return false;
    }
    reader->rows_before++;
    return reader->rows_before < HEADER_ROWS_MAX;
}

/* Returns the separator that gives the header the most known names. Reports a problem and returns 0
 * if there is no header. */
static char find_separator(struct list *list, struct slice text, struct problems *problems)
{
    size_t most = 0;
    char best = 0;
    for (size_t i = 0; i < CSV_SEPARATOR_COUNT; i++) {
        struct reader reader = {.list = list, .problems = problems};
        uint32_t line;
        /* Errors are ignored here, because list_read_csv reads the rows again and reports them. */
        enum conclave_code code =
            csv_read_rows(text, CSV_SEPARATORS[i], look_for_names, &reader, &line);
        if (code != CONCLAVE_NO_MEMORY && reader.header_line != 0 && reader.known > most) {
            best = CSV_SEPARATORS[i];
            most = reader.known;
        }
    }
    if (best != 0) {
        return best;
    }
    struct scope scope = {.newest = NULL};
    struct builder names = builder_begin(&scope);
    for (size_t i = 0; i < list->field_count; i++) {
        const char *name = list->fields[i].names;
        builder_format(&names, "%s%.*s", i == 0 ? "" : ",", (int)strcspn(name, " "), name);
    }
    problems_add(problems, 1,
                 "the names of the columns are missing: add a first line with %.*s and those of %s "
                 "that the file has",
                 (int)strcspn(list->fields[0].names, " "), list->fields[0].names, names.text);
    scope_clear(&scope);
    return 0;
}

/* Records unknown columns. Reports a problem if two columns are for the same field. */
static void check_names(struct reader *reader, const struct csv_row *row)
{
    for (size_t i = 0; i < reader->column_count; i++) {
        struct slice name = csv_field(row, i);
        if (reader->fields[i] == LIST_NO_FIELD) {
            list_note_unused(reader->list, name, row->line, reader->problems);
        }
        for (size_t j = 0; j < i && reader->fields[i] != LIST_NO_FIELD; j++) {
            struct slice other = csv_field(row, j);
            if (reader->fields[i] == reader->fields[j] &&
                !reader->list->fields[reader->fields[i]].several) {
                problems_add(reader->problems, row->line,
                             "columns \"%.*s\" and \"%.*s\" have the same meaning: remove or "
                             "rename one of them",
                             (int)other.size, (const char *)other.data, (int)name.size,
                             (const char *)name.data);
            }
        }
    }
}

/* --- The rows --- */

/* Returns whether the row repeats the header, as in concatenated lists. */
static bool is_names_again(const struct reader *reader, const struct csv_row *row)
{
    size_t count = 0;
    bool is_same = true;
    bool is_sure = false;
    for (size_t i = 0; i < row->count && i < reader->column_count; i++) {
        struct slice value = csv_field(row, i);
        if (reader->fields[i] == LIST_NO_FIELD || is_blank(value)) {
            continue;
        }
        unsigned field = list_field_named(reader->list, value);
        if (field == LIST_NO_FIELD) {
            return false;
        }
        is_same = is_same && field == reader->fields[i];
        is_sure = is_sure || list_is_first(reader->list, value);
        count++;
    }
    return is_sure || (is_same && count > 1); /* one synonym such as "user" alone may be a value */
}

/* Returns whether a value is what databases and Python write for an empty field. */
static bool is_null(struct slice value)
{
    static const char *const words[] = {"NULL", "\\N", "None", "nan", "NaN"};
    for (size_t i = 0; i < sizeof words / sizeof *words; i++) {
        if (slice_is_text(value, words[i])) {
            return true;
        }
    }
    return false;
}

static bool read_values(const struct csv_row *row, void *context)
{
    struct reader *reader = context;
    if (row->line <= reader->header_line) {
        if (row->line == reader->header_line) {
            check_names(reader, row);
        }
        return true;
    }
    if (is_names_again(reader, row)) {
        problems_add(reader->problems, row->line,
                     "this line repeats the names of the columns: remove it, and put lists with "
                     "other columns into separate files");
        return true;
    }
    if (row->filled == 1 && slice_is_text(csv_field(row, 0), "```")) {
        return true; /* the end of a code fence. Its beginning was skipped as a title. */
    }
    list_add_row(reader->list, row->line);
    for (size_t i = 0; i < row->count && i < LIST_COLUMNS_MAX; i++) {
        struct slice value = csv_field(row, i);
        if (i >= reader->column_count && !is_blank(value)) {
            problems_add(reader->problems, row->line,
                         "%zu fields, but only %zu columns have names: put quotes around a value "
                         "that contains the separator",
                         row->count, reader->column_count);
            return true;
        }
        if (i < reader->column_count && reader->fields[i] != LIST_NO_FIELD && value.size > 0 &&
            memchr(value.data, '\0', value.size) != NULL) {
            problems_add(reader->problems, row->line, "a value has a NUL byte: remove it");
        }
        /* An id is never read as null, because a member may be called "nan". */
        bool is_id = i < reader->column_count && names_row(reader, i);
        if (i < reader->column_count && reader->fields[i] != LIST_NO_FIELD &&
            (is_id || !is_null(value))) {
            list_add_cell(reader->list, reader->fields[i], row->line, value, false);
        }
    }
    return true;
}

void list_read_csv(struct list *list, struct slice text, struct problems *problems)
{
    char separator = find_separator(list, text, problems);
    if (separator == 0) {
        return;
    }
    struct reader reader = {.list = list, .problems = problems};
    uint32_t line;
    if (csv_read_rows(text, separator, look_for_names, &reader, &line) != CONCLAVE_OK) {
        problems_add(problems, 0, "out of memory");
        return;
    }
    enum conclave_code code = csv_read_rows(text, separator, read_values, &reader, &line);
    if (code == CONCLAVE_BAD_VALUE) {
        problems_add(problems, line,
                     "a quote is not closed, or is inside a value: put quotes around the whole "
                     "value, and double each quote inside (\"\")");
    } else if (code != CONCLAVE_OK) {
        problems_add(problems, 0, "out of memory");
    }
}
