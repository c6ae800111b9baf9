/* The section of a report on the process. See layout.h and process/process.h. */
#include <string.h>

#include "client/report/compose.h"
#include "client/report/layout/layout.h"
#include "client/words/words.h"

static void write_line(struct layout *layout, struct answer line)
{
    const char *first = layout_time(layout, line, "first");
    const char *last = layout_time(layout, line, "last");
    const char *count =
        answer_u64(line, "acts") > 1
            ? words_say(layout->scope, "report.acts", "number", words_number(line, "acts"))
            : "";
    const char *when = strcmp(first, last) == 0
                           ? first
                           : words_say(layout->scope, "report.range", "from", first, "to", last);
    const struct layout_item item = {.title = answer_text(line, "text"),
                                     .details = {scope_join(layout->scope, ", ", count, when)}};
    layout_write_item(layout, item);
}

/* Of lines with the same weight, a long list keeps those with the most acts. */
static uint64_t weight_of(struct answer line)
{
    return (answer_u64(line, "weight") << 32) + answer_u64(line, "acts");
}

/* Each topic has its own list, so that many acts of one kind do not push the others out. */
static void write_topic(struct layout *layout, const char *topic)
{
    struct answer lines = compose_array(layout->scope);
    long_list_foreach (line, layout->report, "process.lines") {
        if (answer_is(line, "topic", topic)) {
            long_list_add(lines, line.json);
        }
    }
    struct layout_choice choice = layout_choose(lines, weight_of);
    if (choice.count > 0) {
        layout_keep_order(&choice);
        layout_paragraph(layout, "%s:", words_lookup(layout->scope, "report.topic.", topic, topic));
        layout_write_list(layout, &choice, write_line);
        layout_write_rest(layout, &choice, "main entries");
    }
}

void layout_write_process(struct layout *layout)
{
    struct answer process = answer_at(layout->report, "process");
    uint64_t archived = answer_u64(process, "archived");
    if (process.json == NULL) {
        return;
    }
    layout->form->section(layout, "process", words_say(layout->scope, "report.process"));
    write_topic(layout, "rules");
    write_topic(layout, "members");
    write_topic(layout, "votes");
    write_topic(layout, "other");
    if (answer_has(process, "has_events") && archived + long_list_count(process, "lines") == 0) {
        layout_say(layout,
                   answer_has(process, "has_repairs") ? "report.no_acts" : "report.no_acts_found");
    }
    if (!answer_has(process, "has_events")) {
        layout_say(layout, "report.before_events");
    }
    if (!answer_has(process, "has_repairs")) {
        layout_say(layout, "report.before_repairs");
    }
    if (archived > 0) {
        layout->form->paragraph(layout, words_count(layout->scope, "report.archived", archived));
    }
    layout->form->section_end(layout);
}
