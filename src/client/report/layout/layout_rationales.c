/* The section of a report about the reasons of the voters. See layout.h. */

#include "client/report/layout/layout.h"
#include "client/answer/phrase.h"
#include "client/report/compose.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define NAMED 3u /* most members named in a line; the others are only counted */

/* Adds a copied reason to the group of copies of the same reason. A group is {poll, question, of:
 * author of the original, members: authors of the copies, percent: the lowest similarity}. */
static void add_to_group(struct answer groups, struct answer copy)
{
    answer_foreach (group, groups, "") {
        if (answer_is(group, "poll", answer_text(copy, "poll")) &&
            answer_is(group, "question", answer_text(copy, "question")) &&
            answer_is(group, "of", answer_text(copy, "of"))) {
            compose_add_value(answer_at(group, "members"), answer_at(copy, "member"));
            if (answer_u64(copy, "percent") < answer_u64(group, "percent")) {
                compose_set(group, PARAMS(compose_number_at("percent", copy, "percent")));
            }
            return;
        }
    }
    struct answer members = compose_array(groups.scope);
    compose_add_value(members, answer_at(copy, "member"));
    compose_add(groups, PARAMS(compose_text_at("poll", copy, "poll"),
                               compose_text_at("question", copy, "question"),
                               compose_text_at("of", copy, "of"), compose_value("members", members),
                               compose_number_at("percent", copy, "percent")));
}

static uint64_t size_of(struct answer group)
{
    return answer_count(group, "members");
}

/* Writes a line such as "ann, bob, cat and 4 others wrote the same as dan". */
static void write_group(struct layout *layout, struct answer group)
{
    size_t count = answer_count(group, "members");
    size_t named = count <= NAMED + 1 ? count : NAMED;
    bool is_same = answer_u64(group, "percent") == 100;
    struct builder title = builder_begin(layout->scope);
    for (size_t i = 0; i < named; i++) {
        builder_add_item(&title, i + 1 == count ? " and " : ", ",
                         answer_text(answer_item(answer_at(group, "members"), i), ""));
    }
    if (named < count) {
        builder_format(&title, " and %zu others", count - named);
    }
    builder_format(&title, " wrote %s as %s", is_same ? "the same" : "nearly the same",
                   answer_text(group, "of"));
    const char *alike = is_same ? "" : count == 1 ? "{percent} % alike" : "from {percent} % alike";
    const struct layout_item item = {.title = title.text,
                                     .id = answer_format(group, "{poll}/{question}"),
                                     .status = answer_format(group, alike)};
    layout->form->item(layout, &item);
}

static void write_copies(struct layout *layout, struct answer copies)
{
    struct answer groups = compose_array(layout->scope);
    answer_foreach (copy, copies, "") {
        add_to_group(groups, copy);
    }
    struct layout_choice choice = layout_choose(groups, size_of);
    layout_write_list(layout, &choice, write_group);
    layout_write_rest(layout, &choice, "reasons that were repeated most");
}

static void write_findings(struct layout *layout, struct answer rationales, uint64_t reasons)
{
    static const struct layout_column columns[] = {
        {"Of these reasons", 44}, {"Number", 12}, {"Share", 12}};
    const struct {
        const char *name;
        uint64_t count;
    } rows[] = {{"lack a required section", reasons - answer_u64(rationales, "complete")},
                {"are very short", answer_u64(rationales, "short")},
                {"repeat themselves", answer_u64(rationales, "padded")},
                {"mention nothing of the proposal", answer_u64(rationales, "vague")},
                {"resemble an earlier voter's", answer_u64(rationales, "copied")}};
    layout->form->table(layout, "Quality of the reasons", columns, COUNT(columns));
    for (size_t i = 0; i < COUNT(rows); i++) {
        const char *const cells[] = {rows[i].name, phrase_number(layout->scope, rows[i].count),
                                     phrase_share(layout->scope, rows[i].count, reasons)};
        layout->form->row(layout, cells);
    }
    layout->form->table_end(layout);
}

void layout_write_rationales(struct layout *layout)
{
    struct answer rationales = answer_at(layout->report, "rationales");
    uint64_t ballots = answer_u64(rationales, "ballots");
    uint64_t reasons = answer_u64(rationales, "reasons");
    uint64_t archived = answer_u64(rationales, "archived");
    if (ballots + archived == 0) {
        return;
    }
    layout->form->section(layout, "rationales", "Reasons of the voters");
    if (archived > 0) {
        layout_paragraph(layout,
                         "The reasons of %s are not known: the node cannot read its archive of old "
                         "log entries.",
                         phrase_count(layout->scope, archived, "ballot", "ballots"));
    }
    if (ballots > 0) {
        layout_paragraph(layout, "%s of %s had a reason (%s).",
                         phrase_number(layout->scope, reasons),
                         phrase_count(layout->scope, ballots, "ballot", "ballots"),
                         phrase_share(layout->scope, reasons, ballots));
    }
    if (reasons > 0) {
        write_findings(layout, rationales, reasons);
    }
    if (answer_u64(rationales, "unknown_texts") > 0) {
        layout_paragraph(layout,
                         "It is not known which reasons for %s mention nothing of the proposal, "
                         "because the node cannot read its archive.",
                         phrase_count(layout->scope, answer_u64(rationales, "unknown_texts"),
                                      "question", "questions"));
    }
    write_copies(layout, answer_at(rationales, "copies"));
    layout->form->section_end(layout);
}
