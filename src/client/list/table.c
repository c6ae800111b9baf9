/* See table.h. */
#include "client/list/table.h"

#include <string.h>

#define HEADER_ROWS_MAX 20u /* the header must be within this many rows from the top */

_Static_assert(LIST_COLUMNS_MAX <= CSV_COLUMNS_MAX, "a row has all fields of a list");

struct search {
    struct list_table *table;
    char separator;
    size_t rows, best_score;
};

/* Returns whether this field says whose row it is. */
static bool names_row(const struct list *list, unsigned field)
{
    return field == 0 || (field != LIST_NO_FIELD && list->fields[field].names_row);
}

static bool is_too_wide(const struct list *list, const struct csv_row *row)
{
    for (size_t i = LIST_COLUMNS_MAX; i < row->count; i++) {
        if (i == CSV_COLUMNS_MAX || list_field_named(list, csv_field(row, i)) != LIST_NO_FIELD) {
            return true;
        }
    }
    return false;
}

/* Takes the row as the header if it has more known names than any so far. A synonym of the id, such
 * as "user", may be a value, so it counts only beside another known name, or alone in its row. */
static bool look_for_names(const struct csv_row *row, void *context)
{
    struct search *search = context;
    struct list_table *table = search->table;
    size_t count = row->count < LIST_COLUMNS_MAX ? row->count : LIST_COLUMNS_MAX;
    size_t score = 0;
    bool is_named = false;
    bool is_enough = row->filled == 1;
    for (size_t i = 0; i < count; i++) {
        unsigned field = list_field_named(table->list, csv_field(row, i));
        score += list_is_first(table->list, csv_field(row, i)) ? 2u : field != LIST_NO_FIELD;
        is_named = is_named || names_row(table->list, field);
        is_enough = is_enough || (field != 0 && names_row(table->list, field));
    }
    if (is_named && (score > 1 || is_enough) && score > search->best_score &&
        (score > 1 || memchr(row->source.data, '@', row->source.size) == NULL)) {
        search->best_score = score;
        table->separator = search->separator;
        table->header_line = row->line;
        table->column_count = count;
        table->fault = is_too_wide(table->list, row) ? LIST_TOO_WIDE : LIST_VALID;
        for (size_t i = 0; i < count; i++) {
            table->columns[i] =
                (struct list_column){.title = scope_copy(table->scope, csv_field(row, i)),
                                     .field = list_field_named(table->list, csv_field(row, i))};
        }
    }
    return !(is_named && score > 1) && ++search->rows < HEADER_ROWS_MAX;
}

bool list_table_find_header(struct list_table *table)
{
    struct search search = {.table = table};
    for (size_t i = 0; i < CSV_SEPARATOR_COUNT; i++) {
        uint32_t line;
        search.separator = CSV_SEPARATORS[i];
        search.rows = 0;
        /* Other errors are found when the rows are read. */
        if (csv_read_rows(table->text, search.separator, look_for_names, &search, &line) ==
            CONCLAVE_NO_MEMORY) {
            scope_fail(table->scope);
        }
    }
    return table->header_line != 0;
}

const struct list_column *list_table_rival(const struct list_table *table,
                                           const struct list_column *column)
{
    bool is_single = column->field != LIST_NO_FIELD && !table->list->fields[column->field].several;
    for (const struct list_column *other = table->columns; is_single && other < column; other++) {
        if (other->field == column->field) {
            return other;
        }
    }
    return NULL;
}

/* --- The rows --- */

struct walk {
    struct list_table *table;
    list_visitor *visit;
};

/* Returns whether a line is a code fence or a table's rule in Markdown. */
static bool is_markdown(struct slice line)
{
    while (line.size > 0 && memchr("`|:- \r\n", line.data[line.size - 1], 7) != NULL) {
        line.size--;
    }
    return line.size == 0;
}

static bool visit_row(const struct csv_row *row, void *context)
{
    const struct walk *walk = context;
    struct list_table *table = walk->table;
    bool is_misplaced = row->line < table->header_line && table->keeps_addresses &&
                        memchr(row->source.data, '@', row->source.size) != NULL;
    if ((row->line <= table->header_line && !is_misplaced) || is_markdown(row->source)) {
        return true;
    }
    if (++table->row_count > table->rows_max) {
        table->fault = LIST_TOO_LONG;
    } else {
        walk->visit(table, row);
    }
    return table->fault == LIST_VALID;
}

void list_table_visit(struct list_table *table, list_visitor *visit)
{
    table->row_count = 0;
    enum conclave_code code = csv_read_rows(table->text, table->separator, visit_row,
                                            &(struct walk){table, visit}, &table->fault_line);
    if (code == CONCLAVE_BAD_VALUE) {
        table->fault = LIST_QUOTE;
    } else if (code != CONCLAVE_OK) {
        scope_fail(table->scope);
    }
}

/* Returns whether the row repeats the header, as in concatenated lists. */
static bool is_names_again(const struct list_table *table, const struct csv_row *row)
{
    size_t count = 0;
    bool is_same = true;
    bool is_sure = false;
    for (size_t i = 0; i < row->count && i < table->column_count; i++) {
        struct slice value = csv_field(row, i);
        if (table->columns[i].field == LIST_NO_FIELD || list_trim(value).size == 0) {
            continue;
        }
        unsigned field = list_field_named(table->list, value);
        if (field == LIST_NO_FIELD) {
            return false;
        }
        is_same = is_same && field == table->columns[i].field;
        is_sure = is_sure || list_is_first(table->list, value);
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

void list_table_add(struct list_table *table, const struct csv_row *row)
{
    bool is_unclear = row->line < table->header_line;
    for (size_t i = table->column_count; i < row->count && i < LIST_COLUMNS_MAX; i++) {
        is_unclear = is_unclear || list_trim(csv_field(row, i)).size > 0;
    }
    list_add_row(table->list, row->line,
                 is_names_again(table, row) ? LIST_TITLES
                 : is_unclear               ? LIST_UNCLEAR
                                            : LIST_FLAWLESS);
    for (size_t i = 0; i < row->count && i < table->column_count; i++) {
        struct slice value = csv_field(row, i);
        unsigned field = table->columns[i].field;
        /* An id is never read as null, because a member may be called "nan". */
        if (field == LIST_NO_FIELD || value.size == 0 || (field != 0 && is_null(value))) {
            continue;
        }
        if (memchr(value.data, '\0', value.size) != NULL) {
            table->fault = LIST_NUL;
        }
        list_add_cell(table->list, field, row->line, value, false);
    }
}
