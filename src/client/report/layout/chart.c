/* Draws the charts of a report as SVG. Coordinates are CSS pixels of a chart 360 wide, so that its
 * text stays readable on a phone. See html.h. */
#include <inttypes.h>

#include "client/report/layout/escape.h"
#include "client/report/layout/html.h"
#include "client/answer/phrase.h"
#include "client/report/label.h"
#include "client/words/outcome.h"
#include "common/base/numbers.h"

#define WIDTH 360u

/* Returns have/of of `length`, rounded, and at least 1 if `have` is not 0. */
static uint64_t scale(uint64_t have, uint64_t of, uint64_t length)
{
    if (of == 0) {
        return 0;
    }
    uint64_t scaled = (uint64_t)(((unsigned __int128)have * length + of / 2) / of);
    return scaled == 0 && have > 0 ? 1 : scaled;
}

/* Begins a figure. The ids of its title and description begin with `id`. */
static void begin(struct layout *layout, const char *id, const char *title, unsigned height)
{
    layout_format(layout, "<figure>\n<figcaption>%s</figcaption>\n", title);
    layout_format(layout,
                  "<svg viewBox=\"0 0 %u %u\" role=\"img\" aria-labelledby=\"%s-title %s-text\">\n"
                  "<title id=\"%s-title\">%s</title>\n",
                  WIDTH, height, id, id, id, title);
}

static void put_text(struct layout *layout, unsigned x, unsigned y, const char *class,
                     const char *text)
{
    layout_format(layout, "<text x=\"%u\" y=\"%u\" class=\"%s\">", x, y, class);
    escape_html(layout->out, text);
    layout_put(layout, "</text>\n");
}

static void put_bar(struct layout *layout, uint64_t x, uint64_t y, uint64_t width, uint64_t height,
                    const char *class)
{
    layout_format(layout,
                  "<rect x=\"%" PRIu64 "\" y=\"%" PRIu64 "\" width=\"%" PRIu64
                  "\" height=\"%" PRIu64 "\" class=\"%s\"/>\n",
                  x, y, width, height, class);
}

/* --- Decisions by outcome --- */

#define OUTCOME_ROW   30u
#define OUTCOME_LABEL 132u
#define OUTCOME_BAR   180u

void chart_outcomes(struct layout *layout)
{
    static const char *const outcomes[] = {"passed",      "failed",          "rejected_by_veto",
                                           "to_revision", "experts_missing", "no_quorum",
                                           "tied",        "cancelled"};
    uint64_t counts[COUNT_OF(outcomes)] = {0};
    uint64_t most = 0;
    unsigned rows = 0;
    struct builder text = builder_begin(layout->scope);
    long_list_foreach (decision, layout->report, "decided") {
        /* Imported decisions were made before this period, and straw polls decide nothing. */
        if (answer_has(decision, "imported") || answer_has(decision, "straw")) {
            continue;
        }
        for (size_t j = 0; j < COUNT_OF(outcomes); j++) {
            counts[j] += answer_is(decision, "outcome", outcomes[j]);
            rows += counts[j] == 1 && answer_is(decision, "outcome", outcomes[j]);
            most = counts[j] > most ? counts[j] : most;
        }
    }
    if (most == 0) {
        return;
    }
    begin(layout, "outcomes", "Decisions by outcome", rows * OUTCOME_ROW);
    for (size_t j = 0; j < COUNT_OF(outcomes); j++) {
        if (counts[j] > 0) {
            builder_format(&text, "%s%s: %" PRIu64, text.size == 0 ? "" : ", ",
                           words_outcome(layout->scope, outcomes[j]), counts[j]);
        }
    }
    layout_format(layout, "<desc id=\"outcomes-text\">%s</desc>\n", text.text);
    unsigned y = 0;
    for (size_t j = 0; j < COUNT_OF(outcomes); j++) {
        if (counts[j] > 0) {
            uint64_t width = scale(counts[j], most, OUTCOME_BAR);
            put_text(layout, 0, y + 20, "", words_outcome(layout->scope, outcomes[j]));
            put_bar(layout, OUTCOME_LABEL, y + 6, width, OUTCOME_ROW - 12,
                    j == 0 ? "now" : "hollow");
            put_text(layout, OUTCOME_LABEL + (unsigned)width + 8, y + 20, "strong",
                     phrase_number(layout->scope, counts[j]));
            y += OUTCOME_ROW;
        }
    }
    layout_put(layout, "</svg>\n</figure>\n");
}

/* --- Turnout of the decisions --- */

#define PLOT_LEFT   48u
#define PLOT_TOP    8u
#define PLOT_HEIGHT 120u
#define DOTS_LARGE  60u /* with more decisions than this, the dots are smaller */
#define PLOT_WIDTH  (WIDTH - PLOT_LEFT - 8u)

/* Returns the y coordinate of a share in percent. */
static unsigned share_y(uint64_t percent)
{
    return PLOT_TOP + PLOT_HEIGHT - (unsigned)scale(percent, 100, PLOT_HEIGHT);
}

static void put_level(struct layout *layout, uint64_t percent, const char *class)
{
    layout_format(layout, "<line x1=\"%u\" x2=\"%u\" y1=\"%u\" y2=\"%u\" class=\"%s\"/>\n",
                  PLOT_LEFT, WIDTH, share_y(percent), share_y(percent), class);
}

/* Returns the measure `turnout`, or a missing answer. */
static struct answer find_turnout(const struct layout *layout)
{
    answer_foreach (measure, layout->report, "measures") {
        if (answer_is(measure, "name", "turnout")) {
            return measure;
        }
    }
    return answer_borrow(layout->scope, NULL);
}

static void put_dates(struct layout *layout, unsigned left, unsigned y)
{
    struct answer period = answer_at(layout->report, "period");
    uint64_t until_ms = answer_u64(period, "until");
    put_text(layout, left, y, "dim", layout_day(layout, period, "since"));
    put_text(layout, WIDTH, y, "dim end",
             label_day(layout->scope, layout->zone, until_ms == 0 ? 0 : until_ms - 1));
}

/* Draws a dot for a decision that passed, and a ring for any other. The ring is larger, so that
 * both are visible at the same place. */
static void put_decision(struct layout *layout, struct answer decision, unsigned radius)
{
    bool passed = answer_is(decision, "outcome", "passed");
    struct answer period = answer_at(layout->report, "period");
    uint64_t since_ms = answer_u64(period, "since");
    uint64_t length_ms = answer_u64(period, "until") - since_ms;
    uint64_t closed_ms = answer_u64(decision, "closed");
    uint64_t of = answer_u64(decision, "of");
    uint64_t after_ms = closed_ms > since_ms ? closed_ms - since_ms : 0;
    uint64_t x = PLOT_LEFT + 4 +
                 scale(after_ms < length_ms ? after_ms : length_ms, length_ms, PLOT_WIDTH);
    uint64_t percent = of == 0 ? 0 : answer_u64(decision, "voted") * 100u / of;
    layout_format(layout, "<circle cx=\"%" PRIu64 "\" cy=\"%u\" r=\"%u\" class=\"%s\"/>\n", x,
                  share_y(percent > 100 ? 100 : percent), passed ? radius : radius + 1,
                  passed ? "now" : "hollow");
}

void chart_turnout(struct layout *layout)
{
    struct answer decided = answer_at(layout->report, "decided");
    struct answer turnout = find_turnout(layout);
    size_t count = 0;
    long_list_foreach (decision, decided, "") {
        count += !answer_has(decision, "imported");
    }
    if (count == 0) {
        return;
    }
    begin(layout, "turnout", "Turnout of each decision", PLOT_TOP + PLOT_HEIGHT + 24);
    layout_format(
        layout, "<desc id=\"turnout-text\">%s</desc>\n",
        answer_format(turnout, "[Average: {now} %. ][In the period before: {before} %.]"));
    for (unsigned percent = 0; percent <= 100; percent += 50) {
        put_level(layout, percent, "grid");
        put_text(layout, PLOT_LEFT - 6, share_y(percent) + 4, "dim end",
                 phrase_share(layout->scope, percent, 100));
    }
    long_list_foreach (decision, decided, "") {
        if (!answer_has(decision, "imported")) {
            put_decision(layout, decision, count > DOTS_LARGE ? 2 : 4);
        }
    }
    if (answer_has(turnout, "before")) {
        put_level(layout, answer_u64(turnout, "before"), "level-before");
    }
    if (answer_has(turnout, "now")) {
        put_level(layout, answer_u64(turnout, "now"), "level-now");
    }
    put_dates(layout, PLOT_LEFT, PLOT_TOP + PLOT_HEIGHT + 20);
    layout_put(layout, "</svg>\n<p class=\"note\">Dot: passed. Ring: not passed. Line: average");
    layout_put(layout, !answer_has(turnout, "before")
                           ? ".</p>\n</figure>\n"
                           : "; dashed: in the period before.</p>\n</figure>\n");
}

/* --- Activity over the period --- */

#define STRIP_HEIGHT 24u
#define STRIP_ROW    48u

/* Draws the bars of one kind of activity, on a scale of its own. */
static void put_strip(struct layout *layout, const char *key, const char *name, unsigned y)
{
    struct answer activity = answer_at(layout->report, "activity");
    size_t parts = answer_count(activity, "");
    uint64_t most = 0;
    uint64_t total = 0;
    answer_foreach (part, activity, "") {
        uint64_t count = answer_u64(part, key);
        most = count > most ? count : most;
        total += count;
    }
    put_text(layout, 0, y + 10, "", name);
    put_text(layout, WIDTH, y + 10, "strong end", phrase_number(layout->scope, total));
    answer_foreach (part, activity, "") {
        uint64_t height = scale(answer_u64(part, key), most, STRIP_HEIGHT);
        uint64_t left = part_index * WIDTH / parts;
        uint64_t right = (part_index + 1) * WIDTH / parts;
        put_bar(layout, left, y + 15 + STRIP_HEIGHT - height,
                right - left > 3 ? right - left - 2 : 1, height, "now");
    }
    layout_format(layout, "<line x1=\"0\" x2=\"%u\" y1=\"%u\" y2=\"%u\" class=\"grid\"/>\n", WIDTH,
                  y + 15 + STRIP_HEIGHT, y + 15 + STRIP_HEIGHT);
}

void chart_activity(struct layout *layout)
{
    static const char *const kinds[][2] = {{"ballots", "Ballots"},
                                           {"comments", "Comments"},
                                           {"proposals", "New proposals"},
                                           {"decisions", "Decisions"}};
    struct answer activity = answer_at(layout->report, "activity");
    uint64_t total = 0;
    answer_foreach (part, activity, "") {
        for (size_t j = 0; j < COUNT_OF(kinds); j++) {
            total += answer_u64(part, kinds[j][0]);
        }
    }
    if (total == 0) {
        return;
    }
    begin(layout, "activity", "Activity over the period", COUNT_OF(kinds) * STRIP_ROW + 16);
    layout_put(layout,
               "<desc id=\"activity-text\">The table \"Activity\" has the numbers.</desc>\n");
    for (size_t j = 0; j < COUNT_OF(kinds); j++) {
        put_strip(layout, kinds[j][0], kinds[j][1], (unsigned)j * STRIP_ROW);
    }
    put_dates(layout, 0, COUNT_OF(kinds) * STRIP_ROW + 12);
    layout_put(layout, "</svg>\n</figure>\n");
}

/* --- Measures --- */

void chart_measure(struct layout *layout, struct answer measure)
{
    if (!answer_has(measure, "now") || !answer_has(measure, "before")) {
        return;
    }
    uint64_t values[] = {answer_u64(measure, "now"), answer_u64(measure, "before")};
    uint64_t most = values[0] > values[1] ? values[0] : values[1];
    layout_put(layout, "<svg viewBox=\"0 0 160 14\" role=\"img\"><title>Before: ");
    escape_html(layout->out, label_measure(measure, "before"));
    layout_put(layout, "</title>\n");
    put_bar(layout, 0, 0, scale(values[0], most, 160), 6, "now");
    put_bar(layout, 0, 8, scale(values[1], most, 160), 6, "before");
    layout_put(layout, "</svg>");
}
