/* See drawing.h. The figure has a row for each step, and one for each of its exits:
 *
 *         [lazy] Passes after 3 days unless holders of pmc object.
 *     +----- if the review approved it, it goes to the step “enact”
 *     | +--- if reviewers objected, it goes to the step “vote”
 *     | +>[vote] ...
 *     |    v
 *     +-->[enact] It is enacted at once.
 *
 * Each target of an exit has a lane: a vertical line that joins the row of the target with the rows
 * of all exits that lead there. */
#include "client/constitution/drawing.h"

#include <conclave/limits.h>
#include <string.h>

#include "client/words/words.h"

#define LANES_MAX        (LIMIT_STEPS + 1)
#define TEXT_COLUMNS_MIN 24u

struct lane {
    const char *step;
    size_t first, last; /* rows */
};

struct drawing {
    struct answer lines;
    size_t columns;
    struct lane lanes[LANES_MAX];
    size_t lane_count;
    size_t row;
};

static size_t find_lane(const struct drawing *drawing, const char *step)
{
    size_t lane = 0;
    while (lane < drawing->lane_count && strcmp(drawing->lanes[lane].step, step) != 0) {
        lane++;
    }
    return lane;
}

/* Returns the target of an exit, or "" if the arrow below its step already leads there. */
static const char *jump_of(struct answer flow, size_t index, struct answer exit)
{
    bool is_next = answer_has(answer_item(flow, index), "goes_on") &&
                   answer_is(answer_item(flow, index + 1), "name", answer_text(exit, "to"));
    return is_next ? "" : answer_text(exit, "to");
}

/* Adds the lane of the step `name`, if any exit jumps there. */
static void add_lane(struct drawing *drawing, struct answer flow, const char *name)
{
    struct lane lane = {.step = name, .first = SIZE_MAX};
    size_t row = 0;
    answer_foreach (step, flow, "") {
        for (size_t i = 0; i <= answer_count(step, "exits"); i++, row++) {
            const char *to =
                i == 0 ? answer_text(step, "name")
                       : jump_of(flow, step_index, answer_item(answer_at(step, "exits"), i - 1));
            if (strcmp(to, name) == 0) {
                lane.first = lane.first < row ? lane.first : row;
                lane.last = row;
            }
        }
    }
    if (lane.first < lane.last && drawing->lane_count < LANES_MAX) {
        size_t place = drawing->lane_count++;
        /* Longer lanes lie further out, so that fewer lines cross. */
        for (; place > 0 && drawing->lanes[place - 1].last - drawing->lanes[place - 1].first <
                                lane.last - lane.first;
             place--) {
            drawing->lanes[place] = drawing->lanes[place - 1];
        }
        drawing->lanes[place] = lane;
    }
}

/* Returns the left margin of the current row, with a horizontal line that begins at the lane
 * `joined`. If `is_below`, returns the margin of the row's continuation lines instead. */
static const char *gutter(const struct drawing *drawing, size_t joined, bool is_below)
{
    struct builder text = builder_begin(drawing->lines.scope);
    for (size_t i = 0; i < drawing->lane_count; i++) {
        const struct lane *lane = &drawing->lanes[i];
        bool passes = lane->first <= drawing->row && drawing->row < lane->last;
        if (is_below || i < joined) {
            builder_add(&text, passes ? "| " : "  ");
        } else {
            builder_add(&text, i == joined ? "+-" : passes ? "|-" : "--");
        }
    }
    return text.text;
}

static size_t count_characters(const char *text, size_t size)
{
    size_t count = 0;
    for (size_t i = 0; i < size; i++) {
        count += ((unsigned char)text[i] & 0xc0) != 0x80;
    }
    return count;
}

/* Adds a text after `prefix`, and continues it on further lines after `indent`. */
static void add_wrapped(struct drawing *drawing, const char *prefix, const char *indent,
                        const char *text)
{
    while (*text != '\0') {
        size_t used = strlen(prefix);
        size_t room = drawing->columns > used + TEXT_COLUMNS_MIN ? drawing->columns - used
                                                                 : TEXT_COLUMNS_MIN;
        size_t size = strcspn(text, " ");
        while (text[size] == ' ') {
            size_t longer = size + 1 + strcspn(text + size + 1, " ");
            if (count_characters(text, longer) > room) {
                break;
            }
            size = longer;
        }
        words_add(drawing->lines,
                  scope_format(drawing->lines.scope, "%s%.*s", prefix, (int)size, text));
        text += size + (text[size] == ' ');
        prefix = indent;
    }
}

static void draw_step(struct drawing *drawing, struct answer flow, size_t index)
{
    struct scope *scope = flow.scope;
    struct answer step = answer_item(flow, index);
    const char *name = answer_text(step, "name");
    const char *stem = answer_has(step, "goes_on") ? "  |" : "   ";
    size_t lane = find_lane(drawing, name);
    add_wrapped(drawing,
                scope_format(scope, "%s%c", gutter(drawing, lane, false),
                             lane < drawing->lane_count ? '>' : ' '),
                scope_format(scope, "%s%s  ", gutter(drawing, 0, true), stem),
                scope_join(scope, " ", scope_format(scope, "[%s]", name), answer_text(step, "text"),
                           answer_text(step, "terms")));
    answer_foreach (exit, step, "exits") {
        drawing->row++;
        lane = find_lane(drawing, jump_of(flow, index, exit));
        const char *branch = lane == drawing->lane_count   ? scope_format(scope, "%s  -", stem)
                             : answer_has(step, "goes_on") ? "--|---"
                                                           : "------";
        add_wrapped(drawing, scope_format(scope, "%s%s ", gutter(drawing, lane, false), branch),
                    scope_format(scope, "%s%s    ", gutter(drawing, 0, true), stem),
                    answer_text(exit, "text"));
    }
    if (answer_has(step, "goes_on")) {
        words_add(drawing->lines, scope_format(scope, "%s  v", gutter(drawing, 0, true)));
    }
    drawing->row++;
}

struct answer drawing_lines(struct answer flow, size_t columns)
{
    struct drawing drawing = {.lines = words_list(flow.scope), .columns = columns};
    answer_foreach (step, flow, "") {
        add_lane(&drawing, flow, answer_text(step, "name"));
    }
    for (size_t i = 0; i < answer_count(flow, ""); i++) {
        draw_step(&drawing, flow, i);
    }
    return drawing.lines;
}
