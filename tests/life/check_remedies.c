/* Expectation 4: from every state, the members who still take part can elect officers, recover a
 * member, remove the silent and amend the rules, within a time that the plan states. Every proposal
 * ends.
 *
 * Each remedy is a drill, in which all who take part agree, and try every way at once. A plan
 * without `remedies` states no time, so it gets a year. */
#include "life/checks.h"
#include "life/players.h"
#include "life/ways.h"

#define TRIES_MAX   3u
#define ELECTORS    5u
#define PATIENCE_MS (2 * YEAR)

struct remedy {
    const char *name; /* in the plan */
    enum aim aim;
    enum finding failure;
};

static const struct remedy remedies[] = {{"elect", AIM_REPLACE, CANNOT_ELECT},
                                         {"recover", AIM_RECOVER, CANNOT_RECOVER},
                                         {"remove", AIM_EXPEL, CANNOT_REMOVE},
                                         {"amend", AIM_AMEND, CANNOT_AMEND}};
#define REMEDY_COUNT (sizeof remedies / sizeof remedies[0])

/* Returns 0 if the plan states no time. Groups that it does not list are filled by an amendment. */
static uint64_t stated_time(struct answer plan, const char *remedy, unsigned group, const char *key)
{
    if (!answer_has(plan, "remedies")) {
        return YEAR;
    }
    answer_foreach (row, plan, "remedies") {
        if (answer_is(row, "what", remedy) &&
            (!answer_has(row, "group") || answer_is(row, "group", world.group_names[group]))) {
            return answer_u64(row, key);
        }
    }
    ASSERT(strcmp(remedy, "elect") == 0);
    return stated_time(plan, "amend", group, key);
}

/* --- Drills --- */

static const msgpack_object *ask_group(unsigned group)
{
    return cluster_ask("group.get", "{'group':'%s'}", world.group_names[group]);
}

static bool is_achieved(struct wish wish)
{
    switch (wish.aim) {
    case AIM_RECOVER:
        return (world.keyless & only(wish.subject)) == 0;
    case AIM_EXPEL:
        return (world.roster.active & only(wish.subject)) == 0;
    case AIM_AMEND:
        return world.drill.has_passed;
    default:
        return (world.drill.seated[wish.group] & world_taking_part()) != 0;
    }
}

static bool is_under_way(struct way way)
{
    matters_foreach (matter) {
        if (matter->is_drill && matter->track == way.track && matter->wish.aim != AIM_APPOINT) {
            return true;
        }
    }
    return false;
}

/* An appointment is tried with one candidate after the other, because not all may qualify. */
static void submit(struct wish wish, struct way way)
{
    member_set subjects = wish.aim == AIM_REPLACE ? world_taking_part() : only(wish.subject);
    struct matter *matter;
    do {
        wish.subject = first_of(subjects);
        subjects &= ~only(wish.subject);
        matter = ways_submit(wish, way, world_taking_part());
    } while (matter == NULL && subjects != 0);
    if (matter != NULL) {
        matter->opinion.pro = EVERYBODY;
    }
}

/* An election needs electors who take part, so the members appoint some if there are too few. */
static void appoint_electors(unsigned group)
{
    for (unsigned depth = 0; depth < GROUPS_MAX && ways_electors(group) != GROUPS_MAX; depth++) {
        group = ways_electors(group);
        member_set electors = world_holders(&world.roster, world.group_names[group]) &
                              world_taking_part();
        members_foreach (member, draw_members(world_taking_part() & ~electors,
                                              count_of(electors) < ELECTORS ? ELECTORS : 0)) {
            struct wish wish = {AIM_APPOINT, member, group};
            struct ways ways = ways_find(wish);
            for (unsigned i = 0; i < ways.count; i++) {
                submit(wish, ways.items[i]);
            }
        }
    }
}

/* Returns how long it took, or NEVER. */
static uint64_t pursue(struct wish wish, struct ways ways, uint64_t patience_ms)
{
    const uint64_t start_ms = cluster_now();
    unsigned tries[WAYS_MAX] = {0};
    if (wish.aim == AIM_RECOVER) {
        players_confirm_key(wish.subject);
    } else if (wish.aim == AIM_EXPEL) {
        players_record_departure(wish.subject);
    } else if (wish.aim == AIM_REPLACE) {
        appoint_electors(wish.group);
    }
    while (!is_achieved(wish)) {
        for (unsigned i = 0; i < ways.count; i++) {
            if (tries[i] < TRIES_MAX && !is_under_way(ways.items[i])) {
                tries[i]++;
                submit(wish, ways.items[i]);
            }
        }
        if (!players_step(start_ms + patience_ms)) {
            return NEVER;
        }
    }
    return cluster_now() - start_ms;
}

/* Begins a drill with the trouble that needs the remedy: the officers resign, or a member is silent
 * or has no key. Returns false if too few members are left for that. */
static bool begin_trouble(const struct remedy *remedy, struct wish *wish)
{
    world_begin_drill(remedy->name);
    players_clear_agenda();
    if (wish->aim == AIM_REPLACE) {
        players_resign(wish->group, world_reachable());
    } else if (wish->aim != AIM_AMEND) {
        member_set members = world.roster.active & ~(wish->aim == AIM_RECOVER ? world.unjoined : 0);
        member_set absent = members & ~world_taking_part();
        if (absent == 0 && count_of(members) <= TAKING_PART_MIN) {
            return false;
        }
        wish->subject = first_of(draw_members(absent != 0 ? absent : members, 1));
        world.keyless |= only(wish->subject);
    }
    return true;
}

/* Returns whether the group's own election seats somebody in time. */
static bool elects_in_time(const struct remedy *remedy, struct wish wish, uint64_t limit_ms)
{
    if (at(ask_group(wish.group), "election") == NULL) {
        return false;
    }
    begin_trouble(remedy, &wish);
    const uint64_t end_ms = cluster_now() + limit_ms + HOUR;
    while (!is_achieved(wish) && players_step(end_ms)) {
    }
    bool has_elected = is_achieved(wish);
    world_end_drill();
    return has_elected;
}

/* `key` names the plan's time that applies. */
static void drill(const struct remedy *remedy, struct answer plan, const char *key)
{
    struct wish wish = {.aim = remedy->aim, .subject = NOBODY, .group = draw(world.group_count)};
    const uint64_t limit_ms = stated_time(plan, remedy->name, wish.group, key);
    if (wish.aim == AIM_REPLACE && elects_in_time(remedy, wish, limit_ms)) {
        findings_count_check(CANNOT_ELECT);
        findings_note("remedy by an election");
        return;
    }
    if (begin_trouble(remedy, &wish)) {
        uint64_t took_ms = pursue(wish, ways_find(wish), PATIENCE_MS);
        bool is_moot = wish.aim == AIM_RECOVER && (world.roster.active & only(wish.subject)) == 0;
        const char *what = text_of("%u of %u members, who agree, try to %s%s%s",
                                   count_of(world_taking_part()), count_of(world.roster.active),
                                   remedy->name, wish.aim == AIM_REPLACE ? " " : "",
                                   wish.aim == AIM_REPLACE ? world.group_names[wish.group] : "");
        EXPECT(took_ms != NEVER || is_moot, remedy->failure, "%s for two years", what);
        if (took_ms != NEVER) {
            EXPECT(took_ms <= limit_ms + HOUR, REMEDY_LATE,
                   "%s, and need %u days; the plan's %s is %u days", what,
                   (unsigned)(took_ms / DAY), key, (unsigned)(limit_ms / DAY));
        }
    }
    world_end_drill();
}

void check_remedies_by_drills(struct answer plan)
{
    for (size_t i = 0; i < REMEDY_COUNT; i++) {
        drill(&remedies[i], plan, "longest_ms");
    }
}

/* In a new group in which all take part, a lost phone must not need the amending track. */
void check_remedies_at_founding(void)
{
    struct wish wish = {.aim = AIM_RECOVER};
    if (world.unjoined != 0 || world.member_count < 10) {
        return;
    }
    struct ways ways = ways_find(wish);
    ways.count--;
    begin_trouble(&remedies[1], &wish);
    EXPECT(pursue(wish, ways, YEAR / 4) != NEVER, NO_RECOVERY,
           "only the amending track can give m%u a new key", wish.subject);
    world_end_drill();
}

/* --- Removals in ordinary life --- */

/* A removal must not be lost if four fifths of the roll want it, and the rest is only its subject
 * and those who no longer take part. */
void check_remedies_of_count(struct matter *matter, bool has_passed)
{
    const member_set subject = only(matter->wish.subject);
    const member_set heard = world_reachable() | matter->cast.contra | matter->cast.abstaining;
    if ((matter->wish.aim == AIM_EXPEL || matter->wish.aim == AIM_RECALL) && !matter->is_detour &&
        (matter->roll & heard & ~matter->cast.pro & ~subject) == 0 &&
        5 * count_of(matter->cast.pro) >= 4 * count_of(matter->roll) &&
        5 * world_weight(matter->cast.pro) >= 4 * world_weight(matter->roll)) {
        findings_count_check(matter->cast.contra != 0 ? SUBJECT_BLOCKS_REMOVAL
                                                      : SILENCE_BLOCKS_REMOVAL);
        matter->is_blocked_removal = !has_passed;
    }
}

void check_remedies_of_failure(const struct matter *matter)
{
    if (matter->is_blocked_removal) {
        findings_add(matter->cast.contra != 0 ? SUBJECT_BLOCKS_REMOVAL : SILENCE_BLOCKS_REMOVAL,
                     "%s failed on %s, although %u of %u voted for it", matter->id, matter->track,
                     count_of(matter->cast.pro), count_of(matter->roll));
    }
}

/* --- The end of a history --- */

static const struct matter *find_old_matter(void)
{
    matters_foreach (matter) {
        if (matter->is_abandoned) {
            return matter;
        }
    }
    return NULL;
}

/* Nobody attends to what is under way, and three years pass. */
void check_remedies_all_end(void)
{
    const uint64_t end_ms = cluster_now() + 3 * YEAR;
    world.has_ended = true;
    matters_foreach (matter) {
        matter->is_abandoned = true;
    }
    while (find_old_matter() != NULL && players_step(end_ms)) {
    }
    matters_foreach (matter) {
        if (matter->is_abandoned) {
            const msgpack_object *step = at(cluster_proposal(matter->id), "step");
            EXPECT(false, NEVER_ENDS, "%s on %s is still %s at the step %s %s", matter->id,
                   matter->track, text_at(step, "state"), text_at(step, "name"),
                   text_at(step, "stuck"));
        }
    }
}
