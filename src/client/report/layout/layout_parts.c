/* Paragraphs and long lists of a report. See layout.h. */
#include <stdarg.h>
#include <string.h>

#include "client/report/layout/layout.h"
#include "client/answer/phrase.h"
#include "client/report/label.h"
#include "client/report/timezone.h"
#include "client/words/name.h"
#include "client/words/time.h"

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
    /* Freed at once, because a chart calls this for every decision. */
    struct scope part = {.parent = layout->scope};
    va_list arguments;
    va_start(arguments, format);
    layout_put(layout, scope_vformat(&part, format, arguments));
    va_end(arguments);
    scope_clear(&part);
}

const char *layout_day(const struct layout *layout, struct answer item, const char *path)
{
    return layout->is_translated ? layout_time(layout, item, path)
                                 : label_day(layout->scope, layout->zone, answer_u64(item, path));
}

const char *layout_time(const struct layout *layout, struct answer item, const char *path)
{
    uint64_t time_ms = answer_u64(item, path);
    return layout->is_translated
               ? words_date_of(layout->scope, timezone_clock(layout->zone, time_ms))
               : label_time(layout->scope, layout->zone, time_ms);
}

void layout_paragraph(struct layout *layout, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    layout->form->paragraph(layout, scope_vformat(layout->scope, format, arguments));
    va_end(arguments);
}

bool layout_shows_id(const struct layout *layout, const char *text)
{
    return text != nullptr && !layout->form->is_letter && !words_has_random_id(text);
}

void layout_write_item(struct layout *layout, struct layout_item item)
{
    item.id = layout_shows_id(layout, item.id) ? item.id : "";
    item.command = layout_shows_id(layout, item.command) ? item.command : "";
    layout->form->item(layout, &item);
}

/* --- Long lists --- */

struct layout_choice layout_choose(struct answer list, uint64_t (*weight)(struct answer item))
{
    struct layout_choice choice = {.list = list};
    uint64_t weights[LAYOUT_SHOWN];
    long_list_foreach (item, list, "") {
        uint64_t own = weight == NULL ? 0 : weight(item);
        size_t place = choice.count;
        while (place > 0 && weights[place - 1] < own) {
            place--;
        }
        if (place == LAYOUT_SHOWN) {
            continue;
        }
        choice.count += choice.count < LAYOUT_SHOWN;
        for (size_t j = choice.count - 1; j > place; j--) {
            weights[j] = weights[j - 1];
            choice.items[j] = choice.items[j - 1];
        }
        weights[place] = own;
        choice.items[place] = item_walk.count - 1;
    }
    return choice;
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

void layout_write_rest(struct layout *layout, const struct layout_choice *choice, const char *shown)
{
    size_t rest = long_list_count(choice->list, "") - choice->count;
    if (rest > 0 && layout->form->is_letter) {
        layout_say(layout, "report.more", "number", words_figure(layout->scope, rest));
    } else if (rest > 0) {
        layout_paragraph(layout, "These are the %zu %s. The report as JSON has %s more.",
                         choice->count, shown, phrase_number(layout->scope, rest));
    }
}

void layout_write_list(struct layout *layout, const struct layout_choice *choice,
                       void (*write)(struct layout *layout, struct answer item))
{
    if (choice->count == 0) {
        return;
    }
    layout->form->list(layout);
    for (size_t i = 0; i < choice->count; i++) {
        write(layout, long_list_item(choice->list, choice->items[i], layout->scope));
    }
    layout->form->list_end(layout);
}
