/* Draws the votes of each option as a bar, with the line that an option must reach to pass:
 *
 *     apple   Apples from the valley  ██████████████│█████████  5  won
 *     banana  Bananas                 ███████████░░░│░░░░░░░░░  4
 *                                                   │ 5 of 8 needed
 */
#include <string.h>

#include "client/words/count.h"
#include "client/words/result.h"
#include "shell/terminal/text.h"
#include "client/answer/phrase.h"
#include "shared/counts/count_draw.h"

#define BAR_MIN   10u
#define BAR_MAX   40u
#define TITLE_MAX 40u
#define TITLE_MIN 8u
#define GAP       2u

struct bars {
    const struct output *output;
    struct answer tally;
    bool final;
    struct result_ids ids;
    uint64_t of, needed; /* votes for a full bar, and votes needed to pass (0: no threshold line) */
    /* Positions and widths of a line's parts, in terminal columns. */
    size_t title, title_width, bar, bar_width, number, mark;
};

/* Returns the votes of an option: "5", or "5 (2 by delegates)". */
static const char *number_of(const struct bars *bars, const char *id)
{
    struct scope *scope = bars->tally.scope;
    const char *votes = phrase_number(scope, result_votes(bars->tally, id));
    uint64_t carried = result_carried(bars->tally, id);
    return carried == 0 ? votes
                        : words_note(scope, votes,
                                     words_say(scope, "count.by_delegates", "votes",
                                               phrase_number(scope, carried)));
}

static size_t greater(size_t a, size_t b)
{
    return a > b ? a : b;
}

/* Divides the line between titles and bars. */
static void measure(struct bars *bars)
{
    size_t id = 0;
    size_t title = 0;
    size_t number = 0;
    size_t mark = 0;
    for (size_t i = 0; i < bars->ids.count; i++) {
        const char *option = bars->ids.ids[i];
        id = greater(id, strlen(option));
        title = greater(title, text_width(count_title(bars->tally, option)));
        number = greater(number, text_width(number_of(bars, option)));
        mark =
            greater(mark, text_width(words_mark(words_question(bars->tally, bars->final), option)));
    }
    size_t used = COUNT_INDENT + id + GAP + 1 + GAP + number + GAP + mark;
    size_t width = count_width(bars->output);
    size_t room = width > used + BAR_MIN ? width - used : BAR_MIN;
    title = title > TITLE_MAX ? TITLE_MAX : title;
    title = title > room / 2 ? room / 2 : title;
    bars->title_width = room < 2 * BAR_MIN && title < TITLE_MIN ? 0 : title;
    room -= bars->title_width == 0 ? 0 : bars->title_width + GAP;
    bars->bar_width = room > BAR_MAX ? BAR_MAX : greater(room, BAR_MIN);
    bars->title = COUNT_INDENT + id + GAP;
    bars->bar = bars->title + (bars->title_width == 0 ? 0 : bars->title_width + GAP);
    bars->number = bars->bar + bars->bar_width + (bars->needed > 0 ? 1 : 0) + GAP;
    bars->mark = bars->number + number + GAP;
}

/* Returns how many columns of a bar the votes fill. */
static size_t columns_of(const struct bars *bars, uint64_t votes)
{
    if (bars->of == 0 || votes == 0) {
        return 0;
    }
    unsigned __int128 scaled = (unsigned __int128)votes * bars->bar_width;
    size_t columns = (size_t)((scaled + bars->of / 2) / bars->of);
    columns = columns > bars->bar_width ? bars->bar_width : columns;
    return columns == 0 ? 1 : columns;
}

static void put_run(struct count_line *line, enum output_style style, const char *wide,
                    const char *plain, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        output_print(line->output, style, "%s", line->output->utf8 ? wide : plain);
    }
    line->column += count;
}

/* Prints an option's bar. The bar reaches the threshold line only if the option has the needed
 * votes. */
static void put_bar(const struct bars *bars, struct count_line *line, uint64_t votes,
                    enum output_style style)
{
    size_t needed = bars->needed == 0 ? bars->bar_width : columns_of(bars, bars->needed);
    size_t filled = columns_of(bars, votes);
    if (bars->needed > 0 && votes < bars->needed && filled >= needed) {
        filled = needed - 1;
    }
    size_t before = filled < needed ? filled : needed;
    put_run(line, style, "█", "#", before);
    put_run(line, OUTPUT_DIM, "░", ".", needed - before);
    put_run(line, OUTPUT_BOLD, "│", "|", bars->needed > 0 ? 1 : 0);
    put_run(line, style, "█", "#", filled - before);
    put_run(line, OUTPUT_DIM, "░", ".", bars->bar_width - needed - (filled - before));
}

static void print_option(const struct bars *bars, const char *id)
{
    struct count_line line = {.output = bars->output};
    const char *mark = words_mark(words_question(bars->tally, bars->final), id);
    enum output_style style = mark[0] == '\0' ? OUTPUT_PLAIN
                                              : count_mark_style(bars->tally, id, bars->final);
    count_put(&line, COUNT_INDENT, mark[0] == '\0' ? OUTPUT_PLAIN : OUTPUT_BOLD, id);
    count_put_cut(&line, bars->title, bars->title_width, count_title(bars->tally, id));
    output_print(bars->output, OUTPUT_PLAIN, "%*s", (int)(bars->bar - line.column), "");
    line.column = bars->bar;
    put_bar(bars, &line, result_votes(bars->tally, id), style);
    count_put(&line, bars->number, OUTPUT_PLAIN, number_of(bars, id));
    count_put(&line, bars->mark, style, mark);
    count_end(&line);
}

/* Prints the label of the threshold line below the bars: "5 of 9 needed". */
static void print_line(const struct bars *bars)
{
    struct count_line line = {.output = bars->output};
    struct scope *scope = bars->tally.scope;
    const char *text = words_say(
        scope, result_is(bars->tally, "score") ? "count.points_needed" : "count.votes_needed",
        "needed", phrase_number(scope, bars->needed), "of", phrase_number(scope, bars->of));
    size_t column = bars->bar + columns_of(bars, bars->needed);
    bool fits = column + 2 + text_width(text) <= count_width(bars->output);
    if (!fits) {
        count_put_right(&line, column - 1, OUTPUT_PLAIN, text);
    }
    count_put(&line, column, OUTPUT_BOLD, bars->output->utf8 ? "│" : "|");
    if (fits) {
        count_put(&line, column + 2, OUTPUT_PLAIN, text);
    }
    count_end(&line);
}

void count_bars(const struct output *output, struct answer tally, bool final)
{
    /* For an open stv poll the bars show first preferences, without a threshold. */
    bool has_line = !result_is(tally, "stv");
    struct bars bars = {.output = output, .tally = tally, .final = final};
    bars.of = has_line ? answer_u64(tally, "result.of") : answer_u64(tally, "scored.1");
    bars.needed = has_line && bars.of > 0 ? result_needed(tally) : 0;
    result_order(tally, &bars.ids);
    if (result_none(tally) > 0 && bars.ids.count < RESULT_IDS_MAX) {
        bars.ids.ids[bars.ids.count++] = RESULT_NONE;
    }
    measure(&bars);
    for (size_t i = 0; i < bars.ids.count; i++) {
        print_option(&bars, bars.ids.ids[i]);
    }
    if (bars.needed > 0) {
        print_line(&bars);
    }
}
