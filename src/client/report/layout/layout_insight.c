/* The section of a report that compares the votes of its period. See layout.h. */
#include "client/report/insight/findings.h"
#include "client/report/layout/layout.h"

static void write_finding(struct layout *layout, struct answer finding)
{
    const struct layout_item item = {.title = answer_text(finding, "text"),
                                     .id = "",
                                     .status = "",
                                     .command = answer_text(finding, "show.0")};
    layout_write_item(layout, item);
}

void layout_write_insight(struct layout *layout)
{
    struct answer insight = answer_at(layout->report, "insight");
    struct layout_choice choice = layout_choose(answer_at(insight, "findings"), NULL);
    if (choice.count == 0 && !answer_has(insight, "independence.effective_tenths")) {
        return;
    }
    layout->form->section(layout, "insight", "Votes compared");
    if (answer_u64(insight, "polls") < answer_u64(insight, "of")) {
        layout->form->paragraph(
            layout, answer_format(insight, "This is about {polls} of the {of:number} polls."));
    }
    if (choice.count > 0) {
        layout_paragraph(layout, "These are counts, and say nothing about intentions.");
    }
    layout_write_list(layout, &choice, write_finding);
    if (answer_u64(insight, "more") > 0) {
        layout->form->paragraph(
            layout, answer_format(insight, "The report as JSON has {more:number} more."));
    }
    layout->form->paragraph(layout, findings_independence(answer_at(insight, "independence")));
    layout->form->section_end(layout);
}
