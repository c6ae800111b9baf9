/* Reads the rows of CSV text with libcsv, each with its place in the text. */
#ifndef CONCLAVE_CSV_ROWS_H
#define CONCLAVE_CSV_ROWS_H

#include "common/base/buffer.h"

#define CSV_COLUMNS_MAX 2048u

/* The separators that spreadsheets write. */
#define CSV_SEPARATORS      ",;\t|"
#define CSV_SEPARATOR_COUNT (sizeof CSV_SEPARATORS - 1)

struct csv_row {
    uint32_t line;        /* where the row begins, from 1 */
    struct slice source;  /* the text of the row, with its line end */
    size_t count, filled; /* number of fields, and of those that are not blank */
    size_t ends[CSV_COLUMNS_MAX];
    struct buffer text; /* the first CSV_COLUMNS_MAX fields, concatenated */
};

/* Returns a field. `i` must be less than `count` and CSV_COLUMNS_MAX. */
struct slice csv_field(const struct csv_row *row, size_t i);

/* Receives a row. Returns false to stop reading. */
typedef bool csv_row_handler(const struct csv_row *row, void *context);

/* Calls `handle` for every row that is not blank. Returns BAD_VALUE, with `*line` set, for a quote
 * that is not closed or is inside a value, and NO_MEMORY on failure. */
enum conclave_code csv_read_rows(struct slice text, char separator, csv_row_handler *handle,
                                 void *context, uint32_t *line) MUST_USE;

/* Like csv_read_rows, but ignores the first `skipped_lines` lines, which need not be valid. */
enum conclave_code csv_read_rows_after(struct slice text, uint32_t skipped_lines, char separator,
                                       csv_row_handler *handle, void *context, uint32_t *line)
    MUST_USE;

#endif
