/* Draws the charts of a report as SVG. Coordinates are CSS pixels of a chart 360 wide, so that its
 * text stays readable on a phone. See html.h. */
#include <inttypes.h>
#include <string.h>

#include "common/json/convert.h"
#include "client/report/escape.h"
#include "client/report/html.h"
#include "client/report/phrase.h"

#define WIDTH 360u

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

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
#define OUTCOME_LABEL 116u
#define OUTCOME_BAR   196u

void chart_outcomes(struct layout *layout)
{
    static const char *const outcomes[] = {"passed",      "failed",          "rejected_by_veto",
                                           "to_revision", "experts_missing", "no_quorum",
                                           "tied",        "cancelled"};
    uint64_t counts[COUNT(outcomes)] = {0};
    uint64_t most = 0;
    unsigned rows = 0;
    struct layout_line text = {.text = ""};
    size_t i;
    const json_t *decision;
    json_array_foreach(json_object_get(layout->report, "decided"), i, decision)
    {
        if (convert_bool(decision, "imported")) { /* not decided in this period */
            continue;
        }
        for (size_t j = 0; j < COUNT(outcomes); j++) {
            counts[j] += strcmp(convert_text(decision, "outcome"), outcomes[j]) == 0;
            rows += counts[j] == 1 && strcmp(convert_text(decision, "outcome"), outcomes[j]) == 0;
            most = counts[j] > most ? counts[j] : most;
        }
    }
    if (most == 0) {
        return;
    }
    begin(layout, "outcomes", "Decisions by outcome", rows * OUTCOME_ROW);
    for (size_t j = 0; j < COUNT(outcomes); j++) {
        if (counts[j] > 0) {
            layout_line_add(&text, "%s: %" PRIu64, phrase_state(outcomes[j]), counts[j]);
        }
    }
    layout_format(layout, "<desc id=\"outcomes-text\">%s</desc>\n", text.text);
    unsigned y = 0;
    for (size_t j = 0; j < COUNT(outcomes); j++) {
        char number[PHRASE_BYTES];
        if (counts[j] > 0) {
            uint64_t width = scale(counts[j], most, OUTCOME_BAR);
            phrase_number(counts[j], number);
            put_text(layout, 0, y + 20, "", phrase_state(outcomes[j]));
            put_bar(layout, OUTCOME_LABEL, y + 6, width, OUTCOME_ROW - 12,
                    j == 0 ? "now" : "hollow");
            put_text(layout, OUTCOME_LABEL + (unsigned)width + 8, y + 20, "strong", number);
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

/* Returns the field `key` of the measure `turnout`, or NULL if it is not a number. */
static const json_t *turnout_of(const struct layout *layout, const char *key)
{
    size_t i;
    const json_t *measure;
    json_array_foreach(json_object_get(layout->report, "measures"), i, measure)
    {
        const json_t *value = json_object_get(measure, key);
        if (strcmp(convert_text(measure, "name"), "turnout") == 0 && json_is_integer(value)) {
            return value;
        }
    }
    return NULL;
}

static void put_dates(struct layout *layout, unsigned left, unsigned y)
{
    const json_t *period = json_object_get(layout->report, "period");
    uint64_t until_ms = convert_u64(period, "until");
    char day[PHRASE_BYTES];
    phrase_day(layout->zone, convert_u64(period, "since"), day);
    put_text(layout, left, y, "dim", day);
    phrase_day(layout->zone, until_ms == 0 ? 0 : until_ms - 1, day);
    put_text(layout, WIDTH, y, "dim end", day);
}

/* Draws a dot for a decision that passed, and a ring for any other. The ring is larger, so that
 * both are visible at the same place. */
static void put_decision(struct layout *layout, const json_t *decision, unsigned radius)
{
    bool passed = strcmp(convert_text(decision, "outcome"), "passed") == 0;
    const json_t *period = json_object_get(layout->report, "period");
    uint64_t since_ms = convert_u64(period, "since");
    uint64_t length_ms = convert_u64(period, "until") - since_ms;
    uint64_t closed_ms = convert_u64(decision, "closed");
    uint64_t of = convert_u64(decision, "of");
    uint64_t after_ms = closed_ms > since_ms ? closed_ms - since_ms : 0;
    uint64_t x = PLOT_LEFT + 4 +
                 scale(after_ms < length_ms ? after_ms : length_ms, length_ms, PLOT_WIDTH);
    uint64_t percent = of == 0 ? 0 : convert_u64(decision, "voted") * 100u / of;
    layout_format(layout, "<circle cx=\"%" PRIu64 "\" cy=\"%u\" r=\"%u\" class=\"%s\"/>\n", x,
                  share_y(percent > 100 ? 100 : percent), passed ? radius : radius + 1,
                  passed ? "now" : "hollow");
}

void chart_turnout(struct layout *layout)
{
    const json_t *decided = json_object_get(layout->report, "decided");
    const json_t *now = turnout_of(layout, "now");
    const json_t *before = turnout_of(layout, "before");
    size_t i;
    size_t count = 0;
    const json_t *decision;
    json_array_foreach(decided, i, decision)
    {
        count += !convert_bool(decision, "imported");
    }
    if (count == 0) {
        return;
    }
    begin(layout, "turnout", "Turnout of each decision", PLOT_TOP + PLOT_HEIGHT + 24);
    layout_put(layout, "<desc id=\"turnout-text\">");
    if (now != NULL) {
        layout_format(layout, "Average: %" JSON_INTEGER_FORMAT " %%. ", json_integer_value(now));
    }
    if (before != NULL) {
        layout_format(layout, "In the period before: %" JSON_INTEGER_FORMAT " %%.",
                      json_integer_value(before));
    }
    layout_put(layout, "</desc>\n");
    for (unsigned percent = 0; percent <= 100; percent += 50) {
        char label[PHRASE_BYTES];
        phrase_share(percent, 100, label);
        put_level(layout, percent, "grid");
        put_text(layout, PLOT_LEFT - 6, share_y(percent) + 4, "dim end", label);
    }
    json_array_foreach(decided, i, decision)
    {
        if (!convert_bool(decision, "imported")) {
            put_decision(layout, decision, count > DOTS_LARGE ? 2 : 4);
        }
    }
    if (before != NULL) {
        put_level(layout, (uint64_t)json_integer_value(before), "level-before");
    }
    if (now != NULL) {
        put_level(layout, (uint64_t)json_integer_value(now), "level-now");
    }
    put_dates(layout, PLOT_LEFT, PLOT_TOP + PLOT_HEIGHT + 20);
    layout_put(layout, "</svg>\n<p class=\"note\">Dot: passed. Ring: not passed. Line: average");
    layout_put(layout, before == NULL ? ".</p>\n</figure>\n"
                                      : "; dashed: in the period before.</p>\n</figure>\n");
}

/* --- Activity over the period --- */

#define STRIP_HEIGHT 24u
#define STRIP_ROW    48u

/* Draws the bars of one kind of activity, on a scale of its own. */
static void put_strip(struct layout *layout, const char *key, const char *name, unsigned y)
{
    const json_t *activity = json_object_get(layout->report, "activity");
    size_t parts = json_array_size(activity);
    uint64_t most = 0;
    uint64_t total = 0;
    char number[PHRASE_BYTES];
    size_t i;
    const json_t *part;
    json_array_foreach(activity, i, part)
    {
        uint64_t count = convert_u64(part, key);
        most = count > most ? count : most;
        total += count;
    }
    phrase_number(total, number);
    put_text(layout, 0, y + 10, "", name);
    put_text(layout, WIDTH, y + 10, "strong end", number);
    json_array_foreach(activity, i, part)
    {
        uint64_t height = scale(convert_u64(part, key), most, STRIP_HEIGHT);
        uint64_t left = i * WIDTH / parts;
        uint64_t right = (i + 1) * WIDTH / parts;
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
    const json_t *activity = json_object_get(layout->report, "activity");
    uint64_t total = 0;
    size_t i;
    const json_t *part;
    json_array_foreach(activity, i, part)
    {
        for (size_t j = 0; j < COUNT(kinds); j++) {
            total += convert_u64(part, kinds[j][0]);
        }
    }
    if (total == 0) {
        return;
    }
    begin(layout, "activity", "Activity over the period", COUNT(kinds) * STRIP_ROW + 16);
    layout_put(layout,
               "<desc id=\"activity-text\">The table \"Activity\" has the numbers.</desc>\n");
    for (size_t j = 0; j < COUNT(kinds); j++) {
        put_strip(layout, kinds[j][0], kinds[j][1], (unsigned)j * STRIP_ROW);
    }
    put_dates(layout, 0, COUNT(kinds) * STRIP_ROW + 12);
    layout_put(layout, "</svg>\n</figure>\n");
}

/* --- Measures --- */

void chart_measure(struct layout *layout, const json_t *measure)
{
    const json_t *now = json_object_get(measure, "now");
    const json_t *before = json_object_get(measure, "before");
    if (!json_is_integer(now) || !json_is_integer(before)) {
        return;
    }
    uint64_t values[] = {convert_u64(measure, "now"), convert_u64(measure, "before")};
    uint64_t most = values[0] > values[1] ? values[0] : values[1];
    char text[PHRASE_BYTES];
    phrase_measure(before, convert_text(measure, "unit"), text);
    layout_put(layout, "<svg viewBox=\"0 0 160 14\" role=\"img\"><title>Before: ");
    escape_html(layout->out, text);
    layout_put(layout, "</title>\n");
    put_bar(layout, 0, 0, scale(values[0], most, 160), 6, "now");
    put_bar(layout, 0, 8, scale(values[1], most, 160), 6, "before");
    layout_put(layout, "</svg>");
}
