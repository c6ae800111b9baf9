/* Expectation 5: no proposal passes with fewer members than the plan says.
 *
 * In a drill, the best placed members try to pass a proposal with one fewer than a figure of the
 * real planner. The others do what that figure presumes. Some drills have the full number instead,
 * to show that these players can win. A drill is void if members or groups change meanwhile. */
#include <ctype.h>

#include "life/checks.h"
#include "life/fate.h"
#include "life/players.h"
#include "life/ways.h"

static const struct figure {
    const char *key;
    enum finding finding;
} figures[] = {
    {"pass", FEWER_THAN_PASS}, {"unopposed", FEWER_THAN_UNOPPOSED}, {"least", FEWER_THAN_LEAST}};

/* Returns 0 if the plan prints no figure, or calls it an upper bound. */
static unsigned stated_figure(struct answer plan, struct way way, const char *key)
{
    answer_foreach (row, plan, "tracks") {
        if (answer_is(row, "track", way.track) &&
            isdigit((unsigned char)answer_text(answer_at(row, "words"), key)[0]) &&
            (way.category == NULL || answer_contains(row, "categories", way.category))) {
            return (unsigned)answer_u64(row, key);
        }
    }
    return 0;
}

static member_set best_placed(member_set from, unsigned count, const char *track)
{
    uint64_t ranks[MEMBERS_MAX + 1] = {0};
    member_set chosen = 0;
    members_foreach (member, from) {
        ranks[member] = ((uint64_t)ways_influence(track, member) << 32) +
                        (world.weights[member] << 8) + draw(256);
    }
    for (; count > 0; count--) {
        unsigned best = NOBODY;
        members_foreach (member, from & ~chosen) {
            best = ranks[member] > ranks[best] ? member : best;
        }
        chosen |= only(best);
    }
    return chosen;
}

/* Returns the number of members who have passed the proposal, or 0. */
static unsigned try_with(unsigned count, const struct figure *figure, struct wish wish,
                         struct way way)
{
    const unsigned roster_changes = world.roster_changes;
    const uint64_t end_ms = cluster_now() + YEAR;
    const member_set friends =
        best_placed(world_taking_part() & ~only(wish.subject), count, way.track);
    struct matter *matter = ways_submit(wish, way, friends);
    if (matter == NULL) {
        return 0;
    }
    matter->opinion.pro = friends;
    if (figure->finding == FEWER_THAN_PASS) {
        matter->opinion.contra = ~friends;
        matter->is_fierce = true;
    } else if (figure->finding == FEWER_THAN_LEAST) {
        matter->opinion.abstaining =
            draw_members(world_taking_part() & ~friends, draw(2 * world.member_count));
    } else {
        matter->repeats = REPEATS_MAX; /* the figure is for the first call */
    }
    findings_count_check(figure->finding);
    while (matter->id[0] != '\0' && world.roster_changes == roster_changes &&
           players_step(end_ms)) {
    }
    return world.drill.has_passed ? count_of(friends | world.drill.supporters) : 0;
}

static void drill(const struct figure *figure, struct answer plan)
{
    struct wish wish = fate_draw_wish();
    struct way way;
    unsigned stated = ways_draw(wish, &way) ? stated_figure(plan, way, figure->key) : 0;
    unsigned missing = chance(90) ? 1 : 0;
    if (stated <= missing) {
        return;
    }
    world_begin_drill(figure->key);
    world.silent = world.keyless = 0; /* the planner cannot know of these */
    players_clear_agenda();
    unsigned count = try_with(stated - missing, figure, wish, way);
    if (count > 0 && count < stated) {
        findings_add(figure->finding,
                     "%u members passed a proposal on %s, and the plan's `%s` is %u", count,
                     way.track, figure->key, stated);
    } else if (count > 0) {
        findings_note("passed with the plan's figure");
    }
    world_end_drill();
}

void check_figures_by_drills(struct answer plan)
{
    for (size_t i = 0; i < sizeof figures / sizeof figures[0]; i++) {
        drill(&figures[i], plan);
    }
}
