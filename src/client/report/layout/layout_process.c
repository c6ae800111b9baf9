/* The section of a report on the process. See layout.h and process/process.h. */
#include <string.h>

#include "client/answer/phrase.h"
#include "client/report/compose.h"
#include "client/report/layout/layout.h"

static void write_line(struct layout *layout, struct answer line)
{
    const char *first = layout_time(layout, line, "first");
    const char *last = layout_time(layout, line, "last");
    const char *count = answer_u64(line, "acts") > 1 ? answer_format(line, "{acts:number} acts")
                                                     : "";
    const char *when =
        scope_join(layout->scope, " to ", first, strcmp(first, last) == 0 ? "" : last);
    const struct layout_item item = {.title = answer_text(line, "text"),
                                     .details = {scope_join(layout->scope, ", ", count, when)}};
    layout->form->item(layout, &item);
}

/* Of lines with the same weight, a long list keeps those with the most acts. */
static uint64_t weight_of(struct answer line)
{
    return (answer_u64(line, "weight") << 32) + answer_u64(line, "acts");
}

/* Each topic has its own list, so that many acts of one kind do not push the others out. */
static void write_topic(struct layout *layout, const char *topic, const char *heading)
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
        layout_paragraph(layout, "%s:", heading);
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
    layout->form->section(layout, "process", "Process");
    write_topic(layout, "rules", "Rules");
    write_topic(layout, "members", "Members and offices");
    write_topic(layout, "votes", "Polls and proposals");
    write_topic(layout, "other", "Meetings, comments, tasks and nodes");
    if (answer_has(process, "has_events") && archived + long_list_count(process, "lines") == 0) {
        layout_paragraph(layout, "%s, and no rule, member or office changed.",
                         answer_has(process, "has_repairs") ? "Nobody acted by hand"
                                                            : "No act by hand was found");
    }
    if (!answer_has(process, "has_events")) {
        layout_paragraph(layout, "Acts before the upgrade to state machine version 4 are missing. "
                                 "`conclave log` shows them.");
    }
    if (!answer_has(process, "has_repairs")) {
        layout_paragraph(layout, "Before state machine version 5, reports lack changes of the "
                                 "signers by hand, entries that were set aside, and all restores "
                                 "but the last. `conclave log` shows them.");
    }
    if (archived > 0) {
        layout_paragraph(layout,
                         "Acts may be missing, because the node cannot read %s from its "
                         "archive.",
                         phrase_count(layout->scope, archived, "log entry", "log entries"));
    }
    layout->form->section_end(layout);
}
