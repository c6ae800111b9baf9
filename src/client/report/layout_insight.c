/* The section of a report that compares the votes of its period. See layout.h. */
#include "common/json/convert.h"
#include "client/report/insight/findings.h"
#include "client/report/layout.h"
#include "client/report/phrase.h"

static void write_finding(struct layout *layout, const json_t *finding)
{
    const struct layout_item item = {
        .title = convert_text(finding, "text"),
        .id = "",
        .status = "",
        .command = convert_item_text(json_object_get(finding, "show"), 0)};
    layout->form->item(layout, &item);
}

void layout_write_insight(struct layout *layout)
{
    const json_t *insight = json_object_get(layout->report, "insight");
    const json_t *findings = json_object_get(insight, "findings");
    const json_t *independence = json_object_get(insight, "independence");
    uint64_t polls = convert_u64(insight, "polls");
    uint64_t of = convert_u64(insight, "of");
    uint64_t more = convert_u64(insight, "more");
    char number[PHRASE_BYTES];
    struct layout_choice choice;
    layout_choose(findings, NULL, &choice);
    if (choice.count == 0 && convert_is_null(independence, "effective_tenths")) {
        return;
    }
    layout->form->section(layout, "insight", "Votes compared");
    if (polls < of) {
        phrase_number(of, number);
        layout_paragraph(layout, "This is about %u of the %s polls.", (unsigned)polls, number);
    }
    if (choice.count > 0) {
        layout_paragraph(layout, "These are counts, and say nothing about intentions.");
    }
    layout_write_list(layout, findings, &choice, write_finding);
    if (more > 0) {
        phrase_number(more, number);
        layout_paragraph(layout, "The report as JSON has %s more.", number);
    }
    json_t *text = findings_independence(independence);
    layout_paragraph(layout, "%s", text == NULL ? "" : json_string_value(text));
    json_decref(text);
    layout->form->section_end(layout);
}
