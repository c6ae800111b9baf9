/* See plan_print.h. */
#include "shared/constitutions/plan_print.h"

#include "client/constitution/drawing.h"
#include "client/words/words.h"
#include "shared/session/listing.h"

#define SHORT_ROWS      20u
#define DRAWING_COLUMNS 80u

static void print_heading(const struct output *output, const char *heading)
{
    output_print(output, OUTPUT_PLAIN, "\n");
    output_styled_words(output, OUTPUT_BOLD, 0, heading);
}

static void print_omitted(const struct output *output, size_t count, size_t most)
{
    if (count > most) {
        output_print(output, OUTPUT_DIM, "  and %zu more: `plan --all` shows them\n", count - most);
    }
}

static void print_texts(const struct output *output, const char *heading, struct answer texts,
                        enum output_style style, size_t most)
{
    if (answer_count(texts, "") > 0) {
        print_heading(output, heading);
    }
    answer_foreach (text, texts, "") {
        if (text_index < most) {
            output_print(output, style, "- ");
            output_styled_words(output, style, 2, answer_text(text, ""));
        }
    }
    print_omitted(output, answer_count(texts, ""), most);
}

/* Adds what to type to each danger's advice, which the pages show too. */
static struct answer danger_texts(struct answer plan)
{
    static const char *const hints[][2] = {
        {"minority-wins", "conditions: [yes > no]"},
        {"few-decide", "by: [members]"},
        {"few-suffice", "conditions: [yes >= 1/10 of roll, yes >= 2]"},
        {"rules-freeze", "from: [members]"},
        {"no-recovery", "powers.recover, may: [recover]"},
        {"silent-stay", "powers.depart, may: [member.revoke]"},
        {"no-refill", "may: [group:NAME], elects.vacancy"},
        {"own-election", "term: rest"},
        {"cap-skips", "cap"}};
    struct answer texts = words_list(plan.scope);
    answer_foreach (danger, plan, "dangers") {
        const char *text = answer_format(danger, "{text} {amend}");
        for (size_t i = 0; i < sizeof hints / sizeof hints[0]; i++) {
            if (answer_is(danger, "code", hints[i][0])) {
                text = words_note(plan.scope, text, hints[i][1]);
            }
        }
        words_add(texts, text);
    }
    return texts;
}

static void print_table(const struct output *output, const char *heading, struct answer rows,
                        const struct listing_column *columns, size_t most)
{
    struct output_table table;
    print_heading(output, heading);
    listing_table_init(&table, columns);
    answer_foreach (row, rows, "") {
        if (row_index < most) {
            listing_add_row(&table, columns, row, NULL);
        }
    }
    output_table_finish(&table, output, "none");
    print_omitted(output, answer_count(rows, ""), most);
}

void plan_print_steps(const struct output *output, struct answer flow)
{
    size_t width = output_prose_width(output);
    answer_foreach (
        line, drawing_lines(flow, width > 0 && width < DRAWING_COLUMNS ? width : DRAWING_COLUMNS),
        "") {
        output_safe(output, OUTPUT_PLAIN, answer_text(line, ""));
        output_print(output, OUTPUT_PLAIN, "\n");
    }
}

void plan_print_track(const struct output *output, const char *name, struct answer use,
                      struct answer flow)
{
    print_heading(output, scope_format(use.scope, "The track %s", name));
    output_words(output, 0, words_list_join(use, " "));
    output_print(output, OUTPUT_PLAIN, "\n");
    plan_print_steps(output, flow);
}

void plan_print(const struct output *output, struct answer plan, bool is_whole)
{
    static const struct listing_column tracks[] = {
        {"TRACK", OUTPUT_WRAP, "{words.track}"},
        {"VOTERS", OUTPUT_RIGHT, "{words.voters}"},
        {"PASS", OUTPUT_RIGHT, "{words.pass}"},
        {"UNOPPOSED", OUTPUT_RIGHT, "{words.unopposed}"},
        {"LEAST", OUTPUT_RIGHT, "{words.least}"},
        {"BLOCK", OUTPUT_RIGHT, "{words.block}"},
        {"BLOCKED BY", OUTPUT_WRAP, "{words.blocked_by}"},
        {NULL}};
    static const struct listing_column powers[] = {{"USE", OUTPUT_RIGHT, "{words.pass}"},
                                                   {"BLOCK", OUTPUT_RIGHT, "{words.block}"},
                                                   {"EASIEST WAY", OUTPUT_WRAP, "{words.way}"},
                                                   {"POWERS", OUTPUT_WRAP, "{words.powers}"},
                                                   {NULL}};
    size_t most = is_whole ? SIZE_MAX : SHORT_ROWS;
    output_styled_words(output, OUTPUT_BOLD, 0, answer_text(plan, "summary"));
    print_texts(output, "Dangers", danger_texts(plan), OUTPUT_NOTICE, SIZE_MAX);
    print_texts(output, "Warnings", answer_at(plan, "warnings"), OUTPUT_NOTICE, most);
    print_texts(output, "What you could amend, as the templates club and association have",
                answer_at(plan, "advice"), OUTPUT_PLAIN, SIZE_MAX);
    size_t main_count = is_whole ? 0 : answer_u64(plan, "main_consequences");
    if (main_count == 0) {
        print_texts(output, "Changes", answer_at(plan, "changes"), OUTPUT_PLAIN, SIZE_MAX);
    }
    print_texts(output, "Consequences", answer_at(plan, "consequences"), OUTPUT_PLAIN,
                main_count > 0 ? main_count : most);
    print_table(output, "The fewest members who can pass or block a proposal",
                answer_at(plan, "tracks"), tracks, most);
    output_styled_words(
        output, OUTPUT_DIM, 0,
        "PASS: against all others. UNOPPOSED: if they stay away. LEAST: whatever they do. "
        "?: unknown, as with further calls, delegations or rival candidates.");
    print_texts(output, "How long it takes", answer_at(plan, "times"), OUTPUT_PLAIN, most);
    if (!is_whole) {
        output_print(output, OUTPUT_DIM,
                     "\n`plan --all` adds powers, detours and the steps of each track.\n");
        return;
    }
    print_texts(output, "What members can do alone", answer_at(plan, "alone"), OUTPUT_PLAIN, most);
    print_table(output, "The fewest members who can use a power", answer_at(plan, "powers"), powers,
                most);
    print_texts(output, "Detours", answer_at(plan, "detours"), OUTPUT_PLAIN, most);
    answer_foreach (flow, plan, "flows") {
        plan_print_track(output, answer_text(flow, "track"), answer_at(flow, "use"),
                         answer_at(flow, "steps"));
    }
}
