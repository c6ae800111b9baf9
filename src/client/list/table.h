/* Reads a list in CSV, as spreadsheets save it and people type it: finds the header and its
 * separator, and turns the fields of each row into cells. Skips titles above the header. */
#ifndef LIST_TABLE_H
#define LIST_TABLE_H

#include "client/answer/scope.h"
#include "client/list/csv_rows.h"
#include "client/list/rows.h"

enum list_fault {
    LIST_VALID,
    LIST_QUOTE, /* a quote is not closed, or is inside a value */
    LIST_NUL,
    LIST_TOO_LONG,
    LIST_TOO_WIDE /* a column that would be read comes after LIST_COLUMNS_MAX others */
};

struct list_column {
    const char *title;
    unsigned field;
    /* Only for lists of people: the first value, the number of values, and how many of these have
     * an @, have letters but no digits, have a space, and tell a membership status. */
    const char *sample;
    size_t filled, addresses, words, spaced, statuses;
};

struct list_table {
    /* The caller sets these fields. */
    struct list *list;
    struct scope *scope;
    struct slice text;
    size_t rows_max;
    bool keeps_addresses; /* a row with an @ is also read above the header, where sorting puts it */

    char separator;
    uint32_t header_line; /* 0: none */
    size_t column_count, row_count;
    struct list_column columns[LIST_COLUMNS_MAX];
    enum list_fault fault;
    uint32_t fault_line;
};

/* Sets the separator and the columns. Returns false if the text has no header. */
bool list_table_find_header(struct list_table *table) MUST_USE;

/* Returns an earlier column for the same field, unless the field may have several. */
const struct list_column *list_table_rival(const struct list_table *table,
                                           const struct list_column *column);

/* Calls `visit` for each row of values, until there is a fault. */
typedef void list_visitor(struct list_table *table, const struct csv_row *row);
void list_table_visit(struct list_table *table, list_visitor *visit);

/* A visitor that adds the row to the list. */
void list_table_add(struct list_table *table, const struct csv_row *row);

#endif
