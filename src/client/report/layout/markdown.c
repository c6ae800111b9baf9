/* Writes reports as Markdown: CommonMark with GitHub's tables. See layout.h. */

#include "client/report/layout/escape.h"
#include "client/report/layout/layout.h"
#include "client/report/report.h"

static void write_head(struct layout *layout, const char *title, const char *range)
{
    layout_put(layout, "# ");
    escape_markdown(layout->out, title);
    layout_put(layout, "\n\n");
    escape_markdown(layout->out, range);
    layout_put(layout, "\n");
}

static void write_paragraph(struct layout *layout, const char *text)
{
    layout_put(layout, "\n");
    escape_markdown(layout->out, text);
    layout_put(layout, "\n");
}

static void write_summary(struct layout *layout, struct answer sentences)
{
    layout_put(layout, "\n");
    answer_foreach (sentence, sentences, "") {
        escape_markdown(layout->out, answer_text(sentence, ""));
        layout_put(layout, "\n");
    }
}

static void write_section(struct layout *layout, const char *id, const char *heading)
{
    (void)id;
    layout_format(layout, "\n## %s\n", heading);
}

static void write_nothing(struct layout *layout)
{
    (void)layout;
}

static void write_list(struct layout *layout)
{
    layout_put(layout, "\n");
}

/* Writes an item, and each of its details on a line of its own. */
static void write_item(struct layout *layout, const struct layout_item *item)
{
    layout_put(layout, "- **");
    escape_markdown(layout->out, item->title);
    layout_put(layout, "**");
    if (layout_has(item->id)) {
        layout_put(layout, " (");
        escape_markdown(layout->out, item->id);
        layout_put(layout, ")");
    }
    if (layout_has(item->status)) {
        layout_put(layout, ": ");
        escape_markdown(layout->out, item->status);
    }
    for (size_t i = 0; i < LAYOUT_DETAILS; i++) {
        if (layout_has(item->details[i])) {
            layout_put(layout, "\\\n  ");
            escape_markdown(layout->out, item->details[i]);
        }
    }
    if (layout_has(item->command)) { /* not escaped: ids have only letters, digits and . _ - : + */
        layout_put(layout, "\\\n  `");
        layout_put(layout, item->command);
        layout_put(layout, "`");
    }
    layout_put(layout, "\n");
}

static void write_row(struct layout *layout, const char *const *cells)
{
    for (size_t i = 0; i < layout->column_count; i++) {
        layout_put(layout, "| ");
        escape_markdown(layout->out, cells[i]);
        layout_put(layout, " ");
    }
    layout_put(layout, "|\n");
}

static void write_table(struct layout *layout, const char *caption,
                        const struct layout_column *columns, size_t count)
{
    const char *names[LAYOUT_COLUMNS_MAX];
    (void)caption;
    layout_set_columns(layout, columns, count, names);
    layout_put(layout, "\n");
    write_row(layout, names);
    for (size_t i = 0; i < count; i++) {
        layout_put(layout, i == 0 ? "| --- " : "| ---: ");
    }
    layout_put(layout, "|\n");
}

void report_write_markdown(struct answer report, struct buffer *buffer)
{
    static const struct layout_form form = {.head = write_head,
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
                                            .foot = write_paragraph};
    layout_write(&form, report, buffer);
}
