/* The section of a report about the reasons of the voters. See layout.h. */

#include "client/report/layout/layout.h"
#include "client/answer/phrase.h"
#include "client/report/compose.h"
#include "client/report/tables/tables.h"
#include "client/words/name.h"
#include "common/base/numbers.h"

#define NAMED 3u /* most members named in a line; the others are only counted */

/* The copies of the same reason. */
struct group {
    uint64_t count;
    uint64_t percent;          /* the lowest similarity */
    size_t firsts[NAMED + 1u]; /* the indexes of the first copies */
};

/* Returns a group as {poll, question, of: author of the original, count, members: authors of the
 * first copies, percent}. */
static struct answer describe_group(const struct group *group, struct answer copies,
                                    struct scope *scope)
{
    struct answer first = long_list_item(copies, group->firsts[0], scope);
    struct answer members = compose_array(scope);
    for (size_t i = 0; i < group->count && i < COUNT_OF(group->firsts); i++) {
        compose_add_text(members,
                         answer_text(long_list_item(copies, group->firsts[i], scope), "member"));
    }
    return compose_object(
        scope, PARAMS(compose_text_at("poll", first, "poll"),
                      compose_text_at("question", first, "question"),
                      compose_text_at("of", first, "of"), param_number("count", group->count),
                      compose_value("members", members), param_number("percent", group->percent)));
}

/* Returns a long list of the groups, in the order of their first copies. */
static struct answer group_copies(struct answer copies)
{
    struct scope work = {.parent = copies.scope};
    struct answer list = compose_array(copies.scope);
    struct names *originals = names_new(&work);
    struct spill *groups = spill_new(&work);
    struct group group;
    long_list_foreach (copy, copies, "") {
        size_t number = names_add(originals, answer_format(copy, "{poll}/{question}/{of}"));
        spill_get(groups, number, &group);
        if (group.count == 0 || answer_u64(copy, "percent") < group.percent) {
            group.percent = answer_u64(copy, "percent");
        }
        if (group.count++ < COUNT_OF(group.firsts)) {
            group.firsts[group.count - 1] = copy_walk.count - 1;
        }
        spill_set(groups, number, &group);
    }
    for (size_t i = 0; i < names_count(originals); i++) {
        struct scope round = {.parent = &work};
        spill_get(groups, i, &group);
        long_list_add(list, describe_group(&group, copies, &round).json);
        scope_clear(&round);
    }
    scope_clear(&work);
    return list;
}

static uint64_t size_of(struct answer group)
{
    return answer_u64(group, "count");
}

/* Writes a line such as "ann, bob, cat and 4 others wrote the same as dan". */
static void write_group(struct layout *layout, struct answer group)
{
    size_t count = size_of(group);
    size_t named = count <= NAMED + 1 ? count : NAMED;
    bool is_same = answer_u64(group, "percent") == 100;
    struct builder title = builder_begin(layout->scope);
    for (size_t i = 0; i < named; i++) {
        builder_add_item(&title, i + 1 == count ? " and " : ", ",
                         words_name(layout->scope, WORDS_MEMBER,
                                    answer_text(answer_item(answer_at(group, "members"), i), "")));
    }
    if (named < count) {
        builder_format(&title, " and %zu others", count - named);
    }
    builder_format(&title, " wrote %s as %s", is_same ? "the same" : "nearly the same",
                   words_name(layout->scope, WORDS_MEMBER, answer_text(group, "of")));
    const char *alike = is_same ? "" : count == 1 ? "{percent} % alike" : "from {percent} % alike";
    const char *poll = answer_text(group, "poll");
    if (!layout_shows_id(layout, poll)) {
        builder_format(&title, " on %s", words_name(layout->scope, WORDS_POLL, poll));
    }
    const struct layout_item item = {.title = title.text,
                                     .id = answer_format(group, "{poll}/{question}"),
                                     .status = answer_format(group, alike)};
    layout_write_item(layout, item);
}

static void write_copies(struct layout *layout, struct answer copies)
{
    struct layout_choice choice = layout_choose(group_copies(copies), size_of);
    layout_write_list(layout, &choice, write_group);
    layout_write_rest(layout, &choice, "reasons that were repeated most");
}

static void write_findings(struct layout *layout, struct answer rationales, uint64_t reasons)
{
    static const struct layout_column columns[] = {
        {"Of these reasons", 44}, {"Number", 12}, {"Fraction", 12}};
    const struct {
        const char *name;
        uint64_t count;
    } rows[] = {{"lack a required section", reasons - answer_u64(rationales, "complete")},
                {"are very short", answer_u64(rationales, "short")},
                {"repeat themselves", answer_u64(rationales, "padded")},
                {"mention nothing of the proposal", answer_u64(rationales, "vague")},
                {"resemble an earlier voter's", answer_u64(rationales, "copied")}};
    layout->form->table(layout, "Quality of the reasons", columns, COUNT_OF(columns));
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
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
