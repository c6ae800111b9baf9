/* Reads the file of a list, and checks its limits before it is in memory.
 *
 * A valid list may have 256 MiB, so the size of a file does not show a huge field or a flood of
 * tiny entries. The check reads the file piece by piece, counts, and stops at the first limit that
 * is passed. It sees an outline of the text, in which each unit of UTF-16 is one byte.
 * Mistakes of syntax are left to list_read, which explains them. */
#include <strings.h>

#include "shell/files/list.h"
#include "common/codec/saved_text.h"
#include "shell/files/input_file.h"
#include "shell/files/yaml_events.h"

#define PIECE_BYTES 16384u
/* Rows allowed for titles and the header, beyond the limit of entries. */
#define TITLE_ROWS_MAX 20u

const struct tree_limits list_limits = {.bounds = {.value_bytes = LIST_VALUE_BYTES,
                                                   .items = LIST_ENTRIES_MAX,
                                                   .values = LIST_VALUES_MAX},
                                        .alias_bytes = LIST_ALIAS_BYTES};

struct outline {
    struct bounded_file *input;
    struct saved_text_outline units;
    uint8_t piece[PIECE_BYTES + 1];
    size_t at, size; /* the unread part of `piece` */
    struct problems problems;
};

/* Reads the next piece if the last one is used up. Returns false at the end. */
static bool fill(struct outline *outline)
{
    if (outline->at < outline->size) {
        return true;
    }
    size_t size = bounded_file_next(outline->input, outline->piece, PIECE_BYTES);
    struct slice text = saved_text_outline(&outline->units, outline->piece, size);
    outline->at = (size_t)(text.data - outline->piece);
    outline->size = outline->at + text.size;
    outline->piece[outline->size] = '\0'; /* strcspn needs a terminated string */
    return text.size > 0;
}

static struct slice unread(const struct outline *outline)
{
    return slice_of(outline->piece + outline->at, outline->size - outline->at);
}

/* Gives libyaml only ASCII, because it would stop at a byte that is not valid UTF-8. */
static size_t read_yaml(void *context, uint8_t *piece, size_t size)
{
    struct outline *outline = context;
    if (!fill(outline)) {
        return 0;
    }
    size = unread(outline).size < size ? unread(outline).size : size;
    for (size_t i = 0; i < size; i++) {
        uint8_t byte = outline->piece[outline->at + i];
        bool is_kept = (byte >= ' ' && byte < 0x7f) || byte == '\n' || byte == '\r' || byte == '\t';
        piece[i] = is_kept ? byte : 'x';
    }
    outline->at += size;
    return size;
}

struct table {
    size_t rows, row_bytes;
    uint32_t line;
    uint8_t last; /* the previous byte */
    bool quoted, filled;
    bool has_cards; /* of vCard, whose entries have many lines */
};

static bool begins_card(struct slice text)
{
    static const char begin[] = "BEGIN:VCARD";
    return text.size >= strlen(begin) &&
           strncasecmp((const char *)text.data, begin, strlen(begin)) == 0;
}

/* Counts the rows of a table and their bytes. A line end within quotes does not end a row. Rows
 * with nothing but separators do not count, because spreadsheets may write a million of them. */
static void count_csv(struct table *table, struct slice piece, struct bounds *bounds)
{
    for (size_t i = 0, size; i < piece.size && bounds->fault == BOUNDS_KEPT; i += size) {
        uint8_t byte = piece.data[i];
        bool ends_line = byte == '\n' || byte == '\r';
        size = table->filled ? strcspn((const char *)piece.data + i, "\"\r\n") : 1;
        size += size == 0;
        table->line += byte == '\r' || (byte == '\n' && table->last != '\r');
        table->last = byte;
        table->quoted = !table->has_cards && table->quoted != (byte == '"');
        table->row_bytes += size;
        if (ends_line && !table->quoted) {
            table->row_bytes = 0;
            table->filled = false;
            bounds->line = table->line;
        } else if (table->row_bytes > LIST_VALUE_BYTES) {
            bounds->fault = BOUNDS_TOO_LONG;
        } else if (!table->filled && byte > '"' && byte != ',' && byte != ';' && byte != '|') {
            table->filled = true;
            bool is_entry = !table->has_cards ||
                            begins_card(slice_of(piece.data + i, piece.size - i));
            if (is_entry && ++table->rows > LIST_ENTRIES_MAX + TITLE_ROWS_MAX) {
                bounds->fault = BOUNDS_TOO_MANY_ITEMS;
            }
        }
    }
}

static void check_csv_or_json(struct outline *outline, bool is_csv)
{
    char text[BOUNDS_PROBLEM_BYTES];
    struct table table = {.line = 1, .has_cards = begins_card(list_trim(unread(outline)))};
    struct bounds bounds;
    bounds_init(&bounds, &list_limits.bounds);
    for (; bounds.fault == BOUNDS_KEPT && fill(outline); outline->at = outline->size) {
        if (is_csv) {
            count_csv(&table, unread(outline), &bounds);
        } else if (!bounds_scan_json(&bounds, unread(outline))) {
            break;
        }
    }
    if (is_csv && bounds.fault == BOUNDS_TOO_LONG) {
        problems_add(&outline->problems, bounds.line,
                     "a row is longer than the limit of %s: shorten it, or close its quote",
                     bounded_file_size_text(LIST_VALUE_BYTES, text));
    } else if (bounds.fault != BOUNDS_KEPT) {
        problems_add(&outline->problems, bounds.line, "%s", bounds_problem(&bounds, text));
    }
}

static bool check(struct bounded_file *input, void *context)
{
    struct outline *outline = context;
    outline->input = input;
    if (!fill(outline)) {
        return true;
    }
    enum tree_syntax syntax;
    bool is_tree = list_is_tree(outline->problems.file, unread(outline), &syntax);
    if (is_tree && syntax != TREE_JSON) {
        yaml_events_check(&list_limits, read_yaml, outline, &outline->problems);
    } else {
        check_csv_or_json(outline, !is_tree);
    }
    return problems_count(&outline->problems) == 0;
}

int list_load(struct cli *cli, const char *path, struct buffer *contents, const char *nothing_done)
{
    ASSERT(cli != NULL && path != NULL && contents != NULL && nothing_done != NULL);
    struct outline outline = {.problems = {.file = path}};
    int status = input_file_check(cli, path, LIST_FILE_BYTES, contents, check, &outline);
    if (status == 0) {
        status = problems_report(cli, &outline.problems, nothing_done);
    }
    problems_close(&outline.problems);
    return status == 0 ? input_file_decode(cli, path, contents) : status;
}
