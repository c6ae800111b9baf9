/* The section of a report about the reasons of the voters. See layout.h. */
#include <inttypes.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/layout.h"
#include "client/report/phrase.h"

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

#define NAMED 3u /* members who are named; the others are counted */

/* Adds a copied reason to the group of copies of the same reason. Returns false if memory runs out.
 * A group is {poll, question, of: author of the original, members: authors of the copies, percent:
 * the lowest similarity}. */
static bool add_to_group(json_t *groups, const json_t *copy)
{
    static const char *const keys[] = {"poll", "question", "of"};
    size_t i;
    json_t *group;
    json_array_foreach(groups, i, group)
    {
        bool same = true;
        for (size_t j = 0; j < COUNT(keys); j++) {
            same = same && strcmp(convert_text(group, keys[j]), convert_text(copy, keys[j])) == 0;
        }
        if (same) {
            json_t *percent = json_object_get(copy, "percent");
            bool is_less = convert_u64(copy, "percent") < convert_u64(group, "percent");
            return json_array_append(json_object_get(group, "members"),
                                     json_object_get(copy, "member")) == 0 &&
                   (!is_less || json_object_set(group, "percent", percent) == 0);
        }
    }
    return json_array_append_new(groups, json_pack("{s:O, s:O, s:O, s:[O], s:O}", "poll",
                                                   json_object_get(copy, "poll"), "question",
                                                   json_object_get(copy, "question"), "of",
                                                   json_object_get(copy, "of"), "members",
                                                   json_object_get(copy, "member"), "percent",
                                                   json_object_get(copy, "percent"))) == 0;
}

static uint64_t size_of(const json_t *group)
{
    return json_array_size(json_object_get(group, "members"));
}

/* Writes a line such as "ann, bob, cat and 4 others wrote the same as dan". */
static void write_group(struct layout *layout, const json_t *group)
{
    const json_t *members = json_object_get(group, "members");
    size_t count = json_array_size(members);
    size_t named = count <= NAMED + 1 ? count : NAMED;
    uint64_t percent = convert_u64(group, "percent");
    struct layout_line title = {.text = ""};
    struct layout_line where = {.text = ""};
    struct layout_line alike = {.text = ""};
    for (size_t i = 0; i < named; i++) {
        title.separator = i + 1 == count ? " and " : ", ";
        layout_line_add(&title, "%s", convert_item_text(members, i));
    }
    title.separator = " ";
    if (named < count) {
        layout_line_add(&title, "and %zu others", count - named);
    }
    layout_line_add(&title, "wrote %s as %s", percent == 100 ? "the same" : "nearly the same",
                    convert_text(group, "of"));
    layout_line_add(&where, "%s/%s", convert_text(group, "poll"), convert_text(group, "question"));
    if (percent < 100) {
        layout_line_add(&alike, count == 1 ? "%" PRIu64 " %% alike" : "from %" PRIu64 " %% alike",
                        percent);
    }
    const struct layout_item item = {.title = title.text, .id = where.text, .status = alike.text};
    layout->form->item(layout, &item);
}

static void write_copies(struct layout *layout, const json_t *copies)
{
    json_t *groups = json_array();
    struct layout_choice choice;
    size_t i;
    const json_t *copy;
    json_array_foreach(copies, i, copy)
    {
        if (!add_to_group(groups, copy)) {
            layout->out->status = CONCLAVE_NO_MEMORY;
        }
    }
    layout_choose(groups, size_of, &choice);
    layout_write_list(layout, groups, &choice, write_group);
    layout_write_rest(layout, groups, &choice, "reasons that were repeated most");
    json_decref(groups);
}

static void write_findings(struct layout *layout, const json_t *rationales, uint64_t reasons)
{
    static const struct layout_column columns[] = {
        {"Of these reasons", 44}, {"Number", 12}, {"Share", 12}};
    const struct {
        const char *name;
        uint64_t count;
    } rows[] = {{"lack a required section", reasons - convert_u64(rationales, "complete")},
                {"are very short", convert_u64(rationales, "short")},
                {"repeat themselves", convert_u64(rationales, "padded")},
                {"mention nothing of the proposal", convert_u64(rationales, "vague")},
                {"resemble an earlier voter's", convert_u64(rationales, "copied")}};
    char number[PHRASE_BYTES];
    char share[PHRASE_BYTES];
    layout->form->table(layout, "Quality of the reasons", columns, COUNT(columns));
    for (size_t i = 0; i < COUNT(rows); i++) {
        phrase_number(rows[i].count, number);
        phrase_share(rows[i].count, reasons, share);
        const char *const cells[] = {rows[i].name, number, share};
        layout->form->row(layout, cells);
    }
    layout->form->table_end(layout);
}

void layout_write_rationales(struct layout *layout)
{
    const json_t *rationales = json_object_get(layout->report, "rationales");
    uint64_t ballots = convert_u64(rationales, "ballots");
    uint64_t reasons = convert_u64(rationales, "reasons");
    char number[PHRASE_BYTES];
    char of[PHRASE_BYTES];
    char share[PHRASE_BYTES];
    uint64_t archived = convert_u64(rationales, "archived");
    if (ballots + archived == 0) {
        return;
    }
    layout->form->section(layout, "rationales", "Reasons of the voters");
    if (archived > 0) {
        phrase_count(archived, "ballot", of);
        layout_paragraph(layout,
                         "The reasons of %s are not known: the node cannot read its archive of old "
                         "log entries.",
                         of);
    }
    if (ballots > 0) {
        phrase_number(reasons, number);
        phrase_count(ballots, "ballot", of);
        phrase_share(reasons, ballots, share);
        layout_paragraph(layout, "%s of %s had a reason (%s).", number, of, share);
    }
    if (reasons > 0) {
        write_findings(layout, rationales, reasons);
    }
    if (convert_u64(rationales, "unknown_texts") > 0) {
        phrase_count(convert_u64(rationales, "unknown_texts"), "question", of);
        layout_paragraph(layout,
                         "It is not known which reasons for %s mention nothing of the proposal, "
                         "because the node cannot read its archive.",
                         of);
    }
    write_copies(layout, json_object_get(rationales, "copies"));
    layout->form->section_end(layout);
}
