/* Lines, paragraphs and long lists of a report. See layout.h. */
#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include "client/report/layout.h"
#include "client/report/phrase.h"

void layout_set_columns(struct layout *layout, const struct layout_column *columns, size_t count,
                        const char *names[LAYOUT_COLUMNS_MAX])
{
    ASSERT(count <= LAYOUT_COLUMNS_MAX);
    layout->columns = columns;
    layout->column_count = count;
    for (size_t i = 0; i < LAYOUT_COLUMNS_MAX; i++) {
        names[i] = i < count ? columns[i].name : NULL;
    }
}

void layout_put(struct layout *layout, const char *text)
{
    buffer_append(layout->out, text, strlen(text));
}

void layout_format(struct layout *layout, const char *format, ...)
{
    char text[LAYOUT_LINE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    layout_put(layout, text);
}

void layout_line_add(struct layout_line *line, const char *format, ...)
{
    size_t used = strlen(line->text);
    if (used > 0) {
        (void)snprintf(line->text + used, sizeof line->text - used, "%s",
                       line->separator == NULL ? ", " : line->separator);
        used = strlen(line->text);
    }
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(line->text + used, sizeof line->text - used, format, arguments);
    va_end(arguments);
}

void layout_paragraph(struct layout *layout, const char *format, ...)
{
    char text[LAYOUT_LINE_BYTES];
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    layout->form->paragraph(layout, text);
}

/* --- Long lists --- */

void layout_choose(const json_t *items, uint64_t (*weight)(const json_t *item),
                   struct layout_choice *choice)
{
    uint64_t weights[LAYOUT_SHOWN];
    choice->count = 0;
    for (size_t i = 0; i < json_array_size(items); i++) {
        uint64_t own = weight == NULL ? 0 : weight(json_array_get(items, i));
        size_t place = choice->count;
        while (place > 0 && weights[place - 1] < own) {
            place--;
        }
        if (place == LAYOUT_SHOWN) {
            continue;
        }
        choice->count += choice->count < LAYOUT_SHOWN;
        for (size_t j = choice->count - 1; j > place; j--) {
            weights[j] = weights[j - 1];
            choice->items[j] = choice->items[j - 1];
        }
        weights[place] = own;
        choice->items[place] = i;
    }
}

void layout_keep_order(struct layout_choice *choice)
{
    for (size_t i = 1; i < choice->count; i++) {
        size_t item = choice->items[i];
        size_t place = i;
        for (; place > 0 && choice->items[place - 1] > item; place--) {
            choice->items[place] = choice->items[place - 1];
        }
        choice->items[place] = item;
    }
}

void layout_write_rest(struct layout *layout, const json_t *items,
                       const struct layout_choice *choice, const char *shown)
{
    char rest[PHRASE_BYTES];
    size_t count = json_array_size(items);
    if (count > choice->count) {
        phrase_number(count - choice->count, rest);
        layout_paragraph(layout, "These are the %zu %s. The report as JSON has %s more.",
                         choice->count, shown, rest);
    }
}

void layout_write_list(struct layout *layout, const json_t *items,
                       const struct layout_choice *choice,
                       void (*write)(struct layout *layout, const json_t *item))
{
    if (choice->count == 0) {
        return;
    }
    layout->form->list(layout);
    for (size_t i = 0; i < choice->count; i++) {
        write(layout, json_array_get(items, choice->items[i]));
    }
    layout->form->list_end(layout);
}
