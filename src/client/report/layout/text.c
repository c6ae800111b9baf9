/* Writes reports as text of 78 columns, for terminals and mails. Only headings begin in the first
 * column. See layout.h. */
#include <string.h>

#include "common/base/memory.h"
#include "common/codec/text.h"
#include "client/report/layout/layout.h"
#include "client/report/report.h"
#include "client/words/name.h"

#define WIDTH    78u
#define INDENT   2u
#define ELLIPSIS "..."

static void put_spaces(struct layout *layout, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        layout_put(layout, " ");
    }
}

/* Returns a text as one line without control characters. */
static const char *safe_text(struct layout *layout, const char *text)
{
    const char *safe =
        scope_own(layout->scope, text_safe_copy(slice_of_text(text), TEXT_ONE_LINE), memory_free);
    return safe == NULL ? "" : safe;
}

/* Returns the size of the words that fit into `columns`. Includes the first word even if it is too
 * long. */
static size_t fitting_words(const char *text, size_t columns)
{
    size_t size = strcspn(text, " ");
    size_t used = text_width_of(text, size);
    while (text[size] == ' ') {
        size_t next = 1 + strcspn(text + size + 1, " ");
        used += text_width_of(text + size, next);
        if (used > columns) {
            break;
        }
        size += next;
    }
    return size;
}

/* Writes a text in lines, all with the same indent. */
static void put_words(struct layout *layout, size_t indent, const char *text)
{
    const char *rest = safe_text(layout, text);
    while (*rest != '\0') {
        size_t size = fitting_words(rest, WIDTH - indent);
        put_spaces(layout, indent);
        buffer_append(layout->out, rest, size);
        layout_put(layout, "\n");
        rest += size + (rest[size] == ' ');
    }
}

static void write_head(struct layout *layout, const char *title, const char *range)
{
    layout_format(layout, "%s\n", title);
    put_words(layout, INDENT, range);
}

static void write_paragraph(struct layout *layout, const char *text)
{
    put_words(layout, INDENT, text);
}

static void write_summary(struct layout *layout, struct answer sentences)
{
    layout_put(layout, "\n");
    answer_foreach (sentence, sentences, "") {
        put_words(layout, INDENT, answer_text(sentence, ""));
    }
}

static void write_section(struct layout *layout, const char *id, const char *heading)
{
    (void)id;
    layout->columns = NULL;
    layout_format(layout, "\n%s\n", heading);
}

/* Writes an empty line if there is a table before the list. */
static void write_list(struct layout *layout)
{
    layout_put(layout, layout->columns == NULL ? "" : "\n");
}

static void write_nothing(struct layout *layout)
{
    (void)layout;
}

static void write_item(struct layout *layout, const struct layout_item *item)
{
    const char *title = scope_join(layout->scope, ": ",
                                   layout_has(item->status) ? item->status : "",
                                   words_of_title(layout->scope, item->title));
    put_words(layout, INDENT,
              layout_has(item->id) ? scope_format(layout->scope, "%s [%s]", title, item->id)
                                   : title);
    for (size_t i = 0; i < LAYOUT_DETAILS; i++) {
        if (layout_has(item->details[i])) {
            put_words(layout, 3 * INDENT, item->details[i]);
        }
    }
    if (layout_has(item->command)) {
        put_spaces(layout, 3 * INDENT);
        layout_put(layout, item->command);
        layout_put(layout, "\n");
    }
}

/* Writes a cell, left-aligned in the first column and right-aligned in the others. If a text is too
 * long for the first column, it loses its part in brackets: "bob (Bob Smith)" becomes "bob". If it
 * is still too long, it is truncated. */
static void put_cell(struct layout *layout, size_t column, const char *text)
{
    const char *safe = safe_text(layout, text);
    size_t width = layout->columns[column].width;
    size_t size = strlen(safe);
    size_t used = text_width(safe);
    if (column > 0) {
        put_spaces(layout, used < width ? width - used : 1);
    } else if (used > width) {
        const char *brackets = strstr(safe, " (");
        size = brackets == NULL ? size : (size_t)(brackets - safe);
        used = text_width_of(safe, size);
    }
    bool is_cut = column == 0 && used > width;
    buffer_append(layout->out, safe, is_cut ? text_fitting(safe, width - strlen(ELLIPSIS)) : size);
    if (is_cut) {
        layout_put(layout, ELLIPSIS);
    } else if (column == 0) {
        put_spaces(layout, width - used);
    }
}

static void write_row(struct layout *layout, const char *const *cells)
{
    size_t count = layout->column_count;
    while (count > 1 && cells[count - 1][0] == '\0') { /* avoids spaces at the end of a line */
        count--;
    }
    put_spaces(layout, INDENT);
    for (size_t i = 0; i < count; i++) {
        put_cell(layout, i, cells[i]);
    }
    layout_put(layout, "\n");
}

static void write_table(struct layout *layout, const char *caption,
                        const struct layout_column *columns, size_t count)
{
    const char *names[LAYOUT_COLUMNS_MAX];
    (void)caption;
    layout_set_columns(layout, columns, count, names);
    layout_put(layout, "\n");
    write_row(layout, names);
}

static void write_foot(struct layout *layout, const char *text)
{
    layout_put(layout, "\n");
    put_words(layout, INDENT, text);
}

void report_write_text(struct answer report, struct buffer *buffer)
{
    const struct layout_form form = {.head = write_head,
                                     .summary = write_summary,
                                     .section = write_section,
                                     .section_end = write_nothing,
                                     .paragraph = write_paragraph,
                                     .list = write_list,
                                     .item = write_item,
                                     .list_end = write_nothing,
                                     .table = write_table,
                                     .row = write_row,
                                     .table_end = write_nothing,
                                     .foot = write_foot,
                                     .is_letter = words_have_names()};
    layout_write(&form, report, buffer);
}
