/* Writes reports as one HTML page, which needs no network and no scripts. See layout.h. */
#include "client/report/layout/html.h"

#include "client/report/layout/escape.h"
#include "client/report/report.h"
#include "client/report/label.h"

/* Index of the sentence about overdue items among the five sentences of a report's summary
 * (summary.h). */
#define SUMMARY_LATE 2u

/* Writes `text` escaped, between the HTML in `start` and `end`. */
static void put_element(struct layout *layout, const char *start, const char *text, const char *end)
{
    layout_put(layout, start);
    escape_html(layout->out, text);
    layout_put(layout, end);
}

static void write_head(struct layout *layout, const char *title, const char *range)
{
    layout_put(layout, "<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n");
    layout_put(layout, "<meta http-equiv=\"Content-Security-Policy\" "
                       "content=\"default-src 'none'; style-src 'unsafe-inline'\">\n");
    layout_put(layout, "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n"
                       "<meta name=\"color-scheme\" content=\"light dark\">\n");
    put_element(layout, "<title>", title, " - Conclave report</title>\n<style>\n");
    layout_put(layout, html_style);
    layout_put(layout,
               "</style>\n</head>\n<body>\n<header>\n<p class=\"kind\">Conclave report</p>\n");
    put_element(layout, "<h1>", title, "</h1>\n");
    put_element(layout, "<p class=\"range\">", range, "</p>\n</header>\n<main>\n");
}

/* Writes the key figures, each compared with the previous period. */
static void write_figures(struct layout *layout)
{
    struct answer measures = answer_at(layout->report, "measures");
    bool compares = layout_has_measures(layout, "before");
    if (!compares && !layout_has_measures(layout, "now")) {
        return;
    }
    layout_put(layout, "<ul class=\"figures\" role=\"list\">\n");
    answer_foreach (measure, measures, "") {
        put_element(layout, "<li><span class=\"label\">", label_measure_name(measure), "</span> ");
        put_element(layout, "<span class=\"value\">", label_measure(measure, "now"), "</span> ");
        put_element(layout, "<span class=\"change\">", label_change(measure), "</span>");
        chart_measure(layout, measure);
        layout_put(layout, "</li>\n");
    }
    layout_put(layout, "</ul>\n");
    if (compares) {
        put_element(layout, "<p class=\"note\">Upper bar: this period. Lower bar: the one before, ",
                    label_range(answer_at(layout->report, "before")), ".</p>\n");
    }
}

/* Writes the summary. Its sentence about overdue items links to the alerts. */
static void write_summary(struct layout *layout, struct answer sentences)
{
    bool has_alerts = answer_count(layout->report, "alerts") > 0;
    layout_put(layout, "<section class=\"summary\" aria-label=\"Summary\">\n");
    answer_foreach (sentence, sentences, "") {
        bool is_link = sentence_index == SUMMARY_LATE && has_alerts;
        layout_put(layout, sentence_index == 0   ? "<p class=\"lead\">"
                           : sentence_index == 1 ? "<p>"
                                                 : " ");
        put_element(layout, is_link ? "<a href=\"#alerts\">" : "", answer_text(sentence, ""),
                    is_link ? "</a>" : "");
        layout_put(layout, sentence_index == 0 ? "</p>\n" : "");
    }
    layout_put(layout, answer_count(sentences, "") > 1 ? "</p>\n" : "");
    write_figures(layout);
    layout_put(layout, "<div class=\"charts\">\n");
    chart_outcomes(layout);
    chart_turnout(layout);
    chart_activity(layout);
    layout_put(layout, "</div>\n</section>\n");
}

static void write_section(struct layout *layout, const char *id, const char *heading)
{
    layout_format(layout,
                  "<section id=\"%s\" aria-labelledby=\"%s-heading\">\n"
                  "<h2 id=\"%s-heading\">%s</h2>\n<div>\n",
                  id, id, id, heading);
}

static void write_section_end(struct layout *layout)
{
    layout_put(layout, "</div>\n</section>\n");
}

static void write_paragraph(struct layout *layout, const char *text)
{
    put_element(layout, "<p>", text, "</p>\n");
}

static void write_list(struct layout *layout)
{
    layout_put(layout, "<ul class=\"items\" role=\"list\">\n");
}

static void write_list_end(struct layout *layout)
{
    layout_put(layout, "</ul>\n");
}

static void write_item(struct layout *layout, const struct layout_item *item)
{
    static const char *const tones[] = {[LAYOUT_PLAIN] = "plain",
                                        [LAYOUT_GOOD] = "good",
                                        [LAYOUT_BAD] = "bad",
                                        [LAYOUT_WARN] = "warn"};
    put_element(layout, "<li><p class=\"title\"><bdi>", item->title, "</bdi>");
    if (layout_has(item->status)) {
        layout_format(layout, " <span class=\"status %s\">", tones[item->tone]);
        put_element(layout, "", item->status, "</span>");
    }
    if (layout_has(item->id)) {
        put_element(layout, " <span class=\"id\">", item->id, "</span>");
    }
    layout_put(layout, "</p>");
    for (size_t i = 0; i < LAYOUT_DETAILS; i++) {
        if (layout_has(item->details[i])) {
            put_element(layout, "<p>", item->details[i], "</p>");
        }
    }
    if (layout_has(item->command)) {
        put_element(layout, "<p><code>", item->command, "</code></p>");
    }
    layout_put(layout, "</li>\n");
}

static void write_table(struct layout *layout, const char *caption,
                        const struct layout_column *columns, size_t count)
{
    layout->columns = columns;
    layout->column_count = count;
    layout_format(layout,
                  "<div class=\"scroll\" role=\"region\" aria-label=\"%s\" tabindex=\"0\">\n"
                  "<table>\n<caption>%s</caption>\n<thead><tr>",
                  caption, caption);
    for (size_t i = 0; i < count; i++) {
        put_element(layout, "<th scope=\"col\">", columns[i].name, "</th>");
    }
    layout_put(layout, "</tr></thead>\n<tbody>\n");
}

static void write_row(struct layout *layout, const char *const *cells)
{
    put_element(layout, "<tr><th scope=\"row\"><bdi>", cells[0], "</bdi></th>");
    for (size_t i = 1; i < layout->column_count; i++) {
        put_element(layout, "<td>", cells[i], "</td>");
    }
    layout_put(layout, "</tr>\n");
}

static void write_table_end(struct layout *layout)
{
    layout_put(layout, "</tbody>\n</table>\n</div>\n");
}

static void write_foot(struct layout *layout, const char *text)
{
    put_element(layout, "</main>\n<footer><p>", text, "</p></footer>\n</body>\n</html>\n");
}

void report_write_html(struct answer report, struct buffer *buffer)
{
    static const struct layout_form form = {.head = write_head,
                                            .summary = write_summary,
                                            .section = write_section,
                                            .section_end = write_section_end,
                                            .paragraph = write_paragraph,
                                            .list = write_list,
                                            .item = write_item,
                                            .list_end = write_list_end,
                                            .table = write_table,
                                            .row = write_row,
                                            .table_end = write_table_end,
                                            .foot = write_foot};
    layout_write(&form, report, buffer);
}
