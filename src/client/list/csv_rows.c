/* See csv_rows.h. */
#include "client/list/csv_rows.h"

#include <csv.h>

#include "common/codec/saved_text.h"

struct reader {
    struct csv_row row;
    bool row_ended, stopped;
    uint32_t skipped_lines;
    csv_row_handler *handle;
    void *context;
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

struct slice csv_field(const struct csv_row *row, size_t i)
{
    ASSERT(i < row->count && i < CSV_COLUMNS_MAX);
    size_t begin = i == 0 ? 0 : row->ends[i - 1];
    return slice_of(row->text.data + begin, row->ends[i] - begin);
}

static void end_field(void *data, size_t size, void *context)
{
    struct csv_row *row = &((struct reader *)context)->row;
    if (row->count < CSV_COLUMNS_MAX) {
        buffer_append(&row->text, data, size);
        row->ends[row->count] = row->text.size;
    }
    row->count++;
    row->filled += !is_blank(slice_of(data, size));
}

static void end_row(int end, void *context)
{
    (void)end;
    struct reader *reader = context;
    if (reader->row.filled > 0 && !reader->stopped && reader->row.text.status == CONCLAVE_OK) {
        reader->stopped = !reader->handle(&reader->row, reader->context);
    }
    reader->row_ended = true;
    reader->row.count = 0;
    reader->row.filled = 0;
    buffer_clear(&reader->row.text);
}

/* Passes one line at a time to libcsv, so that each row has its line number. */
static int read_lines(struct reader *reader, struct csv_parser *parser, struct slice text)
{
    struct csv_row *row = &reader->row;
    for (uint32_t line = 1; text.size > 0 && !reader->stopped; line++) {
        size_t size = saved_text_line_size(text, 0);
        struct slice one = slice_of(text.data, size);
        text = slice_of(text.data + size, text.size - size);
        if (line <= reader->skipped_lines || (reader->row_ended && is_blank(one))) {
            continue;
        }
        if (reader->row_ended) {
            row->line = line;
            row->source = one;
        } else {
            row->source.size += one.size;
        }
        reader->row_ended = false;
        if (csv_parse(parser, one.data, one.size, end_field, end_row, reader) != one.size) {
            return csv_error(parser);
        }
    }
    if (!reader->stopped && csv_fini(parser, end_field, end_row, reader) != 0) {
        return csv_error(parser);
    }
    return CSV_SUCCESS;
}

enum conclave_code csv_read_rows(struct slice text, char separator, csv_row_handler *handle,
                                 void *context, uint32_t *line)
{
    return csv_read_rows_after(text, 0, separator, handle, context, line);
}

enum conclave_code csv_read_rows_after(struct slice text, uint32_t skipped_lines, char separator,
                                       csv_row_handler *handle, void *context, uint32_t *line)
{
    ASSERT(handle != NULL && line != NULL);
    struct csv_parser parser;
    struct reader reader = {
        .row_ended = true, .skipped_lines = skipped_lines, .handle = handle, .context = context};
    if (csv_init(&parser, CSV_STRICT | CSV_STRICT_FINI) != 0) {
        return CONCLAVE_NO_MEMORY;
    }
    csv_set_delim(&parser, (unsigned char)separator);
    buffer_init(&reader.row.text, text.size + 1);
    int status = read_lines(&reader, &parser, text);
    csv_free(&parser);
    enum conclave_code code = reader.row.text.status;
    buffer_close(&reader.row.text);
    *line = reader.row.line;
    if (code != CONCLAVE_OK || status == CSV_SUCCESS) {
        return code;
    }
    return status == CSV_EPARSE ? CONCLAVE_BAD_VALUE : CONCLAVE_NO_MEMORY;
}
