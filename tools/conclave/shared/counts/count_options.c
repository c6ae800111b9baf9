/* Prints the count of a question with several options. See count_draw.h. */
#include <inttypes.h>
#include <string.h>

#include "client/words/hidden.h"
#include "client/words/count.h"
#include "client/words/words.h"
#include "common/base/memory.h"
#include "shell/terminal/text.h"
#include "shared/counts/count_draw.h"

#define WIDTH     80u
#define WIDTH_MIN 40u

size_t count_width(const struct output *output)
{
    return output->width == 0 ? WIDTH : output->width < WIDTH_MIN ? WIDTH_MIN : output->width;
}

void count_name(const struct output *output, const char *name)
{
    output_print(output, OUTPUT_DIM, "%*s%-*s", COUNT_INDENT, "", COUNT_NAME, name);
}

void count_texts(const struct output *output, const char *name, struct answer texts)
{
    answer_foreach (text, texts, "") {
        count_name(output, text_index == 0 ? name : "");
        output_words(output, COUNT_TEXT, answer_text(text, ""));
    }
}

enum output_style count_mark_style(struct answer tally, const char *id, bool final)
{
    if (answer_contains(result_open_tie(tally), "options", id) ||
        answer_contains(tally, "election.skipped", id)) {
        return OUTPUT_NOTICE;
    }
    return !final                                          ? OUTPUT_ACCENT
           : answer_is(tally, "verdict.outcome", "passed") ? OUTPUT_GOOD
                                                           : OUTPUT_BAD;
}

const char *count_title(struct answer tally, const char *id)
{
    const char *title = result_title(tally, id);
    return strcmp(title, id) == 0 ? "" : title;
}

/* Prints `size` bytes of a safe text, and `more` after them. */
static void put_safe(struct count_line *line, size_t column, enum output_style style,
                     const char *safe, size_t size, const char *more)
{
    size_t spaces = column > line->column ? column - line->column : 0;
    output_print(line->output, OUTPUT_PLAIN, "%*s", (int)spaces, "");
    output_print(line->output, style, "%.*s%s", (int)size, safe, more);
    line->column += spaces + text_width_of(safe, size) + text_width(more);
}

void count_put(struct count_line *line, size_t column, enum output_style style, const char *text)
{
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    if (safe != NULL && safe[0] != '\0') {
        put_safe(line, column, style, safe, strlen(safe), "");
    }
    memory_free(safe);
}

void count_put_right(struct count_line *line, size_t end, enum output_style style, const char *text)
{
    size_t width = text_width(text);
    count_put(line, end > width ? end - width : 0, style, text);
}

void count_put_cut(struct count_line *line, size_t column, size_t width, const char *text)
{
    char *safe = text_safe_copy(slice_of_text(text), TEXT_ONE_LINE);
    if (safe != NULL && safe[0] != '\0' && width > 0) {
        bool fits = text_width(safe) <= width;
        put_safe(line, column, OUTPUT_PLAIN, safe, text_fitting(safe, fits ? width : width - 1),
                 fits                 ? ""
                 : line->output->utf8 ? "…"
                                      : ".");
    }
    memory_free(safe);
}

void count_end(struct count_line *line)
{
    output_print(line->output, OUTPUT_PLAIN, "\n");
    line->column = 0;
}

/* Prints how many members voted, and how. */
static void print_turnout(const struct output *output, struct answer tally)
{
    uint64_t by_delegates = answer_u64(tally, "carried.scored.0") +
                            answer_u64(tally, "carried.abstain.0");
    /* A recount has no policy. In a recount, one voter stands for each set of equal ballots, so the
     * weight is the number of ballots. */
    bool is_recount = answer_is(tally, "policy", "");
    uint64_t abstained = answer_u64(tally, is_recount ? "abstain.1" : "abstain.0");
    uint64_t weight = answer_u64(tally, "roll.weight");
    struct scope *scope = tally.scope;
    const char *text = is_recount ? words_count(scope, "count.ballots", weight)
                                  : words_say(scope, "count.members", "have",
                                              answer_format(tally, "{ballots|0}"), "of",
                                              answer_text(tally, "roll.heads"));
    if (weight != answer_u64(tally, "roll.heads") && !is_recount) {
        text = words_say(scope, "count.weight_in_all", "text", text, "weight",
                         answer_text(tally, "roll.weight"));
    }
    if (by_delegates > 0) {
        text = words_say(scope, "count.and", "text", text, "more",
                         words_say(scope, "count.by_delegates", "votes",
                                   scope_format(scope, "%" PRIu64, by_delegates)));
    }
    struct answer parts = words_list(scope);
    words_add(parts, text);
    if (abstained > 0) {
        words_add(parts, words_say(scope, "count.votes.abstain", "number",
                                   scope_format(scope, "%" PRIu64, abstained)));
    }
    if (answer_u64(tally, "left_out") > 0) {
        words_add(parts,
                  words_say(scope, "count.left_out", "number", answer_text(tally, "left_out")));
    }
    count_name(output, "voted");
    output_words(output, COUNT_TEXT, words_list_join(parts, "; "));
}

static void add_title(struct answer titles, struct answer tally, const char *id)
{
    const char *title = count_title(tally, id);
    if (title[0] != '\0') {
        (void)json_array_append_new(titles.json, json_sprintf("%s: %s", id, title));
    } else if (words_uncounted(tally)[0] != '\0' && strcmp(id, RESULT_NONE) != 0) {
        words_add(titles, id); /* no count names it */
    }
}

void count_wording(const struct output *output, struct answer tally)
{
    struct answer titles = answer_own(tally.scope, json_array());
    answer_foreach (option, tally, "options") {
        add_title(titles, tally, answer_text(option, "id"));
    }
    add_title(titles, tally, RESULT_NONE);
    count_texts(output, "options", titles);
    answer_foreach (option, tally, "options") {
        const char *note =
            scope_join(tally.scope, "; ", answer_format(option, "[candidate {member}]"),
                       answer_format(option, "[withdrawn {withdrawn.time:time} by {withdrawn.by}]"),
                       answer_text(option, "withdrawn.reason"), answer_text(option, "description"));
        if (note[0] != '\0') {
            count_name(output, "");
            output_words(output, COUNT_TEXT,
                         scope_join(tally.scope, ": ", answer_text(option, "id"), note));
        }
    }
    count_texts(output, "headings", answer_at(tally, "rule.rationale.sections"));
}

void count_options(const struct output *output, struct answer tally, bool final)
{
    ASSERT(output != NULL && result_has_options(tally));
    print_turnout(output, tally);
    if (result_is(tally, "ranked")) {
        count_pairs(output, tally, final);
    } else if (result_is(tally, "stv") && final) {
        count_stages(output, tally);
    } else {
        count_bars(output, tally, final);
    }
}
