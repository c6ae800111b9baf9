/* See count_draw.h. */
#include <inttypes.h>
#include <string.h>

#include "common/base/memory.h"
#include "terminal/text.h"
#include "common/json/convert.h"
#include "client/report/result/result.h"
#include "client/report/sentence.h"
#include "voting/count_draw.h"

#define WIDTH       80u
#define WIDTH_LEAST 40u

size_t count_width(const struct output *output)
{
    return output->width == 0 ? WIDTH : output->width < WIDTH_LEAST ? WIDTH_LEAST : output->width;
}

void count_name(const struct output *output, const char *name)
{
    output_print(output, OUTPUT_DIM, "%*s%-*s", COUNT_INDENT, "", COUNT_NAME, name);
}

void count_texts(const struct output *output, const char *name, json_t *texts)
{
    size_t i;
    const json_t *text;
    if (texts == NULL) {
        count_name(output, name);
        output_words(output, COUNT_TEXT, "(out of memory)");
    }
    json_array_foreach(texts, i, text)
    {
        count_name(output, i == 0 ? name : "");
        output_words(output, COUNT_TEXT, json_string_value(text));
    }
    json_decref(texts);
}

enum output_style count_mark_style(const char *mark)
{
    return strcmp(mark, "won") == 0     ? OUTPUT_GOOD
           : strcmp(mark, "leads") == 0 ? OUTPUT_ACCENT
           : strcmp(mark, "tied") == 0  ? OUTPUT_NOTICE
                                        : OUTPUT_BAD;
}

const char *count_title(const json_t *tally, const char *id)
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
    size_t width = strlen(text);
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
static void print_turnout(const struct output *output, const json_t *tally)
{
    const json_t *roll = json_object_get(tally, "roll");
    const json_t *carried = json_object_get(tally, "carried");
    uint64_t by_delegates = convert_item_u64(json_object_get(carried, "scored"), 0) +
                            convert_item_u64(json_object_get(carried, "abstain"), 0);
    bool is_recount = convert_text(tally, "policy")[0] == '\0'; /* its heads are equal ballots */
    uint64_t abstained = convert_item_u64(json_object_get(tally, "abstain"), is_recount ? 1 : 0);
    uint64_t left_out = convert_u64(tally, "left_out");
    uint64_t heads = convert_u64(roll, "heads");
    uint64_t weight = convert_u64(roll, "weight");
    struct sentence text = {""};
    if (is_recount) {
        sentence_add_count(&text, weight, "ballot", "ballots");
    } else {
        sentence_add(&text, "%" PRIu64 " of %" PRIu64 " members", convert_u64(tally, "ballots"),
                     heads);
    }
    if (weight != heads && !is_recount) {
        sentence_add(&text, " (weight %" PRIu64 " in all)", weight);
    }
    if (by_delegates > 0) {
        sentence_add(&text, ", and %" PRIu64 " by delegates", by_delegates);
    }
    if (abstained > 0) {
        sentence_add(&text, "; %" PRIu64 " abstained", abstained);
    }
    if (left_out > 0) {
        sentence_add(&text, "; %" PRIu64 " left this question out", left_out);
    }
    count_name(output, "voted");
    output_words(output, COUNT_TEXT, text.text);
}

void count_wording(const struct output *output, const json_t *tally)
{
    const json_t *options = json_object_get(tally, "options");
    json_t *titles = json_array();
    for (size_t i = 0; i <= json_array_size(options); i++) {
        const char *id = i < json_array_size(options)
                             ? convert_text(json_array_get(options, i), "id")
                             : RESULT_NONE;
        const char *title = count_title(tally, id);
        if (title[0] != '\0') {
            (void)json_array_append_new(titles, json_sprintf("%s: %s", id, title));
        }
    }
    count_texts(output, "options", titles);
    const json_t *rationale = json_object_get(json_object_get(tally, "rule"), "rationale");
    json_t *sections = json_object_get(rationale, "sections");
    if (sections != NULL) {
        count_texts(output, "headings", json_incref(sections));
    }
}

void count_options(const struct output *output, const json_t *tally, bool final)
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
