/* Converts a report to text, Markdown or HTML.
 *
 * layout.c decides what a report contains, in which order, and which items of a long list are
 * shown. It calls the functions of a format (struct layout_form), which write headings, lists and
 * tables:
 *
 *     text.c              for terminals and mails
 *     markdown.c          CommonMark, with GitHub's tables
 *     html.c, html_style.c, chart.c    one page with its styles and SVG charts
 *
 * So all formats have the same contents. The functions of a format get plain text, which may come
 * from members. They must escape it.
 */
#ifndef REPORT_LAYOUT_H
#define REPORT_LAYOUT_H

#include "client/answer/long_list.h"

enum layout_tone {
    LAYOUT_PLAIN,
    LAYOUT_GOOD,
    LAYOUT_BAD,
    LAYOUT_WARN
};

#define LAYOUT_DETAILS 5u

/* One item of a list, such as a decision. Strings that are NULL or empty are left out. */
struct layout_item {
    const char *title;
    const char *id;
    const char *status; /* one or two words */
    enum layout_tone tone;
    const char *details[LAYOUT_DETAILS];
    const char *command; /* a command that shows the data; not wrapped, so that it can be copied */
};

static inline bool layout_has(const char *text)
{
    return text != NULL && text[0] != '\0';
}

struct layout_column {
    const char *name;
    size_t width; /* width of the column as text; the first column truncates longer cells */
};

#define LAYOUT_COLUMNS_MAX 8u

struct layout;

/* A format: the functions that write the parts of a report. */
struct layout_form {
    void (*head)(struct layout *layout, const char *title, const char *range);
    void (*summary)(struct layout *layout, struct answer sentences);
    void (*section)(struct layout *layout, const char *id, const char *heading);
    void (*section_end)(struct layout *layout);
    void (*paragraph)(struct layout *layout, const char *text);
    void (*list)(struct layout *layout);
    void (*item)(struct layout *layout, const struct layout_item *item);
    void (*list_end)(struct layout *layout);
    /* Begins a table. Its first column has text, and the others have numbers. */
    void (*table)(struct layout *layout, const char *caption, const struct layout_column *columns,
                  size_t count);
    void (*row)(struct layout *layout, const char *const *cells);
    void (*table_end)(struct layout *layout);
    void (*foot)(struct layout *layout, const char *text);
    bool is_letter; /* a mail to a member: it has no ids, and refers to the pages */
};

struct layout {
    const struct layout_form *form;
    struct scope *scope; /* the scope of `report`; owns the texts until the report is written */
    struct answer report;
    const char *zone;   /* the report's time zone (timezone.h) */
    bool is_translated; /* a letter without the parts that exist only in English */
    struct buffer *out;
    const struct layout_column *columns; /* the columns of the current table */
    size_t column_count;
};

/* Writes the whole report. */
void layout_write(const struct layout_form *form, struct answer report, struct buffer *out);

/* Write the sections that are mostly numbers (layout_numbers.c, layout_rationales.c,
 * layout_insight.c). */
void layout_write_measures(struct layout *layout);
void layout_write_people(struct layout *layout);
void layout_write_silent(struct layout *layout);
void layout_write_rationales(struct layout *layout);
void layout_write_insight(struct layout *layout);
void layout_write_operations(struct layout *layout);

/* Writes the acts by hand, and the changes of rules, members and offices (layout_process.c). */
void layout_write_process(struct layout *layout);

/* Returns whether any measure is above 0, in this period ("now") or in the previous one
 * ("before"). */
bool layout_has_measures(const struct layout *layout, const char *period);

/* The selection of items that a report shows of a long list. */
#define LAYOUT_SHOWN 20u
struct layout_choice {
    struct answer list;
    size_t count;
    size_t items[LAYOUT_SHOWN]; /* indexes in `list` */
};

/* Chooses the LAYOUT_SHOWN items with the greatest weight, and sorts them by it. Items with the
 * same weight keep their order. If `weight` is NULL, chooses the first items. */
struct layout_choice layout_choose(struct answer list, uint64_t (*weight)(struct answer item))
    MUST_USE;

/* Sorts the chosen items back into the order of the list. */
void layout_keep_order(struct layout_choice *choice);

/* Returns whether an id, or a command with ids, is shown: not in a letter, and not if random. */
bool layout_shows_id(const struct layout *layout, const char *text);

/* Writes an item of a list. Leaves out its id and its command unless layout_shows_id. */
void layout_write_item(struct layout *layout, struct layout_item item);

/* Writes the chosen items as a list, each by calling `write`. Writes nothing if there are none. */
void layout_write_list(struct layout *layout, const struct layout_choice *choice,
                       void (*write)(struct layout *layout, struct answer item));

/* Writes how many items of a list are not shown, if any. `shown` describes those that are, such as
 * "decisions with the most votes". */
void layout_write_rest(struct layout *layout, const struct layout_choice *choice,
                       const char *shown);

/* Return a time of the report as a day, or with its time of day, in the report's time zone. */
const char *layout_day(const struct layout *layout, struct answer item, const char *path) MUST_USE;
const char *layout_time(const struct layout *layout, struct answer item, const char *path) MUST_USE;

/* Sets the columns of the table that begins, and copies their names to `names` for its header. */
void layout_set_columns(struct layout *layout, const struct layout_column *columns, size_t count,
                        const char *names[LAYOUT_COLUMNS_MAX]);

/* Append a string, or a formatted string, without escaping. */
void layout_put(struct layout *layout, const char *text);
void layout_format(struct layout *layout, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Writes a message of the catalogue as a paragraph: see words_say. */
#define layout_say(layout_, ...) \
    (layout_)->form->paragraph(layout_, words_say((layout_)->scope, __VA_ARGS__))

/* Writes a formatted paragraph. */
void layout_paragraph(struct layout *layout, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif
